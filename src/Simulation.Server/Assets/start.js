import { createEditor } from "./editor.js";
import { OpenScenario } from "./open-scenario.js";
import { finishWork, messageOf, send, startWork } from "./requests.js";
import { onServerReturn } from "./status.js";

const byId = id => document.getElementById(id);
const [run, compare, stop, checked, problems, going, words, report, said, design, drawn, diagram] =
  ["run", "compare-designs", "stop", "checked", "problems", "going", "words", "report", "said", "design", "drawn", "diagram"].map(byId);
const meter = going.querySelector(".meter");
const { create } = SimlabPlayer;
const post = async (path, body) => (await send(path, body)).json();

const editor = createEditor(byId("editor"), { onChange: () => changed(), onRun: () => run.hidden || run.click() });

// While the text cannot be drawn, the last diagram stays visible and is dimmed.
const showOutdated = reason => {
  diagram.classList.add("old");
  drawn.textContent = reason;
};
let drawing = 0;
const draw = async () => {
  const mine = ++drawing;
  const answer = await post("/new/topology?design=" + Math.max(0, design.selectedIndex), { text: editor.text() })
    .catch(() => ({}));
  if (mine !== drawing) return;
  if (!answer.html) {
    showOutdated("This scenario cannot be drawn.");
    return;
  }
  design.replaceChildren(...answer.designs.map(name => create("option", "", name)));
  design.selectedIndex = answer.design;
  design.hidden = answer.designs.length < 2;
  // The server escapes this HTML, and the content security policy blocks inline scripts.
  diagram.innerHTML = answer.html;
  diagram.classList.remove("old");
  drawn.textContent = "";
};
design.addEventListener("change", draw);

let turn = 0;
const check = async () => {
  const mine = ++turn;
  if (!editor.text().trim()) {
    checked.className = "quiet";
    checked.textContent = "Press Ctrl+Space to see the keys.";
    run.disabled = compare.disabled = true;
    problems.replaceChildren();
    return;
  }
  try {
    const answer = await post("/new/check", { text: editor.text() });
    if (mine !== turn) return;
    if (answer.problem) {
      checked.textContent = answer.problem;
      return;
    }
    const found = answer.problems;
    const errors = found.filter(one => !one.warning).length;
    editor.showProblems(found);
    problems.replaceChildren(...found.map(one => {
      const item = create("li", one.warning ? "doubtful" : "bad");
      if (one.line > 0) {
        const place = create("button", "", `line ${one.line}`);
        place.type = "button";
        place.addEventListener("click", () => editor.select(one));
        item.append(place, " ");
      }
      item.append(create("span", "", one.message));
      return item;
    }));
    checked.className = errors ? "bad" : "good";
    checked.textContent = errors ? `${errors === 1 ? "1 problem" : errors + " problems"} must be fixed before running` : "No problems";
    run.disabled = compare.disabled = errors > 0;
    if (errors) showOutdated("Fix the problems to update the diagram.");
    else draw();
  } catch (error) {
    checked.className = "bad";
    checked.textContent = messageOf(error);
  }
};
let soon = 0;
const changed = () => {
  // Replies about the previous text are ignored.
  turn++;
  drawing++;
  scenario.save();
  checked.className = "quiet";
  checked.textContent = "Checking\u2026";
  clearTimeout(soon);
  soon = setTimeout(check, 200);
};

const scenario = new OpenScenario(editor, () => {
  const addedFault = editor.text().split("\n").findIndex(line => line.includes("id: what-if-"));
  if (addedFault >= 0) editor.select({ line: addedFault + 1, column: Infinity, length: 0 });
  drawing++;
  design.replaceChildren();
  design.hidden = true;
  diagram.replaceChildren();
  check();
});

const showProgress = (percent, note) => {
  meter.firstElementChild.style.width = percent + "%";
  meter.setAttribute("aria-valuenow", percent);
  words.className = "";
  words.textContent = `${percent} %  ${note}`;
};
const showBusy = isBusy => {
  going.hidden = false;
  meter.hidden = stop.hidden = !isBusy;
  run.hidden = compare.hidden = isBusy;
};
const showResult = one => {
  const verdict = { 0: ["", "The run finished without failures."], 1: ["bad", "A check failed."], 2: ["doubtful", "The verdict is unknown."] };
  const [style, sentence] = one.play && !one.report ? ["", "The table is ready."] : verdict[one.exit] ?? ["bad", "The run did not finish."];
  words.className = style + " strong";
  words.textContent = sentence;
  const link = (name, href) => Object.assign(create("a", "strong", name), { href });
  if (one.report) report.append(link("Player", one.play), " \u00b7 ", link("Report", one.report));
  else if (one.play) report.append(link("Table", one.play));
  said.hidden = !one.said;
  said.textContent = one.said;
};

let job = null;
const start = async (path, button) => {
  if (job) return;
  job = new AbortController();
  const text = editor.text();
  showBusy(true);
  showProgress(0, "starting");
  report.replaceChildren();
  said.hidden = true;
  going.scrollIntoView({ block: "nearest" });
  try {
    const id = await startWork(path, { text, name: scenario.label }, job);
    const one = await finishWork(id, { signal: job.signal, onProgress: showProgress });
    showResult(one);
    // Stay on the editor if the user has kept typing.
    if (one.play && editor.text() === text && !document.hidden)
      location.href = one.play + SimlabPlayer.hashOf({ time: button === run ? SimlabPlayer.requestedMoment().time : undefined });
  } catch (error) {
    showResult({ exit: null, said: messageOf(error) });
  } finally {
    job = null;
    showBusy(false);
  }
};
run.addEventListener("click", () => start("/new/run", run));
compare.addEventListener("click", () => start("/new/table", compare));
// Stop takes the place of Run, so it gets the second click of a double click.
stop.addEventListener("click", event => event.detail > 1 || job?.abort());
byId("download").addEventListener("click", () => {
  const href = "data:application/yaml;charset=utf-8," + encodeURIComponent(editor.text());
  const download = scenario.label.split(/[/\\]/).pop().replace(/\.ya?ml$/, "") + ".yaml";
  Object.assign(create("a"), { href, download }).click();
});

onServerReturn(() => scenario.reload().then(check));
SimlabPlayer.shareMoment(SimlabPlayer.requestedMoment);
scenario.openRequested();
