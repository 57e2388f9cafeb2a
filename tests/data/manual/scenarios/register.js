export class Register {
  rows = {};
  get(key) { return this.rows[key]; }
  put(key, value) {
    this.store(key, value);
    for (const peer of self.peers) peer.send.store(key, value);
  }
  store(key, value) { this.rows[key] = value; }
}
