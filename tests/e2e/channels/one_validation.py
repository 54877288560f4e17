#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that each way to import or deploy reports what `validate` reports, and the rules that
OIE keeps in its Administrator."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import DESTINATION, SOURCE, check, expect, main

PLUGINS = "com.mirth.connect.plugins."
STEPS, RULES = SOURCE + "transformer/elements", SOURCE + "filter/elements"


def element(tag, **settings):
    made = ET.Element(tag)
    for key, text in settings.items():
        ET.SubElement(made, key).text = text
    return made


def mapper(variable, mapping, **settings):
    return element(PLUGINS + "mapper.MapperStep", variable=variable, mapping=mapping, **settings)


def script(text):
    return element(PLUGINS + "javascriptstep.JavaScriptStep", script=text)


def columns(*names):
    return [element("metaDataColumn", name=name, type="STRING") for name in names]


def channel_with(box, name, children, **parts):
    """Returns a channel from OIE, in which `children` replaces those of the elements it names."""
    file = box.channel(name, **parts)
    root = ET.parse(file).getroot()
    root.set("version", "4.5.0")
    for path, elements in children.items():
        root.find(path)[:] = elements
    file.write_bytes(ET.tostring(root))
    return file


def channels_with_code(box, code):
    found = box.json("validate", code=None)
    return sorted(name for each in found if each["code"] == code for name in each["channels"])


@check
def each_command_reports_what_validate_reports(box):
    rule = element(PLUGINS + "javascriptrule.JavaScriptRule", script="msg == 'x';")
    writer = "Channel Writer", "VmDispatcher", {"channelId": "absent"}
    step = "DateUtil.getCurrentDate('yyyymmdd');"
    file = channel_with(box, "c", {RULES: [rule]}, destination=writer, step=step)

    said = {"import": box.run("import", file, text=True).stderr}
    expected = [f"{each['text']} [{each['code']}]" for each in box.json("validate")]
    expect(len(expected), 3)

    with open(box.folder / "serve.log", "w+") as log:
        server = box.spawn("serve", "--deploy", file, stderr=log)
        expect(server.stdout.readline(), b"ready\n")
        said["serve"] = pathlib.Path(log.name).read_text()
    said["deploy"] = box.run("deploy", "--channel", "c", text=True).stderr
    said["redeploy"] = box.run("redeploy", text=True).stderr
    box.run("undeploy", "--channel", "c")
    said["start"] = box.run("start", "--channel", "c", text=True).stderr

    for command, text in said.items():
        expect((command, [text.count(each) for each in expected]), (command, [1, 1, 1]))
    expect(box.run("stop", "--channel", "c").stderr, b"")
    expect(box.run("start", "--channel", "c").stderr, b"")


@check
def a_refused_deployment_leaves_the_running_revision(box):
    output = {"host": box.folder, "outputPattern": "out", "template": "${message.encodedData}"}
    box.serve(box.channel("c", destination=("File Writer", "FileDispatcher", output)))
    path = "properties/metaDataColumns"
    refused = [
        ("invalid-column", {path: columns("MESSAGE_ID")}, {}),
        ("invalid-column", {path: columns("millrace_encrypted")}, {}),
        ("invalid-column", {path: columns("a", "A")}, {}),
        ("invalid-column", {path: columns(" ")}, {}),
        ("missing-plugin", {}, {SOURCE + "transformer/inboundDataType": "ASTM"}),
        ("missing-plugin", {}, {DESTINATION + "transportName": "Fax Sender"}),
    ]
    for code, children, settings in refused:
        box.run("import", "--replace", channel_with(box, "c", children, settings=settings))
        expect(channels_with_code(box, code), ["c"])
        said = box.run("deploy", "--channel", "c", code=1, text=True).stderr
        assert said.count(f"[{code}]") == 1 and "keeps running" in said, said
        box.send("c", b"x")
    expect((box.folder / "out").read_text(), "x" * len(refused))


@check
def a_mapper_that_overwrites_an_unread_value_is_reported(box):
    first, second = mapper("name", "msg['a']['name']"), mapper("name", "msg['b']['name']")
    reported = {
        "adjacent": [first, second],
        "apart": [first, mapper("id", "$('other')"), script("logger.info(1);"), second],
    }
    quiet = {
        "appended": [first, mapper("name", "$('name') + 'x'")],
        "default": [first, mapper("name", "msg['b']", defaultValue="channelMap.get('name')")],
        "read": [first, script('logger.info($c("name"));'), second],
        "computed": [first, script("var k = 'na'; logger.info($(k + 'me'));"), second],
        "passed": [first, script("logger.info(channelMap);"), second],
        "returned": [first, script("if (msg == 'a') return;"), second],
        "scopes": [first, mapper("name", "'x'", scope="CONNECTOR")],
        "disabled": [first, mapper("name", "'x'", enabled="false")],
    }
    files = (channel_with(box, name, {STEPS: steps}) for name, steps in (reported | quiet).items())
    box.run("import", *files)
    expect(channels_with_code(box, "overwritten-variable"), sorted(reported))


@check
def a_step_or_rule_without_its_field_is_reported(box):
    rule = PLUGINS + "rulebuilder.RuleBuilderRule"
    box.run(
        "import",
        channel_with(box, "rule", {RULES: [element(rule, field="", condition="EXISTS")]}),
        channel_with(box, "mapper", {STEPS: [mapper("", "1")]}),
        channel_with(box, "complete", {STEPS: [mapper("a", "1")]}),
    )
    expect(channels_with_code(box, "empty-setting"), ["mapper", "rule"])


@check
def an_export_names_what_oie_refuses(box):
    long, path = "a" * 41, "properties/metaDataColumns"
    files = [channel_with(box, name, {}) for name in (long, long[1:])]
    files += [channel_with(box, name, {}) for name in ("a.b", "Müller", "a b-c_1", "Lab", "LAB")]
    box.run("import", *files, channel_with(box, "column", {path: columns("A B")}))
    expect(channels_with_code(box, "oie-name"), ["LAB", "Lab", "Müller", "a.b", long, "column"])
    assert b"40 characters" in box.run("export", "--channel", long).stderr


@check
def a_channel_writer_without_a_channel_says_that_nothing_was_sent(box):
    routing = "Channel Writer", "VmDispatcher", {"channelId": "none"}
    transformed = {DESTINATION + "responseTransformer/elements": [script("1;")]}
    box.serve(
        box.channel("plain"), channel_with(box, "transformed", transformed, destination=routing)
    )
    for name in "plain", "transformed":
        box.send(name, b"x")
        destination = box.engine.messages(name)[0]["connectorMessages"][1]
        expect((destination["status"], destination["sendResult"]), ("SENT", "not-sent"))


if __name__ == "__main__":
    sys.exit(main(__doc__))
