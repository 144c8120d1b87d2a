// Loads code-split chunks. The build concatenates this file with the wasm-bindgen bindings and
// calls this function; see `crates/tools/site-builder/src/assemble.rs`.
//
// Returns one loader function per chunk, for the wasm module to import. `getExports` returns that
// module's exports, including the memory and function table that all chunks share.
function createLoaders(manifest, getExports) {
  // Caches one promise per key. A rejected promise is evicted, so that a failed chunk can be
  // retried.
  const memoize = (create) => {
    const cache = new Map();
    return (key, ...args) => {
      if (!cache.has(key)) {
        cache.set(key, create(key, ...args));
        cache.get(key).catch(() => cache.delete(key));
      }
      return cache.get(key);
    };
  };

  const compile = memoize((_number, bytes) => WebAssembly.compile(bytes));

  // Avoid streaming compilation, which fails if the server does not send the wasm MIME type.
  const download = memoize(async (part) => {
    const response = await fetch(manifest.files[part]);
    if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
    const file = await WebAssembly.compile(await response.arrayBuffer());
    const sections = WebAssembly.Module.customSections(file, "module");
    return Promise.all(sections.map((it) => compile(new DataView(it).getUint32(0), it.slice(4))));
  });

  // Several files may contain the same module, and a second instance would reset its data.
  const instantiate = memoize((module) =>
    WebAssembly.instantiate(module, { __wasm_split: getExports() }),
  );

  const load = async (part) => Promise.all((await download(part)).map((it) => instantiate(it)));

  // Appends a chunk's style sheet after the existing style sheets. This is skipped in workers and
  // in the single-file build, which have no linked style sheet.
  const loadStyles = memoize(
    (href) =>
      new Promise((resolve, reject) => {
        if (!globalThis.document?.querySelector("link[rel=stylesheet]")) return resolve();
        const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href });
        link.onload = resolve;
        link.onerror = () => {
          link.remove();
          reject(new Error(`${href} failed to load`));
        };
        document.head.append(link);
      }),
  );

  // Follows the calling convention of `wasm_split_helpers`, which expects the result to be passed
  // to a callback in the function table.
  const loader = (part) => async (callback, data) => {
    const parts = part === manifest.needsAllProtocols ? [part, ...manifest.protocols] : [part];
    const styles = manifest.styles[part];
    let succeeded = true;
    try {
      await Promise.all([...parts.map(load), styles && loadStyles(styles)]);
    } catch (error) {
      console.error(error);
      succeeded = false;
    }
    getExports().__indirect_function_table.get(callback)(data, succeeded);
  };

  // Prefetch the protocol specified in the URL while the main module is still loading. A wrong
  // guess only costs time, because the app later requests the chunks that it needs.
  const words = `${location.hash} ${location.search}`.replaceAll("-", "_").split(/%..|\W/);
  const isComparison = ["vs", "incident"].includes(words[words.indexOf("preset") + 1]);
  const isCustom = words.some((word) => word.startsWith("custom_"));
  const protocol = isCustom ? "interpreter" : words.find((it) => manifest.protocols.includes(it));
  download(isComparison ? "comparisons" : (protocol ?? manifest.defaultProtocol));

  // Request the panels' chunk shortly before the main module finishes downloading. An earlier
  // request would delay the animation, and a later one would leave the connection idle for a round
  // trip.
  addEventListener("quorate-first-file-progress", ({ detail: bytes }) => {
    if (bytes > 0.88 * manifest.main.bytes) download("simulator");
  });

  const parts = Object.keys(manifest.files);
  return Object.fromEntries(parts.map((part) => [`__wasm_split_load_${part}`, loader(part)]));
}
