# A service sends a write to the head of a chain and accepts the acknowledgement from the tail.
scenario: v1
name: chain-behind-a-service
duration: 10s
warmup: 2s
params: {protocol: chain}
matrix: {protocol: [chain, craq]}
topology: {regions: {r: {nodes: 3}}}
components:
  db: {kind: kv-store, protocol: "${protocol}"}
  api: {kind: service, calls: [db], workers: 20}
workload: [{name: users, clients: {r: 4}, target: api, rate: 50/s}]
expect:
  - {that: "availability(op=write) == 100%"}
  - {that: "history(users) is linearizable"}
