"""Saturates real leaders in the configurations of configurations.tsv, and writes measured/PRODUCT.tsv.

Needs Linux, two idle cores and root. results/validation/throughput.md describes the method.
"""

import argparse
import contextlib
import csv
import itertools
import multiprocessing
import os
import pathlib
import random
import select
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time

from servers import LEADER_CORE, OTHER_CORE, PRODUCTS

FOLDER = pathlib.Path(__file__).parent
PERIOD_SECONDS = 0.002
unique_numbers = itertools.count(1)


def with_children(pids):
    pairs = map(str.split, subprocess.check_output(["ps", "-e", "-o", "pid=,ppid="], text=True).splitlines())
    return pids + [int(pid) for pid, parent in pairs if int(parent) in pids]


def cpu_seconds(pids):
    total = 0
    for pid in pids:
        with contextlib.suppress(OSError):  # A background worker may have exited.
            total += time.clock_gettime(~pid << 3 | 2)  # The clock that clock_getcpuclockid returns.
    return total


def occupy_core(free_share, seconds):
    """Leaves the leader a share of each period. Real-time priority makes the share independent of its threads."""
    os.sched_setaffinity(0, {LEADER_CORE})
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    end = time.monotonic() + seconds
    while (now := time.monotonic()) < end:
        if (remaining := free_share * PERIOD_SECONDS - now % PERIOD_SECONDS) > 0:
            time.sleep(remaining)


def fsync_microseconds():
    """Returns the median time to overwrite and sync one page on the servers' disk."""
    times = []
    with tempfile.TemporaryFile() as file:
        for _ in range(15):
            start = time.monotonic()
            os.pwrite(file.fileno(), os.urandom(4096), 0)
            os.fdatasync(file.fileno())
            times.append(time.monotonic() - start)
    return round(statistics.median(times) * 1e6)


class Load:
    """Closed-loop clients without think time."""

    def __init__(self, clients, row):
        self.reads, self.keys, self.level = int(row["read_percent"]) / 100, int(row["keys"]), row["level"]
        self.clients = {client.socket.fileno(): client for client in clients}
        self.poll = select.epoll()
        for client in clients:
            client.socket.setblocking(False)
            self.poll.register(client.socket, select.EPOLLIN)
            self.send(client)

    def send(self, client):
        key = int(random.random() * self.keys)
        if random.random() < self.reads:
            client.send(client.read(key, self.level))
        else:
            client.send(client.write(key, b"%0100d" % next(unique_numbers), self.level))

    def run(self, seconds):
        """Returns the number of operations that succeed in the given time. A failure ends the measurement."""
        done, end = 0, time.monotonic() + seconds
        while time.monotonic() < end:
            for descriptor, _ in self.poll.poll(0.01):
                client = self.clients[descriptor]
                if client.receive():
                    done += 1
                    self.send(client)
        return done

    def finish(self):
        self.poll.close()
        for client in self.clients.values():
            client.socket.settimeout(60)
            while not client.receive():
                pass


def wait_until_idle(pids):
    """Gives followers up to three seconds to catch up, so that they do not slow the next configuration."""
    for _ in range(100):
        before = cpu_seconds(pids)
        time.sleep(0.03)
        if cpu_seconds(pids) - before < 0.005:
            return


def measure(cluster, row, seconds, client_count):
    cluster.prepare(row["level"])
    fsync = fsync_microseconds()
    leader, followers = with_children(cluster.pids[:1]), with_children(cluster.pids[1:])
    occupier = multiprocessing.Process(target=occupy_core, args=(cluster.core_share, 2 * seconds + 1), daemon=True)
    occupier.start()

    def clocks():
        return [time.monotonic(), *map(cpu_seconds, ([occupier.pid], leader, followers, [os.getpid()]))]

    load = Load(cluster.clients[:client_count], row)
    load.run(seconds / 3)
    before = clocks()
    done = load.run(seconds)
    elapsed, occupied, leader_cpu, follower_cpu, client_cpu = (end - start for start, end in zip(before, clocks()))
    if not occupier.is_alive():
        sys.exit("could not limit the leader's core, which needs real-time scheduling")
    occupier.kill()
    occupier.join()
    load.finish()
    wait_until_idle(followers)
    return {
        "per_second": round(done / elapsed),
        "available_cores": round(1 - occupied / elapsed, 3),
        "leader_cores": round(leader_cpu / elapsed, 3),
        "follower_cores": round(follower_cpu / elapsed, 3),
        "client_cores": round(client_cpu / elapsed, 3),
        "fsync_us": fsync,
    }


def measure_product(product, options):
    with open(FOLDER / "configurations.tsv") as file:
        rows = [row for row in csv.DictReader(file, delimiter="\t") if row["product"] == product]
    rows = [row for row in rows if not options.only or row["name"] in options.only]
    samples, version = [], PRODUCTS[product].version()
    with contextlib.ExitStack() as cleanup:
        clusters = {size: PRODUCTS[product](int(size), cleanup) for size in sorted({row["nodes"] for row in rows})}
        os.sync()
        # Round 0 warms up the servers, and is not recorded.
        for number in range(options.rounds + 1):
            for row in random.Random(number).sample(rows, len(rows)):
                sample = measure(clusters[row["nodes"]], row, options.seconds, options.clients)
                if number > 0:
                    samples.append({"name": row["name"], "round": number, **sample, "version": version})
    options.out.mkdir(exist_ok=True)
    with open(options.out / f"{product}.tsv", "w") as file:
        writer = csv.DictWriter(file, samples[0], delimiter="\t", lineterminator="\n")
        writer.writeheader()
        writer.writerows(samples)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("products", nargs="*", default=list(PRODUCTS), help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--seconds", type=float, default=0.75, help="the duration of one sample")
    parser.add_argument("--out", type=pathlib.Path, default=FOLDER / "measured")
    parser.add_argument("--only", action="append", help="measure only this configuration; can be repeated")
    parser.add_argument("--clients", type=int, help="use at most this many clients")
    options = parser.parse_args()
    if (options.only or options.clients) and options.out == parser.get_default("out"):
        parser.error("--only and --clients are for diagnosis, and require --out")
    for product in options.products:
        if product not in PRODUCTS:
            parser.error(f"unknown product '{product}'; choose from {', '.join(PRODUCTS)}")
        if not shutil.which(PRODUCTS[product].program):
            parser.error(f"{product} is not installed; run '.ci/run install'")
    if os.geteuid() != 0:
        parser.error("run this as root, which real-time scheduling requires")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    os.sched_setaffinity(0, {OTHER_CORE})
    for product in options.products:
        print(f"measuring {product}", flush=True)
        measure_product(product, options)


if __name__ == "__main__":
    main()
