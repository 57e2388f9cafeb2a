scenario: v1
name: volume-in-a-split
# Longhorn: the engine runs beside the pod and writes to every replica that it reaches. Five nodes split 2/1/2.
duration: 60s
topology: {regions: {dc: {zones: [a, b, c], nodes: 5}}}
components:
  volume:
    kind: kv-store
    protocol: primary-backup
    replication: {factor: 3}
    primary-backup: {mode: sync, primary: a, view-timeout: 8s, promotion: {by-hand: true}}
workload:
  - {name: pod, target: volume, clients: {a: 1}, rate: 20/s, timeout: 30s, keys: {count: 1000}}
faults:
  - {id: split, at: 10s, for: 30s, inject: partition, groups: [[a], [b], [c]]}
expect:
  - {that: p50(latency, op=write) < 100ms, during: 20s..39s}
  - that: availability == 100%
  - that: lost_writes == 0
  - {that: converged within 10s, after: split}
