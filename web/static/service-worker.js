// Keeps the files of the page in the browser, so that it opens without a connection, too.
//
// `cargo xtask build` writes their names here. A file whose name has a hash never changes, and is
// asked for once. The others come from the server whenever it can be reached: a new link may need a
// new page.
const FILES = [];
const PAUSE_MS = 80;
const NEVER_CHANGES = /-[0-9a-f]{8,}[._]/;

// Each build has a cache of its own, so an update that is under way or has failed changes nothing
// for the build before it. Other pages of the same host have caches beside these.
const HASHED = FILES.filter((name) => NEVER_CHANGES.test(name));
const PREFIX = `quorate ${registration.scope} `;
const CACHE = PREFIX + HASHED.join();

const keepAll = async () => {
  const cache = await caches.open(CACHE);
  const keep = async (name) => {
    const kept = NEVER_CHANGES.test(name) && (await caches.match(name));
    const response = kept || (await fetch(name, { cache: "no-cache" }));
    if (!response.ok) throw new Error(`${name}: ${response.status}`);
    if (name === "./") {
      const named = (await response.clone().text()).match(/\w+-[0-9a-f]{8,}\w*\.\w+/g) ?? [];
      const stranger = named.find((file) => !FILES.includes(`./${file}`));
      if (stranger) throw new Error(`the page is of another build, with ${stranger}`);
    }
    await cache.put(name, response);
  };
  // One at a time, with pauses: all at once would take frames from a run that plays meanwhile.
  for (const name of FILES) {
    await keep(name);
    await new Promise((resume) => setTimeout(resume, PAUSE_MS));
  }
};

// Runs when no tab shows the page of before any more.
const forgetOthers = async () => {
  const own = (await caches.keys()).filter((name) => `${name} `.startsWith(PREFIX));
  await Promise.all(own.filter((name) => name !== CACHE).map((name) => caches.delete(name)));
};

const answer = async (request, name) => {
  const cache = await caches.open(CACHE);
  if (NEVER_CHANGES.test(name)) return (await cache.match(name)) ?? fetch(request);
  try {
    return await fetch(request);
  } catch (error) {
    const kept = await cache.match(name);
    if (kept) return kept;
    throw error;
  }
};

addEventListener("install", (event) => event.waitUntil(keepAll()));
addEventListener("activate", (event) => event.waitUntil(forgetOthers()));
addEventListener("fetch", (event) => {
  const [address] = event.request.url.split(/[?#]/);
  const name = `./${address.slice(registration.scope.length)}`.replace(/^\.\/index\.html$/, "./");
  // `boot.js` fetches the page to learn whether the server can be reached.
  const isQuestion = name === "./" && event.request.mode !== "navigate";
  if (FILES.includes(name) && !isQuestion) event.respondWith(answer(event.request, name));
});
