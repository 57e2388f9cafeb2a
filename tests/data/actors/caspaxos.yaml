scenario: v1
name: caspaxos
duration: 12s
warmup: 1s
params: {bug: none}
topology:
  regions: {lab: {zones: [a, b, c], nodes: 3}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: CasPaxos, call-timeout: 250ms}
workload:
  - {name: load, target: store, kind: cas-register, clients: {lab: 6}, rate: 40/s, keys: {count: 2, pick: uniform}, timeout: 1s, starts: 1s}
expect:
  - that: history(load) is linearizable
script: |
  // Rystsov, "CASPaxos: Replicated State Machines without logs", 2018, section 2.
  const { disk, replicas } = self;
  const rowOf = key => disk.get(key) ?? { promised: 0, accepted: 0, value: null };

  export class CasPaxos {
    get(key) { return this.#change(key, old => old); }
    put(key, value) { return this.#change(key, () => value); }
    async cas(key, expected, value) {
      return (await this.#change(key, old => (old === expected ? value : old))) === expected;
    }

    async prepare(key, ballot) {
      const row = rowOf(key);
      if (ballot <= row.promised) fail("conflict");
      disk.put(key, { ...row, promised: ballot });
      await disk.sync();
      return row;
    }

    async accept(key, ballot, value) {
      if (ballot < rowOf(key).promised && params.bug !== "breaks-promise") fail("conflict");
      disk.put(key, { promised: ballot, accepted: ballot, value });
      await disk.sync();
    }

    // Returns the value before the change. Only one proposer can collect a majority for a ballot.
    round = 0;
    async #change(key, next) {
      const ballot = (this.round = Math.max(this.round, rowOf(key).promised) + 1);
      const rows = await Promise.quorum(replicas.map(r => r.prepare(key, ballot))).catch(() => fail("conflict"));
      const latest = params.bug === "first-reply" ? rows[0] : rows.reduce((a, b) => (b.accepted > a.accepted ? b : a));
      await Promise.quorum(replicas.map(r => r.accept(key, ballot, next(latest.value))));
      return latest.value;
    }
  }
