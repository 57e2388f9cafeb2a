scenario: v1
name: abd
duration: 12s
warmup: 1s
params: {bug: none}
topology:
  regions: {lab: {zones: [a, b, c], nodes: 3}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: Abd, call-timeout: 250ms}
workload:
  - {name: load, target: store, kind: register, clients: {lab: 6}, rate: 40/s, keys: {count: 2, pick: uniform}, timeout: 1s, starts: 1s}
expect:
  - that: history(load) is linearizable
script: |
  // A multi-writer ABD register (Attiya, Bar-Noy and Dolev 1995; Lynch and Shvartsman 1997).
  const { disk, replicas } = self;
  const bug = params.bug;
  const EMPTY = { n: 0, id: "", value: null };
  const isNewer = (a, b) => a.n > b.n || (a.n === b.n && a.id > b.id);
  const newest = rows => rows.reduce((a, b) => (isNewer(b, a) ? b : a));

  export class Abd {
    // Called by clients.
    async get(key) {
      const row = await this.#collect(key);
      if (bug !== "no-write-back") await this.#spread(key, row);
      return row.value;
    }

    async put(key, value, id) {
      const { n } = bug === "local-timestamp" ? disk.get(key) ?? EMPTY : await this.#collect(key);
      await this.#spread(key, { n: n + 1, id: bug === "tie-by-replica" ? self.name : id, value });
    }

    delete(key, id) {
      return this.put(key, null, id);
    }

    // Called by peers.
    query(key) {
      return disk.get(key) ?? EMPTY;
    }

    async store(key, row) {
      if (isNewer(row, disk.get(key) ?? EMPTY) || bug === "overwrite-newer") disk.put(key, row);
      const synced = disk.sync();
      if (bug !== "reply-before-sync") await synced;
    }

    async #collect(key) {
      return newest(await Promise.quorum(replicas.map(r => r.query(key))));
    }

    #spread(key, row) {
      return Promise.quorum(replicas.map(r => r.store(key, row)));
    }
  }
