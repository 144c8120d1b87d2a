// Keeps a page up to date while the browser translates it.
//
// Chrome's translator replaces text nodes with <font> elements, so Yew would go on updating nodes
// that have left the page. This script puts those nodes back, empty. When the app next changes the
// content of their parent, it removes the translation, and the translator sees the new text.
//
// Excluding the app with `translate="no"` would also exclude its prose, because Firefox skips such
// an element with all of its descendants.
(() => {
  // For each translated element, the children that the app gave it.
  /** @type {WeakMap<Node, Node[]>} */
  const ownChildren = new WeakMap();
  // For each text node among them, the text that the app gave it.
  /** @type {WeakMap<Node, string | null>} */
  const ownText = new WeakMap();

  // The app never creates a <font> element.
  /** @param {NodeList} nodes */
  const hasFont = (nodes) => [...nodes].some((node) => node.nodeName === "FONT");

  /** @type {(nodes: Node[], removed: NodeList, added: NodeList, next: Node | null) => Node[]} */
  const edited = (nodes, removed, added, next) => {
    const moved = new Set([...removed, ...added]);
    const rest = nodes.filter((node) => !moved.has(node));
    const index = rest.findIndex((node) => node === next);
    rest.splice(index < 0 ? rest.length : index, 0, ...added);
    return rest;
  };

  /** @type {(node: Node, text: string | null) => void} */
  const rememberText = (node, text) => {
    if (!ownText.has(node)) ownText.set(node, text);
  };

  // Handles the translator's changes to an element.
  /** @type {(parent: Node, records: MutationRecord[]) => void} */
  const keepOriginals = (parent, records) => {
    // The translator may also merge adjacent texts, and reorder inline elements.
    /** @type {Node[]} */
    let children = [...parent.childNodes];
    for (const { addedNodes, removedNodes, nextSibling } of [...records].reverse()) {
      children = edited(children, addedNodes, removedNodes, nextSibling);
    }
    children = ownChildren.get(parent) ?? children;
    ownChildren.set(parent, children);

    /** @type {Node | null} */
    let next = null;
    for (const node of [...children].reverse()) {
      if (node instanceof Text && !node.parentNode) {
        rememberText(node, node.data);
        node.data = "";
        parent.insertBefore(node, next);
      }
      if (node.parentNode === parent) next = node;
    }
  };

  // Handles any other change to a translated element.
  /** @type {(parent: Node, children: Node[], records: MutationRecord[]) => void} */
  const removeTranslation = (parent, children, records) => {
    ownChildren.delete(parent);
    for (const node of children) {
      if (ownText.has(node)) node.nodeValue = ownText.get(node) ?? "";
      ownText.delete(node);
    }
    // "Show original" replaces the translation with text that must not appear twice.
    const showsOriginal =
      records.some((record) => hasFont(record.removedNodes)) &&
      children.every((node) => node.parentNode === parent);
    if (!showsOriginal) {
      for (const { addedNodes, removedNodes, nextSibling } of records) {
        children = edited(children, removedNodes, addedNodes, nextSibling);
      }
    }
    for (const node of [...parent.childNodes]) {
      if (!children.includes(node)) node.remove();
    }
    // Moving an element would take its focus away, so those in the right place stay there.
    children.forEach((node, index) => {
      const present = parent.childNodes[index] ?? null;
      if (present !== node) parent.insertBefore(node, present);
    });
  };

  let wasTranslated = false;
  const observer = new MutationObserver((records) => {
    // The translator runs in tasks of its own, so these records are either all its own or none are.
    const isTranslator = records.some((record) => hasFont(record.addedNodes));
    wasTranslated ||= isTranslator;
    if (!wasTranslated) return;

    /** @type {Map<Node, MutationRecord[]>} */
    const changes = new Map();
    for (const record of records) {
      const isText = record.type === "characterData";
      if (isText && isTranslator) rememberText(record.target, record.oldValue);
      if (isText && !isTranslator) ownText.delete(record.target);
      const parent = isText ? record.target.parentNode : record.target;
      if (!parent || parent.nodeName === "FONT") continue;
      if (!changes.has(parent)) changes.set(parent, []);
      changes.get(parent)?.push(record);
    }
    for (const [parent, ownRecords] of changes) {
      const children = ownChildren.get(parent);
      if (isTranslator) keepOriginals(parent, ownRecords);
      else if (children) removeTranslation(parent, children, ownRecords);
    }
    observer.takeRecords(); // discards this script's own changes
  });
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
})();
