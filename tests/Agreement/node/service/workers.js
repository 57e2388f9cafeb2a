/** A fixed number of workers, with a FIFO queue of the requests that wait for one. */
export class Workers {
  #idle;
  #queueLimit;

  /** @type {((isAcquired: boolean) => void)[]} */
  #waiting = [];

  /**
   * @param {number} count
   * @param {number} queueLimit
   */
  constructor(count, queueLimit) {
    this.#idle = count;
    this.#queueLimit = queueLimit;
  }

  /**
   * Waits for a worker. Returns false at once if the queue is full.
   * @returns {Promise<boolean>}
   */
  async acquire() {
    if (this.#idle > 0) {
      this.#idle--;
      return true;
    }
    if (this.#waiting.length >= this.#queueLimit) {
      return false;
    }
    return new Promise(resolve => this.#waiting.push(resolve));
  }

  release() {
    const next = this.#waiting.shift();
    if (next) {
      next(true);
    } else {
      this.#idle++;
    }
  }
}
