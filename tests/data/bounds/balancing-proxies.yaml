# A gateway and a service balance over replicas that fail, and one of which refuses connections for a while.
scenario: v1
name: balancing-proxies
duration: 15s
topology: {regions: {lab: {nodes: [n1, n2, n3, n4]}}}
components:
  flaky: {kind: service, runs-on: [n2, n3, n4], service-time: exponential(100ms), workers: 2, errors: 40%}
  edge:
    kind: gateway
    runs-on: [n1]
    routes: [{to: flaky}]
    balance:
      by: choices
      outliers: {failures: 2, for: 200ms, max-for: 5s, forget-after: 1s, max: 100%}
      check: {inter: 200ms, fall: 1, rise: 2}
  proxy: {kind: service, runs-on: [n1], calls: [flaky], call-timeout: 4s, workers: 50}
  shop:
    kind: cluster
    runs-on: [n1]
    deployments: {web: {pull: 0s, probe: off, service: {calls: [flaky], call-timeout: 4s, workers: 50}}}
workload:
  - {name: buyers, target: shop.web, rate: 10/s, timeout: 5s, mix: {read: 100%}}
  - {name: visitors, target: edge, rate: 30/s, mix: {read: 100%}}
  - {name: callers, target: proxy, rate: 10/s, timeout: 5s, mix: {read: 100%}}
faults: [{id: kill, inject: crash, lose-unsynced: false, nodes: [n2], at: 2s, for: 2s}]
