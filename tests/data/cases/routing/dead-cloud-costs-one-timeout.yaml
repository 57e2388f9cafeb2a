# After one timeout a client probes all replicas, instead of timing out at each dead one in turn.
scenario: v1
name: dead-cloud-costs-one-timeout
duration: 15s
topology:
  regions: {near: {cloud: aws, nodes: 6}, far: {cloud: gcp, nodes: 1}, office: {}}
  links: [{between: [office, near], latency: 2ms}, {between: [office, far], latency: 20ms}]
components: {db: {kind: kv-store, consistency: eventual}}
workload: [{name: users, clients: {office: 4}, target: db, rate: 100/s, keys: {count: 1000}}]
faults: [{id: out, at: 5s, inject: cloud-outage, cloud: aws}]
expect:
  - {that: "availability == 100%", during: 7s..15s}
