#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that no File connector or Document Writer silently replaces another message's file."""

import datetime
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import QUEUED, check, expect, main, until
from scripted_peers import make_strict, outcomes
from warning_checks import problems

LINES = {"processBatch": True, "batchScript": "return reader.readLine();"}
# The message "a=1" has the key "a".
STEP = """$c('key', String(msg).split('=')[0]);
$g('shared', 'folder');
if (!$gc('time')) $gc('time', DateUtil.getCurrentDate('yyyyMMddHHmmss'));"""
SECONDS = "${date.get('yyyyMMddHHmmss')}"


def writer(box, name, pattern, kind="File", **settings):
    """Returns a channel that writes each line of its input to a file in the folder `name`."""
    own = {"host": box.folder / name, "outputPattern": pattern, "template": "${message.rawData}"}
    if kind == "File":
        own["outputAppend"] = False
    destination = kind + " Writer", kind + "Dispatcher", own | settings
    return box.channel(name, destination=destination, step=STEP, settings=LINES)


def numbers(first, count):
    return [str(number) for number in range(first, first + count)]


def send(box, name, lines):
    box.send(name, "\n".join(lines).encode())


def contents(folder):
    """Returns the text of each file, in the order of the numbers in their names."""
    files = sorted(folder.iterdir(), key=lambda file: [*map(int, re.findall(r"\d+", file.name))])
    return [file.read_text() for file in files]


def warnings(box, name):
    return [count for _, count in outcomes(box, name)]


@check
def a_burst_leaves_a_file_for_each_message(box):
    box.serve(writer(box, "out", "ORM_${SYSTIME}.hl7", **QUEUED))
    send(box, "out", numbers(0, 3000))
    box.wait_for("out", sent=3000)
    expect(len(contents(box.folder / "out")), 3000)
    expect(contents(box.folder / "out"), numbers(0, 3000))


@check
def each_form_of_the_time_differs(box):
    threads = QUEUED | {"threadCount": 4, "regenerateTemplate": True}
    cases = {
        "date": ("${DATE}", {"temporary": True}),
        "threads": ("${SYSTIME}", threads),
        "default": ("${originalFilename}", {"errorOnExists": True}),
        "format": ("${date.get('yyyyMMddHHmmssSSS')}", threads),
        "append": ("$SYSTIME", {"outputAppend": True}),
    }
    box.serve(*(writer(box, name, pattern, **more) for name, (pattern, more) in cases.items()))
    for name in cases:
        send(box, name, numbers(100, 200))
        box.wait_for(name, sent=200)
        expect(sorted(contents(box.folder / name)), numbers(100, 200))


@check
def the_count_passes_the_files_and_the_queue_of_an_earlier_run(box):
    out = box.folder / "out"
    out.touch()  # This holds up the queue.
    box.serve(writer(box, "out", "${key}${COUNT}", **QUEUED))
    lines = ["7=" + each for each in numbers(0, 16)]
    send(box, "out", lines[:8])
    box.serve()
    send(box, "out", lines[8:])
    out.unlink()
    box.wait_for("out", sent=16)
    expect(contents(out), lines)
    expect(set(os.listdir(out)), {"7" + each for each in numbers(1, 16)})
    expect(warnings(box, "out"), [0] * 16)
    assert f"written: {out}/716" in str(box.engine.messages("out")[-1])


@check
def two_writers_share_a_folder(box):
    out = box.folder / "out"
    out.touch()
    (box.folder / "link").symlink_to(out)
    settings = QUEUED | {"threadCount": 4, "temporary": True, "retryIntervalMillis": 10}
    for name, first in ("out", 100), ("link", 400):
        box.serve(writer(box, name, "${COUNT}", **settings))
        send(box, name, numbers(first, 300))
    out.unlink()
    box.wait_for("out", sent=300)
    box.wait_for("link", sent=300)
    expect(sorted(contents(out)), numbers(100, 600))


@check
def a_time_that_comes_again_is_passed_over(box):
    out, earlier = box.folder / "out", box.folder / "earlier"
    out.touch()
    box.serve(writer(box, "out", "${DATE}", **QUEUED))
    send(box, "out", ["new"])
    name = re.search(r">([\d_.-]+)</outputPattern", str(box.engine.messages("out"))).group(1)
    earlier.mkdir()
    (earlier / name).write_text("old")
    box.engine.stop()
    out.unlink()
    earlier.rename(out)
    box.serve()
    box.wait_for("out", sent=1)

    form = "%d-%m-%y_%H-%M-%S"
    time = datetime.datetime.strptime(name[:17], form)
    time += datetime.timedelta(milliseconds=int(name[18:]) + 1)
    following = f"{time:{form}}.{time.microsecond // 1000:02}"
    expect({each.name: each.read_text() for each in out.iterdir()}, {name: "old", following: "new"})


@check
def each_replacement_by_the_time_of_day_warns(box):
    patterns = {"seconds": SECONDS, "hours": "${key}${date.get('HH')}", "script": "${time}"}
    box.serve(*(writer(box, name, pattern) for name, pattern in patterns.items()))
    for name in patterns:
        box.send_all(name, ["a"] * 10)
        expect(sum(warnings(box, name)), 10 - len(contents(box.folder / name)))


@check
def a_batch_warns_once_and_intended_replacements_are_silent(box):
    box.serve(
        writer(box, "key", "${key}.json", **QUEUED),
        writer(box, "fixed", "${channelName}.json"),
        writer(box, "append", SECONDS, outputAppend=True),
        writer(box, "own", "${message.messageId}_${date.get('HH')}"),
    )
    for name in "key", "fixed", "append", "own":
        for lines in ["a=1", "b=2", "a=3", "b=4"], ["b=5", "a=6"]:
            send(box, name, lines)
        box.wait_for(name, sent=6)
        expect(warnings(box, name), [0, 0, name == "key", 0, 0, 0])
    box.run("reprocess", "--channel", "own", "--id", 6, "--overwrite", "--resend")
    expect(warnings(box, "own"), [0] * 6)


@check
def a_fixed_name_in_a_global_folder_is_silent(box):
    names = "shared", "key"
    box.serve(*(writer(box, name, "last", host=f"{box.folder}/${name}") for name in names))
    for name in names:
        send(box, name, ["a=1", "a=2"])
        expect(warnings(box, name), [0, name == "key"])
    assert "Add ${UUID}" in str(box.engine.messages("key"))


@check
def the_file_stays_if_warnings_are_errors(box):
    box.serve(writer(box, "out", "${key}"))
    make_strict(box)
    send(box, "out", ["a=1", "a=2", "a=3"])
    expect(outcomes(box, "out"), [("SENT", 0), ("ERROR", 1), ("ERROR", 1)])
    expect(contents(box.folder / "out"), ["a=1"])


@check
def a_document_gets_a_free_name(box):
    out = box.folder / "out"
    out.mkdir()
    (out / "1.rtf").write_text("old")
    box.serve(writer(box, "out", "${COUNT}.rtf", "Document", documentType="rtf"))
    send(box, "out", ["<html><body>new</body></html>"])
    expect([text[:5] for text in contents(out)], ["old", r"{\rtf"])


@check
def problems_reports_a_name_that_varies_too_slowly(box):
    def is_reported(pattern, *kind, **settings):
        file = writer(box, "out", pattern, *kind, **settings)
        command = [box.binary, "validate", "--folder", file]
        return (
            "seconds or minutes" in subprocess.run(command, capture_output=True, text=True).stdout
        )

    assert is_reported(SECONDS)
    assert is_reported("${channelName}$date.format('HHmm', $message.receivedDate)", "Document")
    assert not is_reported(SECONDS, outputAppend=True)
    assert not is_reported("${date.get('yyyyMMdd')}")
    for more in "${message.messageId}", "${UUID}", "${COUNT}", "${key}", "$!key", "${SYSTIME}":
        assert not is_reported(SECONDS + more), more


@check
def a_check_leaves_no_gap_in_the_counter(box):
    box.serve(writer(box, "out", "${COUNT}"))
    box.send_all("out", "ab")
    box.run("check-history", "--channel", "out", code=None)
    box.send_all("out", "c")
    expect(sorted(path.name for path in (box.folder / "out").iterdir()), ["1", "2", "3"])


def archiver(box, name, pattern, **settings):
    """Returns a channel that moves five files from `name`.in to the folder `name`."""
    inbox = box.folder / f"{name}.in"
    for each in numbers(0, 5):
        file = inbox / each / "a" if settings.get("directoryRecursion") else inbox / each
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(each)
    own = {"host": inbox, "pollOnStart": True, "checkFileAge": False, "sortBy": "name"}
    own |= {
        "afterProcessingAction": "MOVE",
        "moveToDirectory": box.folder / name,
        "moveToFileName": pattern,
    }
    return box.channel(name, ("File Reader", "FileReceiver", own | settings), step=STEP)


@check
def a_reader_replaces_only_a_fixed_name(box):
    varying = {"unseen": "${key}.hl7", "time": SECONDS, "count": "${COUNT}", "size": "${fileSize}"}
    patterns = varying | {"fixed": "1", "original": "${originalFilename}"}
    for name in [*patterns, "tree"]:
        (box.folder / name).mkdir()
        (box.folder / name / "1").write_text("old")
    box.serve(
        *(archiver(box, *each) for each in patterns.items()),
        archiver(box, "tree", "", directoryRecursion=True),
    )
    until(lambda: not any(each.is_file() for each in box.folder.glob("*.in/**/*")), "the moves")

    for name in [*varying, "original", "tree"]:
        expect((name, sorted(contents(box.folder / name))), (name, [*numbers(0, 5), "old"]))
    expect((box.folder / "unseen/${key}_5.hl7").read_text(), "4")
    expect(contents(box.folder / "fixed"), ["4"])

    box.engine.stop()
    events = box.json("events", "--text", "name was taken")
    channels = [each["attributes"]["channel"] for each in events]
    expect((channels.count("unseen"), channels.count("original")), (1, 0))


@check
def a_directory_with_an_unset_variable_replaces_nothing(box):
    forms = {"plain": "$key", "braces": "${key}", "quiet": "to$!{key}"}
    box.serve(
        *(
            archiver(box, name, "a", moveToDirectory=box.folder / name / form)
            for name, form in forms.items()
        )
    )
    until(lambda: not any(box.folder.glob("*.in/*")), "the moves")
    for name in forms:
        expect((name, len(list(box.folder.glob(f"{name}/*/a*")))), (name, 5))


@check
def a_variable_that_the_reader_cannot_see_is_a_problem(box):
    said = problems(box, archiver(box, "in", "${key}${shared}${time}${fileSize}"))
    expect(re.findall(r"(\w+)} has no value here", said), ["key"])


def named_by_script(box, name, step, **settings):
    own = {"host": box.folder / name, "outputPattern": "${t}", "template": "${message.rawData}"}
    destination = "File Writer", "FileDispatcher", own | QUEUED | {"outputAppend": False}
    settings |= LINES | {"respondAfterProcessing": False}
    return box.channel(name, destination=destination, step=step, settings=settings)


@check
def a_script_names_each_file_by_its_own_millisecond(box):
    box.serve(named_by_script(box, "out", "$c('t', DateUtil.getCurrentDate('yyyyMMddHHmmssSSS'));"))
    send(box, "out", numbers(0, 3000))
    box.wait_for("out", sent=3000)
    expect(len(contents(box.folder / "out")), 3000)
    expect(contents(box.folder / "out"), numbers(0, 3000))


@check
def each_clock_of_a_script_differs_across_threads(box):
    clocks = [
        "Date.now()",
        "new Date().getTime()",
        "replacer.replaceValues('${SYSTIME}')",
        "replacer.replaceValues('${date.systemTime}')",
        "java.lang.System.currentTimeMillis()",
        "new java.util.Date().getTime()",
        "java.util.Calendar.getInstance().getTimeInMillis()",
        "new java.util.GregorianCalendar().getTimeInMillis()",
        "java.time.Instant.now().toEpochMilli()",
        "java.time.ZonedDateTime.now(java.time.ZoneId.of('UTC')).toInstant().toEpochMilli()",
    ]
    modes = {"built-in": [*clocks, "new org.joda.time.DateTime().getMillis()"], "jvm": clocks}
    box.serve()
    for mode, forms in modes.items():
        cases = "".join(f"case {i}: t = {form}; break;" for i, form in enumerate(forms))
        step = f"var t; switch (msg % {len(forms)}) {{ {cases} }} $c('t', String(t));"
        box.run("import", named_by_script(box, mode, step, processingThreads=4))
        box.run("java", "--channel", mode, "--mode", mode)
        box.run("deploy", "--channel", mode)
        send(box, mode, numbers(0, 400))
        box.wait_for(mode, sent=400)

        times = [int(name) for name in os.listdir(box.folder / mode)]
        expect((mode, len(times)), (mode, 400))
        assert max(times) <= datetime.datetime.now().timestamp() * 1000, "the clock ran ahead"


if __name__ == "__main__":
    if os.access("/dev/shm", os.W_OK):  # Only in memory do many messages fit into a millisecond.
        tempfile.tempdir = "/dev/shm"
    sys.exit(main(__doc__))
