// The panel above the player: how to add a fault, the progress of a run, and the current experiment.

import { conclusionOf, createTable, isExercise } from "./what-if-table.js";
import { comparePast, leaderNotes, SEED_COUNT } from "./what-if.js";

/** @import { Column, Experiment } from "./what-if.js" */

/**
 * @typedef {object} ExperimentActions
 * @property {() => void} undo
 * @property {() => void} startOver
 * @property {() => void} applyToAll
 * @property {(column: Column) => void} select
 * @property {(scenario: string) => void} edit
 * @property {(scenario: string, view: "report" | "step") => void} save
 */

const { create, createButton, formatTime } = SimlabPlayer;
const FILE_NAME = `${document.getElementById("play")?.dataset.exercise ?? "what-if"}.yaml`;
const EXERCISE_HELP = "Click a part of the picture to change its settings.";

export class WhatIfPanel {
  #content = create("div", "");
  #search = create("div", "");
  #status = Object.assign(create("div", "what-if-status"), { role: "status", popover: "manual" });
  root = create("div", "what-if-panel", this.#content, this.#search, this.#status);

  /** @param {(() => void) | undefined} save Stores the runs of an example, which have no report yet. */
  showInvitation(save) {
    if (isExercise()) {
      this.#content.replaceChildren(row(create("p", "", EXERCISE_HELP), []));
      return;
    }

    const invitation = create(
      "p",
      "",
      create("b", "", "What if?"),
      " Move the slider to a moment, then click a node, a region, a link or the clients to break or change them.",
    );
    this.#content.replaceChildren(row(invitation, save ? [saveButton(save)] : []));
  }

  /** @param {string} reason */
  showRefusal(reason) {
    this.#content.replaceChildren(row(create("p", "", `This run cannot be repeated here: ${reason}`), []));
  }

  /**
   * Shows an experiment, and returns the function to call when a further seed has run or failed.
   * @param {Experiment} experiment
   * @param {Column} selected The column that the buttons and the notes refer to.
   * @param {number} designCount The number of designs to which the faults can be applied.
   * @param {ExperimentActions} actions
   */
  showExperiment(experiment, selected, designCount, actions) {
    const { steps, isByDesign, problems } = experiment;
    const { scenario, playback } = selected.after;
    const title = isExercise()
      ? `'simlab learn ${FILE_NAME}' grades this answer`
      : `'simlab run ${FILE_NAME}' repeats this run, with the fingerprint ${playback.fingerprint}`;
    const buttons = [
      ...(steps.length > 0
        ? [createButton("", actions.undo, "Undo"), createButton("", actions.startOver, "Start over")]
        : []),
      Object.assign(createDownload(scenario), { title }),
      createButton("", () => actions.edit(scenario), "Edit"),
    ];
    if (!isExercise()) {
      buttons.push(
        saveButton(() => actions.save(scenario, "report")),
        createButton("", () => actions.save(scenario, "step"), "Save and step"),
      );
    }
    if (!isByDesign && !isExercise() && designCount > 1 && steps.every(step => step.fault)) {
      const all = designCount === 2 ? "both designs" : `${designCount} designs`;
      buttons.unshift(createButton("main", actions.applyToAll, `Apply to ${all}`));
    }

    const question = `What if ${steps.map(step => step.words).join(", and ")}?`;
    const table = createTable(experiment, selected, actions.select);
    const conclusion = Object.assign(create("p", ""), { ariaLive: "polite" });
    const notes = create("div", "what-if-notes");
    this.#content.replaceChildren(
      ...(isByDesign ? [create("p", "strong", question)] : []),
      table.element,
      ...problems.map(problem => create("p", "bad", problem)),
      row(create("div", "", conclusion, notes), buttons),
    );
    const update = (seedProblem = "") => {
      table.update();
      const { tone = "", text = "" } = conclusionOf(selected.after) ?? {};
      Object.assign(conclusion, { className: `what-if-conclusion strong ${tone}`, textContent: text });
      notes.replaceChildren(...notesOn(selected, seedProblem));
    };
    update();
    return update;
  }

  /** @param {HTMLElement | null} view The result of a search, which stays while its changes are played. */
  showSearch(view) {
    this.#search.replaceChildren(view ?? "");
  }

  /**
   * Shows a progress bar, and returns the function that moves it.
   * @param {string} words
   * @param {() => void} cancel
   * @returns {(percent: number, note?: string) => void}
   */
  showProgress(words, cancel) {
    const bar = Object.assign(create("progress", ""), { max: 100, ariaLabel: "Run progress" });
    const note = create("small", "");
    this.#showStatus(create("p", "", words, " ", note), bar, createButton("", cancel, "Cancel"));
    return (percent, text = "") => {
      SimlabPlayer.setText(note, text);

      // Until the run starts, the bar is indeterminate.
      if (percent > 0) bar.value = percent;
    };
  }

  /**
   * @param {string} problem
   * @param {string} [scenario] The scenario that could not run here.
   */
  showProblem(problem, scenario) {
    this.#showStatus(
      create("p", "bad", problem),
      scenario ? createDownload(scenario) : "",
      createButton("", () => this.clearStatus(), "Close"),
    );
  }

  clearStatus() {
    this.#status.replaceChildren();
    this.#status.togglePopover(false);
  }

  /**
   * A popover that opens later is in front, so the menu cannot hide this one.
   * @param {(HTMLElement | string)[]} content
   */
  #showStatus(...content) {
    this.clearStatus();
    this.#status.append(...content);
    this.#status.showPopover();
  }
}

/** @param {string} scenario */
export function createDownload(scenario) {
  const href = `data:application/yaml;charset=utf-8,${encodeURIComponent(scenario)}`;
  return Object.assign(create("a", "", "Download YAML"), { href, download: FILE_NAME });
}

/**
 * @param {Column} column
 * @param {string} seedProblem Why the further seeds could not run, or empty.
 */
function notesOn(column, seedProblem) {
  const { before, after } = column;
  const warnings = [
    ...(after.playback.fingerprint === before?.playback.fingerprint
      ? ["this step had no effect, and both runs are identical"]
      : []),
    ...after.warnings,
    ...leaderNotes(column),
    ...(seedProblem ? [`another seed could not run: ${seedProblem}`] : []),
  ];
  const past = before && comparePast(before, after);
  return [
    create("p", "quiet", describeSeeds(column)),
    ...(past ? [describePast(past)] : []),
    ...(after.steps.at(-1)?.caveats ?? []).map(caveat => create("p", "doubtful", caveat)),
    ...warnings.map(warning => create("p", "doubtful", `Note: ${warning}.`)),
  ];
}

/** @param {Column} column */
function describeSeeds({ before, after }) {
  const { seed } = after.playback;
  const done = Math.min((before ?? after).samples.length, after.samples.length);
  const progress = `${done} of ${SEED_COUNT} seeds have run.`;
  if (isExercise()) return done === SEED_COUNT ? EXERCISE_HELP : `${EXERCISE_HELP} ${progress}`;
  return done === SEED_COUNT
    ? `Seed ${seed}, and the range of ${SEED_COUNT} seeds. Bold: the ranges do not overlap.`
    : `Seed ${seed}. A difference may be chance: ${progress}`;
}

/** @param {{ identicalUntil: number, isSame: boolean }} past */
function describePast({ identicalUntil, isSame }) {
  const time = formatTime(identicalUntil);
  const claim = isSame
    ? [create("b", "good", "✓ Same past."), ` Both runs are identical until ${time}.`]
    : [
        create("b", "bad", "✗ Different past."),
        ` The runs differ from ${time}, before the fault. If another version of simlab stored the run, run it again.`,
      ];
  return create("p", "quiet", ...claim);
}

/** @param {() => void} save */
function saveButton(save) {
  return createButton("", save, "Save report");
}

/**
 * @param {HTMLElement} text
 * @param {HTMLElement[]} actions
 */
function row(text, actions) {
  return create("div", "what-if-row", text, create("div", "what-if-actions", ...actions));
}
