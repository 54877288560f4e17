#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Words such as `undefined` in what a script sends or routes by itself, judged by what arrives."""

import contextlib
import pathlib
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import until
from file_cases import Case, written
from harness import QUEUED, check, expect, main
from repair_channels import chain, destination, outcomes, reprocess, script_writer
from scripted_peers import Http, Peer, http_sender, reply
from session import Session
from warning_checks import Smtp, codes_of

MASS = "an undefined mass"
DOSE, DAMAGED = "'dose=' + {}.dose", "dose=undefined"
RAW = "connectorMessage.getRawData()"
ENCODED = "${message.encodedData}"
HELD, RECORDED = ["undefined-in-output"], ["undefined-in-call"]


class Receivers:
    """A folder, a database and a web server for one channel, and the calls that reach them."""

    def __init__(self, box, name, peer):
        self.box, self.name, self.peer = box, name, peer
        self.folder, self.file = box.folder / name, box.folder / f"{name}.db"
        self.folder.mkdir()
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            database.executescript(
                "pragma synchronous = off; create table doses (v); create table audit (v);"
            )

    def script(self, calls):
        """Adds the functions that `calls` use, and no others, which would name more receivers."""
        functions = {
            "db(": f"""function db() {{ return DatabaseConnectionFactory.createDatabaseConnection(
                'org.sqlite.JDBC', 'jdbc:sqlite:{self.file}'); }}""",
            "post(": f"""function post(bytes) {{
                var http = new java.net.URL('{self.peer.url}').openConnection();
                http.setDoOutput(true); http.getOutputStream().write(bytes); http.getResponseCode(); }}""",
        }
        used = "".join(code for call, code in functions.items() if call in calls)
        return f"var dir = '{self.folder}/';{used}{calls}"

    def content(self):
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            rows = database.execute("select v from doses union all select v from audit").fetchall()
        files = [file.read_text() for file in sorted(self.folder.iterdir())]
        return files + [row[0] for row in rows]


def write(text, name="out", append="false"):
    return f"FileUtil.write(dir + '{name}', {append}, {text});"


def insert(text, table="doses"):
    return f"""db().executeUpdate("insert into {table} values ('" + {text} + "')");"""


def execute(statement):
    return f'db().executeUpdate("{statement}");'


def post(text):
    return f"post(new java.lang.String({text}).getBytes());"


@check
def a_writer_does_not_send_a_word_that_it_has_made(box):
    web, mail = Peer(box, Http, reply(200)), Peer(box, Smtp, b"250 ok\r\n")
    note = box.folder / "note.txt"
    note.write_text(MASS)
    bind = f"var p = new java.util.ArrayList(); p.add({DOSE});"
    stream = f"var w = new java.io.FileWriter(dir + 'out'); w.write({DOSE}); w.close();"
    smtp = f"new SMTPConnection('127.0.0.1', '{mail.port}', false, 'none', '', '', 'a@b.test')"
    # For each script: what arrives, and the codes of the message.
    cases = {
        write(DOSE): ([], HELD),
        write("'n=' + parseInt('x')"): ([], HELD),
        write("'a'", "' + {}.id + '.txt"): ([], HELD),
        f"java.nio.file.Files.writeString(java.nio.file.Paths.get(dir + 'a'), {DOSE});": ([], HELD),
        insert(DOSE): ([], HELD),
        bind + "db().executeUpdate('insert into doses values (?)', p);": ([], HELD),
        execute(f"update doses set v = 'where \" + {DOSE} + \"' where v = 1"): ([], HELD),
        post(DOSE): ([], HELD),
        "$gc('token', 't');" + post(DOSE): ([], HELD),
        f"{smtp}.send('c@d.test', '', 'Dose', {DOSE});": ([], HELD),
        f"try {{ {write(DOSE)} }} catch (e) {{}}": ([], HELD),
        insert("'a'") + insert(DOSE): (["a"], HELD),
        # Holding these back could harm a delivery that is right.
        stream: ([DAMAGED], RECORDED),
        write(DOSE, append="true"): ([DAMAGED], RECORDED),
        write(DOSE) + insert("'a'"): ([DAMAGED, "a"], RECORDED),
        write("'a'") + insert(DOSE): (["a", DAMAGED], RECORDED),
        insert(DOSE, "audit") + write("'a'"): (["a", DAMAGED], RECORDED),
        f"$gc('k', {DOSE}); var k = $gc('k'); $gc('k', '');" + write("k"): ([DAMAGED], RECORDED),
        # These are right.
        execute("delete from doses where v = '\" + {}.id + \"'") + insert("'a'"): (["a"], []),
        execute("update doses set v = 1 where v = '\" + {}.id + \"'"): ([], []),
        write(DOSE, "debug.txt") + write("'a'"): ([DAMAGED, "a"], []),
        write(DOSE, "errorLog") + write("'a'"): ([DAMAGED, "a"], []),
        write("{}.dose || 'undefined'"): (["undefined"], []),
        write(f"FileUtil.readBytes('{note}')"): ([MASS], []),
        insert(f"FileUtil.read('{note}')"): ([MASS], []),
        post(f"FileUtil.read('{note}')"): ([MASS], []),
        """db().executeCachedQuery("select v from doses where v = '" + {}.id + "'");""": ([], []),
    }
    scripts = {Receivers(box, f"c{number}", web): each for number, each in enumerate(cases)}

    def channel(receivers, script):
        kind, properties, settings = script_writer(receivers.script(script))
        queue = QUEUED if cases[script][1] == HELD else {}
        return box.channel(receivers.name, None, (kind, properties, settings | queue))

    box.serve(*(channel(*each) for each in scripts.items()))
    wrong = []
    with Session(box.data) as session:
        for receivers, script in scripts.items():
            session.send(receivers.name, b"a")
            box.wait_for(receivers.name, queued=0)
            arrived = receivers.content() + [body.decode() for body in web.received + mail.received]
            web.received, mail.received = [], []
            row = session.summaries(receivers.name)[0]["connectors"][1]
            found = arrived, [each["code"] for each in row["warnings"]]
            if found != cases[script] or row["status"] != ("Error" if found[1] else "Sent"):
                wrong.append((script, found, row["status"]))
    expect(wrong, [])


LIBRARY = """<codeTemplateLibrary version="4.5.2"><id>l</id><name>l</name>
<enabledChannelIds><string>out</string></enabledChannelIds>
<codeTemplates><codeTemplate version="4.5.2">
<id>t</id><name>t</name><contextSet><delegate><contextType>DESTINATION_DISPATCHER</contextType>
</delegate></contextSet>
<properties class="com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties">
<type>FUNCTION</type><code/></properties></codeTemplate></codeTemplates></codeTemplateLibrary>"""


@check
def a_copy_does_not_stop_the_delivery_of_a_code_template(box):
    receivers = Receivers(box, "got", Peer(box, Http))
    library = ET.XML(LIBRARY)
    library.find(".//code").text = receivers.script("function deliver() {" + insert("'a'") + "}")
    file = box.folder / "library.xml"
    file.write_bytes(ET.tostring(library))
    box.serve()
    box.run("import", "--accept", "code-templates", file)
    box.serve(box.channel("out", None, script_writer(receivers.script(write(DOSE) + "deliver();"))))
    box.send("out", b"a")
    expect(receivers.content(), [DAMAGED, "a"])


@check
def a_held_call_stays_failed_and_a_level_or_the_sender_can_allow_its_word(box):
    receivers = Receivers(box, "got", Peer(box, Http))
    writer = script_writer(receivers.script(write(f"{RAW} + ': ' + {DOSE}")))
    box.serve(box.channel("out", None, writer))
    box.send("out", b"a")
    reprocess(box, "--process-again")
    expect((receivers.content(), outcomes(box)), ([], ["failed"]))
    assert "Supply a default" in str(box.engine.messages("out")[0]["connectorMessages"][1])

    box.send("out", MASS.encode())
    expect(receivers.content(), [f"{MASS}: {DAMAGED}"])
    box.run("warnings", "--set", "undefined-in-output=warn", "--yes")
    box.send("out", b"b")
    expect((receivers.content(), outcomes(box).count("failed")), ([f"b: {DAMAGED}"], 1))


@check
def a_call_of_a_transformer_is_a_failure_that_stops_no_destination(box):
    peer = Peer(box, Http, reply(200))
    receivers = Receivers(box, "got", peer)
    box.serve(box.channel("out", None, http_sender(peer), receivers.script(insert(DOSE))))
    box.send("out", b"a")
    expect((peer.received, outcomes(box), codes_of(box, "out")), ([b"a"], ["failed"], [RECORDED]))


@check
def a_writer_can_report_the_failure_of_another_destination(box):
    peer = Peer(box, Http, reply(200))
    receivers = Receivers(box, "got", peer)
    report = script_writer(receivers.script(write("'Failed: ' + $r('d1').getError()")))
    failing = destination(box, http_sender(peer, content=ENCODED), f"msg = {DOSE};")
    box.serve(chain(box, failing, destination(box, report)))
    box.send("out", b"a")
    expect((peer.received, ["“undefined”" in text for text in receivers.content()]), ([], [True]))


def route(target, text):
    return f"router.routeMessage('{target}', {text});"


def expect_in_targets(box, outputs):
    """An empty output means that the target has failed."""
    for name in outputs:
        until(lambda name=name: outcomes(box, name) not in ([], ["waiting"]), name)
    expect(
        {name: (written(box, name), outcomes(box, name)) for name in outputs},
        {name: (text, ["delivered" if text else "failed"]) for name, text in outputs.items()},
    )


@check
def a_script_after_the_send_does_not_make_its_word_look_received(box):
    peer, answering = Peer(box, Http, reply(200, b"ok")), Peer(box, Http, reply(200, MASS.encode()))
    note = box.folder / "note.txt"
    note.write_text(MASS)
    encoded = "message.getConnectorMessages().get(1).getEncodedData()"
    # For each target: the receiver, the scripts of the destination, the postprocessor, the output.
    cases = {
        "response": (peer, {"response": route("response", DOSE)}, "", ""),
        "post": (peer, {}, route("post", DOSE), ""),
        "answer": (answering, {"response": route("answer", "msg")}, "", MASS),
        "answer2": (answering, {}, route("answer2", "$r('d1').getMessage()"), MASS),
        "read": (peer, {"step": f"msg = FileUtil.read('{note}');"}, route("read", encoded), MASS),
        "report": (peer, {"step": f"msg = {DOSE};"}, route("report", encoded), DAMAGED),
    }

    def channel(target, receiver, scripts, postprocessor, _):
        name = target + "-from"
        settings = {"id": name, "name": name, "postprocessingScript": postprocessor + "return;"}
        file = chain(
            box,
            destination(box, http_sender(receiver, content=ENCODED), **scripts),
            settings=settings,
        )
        return file.rename(box.folder / f"{name}.xml")

    box.serve(
        *(Case(None).file(box, name) for name in cases),
        *(channel(name, *case) for name, case in cases.items()),
    )
    for name in cases:
        box.send(name + "-from", b"a")
    expect_in_targets(box, {name: case[-1] for name, case in cases.items()})


@check
def a_reader_does_not_make_its_word_look_received(box):
    note = box.folder / "note.txt"
    note.write_text(MASS)
    # For each target: the script of its reader, and the output.
    cases = {
        "made": (route("made", DOSE), ""),
        "upper": (route("upper", f"({DOSE}).toUpperCase()"), ""),
        "read": (route("read", f"FileUtil.read('{note}')"), MASS),
        "kept": ("var k = $gc('k'); globalChannelMap.remove('k');" + route("kept", "k"), MASS),
        "file": (f"FileUtil.write('{box.folder}/a', false, {DOSE});" + route("file", "'a'"), "a"),
    }

    def channel(target, script):
        settings = {"script": script, "pollOnStart": True, "pollingFrequency": 3600000}
        reader = "JavaScript Reader", "JavaScriptReceiver", settings
        deploy = {"deployScript": f"$gc('k', FileUtil.read('{note}'));"} if target == "kept" else {}
        return box.channel(target + "-from", reader, settings=deploy)

    box.serve(
        *(Case(None).file(box, name) for name in cases),
        *(channel(name, script) for name, (script, _) in cases.items()),
    )
    expect_in_targets(box, {name: output for name, (_, output) in cases.items()})
    log = box.data / "serve.log"
    until(lambda: "has gone out with" in log.read_text(), "the report of the file")


@check
def a_reader_does_not_return_a_word_that_it_has_made(box):
    peer, note = Peer(box, Http, reply(200)), box.folder / "note.txt"
    note.write_text(MASS)
    # For each channel: the script of its reader, and the outcomes.
    cases = {
        "made": (f"return ['a', {DOSE}, 'b'];", ["delivered", "delivered", "failed"]),
        "read": (f"return FileUtil.read('{note}');", ["delivered"]),
        "bytes": (f"return new java.lang.String(FileUtil.readBytes('{note}'));", ["delivered"]),
        "queued": ("return $('queue').shift();", ["delivered"]),
        "meant": ("return 'kind=undefined';", ["delivered"]),
    }

    def channel(name, script):
        settings = {"script": script, "pollOnStart": True, "pollingFrequency": 3600000}
        reader = "JavaScript Reader", "JavaScriptReceiver", settings
        deploy = {"deployScript": f"$gc('queue', [String(FileUtil.read('{note}'))]);"}
        sender = http_sender(peer, content=ENCODED)
        return box.channel(name, reader, sender, settings=deploy if name == "queued" else {})

    box.serve(*(channel(name, script) for name, (script, _) in cases.items()))
    for name, (_, expected) in cases.items():
        until(lambda name=name, ends=expected: sorted(outcomes(box, name)) == ends, name)
    expect(
        sorted(body.decode() for body in peer.received),
        ["a", MASS, MASS, MASS, "b", "kind=undefined"],
    )


if __name__ == "__main__":
    sys.exit(main(__doc__))
