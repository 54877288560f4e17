#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what docs/reference/operations.md describes.

    operations.py --millrace BIN [--only NAME]

The metrics are also checked with `promtool`, if that is on the PATH.
"""

import argparse
import contextlib
import fcntl
import http.client
import json
import os
import pathlib
import pty
import re
import shutil
import socket
import sqlite3
import struct
import subprocess
import sys
import tempfile
import termios
import tty
import xml.etree.ElementTree as xml
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import NOT_DEPLOYED, Millrace, Mllp, accepted, adt, load_channel, reserve_port, until
from harness import configure
from metrics import parse_metrics

NAME = "load_development_8"
CONTROLS = "\x1b]0;title\x07\u009b2J\u202e"


def write_channel(folder, port, *replacements):
    """Writes a channel whose first destination queues its messages, as it cannot write them."""
    (folder / "not_a_folder").touch()
    path, _ = load_channel("development", folder, port)
    text = path.read_text().replace("<queueEnabled>false", "<queueEnabled>true", 1)
    for old, new in ((f"<host>{folder}<", f"<host>{folder}/not_a_folder/out<"), *replacements):
        assert old in text, old
        text = text.replace(old, new, 1)
    path.write_text(text)
    return path


def run(binary, folder, *arguments, code=0):
    done = subprocess.run(
        [binary, *arguments, "--data-dir", folder / "data"], capture_output=True, timeout=60
    )
    assert done.returncode == code, (arguments, done.returncode, done.stderr)
    return done


def on_terminal(binary, folder, *arguments, stream="stdout", term="xterm"):
    """Returns what a command writes to `stream` if that is a terminal of 120 columns."""
    master, slave = pty.openpty()
    tty.setraw(slave)
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("4H", 24, 120, 0, 0))
    environment = {**os.environ, "TERM": term, "TZ": "UTC-2", "LC_ALL": "C.UTF-8"}
    with subprocess.Popen(
        [binary, *arguments, "--data-dir", folder / "data"],
        env=environment,
        **{"stdout": subprocess.DEVNULL, stream: slave},
    ) as process:
        os.close(slave)
        output = b""
        with contextlib.suppress(OSError):  # EIO once the command has ended
            while chunk := os.read(master, 65536):
                output += chunk
    os.close(master)
    assert process.returncode == 0, (arguments, output)
    return output.decode()


@contextlib.contextmanager
def serving(binary, folder, *options):
    """Runs `serve` without waiting for it. Its stderr goes to the file "stderr"."""
    with (
        open(folder / "stderr", "wb") as errors,
        subprocess.Popen(
            [binary, "serve", "--data-dir", folder / "data", *options],
            stdout=subprocess.PIPE,
            stderr=errors,
            text=True,
        ) as process,
    ):
        try:
            yield process
        finally:
            process.terminate()


def notifies_systemd(binary, folder):
    def notifications(name, *options):
        """Returns what `serve` reports if it is stopped once it is ready, and its exit code."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(name.replace("@", "\0"))
            with subprocess.Popen(
                [binary, "serve", "--data-dir", folder / "data", *options],
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
                env={**os.environ, "NOTIFY_SOCKET": name},
            ) as process:
                if process.stdout.readline() == b"ready\n":
                    process.terminate()
            manager.setblocking(False)
            received = []
            try:
                while True:
                    received.append(manager.recv(4096).decode())
            except BlockingIOError:
                return received, process.returncode

    starting = ["STATUS=Opening the workspace", "STATUS=Deploying channels"]
    stopping = "STOPPING=1\nSTATUS=Stopping"
    assert notifications(str(folder / "notify")) == (
        starting + ["READY=1\nSTATUS=Running", stopping],
        0,
    )
    abstract, missing = f"@{folder}/notify", ("--deploy", folder / "missing.xml")
    assert notifications(abstract, *missing) == (starting, NOT_DEPLOYED)
    received, code = notifications(abstract, *missing, "--keep-going")
    assert code == 0 and received[2].startswith("READY=1\nSTATUS=Running; not all"), received


def serves_metrics(binary, folder):
    port, odd_name = reserve_port(), 'a "b" \\ {c},\né'
    # The scripts wait for these files, which holds the engine while it starts and stops.
    wait = "while (!new java.io.File('%s').exists()) java.lang.Thread.sleep(10);"
    channel = write_channel(
        folder,
        port,
        ("<name>append<", f"<name>{odd_name}<"),
        ("<deployScript>", "<deployScript>" + wait % (folder / "start")),
        ("<undeployScript>", "<undeployScript>" + wait % (folder / "stop")),
    )
    with serving(binary, folder, "--metrics", "0", "--deploy", channel) as engine:
        try:
            metrics_port = int(
                re.fullmatch(r"metrics http://127.0.0.1:(\d+)/metrics\n", engine.stdout.readline())[
                    1
                ]
            )

            def request(path, method="GET"):
                with contextlib.closing(
                    http.client.HTTPConnection("127.0.0.1", metrics_port, timeout=60)
                ) as client:
                    client.request(method, path)
                    response = client.getresponse()
                    return response.status, response.read().decode()

            def value(name, **labels):
                (found,) = [
                    each[2]
                    for each in samples
                    if each[0] == name and labels.items() <= each[1].items()
                ]
                return found

            assert request("/healthz") == (503, "starting\n")
            (folder / "start").touch()
            assert engine.stdout.readline() == "ready\n"
            assert request("/healthz") == (200, "ok\n")
            assert request("/")[0] == 404 and request("/metrics", "POST")[0] == 405
            with socket.socket() as other:
                assert other.connect_ex(("127.0.0.2", metrics_port)) != 0

            assert re.search(r"last_message_timestamp_seconds{.*} 0\n", request("/metrics")[1])
            sender = Mllp(port)
            for control in b"SECRET1", b"SECRET2":
                assert accepted(sender.send(adt(control)), control)
            run(binary, folder, "broker", "save", "queue://orders")
            for address in "queue://orders", "queue://SECRET1", "queue://SECRET2":
                run(binary, folder, "broker", "send", address, channel)
            text = until(
                lambda: (text := request("/metrics")[1])
                and not re.search(r"_success\S+ 0", text)
                and re.search(r"queue_retrying.* 1\n", text)
                and text
            )
            assert "SECRET" not in text and "not_a_folder" not in text
            samples = parse_metrics(text)
            assert value("millrace_healthy") == 1
            assert value("millrace_channel_state", channel=NAME, state="started") == 1
            assert value("millrace_channel_state", state="stopped") == 0
            assert value("millrace_channel_messages_total", status="received") == 2
            assert value("millrace_connector_messages_total", connector_id="2", status="sent") == 2
            assert value("millrace_connector_connections", connector_id="0") == 1
            assert value("millrace_stage_runs_total", connector_id="2", stage="sending") == 2
            assert value("millrace_stage_seconds_total", connector_id="2", stage="sending") > 0
            assert value("millrace_queue_messages", connector=odd_name) == 2
            assert value("millrace_queue_oldest_message_age_seconds", connector_id="1") > 0
            assert value("millrace_queue_oldest_message_age_seconds", connector_id="2") == 0
            assert value("millrace_broker_messages", destination="queue://orders") == 1
            assert value("millrace_broker_messages", destination="other") == 2
            assert value("millrace_publisher_stored_documents", connection="local") == 0
            assert 3 < value("process_threads") < 200 and 3 < value("process_open_fds") < 200
            assert (
                1e6 < value("process_resident_memory_bytes") < value("process_virtual_memory_bytes")
            )
            documented = (
                pathlib.Path(__file__).parents[3] / "docs/reference/operations.md"
            ).read_text()
            assert not [name for name, _, _ in samples if f"`{name}`" not in documented]
            if shutil.which("promtool"):
                subprocess.run(["promtool", "check", "metrics"], input=text.encode(), check=True)
                print("promtool accepts the metrics")

            in_use = run(
                binary, folder / "other", "serve", "--metrics", f"127.0.0.1:{metrics_port}", code=1
            )
            assert str(metrics_port).encode() in in_use.stderr
            engine.terminate()
            until(lambda: request("/healthz") == (503, "stopping\n"))
        finally:
            (folder / "start").touch()
            (folder / "stop").touch()
        assert engine.wait() == 0
    for wrong in "", "65536", "-1", ":80", "localhost", "::1:80":
        assert b"--metrics" in run(binary, folder, "serve", "--metrics=" + wrong, code=2).stderr


def shows_failing_sources(binary, folder):
    peer_port, broker_port, http_port = reserve_port(), reserve_port(), reserve_port()
    polling = {
        "pollConnectorProperties/pollingFrequency": "200",
        "pollConnectorProperties/pollOnStart": "true",
    }
    reading = polling | {"checkFileAge": "false"}
    sources = {
        "missing": ("File Reader", "File", reading | {"host": f"{folder}/missing"}),
        "stuck": (
            "File Reader",
            "File",
            reading
            | {
                "host": f"{folder}/in",
                "afterProcessingAction": "MOVE",
                "moveToDirectory": f"{folder}/blocked/done",
            },
        ),
        "database": (
            "Database Reader",
            "Database",
            polling
            | {
                "driver": "org.sqlite.JDBC",
                "url": f"jdbc:sqlite:{folder}/orders.db",
                "select": "SELECT id FROM orders",
                "retryCount": "100000",
                "retryInterval": "200",
            },
        ),
        "script": (
            "JavaScript Reader",
            "JavaScript",
            polling
            | {"script": f"if (!new java.io.File('{folder}/missing').exists()) throw 'down';"},
        ),
        "client": (
            "TCP Listener",
            "Tcp",
            {
                "serverMode": "false",
                "remoteAddress": "127.0.0.1",
                "remotePort": str(peer_port),
                "reconnectInterval": "200",
                "listenerConnectorProperties/host": "127.0.0.1",
                "listenerConnectorProperties/port": "0",
            },
        ),
        "jms": (
            "JMS Listener",
            "Jms",
            {
                "useJndi": "true",
                "jndiProviderUrl": f"amqp://127.0.0.1:{broker_port}",
                "destinationName": "dynamicQueues/orders",
                "jndiInitialContextFactory": "org.apache.qpid.jms.jndi.JmsInitialContextFactory",
                "jndiConnectionFactoryName": "ConnectionFactory",
                "reconnectIntervalMillis": "200",
            },
        ),
        "idle": ("File Reader", "File", reading | {"host": f"{folder}/empty"}),
        "listener": (
            "HTTP Listener",
            "Http",
            {
                "listenerConnectorProperties/host": "127.0.0.1",
                "listenerConnectorProperties/port": str(http_port),
            },
        ),
    }
    for name in "in", "empty":
        (folder / name).mkdir()
    (folder / "in" / "a.hl7").write_bytes(adt(b"1"))
    (folder / "blocked").touch()
    options = []
    for name, (transport, prefix, settings) in sources.items():
        channel = xml.parse(load_channel("development", folder, 0)[0])
        channel.find("id").text = channel.find("name").text = name
        configure(channel.find("sourceConnector"), transport, prefix + "Receiver", settings)
        channel.write(folder / f"{name}.xml")
        options += "--deploy", folder / f"{name}.xml"

    with serving(binary, folder, "--metrics", "0", *options) as engine:
        metrics_port = int(re.search(r":(\d+)/metrics", engine.stdout.readline())[1])
        assert engine.stdout.readline() == "ready\n", (folder / "stderr").read_text()

        def expect_failing(names):
            until(
                lambda: names
                == {
                    row["name"]
                    for row in json.loads(run(binary, folder, "status").stdout)["channels"]
                    if row.get("sourceFailing")
                },
                f"{names} to be failing",
            )
            with contextlib.closing(
                http.client.HTTPConnection("127.0.0.1", metrics_port, timeout=60)
            ) as client:
                client.request("GET", "/metrics")
                samples = parse_metrics(client.getresponse().read().decode())
            for metric, expected in ("millrace_channel_source_failing", names), (
                "millrace_queue_retrying",
                set(),
            ):
                assert {
                    labels["channel"] for name, labels, value in samples if name == metric and value
                } == expected
            table = on_terminal(binary, folder, "status")
            assert set(re.findall(r"^(\S+) +Source +failing ", table, re.MULTILINE)) == names, table

        with socket.create_connection(("127.0.0.1", http_port), timeout=60) as stranger:
            stranger.sendall(b"nonsense\r\n\r\n")
            stranger.recv(1)
        failing = set(sources) - {"idle", "listener"}
        expect_failing(failing)
        run(binary, folder, "pause", "--channel", "missing")
        expect_failing(failing - {"missing"})
        run(binary, folder, "start", "--channel", "missing")
        expect_failing(failing)

        (folder / "missing").mkdir()
        (folder / "blocked").unlink()
        with contextlib.closing(sqlite3.connect(folder / "orders.db", timeout=60)) as database:
            database.execute("CREATE TABLE orders (id INT)")
        run(binary, folder, "broker", "settings", f"port={broker_port}", "allowsAnonymous=true")
        run(binary, folder, "broker", "online")
        with socket.create_server(("127.0.0.1", peer_port)):
            expect_failing(set())


def logs_json(binary, folder):
    port = reserve_port()
    channel = write_channel(
        folder,
        port,
        (
            "<deployScript>",
            r"<deployScript>logger.error('a\n\u009b\u2028 ftp://me:hunter2@host/');",
        ),
        ("<preprocessingScript>", "<preprocessingScript>throw message;"),
    )
    for options, is_withheld in ((), True), (("--log-confidential",), False):
        with serving(
            binary,
            folder,
            "--log-format",
            "json",
            "--keep-going",
            "--deploy",
            channel,
            "--deploy",
            folder / "missing.xml",
            *options,
        ) as engine:
            assert engine.stdout.readline() == "ready\n"
            Mllp(port).send(adt(b"SECRET"))
        for file in folder / "data" / "millrace.log", folder / "stderr":
            text = file.read_text()
            entries = [json.loads(line) for line in text.splitlines()]
            for entry in entries:
                assert set(entry) == {
                    "time",
                    "level",
                    "logger",
                    "thread",
                    "message",
                    "fields",
                }, entry
                assert re.fullmatch(r"[-\d]{10}T[:\d]{8}\.\d{3}Z", entry["time"])
            assert (
                ("SECRET" not in text) == is_withheld
                and "hunter2" not in text
                and "\u009b" not in text
            )
            assert any(
                entry["level"] == "error"
                and entry["message"] == "a\n\u009b\u2028 ftp://me:***@host/"
                for entry in entries
            ), text
            assert not is_withheld or any(
                "(withheld)" in entry["fields"].values() for entry in entries
            )
        assert any("missing.xml" in entry["message"] for entry in entries)
    assert b"text or json" in run(binary, folder, "serve", "--log-format", "xml", code=2).stderr


def gives_the_journal_priorities(binary, folder):
    channel = write_channel(
        folder,
        reserve_port(),
        ("<deployScript>", "<deployScript>logger.error('a'); logger.warn('b');"),
    )
    (stream := folder / "stderr").touch()
    # A process also inherits the variable if its output goes elsewhere.
    for inode, expected in (stream.stat().st_ino, {"<3>", "<4>"}), (0, set()):
        with mock.patch.dict(os.environ, JOURNAL_STREAM=f"{stream.stat().st_dev}:{inode}"):
            with serving(binary, folder, "--deploy", channel) as engine:
                assert engine.stdout.readline() == "ready\n"
        assert set(re.findall(r"(?m)^<\d>", stream.read_text())) == expected
    assert "<3>" not in (folder / "data" / "millrace.log").read_text()


def prints_tables(binary, folder):
    def table(*arguments):
        text = on_terminal(binary, folder, *arguments)
        assert text.replace("\n", "").isprintable(), text
        return text.splitlines()

    def cells(line):
        return re.split(r"  +", line.strip())

    port = reserve_port()
    (folder / "data").mkdir(0o700)
    engine = Millrace(
        binary, folder / "data", [write_channel(folder, port, ("<name>to nothing<", "<name>検査<"))]
    )
    try:
        assert accepted(Mllp(port).send(adt(b"1").replace(b"LOADAPP", CONTROLS.encode())), b"1")
        until(lambda: table("status")[0].startswith("NEEDS ATTENTION"), "the failed attempt")
        assert cells(table("status")[1])[:3] == [NAME, "append", "failing"]
        assert table("status")[-5:] == [
            "NAME                STATE    WAITING  FAILED  RECEIVED  FILTERED  SENT",
            "load_development_8  STARTED        1       0         1         0     1",
            "  Source            STARTED        0       0         1         0     0",
            "  append            STARTED        1       0         1         0     0",
            "  検査              STARTED        0       0         1         0     1",
        ], table("status")
        assert cells(table("queues")[1])[:5] == [NAME, "1", "append", "STARTED", "1"]
        assert (
            on_terminal(binary, folder, "status", "--json").encode()
            == run(binary, folder, "status").stdout
        )
        assert table("status", "--threads")[0] == "THREAD"
        run(binary, folder, "broker", "send", "queue://orders", folder / "not_a_folder")
        assert ["queue://orders", "AUTOMATIC", "1"] in [
            cells(line)[:3] for line in table("broker", "status")
        ]
        assert cells(table("broker", "browse", "queue://orders")[0])[:2] == ["NUMBER", "BYTES"]
        run(binary, folder, "create-certificate", "--alias", "lab")
        run(binary, folder, "document-types", "--save", "order")
    finally:
        engine.stop()

    messages = "messages", "--channel", NAME
    rows, stored = table(*messages), json.loads(run(binary, folder, *messages).stdout)
    assert cells(rows[0]) == ["ID", "CONNECTOR", "STATUS", "RECEIVED", "RAW"] and len(rows) == 4
    assert (
        r"\u001b]0;title\u0007\u009b2J\u202e" in rows[1]
        and rows[1].endswith("...")
        and len(rows[1]) == 120
    )
    assert (
        int(cells(rows[1])[3][11:13])
        == (int(stored["connectorMessages"][0]["receivedDate"][11:13]) + 2) % 24
    )
    for option in ("--json",), ("--id", "1", "--json"):
        assert [json.loads(line) for line in table(*messages, *option)] == [stored]
    assert "\u202e" in run(binary, folder, *messages).stdout.decode()

    for arguments, headings in {
        ("events",): "ID TIME LEVEL OUTCOME NAME ATTRIBUTES",
        ("history",): "KIND ID DELETED NAME",
        ("history", "--channel", NAME): "REVISION TIME CAUSE NAME",
        ("certificates",): "ALIAS STATUS VALID UNTIL KEY SUBJECT HOSTS",
        ("document-types",): "NAME VERSION FORMAT STORAGE TIME TO LIVE CONNECTION",
        ("outbound-store",): "CONNECTION STATE STORED BYTES SENT",
        ("alerts",): "(none)",
        ("as4", "transfers"): "(none)",
    }.items():
        assert table(*arguments)[0].split() == headings.split(), (arguments, table(*arguments))


def shows_progress(binary, folder):
    port, erase = reserve_port(), "\r\x1b[K"
    (folder / "data").mkdir(0o700)
    engine = Millrace(binary, folder / "data", [load_channel("development", folder, port)[0]])
    try:
        sender = Mllp(port)
        for control in b"1", b"2":
            assert accepted(sender.send(adt(control)), control)
    finally:
        engine.stop()
    export = "export-messages", "--channel", NAME, "--all"
    for top, arguments, expected in (
        (folder, (*export, folder / "a.xml"), r"Exporting \[[#.]{20}\] +\d+%  \d+:\d\d"),
        (folder, ("check",), r"Checking  \d+:\d\d"),
        (folder, ("backup", "--with-key", folder / "backup"), "Backing up"),
        (folder / "copy", ("restore", folder / "backup"), "Restoring"),
    ):
        text = on_terminal(binary, top, *arguments, stream="stderr")
        warnings = {"backup": "anyone who has the backup", "restore": "nothing runs"}
        if arguments[0] in warnings:  # They must come after the progress has been erased.
            text, warning = text.split("millrace: warning: ", 1)
            assert warning.startswith(warnings[arguments[0]]), warning
        if arguments[0] == "restore":
            text, created = text.split("millrace: created a workspace in ")
            assert created == f"{top / 'data'}\n", created
        assert re.search(expected, text) and text.endswith(erase + "\r") and "\n" not in text, repr(
            text
        )
    assert on_terminal(binary, folder, "check", stream="stderr", term="dumb") == ""
    piped = run(binary, folder, *export, folder / "b.xml")
    assert (piped.stdout, piped.stderr) == (b'{"done":2}\n', b"")


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    tests = {
        test.__name__: test
        for test in (
            notifies_systemd,
            serves_metrics,
            shows_failing_sources,
            logs_json,
            gives_the_journal_priorities,
            prints_tables,
            shows_progress,
        )
    }
    parser.add_argument("--only", choices=tests)
    arguments = parser.parse_args()
    for name in [arguments.only] if arguments.only else tests:
        with tempfile.TemporaryDirectory(prefix="millrace-operations-") as top:
            tests[name](arguments.millrace, pathlib.Path(top))
        print("passed:", name)


if __name__ == "__main__":
    main()
