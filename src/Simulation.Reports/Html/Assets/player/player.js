// The player: one cursor in time, and a card for each run.

import { createCard } from "./card.js";
import { Chooser } from "./chooser.js";
import { create, createButton } from "./dom.js";
import { formatSome } from "./format.js";
import { columnsFor } from "./grid.js";
import { createLegend } from "./legend.js";
import { buildModel } from "./model.js";
import { openingTime } from "./moment.js";
import { shareLanes } from "./shared-lanes.js";
import { Transport } from "./transport.js";

/** @import { View } from "./card.js" */
/** @import { Entry } from "./chooser.js" */
/** @import { Playback, Target } from "./types.js" */
/** @import { Moment } from "./view-links.js" */

/** @typedef {{ target: Target, playback: Playback, time: number, element: SVGElement }} Pick */

/**
 * @typedef {object} PlayerOptions
 * @property {boolean} [expectsHarm] Whether the expectations describe harm, so that no card says "Passed".
 * @property {boolean} [hasTable] Whether the page has a table of the totals, which the cards then leave out.
 */

// These match player.css.
const CARD_GAP = 10;
const CARD_PADDING = 22;

/** From this width, a card has its lanes beside its stage. */
const WIDE_CARD = 860;

export class Player {
  #transport = new Transport(time => this.#update(time));
  #chooser = new Chooser([], () => this.#draw());
  #problems = create("div", "player-problems");
  #grid = create("div", "player-cards");
  #more = createButton("player-more", () => this.#toggleLanes());
  #showsAllLanes = false;
  #width = 0;
  #legend = createLegend();
  #page;
  /** @type {Moment} The moment that was opened last, which is more exact than the cursor. */
  #opened = {};
  /** @type {View[]} */
  #cards = [];
  /** @type {((time: number) => void)[]} */
  #timeListeners = [];
  /** @type {((pick: Pick) => void)[]} */
  #pickListeners = [];
  /** @type {(card: HTMLElement, playback: Playback) => void} */
  #cardListener = () => {};

  /**
   * @param {HTMLElement} element The element whose content the player replaces.
   * @param {unknown[]} cards See `show`.
   * @param {PlayerOptions} options
   */
  constructor(element, cards, { expectsHarm = false, hasTable = false } = {}) {
    this.#page = { expectsHarm, hasTable };
    element.classList.add("player");
    element.tabIndex = -1;
    element.replaceChildren(
      this.#problems,
      this.#chooser.element,
      this.#transport.element,
      this.#legend,
      this.#grid,
      this.#more,
    );
    element.onkeydown = event => this.#transport.handleKey(event);
    this.show(cards);
    if (this.shown.length > 0) this.seek(openingTime(this.shown));
    new ResizeObserver(() =>
      requestAnimationFrame(() => this.#grid.clientWidth !== this.#width && this.#draw()),
    ).observe(this.#grid);
  }

  /** @returns {number} The cursor's time in milliseconds. */
  get time() {
    return this.#transport.time;
  }

  /** @returns {Moment} The cursor's time in the run that was opened last, or else in one that is shown. */
  get moment() {
    const runs = this.shown;
    const { time, run, about } = this.#opened;
    const isShown = runs.some(one => one.id === run);
    if (time !== undefined && Math.ceil(time) === this.time && isShown) return this.#opened;
    const failed = runs.find(one => one.findings.some(finding => finding.verdict === "Failed"));
    return { time: this.time, run: isShown ? run : (failed ?? runs[0])?.id, about };
  }

  /** @returns {Playback[]} The runs on the visible cards. */
  get shown() {
    return this.#chooser.chosen.map(entry => entry.model.run);
  }

  /**
   * Replaces the cards and keeps the time. A damaged playback gets a message instead of a card.
   * @param {unknown[]} cards Each is a playback, or `{ playback, heading, isBranch, seeds }`. A branch is
   *   highlighted, and is placed beside the card before it. After `seeds` has grown, call `refresh`.
   */
  show(cards) {
    this.#problems.replaceChildren();
    const entries = cards.flatMap(card => this.#load(card));

    // Unless a card names its seeds, they are the cards of the same design.
    for (const { model } of entries.filter(entry => entry.model.seeds.count === 1)) {
      const runs = entries.map(entry => entry.model.run).filter(run => run.design === model.run.design);
      model.seeds = { runs, count: runs.length };
    }
    const chooser = new Chooser(entries, () => this.#draw());
    this.#chooser.element.replaceWith(chooser.element);
    this.#chooser = chooser;
    this.#draw();
  }

  /** @param {string} id The id of a run that must get a card. */
  reveal(id) {
    this.#chooser.reveal(id);
  }

  /** @param {Moment} moment The run and the time to show. A part that is missing stays. */
  open(moment) {
    if (moment.time === undefined && moment.run === undefined) return;
    this.pause();
    this.reveal(moment.run ?? "");
    this.#opened = { ...moment, run: moment.run ?? this.moment.run };
    this.seek(Math.ceil(moment.time ?? this.time));
  }

  /** @param {number} time */
  seek(time) {
    this.#transport.seek(time);
  }

  refresh() {
    this.#cards.forEach(card => card.update(this.time));
  }

  play() {
    this.#transport.play();
  }

  pause() {
    this.#transport.pause();
  }

  /** @param {(time: number) => void} listener Called whenever the cursor moves. */
  onTime(listener) {
    this.#timeListeners.push(listener);
  }

  /** @param {(pick: Pick) => void} listener Called when the user picks a part of a stage. */
  onPick(listener) {
    if (this.#pickListeners.push(listener) === 1) this.#draw();
  }

  /** @param {(card: HTMLElement, playback: Playback) => void} listener Called for each card drawn from now on. */
  onCard(listener) {
    this.#cardListener = listener;
  }

  /**
   * @param {unknown} card
   * @returns {Entry[]}
   */
  #load(card) {
    const { playback = card, heading, isBranch, seeds } = Object(card);
    try {
      const model = buildModel(playback, seeds);
      return [{ model, heading: String(heading ?? model.run.design), isBranch: isBranch === true }];
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#problems.append(
        create("p", "doubtful", `A run cannot be played, because ${reason}. Run its scenario again.`),
      );
      return [];
    }
  }

  #toggleLanes() {
    this.#showsAllLanes = !this.#showsAllLanes;
    this.#draw();
  }

  #draw() {
    const entries = this.#chooser.chosen;
    const models = entries.map(entry => entry.model);
    this.#width = this.#grid.clientWidth;
    const available = Math.max(240, this.#width) + CARD_GAP;
    const fitting = columnsFor(models, available, CARD_GAP + CARD_PADDING);
    const columns = entries.some(entry => entry.isBranch) ? Math.min(2, fitting) : fitting;
    const width = available / columns - CARD_GAP - CARD_PADDING;
    const isWide = width >= WIDE_CARD && models.some(model => model.units.length > 0);
    const lanes = shareLanes(models);
    const deck = {
      models,
      lanes: lanes.filter(lane => lane.isMain || this.#showsAllLanes),
      stageWidth: isWide ? 0.54 * width : width,
      laneWidth: isWide ? 0.38 * width : width,
      open: this.open.bind(this),
      ...this.#page,
    };
    this.#cards = entries.map(({ model, heading, isBranch }) =>
      createCard(model, deck, {
        heading,
        isBranch,
        onPick: this.#pickListeners.length > 0 ? this.#pick.bind(this, model.run) : null,
      }),
    );
    this.#cards.forEach((card, index) => this.#cardListener(card.element, models[index].run));
    this.#grid.style.setProperty("--columns", String(columns));
    this.#grid.classList.toggle("wide", isWide);
    this.#legend.hidden = entries.length === 0;
    this.#grid.replaceChildren(...this.#cards.map(card => card.element));
    const extra = lanes.filter(lane => !lane.isMain).length;
    this.#more.hidden = extra === 0;
    this.#more.textContent = this.#showsAllLanes
      ? "Show fewer metrics"
      : `Show ${formatSome(extra, "more metric")}`;
    this.#transport.setRuns(this.shown);
  }

  /**
   * @param {Playback} playback
   * @param {Target} target
   * @param {SVGElement} element
   */
  #pick(playback, target, element) {
    this.pause();
    this.#pickListeners.forEach(listener => listener({ target, playback, element, time: this.time }));
  }

  /** @param {number} time */
  #update(time) {
    this.refresh();
    this.#timeListeners.forEach(listener => listener(time));
  }
}
