// The bar below the links of every page: the work that the server does, or that the server does not respond.

import { finished, followed, messageOf, send, stopWork } from "./requests.js";

/** @import { Work } from "./requests.js" */

/** @typedef {{ work: Work[], campaigns: any[], version: number | null }} Status */

const { create, createButton } = SimlabPlayer;
const POLL_MS = 1000;
const SEEN = "seen work";

const problem = Object.assign(create("p", "bad"), { role: "alert" });
const list = create("ul", "");
document.querySelector("main")?.before(create("aside", "work-bar", problem, list));

/** @type {Set<string>} The work that this tab has seen running. Its result stays in the bar until it is closed. */
const seen = new Set(JSON.parse(sessionStorage.getItem(SEEN) ?? "[]"));
/** @type {Map<string, { element: HTMLElement, update: (work: Work) => void }>} */
const rows = new Map();
/** @type {((status: Status) => void) | null} */
let resultsListener = null;
/** @type {(() => void)[]} */
const returnListeners = [];
let timer = 0;

poll();
addEventListener("pageshow", event => event.persisted && poll());

// A page that opens the result of its work leaves before the next poll.
addEventListener("pagehide", () =>
  sessionStorage.setItem(SEEN, JSON.stringify([...seen].filter(id => !finished.has(id)))),
);

/** @param {(status: Status) => void} listener Gets the sweeps and the version of the stored runs. */
export function onResults(listener) {
  resultsListener = listener;
  poll();
}

/** @param {() => void} listener Called when the server responds again. */
export function onServerReturn(listener) {
  returnListeners.push(listener);
}

export async function poll() {
  const listener = resultsListener;
  try {
    /** @type {Status} */
    const status = await (await send(`/status?results=${listener !== null}`)).json();
    if (problem.textContent) returnListeners.forEach(one => one());
    problem.textContent = "";
    show(status.work);
    listener?.(status);
  } catch (error) {
    SimlabPlayer.setText(problem, `${messageOf(error)} This page continues when it is back.`);
    list.replaceChildren();
  }
  clearTimeout(timer);
  timer = setTimeout(poll, POLL_MS);
}

/** @param {Work[]} all */
function show(all) {
  for (const { id, exit, play } of all) {
    const isShown = followed.has(id) || play === location.pathname + location.search;
    if (exit === null) seen.add(id);
    else if (isShown) seen.delete(id);
  }
  const kept = all.filter(work => seen.has(work.id));
  sessionStorage.setItem(SEEN, JSON.stringify(kept.map(work => work.id)));
  const elements = kept
    .filter(work => !followed.has(work.id))
    .map(work => {
      const row = rows.get(work.id) ?? createRow(work.id);
      rows.set(work.id, row);
      row.update(work);
      return row.element;
    });

  // A button that is replaced while it is pressed gets no click.
  if (elements.length !== list.children.length || elements.some((one, at) => one !== list.children[at])) {
    list.replaceChildren(...elements);
  }
}

/** @param {string} id */
function createRow(id) {
  const words = create("span", "");
  const bar = Object.assign(create("progress", ""), { max: 100, ariaLabel: "Progress" });
  const link = create("a", "", "Open");
  const stop = createButton("", () => stopWork(id).then(poll, poll), "Stop");
  const forget = () => {
    seen.delete(id);
    poll();
  };
  const close = createButton("", forget, "Close");
  link.addEventListener("click", () => {
    seen.delete(id);
    sessionStorage.setItem(SEEN, JSON.stringify([...seen]));
  });

  /** @param {Work} work */
  const update = ({ title, percent, words: state, exit, play }) => {
    const outcome = play ? "is done" : exit === 130 ? "was stopped" : "ended without a result";
    words.textContent = exit === null ? `${title}: ${state}` : `${title} ${outcome}`;
    bar.value = percent;
    bar.hidden = stop.hidden = exit !== null;
    close.hidden = exit === null;
    Object.assign(link, { hidden: !play, href: play ?? "" });
  };
  return { element: create("li", "", words, bar, link, stop, close), update };
}
