# Real etcd 3.4 with its Go client: 73 of 219 writes timed out while the leader was cut off from its peers for 60 s.
scenario: v1
name: etcd-isolated-member
duration: 60s
topology: {regions: {eu: {nodes: [n1, n2, n3, w]}}}
components:
  db: {product: etcd, runs-on: [n1, n2, n3]}
  api: {kind: service, runs-on: [w], calls: [db]}
designs:
  direct: {}
  routed: {components: {api: {calls: [r]}, r: {kind: key-router, routes: [{to: db}]}}}
workload: [{name: users, target: api, rate: 10/s, timeout: 2s}]
faults: [{id: cut, at: 10s, inject: partition, groups: [[n1], [n2, n3]]}]
expect: [{that: availability > 60%, during: 20s..60s}, {that: availability < 75%, during: 20s..60s}]
