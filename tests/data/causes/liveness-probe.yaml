scenario: v1
name: liveness-probe
duration: 100s
topology: {regions: {dc: {nodes: [k1, k2, k3, p1]}}}
components:
  k: {kind: cluster, runs-on: [k1, k2, k3], deployments: {api: {replicas: 2, liveness: {}, service: {workers: 4, while-waiting: held, queue: {limit: 0}, call-timeout: 120s, calls: [pay]}}}}
  pay: {kind: service, runs-on: [p1], workers: 100}
workload: [{name: users, target: k.api, rate: 10/s, roam: 100%, timeout: 2s}]
faults: [{id: hang, at: 10s, for: 80s, inject: pause, service: pay}]
reached: [liveness-probe-failed]
