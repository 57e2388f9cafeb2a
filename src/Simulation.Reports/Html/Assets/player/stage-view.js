// Shows a stage on a page, and lets the user pick its parts.

import { create, createSvg } from "./dom.js";
import { Stage } from "./stage.js";

/** @import { Model } from "./model.js" */
/** @import { Shape } from "./svg.js" */
/** @import { Target } from "./types.js" */

/** @typedef {(target: Target, element: SVGElement) => void} PickHandler */

/** A stage that would have to shrink further scrolls instead, so that its text stays readable. */
const SCALE_MIN = 0.7;

export class StageView {
  element = create("div", "player-stage");
  #svg = createSvg("");
  #stage;
  #isPickable;
  /** @type {Map<string, SVGElement>} The current elements by their markup. */
  #drawn = new Map();
  /** @type {{ element: SVGElement, target: Target }[]} The parts that can be picked. */
  #parts = [];
  /** The part that the Tab key stops at. The arrow keys reach the others. */
  #current = 0;

  /**
   * @param {Model} model
   * @param {number} width
   * @param {PickHandler | null} onPick
   */
  constructor(model, width, onPick) {
    this.#stage = new Stage(model, width);
    this.#isPickable = onPick !== null;
    const { layout } = this.#stage;
    this.#svg.setAttribute("viewBox", `0 0 ${layout.width} ${layout.height}`);
    this.#svg.setAttribute("role", "group");
    this.#svg.setAttribute("aria-label", `The system at the cursor's time: ${model.run.design}`);
    this.#svg.style.minWidth = `${SCALE_MIN * layout.width}px`;
    if (model.units.length > 0) this.element.append(this.#svg);
    if (onPick) this.#listen(onPick);
  }

  /**
   * Replaces only the elements that have changed, so that the others keep their animation and tooltip.
   * @param {number} time
   */
  update(time) {
    const hadFocus = this.#svg.contains(document.activeElement);
    const shapes = new Map(
      this.#stage
        .draw(time)
        .flat()
        .map(shape => [shape.svg, shape]),
    );
    for (const [markup, element] of this.#drawn) {
      if (shapes.has(markup)) continue;
      element.remove();
      this.#drawn.delete(markup);
    }
    this.#parts = [];
    let next = this.#svg.firstElementChild;
    for (const shape of shapes.values()) {
      const element = this.#drawn.get(shape.svg) ?? this.#create(shape);
      if (element === next) next = element.nextElementSibling;
      else this.#svg.insertBefore(element, next);
      if (shape.target && this.#isPickable) this.#parts.push({ element, target: shape.target });
    }
    this.#select(this.#current, hadFocus);
  }

  /**
   * @param {Shape} shape
   * @returns {SVGElement}
   */
  #create({ svg, target }) {
    const element = /** @type {SVGElement} */ (createSvg(svg).firstElementChild);
    this.#drawn.set(svg, element);
    if (target && this.#isPickable) {
      element.setAttribute("role", "button");
      element.dataset.kind = target.kind;
      element.dataset.label = target.label;
      element.tabIndex = -1;
    }
    return element;
  }

  /**
   * @param {number} index
   * @param {boolean} takesFocus
   */
  #select(index, takesFocus) {
    if (this.#parts.length === 0) return;
    this.#svg.querySelector('[tabindex="0"]')?.setAttribute("tabindex", "-1");
    this.#current = (index + this.#parts.length) % this.#parts.length;
    const { element } = this.#parts[this.#current];
    element.tabIndex = 0;
    if (takesFocus) element.focus({ preventScroll: true });
  }

  /** @param {PickHandler} onPick */
  #listen(onPick) {
    /** @type {(event: Event) => number} */
    const indexOf = event => this.#parts.findIndex(part => event.composedPath().includes(part.element));
    /** @param {Event} event */
    const pick = event => {
      const part = this.#parts[indexOf(event)];
      if (part) onPick(part.target, part.element);
    };
    this.element.addEventListener("click", pick);
    this.element.addEventListener("focusin", event => this.#select(Math.max(0, indexOf(event)), false));
    this.element.addEventListener("keydown", event => {
      const direction = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
      if (event.altKey || event.metaKey) return;
      if (direction) this.#select(this.#current + direction, true);
      else if (event.key === "Enter" || event.key === " ") pick(event);
      else return;
      event.preventDefault();
    });
  }
}
