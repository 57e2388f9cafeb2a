// The menu that opens on a part of the stage: "What if n3 ... crashes, at 25 s, for 10 s?"

import { create, createButton } from "./dom.js";
import { formatTime } from "./format.js";
import { faultChoices, faultYaml } from "./what-if-faults.js";

/** @import { Pick, Player } from "./player.js" */
/** @import { Playback } from "./types.js" */
/** @import { FaultChoice } from "./what-if-faults.js" */

/**
 * @typedef {object} AddedFault
 * @property {string} id
 * @property {string} yaml
 * @property {string} words A clause such as "n3 crashes at 25.0 s, for 10 s".
 * @property {string} [node] The node that it names, if it names just one.
 * @property {number} start
 * @property {number} peak A time at which the fault's effect should be visible.
 */

/**
 * @typedef {object} FaultRunner
 * @property {() => string[]} takenIds The ids of the faults that were added before.
 * @property {((fault: AddedFault, playback: Playback) => void) | null} add Null if the menu offers no faults.
 * @property {(pick: Pick, close: () => void) => HTMLElement} createForm Returns the menu's second column.
 */

const LENGTHS = [0.1, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 21600].map(
  seconds => seconds * 1000,
);
const MARGIN = 8;

/**
 * Opens the menu whenever the user picks a part of a stage.
 * @param {Player} player
 * @param {FaultRunner} [runner] Without one, the menu shows the YAML of the chosen fault.
 */
export function offerFaults(player, runner) {
  const menu = Object.assign(create("div", "what-if-menu"), {
    popover: "auto",
    role: "dialog",
    ariaLabel: "What if",
    tabIndex: -1,
  });
  document.body.append(menu);
  new ResizeObserver(() => moveWithinWindow(menu, menu.offsetTop)).observe(menu);
  player.onPick(pick => {
    const { target, playback } = pick;
    const anchor = pick.element.getBoundingClientRect();
    const forms = runner ? [runner.createForm(pick, () => menu.hidePopover())] : [];
    if (runner?.add === null) {
      show(menu, anchor, forms);
      menu.focus();
      return;
    }

    const period = new PeriodFields(pick, time => player.seek(time));
    const subject = target.kind === "workload" ? `the workload ${target.label}` : target.label;

    /** @param {FaultChoice} choice */
    function choose(choice) {
      const id = unusedId([...playback.faults.map(fault => fault.id), ...(runner?.takenIds() ?? [])]);
      const fault = period.createFault(id, subject, choice);
      if (runner?.add) {
        menu.hidePopover();
        runner.add({ ...fault, node: target.kind === "node" ? target.node : undefined }, playback);
      } else {
        show(menu, anchor, explainYaml(fault));
      }
    }

    const buttons = faultChoices(target, playback).map(choice =>
      createButton("", () => choose(choice), choice.words),
    );
    const question = create("p", "", "What if ", create("b", "", subject), "…");
    const refusal = create(
      "p",
      "",
      create("b", "", subject),
      " runs inside its callers. Choose a component that it calls.",
    );
    const faults = create(
      "div",
      "",
      ...(buttons.length > 0 ? [period.element, question, ...buttons] : [refusal]),
    );
    show(menu, anchor, [faults, ...forms]);
    buttons[0]?.focus();
  });
}

/** The fields that set when a fault starts and how long it lasts. */
class PeriodFields {
  #slider = Object.assign(create("input", ""), { type: "range" });
  #clock = create("b", "");
  #lengths = create("select", "");
  #overlap = create("small", "doubtful");
  #playback;
  #duration;
  #preferredLength;
  element = create(
    "div",
    "what-if-period",
    create("label", "", create("span", "", "At ", this.#clock), this.#slider),
    create("label", "", create("span", "", "Lasting"), this.#lengths),
    this.#overlap,
  );

  /**
   * @param {Pick} pick
   * @param {(time: number) => void} seek
   */
  constructor({ time, playback }, seek) {
    const { duration, step } = playback;
    this.#playback = playback;
    this.#duration = duration;
    this.#preferredLength = LENGTHS.findLast(length => length <= duration / 6) ?? Infinity;

    // Rounding up keeps the fault after the event that the cursor is on.
    const precision = duration < 1000 ? 1 : 100;
    const value = precision * Math.ceil(time / precision);
    Object.assign(this.#slider, { max: Math.max(0, duration - step), step: precision, value });
    this.#slider.addEventListener("input", () => {
      this.#update();
      seek(this.#slider.valueAsNumber);
    });
    this.#lengths.addEventListener("change", () => (this.#preferredLength = Number(this.#lengths.value)));
    this.#update();
  }

  /**
   * @param {string} id
   * @param {string} subject
   * @param {FaultChoice} choice
   * @returns {AddedFault}
   */
  createFault(id, subject, choice) {
    const start = this.#slider.valueAsNumber;
    const length = Number(this.#lengths.value);
    const lasting = choice.isInstant ? "" : `, for ${formatLength(length)}`;
    const delay = choice.isInstant ? this.#duration / 60 : 0.7 * Math.min(length, this.#duration - start);
    const words = `${subject} ${choice.words} at ${formatTime(start)}${lasting}`;
    return { id, yaml: faultYaml(id, choice, start, length), words, start, peak: start + delay };
  }

  /** Offers the lengths that end within the run. */
  #update() {
    const start = this.#slider.valueAsNumber;
    const lengths = [...LENGTHS.filter(length => start + length < this.#duration), Infinity];
    this.#clock.textContent = this.#slider.ariaValueText = formatTime(start);
    this.#lengths.replaceChildren(...lengths.map(length => new Option(formatLength(length), String(length))));
    this.#lengths.selectedIndex = lengths.findIndex(length => length >= this.#preferredLength);
    this.#overlap.replaceChildren(...this.#explainOverlap(start));
  }

  /**
   * Names the fault that is already active, because it can hide the effect of a new one.
   * @param {number} start
   */
  #explainOverlap(start) {
    const { faults, warmup, duration } = this.#playback;
    /** @type {(time: number, length: number) => Playback["faults"]} */
    const activeIn = (time, length) =>
      faults.filter(fault => fault.start <= time + length && time < (fault.end ?? duration));
    const [active] = activeIn(start, 0);
    if (!active) return [];
    const until = active.end === null ? "the end" : formatTime(active.end);
    const repeats = faults.some(fault => fault.id === active.id && fault.start > active.start);
    const period = `active until ${until}${repeats ? " and then repeats" : ""}`;
    const note = `Your fault adds to “${active.id}: ${active.kind}”, which is ${period}.`;

    const candidates = [warmup, ...faults.map(fault => fault.end ?? duration)]
      .map(time => time + duration / 20)
      .filter(time => time < 0.9 * duration && activeIn(time, 0).length === 0);
    const quiet =
      candidates.find(time => activeIn(time, this.#preferredLength).length === 0) ?? candidates[0];
    if (quiet === undefined) return [note];
    const moveThere = () => {
      this.#slider.valueAsNumber = quiet;
      this.#slider.focus();
      this.#slider.dispatchEvent(new Event("input"));
    };
    return [note, createButton("", moveThere, "Go to a quiet moment")];
  }
}

/** @param {number} length */
function formatLength(length) {
  if (length === Infinity) return "the rest of the run";
  return length > 60_000 ? `${length / 60_000} min` : `${length / 1000} s`;
}

/** @param {string[]} taken */
function unusedId(taken) {
  let number = 1;
  while (taken.includes(`what-if-${number}`)) number++;
  return `what-if-${number}`;
}

/** @param {AddedFault} fault */
function explainYaml(fault) {
  // Under `simlab serve`, a report has a link to the player's page.
  const playerLink = document.querySelector("a[data-view=Player]")?.cloneNode(true);
  return [
    create("p", "", create("b", "", `What if ${fault.words}?`)),
    create("p", "", "Add this line to the scenario's ", create("code", "", "faults"), ", and run it again:"),
    create("pre", "", `- ${fault.yaml}`),
    playerLink
      ? create("p", "", "Or try it with a click in the ", playerLink, ".")
      : create("p", "", "Or try it with a click in your own ", create("code", "", "simlab serve"), "."),
  ];
}

/**
 * Shows the menu beside a part of the stage, and within the window.
 * @param {HTMLElement} menu
 * @param {DOMRect} anchor
 * @param {HTMLElement[]} content
 */
function show(menu, anchor, content) {
  const close = createButton("what-if-close", () => menu.hidePopover(), "×");
  close.ariaLabel = "Close the menu";
  menu.replaceChildren(close, ...content);
  menu.togglePopover(true);
  const { clientWidth } = document.documentElement;
  const fitsRight = anchor.right + menu.offsetWidth + 2 * MARGIN <= clientWidth;
  const left = fitsRight ? anchor.right + MARGIN : anchor.left - MARGIN - menu.offsetWidth;
  menu.style.left = `${Math.max(MARGIN, left)}px`;
  moveWithinWindow(menu, anchor.top - menu.offsetHeight / 3);
}

/**
 * @param {HTMLElement} menu
 * @param {number} top The preferred position.
 */
function moveWithinWindow(menu, top) {
  const lowest = document.documentElement.clientHeight - MARGIN - menu.offsetHeight;
  menu.style.top = `${Math.max(MARGIN, Math.min(top, lowest))}px`;
}
