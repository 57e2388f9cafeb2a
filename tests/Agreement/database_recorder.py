"""Runs a database's schedule on real servers, while one client writes unique values."""

import random
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

from connections import Refused
from faults import run_faults
from lab import Lab
from schedules import Run, Schedule, all_nodes
from servers import PRODUCTS, Product
from startup import startup_seconds

WRITE_INTERVAL_SECONDS = 0.1
WRITE_TIMEOUT_SECONDS = 0.5
GAP_SECONDS_MIN = 0.45
STEP_DOWN_SECONDS_MAX = 40

T = TypeVar("T")


class Write(NamedTuple):
    """An acknowledged write."""

    at: float
    node: str
    value: int


def write_until(product: Product[Any], start: float, duration: int) -> list[Write]:
    """Sends unique values one at a time, and never repeats one. It stays with a node until a write fails."""
    writes = []
    node, connection, value = "n1", None, 0
    while time.monotonic() - start < duration:
        value += 1
        try:
            connection = connection or product.connect(node, WRITE_TIMEOUT_SECONDS)
            product.write(connection, value)
            writes.append(Write(time.monotonic() - start, node, value))
        except (OSError, Refused) as error:
            connection, node = None, product.next_node(node, error)
        time.sleep(WRITE_INTERVAL_SECONDS - (time.monotonic() - start) % WRITE_INTERVAL_SECONDS)
    return writes


def try_call(call: Callable[[str], T], node: str) -> T | None:
    try:
        return call(node)
    except (OSError, Refused):
        return None


def find_leaders(product: Product[Any], running: list[str]) -> list[str]:
    """Waits for a replaced leader to step down, as simlab does before it counts lost writes."""
    for _ in range(STEP_DOWN_SECONDS_MAX):
        leaders = [node for node in running if try_call(product.leads, node)]
        if len(leaders) < 2:
            break
        time.sleep(1)
    return leaders


def find_lost(product: Product[Any], nodes: list[str], writes: list[Write]) -> list[Write] | None:
    """Returns the writes that none of some nodes has, or None if there are nodes but none can be read."""
    stored = [values for node in nodes if (values := try_call(product.read, node)) is not None]
    if nodes and not stored:
        return None
    return [write for write in writes if all(write.value not in values for values in stored)]


def record(schedule: Schedule, logs: Path | None) -> Run:
    data, faults, duration = schedule["data"], schedule["faults"], schedule["duration"]
    lab = Lab(all_nodes(data, schedule["arbiters"]), logs)
    product = PRODUCTS[schedule["product"]](lab, data, schedule["arbiters"], schedule["settings"])
    product.start()
    time.sleep(random.uniform(0, 2))  # The faults must not depend on the phase of the servers' timers.

    start, unix_start = time.monotonic(), time.time()
    with ThreadPoolExecutor() as threads:
        client = threads.submit(write_until, product, start, duration)
        late = run_faults(lab, faults, start, duration)
        writes = client.result()

    dead = [fault.get("node") for fault in faults if "for" not in fault]
    running = [node for node in data if node not in dead]
    leaders = find_leaders(product, running)
    lost = find_lost(product, leaders or running, writes)
    times = [0] + [write.at for write in writes if write.at <= duration] + [duration]
    gaps = [(earlier, later) for earlier, later in zip(times, times[1:]) if later - earlier > GAP_SECONDS_MIN]
    server_by_second = {int(write.at): write.node.removeprefix("n") for write in writes}
    lossy_seconds = {int(write.at) for write in lost or []}
    return {
        "version": product.version(),
        "late": round(late, 2),
        "leaders": leaders,
        "startup": [startup_seconds(fault, lab.logs, product.ready_pattern, unix_start) for fault in faults],
        "lost": None if lost is None else len(lost),
        "gaps": [[round(earlier, 1), round(later, 1)] for earlier, later in gaps],
        "served": "".join(server_by_second.get(second, ".") for second in range(duration)),
        "losses": "".join("x" if second in lossy_seconds else "." for second in range(duration)),
    }
