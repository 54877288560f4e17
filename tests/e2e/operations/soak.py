#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs an engine for --minutes. Choose one of the two checks with --only.

These check faults and attacks. For the long run of a whole site, see tests/soak/README.md.

failing_peers runs MLLP, HTTP, database, broker and AS4 channels, with attached windows.
Every message must arrive unchanged and in order, and twice only if a peer failed after receiving it.
The memory, descriptors and threads of the engine and of the first window must stay flat, and that
window must keep its connection. The other --windows are killed and started again now and then.
Threads and connections are created on first use, so a run of only a few --minutes may not be flat.

hostile_peers loads a channel with a third of its peak rate, while it is pruned and redeployed and
others are attacked as in bystander.py. Nothing acknowledged may be lost, repeated or reordered, and
memory and the size of the database must level off.
"""

import collections
import concurrent.futures
import contextlib
import csv
import http.client
import itertools
import os
import pathlib
import signal
import socket
import sqlite3
import statistics
import struct
import sys
import tempfile
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from as4_partner import FRAGMENT, SPLIT, Partner
from database_checks import MARK_EACH, UNREAD, Sqlite
from driver import Mllp, Window, accepted, adt, reserve_port, usage
from failing_peers import FAULTS, FailingPeer, MllpPeer
from harness import QUEUED, check, expect, main, until
from hostile_peers import Bystander, Victims, in_parallel

TIMEOUT = 10  # Seconds that the engine waits for a peer's answer.
PATIENCE = 300  # Seconds that the test waits for the engine, on a machine that may be busy.
RETRYING = QUEUED | {"retryIntervalMillis": 1000}
# By how much the median of the last quarter may exceed that of the second. A sample can include
# a few connections and pool threads that come and go.
MAX_GROWTH = {"rss_kib": 5 << 10, "descriptors": 3, "threads": 3}


def text(number):
    return adt(b"%d" % number)


class HttpPeer(FailingPeer):
    server_error = (
        b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
    )

    def read(self, stream):
        if not stream.readline():
            return None
        headers = http.client.parse_headers(stream)
        length = int(headers["Content-Length"])
        body = stream.read(length)
        return (headers, body) if len(body) == length else None

    def answer(self, request):
        self.arrived.append(request[1])
        return b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"

    def sender(self):
        return (
            "HTTP Sender",
            "HttpDispatcher",
            RETRYING
            | {
                "host": f"http://127.0.0.1:{self.port}/",
                "content": "${message.encodedData}",
                "socketTimeout": TIMEOUT * 1000,
            },
        )


def post(port, body, headers=(), path="/"):
    """Returns the response and its body."""
    with contextlib.closing(
        http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    ) as connection:
        connection.request("POST", path, body, dict(headers))
        response = connection.getresponse()
        return response, response.read()


class As4Proxy(HttpPeer):
    def __init__(self, box, partner):
        super().__init__(box)
        self.partner = partner

    def answer(self, request):
        response, body = post(self.partner.port, request[1], request[0], "/as4")
        head = f"HTTP/1.1 {response.status} {response.reason}\r\nContent-Length: {len(body)}\r\n"
        return (
            f"{head}Content-Type: {response.getheader('Content-Type', 'text/plain')}\r\n\r\n".encode()
            + body
        )


class Route:
    """One way through the engine. A subclass sets `channels`, and has submit(), which takes a message's number."""

    interval = 2  # Seconds between messages.
    submitted = 0

    def set_fault(self, fault):
        self.peer.set_fault(fault)

    def failures(self):
        return dict(self.peer.failures)

    def arrived(self):
        return self.peer.arrived

    def count(self):
        return len(set(self.arrived()))

    def allowed_repeats(self, content):
        return self.peer.unanswered[content]

    def verify(self):
        runs = [(content, len(list(run))) for content, run in itertools.groupby(self.arrived())]
        for number, (content, times) in enumerate(runs, 1):
            expect(content, text(number))
            assert times - 1 <= self.allowed_repeats(
                content
            ), f"message {number} arrived {times} times"
        expect(len(runs), self.submitted)


class MllpRoute(Route):
    def __init__(self, box):
        self.peer, self.port, self.client = MllpPeer(box), reserve_port(), None
        sender = RETRYING | {
            "remotePort": self.peer.port,
            "keepConnectionOpen": True,
            "responseTimeout": TIMEOUT * 1000,
        }
        source = (
            "TCP Listener",
            "TcpReceiver",
            {"host": "127.0.0.1", "port": self.port, "responseVariable": "ack"},
        )
        step = r"responseMap.put('ack', 'MSH|^~\\&\rMSA|AA|' + msg.split('|')[9]);"
        self.channels = [box.channel("mllp", source, ("TCP Sender", "TcpDispatcher", sender), step)]

    def submit(self, number):
        self.client = self.client or Mllp(self.port, PATIENCE)
        assert accepted(self.client.send(text(number)), b"%d" % number)
        if number % 10 == 0:  # The sender fails too, in the middle of a frame.
            self.client.socket.sendall(b"\x0bMSH|")
            self.client.socket.setsockopt(
                socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0)
            )
            self.client.close()
            self.client = None


class HttpRoute(Route):
    def __init__(self, box):
        self.peer, self.port = HttpPeer(box), reserve_port()
        self.channels = self.make_channels(
            box, ("HTTP Listener", "HttpReceiver", {"host": "127.0.0.1", "port": self.port})
        )

    def make_channels(self, box, listener):
        return [box.channel("http", listener, self.peer.sender())]

    def submit(self, number):
        expect(post(self.port, text(number), {"Content-Type": "text/plain"})[0].status, 200)


class BrokerRoute(HttpRoute):
    def make_channels(self, box, listener):
        queue = {"destinationName": "soak"}
        return [
            box.channel("to_broker", listener, ("JMS Sender", "JmsDispatcher", queue | RETRYING)),
            box.channel("from_broker", ("JMS Listener", "JmsReceiver", queue), self.peer.sender()),
        ]


class DatabaseRoute(Route):
    """Copies rows to another database, which is locked during an outage."""

    def __init__(self, box):
        self.source, self.target, self.lock, self.locks = Sqlite(box), Sqlite(box), None, 0
        self.target.file = box.folder / "target.db"
        self.target.url = f"jdbc:sqlite:{self.target.file}?busy_timeout=1000"
        self.source.sql("CREATE TABLE t (id INTEGER PRIMARY KEY, done INTEGER)")
        self.target.sql("CREATE TABLE copied (id INTEGER)")
        self.channels = [
            box.channel(
                "database",
                self.source.reader(UNREAD, pollingFrequency=2000, **MARK_EACH),
                self.target.writer("INSERT INTO copied VALUES (${id})", **RETRYING),
                r"$c('id', String(/<id>(\d+)/.exec(msg)[1]));",
            )
        ]

    def submit(self, number):
        self.source.sql(f"INSERT INTO t VALUES ({number}, 0)")

    def set_fault(self, fault):
        if fault:
            self.lock = sqlite3.connect(self.target.file, timeout=PATIENCE, isolation_level=None)
            self.lock.execute("BEGIN IMMEDIATE")
            self.locks += 1
        else:
            self.lock.close()

    def failures(self):
        return {"locked": self.locks}

    def arrived(self):
        return self.target.sql("SELECT id FROM copied ORDER BY rowid")

    def verify(self):
        expect(self.arrived(), [str(number + 1) for number in range(self.submitted)])


class As4Route(Route):
    """Sends signed and encrypted files to a second engine, which is killed while the proxy is down. Some are split."""

    interval = 6

    def __init__(self, box):
        self.sender, self.receiver = sender, receiver = Partner.pair(box)
        self.peer, self.contents = As4Proxy(box, receiver), {}
        policy = SPLIT | {"receipts": {"reply": "callback", "timeoutSec": 60}}
        outbound = sender.profile(
            "files", "outbound", receiver.name, f"http://127.0.0.1:{self.peer.port}/as4"
        )
        outbound["http"]["timeoutSec"] = TIMEOUT
        sender.configure(policy, outbound)
        receiver.configure(policy, receiver.profile("files", "inbound", sender.name, sender.url))
        receiver.box.serve(receiver.receiving_channel())
        self.channels = [sender.receiving_channel(), sender.sending_channel("files")]

    def submit(self, number):
        name = f"{number:06}"
        self.contents[name] = os.urandom(2 * FRAGMENT if number % 5 == 0 else 1000)
        self.sender.drop(name, self.contents[name])

    def set_fault(self, fault):
        if self.peer.fault == "down":
            self.receiver.box.serve()
        super().set_fault(fault)
        if fault == "down":
            self.receiver.box.kill()

    def count(self):
        return len(list(self.receiver.inbox.glob("[0-9]*[0-9]")))

    def arrived(self):
        return [
            each["connectorMessages"][0]["maps"]["source"]["originalFilename"]
            for each in self.receiver.box.engine.messages("in")
        ]

    def verify(self):
        expect(self.arrived(), list(self.contents))
        expect(
            [
                name
                for name, content in self.contents.items()
                if (self.receiver.inbox / name).read_bytes() != content
            ],
            [],
        )
        until(
            lambda: self.sender.count_acknowledged() == self.submitted,
            "the receipts",
            PATIENCE,
            pause=2,
        )
        until(lambda: not self.sender.spool_files(), "an empty spool", PATIENCE)


def fill_page_cache(box):
    """Stores more than SQLite caches, because a cache that fills during the run would look like a leak."""
    for _ in range(10):
        box.send("ballast", os.urandom(2 << 20).hex().encode())


def run_load(box, routes, windows):
    """Submits messages and causes outages for --minutes. Returns the samples."""
    seconds, start, stop, samples = (
        60 * box.options.minutes,
        time.monotonic(),
        threading.Event(),
        [],
    )
    period = min(60, seconds / len(FAULTS))
    watched = {"engine": box.engine.process} | {"ui": window.process for window in windows[:1]}
    connections = [window.connections(box.engine) for window in windows[:1]]

    def feed(route):
        while not stop.wait(route.interval):
            route.submit(route.submitted + 1)
            route.submitted += 1

    def disturb():
        for fault in itertools.cycle(FAULTS):
            if stop.wait(period / 4):
                return
            for route in routes.values():
                route.set_fault(fault)
            stop.wait(period / 4)
            for route in routes.values():
                route.set_fault(None)
            if stop.wait(period / 2):
                return

    def restart_windows():
        while not stop.wait(3 * period):
            for window in windows[1:]:
                assert window.connections(box.engine), f"{window.home.name} lost its connection"
                window.kill()
                window.start()
                window.wait_for(box.engine)

    def measure():
        with tempfile.NamedTemporaryFile(
            "w", buffering=1, prefix="millrace-soak-", suffix=".csv", delete=False
        ) as file:
            print("samples are in", file.name, flush=True)
            while not stop.wait(min(10, seconds / 20)):
                sample = {"seconds": round(time.monotonic() - start)}
                for name, process in watched.items():
                    sample |= {f"{name}_{key}": value for key, value in usage(process).items()}
                sample["reconnected"] = int(
                    connections != [window.connections(box.engine) for window in windows[:1]]
                )
                for name, route in routes.items():
                    sample |= {
                        f"{name}_submitted": route.submitted,
                        f"{name}_arrived": route.count(),
                    }
                csv.writer(file).writerows(
                    [sample.values()] if samples else [sample, sample.values()]
                )
                samples.append(sample)

    with concurrent.futures.ThreadPoolExecutor(len(routes) + 3) as threads:
        tasks = [
            *(threads.submit(feed, route) for route in routes.values()),
            *map(threads.submit, (disturb, restart_windows, measure)),
        ]
        try:
            concurrent.futures.wait(tasks, seconds, concurrent.futures.FIRST_EXCEPTION)
        finally:
            stop.set()
    for task in tasks:
        task.result()
    return samples


def growing_resources(samples):
    """Prints the medians of each quarter, and returns the names of those that grew too much."""
    growing, count = [], len(samples)
    for process, (resource, limit) in itertools.product(("engine", "ui"), MAX_GROWTH.items()):
        if (name := f"{process}_{resource}") in samples[0]:
            medians = [
                statistics.median_low(
                    each[name] for each in samples[count * n // 4 : count * (n + 1) // 4]
                )
                for n in range(4)
            ]
            print(
                f"     {name}: medians of the quarters {medians}, growth {medians[3] - medians[1]:+} (limit {limit})",
                flush=True,
            )
            if medians[3] - medians[1] > limit:
                growing.append(name)
    return growing


@check
def failing_peers(box):
    routes = {
        "mllp": MllpRoute(box),
        "http": HttpRoute(box),
        "database": DatabaseRoute(box),
        "broker": BrokerRoute(box),
        "as4": As4Route(box),
    }
    channels = [channel for route in routes.values() for channel in route.channels]
    box.serve_broker(box.channel("ballast"), *channels)
    fill_page_cache(box)
    windows = []
    for number in range(box.options.windows):
        windows.append(
            window := Window(box.options.millrace, box.data, box.folder / f"window{number + 1}")
        )
        box.callback(window.kill)
        window.wait_for(box.engine)
    samples = run_load(box, routes, windows)
    growing = growing_resources(samples)
    for name, route in routes.items():
        until(
            lambda: route.count() >= route.submitted, f"the messages of {name}", PATIENCE, pause=1
        )
        print(
            f"     {name}: {route.submitted} submitted, {len(route.arrived())} arrived, failures {route.failures()}",
            flush=True,
        )
        route.verify()
    for name in "mllp", "http", "database", "broker":
        for channel in routes[name].channels:
            box.wait_for(
                channel.stem,
                received=routes[name].submitted,
                sent=routes[name].submitted,
                queued=0,
                error=0,
            )
    assert not any(sample["reconnected"] for sample in samples), "the window lost its connection"
    assert not growing, f"not flat: {growing}"


def measure_peak_rate(box, load):
    """Returns how many messages per second the channel can accept and deliver."""
    start = time.monotonic()
    with load.sending(rate=float("inf")):
        time.sleep(5)
    box.wait_for(load.name, queued=0)
    return load.count() / (time.monotonic() - start)


def levels_off(samples, name, summarize, tolerance):
    """Prints the quarters. The last may exceed each of the two before by a tenth and `tolerance`."""
    count = len(samples)
    quarters = [
        summarize(each[name] for each in samples[count * n // 4 : count * (n + 1) // 4])
        for n in range(4)
    ]
    is_level = quarters[3] <= 1.1 * min(quarters[1:3]) + tolerance
    print(f"     {name}: {quarters} in the quarters,", "levels off" if is_level else "GROWS")
    return is_level


@check
def hostile_peers(box):
    load = Bystander(box, senders=8)
    victims = Victims(box, load.file)
    peak_rate = measure_peak_rate(box, load)
    print(f"     peak rate {peak_rate:.0f}/s", flush=True)
    seconds, stop, samples = 60 * box.options.minutes, threading.Event(), []
    start, first, done = time.monotonic(), load.count(), collections.Counter()

    def repeat(pause, *actions):
        def run():
            try:
                for action in itertools.cycle(actions):
                    if stop.wait(pause) or time.monotonic() > start + seconds:
                        return
                    action()
                    done[action.__name__] += 1
            except BaseException:
                stop.set()
                raise

        return run

    def prune():
        box.run("prune", timeout=PATIENCE)

    def redeploy():
        box.run("deploy", "--channel", load.name)

    def measure():
        size = sum(file.stat().st_size for file in box.data.glob("millrace.db*")) >> 20
        samples.append(victims.usage() | {"database": size})
        if len(samples) % 15 == 0:
            elapsed = time.monotonic() - start
            print(
                f"     {elapsed:4.0f} s: {load.count() - first} messages, {samples[-1]}", flush=True
            )

    with load.sending(peak_rate / 3, large_every=500):
        in_parallel(
            repeat(1, measure),
            repeat(10, prune),
            repeat(20, redeploy),
            repeat(3, *victims.memory_attacks()),
            repeat(5, *victims.other_attacks()),
        )
    rate = (load.count() - first) / (time.monotonic() - start)
    victims.verify_all_work()
    load.verify()
    print(
        f"     {load.count()} acknowledged at {rate:.0f}/s; none lost, repeated or reordered\n"
        f"     peak {box.peak_megabytes():.0f} MB; {dict(done)}"
    )
    # The attacks come and go, so a leak shows in the lowest values. Sizes are in MB.
    verdicts = [
        levels_off(samples, "memory", min, 20),
        levels_off(samples, "database", max, 20),
        levels_off(samples, "threads", min, 3),
        levels_off(samples, "descriptors", min, 3),
    ]
    assert all(verdicts), "not everything levels off"
    assert rate > 0.9 * peak_rate / 3, "the channel did not keep up"


if __name__ == "__main__":
    signal.signal(
        signal.SIGTERM, signal.default_int_handler
    )  # Also stops the engines and the windows.
    sys.exit(main(__doc__, minutes=60, windows=2))
