scenario: v1
name: counter
duration: 12s
warmup: 1s
params: {bug: none}
topology:
  regions: {lab: {zones: [a, b, c], nodes: 3}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: GCounter, call-timeout: 250ms}
workload:
  - {name: load, target: store, kind: counter, clients: {lab: 6}, rate: 40/s, keys: {count: 2, pick: uniform}, timeout: 1s, starts: 1s}
expect:
  - that: history(load) is eventual
script: |
  // Shapiro et al., "A comprehensive study of CRDTs", 2011, specification 6.
  const { disk, peers, replicas } = self;
  const countsOf = key => disk.get(key) ?? replicas.map(() => 0);

  export class GCounter {
    async start() {
      for (; params.bug !== "no-gossip"; await sleep(500)) {
        const rows = disk.keys().map(key => [key, countsOf(key)]);
        await disk.sync();
        for (const peer of peers) peer.send.merge(rows);
      }
    }

    get(key) { return countsOf(key).reduce((a, b) => a + b); }

    async add(key, amount) {
      const counts = countsOf(key);
      counts[params.bug === "one-slot" ? 0 : self.index] += params.bug === "adds-twice" ? 2 * amount : amount;
      disk.put(key, counts);
      await disk.sync();
    }

    merge(rows) {
      for (const [key, theirs] of rows) disk.put(key, countsOf(key).map((own, at) => Math.max(own, theirs[at])));
    }
  }
