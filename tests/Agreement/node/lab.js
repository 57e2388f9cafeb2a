// What the scripts of a run share: their input, their output and their clock.

import { networkInterfaces } from "node:os";

export { setTimeout as sleep } from "node:timers/promises";

/** The address that lab.py gives to the client's network namespace. */
const CLIENT_ADDRESS = "10.77.0.2";

/**
 * Returns the input that the recorder passed. Throws outside a lab, so that no script uses the host's ports.
 * @returns {unknown}
 */
export function readInput() {
  if (!networkInterfaces().eth0?.some(one => one.address === CLIENT_ADDRESS)) {
    throw new Error("this script needs private namespaces: start it with record.py");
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
