// Summarizes what is wrong with a system at one time.

import { formatCount, formatPercent, formatSome, formatTime } from "./format.js";
import { distinct, sortBy, sum } from "./lists.js";
import { nameOf, pluralOf, roleOf } from "./model.js";
import { latencyIn, serviceAt } from "./service.js";
import { isFull, isLeaderless, leadersOf } from "./state.js";
import { heldValue, stepAt } from "./steps.js";

/** @import { Model } from "./model.js" */
/** @import { Clients, Playback, Remark } from "./types.js" */

/** Requests are slow if their mean latency is this many times that before the first fault, and noticeable. */
const SLOW_FACTOR = 10;
const NOTICEABLE_MS = 100;

const ALL_SERVED = { tone: "good", text: "all requests served" };

/** The verdicts other than a pass, the worst first. */
const VERDICTS = [
  { tone: "bad", text: "Failed" },
  { tone: "warn", text: "Unknown" },
  { tone: "warn", text: "Warning" },
];

/**
 * Returns the verdict on a whole run, unless it passed.
 * @type {(run: Playback) => Remark | undefined}
 */
export const verdictOf = run => VERDICTS.find(({ text }) => run.findings.some(one => one.verdict === text));

/**
 * Returns whether a run has expectations, and they and all its other checks hold.
 * @type {(run: Playback) => boolean}
 */
const hasPassed = ({ expectations = [], findings }) =>
  expectations.length > 0 && expectations.every(one => one.judgement === "held") && findings.length === 0;

/**
 * Returns the verdict on a run that passed, which must not hide the other seeds of its design.
 * @param {Model} model
 * @returns {Remark | undefined}
 */
export function passOf({ run, seeds: { runs } }) {
  if (!hasPassed(run)) return undefined;
  const { length } = runs.filter(hasPassed);
  return length === runs.length
    ? { tone: "good", text: "Passed" }
    : { tone: "warn", text: `Only ${length} of ${runs.length} seeds ${length === 1 ? "passes" : "pass"}` };
}

/** @type {(items: unknown[]) => string} */
const others = items => (items.length > 1 ? ` (+${items.length - 1} more)` : "");

/**
 * @param {Model} model
 * @param {number} time
 * @returns {Remark[]}
 */
function clientBadges({ run, clients }, time) {
  const active = clients
    .map(one => ({ label: one.label, ...serviceAt(run, one, time) }))
    .filter(one => one.tone !== "quiet");
  const harmed = sortBy(
    active.filter(one => one.tone !== "good"),
    one => one.served ?? 0.5,
  );
  if (harmed.length === 0) return active.length > 0 ? [ALL_SERVED] : [];
  if (active.length > 1 && active.every(one => one.served === 0))
    return [{ tone: "bad", text: "all requests fail" }];
  const [{ label, tone, served, failed, waiting, text }] = harmed;
  const parts = [failed && `${formatPercent(failed)} fail`, waiting && `${formatCount(waiting)} waiting`];
  const trouble = served ? parts.filter(Boolean).join(", ") : "all requests fail";
  return [{ tone, text: `${label}: ${served === null ? text : trouble}${others(harmed)}` }];
}

/**
 * Reports the harm that fails no request: a much higher latency, or a script's check that does not hold.
 * @param {Model} model
 * @param {number} time
 * @returns {Remark[]}
 */
function qualityBadges({ run, clients }, time) {
  const lastCalm = stepAt(run.faults[0]?.start ?? 0, run.step, run.duration);
  const slow = clients.flatMap(one => {
    const { tone, latency } = serviceAt(run, one, time);
    if (tone !== "good" || !latency || latency < NOTICEABLE_MS) return [];
    const factor = latency / (latencyIn(one, Math.floor(run.warmup / run.step), lastCalm) || Infinity);
    return factor < SLOW_FACTOR ? [] : [`${one.label}: ${formatCount(Math.round(factor))} times slower`];
  });
  const checks = run.series.filter(
    one => one.isFailedCheck && (heldValue(one.values, stepAt(time, one.step, run.duration)) ?? 1) < 1,
  );
  return [
    ...checks.slice(0, 1).map(({ label }) => ({ tone: "bad", text: `${label} fails${others(checks)}` })),
    ...slow.slice(0, 1).map(text => ({ tone: "warn", text: text + others(slow) })),
  ];
}

/**
 * @param {Model} model
 * @param {number} time
 * @returns {Remark[]}
 */
function systemBadges(model, time) {
  const { groups, resources } = model.run;
  const contested = groups.filter(group => leadersOf(group, time).length > 1);
  const leaderless = groups.filter(group => isLeaderless(group, time));
  const full = distinct(
    resources.filter(one => isFull(one, time)).map(one => `${one.owner}: ${one.kind} at limit`),
  );
  const texts = full.slice(0, 1).map(text => text + others(full));
  for (const same of [leaderless, contested].filter(list => list.length > 0)) {
    const [count, role] = [leadersOf(same[0], time).length, roleOf(model, same[0])];
    const leaders = count === 0 ? `no ${role}` : `${count === 2 ? "two" : count} ${pluralOf(role)}`;
    texts.unshift(groups.length > 1 ? `${nameOf(model, same[0])}: ${leaders}${others(same)}` : leaders);
  }
  return texts.map(text => ({ tone: "warn", text }));
}

/**
 * @param {Model} model
 * @param {number} time
 * @returns {Remark[]}
 */
function dataBadges({ run }, time) {
  const end = stepAt(time, run.step, run.duration) + 1;
  const recent = Math.max(0, end - Math.ceil(2000 / run.step));
  /** @type {(pick: (clients: Clients) => number[] | null, from: number) => number} */
  const count = (pick, from) => sum(run.clients.map(one => sum(pick(one)?.slice(from, end) ?? [])));
  const overwritten = count(one => one.overwritten, 0);
  const destroyed = count(one => one.lost, 0) - overwritten;
  const fate = time < run.duration && count(one => one.lost, recent) ? "will be lost" : "lost";
  return [
    ...(count(one => one.stale, recent) ? [{ tone: "warn", text: "stale reads" }] : []),
    ...(destroyed ? [{ tone: "loss", text: `${formatSome(destroyed, "acknowledged write")} ${fate}` }] : []),
    ...(overwritten
      ? [{ tone: "loss", text: `${formatSome(overwritten, "write")} lost to concurrent writes` }]
      : []),
  ];
}

/** @type {(run: { clients: Clients[] }) => boolean} */
const losesWrites = ({ clients }) => clients.some(one => one.lost.some(Boolean));

/**
 * Describes a run that lost no write. One seed can be lucky, so a green badge needs all seeds of the design.
 * @param {Model} model
 * @returns {Remark}
 */
function noLossBadge({ run, seeds: { runs, count } }) {
  if (runs.some(losesWrites)) return { tone: "loss", text: "another seed loses writes" };
  if (!run.knowsLosses) return { tone: "quiet", text: "lost writes unknown" };
  return runs.length === count && runs.every(one => one.knowsLosses)
    ? { tone: "good", text: "no write is lost" }
    : { tone: "quiet", text: "this seed loses no write" };
}

/**
 * @param {Model} model
 * @param {number} time
 * @param {Model[]} neighbours The runs beside it. If one loses writes, the others get a badge on losses too.
 * @returns {Remark[]}
 */
export function badgesAt(model, time, neighbours) {
  const { duration, faultsOmittedFrom } = model.run;
  const badges =
    time > duration
      ? [{ tone: "quiet", text: `this run ended at ${formatTime(duration)}` }]
      : [...clientBadges(model, time), ...qualityBadges(model, time), ...systemBadges(model, time)];
  badges.push(...dataBadges(model, time));
  if (!losesWrites(model) && [...neighbours, ...model.seeds.runs].some(losesWrites))
    badges.push(noLossBadge(model));
  if (time >= (faultsOmittedFrom ?? Infinity))
    badges.push({ tone: "quiet", text: "further faults are not drawn" });

  // A violation such as a duplicate fails no request, but its card must not look healthy.
  const isWrong = [verdictOf(model.run), ...badges].some(one => one?.tone === "bad");
  return badges.map(badge => (isWrong && badge === ALL_SERVED ? { ...badge, tone: "quiet" } : badge));
}
