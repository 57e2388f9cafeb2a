# The shape follows Azure Architecture Center, "Deployment Stamps pattern". Sizes, prices and times are assumed.
scenario: v1
name: azure-stamps
title: "Three stamps in two regions, each with its own tenants"
duration: 3m
topology: {regions: {us: {zones: [a, b]}, australia: {zones: [a, b]}, edge: {}, internet: {}}}
components:
  router: {kind: gateway, servers: {edge: 2}, routes: [{keys: "one*", to: app1}, {keys: "two*", to: app2}, {to: app3}]}
  app1: &app {kind: service, servers: {us: 2}, workers: 50, calls: [db1]}
  app2: {<<: *app, calls: [db2]}
  app3: {<<: *app, servers: {australia: 2}, calls: [db3]}
  db1: &db {product: rds-multi-az, servers: {us: 2}}
  db2: *db
  db3: {<<: *db, servers: {australia: 2}}
workload:
  - &tenant {name: one, target: router, clients: {internet: 3}, rate: 3/s, keys: {prefix: one, count: 10000}, timeout: 3s}
  - {<<: *tenant, name: two, keys: {prefix: two, count: 10000}}
  - {<<: *tenant, name: three, keys: {prefix: three, count: 10000}}
designs:
  us-lost: {faults: [{id: out, at: 1m, inject: region-outage, region: us}]}
  australia-lost: {faults: [{id: out, at: 1m, inject: region-outage, region: australia}]}
expect:
  - {that: availability(workload=one) == 0%, during: 65s..170s, when: {design: us-lost}}
  - {that: availability(workload=three) == 100%, during: out, when: {design: us-lost}}
  - {that: availability(workload=one) == 100%, during: out, when: {design: australia-lost}}
  - {that: rpo > 55s, during: out}              # a stamp has no copy elsewhere, so all its writes are lost
