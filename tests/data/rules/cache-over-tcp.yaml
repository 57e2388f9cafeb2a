# TCP repeats a lost lookup after 208 ms, well within its timeout.
scenario: v1
name: cache-over-tcp
duration: 20s
topology: {regions: {dc: {nodes: [app, redis, pg]}}}
components:
  api: {kind: service, runs-on: [app], calls: [cache], call-timeout: 5s, workers: 100}
  cache: {kind: cache, of: db, runs-on: [redis], timeout: 4s}
  db: {kind: database, runs-on: [pg], replication: {factor: 1}}
workload: [{name: users, target: api, rate: 50/s, timeout: 6s, mix: {read: 100%}}]
faults: [{id: loss, at: 5s, for: 10s, inject: packet-loss, nodes: [redis], loss: 2%}]
expect: [{that: availability == 100%}, {that: max(latency) < 1s}]
