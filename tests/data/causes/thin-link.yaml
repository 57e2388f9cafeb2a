# 40/s x 50 KB is 16 Mbit/s on a link of 8 Mbit/s.
scenario: v1
name: thin-link
duration: 15s
topology:
  regions: {aws: {cloud: aws, nodes: 1}, gcp: {cloud: gcp, nodes: 1}}
  links: [{between: [aws, gcp], latency: 5ms, bandwidth: 8Mbit/s}]
components:
  api: {kind: service, calls: [db], runs-on: [aws]}
  db: {kind: kv-store, protocol: raft, runs-on: [gcp]}
workload: [{name: users, target: api, clients: {aws: 4}, rate: 40/s, value: 50KB, mix: {write: 100%}}]
expect: [{that: availability > 99%}]
