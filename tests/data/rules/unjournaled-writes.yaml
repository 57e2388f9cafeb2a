# With w: 1, MongoDB syncs its journal every 100 ms, so a power failure loses up to 20 of 200 writes a second.
scenario: v1
name: unjournaled-writes
duration: 30s
params: {j: false}
matrix: {j: [false, true]}
topology: {regions: {dc: {nodes: 3}}}
components: {db: {product: mongodb, w: 1, j: "${j}"}}
workload: [{name: users, target: db, rate: 200/s, lasts: 6s, mix: {write: 100%}, keys: {count: 100000}}]
faults:
  - {id: cut, at: 4s, for: 2s, inject: partition, groups: [[dc-1], [dc-2, dc-3]]}
  - {id: power, at: 5s, for: 1s, inject: crash, nodes: [dc-1]}
expect:
  - {that: lost_writes <= 30, when: {j: false}}
  - {that: lost_writes > 0, when: {j: false}}
  - {that: lost_writes == 0, when: {j: true}}
