// The endpoints of the three services. Work is a timer or pg_sleep, so they need little CPU.
const { randomInt } = require("node:crypto");
const { once } = require("node:events");
const http = require("node:http");
const { setTimeout: sleep } = require("node:timers/promises");
const Redis = require("ioredis");
const { Pool } = require("pg");

const EVENTS = 10000;
const POPULAR_EVENTS = 5;

const about = (mean) => mean * (0.5 + Math.random());
const ignore = () => null;

function openPool(connectionString, max, connectionTimeoutMillis) {
  return new Pool({ connectionString, max, connectionTimeoutMillis }).on("error", ignore);
}

async function call(method, url, timeoutMs) {
  const request = http.request(url, { method, signal: AbortSignal.timeout(timeoutMs) }).end();
  const [response] = await once(request, "response");
  await once(response.resume(), "end");
  if (response.statusCode !== 200) {
    throw new Error(`${url} answered ${response.statusCode}`);
  }
}

function web(urls) {
  const pool = openPool(urls.postgresql, 2, 500);
  const cache = new Redis(urls.redis, { commandTimeout: 200, enableOfflineQueue: false }).on("error", ignore);
  return {
    async "GET /event"() {
      await sleep(about(20));
      const id = randomInt(Math.random() < 0.8 ? POPULAR_EVENTS : EVENTS);
      if ((await cache.get(`event:${id}`).catch(ignore)) === null) {
        const { rows } = await pool.query("SELECT title, pg_sleep($2) FROM events WHERE id = $1", [id, about(0.35)]);
        await cache.set(`event:${id}`, rows[0].title, "EX", 600).catch(ignore);
      }
    },
    "POST /order": () => call("POST", `${urls.orders}/order`, 3500),
    "GET /history": () => call("GET", `${urls.orders}/history`, 3500),
  };
}

function orders(urls) {
  const pool = openPool(urls.postgresql, 3, 1000);
  return {
    async "POST /order"() {
      const id = randomInt(EVENTS);
      const connection = await pool.connect();
      try {
        await connection.query("BEGIN");
        await connection.query("UPDATE events SET seats = seats - 1 WHERE id = $1", [id]);

        // Pricing takes time inside the transaction, and has no span.
        await sleep(about(60));
        await call("POST", `${urls.payments}/charge`, 2000);
        await connection.query("INSERT INTO orders (event) VALUES ($1)", [id]);
        await connection.query("COMMIT");
      } catch (error) {
        await connection.query("ROLLBACK");
        throw error;
      } finally {
        connection.release();
      }
    },
    "GET /history": () => pool.query("SELECT max(id), pg_sleep($1) FROM orders", [about(0.06)]),
  };
}

function payments() {
  return { "POST /charge": () => sleep(about(200)) };
}

exports.start = async (settings) => {
  const endpoints = { web, orders, payments }[settings.service](settings);
  const server = http.createServer(async (request, response) => {
    try {
      await sleep(Number(settings["add-ms"] ?? 0));
      await endpoints[`${request.method} ${request.url}`]();
    } catch {
      response.statusCode = 503;
    }

    response.end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close() };
};
