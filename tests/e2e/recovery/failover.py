#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fails over between two engines on one PostgreSQL database, under load.

    failover.py --millrace BIN [--failovers 50] [--faults kill,isolate,...] [--max-seconds 10] [--seed N]

Each engine has its own folder, port and TCP proxy to the database. Senders repeat each message
until it is acknowledged. It then travels through a destination queue to one peer, and through the
embedded broker and a second channel to another. Both peers fail one send in five, and are down
during every second failover, so that there is a backlog. Each must get every acknowledged message,
in the order of its sender. The faults are taken in turn:

    kill     SIGKILL
    drop     The proxy silently drops all traffic. The engine must exit by itself.
    reset    The proxy closes and refuses connections. Likewise.
    freeze   SIGSTOP. After the takeover, the engine is offered a message and continued.
    isolate  Like drop, but the standby starts only then, so the engine stays up. After the takeover
             its writers may reconnect, but not its heartbeat: only the database can refuse them.
    restart  No failover: PostgreSQL is down for longer than the lease, and there is no standby.

The takeover time runs from the fault to the first acknowledgment by the other engine. Exits with 77
if PostgreSQL is not installed.
"""

import argparse
import collections
import contextlib
import copy
import itertools
import json
import os
import pathlib
import random
import select
import signal
import socket
import socketserver
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import uuid
import xml.etree.ElementTree as xml

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Mllp, accepted, reserve_port, until
from postgres_server import Server, programs
from queue_order import Peer, channel_file, message

FAULTS = "kill", "isolate", "drop", "reset", "freeze"
SENDERS, PROBE = 2, 99  # PROBE is the record number of messages that a replaced engine is offered.


class Proxy(socketserver.ThreadingTCPServer):
    """Forwards to PostgreSQL. Its `state` is open, reset, drop, or "drop heartbeat"."""

    daemon_threads = True

    def __init__(self, postgres):
        super().__init__(("127.0.0.1", 0), ProxyConnection)
        self.postgres, self.state = str(postgres), "open"
        threading.Thread(target=self.serve_forever, args=(1,), daemon=True).start()


class ProxyConnection(socketserver.BaseRequestHandler):
    def handle(self):
        is_heartbeat = False
        self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as server:
            server.connect(self.server.postgres)
            while self.server.state != "reset":
                for ready in select.select([self.request, server], [], [], 0.2)[0]:
                    # Like TCP, delivers everything once the network is back, even a stale COMMIT.
                    while self.server.state == "drop" or (
                        is_heartbeat and self.server.state == "drop heartbeat"
                    ):
                        time.sleep(0.05)
                    if self.server.state == "reset" or not (data := ready.recv(65536)):
                        return
                    is_heartbeat |= b"pg_try_advisory_xact_lock" in data
                    (server if ready is self.request else self.request).sendall(data)


class Node:
    """A machine: a workspace, a port, a way to the database, and at times a process."""

    def __init__(self, binary, top, name, server):
        self.binary, self.folder, self.port, self.process = binary, top / name, reserve_port(), None
        self.proxy = Proxy(server.home / ".s.PGSQL.5432")
        self.url = f"postgresql://millrace@127.0.0.1:{self.proxy.server_address[1]}/postgres"
        self.data = self.folder / "data"
        self.data.mkdir(mode=0o700, parents=True)
        (self.data / "spool").symlink_to(top / "spool")
        (self.folder / "port").write_text(str(self.port))
        self.workspace = ["--data-dir", self.data, "--key-file", top / "key"]

    def serve(self, *options):
        self.proxy.state = "open"
        with open(self.folder / "out", "w") as out:
            self.process = subprocess.Popen(
                [
                    self.binary,
                    "serve",
                    *self.workspace,
                    "--database",
                    self.url,
                    *options,
                ],
                cwd=self.folder,
                stdout=out,
                stderr=out,
            )

    def output(self):
        return (self.folder / "out").read_text()

    def wait_for(self, line):
        until(
            lambda: line in self.output().splitlines() or self.process.poll() is not None,
            f'"{line}"',
        )
        assert self.process.poll() is None, self.output()

    def run(self, *arguments):
        done = subprocess.run(
            [self.binary, *arguments, *self.workspace], capture_output=True, text=True, timeout=600
        )
        return done.returncode, done.stdout + done.stderr

    def has_standby(self):
        return json.loads(self.run("status")[1])["standby"]

    def expect_fenced(self, *reasons):
        code = self.process.wait(60)
        last = [line for line in self.output().splitlines() if "no longer the active one" in line]
        assert (
            code == 1 and last and any(reason in last[0] for reason in reasons)
        ), f"exit {code}: {self.output()}"

    def close(self):
        if self.process:
            self.process.kill()
            self.process.wait()


class Sender(threading.Thread):
    """Sends up to 10 messages a second to `site.target`, as if through a load balancer."""

    def __init__(self, site, key):
        super().__init__(daemon=True)
        self.site, self.key, self.acknowledged, self.last_node = site, key, [], None

    def run(self):
        node = connection = None
        while not self.site.is_done:
            time.sleep(0.1)
            control, content = message(self.key, len(self.acknowledged))
            try:
                if not connection or node is not self.site.target:
                    node = self.site.target
                    connection = Mllp(node.port)
                connection.socket.sendall(b"\x0b" + content + b"\x1c\r")
                while (
                    not (is_answered := select.select([connection.socket], [], [], 0.1)[0])
                    and node is self.site.target
                ):
                    pass
                if is_answered and accepted(connection.reply(), control):
                    self.acknowledged.append(control)
                    self.last_node = node
                    continue
            except OSError:
                pass
            connection = None


class Luck(random.Random):
    """Decides the fate of each send to a Peer."""

    is_down = False

    def random(self):
        return 0 if self.is_down else super().random()


class SitePeer(Peer):
    """Also keeps the positions in `taken` of what an engine sent after its fault."""

    def __init__(self, site):
        super().__init__(site.luck)
        self.site, self.from_replaced = site, set()

    def take(self, control, frame):
        if int(frame.rpartition(b"ZEN|")[2]) != self.site.target.port:
            self.from_replaced.add(len(self.taken))
        super().take(control, frame)


def use_jms(connector, kind, transport):
    properties = xml.parse(TESTS / "engine/connectors" / "data" / f"{kind}.xml").getroot()
    properties.set("class", properties.tag)
    properties.tag = "properties"
    properties.find("destinationName").text = "relay"
    connector.remove(connector.find("properties"))
    connector.insert(0, properties)
    connector.find("transportName").text = transport
    return properties


def write_channels(folder, direct, relayed):
    """Returns the files of the channel that listens and of the one behind the broker, and the first one's name."""
    path, name = channel_file(folder, "${port}", direct.server_address[1], threads=1)
    front = xml.parse(path)
    front.find("destinationConnectors//properties/template").text = (
        "${message.encodedData}ZEN|${port}"
    )
    front.find("deployScript").text = "globalMap.put('port', FileUtil.read('port'));"
    back = copy.deepcopy(front)
    front.find(".//processingThreads").text = str(SENDERS + 2)  # One is free for the probe.
    to_broker = copy.deepcopy(front.find("destinationConnectors")[0])
    to_broker.find("name").text, to_broker.find("metaDataId").text = "Broker", "9"
    front.find("nextMetaDataId").text = "10"
    sending = use_jms(to_broker, "JmsDispatcherProperties", "JMS Sender")
    sending.find(".//queueEnabled").text, sending.find(".//retryIntervalMillis").text = "true", "20"
    front.find("destinationConnectors").append(to_broker)
    back.find("id").text, back.find("name").text = str(uuid.uuid4()), "relay"
    back.find("destinationConnectors//remotePort").text = str(relayed.server_address[1])
    use_jms(back.find("sourceConnector"), "JmsReceiverProperties", "JMS Listener")
    front.write(path)
    back.write(folder / "relay.xml")
    return [path, folder / "relay.xml"], name


class Site:
    def __init__(self, binary, top, server, seed):
        (top / "spool").mkdir()
        self.server, self.chance, self.luck = server, random.Random(seed), Luck(seed)
        self.active, self.spare = Node(binary, top, "a", server), Node(binary, top, "b", server)
        self.peers = {"queue": SitePeer(self), "broker": SitePeer(self)}
        self.files, self.channel = write_channels(top, *self.peers.values())
        self.senders = [Sender(self, key) for key in range(SENDERS)]
        self.target, self.is_done = self.active, False

    def start(self):
        self.active.serve(*[word for file in self.files for word in ("--deploy", file)])
        self.active.wait_for("ready")
        for sender in self.senders:
            sender.start()

    def flow(self, count):
        goals = [len(sender.acknowledged) + count for sender in self.senders]
        until(
            lambda: all(
                len(sender.acknowledged) >= goal for sender, goal in zip(self.senders, goals)
            ),
            "acknowledgments",
        )

    def restart_postgres(self):
        self.flow(3)
        self.server.stop()
        time.sleep(6)
        self.server.start()
        self.flow(3)
        assert self.active.process.poll() is None, self.active.output()

    def fail_over(self, fault, with_backlog):
        """Returns the takeover time in seconds."""
        # A message names the engine that queued it. That is also the one that sends it only if
        # the backlog of the previous failover is gone.
        earlier = {control for sender in self.senders for control in list(sender.acknowledged)}
        until(
            lambda: all(earlier <= set(peer.taken) for peer in self.peers.values()), "the backlog"
        )
        old, new = self.active, self.spare
        until(lambda: old.has_standby() is False, "the status without a standby")
        if fault != "isolate":
            new.serve("--standby")
            new.wait_for("standby")
            code, output = new.run("status")
            assert code == 5 and "a standby is waiting" in output, output
            until(old.has_standby, "the status with a standby")
        self.luck.is_down = with_backlog
        # Unless it is killed or isolated, the engine needs a beat to learn of the standby.
        self.flow(self.chance.randrange(3, 9) + (0 if fault in ("kill", "isolate") else 10))
        assert (
            "ready" not in (new.output() if fault != "isolate" else "").splitlines()
        ), "took over from a healthy engine"
        probe, (control, content) = Mllp(old.port), message(PROBE, 0)
        time.sleep(self.chance.uniform(0, 0.05))

        began = time.monotonic()
        if fault in ("kill", "freeze"):
            old.process.send_signal(signal.SIGKILL if fault == "kill" else signal.SIGSTOP)
        else:
            old.proxy.state = "reset" if fault == "reset" else "drop"
        if fault == "isolate":
            new.serve("--standby")
        self.target = new
        new.wait_for("ready")
        until(
            lambda: any(sender.last_node is new for sender in self.senders),
            "the first acknowledgment",
        )
        seconds = time.monotonic() - began
        self.active, self.spare, self.luck.is_down = new, old, False

        if fault == "isolate":
            old.proxy.state = "drop heartbeat"
            assert not accepted(
                probe.send(content), control
            ), "the old engine acknowledged a message"
            for write in ["broker", "settings", "maxMessages=1"], [
                "document-types",
                "--save",
                "late",
                "--format",
                "json",
            ]:
                code, output = old.run(*write)
                assert code == 1 and "another engine has taken over" in output, output
            assert old.process.poll() is None, "the old engine was not put to the test"
            old.proxy.state = "open"
            old.expect_fenced("another engine has taken over")
        elif fault == "freeze":
            probe.socket.sendall(b"\x0b" + content + b"\x1c\r")
            old.process.send_signal(signal.SIGCONT)
            with contextlib.suppress(ConnectionError):
                assert not accepted(probe.reply(), control), "the old engine acknowledged a message"
            old.expect_fenced("no contact with the database", "another engine has taken over")
        elif fault != "kill":
            old.expect_fenced("no contact with the database")
        old.close()
        probe.close()
        return seconds

    def finish(self):
        """Prints what each peer got, and returns whether all is well."""
        self.flow(3)
        self.is_done = True
        for sender in self.senders:
            sender.join()
        acknowledged = {control for sender in self.senders for control in sender.acknowledged}

        def count_missing():
            return sum(len(acknowledged - set(peer.taken)) for peer in self.peers.values())

        with contextlib.suppress(AssertionError):  # Queues that stand still are reported below.
            while missing := count_missing():
                until(lambda: count_missing() < missing, "the queues")
        is_well = True
        for name, peer in self.peers.items():
            taken, highest, reordered, late = list(peer.taken), {}, 0, 0
            seen = set()
            for position, control in enumerate(taken):
                key = control.split(b"N")[0]
                if control < highest.get(key, b""):
                    # Only the database is fenced, so the old engine can finish a send.
                    is_late_repeat = control in seen and position in peer.from_replaced
                    late += is_late_repeat
                    reordered += not is_late_repeat
                highest[key] = max(control, highest.get(key, b""))
                seen.add(control)
            lost = len(acknowledged - seen)
            print(
                f"through the {name}: {len(acknowledged)} acknowledged, {lost} lost, {reordered} reordered, "
                f"{len(taken) - len(seen)} repeated ({late} of them by the replaced engine, after a newer message)",
                flush=True,
            )
            is_well &= not lost and not reordered
        code, stored = self.active.run("messages", "--channel", self.channel)
        assert code == 0 and min(acknowledged).decode() in stored, stored[-600:]
        assert message(PROBE, 0)[0].decode() not in stored, "the old engine stored a message"
        return is_well

    def check_refusals(self, top):
        """A standby that could not take over must say so at once."""
        binary, url = self.active.binary, self.spare.url
        self.spare.proxy.state = "open"
        for options, code, text in (
            (["--data-dir", top / "c"], 1, "needs a workspace on PostgreSQL"),
            (["--data-dir", top / "c", "--database", url], 1, "--key-file"),
            (self.active.workspace, 4, "in use"),
        ):
            done = subprocess.run(
                [binary, "serve", "--standby", *options], capture_output=True, text=True, timeout=60
            )
            assert done.returncode == code and text in done.stderr, done
        self.spare.serve("--standby")
        self.spare.wait_for("standby")
        self.spare.process.terminate()
        assert self.spare.process.wait(60) == 0, self.spare.output()


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--failovers", type=int, default=50)
    parser.add_argument("--faults", default=",".join(FAULTS), type=lambda text: text.split(","))
    parser.add_argument("--max-seconds", type=float, help="fail if a takeover lasts longer")
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 32))
    options = parser.parse_args()
    if unknown := set(options.faults) - {*FAULTS, "restart"}:
        parser.error(f"unknown fault {unknown.pop()}")
    if not programs():
        print("no PostgreSQL server is installed")
        return 77
    print(f"seed {options.seed}")
    times = collections.defaultdict(list)
    with contextlib.ExitStack() as stack:
        top = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="mr-ha-")))
        server = Server(top)
        server.start()
        stack.callback(server.stop)
        site = Site(options.millrace, top, server, options.seed)
        stack.callback(site.active.close)
        stack.callback(site.spare.close)
        site.start()
        for number, fault in zip(range(options.failovers), itertools.cycle(options.faults)):
            if fault == "restart":
                site.restart_postgres()
                print(f"{number + 1:3} restart survived", flush=True)
            else:
                times[fault].append(site.fail_over(fault, with_backlog=number % 2 == 0))
                print(f"{number + 1:3} {fault:8} {times[fault][-1]:.2f} s", flush=True)
        is_well = site.finish()
        site.check_refusals(top)
    for fault, seconds in times.items():
        print(
            f"{fault:8} {len(seconds):3} takeovers: min {min(seconds):.2f} s, median {statistics.median(seconds):.2f} s, max {max(seconds):.2f} s"
        )
        is_well &= options.max_seconds is None or max(seconds) <= options.max_seconds
    return 0 if is_well else 1


if __name__ == "__main__":
    sys.exit(main())
