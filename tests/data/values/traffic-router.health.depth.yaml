# One region has only standbys.
scenario: v1
name: values
duration: 60s
topology:
  regions: {us: {nodes: 2}, eu: {nodes: 2}}
  links: [{between: [us, eu], latency: 20ms}]
components:
  db: {kind: kv-store, protocol: primary-backup}
  dns: {kind: traffic-router, target: db, order: [eu, us], health: {depth: VALUE}}
workload: [{name: users, target: dns, rate: 2/s}]
