#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Injects faults into an engine on PostgreSQL that is busy enough to use the store's journal.

    postgres_faults.py --millrace BIN [--faults 18] [--seed N]

A sender repeats each message until it is acknowledged. A channel with a source queue routes it to
three others, each of which queues it for a peer. Each peer must get every acknowledged message in
order, and the stored statistics must agree with the stored messages. The faults are:

    kill   The engine gets SIGKILL and is started again.
    cut    PostgreSQL ends the engine's connections.
    crash  PostgreSQL exits without a checkpoint and is started again.

The seed determines the pauses between the faults. Exits with 77 if PostgreSQL is not installed.
"""
import contextlib
import itertools
import pathlib
import random
import signal
import sys
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import output
from driver import Mllp, accepted, adt, reserve_port, until
from harness import Sandbox, check, expect, option_parser, run_checks
from hub_channels import write_channels
from postgres_server import Server, programs

# Taken in turn. A kill precedes each of the others, so that they find the journal in use.
FAULTS = "kill", "cut", "kill", "crash", "kill", "kill"
# A fault may repeat the messages that were being acknowledged, routed and sent.
REPEATS_PER_FAULT = 3


class PostgresSandbox(Sandbox):
    """Its workspace is on a private server."""

    def __init__(self, options):
        super().__init__(options)
        self.server = Server(self.folder)
        self.server.start()
        self.callback(self.server.stop)
        self.url = f"postgresql://millrace@/postgres?host={self.server.home}"
        (self.data / "database").write_text(self.url + "\n")

    def number(self, query):
        """Returns the integer that `query` selects."""
        return int(output(self.server.bin / "psql", "-XAtq", "-d", self.url, "-c", query)[0])


class Sender(threading.Thread):
    """Sends numbered messages until stop() is called, and repeats each until it is acknowledged."""

    def __init__(self, box, port):
        super().__init__(daemon=True)
        self.port, self.acknowledged, self.stopping = port, [], threading.Event()
        self.start()
        box.callback(self.stop)

    def run(self):
        while not self.stopping.wait(0.05):
            with contextlib.suppress(OSError), contextlib.closing(Mllp(self.port)) as connection:
                self.send_until_refused(connection)

    def send_until_refused(self, connection):
        # Without the pause, the source queue would grow faster than the channels can empty it.
        while not self.stopping.wait(0.006):
            control = b"%07d" % len(self.acknowledged)
            if not accepted(connection.send(adt(control)), control):
                return
            self.acknowledged.append(control)

    def stop(self):
        self.stopping.set()
        self.join()


def inject(box, fault):
    assert box.engine.process.poll() is None, "the engine has exited by itself"
    if fault == "kill":
        box.kill()
        box.serve()
    elif fault == "cut":
        assert box.number(
            "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
            " WHERE application_name = 'millrace'"
        ), "the engine has no connection to cut"
    else:
        box.server.process.send_signal(signal.SIGQUIT)
        box.server.process.wait()
        box.server.start()


def wait_for_progress(sender):
    before = len(sender.acknowledged)
    until(lambda: len(sender.acknowledged) > before, "an acknowledgment")


def wait_for_journal(box):
    query = "SELECT position FROM journal_position"
    before = box.number(query)
    until(lambda: box.number(query) > before, "a commit through the journal", 30)


def verify_delivery(box, receiver, acknowledged):
    ids = list(receiver.ids)
    expect(sorted(set(acknowledged) - set(ids)), [])
    expect([pair for pair in itertools.pairwise(ids) if pair[0] > pair[1]], [])
    repeats = len(ids) - len(set(ids))
    print(f"     {len(acknowledged)} acknowledged, {len(ids)} delivered, {repeats} repeated")
    assert repeats <= REPEATS_PER_FAULT * box.options.faults, f"{repeats} repeats"


def verify_statistics(box, local_id):
    """Compares a channel's stored counters with its rows."""
    for counter, rows in (
        ("received", f"d_m{local_id}"),
        ("sent", f"d_mm{local_id} WHERE status = 'S'"),
        ("error", f"d_mm{local_id} WHERE status = 'E'"),
    ):
        counted = box.number(f"SELECT {counter} FROM d_ms{local_id} WHERE metadata_id IS NULL")
        stored = box.number(f"SELECT count(*) FROM {rows}")
        assert counted == stored, f"{counter} is {counted}, but there are {stored} in {rows}"


def are_finished(box, local_ids):
    """Returns whether the channels have processed all of their messages and emptied their queues."""
    # One query, so that a message cannot escape it by moving to another channel.
    unfinished = " UNION ALL ".join(
        f"SELECT id FROM d_m{n} WHERE NOT processed UNION ALL SELECT id FROM d_mm{n} WHERE status = 'Q'"
        for n in local_ids
    )
    return box.number(f"SELECT count(*) FROM ({unfinished}) unfinished") == 0


@check
def faults_lose_and_reorder_nothing(box):
    chance, port = random.Random(box.options.seed), reserve_port()
    files, receivers = write_channels(box, port)
    box.serve(*files)
    sender = Sender(box, port)
    is_new_engine = True
    for fault in itertools.islice(itertools.cycle(FAULTS), box.options.faults):
        time.sleep(chance.uniform(1.5, 2.5))
        # After a failed commit, an engine bypasses the journal for a minute.
        if is_new_engine:
            wait_for_journal(box)
        print(f"     {fault} after {len(sender.acknowledged)} messages", flush=True)
        inject(box, fault)
        wait_for_progress(sender)
        is_new_engine = fault == "kill"
    sender.stop()

    local_ids = range(1, len(files) + 1)
    until(lambda: are_finished(box, local_ids), "the channels to finish")
    box.engine.stop()
    for receiver in receivers:
        verify_delivery(box, receiver, sender.acknowledged)
    for local_id in local_ids:
        verify_statistics(box, local_id)
    expect(box.number("SELECT count(*) FROM journal_rejected"), 0)
    box.run("check")


def main():
    options = option_parser(__doc__, faults=18, seed=random.randrange(2**32)).parse_args()
    if options.faults < 1:
        sys.exit("--faults must be at least 1")
    if not programs():
        print("no PostgreSQL server is installed")
        return 77
    print(f"seed {options.seed}")
    return run_checks(options, PostgresSandbox)


if __name__ == "__main__":
    sys.exit(main())
