# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: quorum-register
title: "A quorum register in JavaScript beside Raft: why must a read write back?"
description: >
  Majorities overlap, so a read finds every completed write. But a write that has reached only one replica is visible to
  some majorities and not to others, so a later read can return an older value. The ABD register stores what it has read
  before it replies. That makes it linearizable, and costs each read a second round trip.
tags: [actors, scripts, quorum, consistency]

duration: 12s
warmup: 2s
topology:
  regions: {lab: {nodes: [n1, n2, n3]}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]

components:
  store: {kind: actors, run: Register, call-timeout: 250ms}

workload:
  - {name: load, target: store, clients: 6, rate: 200/s, keys: {count: 2}, mix: {read: 80%, write: 20%}, starts: 1s, transport: datagrams}

faults:
  - {id: loss, at: 3s, for: 7s, inject: packet-loss, loss: 25%}

designs:
  no-write-back: {components: {store: {run: NoWriteBack}}}
  abd: {}
  raft: {components: {store: {kind: kv-store, protocol: raft}}}

expect:
  - {that: history(load) is not linearizable, when: {design: no-write-back}}
  - {that: history(load) is linearizable, unless: {design: no-write-back}}
  - {that: lost_writes == 0, unless: {design: no-write-back}}

report:
  store: lean

script: |
  // A quorum register (Attiya, Bar-Noy and Dolev). Each replica is one instance of this class.
  const { disk, replicas } = self;
  const EMPTY = { n: 0, id: "", value: null };
  const newer = (a, b) => (b.n > a.n || (b.n === a.n && b.id > a.id) ? b : a);

  export class Register {
    // Clients call these two methods.
    async get(key) {
      const row = await this.collect(key);
      await this.#spread(key, row);
      return row.value;
    }

    async put(key, value, id) {
      const { n } = await this.collect(key);
      await this.#spread(key, { n: n + 1, id, value });
    }

    // Replicas call these two over the network.
    query(key) {
      return disk.get(key) ?? EMPTY;
    }

    async store(key, row) {
      disk.put(key, newer(this.query(key), row));
      await disk.sync();
    }

    async collect(key) {
      const rows = await Promise.quorum(replicas.map(r => r.query(key)));
      return rows.reduce(newer);
    }

    #spread(key, row) {
      return Promise.quorum(replicas.map(r => r.store(key, row)));
    }
  }

  export class NoWriteBack extends Register {
    async get(key) {
      return (await this.collect(key)).value;
    }
  }
