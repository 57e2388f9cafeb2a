import { finishWork, messageOf, send, startWork } from "./requests.js";
import { onResults } from "./status.js";

(() => {
  const table = document.getElementById("table");
  const filter = document.getElementById("filter");
  const compare = document.getElementById("compare");
  const button = compare.querySelector("button");
  const ticked = document.getElementById("ticked");
  const campaigns = document.getElementById("campaigns");
  const clear = compare.querySelector("[type=reset]");
  // The number of designs of each selected run, by its key. It survives the filter and Back.
  const keys = new Map(JSON.parse(sessionStorage.getItem("selected runs") ?? "[]"));
  const pace = new Map();
  const cards = new Map();
  const OPEN = 3;
  let stored = null;
  const count = number => number.toLocaleString("en-US");

  const { create } = SimlabPlayer;

  // The selection is stored outside the table, which is replaced whenever the runs change.
  const showTicks = () => {
    sessionStorage.setItem("selected runs", JSON.stringify([...keys]));
    for (const box of table.querySelectorAll("input[name=run]")) box.checked = keys.has(box.value);
    const hidden = keys.size - table.querySelectorAll("input[name=run]:checked").length;
    button.disabled = [...keys.values()].reduce((sum, designs) => sum + designs, 0) < 2;
    clear.hidden = keys.size === 0;
    ticked.textContent = keys.size === 0 ? "Select two runs, or one run with several designs."
      : `${keys.size} selected${hidden ? `, of which ${hidden} not in this list` : ""}`;
  };
  table.addEventListener("change", ({ target }) => {
    if (target.checked) keys.set(target.value, Math.max(1, target.closest("tr").querySelectorAll(".designs .pill").length));
    else keys.delete(target.value);
    showTicks();
  });
  compare.addEventListener("submit", event => {
    event.preventDefault();
    location.href = "/compare?" + new URLSearchParams([...keys.keys()].map(key => ["run", key]));
  });
  compare.addEventListener("reset", () => {
    keys.clear();
    showTicks();
  });

  const wanted = () => {
    const words = new URLSearchParams(new FormData(filter));
    for (const [key, value] of [...words]) if (!value) words.delete(key);
    return words.toString();
  };
  let asked = 0;
  const refresh = async () => {
    const turn = ++asked;
    const text = await send("/table?" + wanted()).then(answer => answer.text(), () => null);
    // The next update of the status tries again.
    if (text === null) stored = null;
    if (text === null || turn !== asked) return;
    const focused = document.activeElement?.name === "run" ? document.activeElement.value : null;
    // The server escapes this HTML, and the content security policy blocks inline scripts.
    table.innerHTML = text;
    if (focused) table.querySelector(`input[value="${CSS.escape(focused)}"]`)?.focus();
    showTicks();
  };
  let soon = 0;
  filter.addEventListener("input", () => {
    clearTimeout(soon);
    soon = setTimeout(() => {
      history.replaceState(null, "", wanted() ? "/?" + wanted() : "/");
      refresh();
    }, 150);
  });
  filter.addEventListener("submit", event => {
    event.preventDefault();
    refresh();
  });
  filter.querySelector("button").hidden = true;

  const ago = milliseconds => {
    const seconds = Math.round(milliseconds / 1000);
    if (seconds < 90) return seconds + " s";
    if (seconds < 5400) return Math.round(seconds / 60) + " min";
    return seconds < 172800 ? Math.round(seconds / 3600) + " h" : Math.round(seconds / 86400) + " days";
  };

  // Returns the trials per second over the last 30 seconds.
  const speed = one => {
    const past = pace.get(one.id) ?? [];
    if (past.length && past[past.length - 1].done > one.done) past.length = 0;
    past.push({ at: performance.now(), done: one.done });
    while (past.length > 30) past.shift();
    pace.set(one.id, past);
    const seconds = (past[past.length - 1].at - past[0].at) / 1000;
    return seconds > 0 ? (one.done - past[0].done) / seconds : 0;
  };

  const card = one => {
    const parts = { root: create("article", "campaign"), bars: {} };
    const head = create("h3", "", one.name + " ");
    parts.state = create("span", "quiet");
    head.append(create("code", "quiet", one.id), " ", parts.state);
    parts.meter = create("div", "meter");
    parts.meter.setAttribute("role", "progressbar");
    parts.meter.setAttribute("aria-label", "Trials of " + one.name);
    parts.meter.setAttribute("aria-valuemin", "0");
    for (const kind of ["held", "failed", "unknown"]) {
      parts.bars[kind] = create("span", kind);
      parts.meter.append(parts.bars[kind]);
    }
    parts.words = create("p", "figures");
    parts.causes = create("details");
    parts.causes.hidden = true;
    parts.causes.open = cards.size < OPEN;
    parts.why = create("summary");
    parts.list = create("div");
    parts.causes.append(parts.why, parts.list);
    parts.causes.addEventListener("toggle", () => explain(parts, one.id));
    parts.list.addEventListener("click", ({ target }) => target.dataset.trial && play(parts, one.id, target));
    parts.resume = create("p", "figures");
    parts.opening = Object.assign(create("p", "figures"), { role: "status" });
    parts.root.append(head, parts.meter, parts.words, parts.resume, parts.causes, parts.opening);
    return parts;
  };

  // Runs and stores one trial, and opens it in the player.
  const play = async (parts, id, seed) => {
    parts.job?.abort();
    const job = (parts.job = new AbortController());
    const note = create("span", "", `Running seed ${seed.textContent}\u2026 `);
    parts.opening.replaceChildren(note, SimlabPlayer.createButton("", () => job.abort(), "Stop"));
    parts.opening.scrollIntoView({ block: "nearest" });
    const onProgress = (percent, words) => (note.textContent = `Seed ${seed.textContent}: ${percent} %, ${words} `);
    try {
      const work = await startWork(`/new/sweeps/${encodeURIComponent(id)}/${seed.dataset.trial}`, {}, job);
      const { play: address, said } = await finishWork(work, { signal: job.signal, onProgress });
      if (parts.job !== job) return;
      parts.opening.replaceChildren(address ? "" : create("span", "bad", said));
      if (address) location.href = address;
    } catch (error) {
      if (parts.job === job) parts.opening.replaceChildren(create("span", "bad", messageOf(error)));
    }
  };

  const offerResume = async (parts, id) => {
    const { command } = await send(`/sweeps/${encodeURIComponent(id)}/resume`).then(answer => answer.json(), () => ({}));
    if (!parts.isInterrupted) return;
    if (command) parts.resume.replaceChildren("To resume it, run ", create("code", "command", command));
    else parts.resume.replaceChildren("To resume it, run the same command again.");
  };

  // Fetches the causes as HTML, but only if their section is open and they have changed.
  const explain = async (parts, id) => {
    if (!parts.causes.open || parts.causes.hidden || parts.asking || parts.known === parts.wanted) return;
    parts.asking = true;
    const wanted = parts.wanted;
    try {
      const answer = await fetch(`/sweeps/${encodeURIComponent(id)}/causes`);
      if (answer.ok) {
        parts.list.innerHTML = await answer.text();
        parts.known = wanted;
      }
    } catch {
      // The next live update retries.
    } finally {
      parts.asking = false;
    }
  };

  const show = one => {
    const parts = cards.get(one.id) ?? card(one);
    cards.set(one.id, parts);
    const rate = speed(one);
    const isDone = one.done >= one.trials;
    const isOn = !isDone && !one.interrupted;
    if (one.interrupted !== parts.isInterrupted) {
      parts.isInterrupted = one.interrupted;
      parts.resume.replaceChildren();
      if (one.interrupted) offerResume(parts, one.id);
    }
    const held = one.done - one.failed - one.unknown - one.errors;
    for (const [kind, number] of Object.entries({ held, failed: one.failed + one.errors, unknown: one.unknown }))
      parts.bars[kind].style.width = (one.trials ? (100 * number) / one.trials : 0) + "%";
    parts.meter.setAttribute("aria-valuemax", one.trials);
    parts.meter.setAttribute("aria-valuenow", one.done);
    parts.root.classList.toggle("on", isOn);
    parts.state.textContent = isDone ? "done" : isOn ? "running" : "interrupted";
    parts.words.replaceChildren(`${count(one.done)} of ${count(one.trials)} trials: `,
      create("span", "good", `${count(held)} without failures`), ", ",
      create("span", one.failed ? "bad" : "quiet", `${count(one.failed)} failed`), ", ",
      create("span", one.unknown ? "doubtful" : "quiet", `${count(one.unknown)} unknown`));
    if (one.errors) parts.words.append(", ", create("span", "bad strong", `${count(one.errors)} crashed`));
    if (one.contradicted) parts.words.append(", ", create("span", "bad strong", `${count(one.contradicted)} not deterministic`));
    if (isOn && rate > 0)
      parts.words.append(create("span", "quiet", ` \u00b7 ${rate.toFixed(rate < 10 ? 1 : 0)}/s, ${ago((1000 * (one.trials - one.done)) / rate)} left`));
    parts.causes.hidden = one.causes + one.contradicted === 0;
    parts.why.textContent = one.causes === 1 ? "1 cause" : `${count(one.causes)} causes`;
    parts.wanted = [one.failed, one.unknown, one.errors, one.contradicted, stored].join();
    explain(parts, one.id);
    return parts.root;
  };

  onResults(({ campaigns: all, version }) => {
    if (version !== stored) {
      stored = version;
      refresh();
    }
    const roots = all.map(show);
    // Moving an element that is already in position would cancel its CSS transition.
    if (roots.length > 0 && (roots.length !== campaigns.children.length || roots.some((root, place) => campaigns.children[place] !== root)))
      campaigns.replaceChildren(...roots);
  });
  addEventListener("pageshow", event => {
    if (event.persisted) location.reload();
  });
  showTicks();
})();
