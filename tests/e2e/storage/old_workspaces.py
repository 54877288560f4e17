#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that receivers get all that earlier versions left waiting or failed, once and in order.

tests/e2e/data/README.md describes the fixtures.
"""

import json
import pathlib
import shutil
import subprocess
import sys
import tarfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

import postgres_server
from as4_partner import Partner
from certificates import Certificate
from harness import TESTS, Sandbox, check, expect, main, until
from old_workspace import (
    AS4_POLICY,
    BURST,
    DECLARED,
    FAILURES,
    PAYLOAD,
    TEXTS,
    broker_client,
    map_folder,
    send,
)


def unpack(box, version):
    major, minor = version
    with tarfile.open(TESTS / f"e2e/data/version_{major}_{minor}.tar.xz") as archive:
        archive.extractall(box.folder / "fixture", filter="fully_trusted")
    return box.folder / "fixture"


def start_postgres(box):
    """Returns the URL of an empty database."""
    server = postgres_server.Server(box.folder)
    server.start()
    box.callback(server.stop)
    return f"postgresql://millrace@/postgres?host={server.home}"


def start_partner(box, fixture):
    """Returns the AS4 partner, after giving its address to the workspace."""
    alpha, beta = (Certificate(fixture, name) for name in ("alpha", "beta"))
    partner = Partner(box.enter_context(Sandbox(box.options)), "beta", certificate=beta)
    partner.trust("alpha", alpha.cert)
    partner.configure(AS4_POLICY, partner.profile("files", "inbound", "alpha", ""))
    partner.box.serve(partner.receiving_channel())

    configuration = json.loads(box.output("as4", "export"))
    configuration["profiles"][0]["http"]["url"] = partner.url
    box.run("as4", "import", "-", stdin=json.dumps(configuration).encode())
    return partner


def serve_with_files(box, *options):
    """Starts the engine, and returns the folder that its channels read and write."""
    files = box.folder / "files"
    (files / "outbox").mkdir(parents=True)
    map_folder(box, files)
    box.serve(options=options)
    return files


def lines_of(file):
    return file.read_text().splitlines() if file.exists() else []


def contents_of(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def expect_repair(box, files):
    expect(lines_of(files / "down/direct"), [])
    (job,) = box.json("jobs")[0]
    if job["state"] == "paused":
        box.run("reprocess", "--resume", job["id"], "--process-again")
    else:
        assert f"Job {job['id']} has been ended" in box.output("events")
        box.run("reprocess", "--channel", "direct", "--all", "--process-again")
    expect(lines_of(files / "down/direct"), FAILURES)
    expect(box.json("messages", "--channel", "direct", "--query", "has:failure"), [])
    return job["state"]


def expect_warnings_to_fail(box, files):
    for text in "warned", "right":
        send(box, "strict", text)
    expect(lines_of(files / "down/strict"), ["right"])


def expect_same_rows(box, fixture, files):
    for message in sorted(fixture.glob("inputs/*/*")):
        box.send(message.parent.name, message.read_bytes())
    expect(contents_of(files / "rows"), contents_of(fixture / "outputs"))


def expect_documents(box):
    until(lambda: box.json("outbound-store")[0]["storedDocuments"] == 0, "the documents")
    with broker_client(box) as client:
        expect(client.bodies("topic://results", name="away", durable=True), TEXTS)
        for address in "queue://orders", "client.lab":
            expect(client.bodies(address), TEXTS)


def expect_formats_of_2_0(box, files):
    box.wait_for("new", sent=1, queued=0)
    expect(list(contents_of(files / "down/new").values()), [DECLARED])
    # expect_warnings_to_fail() has sent an equal message, which would hold this one back.
    damaged = "--channel", "strict", "--id", 1, "--include", "possibly-replaced"
    box.run("reprocess", *damaged, "--stored-content")
    expect(lines_of(files / "down/strict"), ["right", "warned"])
    assert "männlich" in box.output("lookup", "get", "Sex", "M")


def expect_deliveries(box, version, fixture, journal=()):
    """Runs the workspace in box.data. Returns the state in which it found the paused job."""
    partner = start_partner(box, fixture)
    files = serve_with_files(box, "--broker-port", "0")
    state = expect_repair(box, files)
    expect_warnings_to_fail(box, files)
    expect_same_rows(box, fixture, files)
    expect_documents(box)
    if version >= (2, 0):
        expect_formats_of_2_0(box, files)

    for channel, texts in ("queue", TEXTS), ("journal", list(journal)):
        box.wait_for(channel, sent=len(texts), queued=0)
        expect(lines_of(files / "down" / channel), texts)

    until(lambda: "ACKNOWLEDGED" in box.output("as4", "transfers"), "the receipt")
    partner.box.wait_for("in", received=1, sent=1)
    expect(contents_of(partner.inbox), {"payload": PAYLOAD})
    return state


def open_workspace(box, version, journal=()):
    fixture = unpack(box, version)
    shutil.copytree(fixture / "data", box.data, dirs_exist_ok=True)
    return expect_deliveries(box, version, fixture, journal)


def open_killed_workspace_with_its_folder(box, version):
    fixture = unpack(box, version)
    shutil.copytree(fixture / "data", box.data, dirs_exist_ok=True)
    before = {file: file.read_bytes() for file in fixture.glob("repo/channels/**/*.*")}
    expect(box.json("folder", "--link", fixture / "repo")[0]["issues"], [])
    expect({file: file.read_bytes() for file in fixture.glob("repo/channels/**/*.*")}, before)
    assert "1 passed, 0 failed" in box.output("test", "--channel", "rows0")
    expect(expect_deliveries(box, version, fixture, BURST), "paused")


def restore_backup(box, version):
    fixture = unpack(box, version)
    box.run("restore", fixture / "backup")
    with box.running():
        assert "nothing runs until" in (box.data / "serve.log").read_text()
    box.run("release")
    expect_deliveries(box, version, fixture)


def restore_backup_on_postgresql(box, version):
    fixture = unpack(box, version)
    box.run("restore", fixture / "backup", "--release", "--database", start_postgres(box))
    expect(list(box.data.rglob("*.db")), [])
    expect_deliveries(box, version, fixture)


def open_postgresql_dump(box, version):
    fixture, url = unpack(box, version) / "postgres", start_postgres(box)
    psql = [postgres_server.programs() / "psql", "-X", "-q", "-v", "ON_ERROR_STOP=1"]
    subprocess.run([*psql, "-f", fixture / "dump.sql", url], check=True, stdout=subprocess.DEVNULL)
    (box.data / "database").write_text(url)
    shutil.copytree(fixture / "data", box.data, dirs_exist_ok=True)
    expect(expect_deliveries(box, version, fixture), "paused")


def import_exports(box, version):
    fixture = unpack(box, version)
    said = box.run("import", fixture / "configuration.xml", "--accept", "all").stderr
    assert b"skipped" not in said, said
    box.run("import-messages", "--channel", "queue", fixture / "messages.jsonl")
    files = serve_with_files(box)
    box.run("deploy", "--channel", "queue", "--channel", "strict")
    expect_warnings_to_fail(box, files)

    expect(lines_of(files / "down/queue"), [])
    box.run("reprocess", "--channel", "queue", "--all", "--resend", "--include", "waiting")
    box.wait_for("queue", sent=len(TEXTS), queued=0)
    expect(lines_of(files / "down/queue"), TEXTS)


@check
def workspace_of_1_2(box):
    open_workspace(box, (1, 2))


@check
def killed_workspace_of_1_4(box):
    expect(open_workspace(box, (1, 4), BURST), "paused")


@check
def killed_workspace_of_1_6_with_its_folder(box):
    open_killed_workspace_with_its_folder(box, (1, 6))


@check
def backup_of_1_6(box):
    restore_backup(box, (1, 6))


@check
def backup_of_1_6_on_postgresql(box):
    restore_backup_on_postgresql(box, (1, 6))


@check
def postgresql_dump_of_1_6(box):
    open_postgresql_dump(box, (1, 6))


@check
def exports_of_1_6(box):
    import_exports(box, (1, 6))


@check
def killed_workspace_of_2_0_with_its_folder(box):
    open_killed_workspace_with_its_folder(box, (2, 0))


@check
def backup_of_2_0(box):
    restore_backup(box, (2, 0))


@check
def backup_of_2_0_on_postgresql(box):
    restore_backup_on_postgresql(box, (2, 0))


@check
def postgresql_dump_of_2_0(box):
    open_postgresql_dump(box, (2, 0))


@check
def exports_of_2_0(box):
    import_exports(box, (2, 0))


if __name__ == "__main__":
    sys.exit(main(__doc__))
