"""Draws a RabbitMQ queue on three brokers, and one or two faults, from a seed."""

from random import Random
from typing import TypedDict

from schedules import Fault, Recording

BROKERS = ["n1", "n2", "n3"]  # n1 has the queue or its leader, and the consumer's connection.
LOAD_SECONDS = 45
DURATION_SECONDS = 50


class Design(TypedDict):
    type: str  # The queue's x-queue-type.
    rate: int  # Messages per second.
    work_ms: int  # The time in which the consumer processes a message.
    prefetch: int
    confirm_timeout_ms: int  # The time after which the publisher moves to the next broker.


class QueueSchedule(Recording):
    design: Design
    faults: list[Fault]
    load_seconds: int  # The time for which messages are published. The consumer runs for the whole duration.


def draw_faults(rng: Random) -> list[Fault]:
    """Draws faults of different brokers, most often of n1. The clients reach every broker during a partition."""
    faults: list[Fault] = []
    at = rng.uniform(4, 7)
    for _ in range(rng.choice([1, 1, 2])):
        healthy = [node for node in BROKERS if node not in [fault["node"] for fault in faults]]
        node = "n1" if "n1" in healthy and rng.random() < 0.6 else rng.choice(healthy)
        kind = rng.choice(["kill", "pause", "partition"])
        fault: Fault = {"kind": kind, "node": node, "at": round(at, 1), "for": round(rng.uniform(4, 18), 1)}
        if kind == "partition":
            fault["groups"] = [[node], [other for other in BROKERS if other != node]]
        faults.append(fault)
        at += rng.uniform(1, 5)
    return faults


def draw_schedule(seed: int) -> QueueSchedule:
    rng = Random(f"rabbitmq {seed}")
    design: Design = {
        "type": rng.choice(["quorum", "quorum", "quorum", "classic"]),
        "rate": 10,
        "work_ms": rng.choice([20, 50]),
        "prefetch": rng.choice([10, 50]),
        "confirm_timeout_ms": rng.choice([2000, 5000]),
    }
    return {
        "product": "rabbitmq",
        "seed": seed,
        "design": design,
        "faults": draw_faults(rng),
        "load_seconds": LOAD_SECONDS,
        "duration": DURATION_SECONDS,
        "real": [],
    }
