# The clients have no replica in their region, and the first remote region is the slower one.
scenario: v1
name: values
duration: 4s
topology:
  regions: {us: {nodes: 1}, eu: {nodes: 1}, uk: {nodes: 1}}
  links: [{between: [us, eu], latency: 40ms}, {between: [us, uk], latency: 40ms}, {between: [eu, uk], latency: 5ms}]
components:
  web: {kind: service, runs-on: [us, eu], replicas: 2}
  dns: {kind: traffic-router, target: web, order: [us, eu], strategy: VALUE}
workload: [{name: users, target: dns, clients: {uk: 4}, rate: 20/s}]
