scenario: v1
name: upgrade
duration: 30s
params: {waits: true}
topology: {regions: {lab: {nodes: [n1, n2, n3, ops]}}}
components:
  db: {kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]}
  operator: {kind: actors, run: Operator, runs-on: [ops], call-timeout: 500ms}
workload: [{name: users, target: db, rate: 50/s, starts: 2s, timeout: 2s}]
faults:
  - {id: restart, upon: call, inject: crash, service: db, roles: [trigger], restart-after: 6s}
script: |
  const isUp = replica => replica.status().then(() => true, () => false);

  export class Operator {
    async start() {
      await sleep("3s");
      for (const replica of db.replicas) {
        await replica.restart();
        do await sleep("1s"); while (params.waits && !await isUp(replica));
      }
      count("upgraded");
    }
  }
expect: [{that: availability > 99%}, {that: script.upgraded == 1}]
