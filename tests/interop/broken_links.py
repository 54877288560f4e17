#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: apache2-bin default-jre-headless libh2-java mariadb-client-core mariadb-server-core
# packages: odbc-postgresql openssh-client openssl postgresql samba
# python: asyncssh bcrypt pyftpdlib pyopenssl python-qpid-proton
"""Resets, closes or freezes the connection of each client connector after each block.

The attempt must end, Halt must return, the next attempt must succeed, and nothing may be SENT that
the peer lacks. The fault "halt" freezes a connector that has a long timeout, and halts it.

--points N tries only N cases of each connector. Otherwise the time is checked too, which needs an
idle machine: an attempt may take two seconds more than the timeout, and only one may fail.
"""

import itertools
import multiprocessing
import os
import pathlib
import queue
import sys
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import ftp
import linked_peers as peers
import new_connector_peers as simple
import sftp
import smb
import webdav
from database_servers import empty_cluster
from driver import Tally, poll
from faulty_link import FaultyLink
from harness import Sandbox, option_parser
from session import Session

FAULTS = "freeze", "halt", "reset", "close"
TIMEOUT, LONG_TIMEOUT, MARGIN = 2, 3600, 2  # seconds
PEERS = {
    "ftp": lambda box: peers.Files(box, ftp.Ftp),
    "ftps": lambda box: peers.Files(box, ftp.Ftps),
    "sftp": lambda box: peers.Files(box, sftp.AsyncSsh),
    "smb": lambda box: peers.Files(box, smb.Samba),
    "webdav": lambda box: peers.Files(box, webdav.Apache),
    "postgresql": peers.PostgresTables,
    "mariadb": peers.MariaDbTables,
    "odbc": peers.OdbcTables,
    "jdbc": peers.JdbcTables,
    "jms": peers.Queues,
    "kafka": peers.Topics,
}
RECEIVERS = {
    "tcp": lambda box: peers.Sockets(box, simple.MllpReceiver),
    "http": lambda box: peers.Sockets(box, simple.HttpReceiver),
    "soap": lambda box: peers.Sockets(box, simple.SoapReceiver),
    "smtp": lambda box: peers.Sockets(box, peers.Mail),
    "dicom": lambda box: peers.Sockets(box, simple.DicomReceiver),
}
NUMBERS = itertools.count(1000)


class Stuck(AssertionError):
    """The channel is of no further use."""


class Lane:
    """A link, and two channels behind it that differ in their timeout. It runs one case at a time."""

    def __init__(self, box, peer, name):
        self.box, self.peer, self.name = box, peer, name
        self.link = FaultyLink(box, peer.port)
        self.session = box.enter_context(Session(box.data))
        self.is_timed, self.patience = not box.options.points, box.options.patience
        self.usual_seconds, self.channel = 0, name
        self.files = [
            box.channel(channel, settings={"initialState": "STOPPED"}, **self.connector(seconds))
            for channel, seconds in ((name, TIMEOUT), (name + "long", LONG_TIMEOUT))
        ]

    def halt(self):
        try:
            self.session.call("deployment.apply", "Halt", self.channel, [])
        except RuntimeError as error:
            raise Stuck(f"Halt failed: {error}") from error
        if self.session.channel(self.channel)["state"].upper() != "STOPPED":
            raise Stuck("Halt has not stopped the channel")

    def start(self):
        self.session.call("deployment.apply", "Start", self.channel, [])

    def measure(self):
        """Returns the number of blocks in a conversation without a fault."""
        self.channel = self.name + "long"
        for _ in range(2):  # The first one loads libraries.
            began = time.monotonic()
            self.link.arm(None, 0)
            work = self.begin()
            assert poll(work, pause=0.02), "it fails without a fault"
            blocks, self.usual_seconds = self.link.blocks, time.monotonic() - began
            self.halt()
        return blocks

    def run(self, fault, block):
        self.channel = self.name + ("long" if fault == "halt" else "")
        self.link.arm("freeze" if fault == "halt" else fault, block)
        try:
            is_over = self.begin()
            poll(lambda: self.link.struck_at or is_over(), self.patience, 0.05)
            if fault == "halt":
                poll(is_over, 0.3)  # Lets it begin to wait.
                self.halt()
                self.link.arm(None, 0)
                self.start()
            self.finish(is_over, self.is_timed and self.peer.has_timeout and fault != "halt")
        finally:
            self.halt()

    def check_time(self, began):
        taken = time.monotonic() - max(began, self.link.struck_at or began) - self.usual_seconds
        assert taken <= TIMEOUT + MARGIN, f"late: {taken:.1f} s"


class Writer(Lane):
    def connector(self, seconds):
        return {"destination": self.peer.writer(self.name, self.link.port, seconds)}

    def send(self):
        """Starts an attempt. Returns a future of the message's number, if it is SENT."""

        def attempt(channel, number):
            with Session(self.box.data) as session:
                before = session.statistics(channel)["sent"]
                session.send(channel, self.peer.content(number))
                return session.statistics(channel)["sent"] > before and number

        pool = ThreadPoolExecutor(1)
        self.began, self.attempt = time.monotonic(), pool.submit(
            attempt, self.channel, next(NUMBERS)
        )
        pool.shutdown(wait=False)

    def begin(self):
        self.start()
        self.send()
        return lambda: self.attempt.done()

    def finish(self, is_over, is_timed):
        sent, failures, deadline = [], 0, time.monotonic() + self.patience
        while True:
            assert poll(is_over, self.patience, 0.05), "the attempt does not end"
            if is_timed:
                self.check_time(self.began)
            if number := not self.attempt.exception() and self.attempt.result():
                sent.append(number)
            failures += not number
            if number and len(sent) + failures > 1:
                break
            assert time.monotonic() < deadline, "no later attempt succeeds"
            self.send()
        assert set(sent) <= set(self.peer.arrived(self.name)), "SENT, but the peer lacks it"
        assert failures <= 1 or not is_timed, f"{failures} attempts failed"


class Reader(Lane):
    def connector(self, seconds):
        self.record = self.box.folder / f"{self.name}.txt"
        self.record.touch()
        step = f"FileUtil.write('{self.record}', true, connectorMessage.getRawData());"
        return {"source": self.peer.reader(self.name, self.link.port, seconds), "step": step}

    def offer(self):
        """Returns a function that tells whether the channel has taken the new message."""
        number, self.began = next(NUMBERS), time.monotonic()
        self.peer.offer(self.name, number)
        return lambda: f"M{number}M" in self.record.read_text() and self.peer.is_drained(self.name)

    def begin(self):
        is_over = self.offer()
        self.start()
        return is_over

    def finish(self, is_over, is_timed):
        for is_first in True, False:
            assert poll(is_over, self.patience), "no later attempt succeeds"
            if is_timed:
                self.check_time(self.began)
            if is_first:
                is_over = self.offer()


def chosen_cases(blocks, points):
    """Few points are spread over the second half, which follows the login."""
    if not points:
        return list(itertools.product(FAULTS, range(1, blocks + 1)))
    return [(FAULTS[n % 4], blocks - 1 - n * blocks // (2 * points)) for n in range(points)]


def run_connector(options, make_peer, kind):
    """Returns the number of cases, and a line for each that has failed."""
    with Sandbox(options) as box:
        peer = make_peer(box)
        lanes = [kind(box, peer, f"lane{n}") for n in range(min(peer.lanes, options.points or 99))]
        box.serve(*(file for lane in lanes for file in lane.files), options=peer.options)
        box.callback(box.kill)
        cases, waiting, failures = (
            chosen_cases(lanes[0].measure(), options.points),
            queue.Queue(),
            [],
        )
        for case in cases:
            waiting.put(case)

        def work(lane):
            lane.usual_seconds = lanes[0].usual_seconds
            while True:
                try:
                    case = waiting.get_nowait()
                    lane.run(*case)
                except queue.Empty:
                    return
                except Stuck as error:
                    failures.append(f"{case}: {error}")
                    lane.link.arm(None, 0)
                    if not poll(lambda: is_stopped(lane), options.patience):
                        return
                except (AssertionError, RuntimeError) as error:
                    failures.append(f"{case}: {error}")

        def is_stopped(lane):
            return lane.session.channel(lane.channel)["state"].upper() == "STOPPED"

        with ThreadPoolExecutor(len(lanes)) as pool:
            list(pool.map(work, lanes))
        return len(cases), failures + [f"{case}: not run" for case in waiting.queue]


def report(options, name, kind):
    """Tests one connector, and returns whether it has passed. Peers may change the environment."""
    try:
        count, failures = run_connector(options, (PEERS | RECEIVERS)[name], kind)
    except (AssertionError, RuntimeError) as error:
        count, failures = 1, [repr(error)]
    verdict = f"{name} {kind.__name__.lower()}: {count - len(failures)} of {count}"
    print("FAIL" if failures else "ok  ", "\n       ".join([verdict, *failures]), flush=True)
    return not failures


def main():
    parser = option_parser(__doc__, points=0, patience=90, jobs=4)
    parser.add_argument("--without", nargs="+", default=[], help="leave out these peers")
    options = parser.parse_args()
    connectors = [
        (options, name, kind)
        for kind, names in ((Reader, PEERS), (Writer, PEERS | RECEIVERS))
        for name in names
        if options.only in f"{name} {kind.__name__.lower()}" and name not in options.without
    ]
    empty_cluster()  # All processes copy this one.
    tally = Tally()
    with multiprocessing.get_context("fork").Pool(options.jobs, maxtasksperchild=1) as pool:
        for has_passed in pool.starmap(report, connectors, chunksize=1):
            tally.add(has_passed)
    return tally.close()


if __name__ == "__main__":
    if os.getuid() == 0:
        os.umask(0)  # Apache then runs as another user, who must be able to write.
    sys.exit(main())
