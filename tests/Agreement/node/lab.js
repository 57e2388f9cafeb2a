// What the scripts of a run share: their input, their output and their clock.

import { networkInterfaces } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

export { sleep };

/** The address that lab.py gives to the client's network namespace. */
const CLIENT_ADDRESS = "10.77.0.2";

/** Node.js lists only running links, and Linux can take a second to mark a new link as running. */
const LINK_TIMEOUT_MS = 3000;

/**
 * Returns the input that the recorder passed. Throws outside a lab, so that no script uses the host's ports.
 * @returns {Promise<unknown>}
 */
export async function readInput() {
  const deadlineMs = performance.now() + LINK_TIMEOUT_MS;
  while (!networkInterfaces().eth0?.some(one => one.address === CLIENT_ADDRESS)) {
    if (performance.now() > deadlineMs) {
      throw new Error("this script needs private namespaces: start it with record.py");
    }
    await sleep(50);
  }
  return JSON.parse(process.argv[2]);
}

/**
 * Prints the outcome for the recorder, and exits. The servers end with the lab.
 * @param {object} outcome
 */
export function finish(outcome) {
  process.stdout.write(`${JSON.stringify(outcome)}\n`, () => process.exit(0));
}

/** Measures time from the start of the load. */
export class Clock {
  #startMs = Infinity;

  start() {
    this.#startMs = performance.now();
  }

  /** The milliseconds since the start, or negative infinity before it. */
  get ms() {
    return performance.now() - this.#startMs;
  }

  get seconds() {
    return this.ms / 1000;
  }
}
