// Describes what the clients of a workload experience at one time.

import { formatPercent } from "./format.js";
import { stepAt, valueIn } from "./steps.js";

/** @import { Clients, Playback, Remark } from "./types.js" */

/** The window is the last second. It grows to three seconds until it has this many requests. */
const REQUESTS_MIN = 10;

/**
 * @typedef {object} Outcomes
 * @property {number | null} served The fraction of requests that succeeded, or null if none ended.
 * @property {number | null} latency The mean latency of those that succeeded.
 */

/**
 * @param {Playback} run
 * @param {Clients} clients
 * @param {number} time
 * @returns {Remark & Outcomes}
 */
export function serviceAt(run, clients, time) {
  const last = stepAt(time, run.step, run.duration);
  let [ok, failed, waited] = [0, 0, 0];
  for (let step = last; step >= 0; step--) {
    ok += clients.ok[step];
    failed += clients.failed[step];
    waited += clients.ok[step] * clients.latency[step];
    const window = (last - step + 1) * run.step;
    if (window >= 1000 && ok + failed === 0 && valueIn(clients.stalled, last)) {
      return { tone: "warn", text: "no replies", served: null, latency: null };
    }
    if (window >= (ok + failed >= REQUESTS_MIN ? 1000 : 3000)) break;
  }
  if (ok + failed === 0) return { tone: "quiet", text: "idle", served: null, latency: null };
  const served = ok / (ok + failed);
  const trouble = served < 0.5 ? "bad" : "warn";
  return {
    tone: failed ? trouble : "good",
    text: `${formatPercent(served)} served`,
    served,
    latency: ok ? waited / ok : null,
  };
}
