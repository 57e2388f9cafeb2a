scenario: v1
name: raft
duration: 12s
warmup: 1s
params: {bug: none}
topology:
  regions: {lab: {zones: [a, b, c], nodes: 3}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: Raft, call-timeout: 250ms}
workload:
  - {name: load, target: store, kind: register, clients: {lab: 6}, rate: 40/s, keys: {count: 2, pick: uniform}, timeout: 1s, starts: 1s}
expect:
  - that: history(load) is linearizable
script: |
  // Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, figure 2.
  const { disk, peers, replicas } = self;
  const MAJORITY = Math.floor(replicas.length / 2) + 1;

  export class Raft {
    term = disk.get("term") ?? 0;
    vote = disk.get("vote");
    log = [{ term: 0 }];
    commit = 0;
    leader = null;
    heard = self.clock();
    #rows = {};
    #waiting = new Map();
    #progress = [];

    async start() {
      for (let entry; (entry = disk.get(this.log.length)); ) this.log.push(entry);
      for (;;) {
        await sleep(150);
        if (this.leader === self.index) this.#broadcast();
        else if (self.clock() - this.heard > 400 + 600 * Math.random()) await this.#campaign().catch(() => {});
      }
    }

    // Section 8: a leader that has committed in its term confirms its leadership, and then reads.
    async get(key) {
      if (this.leader !== self.index || this.log[this.commit].term !== this.term) return this.#submit({ key });
      if (params.bug !== "local-reads") await Promise.quorum(peers.map(peer => peer.confirm(this.term)), MAJORITY - 1);
      return this.#rows[key];
    }

    confirm(term) { if (term < this.term) fail("deposed"); }

    put(key, value) { return this.#submit({ key, value }); }

    async requestVote(term, candidate, lastIndex, lastTerm) {
      this.#observe(term);
      const isBehind = (lastTerm - this.log.at(-1).term || lastIndex - this.log.length + 1) < 0;
      if (term < this.term || (this.vote ?? candidate) !== candidate) fail("voted");
      if (isBehind) fail("behind");
      this.heard = self.clock();
      disk.put("vote", (this.vote = candidate));
      await disk.sync();
    }

    async append(term, leader, previous, previousTerm, entries, commit) {
      this.#observe(term);
      if (term < this.term) return { term: this.term };
      [this.leader, this.heard] = [leader, self.clock()];
      self.become("follower");
      if (this.log[previous]?.term !== previousTerm) return { term, next: Math.min(this.commit + 1, previous) };
      for (const entry of entries) {
        if (this.log[++previous]?.term === entry.term) continue;
        while (this.log.length > previous) disk.delete(--this.log.length);
        disk.put(this.log.push(entry) - 1, entry);
      }
      this.#apply(Math.min(commit, previous));
      await disk.sync();
      return { term: this.term, next: previous + 1, match: previous };
    }

    #observe(term) {
      if (term <= this.term) return;
      [this.term, this.vote, this.leader] = [term, null, null];
      disk.put("term", term);
      disk.delete("vote");
      this.#waiting.clear();
      self.become("follower");
    }

    async #campaign() {
      const term = this.term + 1, last = [this.log.length - 1, this.log.at(-1).term];
      await this.requestVote(term, self.index, ...last);
      self.become("candidate");
      await Promise.quorum(peers.map(peer => peer.requestVote(term, self.index, ...last)), MAJORITY - 1);
      if (this.term !== term) return;
      this.leader = self.index;
      this.#progress = replicas.map(() => ({ next: this.log.length, match: 0 }));
      self.become("leader");
      this.#submit({});
    }

    #submit(command) {
      if (this.leader !== self.index) self.redirect(replicas[this.leader]);
      const term = this.term, index = this.log.push({ term, ...command }) - 1;
      disk.put(index, this.log[index]);
      disk.sync().then(() => this.#advance(term, self.index, index));
      this.#broadcast();
      return new Promise(resolve => this.#waiting.set(index, resolve));
    }

    #broadcast() {
      for (const peer of peers) this.#replicate(peer, this.term, this.#progress[peer.index]);
    }

    async #replicate(peer, term, progress) {
      if (progress.isBusy) return;
      progress.isBusy = true;
      do {
        const { next } = progress, entries = this.log.slice(next, next + 100);
        const reply = await peer.append(term, self.index, next - 1, this.log[next - 1].term, entries, this.commit).catch(() => null);
        if (reply) this.#observe(reply.term);
        if (!reply || this.term !== term) break;
        progress.next = reply.next;
        this.#advance(term, peer.index, reply.match ?? 0);
      } while (progress.next < this.log.length);
      progress.isBusy = false;
    }

    #advance(term, replica, match) {
      if (this.term !== term) return;
      this.#progress[replica].match = Math.max(this.#progress[replica].match, match);
      const index = this.#progress.map(one => one.match).sort((a, b) => b - a)[MAJORITY - 1];
      if (this.log[index].term === term) this.#apply(index);
    }

    #apply(index) {
      while (this.commit < index) {
        const { key, value } = this.log[++this.commit];
        if (value !== undefined) this.#rows[key] = value;
        this.#waiting.get(this.commit)?.(this.#rows[key]);
        this.#waiting.delete(this.commit);
      }
    }
  }
