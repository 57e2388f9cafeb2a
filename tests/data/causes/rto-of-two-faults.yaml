# A standby restarts at 5 s, which no client notices. The API is down for 5 s at 50 s.
scenario: v1
name: rto-of-two-faults
duration: 70s
topology:
  regions: {east: {nodes: [web, a, b, c]}, internet: {}}
  links: [{between: [east, internet], latency: 40ms}]
components:
  api: {kind: service, runs-on: [web], calls: [db]}
  db: {product: patroni, runs-on: [a, b, c]}
workload: [{name: users, target: api, clients: {internet: 5}, rate: 50/s}]
faults:
  - {id: standby, at: 5s, for: 1s, inject: crash, nodes: [c]}
  - {id: outage, at: 50s, for: 5s, inject: crash, nodes: [web]}
expect: [{that: availability == 100%, during: 0s..49s}, {that: rto < 1s}]
