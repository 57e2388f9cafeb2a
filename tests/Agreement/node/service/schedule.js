// The types of a service's schedule. service_generator.py describes the fields.

/**
 * @typedef {object} Design
 * @property {number} rate
 * @property {number} write_percent
 * @property {number} keys
 * @property {number} zipf
 * @property {number} attempt_timeout_ms
 * @property {number} retries
 * @property {number} backoff_ms
 * @property {boolean} jitter
 * @property {string} balance
 * @property {"tcp" | "http" | null} check
 * @property {number} inter_ms
 * @property {number} fall
 * @property {boolean} redispatch
 * @property {number} server_timeout_ms
 * @property {number} replicas
 * @property {number} workers
 * @property {boolean} blocking
 * @property {number | null} queue_limit
 * @property {"constant" | "exponential"} times
 * @property {number} service_ms
 * @property {number} ttl_seconds
 * @property {number | null} entries
 * @property {number} cache_timeout_ms
 * @property {boolean} await_fill
 * @property {number} pool
 * @property {number} pool_timeout_ms
 * @property {number} query_ms
 * @property {number} query_timeout_ms
 */

/** @typedef {{kind: string, at: number, for: number, add_ms?: number, factor?: number}} Fault */

/** @typedef {{design: Design, faults: Fault[], warmup: number, duration: number}} Schedule */

export {};
