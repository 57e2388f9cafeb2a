# In-order placement leaves one of four shards entirely in the lost cloud. Every routing mode serves the other three.
scenario: v1
name: d6-dead-shard
duration: 40s
params: {routing: proxy}
matrix: {routing: [proxy, any-node, client]}
topology: {regions: {a: {cloud: aws, nodes: 3}, g: {cloud: gcp, nodes: 3}}}
components: {db: {kind: database, shards: 4, placement: in-order, routing: "${routing}", replication: {factor: 3, consistency: eventual}}}
workload: [{name: users, clients: {g: 10}, target: db, rate: 100/s, keys: {count: 2000}}]
faults: [{id: out, at: 10s, for: 20s, inject: cloud-outage, cloud: aws}]
expect:
  - {that: "availability >= 68%", during: out}
  - {that: "availability <= 80%", during: out}
