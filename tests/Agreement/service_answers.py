#!/usr/bin/python3 -B
"""Summarizes the requests of a service's run. ServiceAnswers.cs does the same for a simulated run.

A test compares the two through this script, which reads {"schedule", "requests", "hits"} and prints the answers.
"""

import json
import math
import sys
from collections import Counter, defaultdict
from typing import TypedDict

from service_generator import ServiceSchedule

FLUSH_SECONDS = 5  # A flush has no duration, so it counts as a fault of this length.
FINAL_SECONDS = 5
HEALTHY_PERCENT = 90
INITIAL_VALUE = 0


class Request(TypedDict):
    """A request with all its attempts. Times are in seconds."""

    sent: float
    ended: float
    ok: bool
    key: int | str
    is_write: bool
    value: int  # The value that was written or read. No value is written to a key by two requests.


class Staleness(TypedDict):
    percent: float  # The percentage of successful reads that were stale.
    standard_error: float  # In percentage points.


class Answers(TypedDict):
    during: float  # The percentage served of the requests sent between the first fault's start and the last end.
    after: float  # The percentage served of the later requests.
    hits: float  # The hit ratio in percent.
    p99_ms: int
    recovers: bool  # Whether the final seconds were healthy.
    recovery_seconds: float  # From the first fault to the end of the last unhealthy second.
    stale: Staleness


def percent_served(requests: list[Request], start: float, end: float) -> float:
    outcomes = [request["ok"] for request in requests if start <= request["sent"] < end]
    return round(100 * sum(outcomes) / len(outcomes), 1) if outcomes else 100.0


def is_stale(read: Request, writes: list[Request]) -> bool:
    """Returns whether one of a key's acknowledged writes lies wholly between the read value's write and the read.

    Concurrent writes have no order, and an unacknowledged write may take effect at any later time.
    """
    if read["value"] == INITIAL_VALUE:
        written = -math.inf
    else:
        written = next((write["ended"] for write in writes if write["value"] == read["value"]), math.inf)
    return any(written < write["sent"] and write["ended"] < read["sent"] for write in writes)


def staleness_of(requests: list[Request], warmup: float) -> Staleness:
    """One stale entry serves many reads, so the variance is the sum of the squares of the entries' read counts."""
    writes: dict[int | str, list[Request]] = defaultdict(list)
    for request in requests:
        if request["ok"] and request["is_write"]:
            writes[request["key"]].append(request)
    reads = [request for request in requests if request["ok"] and not request["is_write"] and request["sent"] >= warmup]
    counts = Counter((read["key"], read["value"]) for read in reads if is_stale(read, writes[read["key"]])).values()
    percent_per_read = 100 / max(1, len(reads))
    return {
        "percent": round(percent_per_read * sum(counts), 3),
        "standard_error": round(percent_per_read * math.hypot(*counts), 3),
    }


def answers_of(schedule: ServiceSchedule, requests: list[Request], hit_percent: float) -> Answers:
    faults, warmup, duration = schedule["faults"], schedule["warmup"], schedule["duration"]
    start = min(fault["at"] for fault in faults)
    end = max(fault["at"] + (fault["for"] or FLUSH_SECONDS) for fault in faults)
    latencies = sorted(one["ended"] - one["sent"] for one in requests if one["ok"] and one["sent"] >= warmup)
    seconds = range(int(start), duration)
    unhealthy = [second for second in seconds if percent_served(requests, second, second + 1) < HEALTHY_PERCENT]
    return {
        "during": percent_served(requests, start, end),
        "after": percent_served(requests, end, duration),
        "hits": round(hit_percent, 1),
        "p99_ms": round(1000 * latencies[math.ceil(0.99 * len(latencies)) - 1]) if latencies else 0,
        "recovers": percent_served(requests, duration - FINAL_SECONDS, duration) >= HEALTHY_PERCENT,
        "recovery_seconds": round(unhealthy[-1] + 1 - start, 1) if unhealthy else 0,
        "stale": staleness_of(requests, warmup),
    }


if __name__ == "__main__":
    given = json.load(sys.stdin)
    print(json.dumps(answers_of(given["schedule"], given["requests"], given["hits"])))
