// The types of a queue's schedule. queue_generator.py describes the fields.

/** @typedef {{type: string, rate: number, work_ms: number, prefetch: number, confirm_timeout_ms: number}} Design */

/** @typedef {{design: Design, load_seconds: number, duration: number}} Schedule */

/** @typedef {[second: number, message: number]} MessageEvent */

export {};
