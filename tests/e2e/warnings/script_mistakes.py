#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that `validate` names everyday mistakes in scripts, and that its advice makes them work.

In the scripts, «wrong¦right» marks the mistake and its correction.
"""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from script_channels import (
    MESSAGE,
    RIGHT,
    WRONG,
    element,
    out,
    outputs,
    preview,
    rule,
    version,
    write_channel,
)

SEX = "msg['PID']['PID.8']['PID.8.1']"
NAME = "msg['PID']['PID.5']['PID.5.1']"
VALUE = "['OBX.5']['OBX.5.1']"
EACH_OBX = "for (var i = 0; i < msg['OBX'].length(); i++)"
RAW = {"inboundDataType": "RAW", "outboundDataType": "RAW"}
JSON = {"inboundDataType": "JSON", "outboundDataType": "JSON"}
STRICT = {
    "inboundProperties": {"serializationProperties": {"useStrictParser": "true"}},
    "outboundProperties": {"deserializationProperties": {"useStrictParser": "true"}},
}
TEMPLATE = "MSH|^~\\&|\nPID|"
DONE = "$c('out', 'passed');"


def branch(condition):
    return f"if ({condition}) $c('out', 'yes'); else $c('out', 'no');"


def dragged_assignment(number):
    field, part = f"msg['PID']['PID.{number}']", f"['PID.{number}.1']"
    dragged, path = f"XMLList({field}[0]){part}", f"({field}[0] || {field}){part}"
    return f"«{dragged}.toString()¦{path}» = 'X';" + out(dragged), f"{path} = value", "X"


def date(pattern):
    return out(f"DateUtil.convertDate('yyyyMMddHHmmss', \"{pattern}\", '20241231143059')")


# For each code: the case, a part of the advice, and the variable `out` after following it.
MISTAKES = {
    "assignment-in-condition": [(branch(f"{SEX} «=¦==» 'M'"), "Write ==", "no")],
    "assignment-to-call": [
        (f"{SEX}«.toString()¦» = 'M';" + out(SEX), f"{SEX} = value", "M"),
        dragged_assignment(3),
        dragged_assignment(39),  # The message lacks this field.
        ("«$('out') = 'a'¦channelMap.put('out', 'a')»;", "channelMap.put('out', value)", "a"),
    ],
    "constant-condition": [
        (branch(f"{SEX} == 'M' || «¦{SEX} == »'U'"), f"{SEX} == 'U'", "no"),
        (branch(f"{SEX} == «('M' || 'F')¦'M' || {SEX} == 'F'»"), "own comparison", "yes"),
        (branch(f"{SEX} != 'M' «||¦&&» {SEX} != 'F'"), "Write &&", "no"),
        (branch(f"{SEX} == 'M' «&&¦||» {SEX} == 'F'"), "Write ||", "yes"),
        (branch(f"{NAME}.toUpperCase() == '«Doe¦DOE»'"), "'DOE'", "yes"),
        (branch(f"{NAME} == 'Doe«^Ann¦»'"), "each component", "yes"),
        (branch(f"«!{SEX} ==¦{SEX} !=» 'M'"), "Write !=", "yes"),
        (f"var n = Number({SEX});" + branch("«n == NaN¦isNaN(n)»"), "isNaN(n)", "yes"),
        ("var a;" + branch("typeof a == «undefined¦'undefined'»"), "in quotes", "yes"),
    ],
    "date-part": [
        ("var d = new Date(2024, 2, 5);" + out(expression), advice, result)
        for expression, advice, result in [
            ("«d.getMonth()¦(d.getMonth() + 1)»", "(d.getMonth() + 1)", "3"),
            ("d.«getYear¦getFullYear»()", "getFullYear()", "2024"),
            ("d.«getDay¦getDate»() + '.' + (d.getMonth() + 1)", "getDate()", "5.3"),
        ]
    ],
    "date-pattern": [
        (date("yyyy«mm¦MM»dd"), '"yyyyMMdd"', "20241231"),
        (date("HH:«MM¦mm»"), '"HH:mm"', "14:30"),
        (date("«YYYY-MM-DD¦yyyy-MM-dd»"), '"yyyy-MM-dd"', "2024-12-31"),
        (date("«YYYY¦yyyy»"), "year of the week", "2024"),
        (date("«YYYY-mm¦yyyy-MM»"), "the minute", "2024-12"),
        (date("«DD¦dd».MM."), '"dd.MM."', "31.12."),
        (date("MMdd«hh¦HH»mm"), '"MMddHHmm"', "12311430"),
        (date("HHmm«SS¦ss»"), '"HHmmss"', "143059"),
        (date("dd«T¦'T'»HH"), "dd'T'HH", "31T14"),
    ],
    "existence-test": [
        (branch("msg['NK1']«¦.length() > 0»"), "msg['NK1'].length() > 0", "no"),
        (branch("msg['NK1']« != undefined¦.toString() != ''»"), ".toString() != ''", "no"),
        (branch("$('out') == «null¦''»"), "with ''", "yes"),
        (branch("$c('out') === «undefined¦null»"), "with null", "yes"),
        (out("msg.PID['PID.2']['PID.2.1']«¦.toString()» || 'none'"), ".toString()", "none"),
    ],
    "field-as-text": [
        (branch("msg['PID']['PID.8']«¦['PID.8.1']» == 'F'"), "['PID.8']['PID.8.1']", "yes"),
        (
            [
                element(
                    "RuleBuilderRule",
                    field="msg['PID']['PID.8']«¦['PID.8.1']».toString()",
                    condition="EQUALS",
                    values=["'F'"],
                ),
                DONE,
            ],
            "['PID.8']['PID.8.1']",
            "passed",
        ),
    ],
    "impossible-path": [
        (out("msg['PID']«¦['PID.3']»['PID.3.1']"), "msg['PID']['PID.3']['PID.3.1']", "123"),
        (out("msg['PID']['PID«-¦.»3']['PID.3.1']"), "msg['PID']['PID.3']", "123"),
        (out("«msg['pid']['pid.8.1']¦" + SEX + "»"), SEX, "F"),
        (out("msg«¦['PID']»['PID.3']['PID.3.1']"), "msg['PID']['PID.3']", "123"),
        (out("msg['«PV1¦PID»']['PID.3']['PID.3.1']"), "['PID']['PID.3']", "123"),
        (out("msg['PID']['PID.3']['PID.3.«0¦1»']"), "from 1", "123"),
        (out("msg['PID']«[3]¦['PID.3']['PID.3.1']»"), "['PID.3']['PID.3.1']", "123"),
        (out("msg«['HL7Message']¦».OBX.length()"), "Leave that name out", "3"),
        ([STRICT, out("msg..PID['PID.3']['«PID.3¦CX».1']")], "data type", "123"),
        ("for each (var s in msg.children())" + out("s«¦['OBX.5']»['OBX.5.1']"), "s" + VALUE, "9"),
        ("function f(m) { return m.PID«¦['PID.3']»['PID.3.1']; }" + out("f(msg)"), "m.PID[", "123"),
        (
            element(
                "MapperStep", variable="out", mapping="msg.PID«¦['PID.3']»['PID.3.1'].toString()"
            ),
            "msg.PID['PID.3']['PID.3.1']",
            "123",
        ),
        (
            [
                element(
                    "MessageBuilderStep",
                    messageSegment="msg.PID«¦['PID.8']»['PID.8.1']",
                    mapping="'U'",
                ),
                out(SEX),
            ],
            "msg.PID['PID.8']['PID.8.1']",
            "U",
        ),
    ],
    "index-as-condition": [(branch(f"{NAME}.indexOf('x')«¦ >= 0»"), ">= 0", "no")],
    "loop-past-end": [
        (
            f"for (var i = 0; i «<=¦<» msg.OBX.length(); i++) msg.OBX[i]{VALUE} = 1;" + DONE,
            "i < msg.OBX.length()",
            "passed",
        )
    ],
    "loop-skips-items": [
        (
            f"«{EACH_OBX}¦for (var i = msg['OBX'].length() - 1; i >= 0; i--)» delete msg.OBX[i];"
            + out("msg.OBX.length()"),
            "for (var i = msg['OBX'].length() - 1; i >= 0; i--)",
            "0",
        )
    ],
    "loop-variable": [
        (EACH_OBX + out("msg['OBX']«¦[i]»" + VALUE), "msg['OBX'][i]", "9"),
        ("for each (var s in msg.OBX)" + out("«msg.OBX¦s»" + VALUE), "Write s.", "9"),
        ("for «¦each »(var s in msg.OBX)" + out("s" + VALUE), "for each (var s in msg.OBX)", "9"),
    ],
    "missing-parentheses": [
        ("for (var i = 0; i < msg['OBX'].length«¦()»; i++)" + out("i"), "['OBX'].length()", "2"),
        (out(f"{NAME}«¦.toString()».length"), ".toString().length", "3"),
        (out(f"{NAME}.toString«¦()»"), ".toString()", "Doe"),
        (out(f"{NAME}.toString().toUpperCase«¦()»"), ".toUpperCase()", "DOE"),
    ],
    "missing-return": [
        ([rule(f"«¦return »{SEX} == 'F';"), DONE], "Write return", "passed"),
        ([rule(f"if ({SEX} == 'M') return false;«¦ return true;»"), DONE], "return true", "passed"),
        ([rule("return «'true'¦true»;"), DONE], "without quotes", "passed"),
    ],
    "no-effect": [
        (f"var s = {NAME}.toString(); «¦s = »s.replace('D', 'R');" + out("s"), "Assign", "Roe"),
        (f"{SEX} «==¦=» 'U';" + out(SEX), "single =", "U"),
        (
            "for each (var s in msg.OBX) delete s«¦.parent().children()[s.childIndex()]»;"
            + out("msg.OBX.length()"),
            "delete s.parent().children()[s.childIndex()]",
            "0",
        ),
        ("createSegment('ZPI'«¦, msg»);" + out("msg.ZPI.length()"), "('ZPI', msg)", "1"),
        (DONE + f"if ({SEX} == 'M')«;¦» {{ $c('out', 'male'); }}", "Remove it", "passed"),
    ],
    "read-only-map": [
        ("«sourceMap¦channelMap».put('out', 'a');", "channelMap.put", "a"),
        ("«configurationMap¦globalMap».put('k', 'a');" + out("$('k')"), "globalMap.put", "a"),
    ],
    "search-pattern": [
        (out(r"connectorMessage.getRawData().split('«¦\\»|')[2]"), r"'\\|'", "LAB"),
        (out(r"'a^b'.split(/«¦\»^/)[1]"), r"\^", "b"),
        (out("'1-2-3'.replace(«'/-/g'¦/-/g», '')"), "/-/g", "123"),
    ],
    "single-backslash": [(out(r"'a«\.br\¦\\.br\\»c'"), "twice", r"a\.br\c")],
    "strict-comparison": [
        (branch(f"{SEX}«¦.toString()» === 'F'"), f"{SEX}.toString()", "yes"),
        (f"var s = {SEX}; switch (s«¦.toString()») {{ case 'F': {DONE} }}", "s.toStr", "passed"),
        (branch(f"['F'].indexOf({SEX}«¦.toString()») >= 0"), ".toString()", "yes"),
        (branch("msg.PID.name()«¦.toString()» === 'PID'"), "name().toString()", "yes"),
        ("$c('a', 'F');" + branch("«$('a')¦String($('a'))» === 'F'"), "String($('a'))", "yes"),
        (f"var s = msg.OBX[0]{VALUE};" + branch("«s¦Number(s)» === 5"), "Number(s)", "yes"),
    ],
    "template-syntax-in-script": [
        ("$c('a', 'F'); $c('out', «'${a}'¦$('a')»);", "$('a')", "F"),
        ("$c('out', «'${message.rawData}'¦connectorMessage.rawData»);", "Message.rawData", MESSAGE),
    ],
    "unavailable-variable": [
        (out("«tmp¦msg».OBX.length()"), "use msg", "3"),
        ([{"outboundTemplate": f"«¦{TEMPLATE}»"}, out("tmp.PID.length()")], "Add one", "1"),
        (out("«message¦msg».OBX.length()"), "Use msg", "3"),
    ],
    "unknown-method": [
        (out(f"{NAME}.toString().length«()¦»"), ".toString().length.", "3"),
        (out(f"{NAME}.toString().«contains¦includes»('o')"), ".includes(", "true"),
        (out(f"{NAME}.«tostring¦toString»()"), ".toString(", "Doe"),
        (out(f"{NAME}«¦.toString()».replace('D', 'R')"), ".toString().replace(", "Roe"),
        (out("msg.OBX.«size¦length»()"), "msg.OBX.length()", "3"),
        (f"«msg.OBX.forEach(s =>¦for each (var s in msg.OBX)» {{ {DONE} }}«)¦»", "each", "passed"),
        ("«msg.OBX.remove()¦delete msg.OBX»;" + out("msg.OBX.length()"), "Write delete", "0"),
        ("channelMap.«set¦put»('out', 'a');", "channelMap.put(", "a"),
        ("channelMap«¦.put»('out', 'a');", "channelMap.put(", "a"),
        ("logger.«log¦info»('a');" + DONE, "logger.info(", "passed"),
    ],
    "wrong-addition": [
        (f"var s = msg.OBX[0]{VALUE};" + out("«s¦Number(s)» + 1"), "Number(s)", "6"),
        (
            f"var n = 0; for each (var s in msg.OBX) n += «¦Number»(s{VALUE});" + out("n"),
            "Number(",
            "21",
        ),
        (f"var s = {NAME}«¦.toString()» + {SEX};" + out("s"), ".toString()", "DoeF"),
    ],
    "wrong-arguments": [
        ("«$¦$c»('out', 'a');", "$c(key, value)", "a"),
        ("channelMap.put('out'« +¦,» 'a');", "put(key, value)", "a"),
        (out("DateUtil.convertDate(«¦'yyyy', »'yy', '1980')"), "inPattern, outPattern", "80"),
        (out("DateUtil.«formatDate(¦convertDate('yyyy', »'yy', '1980')"), "convertDate(", "80"),
    ],
    "wrong-message-type": [
        ([dict.fromkeys(RAW, "«RAW¦HL7V2»"), out(SEX)], "Choose the data type", "F"),
        (out("«msg¦String(connectorMessage.getRawData())».split('|')[2]"), "getRawData", "LAB"),
        ('var s = \'{"a": {"b": 1}}\';' + out("«s¦JSON.parse(s)».a.b"), "Parse it", "1"),
    ],
}

# These resemble mistakes, but can work.
CORRECT = [
    [JSON, branch("msg['PID']['PID.3.1'] === 'F' && msg['OBX'].length && msg.a")],
    [RAW, "msg = JSON.parse(msg);", branch("msg.PID.sex === 'F'")],
    [RAW, out("msg.length + msg.split('|')[0]")],
    [dict.fromkeys(RAW, "XML"), out("msg.box.length * 2 + msg.patient.name + msg.PID['PID-3']")],
    [STRICT, branch("msg['PID']['PID.8'] == 'F' || msg.PID['PID.5']['XPN.1']['FN.1'] == 'Doe'")],
    ["msg['PID']['PID.8'] = 'F';", branch("msg['PID']['PID.8'] == 'F'")],
    ["var tmp = {};", out("tmp.a")],
    ["String.prototype.contains = String.prototype.includes;", out("'a'.contains('a')")],
    "function f(msg) { return msg.OBX.length; } [[]].map(msg => msg.length);",
    "try { f(); } catch (message) { logger.info(message); } function f() {}",
    f"var s = {SEX}; s = s.toString();" + branch("s === 'F'"),
    f"var s = {SEX}; if (s.length()) s = 'F';" + branch("s === 'F'"),
    f"var s = {SEX}; function f() {{ s = 'F'; }} f();" + branch("s === 'F'"),
    f"var s = {SEX}; {EACH_OBX} {{ if (s === 'F') break; s = 'F'; }}",
    f"var s = {SEX}; [s] = ['F'];" + branch("s === 'F'"),
    "var s; for each (var o in msg.OBX) s = o;" + branch("s"),
    branch("msg.OBX[5]") + branch("msg.NK1 && msg.NK1.length() > 0"),
    branch("$('out') != null && $('out') != ''") + branch("$('out') === ''"),
    branch("msg.MSH['MSH.1'] == '|'") + branch("msg.PID['PID.2'].toString() == ''"),
    f"var s = ''; if ({SEX} != null) s = {SEX}.toString();",
    "var m, r = /a/g; while (m = r.exec('a')) logger.info(m);",
    f"{EACH_OBX} {{ delete msg.OBX[i]; i--; }} {EACH_OBX} {{ delete msg.OBX[i]; break; }}",
    "for (var i = 1; i <= msg.OBX.length(); i++)" + out("msg.OBX[i - 1]" + VALUE),
    "for (var i in msg.OBX)" + out("msg.OBX[i]" + VALUE),
    "var k = 'PID.3';" + out("msg.PID[k]['PID.3.1']"),
    "'a'.replace(/a/g, function (s) { logger.info(s); });",
    "if (typeof tmp != 'undefined') logger.info(tmp);",
    "logger.info(replacer.replaceValues('${out}', channelId));",
    date("YYYY-'W'ww") + date("yyyyDDD") + date("dd hh:mm a") + date("HH:mm dd.MM.yy ss.SSS"),
    "for (;;) break; var a = " + " + ".join(["1"] * 5000),
    "var a = 'b,c'; for (var i = 0; i <= a.length; i++) if (i == a.length || a[i] == ',')" + DONE,
    ["var n = 8; msg.PID['PID.' + n] = 'F';", branch("msg.PID['PID.8'] == 'F'")],
    "if (typeof responseStatus != 'undefined') logger.info(response);",
    out("[1, 'b'].indexOf('b')") + f"switch ({SEX}.toString()) {{ case 2: case '2': {DONE} }}",
    rule("return false;"),
]


def problems_of(box, file):
    """Imports a channel, and returns its problems except for the notes about OIE."""
    box.run("import", file)
    found = box.json("validate", "--channel", file.stem, code=None)
    return [problem for problem in found if not problem["code"].startswith("oie-")]


@check
def each_mistake_is_named_and_its_advice_works(box):
    rows = [(code, *row) for code, rows in MISTAKES.items() for row in rows]
    file = write_channel(box.folder / "cases.xml", [row[1] for row in rows])
    wrong, right = version(file, WRONG), version(file, RIGHT)
    problems = problems_of(box, wrong)
    before, after = outputs(preview(box, wrong)), outputs(preview(box, right))

    failures = []
    for number, (code, case, advice, result) in enumerate(rows, 1):
        found = [
            (each["code"], each["text"])
            for each in problems
            if f"Destination {number} " in each["where"]
        ]
        is_named = len(found) == 1 and found[0][0] == code and advice in found[0][1]
        if not is_named or before[number] == result or after[number] != result:
            failures.append((case, found, before[number], after[number]))
    assert not failures, "\n".join(map(str, failures))
    expect(problems_of(box, right), [])


@check
def code_that_can_work_is_not_reported(box):
    expect(problems_of(box, write_channel(box.folder / "correct.xml", CORRECT)), [])


def places_of(box, file):
    return [(each["code"], each["where"]) for each in problems_of(box, file)]


@check
def scripts_of_the_channel_are_checked_at_their_lines(box):
    scripts = {
        "deployScript": "«channelMap¦globalChannelMap».put('a', 'b');",
        "preprocessingScript": "// Rename\nmessage = «msg¦message».replace('Doe', 'Roe');«¦ return message;»",
        "postprocessingScript": "logger.info(«connectorMessage¦message.getMergedConnectorMessage()».getChannelId());",
    }
    child = element(
        "JavaScriptStep", sequenceNumber="0-0", script="\n\n" + out("msg.OBX.length«¦()»")
    )
    iterator = element(
        "IteratorStep",
        properties={"target": "msg['OBX']", "indexVariable": "i", "children": [child]},
    )
    changes_msg = [{"outboundTemplate": TEMPLATE}, "«msg¦tmp»['PID']['PID.1']['PID.1.1'] = 'new';"]
    file = write_channel(
        box.folder / "scripts.xml", [out(f"$('a') + {NAME}"), iterator, changes_msg], scripts
    )
    expect(
        sorted(places_of(box, version(file, WRONG))),
        [
            ("missing-parentheses", 'Destination 2 "2", step 1, step 1, line 3'),
            ("missing-return", "Preprocessor, line 2"),
            ("no-effect", 'Destination 3 "3", step 1, line 1'),
            ("unavailable-variable", "Deploy script, line 1"),
            ("unavailable-variable", "Postprocessor, line 1"),
            ("unavailable-variable", "Preprocessor, line 2"),
        ],
    )

    expect(places_of(box, version(file, RIGHT)), [])
    message = preview(box, version(file, RIGHT))
    expect((outputs(message)[1], outputs(message)[2]), ("bRoe", "3"))
    expect(message["connectorMessages"][0]["errors"]["postprocessor"], None)
    assert "PID|new" in message["connectorMessages"][3]["content"]["encoded"]["text"]


@check
def code_in_the_wrong_script_works_after_moving_it(box):
    rejects, removes = f"if ({SEX} == 'F') return false;", "destinationSet.remove(2);"
    wrong = write_channel(box.folder / "wrong.xml", [rejects, removes])
    expect([code for code, _ in places_of(box, wrong)], ["no-effect", "unavailable-variable"])

    right = write_channel(
        box.folder / "right.xml",
        [rule(rejects + " return true;"), DONE],
        {"sourceConnector/transformer//script": removes},
    )
    expect(places_of(box, right), [])
    expect([each["status"] for each in preview(box, right)["connectorMessages"][1:]], ["FILTERED"])


@check
def json_is_not_treated_as_text_or_xml(box):
    cases = [
        [JSON, out("«JSON.parse(msg)¦msg».a[0]")],
        [dict.fromkeys(JSON, "«HL7V2¦JSON»"), out("«JSON.parse(msg)¦msg».a[0]")],
        [JSON, out("msg.a.length«()¦»")],
    ]
    file = write_channel(box.folder / "json.xml", cases)
    expect(
        [code for code, _ in places_of(box, version(file, WRONG))],
        ["wrong-message-type", "wrong-message-type", "unknown-method"],
    )
    expect(
        outputs(preview(box, version(file, RIGHT), message='{"a": [7]}')),
        {0: None, 1: "7", 2: "7", 3: "1"},
    )


@check
def a_query_is_read_from_its_first_row_and_column(box):
    query = f"var rows = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite:{box.folder}/a.db').executeCachedQuery('select 7');"
    cases = [
        query + "«¦rows.next();»" + out("rows.getString(1)"),
        query + "rows.next();" + out("rows.getString(«0¦1»)"),
    ]
    file = write_channel(box.folder / "query.xml", cases)
    expect([code for code, _ in places_of(box, version(file, WRONG))], ["result-set-position"] * 2)

    box.serve(version(file, RIGHT))
    box.send("query2", MESSAGE.encode())
    expect(outputs(box.engine.messages("query2")[0]), {0: None, 1: "7", 2: "7"})


if __name__ == "__main__":
    sys.exit(main(__doc__))
