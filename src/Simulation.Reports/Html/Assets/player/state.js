// Computes the state of a system at one time.

import { distinct } from "./lists.js";
import { Network } from "./network.js";
import { includes, stepAt } from "./steps.js";

/** @import { Model, Node, Unit } from "./model.js" */
/** @import { Fault, Group, Remark, Resource } from "./types.js" */

/**
 * @typedef {object} UnitState
 * @property {"absent" | "up" | "down" | "frozen"} health A spare or a future replica is absent, not down.
 * @property {number} total The number of instances.
 * @property {number} stopped The number that are down or frozen.
 * @property {number} led The number of groups that it leads.
 * @property {boolean} hasRival Whether another node also leads one of them.
 * @property {boolean} isStarting Whether it is elected and does not serve yet.
 * @property {Remark | null} trouble The worst thing that is wrong with it.
 */

/** @type {(group: Group, time: number) => number[]} */
export const leadersOf = (group, time) =>
  distinct(group.terms.filter(term => includes(term, time)).map(([, , node]) => node));

/**
 * Returns whether a group has lost its leader. One that has not elected its first leader has not.
 * @type {(group: Group, time: number) => boolean}
 */
export const isLeaderless = (group, time) =>
  group.terms[0]?.[0] <= time && leadersOf(group, time).length === 0;

/** @type {(node: Node, time: number) => boolean} */
export const isDown = (node, time) => node.outages.some(outage => includes(outage, time));

/** @type {(resource: Resource, time: number) => boolean} */
export const isFull = (resource, time) => resource.full.some(period => includes(period, time));

/** @type {(fault: Fault, unit: Unit) => boolean} */
const hits = ({ nodes, members }, unit) =>
  nodes.length + members.length > 0 &&
  (nodes.length === 0 || nodes.includes(unit.node.index)) &&
  (members.length === 0 || members.includes(unit.member.index));

export class State {
  /**
   * @param {Model} model
   * @param {number} time A time after the run's end gives the state at the end.
   */
  constructor(model, time) {
    this.model = model;
    this.run = model.run;
    this.time = Math.min(time, this.run.duration);
    this.step = stepAt(time, this.run.step, this.run.duration);
    this.faults = this.run.faults.filter(fault => includes([fault.start, fault.end], this.time));
    this.network = new Network(model, this.faults);
    /** @type {Map<Unit, UnitState>} */
    this.units = new Map();
  }

  /**
   * @param {Unit} unit
   * @returns {UnitState}
   */
  of(unit) {
    const state = this.units.get(unit) ?? this.compute(unit);
    this.units.set(unit, state);
    return state;
  }

  /**
   * @private
   * @param {Unit} unit
   * @returns {UnitState}
   */
  compute(unit) {
    const [, total = 0, down = 0, paused = 0, starting = 0] =
      unit.changes.findLast(([from]) => from <= this.time) ?? [];
    const stopped = Math.min(total, down + paused);
    const led = unit.groups
      .map(group => leadersOf(group, this.time))
      .filter(leaders => down < total && leaders.includes(unit.node.index));
    const common = {
      total,
      stopped,
      led: led.length,
      hasRival: led.some(leaders => leaders.length > 1),
      isStarting: led.length > 0 && starting > 0,
    };
    if (total === 0) return { ...common, health: "absent", trouble: null };
    if (stopped === 0) return { ...common, health: "up", trouble: this.troubleOf(unit) };
    const [health, tone] = down
      ? /** @type {const} */ (["down", "bad"])
      : /** @type {const} */ (["frozen", "warn"]);
    return { ...common, health: stopped < total ? "up" : health, trouble: { tone, text: health } };
  }

  /**
   * Returns what is wrong with a unit that is running.
   * @private
   * @param {Unit} unit
   * @returns {Remark | null}
   */
  troubleOf(unit) {
    const isolation = this.network.isolation.get(unit.node);
    if (isolation) return { tone: "bad", text: isolation };
    const fault = this.faults.findLast(one => hits(one, unit));
    if (fault) return { tone: "warn", text: fault.kind.replaceAll("-", " ") };
    return unit.resources.some(resource => isFull(resource, this.time))
      ? { tone: "warn", text: "at limit" }
      : null;
  }
}
