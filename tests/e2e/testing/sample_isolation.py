#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that samples which share a compiled channel see nothing of each other, and what they
report about an edit."""

import base64
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import QUEUED, check, expect, main
from repair_channels import chain, destination, script_writer
from session import Session

HTTP = {"host": "http://127.0.0.1:1/", "content": "${message.encodedData}"}
# Each is a way to leave something behind, and the condition that finds it.
LEFTOVERS = [
    ("$g('n', 1)", "$g('n')"),
    ("$gc('n', 1)", "$gc('n')"),
    ("globalMap.putSync('n', 1)", "globalMap.containsKeySync('n')"),
    ("$gc('list').push(1)", "$gc('list').length"),
    ("implicit = 1", "typeof implicit != 'undefined'"),
    ("String.prototype.pad = function() {}", "''.pad"),
    ("String.prototype.trim = function() { return 'x'; }", "' '.trim()"),
    ("Math.seen = 1", "Math.seen"),
    ("var m = JSON; m.seen = 1", "JSON.seen"),
    ("XML.prettyIndent = 7", "XML.prettyIndent == 7"),
    ("FileUtil.write('/nowhere/a', false, 'x')", "connectorMessage.getMessageId() != 1"),
]


def version(box, session, **options):
    """Returns the PreviewSetup of a channel that is made with these options."""
    box.run("import", "--replace", box.channel("lab", **options))
    return session.call("tests.deployedSetup", "lab")


def run(session, setup, texts, baseline=None, replies=()):
    samples = [
        {"kind": "Message", "message": {"content": {"base64": base64.b64encode(text).decode()}}}
        for text in texts
    ]
    samples[0]["replies"] = replies
    return session.call(
        "tests.runSamples", {"setup": setup, "samples": samples, "baseline": baseline}
    )


def counts(outcomes):
    """Returns the kind of the worst effect in each outcome, or "" if it was not checked."""
    return [
        " ".join(group["effect"]["kind"] for group in each["effect"]["groups"][:1])
        for each in outcomes
    ]


def changed_parts(outcome):
    return [group["effect"]["part"] for group in outcome["effect"]["groups"]]


@check
def no_sample_sees_what_another_has_left(box):
    step = "".join(f"if ({found}) throw 'left {at}';\n" for at, (_, found) in enumerate(LEFTOVERS))
    step += "".join(
        f"if (msg == '{at}') {{ {leave}; }}\n" for at, (leave, _) in enumerate(LEFTOVERS)
    )
    settings = {"deployScript": "$gc('list', []);", "clearGlobalChannelMap": False}
    box.serve()
    with Session(box.data) as session:
        setup = version(box, session, step=step, settings=settings)
        outcomes = run(session, setup, [b"%d" % at for at in range(len(LEFTOVERS) + 1)])
    expect([problem["text"] for each in outcomes for problem in each["verdict"]], [])


@check
def a_queued_sample_does_not_hold_up_the_next(box):
    box.serve()
    with Session(box.data) as session:
        before, after = (
            version(box, session, destination=("HTTP Sender", "HttpDispatcher", HTTP | queue))
            for queue in ({}, QUEUED)
        )
        outcomes = run(session, after, [b"a", b"b", b"c"], before, [[1, {"kind": "Timeout"}]])
    assert "Failing" not in counts(outcomes), outcomes
    expect(["d1/status" in changed_parts(each) for each in outcomes], [True, False, False])


@check
def random_values_are_no_change(box):
    step = "$c('id', UUIDGenerator.getUUID()); $c('n', Math.random()); $c('time', Date.now());"
    sender = "HTTP Sender", "HttpDispatcher", HTTP | {"content": "${COUNT}"}
    box.serve()
    with Session(box.data) as session:
        before = version(box, session, step=step, destination=sender)
        after = version(box, session, step=step + "if (msg == 'b') msg = 'x';", destination=sender)
        expect(counts(run(session, after, [b"a", b"b"], before)), ["Same", "OtherChange"])


@check
def a_blocked_call_hides_no_filtered_message(box):
    writer = (
        "JavaScript Writer",
        "JavaScriptDispatcher",
        {"script": f"FileUtil.read('{__file__}');"},
    )
    box.serve(box.channel("lab", destination=writer))
    box.send_all("lab", ["a", "b"])
    box.run("undeploy", "--channel", "lab")
    with Session(box.data) as session:
        after = version(
            box, session, destination=writer, step="if (msg == 'b') destinationSet.removeAll();"
        )
        before = version(box, session, destination=writer)
        expect(counts(run(session, after, [b"a", b"b"], before)), ["", "NoLongerSent"])
        expect(counts([session.call("tests.checkHistory", {"setup": after})]), ["NoLongerSent"])


@check
def a_script_that_no_longer_writes_loses_the_message(box):
    write = "FileUtil.write('/nowhere/a', false, 'x');"
    box.serve()
    with Session(box.data) as session:
        before, after = (
            version(
                box,
                session,
                destination=("JavaScript Writer", "JavaScriptDispatcher", {"script": script}),
            )
            for script in (write, "if (connectorMessage.getRawData() == 'a') " + write)
        )
        expect(counts(run(session, after, [b"a", b"b"], before)), ["Same", "NoLongerSent"])


@check
def a_new_blocked_call_hides_no_earlier_loss(box):
    box.serve()
    with Session(box.data) as session:
        before = version(box, session)
        after = version(
            box,
            session,
            step="if (msg == 'b') destinationSet.removeAll();",
            settings={"postprocessingScript": "FileUtil.read('/nowhere');"},
        )
        expect(counts(run(session, after, [b"a", b"b"], before)), ["", "NoLongerSent"])


@check
def a_message_whose_replay_ends_early_is_not_the_same(box):
    step = "if ($g(msg + '')) throw 'duplicate'; $g(msg + '', 1);"
    box.serve(box.channel("lab", step=step))
    box.send_all("lab", ["a"])
    box.run("undeploy", "--channel", "lab")
    with Session(box.data) as session:
        after = version(box, session, step=step + "misspelled();")
        version(box, session, step=step)
        expect(counts([session.call("tests.checkHistory", {"setup": after})]), [""])


@check
def another_failure_does_not_make_a_new_receiver_a_repair(box):
    def setup(step):
        failing = destination(box, script_writer("throw 'down';"))
        file = chain(box, failing, destination(box, script_writer("return;")), step=step)
        box.run("import", "--replace", file)
        return session.call("tests.deployedSetup", "out")

    box.serve()
    with Session(box.data) as session:
        before, after = setup("destinationSet.remove(2);"), setup("1;")
        expect(counts(run(session, after, [b"a"], before)), ["NoLongerFiltered"])


@check
def a_new_warning_is_a_change(box):
    box.serve()
    with Session(box.data) as session:
        before = version(box, session)
        after = version(box, session, step="msg = msg + '|' + undefined;")
        (outcome,) = run(session, after, [b"a"], before)
    assert any(name.endswith("/warnings") for name in changed_parts(outcome)), outcome


if __name__ == "__main__":
    sys.exit(main(__doc__))
