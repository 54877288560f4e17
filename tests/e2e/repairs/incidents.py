#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests finding, repairing and resolving failed messages with commands."""

import copy
import json
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import until
from harness import apply_settings, check, configure, expect, main

# Each connector throws while a file with its name exists, and waits while that file holds the text
# of the message.
FAULT = """
var text = String(connectorMessage.getRawData()), fault = 'FOLDER/NAME.fault';
function faultText() { try { return String(FileUtil.read(fault)); } catch (e) { return null; } }
if (faultText() === '') throw new Error('No ward for ' + text);
"""
SEND = """
FileUtil.write('FOLDER/NAME.out', true, text + ' ' + [$('ward'), $('ticket'),
    $r('d1') && $r('d1').getMessage()].join(',') + '\\n');
while (faultText() === text) java.lang.Thread.sleep(20);
if ('NAME' === 'one') channelMap.put('ticket', 'T' + text);
return 'ok ' + text;
"""


def write_channel(box, name="lab", ward="A", settings=None):
    """Writes a channel with a chain of the JavaScript Writers "one" and "two"."""

    def script(connector, text):
        return text.replace("FOLDER", str(box.folder)).replace("NAME", connector)

    step = script("source", FAULT) + f"channelMap.put('ward', '{ward}');"
    file = box.channel(name, step=step, settings=settings)
    channel = ET.parse(file).getroot()
    destinations = channel.find("destinationConnectors")
    destinations.append(copy.deepcopy(destinations[0]))
    for number, (each, title) in enumerate(zip(destinations, ("one", "two")), 1):
        code = {"script": script(title, FAULT + SEND)}
        configure(each, "JavaScript Writer", "JavaScriptDispatcher", code)
        apply_settings(each, {"metaDataId": number, "name": title, "waitForPrevious": True})
    apply_settings(channel, {"nextMetaDataId": 3})
    file.write_bytes(ET.tostring(channel))
    return file


def set_faults(box, *names, text=""):
    for name in "source", "one", "two":
        (box.folder / f"{name}.fault").unlink(missing_ok=True)
    for name in names:
        (box.folder / f"{name}.fault").write_text(text)


def send(box, *texts, channel="lab"):
    box.send_all(channel, texts)


def lines(box, destination):
    file = box.folder / f"{destination}.out"
    return file.read_text().splitlines() if file.exists() else []


def received(box, destination):
    return [line.split()[0] for line in lines(box, destination)]


def job(box, command, *arguments):
    return json.loads(box.output(command, "--channel", "lab", *arguments))


def repair(box, *arguments):
    way = [] if "--resend" in arguments else ["--process-again"]
    return job(box, "reprocess", "--status", "ERROR", *way, *arguments)


def outcomes(box, failed_again=0):
    """Returns the outcome of each message, after checking that searches and counts agree.

    `failed_again` messages are Failed because their copy is, and are counted only there.
    """
    found = {each["messageId"]: each["outcome"] for each in box.engine.messages("lab")}
    for outcome in "failed", "waiting", "unconfirmed", "resolved", "delivered", "filtered":
        if outcome in found.values():
            matches = box.json("messages", "--channel", "lab", "--query", f"outcome:{outcome}")
        else:  # The same search, without starting the program.
            matches = box.engine.session.summaries("lab", outcomes=[outcome.capitalize()])
        expect([each["messageId"] for each in matches], [i for i in found if found[i] == outcome])
    attention = json.loads(box.output("status"))["attention"]
    for item in attention["items"]:  # The text after the category can quote a message.
        assert item["reason"].endswith(("error", "Error", "Exception")) or not item["reason"], item
    expect(attention["unresolved"], list(found.values()).count("failed") - failed_again)
    return list(found.values())


@check
def a_repair_sends_each_message_once_and_in_order(box):
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, "a", "b", "c")
    expect(job(box, "reprocess", "--id", 1, "--process-again")["endedInError"], 1)
    expect(outcomes(box), ["failed"] * 3)
    set_faults(box)
    box.serve(write_channel(box, ward="B"))
    plan = repair(box, "--dry-run")
    expect(plan["destinations"], [{"metaDataId": 2, "messages": 3, "repeated": 0}])
    expect(repair(box)["done"], 3)
    expect(received(box, "one"), ["a", "b", "c"])
    # The ward comes from the corrected source, and the rest from the destination that was skipped.
    expect(lines(box, "two"), [f"{each} B,T{each},ok {each}" for each in "abc"])
    expect(outcomes(box), ["delivered"] * 3)
    for _ in range(2):
        expect((repair(box)["done"], job(box, "reprocess", "--all")["done"]), (0, 0))
        box.serve()
    expect(job(box, "reprocess", "--id", 3, "--resend")["done"], 1)
    expect([received(box, each) for each in ("one", "two")], [["a", "b", "c", "c"]] * 2)


@check
def a_repair_that_fails_at_the_source_keeps_its_destinations(box):
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, "a")
    set_faults(box, "source")
    expect(repair(box, "--overwrite")["endedInError"], 1)
    set_faults(box)
    expect(repair(box)["done"], 1)
    expect((received(box, "one"), lines(box, "two")), (["a"], ["a A,Ta,ok a"]))


@check
def a_failed_source_stays_failed_until_every_destination_has_it(box):
    box.serve(write_channel(box))
    set_faults(box, "source")
    send(box, "a")
    set_faults(box)
    repair(box, "--destination", 1)
    expect(outcomes(box), ["failed"])
    repair(box)
    expect(outcomes(box), ["delivered"])
    expect((received(box, "one"), lines(box, "two")), (["a"], ["a A,Ta,ok a"]))


@check
def a_deleted_delivery_is_not_repeated(box):
    for mode in "DEVELOPMENT", "RAW":
        box.serve(write_channel(box, settings={"messageStorageMode": mode}))
        set_faults(box, "two")
        send(box, mode)
        job(box, "delete-messages", "--status", "SENT", "--connector", 1)
        set_faults(box)
        repair(box)
    expect([received(box, each) for each in ("one", "two")], [["DEVELOPMENT", "RAW"]] * 2)


@check
def a_repair_reaches_the_rest_of_a_chain_that_has_been_changed(box):
    def serve(edit):
        file = write_channel(box)
        channel = ET.parse(file).getroot()
        edit(channel, channel.find("destinationConnectors"))
        file.write_bytes(ET.tostring(channel))
        box.serve(file)

    def break_first(channel, destinations):
        steps = copy.deepcopy(channel.find("sourceConnector/transformer/elements"))
        steps.find(".//script").text = "throw new Error('bad');"
        destinations[0].find("transformer/elements").extend(steps)

    for text, edit in (
        ("a", lambda _, destinations: apply_settings(destinations[1], {"waitForPrevious": False})),
        ("b", lambda _, destinations: apply_settings(destinations[0], {"enabled": False})),
    ):
        serve(break_first)
        send(box, text)
        serve(edit)
        repair(box)
    expect((received(box, "one"), received(box, "two")), (["a"], ["a", "b"]))


@check
def resolving_one_cause_leaves_the_others(box):
    box.serve(write_channel(box))
    set_faults(box, "one", "two")
    send(box, "a", "b")
    set_faults(box)
    cause = next(g["cause"] for g in box.json("errors", "--channel", "lab") if g["metaDataId"] == 1)
    job(box, "resolve", "--query", f"cause:{cause} id:1", "--note", "Faxed")
    job(box, "resolve", "--query", "connector:two status:E id:2", "--note", "Faxed")
    expect(outcomes(box), ["failed", "failed"])
    repair(box)
    expect((received(box, "one"), received(box, "two")), (["b"], ["a"]))


@check
def an_edited_message_resolves_the_failed_copies_of_its_original(box):
    box.serve(write_channel(box))
    set_faults(box, "one", "two")
    send(box, "a")
    repair(box, "--resend")
    set_faults(box)
    box.send_all("lab", ["edited"], reprocessing={"messageId": 1})
    expect(outcomes(box), ["resolved", "resolved", "delivered"])
    expect(repair(box)["done"], 0)


@check
def resolving_an_original_resolves_its_failed_copies(box):
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, "a")
    repair(box, "--resend")
    repair(box, "--resend")
    expect(outcomes(box, failed_again=2), ["failed"] * 3)
    job(box, "resolve", "--id", 1, "--note", "Faxed")
    expect(outcomes(box), ["resolved"] * 3)
    job(box, "resolve", "--id", 1, "--reopen")
    expect(outcomes(box, failed_again=2), ["failed"] * 3)


@check
def a_destination_that_a_copy_leaves_out_keeps_its_failure(box):
    box.serve(write_channel(box))
    set_faults(box, "source")
    send(box, "a", "b")
    set_faults(box)
    job(box, "reprocess", "--id", 1, "--resend", "--destination", 1)
    box.send_all("lab", ["edited"], reprocessing={"messageId": 2}, destinationIds=[1])
    expect(outcomes(box, failed_again=2), ["failed"] * 4)
    repair(box)
    expect([received(box, each) for each in ("one", "two")], [["a", "edited"]] * 2)


@check
def an_edited_message_goes_only_where_its_original_is_missing(box):
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, "a")
    set_faults(box)
    box.send_all("lab", ["edited"], reprocessing={"messageId": 1})
    expect((received(box, "one"), received(box, "two")), (["a"], ["edited"]))
    expect(outcomes(box), ["resolved", "delivered"])


@check
def a_failure_at_the_source_keeps_the_choice_of_destinations(box):
    box.serve(write_channel(box))
    set_faults(box, "source")
    box.send_all("lab", "ab", destinationIds=[2])
    set_faults(box)
    job(box, "reprocess", "--id", 1, "--process-again")
    job(box, "reprocess", "--id", 2, "--resend")
    expect((received(box, "one"), received(box, "two")), ([], ["a", "b"]))


@check
def after_a_kill_a_repair_sends_only_the_rest(box):
    texts = [f"m{number}" for number in range(150)]
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, *texts)
    set_faults(box, "two", text="m70")
    box.spawn("reprocess", "--channel", "lab", "--status", "ERROR", "--process-again")
    until(lambda: "m70" in received(box, "two"), "the middle of the repair")
    box.kill()
    set_faults(box)
    box.serve()
    expect(repair(box)["done"], 79)
    # A script has no stored content, so recovery repeats m70 like any message that was in flight.
    expect((received(box, "one"), received(box, "two")), (texts, texts[:71] + texts[70:]))
    warned = box.json("messages", "--channel", "lab", "--query", "has:warning")
    expect([each["messageId"] for each in warned], [71])


@check
def simultaneous_repairs_send_once(box):
    texts = [f"m{number}" for number in range(40)]
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, *texts)
    set_faults(box)
    jobs = [
        box.spawn("reprocess", "--channel", "lab", "--status", "ERROR", "--process-again")
        for _ in range(3)
    ]
    expect(sum(json.loads(each.communicate()[0])["done"] for each in jobs), 40)
    expect(received(box, "two"), texts)


@check
def the_plan_warns_of_maps_that_are_not_stored(box):
    box.serve(write_channel(box, settings={"messageStorageMode": "RAW"}))
    set_faults(box, "two")
    send(box, "a")
    expect(repair(box, "--dry-run")["lackingMaps"], 1)


@check
def a_user_resolves_a_failure_with_a_note(box):
    box.serve(write_channel(box))
    set_faults(box, "two")
    send(box, "a", "b")
    set_faults(box)
    box.run("resolve", "--channel", "lab", "--id", 1, code=2)
    expect(job(box, "resolve", "--id", 1, "--note", "Phoned the ward"), {"done": 1})
    box.serve()
    expect(outcomes(box), ["resolved", "failed"])
    expect(len(box.json("messages", "--channel", "lab", "--query", "note:phoned")), 1)
    repair(box)
    expect(received(box, "two"), ["b"])
    expect(job(box, "resolve", "--all", "--reopen"), {"done": 1})
    repair(box)
    expect(received(box, "two"), ["b", "a"])
    expect(box.engine.statistics("lab")["error"], 0)


@check
def all_channels_are_searched_and_their_errors_grouped(box):
    box.serve(write_channel(box), write_channel(box, "ehr"))
    set_faults(box, "two")
    send(box, "Wang", "Smith")
    send(box, "Hwang", channel="ehr")
    set_faults(box, "source")
    send(box, "WANG")

    def find(query):
        found = box.json("messages", "--all-channels", "--query", query)
        return [(each["channel"], each["messageId"]) for each in found]

    def check_searches():
        expect(find("wang"), [("lab", 3), ("ehr", 1), ("lab", 1)])
        expect(find("wang connector:two status:E"), [("ehr", 1), ("lab", 1)])
        expect(find("nobody"), [])
        groups = box.json("errors", "--all-channels")
        expect(
            [(each["channel"], each["metaDataId"], each["count"]) for each in groups],
            [("lab", 2, 2), ("lab", 0, 1), ("ehr", 2, 1)],
        )
        assert "line 4" in groups[1]["location"], groups
        expect(find("cause:" + groups[1]["cause"]), [("lab", 3)])
        expect(len(find("-cause:" + groups[1]["cause"])), 3)

    check_searches()
    box.engine.stop()
    check_searches()
    assert b"is no keyword" in box.run("errors", "--all-channels", "--query", "a=1", code=1).stderr
    box.run("messages", "--tag", "unknown", code=1)


@check
def text_is_found_as_the_panes_show_it(box):
    box.serve(write_channel(box))
    send(box, 'a"b\\c')
    for query in r'''sent:"('d1') && $r"''', r'response:"ok a""b\c"':
        expect(len(box.json("messages", "--channel", "lab", "--query", query)), 1)


@check
def a_long_result_is_complete_and_newest_first(box):
    box.serve(box.channel("a"), box.channel("b"))
    for channel, count in ("a", 230), ("b", 3), ("a", 20), ("b", 210):
        send(box, *["text"] * count, channel=channel)
    found = box.json("messages", "--all-channels", "--query", "text")
    expect(
        [(each["channel"], each["messageId"]) for each in reversed(found)],
        [("a", n) for n in range(1, 231)]
        + [("b", n) for n in range(1, 4)]
        + [("a", n) for n in range(231, 251)]
        + [("b", n) for n in range(4, 214)],
    )


@check
def fields_of_xml_and_json_are_counted(box):
    box.serve(box.channel("lab"))
    patient = '{"resourceType": "Patient", "name": [{"given": ["A", "B\\u00e9"]}], "id": "%s"}'
    send(box, patient % "1", patient % "", "<a><b c='1'>x</b><b>y</b></a>", "plain")
    report = job(box, "fields")
    expect((report["messages"], report["unreadable"]), (4, 1))
    fields = {each["path"]: each for each in report["fields"]}
    expect(list(fields), ["$.resourceType", "$.name.given", "$.id", "/a/b/@c", "/a/b"])
    expect([fields["$.id"][key] for key in ("type", "messages", "filled")], ["Patient", 2, 1])
    expect([fields["$.name.given"][key] for key in ("maxRepetitions", "maxLength")], [2, 2])
    for path, field in fields.items():
        for each in field["frequentValues"]:
            found = box.json("messages", "--channel", "lab", "--query", f"{path}=={each['value']}")
            expect(len(found), each["messages"])
    expect(sum(each["messages"] for each in report["volume"]), 4)
    expect(job(box, "fields", "--limit", 1)["hasMore"], True)
    expect(job(box, "reprocess", "--id", 1, "--resend")["done"], 1)
    expect(len(box.json("messages", "--channel", "lab")), 5)
    expect(job(box, "fields")["messages"], 4)


if __name__ == "__main__":
    sys.exit(main(__doc__))
