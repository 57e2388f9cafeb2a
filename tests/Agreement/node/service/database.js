// The schema of the PostgreSQL database, whose queries take as long as their caller specifies.

import pg from "pg";
import { sleep } from "../lab.js";

export const DATABASE_ADDRESS = { host: "127.0.0.1", port: 5432, user: "postgres" };

const SCHEMA = `
  create table items (key int primary key, value int);
  create table slowdown as select 0 as added_ms;

  create function read_item(item int, query_ms float) returns int language plpgsql as $$ begin
    perform pg_sleep((query_ms + added_ms) / 1000) from slowdown;
    return (select value from items where key = item);
  end $$;

  create function write_item(item int, written int, query_ms float) returns int language plpgsql as $$ begin
    perform pg_sleep((query_ms + added_ms) / 1000) from slowdown;
    update items set value = written where key = item;
    return written;
  end $$;`;

/**
 * Waits for the server, and gives each key the value 0. Returns the connection.
 * @param {number} keys
 */
export async function createItems(keys) {
  const client = await connectWhenStarted();
  await client.query(SCHEMA);
  await client.query("insert into items select generate_series(0, $1::int), 0", [keys]);
  return client;
}

/**
 * Adds a delay to every query that starts from now on.
 * @param {pg.Client} client
 * @param {number} addedMs
 */
export function setSlowdown(client, addedMs) {
  return client.query("update slowdown set added_ms = $1", [addedMs]);
}

async function connectWhenStarted() {
  for (;;) {
    const client = new pg.Client(DATABASE_ADDRESS);
    try {
      await client.connect();
      return client;
    } catch {
      await sleep(200);
    }
  }
}
