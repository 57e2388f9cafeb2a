# https://github.com/MicrosoftDocs/azure-docs/issues/58533
# How does a database fail back after a restore in another region? By hand, because the restored server is independent.
# The model resynchronizes the old primary, so the screen must say that. About 30 s of writes at 1/s are lost.
# screen: a replaced primary rejoins by itself
scenario: v1
name: fail-back-after-a-restore
duration: 330s
topology: {regions: {east: {nodes: [a]}, west: {nodes: [b]}, users: {}}, links: [{within: [east, west, users], latency: 7ms}]}
components:
  db: {kind: database, primary: a, replicas: [b], replication: {mode: async, lag: 1m}, promote: {policy: manual, decision: 10s, takes: 20s}}
workload: [{name: users, target: db, clients: {users: 2}, rate: 1/s, keys: {count: 100000}, mix: {write: 100%}}]
faults:
  - {id: out, at: 90s, for: 3m, inject: region-outage, region: east}
  - {id: fail-back, at: 300s, inject: move-leaders, component: db, to: [east]}
expect: [{that: rpo <= 1m}, {that: lost_writes > 15}]
