scenario: v1
name: lease
duration: 12s
warmup: 1s
params: {bug: none}
topology:
  regions: {lab: {zones: [a, b, c], nodes: 3}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: Lease, call-timeout: 250ms}
workload:
  - {name: load, target: store, kind: register, clients: {lab: 6}, rate: 40/s, keys: {count: 2, pick: uniform}, timeout: 1s, starts: 1s}
expect:
  - that: history(load) is linearizable
script: |
  // Primary-backup with a lease from a majority (Gray and Cheriton 1989). The primary reads from its memory.
  const { disk, replicas } = self;
  const bug = params.bug;
  const LEASE = 600; // ms. The primary uses 70% of it, which allows for drift.
  const now = () => (bug === "wall-clock" ? Date.now() : self.clock());
  const isNewer = (a, b) => !b || a.epoch > b.epoch || (a.epoch === b.epoch && a.n > b.n);

  export class Lease {
    epoch = 0; until = -Infinity; n = 0; rows = {}; // as the primary
    holder = null; // as a backup. It may have granted a lease before it crashed.
    granted = self.incarnation > 1 && bug !== "forgets-lease" ? now() + LEASE : -Infinity;

    async start() {
      for (;;) {
        await sleep(100 + 100 * Math.random());
        if (now() >= this.until) self.become("follower");
        await (now() < this.until ? this.#renew() : now() >= this.granted ? this.#takeOver() : sleep(0)).catch(() => {});
      }
    }

    get(key) {
      if (bug !== "no-expiry" || this.epoch === 0) this.#requireLease();
      return this.rows[key]?.value;
    }

    async put(key, value) {
      this.#requireLease();
      const row = { epoch: this.epoch, n: ++this.n, value };
      const stored = Promise.quorum(replicas.map(r => r.store(row.epoch, { [key]: row })));
      if (bug !== "async-backups") await stored;
      if (isNewer(row, this.rows[key])) this.rows[key] = row;
    }

    async grant(epoch, holder, wantsRows) {
      if (epoch < disk.get("epoch") || (holder !== this.holder && now() < this.granted)) fail("leased");
      [this.holder, this.granted] = [holder, now() + LEASE];
      disk.put("epoch", epoch);
      await disk.sync();
      return wantsRows ? disk.get("rows") ?? {} : null;
    }

    async store(epoch, rows) {
      if (epoch < disk.get("epoch") && bug !== "no-fencing") fail("fenced");
      const all = disk.get("rows") ?? {};
      for (const key in rows) if (isNewer(rows[key], all[key])) all[key] = rows[key];
      disk.put("rows", all);
      await disk.sync();
    }

    async #renew() {
      const asked = now();
      await Promise.quorum(replicas.map(r => r.grant(this.epoch, self.index, false)));
      this.until = (bug === "lease-from-reply" ? now() : asked) + 0.7 * LEASE;
    }

    async #takeOver() {
      const asked = now(), rows = {};
      const epoch = (Math.floor(disk.get("epoch") / replicas.length) + 1) * replicas.length + self.index;
      disk.put("epoch", epoch);
      await disk.sync();
      for (const copy of await Promise.quorum(replicas.map(r => r.grant(epoch, self.index, true))))
        for (const key in copy) if (isNewer(copy[key], rows[key])) rows[key] = copy[key];
      for (const key in rows) rows[key] = { epoch, n: 0, value: rows[key].value };
      await Promise.quorum(replicas.map(r => r.store(epoch, rows)));
      [this.epoch, this.rows, this.until] = [epoch, rows, asked + 0.7 * LEASE];
      self.become("leader");
    }

    #requireLease() {
      if (now() >= this.until) self.redirect(this.holder === self.index ? null : replicas[this.holder]);
    }
  }
