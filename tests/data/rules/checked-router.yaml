# The caller ejects the replicas of the lost region, and then resolves the name again.
scenario: v1
name: checked-router
duration: 60s
topology: {regions: {east: {nodes: 2}, west: {nodes: 2}, edge: {nodes: 1}}}
components:
  front: {kind: service, runs-on: [edge], calls: [dns], balance: {check: {inter: 500ms, fall: 2}}}
  dns: {kind: traffic-router, target: api, order: [east, west], dns-ttl: 5s, health: {every: 1s, timeout: 500ms}}
  api: {kind: service, runs-on: [east, west], replicas: 4}
workload: [{name: users, target: front, clients: {edge: 2}, rate: 10/s}]
faults: [{id: lost, at: 10s, inject: region-outage, region: east}]
expect: [{that: availability == 100%, during: 35s..60s}]
