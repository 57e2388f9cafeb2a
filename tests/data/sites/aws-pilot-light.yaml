# The shape follows AWS Architecture Blog, "Disaster Recovery Architecture on AWS", part I. Sizes, prices and times are assumed.
scenario: v1
name: aws-pilot-light
title: "Pilot light: a live database, and servers that are switched off"
duration: 7m
topology:
  regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, internet: {}}
  cost: {node-hour: $0.10/h}
components:
  dns: {kind: traffic-router, order: [east, west]}
  web: {kind: service, servers: {east: 2}, cold: {servers: {west: 2}, takes: 3m}, workers: 50, calls: [app]}
  app: {kind: service, servers: {east: 2}, cold: {servers: {west: 2}, takes: 3m}, workers: 50, calls: [db]}
  db: {product: aurora-global, servers: {east: 2, west: 1}, node-hour: $0.50/h, promote: {policy: manual, decision: 1m, takes: 1m}}
workload: [{name: users, target: dns, clients: {internet: 10}, rate: 4/s, keys: {count: 100000}, timeout: 3s}]
designs:
  region-lost: {faults: [{id: out, at: 1m, inject: region-outage, region: east}]}
  standby-lost: {duration: 3m, faults: [{id: out, at: 1m, inject: region-outage, region: west}]}
expect:
  - {that: rto >= 200s, during: out, when: {design: region-lost}}
  - {that: rto <= 265s, during: out, when: {design: region-lost}}
  - {that: rpo <= 1.2s, during: out, when: {design: region-lost}}
  - {that: availability == 100%, during: 40s..170s, when: {design: standby-lost}}
  - {that: cost > $1384}
  - {that: cost < $1390}
