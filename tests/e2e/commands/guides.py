#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands in the pages of the broker and of AS4, as they are written there."""

import pathlib
import re
import shutil
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from certificates import openssl
from driver import reserve_port
from harness import TESTS, check, expect, main, until


def follow(box, guide, block):
    """Runs one block of a guide in a shell, and returns its output."""
    text = (TESTS.parent / f"docs/reference/{guide}.md").read_text()
    commands = re.findall(r"(?s)```sh\n(.*?)```", text)[block].replace("8450", str(reserve_port()))
    function = f'millrace() {{ "{box.binary}" "$@" --data-dir "{box.data}"; }}\n'
    done = subprocess.run(
        ["sh", "-ec", function + commands], cwd=box.folder, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


@check
def broker(box):
    box.serve()
    box.output("broker", "settings", f"port={reserve_port()}")
    follow(box, "broker", 0)
    box.wait_for("Consumer", sent=1)
    expect(
        [file.read_text() for file in (box.folder / "received").iterdir()], ["A first message\n"]
    )
    for command in "example broker", "broker offline", "example broker", "broker online":
        box.run(*command.split())
    until(lambda: box.engine.statistics("Receive admissions")["received"], "a document")


@check
def as4(box):
    box.serve()
    box.run("example", "as4")
    box.run("stop", "--channel", "AS4 archive: receive")
    box.run("example", "as4")
    box.run("start", "--channel", "AS4 archive: receive")
    until(lambda: box.output("as4", "transfers").lower().count("acknowledged") >= 2, "the receipts")
    for name in "clinic", "archive":
        key, cert = box.folder / f"{name}.key", box.folder / f"{name}.crt"
        openssl("req", "-x509", "-nodes", "-subj", "/CN=" + name, "-keyout", key, "-out", cert)
        shutil.copy(cert, box.folder / f"{name}.pem")
        with open(box.folder / f"{name}.pem", "a") as both:
            both.write(key.read_text())
    follow(box, "as4", 0)
    box.output("as4", "transfers", "state=failed")


@check
def templates(box):
    for name, help in re.findall(
        r"(?m)^  ([a-z][\w-]+) {2,}(.*)", box.output("help", "create-channel")
    ):
        options = [
            f"--{key}={value}"
            for key, value in [
                ("port", reserve_port()),
                ("folder", box.folder / name),
                ("to", f"127.0.0.1:{reserve_port()}"),
            ]
            if f"--{key}" in help
        ]
        box.output("create-channel", name, "--name", name, *options)
    assert "JMS Listener" in box.output("export", "--channel", "queue-to-file")
    for arguments, code, reason in [
        (["blank", "--name", "mllp"], 1, "already"),
        (["mllp", "--name", "a"], 2, "needs --port"),
        (["blank", "--name", "a", "--port", "1"], 2, "takes no --port"),
        (["reader-to-queue", "--name", "a", "--set-destination", "queue=b"], 2, "no setting"),
        (["other", "--name", "a"], 2, "no template"),
    ]:
        assert reason in box.run("create-channel", *arguments, code=code, text=True).stderr, reason


if __name__ == "__main__":
    sys.exit(main(__doc__))
