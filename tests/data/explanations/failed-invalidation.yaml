# The lookup loses the connection and the delete cannot open another, so the cache keeps the value 1 after the database has 2.
scenario: v1
name: failed-invalidation
duration: 8s
topology: {regions: {dc: {nodes: [a, b, c]}}}
components:
  db: {kind: kv-store, protocol: raft, runs-on: [b]}
  cache: {kind: cache, of: db, ttl: 60s, runs-on: [c]}
  api: {kind: service, runs-on: [a], endpoints: {step: {run: step}}}
workload: [{name: users, target: api, run: user, rate: 1/s, arrival: constant}]
faults: [{id: cut, at: 2500ms, for: 1s, inject: partition, groups: [[a], [c]]}]
script: |
  export const user = ({id}) => api.step(id);
  export async function step(id) {
    if (id === 1) await cache.put("price", 1);
    if (id === 3) {
      await db.put("price", 2);
      try { await cache.get("stock", {timeout: 50}); } catch {}
      try { await cache.delete("price", {timeout: 50}); } catch {}
    }
    if (id === 6) check("fresh", await cache.get("price") !== 1);
  }
