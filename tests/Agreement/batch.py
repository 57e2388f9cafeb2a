#!/usr/bin/python3 -B
"""Records a blind batch for the current commit, and publishes its score. Needs root and an idle machine.

The recordings go to tests/data/agreement/COMMIT, their scores to blind.tsv beside it, and the totals to
results/validation/agreement.md. If the batch is interrupted or was recorded with --no-score, the same command
continues it.
"""

import argparse
import contextlib
import hashlib
import importlib.util
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event
from typing import Any

from catalogue import CATALOGUE, DATABASES
from node_scripts import NODE_FOLDER
from schedules import Recording

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DATA = ROOT / "tests/data/agreement"
BLIND = DATA / "blind.tsv"
PAGE = ROOT / "results/validation/agreement.md"
TESTS = ROOT / "tests/Simulation.Tests"

SETUP_SECONDS_MAX = 300  # The time for starting the servers and for the final reads.


class BatchError(Exception):
    """The batch cannot start or continue."""


class Recorder:
    """Adds real runs to recordings, until a deadline."""

    def __init__(self, folder: Path, minutes: float, jobs: int | None) -> None:
        self._folder = folder
        self._deadline = time.monotonic() + 60 * minutes
        self._jobs = jobs
        self._is_stopping = Event()

    def add_runs(self, schedules: list[Recording]) -> None:
        """Adds one run to each schedule. Products share the machine only if they allow as many runs at once."""
        by_jobs: dict[int, list[Recording]] = {}
        for schedule in schedules:
            by_jobs.setdefault(self._jobs or CATALOGUE[schedule["product"]].jobs, []).append(schedule)
        missing = sum(self._add_in_parallel(group, jobs).count(False) for jobs, group in by_jobs.items())
        if missing:
            raise BatchError(f"{missing} runs failed or ran out of time: run the command again to continue")

    def _add_in_parallel(self, schedules: list[Recording], jobs: int) -> list[bool]:
        with ThreadPoolExecutor(jobs) as threads:
            try:
                return list(threads.map(self._add_run, schedules))
            except BaseException:
                self._is_stopping.set()
                raise

    def _add_run(self, schedule: Recording) -> bool:
        # A run that gave no outcome says nothing about the model, so trying it again chooses nothing.
        run = self._try_run(schedule) or self._try_run(schedule)
        if run is None:
            return False
        schedule["real"].append(run)
        path_of(self._folder, schedule).write_text(json.dumps(schedule, separators=(",", ":")) + "\n")
        print(f"{name_of(schedule)}: recorded run {len(schedule['real'])}, at most {run['late']} s late", flush=True)
        return True

    def _try_run(self, schedule: Recording) -> dict[str, Any] | None:
        end = min(self._deadline, time.monotonic() + schedule["duration"] + SETUP_SECONDS_MAX)
        if self._is_stopping.is_set() or time.monotonic() + schedule["duration"] > end:
            return None
        with tempfile.NamedTemporaryFile("w", suffix=".json") as plan, tempfile.TemporaryFile() as output:
            json.dump(schedule, plan)
            plan.flush()
            command = [sys.executable, "-B", str(HERE / "record.py"), plan.name]
            with subprocess.Popen(command, stdout=output, start_new_session=True) as process:
                while process.poll() is None and time.monotonic() < end and not self._is_stopping.wait(0.5):
                    pass
                process.kill()
            if process.returncode != 0:
                print(f"{name_of(schedule)}: the run failed or was stopped", file=sys.stderr)
                return None
            output.seek(0)
            run: dict[str, Any] = json.load(output)
        return run


def name_of(schedule: Recording) -> str:
    return f"{schedule['product']}-{schedule['seed']}"


def path_of(folder: Path, schedule: Recording) -> Path:
    return folder / f"{name_of(schedule)}.json"


def draw_batch(folder: Path, products: list[str], count: int) -> list[Recording]:
    """Returns the schedules that follow from the batch's name, with the runs that they already have."""
    schedules = []
    for index in range(count):
        for product in products:
            digest = hashlib.sha256(f"{folder.name} {product}".encode()).hexdigest()
            schedule = CATALOGUE[product].draw(int(digest, 16) % 1_000_000 + index)
            path = path_of(folder, schedule)
            schedules.append(json.loads(path.read_text()) if path.exists() else schedule)
    return schedules


def read_scores(batch: str) -> dict[str, bool]:
    """Returns whether each scored recording of a batch agrees."""
    rows = [line.split("\t") for line in BLIND.read_text().splitlines() if line.startswith(f"{batch}/")]
    return {row[0].removeprefix(f"{batch}/"): row[1] == "yes" for row in rows}


def score(batch: str) -> dict[str, bool]:
    """Lets the replay of the landing check append the batch to blind.tsv and rewrite the page."""
    command = [str(TESTS / "bin/Debug/net11.0/Simulation.Tests"), "--filter-method", "*.The_pages_have_the_latest_*"]
    done = subprocess.run(command, env=os.environ | {"GOLDEN": "update"}, capture_output=True, text=True, timeout=900)
    if done.returncode != 0:
        raise BatchError(f"the replay failed:\n{done.stdout}{done.stderr}")
    return read_scores(batch)


@contextlib.contextmanager
def unpublished() -> Iterator[None]:
    """Restores the scores and the page afterwards."""
    before = {path: path.read_bytes() for path in (BLIND, PAGE)}
    try:
        yield
    finally:
        for path, content in before.items():
            path.write_bytes(content)


def record_batch(recorder: Recorder, schedules: list[Recording]) -> None:
    """Records every schedule twice, because real runs differ from each other."""
    for runs in range(2):
        recorder.add_runs([one for one in schedules if len(one["real"]) == runs])


def score_batch(batch: str, schedules: list[Recording]) -> None:
    agrees = score(batch)
    disagreeing = [name_of(one) for one in schedules if not agrees[name_of(one)]]
    print(f"{len(schedules) - len(disagreeing)} of {len(schedules)} schedules agree.")
    for name in disagreeing:
        print(f"{batch}/{name} disagrees. Add it to known.tsv with its cause.")


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=ROOT, text=True).strip()


def check_machine(products: list[str]) -> None:
    programs = {"ip", "nft", "nsenter", "setpriv", "unshare"}.union(*(CATALOGUE[one].programs for one in products))
    missing = sorted(program for program in programs if shutil.which(program) is None)
    if "mongod" in programs and importlib.util.find_spec("bson") is None:
        missing.append("python3-bson")
    if "node" in programs and not (NODE_FOLDER / "node_modules").exists():
        missing.append(f"{NODE_FOLDER.relative_to(ROOT)}/node_modules")
    if missing:
        raise BatchError(f"{', '.join(missing)} not found: run '.ci/run full install', and see tests/README.md")
    if os.geteuid() != 0:
        raise BatchError("network namespaces need root")


def check_blind(batch: str, products: list[str]) -> None:
    scored = {name.rpartition("-")[0] for name in read_scores(batch)}.intersection(products)
    if scored:
        raise BatchError(f"{batch} has scores for {', '.join(sorted(scored))}, and a batch is blind only once")


def check_models(commit: str) -> None:
    if git("status", "--porcelain", "src") or git("diff", "--name-only", commit, "--", "src"):
        raise BatchError(f"a batch is named after the commit whose models it tests, but src differs from {commit}")


def parse_options() -> argparse.Namespace:
    jobs = ", ".join(f"{entry.jobs} for {product}" for product, entry in CATALOGUE.items())
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=20, help="schedules for each product (default: 20)")
    parser.add_argument("--products", nargs="+", choices=CATALOGUE, default=DATABASES, help="default: the databases")
    parser.add_argument("--jobs", type=int, help=f"real runs at once (default: {jobs})")
    parser.add_argument("--minutes", type=float, default=75, help="time limit of the real runs (default: 75)")
    parser.add_argument("--commit", default="HEAD", help="the commit that names the batch (default: HEAD)")
    parser.add_argument("--trial", action="store_true", help="use other seeds, and keep neither files nor scores")
    parser.add_argument("--no-build", action="store_true", help="use the existing Debug build of the tests")
    parser.add_argument("--no-score", action="store_true", help="only record, which needs no build")
    options = parser.parse_args()
    if options.count < 1 or options.minutes <= 0 or (options.jobs is not None and options.jobs < 1):
        parser.error("--count, --jobs and --minutes must be positive")
    return options


def main() -> None:
    options = parse_options()
    products = list(dict.fromkeys(options.products))
    check_machine(products)
    commit = git("rev-parse", "--verify", f"{options.commit}^{{commit}}")[:8]
    folder = DATA / (f"trial-{commit}" if options.trial else commit)
    check_blind(folder.name, products)
    if not options.no_score and not options.trial:
        check_models(commit)
    if not options.no_score and not options.no_build:
        subprocess.run(["dotnet", "build", TESTS, "--nologo", "-v", "quiet", "--disable-build-servers"], check=True)

    with contextlib.ExitStack() as cleanup:
        if options.trial:
            cleanup.enter_context(unpublished())
            cleanup.callback(shutil.rmtree, folder, ignore_errors=True)
        folder.mkdir(exist_ok=True)
        schedules = draw_batch(folder, products, options.count)
        record_batch(Recorder(folder, options.minutes, options.jobs), schedules)
        if not options.no_score:
            score_batch(folder.name, schedules)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        main()
    except (BatchError, subprocess.SubprocessError) as error:
        sys.exit(f"error: {error}")
    except KeyboardInterrupt:
        sys.exit("interrupted")
