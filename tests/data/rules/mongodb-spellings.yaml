# One replica set, written in three ways. Each design must pass both expectations.
scenario: v1
name: mongodb-spellings
duration: 120s
topology: {regions: {eu: {zones: [a, b, c], nodes: [n1, n2, n3]}}}
designs:
  product: {components: {db: {product: mongodb}}}
  database: {components: {db: {product: mongodb, kind: database}}}
  failover: {components: {db: {kind: kv-store, failover: mongodb}}}
workload: [{name: users, target: db, rate: 10/s}]
faults: [{id: cut, at: 10s, inject: partition, groups: [[n1], [n2, n3]]}]
expect:
  - {that: p50(latency) < 10ms, during: 60s..120s}
  - {that: rto > 20s}    # a real outage was 22.6 s
