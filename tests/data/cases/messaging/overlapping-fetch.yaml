# A follower that truncates by watermark diverges, and then fetches a batch that spans its log end.
scenario: v1
name: overlapping-fetch
seed: 18
duration: 120s
topology:
  regions:
    lab:
      nodes: [n1, n2, n3, m1, m2, m3]
components:
  orders:
    kind: message-broker
    runs-on: [n1, n2, n3]
    masters-on: [m1, m2, m3]
    replicas: 3
    truncate-by: watermark
    disk:
      fsync: 12ms
workload:
  - name: shop
    kind: messages
    clients:
      lab: 4
    target: orders
    rate: 20/s
    keys:
      count: 100
      pick: uniform
    drain: 20s
    producer:
      attempt-timeout: 2s
expect:
  - that: "availability > 0%"
faults:
  - id: swarm-disk-full
    at: 17406ms
    for: 585ms
    every: 24639ms
    until: 104415ms
    inject: disk-full
    nodes: [m3]
  - id: swarm-partition
    at: 18316ms
    for: 6192ms
    every: 14222ms
    until: 98808ms
    inject: partition
    direction: to
    nodes: [m3]
  - id: swarm-partition-2
    at: 15077ms
    for: 25636ms
    every: 44766ms
    until: 79364ms
    upon: node-restarted
    jitter: 1000ms
    inject: partition
    shape: bridge
  - id: swarm-disk-error
    at: 9087ms
    for: 42192ms
    every: 46160ms
    until: 62808ms
    upon: unsynced-data
    inject: disk-error
    share: 17%
    nodes: [m3]
  - id: swarm-crash
    at: 17211ms
    for: 1880ms
    every: 5305ms
    until: 103120ms
    upon: unsynced-data
    inject: crash
    restart-after: 813ms
    nodes: [m3]
  - id: swarm-crash-2
    at: 18885ms
    for: 595ms
    every: 2378ms
    until: 104405ms
    upon: any-event
    jitter: 50ms
    inject: crash
    nodes: [m3]
  - id: swarm-move-leaders
    at: 5254ms
    for: 312ms
    every: 14638ms
    until: 104688ms
    upon: unsynced-data
    inject: move-leaders
    component: orders
  - id: swarm-latency-background
    at: 0ms
    for: 105000ms
    inject: latency
    add: "exponential(30ms)"
  - id: swarm-packet-loss-background
    at: 0ms
    for: 105000ms
    inject: packet-loss
    loss: 20%
  - id: swarm-duplicate-background
    at: 0ms
    for: 105000ms
    inject: duplicate
    share: 5%
#   probe-every: 250ms
#   avoid-for: 5s
#   backoff: 20ms
#   version: 3
#   chance: 25%
#   faults: all except wipe and lying-fsync, which no checksum reveals
#   without: []
#   at: the end of the warm-up
#   settings: true
#   compare:
#     by: []
#   table: {}
#   traces: 0%
#   store: full
#   sections: []
