# Right: a pass.
scenario: v1
name: w
duration: 20s
components: {api: {kind: service, replicas: 3, workers: 200, service-time: 5ms}}
workload: [{name: u, target: api, rate: 20/s}]
faults: [{id: f, at: 5s, for: 10s, inject: pause, nodes: [api-3]}]
expect: [{that: availability > 99%}, {that: p99(latency) < 50ms}]
