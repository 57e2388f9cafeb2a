import { send } from "./requests.js";
import { onServerReturn } from "./status.js";

(() => {
  const section = document.getElementById("step");
  const base = "/runs/" + section.dataset.run;
  const duration = Number(section.dataset.duration);
  const byId = id => document.getElementById(id);
  const [scrub, time, about, now, list, events, nodes, made] =
    ["scrub", "time", "about", "now", "records", "events", "nodes", "made"].map(byId);
  const WINDOW = 400;
  let records = [];
  let at = 0;
  let turn = 0;
  let before = new Map();
  // Repeats the request that failed, or is null.
  let retry = null;

  const { create } = SimlabPlayer;
  const seconds = nanoseconds => (nanoseconds / 1e9).toFixed(9);
  const way = record => (record.target ? `${record.source} \u2192 ${record.target}` : record.source);
  const nodeOf = name => name.slice(name.indexOf("@") + 1);

  // Reads a time such as 14.2, 14.2s, 200 ms or 1m30s. Returns nanoseconds, or null for other text.
  const UNITS = { ns: 1, us: 1e3, "\u00b5s": 1e3, ms: 1e6, s: 1e9, min: 6e10, m: 6e10, h: 36e11 };
  const PART = /(\d+\.?\d*|\.\d+) *(ns|us|\u00b5s|ms|s|min|m|h) */g;
  const nanosecondsOf = typed => {
    const text = typed.trim().toLowerCase().replace(/^[\d.]+$/, "$&s");
    const parts = [...text.matchAll(PART)];
    return text && parts.map(([all]) => all).join("") === text
      ? Math.round(parts.reduce((sum, [, number, unit]) => sum + number * UNITS[unit], 0))
      : null;
  };

  // The filter of the list. The input box may have a newer one.
  let filter = "";
  const ask = async (side, from, word = filter) => {
    const words = new URLSearchParams({ way: side, from, count: "100" });
    if (word) words.set("about", word);
    const answer = await (await send(`${base}/trace?${words}`)).json();
    byId("gaps").textContent = answer.gaps_note ?? "";
    byId("gaps").hidden = !answer.gaps_note;
    return answer.records;
  };

  const fill = () => {
    list.replaceChildren(...records.map((record, place) => {
      const row = document.createElement("tr");
      row.dataset.place = place;
      row.append(create("td", "number", seconds(record.time)), create("td", "kind " + record.kind, record.kind),
        create("td", "", way(record)), create("td", "detail", record.detail));
      return row;
    }));
  };

  const show = () => {
    const record = records[at];
    for (const row of list.querySelectorAll("[aria-current]")) row.removeAttribute("aria-current");
    if (!record) {
      now.textContent = filter ? `No event from here on matches ${filter}.` : "No event here.";
      remember();
      return;
    }
    const row = list.children[at];
    row.setAttribute("aria-current", "true");
    const [top, room] = [row.offsetTop, events.clientHeight];
    if (top < events.scrollTop + 40 || top > events.scrollTop + room - 60) events.scrollTop = top - room / 3;
    time.value = seconds(record.time);
    scrub.value = record.time;
    scrub.setAttribute("aria-valuetext", seconds(record.time) + " seconds");
    now.replaceChildren(create("span", "mono quiet", `${seconds(record.time)} s  #${record.index.toLocaleString("en-US")}`), " ",
      create("span", "strong", record.kind), ` ${way(record)} `, create("span", "mono", record.detail));
    mark();
    later();
    remember();
  };

  // A reply does not say what was asked, so its request is shown with it.
  const showRequest = async record => {
    const client = record.target || record.source;
    const earlier = record.operation === null ? [] : await ask("before", record.index, String(record.operation)).catch(() => []);
    const request = earlier.find(one => one.operation === record.operation && one.source === client && one.target);
    if (request && record === records[at] && !now.querySelector(".request"))
      now.append(create("span", "request mono quiet", `Request at ${seconds(request.time)} s: ${request.detail}`));
  };

  // Highlights the nodes involved in the current event.
  const mark = () => {
    const record = records[at];
    const names = record ? [record.source, record.target].flatMap(name => [name, nodeOf(name), name.replace(/^client@/, "")]) : [];
    for (const row of nodes.children) row.classList.toggle("acting", names.includes(row.dataset.name));
  };

  // Node states require a replay, so they are requested only after the user stops stepping.
  let rest = 0;
  let explaining = 0;
  let asking = null;
  let answered = -1;
  const later = () => {
    clearTimeout(rest);
    asking?.abort();
    clearTimeout(explaining);
    explaining = setTimeout(showRequest, 150, records[at]);
    if (records[at].time === answered) return;
    made.textContent = "Replaying the run up to this point\u2026";
    nodes.classList.add("old");
    rest = setTimeout(standing, 300);
  };
  const standing = async () => {
    const instant = records[at].time;
    asking = new AbortController();
    try {
      const answer = await (await fetch(`${base}/nodes?at=${instant}`, { signal: asking.signal })).json();
      if (answer.problem) {
        made.textContent = answer.problem;
        nodes.replaceChildren();
        answered = -1;
        return;
      }
      const states = new Map(answer.nodes.map(node => [node.name, node.state]));
      nodes.replaceChildren(...answer.nodes.map(node => {
        const row = document.createElement("tr");
        row.dataset.name = node.name;
        const isOther = before.size > 0 && before.get(node.name) !== node.state;
        const head = create("th", "", node.name);
        head.scope = "row";
        row.append(head, create("td", isOther ? "other" : "", node.state));
        return row;
      }));
      before = states;
      answered = instant;
      nodes.classList.remove("old");
      made.textContent = `State after all events at ${seconds(instant)} s. Changes since the previous view are underlined.`;
      if (answer.warning) made.append(" ", create("strong", "doubtful", answer.warning));
      mark();
    } catch (problem) {
      if (problem.name !== "AbortError") made.textContent = "The server is not responding.";
    }
  };

  const load = async (side, from, place) => {
    const mine = ++turn;
    filter = about.value.trim();
    retry = () => load(side, from, place);
    document.body.classList.add("busy");
    try {
      const found = await ask(side, from);
      if (mine !== turn) return;
      records = found;
      at = place === "end" ? Math.max(0, found.length - 1) : 0;
      if (side !== "last" && found[0]?.index > 0) {
        const earlier = await ask("before", found[0].index);
        if (mine !== turn) return;
        records = [...earlier.slice(-20), ...found];
        // A failure has the time of its operation's end, which follows the reply that ended it.
        at = records.length - found.length + Math.max(0, found.findIndex(one => side === "since" && one.time === Number(from) && one.kind === "operation"));
      }
      retry = null;
      fill();
      show();
    } catch (problem) {
      now.textContent = problem.message;
    } finally {
      if (mine === turn) document.body.classList.remove("busy");
    }
  };

  const step = async by => {
    if (records[at + by]) {
      at += by;
      show();
      return;
    }
    const edge = records[at];
    if (!edge) return;
    const mine = ++turn;
    const more = await (by > 0 ? ask("onward", edge.index + 1) : ask("before", edge.index)).catch(problem => {
      now.textContent = problem.message;
      return [];
    });
    if (mine !== turn || !more.length) return;
    if (by > 0) {
      records = [...records, ...more].slice(-WINDOW);
      at = records.length - more.length;
    } else {
      records = [...more, ...records].slice(0, WINDOW);
      at = more.length - 1;
    }
    fill();
    show();
  };

  const go = {
    first: () => load("onward", 0),
    last: () => load("last", 0, "end"),
    wrong: () => load("since", section.dataset.moment),
    next: () => step(1),
    previous: () => step(-1),
  };
  for (const button of document.querySelectorAll("[data-go]"))
    button.addEventListener("click", () => go[button.dataset.go]());
  document.addEventListener("keydown", event => {
    if (/^(INPUT|SELECT|TEXTAREA)$/.test(event.target.tagName) || event.ctrlKey || event.metaKey || event.altKey) return;
    const does = { ArrowRight: "next", ArrowLeft: "previous", Home: "first", End: "last" }[event.key];
    if (does) {
      event.preventDefault();
      go[does]();
    }
  });
  list.addEventListener("click", event => {
    const row = event.target.closest("tr");
    if (row) {
      at = Number(row.dataset.place);
      show();
    }
  });
  scrub.addEventListener("input", () => (time.value = seconds(Number(scrub.value))));
  scrub.addEventListener("change", () => load("since", scrub.value));
  byId("jump").addEventListener("submit", event => {
    event.preventDefault();
    const wanted = nanosecondsOf(time.value || "0");
    if (wanted === null) now.textContent = `\u201c${time.value}\u201d is not a time. Write it as 14.2, 14.2s, 200ms or 1m30s.`;
    else if (duration > 1 && wanted > duration) now.textContent = `The run ends at ${duration / 1e9} s.`;
    else load("since", (scrub.value = position = wanted));
  });
  about.addEventListener("search", () => byId("jump").requestSubmit());

  // The time that was asked for, which counts while there is no event.
  let position = 0;
  const moment = () => ({ time: (records[at]?.time ?? position) / 1e6, run: section.dataset.id, event: records[at]?.index, about: filter });
  const remember = SimlabPlayer.shareMoment(moment);
  byId("other")?.addEventListener("change", ({ target }) =>
    (location.href = `/runs/${target.value}/step${SimlabPlayer.hashOf({ time: moment().time, about: filter })}`));
  const open = () => {
    const requested = SimlabPlayer.requestedMoment();
    about.value = requested.about ?? "";
    position = Math.round((requested.time ?? 0) * 1e6);
    if (Number.isInteger(requested.event)) load("onward", requested.event);
    else if (position > 0) load("since", position);
    else go[location.hash === "#wrong" && section.dataset.moment ? "wrong" : "first"]();
  };
  addEventListener("hashchange", open);
  // Back restores the menu to the run that was chosen in it.
  addEventListener("pageshow", () => byId("other") && (byId("other").value = section.dataset.run));
  onServerReturn(() => (retry ?? show)());
  open();
})();
