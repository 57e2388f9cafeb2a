// Animates SVG with CSS alone, so that it also plays in an <img> element.

import { groupBy } from "./lists.js";
import { tag } from "./svg.js";

export class Animation {
  /**
   * @param {number} frameCount
   * @param {number} restingFrame The first frame shown, and the only one with reduced motion.
   */
  constructor(frameCount, restingFrame) {
    this.frameCount = frameCount;
    this.restingFrame = restingFrame;
    /** @type {string[]} The distinct schedules. Each has a 1 for every frame in which an element is visible. */
    this.schedules = [];
  }

  /**
   * Returns markup that has each distinct element once, and shows it in the frames that contain it.
   * @param {string[][]} frames The elements of each frame, which must not depend on their order.
   * @returns {string}
   */
  add(frames) {
    /** @type {Map<string, string>} */
    const seen = new Map();
    frames.forEach((elements, frame) =>
      new Set(elements).forEach(element =>
        seen.set(element, `${(seen.get(element) ?? "").padEnd(frame, "0")}1`),
      ),
    );
    return groupBy([...seen], ([, schedule]) => schedule)
      .map(same => {
        const schedule = same[0][1].padEnd(this.frameCount, "0");
        const markup = same.map(([element]) => element).join("");
        if (!schedule.includes("0")) return markup;
        if (!this.schedules.includes(schedule)) this.schedules.push(schedule);
        const visibility = schedule[this.restingFrame] === "1" ? "visible" : "hidden";
        return tag("g", { class: `frame f${this.schedules.indexOf(schedule)}`, visibility }, markup);
      })
      .join("\n");
  }

  /**
   * Returns the style sheet for everything that was added.
   * @param {number} seconds The duration of one loop.
   * @returns {string}
   */
  toCss(seconds) {
    /** @type {(digit: string | undefined) => string} */
    const rule = digit => `{visibility:${digit === "1" ? "visible" : "hidden"}}`;
    const keyframes = this.schedules.map((schedule, id) => {
      const changes = [...schedule].map((digit, frame) =>
        digit === schedule[frame - 1] ? "" : `${((100 * frame) / this.frameCount).toFixed(1)}%${rule(digit)}`,
      );
      return `.f${id}{animation-name:f${id}}@keyframes f${id}{${changes.join("")}to${rule(schedule.at(-1))}}\n`;
    });
    const delay = (-seconds * (this.restingFrame + 0.1)) / this.frameCount;
    return [
      `.frame{animation:${seconds}s step-end ${delay.toFixed(2)}s infinite}\n`,
      ...keyframes,
      "@media (prefers-reduced-motion){.frame{animation:none}}\n",
    ].join("");
  }
}
