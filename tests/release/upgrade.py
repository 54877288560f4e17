#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that --millrace delivers what the earlier version --old left waiting or failed in a workspace.

The earlier version fills the workspace while every receiver is down, and is then stopped or killed.
packaging/check_packages.sh runs this with the programs of the packages.
"""

import argparse
import contextlib
import os
import pathlib
import sqlite3
import subprocess
import sys
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import postgres_server
from amqp_peer import Client
from as4_partner import FRAGMENT, SPLIT, Partner, connect
from driver import adt, reserve_port, until
from harness import QUEUED, TESTS, check, expect, option_parser, run_checks
from old_workspace import release_of
from scripted_peers import Http, Peer, http_sender, reply

TEXTS = [adt(b"%d" % n, "Müller ".encode() * 40**n).decode() for n in range(4)]
FILES = {f"{n:05}": os.urandom(size) for n, size in enumerate([5 * FRAGMENT, 100, 2 * FRAGMENT])}
DEAD_MESSAGES = "queue://mq.sys.dmq"


def use(box, program):
    """Makes the sandbox run this program from now on."""
    box.binary = program
    box.options = argparse.Namespace(**vars(box.options) | {"millrace": program})


def wait_for_sent(box, channel, count):
    """Uses the command, because an old engine has another version of the protocol."""

    def sent():
        rows = box.json("status")[0]["channels"]
        return next(row for row in rows if row["name"] == channel)["statistics"]["sent"]

    until(lambda: sent() == count, f"{count} sent by {channel}")


def raw_contents(box, channel):
    sources = [each["connectorMessages"][0] for each in box.engine.messages(channel)]
    return [each["content"]["raw"]["text"] for each in sources]


def failures(box):
    return box.json("messages", "--channel", "direct", "--query", "has:failure")


def broker_client(box):
    url = box.json("broker", "status")[0]["url"]
    return contextlib.closing(Client(int(url.rpartition(":")[2]), container="lab"))


def fill_broker(box):
    with broker_client(box) as client:
        client.detach(client.receiver("topic://results", name="away", durable=True, credit=0))
        for address in "queue://orders", "topic://results", "queue://purged":
            client.send(client.sender(address), *TEXTS)
    box.run("broker", "purge", "queue://purged", "keep")
    # The publisher keeps documents in its outbound store while the broker is offline.
    box.run("document-types", "--save", "order", "--format", "text")
    box.run("broker", "offline")
    box.run("publish", "--type", "order", "--to", "lab", *box.files(TEXTS))


def expect_broker_delivers(box):
    until(lambda: box.json("outbound-store")[0]["storedDocuments"] == 0, "the documents")
    with broker_client(box) as client:
        expect(client.bodies("topic://results", name="away", durable=True), TEXTS)
        for address in "queue://orders", "client.lab", DEAD_MESSAGES:
            expect(client.bodies(address), TEXTS)


def upgrade(box, end):
    """`end` ends the engine of the earlier version. The AS4 partner stays on that version."""
    new = box.binary
    use(box, box.options.old)
    is_from_1_0 = release_of(box) == (1, 0)
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, SPLIT, "push")
    port = reserve_port()
    settings = {"remotePort": port, "ignoreResponse": True, "charsetEncoding": "UTF-8"}
    settings["keepConnectionOpen"] = True  # The receiver then keeps the order.
    broker = ["--broker-port", "0"]
    box.serve(
        box.channel("relay", destination=("TCP Sender", "TcpDispatcher", settings | QUEUED)),
        box.channel("direct", destination=("TCP Sender", "TcpDispatcher", settings)),
        sender.receiving_channel(),
        sender.sending_channel("files"),
        options=broker,
    )
    for text in TEXTS:
        box.run("send", "--channel", "relay", "-", stdin=text.encode())
        box.run("send", "--channel", "direct", "-", stdin=text.encode(), code=None)
    for name, content in FILES.items():
        sender.drop(name, content)
    until(lambda: len(sender.transfers()) == len(FILES), "the transfers")
    wait_for_sent(box, "out", len(FILES))
    fill_broker(box)
    end()

    use(box, new)
    box.serve(options=broker)
    assert "opens no port" in box.json("broker", "status")[0]["problem"]
    box.allow_anonymous()
    expect(raw_contents(box, "relay"), TEXTS)
    expect(box.engine.statistics("relay")["queued"], len(TEXTS))
    expect(len(failures(box)), len(TEXTS))
    expect_broker_delivers(box)

    listener = {"port": port, "responseVariable": "None", "charsetEncoding": "UTF-8"}
    receiver.box.serve(
        receiver.receiving_channel(),
        receiver.box.channel("target", ("TCP Listener", "TcpReceiver", listener)),
    )
    box.wait_for("relay", sent=len(TEXTS), queued=0)
    wait_for_sent(receiver.box, "target", len(TEXTS))
    repair = "reprocess", "--channel", "direct", "--all"
    if is_from_1_0:  # That version did not record whether a failed attempt had sent anything.
        expect(box.json(*repair)[0]["skipped"], len(TEXTS))
        repair += "--include", "may-have-arrived"
    box.run(*repair, "--process-again")
    wait_for_sent(receiver.box, "target", 2 * len(TEXTS))
    expect((raw_contents(receiver.box, "target"), failures(box)), (2 * TEXTS, []))

    until(lambda: sender.count_acknowledged() == len(FILES), "the receipts")
    wait_for_sent(receiver.box, "in", len(FILES))
    maps = [each["connectorMessages"][0]["maps"] for each in receiver.box.engine.messages("in")]
    expect([each["source"]["originalFilename"] for each in maps], list(FILES))
    expect({path.name: path.read_bytes() for path in receiver.inbox.iterdir()}, FILES)


def upgrade_repairs(box, interrupt=lambda: None):
    """Upgrades open failures, repaired messages, copies and a paused job."""
    new = box.binary
    use(box, box.options.old)
    if release_of(box) < (1, 2):
        print("not run: that version has no repairs in place")
        return

    def reprocess(*options):
        return box.json("reprocess", "--channel", "direct", *options, code=None)[0]

    def state():
        outcomes = [each["outcome"] for each in box.json("messages", "--channel", "direct")]
        jobs = [(job["state"], job["results"]) for job in box.json("jobs")[0]]
        # Later versions know further groups, which must be empty.
        groups = reprocess("--all", "--dry-run")["groups"]
        return outcomes, len(failures(box)), {name: n for name, n in groups.items() if n}, jobs

    # Earlier versions have no such choice.
    way = ["--process-again"] if release_of(box) >= (1, 4) else []
    peer = Peer(box, Http)
    box.serve(box.channel("direct", destination=http_sender(peer)))
    for text, peer.answer in zip("abcdefgh", [b""] + [reply(500)] * 7):
        box.run("send", "--channel", "direct", "-", stdin=text.encode(), code=None)
    # Only its source map now says that the first message may have arrived.
    reprocess("--id", 1, "--overwrite", "--include", "may-have-arrived")
    reprocess("--id", 2, "--resend")
    peer.answer = reply(200)
    reprocess("--id", 3, *way)
    reprocess("--id", 4, "--resend")
    nowhere = http_sender(peer, host=f"http://127.0.0.1:{reserve_port()}/")
    box.serve(box.channel("direct", destination=nowhere))
    paused = reprocess("--all", *way)["job"]
    before = state()
    expect((before[1], before[2]["may-have-arrived"], before[3][0][0]), (6, 1, "paused"))
    box.kill()

    use(box, new)
    interrupt()
    box.serve(box.channel("direct", destination=http_sender(peer)))
    after = state()
    expect(after[:3], before[:3])
    assert "repairedConnectors" not in box.output("messages", "--channel", "direct")
    peer.received = []
    if way:
        expect(after[3], before[3])
        box.run("reprocess", "--resume", paused)
    else:  # The job does not say how it is to go on.
        assert f"Job {paused} has been ended" in box.output("events")
        box.run("reprocess", "--channel", "direct", "--all", "--process-again")
    expect((b"".join(peer.received), len(failures(box))), (b"befgh", 1))


def upgrade_warnings_and_paths(box):
    """Upgrades messages with warnings, and the mapping of a Windows path."""
    new = box.binary
    use(box, box.options.old)
    if release_of(box) < (1, 2):
        print("not run: that version has no path mappings")
        return

    def send(text):
        box.run("send", "--channel", "files", "-", stdin=text.encode())

    def found(query):
        return sorted(
            each["messageId"]
            for each in box.json("messages", "--channel", "files", "--query", query)
        )

    writer = {"host": r"C:\hl7\out", "outputPattern": "${message.messageId}", "template": "${ward}"}
    step = "if (msg != 'unknown') $c('ward', String(msg));"
    box.serve()
    box.run("settings", "--set", rf"pathMappings=C:\hl7={box.folder}/mapped")
    box.serve(
        box.channel("files", step=step, destination=("File Writer", "FileDispatcher", writer))
    )
    for text in "north", "unknown", "unknown":
        send(text)
    expect(found("has:warning"), [2, 3])
    box.kill()

    use(box, new)
    box.serve()
    expect(found("has:warning"), [2, 3])
    expect(found("north"), [1])
    for text in "south", "unknown":
        send(text)
    expect((box.folder / "mapped/out/4").read_text(), "south")
    expect(found("has:warning cause:unset-variable"), [2, 3, 5])
    assert r"C:\\hl7" in box.output("endpoints")
    box.run("resolve", "--channel", "files", "--query", "has:warning", "--note", "Phoned")
    expect(found("has:warning"), [])


def upgrade_warning_levels(box):
    """Upgrades the levels of a channel and of the workspace, which 1.4 kept in one setting."""
    new = box.binary
    use(box, box.options.old)
    if release_of(box) != (1, 4):
        print("not run: only 1.4 has that form of warning levels")
        return

    def deliveries():
        peer.received = []
        for name in "strict", "quiet":
            box.run("send", "--channel", name, "-", stdin=b"x", code=None)
        warned = box.json("messages", "--channel", "quiet", "--query", "has:warning")
        return peer.received, warned

    peer = Peer(box, Http)
    names = "strict", "quiet"
    box.serve(
        *(box.channel(each, None, http_sender(peer, content=each + "${a}")) for each in names)
    )
    box.run("warnings", "--set", "unset-variable=off")
    box.run("warnings", "--channel", "strict", "--set", "unset-variable=fail")
    expect(deliveries(), ([b"quiet${a}"], []))
    box.kill()

    use(box, new)
    box.serve()
    expect(deliveries(), ([b"quiet${a}"], []))


def upgrade_sample_replies(box):
    """Upgrades the sample reply of a host, which now belongs to each of its destinations."""
    new = box.binary
    use(box, box.options.old)
    if release_of(box) != (1, 4):
        print("not run: only 1.4 has sample replies for hosts")
        return

    def count_replies():
        box.run("send", "--channel", "lab", "-", stdin=b"x")
        messages = box.engine.messages("lab")
        return sum("Welcome" in str(each["connectorMessages"][1]["content"]) for each in messages)

    sender = "HTTP Sender", "HttpDispatcher", {"host": "http://ehr.invalid:8080/patients"}
    box.run("import", "--isolated", box.channel("lab", destination=sender))
    box.serve(options=["--deploy-all"])
    box.run("endpoints", "--address", "ehr.invalid:8080", "--reply", *box.files(["Welcome"]))
    expect(count_replies(), 1)
    box.kill()

    use(box, new)
    for count in 2, 3:  # The second start finds the reply in its new form.
        box.serve()
        expect(count_replies(), count)


def upgrade_rules_and_rows(box):
    """Upgrades channels with the rules and mapping rows that the editor of 1.5.0 has written."""
    new = box.binary
    use(box, box.options.old)
    if release_of(box) < (1, 5):
        print("not run: these channels need version 1.5")
        return

    def send_all():
        for folder in folders:
            for message in sorted((folder / "messages").iterdir()):
                box.run("send", "--channel", folder.name, message)

    folders = sorted((TESTS / "ui/editor/steps/data/conditions_1_5").iterdir())
    channels = [ET.parse(folder / "channel.xml") for folder in folders]
    files = [box.folder / f"{folder.name}.xml" for folder in folders]
    for channel, file in zip(channels, files):
        channel.find("id").text = channel.find("name").text = file.stem
        channel.write(file)
    box.serve(*files)
    send_all()
    box.kill()

    use(box, new)
    box.serve()
    send_all()
    for folder in folders:
        sources = [each["connectorMessages"][0] for each in box.engine.messages(folder.name)]
        sent = [
            b"" if each["status"] == "FILTERED" else each["content"]["encoded"]["text"].encode()
            for each in sources
        ]
        expect(sent, 2 * [file.read_bytes() for file in sorted((folder / "encoded").iterdir())])


def kill_upgrades(box):
    """Kills the starting engine a little later each time, until an upgrade has been committed."""

    def version(workspace=box.data):
        with contextlib.closing(sqlite3.connect(workspace / "millrace.db")) as database:
            return database.execute("SELECT version FROM schema_version").fetchone()

    fresh = box.folder / "fresh"
    subprocess.run([box.binary, "import", box.channel("any"), "--data-dir", fresh], check=True)
    old = version()
    if old == version(fresh):
        print("nothing to interrupt: both versions have the same schema")
        return
    for milliseconds in range(2000):
        engine = box.spawn("serve")
        time.sleep(milliseconds / 1000)
        engine.kill()
        engine.wait()
        if version() != old:
            return


def use_postgresql(box):
    server = postgres_server.Server(box.folder)
    server.start()
    box.callback(server.stop)
    (box.data / "database").write_text(f"postgresql://millrace@/postgres?host={server.home}")


@check
def after_a_stop(box):
    upgrade(box, lambda: box.engine.stop())


@check
def after_a_kill(box):
    upgrade(box, box.kill)


@check
def after_a_kill_on_postgresql(box):
    use_postgresql(box)
    upgrade(box, box.kill)


@check
def with_repairs(box):
    upgrade_repairs(box)


@check
def with_repairs_and_killed_upgrades(box):
    upgrade_repairs(box, lambda: kill_upgrades(box))


@check
def with_repairs_on_postgresql(box):
    use_postgresql(box)
    upgrade_repairs(box)


@check
def with_warnings_and_paths(box):
    upgrade_warnings_and_paths(box)


@check
def with_warnings_and_paths_on_postgresql(box):
    use_postgresql(box)
    upgrade_warnings_and_paths(box)


@check
def with_rules_and_rows(box):
    upgrade_rules_and_rows(box)


@check
def with_rules_and_rows_on_postgresql(box):
    use_postgresql(box)
    upgrade_rules_and_rows(box)


@check
def with_warning_levels(box):
    upgrade_warning_levels(box)


@check
def with_warning_levels_on_postgresql(box):
    use_postgresql(box)
    upgrade_warning_levels(box)


@check
def with_sample_replies(box):
    upgrade_sample_replies(box)


@check
def with_sample_replies_on_postgresql(box):
    use_postgresql(box)
    upgrade_sample_replies(box)


if __name__ == "__main__":
    parser = option_parser(__doc__)
    parser.add_argument("--old", required=True, type=os.path.abspath)
    sys.exit(run_checks(parser.parse_args()))
