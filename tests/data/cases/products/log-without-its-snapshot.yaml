# A replica restarts on a disk that has lost its snapshot, but still has the log that followed it.
scenario: v1
name: log-without-its-snapshot
seed: 10
duration: 30s
topology:
  regions:
    dc:
      nodes: 4
components:
  db:
    kind: kv-store
    product: redis-sentinel
    down-after-milliseconds: 500
    save: "2 1"
    primary-backup:
      arbiter:
        by: monitors
        interval: 500ms
      handover:
        on-stop: flush
        timeout: 10s
      promotion:
        decision: "uniform(200ms, 1.2s)"
        max-disconnected: 5s
        rank-by: priority
      resumes-after: 0s
      keeps-role: true
      demoted-after: 10s
      persistence: snapshots
      save-points:
        - after: 2s
      heartbeat-interval: 250ms
      election-timeout: 500ms
      election-spread: 1%
    protocol: primary-backup
workload:
  - name: users
    target: db
    rate: 30/s
    keys:
      count: 5
    timeout: 1s
liveness:
  heal-at: 20s
  must-progress-within: 9s
expect:
  - that: "availability > 99%"
    during: 25s..30s
faults:
  - id: swarm-latency
    at: 3194ms
    for: 211ms
    every: 3816ms
    until: 19789ms
    inject: latency
    add: "exponential(20ms)"
    roles: [leader, primary]
    mode: one
  - id: swarm-duplicate
    at: 3589ms
    for: 63ms
    every: 1214ms
    until: 19937ms
    inject: duplicate
    share: 5%
    mode: all
  - id: swarm-partition
    at: 3833ms
    for: 9859ms
    inject: partition
    direction: from
    roles: [leader, primary]
    mode: one
  - id: swarm-partition-2
    at: 4858ms
    for: 7527ms
    every: 7880ms
    until: 12473ms
    upon: new-leader
    jitter: 1000ms
    inject: partition
    shape: bridge
  - id: swarm-partition-3
    at: 3491ms
    for: 8273ms
    inject: partition
    shape: bridge
  - id: swarm-bit-rot
    at: 18ms
    for: 2135ms
    every: 5744ms
    until: 17865ms
    upon: fault-healed
    inject: bit-rot
    share: 19%
    nodes: [dc-1]
  - id: swarm-crash-after-bit-rot
    at: 3309ms
    for: 91ms
    every: 1072ms
    until: 19909ms
    inject: crash
    nodes: [dc-1]
  - id: swarm-clock-jump
    at: 2219ms
    for: 1311ms
    every: 3701ms
    until: 18689ms
    inject: clock-jump
    by: "-1310ms"
    roles: [leader, primary]
    mode: one
  - id: swarm-crash
    at: 1656ms
    for: 2229ms
    every: 2610ms
    until: 17771ms
    upon: any-event
    inject: crash
    restart-after: 1772ms
    roles: [leader, primary]
    mode: one
  - id: swarm-crash-2
    at: 1599ms
    for: 589ms
    every: 2511ms
    until: 19411ms
    upon: any-event
    jitter: 10ms
    inject: crash
    restart-after: 1796ms
    mode: all
  - id: swarm-lost-write
    at: 4629ms
    for: 205ms
    every: 1111ms
    until: 19795ms
    upon: new-leader
    jitter: 3ms
    inject: lost-write
    share: 5%
    nodes: [dc-1]
  - id: swarm-crash-after-lost-write
    at: 320ms
    for: 1853ms
    every: 5118ms
    until: 18147ms
    inject: crash
    nodes: [dc-1]
  - id: swarm-lying-fsync
    at: 4616ms
    for: 3253ms
    every: 4145ms
    until: 16747ms
    upon: new-leader
    jitter: 10ms
    inject: lying-fsync
    nodes: [dc-1]
  - id: swarm-crash-after-lying-fsync
    at: 1030ms
    for: 611ms
    every: 2700ms
    until: 19389ms
    inject: crash
    nodes: [dc-1]
  - id: swarm-torn-write
    at: 2444ms
    for: 3731ms
    every: 4334ms
    until: 16269ms
    upon: fault-healed
    jitter: 50ms
    inject: torn-write
    nodes: [dc-1]
  - id: swarm-crash-after-torn-write
    at: 3129ms
    for: 1447ms
    every: 5053ms
    until: 18553ms
    inject: crash
    nodes: [dc-1]
#   probe-every: 250ms
#   avoid-for: 5s
#   backoff: 20ms
#   version: 2
#   chance: 70%
#   faults: [wipe, lying-fsync, torn-write, lost-write, bit-rot, misdirected-write, fsync-error-then-clean, crash, partition, latency, duplicate, clock-jump]
#   without: []
#   at: the end of the warm-up
#   settings: true
#   compare:
#     by: []
#   table: {}
#   traces: 0%
#   store: full
#   sections: []
