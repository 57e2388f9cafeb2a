// Runs a what-if experiment: the same designs again, with more faults and changed settings.

import { describe, messageOf, rerun } from "./requests.js";

/** @import { Playback } from "../../Simulation.Reports/Html/Assets/player/types.js" */
/** @import { AddedFault } from "../../Simulation.Reports/Html/Assets/player/what-if-menu.js" */
/** @import { Job, Question, Rerun, Setting } from "./requests.js" */

/**
 * @typedef {object} Design One original run.
 * @property {string} key The key by which the server knows the run.
 * @property {string} name
 * @property {Playback} playback
 */

/**
 * @typedef {object} Change
 * @property {string} path
 * @property {string} value YAML text.
 * @property {string[]} removes The paths whose earlier changes no longer apply.
 */

/**
 * @typedef {object} Step A fault, or some changes.
 * @property {string} words
 * @property {AddedFault} [fault]
 * @property {Change[]} [changes]
 * @property {string[]} [caveats] The harms of the changes that a search found, and that this run does not show.
 */

/**
 * @typedef {Rerun & { design: Design, steps: Step[], samples: Playback[] }} Branch The run of one design after some
 *   steps. Its samples are the runs under each seed so far, starting with its own.
 */

/** @typedef {{ before: Branch | null, after: Branch }} Column A run, and the one that it is compared with. */

/**
 * @typedef {object} Experiment
 * @property {Step[]} steps
 * @property {boolean} isByDesign Whether the columns are designs. Otherwise they are the steps of one design.
 * @property {Column[]} columns
 * @property {string[]} problems Why some designs have no column.
 */

const { sum } = SimlabPlayer;
export const SEED_COUNT = 5;
const STEPS_SHOWN = 4;
const BRANCHES_KEPT = 64;

/** @type {Map<string, Branch>} The latest branches by their question. */
const branches = new Map();

/** @type {Map<string, Promise<Setting[] | null>>} */
const settings = new Map();

/**
 * Returns the request for a design after some steps. It always starts from the original scenario.
 * @param {Design} design
 * @param {Step[]} steps
 * @returns {Question}
 */
export function questionOf(design, steps) {
  /** @type {Question["changes"]} */
  const changes = {};
  for (const { path, value, removes } of steps.flatMap(step => step.changes ?? [])) {
    [path, ...removes].forEach(old => delete changes[old]);
    changes[path] = value;
  }
  const faults = steps.flatMap(step => step.fault?.yaml ?? []);
  const title = `${design.name}: what if ${steps.map(step => step.words).join(", and ")}?`;
  return { run: design.key, faults, changes, title };
}

let settingsRequests = new AbortController();

/** Stops the server from testing choices, so that a rerun does not wait for that. */
export function cancelSettings() {
  settingsRequests.abort();
  settingsRequests = new AbortController();
}

/**
 * Returns the settings of a design after some steps. They are fetched apart, because the server tests each choice.
 * @param {Design} design
 * @param {Step[]} steps
 * @param {() => void} beforeRequest Called unless they are known.
 */
export function settingsOf(design, steps, beforeRequest = () => {}) {
  const question = questionOf(design, steps);
  const key = JSON.stringify(question);
  let known = settings.get(key);
  if (!known) {
    beforeRequest();
    const job = { signal: settingsRequests.signal, onProgress() {} };
    known = describe(question, job, true).then(one => one.settings);
    settings.set(key, known);
    known.catch(() => settings.delete(key));
  }
  return known;
}

/**
 * Returns the run of a design after some steps. The original is not simulated again.
 * @param {Design} design
 * @param {Step[]} steps
 * @param {Job} job
 * @returns {Promise<Branch>}
 */
export async function branchOf(design, steps, job) {
  const question = questionOf(design, steps);
  const known = branches.get(JSON.stringify(question));
  if (known) return known;
  const run =
    steps.length > 0
      ? await rerun(question, job)
      : { ...(await describe(question, job, false)), playback: design.playback };
  run.playback.design = design.playback.design;
  const branch = { ...run, design, steps, samples: [run.playback] };
  branches.set(JSON.stringify(question), branch);
  if (branches.size > BRANCHES_KEPT) branches.delete([...branches.keys()][0]);
  return branch;
}

/**
 * Applies steps to some designs. Throws only if no design can run them.
 * @param {Design[]} designs
 * @param {Step[]} steps
 * @param {Job} job
 * @returns {Promise<Experiment>}
 */
export async function runExperiment(designs, steps, job) {
  /** @type {Experiment} */
  const experiment = { steps, isByDesign: designs.length > 1, columns: [], problems: [] };
  const { columns, problems } = experiment;
  if (!experiment.isByDesign) {
    for (const count of [0, ...steps.map((_, index) => index + 1).slice(-STEPS_SHOWN)]) {
      const after = await branchOf(designs[0], steps.slice(0, count), job);
      columns.push({ before: columns.at(-1)?.after ?? null, after });
    }
    return experiment;
  }

  for (const [index, design] of designs.entries()) {
    /** @type {Job} */
    const part = {
      ...job,
      onProgress: (percent, note) => job.onProgress((100 * index + percent) / designs.length, note),
    };
    try {
      columns.push({ before: await branchOf(design, [], part), after: await branchOf(design, steps, part) });
    } catch (error) {
      problems.push(`Cannot rerun ${design.name}: ${messageOf(error)}`);
    }
    job.signal.throwIfAborted();
  }
  if (columns.length === 0) throw new Error(problems.join("\n"));
  return experiment;
}

/**
 * Repeats the runs of a column under the following seeds.
 * @param {Column} column
 * @param {Job} job
 * @param {() => void} onSample
 */
export async function addSamples({ before, after }, job, onSample) {
  for (let index = 1; index < SEED_COUNT; index++) {
    for (const { design, steps, samples } of before ? [before, after] : [after]) {
      if (index < samples.length) continue;
      const question = questionOf(design, steps);
      question.changes.seed = String(BigInt.asUintN(63, BigInt(design.playback.seed) + BigInt(index)));
      samples[index] = (await rerun(question, job)).playback;
      onSample();
    }
  }
}

/**
 * Compares the trace hashes of two runs. Returns the time until which they prove the runs identical, and whether
 * that reaches the step in which the first added fault starts. Returns null after a change, which applies from time 0.
 * @param {Branch} before
 * @param {Branch} after
 */
export function comparePast(before, after) {
  const added = after.steps.slice(before.steps.length);
  if (added.some(one => one.changes)) return null;
  const { hashes, step } = after.playback;
  const firstDifferent = hashes.findIndex((hash, index) => hash !== before.playback.hashes[index]);
  const identicalUntil = step * (firstDifferent < 0 ? hashes.length : firstDifferent);
  return { identicalUntil, isSame: added.some(({ fault }) => fault && fault.start < identicalUntil + step) };
}

/**
 * Returns a note for each added fault whose node led in only some of a column's runs.
 * @param {Column} column
 */
export function leaderNotes({ before, after }) {
  return after.steps.flatMap(({ fault }, index) => {
    if (!fault?.node) return [];
    const runs = [...(before && index < before.steps.length ? before.samples : []), ...after.samples];
    const { length } = runs.filter(run =>
      run.groups
        .flatMap(group => group.terms)
        .some(
          ([start, end, node]) =>
            run.nodes[node]?.name === fault.node && start <= fault.start && fault.start <= (end ?? Infinity),
        ),
    );
    return length > 0 && length < runs.length
      ? [`${fault.node} was a leader at the time of its fault in ${length} of these ${runs.length} runs`]
      : [];
  });
}

/**
 * Returns the middle of the additional failures after a fault's start, or its expected peak if there are none.
 * @param {Column} column
 * @param {AddedFault} fault
 */
export function momentOfHarm({ before, after }, { start, peak }) {
  const { step, hashes } = after.playback;
  /** @type {(branch: Branch | null, index: number) => number} */
  const failed = (branch, index) => sum(branch?.playback.clients.map(one => one.failed[index] ?? 0) ?? []);
  const excess = hashes.map((_, index) =>
    index * step < start ? 0 : failed(after, index) - failed(before, index),
  );
  let remaining = sum(excess) / 2;
  return remaining > 0 ? step * (1 + excess.findIndex(count => (remaining -= count) <= 0)) : peak;
}

/** @param {Branch} branch */
export function headingOf({ design, steps }) {
  return steps.length === 0 ? `${design.name}, as written` : `+ ${steps[steps.length - 1].words}`;
}
