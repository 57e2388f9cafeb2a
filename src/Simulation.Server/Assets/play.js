// The player's page. It shows the original designs, or the last steps of a what-if experiment.

import { Drafts } from "./drafts.js";
import { describe, finishWork, LEAVE, messageOf, rerun, scenarioText, startWork } from "./requests.js";
import { createSearchView } from "./search-view.js";
import { createSettingsForm } from "./settings-form.js";
import { onServerReturn } from "./status.js";
import { createDownload, WhatIfPanel } from "./what-if-panel.js";
import { expectsHarm, isExercise } from "./what-if-table.js";
import {
  addSamples,
  branchOf,
  headingOf,
  momentOfHarm,
  questionOf,
  runExperiment,
  SEED_COUNT,
  settingsOf,
  cancelSettings,
} from "./what-if.js";

/** @import { Pick } from "../../Simulation.Reports/Html/Assets/player/player.js" */
/** @import { Playback } from "../../Simulation.Reports/Html/Assets/player/types.js" */
/** @import { AddedFault } from "../../Simulation.Reports/Html/Assets/player/what-if-menu.js" */
/** @import { Job } from "./requests.js" */
/** @import { Column, Design, Experiment, Step } from "./what-if.js" */

/** @typedef {{ keys: string[], steps: Step[] }} Plan The designs and the steps of an experiment. */

const { create, createButton, followAddress, hashOf, mount, offerFaults, readPlayback } = SimlabPlayer;
const WARM_UP_MS = 20_000;
const SEARCHING = "Trying other settings, for up to two minutes…";

const section = /** @type {HTMLElement} */ (document.getElementById("play"));
const designs = [...section.querySelectorAll("data")].map(readDesign);
const originals = designs.map(design => design.playback);
const player = mount(section.appendChild(create("div", "")), originals, {
  expectsHarm: expectsHarm(),
  hasTable: expectsHarm() || isExercise(),
});
const panel = new WhatIfPanel();
const opened = designs.find(design => design.key === section.dataset.run);
if (opened?.playback) player.open({ run: opened.playback.id });

/** @type {Plan[]} What the user can undo. The last one is shown. */
let plans = [];
/** @type {Plan[] | null} The plans that are being simulated. A further step adds to them. */
let pending = null;
/** @type {Column[]} */
let shownColumns = [];
/** The designs that were shown when the first step was added. */
let compared = shownDesigns();
let currentJob = new AbortController();
/** Stops the warm-up or the further seeds, which would delay any other request. */
let background = new AbortController();
let resumeSeeds = () => {};
let pauseAt = Infinity;

followAddress(player);
// Without trace hashes, as on real systems, no rerun could be compared with the original.
const hasHashes = originals.every(run => !run?.clients || run.hashes?.length > 0);
if ("canRun" in section.dataset && hasHashes) startWhatIf();
else if (!isExercise()) offerFaults(player);

function startWhatIf() {
  section.prepend(panel.root);
  if (!expectsHarm() && !isExercise()) player.onCard(offerSearch);
  offerFaults(player, {
    add: isExercise() ? null : addFault,
    takenIds: () => currentSteps().flatMap(step => step.fault?.id ?? []),
    createForm,
  });
  player.onTime(time => {
    if (time < pauseAt) return;
    pauseAt = Infinity;
    player.pause();
  });

  onServerReturn(() => (plans.length > 0 ? resumeSeeds() : restore()));
  restore();
}

/** An experiment and a search survive a reload, and a visit to the editor or the report. */
async function restore() {
  const search = new URLSearchParams(location.search).get("search");
  showInvitation();
  if (history.state?.plans?.length > 0 || isExercise()) await goTo(history.state?.plans ?? []);
  else if (!search) warmUp();
  if (search) startJob(SEARCHING, job => showSearch(search, job));
}

/**
 * @param {HTMLDataElement} data
 * @returns {Design}
 */
function readDesign(data) {
  // A damaged playback may be anything. The player reports it, and gives it no card.
  const playback = /** @type {Playback} */ (readPlayback(data));
  return { key: data.dataset.key ?? "", name: playback?.design || playback?.scenario, playback };
}

function shownDesigns() {
  return designs.filter(design => player.shown.includes(design.playback));
}

function currentSteps() {
  return (pending ?? plans).at(-1)?.steps ?? [];
}

/** @param {Playback} playback The run of an original or a branch. */
function designOf(playback) {
  return designs.find(design => design.playback?.design === playback.design) ?? designs[0];
}

/** @returns {Job} A job without a progress bar, in place of the previous one. */
function backgroundJob() {
  background.abort();
  background = new AbortController();
  return { signal: background.signal, onProgress() {} };
}

/** Fetches the settings, and makes the server compile this scenario's code while the user is still watching. */
function warmUp() {
  // One tab is enough, and each request takes one of the browser's few connections.
  navigator.locks.request("warm-up", { ifAvailable: true }, async lock => {
    if (!lock) return;
    const job = backgroundJob();
    setTimeout(background.abort.bind(background), WARM_UP_MS);
    try {
      await settingsOf(shownDesigns()[0] ?? designs[0], []);
      await rerun(questionOf(designs[0], []), job);
      for (const design of shownDesigns()) if (!job.signal.aborted) await settingsOf(design, []);
    } catch (error) {
      if (!job.signal.aborted) panel.showRefusal(messageOf(error));
    }
  });
}

/**
 * @param {AddedFault} fault
 * @param {Playback} clicked
 */
function addFault(fault, clicked) {
  const earlier = pending ?? plans;
  const keys = earlier.at(-1)?.keys ?? [designOf(clicked).key];
  goTo([...earlier, { keys, steps: [...currentSteps(), { words: fault.words, fault }] }]);
}

/**
 * Offers the settings of the clicked design after the last step.
 * @param {Pick} pick
 * @param {() => void} close
 */
function createForm(pick, close) {
  const design = designOf(pick.playback);
  const settings = settingsOf(design, currentSteps(), () => {
    background.abort();
    queueMicrotask(() => settings.then(resumeUnlessBusy, resumeUnlessBusy));
  });
  const form = createSettingsForm(pick, settings, async step => {
    const next = [...(pending ?? plans), { keys: [design.key], steps: [...currentSteps(), step] }];
    await goTo(next, error => {
      if (form.checkVisibility()) throw error;
      showProblem(error);
    });
    if (plans === next && form.isConnected) close();
  });
  return form;
}

/**
 * Gives a failing card a button that searches for the settings with which it passes.
 * @param {HTMLElement} card
 * @param {Playback} playback
 */
function offerSearch(card, playback) {
  if (playback.findings.every(finding => finding.verdict !== "Failed")) return;
  const design = designOf(playback);
  const steps = shownColumns.find(column => column.after.playback === playback)?.after.steps ?? [];
  const start = () =>
    startJob(SEARCHING, async job => {
      const context = { key: design.key, steps };
      const id = await startWork("/new/search", { ...questionOf(design, steps), context }, job);
      rememberSearch(id);
      await showSearch(id, job);
    });
  card.firstElementChild?.append(createButton("search-button", start, "Find settings that pass"));
}

/** @param {string | null} id */
function rememberSearch(id) {
  const address = new URL(location.href);
  if (id) address.searchParams.set("search", id);
  else address.searchParams.delete("search");
  history.replaceState(history.state, "", address);
}

/**
 * Waits for a search of the server's list, and shows its result.
 * @param {string} id
 * @param {Job} job
 */
async function showSearch(id, job) {
  const { search, said, context } = await finishWork(id, job);
  if (!search && location.search.includes(id)) rememberSearch(null);
  job.signal.throwIfAborted();
  if (!search) throw new Error(said);
  /** @type {{ key: string, steps: Step[] }} */
  const { key, steps } = context;
  const design = designs.find(one => one.key === key) ?? designs[0];
  const branch = await branchOf(design, steps, job);
  /** @param {Step} step */
  const play = step => goTo([...plans, { keys: [key], steps: [...steps, step] }]);
  const settings = (await settingsOf(design, steps)) ?? [];
  panel.showSearch(
    createSearchView(headingOf(branch), search, settings, play, createDownload(branch.scenario)),
  );
  panel.root.scrollIntoView({ block: "start" });
}

/**
 * Runs and shows the last of some plans, or shows the originals if there is none.
 * @param {Plan[]} next
 * @param {(error: unknown) => void} [onError]
 */
async function goTo(next, onError) {
  const { keys = [designs[0].key], steps = [] } = next.at(-1) ?? {};
  const latest = steps.at(-1);
  const chosen = designs.filter(design => keys.includes(design.key));
  /** @param {Job} job */
  const work = async job => {
    const experiment = latest || isExercise() ? await runExperiment(chosen, steps, job) : null;
    job.signal.throwIfAborted();
    const isForward = next.length > plans.length;
    if (plans.length === 0) compared = shownDesigns();
    [plans, pending] = [next, null];
    show(experiment);
    if (!experiment || !isForward) return;
    panel.root.scrollIntoView({ block: "start" });
    if (latest?.fault) playFault(latest.fault.start, momentOfHarm(mainColumn(experiment), latest.fault));
  };

  /** @param {unknown} error */
  const offerDownload = async error => {
    showProblem(error);
    const described = await describe(questionOf(chosen[0], steps), backgroundJob(), false).catch(() => null);
    if (described && !pending) panel.showProblem(messageOf(error), described.scenario);
  };
  const done = startJob(`Simulating: ${latest?.words ?? designs[0].name}…`, work, onError ?? offerDownload);
  pending = next;
  await done.finally(() => pending === next && (pending = null));
}

/** @param {Experiment} experiment */
function mainColumn({ columns, isByDesign }) {
  return columns[isByDesign ? 0 : columns.length - 1];
}

/**
 * Plays from the start of a fault, and pauses while its effect is still in the picture.
 * @param {number} start
 * @param {number} peak
 */
function playFault(start, peak) {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) {
    player.seek(peak);
  } else {
    player.seek(start);
    pauseAt = peak;
    player.play();
  }
}

/** @param {string} scenario */
function edit(scenario) {
  const name = new Drafts(section.dataset.folder ?? "").add(section.dataset.exercise ?? "what-if", scenario);
  location.href = `/new?${new URLSearchParams({ name })}${hashOf({ time: player.time })}`;
}

/**
 * @param {string | Promise<string>} scenario
 * @param {"report" | "step"} view The page that opens afterwards.
 */
function save(scenario, view) {
  startJob("Running the scenario and writing its report…", async job => {
    const id = await startWork("/new/run", { text: await scenario, name: designs[0].playback.scenario }, job);
    const work = await finishWork(id, job);
    job.signal.throwIfAborted();
    if (!work[view]) throw new Error(work.said);
    location.href = work[view] + hashOf({ time: player.time });
  });
}

/**
 * Runs a job with a progress bar, in place of the one that is running.
 * @param {string} words
 * @param {(job: Job) => Promise<void>} work
 * @param {(error: unknown) => void} onError
 */
async function startJob(words, work, onError = showProblem) {
  currentJob.abort(LEAVE);
  cancelJob();
  background.abort();
  cancelSettings();
  const job = (currentJob = new AbortController());
  try {
    await work({ signal: job.signal, onProgress: panel.showProgress(words, cancelJob) });
    panel.clearStatus();
  } catch (error) {
    if (job.signal.aborted) return;
    panel.clearStatus();
    onError(error);
  } finally {
    if (job === currentJob) resumeSeeds();
  }
}

function resumeUnlessBusy() {
  if (!pending) resumeSeeds();
}

function cancelJob() {
  currentJob.abort();
  pending = null;
  panel.clearStatus();
}

/** @param {unknown} error */
function showProblem(error) {
  panel.showProblem(messageOf(error));
}

/** @param {Experiment | null} experiment */
function show(experiment) {
  player.pause();
  pauseAt = Infinity;
  shownColumns = experiment?.columns ?? [];
  if (experiment) showTable(experiment, mainColumn(experiment));
  else showInvitation();
  showCards(experiment, experiment && mainColumn(experiment));

  // The stored runs lack the steps of an experiment. The panel has buttons for these views instead.
  document.querySelectorAll("a[data-view]").forEach(link => link.toggleAttribute("hidden", plans.length > 0));
  history.replaceState({ plans }, "");
}

/**
 * @param {Experiment | null} experiment
 * @param {Column | null} selected
 */
function showCards(experiment, selected) {
  player.show(experiment && selected ? cardsOf(experiment, selected) : originals);
  const revealed = experiment?.columns.map(column => column.after) ?? compared;
  revealed.forEach(one => player.reveal(one.playback.id));
}

/**
 * Returns a card for each design, or else those of the selected step and the one before it.
 * @param {Experiment} experiment
 * @param {Column} selected
 */
function cardsOf({ columns, isByDesign }, selected) {
  const last = columns.indexOf(selected);
  return isByDesign
    ? [selected, ...columns.toSpliced(last, 1)].map(({ after }) => ({
        playback: after.playback,
        heading: `${after.design.name}, with your faults`,
        seeds: { runs: after.samples, count: SEED_COUNT },
      }))
    : columns.slice(Math.max(0, last - 1), last + 1).map(({ after }, index) => ({
        playback: after.playback,
        heading: headingOf(after),
        isBranch: index > 0,
        seeds: { runs: after.samples, count: SEED_COUNT },
      }));
}

function showInvitation() {
  const { example } = section.dataset;
  panel.showInvitation(example ? () => save(scenarioText(example), "report") : undefined);
  resumeSeeds = () => {};
}

/**
 * @param {Experiment} experiment
 * @param {Column} selected
 */
function showTable(experiment, selected) {
  const update = panel.showExperiment(experiment, selected, compared.length, {
    undo: () => goTo(plans.slice(0, -1)),
    startOver: () => {
      panel.showSearch(null);
      rememberSearch(null);
      goTo([]);
    },
    applyToAll: () => goTo([...plans, { keys: compared.map(one => one.key), steps: experiment.steps }]),
    select: column => {
      showTable(experiment, column);
      showCards(experiment, column);
      /** @type {HTMLElement} */ (panel.root.querySelector("[aria-pressed=true]")).focus();
      resumeSeeds();
    },
    edit,
    save,
  });
  resumeSeeds = () => {
    const job = backgroundJob();
    const onSample = () => {
      update();
      player.refresh();
    };
    addSamples(selected, job, onSample).catch(error => job.signal.aborted || update(messageOf(error)));
  };
}
