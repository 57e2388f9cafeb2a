// A quorum register (Attiya, Bar-Noy and Dolev). Each replica is one instance of this class.
const { disk, replicas } = self;
const EMPTY = { n: 0, id: "", value: null };
const newer = (a, b) => (b.n > a.n || (b.n === a.n && b.id > a.id) ? b : a);

export class Register {
  // Clients call these two methods.
  async get(key) {
    const row = await this.#collect(key);
    await this.#spread(key, row);
    return row.value;
  }

  async put(key, value, id) {
    const { n } = await this.#collect(key);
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

  async #collect(key) {
    const rows = await Promise.quorum(replicas.map(r => r.query(key)));
    return rows.reduce(newer);
  }

  #spread(key, row) {
    return Promise.quorum(replicas.map(r => r.store(key, row)));
  }
}
