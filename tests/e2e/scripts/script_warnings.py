#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that common mistakes in scripts are reported once each, and keep their results."""

import json
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import DESTINATION, TESTS, apply_settings, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply
from warning_checks import problems

HL7 = "MSH|^~\\&|A||B||||ADT^A01|1|P|2.5\rPID|1||%s|||||F\r"
RULE = "com.mirth.connect.plugins.rulebuilder.RuleBuilderRule"


def hl7_channel(box, step, exists=None):
    channel = ET.parse(TESTS / "cases/script_e4x_write/channel.xml").getroot()
    model = ET.parse(box.channel("c", step=step)).find(".//transformer/elements")
    for elements in channel.findall(".//elements"):
        elements.clear()
    del channel.find("destinationConnectors")[1:]
    channel.find("sourceConnector/transformer/elements").extend(model)
    apply_settings(channel, {"id": "c", "name": "c"})
    if exists:
        settings = f"<enabled>true</enabled><field>{exists}</field><condition>EXISTS</condition>"
        channel.find(DESTINATION + "filter/elements").append(ET.XML(f"<{RULE}>{settings}</{RULE}>"))
    return box.files([ET.tostring(channel, "unicode")])[0]


def preview(box, file, *messages):
    command = box.binary, "preview", "--channel-file", file, *box.files(messages)
    return subprocess.run(command, cwd=box.folder, capture_output=True, check=True, timeout=120)


def source_warnings(box, step, *messages):
    results = map(json.loads, preview(box, hl7_channel(box, step), *messages).stdout.splitlines())
    return [" ".join(each["connectorMessages"][0].get("warnings", [])) for each in results]


@check
def exists_says_what_it_cannot_test(box):
    for field, is_testable in {
        "$('mrn')": False,
        "msg['PID']['PID.8']['PID.8.1']": False,
        "String($('mrn'))": True,
        "1 || ''": True,
        "'' + msg['PID']['PID.8']['PID.8.1'].toString()": True,
        "msg.PID.(1 == 1)['PID.8']['PID.8.1']": False,
        "msg.PID.(1 == 1)['PID.8']['PID.8.1'].toString()": True,
    }.items():
        file = hl7_channel(box, "$c('mrn', '7');", field)
        done = preview(box, file, HL7 % 7, HL7 % 8)
        expect(b"FILTERED" in done.stdout, not is_testable)
        expect(done.stderr.count(b"cannot test this value"), 0 if is_testable else 1)

    # Each message gets a new realm.
    box.serve(hl7_channel(box, "$c('mrn', '7'); Object.getPrototypeOf(this);", "$('mrn')"))
    box.send_all("c", [HL7 % 7] * 3)
    box.engine.stop()
    expect((box.data / "serve.log").read_text().count("cannot test this value"), 1)


@check
def a_header_with_two_readings_is_reported(box):
    warnings = source_warnings(box, "1;", "MSH|||A||B|||ADT|1|P|2.5", HL7 % 1)
    expect(["one position earlier" in each for each in warnings], [True, False])


@check
def an_array_from_a_reader_is_reported(box):
    scripts = {"c": "return ['a', 'b'];", "d": "return java.util.Arrays.asList('a', 'b');"}
    files = []
    for name, script in scripts.items():
        settings = {"script": script, "pollOnStart": True, "pollingFrequency": 86_000_000}
        files.append(box.channel(name, ("JavaScript Reader", "JavaScriptReceiver", settings)))
    box.serve(*files)
    for name in scripts:
        box.wait_for(name, sent=2)
    box.engine.stop()
    expect((box.data / "serve.log").read_text().count("OIE makes one message"), 1)


@check
def a_template_prints_parsed_numbers_as_they_came(box):
    peer = Peer(box, Http, reply(200))
    for step, text in {
        "$c('p', JSON.parse(msg));": b"2 1.5",
        "$gc('p', JSON.parse(msg));": b"2 1.5",
        "var o = JSON.parse(msg); $c('p', {a: [{q: o.a[0].q}], b: o.b});": b"2 1.5",
        "$c('p', {a: [{q: 2}], b: 1.5});": b"2.0 1.5",
    }.items():
        sender = http_sender(peer, content="${p.a.get(0).q} ${p.b}")
        box.serve(box.channel("c", step=step, destination=sender))
        box.send("c", b'{"a":[{"q":2}],"b":1.5}')
        expect((step, peer.received[-1]), (step, text))


@check
def stylesheets_that_differ_on_oie_leave_a_note(box):
    sheet = """<x:transform version="1.0" xmlns:x="http://www.w3.org/1999/XSL/Transform">
        %s<x:template match="/">%s</x:template></x:transform>"""
    step = """var X = javax.xml.transform;
        var source = (text) => new X.stream.StreamSource(new java.io.StringReader(text));
        X.TransformerFactory.newInstance().newTransformer(source(String(msg)))
            .transform(source('<a/>'), new X.stream.StreamResult(new java.io.StringWriter()));"""
    for output, body, differs in (
        ("", "<html><body/></html>", True),
        ('<x:output method="html" indent="no"/>', "<html/>", False),
        ("", """<a b="{count(document(''))}"/>""", True),
        ("", "<a/>", False),
    ):
        done = preview(box, box.channel("c", step=step), sheet % (output, body))
        expect((body, b"differs on OIE" in done.stderr), (body, differs))


@check
def parsed_numbers_and_helpers_in_loops_leave_a_note(box):
    helper = "Array.prototype.last = function() {};"
    loop = "for each (var x in %s) {}"
    split = loop % "new java.lang.String('a,b').split(',')"
    number, visit = b"unless it was parsed from JSON", b"also visits the helpers"
    for step, notes in {
        "$c('p', JSON.parse(msg));": [],
        "channelMap.put('p', {list: JSON.parse(msg).a});": [],
        "$c('p', {q: JSON.parse(msg).a.length});": [number],
        "$c('p', {q: 2});": [],
        helper + split: [visit],
        helper + loop % "java.util.Arrays.asList('a', 'b').toArray()": [visit],
        helper + loop % "[1]": [],
        split: [],
    }.items():
        done = preview(box, box.channel("c", step=step), '{"a":[{"q":2}],"b":[1.5]}')
        assert b'"ERROR"' not in done.stdout, done.stdout
        found = [each for each in (number, visit) if each in done.stdout + done.stderr]
        expect((step, found), (step, notes))


@check
def tags_in_a_field_are_reported_unless_they_were_received(box):
    step = "msg.PID['PID.2']['PID.2.1'] = msg.PID['PID.3']['PID.3.1'].toString();"
    fields = "7^^^H~8^^^S", "^^^H~^^^S", "7", "<b>7</b>", "</PID.3.1>"
    warnings = preview_warnings(box, hl7_channel(box, step), *(HL7 % each for each in fields))
    expect(["XML tags" in str(each) for each in warnings], [True, True, False, False, False])


@check
def an_unknown_destination_is_reported(box):
    step = "destinationSet.removeAllExcept(msg.MSH['MSH.5']['MSH.5.1'].toString());"
    assert "no destination has" in source_warnings(box, step, HL7 % 7)[0]
    text = problems(box, hl7_channel(box, step + "destinationSet.remove(['Lab', String('x')]);"))
    expect((text.count("no destination is named"), "Lab" in text), (1, True))


@check
def faulty_built_ins_of_quickjs_are_replaced(box):
    step = """msg = [typeof FinalizationRegistry, new Int8Array([1, 2]).lastIndexOf(2, -1e-20),
        BigInt(0).toString(8), (BigInt(2) ** BigInt(127) - BigInt(1)).toString(8), BigInt(-33).toString(32)].join();"""
    result = json.loads(preview(box, box.channel("c", step=step), "x").stdout)
    expect(
        result["connectorMessages"][0]["content"]["encoded"]["text"],
        f"undefined,-1,0,{2**127 - 1:o},-11",
    )


def preview_warnings(box, file, *messages):
    results = map(json.loads, preview(box, file, *messages).stdout.splitlines())
    rows = (each["connectorMessages"] for each in results)
    return [" ".join(text for row in each for text in row.get("warnings", [])) for each in rows]


def writer(template):
    return "Channel Writer", "VmDispatcher", {"channelTemplate": template}


@check
def tags_in_other_formats_are_reported(box):
    read = "var m = new XML(SerializerFactory.getSerializer('HL7V2').toXML(msg));"
    read += "var id = m.PID['PID.3']['PID.3.1'].toString();"
    for step, template, count in (
        ("msg = JSON.stringify({id: id});", "${message.encodedData}", 1),
        ("msg = <a><id>{id}</id></a>.toXMLString();", "${message.encodedData}", 1),
        ("$c('id', id);", '{\n"id": "${id}"\n}', 1),
        ("$c('id', id);", "${message.encodedData}", 0),
        ("msg = m.toString();", "${message.encodedData}", 0),
        ("msg = JSON.stringify({pid: m.PID.toString()});", "${message.encodedData}", 0),
    ):
        file = box.channel("c", None, writer(template), read + step)
        found = preview_warnings(box, file, HL7 % 7, HL7 % "7~8", HL7 % "7\rPID|2||8")
        expect((step, [each.count("XML tags") for each in found]), (step, [0, count, count]))


@check
def components_that_the_strict_parser_hides_are_not_dropped_silently(box):
    messages = [(HL7 % 7).replace("|F\r", f"|{sex}\r") for sex in ("F^Female", "F", "F^")]
    for step, drops in {
        "msg = new XML(msg.toString());": True,
        "$c('all', msg.toString());": False,
        "msg.PID['PID.8'] = 'U';": False,
    }.items():
        file = hl7_channel(box, step)
        file.write_text(file.read_text().replace("StrictParser>false", "StrictParser>true"))
        found = [
            "strict-parser-loss" in each
            for each in preview(box, file, *messages).stdout.decode().splitlines()
        ]
        expect((step, found), (step, [drops, False, False]))

    file = box.channel(
        "c", step="msg = SerializerFactory.getHL7Serializer(true, false).toXML(msg);"
    )
    done = preview(box, file, messages[0], messages[0])
    expect((done.stderr.count(b"dropped components"), b"er7" in done.stdout), (1, False))
    assert b"dropped" not in preview(box, file, *messages[1:]).stderr


@check
def an_object_that_has_become_text_is_reported(box):
    def channel(script):
        settings = {"script": script, "queueEnabled": True}
        destination = "JavaScript Writer", "JavaScriptDispatcher", settings
        step = "$c('p', {id: 7}); $c('old', []); $c('gone', []); $c('x', <a><b>1</b></a>);"
        return box.channel("c", None, destination, step)

    box.serve(channel("return QUEUED;"))
    box.send("c", b"read back")
    harmless = "channelMap.keySet(); String(channelMap); $c('old', 1); channelMap.remove('gone');"
    box.serve(channel(harmless + "return 'id ' + $c('p').id + $c('x').b;"))
    box.wait_for("c", error=1)
    box.send("c", b"in memory")
    box.wait_for("c", sent=1)
    texts = [str(each) for each in box.engine.messages("c")]
    expect(["id undefined" in each for each in texts], [True, False])
    expect([each.count("was an object") for each in texts], [2, 0])  # The error quotes it too.
    expect([each.count("member-of-text") for each in texts], [1, 0])
    assert 'variable "p"' in texts[0] and "object-became-text" in texts[0]


@check
def a_script_may_be_prepared_for_an_object_that_has_become_text(box):
    def channel(script):
        settings = {"script": script, "queueEnabled": True}
        writer = "JavaScript Writer", "JavaScriptDispatcher", settings
        return box.channel("c", None, writer, "$c('p', {id: 7});")

    def read_back(is_text):
        box.serve(channel("return QUEUED;"))
        box.send("c", b"read back")
        box.serve(channel(f"var p = $c('p'); return 'id ' + ({is_text} ? JSON.parse(p) : p).id;"))

    read_back("p instanceof java.lang.String")
    box.wait_for("c", sent=1, error=0)
    assert "id 7" in str(box.engine.messages("c"))
    read_back("typeof p == 'string'")  # As in OIE, a map's text is an object.
    box.wait_for("c", sent=1, error=1)


@check
def properties_of_a_shared_date_are_reported(box):
    for value in "new Date()", "new Response('a')":
        for change, count in ("v.mark = 1;", 1), ("", 0):
            file = box.channel("c", step=f"var v = {value}; {change} $c('v', v);")
            expect(preview(box, file, "a", "b").stderr.count(b"do not see the properties"), count)


@check
def catching_does_not_hide_what_only_java_has(box):
    connect = "DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', '%s', '', '')"
    calls = {
        "java.lang.Class.forName('java.util.BitSet')": False,
        "java.lang.Class.forName('com.example.Optional')": False,
        "java.security.MessageDigest.getInstance('MD2')": True,
        "new java.lang.String('a').getBytes('x-Johab')": True,
        "java.nio.charset.Charset.forName('x-Johab')": True,
        "new java.lang.String('a').getBytes('UNICODE UTF-8')": False,
        "java.lang.Integer.parseInt('x')": False,
        connect % "jdbc:sqlite::memory:?date_class=text": True,
        connect % "jdbc:sqlite::memory:": False,
    }
    box.serve(box.channel("c", step="try { eval(String(msg)); } catch (e) {}"))
    box.send_all("c", calls)
    found = ["warnings" in each["connectorMessages"][0] for each in box.engine.messages("c")]
    expect(dict(zip(calls, found)), calls)

    file = box.channel("c", step="try { java.lang.Class.forName(msg); } catch (e) {}")
    for name, count in ("java.util.BitSet", 1), ("com.example.Optional", 0):
        expect(preview(box, file, name, name).stderr.count(b"did not find a class"), count)


@check
def a_java_thread_does_not_hide_an_unsupported_call(box):
    step = """var thread = new java.lang.Thread(function() {
        try { new AlertSender(String(msg)); } catch (e) {} });
        thread.start(); thread.join();"""
    box.serve(box.channel("c", step=step))
    box.send_all("c", ["other", "c"])
    expect(["in a Java thread" in str(each) for each in box.engine.messages("c")], [True, False])


@check
def matches_beyond_the_default_limit_are_reported(box):
    rows = "".join(f"k{number},v\n" for number in range(1001))
    box.run("lookup", "import", "-", "--table", "T", stdin=rows.encode())
    box.serve(box.channel("c", step="eval('LookupHelper.getMatching(\"T\", ' + msg + ')');"))
    box.send_all("c", ["'k'", "'k1'", "'k', 1000"])
    found = ["only the first" in str(each) for each in box.engine.messages("c")]
    expect(found, [True, False, False])


def channels_with(box, phrase, files):
    lines = [line for line in problems(box, *files).splitlines() if phrase in line]
    return sorted(int(json.loads(line)["channel"]) for line in lines)


@check
def a_helper_that_keeps_the_first_message_is_reported(box):
    define = "String.prototype.tag = function(%s) { return %s; };"
    guard = "if (!String.prototype.tag) "
    steps = [
        "var id = String(msg);" + guard + define % ("", "id"),
        "var a = msg, id; id = a + 1; function f() { return id; }" + guard + define % ("", "f()"),
        "let id = msg; String.prototype.tag = String.prototype.tag || function() { return id; };",
        "var id = msg;"
        + guard
        + "Object.defineProperty(String.prototype, 'tag', {value: () => id});",
        "var id = msg;" + define % ("", "id"),
        "var id = msg;" + guard + define % ("id", "id || msg"),
        "var id = msg; if (String(id)) " + define % ("", "id"),
        "var id = msg, no = '';" + guard + define % ("", "no + ({id: msg}).id"),
        "id = msg;" + guard + define % ("", "id"),
    ]
    files = [
        box.channel(str(number), step=step + "msg = 'got ' + ''.tag();")
        for number, step in enumerate(steps)
    ]
    stale = [
        n for n, file in enumerate(files) if b"got b" not in preview(box, file, "a", "b").stdout
    ]
    expect(stale, [0, 1, 2, 3])
    expect(channels_with(box, "defined only once", files), stale)


@check
def a_template_that_changes_a_copy_is_reported(box):
    templates = [
        "$!seen.put('a', 1)",
        "#set($seen.a = 1)",
        "#set($ignored = $list.add(1))",
        "#set($m = {})#set($l = [])$!m.put('a', $l)#if($l.add(1))#end$m",
        "#set($m = {})#set($l = [])#if($l.add(1))#end$!m.put('a', $l)$m",
        "#set($sum = $price.add($tax))$sum $price.add($tax)",
    ]
    files = [box.channel(str(n), None, writer(text)) for n, text in enumerate(templates)]
    expect(channels_with(box, "does not reach", files), [0, 1, 2, 3])


@check
def mapping_functions_follow_a_script_that_reorders_segments(box):
    functions = (TESTS.parent / "engine/authoring/mapping/functions.js").read_text()
    step = """var hl7 = MappingTable.hl7('MSH PID (OBR (OBX NTE*))'), path = ['OBR', 0, 'OBX', 0, 'OBX.1'];
        var before = hl7.read(msg, path), first = msg.OBX[0].copy();
        delete msg.OBX[0];
        msg.appendChild(first);
        MappingTable.warn('several-values', before + ' then ' + hl7.read(msg, path));"""
    message = HL7 % 7 + "OBR|1\rOBX|a\rOBX|b\r"
    (found,) = source_warnings(box, "var MappingTable = {};" + functions + step, message)
    assert "a then b" in found, found


@check
def members_that_the_message_lacks_are_reported(box):
    templates = [
        "${message.id}",
        "$!message.type",
        "#set($v = $message.getVersion())$v",
        "${message.encodedData} $message.raw.content $message.getMessageContent('RAW')",
        "#foreach($message in $list)$message.id#end",
    ]
    files = [box.channel(str(n), None, writer(text)) for n, text in enumerate(templates)]
    files.append(box.channel("9", None, writer(templates[0]), "$c('message', {id: 1});"))
    expect(channels_with(box, "$message has no", files), [0, 1, 2])


if __name__ == "__main__":
    sys.exit(main(__doc__))
