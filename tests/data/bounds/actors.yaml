# A class that uses its disk and its peers, one of which is cut off.
# Four replicas can be even across the clouds or alone in their zones, but not both.
scenario: v1
name: actors
duration: 2s
topology: {regions: {eu: {cloud: one, zones: [a, b, c], nodes: [n1, n2, n3]}, us: {cloud: two, zones: [a], nodes: [n4, n5]}}}
components:
  store: {kind: actors, run: Copies, replicas: 4, call-timeout: 200ms}
workload: [{name: load, target: store, rate: 20/s, keys: {count: 2}}]
faults: [{id: cut, at: 1s, for: 500ms, inject: partition, groups: [[n1], [n2, n3, n4, n5]]}]
script: |
  export class Copies {
    get(key) { return self.disk.get(key); }
    put(key, value) { return Promise.all(self.replicas.map(r => r.store(key, value))); }
    store(key, value) { self.disk.put(key, value); return self.disk.sync(); }
  }
