// The table of an experiment: a row for each expectation and result, and a column for each step or design.

import { headingOf, SEED_COUNT } from "./what-if.js";

/** @import { Expectation, Playback, Total } from "../../Simulation.Reports/Html/Assets/player/types.js" */
/** @import { Branch, Column, Experiment } from "./what-if.js" */

const { create, createButton } = SimlabPlayer;
const ROWS_MAX = 7;
const FAILED = "failed requests";

/** The relative change from which a result gets a row although the scenario's table does not list it. */
const NOTABLE_CHANGE = 0.1;

/** Returns whether the page is an exercise, whose expectations are its goals. */
export const isExercise = () => document.querySelector("[data-exercise]") !== null;

/** Returns whether the page is one of the gallery's examples, whose expectations describe harm. */
export const expectsHarm = () => !isExercise() && document.querySelector("#play[data-example]") !== null;

/**
 * Returns the table, and a function that redraws its results after more seeds have run.
 * @param {Experiment} experiment
 * @param {Column} selected
 * @param {(column: Column) => void} select
 */
export function createTable({ columns, isByDesign }, selected, select) {
  const headings = columns.map(column => {
    const { before, after } = column;
    const hidden = before ? after.steps.length - before.steps.length - 1 : 0;
    const text = isByDesign
      ? after.design.name
      : (hidden > 0 ? `+ ${hidden} earlier ` : "") + headingOf(after);
    const button = createButton("", () => select(column), text);
    button.ariaPressed = String(column === selected);
    button.title = after.steps.at(-1)?.fault?.yaml ?? "";
    return Object.assign(create("th", "", button), { scope: "col" });
  });
  const labels = isExercise() ? [] : labelsOf(columns);
  const body = create("tbody", "");
  /** @type {(label: string, cellOf: (column: Column) => HTMLElement) => HTMLElement} */
  const createRow = (label, cellOf) =>
    create("tr", "", Object.assign(create("th", "", label), { scope: "row" }), ...columns.map(cellOf));
  const head = create("thead", "", create("tr", "", create("td", ""), ...headings));
  return {
    element: create(
      "div",
      "what-if-table",
      create("table", isByDesign ? "by-design" : "by-step", head, body),
    ),
    update: () =>
      body.replaceChildren(
        ...(expectsHarm() ? [] : sentencesOf(columns.flatMap(column => column.after.samples))).map(sentence =>
          createRow(sentence, column => createExpectationCell(column.after, sentence)),
        ),
        ...labels.map(label => createRow(label, column => createCell(column, label, isByDesign))),
      ),
  };
}

/**
 * Returns whether all expectations hold in all seeds of a branch, or null until that is known.
 * @param {Branch} branch
 */
export function conclusionOf({ samples }) {
  const sentences = sentencesOf(samples);
  const isKnown = samples.length === SEED_COUNT && samples.every(run => run.expectations);
  if (expectsHarm() || !isKnown || sentences.length === 0) return null;
  const [noun, success, failure] = isExercise()
    ? ["goal", "Solved", "Not yet"]
    : ["expectation", "Passed", "Not passed"];
  const count = sentences.length;
  const all = count === 1 ? `The ${noun} holds` : `All ${count} ${noun}s hold`;
  const holding = `${all} in all ${SEED_COUNT} seeds`;
  const held = sentences.filter(sentence => decidingOf(outcomesOf(samples, sentence)).every(isHeld)).length;
  const hasOtherFinding = samples.some(
    ({ findings, expectations = [] }) => findings.length > expectations.filter(one => !isHeld(one)).length,
  );
  if (held === count && !hasOtherFinding) return { tone: "good", text: `${success}. ${holding}.` };

  const some =
    held === 0 ? `No ${noun} holds` : `Only ${held} of ${count} ${noun}s ${held === 1 ? "holds" : "hold"}`;
  const reason =
    held === count ? `${holding}, but another check does not` : `${some} in all ${SEED_COUNT} seeds`;
  return { tone: "bad", text: `${failure}. ${reason}.` };
}

/** @type {(expectation: Expectation) => string} */
const sentenceOf = ({ that, during }) => (during ? `${that} ${during}` : that);

/** @type {(expectation: Expectation) => boolean} */
const isHeld = expectation => expectation.judgement === "held";

/**
 * Returns the outcomes that decide an expectation, by the rule of `simlab run`.
 * @param {Expectation[]} outcomes
 */
function decidingOf(outcomes) {
  const seen = outcomes.filter(one => one.needs_one_seed && isHeld(one));
  const tested = outcomes.filter(one => !one.lacks_evidence);
  return [seen, tested].find(some => some.length > 0) ?? outcomes;
}

/** @type {(runs: Playback[]) => string[]} */
const sentencesOf = runs => [...new Set(runs.flatMap(run => run.expectations ?? []).map(sentenceOf))];

/**
 * Returns the outcome of an expectation in each run that checked it.
 * @type {(runs: Playback[], sentence: string) => Expectation[]}
 */
const outcomesOf = (runs, sentence) =>
  runs.flatMap(run => run.expectations?.find(one => sentenceOf(one) === sentence) ?? []);

/**
 * Shows the value of the first seed in which an expectation does not hold. A tick needs all seeds.
 * @param {Branch} branch
 * @param {string} sentence
 */
function createExpectationCell({ samples }, sentence) {
  const outcomes = outcomesOf(samples, sentence);
  if (outcomes.length === 0) return create("td", "quiet", "not checked");
  const deciding = decidingOf(outcomes);
  const failed = deciding.find(one => one.judgement === "failed");
  const unknown = deciding.filter(one => one.judgement === "unknown");
  const isComplete = samples.length === SEED_COUNT;
  const [tone, mark] = failed
    ? ["bad", "✗"]
    : unknown.length > 0
      ? ["doubtful", "?"]
      : isComplete
        ? ["good", "✓"]
        : ["quiet", ""];
  const seeds = `${outcomes.length} ${outcomes.length === 1 ? "seed" : "seeds"}${isComplete ? "" : " so far"}`;
  const doubt = unknown.length > 0 ? `, unknown in ${unknown.length}` : "";
  return create(
    "td",
    "",
    create("b", tone, `${mark} ${(failed ?? unknown[0] ?? deciding[0]).rounded}`),
    " ",
    create("small", "", `holds in ${outcomes.filter(isHeld).length} of ${seeds}${doubt}`),
  );
}

/**
 * Returns the rows of the scenario's own table, and then the other results that a step changed.
 * @param {Column[]} columns
 */
function labelsOf(columns) {
  const runs = columns.flatMap(({ before, after }) => [(before ?? after).playback, after.playback]);
  const totals = runs.flatMap(run => run.totals);
  const labels = new Set(totals.filter(total => total.isChosen).map(total => total.label));
  /** @type {(label: string) => string} */
  const textsOf = label => runs.map(run => totalOf(run, label).text).join();
  const others = new Set([FAILED, ...totals.map(total => total.label)]);
  for (const label of others) {
    const isChanged = columns.some(({ before, after }) => before && isNotable(before, after, label));
    const isRepeated = [...labels].some(shown => textsOf(shown) === textsOf(label));
    if (isChanged && !isRepeated && labels.size < ROWS_MAX) labels.add(label);
  }

  // Without its own table, a scenario also shows what stayed the same.
  const common = [...others].filter(label => runs.every(run => findTotal(run, label)));
  return totals.some(total => total.isChosen)
    ? [...labels]
    : [...new Set([...labels, ...common])].slice(0, ROWS_MAX);
}

/**
 * A result that only one of the runs measured has not changed.
 * @param {Branch} before
 * @param {Branch} after
 * @param {string} label
 */
function isNotable(before, after, label) {
  const [old, now] = [before, after].map(branch => findTotal(branch.playback, label));
  if (!old || !now || old.text === now.text) return false;
  return (
    old.value == null || now.value == null || Math.abs(now.value - old.value) > NOTABLE_CHANGE * old.value
  );
}

/** @type {(run: Playback, label: string) => Total | undefined} */
const findTotal = (run, label) => run.totals.find(one => one.label === label);

/** @type {(run: Playback, label: string) => Total} */
const totalOf = (run, label) => findTotal(run, label) ?? { label, text: "–", isChosen: false };

/**
 * @param {Column} column
 * @param {string} label
 * @param {boolean} showsBefore
 */
function createCell({ before, after }, label, showsBefore) {
  const [old, now] = [before ?? after, after].map(branch => branch.samples.map(run => totalOf(run, label)));
  const isClear = old.length === SEED_COUNT && now.length === SEED_COUNT && !overlap(old, now);
  const shown = showsBefore ? [old, now] : [now];
  /** @type {(format: (totals: Total[]) => string) => string} */
  const join = format => [...new Set(shown.map(format))].join(" → ");
  const text = join(totals => totals[0].text);
  const ranges = shown.every(totals => totals.length === SEED_COUNT) ? join(formatRange) : text;
  const title = shown.map(totals => `By seed: ${totals.map(total => total.text).join("; ")}`).join("\n");
  return create(
    "td",
    "",
    create(isClear ? "strong" : "span", "", text),
    " ",
    Object.assign(create("small", "", ranges === text ? "" : `(${ranges})`), { title }),
  );
}

/**
 * Returns whether two sets of results share a cell, or a part of their numeric ranges.
 * @param {Total[]} old
 * @param {Total[]} now
 */
function overlap(old, now) {
  const [first, second] = [old, now].map(totals => totals.flatMap(total => total.value ?? []));
  return (
    old.some(one => now.some(other => other.text === one.text)) ||
    (Math.min(...first) <= Math.max(...second) && Math.min(...second) <= Math.max(...first))
  );
}

/** @param {Total[]} totals */
function formatRange(totals) {
  const numbers = totals.filter(one => one.value != null).sort((a, b) => Number(a.value) - Number(b.value));
  const ends = new Set([...numbers.slice(0, 1), ...numbers.slice(-1)].map(one => one.text));
  const words = new Set(totals.filter(one => one.value == null).map(one => one.text));
  if (words.size > 1) return "varies by seed";
  return [[...ends].join(" to "), ...words].filter(Boolean).join(" or ");
}
