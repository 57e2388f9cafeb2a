// Owns the player's time, with the buttons, the slider and the keys that move it.

import { create, createButton, createSvg, setText } from "./dom.js";
import { drawFaultMarks } from "./fault-marks.js";
import { formatTime } from "./format.js";
import { largest, sortBy } from "./lists.js";

/** @import { Playback } from "./types.js" */

/** The real time that playing a whole run takes, in milliseconds. */
const PLAY_TIME = 24_000;

export class Transport {
  time = 0;
  #duration = Infinity;
  #step = 1;
  /** @type {number[]} */
  #events = [];
  /** The pending animation frame, or 0 while paused. */
  #frame = 0;
  #onChange;
  #button = createButton("player-play", () => this.#toggle(), "Play");
  #clock = create("span", "player-clock");
  #marks = create("div", "player-marks");
  #slider = create("input", "");

  /** @param {(time: number) => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
    Object.assign(this.#slider, { type: "range", min: "0", ariaLabel: "Time" });
    this.#slider.addEventListener("input", () => this.seek(this.#slider.valueAsNumber));
    const [previous, next] = [
      createButton("", () => this.#skip(-1), "‹"),
      createButton("", () => this.#skip(1), "›"),
    ];
    previous.title = previous.ariaLabel = "Previous event";
    next.title = next.ariaLabel = "Next event";
    this.element = create(
      "div",
      "player-transport",
      this.#button,
      previous,
      next,
      this.#clock,
      create("div", "player-axis", this.#marks, this.#slider),
    );
  }

  /** @param {Playback[]} runs The runs on the visible cards. */
  setRuns(runs) {
    this.element.hidden = runs.length === 0;
    this.#duration = largest(runs.map(run => run.duration));
    this.#step = largest(runs.map(run => run.step));
    this.#events = sortBy(
      runs.flatMap(run => run.story.map(([time]) => time)),
      time => time,
    );
    this.#slider.max = String(this.#duration);
    const width = this.#marks.clientWidth || 600;
    const marks = drawFaultMarks(runs, width);
    const svg = createSvg(marks.svg);
    svg.setAttribute("viewBox", `0 0 ${width} ${marks.height}`);
    this.#marks.replaceChildren(svg);
    this.seek(this.time);
  }

  /** @param {number} time */
  seek(time) {
    this.time = Math.max(0, Math.min(this.#duration, Math.round(time) || 0));
    this.#slider.valueAsNumber = this.time;
    this.#slider.ariaValueText = formatTime(this.time);
    setText(this.#clock, formatTime(this.time));
    this.#onChange(this.time);
  }

  play() {
    if (this.#frame) return;
    if (this.time >= this.#duration) this.seek(0);
    let last = performance.now();
    const advance = () => {
      // A hidden tab gets no frames, and should not skip ahead when it returns.
      const elapsed = Math.min(250, performance.now() - last);
      last = performance.now();
      this.#frame = requestAnimationFrame(advance);
      this.seek(this.time + Math.max(1, (elapsed * this.#duration) / PLAY_TIME));
      if (this.time >= this.#duration) this.pause();
    };
    this.#frame = requestAnimationFrame(advance);
    this.#showMode();
  }

  pause() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    this.#showMode();
  }

  /**
   * Space plays or pauses. An arrow key moves by one step, or with Shift to an event.
   * @param {KeyboardEvent} event
   */
  handleKey(event) {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(event.target instanceof Element) || event.target.closest("select")) return;
    const direction = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (direction && event.shiftKey) this.#skip(direction);
    else if (direction) this.seek((Math.round(this.time / this.#step) + direction) * this.#step);
    else if (event.key === " " && !event.target.closest("button, label")) this.#toggle();
    else return;
    event.preventDefault();
  }

  #showMode() {
    this.#button.textContent = this.#frame ? "Pause" : "Play";
    this.element.classList.toggle("playing", this.#frame !== 0);
  }

  #toggle() {
    if (this.#frame) this.pause();
    else this.play();
  }

  /** @param {number} direction */
  #skip(direction) {
    this.pause();
    if (direction > 0) this.seek(this.#events.find(time => time > this.time) ?? this.#duration);
    else this.seek(this.#events.findLast(time => time < this.time) ?? 0);
  }
}
