# A partition that has a shape, and an isolated region whose clients call another region.
scenario: v1
name: isolated-regions
duration: 4s
topology: {regions: {near: {nodes: [n1, n2, n6]}, far: {nodes: [n3, n4, n5]}}}
components: {db: {kind: kv-store, protocol: raft, runs-on: [n3, n4, n5]}}
workload: [{name: users, target: db, clients: {near: 2}, rate: 20/s, timeout: 500ms}]
faults:
  - {id: cut, inject: region-isolated, region: near, at: 1s, for: 1s}
  - {id: split, inject: partition, shape: halves, at: 2s, for: 1s}
