# The shape follows AWS, "Reducing the Scope of Impact with Cell-Based Architecture". Sizes, prices and times are assumed.
scenario: v1
name: aws-cells
title: "Three cells in one region, each in several zones"
duration: 3m
topology: {regions: {east: {zones: [a, b, c]}, internet: {}}}
components:
  router: {kind: gateway, servers: 3, routes: [{keys: "one*", to: lb1}, {keys: "two*", to: lb2}, {to: lb3}]}
  lb1: &lb {kind: traffic-router, target: app1, order: [a, b, c], strategy: latency, dns-ttl: 5s, health: {every: 5s}}
  lb2: {<<: *lb, target: app2}
  lb3: {<<: *lb, target: app3}
  app1: &app {kind: service, servers: 3, workers: 50, calls: [db1]}
  app2: {<<: *app, calls: [db2]}
  app3: {<<: *app, calls: [db3]}
  db1: &db {product: aurora, servers: 2}
  db2: *db
  db3: *db
workload:
  - &tenant {name: one, target: router, clients: {internet: 3}, rate: 3/s, keys: {prefix: one, count: 10000}, timeout: 3s}
  - {<<: *tenant, name: two, keys: {prefix: two, count: 10000}}
  - {<<: *tenant, name: three, keys: {prefix: three, count: 10000}}
designs:
  bad-release: {faults: [{id: out, at: 1m, inject: crash, service: app2}]}
  zone-lost: {faults: [{id: out, at: 1m, inject: zone-outage, zone: a}]}
expect:
  - {that: availability > 60%, during: out, when: {design: bad-release}}
  - {that: availability < 73%, during: out, when: {design: bad-release}}
  - {that: rto <= 60s, during: out, when: {design: zone-lost}}
  - {that: lost_writes == 0, when: {design: zone-lost}}
