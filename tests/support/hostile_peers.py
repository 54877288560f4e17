# SPDX-License-Identifier: GPL-3.0-or-later
"""Channels under attack, the attacks, and a channel beside them that must not notice."""

import collections
import concurrent.futures
import contextlib
import functools
import gzip
import http.client
import json
import os
import pathlib
import re
import resource
import socket
import threading
import time
import xml.etree.ElementTree as ET

from as4_partner import Partner
from driver import PATIENCE, TESTS, Mllp, accepted, adt, load_channel, reserve_port, until
from harness import DESTINATION, apply_settings, expect
from metrics import parse_metrics

MB = 1 << 20
BUDGET_MB, SPOOL_MB = 512, 64
PRUNED_AT_ONCE = """<exportData><metadata><enabled>true</enabled><pruningSettings>
    <pruneMetaDataDays>0</pruneMetaDataDays></pruningSettings></metadata></exportData>"""
BASIC_AUTHENTICATION = """<pluginProperties>
    <com.mirth.connect.plugins.httpauth.basic.BasicHttpAuthProperties version="4.5.2">
    <authType>BASIC</authType><realm>a</realm><credentials class="linked-hash-map">
    <entry><string>me</string><string>pw</string></entry></credentials>
    </com.mirth.connect.plugins.httpauth.basic.BasicHttpAuthProperties></pluginProperties>"""
SCRIPTS = {
    "loop": "for (;;) {}",
    "join": "var sparse = []; sparse[4e9] = 'a'; for (;;) sparse.join('');",
    "hog": "var kept = []; for (;;) kept.push(new Array(100000).fill(kept.length));",
}


def request(port, body=None, headers=(), path="/"):
    """Returns the status and the body of the response."""
    with contextlib.closing(
        http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    ) as connection:
        connection.request("GET" if body is None else "POST", path, body, dict(headers))
        response = connection.getresponse()
        return response.status, response.read()


def post_head(size, path=b"/", media_type=b"text/plain"):
    return b"POST %s HTTP/1.1\r\nHost: a\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n" % (
        path,
        media_type,
        size,
    )


@functools.cache
def bomb(byte, megabytes):
    return gzip.compress(byte * (megabytes * MB))


@functools.cache
def sample_request(listener):
    """Returns the bytes that deliver one message, from the conformance suite."""
    file = TESTS / f"engine/connectors/conformance/{listener}_listener.json"
    return json.loads(file.read_text())["request"].encode("latin-1")


def in_parallel(*functions):
    with concurrent.futures.ThreadPoolExecutor(len(functions)) as threads:
        return [task.result() for task in list(map(threads.submit, functions))]


class Clients(contextlib.ExitStack):
    """Connections that never read. Each sends `start`, and then `piece` after each `pause`, up to `count` times."""

    def __init__(self, port, connections, start=b"", piece=b"", count=float("inf"), pause=0):
        super().__init__()
        self.left, self.unsent, self.stop = {}, {}, threading.Event()
        for _ in range(connections):
            client = self.enter_context(socket.create_connection(("127.0.0.1", port), PATIENCE))
            client.sendall(start)
            client.setblocking(False)
            if piece:
                self.left[client], self.unsent[client] = count, b""
        thread = threading.Thread(target=self.send, args=(memoryview(piece), pause))
        thread.start()
        self.callback(thread.join)
        self.callback(self.stop.set)

    def send(self, piece, pause):
        is_blocked = False
        while self.left and not self.stop.wait(pause or 0.02 * is_blocked):
            is_blocked = True
            for client in list(self.left):
                try:
                    bytes_ = self.unsent[client] or piece
                    self.unsent[client] = bytes_[client.send(bytes_) :]
                    self.left[client] -= not self.unsent[client]
                    is_blocked = False
                except BlockingIOError:
                    pass
                except OSError:
                    self.left[client] = 0
                if not self.left[client]:
                    del self.left[client]

    def wait_until_sent(self):
        until(lambda: not self.left, "the clients to finish or be disconnected")


class Bystander:
    """The benchmark's HL7 channel with a queue, and senders that note what it acknowledges."""

    def __init__(self, box, senders=4):
        self.box, self.port, self.output = box, reserve_port(), box.folder / "load.txt"
        self.file, self.name = load_channel("production", box.folder, self.port)
        channel = ET.parse(self.file).getroot()
        apply_settings(channel.find(DESTINATION + "properties"), {"queueEnabled": True})
        apply_settings(channel, {"exportData": ET.fromstring(PRUNED_AT_ONCE)})
        self.file.write_bytes(ET.tostring(channel))
        self.acknowledged = [[] for _ in range(senders)]
        self.sent, self.slowest = [0] * senders, 0

    @contextlib.contextmanager
    def sending(self, rate, large_every=0):
        """Sends `rate` messages per second during a with block. Every nth needs the memory budget."""
        stop, count = threading.Event(), len(self.sent)
        with concurrent.futures.ThreadPoolExecutor(count) as threads:
            tasks = [
                threads.submit(self.send, sender, count / rate, large_every, stop)
                for sender in range(count)
            ]
            try:
                yield
            finally:
                stop.set()
        for task in tasks:
            task.result()

    def send(self, sender, interval, large_every, stop):
        connection, due = None, time.monotonic()
        while not stop.wait(max(0, (due := due + interval) - time.monotonic())):
            number = self.sent[sender] = self.sent[sender] + 1
            control, start = b"K%d.%d" % (sender, number), time.monotonic()
            is_large = large_every and number % large_every == 0
            try:
                connection = connection or Mllp(self.port, PATIENCE)
                reply = connection.send(adt(control, b"large " * 60_000 * is_large))
            except ConnectionError:
                reply = None
            if reply is None:  # A redeployment. Like any other sender, this one waits a moment.
                if connection:
                    connection.close()
                connection = None
                stop.wait(0.1)
                continue
            assert accepted(reply, control), reply
            self.acknowledged[sender].append(number)
            self.slowest = max(self.slowest, time.monotonic() - start)
        if connection:
            connection.close()

    def count(self):
        return sum(map(len, self.acknowledged))

    def verify(self):
        """Checks that everything acknowledged was written, and nothing twice or out of order."""
        self.box.wait_for(self.name, queued=0, error=0)
        written = [[] for _ in self.sent]
        for sender, number in re.findall(rb"\|K(\d+)\.(\d+)\|P\|", self.output.read_bytes()):
            written[int(sender)].append(int(number))
        for numbers, acknowledged in zip(written, self.acknowledged):
            assert numbers == sorted(set(numbers)), "a message was repeated or overtaken"
            expect(sorted(set(acknowledged) - set(numbers)), [])
        expect(self.box.engine.statistics(self.name)["received"], sum(map(len, written)))


class Victims:
    """An engine with a budget of 512 MB, a channel for each kind of listener, and attacks on them."""

    def __init__(self, box, *other_channels):
        hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard_limit, 8192), hard_limit))
        self.box, self.ports = box, collections.defaultdict(reserve_port)
        self.failed_scripts = []
        partner = Partner(box, "beta")
        profile = partner.profile("files", "inbound", "beta", partner.url)
        partner.configure({}, profile, spoolQuota=SPOOL_MB * MB)
        self.ports["as4"] = partner.port
        for setting in f"inFlightMegabytes={BUDGET_MB}", "messageSeconds=2":
            box.run("settings", "--set", setting)
        http_listener = "HTTP Listener", "HttpReceiver"
        tcp_listener = "TCP Listener", "TcpReceiver"
        choice = "".join(f"if (msg == '{name}') {{ {code} }}" for name, code in SCRIPTS.items())
        box.serve(
            self.channel("http", *http_listener),
            self.channel("xml", *http_listener, xmlBody=True),
            self.channel(
                "login", *http_listener, pluginProperties=ET.fromstring(BASIC_AUTHENTICATION)
            ),
            self.channel("script", *http_listener, step=choice),
            self.channel("soap", "Web Service Listener", "WebServiceReceiver"),
            self.channel("tcp", *tcp_listener, responseVariable="ack"),
            self.channel("batch", *tcp_listener, responseVariable="ack", processBatch=True),
            self.channel("dicom", "DICOM Listener", "DICOMReceiver"),
            partner.receiving_channel(),
            *other_channels,
            options=[
                *("--metrics", str(self.ports["metrics"])),
                *("--broker-port", str(self.ports["broker"])),
            ],
        )
        box.allow_anonymous()

    def channel(self, name, kind, properties, step="responseMap.put('ack', 'ok');", **settings):
        settings |= {"host": "127.0.0.1", "port": self.ports[name]}
        file = self.box.channel(
            name,
            (kind, properties, settings),
            step=step,
            settings={"exportData": ET.fromstring(PRUNED_AT_ONCE)},
        )
        if name == "batch":  # Raw messages can be split only by a script.
            channel = ET.parse(file).getroot()
            hl7 = ET.parse(TESTS / "bench/channels/load_production_8.xml").getroot()
            transformer = hl7.find("sourceConnector/transformer")
            for tag in "inboundDataType", "inboundProperties":
                apply_settings(
                    channel.find("sourceConnector/transformer"), {tag: transformer.find(tag)}
                )
            file.write_bytes(ET.tostring(channel))
        return file

    def metric(self, name):
        text = request(self.ports["metrics"], path="/metrics")[1].decode()
        return next(value for family, _, value in parse_metrics(text) if family == name)

    def usage(self):
        """Returns the engine's resident memory in MB, threads and descriptors."""
        folder = pathlib.Path(f"/proc/{self.box.engine.process.pid}")
        status = dict(re.findall(r"(\w+):\s*(\d+)", (folder / "status").read_text()))
        return {
            "memory": (int(status["VmRSS"]) + int(status["VmSwap"])) >> 10,
            "threads": int(status["Threads"]),
            "descriptors": len(os.listdir(folder / "fd")),
        }

    def answers(self, name, message, patience=PATIENCE):
        """Returns the start of the reply, which is empty if the connection is closed first."""
        with (
            contextlib.suppress(ConnectionError),
            socket.create_connection(("127.0.0.1", self.ports[name]), patience) as client,
        ):
            client.sendall(message)
            return client.recv(12)
        return b""

    def verify_all_work(self):
        """Passes a message through each channel but that for AS4, which only has to answer."""
        names = "http", "xml", "login", "script", "soap", "tcp", "batch", "dicom"

        def counts():
            rows = json.loads(self.box.output("status"))["channels"]
            return {r["name"]: r["statistics"]["sent"] for r in rows if r["name"] in names}

        expected = {name: count + 1 for name, count in counts().items()}
        for name in "http", "xml", "login", "script":
            expect(request(self.ports[name], b"good", {"Authorization": "Basic bWU6cHc="})[0], 200)
        expect(self.answers("soap", sample_request("web_service")), b"HTTP/1.1 200")
        expect(self.answers("as4", sample_request("as4")), b"HTTP/1.1 200")
        for name in "tcp", "batch":
            expect(self.answers(name, b"\x0b" + adt(b"1") + b"\x1c\r"), b"\x0bok\x1c\r")
        with Clients(self.ports["dicom"], 1, sample_request("dicom")):
            until(lambda: counts() == expected, "a message in each channel")

    def memory_attacks(self):
        """Returns the attacks whose outcome depends on the budget, so that they run one at a time."""
        return [
            self.gzip_bombs,
            self.gzip_bombs_that_fit,
            self.xml_expansion,
            self.unauthenticated_forms,
            self.unfinished_messages,
            self.stalled_frames,
            self.memory_hog,
        ]

    def other_attacks(self):
        return [
            self.anonymous_as4_uploads,
            self.endless_scripts,
            self.metrics_peers,
            self.broker_peers,
        ]

    def post_bombs(self, name, body, count):
        post = functools.partial(request, self.ports[name], body, {"Content-Encoding": "gzip"})
        return {status for status, _ in in_parallel(*[post] * count)}

    def gzip_bombs(self):
        statuses = self.post_bombs("http", bomb(b"\xe9", 120), 8)
        assert 413 in statuses and statuses <= {413, 503}, statuses

    def gzip_bombs_that_fit(self):
        expect(self.post_bombs("http", bomb(b"\xe9", 3), 8), {200})

    def xml_expansion(self):
        expect(self.post_bombs("xml", bomb(b"\x01", 60), 1), {413})

    def overfill(self, name, *arguments):
        """Sends more than a listener may hold, and leaves when it makes a client wait."""
        with Clients(self.ports[name], *arguments):
            until(lambda: self.metric("millrace_in_flight_waiting"), f"a client of {name} to wait")
        until(lambda: self.metric("millrace_in_flight_bytes") < 8 * MB, "the memory to be released")

    def unauthenticated_forms(self):
        head = post_head(4 * MB, media_type=b"application/x-www-form-urlencoded")
        self.overfill("login", 100, head, b"x" * MB, 3)

    def unfinished_messages(self):
        self.overfill(
            "soap", 10, post_head(101 * MB, b"/services/Mirth", b"text/xml"), b"x" * MB, 100
        )
        self.overfill("batch", 10, b"\x0b" + adt(b"1"), b"x" * MB, 100)
        store = sample_request("dicom")
        command = store[: store.index(b"\x00\x00\x00\x34\x01\x02")]
        command = command.replace(b"\x04\x00\x00\x00\x00\xa4", b"\x04\x00\x00\x00\x00\x6c")
        data = b"\x04\x00%s%s\x01\x00" % ((MB + 6).to_bytes(4, "big"), (MB + 2).to_bytes(4, "big"))
        self.overfill("dicom", 10, command, data + bytes(MB), 100)

    def stalled_frames(self):
        """The stalled frames leave no room for the message until one of them is dropped."""
        refused = self.metric("millrace_in_flight_refused_total")
        with Clients(self.ports["tcp"], 3, b"\x0b", b"x" * MB, 126):
            until(lambda: self.metric("millrace_in_flight_bytes") >= 378 * MB, "the frames")
            expect(self.answers("tcp", b"\x0b" + b"y" * 2 * MB + b"\x1c\r"), b"\x0bok\x1c\r")
        expect(self.metric("millrace_in_flight_refused_total"), refused + 1)

    def run_script(self, name):
        request(self.ports["script"], name.encode())
        self.failed_scripts.append(name)
        until(
            lambda: self.box.engine.statistics("script")["error"] == len(self.failed_scripts),
            f"the script {name} to fail",
        )

    def memory_hog(self):
        self.run_script("hog")

    def endless_scripts(self):
        for name in SCRIPTS.keys() - {"hog"}:
            self.run_script(name)

    def anonymous_as4_uploads(self):
        def spooled():
            total = 0
            for file in (self.box.data / "spool/temporary").glob("*"):
                with contextlib.suppress(FileNotFoundError):
                    total += file.stat().st_size
            return total

        head = post_head(100 * MB, b"/as4", b"application/soap+xml")
        with Clients(self.ports["as4"], 8, head, b"x" * MB, 12) as clients:
            clients.wait_until_sent()
            until(lambda: spooled() <= SPOOL_MB * MB / 4, "the excess uploads to be refused")
        until(lambda: not spooled(), "an empty spool")
        expect(request(self.ports["as4"], bytes(SPOOL_MB * MB // 2), path="/as4")[0], 507)

    def survives(self, name, limit, greeting, question, filler, answer):
        """A client gets its `answer` despite silent, trickling, non-reading and flooding peers."""
        port = self.ports[name]
        for attack in (
            lambda: Clients(port, limit + 20),
            lambda: Clients(port, limit, (greeting or question)[:5], b"\0", pause=2),
            lambda: Clients(port, 16, greeting, question * 100),
            lambda: Clients(port, 4, greeting, filler * (65536 // len(filler))),
        ):
            with attack():
                # Without protection, the answer would come when the peers time out, after 30 seconds.
                reply = self.answers(name, greeting + question, patience=25)
                assert reply.startswith(answer), reply

    def metrics_peers(self):
        question = b"GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n"
        self.survives("metrics", 16, b"", question, b"x", b"HTTP/1.1 200")

    def broker_peers(self):
        def frame(body=b""):
            return (8 + len(body)).to_bytes(4, "big") + b"\x02\0\0\0" + body

        greeting = b"AMQP\0\x01\0\0" + frame(b"\0\x53\x10\xc0\x04\x01\xa1\x01x")
        begin_and_end = frame(b"\0\x53\x11\xc0\x05\x04\x40\x43\x43\x43") + frame(b"\0\x53\x17\x45")
        self.survives("broker", 1000, greeting, begin_and_end, frame(), b"AMQP")
