#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `millrace rotate-key`, and kills it at each of its syncs.

    key_rotation.py --millrace BIN --shim libkill_shim.so

The tests of the broker, publisher and AS4 commands cover their tables.
"""

import itertools
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import xml.etree.ElementTree as xml

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from as4_partner import Partner, connect
from driver import until
from harness import check, configure, option_parser, run_checks
from queue_sandbox import CHANNEL, COLUMN, ENCRYPTION, QueueSandbox


def queue_streamed_file(w, content):
    """Leaves one message in the queue, whose attachment is in the spool."""
    (w.folder / "in").mkdir()
    (w.folder / "in" / "scan").write_bytes(content)
    path = w.queue_channel(ENCRYPTION)
    channel = xml.parse(path).getroot()
    configure(
        channel.find("sourceConnector"),
        "File Reader",
        "FileReceiver",
        {
            "host": "in",
            "afterProcessingAction": "DELETE",
            "checkFileAge": "false",
            "pollConnectorProperties/pollOnStart": "true",
        },
    )
    channel.find("sourceConnector/properties").append(
        xml.fromstring("<streaming><enabled>true</enabled></streaming>")
    )
    channel.find("preprocessingScript").text = "return message;"
    channel.find("properties/attachmentProperties/type").text = "None"
    path.write_bytes(xml.tostring(channel))
    with w.running(path):
        until(lambda: not (w.folder / "in" / "scan").exists(), seconds=240)


@check
def a_kill_at_any_step_loses_nothing(w):
    content = os.urandom(300_000)
    queue_streamed_file(w, content)
    files = sorted((w.data / "spool").rglob("*"))
    assert any(file.name.endswith("@0") for file in files), files
    if not w.database.exists():  # On PostgreSQL, a standby's folder can lack the spool.
        spool = (w.data / "spool").rename(w.folder / "spool")
        assert b"engine's spool" in w.run("rotate-key", code=1).stderr
        shutil.rmtree(w.data / "spool", ignore_errors=True)
        spool.rename(w.data / "spool")
    shim = {
        "LD_PRELOAD": w.options.shim,
        "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
    }
    for sync in itertools.count(1):
        done = subprocess.run(
            [w.binary, "rotate-key", "--data-dir", w.data],
            capture_output=True,
            timeout=120,
            env=os.environ | shim | {"KILL_AT_SYNC": str(sync)},
        )
        assert done.returncode in (0, -signal.SIGKILL), (sync, done.stderr)
        assert w.json("check") == [{"messages": 1, "problemCount": 0, "problems": []}], sync
        if done.returncode == 0:
            break
    print(f"  {sync - 1} kills")
    assert (
        len(list(w.data.glob("millrace.key.old-" + "?" * 16))) > 1
    ), "no kill came after the commit"
    assert set((w.data / "spool").rglob("*")) <= set(files)
    w.out.unlink()
    with w.running() as engine:
        until(lambda: engine.statistics(CHANNEL)["queued"] == 0, seconds=240)
    assert (w.out / "1").read_bytes() == content


@check
def queues_and_archives_outlive_the_key(w):
    key = w.folder / "key"
    w.use_key_file(key)
    with w.running(w.queue_channel(ENCRYPTION)):
        w.send_messages(3)
        old = key.read_text()
        assert (
            subprocess.run(
                [w.binary, "rotate-key", "--data-dir", w.data], capture_output=True
            ).returncode
            != 0
        )
        assert key.read_text() == old
    key.chmod(0o640)
    assert pathlib.Path(w.json("rotate-key")[0]["oldKeyFile"]).read_text() == old
    new = key.read_text()
    assert old not in new and key.stat().st_mode & 0o777 == 0o640
    key.write_text(old)
    assert b"wrong key" in w.run("check", code=1).stderr
    key.write_text(new)
    assert b"Rotate key" in w.run("events").stdout
    assert w.deliver() == ({1, 2, 3}, 0)

    with w.running():
        w.run("pruner-settings", "--archive", w.folder / "archive")
        w.run("prune")
    w.run("rotate-key")
    w.run("rotate-key")
    with w.running() as engine:
        w.run("import-messages", "--channel", CHANNEL, *(w.folder / "archive").rglob("*.jsonl"))
        assert [m["connectorMessages"][0]["metaData"] for m in engine.messages(CHANNEL)] == [
            {"MRN": COLUMN.decode()}
        ] * 3


@check
def damage_is_refused_and_no_old_value_remains(w):
    w.queue(20, ENCRYPTION)
    if not w.database.exists():  # The files of PostgreSQL are out of reach.
        return
    with w.sql() as db:
        values = [
            row[0]
            for row in db.execute("SELECT content FROM d_mc1 UNION SELECT channel FROM channel")
        ]
        db.execute("UPDATE d_ma1 SET type = 'other' WHERE message_id = 7")
    key = (w.data / "millrace.key").read_text()
    assert b"message_id 7" in w.run("rotate-key", code=1).stderr
    assert (w.data / "millrace.key").read_text() == key
    with w.sql() as db:
        db.execute("UPDATE d_ma1 SET type = 'text/plain'")
    w.run("rotate-key")
    files = b"".join(file.read_bytes() for file in w.data.glob("millrace.db*"))
    assert not any(value[:30] in files for value in values)
    w.run("check")


def main():
    parser = option_parser(__doc__)
    parser.add_argument("--shim", required=True, type=os.path.abspath)
    return run_checks(parser.parse_args(), QueueSandbox)


@check
def needs_the_payloads_of_all_unfinished_transfers(w):
    sender, receiver = Partner.pair(w)
    if w.database.exists():  # Only on PostgreSQL can a standby have a spool of its own.
        return
    connect(sender, receiver, {}, "pull")
    for name in "ab":
        sender.drop(name, b"payload")
    with w.running(sender.sending_channel("files")):
        w.wait_for("out", sent=2)
    elsewhere = (w.data / "spool/as4/2").rename(w.folder / "elsewhere")
    assert b"AS4 transfer 2" in w.run("rotate-key", code=1).stderr
    elsewhere.rename(w.data / "spool/as4/2")
    w.run("rotate-key")


if __name__ == "__main__":
    sys.exit(main())
