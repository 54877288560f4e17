#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what each choice does by which a secret or a patient leaves the workspace."""

import contextlib
import pathlib
import sqlite3
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port
from harness import check, expect, main
from other_account import listening_ports

MESSAGE = "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\rEVN|A01\rPID|1||7||Quixote^Ann\r"


def plain(box, *words, code=0):
    """Runs a command without the choices that the harness adds, and returns all that it prints."""
    command = [box.binary, *map(str, words), "--data-dir", box.data]
    done = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert done.returncode == code, done
    return done.stdout + done.stderr


def forget(box, condition):
    """Removes settings that version 1.6 did not have."""
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        assert database.execute("DELETE FROM configuration WHERE " + condition).rowcount > 0


def attention(box):
    return [each["kind"] for each in box.json("status")[0]["attention"]["items"]]


def ports(box):
    return listening_ports(box.engine.process)


def sender(box, step="1;", **settings):
    settings = {"host": "http://localhost:1/", "username": "lab"} | settings
    return box.channel("lab", destination=("HTTP Sender", "HttpDispatcher", settings), step=step)


@check
def the_port_is_open_only_with_a_user_or_by_choice(box):
    port = reserve_port()
    box.run("broker", "settings", f"port={port}")
    box.serve()
    box.run("broker", "online")
    box.serve()
    expect((ports(box), attention(box)), ([], []))
    for change, expected in (
        (["set-user", "lab", *box.files(["secret"])], [port]),
        (["remove-user", "lab"], []),
        (["settings", "allowsAnonymous=true"], [port]),
        (["settings", "allowsAnonymous=false"], []),
    ):
        box.run("broker", *change)
        expect((ports(box), attention(box)), (expected, []))


@check
def a_port_that_was_asked_for_is_missed(box):
    box.serve(options=["--broker-port", str(reserve_port())])
    expect((ports(box), attention(box)), ([], ["broker"]))
    box.allow_anonymous()
    expect((len(ports(box)), attention(box)), (1, []))


@check
def an_upgrade_says_that_the_port_has_closed_until_it_is_answered(box):
    box.serve()
    box.run("broker", "online")
    box.engine.stop()
    forget(box, "name = 'accessKnown'")
    for _ in range(2):
        box.serve()
        expect((ports(box), attention(box)), ([], ["broker"]))
        assert "opens no port" in (box.data / "serve.log").read_text()
    box.run("broker", "settings", "allowsAnonymous=false")
    expect(attention(box), [])
    box.serve()
    expect((ports(box), attention(box)), ([], []))


@check
def an_export_with_secrets_needs_a_choice(box):
    box.run("import", sender(box, password="${labPassword}", content='{"token": "${token}"}'))
    assert "labPassword" in plain(box, "export", "--all")

    (box.folder / "map.properties").write_text("site=swordfish")
    box.run("import", "--accept", "all", box.folder / "map.properties")
    box.run("settings", "--set", "smtpPassword=mailword")
    box.run("import", "--replace", sender(box, password="hunter2"))
    refusal = plain(box, "export", "--all", code=2)
    for part in "--with-secrets", "--without-secrets", "lock", "password", "map", "mail":
        assert part in refusal, refusal
    complete = box.output("export", "--all", "--with-secrets")
    bare = box.output("export", "--all", "--without-secrets")
    for secret in "hunter2", "swordfish", "mailword":
        assert secret in complete and secret not in bare + refusal, secret

    # The placeholder does not replace what the workspace has.
    box.run("import", "--replace", *box.files([bare]))
    assert "hunter2" in box.output("export", "--channel", "lab", "--with-secrets")

    box.run("import", "--replace", sender(box, step="var a;\nvar password = 'hunter2';"))
    refusal = plain(box, "export", "--channel", "lab", "--without-secrets", code=1)
    assert "line 2" in refusal and "hunter2" not in refusal, refusal


@check
def the_key_in_backups_is_chosen_once(box):
    def holds_key(*options):
        folder = box.folder / f"backup{len(list(box.folder.glob('backup*')))}"
        plain(box, "backup", folder, *options)
        return (folder / "millrace.key").exists()

    box.run("import", box.channel("lab"))
    refusal = plain(box, "backup", box.folder / "refused", code=2)
    assert "--with-key" in refusal and "--without-key" in refusal, refusal
    assert not (box.folder / "refused").exists()
    expect([holds_key("--without-key"), holds_key()], [False, False])
    expect([holds_key("--with-key"), holds_key()], [True, False])
    expect([holds_key("--with-key", "--remember"), holds_key()], [True, True])

    key = (box.data / "millrace.key").rename(box.folder / "key")
    plain(box, "backup", box.folder / "complete", "--key-file", key)
    subprocess.run(
        [box.binary, "restore", box.folder / "complete", "--data-dir", box.folder / "restored"],
        check=True,
        capture_output=True,
    )

    forget(box, "category = 'backup'")
    expect(holds_key("--key-file", key), False)
    key.rename(box.data / "millrace.key")
    expect(holds_key(), True)


@check
def a_new_test_has_a_patient_only_by_choice(box):
    def record(name, text, *options, code=0):
        words = "test", "--channel", "lab", "--record", name, "--input", *box.files([text])
        return plain(box, *words, *options, code=code)

    def tests_with_patient():
        files = [each for each in box.folder.glob("repo/**/tests/*/*") if each.is_file()]
        return {each.parent.name for each in files if b"Quixote" in each.read_bytes()}

    box.run("import", box.channel("lab"))
    box.run("folder", "--link", box.folder / "repo")
    assert "PID-5" in record("plain", MESSAGE)
    assert "--keep-patient-data" in record("json", '{"name": "Quixote"}', code=1)
    with_note = MESSAGE + "NTE|1||Called her neighbour\r"
    assert "NTE-3" in record("note", with_note, code=1)
    record("note", with_note, "--deidentify")
    record("real", MESSAGE, "--keep-patient-data")
    expect(tests_with_patient(), {"real"})
    assert "3 passed" in plain(box, "test")


if __name__ == "__main__":
    sys.exit(main(__doc__))
