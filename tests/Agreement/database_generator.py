"""Draws a database's deployment and one to three overlapping faults from a seed."""

import math
from collections.abc import Callable
from random import Random
from typing import NamedTuple

from schedules import Fault, Schedule, Settings, all_nodes

REDIS_PERSISTENCE: list[Settings] = [{}, {"save": ""}, {"appendonly": "yes", "appendfsync": "everysec"}]


class Deployment(NamedTuple):
    data: list[str]
    arbiters: list[str]
    settings: Settings
    failover_seconds: float  # The usual duration of a failover. Faults last from a third to three times as long.


def names(prefix: str, count: int) -> list[str]:
    return [f"{prefix}{number}" for number in range(1, count + 1)]


def three_arbiters(rng: Random, data: list[str]) -> list[str]:
    """Places three Sentinels or etcd members, on the data nodes or on nodes of their own."""
    return (data + ["a1"])[:3] if rng.random() < 0.5 else names("a", 3)


def sentinel(rng: Random) -> Deployment:
    data = names("n", rng.choice([2, 3]))
    down_ms = rng.choice([2000, 3000, 5000])
    settings: Settings = {"down-after-milliseconds": down_ms, "failover-timeout": rng.choice([10000, 60000, 180000])}
    if rng.random() < 1 / 3:
        settings |= {"min-replicas-to-write": 1, "min-replicas-max-lag": rng.choice([5, 10])}
    return Deployment(data, three_arbiters(rng, data), settings | rng.choice(REDIS_PERSISTENCE), down_ms / 1000 + 1)


def cluster(rng: Random) -> Deployment:
    timeout_ms = rng.choice([2000, 3000, 5000])
    settings = {"cluster-node-timeout": timeout_ms, "cluster-require-full-coverage": rng.choice(["yes", "no"])}
    return Deployment(names("n", 6), [], settings | rng.choice(REDIS_PERSISTENCE), timeout_ms / 1000 + 2)


def etcd(rng: Random) -> Deployment:
    heartbeat_ms, election_ms = rng.choice([(100, 1000), (100, 1000), (250, 2500), (500, 5000)])
    settings = {"heartbeat-interval": heartbeat_ms, "election-timeout": election_ms}
    return Deployment(names("n", rng.choice([3, 3, 5])), [], settings, max(3, 1.5 * election_ms / 1000))


def patroni(rng: Random) -> Deployment:
    data = names("n", rng.choice([2, 3]))
    ttl, loop_wait, retry_timeout = rng.choice([(20, 5, 5), (20, 2, 8), (30, 10, 10)])
    settings: Settings = {"ttl": ttl, "loop_wait": loop_wait, "retry_timeout": retry_timeout}
    synchronous: Settings = {"synchronous_mode": True}
    modes: list[Settings] = [{}, {}, synchronous, synchronous | {"synchronous_mode_strict": True}]
    settings |= rng.choice(modes)
    if rng.random() < 1 / 3:
        settings["failsafe_mode"] = True
    return Deployment(data, three_arbiters(rng, data), settings, 0.8 * ttl)


def mongodb(rng: Random) -> Deployment:
    data, arbiters = (names("n", 2), ["a1"]) if rng.random() < 0.25 else (names("n", 3), [])
    election_ms = rng.choice([3000, 5000, 10000])
    settings: Settings = {"electionTimeoutMillis": election_ms, "w": rng.choice(["majority", 1])}
    if rng.random() < 1 / 3:
        settings["priority"] = {"n1": 2}
    return Deployment(data, arbiters, settings, election_ms / 1000 + 1)


DEPLOYMENTS: dict[str, Callable[[Random], Deployment]] = {
    "redis-sentinel": sentinel,
    "redis-cluster": cluster,
    "etcd": etcd,
    "patroni": patroni,
    "mongodb": mongodb,
}


def draw_partition(rng: Random, target: str, nodes: list[str]) -> list[list[str]]:
    """Cuts off the target alone or with others, or cuts one of its links. The client is never on the smaller side."""
    others = [node for node in nodes if node != target]
    rng.shuffle(others)
    shape = rng.choice(["isolate", "isolate", "split", "link"])
    if shape == "link":
        return [[target], others[:1]]
    count = rng.randint(1, len(others) - 1) if shape == "split" else 0
    smaller, larger = sorted([sorted([target] + others[:count]), sorted(others[count:])], key=len)
    return [smaller, larger + ["app"] if rng.random() < 0.5 else larger]


def draw_faults(rng: Random, nodes: list[str], failover_seconds: float) -> list[Fault]:
    """Draws faults that each start during the previous one. About half of them hit the first leader."""
    faults: list[Fault] = []
    at = rng.uniform(3, 5)
    for _ in range(rng.randint(1, 3)):
        kind = rng.choice(["crash", "crash-forever", "kill", "pause", "partition", "partition"])
        stopped = [fault.get("node") for fault in faults]
        targets = [node for node in nodes if kind == "partition" or node not in stopped]
        target = "n1" if "n1" in targets and rng.random() < 0.5 else rng.choice(targets)
        seconds = failover_seconds * math.exp(rng.uniform(math.log(0.3), math.log(3)))
        fault: Fault = {"kind": kind.removesuffix("-forever"), "at": round(at, 1)}
        if kind != "crash-forever":
            fault["for"] = round(seconds, 1)
        if kind == "partition":
            fault["groups"] = draw_partition(rng, target, nodes)
        else:
            fault["node"] = target
        faults.append(fault)
        at += rng.uniform(0.05, 1) * min(seconds, 2 * failover_seconds)
    return faults


def draw_schedule(product: str, seed: int) -> Schedule:
    rng = Random(f"{product} {seed}")
    data, arbiters, settings, failover_seconds = DEPLOYMENTS[product](rng)
    faults = draw_faults(rng, all_nodes(data, arbiters), failover_seconds)
    last_change = max(fault["at"] + fault.get("for", 0) for fault in faults)
    return {
        "product": product,
        "seed": seed,
        "data": data,
        "arbiters": arbiters,
        "settings": settings,
        "faults": faults,
        "duration": math.ceil(last_change + 14 + 1.5 * failover_seconds),
        "compares_total": True,
        "real": [],
    }
