"""Estimates a healthy cache's miss ratio and size, from which the generator sizes pools and workers."""

import math
from typing import NamedTuple

BISECTION_STEPS = 40
EXPONENT_MAX = 700  # A larger one overflows.


class Traffic(NamedTuple):
    rate: float
    write_fraction: float
    keys: int
    zipf: float
    ttl_seconds: float


class SteadyState(NamedTuple):
    miss_ratio: float
    entries: float


def steady_state(traffic: Traffic, idle_seconds: float = math.inf) -> SteadyState:
    """An entry lives until its TTL, the next write, or `idle_seconds` without a read. The next read then misses."""
    weights = [rank**-traffic.zipf for rank in range(1, traffic.keys + 1)]
    total = sum(weights)
    miss_ratio = entries = 0.0
    for popularity in (weight / total for weight in weights):
        write_rate = traffic.rate * popularity * traffic.write_fraction
        read_rate = traffic.rate * popularity - write_rate
        eviction_rate = read_rate / math.expm1(min(read_rate * idle_seconds, EXPONENT_MAX))
        removal_rate = write_rate + eviction_rate
        lifetime_seconds = -math.expm1(-removal_rate * traffic.ttl_seconds) / removal_rate
        absent_fraction = 1 / (1 + read_rate * lifetime_seconds)
        miss_ratio += popularity * absent_fraction
        entries += 1 - absent_fraction
    return SteadyState(miss_ratio, entries)


def lru_miss_ratio(traffic: Traffic, capacity: int) -> float:
    """Uses Che's approximation: LRU evicts an entry after the fixed idle time at which the cache is just full."""
    shortest, longest = 0.0, traffic.ttl_seconds
    for _ in range(BISECTION_STEPS):
        middle = (shortest + longest) / 2
        if steady_state(traffic, middle).entries < capacity:
            shortest = middle
        else:
            longest = middle
    return steady_state(traffic, longest).miss_ratio
