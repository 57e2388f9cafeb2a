"""Draws a cached service and one or two faults from a seed: HAProxy, Node.js replicas, Redis and PostgreSQL."""

import math
from random import Random
from typing import NotRequired, TypedDict

from cache_sizing import Traffic, lru_miss_ratio, steady_state
from schedules import Recording

WARMUP_SECONDS = 5
DURATION_SECONDS = 40
ENTRIES_MIN = 25  # In a smaller cache, the connections' buffers would take much of the memory.

# A schedule has at most one fault for each target.
FAULT_TARGETS = {
    "cache-flush": "cache",
    "cache-kill": "cache",
    "cache-pause": "cache",
    "replica-kill": "application",
    "replica-pause": "application",
    "slow-database": "database",
    "burst": "client",
}

# "add_ms" is the delay of a slow database, and "factor" multiplies the rate during a burst.
ServiceFault = TypedDict(
    "ServiceFault",
    {"kind": str, "at": float, "for": float, "add_ms": NotRequired[int], "factor": NotRequired[int]},
)


class Design(TypedDict):
    # The client.
    rate: int  # Requests per second.
    write_percent: int
    keys: int
    zipf: float  # The exponent of the keys' popularity. 0 is uniform.
    attempt_timeout_ms: int
    retries: int
    backoff_ms: int  # The pause before the first retry. It doubles for each further one.
    jitter: bool

    # HAProxy, by the names of its settings.
    balance: str
    check: str | None  # "tcp", "http", or None for no health check.
    inter_ms: int
    fall: int
    redispatch: bool
    server_timeout_ms: int

    # The application.
    replicas: int
    workers: int  # For each replica.
    blocking: bool  # Whether a request holds its worker while it waits for the cache or the database.
    queue_limit: int | None  # The number of requests that may wait for a worker, or None for any number.
    times: str  # The distribution of service and query times: "constant" or "exponential".
    service_ms: int

    # The cache.
    ttl_seconds: int
    entries: int | None  # The intended capacity, or None if all keys fit.
    cache_timeout_ms: int
    await_fill: bool  # Whether a request waits for its SET after a miss, and for its DEL after a write.

    # The database.
    pool: int  # Connections for each replica.
    pool_timeout_ms: int
    query_ms: int
    query_timeout_ms: int


class ServiceSchedule(Recording):
    design: Design
    faults: list[ServiceFault]
    warmup: int


def draw_settings(rng: Random) -> Design:
    """Draws the settings that are independent of each other. The sizes are placeholders."""
    return {
        "rate": rng.randrange(30, 71, 5),
        "write_percent": rng.choice([0, 2, 10]),
        "keys": rng.choice([100, 300, 1000]),
        "zipf": rng.choice([0, 0.8, 1.1]),
        "attempt_timeout_ms": rng.choice([1000, 1000, 2000]),
        "retries": rng.choice([0, 1, 2]),
        "backoff_ms": rng.choice([50, 200]),
        "jitter": rng.random() < 0.5,
        "balance": rng.choice(["roundrobin", "roundrobin", "leastconn"]),
        "check": rng.choice([None, "tcp", "http", "http"]),
        "inter_ms": rng.choice([1000, 2000]),
        "fall": rng.choice([2, 3]),
        "redispatch": rng.random() < 0.5,
        "server_timeout_ms": rng.choice([2000, 5000, 30000]),
        "replicas": rng.choice([2, 3]),
        "workers": 0,
        "blocking": rng.random() < 0.6,
        "queue_limit": rng.choice([None, None, 10, 50]),
        "times": rng.choice(["constant", "exponential"]),
        "service_ms": rng.choice([20, 40, 60]),
        "ttl_seconds": rng.choice([10, 30, 300]),
        "entries": None,
        "cache_timeout_ms": rng.choice([100, 250, 500]),
        "await_fill": rng.random() < 0.5,
        "pool": 0,
        "pool_timeout_ms": rng.choice([500, 2000, 30000]),
        "query_ms": rng.choice([40, 80, 150]),
        "query_timeout_ms": rng.choice([1000, 5000]),
    }


def draw_design(rng: Random) -> Design:
    """Gives a third of the designs a cache that evicts, and sizes pools and workers for 30 to 70% utilization."""
    design = draw_settings(rng)
    write_fraction = design["write_percent"] / 100
    traffic = Traffic(design["rate"], write_fraction, design["keys"], design["zipf"], design["ttl_seconds"])
    miss_ratio, live_entries = steady_state(traffic)
    if rng.random() < 1 / 3:
        # A fraction of all keys would often never fill, because entries expire first.
        capacity = max(ENTRIES_MIN, round(rng.choice([0.3, 0.6]) * live_entries))
        design["entries"] = capacity
        miss_ratio = lru_miss_ratio(traffic, capacity)

    database_ms = (write_fraction + (1 - write_fraction) * miss_ratio) * design["query_ms"]
    worker_ms = design["service_ms"] + (database_ms if design["blocking"] else 0)
    requests_per_ms = design["rate"] / design["replicas"] / 1000
    design["pool"] = math.ceil(requests_per_ms * database_ms / rng.uniform(0.3, 0.7))
    design["workers"] = math.ceil(requests_per_ms * worker_ms / rng.uniform(0.3, 0.7))
    return design


def draw_faults(rng: Random) -> list[ServiceFault]:
    faults: list[ServiceFault] = []
    at = rng.uniform(10, 14)
    for _ in range(rng.choice([1, 2])):
        used = [FAULT_TARGETS[fault["kind"]] for fault in faults]
        kind = rng.choice([kind for kind, target in FAULT_TARGETS.items() if target not in used])
        seconds = 0 if kind == "cache-flush" else rng.uniform(3, 10)
        fault: ServiceFault = {"kind": kind, "at": round(at, 1), "for": round(seconds, 1)}
        if kind == "slow-database":
            fault["add_ms"] = rng.choice([100, 300, 1200])
        if kind == "burst":
            fault["factor"] = rng.choice([2, 3])
        faults.append(fault)
        at += rng.uniform(0, 5)
    return faults


def draw_schedule(seed: int) -> ServiceSchedule:
    rng = Random(f"service {seed}")
    return {
        "product": "service",
        "seed": seed,
        "design": draw_design(rng),
        "faults": draw_faults(rng),
        "warmup": WARMUP_SECONDS,
        "duration": DURATION_SECONDS,
        "real": [],
    }
