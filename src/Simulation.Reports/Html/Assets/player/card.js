// Builds the card of one run: its verdict, badges, stage, explanation, lanes, story and totals.

import { badgesAt, passOf, verdictOf } from "./badges.js";
import { create, createButton, createDrawing, setText } from "./dom.js";
import { formatCount, formatSome, formatTime } from "./format.js";
import { distinct, largest, range, sortBy, sum } from "./lists.js";
import { AXIS_HEIGHT, LANE_HEIGHT, plotAxis } from "./plots.js";
import { plotLane } from "./shared-lanes.js";
import { StageView } from "./stage-view.js";

/** @import { Model } from "./model.js" */
/** @import { SharedLane } from "./shared-lanes.js" */
/** @import { PickHandler } from "./stage-view.js" */
/** @import { Remark } from "./types.js" */
/** @import { Moment } from "./view-links.js" */

/** @typedef {{ element: HTMLElement, update: (time: number) => void }} View */

/**
 * @typedef {object} Deck What the visible cards share.
 * @property {Model[]} models
 * @property {SharedLane[]} lanes
 * @property {number} stageWidth
 * @property {number} laneWidth
 * @property {(moment: Moment) => void} open
 * @property {boolean} expectsHarm Whether the expectations describe harm, so that a pass is no success.
 * @property {boolean} hasTable Whether the page has a table of the totals, which the cards then leave out.
 */

const TOTALS_MAX = 5;

/**
 * @param {Model} model
 * @param {Deck} deck
 * @returns {View}
 */
function badgesView(model, { models }) {
  /** @type {(badges: Remark[]) => HTMLElement[]} */
  const toElements = badges => badges.map(({ tone, text }) => create("span", `is-${tone}`, text));

  // Invisible copies of the longest sets reserve the height, so that the stage does not jump while time plays.
  const { duration, step } = model.run;
  const sets = range(Math.ceil(duration / step) + 1).map(index =>
    badgesAt(model, Math.min(duration, index * step), models),
  );
  const longest = sortBy(sets, badges => -sum(badges.map(badge => badge.text.length + 4))).slice(0, 3);
  const current = create("div", "current");
  return {
    element: create(
      "div",
      "player-badges",
      current,
      ...longest.map(badges => create("div", "reserve", ...toElements(badges))),
    ),
    update: time => current.replaceChildren(...toElements(badgesAt(model, time, models))),
  };
}

/**
 * @param {Model} model
 * @param {Deck} deck
 * @returns {View}
 */
function lanesView(model, { models, lanes, laneWidth, open }) {
  const index = models.indexOf(model);
  const duration = largest(models.map(one => one.run.duration));
  const element = create("div", "player-lanes");
  const readouts = lanes.map(shared => {
    const { label, read } = shared.lanes[index];
    const value = create("b", "");
    element.append(create("div", "player-reading", create("span", "", label), value));
    if (shared.hasPlot) {
      const plot = createDrawing(plotLane(shared, models, index, laneWidth), laneWidth, LANE_HEIGHT);
      element.append(create("div", "player-plot", plot));
    }
    return { value, read };
  });
  const axis = createDrawing(plotAxis(duration, laneWidth), laneWidth, AXIS_HEIGHT);
  [...element.querySelectorAll(".player-plot")].at(-1)?.after(create("div", "player-ticks", axis));
  /** @param {MouseEvent} event */
  const scrub = event => {
    const box = element.getBoundingClientRect();
    if (event.type === "click" || event.buttons === 1)
      open({ time: Math.round((duration * (event.clientX - box.left)) / box.width), run: model.run.id });
  };
  element.addEventListener("click", scrub);
  element.addEventListener("mousemove", scrub);
  return {
    element,
    update: time => {
      element.style.setProperty("--now", `${(100 * time) / duration}%`);
      readouts.forEach(({ value, read }) => setText(value, read(Math.min(time, model.run.duration))));
    },
  };
}

/**
 * @param {Model} model
 * @param {Deck} deck
 * @returns {View}
 */
function storyView({ run }, { open }) {
  const items = run.story.map(([time, tone, text, similar]) => {
    const sentence = create(
      "span",
      "",
      text,
      " ",
      create("small", "", similar ? `+${formatCount(similar)} similar` : ""),
    );
    return create(
      "li",
      `is-${tone}`,
      createButton("", () => open({ time, run: run.id }), create("time", "", formatTime(time)), sentence),
    );
  });
  const element = create("ol", "player-story", ...items);
  let pastCount = -1;
  return {
    element,
    update: time => {
      const count = run.story.filter(([at]) => at <= time).length;
      if (count === pastCount) return;
      pastCount = count;
      items.forEach((item, index) => item.classList.toggle("future", index >= count));
      if (element.matches(":hover")) return;

      // The list starts at a whole line, and shows the next event.
      const next = items[Math.min(count, items.length - 1)];
      element.scrollTop =
        items.find(item => next.offsetTop + next.offsetHeight - item.offsetTop <= element.clientHeight)
          ?.offsetTop ?? 0;
    },
  };
}

/**
 * Lists the results that the scenario selects, or else those that differ.
 * @param {Model} model
 * @param {Deck} deck
 * @returns {HTMLElement}
 */
function createTotals({ run }, { models }) {
  const all = models.flatMap(model => model.run.totals);
  const ranked = sortBy(all, total =>
    total.isChosen || all.some(other => other.label === total.label && other.text !== total.text) ? 0 : 1,
  );
  const totals = distinct(ranked.map(total => total.label))
    .slice(0, TOTALS_MAX)
    .map(label =>
      create(
        "div",
        "player-reading",
        create("span", "", label),
        create("b", "", run.totals.find(total => total.label === label)?.text ?? "-"),
      ),
    );
  return create("div", "player-totals", create("h4", "", `Whole run, seed ${run.seed}`), ...totals);
}

/**
 * Shows the first check that did not pass and the main sentence of the explanation. The rest is folded.
 * @param {Model} model
 * @param {Deck} deck
 * @returns {HTMLElement}
 */
function createReasons({ run }, { open }) {
  const [finding, ...findings] = run.findings.map(({ verdict, text, time }) => {
    const parts = [create("b", verdict === "Failed" ? "bad" : "doubtful", verdict), `: ${text}`];
    return time === null
      ? create("div", "player-finding", ...parts)
      : createButton("player-finding", () => open({ time, run: run.id }), ...parts);
  });
  const [main, ...details] = run.reasons ?? [run.why];
  const rest = [...(details.length > 0 ? [create("p", "", details.join(" "))] : []), ...findings];
  const summary = findings.length > 0 ? `More, and ${formatSome(findings.length, "other check")}` : "More";
  return create(
    "div",
    "player-reasons",
    finding ?? "",
    main ? create("p", "player-why", create("b", "", "Why: "), main) : "",
    rest.length > 0 ? create("details", "", create("summary", "", summary), ...rest) : "",
  );
}

/**
 * @param {Model} model
 * @param {Deck} deck
 * @param {{ heading: string, isBranch: boolean, onPick: PickHandler | null }} options
 * @returns {View}
 */
export function createCard(model, deck, { heading, isBranch, onPick }) {
  const views = [
    badgesView(model, deck),
    new StageView(model, deck.stageWidth, onPick),
    lanesView(model, deck),
    storyView(model, deck),
  ];
  const label = create("span", "player-verdict");
  const [badges, stage, lanes, story] = views.map(view => view.element);
  const head = create("div", "player-head", create("h3", "", heading), label);
  const details = create(
    "div",
    "player-details",
    lanes,
    story,
    deck.hasTable ? "" : createTotals(model, deck),
  );
  const parts = [head, badges, stage, createReasons(model, deck), details];
  const element = create("article", isBranch ? "player-card branch" : "player-card", ...parts);
  return {
    element,
    update: time => {
      const verdict = verdictOf(model.run) ?? (deck.expectsHarm ? undefined : passOf(model));
      setText(label, verdict?.text ?? "");
      for (const tone of ["good", "warn", "bad"])
        element.classList.toggle(`verdict-${tone}`, tone === verdict?.tone);
      views.forEach(view => view.update(time));
    },
  };
}
