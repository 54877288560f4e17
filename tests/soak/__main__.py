# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs twelve channels and a window for a long time. See tests/soak/README.md."""

import argparse
import csv
import functools
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time

from driver import Tally, poll, until
from failing_peers import FAULTS
from harness import Sandbox
from hostile_peers import in_parallel
from postgres_server import Server

from .hospital import Hospital
from .peers import PATIENCE
from .samples import Series, folder_bytes, per_message, plot, resources, take_median_ms
from .window import User

CYCLE = 100  # seconds
MEASURING = 10  # seconds of full load that give the capacity
# Unlike times, these do not depend on the speed of the machine.
SERVER_WORK = {
    "Rows read": "tup_returned + tup_fetched",
    "Rows written": "tup_inserted + tup_updated + tup_deleted",
    "Blocks used": "blks_hit + blks_read",
}


class Postgres:
    """A private server, which holds the workspace of `box`."""

    def __init__(self, box):
        self.server = Server(pathlib.Path(box.enter_context(tempfile.TemporaryDirectory())))
        self.server.start()
        box.callback(self.server.stop)
        self.url = f"postgresql://millrace@/postgres?host={self.server.home}"
        (box.data / "database").write_text(self.url + "\n")

        # This session is in another database, so that its own work is not counted.
        other = f"postgresql://millrace@/template1?host={self.server.home}"
        command = [self.server.bin / "psql", "-XAt", "-v", "ON_ERROR_STOP=1", other]
        self.session = box.enter_context(
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        )
        (oid,) = self.statistics(["datid"])
        self.folder = self.server.home / "data/base" / str(oid)

    def statistics(self, columns):
        query = f"SELECT {', '.join(columns)} FROM pg_stat_database WHERE datname = 'postgres';"
        print(query, file=self.session.stdin, flush=True)
        return [int(each) for each in self.session.stdout.readline().split("|")]

    def work(self):
        """Returns the totals of SERVER_WORK since the server has started."""
        return dict(zip(SERVER_WORK, self.statistics(SERVER_WORK.values())))


class Soak:
    def __init__(self, box):
        self.box, self.seconds, self.samples = box, 60 * box.options.minutes, []
        self.postgres = Postgres(box) if box.options.postgres else None
        self.folders = [box.data, self.postgres.folder] if self.postgres else [box.data]
        self.hospital = Hospital(box)
        for sender in self.hospital.senders:  # A search without results is not logged.
            sender.send()
        self.user = User(box)
        self.senders, self.receivers = self.hospital.senders, self.hospital.receivers.values()
        # Each third has the same whole number of cycles, so that the thirds do the same work.
        self.cycles = 3 * max(1, round(self.seconds / CYCLE / 3))
        self.completed_cycles, self.failed = 0, threading.Event()

    def acknowledged(self):
        return sum(len(each.acknowledged) for each in self.senders)

    def prune(self):
        self.box.run("prune", timeout=PATIENCE)

    def back_up(self):
        self.box.run("backup", self.box.folder / "backup", timeout=PATIENCE)
        shutil.rmtree(self.box.folder / "backup")

    def measure_capacity(self):
        """Returns how many messages per second are accepted and delivered without any pause."""

        def send(sender):
            for _ in range(round(count * sender.share / sender.batch)):
                sender.send()

        def has_delivered():
            return all(each.refused.issuperset(each.missing()) for each in self.receivers)

        count = 250
        while True:
            start, before = time.monotonic(), self.acknowledged()
            in_parallel(*(functools.partial(send, each) for each in self.senders))
            until(has_delivered, "the queues to drain", PATIENCE)
            elapsed = time.monotonic() - start
            # What stayed would enlarge the database, whose free space would then hide growth.
            self.prune()
            if elapsed >= MEASURING:
                return (self.acknowledged() - before) / elapsed
            count *= 2

    def wait_until(self, seconds):
        """Waits for a time of the run. Returns False if the run has ended or failed."""
        is_failed = self.failed.wait(
            max(0, self.start + min(seconds, self.seconds) - time.monotonic())
        )
        return not is_failed and max(seconds, time.monotonic() - self.start) < self.seconds

    def feed(self, sender, rate):
        """Keeps to a schedule, so that the sender catches up after a delay."""
        first = len(sender.sent_at)
        while self.wait_until((len(sender.sent_at) - first) / (rate * sender.share)):
            sender.send()

    def operate(self):
        hospital, period = self.hospital, self.seconds / self.cycles
        for cycle in range(self.cycles):
            for part, action in (
                (0.05, functools.partial(hospital.set_fault, FAULTS[cycle % 3])),
                (0.1, hospital.redeploy),
                (0.15, functools.partial(hospital.set_fault, None)),
                (0.4, hospital.repair),
                (0.5, hospital.redeploy),
                (0.6, self.back_up),
                (0.8, self.prune),
            ):
                if not self.wait_until((cycle + part) * period):
                    return
                action()
            self.completed_cycles += 1

    def browse(self):
        while self.wait_until(0):
            self.user.browse()

    def counters(self):
        return {"messages": self.acknowledged()} | (self.postgres.work() if self.postgres else {})

    def sample(self):
        take_median_ms([*self.senders, *self.receivers])
        counters = self.counters()
        with open(self.box.options.output / "samples.csv", "w", buffering=1) as file:
            while self.wait_until(len(self.samples) + 1):
                sample = {"seconds": time.monotonic() - self.start}
                engine = resources("Engine", self.box.engine.process)
                window = resources("Window", self.user.window.process)
                for pair in zip(engine.items(), window.items()):
                    sample.update(pair)
                sample.update(resources("AS4 partner", self.hospital.partner.box.engine.process))
                sample["Time to acknowledge, ms"] = take_median_ms(self.senders)
                sample["Time to deliver, ms"] = take_median_ms(self.receivers)
                sample["Workspace, MB"] = sum(map(folder_bytes, self.folders)) / (1 << 20)
                before, counters = counters, self.counters()
                sample.update({name: counters[name] - before[name] for name in counters})
                csv.writer(file).writerows([sample] * (not self.samples) + [sample.values()])
                self.samples.append(sample)

    def run(self, rate):
        """Returns the rate that was reached."""

        def guarded(task):
            try:
                task()
            except BaseException:
                self.failed.set()
                raise

        feeds = [functools.partial(self.feed, each, rate) for each in self.senders]
        tasks = [
            functools.partial(guarded, each)
            for each in (*feeds, self.operate, self.browse, self.sample)
        ]
        self.start, before = time.monotonic(), self.acknowledged()
        for number in signal.SIGINT, signal.SIGTERM:
            signal.signal(number, lambda *_: self.failed.set())
        in_parallel(*tasks)
        for number in signal.SIGINT, signal.SIGTERM:
            signal.signal(number, signal.default_int_handler)
        assert not self.failed.is_set(), "interrupted"
        return (self.acknowledged() - before) / self.seconds

    def drain(self):
        """Waits for the last deliveries. Stopping the engines then rules out any later ones."""

        def count_missing():
            return sum(len(each.missing()) for each in self.receivers)

        def is_done():
            self.hospital.repair()
            queues = [self.box.engine.statistics(name)["queued"] for name in self.hospital.channels]
            return not any(queues) and not count_missing()

        self.hospital.set_fault(None)  # A late run can end during an outage.

        # A backlog on an overloaded machine is not a loss, so wait for as long as it shrinks.
        while True:
            before = count_missing()
            if poll(is_done, PATIENCE, pause=2) or count_missing() == before:
                break
        for engine in self.box.engine, self.hospital.partner.box.engine:
            engine.stop()


def check(soak):
    """Runs the test, and yields a verdict and a description for each of its checks."""
    options = soak.box.options
    rate = options.rate or soak.measure_capacity() / 3
    print(f"{rate:.0f} messages per second for {options.minutes:g} minutes", flush=True)
    last_third = time.time() + soak.seconds * 2 / 3
    before = [len(each.acknowledged) for each in soak.senders]
    reached = soak.run(rate)
    actions = soak.user.count_actions(last_third)
    soak.drain()
    lowest = min(
        (len(each.acknowledged) - count) / (rate * each.share * soak.seconds)
        for each, count in zip(soak.senders, before)
    )
    yield lowest >= 0.9, f"{reached:.0f} messages per second, and {lowest:.0%} or more of each sender's rate"
    yield soak.completed_cycles == soak.cycles, f"{soak.completed_cycles} of {soak.cycles} cycles"
    yield min(actions.values()) >= soak.cycles / 3, f"the window, in the last third: {actions}"
    for name, receiver in soak.hospital.receivers.items():
        counts = f"{len(receiver.sender.acknowledged)} acknowledged, {len(receiver.arrived)} arrived, {len(receiver.refused)} refused once"
        harmed = [
            f"; {len(numbers)} {harm}: {numbers[:10]}"
            for harm, numbers in receiver.violations().items()
        ]
        yield bool(receiver.arrived) and not harmed, f"{name}: {counts}" + "".join(harmed)
    series = [
        (per_message if name in SERVER_WORK else Series)(name, soak.samples, soak.seconds)
        for name in soak.samples[0]
        if name not in ("seconds", "messages")
    ]
    title = f"{'PostgreSQL' if options.postgres else 'SQLite'}, {reached:,.0f} messages per second"
    (options.output / "soak.svg").write_text(plot(title, series))
    for each in series:
        yield each.holds(), str(each)


def main():
    parser = argparse.ArgumentParser(prog="python3 -m tests.soak", description=__doc__)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--minutes", type=float, default=60)
    parser.add_argument("--postgres", action="store_true", help="instead of SQLite")
    parser.add_argument(
        "--rate", type=float, help="messages per second; a third of the capacity by default"
    )
    parser.add_argument("--output", required=True, type=pathlib.Path, help="the folder for results")
    options, tally = parser.parse_args(), Tally()
    options.output.mkdir(parents=True, exist_ok=True)
    (options.output / "soak.svg").unlink(missing_ok=True)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with Sandbox(options) as box:
        try:
            for ok, description in check(Soak(box)):
                print("ok  " if ok else "FAIL", description, flush=True)
                tally.add(ok)
        finally:
            for log in [*box.folder.glob("*.log"), *box.data.glob("serve.log")]:
                shutil.copy(log, options.output)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
