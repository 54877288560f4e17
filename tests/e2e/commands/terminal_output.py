#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs each command that `millrace help` lists on a pseudo-terminal.

None may print JSON, overflow 80 columns, or stay silent."""

import contextlib
import json
import os
import pathlib
import re
import socket
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port, until
from harness import check, expect, main
from terminal import on_terminal, open_terminal, read_until_closed, too_wide

# A command that is not named here or in the check runs without arguments, and must succeed.
WITH_ENGINE = """
    send --channel lab message; messages --channel lab; messages --channel lab --id 1
    trace --channel lab --id 1; errors --all-channels; fields --channel lab
    reprocess --channel lab --all --dry-run; reprocess --channel lab --id 1 --resend
    resolve --channel lab --all --note done; readdress --channel lab; volume --channel lab
    take-out --channel lab --all --dry-run
    retry --channel lab --destination 1; connector-action --channel lab --connector 1
    export --channel lab; export-messages --channel lab --all messages.xml
    check-history --channel next; import-messages --channel next messages.xml
    delete-messages --channel next --all --dry-run; delete-messages --channel next --id 1
    clear-statistics --channel lab; preview --channel lab message; java --channel lab
    test --channel next --record one --input message --keep-patient-data
    test; validate-fhir patient.json
    pause --channel lab; stop --channel lab; start --channel lab; halt --channel lab
    undeploy --channel lab; deploy --channel lab; import --copy next.xml
    create-channel blank --name new; delete-channel --channel new --yes; example broker
    sample-reply --channel lab
    complete deploy channel; oie servers; events; events --export events.csv
    lookup create sex; lookup set sex F female; lookup show sex; lookup list
    add-resource --name jars --directory jars; resources; remove-resource --name jars
    create-certificate --alias own --host localhost; certificates; backup backup --with-key
    export-key key
    broker status; broker settings; broker save queue://q; broker send queue://q message
    broker browse queue://q; broker trace; as4 transfers; as4 resubmit-failed
    document-types --save note --format text; document-types; publish --type note message
    publish-audit; publish-audit --resubmit-all
    java lab --mode built-in; history --channel lab --revert 1; history lab --clear
    broker pause queue://q all; broker resume queue://q; broker purge queue://q discard
    broker set-user me message; broker remove-user me; broker remove queue://q discard; as4 retry
    oie add prod --url http://127.0.0.1:1 --user me --password-file message
    oie set prod --access read-write; oie remove prod; delete-messages next --all --restart
    publish-connections --save far --url amqp://127.0.0.1:1; publish-connections --remove far
"""
# These print data for another program, which is not wrapped and may be empty.
DATA = {"export --channel lab", "relay"}
WITHOUT_ENGINE = "compact; set-aside-damaged; rotate-key; folder --link files"


class Terminal:
    """Runs commands, and remembers what they have printed."""

    def __init__(self, w):
        self.w, self.printed = w, {}

    @contextlib.contextmanager
    def running(self, line):
        master, slave = open_terminal()
        process = subprocess.Popen(
            self.w.command(*line.split()),
            cwd=self.w.folder,
            stdin=subprocess.DEVNULL,
            stdout=slave,
            stderr=subprocess.PIPE,
        )
        self.w.callback(process.kill)
        os.close(slave)
        yield process

        output = read_until_closed(master)
        errors = process.communicate()[1]
        assert process.returncode == 0, (line, output, errors)
        self.printed[line] = output.decode().replace("\r\n", "\n")

    def run(self, lines):
        for line in re.split(r"\s*[;\n]\s*", lines.strip()):
            with self.running(line):
                pass
        return self.printed[line]

    def commands(self):
        return {line.split()[0] for line in self.printed}


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@check
def every_command_prints_for_a_reader(w):
    (w.folder / "message").write_text("first\rsecond\x1b[2J")
    (w.folder / "patient.json").write_text('{"resourceType": "Patient"}')
    (w.folder / "jars").mkdir()
    step = "$c('fileId', addAttachment('text', 'text/plain').getId()); $c('mrn', '');"
    writer = (
        "Channel Writer",
        "VmDispatcher",
        {"channelId": "next", "queueEnabled": True, "sendFirst": True},
    )
    w.run("import", w.channel("next"), w.channel("lab", destination=writer, step=step))
    listed = set(re.findall(r"^  ([a-z][\w-]*)  ", w.output("help", "--all"), re.M))
    assert len(listed) > 70 and not listed & {"relay", "complete"}, listed
    assert len(w.output("help").splitlines()) <= 24
    for command in [], ["--all"], ["as4"], ["reprocess"], ["test"]:
        lines = w.output("help", *command).split("Examples:")[0].splitlines()
        expect([line for line in lines if len(line) > 80], [])
    listed |= {"relay", "complete"}

    terminal = Terminal(w)
    with terminal.running("serve") as engine:
        until(
            lambda: w.run("deploy", "--channel", "next", "--channel", "lab", code=None).returncode
            == 0,
            "the engine",
        )
        terminal.run(WITH_ENGINE)
        attachment = w.json("messages", "--channel", "lab", "--id", 1)[0]["attachments"][0]["id"]
        terminal.run(f"attachment --channel lab --id 1 --attachment {attachment}")
        (w.folder / "own.pem").write_text(terminal.run("export-certificate --alias own"))
        terminal.run("remove-certificate --alias own; import-certificate --alias copy own.pem")

        port = reserve_port()
        with terminal.running(f"test-listen --http --port {port} --count 1"):
            until(lambda: is_listening(port), "the listener")
            terminal.run(f"test-send --to http://127.0.0.1:{port}/ message")

        later = {"serve", "restore", *re.findall(r"(?:^|; )([\w-]+)", WITHOUT_ENGINE)}
        terminal.run(";".join(sorted(listed - terminal.commands() - later)))
        engine.terminate()
    terminal.run(WITHOUT_ENGINE)
    w.data.rename(w.folder / "former")
    terminal.run("restore backup; release")

    if os.environ.get("MILLRACE_SHOW_OUTPUT"):
        print(*(f"$ {line}\n{text}" for line, text in terminal.printed.items()), sep="")
    expect(terminal.commands(), listed)
    has_json = re.compile(r'^\s*(\[?\{"|\[\]$|\{\}?$)', re.M)
    expect([line for line, text in terminal.printed.items() if has_json.search(text)], [])
    expect([line for line, text in terminal.printed.items() if "\x1b" in text], [])
    for_reader = {line: text for line, text in terminal.printed.items() if line not in DATA}
    expect({line: wide for line, text in for_reader.items() if (wide := too_wide(text))}, {})
    silent = [line for line, text in for_reader.items() if not text.strip()]
    expect(silent, [])
    assert "Revision 3 is now saved" in terminal.printed["history --channel lab --revert 1"]

    assert "<elements/>" in terminal.printed["export --channel lab"]
    message = terminal.printed["messages --channel lab --id 1"]
    assert re.search(r"Raw:\n +first\n +second\\u001b", message) and "fileId: " in message, message
    assert "mrn: (empty)" in message and "Address: next" in message, message
    assert "\n    next, message 1: " in terminal.printed["trace --channel lab --id 1"]
    for line in "trace --channel lab --id 1", "messages --channel lab --id 1", "pruner-settings":
        expect([json.loads(terminal.run(line + " --json"))], w.json(*line.split()))


@check
def a_sender_cannot_control_the_terminal(w):
    hostile = "start\x1b]0;title\x07\x9b2J\u202eend"
    (w.folder / "message").write_bytes(hostile.encode())
    w.serve(
        w.channel("lab", step="addAttachment(msg, 'text/plain'); logger.error(msg); throw msg;")
    )
    w.send("lab", hostile.encode())
    w.run("lookup", "create", "codes")
    w.run("lookup", "set", "codes", "key", hostile.encode())
    attachment = w.json("messages", "--channel", "lab", "--id", 1)[0]["attachments"][0]["id"]

    with_data = [
        "messages --channel lab --csv",
        f"attachment --channel lab --id 1 --attachment {attachment}",
    ]
    others = [
        "preview --channel lab message",
        "errors --channel lab",
        "lookup export codes",
        "messages --channel lab --json",
    ]
    printed = {
        line: on_terminal(w.command(*line.split()), w.folder)[1] for line in with_data + others
    }
    expect([line for line, text in printed.items() if re.search("[\x1b\x07\x9b\u202e]", text)], [])
    expect([line for line, text in printed.items() if "start\\u001b" not in text], [])
    assert not re.search(r"\\r|\\ufeff", printed[with_data[0]]), printed
    for line in with_data:
        assert hostile in w.output(*line.split()), line


if __name__ == "__main__":
    sys.exit(main(__doc__))
