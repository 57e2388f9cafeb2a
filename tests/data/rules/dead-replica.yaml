# The only replica is down for 0.5 s of every 5 s. An HTTP client without retries fails a tenth of its requests.
scenario: v1
name: dead-replica
duration: 25s
components:
  api: {kind: service, replicas: 1}
workload: [{name: users, target: api, rate: 40/s}]
faults: [{id: down, at: 3s, for: 500ms, every: 5s, inject: crash, service: api}]
expect: [{that: availability > 87%}, {that: availability < 93%}]
