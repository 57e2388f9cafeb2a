# A majority is more than the primary and one backup.
scenario: v1
name: values
duration: 4s
topology:
  regions: {us: {nodes: 5}, eu: {nodes: 5}}
  links: [{between: [us, eu], latency: 20ms}]
components:
  db: {kind: kv-store, protocol: primary-backup, primary-backup: {mode: VALUE}}
workload: [{name: users, target: db, rate: 100/s}]
