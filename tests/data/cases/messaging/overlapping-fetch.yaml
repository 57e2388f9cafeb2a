# A follower that truncates by watermark diverges, and then fetches a batch that spans its log end.
scenario: v1
name: overlapping-fetch
seed: 18
duration: 120s

topology:
  regions:
    lab: {nodes: [n1, n2, n3, m1, m2, m3]}

components:
  orders:
    kind: message-broker
    runs-on: [n1, n2, n3]
    masters-on: [m1, m2, m3]
    replicas: 3
    truncate-by: watermark

workload:
  - name: shop
    kind: messages
    clients: {lab: 4}
    target: orders
    rate: 20/s
    keys: {count: 100, pick: uniform}
    drain: 20s
    producer: {attempt-timeout: 2s}

swarm: {version: 3}
expect: [{that: availability > 0%}]
