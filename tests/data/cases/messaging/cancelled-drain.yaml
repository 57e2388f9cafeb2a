# A broker and a consumer whose restart is cancelled while they drain go back to work.
scenario: v1
name: cancelled-drain
duration: 30s
params: {mode: log}
matrix: {mode: [log, classic-queue]}
topology:
  regions: {lab: {nodes: [n1, c1]}}
components:
  log: {kind: message-broker, runs-on: [n1], mode: "${mode}"}
  group: {kind: consumers, of: log, runs-on: [c1]}
workload:
  - {name: w, kind: messages, target: log, clients: {lab: 1}, rate: 20/s, starts: 5s, drain: 5s}
faults:
  - {id: cancelled, optional: true, inject: restart, nodes: [n1, c1], at: 10s, for: 4s, drain: 10s}
expect:
  - {that: group.done == 0, during: 11s..14s}
  - {that: messages_sent < 500, during: 11s..14s}
  - that: history(w) is exactly-once
