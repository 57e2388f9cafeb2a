# The RTO is about 60 s. Right: a pass with a warning.
scenario: v1
name: wide-margin
duration: 100s
components: {db: {product: aurora}}
workload: [{name: users, target: db, rate: 20/s, starts: 2s, reads: {from: replica}}]
faults: [{id: out, at: 10s, for: 60s, inject: crash, roles: [primary]}]
expect:
  - {that: "rto < 10m"}
