// The Redis server, and the format of its entries.

import { spawn } from "node:child_process";
import { openSync } from "node:fs";
import { Redis } from "ioredis";

/** @import { RedisOptions } from "ioredis" */
/** @import { Design } from "./schedule.js" */

const CACHE_ADDRESS = { host: "127.0.0.1", port: 6379 };

/**
 * The client settings of all recordings. By default, ioredis backs off exponentially and with jitter, which changes
 * how soon a replica uses a restarted cache.
 * @satisfies {RedisOptions}
 */
export const CACHE_OPTIONS = {
  ...CACHE_ADDRESS,
  protocol: 2,
  keepAlive: 0,
  retryStrategy: attempt => Math.min(attempt * 50, 2000),
};

/** Redis limits bytes, not entries. With values of this size, its other memory is worth only a few entries. */
const LARGE_VALUE_BYTES = 30_000;

/** The memory by which the buffers of a connection grow once it carries large values. */
const CONNECTION_BYTES = 64_000;

/**
 * Returns the text that is cached for a value. `parseInt` reads it back.
 * @param {Design} design
 * @param {number} value
 */
export function entryOf(design, value) {
  return String(value).padEnd(design.entries === null ? 0 : LARGE_VALUE_BYTES);
}

export class Cache {
  #design;
  #log;
  #maxmemoryBytes = 0;
  #client = new Redis(CACHE_OPTIONS).on("error", () => {});

  /**
   * @param {Design} design
   * @param {string} logs The folder for the server's log.
   */
  constructor(design, logs) {
    this.#design = design;
    this.#log = openSync(`${logs}/redis.log`, "a");
    this.process = this.#spawn();
  }

  /** Starts an empty server after the previous one was killed. */
  restart() {
    this.process = this.#spawn();
  }

  /** Stores the most popular keys that fit, with random expiry times, and limits the memory to what they need. */
  async warm() {
    const { entries, keys, replicas, ttl_seconds } = this.#design;
    for (let key = (entries ?? keys) - 1; key >= 0; key--) {
      const remainingMs = Math.ceil(Math.random() * ttl_seconds * 1000);
      await this.#client.set(String(key), entryOf(this.#design, 0), "PX", remainingMs);
    }
    if (entries !== null) {
      this.#maxmemoryBytes = (await this.#readStatistic("used_memory")) + replicas * CONNECTION_BYTES;
      await this.#client.config("SET", "maxmemory", this.#maxmemoryBytes);
    }
  }

  flush() {
    return this.#client.flushall();
  }

  countEntries() {
    return this.#client.dbsize();
  }

  /** Returns the number of evictions since the server last started. */
  countEvictions() {
    return this.#readStatistic("evicted_keys");
  }

  /** @param {string} name */
  async #readStatistic(name) {
    return Number((await this.#client.info()).match(`\n${name}:(\\d+)`)?.[1]);
  }

  #spawn() {
    const settings = {
      bind: CACHE_ADDRESS.host,
      save: "",
      maxmemory: this.#maxmemoryBytes,
      "maxmemory-policy": "allkeys-lru",
    };
    const words = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);
    return spawn("redis-server", words, { stdio: ["ignore", this.#log, this.#log] });
  }
}
