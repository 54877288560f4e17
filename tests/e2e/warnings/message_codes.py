#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raises the warnings of messages by their codes, follows their advice, and reads what arrives."""

import dataclasses
import json
import pathlib
import socketserver
import sys
import urllib.request
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from file_cases import MSH, NO_STEP, PATIENT, Case, hl7, set_data_type, value, written
from harness import DESTINATION, QUEUED, SOURCE, TESTS, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply
from session import Session
from warning_checks import HTTP, OK, RETRIES, Frames, codes_of, listener, tcp_sender

FUNCTIONS = "var Mapping = {};" + (TESTS / "e2e/data/mapping_functions_1_6.txt").read_text()


def play(box, cases):
    cases = cases + [
        dataclasses.replace(case, code=None, **case.advice) for case in cases if case.advice
    ]
    named = {f"c{number}": case for number, case in enumerate(cases)}
    box.serve(*(case.file(box, name) for name, case in named.items()))

    wrong = []
    for name, case in named.items():
        box.send(name, case.message.encode())
        if "queueEnabled" in case.writer:
            box.wait_for(name, sent=1)
        codes, output = sum(codes_of(box, name), []), written(box, name)
        if codes != ([case.code] if case.code else []) or case.output not in (None, output):
            wrong.append((case.code, case.step[-80:], case.template, codes, output))
    expect(wrong, [])


@check
def one_defect_does_not_hide_another(box):
    box.serve(hl7(None, value("msg.PID['PID.5'].toString()"), "name=${v}").file(box, "c"))
    box.send("c", PATIENT.encode())
    expect(codes_of(box, "c"), [["field-as-xml", "hl7-escape"]])


def batch(script):
    return {"processBatch": True, "batchScript": script}


@check
def inputs_and_templates_have_codes(box):
    skips_blanks = "var line; while ((line = reader.readLine()) == ''); return line;"
    column = "<metaDataColumn><name>N</name><type>NUMBER</type><mappingName>v</mappingName></metaDataColumn>"
    play(
        box,
        [
            Case("empty-message", template="x", message=""),
            Case("unclosed-quote", message='5,"Bud\n', data_type="DELIMITED"),
            hl7("ambiguous-msh", "1;", message=MSH.replace("^~\\&|A", "|")),
            Case("invalid-template-text", template="US$x["),
            Case("attachment-token", template="${ATTACH:x}"),
            Case(
                "replaced-file",
                message="a\nb",
                settings=batch(skips_blanks),
                writer={"outputAppend": False, "outputPattern": "${batchId}"},
                output="b",
                advice={
                    "writer": {"outputAppend": False, "outputPattern": "${UUID}"},
                    "output": "ab",
                },
            ),
        ],
    )

    file = Case(None, value("'x'")).file(box, "column")
    channel = ET.parse(file)
    channel.find("properties/metaDataColumns").append(ET.XML(column))
    channel.write(file)
    box.serve(file)
    box.send("column", b"a")
    expect(codes_of(box, "column")[0][0], "metadata-value")


@check
def scripts_have_codes(box):
    divide = """var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite::memory:');
        var rows = db.executeCachedQuery('select 7 / ?', [%s]); rows.next(); msg = rows.getString(1);"""
    table = FUNCTIONS + "Mapping.inbound = Mapping.hl7('MSH PID');"
    csv = FUNCTIONS + "var csv = Mapping.csv({header: true, names: []});"
    play(
        box,
        [
            Case("routing-failed", "router.routeMessage('absent', msg);"),
            Case("channel-operation-failed", "ChannelUtil.stopChannel('absent');"),
            Case("file-operation-failed", f"new java.io.File('{box.folder}/no/such').mkdir();"),
            Case("unknown-destination-name", "destinationSet.removeAllExcept([1, 'absent']);"),
            Case("lookup-incomplete", "LookupHelper.get('absent', 'a');"),
            Case(
                "member-of-text",
                value("<a><b>1</b></a>.toXMLString()") + "$c('v').b;",
                advice={
                    "step": value("'<a><b>1</b></a>'")
                    + "msg = new XML(String($c('v'))).b.toString();",
                    "output": "1",
                },
            ),
            Case(
                "sql-division",
                divide % "'ab'.length",
                advice={"step": divide % "new java.lang.Integer('ab'.length)", "output": "3"},
            ),
            Case(None, "try { java.security.MessageDigest.getInstance(msg); } catch (e) {}"),
            Case(None, "try { new java.lang.String('a').getBytes(msg); } catch (e) {}"),
            Case(
                None,
                "try { DatabaseConnectionFactory.createDatabaseConnection('no.such.Driver', 'jdbc:none'); } catch (e) {}",
            ),
            Case("unchanged-value", FUNCTIONS + "Mapping.flag('perhaps');"),
            hl7(
                "extra-values",
                table
                + "Mapping.pick(msg, ['PID', 'PID.3', 'PID.3.1'], {name: 'PID-3.1', type: 'value'});",
            ),
            Case("flattened-value", FUNCTIONS + r"Mapping.checkEscapes('\\T\\');"),
            Case(
                "missing-value",
                csv + "csv.read(msg, ['row', 'a']);",
                message="a,b\n,\n",
                data_type="DELIMITED",
            ),
            Case(
                "irregular-row",
                csv + "csv.read(msg, ['row', 'a']);",
                message="a\n1,2\n",
                data_type="DELIMITED",
            ),
            Case("unconverted-value", "__steps.warn('a: A value is not one number, as in 1.3.');"),
        ],
    )


@check
def a_table_fails_for_a_record_that_it_drops(box):
    functions = (TESTS / "../engine/authoring/mapping/functions.js").read_text()
    table = "var MappingTable = {};" + functions + "var format = MappingTable.inbound = "
    loop = table + """MappingTable.hl7('MSH (OBR (OBX NTE*) (SPM OBX*))');
        MappingTable.noteValues();
        format.all(msg, ['OBR', 'OBX']).forEach(function(obx) { format.read(obx, ['OBX.1']); });
        format.checkGroups('result', ['OBR', 'OBX'], ['OBX', 'OBX.1']);"""
    specimen = MSH + "OBR|\rOBX|a\rSPM|\rOBX|b\r"
    titles = table + "MappingTable.csv({header: true, names: []}); format.expectTitles(msg, ['a']);"
    play(
        box,
        [
            hl7("dropped-record", loop, message=MSH + "OBX|a\rOBR|\rOBX|b\r", output=""),
            hl7(None, loop, message=MSH + "OBR|\rOBR|\rOBX|b\r"),
            hl7(None, loop, message=specimen),
            hl7(
                "missing-value", loop.replace("['OBR'", "['SPM'"), message=specimen, output=specimen
            ),
            Case("dropped-record", titles, message="1,2\n", data_type="DELIMITED", output=""),
            Case(None, titles, message="a,b\n", data_type="DELIMITED"),
        ],
    )


@check
def the_jvm_has_the_algorithm_that_a_script_lacks(box):
    step = (
        "try { msg = java.security.MessageDigest.getInstance(msg).digest().length; } catch (e) {}"
    )
    box.serve(Case(None, step, "${message.encodedData};").file(box, "c"))
    for mode in "built-in", "jvm":
        box.run("java", "--channel", "c", "--mode", mode)
        box.run("deploy", "--channel", "c")
        box.send("c", b"MD2")
    expect((codes_of(box, "c"), written(box, "c")), ([["unavailable-in-script"], []], "MD2;16;"))


@check
def a_body_that_is_read_as_a_form_warns(box):
    web, port = listener(box, "web", HTTP)
    box.serve(web)
    url = f"http://127.0.0.1:{port}/"
    urllib.request.urlopen(url, b"text").close()  # As with curl -d, it is sent as a form.
    assert "was read as a form" in box.output("messages", "--channel", "web", "--id", 1)


def set_level(box, code, level, *options):
    box.run("warnings", "--set", f"{code}={level}", *options)


def statuses(box, name):
    return [each["connectorMessages"][-1]["status"] for each in box.engine.messages(name)]


@check
def deliveries_have_codes(box):
    peer = Peer(box, Http, OK)
    login = {"useAuthentication": True, "username": "a", "password": "${token}"}
    parameters = {"useParametersVariable": True, "parametersVariable": "v"}
    senders = {
        "unset-credential": http_sender(peer, **login),
        "variable-not-a-map": http_sender(peer, **parameters),
        "damaged-response": http_sender(Peer(box, Http, reply(200, b"cut", missing=5))),
        "unstored-target-failed": ("Channel Writer", "VmDispatcher", {"channelId": "target"}),
    }
    target = box.channel("target", step="throw 1;", settings={"messageStorageMode": "DISABLED"})
    box.serve(
        target, *(box.channel(code, None, sender, value("1")) for code, sender in senders.items())
    )
    for code in senders:
        box.send(code, b"a")
        expect(codes_of(box, code), [[code]])

    set_level(box, "variable-not-a-map", "warn", "--yes")
    box.send("variable-not-a-map", b"b")
    expect((statuses(box, "variable-not-a-map"), b"b" in peer.received), (["ERROR", "SENT"], True))


@check
def an_ignored_nack_stays_unconfirmed_until_responses_are_validated(box):
    peer = Peer(box, Frames, b"MSH|^~\\&\rMSA|AE|1\r")
    box.serve(box.channel("c", None, tcp_sender(peer, validateResponse=False)))
    box.send("c", PATIENT.encode())
    set_level(box, "ignored-nack", "off")
    box.send("c", PATIENT.encode())

    file = box.channel("c", None, tcp_sender(peer, validateResponse=True))
    channel = ET.parse(file)
    set_data_type(channel.find(DESTINATION + "responseTransformer"), "HL7V2")
    channel.write(file)
    box.serve(file)
    box.send("c", PATIENT.encode())
    expect(codes_of(box, "c"), [["ignored-nack"], [], []])
    expect(
        [each["outcome"] for each in box.engine.messages("c")],
        ["unconfirmed", "unconfirmed", "failed"],
    )


@check
def only_a_repeated_delivery_is_a_possible_duplicate(box):
    class FailsOnce(Http):
        def handle(self):
            self.server.answer = OK if self.server.received else reply(504)
            super().handle()

    methods = {"get": [], "post": ["possible-duplicate"]}
    senders = {name: http_sender(Peer(box, FailsOnce), method=name, **RETRIES) for name in methods}
    box.serve(*(box.channel(name, None, sender) for name, sender in senders.items()))
    for name, codes in methods.items():
        box.send(name, b"a")
        expect((statuses(box, name), codes_of(box, name)), (["SENT"], [codes]))


@check
def a_late_rejection_in_place_of_a_reply_fails_its_own_message(box):
    class RejectsLate(socketserver.StreamRequestHandler):
        """Answers the second frame by rejecting the first message, and hangs up."""

        def handle(self):
            for byte in iter(lambda: self.rfile.read(1), b""):
                if byte != b"\x1c":
                    continue
                answer = self.server.answer.pop(0)
                self.wfile.write(b"\vMSH|^~\\&\rMSA|%s\r\x1c\r" % answer)
                if answer == b"AE|1":
                    return

    peer = Peer(box, RejectsLate, [b"CA|1", b"AE|1", b"CA|2"])
    settings = QUEUED | {"keepConnectionOpen": True, "sendTimeout": 0, "regenerateTemplate": True}
    box.serve(box.channel("c", None, tcp_sender(peer, **settings)))
    box.send_all("c", [MSH, MSH.replace("|1|", "|2|")])
    box.wait_for("c", sent=1, error=1, queued=0)
    expect((statuses(box, "c"), codes_of(box, "c")[0]), (["ERROR", "SENT"], ["late-rejection"]))


@check
def a_level_applies_when_deployed(box):
    cases = {
        "template": Case("malformed-json", value("msg"), '{"a": ${v}}'),
        "step": Case("undefined-in-output", "msg = msg + msg.nothing;"),
    }
    files = [case.file(box, name) for name, case in cases.items()]
    box.run("import", *files)
    for name, case in cases.items():
        set_level(box, case.code, "warn", "--channel", name)
    box.serve()
    for name, case in cases.items():
        box.run("deploy", "--channel", name)
        box.send(name, b"X")
        for level, content in ("fail", b"Y"), ("off", b"Z"):
            set_level(box, case.code, level, "--channel", name)
            box.run("deploy", "--channel", name)
            box.send(name, content)
        expect(statuses(box, name), ["SENT", "ERROR", "SENT"])
        expect(codes_of(box, name), [[case.code], [case.code], []])
        expect([letter for letter in written(box, name) if letter in "XYZ"], ["X", "Z"])

        set_level(box, case.code, "fail", "--channel", name)
        box.run("deploy", "--channel", name)
        (plan,) = box.json("reprocess", "--channel", name, "--id", 2, "--dry-run")
        expect((plan["way"], "damaged" in json.dumps(plan)), (None, True))


@check
def the_preview_of_a_document_names_the_form_that_works(box):
    def preview(name, template):
        settings = {"host": box.folder, "outputPattern": "a.pdf", "template": template}
        file = box.channel(name, None, ("Document Writer", "DocumentDispatcher", settings))
        box.run("import", file)
        return box.run(
            "preview", "--channel", name, *box.files(["A &amp; B & C"]), code=None
        ).stderr.decode()

    for index, text in enumerate(("<html><p>%s</p></html>", "Result: %s")):
        said = preview(f"plain{index}", text % "${message.encodedData}")
        assert "${XmlUtil.encode($name)}" in said, said
        said = preview(f"escaped{index}", text % "${XmlUtil.encode($message.encodedData)}")
        assert "warning" not in said, said


@check
def a_key_with_a_dot_is_read_as_the_warning_advises(box):
    box.serve()
    with Session(box.data) as session:
        entries = [{"key": "api.url", "value": "a&b"}]
        session.call("configuration.saveConfigurationMap", entries, None)
    sender = "HTTP Sender", "HttpDispatcher", {"host": "${api.url}"}
    source = "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": reserve_port()}
    said = box.run("import", box.channel("bad", source, sender)).stderr
    assert b"${maps.get('api.url')}" in said, said
    template = "${maps.get('api.url')} ${XmlUtil.encode($maps.get('api.url'))}"
    box.serve(Case(None, template=template).file(box, "c"))
    box.send("c", b"a")
    expect(written(box, "c"), "a&b a&amp;b")


@check
def a_wrapped_line_warns_once_if_only_a_destination_has_steps(box):
    for name, source_type in ("hl7", "HL7V2"), ("raw", None):
        file = Case(None, data_type=source_type, settings=NO_STEP).file(box, name)
        channel = ET.parse(file)
        transformer = channel.find(DESTINATION + "transformer")
        set_data_type(transformer, "HL7V2")
        step = ET.SubElement(
            transformer.find("elements"), "com.mirth.connect.plugins.javascriptstep.JavaScriptStep"
        )
        for key, text in {"sequenceNumber": "0", "enabled": "true", "script": "1;"}.items():
            ET.SubElement(step, key).text = text
        channel.write(file)

        box.serve(file)
        box.send(name, (MSH + "NTE|1||not\rhemolyzed\r").encode())
        expect(codes_of(box, name), [["broken-segment"]])


@check
def a_line_that_is_no_segment_is_named_in_the_error(box):
    box.serve(hl7(None, "1;").file(box, "c"))
    box.send_all("c", [MSH + "NTE|1||a\nb c\r"])
    expect(statuses(box, "c"), ["ERROR"])
    shown = box.run("errors", "--channel", "c").stdout.decode()
    assert "of the received HL7 message is not a segment" in shown and "XML" not in shown, shown


@check
def a_row_fails_only_if_a_column_that_is_read_has_moved(box):
    step = value("msg['row']['last'] + '^' + msg.row.first")
    file = Case(None, step, "${v};", data_type="DELIMITED", settings={"processBatch": True}).file(
        box, "c"
    )
    titles = ["last", "first", "ward", "bed"]
    names = "".join(f"<string>{title}</string>" for title in titles)
    settings = f"""<p><serializationProperties><columnNames>{names}</columnNames></serializationProperties>
        <batchProperties><splitType>Record</splitType><batchSkipRecords>1</batchSkipRecords>
        <batchScript>// Millrace expects this header row: {json.dumps(titles)}</batchScript></batchProperties></p>"""
    channel = ET.parse(file)
    channel.find(SOURCE + "transformer/inboundProperties").extend(ET.XML(settings))
    channel.write(file)
    box.serve(file)

    files = (
        "first,last,ward,bed\nAnn,Doe,W,1\n",
        "last,first,bed,ward\nRoe,Bo,2,W\n",
        "surname,first,ward,bed\nPoe,Cy,W,3\n",
        'last,first,ward,bed\n,,,\nDoe,Ann,W,1\n"", ,,\n',  # Empty rows give no message.
    )
    box.send_all("c", files)
    changed = ["changed-header"]
    expect(codes_of(box, "c"), [["moved-column", *changed], changed, changed, []])
    box.run("reprocess", "--channel", "c", "--id", 1, "--process-again", code=None)
    expect(statuses(box, "c"), ["ERROR", "SENT", "SENT", "SENT"])
    expect(written(box, "c"), "Roe^Bo;Poe^Cy;Doe^Ann;")


@check
def the_preview_prints_each_finding_once_with_its_connector(box):
    full = MSH + "EVN||2020\rPID|1||7||Doe\rPV1||I\r"
    cases = [
        Case("unset-variable", template="${w}"),
        hl7("field-as-xml", value("msg['PID']['PID.8'].toString()"), "sex=${v}"),
        hl7("hl7-required", "delete msg.PV1;", message=full),
        hl7("hl7-segment-order", "msg.appendChild(msg.EVN[0].copy());", message=full),
        hl7("hl7-value-format", "msg.PID['PID.7']['PID.7.1'] = '1.2.1944';", message=full),
    ]
    box.run("import", *(case.file(box, case.code) for case in cases))
    for case in cases:
        command = "preview", "--channel", case.code, *box.files([case.message])
        lines = box.run(*command).stderr.decode().splitlines()
        (line,) = [each for each in lines if "warning" in each]
        assert line.endswith(f"[{case.code}]"), line
        expect("Source" in line, "${message" in case.template)

        set_level(box, case.code, "off", "--yes")
        assert b"warning" not in box.run(*command).stderr


if __name__ == "__main__":
    sys.exit(main(__doc__))
