# A minute after one of three replicas died, an eventual store is at least as available as Raft.
scenario: v1
name: d7-dead-replica-retried
duration: 120s
params: {c: eventual}
matrix: {c: [linearizable, eventual]}
topology: {regions: {r: {zones: [a, b, c], nodes: 3}, net: {}}, links: [{between: [r, net], latency: 1ms}]}
components: {db: {kind: kv-store, consistency: "${c}"}}
workload: [{name: users, clients: {net: 12}, target: db, rate: 60/s, keys: {count: 300}}]
faults: [{id: out, at: 10s, inject: zone-outage, zone: a}]
expect:
  - {that: "availability >= 99%", during: 60s..120s}
