"""Runs a queue's schedule on a RabbitMQ cluster, with one publisher and one consumer."""

import json
import re
import time
from pathlib import Path
from typing import TypedDict

from faults import run_faults
from lab import CLIENT, Lab
from node_scripts import read_line, start_script
from queue_answers import Answers, Events, answers_of
from queue_generator import BROKERS, QueueSchedule
from schedules import Fault
from servers import wait_until
from startup import ready_times, startup_seconds

PROGRAMS = ["rabbitmq-server", "erl", "node"]
READY_PATTERN = "started TCP listener"
CLUSTER_SETTLE_SECONDS = 2
CLIENT_LOG_LINES_MAX = 30


class Outcome(TypedDict):
    """What node/queue/run.js prints."""

    confirms: Events
    processed: Events
    remaining: list[int] | None
    late: float
    log: list[str]


class QueueRun(TypedDict):
    version: str
    late: float  # The longest delay of a message or a fault, in seconds.
    answers: Answers
    startup: list[float]  # For each fault, how long its restarted broker took to start.
    drained: bool  # Whether the queue could be read at the end. If not, its messages count as lost.
    confirms: str  # For each second, "#" if a message was confirmed.
    processed: str  # For each second, "#" if a message was processed.
    clients: list[str]  # When the clients changed their brokers.


def start_broker(lab: Lab, node: str) -> None:
    folder = lab.folder(node)
    Path(lab.write_file(node, ".erlang.cookie", "lab")).chmod(0o400)
    settings = {
        "loopback_users": "none",
        "log.console": "true",
        "log.console.use_colors": "off",
        "log.file": "false",
        "cluster_formation.peer_discovery_backend": "classic_config",
    }
    for number, peer in enumerate(BROKERS, start=1):
        settings[f"cluster_formation.classic_config.nodes.{number}"] = f"rabbit@{lab.address[peer]}"
    configuration = "".join(f"{key} = {value}\n" for key, value in settings.items())
    environment = {
        "HOME": folder,
        "RABBITMQ_MNESIA_BASE": folder,
        "RABBITMQ_LOG_BASE": folder,
        "RABBITMQ_CONFIG_FILE": lab.write_file(node, "rabbitmq.conf", configuration),
        "RABBITMQ_ENABLED_PLUGINS_FILE": folder / "plugins",
        "RABBITMQ_NODENAME": f"rabbit@{lab.address[node]}",
        "RABBITMQ_USE_LONGNAME": "true",
        "RUNNING_UNDER_SYSTEMD": "true",  # The start script then becomes the broker, instead of its parent.
        "ERL_FLAGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none",  # One scheduler, which never spins.
    }
    # The kernel shares the CPU between sessions, so a starting broker does not delay the others.
    variables = [f"{name}={value}" for name, value in environment.items()]
    lab.add_server(node, ["setsid", "env", *variables, "rabbitmq-server"])


def start_cluster(lab: Lab) -> None:
    for node in BROKERS:
        start_broker(lab, node)
    wait_until("the brokers", lambda: all(ready_times(lab.logs / f"{node}-0.log", READY_PATTERN) for node in BROKERS))
    time.sleep(CLUSTER_SETTLE_SECONDS)


def restart_seconds(fault: Fault, lab: Lab, unix_start: float, duration: int) -> float:
    """Returns the start-up time of a killed broker, which is the rest of the run if it never became ready."""
    if fault["kind"] != "kill":
        return 0
    remaining_seconds = round(duration - fault["at"] - fault["for"], 1)
    return startup_seconds(fault, lab.logs, READY_PATTERN, unix_start) or remaining_seconds


def timeline_of(events: Events, seconds: int) -> str:
    active = {int(second) for second, _ in events}
    return "".join("#" if second in active else "." for second in range(seconds))


def record(schedule: QueueSchedule, logs: Path | None) -> QueueRun:
    faults, duration = schedule["faults"], schedule["duration"]
    lab = Lab(BROKERS, logs)
    start_cluster(lab)
    hosts = [lab.address[node] for node in BROKERS]
    output = start_script("queue/run.js", {"schedule": schedule, "hosts": hosts}, lab.folder(CLIENT))
    read_line(output)  # The load starts.
    start, unix_start = time.monotonic(), time.time()
    faults_late = run_faults(lab, faults, start, duration)
    outcome: Outcome = json.loads(read_line(output))

    confirms, processed = outcome["confirms"], outcome["processed"]
    kept = {message for _, message in processed}.union(outcome["remaining"] or [])
    lost = sum(message not in kept for _, message in confirms)
    return {
        "version": re.findall(r"Starting RabbitMQ (\S+)", (lab.logs / "n1-0.log").read_text(errors="replace"))[0],
        "late": round(max(faults_late, outcome["late"]), 3),
        "answers": answers_of(schedule, confirms, processed, lost),
        "startup": [restart_seconds(fault, lab, unix_start, duration) for fault in faults],
        "drained": outcome["remaining"] is not None,
        "confirms": timeline_of(confirms, schedule["load_seconds"]),
        "processed": timeline_of(processed, schedule["load_seconds"]),
        "clients": outcome["log"][:CLIENT_LOG_LINES_MAX],
    }
