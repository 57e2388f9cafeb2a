scenario: v1
name: two-continents
duration: 20s
topology:
  regions: {us-east-1: {cloud: aws, nodes: 2}, eu-west-1: {cloud: aws, nodes: 1}}
  links: [{matrix: aws-2016}]
  cost: {node-hour: $0.10/h, between-zones: $0.01/GB, between-regions: $0.02/GB, leaving-cloud: $0.09/GB}
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, clients: {eu-west-1: 4}, rate: 100/s, value: 10KB}]
expect:
  - that: p50(latency) > 80ms    # one round trip across the Atlantic
  - that: cost > $219            # three nodes for 730 hours, plus traffic
