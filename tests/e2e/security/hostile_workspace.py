#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that deeply nested code, damaged items and Java's exit do not take down the engine."""

import contextlib
import json
import os
import pathlib
import sqlite3
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import check, expect, main, until

DEPTH = 100_000
# The text before, around and after the nested part, for each recursive rule of the grammar.
NESTINGS = [
    ("x = ", "class extends ", "A", " {}"),
    ("x = ", "new ", "A", ""),
    ("x = ", "2 ** ", "2", ""),
    ("x = ", "(", "1", ")"),
    ("x = ", "[", "1", "]"),
    ("x = ", "{a:", "1", "}"),
    ("x = ", "!", "1", ""),
    ("x = ", "a ? b : ", "c", ""),
    ("x = ", "a => ", "1", ""),
    ("x = ", "`${", "1", "}`"),
    ("x = ", "<a>", "", "</a>"),
    ("x = ", "<a>{", "1", "}</a>"),
    ("x = ", "a.(", "1", ")"),
    ("", "a = ", "1", ""),
    ("", "{", "", "}"),
    ("", "if (a) ", ";", ""),
    ("", "function f() {", "", "}"),
    ("", "class A { static {", "", "}}"),
]


def nested(start, opening, middle, closing):
    return start + opening * DEPTH + middle + closing * DEPTH


def refusal(box, channel):
    """Returns why `preview` cannot run the channel file. The first one is also imported."""
    if not (box.data / "millrace.db").exists():
        box.run("import", channel)
    done = box.run("preview", "--channel-file", channel, *box.files(["m"]), code=3)
    return (done.stdout + done.stderr).decode()


def with_rule(box, rule):
    channel = box.channel("deep")
    empty = b"<elements />"
    before, after = channel.read_bytes().split(b"<filter", 1)
    rules = f"<elements>{rule}</elements>".encode()
    channel.write_bytes(before + b"<filter" + after.replace(empty, rules, 1))
    return channel


@check
def nested_scripts_are_refused(box):
    for nesting in NESTINGS:
        said = refusal(box, box.channel("deep", step=nested(*nesting)))
        assert "nested too deeply" in said or "stack" in said, (nesting, said[:500])


@check
def nested_code_fails_only_its_message(box):
    step = (
        "eval('x = ' + 'class extends '.repeat(Number(msg)) + 'Object' + ' {}'.repeat(Number(msg)))"
    )
    box.serve(box.channel("deep", step=step))
    for depth in DEPTH, 2:
        box.send("deep", str(depth).encode())
    box.wait_for("deep", error=1, sent=1)


@check
def nested_filters_are_refused(box):
    rule = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"
    script = nested("return ", "new ", "A", "")
    said = refusal(box, with_rule(box, f"<{rule}><script>{script}</script></{rule}>"))
    assert "nested too deeply" in said, said[:500]
    rule = "com.mirth.connect.model.IteratorRule"
    rules = nested("", f"<{rule}><properties><children>", "", f"</children></properties></{rule}>")
    assert b"nested deeper" in box.run("import", with_rule(box, rules), code=1).stderr


def damage(box, condition):
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        changed = database.execute(f"UPDATE configuration SET value = 'AAAA' WHERE {condition}")
        assert changed.rowcount > 0, condition


@check
def damaged_certificates_are_set_aside(box):
    def statuses():
        return {each["alias"]: each["status"] for each in box.json("certificates")}

    for alias in "good", "removed", "replaced":
        box.run("create-certificate", "--alias", alias)
    damage(box, "category = 'certificates' AND name != 'good'")
    expect(statuses(), {"good": "VALID", "removed": "DAMAGED", "replaced": "DAMAGED"})
    assert b"damaged" in box.run("export-certificate", "--alias", "removed", code=1).stderr
    box.serve(box.channel("plain"))
    assert "Certificate damaged" in box.output("events")
    box.run("remove-certificate", "--alias", "removed")
    pem = box.files([box.output("export-certificate", "--alias", "good")])
    box.run("import-certificate", "--alias", "replaced", *pem, code=1)
    box.run("import-certificate", "--alias", "replaced", "--replace", *pem)
    expect(statuses(), {"good": "VALID", "replaced": "VALID"})


@check
def a_damaged_alert_or_date_is_set_aside(box):
    box.run("import", box.channel("plain"))
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        database.execute("INSERT INTO configuration VALUES ('alert', 'a', 'AAAA')")
    damage(box, "category = 'channelModified'")
    box.serve(options=["--deploy-all"])
    box.send("plain", b"m")
    box.wait_for("plain", sent=1)
    assert "A stored alert can't be read" in (box.data / "serve.log").read_text()


@check
def damaged_settings_are_set_aside_on_request(box):
    box.run("import", box.channel("plain"))
    with box.running(options=["--deploy-all"]):
        box.send("plain", b"m")
        box.wait_for("plain", sent=1)
    items = [
        ("core", "server.name"),
        ("Global", "Preprocessor"),
        ("workspace", "configurationMap"),
        ("publisher.type", "t"),
        ("as4", "configuration"),
        ("deployments", "other"),
    ]
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        database.executemany("REPLACE INTO configuration VALUES (?, ?, 'AAAA')", items)
    names = {f"setting {category}/{name}" for category, name in items}
    said = box.run("serve", code=1).stderr.decode()
    assert "set-aside-damaged" in said and all(name in said for name in names), said
    report = json.loads(box.run("check", code=1).stdout)
    expect((report["messages"], report["problemCount"]), (1, len(items)))
    expect(set(box.json("set-aside-damaged")[0]["setAside"]), names)
    (copy,) = box.data.glob("millrace.damaged-*")
    assert "setting Global/Preprocessor\tAAAA" in copy.read_text()
    box.run("check")
    box.serve()
    events = box.output("events")
    assert all(text in events for text in [*names, copy.name]), events
    box.run("send", "--channel", "plain", *box.files(["m"]), code=1)
    box.run("deploy", "--channel", "plain")
    box.send("plain", b"m")
    box.wait_for("plain", sent=2)


@check
def deleting_without_an_engine_counts_what_it_spares(box):
    with box.running(box.channel("plain")):
        for _ in range(3):
            box.send("plain", b"m")
        box.wait_for("plain", sent=3)
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        database.execute("UPDATE d_m1 SET processed = FALSE WHERE id < 3")
    done = box.run("delete-messages", "--channel", "plain", "--since", 2)
    expect(json.loads(done.stdout), {"done": 1})
    assert b"1 unfinished messages" in done.stderr, done.stderr


@check
def a_linked_folder_keeps_its_copy_of_a_damaged_channel(box):
    box.run("import", box.channel("plain"))
    folder = box.data.parent / "linked"
    box.run("folder", "--link", folder)
    files = sorted(folder.rglob("channel.xml"))
    expect(len(files), 1)
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        database.execute("UPDATE channel SET channel = x'000000'")
    box.serve()
    assert "Damaged items are not used" in box.output("events")
    rows = box.json("status")[0]["attention"]["items"]
    expect([(row["kind"], row["reason"]) for row in rows], [("damaged", 'channel "plain"')])
    box.run("folder")
    expect(sorted(folder.rglob("channel.xml")), files)


def serve_java(box):
    """Starts a channel on the JVM that runs each message as a script."""
    box.run("import", box.channel("java", step="eval(String(msg))"))
    box.run("java", "--channel", "java", "--mode", "jvm")
    return box.serve(options=["--deploy-all"])


@check
def an_abandoned_java_call_is_named_by_its_line(box):
    # Nothing interrupts the system call that opens a pipe without a writer.
    os.mkfifo(pipe := box.folder / "pipe")
    wait = "new java.io.FileInputStream(String(msg));"
    box.run("settings", "--set", "scriptSeconds=2")
    box.run("import", box.channel("java", step=f"var first;\nvar second;\n{wait}"))
    box.run("java", "--channel", "java", "--mode", "jvm")
    engine = box.serve(options=["--deploy-all"])

    def error_of_opening(path):
        box.spawn("send", "--channel", "java", *box.files([str(path)])).wait(60)
        return engine.messages("java")[-1]["connectorMessages"][0]["errors"]["processing"]

    # On a busy machine, loading the classes can use up the time limit before the call begins.
    until(lambda: not error_of_opening(os.devnull), "the JVM to load its classes")
    error = error_of_opening(pipe)
    assert "was abandoned" in error and "step 1, line 3" in error, error


@check
def java_cannot_exit(box):
    engine = serve_java(box)
    calls = [
        "java.lang.System.exit(0)",
        "java.lang.Runtime.getRuntime().exit(0)",
        "java.lang.Runtime.getRuntime().halt(0)",
        # As a library would, without the script naming the method.
        "new java.beans.Statement(java.lang.Runtime.getRuntime(), 'exit', [new java.lang.Integer(0)]).execute()",
    ]
    for script in *calls, "new java.util.BitSet()":
        box.send("java", script.encode())
    box.wait_for("java", error=len(calls), sent=1)
    for message in engine.messages("java")[:-1]:
        assert "may not end the program" in json.dumps(message), message


@check
def a_forced_java_exit_is_a_failure(box):
    engine = serve_java(box)
    script = """var halt = java.lang.Class.forName('java.lang.Shutdown')
        .getDeclaredMethod('halt', java.lang.Integer.TYPE);
        halt.setAccessible(true);
        halt.invoke(null, new java.lang.Integer(0));"""
    box.spawn("send", "--channel", "java", *box.files([script]))
    expect(engine.process.wait(60), 1)
    assert "Java has ended the program" in (box.data / "serve.log").read_text()


if __name__ == "__main__":
    sys.exit(main(__doc__))
