// Runs one schedule of a cached service, and prints its requests. service_recorder.py has started PostgreSQL.

import { fork } from "node:child_process";
import { once } from "node:events";
import { Clock, finish, readInput, sleep } from "../lab.js";
import { Cache } from "./cache.js";
import { createItems, setSlowdown } from "./database.js";
import { attempt, Load } from "./load.js";
import { portOfReplica, startProxy } from "./proxy.js";

/** @import { ChildProcess } from "node:child_process" */
/** @import { Counters } from "./replica.js" */
/** @import { Fault, Schedule } from "./schedule.js" */

const SAMPLE_INTERVAL_MS = 500;

const { schedule, logs } = /** @type {{schedule: Schedule, logs: string}} */ (await readInput());
const { design, faults } = schedule;
const clock = new Clock();

/** @type {Counters} The sum over all replicas, after the warm-up. */
const measured = { lookups: 0, hits: 0, lateMs: [] };

/** @type {string[]} */
const proxyLog = [];

/** @param {number} index */
async function loadReplica(index) {
  const input = JSON.stringify({ design, port: portOfReplica(index) });
  const replica = fork(new URL("replica.js", import.meta.url), [input], {
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  replica.on("message", (/** @type {string | Counters} */ message) => {
    if (
      typeof message !== "string" &&
      schedule.warmup <= clock.seconds &&
      clock.seconds <= schedule.duration
    ) {
      measured.lookups += message.lookups;
      measured.hits += message.hits;
      measured.lateMs.push(...message.lateMs);
    }
  });
  await once(replica, "message");
  return replica;
}

/** @param {ChildProcess} replica */
async function serve(replica) {
  replica.send("serve");
  await once(replica, "message");
}

/** @param {number} second */
function sleepUntil(second) {
  return sleep(Math.max(0, second * 1000 - clock.ms));
}

/**
 * Injects a fault and ends it. Returns the longer delay of the two steps, in milliseconds.
 * @param {Fault} fault
 */
async function runFault(fault) {
  const { inject, heal } = actions[fault.kind];
  await sleepUntil(fault.at);
  await inject?.(fault);
  const injectionLateMs = clock.ms - fault.at * 1000;
  await sleepUntil(fault.at + fault.for);
  await heal?.();
  return Math.max(injectionLateMs, clock.ms - (fault.at + fault.for) * 1000);
}

/** Returns the cache's sizes between the warm-up and the first fault, and its evictions until then. */
async function sampleCache() {
  const entries = [];
  let evictions = 0;
  await sleepUntil(schedule.warmup);
  while (clock.ms + SAMPLE_INTERVAL_MS < faults[0].at * 1000) {
    entries.push(await cache.countEntries());
    evictions = await cache.countEvictions();
    await sleep(SAMPLE_INTERVAL_MS);
  }
  return { entries, evictions };
}

const cache = new Cache(design, logs);
const replicas = await Promise.all(Array.from({ length: design.replicas }, (_, index) => loadReplica(index)));
const replacement = faults.some(fault => fault.kind === "replica-kill") ? await loadReplica(0) : null;
const database = await createItems(design.keys);

/** @type {Record<string, {inject?: (fault: Fault) => unknown, heal?: () => unknown}>} */
const actions = {
  "cache-flush": { inject: () => cache.flush() },
  "cache-kill": { inject: () => cache.process.kill("SIGKILL"), heal: () => cache.restart() },
  "cache-pause": { inject: () => cache.process.kill("SIGSTOP"), heal: () => cache.process.kill("SIGCONT") },
  "replica-kill": {
    inject: () => replicas[0].kill("SIGKILL"),
    heal: () => replacement && serve(replacement),
  },
  "replica-pause": { inject: () => replicas[0].kill("SIGSTOP"), heal: () => replicas[0].kill("SIGCONT") },
  "slow-database": {
    inject: fault => setSlowdown(database, fault.add_ms ?? 0),
    heal: () => setSlowdown(database, 0),
  },
  burst: {}, // The load raises its own rate.
};

await Promise.all(replicas.map(serve));
startProxy(design, message => proxyLog.push(`${clock.seconds.toFixed(1)} ${message}`));
while ((await attempt("GET", "/health", 1000)).status !== 200) {
  await sleep(100);
}
await sleep(Math.random() * design.inter_ms); // The faults must not depend on the phase of the health checks.
await cache.warm();

const load = new Load(schedule, clock);
clock.start();
const [requests, faultsLateMs, cacheSamples] = await Promise.all([
  load.run(),
  Promise.all(faults.map(runFault)),
  sampleCache(),
]);
finish({
  requests,
  lookups: measured.lookups,
  hits: measured.hits,
  ...cacheSamples,
  attempts: load.attempts,
  proxy: proxyLog,
  late_ms: { replicas: measured.lateMs, client: load.lateMs, faults: faultsLateMs },
});
