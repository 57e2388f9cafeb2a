"""Runs a cached service's schedule on real servers. They share the loopback interface of the lab's client."""

import json
import re
import shutil
import statistics
import subprocess
from pathlib import Path
from typing import TypedDict

from lab import CLIENT, Lab
from node_scripts import read_line, start_script
from service_answers import Answers, Request, answers_of, percent_served
from service_generator import ServiceSchedule

# Debian keeps PostgreSQL's server programs off the PATH. The last folder has the newest version.
POSTGRES = max(Path("/usr/lib/postgresql").glob("*/bin"), default=Path("/usr/lib/postgresql/15/bin"))
AS_POSTGRES = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]

VERSION_COMMANDS = {
    "HAProxy": ["haproxy", "-v"],
    "Node.js": ["node", "--version"],
    "Redis": ["redis-server", "--version"],
    "PostgreSQL": [str(POSTGRES / "postgres"), "--version"],
}
PROGRAMS = [command[0] for command in VERSION_COMMANDS.values()]


class Outcome(TypedDict):
    """What node/service/run.js prints."""

    requests: list[Request]
    lookups: int
    hits: int
    entries: list[int]
    evictions: int
    attempts: dict[str, int]
    proxy: list[str]
    late_ms: dict[str, list[float]]


class Delays(TypedDict):
    mean: float
    p99: float
    max: float


class ServiceRun(TypedDict):
    version: str
    late: float  # The longest delay of an arrival or a fault, in seconds.
    late_ms: dict[str, Delays]  # The delays of the client, the faults and the replicas, which include their pauses.
    answers: Answers
    entries: int  # The median size of the cache between the warm-up and the first fault.
    evictions: int  # The evictions before the first fault.
    p50_ms: int
    served: list[int]  # For each second, the percentage of its requests that succeeded.
    attempts: dict[str, int]  # The number of attempts with each outcome.
    proxy: list[str]  # HAProxy's log.


def start_postgres(lab: Lab) -> None:
    folder = lab.folder("postgres")
    shutil.chown(folder, "postgres")
    initdb = [str(POSTGRES / "initdb"), "--no-sync", "--no-locale", "--auth=trust", "--wal-segsize=1", "data"]
    subprocess.run(AS_POSTGRES + initdb, cwd=folder, stdout=subprocess.DEVNULL, check=True)
    settings = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off", "shared_buffers=8MB"]
    server = [str(POSTGRES / "postgres"), "-D", "data", "--autovacuum=off"] + [f"--{one}" for one in settings]
    with open(lab.logs / "postgres.log", "a") as log:
        subprocess.Popen(AS_POSTGRES + server, cwd=folder, stdout=log, stderr=log)


def version_of(command: list[str]) -> str:
    return str(re.findall(r"\d+(?:\.\d+)+", subprocess.check_output(command, text=True))[0])


def delays_of(samples_ms: list[float]) -> Delays:
    ordered = sorted(round(sample, 1) for sample in samples_ms)
    return {"mean": round(statistics.fmean(ordered), 1), "p99": ordered[len(ordered) * 99 // 100], "max": ordered[-1]}


def record(schedule: ServiceSchedule, logs: Path | None) -> ServiceRun:
    lab = Lab([], logs)
    start_postgres(lab)
    output = start_script("service/run.js", {"schedule": schedule, "logs": str(lab.logs)}, lab.folder(CLIENT))
    outcome: Outcome = json.loads(read_line(output))

    requests = outcome["requests"]
    late_ms = {timer: delays_of(samples) for timer, samples in outcome["late_ms"].items()}
    latencies = [one["ended"] - one["sent"] for one in requests if one["ok"] and one["sent"] >= schedule["warmup"]]
    return {
        "version": ", ".join(f"{name} {version_of(command)}" for name, command in VERSION_COMMANDS.items()),
        "late": round(max(late_ms["client"]["max"], late_ms["faults"]["max"]) / 1000, 3),
        "late_ms": late_ms,
        "answers": answers_of(schedule, requests, 100 * outcome["hits"] / max(1, outcome["lookups"])),
        "entries": statistics.median_high(outcome["entries"]),
        "evictions": outcome["evictions"],
        "p50_ms": round(1000 * statistics.median_high(latencies or [0])),
        "served": [round(percent_served(requests, second, second + 1)) for second in range(schedule["duration"])],
        "attempts": outcome["attempts"],
        "proxy": outcome["proxy"],
    }
