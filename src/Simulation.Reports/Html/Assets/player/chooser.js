// Decides which runs have a card, with a checkbox for each design and a menu of seeds.

import { create } from "./dom.js";
import { distinct, sortBy } from "./lists.js";

/** @import { Model } from "./model.js" */

/** @typedef {{ model: Model, heading: string, isBranch: boolean }} Entry */

const DESIGNS_AT_FIRST = 4;

export class Chooser {
  element = create("div", "player-chooser");
  #entries;
  #onChange;
  #seed;
  #designs;

  /**
   * @param {Entry[]} entries
   * @param {() => void} onChange
   */
  constructor(entries, onChange) {
    this.#entries = entries;
    this.#onChange = onChange;
    const runs = entries.map(entry => entry.model.run);
    this.#seed = runs[0]?.seed;

    // The first design that failed is among those shown.
    const failed = runs.find(run => run.findings.some(finding => finding.verdict === "Failed"));
    const designs = distinct(sortBy(runs, run => (run === failed ? 0 : 1)).map(run => run.design));
    this.#designs = new Set(
      designs.slice(0, entries.some(entry => entry.isBranch) ? undefined : DESIGNS_AT_FIRST),
    );
    this.#draw();
  }

  /** @returns {Entry[]} */
  get chosen() {
    return this.#entries.filter(
      ({ model: { run } }) => run.seed === this.#seed && this.#designs.has(run.design),
    );
  }

  /** @param {string} id The id of a run that must get a card. */
  reveal(id) {
    const entry = this.#entries.find(one => one.model.run.id === id);
    if (!entry || this.chosen.includes(entry)) return;
    this.#seed = entry.model.run.seed;
    this.#designs.add(entry.model.run.design);
    this.#draw();
    this.#onChange();
  }

  #draw() {
    const runs = this.#entries.map(entry => entry.model.run);
    const [designs, seeds] = [distinct(runs.map(run => run.design)), distinct(runs.map(run => run.seed))];
    const menu = create(
      "select",
      "",
      ...seeds.map(seed => new Option(`seed ${seed}`, seed, false, seed === this.#seed)),
    );
    menu.ariaLabel = "Seed";
    menu.addEventListener("change", () => {
      this.#seed = menu.value;
      this.#onChange();
    });
    this.element.replaceChildren(
      ...(seeds.length > 1 ? [menu] : []),
      ...(designs.length > 2 ? designs.map(design => this.#createCheckbox(design)) : []),
    );
  }

  /**
   * @param {string} design
   * @returns {HTMLElement}
   */
  #createCheckbox(design) {
    const box = Object.assign(create("input", ""), { type: "checkbox", checked: this.#designs.has(design) });
    box.addEventListener("change", () => {
      // The last card stays.
      box.checked ||= this.#designs.size === 1;
      if (box.checked) this.#designs.add(design);
      else this.#designs.delete(design);
      this.#onChange();
    });
    return create("label", "", box, design);
  }
}
