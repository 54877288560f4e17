#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures what must not grow with the size of a site. Times are CPU seconds.

    bench_large_site.py --millrace BIN [--baseline BIN] [--sizes A,B] [--keep DIR] MEASUREMENT

store     Commands and the window, at 100,000 and 1,000,000 messages with the same failures (7 GB).
          --keep leaves the workspaces in DIR and uses them again; bench_window can open them.
channels  Start, idling, a redeployment and the memory in an outage, at 10, 100 and 500 channels.
commands  validate, test, report, import and export, at 50 and 500 channels that route to each other.
          Each has a test and two warnings. They are in one export, in a folder and in a workspace.
snapshot  What a message costs PostgreSQL while a snapshot is open, as during pg_dump.

The programs take turns at each size. Compare only within one run. The last columns say how many times
each figure has grown from the first size to the last.
"""

import argparse
import contextlib
import os
import pathlib
import re
import resource
import shlex
import shutil
import sqlite3
import subprocess
import sys
import time
import types
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import driver
from bench import build_client
from driver import TESTS, Mllp, Window, accepted, adt, reserve_port, until, usage
from harness import Sandbox
from hub_channels import Receiver
from large_site import LargeSite
from postgres_server import Server

IDLE_SECONDS = 20  # Twice the period of the engine's own check.
COMMANDS = {
    "counts": "status --json",
    "queues": "queues",
    "volume": "volume --period 30d",
    "events": "events",
    "one message": "messages --channel relay0 --id 900",
    "trace": "trace --channel hub --id 900",
    "failed": "messages --all-channels --csv --query outcome:failed",
    "has:failure": "messages --all-channels --csv --query has:failure",
    "waiting": "messages --all-channels --csv --query outcome:waiting",
    "repaired": "messages --all-channels --csv --query has:repair",
    "error text": "messages --all-channels --csv --query error:ward",
    "errors by cause": "errors --all-channels",
    "repair plan": "reprocess --channel feed1 --query has:failure --dry-run",
    "routed repair plan": "reprocess --channel hub --query outcome:failed --dry-run",
    "repair plan for all": "reprocess --channel hub --all --dry-run",
    "fields": "fields --channel relay0 --limit 1000",
    "check-history": "check-history --channel relay0 --last 100 --ignore MSH-7 --ignore MSH-10",
    "redeploy": "deploy --channel relay0",
    "prune nothing": "prune",
    # These read every word list.
    "a name": "messages --all-channels --query Sampleson",
    "a field": "messages --all-channels --query PID-5.1=Sampleson",
    "a column": "messages --all-channels --query mrn=4000402",
}
TEMPLATE = """<codeTemplate version="4.5.2"><id>t{0}</id><name>ward{0}</name><contextSet><delegate>
<contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>
<properties class="com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties">
<type>FUNCTION</type><code>function ward{0}(message) {{
    return message['PV1']['PV1.3']['PV1.3.1'].toString() + '-{0}';
}}</code></properties></codeTemplate>"""


def cost(work, *processes):
    """Returns the CPU seconds of these processes, and of the commands that `work` runs."""

    def used():
        commands = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        # This is the ID of a process's CPU clock on Linux, which is finer than /proc.
        return commands + sum(time.clock_gettime(~each.pid << 3 | 2) for each in processes)

    before = used()
    work()
    return used() - before


def command_cost(box, command):
    """Includes the engine's share. Returns None if the program lacks an option."""
    results = []

    def run():
        results.append(box.run(*shlex.split(command), code=None, timeout=3000))

    seconds = cost(run, box.engine.process)
    assert results[0].returncode in (0, 2), results
    assert "Sampleson" not in command or results[0].stdout.count(b"\n") == 3, results
    return None if results[0].returncode else seconds


def relay_file(box, number, port, receiver_port):
    text = (TESTS / "bench/channels/site/relay/relay.xml").read_text()
    for mark, value in ("@N@", number), ("@IN@", port), ("@OUT@", receiver_port):
        text = text.replace(mark, str(value))
    file = box.folder / f"{number}.xml"
    file.write_text(text)
    return file


def store(box, size):
    site = LargeSite(box)
    if not (box.data / "millrace.db").exists():
        start = time.monotonic()
        site.fill(size)
        yield "seconds to fill", time.monotonic() - start

    engine = box.serve(*site.files).process
    yield "start", usage(engine)["cpu_seconds"]
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database:
        until(lambda: database.execute("SELECT 1 FROM volume_position").fetchall(), seconds=900)
    until(lambda: cost(lambda: time.sleep(5), engine) < 0.25, "the history and the word lists", 900)

    for name, command in COMMANDS.items():
        if not re.search(box.options.only, name):
            continue
        site.send(1)  # The engine would answer from its last count.
        yield name, command_cost(box, command)

    def trickle():
        for _ in range(IDLE_SECONDS):
            site.send(1)
            time.sleep(1)

    if re.search(box.options.only, "window"):
        window = Window(box.binary, box.data, box.folder / "home")
        box.callback(window.kill)
        window.wait_for(box.engine)
        time.sleep(10)
        yield "window, opened", usage(window.process)["cpu_seconds"]
        yield "window, idle", cost(trickle, engine, window.process)


def channels(box, size):
    build_client(box.folder)
    out, *ports = (reserve_port() for _ in range(size + 1))
    receiver = box.peer(
        [box.folder / "mllp_load", "--serve", out, box.folder / "sample"],
        out,
        stdin=subprocess.PIPE,
    )

    def send_to_each():
        for port in ports:
            with contextlib.closing(Mllp(port)) as connection:
                assert accepted(connection.send(adt(b"1")), b"1")

    files = [relay_file(box, number, port, out) for number, port in enumerate(ports)]
    yield "first start", usage(box.serve(*files).process)["cpu_seconds"]
    send_to_each()
    engine = box.serve().process
    yield "start", usage(engine)["cpu_seconds"]

    send_to_each()
    time.sleep(12)
    yield "idle", cost(lambda: time.sleep(IDLE_SECONDS), engine)
    yield "MB", usage(engine)["rss_kib"] / 1024
    yield "redeploy", min(command_cost(box, COMMANDS["redeploy"]) for _ in range(5))

    box.stop_peer(receiver)
    send_to_each()
    yield "outage", cost(lambda: time.sleep(IDLE_SECONDS + 5), engine)
    yield "MB in the outage", usage(engine)["rss_kib"] / 1024
    box.kill()


def site_export(box, size):
    """Writes a backup of channels in tens, each of which routes to the first of its ten."""
    root = ET.Element("serverConfiguration", version="4.5.2")
    members = ET.SubElement(root, "channels")
    templates = ET.fromstring(
        "<codeTemplateLibrary version='4.5.2'><id>site</id><name>Site</name>"
        "<includeNewChannels>true</includeNewChannels><codeTemplates/></codeTemplateLibrary>"
    )
    ET.SubElement(root, "codeTemplateLibraries").append(templates)
    for number in range(20):
        templates.find("codeTemplates").append(ET.fromstring(TEMPLATE.format(number)))

    text = (TESTS / "cases/adt_mllp_basic/channel.xml").read_text()
    for number in range(size):
        channel = ET.fromstring(text.replace("@OUT@", f"out/{number}"))
        channel.find("id").text = f"00000000-0000-4000-8000-{number:012}"
        channel.find("name").text = f"Feed {number}"
        channel.find("sourceConnector//port").text = str(20000 + number)
        channel.find("sourceConnector/transformer//script").text += (
            f"\nif (msg.PID['PID.8'] == 'U') channelMap.put('ward', ward{number % 20}(msg));"
            "\nif (msg.PV1['PV1.2'] == 'E')"
            f" router.routeMessage('Feed {number // 10 * 10 if number % 10 else 1}', msg);"
        )
        members.append(channel)
    file = box.folder / "site.xml"
    file.write_bytes(ET.tostring(root))
    return file


def commands(box, size):
    export, folder, report = site_export(box, size), box.folder / "files", box.folder / "site.html"

    def run(*words):
        return cost(lambda: box.run(*words, timeout=3000))

    def run_on(files, *words):
        command = [box.binary, *words, "--folder", files]
        return cost(lambda: subprocess.run(command, capture_output=True, check=True))

    yield "import", run("import", "--accept", "all", export)
    yield "export", run("export", "--all")
    yield "validate workspace", run("validate")
    yield "link folder", run("folder", "--link", folder)

    [message] = box.files([adt(b"1").decode()])
    box.run("test", "--channel", "Feed 0", "--record", "Admission", "--input", message)
    [tests] = folder.rglob("tests")
    for channel in tests.parent.parent.iterdir():
        if channel.is_dir() and channel != tests.parent:
            shutil.copytree(tests, channel / "tests")

    for name, files in ("export", export), ("folder", folder):
        yield f"validate {name}", run_on(files, "validate")
        yield f"test {name}", run_on(files, "test")
        yield f"report {name}", run_on(files, "report", "--output", report)


def snapshot(box, size):
    server = Server(box.folder)
    server.start()
    box.callback(server.stop)
    url = f"postgresql://millrace@/postgres?host={server.home}"
    (box.data / "database").write_text(url)
    port, receiver = reserve_port(), Receiver(box)
    box.serve(relay_file(box, 0, port, receiver.port))

    dump = box.enter_context(
        subprocess.Popen(
            [server.bin / "psql", "-XAtq", url], stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
    )
    dump.stdin.write(b"BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;\n")
    dump.stdin.flush()
    dump.stdout.readline()

    def server_seconds():
        pid, ticks = server.process.pid, 0
        for each in pid, *pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split():
            with contextlib.suppress(OSError):  # Its parent has the time of one that has ended.
                fields = pathlib.Path(f"/proc/{each}/stat").read_text().rpartition(")")[2].split()
                ticks += sum(map(int, fields[11:15]))
        return ticks / os.sysconf("SC_CLK_TCK")

    # Each figure is the mean of the messages around the one that it names.
    step, connection = 2000, Mllp(port)
    for sent in range(step, size + step + 1, step):
        before = server_seconds()
        for _ in range(step):
            assert accepted(connection.send(adt(b"1")), b"1")
        until(lambda: len(receiver.ids) == sent, "the deliveries")
        yield f"ms at {sent - step // 2}", (server_seconds() - before) / step * 1000


SIZES = {store: "100000,1000000", channels: "10,100,500", commands: "50,500", snapshot: "20000"}


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    measurements = {each.__name__: each for each in SIZES}
    parser.add_argument("measurement", choices=measurements)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--baseline", type=os.path.abspath)
    parser.add_argument("--sizes")
    parser.add_argument("--keep", type=pathlib.Path)
    parser.add_argument("--only", default="", help="a pattern for the rows of `store`")
    args = parser.parse_args()

    driver.PATIENCE = 1200
    resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)
    measure, columns = measurements[args.measurement], {}
    sizes = [int(size) for size in (args.sizes or SIZES[measure]).split(",")]
    for size in sizes:
        for label, binary in ("baseline", args.baseline), ("millrace", args.millrace):
            if not binary:
                continue
            with Sandbox(types.SimpleNamespace(millrace=binary, only=args.only)) as box:
                if args.keep:
                    box.data = args.keep / f"{args.measurement}-{label}-{size}"
                    box.data.mkdir(mode=0o700, parents=True, exist_ok=True)
                columns[f"{label} {size}"] = dict(measure(box, size))

    for label in "baseline", "millrace":
        first, last = (columns.get(f"{label} {size}") for size in (sizes[0], sizes[-1]))
        if first is not last:
            columns[f"{label} growth"] = {
                row: last[row] / figure for row, figure in first.items() if figure and last.get(row)
            }

    print(" " * 20, *(f"{title:>17}" for title in columns))
    for row in dict.fromkeys(name for column in columns.values() for name in column):
        figures = [column.get(row) for column in columns.values()]
        print(f"{row:20}", *(" " * 17 if each is None else f"{each:17.2f}" for each in figures))


if __name__ == "__main__":
    main()
