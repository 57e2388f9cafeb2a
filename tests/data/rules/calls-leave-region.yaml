# Calls stay in the nearest region, so p99 is under 5 ms and no request fails.
scenario: v1
name: calls-leave-region
duration: 20s
topology: {regions: {east: {nodes: 1}, west: {nodes: 1}}, links: [{between: [east, west], latency: 40ms}]}
components:
  web: {kind: service, calls: [app]}
  app: {kind: service}
workload: [{name: users, target: web, clients: {east: 2}, rate: 20/s}]
faults: [{id: standby-lost, at: 10s, inject: region-outage, region: west}]
expect:
  - {that: p99(latency) < 5ms, during: steady}
  - {that: availability == 100%, during: standby-lost}
