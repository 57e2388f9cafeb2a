import { QUEUE } from "./brokers.js";

/** @import { ChannelModel, ConfirmChannel } from "amqplib" */
/** @import { Clock } from "../lab.js" */
/** @import { Session } from "./brokers.js" */
/** @import { MessageEvent } from "./schedule.js" */

const REPUBLISH_PAUSE_MS = 500;

/** Publishes with confirms. It leaves a broker whose confirm is late, and publishes unconfirmed messages again. */
export class Publisher {
  #timeoutMs;
  #clock;

  /** @type {Set<number>} */
  #unconfirmed = new Set();

  /** @type {{channel: ConfirmChannel, session: Session, returned: Set<number>} | null} */
  #link = null;

  /** @type {MessageEvent[]} The first confirm of each message. */
  confirms = [];

  /**
   * @param {number} timeoutMs The time to wait for a confirm or a channel.
   * @param {Clock} clock
   */
  constructor(timeoutMs, clock) {
    this.#timeoutMs = timeoutMs;
    this.#clock = clock;
  }

  /**
   * @param {ChannelModel} connection
   * @param {Session} session
   */
  async attach(connection, session) {
    const timer = setTimeout(session.leave, this.#timeoutMs, "no channel");
    const channel = await connection.createConfirmChannel();
    clearTimeout(timer);
    session.dependOn(channel);
    const returned = new Set();
    channel.on("return", message => returned.add(Number(message.content)));
    this.#link = { channel, session, returned };
    for (const message of this.#unconfirmed) {
      this.#send(message);
    }
  }

  /** @param {number} message */
  publish(message) {
    this.#unconfirmed.add(message);
    this.#send(message);
  }

  /** @param {number} message */
  #send(message) {
    if (!this.#link?.session.isOpen) {
      return;
    }
    const { channel, session, returned } = this.#link;
    const timer = setTimeout(session.leave, this.#timeoutMs, "no confirm");
    /** @param {unknown} error */
    const onConfirm = error => {
      clearTimeout(timer);
      if (error || returned.delete(message)) {
        // If this session has ended by then, the next one publishes the message when it attaches.
        setTimeout(() => session.isOpen && this.#send(message), REPUBLISH_PAUSE_MS);
      } else if (this.#unconfirmed.delete(message)) {
        this.confirms.push([this.#clock.seconds, message]);
      }
    };
    try {
      channel.sendToQueue(
        QUEUE,
        Buffer.from(String(message)),
        { persistent: true, mandatory: true },
        onConfirm,
      );
    } catch (error) {
      session.leave(error);
    }
  }
}
