scenario: v1
name: name-clash
duration: 10s
topology: {regions: {eu: {nodes: 2}, us: {nodes: 1}}}
components: {db: {kind: kv-store, protocol: raft}}
workload:
  - {name: eu, target: db, clients: {eu: 2}, rate: 10/s}
  - {name: us, target: db, clients: {us: 2}, rate: 10/s}
faults: [{id: cut, at: 3s, for: 4s, inject: partition, groups: [[eu], [us]]}]
expect: [{that: availability(workload=eu) > 50%}]
