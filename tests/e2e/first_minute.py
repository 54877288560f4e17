#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a new user meets first: README's command, the help, the examples and templates."""
import os
import pathlib
import re
import shlex
import sqlite3
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import TESTS, Mllp, adt, desktop_program, reserve_port
from harness import check, expect, main

ROOT = TESTS.parent


def as_new_user(box, *command):
    """Runs a command in the clone, with an empty home folder and no display."""
    home = box.folder / "home"
    home.mkdir(exist_ok=True)
    environment = {"HOME": str(home), "PATH": os.environ["PATH"]}
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)


@check
def the_command_of_the_readme_needs_no_workspace(box):
    # run.sh builds the program, and passes its arguments on.
    (line,) = re.findall(r"(?m)^packaging/run\.sh (\w.*)", (ROOT / "README.md").read_text())
    done = as_new_user(box, box.binary, *shlex.split(line))
    expect((done.returncode, done.stderr), (0, ""))
    assert "Patient" in done.stdout, done.stdout
    expect(list((box.folder / "home").rglob("millrace.db")), [])


@check
def help_begins_with_five_commands_and_an_example(box):
    beginning = as_new_user(box, box.binary, "--help").stdout.split("Options:")[0]
    expect(
        re.findall(r"(?m)^  (\w+)", beginning), ["preview", "validate", "test", "import", "serve"]
    )
    assert "millrace preview --channel-file" in beginning, beginning


@check
def a_missing_argument_lists_its_choices(box):
    for command, choice in (
        ("example", "admissions"),
        ("create-channel", "blank"),
        ("broker", "online"),
    ):
        assert choice in box.run(command, code=2, text=True).stderr, command


@check
def the_ui_says_that_there_is_no_display(box):
    done = as_new_user(box, desktop_program(box.binary))
    expect(done.returncode, 2)
    assert "no display" in done.stderr and "serve" in done.stderr, done.stderr


@check
def the_first_example_runs(box):
    box.serve()
    box.run("example", "admissions")
    box.wait_for("ADT example", received=5, error=0)


@check
def the_mllp_templates_do_not_answer_a_filtered_message_with_an_error(box):
    rule = """<com.mirth.connect.plugins.javascriptrule.JavaScriptRule><sequenceNumber>0</sequenceNumber>
    <enabled>true</enabled><script>return false;</script></com.mirth.connect.plugins.javascriptrule.JavaScriptRule>"""
    for name in "mllp_to_file", "mllp_to_nowhere":
        values = {"id": name, "name": name, "port": reserve_port(), "folder": box.folder}
        text = (ROOT / f"resources/templates/{name}.xml").read_text()
        channel = ET.fromstring(re.sub(r"{{(\w+)}}", lambda found: str(values[found[1]]), text))
        channel.find("sourceConnector/filter/elements").append(ET.fromstring(rule))
        box.serve(*box.files([ET.tostring(channel, "unicode")]))
        reply = Mllp(values["port"]).send(adt("1"))
        assert b"MSA|AR|" in reply, reply


@check
def the_broker_example_comes_to_an_end(box):
    box.serve()
    box.run("broker", "settings", f"port={reserve_port()}")
    box.run("example", "broker")
    box.run("undeploy", "--channel", "Publish admissions")
    # Publishes the rows as the channel would, but without waiting for its polls.
    database = sqlite3.connect(box.data / "out/millrace-broker-example.db")
    for _ in range(300):
        database.execute("UPDATE admission SET published = 1 WHERE published = 0")
    expect(database.execute("SELECT count(*), min(published) FROM admission").fetchone(), (300, 1))


if __name__ == "__main__":
    sys.exit(main(__doc__))
