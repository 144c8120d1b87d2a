// The <quorate-playground src="…"> custom element. It wraps the app in an iframe and exposes the
// app's postMessage API as methods and events. docs/embedding.md shows how to use it.
(() => {
  const NAME = "quorate-playground";
  const page = new URL(".", document.currentScript.src);
  const CONTENT_ATTRIBUTES = ["preset", "s", "p", "stop"];
  const DISPLAY_ATTRIBUTES = ["ui", "lang", "theme", "play", "speed", "motion", "keys"];
  // boot.js posts "booting" before the iframe's load event, but the message may arrive after that
  // event.
  const BOOT_GRACE_MS = 2000;

  class UnavailableError extends Error {
    code = "unavailable";
  }

  // The iframe's `color-scheme` sets its theme, unless its URL does. Few pages declare one, so it
  // is derived from the text: light text means a dark page. boot.js has a copy for plain iframes.
  const followHostTheme = (frame) => {
    const update = () => {
      const [, red, green, blue] = getComputedStyle(frame).color.split(" ").map(parseFloat);
      frame.style.colorScheme = red + green + blue > 1.5 ? "dark" : "light";
    };
    // This converts the inherited color from any notation to `color(srgb R G B)`.
    frame.style.color = "color-mix(in srgb, currentColor, currentColor)";
    // The transition reports every change, however the page switches themes. A hidden iframe has
    // no transitions, so it catches up when it appears.
    frame.style.setProperty("transition", "color 1ms", "important");
    frame.addEventListener("transitionend", update);
    new ResizeObserver(update).observe(frame);
  };

  class Playground extends HTMLElement {
    #frame;
    #isReady = false;
    #hasBooted = false;
    // The failure message, set while the iframe is unavailable.
    #failure;
    #requests = new Map();
    #lastId = 0;

    connectedCallback() {
      this.#isReady = this.#hasBooted = false;
      this.#failure = undefined;
      const frame = Object.assign(document.createElement("iframe"), {
        name: NAME, // opts in to status reports, and tells a slide that this page has its keys
        title: this.title || "Quorate",
        loading: "lazy",
        allow: "fullscreen; clipboard-write",
        width: "100%",
        height: this.getAttribute("height") ?? 520,
        src: this.#frameUrl(),
      });
      // There is no startup timeout, because a lazy or slow iframe can take arbitrarily long.
      // However, a document that has loaded without running boot.js, such as an error page, will
      // never start.
      const checkBoot = () => {
        if (frame !== this.#frame || this.#hasBooted || this.#failure) return;
        this.#report({ type: "failed", text: "The iframe did not load Quorate." });
      };
      frame.onload = () => setTimeout(checkBoot, BOOT_GRACE_MS);
      frame.style.border = 0;
      followHostTheme(frame);
      this.#frame = frame;
      this.style.display ||= "block";
      this.replaceChildren(this.#frame);
      addEventListener("message", this);
    }

    // Only the query and the fragment of `src` count, so the iframe always comes from this site.
    #frameUrl() {
      const query = (names) =>
        names
          .filter((name) => this.hasAttribute(name))
          .map((name) => `${name}=${encodeURIComponent(this.getAttribute(name))}`);
      const display = query(DISPLAY_ATTRIBUTES);
      const link = this.getAttribute("src")?.trim();
      if (!link) return `${page}?${["embed=1", ...display].join("&")}#/lab?${query(CONTENT_ATTRIBUTES).join("&")}`;
      const url = /[?#]/.test(link) ? link : `#/lab?${link.includes("/") ? "preset" : "s"}=${link}`;
      const [, search, fragment] = url.match(/^[^?#]*\??([^#]*)(.*)/s) ?? [];
      // A shared run would otherwise open at its end.
      const start = /\b(start|stop|story)=/.test(url) ? "" : "start=0";
      return `${page}?${["embed=1", start, search, ...display].filter(Boolean).join("&")}${fragment}`;
    }

    disconnectedCallback() {
      removeEventListener("message", this);
      // An element that is being moved reconnects immediately and keeps its pending calls.
      queueMicrotask(() => this.isConnected || this.#fail("The element was removed."));
    }

    handleEvent({ source, origin, data }) {
      if (source !== this.#frame.contentWindow || origin !== page.origin) return;
      if (data?.ns !== "quorate") return;
      const request = this.#requests.get(data.id);
      if (request) {
        this.#requests.delete(data.id);
        if (data.type !== "error") return request.resolve(data);
        return request.reject(Object.assign(new Error(data.text), { code: data.code }));
      }
      this.#hasBooted = true;
      if (data.type === "booting" || data.type === "ready") {
        this.#failure = undefined;
        this.#isReady = data.type === "ready";
      }
      if (data.type === "ready") {
        const waiting = [...this.#requests.values()];
        this.send("subscribe").catch(() => {}); // the `failed` event reports the cause
        for (const { post } of waiting) post();
      }
      if (data.type !== "booting") this.#report(data);
    }

    #report(detail) {
      if (detail.type === "failed") this.#fail(detail.text);
      this.dispatchEvent(new CustomEvent(detail.type, { detail, bubbles: true }));
    }

    // Rejects all pending calls. New calls are also rejected until the iframe restarts.
    #fail(reason) {
      this.#failure = reason;
      for (const { reject } of this.#requests.values()) reject(new UnavailableError(reason));
      this.#requests.clear();
    }

    // Sends a message once the iframe is ready, and returns a promise for the response.
    send(type, fields) {
      if (this.#failure) return Promise.reject(new UnavailableError(this.#failure));
      const message = { ...fields, ns: "quorate", v: 1, id: ++this.#lastId, type };
      const post = () => this.#frame.contentWindow?.postMessage(message, page.origin);
      return new Promise((resolve, reject) => {
        this.#requests.set(message.id, { post, resolve, reject });
        if (this.#isReady) post();
      });
    }

    // Applies an action in the script syntax, such as "crash leader".
    act = (action) => this.send("act", { s: action });

    // Both methods resolve to false if the lesson has no step in that direction or the iframe is
    // unavailable. In either case, a slide deck should change slides.
    next = () => this.#move("next");
    back = () => this.#move("back");

    async #move(type) {
      try {
        return (await this.send(type)).moved;
      } catch (error) {
        if (error instanceof UnavailableError) return false;
        throw error;
      }
    }
  }

  if (!customElements.get(NAME)) customElements.define(NAME, Playground);
})();
