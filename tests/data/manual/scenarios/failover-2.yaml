scenario: v1
name: warm-standby
duration: 170s
params: {wait: 0s}
matrix: {wait: [0s, 60s]}                    # switch DNS before or after scaling up
topology:
  regions: {east: {nodes: 3}, west: {nodes: 3}, internet: {}}
components:
  db: {kind: database, primary: east-1, replicas: [west-1], replication: {mode: async}, promote: {policy: manual}}
  api: {kind: service, calls: [db], service-time: 40ms, queue: {limit: 15}}
  lb: {kind: service, runs-on: [east-1, west-1], calls: [api], balance: {by: zone-aware, check: {every: 2s}}}
  dns: {kind: traffic-router, target: lb, order: [east, west], dns-ttl: 30s, moved-by: control-plane}
  operator: {kind: actors, run: Operator, runs-on: [west-1]}
workload: [{name: users, target: dns, clients: {internet: 20}, rate: 40/s}]
faults:
  - {id: out, at: 20s, inject: region-outage, region: east}
  - {id: promote, upon: call, inject: promote, roles: [trigger]}
  - {id: scaled-down, at: 0s, ends-upon: script.scaled, inject: crash, service: api, nodes: [west-2, west-3]}
  - {id: old-dns, at: 0s, ends-upon: script.switch, inject: dns-stale, component: dns}
script: |
  export class Operator {
    async start() {
      await sleep("50s");
      await db.replicas[1].promote();
      sleep("60s").then(() => count("scaled"));
      await sleep(params.wait);
      count("switch");
    }
  }
expect: [{that: rto < 130s, during: out}]
