// Loads the parts of the program. `cargo xtask build` puts in front of this the imports that all
// modules share, and behind it an export for each part; see `crates/tools/xtask/src/parts.rs`.

// The protocols, the one that the front page shows first.
const PROTOCOLS = [];
const TIERS = [];
const LANGUAGES = [];
// The name of the program, with its hash.
const PROGRAM = "";
const FIRST_FILE_BYTES = 0;

// Remembers the promise for each key until it fails, so that a part can be asked for again.
const once = (make) => {
  const made = new Map();
  return (key, ...more) => {
    if (!made.has(key)) {
      made.set(key, make(key, ...more));
      made.get(key).catch(() => made.delete(key));
    }
    return made.get(key);
  };
};

const request = async (name) => {
  const response = await fetch(new URL(`${PROGRAM}_${name}`, import.meta.url));
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  return response;
};

const compile = once((_number, bytes) => WebAssembly.compile(bytes));

// Not by streaming: browsers refuse that from servers that do not know the type of wasm files.
const download = once(async (part) => {
  const response = await request(`${part}.wasm`);
  const file = await WebAssembly.compile(await response.arrayBuffer());
  const sections = WebAssembly.Module.customSections(file, "module");
  return Promise.all(sections.map((it) => compile(new DataView(it).getUint32(0), it.slice(4))));
});

const downloadSentences = once(async (name) => (await request(`${name}.json`)).json());

const loadSheet = once(
  (link) =>
    new Promise((onload, onerror) => {
      link.before(Object.assign(link.cloneNode(), { onload, onerror, href: link.dataset.href }));
    }),
);

// Several files may hold a module, and a second instance would reset its data.
const instantiate = once((module) => WebAssembly.instantiate(module, getSharedImports()));

// Fills the blanks that the build has left in a part's data; see `sentences.rs` there.
const fillIn = once(async (name) => {
  const sentences = await downloadSentences(name);
  const memory = new Uint8Array(getSharedImports().__wasm_split.memory.buffer);
  const encoder = new TextEncoder();
  let end = 0;
  for (const [gap, text] of sentences) {
    end += gap + encoder.encodeInto(text, memory.subarray(end + gap)).written;
  }
});

// The instantiated parts, and the languages in which they are needed so far.
const loaded = new Set();
let languages = [];
const sentenceFiles = (parts, languages) =>
  parts
    .filter((part) => part === "lab" || !TIERS.includes(part))
    .flatMap((part) => languages.map((language) => `${part}.${language}`));

// The first picture needs no sentences, the lab those of the visitor's language, later tiers all.
const languagesWith = (part) => {
  if (!TIERS.includes(part)) return languages;
  // A browser that translates the page changes this attribute.
  const language = self.document?.documentElement.lang;
  return part === "lab" && LANGUAGES.includes(language) ? [language] : LANGUAGES;
};

const downloadAll = (part, others) => {
  const sheets = self.document?.querySelectorAll(`link[data-tier=${part}]:not([href])`) ?? [];
  const sentences = sentenceFiles([part, ...others], languagesWith(part));
  return Promise.all([
    download(part),
    ...sentences.map((name) => downloadSentences(name)),
    ...[...sheets].map((link) => loadSheet(link)),
  ]);
};

const load = async (part) => {
  const [modules] = await downloadAll(part, loaded);
  // The language is known now.
  downloadAll("lab", [part]).catch(() => {});
  await Promise.all(modules.map((module) => instantiate(module)));
  loaded.add(part);
  languages = languagesWith(part);
  await Promise.all(sentenceFiles([...loaded], languages).map((name) => fillIn(name)));
};

const loader = (...parts) => wrapAsyncCb(() => Promise.all(parts.map(load)));

// The address is known before the program is there: its protocol comes at the same time. A wrong
// guess only costs time, since the program asks for what it needs.
const words = `${location.hash} ${location.search}`.replaceAll("-", "_").split(/%..|\W/);
const isComparison = ["vs", "incident"].includes(words[words.indexOf("preset") + 1]);
const protocol = words.find((word) => PROTOCOLS.includes(word)) ?? PROTOCOLS[0];
download(isComparison ? "comparisons" : protocol);
if (words.includes("stop")) download("stop");

// The lab is requested shortly before the first file ends. Sooner, it would delay the picture; later,
// the line would idle for a round trip.
addEventListener("quorate-first-file-progress", ({ detail: bytes }) => {
  if (bytes > 0.84 * FIRST_FILE_BYTES) download("lab");
});
