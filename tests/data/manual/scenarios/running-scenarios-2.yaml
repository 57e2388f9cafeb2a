scenario: v1
name: minority
duration: 60s
params: {w: 1}
matrix: {w: [1, majority]}         # one run for each design
topology: {regions: {west: {nodes: 2}, east: {nodes: 3}}, home: west}
components:
  db: {product: mongodb, w: "${w}"}
workload:
  - {name: users, target: db, clients: {west: 4}, rate: 20/s, mix: {write: 100%}, keys: {count: 10000}}
faults:
  - {id: cut, at: 10s, for: 30s, inject: partition, groups: [[west], [east]]}
expect:
  - {that: lost_writes > 120, when: {w: 1}}
  - {that: lost_writes == 0, when: {w: majority}}
