# A service keeps requests off a dead replica, and returns to the local one when it is back.
scenario: v1
name: dead-replica-behind-a-service
duration: 40s
params: {by: round-robin}
matrix: {by: [round-robin, nearest]}
topology: {regions: {eu: {nodes: [d1, app]}, us: {nodes: [d2]}}}
components:
  db: {kind: kv-store, consistency: eventual, runs-on: [d1, d2]}
  api: {kind: service, runs-on: [app], calls: [db], workers: 20, balance: {by: "${by}"}}
workload: [{name: users, clients: {eu: 4}, target: api, rate: 50/s, keys: {count: 1000}}]
faults: [{id: crash, at: 5s, for: 20s, inject: crash, nodes: [d1]}]
expect:
  - {that: "availability == 100%", during: 7s..25s}
  - {that: "p50(latency) > 80ms", during: 7s..25s}
  - {that: "max(latency) < 10ms", during: 26s..40s}
