#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a value reaches the receiver as it was meant, or that its destination fails."""

import copy
import dataclasses
import http.server
import json
import pathlib
import sqlite3
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from file_cases import MSH, NO_STEP, PATIENT, Case, hl7, value, written
from harness import DESTINATION, QUEUED, apply_settings, check, expect, main
from session import Session


def fails(code, *arguments, **members):
    """Returns a channel whose message must not arrive."""
    return Case(code, *arguments, output="", **members)


def keeps(output, *arguments, **members):
    """Returns a channel that is right as it is written, and resembles one that is not."""
    return Case(None, *arguments, output=output, **members)


def mends(output, *arguments, **members):
    """Returns a channel whose damage has exactly one right result."""
    return Case(None, *arguments, output=output, is_mended=True, **members)


def in_hl7(case):
    message = PATIENT if case.message == Case.message else case.message
    return dataclasses.replace(case, data_type="HL7V2", message=message)


def in_json(case):
    return dataclasses.replace(case, data_type="JSON")


def named(pattern):
    return {"writer": {"outputPattern": pattern}}


MSG = value("msg")
NULL = value("null")
ENCODED = "${message.encodedData}"
SOMETIMES = "if (msg == 'b') $c('v', 1);"
PLACEHOLDERS = [
    fails("unset-variable", SOMETIMES, "dose=${v}"),
    fails("unset-variable", SOMETIMES, "dose=$v"),
    fails("unset-variable", "1;", "#set($x = $v)dose=${x}"),
    fails("unset-variable", "1;", "id=$message.typo"),
    fails("unset-variable", value("{a: 1}"), "dose=${v.b}"),
    fails("unset-variable", SOMETIMES, **named("$v")),
    fails("unset-variable", NULL, **named("${v}.txt")),
    fails("unset-variable", "msg = replacer.replaceValues('dose=${w}');"),
    keeps("a", "logger.debug(replacer.replaceValues('${w}'));"),
    keeps("dose=", SOMETIMES, "dose=$!{v}"),
    keeps('{"$ref": "a"} $el.hide()', MSG, '{"$ref": "${v}"} $el.hide()'),
    keeps("${v} ${ v }", "1;", "#[[${v} ${ v }]]#"),
    keeps("none", "1;", '#if("$v" == "x")x#{else}none#end'),
    keeps("${v}", message="${v}"),
    keeps("US$x[", template="US$x["),
    mends("dose=", NULL, "dose=${v}"),
    mends("dose=", value("{a: null}"), "dose=${v.a}"),
    mends("<a></a>", NULL, "<a>${XmlUtil.encode($v)}</a>"),
    fails("empty-content", template="$!{v}", **named("${UUID}")),
    fails("empty-content", "msg = '';", writer={"outputAppend": False}),
    keeps("", template="$!{v}", writer={"outputAppend": True}),
    fails("malformed-xml", MSG, "<n>${v}</n>", "page 1\fpage 2"),
    keeps("<n>1\t2</n>", MSG, "<n>${v}</n>", "1\t2"),
    fails("undefined-in-output", value("'id ' + 'a'.trim"), "${v}"),
    keeps("", SOMETIMES, "#if($v)b#end"),
    fails("odd-file-name", value("''"), **named("${v}.xml")),
    fails("odd-file-name", MSG, message="26/0042", **named("${v}.xml")),
    keeps("a", value("'2026/' + msg"), **named("${v}.xml")),
    keeps("26/0042", MSG, message="26/0042", **named("${v}/report.xml")),
    keeps("26/0042.xml", MSG, message="26/0042.xml", **named("${v}")),
    keeps("a", value("''"), **named("${v}${UUID}.xml")),
    keeps("a", **named("${date.get('yyyy/MM')}-${UUID}.xml")),
]

SET = "msg.PID['PID.2']['PID.2.1'] = %s;"
LOOKUP = "{M: 'male'}[msg.PID['PID.8']['PID.8.1'].toString()]"
FAMILY = "msg.PID['PID.5']['PID.5.1'].toString()"
MASS = "an undefined mass"
WORD = "undefined-in-output"
WORDS = [
    in_hl7(mends(PATIENT, SET % LOOKUP)),
    in_hl7(mends(PATIENT, SET % "null")),
    in_hl7(fails(WORD, SET % ("'' + " + LOOKUP))),
    in_hl7(fails(WORD, "if (typeof x == 'undefined') " + SET % "'' + msg.x[0]")),
    in_hl7(fails(WORD, "logger.debug('x is undefined');" + SET % "'' + msg.x[0]")),
    in_hl7(fails(WORD, SET % "parseInt('')")),
    in_hl7(fails(WORD, SET % "'' + null")),
    in_hl7(fails(WORD, SET % "{}")),
    fails(WORD, value("'' + new Date('x')"), "${v}"),
    fails(WORD, value("'' + msg.id"), **named("${v}.txt")),
    fails(WORD, value("'' + JSON.parse(msg).a"), MSH + "PID|${v}|", '{"a":null}'),
    fails(WORD, "msg = 'n=' + parseInt('');", message="QUJD" * 20 + "NaN"),
    keeps("Note: " + MASS, MSG + "msg = 'gone';", "Note: ${v}", MASS),
    keeps("undefined", "msg = msg.toLowerCase();", message="UNDEFINED"),
    keeps(MASS, f"msg = '{MASS}';"),
    keeps("undefined", "msg = {b: 'x'}[msg] || 'undefined';"),
    keeps("<a>undefined</a>", "msg = <a>undefined</a>.toXMLString();"),
    keeps("a undefined", MSG, "${v} undefined"),
    in_hl7(fails(WORD, SET % f"({FAMILY} + '^' + {LOOKUP}).toUpperCase()")),
    fails(WORD, value("'' + msg.id"), "${v.toUpperCase()}"),
    fails(WORD, "var n = '' + msg.id; msg = n.charAt(0).toUpperCase() + n.slice(1);"),
    keeps("INVALID DATE", "msg = ('Invalid ' + msg).toUpperCase();", message="date"),
    fails(WORD, "msg = ('' + {}).toLowerCase();"),
    keeps(MASS.upper(), "msg = msg.toUpperCase();", message=MASS),
    keeps("UNDEFINED", "msg = ({b: 'x'}[msg] || 'undefined').toUpperCase();"),
    keeps(
        "SEX_UNDEFINED", "var n = {}; n.SEX_UNDEFINED = 0; msg = Object.keys(n)[0].toUpperCase();"
    ),
    keeps('{"isUndefined":"A"}', "msg = JSON.stringify({isUndefined: 'a'.toUpperCase()});"),
    keeps("NAN", "msg = msg.slice(0, 3).toUpperCase();", message="Nancy"),
    keeps(None, "try { msg.a.b; } catch (e) { msg = e.message.toUpperCase(); }"),
    keeps(
        MASS.upper(),
        "msg = String(new java.lang.String(FileUtil.decode(msg))).toUpperCase();",
        message="YW4gdW5kZWZpbmVkIG1hc3M=",
    ),
    keeps(
        MASS,
        "msg = new java.lang.String(FileUtil.decode(msg));",
        message="YW4gdW5kZWZpbmVkIG1hc3M=",
    ),
    keeps("a", "msg = 'x' + msg.id;", "a"),
    keeps("a|null|b", "msg = 'a|' + null + '|b';"),
    keeps(
        "QUJD" * 29 + "/NaN/xNaN9", value("Array(30).join('QUJD') + '/Na' + 'N/xNa' + 'N9'"), "${v}"
    ),
    keeps(None, "try { msg.a.b; } catch (e) { msg = e.message; }"),
    in_hl7(fails("xml-in-value", SET % "'' + msg.PID['PID.3']['PID.3.1']")),
    in_hl7(fails("xml-in-value", value("msg.PID['PID.3']['PID.3.1'].toString()"), "id=${v}")),
    in_hl7(keeps("id=7", value("msg.PID['PID.3'][0]['PID.3.1'].toString()"), "id=${v}")),
    in_hl7(fails("field-as-xml", value("msg.PID['PID.8'].toString()"), "sex=${v}")),
    in_hl7(keeps(None, value("msg.PID['PID.8'].toXMLString()"), "<sex>${v}</sex>")),
    in_hl7(keeps(None, value("msg.toString()"), "${v}")),
    in_hl7(keeps(None, value("JSON.stringify({pid: msg.PID.toString()})"), "${v}")),
    in_hl7(
        keeps(None, SET % "'x'", message=PATIENT + "NTE|undefined|NaN|null|<PID.3.1>a</PID.3.1>\r")
    ),
    in_hl7(fails("hl7-escape", value(FAMILY), "${v}")),
    in_hl7(keeps("Doe & Son", value(FAMILY + r".replace(/\\T\\/g, '&')"), "${v}")),
]

NAME = '{"n":"${v}"}'
ELEMENT = "<n>${v}</n>"
SYNTAX = [
    mends(r'{"n":"Bob \"B\""}', MSG, NAME, 'Bob "B"'),
    mends(r'{"n":"C:\\dir\nb"}', MSG, NAME, "C:\\dir\nb"),
    mends(r'{"n":"{\"a\":\"\\n\"}"}', MSG, NAME, r'{"a":"\n"}'),
    fails("malformed-json", MSG, NAME, 'x","admin":"true'),
    fails("malformed-json", MSG, NAME, 'a \\"b\\"\nc'),
    fails("malformed-json", MSG, '{"n": ${v}}', "Bob"),
    fails("malformed-json", value("''"), '{"n": ${v}}'),
    fails("malformed-json", """msg = '{"a": "' + msg + '"}';""", message="a\\b\\c"),
    keeps(r'{"n":"Bob \"B\""}', MSG, NAME, r"Bob \"B\""),
    keeps(r'{"n":"Bob \"B\""}', MSG, '{"n":"${JsonUtil.escape($v)}"}', 'Bob "B"'),
    keeps('{"n":{"a":"b"}}', MSG, '{"n":${v}}', '{"a":"b"}'),
    keeps('["a","b"]', value("""['a', 'b'].join('","')"""), '["${v}"]'),
    keeps('{"n":"a",},\n{"m":"a"}\n', MSG, '{"n":"${v}",},\n{"m":"${v}"}\n'),
    fails("malformed-json", """msg = '{"a": "' + Array(1100000).join('x') + '"b"}';"""),
    keeps(None, "msg = JSON.stringify({a: Array(1100000).join('x')});"),
    keeps('{"b": "broken}', "msg = msg.replace('a', 'b');", message='{"a": "broken}'),
    mends("<n>A &amp; B &lt;5</n>", MSG, ELEMENT, "A & B <5"),
    mends('<n a="5&quot;"/>', MSG, '<n a="${v}"/>', '5"'),
    fails("malformed-xml", MSG, ELEMENT, "A &amp; B & C"),
    fails("malformed-xml", MSG, ELEMENT, "a<br>b"),
    fails("malformed-xml", MSG, "<p1><n>${v}</n></p1>", "x</n><admin>true</admin><n>y"),
    fails("malformed-xml", "msg = '<n>' + msg + '</n>';", message="A & B"),
    keeps("<n>A &amp; B</n>", MSG, ELEMENT, "A &amp; B"),
    keeps("<n><a>1</a></n>", MSG, ELEMENT, "<a>1</a>"),
    keeps("<l><n>a</n><n>b</n></l>", value("['a', 'b'].join('</n><n>')"), f"<l>{ELEMENT}</l>"),
    keeps("<n><![CDATA[A & B]]></n>", MSG, "<n><![CDATA[${v}]]></n>", "A & B"),
    keeps("<p>A & B<br>&nbsp;</p>", MSG, "<p>${v}<br>&nbsp;</p>", "A & B"),
    keeps("<START>A & B<END>", MSG, "<START>${v}<END>", "A & B"),
    keeps("<OFX><NAME>a</OFX>", MSG, "<OFX><NAME>${v}</OFX>"),
    keeps("<a>b & y</a>", "msg = msg.replace('x', 'b');", message="<a>x & y</a>"),
    keeps(
        None,
        "msg = msg + ' ';",
        message='<!DOCTYPE a [<!ENTITY e "%s">]><a b="%s"/>' % ("x" * 4000, "&e;" * 50_000),
    ),
]

LAST = "msg.PID['PID.9']['PID.9.1'] = %s;"
NOTE = MSH + "PID|1||7\rNTE|1||not%shemolyzed\r"
ADD = "msg.ZPI.appendChild(<ZPI.{0}><ZPI.{0}.1>{0}</ZPI.{0}.1></ZPI.{0}>);".format
ID = value("msg.PID['PID.3']['PID.3.1'].toString()")
BROKEN = "broken-segment"
WRAPPED = "FileUtil.encode(FileUtil.decode(Array(201).join('A')))"
HL7 = [
    in_hl7(mends(PATIENT.replace("1||7", "1|a\\F\\b|7"), SET % "'a|b'")),
    in_hl7(mends(PATIENT.replace("1||7", "1|a\\.br\\b|7"), SET % r"'a\r\nb'")),
    in_hl7(mends(PATIENT.replace("1||7", f"1|{'A' * 200}|7"), SET % WRAPPED)),
    in_hl7(keeps(PATIENT.replace("1||7", "1|A^B~C&D\\F\\|7"), SET % r"'A^B~C&D\\F\\'")),
    in_hl7(keeps(PATIENT[:-1] + "|a|b\r", LAST % "'a|b'")),
    in_hl7(keeps(PATIENT[:-1] + "|a\rNTE|1\r", LAST % r"'a\rNTE|1'")),
    in_hl7(fails(BROKEN, LAST % r"'no\ngrowth'")),
    fails(BROKEN, MSG, MSH + "NTE|${v}", "no\ngrowth"),
    keeps(PATIENT + "END", r"msg = msg + 'END';", message=PATIENT),
    in_hl7(fails(BROKEN, message=NOTE % "\n")),
    in_hl7(fails(BROKEN, settings=NO_STEP, message=NOTE % "\n")),
    in_hl7(
        fails(
            BROKEN,
            value("msg.NTE['NTE.3']['NTE.3.1'].toString().toUpperCase()"),
            "${v}",
            NOTE % "\n",
        )
    ),
    in_hl7(keeps(NOTE % "\r", settings=NO_STEP, message=NOTE % "\r")),
    in_hl7(keeps("id=7", ID, "id=${v}", NOTE % "\n")),
    in_hl7(keeps("id=7", "var CONTENT = 1;" + ID, "id=${v}", NOTE % "\n")),
    in_hl7(keeps("1", value("msg.NTE['NTE.1']['NTE.1.1'].toString()"), "${v}", NOTE % "\n")),
    in_hl7(keeps("7 FINAL", ID, "${v} FINAL", MSH + "PID|1||7\rNTE|1||Hepatitis\nA\r")),
    in_hl7(fails("descending-fields", ADD(3) + ADD(2), message=MSH + "ZPI|1\r")),
    in_hl7(keeps(MSH + "ZPI|1|2|3\r", ADD(2) + ADD(3), message=MSH + "ZPI|1\r")),
]

LONG = "12345678901234567890"
TWINS = '{"a":[{"k":"x","id":%s},{"k":"y","id":%s}]}' % (LONG, LONG[:-1] + "1")
NUMBERS = [
    in_json(
        mends(
            '{"a":%s,"b":1.50,"c":1E3,"d":2}' % LONG,
            "msg.d = 2;",
            message='{"a":%s,"b":1.50,"c":1E3}' % LONG,
        )
    ),
    in_json(mends('{"a":[1.0,1,1.00]}', message='{"a":[1.0,1,1.00]}')),
    in_json(
        mends(
            '{"id":%s,"q":{"value":1.50}}' % LONG,
            "msg = {id: msg.a, q: msg.b};",
            message='{"a":%s,"b":{"value":1.50}}' % LONG,
        )
    ),
    in_json(mends(TWINS, message=TWINS)),
    mends('{"a":1.50}', "msg = JSON.stringify(JSON.parse(msg));", message='{"a": 1.50}'),
    in_json(
        keeps(
            '{"q":5,"n":3}',
            "msg.q = parseInt(msg.q); msg['n'] = Math.round(msg.n);",
            message='{"q":5.0,"n":3.00}',
        )
    ),
    in_json(
        mends(
            '{"a-b":1.50,"c":1.50}',
            "msg['a-b'] = msg['a-b']; // a-b\nmsg.c = msg.c;",
            message='{"a-b":1.50,"c":1.50}',
        )
    ),
    in_json(fails("rounded-number", "msg.id = msg.id + 1;", message='{"id":%s}' % LONG)),
    in_json(keeps('{"a":3,"n":1}', "msg = {a: msg.a * 2, n: 1};", message='{"a":1.50,"b":1.0}')),
    in_json(keeps("b=x", value("msg.b"), "b=${v}", '{"a":%s,"b":"x"}' % LONG)),
    in_json(fails("rounded-number", "msg.a.reverse();", message=TWINS)),
    in_json(fails("rounded-number", "msg.a = 'id' + msg.a;", message='{"a":%s}' % LONG)),
    in_json(fails("rounded-number", value("msg.a"), "id=${v}", '{"a":%s}' % LONG)),
    in_json(fails("repeated-json-key", message='{"a":1,"a":2}')),
    in_json(keeps('{"a":1}', message='{"a":1,"a":1}')),
]

HEADER = MSH.replace("\r", "\n")  # As it is in a template, which is read from XML.
BORN = "PID|1||7||%s||19700101"
NAMED = BORN % "${v}"
SENDER = HEADER.replace("|A||", "|%s|")
FIELDS = [
    mends(HEADER + BORN % r"Doe\F\Ann", MSG, HEADER + NAMED, "Doe|Ann"),
    mends(BORN % r"Doe\F\Ann", MSG, NAMED, "Doe|Ann"),
    in_json(mends(BORN % r"Doe\F\Ann", value("msg.n"), NAMED, '{"n":"Doe|Ann"}')),
    mends(HEADER + BORN % r"Doe\.br\Ann", MSG, HEADER + NAMED, "Doe\r\nAnn"),
    mends("MSH#^~!&#a!F!b|c#B", MSG, "MSH#^~!&#${v}#B", "a#b|c"),
    keeps(BORN % r"Doe^Ann~A&B\T\C", MSG, NAMED, r"Doe^Ann~A&B\T\C"),
    keeps(HEADER + "PID|1|a|b||\nPV1|1", MSG, HEADER + "PID|1|${v}||\nPV1|1", "a|b"),
    keeps(HEADER + "PID|1|a|b", MSG, HEADER + "${v}|b", "PID|1|a"),
    keeps(HEADER + "NTE|1|a|L\rNTE|2|b|L", MSG, HEADER + "NTE|1|${v}|L", "a|L\rNTE|2|b"),
    keeps(HEADER + "PID|1|a|b|F", MSG, HEADER + "PID|1${v}|F", "|a|b"),
    keeps(SENDER % "a|LAB", value("msg + '|' + 'LAB'"), SENDER % "${v}"),
    keeps(SENDER % "A|LAB", value("'A|LAB'"), SENDER % "${v}"),
    keeps(SENDER % "A|", value("msg.substr(9, 2)"), SENDER % "${v}", MSH),
    keeps(SENDER % "a|a", value("[msg, msg].join(String.fromCharCode(124))"), SENDER % "${v}"),
    keeps("ROW|a|b|c", MSG, "ROW|${v}|c", "a|b"),
]

JOINS = "$c('w', ['a', 'b'].join('|'));"
ESCAPED = r"Doe\F\Ann"
PERSON = '{"n":"Doe|Ann"}'


def joining(output, expression, message, data_type=None, then=""):
    """Returns a channel that has '|' as a text, and inserts `expression` as a name."""
    data = "JSON.parse(msg)" if message[0] == "{" and not data_type else "msg"
    step = f"{JOINS} var m = {data}; {value(expression)} {then}"
    kind = mends if "\\F\\" in output else keeps
    return kind(BORN % output, step, NAMED, message, data_type)


JOINED = [
    joining(ESCAPED, "m", "Doe|Ann"),
    joining(ESCAPED, "m.split(',')[1]", "7,Doe|Ann,F"),
    joining(ESCAPED, "m.n", PERSON, "JSON"),
    joining(ESCAPED, "m.n", PERSON, then="msg = 'gone';"),
    joining(ESCAPED, "new XML(m).@n.toString()", '<p n="Doe&#124;Ann"/>'),
    joining(ESCAPED, r"m.split(/\r/)[1].slice(5).replace('\\F\\', '|')", f"{MSH}NTE||{ESCAPED}"),
    joining(r"S\F\R", "m.n", '{"n":"S|R","priority":"S"}'),
    joining(ESCAPED + "|LAB", "m.n + '|' + 'LAB'", PERSON),
    joining(ESCAPED + "|F", "[m.row.column1, m.row.column2].join('|')", "Doe|Ann,F", "DELIMITED"),
    joining(r"DOE\F\ANN", "m.n.toUpperCase()", PERSON),
    joining(r"Doe\F\A", "m.n.substr(0, 5)", PERSON),
    joining("Doe|Ann", "m.a + '|' + m.b", '{"a":"Doe","b":"Ann","note":"x|y"}'),
    joining("Doe|Ann", "m.a + '|' + m.b", '{"a":"Doe","b":"Ann","key":"Doe|Ann"}'),
    joining(
        "Ann Doe|1980",
        "m.a + ' ' + m.b + '|' + m.d.replace('-', '')",
        '{"a":"Ann","b":"Doe","d":"19-80","key":"Doe|1980"}',
    ),
    joining(
        "Doe|1980", "m.b + '|' + m.d.replace('-', '')", '{"b":"Doe","d":"19-80","key":"Doe|1980"}'
    ),
    joining("Doe|Ann", "m.n.split(`|`).join('|')", PERSON),
    joining(
        "Doe|Ann",
        "(u => u.substringBefore(m.n, '|') + '|' + u.substringAfter(m.n, '|'))"
        "(org.apache.commons.lang3.StringUtils)",
        PERSON,
    ),
    joining("Doe|Ann", "m.n.split('|').join('|')", PERSON),
    joining("Doe|Ann", r"m.n.split(/\|/).join('|')", PERSON),
    joining("Doe|Ann", "(s => m.n.split(s).join(s))('|')", PERSON),
    joining("Doe|Ann", "m.substr(2, 3) + '|' + m.substr(6, 3)", "7|Doe|Ann|F"),
    joining("Doe|Ann", "m.h.substr(-7, 3) + '|' + m.h.substr(-3)", '{"h":"PID|1|Doe|Ann"}'),
]
CASES = PLACEHOLDERS + WORDS + SYNTAX + HL7 + NUMBERS + FIELDS + JOINED


def last_connectors(box, name):
    """Returns the source and the destinations of the channel's last message, once none waits."""
    box.wait_for(name, queued=0)
    return box.engine.session.summaries(name)[0]["connectors"]


def play(box, cases):
    channels = {f"c{number}": case for number, case in enumerate(cases)}
    box.serve(*(case.file(box, name) for name, case in channels.items()))
    with Session(box.data) as session:
        for name, case in channels.items():
            session.send(name, case.message.encode())

    wrong = {"damaged": [], "mended": [], "right": []}
    for name, case in channels.items():
        source, row = last_connectors(box, name)
        codes = [each["code"] for each in source["warnings"] + row["warnings"]]
        output = written(box, name)
        has_failed = row["status"] == "Error" and case.code in codes
        has_status = has_failed if case.code else row["status"] == "Sent"
        has_output = bool(output) if case.output is None else output == case.output
        if not has_status or not has_output:
            kind = "damaged" if case.code else "mended" if case.is_mended else "right"
            wrong[kind].append((case.code, case.step[-80:], case.template, codes, output[:99]))

    for kind, found in wrong.items():
        print(*(f"{kind}: {each}\n" for each in found), sep="", end="")
    expect({kind: len(found) for kind, found in wrong.items()}, dict.fromkeys(wrong, 0))


@check
def each_value_arrives_as_it_was_meant_or_fails(box):
    play(box, CASES)


@check
def a_queue_that_builds_the_content_again_judges_alike(box):
    queued = QUEUED | {"regenerateTemplate": True, "includeFilterTransformer": True}
    cases = WORDS[2::2] + HL7[9:] + NUMBERS[6:] + JOINED[3:4]
    play(box, [dataclasses.replace(case, writer=case.writer | queued) for case in cases])


def add_destination(file, **settings):
    """Appends a copy of the channel's first destination with these settings."""
    channel = ET.parse(file)
    added = copy.deepcopy(channel.find(DESTINATION + "."))
    number = len(channel.find("destinationConnectors")) + 1
    apply_settings(added, {"metaDataId": number, "name": f"d{number}"} | settings)
    channel.find("destinationConnectors").append(added)
    channel.write(file)


@check
def only_the_destinations_that_would_send_the_damage_fail(box):
    file = hl7(None, ID.replace("['PID.3']", "['PID.3'][0]") + SET % "'' + msg.x[0]").file(box, "c")
    add_destination(file, template="id=${v}")
    add_destination(file, template=ENCODED)
    box.serve(file)
    box.send("c", PATIENT.encode())

    rows = box.engine.messages("c")[0]["connectorMessages"][1:]
    expect(
        ([row["status"] for row in rows], written(box, "c")), (["ERROR", "SENT", "ERROR"], "id=7")
    )
    assert "PID-2 has" in json.dumps(rows[0]), rows[0]


@check
def a_channel_writer_does_not_make_damage_look_received(box):
    variables = ET.XML("<mapVariables><string>v</string></mapVariables>")
    steps = {
        "content": "msg = 'x' + msg.id;",
        "variable": value("'x' + msg.id"),
        "right": value("String(msg)"),
    }
    writer = "Channel Writer", "VmDispatcher", {"channelId": "target", "mapVariables": variables}
    target = Case(None, template="${message.encodedData};$!{v};").file(box, "target")
    box.serve(target, *(box.channel(name, None, writer, step) for name, step in steps.items()))
    for name in steps:
        box.send(name, MASS.encode() if name == "right" else b"a")
    expect(written(box, "target"), f"{MASS};{MASS};")


@check
def a_script_does_not_make_damage_look_received(box):
    route = "router.routeMessage('%s', %s);"
    dose = "'dose=' + {}['x'] + ' n=' + parseInt('x')"
    variable = "var m = new java.util.HashMap(); m.put('v', 'x' + msg.id);"
    # For each channel: its step, its target, and what that writes.
    cases = {
        "content": (route % ("content2", dose), Case(None), ""),
        "queued": (route % ("queued2", dose), Case(None, writer=QUEUED), ""),
        "onward": (route % ("onward2", dose), Case(None, route % ("last", "msg"), "-"), "-"),
        "unused": (route % ("unused2", dose), Case(None, "msg = msg.substr(0, 4);"), "dose"),
        "variable": (
            variable + route % ("variable2", "new RawMessage('a', null, m)"),
            Case(None, template="${v}"),
            "",
        ),
        "json": (
            route % ("json2", "'a|' + null + '|b'"),
            Case(None, "msg = JSON.stringify({x: null});"),
            '{"x":null}',
        ),
        "right": (route % ("right2", "'Note: ' + msg"), Case(None), "Note: " + MASS),
    }
    box.serve(
        Case(None).file(box, "last"),
        *(target.file(box, name + "2") for name, (_, target, _) in cases.items()),
        *(box.channel(name, step=step) for name, (step, _, _) in cases.items()),
    )
    for name, (_, _, output) in cases.items():
        box.send(name, MASS.encode() if name == "right" else b"a")
        status = last_connectors(box, name + "2")[1]["status"]
        expect(
            (name, written(box, name + "2"), status), (name, output, "Sent" if output else "Error")
        )
    expect((written(box, "last"), last_connectors(box, "last")[1]["status"]), ("", "Error"))

    box.run("reprocess", "--channel", "content2", "--all", "--process-again")
    expect(written(box, "content2"), "")


@check
def a_javascript_writer_does_not_get_a_damaged_variable(box):
    step = (
        value("'x' + msg.id") + "$c('w', 'right'); $c('n', String(0 / 0)); $c('o', {a: undefined});"
        "$c('u', ('x' + msg.id).toUpperCase());"
    )
    cases = {
        "$('v')": "",
        "channelMap.get('v')": "",
        "$('w')": "right",
        "(logger.info($('v')), $('w'))": "right",
        "$('v').replace('undefined', '')": "x",
        "JSON.stringify($('o'))": "{}",
        "parseFloat($('n')) || 0": "0",
        "$('u')": "",
        "$('u').replace(/undefined/i, '')": "X",
    }

    def channel(name, expression):
        script = f"FileUtil.write('{box.folder / name}/out', false, String({expression}));"
        (box.folder / name).mkdir()
        writer = "JavaScript Writer", "JavaScriptDispatcher", {"script": script}
        return box.channel(name, None, writer, step)

    names = {f"c{number}": expression for number, expression in enumerate(cases)}
    box.serve(*(channel(*each) for each in names.items()))
    for name in names:
        box.send(name, b"a")
    expect({expression: written(box, name) for name, expression in names.items()}, cases)


@check
def a_later_message_does_not_send_what_is_left_of_invalid_bytes(box):
    keep = "if (connectorMessage.getMessageId() == 1) $gc('k', %s); else %s"
    cases = [
        ("String(msg)", "msg = $gc('k');", ENCODED),
        ("String(msg)", "1;", "${k}"),
        ("String(msg)", "{ $gc('k', $gc('k') + msg); }", "${k}"),
        ("String(msg)", "{ $c('v', $gc('k')); globalChannelMap.remove('k'); }", "$!{v}."),
        ("[String(msg)]", value("$gc('k')[0]"), "$!{v}."),
        ("JSON.stringify([String(msg)])", "msg = $gc('k');", ENCODED),
    ]
    channels = {}
    for number, (kept, use, template) in enumerate(cases):
        case = Case(None, keep % (kept, use), template)
        channels[f"invalid{number}"] = case, b"M\xfcller", "Error"
        channels[f"written{number}"] = case, "M\ufffdller".encode(), "Sent"
    compares = Case(None, keep % ("String(msg)", "msg = String($gc('k') == msg);"))
    channels["compares"] = compares, b"M\xfcller", "Sent"

    box.serve(*(case.file(box, name) for name, (case, _, _) in channels.items()))
    with Session(box.data) as session:
        for name, (_, first, _) in channels.items():
            session.send(name, first)
            session.send(name, b"b")
    expect(
        {name: last_connectors(box, name)[1]["status"] for name in channels},
        {name: status for name, (_, _, status) in channels.items()},
    )


@check
def a_word_from_outside_the_message_arrives_even_after_a_restart(box):
    with sqlite3.connect(box.folder / "notes.db") as database:
        database.execute(f"create table notes as select '{MASS}' as note")
    (box.folder / "note.txt").write_text(MASS)
    (box.folder / "table.csv").write_text(f"key,value\na,{MASS}\n")
    steps = {
        "database": f"""var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC',
            'jdbc:sqlite:{box.folder}/notes.db');
            var rows = db.executeCachedQuery('select note from notes'); rows.next(); msg = rows.getString(1);""",
        "file": f"msg = FileUtil.read('{box.folder}/note.txt');",
        "lookup": "msg = LookupHelper.get('notes', 'a');",
        "response": "msg = router.routeMessage('answering', 'a').getMessage();",
    }
    files = {
        name: Case(None, step, writer=QUEUED | {"regenerateTemplate": True}).file(box, name)
        for name, step in steps.items()
    }
    answering = box.channel(
        "answering", step=f"$r('r', '{MASS}');", settings={"responseVariable": "r"}
    )
    box.serve()
    box.run("lookup", "import", "--table", "notes", box.folder / "table.csv")
    box.serve(answering, *files.values())

    for name in steps:
        (box.folder / name).touch()  # The queue waits while a file is in place of its folder.
        box.send(name, b"a")
    box.engine.stop()
    for name in steps:
        (box.folder / name).unlink()
    box.serve()
    for name in steps:
        box.wait_for(name, queued=0)
    expect({name: written(box, name) for name in steps}, dict.fromkeys(steps, MASS))

    with Session(box.data) as session:
        session.call("configuration.saveConfigurationMap", [{"key": "note", "value": MASS}], None)
    box.serve(Case(None, "msg = $cfg('note');").file(box, "configured"))
    box.send("configured", b"a")
    expect(written(box, "configured"), MASS)


class Paths(http.server.BaseHTTPRequestHandler):
    """Keeps the path and query of each request."""

    def do_GET(self):
        self.server.paths.append(self.path)
        self.send_response(204)
        self.end_headers()

    def log_message(self, *arguments):
        pass


@check
def a_value_in_a_url_is_encoded_and_null_fails(box):
    server = http.server.HTTPServer(("127.0.0.1", 0), Paths)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    box.callback(server.server_close)
    box.callback(server.shutdown)
    parameter = "<entry><string>n</string><list><string>${v}</string></list></entry>"
    parameters = {
        "parameters": ET.XML(f'<parameters class="linked-hash-map">{parameter}</parameters>')
    }
    cases = [
        ("/p?n=${v}", "'A & B #1'", {}, "/p?n=A%20%26%20B%20%231"),
        ("/p/${v}/x", "'A B'", {}, "/p/A%20B/x"),
        ("/p?n=${v}", "'A%20B'", {}, "/p?n=A%20B"),
        ("/p?${v}", "'a=1&b=2'", {}, "/p?a=1&b=2"),
        ("/p/${v}/$everything", "'7'", {}, "/p/7/$everything"),
        ("/p?n=${v}", "'a&admin=1'", {}, None),
        ("/p/${v}", "null", {}, None),
        ("/p", "null", parameters, None),
    ]

    def channel(number, path, expression, settings, _):
        url = f"http://127.0.0.1:{server.server_port}{path}"
        sender = (
            "HTTP Sender",
            "HttpDispatcher",
            {"host": url, "method": "get", "content": "$!{w}"} | settings,
        )
        return box.channel(f"c{number}", None, sender, value(expression))

    box.serve(*(channel(number, *case) for number, case in enumerate(cases)))
    received = []
    for number in range(len(cases)):
        server.paths = []
        box.send(f"c{number}", b"a")
        received.append(server.paths[0] if server.paths else None)
    expect(received, [case[-1] for case in cases])


@check
def sql_gets_null_but_never_the_name_of_a_variable(box):
    with sqlite3.connect(box.folder / "doses.db") as database:
        database.execute("create table doses (id, dose)")
    settings = {
        "driver": "org.sqlite.JDBC",
        "url": f"jdbc:sqlite:{box.folder}/doses.db",
        "query": "insert into doses values (${message.rawData}, ${v})",
    }
    step = "if (msg != 'unset') $c('v', {given: '5', empty: null, joined: '' + msg.x}[msg]);"
    box.serve(box.channel("c", None, ("Database Writer", "DatabaseDispatcher", settings), step))
    box.send_all("c", ["given", "empty", "unset", "joined"])
    expect(database.execute("select * from doses").fetchall(), [("given", "5"), ("empty", None)])


if __name__ == "__main__":
    sys.exit(main(__doc__))
