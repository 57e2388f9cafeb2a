# The shape follows Keycloak, "Multi-site deployments". Sizes, prices and times are assumed.
scenario: v1
name: keycloak
title: "Two independent clusters in two zones, with one database"
duration: 4m
topology: {regions: {eu: {zones: [a, b, c]}, internet: {}}}
components:
  accelerator: {kind: traffic-router, target: [keycloak-a, keycloak-b], order: [a, b], mode: anycast, strategy: weighted, weights: {a: 50%, b: 50%}}
  keycloak-a: &keycloak {kind: service, servers: {a: 3}, cores: 2, workers: 50, calls: [infinispan-a, db]}
  keycloak-b: {<<: *keycloak, servers: {b: 3}, calls: [infinispan-b, db]}
  infinispan-a: &infinispan {kind: kv-store, protocol: quorum, servers: {a: 3}}
  infinispan-b: {<<: *infinispan, servers: {b: 3}}
  db: {product: aurora, servers: {a: 1, b: 1}, cores: 8}
workload: [{name: users, target: accelerator, clients: {internet: 10}, rate: 8/s, keys: {count: 100000}, timeout: 3s}]
designs:
  zone-lost: {faults: [{id: out, at: 1m, inject: zone-outage, zone: a}]}
  one-cache-down: {faults: [{id: out, at: 1m, inject: crash, service: infinispan-b}]}
expect:
  - {that: rto < 120s, during: out, when: {design: zone-lost}}
  - {that: lost_writes == 0, when: {design: zone-lost}}
  - {that: availability > 25%, during: out, when: {design: one-cache-down}}    # only the users of b fail
  - {that: availability < 75%, during: out, when: {design: one-cache-down}}
