# A service's driver reads from the replica in its own region, although its writes go to the leader.
scenario: v1
name: reads-stay-local-behind-a-service
duration: 12s
warmup: 2s
params: {level: sequential, routing: proxy}
matrix: {level: [sequential, bounded-staleness, eventual], routing: [proxy, any-node, client]}
topology: {regions: {eu: {cloud: aws, nodes: 1}, us: {cloud: gcp, nodes: 1}, ap: {cloud: azure, nodes: 1}}}
components:
  db: {kind: database, shards: 3, routing: "${routing}", replication: {factor: 3, consistency: "${level}"}}
  api: {kind: service, calls: [db], workers: 20}
workload: [{name: users, clients: {eu: 2, us: 2, ap: 2}, target: api, rate: 60/s, keys: {count: 500}, mix: {read: 90%, write: 10%}}]
expect:
  - {that: "p90(latency, op=read) < 10ms"}
