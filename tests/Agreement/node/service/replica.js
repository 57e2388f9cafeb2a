// One replica of the application: bounded workers, cache-aside on Redis, and a bounded pool to PostgreSQL.
// It loads its modules first and serves only on the recorder's message, so that a restart takes no time.

import { once } from "node:events";
import { createServer } from "node:http";
import { Redis } from "ioredis";
import pg from "pg";
import { readInput, sleep } from "../lab.js";
import { CACHE_OPTIONS, entryOf } from "./cache.js";
import { DATABASE_ADDRESS } from "./database.js";
import { Workers } from "./workers.js";

/** @import { Design } from "./schedule.js" */

/** @typedef {{lookups: number, hits: number, lateMs: number[]}} Counters */

/** @typedef {{status: number, body: string}} Reply */

const REPORT_INTERVAL_MS = 250;
const KEEP_ALIVE_MS = 120_000;
const HEALTHY = { status: 200, body: "" };

const { design, port } = /** @type {{design: Design, port: number}} */ (await readInput());
process.on("disconnect", () => process.exit(0));
process.send?.("loaded");
await once(process, "message");

const workers = new Workers(design.workers, design.queue_limit ?? Infinity);
const cache = new Redis({ ...CACHE_OPTIONS, commandTimeout: design.cache_timeout_ms }).on("error", () => {});
const pool = new pg.Pool({
  ...DATABASE_ADDRESS,
  max: design.pool,
  connectionTimeoutMillis: design.pool_timeout_ms,
  statement_timeout: design.query_timeout_ms,
}).on("error", () => {});

/** @type {Counters} */
let counters = { lookups: 0, hits: 0, lateMs: [] };

/** @param {number} meanMs */
function drawMs(meanMs) {
  return design.times === "constant" ? meanMs : -meanMs * Math.log(1 - Math.random());
}

/** Waits for the service time, which uses no CPU so that several runs can share a machine. */
async function work() {
  const serviceMs = drawMs(design.service_ms);
  const dueMs = performance.now() + serviceMs;
  await sleep(serviceMs);
  counters.lateMs.push(performance.now() - dueMs);
}

/**
 * @param {string} call A call of a database function, whose last parameter is the query's duration.
 * @param {number[]} values The other parameters.
 * @returns {Promise<number>}
 */
async function query(call, values) {
  const client = await pool.connect();
  try {
    const result = await client.query(`select ${call} as value`, [...values, drawMs(design.query_ms)]);
    return result.rows[0].value;
  } finally {
    client.release();
  }
}

/**
 * Waits for a fill or a delete if the design does. Its failure never fails the request.
 * @param {Promise<unknown>} command
 */
async function updateCache(command) {
  const ended = command.catch(() => {});
  if (design.await_fill) {
    await ended;
  }
}

/** @param {number} key */
async function read(key) {
  const cached = await cache.get(String(key)).catch(() => null);
  counters.lookups++;
  if (cached !== null) {
    counters.hits++;
    return parseInt(cached);
  }
  const value = await query("read_item($1, $2)", [key]);
  await updateCache(cache.set(String(key), entryOf(design, value), "EX", design.ttl_seconds));
  return value;
}

/**
 * @param {number} key
 * @param {number} value
 */
async function write(key, value) {
  await query("write_item($1, $2, $3)", [key, value]);
  await updateCache(cache.del(String(key)));
  return value;
}

/**
 * @param {string} path `/KEY` for a read, or `/KEY/VALUE` for a write.
 * @returns {Promise<Reply>}
 */
async function access(path) {
  const [, key, value] = path.split("/").map(Number);
  try {
    return { status: 200, body: String(await (value === undefined ? read(key) : write(key, value))) };
  } catch (error) {
    return { status: 500, body: String(error) };
  }
}

/**
 * @param {string} path
 * @returns {Promise<Reply>}
 */
async function handle(path) {
  const isHealthCheck = path === "/health";
  // As in a server with a thread for each request, a blocking server needs a worker for a health check too.
  if (isHealthCheck && !design.blocking) {
    return HEALTHY;
  }
  if (!(await workers.acquire())) {
    return { status: 503, body: "the queue is full" };
  }
  if (isHealthCheck) {
    workers.release();
    return HEALTHY;
  }
  await work();
  if (design.blocking) {
    return access(path).finally(() => workers.release());
  }
  workers.release();
  return access(path);
}

const server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS }, async (request, response) => {
  const { status, body } = await handle(request.url ?? "");
  response.statusCode = status;
  response.end(body);
});
server.listen(port, "127.0.0.1", () => {
  process.send?.("listening");
  setInterval(() => {
    process.send?.(counters, () => {}); // The send fails if the run has just ended.
    counters = { lookups: 0, hits: 0, lateMs: [] };
  }, REPORT_INTERVAL_MS);
});
