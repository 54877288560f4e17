#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: default-jdk-headless maven openssl
"""Runs resources/examples/scale_out on Apache Kafka, and breaks its parts. Then checks
the Kafka connectors against Java's client.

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
from driver import TESTS, Millrace, Mllp, accepted, reserve_port
from faulty_link import FaultyLink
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
    """The final receiver. It records each message, and answers after `delay` seconds. It answers
    the message `stuck` with text that is no acknowledgment, and does not record it."""

    daemon_threads, request_queue_size = True, 128

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            frame, target = b"", self.server
            with contextlib.suppress(ConnectionError):
                while not target.is_away and (chunk := self.request.recv(65536)):
                    frame += chunk
                    if frame.endswith(b"\x1c\r") and not target.is_away:
                        control_id = frame.split(b"|")[9]
                        number = int(control_id) if control_id.isdigit() else None
                        if number is not None and number == target.stuck:
                            self.request.sendall(b"\x0bno\x1c\r")
                            return
                        target.record(Arrival(number, frame[1:-2], time.monotonic()))
                        time.sleep(target.delay)
                        reply = b"\x0bMSH|^~\\&|||||||ACK|1|P|2.5\rMSA|AA|%s\r\x1c\r" % control_id
                        self.request.sendall(reply)
                        frame = b""

    def __init__(self, box, delay=0):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.delay, self.is_away, self.lock = delay, False, threading.Lock()
        self.arrivals, self.firsts, self.stuck = [], {}, None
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

    def attention(self):
        return self.json("status")[0]["attention"]["items"]

    def signal(self, number):
        self.engine.process.send_signal(number)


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
            worker.wait_for("Worker", queued=0)
            until(lambda: not worker.attention(), "an empty Needs attention")

        # The longest time for which a patient got nothing, although it had messages to come.
        latest, pause = {}, 0
        for each in list(target.firsts.values())[numbers.start :]:
            patient = each.number % PATIENTS
            pause = max(pause, each.time - max(latest.get(patient, struck), struck))
            latest[patient] = each.time
        repeats = target.repeats() - repeats
        say(f"{name}: {repeats} repeated, longest pause {pause:.1f} s")
        # A worker is never more than a second and one record of each partition ahead of its commits.
        recent = sum(abs(each.time - struck) < 1 for each in list(target.firsts.values()))
        allowed = count * (PARTITIONS + recent)
        assert repeats <= allowed, f"{repeats} repeats; Kafka has {self.copies()} copies so far"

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
            until(lambda: worker.count("queued") > 0, "a queued message")
        workers.pop().kill()
        workers[0].run("deploy", "--channel", "Worker")
        time.sleep(max(0, back - time.monotonic()))
        assert 0 < sum(worker.count("queued") for worker in workers) <= PARTITIONS
        site.target.is_away, back = False, time.monotonic()
    times = [back] + [each.time for each in site.target.arrivals if each.time > back]
    silence = max(later - earlier for earlier, later in zip(times, times[1:]))
    say(f"the backlog took {times[-1] - back:.1f} s, with a longest silence of {silence:.1f} s")
    assert "Cannot" not in (workers[1].data / "serve.log").read_text(), "it lost its partitions"
    site.verify()


def fill(kafka, numbers):
    kafka.write("patients", [(n % PARTITIONS, b"", message(n)) for n in numbers])


@check
def one_record_is_never_acknowledged(box):
    kafka, target, expected, rounds = Kafka(box, 1), Target(box), set(), iter(range(10))
    kafka.create_topic("patients", PARTITIONS)
    target.stuck = 5
    notice = "Partition 5 of the topic patients waits"

    def the_others_go_on():
        start = next(rounds) * 60
        fill(kafka, numbers := range(start, start + 60))
        expected.update(n for n in numbers if n % PARTITIONS != 5)
        until(lambda: set(target.firsts) == expected, "the other partitions")
        until(lambda: sum(notice in str(each.attention()) for each in workers) == 1, "the notice")
        expect(sum(each.count("queued") for each in workers), 1)

    workers = [start_worker(box, kafka, target)]
    the_others_go_on()
    for count in 2, 3:
        workers.append(start_worker(box, kafka, target))
        wait_for_members(kafka, count)
        the_others_go_on()
    (gone := next(each for each in workers if each.count("queued"))).engine.stop()
    workers.remove(gone)
    wait_for_members(kafka, 2)
    the_others_go_on()

    target.stuck = None
    until(lambda: len(target.firsts) == 240, "the partition that has waited")
    expect([n for n in target.firsts if n % PARTITIONS == 5], list(range(5, 240, PARTITIONS)))
    gone.start()
    gone.wait_for("Worker", queued=0)
    until(lambda: not any(each.attention() for each in [*workers, gone]), "the end of the notices")
    expect(target.repeats(), 0)


@check
def a_backlog_survives_without_wait_for_delivery(box):
    kafka, target = Kafka(box, 1), Target(box)
    kafka.create_topic("patients", PARTITIONS)
    channel = ET.parse(EXAMPLE / "worker.xml")
    channel.find(".//waitForDelivery").text = "false"
    channel.write(box.folder / "worker.xml")
    target.is_away = True
    first = start_worker(box, kafka, target)
    first.serve(box.folder / "worker.xml")
    fill(kafka, range(240))
    first.wait_for("Worker", queued=240)

    start_worker(box, kafka, target)
    wait_for_members(kafka, 2)
    first.kill()
    first.serve()
    wait_for_members(kafka, 2)
    expect(first.count("queued"), 240)
    target.is_away = False
    first.wait_for("Worker", queued=0, error=0, sent=240)
    for partition in range(PARTITIONS):
        arrived = [each.number for each in target.arrivals if each.number % PARTITIONS == partition]
        expect(arrived, list(range(partition, 240, PARTITIONS)))


@check
def a_link_has_5_megabits(box):
    kafka = Kafka(box, 1)
    kafka.create_topic("t", PARTITIONS)
    values = [b"%d-" % n + os.urandom(25_000).hex().encode() for n in range(300)]
    kafka.write("t", [(n % PARTITIONS, b"k", value) for n, value in enumerate(values)])
    link = FaultyLink(box, kafka.nodes[0].port)
    link.bits_per_second, began = 5e6, time.monotonic()
    box.serve(reader(box, "in", servers=f"127.0.0.1:{link.port}"))
    until(lambda: box.engine.statistics("in")["sent"] >= 300, "the records", 120)
    seconds = time.monotonic() - began
    expect(sorted(line.split()[0].encode() for line in lines_read(box, "in", 300)), sorted(values))
    assert seconds > 24, "the records have not passed the link"
    assert "cannot receive" not in (box.data / "serve.log").read_text()
    say(f"15 MB took {seconds:.0f} s")


def writer(box, name, **settings):
    settings = {"topic": "t", "recordKey": "${message.rawData}"} | settings
    return box.channel(name, destination=("Kafka Sender", "KafkaSender", settings))


def reader(box, name, **settings):
    """Appends a line for each record to the file of its name."""
    line = "${message.rawData} ${recordKey} $!{headers.getParameter('from')}\n"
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
