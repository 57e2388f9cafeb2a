scenario: v1
name: first-seed-node
title: "Akka.NET: what happens if the first seed node restarts while it is cut off?"
description: >
  This scenario fails on purpose. The resolver downs n1, which exits and is restarted. A first seed node that reaches no
  other seed node forms a new cluster, so two clusters serve the same registers from one journal.
duration: 90s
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
      Seeds: n1:4053,n2:4053
      ConnectionStrings__Journal: "{journal}"
    read: {get: "/registers/{key}", value: value}
    write: {put: "/registers/{key}/{value}"}
    may-crash: true # a node that has been downed exits with code -1
    restart-after: 5s

workload:
  - name: clients
    clients: {lab: 3}
    target: registers
    rate: 10/s
    keys: {count: 10, pick: uniform}
    timeout: 4s

faults:
  - {id: cut, at: 20s, for: 55s, inject: partition, groups: [[n1], [n2, n3]]}

expect:
  - that: history(clients) is linearizable
reached: [application-exited]
