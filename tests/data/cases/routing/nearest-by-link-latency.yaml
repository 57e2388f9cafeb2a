# The nearest replica is the one with the fastest link, whatever its cloud or its position in the file.
scenario: v1
name: nearest-by-link-latency
duration: 5s
topology:
  regions: {far: {cloud: aws, nodes: 1}, near: {cloud: gcp, nodes: 1}, office: {cloud: aws}}
  links: [{between: [office, far], latency: 60ms}, {between: [office, near], latency: 2ms}]
components: {db: {kind: kv-store, consistency: eventual}}
workload: [{name: users, clients: {office: 4}, target: db, rate: 50/s}]
expect:
  - {that: "max(latency) < 10ms"}
