#!/usr/bin/python3 -B
"""Runs one schedule on real servers, and prints the outcome as JSON. Needs root.

The whole run is inside new network, process and mount namespaces. So it cannot reach the host's network, and no
server or file outlives it.
"""

import argparse
import json
import os
import sys
from pathlib import Path
from typing import NoReturn

from catalogue import CATALOGUE


def restart_in_namespaces() -> NoReturn:
    """Replaces this process. If the result or its parent is killed, so is every process in the namespaces."""
    tied_to_parent = ["setpriv", "--pdeathsig", "KILL"]
    unshare = ["unshare", "--net", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"]
    init = ["bash", "-c", '"$@"; exit', "init"]  # As process 1, the shell reaps the children of killed servers.
    recorder = [sys.executable, "-B", __file__, "--inside"] + sys.argv[1:]
    os.execvpe("setpriv", tied_to_parent + unshare + init + recorder, os.environ | {"TZ": "UTC"})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("schedule", type=Path, help="the output of generate.py, or a recording")
    parser.add_argument("--logs", type=Path, help="an empty folder in which to keep the servers' logs")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        restart_in_namespaces()
    schedule = json.loads(options.schedule.read_text())
    logs = options.logs and options.logs.resolve()
    print(json.dumps(CATALOGUE[schedule["product"]].record(schedule, logs)))


if __name__ == "__main__":
    main()
