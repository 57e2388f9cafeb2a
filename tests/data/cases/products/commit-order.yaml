# Syncs take 20 ms. Vitess runs MySQL, which syncs twice. An RDS cluster runs PostgreSQL, whose standby syncs
# after the primary.
scenario: v1
name: commit-order
duration: 12s
topology:
  regions: {east: {nodes: [a]}, west: {nodes: [b, c]}}
  links: [{between: [east, west], latency: {p50: 1ms, p99: 3ms}}]
components:
  db: {product: patroni, disk: {fsync: 20ms}}
designs:
  two-nodes: {components: {db: {runs-on: [a, b], synchronous_mode: true}}}
  rds:
    topology: {regions: {east: {nodes: 0}, west: {nodes: [a, b, c]}}}
    components: {db: {product: rds-multi-az-cluster, disk: {fsync: 20ms}}}
  vitess: {components: {db: {product: vitess, durability-policy: semi_sync, disk: {fsync: 20ms}}}}
workload: [{name: users, target: db, run: user, clients: {west: 1}, think: 100ms, starts: 3s}]
script: |
  export async function user({id}) {
    await db.get("row", {from: "replica"});
    const began = Date.now();
    await db.put("row", id);
    timing("commit", Date.now() - began);
    count("reads");
    if (await db.get("row", {from: "replica"}) !== id) count("stale");
  }
expect:
  - that: p50(script.commit) >= 40ms
  - that: p50(script.commit) < 60ms
  - {that: script.stale / script.reads > 90%, when: {design: vitess}}
