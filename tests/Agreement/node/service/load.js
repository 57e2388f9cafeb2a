// The open-loop client: Poisson arrivals, Zipf keys, and retries with exponential backoff.

import { Agent, request } from "node:http";
import { sleep } from "../lab.js";
import { PROXY_ADDRESS } from "./proxy.js";

/** @import { Clock } from "../lab.js" */
/** @import { Schedule } from "./schedule.js" */

/** @typedef {{status: number | "timeout" | "reset", body: string}} Outcome */

/**
 * A request with all its attempts, as service_answers.py reads it.
 * @typedef {{sent: number, ended: number, ok: boolean, key: number, is_write: boolean, value: number}} Request
 */

const agent = new Agent({ keepAlive: true });

/**
 * Sends one attempt. A timeout closes its connection, so a later reply is never seen.
 * @param {string} method
 * @param {string} path
 * @param {number} timeoutMs
 * @returns {Promise<Outcome>}
 */
export function attempt(method, path, timeoutMs) {
  return new Promise(resolve => {
    const timer = setTimeout(() => {
      end("timeout");
      call.destroy();
    }, timeoutMs);
    /** @param {Outcome["status"]} status */
    const end = (status, body = "") => {
      clearTimeout(timer);
      resolve({ status, body });
    };
    const call = request({ ...PROXY_ADDRESS, method, path, agent }, response => {
      let body = "";
      response.on("data", part => (body += part));
      response.on("end", () => end(response.statusCode ?? "reset", body));
      response.on("error", () => end("reset"));
    });
    call.on("error", () => end("reset")).end();
  });
}

export class Load {
  #schedule;
  #clock;

  /** @type {number[]} The cumulative weight of each key. Key 0 is the most popular. */
  #keyBounds = [];

  /** @type {Record<string, number>} The number of attempts with each outcome. */
  attempts = {};

  /** @type {number[]} The delay of each arrival. */
  lateMs = [];

  /**
   * @param {Schedule} schedule
   * @param {Clock} clock
   */
  constructor(schedule, clock) {
    this.#schedule = schedule;
    this.#clock = clock;
    for (let rank = 1; rank <= schedule.design.keys; rank++) {
      this.#keyBounds.push((this.#keyBounds.at(-1) ?? 0) + rank ** -schedule.design.zipf);
    }
  }

  /** Sends requests for the schedule's duration, and returns them when all have ended. */
  async run() {
    /** @type {Promise<Request>[]} */
    const requests = [];
    let dueMs = 0;
    while (dueMs < this.#schedule.duration * 1000) {
      if (dueMs > this.#clock.ms) {
        await sleep(Math.max(0, dueMs - this.#clock.ms));
      }
      this.lateMs.push(this.#clock.ms - dueMs);
      const isWrite = Math.random() * 100 < this.#schedule.design.write_percent;
      requests.push(this.#send(this.#drawKey(), isWrite ? requests.length + 1 : null));
      dueMs -= (1000 / this.#rateAt(dueMs / 1000)) * Math.log(1 - Math.random());
    }
    return Promise.all(requests);
  }

  #drawKey() {
    const drawn = Math.random() * this.#keyBounds[this.#keyBounds.length - 1];
    return this.#keyBounds.findIndex(bound => bound >= drawn);
  }

  /** @param {number} second */
  #rateAt(second) {
    const { design, faults } = this.#schedule;
    const burst = faults.find(one => one.kind === "burst" && one.at <= second && second < one.at + one.for);
    return design.rate * (burst?.factor ?? 1);
  }

  /**
   * @param {number} key
   * @param {number | null} written The unique value to write, or null for a read.
   * @returns {Promise<Request>}
   */
  async #send(key, written) {
    const { attempt_timeout_ms, backoff_ms, jitter, retries } = this.#schedule.design;
    const [method, path] = written === null ? ["GET", `/${key}`] : ["PUT", `/${key}/${written}`];
    const sent = this.#clock.seconds;
    for (let retry = 0; ; retry++) {
      const { status, body } = await attempt(method, path, attempt_timeout_ms);
      this.attempts[status] = (this.attempts[status] ?? 0) + 1;
      const ok = status === 200;
      if (ok || retry === retries) {
        const value = written ?? (ok ? Number(body) : 0);
        return { sent, ended: this.#clock.seconds, ok, key, is_write: written !== null, value };
      }
      await sleep(backoff_ms * 2 ** retry * (jitter ? Math.random() : 1));
    }
  }
}
