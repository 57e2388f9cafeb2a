# A run starts with a primary, so there is no outage without a fault.
scenario: v1
name: d10-mongodb-without-faults
duration: 60s
params: {f: mongodb}
matrix: {f: [mongodb, patroni]}
topology: {regions: {r: {nodes: 3}}}
components: {db: {kind: kv-store, failover: "${f}"}}
workload: [{name: users, clients: {r: 5}, target: db, rate: 20/s, keys: {count: 500}}]
expect:
  - {that: "availability == 100%"}
