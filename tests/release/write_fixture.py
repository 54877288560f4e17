#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Has the earlier program --millrace fill a workspace, and packs it as a fixture for
tests/e2e/storage/old_workspaces.py. See tests/e2e/data/README.md.
"""

import argparse
import contextlib
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import postgres_server
from as4_partner import Partner, rsa_certificate
from driver import reserve_port, until
from harness import QUEUED, Sandbox, configure, expect
from old_workspace import (
    AS4_POLICY,
    BURST,
    DECLARED,
    FAILURES,
    FOLDER,
    PASSWORD,
    PAYLOAD,
    TEXTS,
    WARNING_STEP,
    broker_client,
    map_folder,
    release_of,
    send,
)

CENTURY = 36500  # days
ENCRYPTED = dict.fromkeys(["encryptData", "encryptAttachments", "encryptCustomMetaData"], True)
ATTACHMENTS = """<attachmentProperties version="4.5.2"><type>Regex</type>
<className>com.mirth.connect.server.attachments.regex.RegexAttachmentHandlerProvider</className>
<properties><entry><string>regex.pattern0</string><string>&lt;(.+)&gt;</string></entry>
<entry><string>regex.mimetype0</string><string>text/plain</string></entry></properties>
</attachmentProperties>"""
BURST_STEP = f"""for (var n = 0; n < {len(BURST)}; n++) router.routeMessage('journal', String(n));
FileUtil.write(String(msg), false, 'done'); java.lang.Thread.sleep(60000);"""


def writer(folder, name, **settings):
    """Returns a destination that appends each message to a file, as a line."""
    file = {"host": f"{FOLDER}\\{folder}", "outputPattern": name, "charsetEncoding": "UTF-8"}
    return (
        "File Writer",
        "FileDispatcher",
        file | {"template": "${message.encodedData}\n"} | settings,
    )


def queue_channel(box):
    file = box.channel("queue", destination=writer("down", "queue", **QUEUED), settings=ENCRYPTED)
    channel = ET.parse(file)
    properties = channel.find("properties")
    properties.remove(properties.find("attachmentProperties"))
    properties.append(ET.fromstring(ATTACHMENTS))
    properties.find("storeAttachments").text = "true"
    channel.write(file)
    return file


def rows_channel(box, name, original):
    """Returns a copy of a channel whose steps stay, and whose destinations write files."""
    channel = ET.parse(original)
    if (transformer := channel.getroot()).tag == "transformer":
        channel = ET.parse(box.channel(name))
        channel.find("sourceConnector/transformer")[:] = transformer
    channel.find("id").text = channel.find("name").text = name
    configure(channel.find("sourceConnector"), "Channel Reader", "VmReceiver", {})
    for number, each in enumerate(channel.find("destinationConnectors")):
        configure(each, *writer("rows", f"{name}-{number}"))
    channel.write(box.folder / f"{name}.xml")
    return box.folder / f"{name}.xml"


def add_as4(box, fixture):
    """Returns a channel that sends a file to a partner which is not there."""
    alpha, beta = (rsa_certificate(fixture, name, CENTURY) for name in ("alpha", "beta"))
    sender = Partner(box, "alpha", certificate=alpha)
    sender.trust("beta", beta.cert)
    nowhere = f"http://127.0.0.1:{reserve_port()}/as4"
    sender.configure(AS4_POLICY, sender.profile("files", "outbound", "beta", nowhere))
    sender.drop("payload", PAYLOAD)
    sender.outbox.rename(box.folder / "files/outbox")
    sender.outbox = FOLDER + r"\outbox"
    return sender.sending_channel("files")


def fill_broker(box):
    with broker_client(box) as client:
        client.detach(client.receiver("topic://results", name="away", durable=True, credit=0))
        for address in "queue://orders", "topic://results":
            client.send(client.sender(address), *TEXTS)
    # The publisher keeps documents in its outbound store while the broker is offline.
    box.run("document-types", "--save", "order", "--format", "text")
    box.run("broker", "offline")
    box.run("publish", "--type", "order", "--to", "lab", *box.files(TEXTS))


def add_formats_of_2_0(box):
    """Adds a channel with the starting values, a send that has failed for damage, and a table."""
    folder = f"host={FOLDER}\\down\\new"
    template = "reader-to-file", "--folder", box.folder, "--set-destination", folder
    box.run("create-channel", *template, "--name", "new")
    box.run("deploy", "new")
    box.run("send", "--channel", "new", "-", stdin=DECLARED)
    box.wait_for("new", queued=1)
    send(box, "strict", "warned")
    box.run("lookup", "import", "--table", "Sex", *box.files(["key,value\nM,männlich\n"]))


def fill(box, fixture):
    """Leaves the engine running. Writes the inputs and outputs of the rows to `fixture`."""
    files = box.folder / "files"
    files.mkdir()
    (files / "down").touch()  # Nothing can be written below it.
    as4 = add_as4(box, fixture)
    map_folder(box, files)
    if release_of(box) >= (2, 0):
        box.run("warnings", "--set", "file-operation-failed=fail", "--yes")
    else:
        box.run("settings", "--set", "warningsAsErrors=true")
    box.run("broker", "set-user", "lab", *box.files([PASSWORD]))
    rows = {f"rows{number}": each for number, each in enumerate(box.options.rows)}
    box.serve(
        as4,
        queue_channel(box),
        box.channel("direct", destination=writer("down", "direct"), settings=ENCRYPTED),
        box.channel("strict", destination=writer("down", "strict"), step=WARNING_STEP),
        box.channel("journal", destination=writer("down", "journal", **QUEUED)),
        box.channel("burst", step=BURST_STEP, settings={"messageStorageMode": "DISABLED"}),
        *(rows_channel(box, name, original) for name, (original, *_) in rows.items()),
        options=["--broker-port", "0"],
    )

    for channel, texts in ("queue", TEXTS), ("direct", FAILURES):
        for text in texts:
            send(box, channel, text)
    way = ["--process-again"] if "--process-again" in box.output("help", "reprocess") else []
    box.run("reprocess", "--channel", "direct", "--all", *way, code=None)
    expect([job["state"] for job in box.json("jobs")[0]], ["paused"])
    if release_of(box) >= (2, 0):
        add_formats_of_2_0(box)

    for name, (_, *messages) in rows.items():
        (fixture / "inputs" / name).mkdir(parents=True, exist_ok=True)
        for number, message in enumerate(messages):
            box.run("send", "--channel", name, message)
            shutil.copy(message, fixture / "inputs" / name / str(number))
        assert list(files.glob(f"rows/{name}-*")), f"{name} has sent nothing"
    shutil.copytree(files / "rows", fixture / "outputs", dirs_exist_ok=True)

    until(lambda: box.output("as4", "transfers"), "the transfer")
    until(lambda: not list((files / "outbox").iterdir()), "the file to be deleted")
    fill_broker(box)


def add_exports(box, fixture):
    def run(*words):
        """Unlike box.run(), adds no option that an earlier version lacks."""
        if release_of(box) >= (2, 0):
            return box.run(*words).stdout
        return subprocess.check_output([box.binary, *words, "--data-dir", box.data])

    run("test", "--channel", "rows0", "--record", "first", "--input", fixture / "inputs/rows0/0")
    run("folder", "--link", fixture / "repo")
    run("backup", fixture / "backup")
    run("export-messages", "--channel", "queue", "--all", fixture / "messages.jsonl")
    (fixture / "configuration.xml").write_bytes(run("export", "--all"))


def kill_with_a_journal(box):
    box.serve()  # A restart empties the write-ahead log, which keeps the fixture small.
    done = box.folder / "done"
    box.spawn("send", "--channel", "burst", *box.files([str(done)]))
    until(done.exists, "the burst", pause=0.001)
    box.kill()
    copy = shutil.copytree(box.data, box.folder / "copy")  # Opening it would apply the log.
    with contextlib.closing(sqlite3.connect(copy / "millrace.db")) as database:
        query = "SELECT local_channel_id FROM d_channels WHERE channel_id = 'journal'"
        (local,) = database.execute(query).fetchone()
        (applied,) = database.execute(f"SELECT count(*) FROM d_m{local}").fetchone()
    assert applied < len(BURST), "the journal was applied before the kill; run this again"


def add_postgres_dump(options, fixture):
    """Fills a second workspace, which is a fixture of its own in the folder `postgres`."""
    fixture = fixture / "postgres"
    fixture.mkdir()
    with Sandbox(options) as box:
        server = postgres_server.Server(box.folder)
        server.start()
        box.callback(server.stop)
        url = f"postgresql://millrace@/postgres?host={server.home}"
        (box.data / "database").write_text(url)
        fill(box, fixture)
        box.engine.stop()
        subprocess.run([server.bin / "pg_dump", "-f", fixture / "dump.sql", url], check=True)
        (box.data / "database").unlink()
        shutil.copytree(box.data, fixture / "data")


def without_traces(member):
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return (
        None
        if member.name.endswith((".log", ".reserve", "-shm", "alpha.key", "alpha.pem"))
        else member
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--output", required=True, help="the .tar.xz to write")
    parser.add_argument(
        "--rows",
        required=True,
        action="append",
        nargs="+",
        metavar="FILE",
        help="a channel or transformer with rules or mapping rows of that version, then its messages",
    )
    parser.add_argument("--kill", action="store_true", help="leave messages in the journal")
    parser.add_argument(
        "--exports",
        action="store_true",
        help="add a backup, a linked folder, exports and a PostgreSQL dump",
    )
    options = parser.parse_args()

    with Sandbox(options) as box:
        fixture = box.folder / "fixture"
        fixture.mkdir()
        fill(box, fixture)
        if options.exports:
            add_exports(box, fixture)
            add_postgres_dump(options, fixture)
        if options.kill:
            kill_with_a_journal(box)
        box.engine.stop()
        shutil.copytree(box.data, fixture / "data")
        with tarfile.open(options.output, "w:xz", preset=9) as archive:
            for path in sorted(fixture.iterdir()):
                archive.add(path, path.name, filter=without_traces)


if __name__ == "__main__":
    main()
