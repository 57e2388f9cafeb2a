import { sleep } from "../lab.js";
import { QUEUE } from "./brokers.js";

/** @import { Channel, ChannelModel, Message } from "amqplib" */
/** @import { Clock } from "../lab.js" */
/** @import { Session } from "./brokers.js" */
/** @import { Design, MessageEvent } from "./schedule.js" */

/** Processes one message at a time, and acknowledges it afterwards. */
export class Consumer {
  #design;
  #clock;

  /** @type {MessageEvent[]} Every processed message, including duplicates. */
  processed = [];

  /**
   * @param {Design} design
   * @param {Clock} clock
   */
  constructor(design, clock) {
    this.#design = design;
    this.#clock = clock;
  }

  /**
   * @param {ChannelModel} connection
   * @param {Session} session
   */
  async attach(connection, session) {
    const channel = await connection.createChannel();
    session.dependOn(channel);
    await channel.prefetch(this.#design.prefetch);
    let previous = Promise.resolve();
    await channel.consume(QUEUE, message => {
      if (message === null) {
        session.leave("cancelled");
      } else {
        previous = previous.then(() => this.#process(message, channel, session)).catch(session.leave);
      }
    });
  }

  /**
   * @param {Message} message
   * @param {Channel} channel
   * @param {Session} session
   */
  async #process(message, channel, session) {
    // The broker delivers the prefetched messages of an ended session again.
    if (session.isOpen) {
      await sleep(this.#design.work_ms);
      this.processed.push([this.#clock.seconds, Number(message.content)]);
      channel.ack(message);
    }
  }
}
