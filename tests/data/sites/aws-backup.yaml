# The shape follows AWS Architecture Blog, "Disaster Recovery Architecture on AWS", part II. Sizes, prices and times are assumed.
scenario: v1
name: aws-backup
title: "Backup and restore in another region"
duration: 30m
topology:
  regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, internet: {}}
components:
  dns: {kind: traffic-router, order: [east, west]}
  web: {kind: service, servers: {east: 2}, cold: {servers: {west: 2}, takes: 5m}, node-hour: $0.10/h, workers: 50, calls: [db]}
  db:
    product: rds-multi-az
    servers: {east: 2, west: 1}
    node-hour: {east: $0.50/h, west: $0.01/h}           # west only stores the backups
    replication: {lag: 10m}                             # the backup period
    promote: {policy: manual, decision: 2m, takes: 8m}  # takes: the restore
workload: [{name: users, target: dns, clients: {internet: 10}, rate: 2/s, keys: {count: 100000}, timeout: 3s}]
designs:
  region-lost: {faults: [{id: out, at: 17m, inject: region-outage, region: east}]}
  primary-dies: {duration: 5m, faults: [{id: out, at: 1m, inject: crash, service: db, roles: [primary]}]}
expect:
  - {that: rto >= 600s, during: out, when: {design: region-lost}}
  - {that: rto <= 640s, during: out, when: {design: region-lost}}
  - {that: rpo >= 410s, during: out, when: {design: region-lost}}
  - {that: rpo <= 430s, during: out, when: {design: region-lost}}
  - {that: rto >= 55s, during: out, when: {design: primary-dies}}
  - {that: rto <= 120s, during: out, when: {design: primary-dies}}
  - {that: lost_writes == 0, when: {design: primary-dies}}
  - {that: cost > $880}
  - {that: cost < $887}
