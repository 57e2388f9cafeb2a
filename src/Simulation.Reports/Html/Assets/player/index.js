// Defines the global object SimlabPlayer, through which pages use the player.

import { create, createButton, readPlayback, setText } from "./dom.js";
import { formatQuantity, formatTime } from "./format.js";
import { sum } from "./lists.js";
import { Player } from "./player.js";
import { still } from "./stage.js";
import { followAddress, hashOf, requestedMoment, shareMoment } from "./view-links.js";
import { offerFaults } from "./what-if-menu.js";

/** @import { PlayerOptions } from "./player.js" */

/** Draws the deployment in its `data-playback` attribute, for the editor's preview. */
class StageElement extends HTMLElement {
  connectedCallback() {
    this.innerHTML = still(readPlayback(this), { width: this.clientWidth || undefined, time: Infinity });
  }
}

export const SimlabPlayer = {
  /** @type {(element: HTMLElement, cards: unknown[], options?: PlayerOptions) => Player} */
  mount: (element, cards, options) => new Player(element, cards, options),
  still,
  sum,
  formatTime,
  formatQuantity,
  create,
  createButton,
  readPlayback,
  setText,
  offerFaults,
  followAddress,
  hashOf,
  requestedMoment,
  shareMoment,
};

customElements.define("simlab-stage", StageElement);
Object.assign(globalThis, { SimlabPlayer });
