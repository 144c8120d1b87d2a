// Shows the first frame of a ready scenario while the program is on its way. The build has drawn it;
// see `web/src/first_picture/frame.rs`.
(async () => {
  const GLIDE = { duration: 300, easing: "ease-out", fill: "backwards" };
  const program = document.querySelector("link[as=fetch]").href;
  const isTooLate = () =>
    performance.getEntriesByName(program).length > 0 || document.querySelector(".page, .notices");

  // A guess at what the program will make of the address and the storage.
  const [path, query] = location.hash.split("?");
  let stored;
  try {
    stored = localStorage.quorate;
    if (navigator.serviceWorker.controller) return;
  } catch {}
  const pairs = [stored, location.search, query].flatMap((it) => [...new URLSearchParams(it)]);
  const { preset, s, p, stop, known, lang, theme, motion, ...others } = Object.fromEntries(pairs);
  const surface = others.ui ?? (others.embed === "1" ? "stage" : "full");
  const isFront = !preset && /^#?\/?$/.test(path) && known !== "1" && surface === "full";
  const isExample = /^(?!exercise\/)[\w-]+\/[\w-]+$/.test(preset);
  if (s || p || stop || !(isFront || isExample)) return;
  if (isTooLate() || location.protocol === "file:") return;
  const tag = [lang, ...navigator.languages].find((it) => /^(en|zh)/i.test(it));
  const language = /^zh/i.test(tag) ? "zh-CN" : "en";

  const address = program.replace(/bg\.wasm$/, `frames/${language}/${preset || "front"}.html`);
  const file = document.createElement("template");
  file.innerHTML = await fetch(address).then((it) => it.text()).catch(() => "");
  const page = file.content.querySelector(`[data-ui="${CSS.escape(surface)}"] > .page`);
  // Two stages and the field are laid out by sheets that come later.
  const sheets = document.querySelectorAll(`link[data-tier=${page?.parentNode.dataset.sheets}]`);
  const load = (link) =>
    new Promise((done) => {
      const href = link.dataset.href;
      link.before(Object.assign(link.cloneNode(), { onload: done, onerror: done, href }));
    });
  await Promise.all([...sheets].map(load));
  if (!page || isTooLate()) return;
  document.documentElement.lang = language;
  document.documentElement.dataset.theme = theme ?? "auto";
  page.classList.add("first-frame");
  page.classList.toggle("is-front", isFront);
  document.body.replaceChildren(page);

  for (const [index, stage] of page.querySelectorAll(".stage").entries()) {
    const misfit = ({ viewBox: { baseVal: size } }) =>
      Math.abs(size.width - stage.clientWidth) + Math.abs(size.height - stage.clientHeight);
    const pictures = [...file.content.querySelectorAll(".sizes")[index].children];
    stage.append(pictures.sort((a, b) => misfit(a) - misfit(b))[0]);
  }

  // The live stage is laid out for this very window: everybody glides there from the frame.
  if (motion === "off" || matchMedia("(prefers-reduced-motion)").matches) return;
  const participants = () => [...document.querySelectorAll(".stage [data-node]")];
  const places = () => participants().map((it) => it.getScreenCTM());
  let [shown] = participants();
  if (!shown) return;
  let [from, to, startTime] = [null, places(), -Infinity];
  const glide = () => {
    if (shown.isConnected || participants().length === 0) return;
    // Of two stages, the second may come a moment later.
    if (participants().length < to.length) return setTimeout(() => observer.disconnect(), 1_000);
    [shown] = participants();
    if (!shown.closest(".first-picture")) observer.disconnect();
    // The lab may take the stage over in the middle of a glide, or later, with less room for it.
    if (performance.now() > startTime + GLIDE.duration) [from, startTime] = [to, performance.now()];
    to = places();
    const stays = ({ e, f }, index) => Math.hypot(e - to[index].e, f - to[index].f) < 1;
    if (from.length !== to.length || from.every(stays)) return;
    const animate = (element, steps) => (element.animate(steps, GLIDE).startTime = startTime);
    for (const [index, participant] of participants().entries()) {
      const toStage = participant.parentNode.getScreenCTM().inverse();
      const css = (place) => String(DOMMatrix.fromMatrix(toStage.multiply(place)));
      animate(participant, { transform: [from[index], to[index]].map(css) });
    }
    for (const layer of document.querySelectorAll("svg.stage > :not(.nodes)")) {
      animate(layer, { opacity: [0, 0, 1] });
    }
  };
  const observer = new MutationObserver(glide);
  observer.observe(document.body, { childList: true, subtree: true });
})();
