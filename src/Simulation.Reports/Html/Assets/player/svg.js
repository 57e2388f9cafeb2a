// Builds SVG text. Every value is escaped here, so no other file writes markup.

/** @import { Target } from "./types.js" */

/**
 * @typedef {object} Shape One top-level element of a drawing.
 * @property {string} svg
 * @property {Target} [target] What the user picks by clicking it.
 */

/** @type {(words: string) => string} */
export const escape = words =>
  words
    .replace(/[&<>"']/g, letter => `&#${letter.charCodeAt(0)};`)
    .replace(/[^ -\ufffd]|[\u202a-\u202e\u2066-\u2069]/g, " ");

/** @type {(value: number | string) => string} */
const print = value => (typeof value === "number" ? String(Math.round(value * 10) / 10) : escape(value));

/**
 * @param {string} name
 * @param {Record<string, number | string>} attributes
 * @param {string[]} children Markup from this file's functions.
 * @returns {string}
 */
export function tag(name, attributes, ...children) {
  const pairs = Object.entries(attributes).map(([key, value]) => ` ${key}="${print(value).trim()}"`);
  return `<${name}${pairs.join("")}${children.length > 0 ? `>${children.join("")}</${name}>` : "/>"}`;
}

/** @type {(x: number, y: number, words: string, style: string) => string} */
export const text = (x, y, words, style) => words && tag("text", { x, y, class: style }, escape(words));

/** @type {(box: { x: number, y: number, width: number, height: number }, radius: number, style: string) => string} */
export const rect = ({ x, y, width, height }, rx, style) =>
  tag("rect", { x, y, width, height, rx, class: style });

/** @type {(commands: (number | string)[], style: string) => string} */
export const path = (commands, style) => tag("path", { d: commands.map(print).join(" "), class: style });

/** @type {(words: string) => string} */
export const tooltip = words => tag("title", {}, escape(words));

/** @type {(style: string, ...children: string[]) => Shape} */
export const shape = (style, ...children) => ({ svg: tag("g", { class: style }, ...children) });

/** @type {(target: Target, style: string, ...children: string[]) => Shape} */
export const pickable = (target, style, ...children) => ({ ...shape(style, ...children), target });

/**
 * Estimates the width of bold text, since a drawing is also made without a browser.
 * @param {string} words
 * @param {number} size The font size.
 * @returns {number}
 */
export function widthOf(words, size) {
  const narrow = words.match(/[ijlftr .,:()/-]/g)?.length ?? 0;
  const wide = words.match(/[mwA-Z%]/g)?.length ?? 0;
  const eastAsian = words.match(/[\u2e80-\uffff]/g)?.length ?? 0;
  return size * (0.6 * words.length - 0.26 * narrow + 0.26 * wide + 0.42 * eastAsian);
}

/**
 * Returns text that fits a width, with an ellipsis in the middle if necessary.
 * @param {string} words
 * @param {number} size The font size.
 * @param {number} width
 * @returns {string}
 */
export function fit(words, size, width) {
  const needed = widthOf(words, size);
  if (needed <= width + 1) return words;
  const letters = [...words];
  const half = Math.floor((letters.length * (width - size)) / needed / 2);
  return half < 1 ? "" : `${letters.slice(0, half).join("")}…${letters.slice(-half).join("")}`;
}
