#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks channels whose folders are mounted read-only, as they are under the systemd service.

Runs itself in a mount namespace, and exits with 77 where that is not permitted.
"""

import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import FAST_POLLING, check, expect, main, until

MOUNT = ["mount", "--bind", "-o", "ro"]


@contextlib.contextmanager
def read_only(folder):
    subprocess.run([*MOUNT, folder, folder], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", "--lazy", folder], check=True)


def wait_for_log(box, *words):
    def is_logged():
        lines = (box.data / "serve.log").read_text().splitlines()
        return any(all(str(word) in line for word in words) for line in lines)

    until(is_logged, f"a log entry with {words}", seconds=20)


def reader_waits_for(box, folder, setting, actions):
    file = box.folder / "in/a.txt"
    file.parent.mkdir()
    file.write_text("x")
    folder.mkdir(exist_ok=True)
    settings = FAST_POLLING | {"host": file.parent, "checkFileAge": False} | actions
    channel = box.channel("reader", source=("File Reader", "FileReceiver", settings))
    with read_only(folder):
        for channels in [channel], []:
            box.serve(*channels)
            wait_for_log(box, "A folder cannot be written to", setting, folder, "ReadWritePaths")
            wait_for_log(box, "could not poll", setting, folder, "ReadWritePaths")
            expect(box.engine.messages("reader"), [])
    until(lambda: not file.exists(), "the file to be taken")
    expect(len(box.engine.messages("reader")), 1)


@check
def a_file_that_cannot_be_deleted_is_not_read(box):
    reader_waits_for(box, box.folder / "in", "Directory", {"afterProcessingAction": "DELETE"})


@check
def a_file_that_cannot_be_moved_is_not_read(box):
    done = box.folder / "done"
    actions = {"afterProcessingAction": "MOVE", "moveToDirectory": done / "new/${originalFilename}"}
    reader_waits_for(box, done, "Move-to directory", actions)
    expect((done / "new/a.txt/a.txt").read_text(), "x")


def read_only_channels(box, folder):
    """Returns a channel for each way to change `folder`, and one that only reads it."""

    def reader(name, **settings):
        return box.channel(name, source=("File Reader", "FileReceiver", settings))

    (other := box.folder / "other").mkdir()
    writer = {"host": folder, "outputPattern": "a", "template": "x"}
    errors = {"errorReadingAction": "MOVE", "errorResponseAction": "MOVE"}
    return [
        reader("reads", host=folder, afterProcessingAction="NONE"),
        reader("deletes", host=folder, afterProcessingAction="DELETE"),
        reader("renames", host=folder, afterProcessingAction="MOVE", moveToFileName="a"),
        reader("moves", host=other, afterProcessingAction="MOVE", moveToDirectory=folder / "new"),
        reader("rejects", host=other, errorMoveToDirectory=folder, **errors),
        box.channel("writes", destination=("File Writer", "FileDispatcher", writer)),
    ]


@check
def commands_name_the_remedy(box):
    (folder := box.folder / "hl7").mkdir()
    channels = read_only_channels(box, folder)
    box.serve(*channels)

    def warned(*command):
        outputs = {file.stem: box.run(*command, "--channel", file.stem) for file in channels}
        return [
            name
            for name, done in outputs.items()
            for line in (done.stdout + done.stderr).splitlines()
            if b"ReadWritePaths" in line
        ]

    expect(warned("deploy"), [])
    with read_only(folder):
        for command in "validate", "deploy":
            expect(warned(command), ["deletes", "renames", "moves", "rejects", "writes"])


@check
def a_writer_is_deployed_with_a_warning(box):
    out = box.folder / "out"
    out.mkdir()
    settings = {"host": out / "${message.messageId}", "outputPattern": "a", "template": "x"}
    with read_only(out):
        box.serve(box.channel("writer", destination=("File Writer", "FileDispatcher", settings)))
        wait_for_log(box, "A folder cannot be written to", "Directory", out, "ReadWritePaths")
        box.run("send", "--channel", "writer", "-", stdin=b"x", code=None)
        assert "ReadWritePaths" in str(box.engine.messages("writer"))


def run_in_namespace():
    unshare = ["unshare", "--map-root-user", "--mount"]
    with tempfile.TemporaryDirectory() as runtime:
        probe = [*unshare, *MOUNT, runtime, runtime]
        if not shutil.which("unshare") or subprocess.run(probe).returncode:
            print("skipped: mounting is not permitted")
            return 77
        environment = {"IN_MOUNT_NAMESPACE": "1", "INVOCATION_ID": "1", "XDG_RUNTIME_DIR": runtime}
        command = [*unshare, sys.executable, *sys.argv]
        return subprocess.run(command, env=os.environ | environment).returncode


if __name__ == "__main__":
    sys.exit(main(__doc__) if "IN_MOUNT_NAMESPACE" in os.environ else run_in_namespace())
