// The edited texts, which the browser keeps for each served folder. They survive their tab.

/**
 * @typedef {object} Draft
 * @property {string} base The text from which the edits started.
 * @property {string} text
 */

/** The start of the name of a draft that belongs to no file. */
const OWN = "draft:";

/** @param {string} name */
export const hasNoFile = name => name.startsWith(OWN);

/** @param {string} name */
export const labelOf = name => (hasNoFile(name) ? name.slice(OWN.length) : name);

export class Drafts {
  #prefix;

  /** @param {string} folder The key of the served folder. Servers of other folders may use the same port. */
  constructor(folder) {
    this.#prefix = `draft ${folder} `;
  }

  get names() {
    return Object.keys(localStorage)
      .filter(key => key.startsWith(this.#prefix))
      .map(key => key.slice(this.#prefix.length))
      .sort();
  }

  /**
   * @param {string} name
   * @returns {Draft | null}
   */
  read(name) {
    return JSON.parse(localStorage.getItem(this.#prefix + name) ?? "null");
  }

  /**
   * Throws if the browser's storage is full.
   * @param {string} name
   * @param {Draft | null} draft Null deletes it.
   */
  write(name, draft) {
    if (draft) localStorage.setItem(this.#prefix + name, JSON.stringify(draft));
    else localStorage.removeItem(this.#prefix + name);
  }

  /**
   * Stores a draft that has no file, and returns its name. It never replaces a different draft.
   * @param {string} stem
   * @param {string} text
   */
  add(stem, text) {
    for (let number = 1; ; number++) {
      const name = OWN + (number === 1 ? stem : `${stem}-${number}`);
      const old = this.read(name);
      if (old && old.text !== text) continue;
      this.write(name, { base: text, text });
      return name;
    }
  }

  /** @param {(name: string) => void} listener Called when another tab changes a draft. */
  onChange(listener) {
    addEventListener("storage", ({ key }) => {
      if (key?.startsWith(this.#prefix)) listener(key.slice(this.#prefix.length));
    });
  }
}
