// The requests with which pages run a scenario. Each throws an Error whose message is for the user.

/** @import { Playback } from "../../Simulation.Reports/Html/Assets/player/types.js" */

/**
 * @typedef {object} Job
 * @property {AbortSignal} signal Stops the run.
 * @property {(percent: number, note?: string) => void} onProgress The note says why it does not advance.
 */

/**
 * @typedef {object} Work A run, a table or a search in the server's list.
 * @property {string} id
 * @property {string} title A phrase such as "the run of shop.yaml".
 * @property {number} percent
 * @property {string} words What it does now, or what it waits for.
 * @property {number | null} exit Null until it has ended.
 * @property {string | null} play The page that shows its result.
 * @property {string | null} report
 * @property {string | null} step
 */

/** @typedef {Work & { said: string, search: Search | null, context: any }} WorkDetails */

/**
 * @typedef {object} Question A run with more faults and changed settings.
 * @property {string} run The run's key.
 * @property {string[]} faults
 * @property {Record<string, string>} changes The YAML text of each path's new value.
 * @property {string} title
 */

/** @typedef {{ section: string, name: string }} Owner A component, a workload or a region. */

/**
 * @typedef {object} Setting
 * @property {string} path
 * @property {Owner[]} owners Empty for a parameter that only scripts, faults or checks use.
 * @property {string} label
 * @property {string} value
 * @property {{ text: string, yaml: string }[]} choices The other values.
 * @property {string} help
 * @property {boolean} isMain
 * @property {string[]} removes The paths of the keys that another value may remove.
 */

/**
 * @typedef {object} Description
 * @property {string} scenario The scenario that repeats the run.
 * @property {Setting[] | null} settings Null unless they were asked for, or if the run cannot be changed.
 * @property {string[]} warnings
 */

/** @typedef {Description & { playback: Playback }} Rerun */

/**
 * @typedef {object} PassingChange
 * @property {{ path: string, value: string }[]} changes
 * @property {string | null} description A layout in words, or null if the changes are easier to read.
 * @property {string[]} caveats
 * @property {string[]} prices
 */

/**
 * @typedef {object} Search The result of `simlab vary` for one run.
 * @property {PassingChange[]} passesWith
 * @property {string[]} conflicts If nothing passes, each change that fails only one expectation, in words.
 * @property {{ path: string, values: (string | null)[], rows: string[][] }[]} dependsOn The values are the half, the
 *   current one, and the double or an alternative. Each row has the name of a result, and then that result with each
 *   value.
 * @property {number} changesTried
 * @property {number} defaultsTried
 * @property {string[]} otherVerdicts The seeds with which the unchanged run has another verdict.
 * @property {boolean} isComplete
 */

const POLL_MS = 250;
const NO_RESPONSE = "The server is not responding. Check that 'simlab serve' is still running.";

export class Unreachable extends Error {}

/** @param {unknown} error */
export const messageOf = error => (error instanceof Error ? error.message : String(error));

/** The server's reason for not running a what-if. */
export class Refusal extends Error {
  /**
   * @param {string} message
   * @param {string | null} path The setting that the message is about, if it is about one.
   */
  constructor(message, path) {
    super(message);
    this.path = path;
  }
}

/** @type {(question: Question, job: Job) => Promise<Rerun>} */
export const rerun = (question, job) => sendWhatIf({ ...question, settings: false }, job);

/** @type {(question: Question, job: Job, settings: boolean) => Promise<Description>} */
export const describe = (question, job, settings) =>
  sendWhatIf({ ...question, action: "describe", settings }, job);

/**
 * Returns the last line of the reply to a what-if. Nothing is stored.
 * @param {object} body
 * @param {Job} job
 */
async function sendWhatIf(body, { signal, onProgress }) {
  for await (const line of linesOf(await send("/new/what-if", body, signal))) {
    const reply = JSON.parse(line);
    if ("problem" in reply) throw new Refusal(reply.problem, reply.path);
    if (!("percent" in reply)) return reply;
    onProgress(reply.percent, reply.waits ? "waits for another what-if" : "");
  }
  throw new Error(NO_RESPONSE);
}

/** @type {Set<string>} The ids of the work whose progress this page shows itself. */
export const followed = new Set();

/** @type {Set<string>} The ids of the work whose end this page has shown. */
export const finished = new Set();

/** Starts and stops take turns, because the server joins a request to the same work until that is stopped. */
let turn = Promise.resolve();

/**
 * @template T
 * @param {() => Promise<T>} request
 */
function inTurn(request) {
  const reply = turn.then(request);
  turn = reply.then(
    () => {},
    () => {},
  );
  return reply;
}

/**
 * Adds work to the server's list, and returns its id.
 * @param {string} path
 * @param {object} body
 * @param {Job} job
 * @returns {Promise<string>}
 */
export const startWork = (path, body, { signal }) =>
  inTurn(async () => {
    const { id } = await (await send(path, body)).json();
    followed.add(id);
    if (signal.aborted) await release(id, signal);
    return id;
  });

/** @param {string} id */
export const stopWork = id => send(`/new/run/${id}/stop`, {});

/** The reason for an abort that leaves the work running, so that the bar of the page shows it. */
export const LEAVE = new Error("The page no longer follows this work.");

/** @type {(id: string, signal: AbortSignal) => Promise<unknown>} */
const release = async (id, signal) => (signal.reason === LEAVE ? followed.delete(id) : stopWork(id));

/**
 * Waits until some work has ended, also while the server is away. The job's signal stops or leaves the work.
 * @param {string} id
 * @param {Job} job
 * @returns {Promise<WorkDetails>}
 */
export async function finishWork(id, { signal, onProgress }) {
  // If the server does not respond, the bar of every page still offers to stop the work.
  signal.addEventListener("abort", () => inTurn(() => release(id, signal)).catch(() => followed.delete(id)));
  for (let percent = 0; signal.reason !== LEAVE; await new Promise(resolve => setTimeout(resolve, POLL_MS))) {
    followed.add(id);
    try {
      /** @type {WorkDetails} */
      const work = await (await send(`/new/run/${id}`)).json();
      if (work.exit !== null) {
        finished.add(id);
        return work;
      }
      percent = work.percent;
      onProgress(percent, work.words);
    } catch (error) {
      if (!(error instanceof Unreachable) || signal.aborted) {
        followed.delete(id);
        throw error;
      }
      onProgress(percent, "waits for the server");
    }
  }
  throw LEAVE;
}

/**
 * @param {string} name
 * @returns {Promise<string>}
 */
export async function scenarioText(name) {
  return (await (await send(`/new/text?${new URLSearchParams({ name })}`)).json()).text;
}

/**
 * Sends a GET request, or a POST request if there is a body.
 * @param {string} path
 * @param {object} [body]
 * @param {AbortSignal} [signal]
 */
export async function send(path, body, signal) {
  const headers = { "Content-Type": "application/json" };
  const options = body ? { method: "POST", headers, body: JSON.stringify(body), signal } : {};
  const response = await fetch(path, options).catch(() => null);
  if (response?.ok) return response;
  if (!response) throw new Unreachable(NO_RESPONSE);
  const reply = await response.json().catch(() => ({}));
  if (response.status === 403)
    throw new Error("The server has a new token. Open the address that it printed.");
  throw new Error(reply.problem ?? `The server answered with status ${response.status}.`);
}

/**
 * Yields the lines of a response as they arrive, until it ends or its connection breaks.
 * @param {Response} response
 */
async function* linesOf(response) {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = "";
  for (;;) {
    const chunk = await reader?.read().catch(() => null);
    if (!chunk || chunk.done) return;
    const lines = (unfinished + chunk.value).split("\n");
    unfinished = lines.pop() ?? "";
    yield* lines;
  }
}
