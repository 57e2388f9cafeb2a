# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: leased-primary
title: "A leased primary in JavaScript beside Raft: which clock may time a lease?"
description: >
  A primary that holds a lease from a majority can serve reads from its memory. Here it is cut off, and its wall clock
  is set back. If it times the lease with that clock, it keeps serving reads after another primary has taken writes.
  With the monotonic clock, it stops in time.
tags: [actors, scripts, leases, clocks]

duration: 12s
warmup: 2s
topology:
  regions: {lab: {nodes: [n1, n2, n3]}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]

components:
  store: {kind: actors, run: Lease, call-timeout: 250ms}

workload:
  - {name: load, target: store, clients: 6, rate: 40/s, keys: {count: 2}, roam: 50%, starts: 1s}

faults:
  - {id: cut, at: 4s, for: 4s, inject: partition, roles: [leader]}
  - {id: jump, at: 4100ms, for: 3900ms, inject: clock-jump, roles: [leader], by: -5s}

designs:
  wall-clock: {components: {store: {run: WallClockLease}}}
  monotonic: {}
  raft: {components: {store: {kind: kv-store, protocol: raft}}}

expect:
  - {that: history(load) is not linearizable, when: {design: wall-clock}}
  - {that: history(load) is linearizable, unless: {design: wall-clock}}

report:
  store: lean

script: |
  // Primary-backup with a lease from a majority (Gray and Cheriton 1989). The primary reads from its memory.
  const { disk, replicas } = self;
  const LEASE = 600; // ms. The primary uses 70% of it, which allows for drift.
  const isNewer = (a, b) => !b || a.epoch > b.epoch || (a.epoch === b.epoch && a.n > b.n);

  export class Lease {
    epoch = 0; until = -Infinity; n = 0; rows = {}; // as the primary
    holder = null; // as a backup. It may have granted a lease before it crashed.
    granted = self.incarnation > 1 ? this.now() + LEASE : -Infinity;

    now() {
      return self.clock();
    }

    async start() {
      for (;;) {
        await sleep(100 + 100 * Math.random());
        if (this.now() >= this.until) self.become("follower");
        if (this.now() < this.until) await this.#renew().catch(() => {});
        else if (this.now() >= this.granted) await this.#takeOver().catch(() => {});
      }
    }

    get(key) {
      this.#requireLease();
      return this.rows[key]?.value;
    }

    async put(key, value) {
      this.#requireLease();
      const row = { epoch: this.epoch, n: ++this.n, value };
      await Promise.quorum(replicas.map(r => r.store(row.epoch, { [key]: row })));
      if (isNewer(row, this.rows[key])) this.rows[key] = row;
    }

    async grant(epoch, holder, wantsRows) {
      if (epoch < disk.get("epoch") || (holder !== this.holder && this.now() < this.granted)) fail("leased");
      [this.holder, this.granted] = [holder, this.now() + LEASE];
      disk.put("epoch", epoch);
      await disk.sync();
      return wantsRows ? disk.get("rows") ?? {} : null;
    }

    async store(epoch, rows) {
      if (epoch < disk.get("epoch")) fail("fenced");
      const all = disk.get("rows") ?? {};
      for (const key in rows) if (isNewer(rows[key], all[key])) all[key] = rows[key];
      disk.put("rows", all);
      await disk.sync();
    }

    async #renew() {
      const asked = this.now();
      await Promise.quorum(replicas.map(r => r.grant(this.epoch, self.index, false)));
      this.until = asked + 0.7 * LEASE;
    }

    async #takeOver() {
      const asked = this.now(), rows = {};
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
      if (this.now() >= this.until) self.redirect(this.holder === self.index ? null : replicas[this.holder]);
    }
  }

  export class WallClockLease extends Lease {
    now() {
      return Date.now();
    }
  }
