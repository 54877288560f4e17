#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the examples in the help of each command on a terminal, as they are and with mistakes.

The output must fit 80 columns, and an error must say what to do. Set MILLRACE_SHOW_OUTPUT to read it.
"""

import os
import pathlib
import re
import shlex
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port, until
from harness import FAST_POLLING, check, expect, main
from terminal import on_terminal, too_wide

# These wait, take fixed ports or leave this machine. terminal_output.py runs their commands.
NOT_RUN = re.compile(r"^(serve|test-listen|example) |--watch|--ssh")
ADVICE = re.compile(
    r"did you mean|see: millrace help|\"millrace [a-z]|: millrace [a-z]|(?<!\S)--[a-z]"
    r"|[.;] (?i:check|choose|use) "
)
# Content is never wrapped, so its lines are short.
ADMISSION = b"MSH|^~\\&|A|B|C|D|20260102030405||ADT^A01|1|P|2.5\rPID|1||12345\r"
HELP = {}


def help_of_commands(w):
    if HELP:
        return HELP
    names = re.findall(r"^  ([a-z][\w-]*)  ", w.output("help", "--all"), re.M)
    assert len(names) > 70, names
    HELP.update({name: w.output("help", name) for name in names})
    return HELP


def examples_in(text):
    """Returns the words of each example, without a redirection."""
    lines = re.findall(r"^  millrace ([^>\n]*)", text.split("\nExamples:")[1], re.M)
    return [shlex.split(line) for line in lines]


class User:
    """Types commands in the sandbox, and collects what is wrong with their output."""

    def __init__(self, w):
        self.w, self.faults, self.port = w, [], reserve_port()

    def run(self, words):
        local = [re.sub(r"^~?/.*/|^~/|^/", "", word) for word in words]
        local = [re.sub(r"\b6661\b", str(self.port), word) for word in local]
        local = [word.replace("host:8443", f"127.0.0.1:{self.port}") for word in local]
        has_own_folder = "--data-dir" in words or "--folder" in words[:2]
        command = [self.w.binary, *local] if has_own_folder else self.w.command(*local)
        code, text = on_terminal(command, self.w.folder)
        line = shlex.join(words)
        if os.environ.get("MILLRACE_SHOW_OUTPUT"):
            print(f"$ {line}  # {code}\n{text[:1500]}")
        if code != 0 and not ADVICE.search(" ".join(text.split())):
            self.faults.append(f"{line}: no advice: {text}")
        if words[0] != "export" or code != 0:
            self.faults += [f"{line}: too wide: {wide}" for wide in too_wide(text)]
        return code, " ".join(text.split())

    def finish(self):
        assert not self.faults, "\n".join(self.faults)


def start(w):
    """Gives the workspace and the folder most of what the examples name."""
    (w.folder / "admission.hl7").write_bytes(ADMISSION)
    (w.folder / "patient.json").write_text('{"resourceType": "Patient"}')
    (w.folder / "sex.csv").write_text("key,value\nM,male\n")
    (w.folder / "order.xml").write_text("<order/>")
    (w.folder / "order.xsd").write_text(
        '<schema xmlns="http://www.w3.org/2001/XMLSchema"><element name="order"/></schema>'
    )
    (w.folder / "drivers").mkdir()
    for name in "ack.hl7", "ward.txt":
        (w.folder / name).write_text("A")
    sender = "TCP Sender", "TcpDispatcher", {"remotePort": reserve_port(), "queueEnabled": True}
    failing = "throw new Error('This error has more words than a terminal of 80 columns can show');"
    w.channel("ADT", destination=sender).rename(w.folder / "adt.xml")
    others = w.channel("Results", step=failing), w.channel("Lab"), w.channel("Tutorial")
    w.serve(w.folder / "adt.xml", *others)
    for name in "ADT", "Results":
        w.send(name, ADMISSION)


@check
def the_examples_run(w):
    start(w)
    user = User(w)
    for text in help_of_commands(w).values():
        for words in examples_in(text):
            if NOT_RUN.search(" ".join(words)):
                continue
            code, said = user.run(words)
            assert code != 2, (words, said)
            if words[0] in ("undeploy", "stop", "pause", "halt"):
                w.run("start", "ADT")
    user.finish()


def with_wrong_name(words):
    """Changes the first value, so that it names nothing."""
    values = [at for at, word in enumerate(words) if at > 0 and not word.startswith("--")]
    return [words[: values[0]] + ["nothing"] + words[values[0] + 1 :]] if values else []


@check
def an_error_says_what_to_do(w):
    start(w)
    user = User(w)
    helps = help_of_commands(w)
    for name, text in helps.items():
        option = re.findall(r"^  (--[\w-]+)", text, re.M)[-1]
        code, said = user.run([name, option + option[-1]])
        assert code == 2 and "did you mean" in said and f"millrace help {name}" in said, said

        words = examples_in(text)[0]
        mistakes = with_wrong_name(words) + [[name]] if len(words) > 1 else [[name, "nothing"]]
        for mistake in mistakes:
            if mistake != ["serve"]:
                user.run(mistake)

    w.engine.stop()
    w.data = w.folder / "no workspace"
    for text in helps.values():
        words = examples_in(text)[0]
        if not NOT_RUN.search(" ".join(words)):
            user.run(words)
            w.data = w.data.with_name(w.data.name + "1") if w.data.exists() else w.data
    user.finish()


@check
def all_commands_name_a_channel_alike(w):
    w.serve(w.channel("lab", settings={"name": "Lab results"}))
    expect(w.output("export", "lab"), w.output("export", "--channel", "Lab results"))
    needed = {"--id": 1, "--destination": 1, "--attachment": "a"}
    user = User(w)
    for name, text in help_of_commands(w).items():
        if "  --channel NAME" not in text or f"millrace {name} [OPTIONS]\n" not in text:
            continue
        options = ["--all"] if "Select messages by" in text else []
        options += ["--reopen"] if name == "resolve" else []
        for option, value in needed.items():
            if re.search(rf"^  {option} .*\(required\)", text, re.M):
                options += [option, str(value)]
        bare = user.run([name, "Lab result", *options])
        expect(bare, user.run([name, "--channel", "Lab result", *options]))
        assert 'no channel named "Lab result"; did you mean "Lab results"?' in bare[1], (name, bare)
    user.finish()


@check
def a_running_engine_lends_its_key(w):
    key = "--key-file", w.folder / "key"
    w.serve(w.channel("lab"), options=key)
    w.send("lab", b"x")
    for command in ["export", "lab"], ["messages", "lab"], ["history", "lab"], ["certificates"]:
        expect(w.output(*command), w.output(*command, *key))
    assert b"--key-file" in w.run("export-key", w.folder / "copy", code=1).stderr
    w.engine.stop()
    assert b"--key-file" in w.run("export", "lab", code=1).stderr


@check
def status_says_why_a_reader_fails(w):
    folder = w.folder / "Miller"
    w.serve(w.channel("lab", ("File Reader", "FileReceiver", {"host": folder} | FAST_POLLING)))
    until(lambda: w.json("status")[0]["attention"]["items"], "the failure")
    said = User(w).run(["status"])[1]
    assert "cannot read its folder: No such file or directory" in said, said
    assert "Miller" not in said, said


if __name__ == "__main__":
    sys.exit(main(__doc__))
