# Both partitions keep a leader, but the group's offsets have only one copy.
scenario: v1
name: kafka-offsets
duration: 120s
params: {broker: k1}
matrix: {broker: [k1, k2, k3]}
topology: {regions: {lab: {nodes: [k1, k2, k3, c1]}}}
components:
  events: {kind: message-broker, runs-on: [k1, k2, k3], num.partitions: 2, replication.factor: 2, offsets.topic.replication.factor: 1}
  app: {kind: consumers, of: events, runs-on: [c1], start: earliest}
workload: [{name: source, kind: messages, target: events, rate: 10/s}]
faults:
  - {id: down, at: 10s, inject: crash, nodes: ["${broker}"], lose-unsynced: false}
  - {id: consumer-restarts, at: 25s, for: 2s, inject: crash, nodes: [c1], lose-unsynced: false}
# The offsets are on k3.
expect:
  - {that: max(app.lag) < 50, during: 110s..120s, when: {broker: k1}}
  - {that: max(app.lag) < 50, during: 110s..120s, when: {broker: k2}}
  - {that: max(app.lag) > 500, during: 110s..120s, when: {broker: k3}}
