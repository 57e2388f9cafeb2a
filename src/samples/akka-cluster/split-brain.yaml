scenario: v1
name: split-brain
title: "Akka.NET split-brain resolvers: which side survives when the oldest node is cut off?"
description: >
  Keep-majority and static-quorum keep n2 and n3. Keep-oldest keeps n1 alone. Every strategy must run at most one
  instance of each register, and serve clients again after the losing side has been downed.
duration: 100s
warmup: 15s

params:
  resolver: keep-majority
matrix:
  resolver: [keep-majority, static-quorum, keep-oldest]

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
      Resolver: ${resolver}
      ConnectionStrings__Journal: "{journal}"
    read: {get: "/registers/{key}", value: value}
    write: {put: "/registers/{key}/{value}"}
    may-crash: true # a node that has been downed exits with code -1
    events: {member-downed: "is downing"}

workload:
  - name: clients
    clients: {lab: 3}
    target: registers
    rate: 10/s
    keys: {count: 10, pick: uniform}
    timeout: 4s

faults:
  - {id: cut, at: 20s, for: 60s, inject: partition, groups: [[n1], [n2, n3]]}

expect:
  - that: history(clients) is linearizable
  - that: availability > 90%
    after: cut
reached: [member-downed]
