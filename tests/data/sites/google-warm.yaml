# The shape follows the warm pattern of Google's disaster recovery planning guide. Sizes, prices and times are assumed.
scenario: v1
name: google-warm
title: "On premises, with a small database replica and machine images in a cloud"
duration: 9m
topology:
  regions: {office: {cloud: own}, cloud: {cloud: gcp}, internet: {}}
components:
  dns: {kind: traffic-router, order: [office, cloud], dns-ttl: 60s}
  web: {kind: service, servers: {office: 2}, cold: {servers: {cloud: 2}, takes: 4m}, node-hour: $0.10/h, workers: 50, calls: [app]}
  app: {kind: service, servers: {office: 2}, cold: {servers: {cloud: 2}, takes: 4m}, node-hour: $0.10/h, workers: 50, calls: [db]}
  db:
    kind: database
    servers: {office: 1, cloud: 1}
    cores: {office: 16, cloud: 2}
    node-hour: {office: $0.80/h, cloud: $0.10/h}
    replication: {mode: async}
    promote: {policy: manual, decision: 2m, takes: 1m}
workload: [{name: users, target: dns, clients: {internet: 10}, rate: 4/s, keys: {count: 100000}, timeout: 3s}]
designs:
  site-lost: {faults: [{id: out, at: 1m, inject: region-outage, region: office}]}
expect:
  - {that: rto >= 260s, during: out}
  - {that: rto <= 355s, during: out}
  - {that: rpo <= 2s, during: out}
  - {that: availability == 100%, during: 10s..55s}
  - {that: cost > $946}
  - {that: cost < $952}
