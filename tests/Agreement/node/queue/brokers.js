// Connections to the brokers. They keep the broker's default heartbeat.

import { connect } from "amqplib";
import { sleep } from "../lab.js";

/** @import { Socket } from "node:net" */
/** @import { ChannelModel } from "amqplib" */
/** @import { Clock } from "../lab.js" */

/** @typedef {(connection: ChannelModel, session: Session) => Promise<void>} Client */

export const QUEUE = "jobs";

const RECONNECT_PAUSE_MS = 100;

/** A client's use of one connection, which ends at its first failure. */
export class Session {
  isOpen = true;

  /** @type {(reason: unknown) => void} */
  leave = () => {};

  /** @type {Promise<unknown>} The reason for which the session ended. */
  ended = new Promise(resolve => {
    this.leave = reason => {
      this.isOpen = false;
      resolve(reason);
    };
  });

  /**
   * Ends the session when a connection or channel fails or closes.
   * @param {{on(event: "error" | "close", listener: (error?: unknown) => void): unknown}} source
   */
  dependOn(source) {
    source.on("error", this.leave);
    source.on("close", () => this.leave("closed"));
  }
}

export class Brokers {
  #hosts;
  #timeoutMs;
  #clock;
  #isStopped = false;

  /** @type {Map<string, Session>} The latest session of each client. */
  #sessions = new Map();

  /** @type {string[]} When each client changed its broker, from the start of the load. */
  log = [];

  /**
   * @param {string[]} hosts
   * @param {number} timeoutMs The timeout for opening a connection.
   * @param {Clock} clock
   */
  constructor(hosts, timeoutMs, clock) {
    this.#hosts = hosts;
    this.#timeoutMs = timeoutMs;
    this.#clock = clock;
  }

  /** @param {number} index */
  connect(index) {
    return connect(`amqp://${this.#hosts[index]}`, { timeout: this.#timeoutMs, noDelay: true });
  }

  /**
   * Keeps a client connected until `stop`. After each failure, the client moves to the next broker.
   * @param {string} name
   * @param {number} firstIndex
   * @param {Client} client
   */
  async keepConnected(name, firstIndex, client) {
    for (let index = firstIndex; !this.#isStopped; index = (index + 1) % this.#hosts.length) {
      await this.#runSession(name, index, client);
      await sleep(RECONNECT_PAUSE_MS);
    }
  }

  /**
   * Stops all reconnecting, and disconnects one client.
   * @param {string} name
   */
  stop(name) {
    this.#isStopped = true;
    this.#sessions.get(name)?.leave("the end");
  }

  /** @param {string} message */
  note(message) {
    if (this.#clock.seconds >= 0) {
      this.log.push(`${this.#clock.seconds.toFixed(3)} ${message}`);
    }
  }

  /**
   * @param {string} name
   * @param {number} index
   * @param {Client} client
   */
  async #runSession(name, index, client) {
    const connection = await this.connect(index).catch(() => null);
    if (connection === null) {
      return;
    }
    const session = new Session();
    this.#sessions.set(name, session);
    session.dependOn(connection);
    client(connection, session).then(() => this.note(`${name} uses n${index + 1}`), session.leave);
    const reason = await session.ended;
    this.note(`${name} leaves n${index + 1}: ${String(reason).slice(0, 90)}`);

    // A graceful close would wait for a broker that may be paused, and amqplib does not expose the socket.
    /** @type {{stream: Socket}} */ (/** @type {unknown} */ (connection.connection)).stream.destroy();
  }
}
