# A server that replies to probes but cannot reach its peers is ejected for longer and longer, even if it serves reads.
scenario: v1
name: isolated-coordinator
duration: 90s
params: {level: linearizable}
matrix: {level: [linearizable, consistent-prefix]}
topology: {regions: {r: {nodes: [n1, n2, n3]}}}
components: {db: {kind: database, shards: 3, replication: {factor: 3, consistency: "${level}"}, routing: proxy}}
workload: [{name: users, clients: {r: 3}, target: db, rate: 30/s, keys: {count: 1000}}]
faults: [{id: cut, at: 5s, inject: partition, groups: [[n1], [n2, n3]]}]
expect:
  - {that: "availability(op=write) > 95%", during: 40s..88s}
