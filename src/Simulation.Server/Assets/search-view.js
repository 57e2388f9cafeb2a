// Shows the result of the search for settings with which a failing run passes.

/** @import { PassingChange, Search, Setting } from "./requests.js" */
/** @import { Step } from "./what-if.js" */

/** @typedef {(changes: PassingChange["changes"], caveats: string[], text?: string) => HTMLElement} Offer */

const { create, createButton } = SimlabPlayer;
const PRICES_SHOWN = 3;

/**
 * @param {string} subject The heading of the run.
 * @param {Search} search
 * @param {Setting[]} settings The run's settings.
 * @param {(step: Step) => void} play
 * @param {HTMLElement} download The link to the run's scenario.
 */
export function createSearchView(subject, search, settings, play, download) {
  const { passesWith, conflicts, dependsOn, changesTried, defaultsTried, otherVerdicts, isComplete } = search;
  const view = create("details", "search-view", create("summary", "", `Settings tried for “${subject}”`));

  /** @type {Offer} */
  function offer(values, caveats, text) {
    const words = values.map(({ path, value }) => `${path}: ${value}`).join(" and ");
    const changes = values.map(one => ({
      ...one,
      removes: settings.find(({ path }) => path === one.path)?.removes ?? [],
    }));
    const choose = () => {
      view.open = false;
      play({ words, changes, caveats });
    };
    return createButton("", choose, text ?? words);
  }

  const [plain, doubtful] = [false, true].map(hasCaveats =>
    passesWith.filter(one => one.caveats.length > 0 === hasCaveats).map(one => describeChange(one, offer)),
  );
  const notes = [
    ...(otherVerdicts.length > 0
      ? [`Without any change, the verdict differs with seed ${otherVerdicts.join(", ")}.`]
      : []),
    ...(isComplete
      ? []
      : [
          "The search stopped at its limit. To try more, download the YAML and run 'simlab vary --max-runs N'.",
        ]),
  ];
  const tried = `Changes: ${changesTried}. Defaults: ${defaultsTried}. `;
  const independent = defaultsTried > 0 ? "None of the defaults that were tried." : "No default was tried.";
  const none = isComplete ? "None of the changes that were tried." : "None so far.";
  view.open = true;
  view.append(
    ...notes.map(note => create("p", "doubtful", note)),
    create("p", "", download),
    create(
      "dl",
      "",
      ...section("Passes this scenario with", passesWith.length > 0 ? plain : [none]),
      ...section(
        "Expectations that conflict",
        conflicts.map(conflict => create("p", "", conflict)),
      ),
      ...section("Passes, but", doubtful),
      ...section("Depends on", [dependsOn.length > 0 ? createDependencies(dependsOn, offer) : independent]),
      ...section("Tried", [tried, "Not tried: distant layouts, other products and scripts."]),
    ),
  );
  return view;
}

/**
 * @param {string} title
 * @param {(HTMLElement | string)[]} content
 */
function section(title, content) {
  return content.length > 0 ? [create("dt", "", title), create("dd", "", ...content)] : [];
}

/**
 * @param {PassingChange} change
 * @param {Offer} offer
 */
function describeChange({ changes, description, caveats, prices }, offer) {
  const rest = prices.slice(PRICES_SHOWN);
  const price = prices.slice(0, PRICES_SHOWN).join("; ") || "none that was measured";
  return create(
    "div",
    "",
    offer(changes, caveats, description ?? undefined),
    ...caveats.map(caveat => create("p", "doubtful", caveat)),
    prices.length > 0 || caveats.length === 0 ? create("p", "quiet", `Price: ${price}`) : "",
    rest.length > 0
      ? create("details", "quiet", create("summary", "", `${rest.length} more`), rest.join("; "))
      : "",
  );
}

/**
 * @param {Search["dependsOn"]} dependencies
 * @param {Offer} offer
 */
function createDependencies(dependencies, offer) {
  /** @type {(tag: "th" | "td", cells: (HTMLElement | string)[]) => HTMLElement} */
  const row = (tag, cells) => create("tr", "", ...cells.map(cell => create(tag, "", cell)));
  return create(
    "table",
    "",
    row("th", ["setting", "half", "now", "double or other"]),
    ...dependencies.flatMap(({ path, values, rows }) => [
      row("td", [
        create("b", "", path),
        ...values.map((value, index) =>
          value && index !== 1 ? offer([{ path, value }], [], value) : (value ?? "-"),
        ),
      ]),
      ...rows.map(cells => row("td", cells)),
    ]),
  );
}
