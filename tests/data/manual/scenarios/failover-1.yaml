scenario: v1
name: promotion
duration: 70s
topology:
  regions: {east: {nodes: [a]}, west: {nodes: [b]}}
  links: [{between: [east, west], latency: 30ms}]
components:
  db: {kind: database, primary: a, replicas: [b], replication: {mode: async}, promote: {policy: manual}}
workload: [{name: users, target: db, clients: {east: 2, west: 2}, rate: 20/s, keys: {count: 100000}, mix: {write: 100%}}]
faults:
  - {id: cut, at: 10s, for: 20s, inject: partition, groups: [[east], [west]]}
  - {id: promote, at: 20s, for: 20s, inject: promote, nodes: [b]}    # a rejoins at 40 s
  - {id: fail-back, at: 50s, inject: move-leaders, component: db, to: [east]}
expect:
  - that: time_with_two_primaries >= 20s
  - that: lost_writes > 250                  # east's 10 writes a second, from 10 s to 40 s
  - that: rpo > 29s
  - {that: availability == 100%, during: 55s..65s}
