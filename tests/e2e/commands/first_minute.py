#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a new user meets first: README's command, the help, the examples and templates."""

import os
import pathlib
import re
import shlex
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Mllp, adt, desktop_program, reserve_port, until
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
def the_demonstration_prints_outcomes_and_a_command_that_works(box):
    temporary = box.folder / "temporary"
    temporary.mkdir()
    done = as_new_user(box, "env", f"TMPDIR={temporary}", "packaging/demo.sh", box.binary)
    expect((done.returncode, done.stderr), (0, ""))
    expect(re.findall(r"(?m)^(\d) +ADT-A0\d +delivered +Lab: SENT", done.stdout), list("12345"))
    expect(list(box.folder.rglob("millrace.db")), [])

    script, *arguments = shlex.split(done.stdout.splitlines()[-1])
    expect(script, "./packaging/run.sh")
    assert "SAMPLESON" in as_new_user(box, box.binary, *arguments).stdout


@check
def help_begins_with_everyday_commands_and_an_example(box):
    beginning = as_new_user(box, box.binary, "--help").stdout.split("Options:")[0]
    expect(
        re.findall(r"(?m)^  (\w+)", beginning),
        "preview validate test import serve deploy status send messages reprocess".split(),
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
def examples_and_templates_have_no_problems(box):
    box.serve()
    box.run("broker", "settings", f"port={reserve_port()}")
    for name in "admissions", "broker", "as4":
        box.run("example", name)
    box.wait_for("ADT example", received=5, error=0)
    for name in "hl7_to_fhir", "hl7_to_database":
        text = (ROOT / f"resources/examples/{name}.xml").read_text()
        box.run("import", *box.files([re.sub(r"<port>\d+", f"<port>{reserve_port()}", text)]))
    for name, help in re.findall(
        r"(?m)^  ([a-z][\w-]+) {2,}(.*)", box.output("help", "create-channel")
    ):
        values = {"--port": reserve_port(), "--folder": box.folder / name}
        values["--to"] = f"127.0.0.1:{reserve_port()}"
        options = [f"{key}={value}" for key, value in values.items() if key in help]
        if name == "file-to-as4":
            options.append("--set-destination=exchangeProfile=Example: to archive")
        box.run("create-channel", name, "--name", name, *options)
    found = [(each["channel"], each["code"]) for each in box.json("validate")]
    # These two templates leave a step to the user.
    expect(found, [("as4-to-file", "no-exchange-profile"), ("blank", "no-destination")])
    assert b"OIE has no AS4" in box.run("export", "--channel", "file-to-as4").stderr


@check
def a_new_file_reader_sends_each_message_of_a_file_by_itself(box):
    incoming, out = box.folder / "in", box.folder / "out"
    incoming.mkdir()
    (incoming / "two.hl7").write_bytes(adt(b"1") + adt(b"2"))
    box.serve()
    types = "--source=File Reader", "--destination=File Writer"
    folders = f"--set-source=host={incoming}", f"--set-destination=host={out}"
    box.run("create-channel", "blank", "--name=new", *types, *folders)
    box.run("deploy", "new")
    box.wait_for("new", sent=2)
    expect([file.read_bytes().count(b"MSH|") for file in out.iterdir()], [1, 1])


@check
def the_queue_of_the_first_example_survives_a_crash(box):
    box.serve()
    box.run("example", "admissions")
    box.wait_for("ADT example", received=5, queued=0)
    box.run("stop", "--channel", "Example lab")
    for control in b"first", b"second":
        box.send("ADT example", adt(control))
    box.kill()
    box.serve()
    box.wait_for("ADT example", received=7, queued=2)

    box.run("start", "--channel", "Example lab")
    box.wait_for("ADT example", queued=0, error=0)
    received = sorted((box.data / "out/lab").iterdir())[5:]
    expect([file.read_text().split("|")[9] for file in received], ["first", "second"])


@check
def parallel_test_messages_show_in_the_threads(box):
    port, gate = reserve_port(), box.folder / "gate"
    source = {
        "listenerConnectorProperties/host": "127.0.0.1",
        "listenerConnectorProperties/port": port,
        "sourceConnectorProperties/processingThreads": 4,
        "sourceConnectorProperties/responseVariable": "reply",
    }
    step = f"""while (!new java.io.File('{gate}').exists()) java.lang.Thread.sleep(20);
        responseMap.put('reply', 'MSH|^~\\\\&|||||||ACK\\rMSA|' + (msg == '3' ? 'AE|' : 'AA|') + msg);"""
    box.serve(box.channel("slow", ("TCP Listener", "TcpReceiver", source), step=step))
    command = ["test-send", "--to", f"127.0.0.1:{port}", *box.files(["${n}"]), "--count", 7]
    sender = box.spawn(*command, "--connections", 5, "--timeout", 120000, stderr=subprocess.PIPE)

    def activities():
        rows = box.json("status", "--threads")[0]["activities"]
        return sorted((row["state"], row["messageId"], row["detail"][:9]) for row in rows)

    busy = [("in_stage", number, f"message {number}") for number in range(1, 5)]
    until(lambda: activities() == [*busy, ("waiting_for_turn", None, "127.0.0.1")], "five senders")
    gate.touch()
    output, errors = sender.communicate()
    expect(sender.returncode, 1)
    assert b"MSA|AE|3" in output and b"7 of 7 answered, 1 negative" in errors, (output, errors)
    until(lambda: not activities(), "idle threads")

    box.engine.stop()
    assert b"0 of 7 answered" in box.run(*command, code=1).stderr


@check
def the_mllp_templates_do_not_answer_a_filtered_message_with_an_error(box):
    rule = """<com.mirth.connect.plugins.javascriptrule.JavaScriptRule><sequenceNumber>0</sequenceNumber>
    <enabled>true</enabled><script>return false;</script></com.mirth.connect.plugins.javascriptrule.JavaScriptRule>"""
    for name, options in ("mllp-to-file", ["--folder", box.folder]), ("mllp", []):
        port = reserve_port()
        box.run("create-channel", name, "--name", name, "--port", port, *options)
        channel = ET.fromstring(box.output("export", "--channel", name))
        channel.find("sourceConnector/filter/elements").append(ET.fromstring(rule))
        box.serve(*box.files([ET.tostring(channel, "unicode")]))
        reply = Mllp(port).send(adt(b"1"))
        assert b"MSA|AR|" in reply, reply


@check
def the_broker_example_publishes_only_on_request(box):
    box.serve()
    box.run("broker", "settings", f"port={reserve_port()}")
    for total in 20, 40:
        box.run("example", "broker")
        box.wait_for("Receive admissions", sent=total)
    files = (box.data / "out/admissions").iterdir()
    expect(sorted(int(ET.parse(file).findtext("id")) for file in files), list(range(1, 41)))


@check
def a_channel_is_named_without_an_option_and_deleted_after_a_confirmation(box):
    box.serve()
    box.run("import", box.channel("Kept"), box.channel("Tutorial", step="throw 'no';"))
    box.run("deploy", "Tutorial", "Kept")
    command = "delete-channel", "--channel", "Tutorial"
    assert b"--yes" in box.run(*command, code=1).stderr
    box.send_all("Tutorial", ["<a/>"])
    assert b"1 message waiting or failed" in box.run(*command, "--yes", code=1).stderr
    box.run(*command, "--yes", "--discard-undelivered")
    expect([channel["name"] for channel in box.json("channels")], ["Kept"])


@check
def a_mistyped_folder_does_not_become_a_workspace(box):
    folder = box.folder / "mistyped"
    message = box.folder / "message.xml"
    message.write_text("<patient/>")
    for command, reason in (
        (("pruner-settings", "--enable"), "no workspace"),
        (("settings", "--set", "messageSeconds=5"), "no workspace"),
        (("broker", "send", "queue://orders", message), "no workspace"),
        (("import", message), "message.xml"),
    ):
        done = as_new_user(box, box.binary, *command, "--data-dir", folder)
        expect((command, done.returncode, folder.exists()), (command, 1, False))
        assert reason in done.stderr, done.stderr


if __name__ == "__main__":
    sys.exit(main(__doc__))
