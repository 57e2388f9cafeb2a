// Summarizes the state of several replicas whose chips are too small for words.

import { groupBy, sortBy, sum } from "./lists.js";
import { pluralOf } from "./model.js";
import { isLeaderless } from "./state.js";

/** @import { Unit } from "./model.js" */
/** @import { State } from "./state.js" */
/** @import { Remark } from "./types.js" */

/**
 * Counts the instances with the worst trouble, as in "2 of 5 down". Returns null if all are well.
 * @param {Unit[]} units
 * @param {State} state
 * @returns {Remark | null}
 */
export function countTrouble(units, state) {
  const states = units.map(unit => state.of(unit));
  const troubled = states.flatMap(({ trouble, stopped, total }) =>
    trouble ? [{ ...trouble, count: stopped || total }] : [],
  );
  const [worst] = sortBy(
    groupBy(troubled, one => one.text),
    same => (same[0].tone === "bad" ? 0 : 1),
  );
  if (!worst) return states.some(one => one.isStarting) ? { tone: "warn", text: "starting" } : null;
  const [count, total] = [sum(worst.map(one => one.count)), sum(states.map(one => one.total))];
  return {
    tone: worst[0].tone,
    text: count < total ? `${count} of ${total} ${worst[0].text}` : worst[0].text,
  };
}

/**
 * Returns what is wrong with a component or shard, with its leadership first. Returns null if nothing is.
 * @param {Unit[]} units
 * @param {State} state
 * @returns {Remark | null}
 */
export function troubleAmong(units, state) {
  const { leader, groups } = units[0].member;
  const own = groups.filter(group => units.some(unit => unit.shard === group.shard));
  const leaderless = own.filter(group => isLeaderless(group, state.time)).length;
  if (leaderless > 0)
    return {
      tone: "bad",
      text: leaderless < own.length ? `${leaderless} without ${leader}` : `no ${leader}`,
    };
  if (units.some(unit => state.of(unit).hasRival)) return { tone: "warn", text: `rival ${pluralOf(leader)}` };
  return countTrouble(units, state);
}
