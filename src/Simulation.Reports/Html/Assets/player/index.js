// Defines the global object SimlabPlayer, through which pages use the player.

import { readPlayback } from "./dom.js";
import { formatQuantity, formatTime } from "./format.js";
import { Player } from "./player.js";
import { still } from "./stage.js";

/** Draws the deployment in its `data-playback` attribute, for the editor's preview. */
class StageElement extends HTMLElement {
  connectedCallback() {
    this.innerHTML = still(readPlayback(this), { width: this.clientWidth || undefined, time: Infinity });
  }
}

export const SimlabPlayer = {
  /** @type {(element: HTMLElement, cards: unknown[], options?: { time?: number }) => Player} */
  mount: (element, cards, options) => new Player(element, cards, options?.time),
  still,
  formatTime,
  formatQuantity,
};

customElements.define("simlab-stage", StageElement);
Object.assign(globalThis, { SimlabPlayer });
