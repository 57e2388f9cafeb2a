# The nearest standby differs for each level.
scenario: v1
name: values
duration: 4s
topology:
  regions: {us: {cloud: a, zones: [z1, z2], nodes: 4}, eu: {cloud: a, nodes: 1}, asia: {cloud: b, nodes: 1}}
  links: [{between: [us, eu], latency: 20ms}, {between: [us, asia], latency: 60ms}, {between: [eu, asia], latency: 60ms}]
components:
  db: {kind: kv-store, protocol: primary-backup, replication: {mode: semi-sync, ack-across: VALUE}}
workload: [{name: users, target: db, rate: 100/s}]
