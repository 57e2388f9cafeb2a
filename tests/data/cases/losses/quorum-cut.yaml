# One client makes 14 writes, each after the last was acknowledged. Later, one write on the minority side times out,
# and takes effect after the heal. No two writes overlap, so none is lost.
scenario: v1
name: quorum-cut
duration: 20s
topology: {regions: {east: {nodes: [e1, e2]}, west: {nodes: [w1]}}}
components: {db: {kind: kv-store, protocol: quorum}}
workload:
  - {name: steady, target: db, clients: {east: 1}, rate: 5/s, arrival: constant, starts: 2s, lasts: 3s, keys: {count: 1}, mix: {write: 100%}}
  - {name: late, target: db, clients: {west: 1}, rate: 1/s, arrival: constant, starts: 5s, lasts: 1500ms, keys: {count: 1}, mix: {write: 100%}}
  - {name: reader, target: db, clients: {east: 1}, rate: 5/s, arrival: constant, starts: 2100ms, keys: {count: 1}, mix: {read: 100%}}
faults: [{id: cut, at: 2s, for: 6s, inject: partition, groups: [[east], [west]]}]
expect: [{that: lost_writes == 0}, {that: history(reader) is linearizable}]
