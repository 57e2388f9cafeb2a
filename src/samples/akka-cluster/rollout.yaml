scenario: v1
name: rollout
title: "Akka.NET: does a rolling update keep the registers consistent and available?"
description: >
  Each node gets SIGTERM, hands over its shards, leaves the cluster and rejoins as version 2. To roll out another
  build, add its path as 'app' under 'rollout'.
duration: 80s
warmup: 15s

topology:
  regions:
    lab: {nodes: [n1, n2, n3]}

components:
  journal: {kind: sqlite}
  registers:
    kind: dotnet
    app: bin/Debug/net11.0/Registers.dll
    env:
      Host: "{node}"
      Seeds: n1:4053,n2:4053,n3:4053
      ConnectionStrings__Journal: "{journal}"
    read: {get: "/registers/{key}", value: value}
    write: {put: "/registers/{key}/{value}"}
    rollout: {at: 20s, env: {Version: 2}, pause: 10s}
    invariants:
      all nodes run the new version: {get: /version, equals: 2}
      all nodes are up: {get: /members, value: up, equals: 3}

workload:
  - name: clients
    clients: {lab: 3}
    target: registers
    rate: 10/s
    keys: {count: 10, pick: uniform}
    timeout: 4s

expect:
  - that: history(clients) is linearizable
  - that: availability > 90%
reached: [rollout-finished]
