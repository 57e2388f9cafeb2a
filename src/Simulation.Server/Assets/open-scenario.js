// The editor's menu of scenarios. It decides between a file and its draft, and says which one is shown.

import { Drafts, hasNoFile, labelOf } from "./drafts.js";
import { messageOf, scenarioText, Unreachable } from "./requests.js";

/**
 * @typedef {object} Editor
 * @property {() => string} text
 * @property {(text: string) => void} open Shows another document.
 * @property {(text: string) => void} replace Changes the text in one step that can be undone.
 */

const { create, createButton } = SimlabPlayer;

/** @type {(id: string) => HTMLElement} */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

export class OpenScenario {
  #menu = /** @type {HTMLSelectElement} */ (byId("scenario"));
  #notice = byId("draft");
  #drafts = new Drafts(byId("start").dataset.folder ?? "");
  #offered = [...this.#menu.options].map(option => option.value);
  #others = Object.assign(create("optgroup", ""), { label: "Drafts" });
  #editor;
  #onOpen;
  #name = "";
  #wanted = "";
  /** @type {string | null} The text on disk, or null if there is no file or it cannot be read. */
  #saved = null;
  /** Whether the editor has the only copy of its text. */
  #isUnsaved = false;

  /**
   * @param {Editor} editor
   * @param {() => void} onOpen
   */
  constructor(editor, onOpen) {
    this.#editor = editor;
    this.#onOpen = onOpen;
    this.#menu.prepend(this.#others);
    this.#menu.addEventListener("change", () => this.#choose(this.#menu.value));
    byId("blank").addEventListener("click", () => this.#choose(this.#drafts.add("untitled", "")));
    this.#drafts.onChange(name => (name === this.#name ? this.reload() : this.#listDrafts()));
    addEventListener("focus", () => this.reload());
  }

  /** The name for messages and downloads. */
  get label() {
    return labelOf(this.#name);
  }

  /** Opens the scenario that the page's address names, or else the first draft or file. */
  openRequested() {
    if (new URLSearchParams(location.search).has("blank"))
      return this.#choose(this.#drafts.add("untitled", ""));
    const first =
      this.#drafts.names[0] ?? this.#offered.find(name => name.endsWith(".yaml")) ?? "hello-partition";
    return this.#open(byId("start").dataset.name || first);
  }

  /** Keeps the editor's text as a draft, unless it equals the file. */
  save() {
    const text = this.#editor.text();
    const old = this.#drafts.read(this.#name);
    this.#isUnsaved = true;
    try {
      if (!old && this.#saved === null) this.#rename(this.#drafts.add("untitled", ""));
      this.#drafts.write(
        this.#name,
        text === this.#saved ? null : { base: old?.base ?? this.#saved ?? "", text },
      );
      this.#isUnsaved = false;
      this.#describe();
    } catch {
      this.#say("bad", "The browser has no room for this draft. Download it before you leave.");
    }
  }

  /** Shows what has changed on disk or in another tab. A draft is never replaced by its file. */
  async reload() {
    const name = this.#name;
    const saved = await this.#read(name).catch(error => (error instanceof Unreachable ? this.#saved : null));
    if (name !== this.#name || this.#isUnsaved) return;
    this.#saved = saved;
    this.#dropDraftIfSaved();
    const text = this.#drafts.read(name)?.text ?? saved;
    if (text !== null && text !== this.#editor.text()) this.#editor.replace(text);
    else if (text !== null) this.#describe();
  }

  /** @param {string} name */
  async #read(name) {
    // The editor has only line feeds.
    return hasNoFile(name) ? null : (await scenarioText(name)).replace(/\r\n?/g, "\n");
  }

  /** @param {string} name */
  #rename(name) {
    this.#name = this.#wanted = name;
    history.replaceState(null, "", `/new?${new URLSearchParams({ name })}`);
    document.querySelector(".views")?.replaceChildren();
  }

  /** @param {string} name */
  async #choose(name) {
    await this.#open(name);
    if (this.#name === name) this.#rename(name);
  }

  /** @param {string} name */
  async #open(name) {
    this.#wanted = name;
    let reason = "There is no such draft in this browser.";
    const saved = await this.#read(name).catch(error => {
      reason = messageOf(error);
      return null;
    });
    if (name !== this.#wanted) return;
    [this.#name, this.#saved, this.#isUnsaved] = [name, saved, false];
    this.#dropDraftIfSaved();
    const text = this.#drafts.read(name)?.text ?? saved;
    this.#editor.open(text ?? "");
    this.#describe();
    if (text === null)
      this.#say("bad", `Cannot open “${this.label}”. ${reason} Choose another, or start typing.`);
    this.#onOpen();
  }

  #dropDraftIfSaved() {
    if (this.#drafts.read(this.#name)?.text === this.#saved) this.#drafts.write(this.#name, null);
  }

  #listDrafts() {
    const { names } = this.#drafts;
    const others = names.filter(name => !this.#offered.includes(name));
    this.#others.replaceChildren(...others.map(name => new Option(labelOf(name), name)));
    this.#others.hidden = others.length === 0;
    for (const option of [...this.#menu.options].filter(one => this.#offered.includes(one.value))) {
      option.dataset.label ??= option.text;
      SimlabPlayer.setText(option, option.dataset.label + (names.includes(option.value) ? " (draft)" : ""));
    }
    this.#menu.value = this.#name;
    byId("title").textContent = this.#menu.selectedOptions[0]?.dataset.title ?? "";
  }

  #describe() {
    this.#listDrafts();
    const [draft, saved] = [this.#drafts.read(this.#name), this.#saved];
    const discard = () => {
      if (!confirm(`Delete the draft “${this.label}”?`)) return;
      this.#drafts.write(this.#name, null);
      this.#choose(this.#offered[0]);
    };
    if (!draft) {
      this.#notice.replaceChildren();
    } else if (saved === null) {
      const why = hasNoFile(this.#name) ? "has no file" : "has a file that cannot be read now";
      this.#say(
        "doubtful",
        `This draft ${why}. Download it to keep it.`,
        createButton("", discard, "Delete draft"),
      );
    } else {
      const revert = createButton("", () => this.#editor.replace(this.#saved ?? saved), "Revert");
      revert.title = "Show the file again. Ctrl+Z brings the draft back.";
      if (draft.base === saved)
        this.#say("doubtful", "This is a draft, which differs from the file.", revert);
      else this.#say("bad", "This is a draft. The file has changed on disk since you began it.", revert);
    }
  }

  /**
   * @param {string} tone
   * @param {string} text
   * @param {HTMLElement[]} buttons
   */
  #say(tone, text, ...buttons) {
    // A button that is replaced while it is pressed gets no click.
    if (this.#notice.firstChild?.textContent === text) return;
    this.#notice.replaceChildren(create("span", tone, text), ...buttons);
  }
}
