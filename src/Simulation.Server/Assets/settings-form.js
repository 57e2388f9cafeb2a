// The second column of the what-if menu: the settings of the clicked component, region or workload.

import { messageOf, Refusal } from "./requests.js";

/** @import { Pick } from "../../Simulation.Reports/Html/Assets/player/player.js" */
/** @import { Owner, Setting } from "./requests.js" */
/** @import { Step } from "./what-if.js" */

const { create, createButton } = SimlabPlayer;
const NO_SETTINGS =
  "This run has only its resolved scenario, so its settings cannot be changed here. " +
  "Run the original file again, without drawn faults.";

/**
 * @param {Pick} pick
 * @param {Promise<Setting[] | null>} settings
 * @param {(step: Step) => Promise<void>} run If it throws, the form shows the message and keeps the choices.
 */
export function createSettingsForm(pick, settings, run) {
  const form = create("div", "settings-form", create("p", "quiet", "Loading the settings…"));
  settings.then(
    all =>
      form.replaceChildren(...(all ? createContent(pick, all, run) : [create("p", "quiet", NO_SETTINGS)])),
    error => form.replaceChildren(create("p", "bad", messageOf(error))),
  );
  return form;
}

/**
 * @param {Pick} pick
 * @param {Setting[]} settings
 * @param {(step: Step) => Promise<void>} run
 */
function createContent(pick, settings, run) {
  const owners = ownersOf(pick);
  const problem = Object.assign(create("p", "bad"), { role: "alert" });
  const button = Object.assign(createButton("main", submit, "Run with these changes"), { disabled: true });
  const fields = settings.flatMap(setting => {
    const owner = owners.find(one =>
      setting.owners.some(({ section, name }) => section === one.section && name === one.name),
    );
    return owner || setting.owners.length === 0 ? [new Field(setting, owner, update)] : [];
  });
  const changed = () => fields.filter(field => field.choice);

  function update() {
    button.disabled = changed().length === 0;
  }

  function submit() {
    problem.textContent = "";
    const changes = changed().map(({ setting: { path, removes }, choice }) => ({
      path,
      value: choice?.yaml ?? "",
      removes,
    }));

    // A new product must not remove a setting that was chosen with it.
    changes.sort((one, other) => other.removes.length - one.removes.length);
    run({
      changes,
      words: changed()
        .map(field => field.words)
        .join(", "),
    }).catch(showProblem);
  }

  /**
   * A message names keys as a file does, so this adds their labels in the menu and unfolds the refused one.
   * @param {unknown} error
   */
  function showProblem(error) {
    const refused = fields.find(field => error instanceof Refusal && field.setting.path === error.path);
    const others = changed().filter(field => field !== refused);
    const conflict =
      others.length > 0 ? ` does not fit ${others.map(field => field.current).join(", ")}` : "";
    problem.textContent = (refused ? `${refused.current}${conflict}. Reason: ` : "") + messageOf(error);
    refused?.reveal();
  }

  const groups = [...owners, undefined].flatMap(owner => {
    const own = fields.filter(field => field.owner === owner);
    const [main, folded] = [true, false].map(isMain =>
      own.filter(field => field.setting.isMain === isMain).map(field => field.element),
    );
    const more = create("details", "", create("summary", "", `${folded.length} more`), ...folded);
    more.open = main.length === 0;
    const heading = create(
      "p",
      "",
      "Change ",
      create("b", "", owner ? owner.name || "the network" : "the scenario"),
    );
    return own.length === 0 ? [] : [heading, ...main, ...(folded.length > 0 ? [more] : [])];
  });
  return fields.length > 0
    ? [...groups, create("footer", "", problem, button)]
    : [create("p", "quiet", "This part has no settings to change.")];
}

/**
 * A node offers the settings of its component and its region, because not every stage has a label for them.
 * @param {Pick} pick
 * @returns {Owner[]}
 */
function ownersOf({ target, playback }) {
  if (target.kind === "workload") return [{ section: "workload", name: target.workload }];
  if (target.kind === "link") return [{ section: "topology", name: "" }];
  const nodes = target.kind === "node" ? [target.node] : target.kind === "cloud" ? target.nodes : [];
  const regions =
    "region" in target
      ? [target.region]
      : playback.nodes.filter(node => node.region && nodes.includes(node.name)).map(node => node.region);
  return [
    ...("component" in target ? [{ section: "components", name: target.component }] : []),
    ...[...new Set(regions)].map(name => ({ section: "topology", name })),
  ];
}

/** The drop-down list of one setting, whose last entry opens an input box. */
class Field {
  #list = create("select", "");
  #other = Object.assign(create("input", ""), { hidden: true });

  /**
   * @param {Setting} setting
   * @param {Owner | undefined} owner
   * @param {() => void} onChange
   */
  constructor(setting, owner, onChange) {
    const { path, label, value, choices, help, removes } = setting;
    this.setting = setting;
    this.owner = owner;
    this.#list.name = path;
    this.#list.append(
      ...[value, ...choices.map(choice => choice.text), "Other…"].map(text => new Option(text)),
    );
    Object.assign(this.#other, {
      ariaLabel: `Other value of ${label}`,
      placeholder: `such as ${choices[0]?.yaml ?? value}`,
    });
    const note = create("small", "doubtful");
    const keys = removes.map(one => one.slice(path.length - label.length)).join(", ");
    this.element = create(
      "div",
      "",
      create("label", "", create("span", "", label), this.#list),
      this.#other,
      note,
    );
    this.element.title = help;
    this.element.addEventListener("input", () => {
      this.#other.hidden = this.#list.selectedIndex <= choices.length;
      if (!this.#other.hidden) this.#other.focus();
      this.element.className = this.choice ? "changed" : "";
      note.textContent = this.choice && keys ? `Removes what no longer applies: ${keys}` : "";
      onChange();
    });
  }

  /** @returns {Setting["choices"][number] | undefined} The new value, if there is one. */
  get choice() {
    const typed = this.#other.hidden ? "" : this.#other.value.trim();
    return typed ? { text: typed, yaml: typed } : this.setting.choices[this.#list.selectedIndex - 1];
  }

  /** The label with the value that the next run would have. */
  get current() {
    return `${this.setting.label} (${this.choice?.text ?? this.setting.value})`;
  }

  /** Unfolds and focuses the field. */
  reveal() {
    this.element.closest("details")?.setAttribute("open", "");
    this.#list.focus();
  }

  get words() {
    return `${this.owner?.name ?? ""} ${this.setting.label}: ${this.setting.value} → ${this.choice?.text}`.trim();
  }
}
