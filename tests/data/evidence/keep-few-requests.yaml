# Right: a pass.
scenario: v1
name: few
duration: 15s
components: {api: {kind: service, service-time: 5ms}}
workload: [{name: u, target: api, rate: 1/s}]
expect: [{that: p99(latency) < 1s}, {that: max(latency) < 1s}]
