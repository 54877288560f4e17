#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Power loss, a full disk, database outages and interrupted batch files; see docs/reference/durability.md.

durability.py --millrace BIN --shim libdisk_shim.so [--only NAME]
durability.py --millrace BIN --suite ext4            (as root: mounts real images)
on_postgres.py --millrace BIN tests/e2e/recovery/durability.py --suite postgres
"""

import argparse
import base64
import contextlib
import copy
import http.client
import json
import os
import pathlib
import re
import select
import shutil
import signal
import socket
import socketserver
import sqlite3
import subprocess
import sys
import tempfile
import threading
import traceback
import xml.etree.ElementTree as xml
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Millrace, Mllp, Tally, accepted, adt, load_channel, reserve_port, until
from harness import expect
from postgres_server import programs

CLASSES = {
    "TCP Listener": "TcpReceiver",
    "HTTP Listener": "HttpReceiver",
    "Web Service Listener": "WebServiceReceiver",
    "File Reader": "FileReceiver",
    "File Writer": "FileDispatcher",
    "TCP Sender": "TcpDispatcher",
    "Channel Reader": "VmReceiver",
    "Channel Writer": "VmDispatcher",
    "JavaScript Writer": "JavaScriptDispatcher",
}


def controls(count):
    return [b"C%04d" % n for n in range(count)]


def configure(connector, transport, settings):
    defaults = xml.parse(
        TESTS / "engine/connectors" / "data" / f"{CLASSES[transport]}Properties.xml"
    ).getroot()
    for key, value in settings.items():
        defaults.find(".//" + key).text = (
            str(value).lower() if isinstance(value, bool) else str(value)
        )
    connector.find("properties").set("class", defaults.tag)
    connector.find("properties")[:] = list(defaults)
    connector.find("transportName").text = transport


class Peer(socketserver.BaseRequestHandler):
    """Acknowledges MLLP messages, after running the action that the site has for one."""

    def handle(self):
        site, buffer = self.server.site, b""
        with contextlib.suppress(OSError):
            while chunk := self.request.recv(65536):
                *frames, buffer = (buffer + chunk).split(b"\x1c\r")
                for control in (frame.split(b"|")[9] for frame in frames):
                    site.delivered.append(control)
                    site.on_delivery.pop(control, lambda: None)()
                    self.request.sendall(
                        b"\x0bMSH|^~\\&|P|F|A|F|20260102||ACK|1|P|2.5\rMSA|AA|"
                        + control
                        + b"\r\x1c\r"
                    )


class Site(contextlib.ExitStack):
    """The folders, the engine and the peer of one test."""

    def __init__(self, options):
        super().__init__()
        self.options, self.port, self.files = options, reserve_port(), []
        self.top = self.disk = pathlib.Path(
            self.enter_context(tempfile.TemporaryDirectory(prefix="mr-disk-"))
        ).resolve()
        self.metrics_port = reserve_port()
        self.delivered, self.on_delivery = [], {}

    def serve(self, server):
        server.site, server.daemon_threads = self, True
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.callback(server.server_close)
        self.callback(server.shutdown)
        return server

    def channel(self, mode, destinations, source=None, name="main"):
        """Adds a channel and returns its ID. The default source is a TCP Listener."""
        tree = xml.parse(load_channel(mode, self.top, self.port, connections=1)[0])
        tree.find("name").text = name
        tree.find("id").text = f"00000000-0000-4000-8000-{len(self.files):012d}"
        tree.find("nextMetaDataId").text = str(len(destinations) + 1)
        if source:
            configure(tree.find("sourceConnector"), *source)
        connectors = tree.find("destinationConnectors")
        connectors[:] = [copy.deepcopy(connectors[0]) for _ in destinations]
        for number, (connector, destination) in enumerate(zip(connectors, destinations), 1):
            connector.find("metaDataId").text = connector.find("name").text = str(number)
            configure(connector, *destination)
        self.files.append(self.top / f"{name}.xml")
        tree.write(self.files[-1])
        return tree.find("id").text

    def sender(self, queued):
        peer = self.serve(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Peer))
        return "TCP Sender", dict(
            remotePort=peer.server_address[1],
            keepConnectionOpen=True,
            responseTimeout=120000,
            queueEnabled=queued,
            retryIntervalMillis=20,
        )

    def writer(self, folder, name="${message.messageId}.hl7", **settings):
        return (
            "File Writer",
            dict(
                host=self.disk / "out" / folder,
                outputPattern=name,
                outputAppend=False,
                template="${message.encodedData}",
            )
            | settings,
        )

    def three_writers(self, **settings):
        return [
            self.writer("plain", **settings),
            self.writer("temporary", temporary=True, **settings),
            self.writer("append", "all.hl7", outputAppend=True, **settings),
        ]

    def reader(self, content, **settings):
        self.input = self.top / "in" / "input.hl7"
        self.input.parent.mkdir()
        self.input.write_bytes(content)
        return (
            "File Reader",
            dict(
                host=self.input.parent,
                afterProcessingAction="DELETE",
                moveToDirectory=self.top / "moved",
                checkFileAge=False,
                pollOnStart=True,
                pollingFrequency=50,
            )
            | settings,
        )

    @property
    def data(self):
        (self.disk / "data").mkdir(0o700, exist_ok=True)
        return self.disk / "data"

    def start(self):
        shim = {
            "LD_PRELOAD": self.options.shim,
            "DISK_SHIM_ROOT": str(self.top),
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
        }
        with mock.patch.dict(os.environ, shim if self.options.shim else {}):
            self.engine = Millrace(
                self.options.millrace, self.data, self.files, ["--metrics", str(self.metrics_port)]
            )
        self.callback(self.engine.stop)

    def cli(self, command, *arguments):
        return self.engine.cli(command, "--data-dir", str(self.data), *arguments)

    def status(self):
        return next(
            row for row in json.loads(self.cli("status"))["channels"] if row["name"] == "main"
        )

    def get(self, path):
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", self.metrics_port, timeout=60)
        ) as client:
            client.request("GET", path)
            return client.getresponse().read().decode()

    def wait_for_sent(self, count):
        until(lambda: self.engine.statistics("main")["sent"] >= count, f"{count} SENT")

    def offer(self, control, filler=b""):
        try:
            with contextlib.closing(Mllp(self.port)) as connection:
                return accepted(connection.send(adt(control, filler)), control)
        except OSError:
            return False

    def mount(self, name, megabytes=None):
        image, folder = self.top / f"{name}.img", self.top / name
        if megabytes:
            subprocess.run(
                ["mkfs.ext4", "-q", "-m", "0", image, f"{megabytes}M"],
                check=True,
                capture_output=True,
            )
        folder.mkdir()
        subprocess.run(["mount", "-o", "loop,commit=300", image, folder], check=True)
        self.callback(subprocess.run, ["umount", "--lazy", folder])
        return folder

    def synced_messages(self):
        """Counts the messages in `out` that survive if the power fails now, or as the first input goes."""
        journal = (self.top / "journal").read_text().split("gone ")[0]
        sizes = {int(inode): int(size) for inode, size in re.findall(r"size (\d+) (\d+)", journal)}
        names = {pathlib.Path(name) for name in re.findall(r"name (.*)", journal)}
        return sum(
            file.read_bytes()[: sizes.get(file.stat().st_ino, 0)].count(b"\rNTE|")
            for file in self.top.glob("out/*/*.hl7")
            if {file, file.parent, file.parent.parent} <= names
        )


def sent_files_survive_power_loss(site, mode, queued, count):
    site.channel(mode, site.three_writers(queueEnabled=queued))
    site.start()
    assert all(map(site.offer, controls(count)))
    if queued:
        site.wait_for_sent(3 * count)
    expect(site.synced_messages(), 3 * count)


def output_is_synced_before_input_goes(site, mode, action):
    other = site.channel(
        "disabled",
        [site.writer("routed", "all.hl7", outputAppend=True)],
        ("Channel Reader", {}),
        "other",
    )
    script = (
        f"var folder = '{site.top}/out/script'; new java.io.File(folder).mkdirs();"
        "FileUtil.write(folder + '/a.hl7', false, connectorMessage.getEncodedData());"
        "router.routeMessage('other', connectorMessage.getEncodedData());"
    )
    others = [("Channel Writer", dict(channelId=other)), ("JavaScript Writer", dict(script=script))]
    site.channel(
        mode, site.three_writers() + others, site.reader(adt(b"C"), afterProcessingAction=action)
    )
    site.start()
    until(lambda: not site.input.exists(), "the input to go")
    expect(site.synced_messages(), 6)


def fill_disk_during_a_send(site, queued):
    """Leaves the engine with one message that is delivered but not recorded."""
    site.channel("production", [site.sender(queued)])
    site.on_delivery[b"first"] = (site.top / "full").touch
    site.start()
    threading.Thread(target=site.offer, args=(b"first",), daemon=True).start()
    until(
        lambda: len(site.delivered) > 1 or "storageProblem" in site.status(), "the problem to show"
    )
    expect(site.delivered, [b"first"])


def full_disk_delivers_once(site, queued):
    fill_disk_during_a_send(site, queued)
    expect(site.get("/healthz"), "storage problem\n")
    expect(re.findall(r"(?m)^millrace_channel_storage_problem.* (.)$", site.get("/metrics")), ["1"])
    (site.top / "low").touch()
    until(lambda: site.status()["state"] == "PAUSED", "the source to pause")
    until(lambda: socket.socket().connect_ex(("127.0.0.1", site.port)), "the port to close")
    start = subprocess.run(
        [site.options.millrace, "start", "--data-dir", site.data, "--channel", "main"],
        capture_output=True,
    )
    expect((start.returncode, b"resume by itself" in start.stderr), (1, True))
    (site.top / "full").unlink()
    site.wait_for_sent(1)
    (site.top / "low").unlink()
    until(lambda: site.offer(b"second"), "the source to resume")
    site.wait_for_sent(2)
    expect(site.delivered, [b"first", b"second"])
    until(lambda: site.get("/healthz") == "ok\n", "the next trial write")
    status = site.status()
    expect(
        (status["state"], status.get("storageProblem"), status["statistics"]["sent"]),
        ("STARTED", None, 2),
    )
    site.engine.stop()
    events = site.cli("events")
    for name in (
        "Database unavailable",
        "Database available",
        "Disk space low",
        "Disk space available",
    ):
        assert name in events, f"no event {name}"
    assert (
        "Disk space available" in next(site.data.rglob("millrace.log")).read_text()
    ), "the log did not resume"


def full_disk_does_not_block(site, command):
    fill_disk_during_a_send(site, queued=False)
    site.cli(command, "--channel", "main")
    until(lambda: site.status()["state"] == "STOPPED", "the channel to stop")


def deleting_uses_the_reserve(site):
    site.channel("production", [site.writer("plain")])
    site.start()
    assert site.offer(b"C")
    site.cli("pause", "--channel", "main")
    for flag in "full", "low":
        (site.top / flag).touch()
    site.cli("delete-messages", "--channel", "main", "--since", "1")
    expect(site.engine.messages("main"), [])
    until(lambda: "storageProblem" in site.status(), "the problem to show")
    (site.top / "low").unlink()
    until(lambda: "storageProblem" not in site.status(), "the problem to clear")
    until((site.data / "millrace.reserve").exists, "a new reserve")
    assert not site.offer(b"D"), "the user's pause was ended"


def batch_resumes(site, mode, count=20, is_replaced=False):
    every, cut, started = controls(count), count * 3 // 5, threading.Event()
    content = b"".join(map(adt, every))
    site.channel(
        mode,
        [site.sender(queued=False)],
        site.reader(content, processBatch=True, pollOnStart=False, pollingFrequency=300),
    )
    site.on_delivery[every[cut]] = lambda: (
        started.wait(),
        site.engine.process.kill(),
        site.engine.process.wait(),
    )
    site.start()
    started.set()
    site.engine.process.wait(120)
    if is_replaced:
        os.replace(shutil.copy2(site.input, site.top / "copy"), site.input)
    site.start()
    until(lambda: not site.input.exists(), "the input to go")
    # Only the message whose response the kill cut off is sent again.
    expect(len(site.delivered), cut + 1 + count if is_replaced else count + 1)
    expect(site.delivered, every[: cut + 1] + every[0 if is_replaced else cut :])


def answered_batch_is_finished(site, listener, ending, mode="production", count=6):
    every, stalled, released = controls(count), threading.Event(), threading.Event()
    site.channel(
        mode,
        [site.sender(queued=False)],
        (
            listener + " Listener",
            dict(
                host="127.0.0.1",
                port=site.port,
                processBatch=True,
                firstResponse=True,
                responseVariable="Auto-generate (Destinations completed)",
            ),
        ),
    )
    site.on_delivery[every[1]] = lambda: (stalled.set(), released.wait())
    site.start()
    site.callback(released.set)
    content, path = b"".join(map(adt, every)), "/"
    if listener == "Web Service":
        path = "/services/Mirth"
        content = (
            b'<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
            b'<m:acceptMessage xmlns:m="http://ws.connectors.connect.mirth.com/"><arg0><![CDATA[%s]]></arg0>'
            b"</m:acceptMessage></s:Body></s:Envelope>" % content
        )
    if listener == "TCP":
        connection = site.enter_context(contextlib.closing(Mllp(site.port)))
        reply = connection.send(content)
    else:
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", site.port, timeout=60)
        ) as client:
            client.request("POST", path, content, {"Content-Type": "text/xml"})
            reply = client.getresponse().read()
    assert b"MSA|AA|" + every[0] in reply and stalled.wait(60), reply
    if ending == "next frame":
        connection.socket.sendall(b"\x0b" + adt(b"next") + b"\x1c\r")
        released.set()
        assert accepted(connection.reply(), b"next")
        return expect(site.delivered, every + [b"next"])
    if ending == "stop":
        stopping = threading.Thread(target=site.cli, args=("stop", "--channel", "main"))
        stopping.start()
        until(lambda: site.status()["state"] == "STOPPING", "the stop to begin")
        released.set()
        stopping.join()
        expect(json.loads(site.cli("status"))["undelivered"]["waiting"], count - 2)
        expect(site.engine.statistics("main")["queued"], count - 2)
        site.cli("start", "--channel", "main")
        site.wait_for_sent(count)
        return expect(site.delivered, every)
    if ending == "halt":
        site.cli("halt", "--channel", "main")
        site.cli("start", "--channel", "main")
    else:
        site.engine.process.kill()
        site.engine.process.wait()
        site.start()
    if mode == "raw":
        site.wait_for_sent(count - 1)  # The message in progress is shown as interrupted.
        expect(site.engine.statistics("main")["error"], 1)
        expect(site.delivered, every)
    else:
        site.wait_for_sent(count)
        expect(site.delivered, every[:2] + every[1:])


def queue_keeps_malformed_text(site):
    site.channel(
        "production",
        [site.writer("plain", queueEnabled=True, charsetEncoding="UTF-8")],
        ("Channel Reader", {}),
    )
    channel = xml.parse(site.files[0])
    channel.find("sourceConnector/transformer/elements").clear()  # A script would replace the byte.
    channel.find("preprocessingScript").text = ""
    channel.write(site.files[0])
    site.start()
    site.cli("stop", "--channel", "main", "--destination", "1")
    message = adt(b"C", b"caf\xe9")
    (site.top / "message").write_bytes(message)
    site.cli("send", "--channel", "main", str(site.top / "message"))
    site.engine.stop()
    site.start()
    site.cli("start", "--channel", "main", "--destination", "1")
    until(lambda: not site.engine.statistics("main")["queued"], "the queue to drain")
    expect([file.read_bytes() for file in site.top.glob("out/plain/*.hl7")], [message])


def kept_batch_is_read_again(site):
    every = controls(3)
    site.channel(
        "production",
        [site.sender(queued=False)],
        site.reader(b"".join(map(adt, every)), processBatch=True, afterProcessingAction="NONE"),
    )
    site.start()
    until(lambda: len(site.delivered) >= 6, "a second poll")
    expect(site.delivered[:6], every * 2)


def ext4_power_loss(site):
    site.disk = site.mount("disk", 64)
    site.channel("production", site.three_writers())
    site.start()
    assert all(map(site.offer, controls(100)))
    shutil.copy(site.top / "disk.img", site.top / "after.img")
    after = site.mount("after")
    with contextlib.closing(sqlite3.connect(after / "data" / "millrace.db")) as database:
        expect(database.execute("SELECT count(*) FROM d_mm1 WHERE status = 'S'").fetchone()[0], 300)
    expect(sum(file.read_bytes().count(b"\rNTE|") for file in after.glob("out/*/*.hl7")), 300)


def ext4_full_disk(site, filled_by, *deletion):
    site.disk = site.mount("disk", 16)
    site.channel("production", [site.sender(queued=True)])
    site.start()
    acknowledged = []
    for control in controls(60 if filled_by == "others" else 5000):
        if not site.offer(control, base64.b64encode(os.urandom(20000))):
            break
        acknowledged.append(control)
    if filled_by == "others":
        site.wait_for_sent(len(acknowledged))
        subprocess.run(
            ["dd", "if=/dev/zero", f"of={site.disk}/filler", "bs=1k"], capture_output=True
        )
    until(
        lambda: len(set(site.delivered)) < len(site.delivered)
        or site.status()["state"] == "PAUSED",
        "the source to pause",
    )
    expect(len(site.delivered), len(set(site.delivered)))
    if "--all" in deletion:
        site.wait_for_sent(len(acknowledged))
    site.cli("delete-messages", "--channel", "main", *deletion)
    until(lambda: site.offer(b"last"), "the source to resume")
    until(lambda: b"last" in site.delivered, "the last message")
    expect(site.delivered, acknowledged + [b"last"])


class FaultyLink(socketserver.BaseRequestHandler):
    """Forwards to PostgreSQL. Of every five commits, one loses its request and one its response."""

    def handle(self):
        site = self.server.site
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as server:
            if site.refusals > 0:
                site.refusals -= 1
                return
            server.connect(site.postgres)
            while data := (ready := select.select([self.request, server], [], [])[0][0]).recv(
                65536
            ):
                if ready is self.request and site.is_faulty and data.endswith(b"COMMIT\0"):
                    site.commits += 1
                    if site.commits % 5 == 3:
                        server.sendall(data)
                        server.recv(65536)
                    if site.commits % 5 in (0, 3):
                        site.refusals = 2
                        return
                (server if ready is self.request else self.request).sendall(data)


def lost_commits_deliver_once(site, queued):
    subprocess.run(
        [site.options.millrace, "status", "--data-dir", site.data], capture_output=True
    )  # Creates the database.
    address, folder = (site.data / "database").read_text().strip().split("host=")
    site.postgres, site.is_faulty, site.commits, site.refusals = (
        f"{folder}/.s.PGSQL.5432",
        False,
        0,
        0,
    )
    site.serve(socketserver.ThreadingUnixStreamServer(f"{site.top}/.s.PGSQL.5432", FaultyLink))
    (site.data / "database").write_text(f"{address}host={site.top}\n")
    site.channel("production", [site.sender(queued)])
    site.start()
    site.is_faulty, every = True, controls(15)
    for control in every:
        until(lambda: site.offer(control), "an acknowledgment")
    site.wait_for_sent(len(every))
    site.is_faulty = False
    assert site.commits > 15
    expect(site.delivered, every)
    in_memory = site.engine.statistics("main")
    expect((in_memory["received"], in_memory["sent"], in_memory["queued"]), (15, 15, 0))
    site.engine.stop()
    site.refusals = 0
    site.start()
    expect(site.engine.statistics("main"), in_memory)


def sql(site, *statements):
    """Runs statements in the workspace's PostgreSQL database, and returns the output."""
    statements = "SET default_transaction_read_only = off", *statements
    return subprocess.check_output(
        [
            programs() / "psql",
            "-XqAt",
            "-v",
            "ON_ERROR_STOP=1",
            (site.data / "database").read_text().strip(),
            *(f"--command={each}" for each in statements),
        ],
        text=True,
    ).strip()


ENGINE_SESSIONS = (
    "FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'millrace'"
)


@contextlib.contextmanager
def unwritable_file(site):
    (site.top / "full").touch()
    yield
    (site.top / "full").unlink()


@contextlib.contextmanager
def session_setting(site, setting):
    database = sql(site, "SELECT current_database()")
    sql(
        site,
        f"ALTER DATABASE {database} SET {setting}",
        f"SELECT pg_terminate_backend(pid) {ENGINE_SESSIONS}",
    )
    yield
    sql(site, "SET ROLE NONE", f"ALTER DATABASE {database} RESET ALL")


@contextlib.contextmanager
def frozen_sessions(site):
    with contextlib.ExitStack() as thaw:
        for process in map(int, sql(site, f"SELECT pid {ENGINE_SESSIONS}").split()):
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, signal.SIGSTOP)
                thaw.callback(os.kill, process, signal.SIGCONT)
        yield


OUTAGES = {
    "unwritable": unwritable_file,
    "frozen": frozen_sessions,
    "read-only": lambda site: session_setting(site, "default_transaction_read_only = on"),
    "unprivileged": lambda site: session_setting(site, "role = pg_read_all_data"),
}


def idle_engine_reports_outage(site, outage):
    site.channel("production", [site.sender(queued=False)])
    site.start()
    assert "storageProblem" not in site.status()
    with OUTAGES[outage](site):
        until(lambda: site.get("/healthz") == "storage problem\n", "the health check to fail")
        status = json.loads(site.cli("status"))
        assert status["storageProblem"] and status["channels"][0]["storageProblem"]
        until(lambda: "Database unavailable" in (site.data / "serve.log").read_text(), "the report")
    until(lambda: site.get("/healthz") == "ok\n", "the health check to pass")
    until(lambda: site.offer(b"after"), "an acknowledgment")
    until(lambda: "Database available" in site.cli("events"), "the events")
    assert "Database unavailable" in site.cli("events")


SUITES = {
    "simulated": [
        (sent_files_survive_power_loss, "production", False, 100),
        (sent_files_survive_power_loss, "development", True, 5),
        (output_is_synced_before_input_goes, "metadata", "DELETE"),
        (output_is_synced_before_input_goes, "disabled", "MOVE"),
        (full_disk_delivers_once, True),
        (full_disk_delivers_once, False),
        (full_disk_does_not_block, "halt"),
        (full_disk_does_not_block, "stop"),
        (deleting_uses_the_reserve,),
        (batch_resumes, "production", 500),
        (batch_resumes, "raw"),
        (batch_resumes, "disabled"),
        (batch_resumes, "metadata", 20, True),
        (kept_batch_is_read_again,),
        (queue_keeps_malformed_text,),
        (answered_batch_is_finished, "TCP", "next frame", "production", 200),
        (answered_batch_is_finished, "TCP", "halt", "raw"),
        *((answered_batch_is_finished, "TCP", ending) for ending in ("kill", "halt", "stop")),
        (answered_batch_is_finished, "HTTP", "stop"),
        (answered_batch_is_finished, "Web Service", "halt"),
        (idle_engine_reports_outage, "unwritable"),
    ],
    "postgres": [
        (lost_commits_deliver_once, True),
        (lost_commits_deliver_once, False),
        (batch_resumes, "production"),
        *(
            (idle_engine_reports_outage, outage)
            for outage in ("read-only", "unprivileged", "frozen")
        ),
    ],
    "ext4": [
        (ext4_power_loss,),
        (ext4_full_disk, "messages", "--status", "SENT"),
        (ext4_full_disk, "others", "--status", "SENT"),
        (ext4_full_disk, "others", "--all", "--restart"),
    ],
}


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--shim", type=os.path.abspath)
    parser.add_argument("--suite", choices=SUITES, default="simulated")
    parser.add_argument("--only", default="")
    options, tally = parser.parse_args(), Tally()
    for test, *arguments in SUITES[options.suite]:
        name = " ".join(map(str, [test.__name__, *arguments]))
        if options.only not in name:
            continue
        with Site(options) as site:
            try:
                test(site, *arguments)
                print("ok  ", name, flush=True)
                tally.add(True)
            except Exception:
                logs = "".join(
                    log.read_text(errors="replace")[-1000:] for log in site.data.glob("serve.log")
                )
                print("FAIL", name, traceback.format_exc(), logs, flush=True)
                tally.add(False)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
