scenario: v1
name: delete-order
# Cache-aside: delete the entry before the database update, or after it?
duration: 30s
params: {order: delete-first}
matrix: {order: [delete-first, update-first]}
components:
  db: {kind: database}
  cache: {kind: cache, of: db, ttl: 60s}
workload:
  - {name: readers, target: cache, run: read, rate: 500/s, keys: {count: 5}}
  - {name: writers, target: db, run: write, rate: 2/s, keys: {count: 5}}
script: |
  export async function read({key}) {
    if (await cache.get(key) === null) {
      const value = await db.get(key);
      if (value !== null) await cache.put(key, value);
    }
  }
  export async function write({id, key}) {
    if (params.order === "delete-first") { await cache.delete(key); await db.put(key, id); }
    else { await db.put(key, id); await cache.delete(key); }
    count("writes");
    await sleep("100ms");
    const cached = await cache.get(key);
    if (cached !== null && cached !== await db.get(key)) count("left-stale");
  }
report:
  table:
    writes: script.writes
    left stale: script.left-stale
expect:
  - {that: script.left-stale > 0, when: {order: delete-first}}
  - {that: script.left-stale == 0, when: {order: update-first}}
