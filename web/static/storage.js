// Gives the app its local storage, and keeps a copy of the saved work in IndexedDB.
//
// Any page of the same origin can clear local storage, as Moodle does at each login. A marker in
// local storage reveals that. While the marker is there, local storage is right and the copy
// follows it. Once it is gone, the students' work is put back where nothing has taken its place.
// The rest is set aside in a parcel, whose owners the app finds. A teacher's documents always are,
// because the next user of the browser may be a student.
(() => {
  const MARKER = "quorate-mirrored";
  const STUDENTS = "quorate-students-v1";
  // The prefix of the parcels' keys. They are only in the copy, as JSON objects.
  const SET_ASIDE = "set-aside:";
  const STORE = "documents";
  // Some versions of Safari never answer a request.
  const TIMEOUT_MS = 5_000;
  const RETRY_MS_MAX = 60_000;

  // Generated from `backup/keys.rs` in the assignment crate.
  const STUDENTS_KEY = /^(?!quorate-student-4294967295:)(quorate-student-\d+:|(?!.*-preview$)(restored-|unreadable-|quorate-draft-run-v1:history:)*(quorate-drafts-v1$|quorate-draft-v1:|(?!quorate-draft-run-v1:history:)quorate-draft-run-v1:|quorate-lab-v1:|quorate-lab-passed-v1:|quorate-lab-tests-v1:|quorate-work-v1:|quorate-finished$|quorate-progress$|quorate-bookmark$|quorate-parcel-v2:|quorate-students-v1$|quorate-student$|quorate-parcels-v1$|quorate-unclaimed-parcel:))/;

  /** @param {string} key */
  const isWork = (key) => /^(restored-|unreadable-)*quorate-/.test(key) && key !== MARKER;
  /** @param {string} key */
  const isSetAside = (key) => key.startsWith(SET_ASIDE);

  /** @type {<T>(use: (storage: Storage) => T) => T | undefined} */
  const withStorage = (use) => {
    try {
      return use(localStorage);
    } catch {
      return undefined; // storage is disabled or full
    }
  };
  /** @param {string} key */
  const read = (key) => withStorage((storage) => storage.getItem(key));
  /** @type {(key: string, value: string) => boolean} */
  const write = (key, value) => !!withStorage((storage) => (storage.setItem(key, value), true));
  const storedKeys = () => withStorage(Object.keys) ?? [];
  /** @returns {Map<string, string>} */
  const storedWork = () =>
    new Map(storedKeys().filter(isWork).map((key) => [key, read(key) ?? ""]));
  /** @type {(map: Map<string, string>, key: string, value: string | null) => unknown} */
  const update = (map, key, value) => (value === null ? map.delete(key) : map.set(key, value));

  // The work that local storage had when this tab last looked. The app reads it until the copy is
  // back, so that it does not mistake cleared storage for a new start and save blank documents.
  /** @type {Map<string, string>} */
  let lastSeen = new Map();
  const isCleared = () => lastSeen.size > 0 && !read(MARKER);
  // The changes that the copy may lack.
  /** @type {Map<string, string | null>} */
  const unsent = new Map();
  /** @type {Map<string, string>} */
  let setAside = new Map();

  /** @type {Promise<IDBDatabase> | undefined} */
  let database;
  /** @returns {Promise<IDBDatabase>} */
  const open = () =>
    new Promise((resolve, reject) => {
      // Where local storage is disabled, nothing may be kept.
      if (read(MARKER) === undefined) return reject();
      const request = indexedDB.open("quorate");
      request.onupgradeneeded = () => request.result.createObjectStore(STORE);
      request.onerror = reject;
      request.onsuccess = () => {
        // The user is clearing the site's data. The next transaction fails, and connects again.
        request.result.onversionchange = () => request.result.close();
        resolve(request.result);
      };
    });

  // Resolves to true once the transaction has been committed. Any failure drops the connection,
  // because one can die without an event.
  /** @type {(change: (store: IDBObjectStore) => void) => Promise<boolean>} */
  const transact = async (change) => {
    const connection = (database ??= open());
    let timeout;
    try {
      await new Promise((resolve, reject) => {
        timeout = setTimeout(reject, TIMEOUT_MS);
        connection
          .then((opened) => {
            const transaction = opened.transaction(STORE, "readwrite");
            transaction.oncomplete = resolve;
            transaction.onabort = reject;
            change(transaction.objectStore(STORE));
          })
          .catch(reject);
      });
      return true;
    } catch {
      if (database === connection) database = undefined;
      connection.then((opened) => opened.close()).catch(() => {});
      return false;
    } finally {
      clearTimeout(timeout);
    }
  };

  /** @type {(store: IDBObjectStore, key: string, value: string | null) => unknown} */
  const send = (store, key, value) => (value === null ? store.delete(key) : store.put(value, key));

  /** @param {Map<string, string>} documents */
  const putBack = (documents) => {
    // Work that was done without these documents may be another student's, in the same space.
    const students = read(STUDENTS) ?? undefined;
    /** @param {[string, string]} entry */
    const isKnown = ([key, value]) => !STUDENTS_KEY.test(key) || documents.get(key) === value;
    const fits =
      students === documents.get(STUDENTS) || (!students && [...storedWork()].every(isKnown));
    if (!fits) return;
    for (const [key, value] of documents) {
      if (STUDENTS_KEY.test(key) && read(key) === null) write(key, value);
    }
  };

  // Restores the copy after a clearing. Returns true if a part of it had to be set aside.
  /** @type {(store: IDBObjectStore, copy: Map<string, string>) => boolean} */
  const restore = (store, copy) => {
    const latest = new Map(copy);
    for (const [key, value] of unsent) if (!isSetAside(key)) update(latest, key, value);
    putBack(latest);
    const rest = new Map([...latest].filter(([key, value]) => read(key) !== value));
    if (rest.size === 0) return false;

    for (const key of rest.keys()) store.delete(key);
    const students = latest.get(STUDENTS);
    const hasStudentsWork = [...rest.keys()].some((key) => STUDENTS_KEY.test(key));
    if (students && hasStudentsWork) rest.set(STUDENTS, students);
    store.put(JSON.stringify(Object.fromEntries(rest)), SET_ASIDE + Date.now() + Math.random());
    return true;
  };

  // Returns true if the copy and local storage now agree.
  /** @type {(store: IDBObjectStore, entries: [string, string][]) => boolean} */
  const reconcile = (store, entries) => {
    setAside = new Map(entries.filter(([key]) => isSetAside(key)));
    for (const [key, value] of unsent) {
      send(store, key, value);
      if (isSetAside(key)) update(setAside, key, value);
    }
    const copy = new Map(entries.filter(([key]) => !isSetAside(key)));
    // The marker lets the next pass delete from the copy, so the parcel must be committed first.
    if (!read(MARKER) && restore(store, copy)) return false;

    // This also repeats any change that was lost because its tab was closed.
    const work = storedWork();
    for (const key of new Set([...copy.keys(), ...work.keys(), ...unsent.keys()])) {
      const isCurrent = copy.get(key) === work.get(key) && !unsent.has(key);
      if (!isCurrent && !isSetAside(key)) send(store, key, work.get(key) ?? null);
    }
    if (work.size > 0 && !read(MARKER)) write(MARKER, "1");
    lastSeen = read(MARKER) ? work : new Map();
    return true;
  };

  // Tells other tabs that the parcels have changed, which no `storage` event does.
  const channel = withStorage(() => new BroadcastChannel(SET_ASIDE));
  /** @param {Map<string, string | null>} sent */
  const markSent = (sent) => {
    for (const [key, value] of sent) if (unsent.get(key) === value) unsent.delete(key);
    if ([...sent.keys()].some(isSetAside)) channel?.postMessage(null);
  };

  let isReconciled = false;
  // Reconciles until nothing is left to do. Resolves to false if IndexedDB has failed.
  const reconcileFully = async () => {
    for (isReconciled = false; !isReconciled || isCleared(); ) {
      let sent = new Map();
      const isCommitted = await transact((store) => {
        const [keys, values] = [store.getAllKeys(), store.getAll()];
        values.onsuccess = () => {
          sent = new Map(unsent);
          isReconciled = reconcile(
            store,
            keys.result.map((key, at) => [String(key), values.result[at]]),
          );
        };
      });
      if (!isCommitted) return false;
      markSent(sent);
    }
    return true;
  };

  /** @type {Promise<void> | undefined} */
  let syncing;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let retry;
  let retryMs = 500;
  const sync = () => {
    // A pass that is being committed has missed whatever caused this call, so another must follow.
    isReconciled = false;
    return (syncing ??= (async () => {
      clearTimeout(retry);
      const snapshot = () => JSON.stringify([isCleared(), workStorage.keys()]);
      const before = snapshot();
      // A connection that has died fails at once, and a new one may work.
      const hadConnection = !!database;
      const isSynced = (await reconcileFully()) || (hadConnection && (await reconcileFully()));
      syncing = undefined;
      retryMs = isSynced ? 500 : Math.min(2 * retryMs, RETRY_MS_MAX);
      if (!isSynced) retry = setTimeout(sync, retryMs);
      if (!isSynced && isCleared()) {
        putBack(lastSeen);
        lastSeen = new Map();
      }
      if (snapshot() !== before) dispatchEvent(new Event("storage"));
    })());
  };
  channel?.addEventListener("message", sync);

  // Asks the browser not to evict the work. Chromium and Safari decide silently; Firefox would ask.
  let mayPersist = /^(Google|Apple)/.test(navigator.vendor);
  const persist = () => {
    if (mayPersist) navigator.storage?.persist?.().catch(() => {});
    mayPersist = false;
  };

  /** @type {(key: string, value: string | null) => Promise<void>} */
  const mirror = async (key, value) => {
    if (isSetAside(key)) {
      update(setAside, key, value);
    } else if (read(MARKER) || isCleared()) {
      update(lastSeen, key, value);
    } else {
      // This tab has not seen the copy, whose version of the document must not be overwritten.
      if (unsent.has(key)) unsent.set(key, value);
      return sync();
    }
    unsent.set(key, value);
    const isSent = await transact((store) => send(store, key, value));
    if (isSent) markSent(new Map([[key, value]]));
    if (!isSent || isCleared()) sync();
  };

  addEventListener("storage", ({ storageArea, key, newValue }) => {
    if (!storageArea || storageArea !== withStorage((storage) => storage)) return;
    if (key === null) {
      // Another tab may be about to restore the copy, which lacks these.
      for (const [key, value] of unsent) if (value !== null && isWork(key)) write(key, value);
    }
    if (key === null || key === MARKER) {
      sync();
    } else if (isWork(key) && read(key) === newValue) {
      if (read(MARKER) || isCleared()) update(lastSeen, key, newValue);
      if (unsent.has(key)) unsent.set(key, newValue);
    }
  });

  const workStorage = {
    // Resolves when the app may read its documents.
    ready: Promise.resolve(),
    /** @param {string} key */
    load(key) {
      if (isSetAside(key)) return setAside.get(key);
      if (!isCleared()) return read(key);
      sync();
      return read(key) ?? lastSeen.get(key);
    },
    /** @returns {string[]} */
    keys: () => [
      ...new Set([...storedKeys(), ...setAside.keys(), ...(isCleared() ? lastSeen.keys() : [])]),
    ],
    /** @type {(key: string, value: string) => void} */
    save(key, value) {
      if (isSetAside(key)) {
        mirror(key, value);
      } else if (write(key, value) && isWork(key)) {
        mirror(key, value);
        persist();
      }
    },
    /** @param {string} key */
    remove(key) {
      withStorage((storage) => storage.removeItem(key));
      if (isWork(key) || isSetAside(key)) mirror(key, null);
    },
  };
  if (read(MARKER)) lastSeen = storedWork();
  const firstSync = sync();
  if (!read(MARKER)) workStorage.ready = firstSync;
  Object.assign(window, { quorateStorage: workStorage });
})();
