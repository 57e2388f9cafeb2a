// Runs the publisher and the consumer of one schedule. It prints a line when the load starts, and then the outcome.
// queue_recorder.py starts the brokers and injects the faults.

import { Clock, finish, readInput, sleep } from "../lab.js";
import { Brokers, QUEUE } from "./brokers.js";
import { Consumer } from "./consumer.js";
import { Publisher } from "./publisher.js";

/** @import { Schedule } from "./schedule.js" */

/** The time in which the brokers' failure detector collects its first heartbeats. */
const SETTLE_MS = 8000;
const DRAIN_MS = 2000;
const DRAIN_TIMEOUT_MS = 4000;

const { schedule, hosts } = /** @type {{schedule: Schedule, hosts: string[]}} */ (await readInput());
const { design } = schedule;
const clock = new Clock();
const brokers = new Brokers(hosts, design.confirm_timeout_ms, clock);
const publisher = new Publisher(design.confirm_timeout_ms, clock);
const consumer = new Consumer(design, clock);

/** Declares the queue on n1, which makes that broker its leader. */
async function declareQueue() {
  const connection = await brokers.connect(0);
  const channel = await connection.createChannel();
  await channel.assertQueue(QUEUE, { durable: true, arguments: { "x-queue-type": design.type } });
  await connection.close();
}

/** Publishes at a constant rate, and returns the longest delay of a message in seconds. */
async function publishAll() {
  let lateSeconds = 0;
  for (let message = 1; message < schedule.load_seconds * design.rate; message++) {
    const dueSeconds = message / design.rate;
    await sleep(Math.max(0, 1000 * (dueSeconds - clock.seconds)));
    lateSeconds = Math.max(lateSeconds, clock.seconds - dueSeconds);
    publisher.publish(message);
  }
  return lateSeconds;
}

/** Returns the messages that are still in the queue, or null if n1 cannot deliver them. */
async function drain() {
  /** @type {number[] | null} */
  let remaining = null;
  const consumeAll = async () => {
    const connection = (await brokers.connect(0)).on("error", () => {});
    const channel = (await connection.createChannel()).on("error", () => {});
    /** @type {number[]} */
    const messages = [];
    await channel.consume(QUEUE, message => message && messages.push(Number(message.content)));
    remaining = messages;
    await sleep(DRAIN_MS);
  };
  await Promise.race([consumeAll().catch(() => {}), sleep(DRAIN_TIMEOUT_MS)]);
  return remaining;
}

// amqplib rejects its own pending calls when a connection is destroyed.
process.on("unhandledRejection", error => brokers.note(String(error)));

await declareQueue();
brokers.keepConnected("consumer", 0, (connection, session) => consumer.attach(connection, session));
// As in simlab, the publisher of a quorum queue starts on a follower.
const publisherIndex = design.type === "quorum" ? 1 : 0;
brokers.keepConnected("publisher", publisherIndex, (connection, session) =>
  publisher.attach(connection, session),
);
await sleep(SETTLE_MS + 2000 * Math.random()); // The faults must not depend on the phase of the heartbeats.

clock.start();
console.log("started");
const late = await publishAll();
await sleep(1000 * (schedule.duration - clock.seconds));
brokers.stop("consumer");
await sleep(1000); // The broker requeues the consumer's unacknowledged messages.
const remaining = await drain();
finish({ confirms: publisher.confirms, processed: consumer.processed, remaining, late, log: brokers.log });
