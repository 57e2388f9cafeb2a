# A real etcd follower has a write within 25 ms of its commit, and does not wait for a heartbeat.
scenario: v1
name: etcd-follower
duration: 8s
designs:
  store: {components: {db: {product: etcd}}}
  database: {components: {db: {product: etcd, kind: database, shards: 2}}}
workload: [{name: users, target: db, run: user, rate: 7/s, arrival: constant, starts: 3s}]
script: |
  export async function user({id}) {
    const local = {from: "replica", level: "serializable"};
    await db.get(`k${id}`, local);
    await db.put(`k${id}`, id);
    await sleep("30ms");
    count(await db.get(`k${id}`, local) === id ? "fresh" : "stale");
  }
expect: [{that: script.stale == 0}, {that: script.fresh > 10}]
