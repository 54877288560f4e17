#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: default-jdk-headless maven openssl
"""Runs resources/examples/scale_out on Apache Kafka, breaks its parts, and measures its rates. Then
checks the Kafka connectors against Java's client.

--away is how many seconds the final receiver stays away. The default exceeds the five minutes after
which Kafka's clients usually give up their partitions.
"""

import collections
import concurrent.futures
import contextlib
import os
import pathlib
import signal
import socket
import socketserver
import sys
import threading
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from driver import TESTS, Millrace, Mllp, accepted, reserve_port, usage
from harness import QUEUED, Sandbox, check, expect, main, until
from kafka_cluster import PASSWORD, USER, Kafka

EXAMPLE = TESTS.parent / "resources/examples/scale_out"
PARTITIONS = 12
PATIENTS = 50  # Few, so that messages which a failure could swap often have the same patient.
SENDERS = 2


def message(number):
    """Patient 0 has no PID. The second identifier must not affect the key."""
    header = f"MSH|^~\\&|ADT|A|LAB|A|20260102||ADT^A08|{number}|P|2.5\r"
    patient = number % PATIENTS
    return (header + f"PID|1||P{patient}^^^A~{number}||Doe^Zoë||\r" * bool(patient)).encode()


def say(text):
    print(f"     {text} (load average {os.getloadavg()[0]:.1f})", flush=True)


Arrival = collections.namedtuple("Arrival", "number content time")


class Target(socketserver.ThreadingTCPServer):
    """The final receiver. It records each message, and answers after `delay` seconds."""

    daemon_threads = True

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            frame, target = b"", self.server
            with contextlib.suppress(ConnectionError):
                while not target.is_away and (chunk := self.request.recv(65536)):
                    frame += chunk
                    if frame.endswith(b"\x1c\r") and not target.is_away:
                        number = int(frame.split(b"|")[9])
                        target.record(Arrival(number, frame[1:-2], time.monotonic()))
                        time.sleep(target.delay)
                        reply = b"\x0bMSH|^~\\&|||||||ACK|1|P|2.5\rMSA|AA|%d\r\x1c\r" % number
                        self.request.sendall(reply)
                        frame = b""

    def __init__(self, box, delay=0):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.delay, self.is_away, self.lock = delay, False, threading.Lock()
        self.arrivals, self.firsts = [], {}
        threading.Thread(target=self.serve_forever, daemon=True).start()
        box.callback(self.shutdown)

    def record(self, arrival):
        with self.lock:
            self.arrivals.append(arrival)
            self.firsts.setdefault(arrival.number, arrival)

    def repeats(self):
        with self.lock:
            return len(self.arrivals) - len(self.firsts)


class Engine(Sandbox):
    """A receiver or a worker, started with the one command of the documentation."""

    def __init__(self, box, channel, **values):
        super().__init__(box.options)
        box.enter_context(self)
        self.name, site = channel.title(), self.folder / "site.properties"
        site.write_text("".join(f"{name}={value}\n" for name, value in values.items()))
        self.launcher = self.folder / "start"
        self.launcher.write_text(
            f"#!/bin/sh\nMILLRACE={self.binary} exec sh {EXAMPLE}/start.sh {channel} {site} {self.data}\n"
        )
        self.launcher.chmod(0o755)
        self.start()

    def start(self):
        self.engine = Millrace(self.launcher, self.data, [])
        self.callback(self.engine.stop)

    def count(self, status):
        return self.engine.statistics(self.name)[status]

    def signal(self, number):
        self.engine.process.send_signal(number)

    def cpu_seconds(self):
        return usage(self.engine.process)["cpu_seconds"]


def start_receiver(box, kafka):
    port = reserve_port()
    engine = Engine(
        box, "receiver", kafkaServers=kafka.servers, listenHost="127.0.0.1", listenPort=port
    )
    engine.port = port
    return engine


def start_worker(box, kafka, target):
    host, port = target.server_address
    return Engine(box, "worker", kafkaServers=kafka.servers, targetHost=host, targetPort=port)


def wait_for_members(kafka, count):
    def have_joined():
        with contextlib.suppress(AssertionError):  # The group may not exist yet.
            return kafka.peer("group", "workers")[1:] == [str(PARTITIONS // count)] * count

    until(have_joined, f"{count} members")


class Sender:
    """Awaits each acknowledgment. After a failure, it repeats the message at the next receiver."""

    def __init__(self, ports):
        self.ports, self.connection, self.failures = collections.deque(ports), None, 0

    def send(self, numbers):
        for number in numbers:
            until(lambda: self._offer(number), f"the acknowledgment of {number}", 300)

    def _offer(self, number):
        with contextlib.suppress(ConnectionError, socket.timeout):
            self.connection = self.connection or Mllp(self.ports[0], timeout=60)
            if accepted(self.connection.send(message(number)), b"%d" % number):
                return True
        if self.connection:
            self.failures += 1
            self.connection.close()
        self.connection = None
        self.ports.rotate()
        return False


class Site:
    """Three nodes, two receivers and three workers, through which each fault gets an equal share of
    the messages. Each patient has one sender."""

    def __init__(self, box, faults):
        self.box, self.kafka, self.target = box, Kafka(box, 3), Target(box)
        self.kafka.create_topic("patients", PARTITIONS)
        self.receivers = [start_receiver(box, self.kafka) for _ in range(SENDERS)]
        self.workers = [start_worker(box, self.kafka, self.target) for _ in range(3)]
        wait_for_members(self.kafka, 3)
        ports = [each.port for each in self.receivers]
        self.senders = [Sender(ports), Sender(ports[::-1])]
        self.share, self.sent = box.options.messages // faults, 0
        self.pool = concurrent.futures.ThreadPoolExecutor(SENDERS)

    @contextlib.contextmanager
    def fault(self, name, count=1):
        """The body strikes while messages are flowing. It may consist of `count` faults."""
        target, numbers = self.target, range(self.sent, self.sent + self.share)
        self.sent, repeats = numbers.stop, target.repeats()
        sending = [
            self.pool.submit(sender.send, [n for n in numbers if n % SENDERS == index])
            for index, sender in enumerate(self.senders)
        ]
        until(lambda: len(target.firsts) > numbers.start + self.share // 10, "messages", pause=0.01)
        struck = time.monotonic()
        yield
        for each in sending:
            each.result()
        until(lambda: len(target.firsts) == numbers.stop, f"all messages after: {name}", 600)
        for worker in self.workers:
            worker.wait_for("Worker", queued=0, error=0)

        # The longest time for which a patient got nothing, although it had messages to come.
        latest, pause = {}, 0
        for each in list(target.firsts.values())[numbers.start :]:
            patient = each.number % PATIENTS
            pause = max(pause, each.time - max(latest.get(patient, struck), struck))
            latest[patient] = each.time
        repeats = target.repeats() - repeats
        say(f"{name}: {repeats} repeated, longest pause {pause:.1f} s")
        assert repeats <= 2 * count, f"{repeats} repeats; Kafka has {self.copies()} copies so far"

    def copies(self):
        """Counts the repeats that the senders have caused, as opposed to the workers."""
        return len(self.kafka.read("patients")) - self.sent

    def wait_for_replicas(self):
        until(lambda: set(self.kafka.peer("in-sync", "patients")) == {"3"}, "the replicas", 300)

    def verify(self):
        target = self.target
        expect(
            [each.number for each in target.arrivals if each.content != message(each.number)], []
        )
        by_patient = collections.defaultdict(list)
        for number in target.firsts:
            by_patient[number % PATIENTS].append(number)
        for patient in range(PATIENTS):
            expect(by_patient[patient], list(range(patient, self.sent, PATIENTS)))
        say(f"{self.sent} in order, {target.repeats()} repeated, {self.copies()} by the senders")


@check
def workers_fail(box):
    site = Site(box, 4)
    workers = site.workers
    with site.fault("a worker is killed for good"):
        workers.pop().kill()
    site.target.delay = 0.005  # So that the messages outlast the new worker's start.
    with site.fault("a worker is added", count=0):
        workers.append(start_worker(box, site.kafka, site.target))
    assert workers[-1].count("sent") > 0
    site.target.delay = 0
    with site.fault("a worker is killed and restarted"):
        workers[0].kill()
        workers[0].start()
    wait_for_members(site.kafka, 3)
    with site.fault("a worker is frozen"):
        workers[1].signal(signal.SIGSTOP)
        box.callback(workers[1].signal, signal.SIGCONT)
        wait_for_members(site.kafka, 2)
        time.sleep(5)  # The others get ahead of what it has fetched.
        workers[1].signal(signal.SIGCONT)
        wait_for_members(site.kafka, 3)
    site.verify()


@check
def brokers_fail(box):
    site = Site(box, 2)
    nodes = site.kafka.nodes
    coordinator = nodes[int(site.kafka.peer("group", "workers")[0]) - 1]
    with site.fault("the group's coordinator is killed and restarted"):
        coordinator.kill()
        time.sleep(20)  # The others take over meanwhile.
        coordinator.start()
        site.wait_for_replicas()
    with site.fault("a receiver is killed for good while Kafka is unreachable"):
        for node in nodes:
            node.signal(signal.SIGSTOP)
        until(lambda: all(each.failures for each in site.senders), "the refusals")
        site.receivers[0].kill()
        for node in nodes:
            node.signal(signal.SIGCONT)
    site.verify()


@check
def the_final_receiver_is_away(box):
    site = Site(box, 1)
    workers = site.workers
    with site.fault(f"away for {box.options.away} s, a worker killed, one redeployed", count=2):
        site.target.is_away, back = True, time.monotonic() + box.options.away
        for worker in workers:
            worker.wait_for("Worker", queued=1)
        workers.pop().kill()
        workers[0].run("deploy", "--channel", "Worker")
        time.sleep(max(0, back - time.monotonic()))
        expect([worker.count("queued") for worker in workers], [1, 1])
        site.target.is_away, back = False, time.monotonic()
    # The backlog is read partition by partition, so a patient's pause includes most of it.
    times = [back] + [each.time for each in site.target.arrivals if each.time > back]
    silence = max(later - earlier for earlier, later in zip(times, times[1:]))
    say(f"the backlog took {times[-1] - back:.1f} s, with a longest silence of {silence:.1f} s")
    assert "Cannot" not in (workers[1].data / "serve.log").read_text(), "it lost its partitions"
    site.verify()


@check
def a_rebalance_waits_for_delivery(box):
    """The second worker could deliver, but gets no partition. It can be stopped meanwhile."""
    kafka, away, other = Kafka(box, 1), Target(box), Target(box)
    kafka.create_topic("patients", PARTITIONS)
    kafka.write("patients", [(n % PARTITIONS, b"", message(n)) for n in range(2 * PARTITIONS)])
    away.is_away = True
    start_worker(box, kafka, away).wait_for("Worker", queued=1)
    second = start_worker(box, kafka, other)
    until(lambda: len(kafka.peer("group", "workers")[1:]) == 2, "the second member")
    time.sleep(15)  # Longer than a session.
    second.run("stop", "--channel", "Worker", timeout=40)
    expect(other.arrivals, [])
    away.is_away = False
    until(lambda: len(away.firsts) == 2 * PARTITIONS, "the messages")
    expect(away.repeats(), 0)


def measure_workers(box, kafka, count, delay, messages):
    """Returns the rate and a worker's CPU seconds per message. The group joins before the topic is
    filled, and the final receiver opens only afterwards."""
    with Sandbox(box.options) as inner:
        target = Target(inner, delay)
        workers = [start_worker(inner, kafka, target) for _ in range(count)]
        wait_for_members(kafka, count)
        target.is_away = True
        kafka.write("patients", [(n % PARTITIONS, b"", message(n)) for n in range(messages)])
        cpu, target.is_away = workers[0].cpu_seconds(), False
        until(lambda: len(target.firsts) == messages, "the messages", 600)
        seconds = target.arrivals[-1].time - target.arrivals[0].time
        return messages / seconds, (workers[0].cpu_seconds() - cpu) / messages


@check
def rates(box):
    kafka = Kafka(box, 3)
    kafka.create_topic("patients", PARTITIONS)
    rate, cpu = measure_workers(box, kafka, 1, 0, 12_000)
    say(f"one worker: {rate:.0f} messages/s, {cpu * 1000:.2f} ms of CPU time each")
    one, _ = measure_workers(box, kafka, 1, 0.02, 1200)
    say(f"one worker, 20 ms for each message: {one:.1f} messages/s")
    four, _ = measure_workers(box, kafka, 4, 0.02, 4800)
    say(f"four workers: {four:.1f} messages/s, {four / one:.2f} times as many")

    receiver = start_receiver(box, kafka)
    for connections in 1, 8:
        senders, each = [Sender([receiver.port]) for _ in range(connections)], 8000 // connections
        with concurrent.futures.ThreadPoolExecutor(connections) as pool:
            list(pool.map(lambda sender: sender.send(range(50)), senders))  # Producers connect.
            began, cpu = time.monotonic(), receiver.cpu_seconds()
            list(pool.map(lambda sender: sender.send(range(each)), senders))
        rate, cpu = 8000 / (time.monotonic() - began), (receiver.cpu_seconds() - cpu) / 8000
        say(f"one receiver, {connections} at once: {rate:.0f} messages/s, {cpu * 1000:.2f} ms each")
    assert four >= 3.2 * one


def writer(box, name, **settings):
    settings = {"topic": "t", "recordKey": "${message.rawData}"} | settings
    return box.channel(name, destination=("Kafka Sender", "KafkaSender", settings))


def reader(box, name, **settings):
    """Appends a line for each record to the file of its name."""
    line = "${message.rawData} ${recordKey} ${headers.getParameter('from')}\n"
    file = {"host": box.folder, "outputPattern": name, "template": line} | QUEUED
    source = "Kafka Listener", "KafkaListener", {"topics": "t", "groupId": name} | settings
    return box.channel(name, source, ("File Writer", "FileDispatcher", file))


def lines_read(box, name, count):
    file = box.folder / name
    until(lambda: file.exists() and file.read_text().count("\n") >= count, f"{count} records")
    return file.read_text().splitlines()


@check
def java_reads_what_we_write(box):
    kafka = Kafka(box, 1)
    for topic in "t", "java":
        kafka.create_topic(topic, PARTITIONS)
    headers = ET.XML(
        '<headers class="linked-hash-map"><entry><string>from</string>'
        "<list><string>us</string></list></entry></headers>"
    )
    box.serve(
        writer(box, "out", servers=kafka.servers, headers=headers),
        writer(box, "large", servers=kafka.servers, recordKey="", **QUEUED),
        writer(box, "mistyped", servers=kafka.servers, topic="missing"),
    )
    keys = [("Zoë" * (n % 5) + str(n)).encode() for n in range(300)] + [b""]
    for key in keys:
        box.send("out", key)
    kafka.write("java", [(None, key, key) for key in keys])
    ours = kafka.read("t")
    expect(sorted(each[:3] for each in ours), sorted(each[:3] for each in kafka.read("java")))
    expect({each[3] for each in ours}, {"from=us"})

    for name, content, error in ("large", b"x" * (2 << 20), "too large"), (
        "mistyped",
        b"x",
        "nknown topic",
    ):
        box.send(name, content)
        box.wait_for(name, error=1, queued=0)
        assert error in str(box.engine.messages(name)), name


@check
def we_read_what_java_writes(box):
    kafka, expected = Kafka(box, 1), []
    kafka.create_topic("t", 1)
    box.serve(reader(box, "in", servers=kafka.servers))
    compressions = [[each] for each in ("none", "gzip", "snappy", "lz4", "zstd")]
    for options in *compressions, ["none", "abort"], ["lz4", "commit"], ["zstd", "abort"], ["none"]:
        values = [f"{'-'.join(options)}-{n}-{'Zoë' * 50}" for n in range(20)]
        kafka.write("t", [(0, b"k", value.encode()) for value in values], *options)
        expected += [] if "abort" in options else [f"{value} k java" for value in values]
    expect(lines_read(box, "in", len(expected)), expected)


@check
def unread_records_are_deleted(box):
    kafka = Kafka(box, 1)
    kafka.create_topic("t", 1)
    kafka.write("t", [(0, b"k", b"0")])
    box.serve(reader(box, "in", servers=kafka.servers))
    lines_read(box, "in", 1)
    box.engine.stop()
    kafka.write("t", [(0, b"k", b"%d" % n) for n in range(1, 6)])
    kafka.peer("delete", "t", 4)
    box.serve()
    expect([line[0] for line in lines_read(box, "in", 3)], ["0", "4", "5"])
    box.wait_for("in", error=1)
    assert "no longer has offset 1 in partition 0" in str(box.engine.messages("in"))
    until(lambda: box.json("status")[0]["attention"]["items"], "Needs attention")


@check
def expired_transactions_are_no_loss(box):
    """Offsets 1 and 3 are the markers of the transactions."""
    kafka = Kafka(box, 1)
    kafka.create_topic("t", 1)
    for outcome in "commit", "abort":
        kafka.write("t", [(0, b"k", outcome.encode())], "none", outcome)
    box.serve(reader(box, "in", servers=kafka.servers))
    until(lambda: kafka.peer("offsets", "in") == ["4"], "the commit behind the markers")
    box.engine.stop()
    kafka.peer("delete", "t", 4)
    kafka.write("t", [(0, b"k", b"next")])
    box.serve()
    expect([line.split()[0] for line in lines_read(box, "in", 2)], ["commit", "next"])
    box.wait_for("in", error=0)


@check
def tls_and_logins(box):
    ours, other = Authority(box.folder), Authority(box.folder, "other")
    client = ours.issue("client")
    kafka = Kafka(box, 1, ours.issue("broker", hosts=["localhost"]), ours)
    kafka.create_topic("t", 1)
    for each in ours, other, client:
        each.install(box.binary, box.data)
    node = kafka.nodes[0]

    def secure(host="localhost", port=node.login_port, trusted="ca", local="", tls={}, **settings):
        plugin = ET.XML(
            f"<pluginProperties>{tls_plugin(local, [trusted], **tls)}</pluginProperties>"
        )
        login = {"saslMechanism": "PLAIN", "username": USER, "password": PASSWORD}
        return {"servers": f"{host}:{port}", "pluginProperties": plugin} | login | settings

    def test_connection(**settings):
        box.run("import", "--replace", writer(box, "test", **secure(**settings)))
        done = box.run(
            "connector-action", "--channel", "test", "--connector", 1, "test-connection", code=None
        )
        said = (done.stdout + done.stderr).decode()
        assert PASSWORD not in said
        return said

    mutual = {"port": node.mutual_port, "saslMechanism": "NONE"}
    for settings, text in (
        ({}, "Partitions of t: 1"),
        ({"password": "wrong"}, "Invalid username or password"),
        ({"trusted": "other"}, "certificate verify failed"),
        ({"trusted": "other", "tls": {"trustAllCertificates": "true"}}, "Partitions of t: 1"),
        ({"host": "127.0.0.1"}, "certificate verify failed"),
        (mutual | {"local": "client"}, "Partitions of t: 1"),
        (mutual, "transport failure"),
    ):
        said = test_connection(**settings)
        assert text in said, (settings, said)
    said = test_connection(saslMechanism="SCRAM-SHA-256")
    assert "Partitions of t: 1" in said or "needs 2.6.1" in said, said
    say("SCRAM: " + said.strip())

    box.serve(writer(box, "out", **secure()), reader(box, "in", **secure()))
    box.send("out", b"secret")
    assert lines_read(box, "in", 1)[0].startswith("secret secret")
    assert PASSWORD not in str(box.engine.messages("out")) + (box.data / "serve.log").read_text()


if __name__ == "__main__":
    sys.exit(main(__doc__, messages=20_000, away=360))
