#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends incomplete, miscounted and oddly saved input, and similar input that is right, and compares
what the receivers get."""

import copy
import dataclasses
import json
import pathlib
import re
import sys
import urllib.request
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from as4_partner import Partner, connect
from driver import reserve_port, until
from harness import FAST_POLLING, SOURCE, TESTS, apply_settings, check, expect, main
from warning_checks import HTTP, local_source

TYPE_CLASSES = {
    "HL7V2": "hl7v2.HL7v2",
    "DELIMITED": "delimited.Delimited",
    "EDI/X12": "edi.EDI",
    "XML": "xml.XML",
    "RAW": "raw.Raw",
}
WHOLE = "${message.encodedData}"


@dataclasses.dataclass
class Case:
    """A channel that appends to a file. `failures` are the codes or texts of its failed messages."""

    name: str
    data_type: str
    message: str
    output: str
    failures: tuple = ()
    step: str = None
    second_step: str = None
    template: str = WHOLE
    batch: dict = None  # The batch properties, if Process Batch is on.
    names: tuple = ()
    source: tuple = None
    pattern: str = None  # Of an attachment handler.

    def file(self, box):
        writer = {"host": box.folder / self.name, "outputPattern": "out", "template": self.template}
        settings = {
            "processBatch": self.batch is not None,
            SOURCE + "transformer//enabled": self.step is not None,
        }
        destination = "File Writer", "FileDispatcher", writer | {"outputAppend": True}
        file = box.channel(self.name, self.source, destination, self.step or "1;", settings)
        channel = ET.parse(file)
        self.set_data_types(channel.find(SOURCE + "transformer"))
        if self.second_step:
            steps = channel.find(SOURCE + "transformer/elements")
            steps.append(copy.deepcopy(steps[0]))
            apply_settings(steps[1], {"script": self.second_step, "sequenceNumber": 1})
        if self.pattern:
            handler = channel.find("properties/attachmentProperties")
            handler[:] = ET.XML(
                "<a><type>Regex</type><properties><entry><string>regex.pattern0</string>"
                f"<string>{self.pattern}</string></entry></properties></a>"
            )
            channel.find("properties/storeAttachments").text = "true"
        channel.write(file)
        return file

    def set_data_types(self, transformer):
        package = "com.mirth.connect.plugins.datatypes."
        kind = f"{package}{TYPE_CLASSES[self.data_type]}DataTypeProperties"
        for side in "outbound", "inbound":
            transformer.find(side + "DataType").text = self.data_type
            transformer.remove(transformer.find(side + "Properties"))
            properties = ET.SubElement(transformer, side + "Properties", {"class": kind})
        batch = ET.SubElement(properties, "batchProperties")
        for key, value in (self.batch or {}).items():
            ET.SubElement(batch, key).text = str(value)
        if self.names:
            reading = ET.SubElement(properties, "serializationProperties")
            names = ET.SubElement(reading, "columnNames")
            for name in self.names:
                ET.SubElement(names, "string").text = name


def written(box, name):
    file = box.folder / name / "out"
    return file.read_bytes().decode() if file.exists() else ""


def failures(box, name):
    """Returns all that is stored of each message that has failed anywhere, as text."""
    return [
        json.dumps(message)
        for message in box.engine.messages(name)
        if any(row["status"] == "ERROR" for row in message["connectorMessages"])
    ]


def judge(box, cases):
    wrong = []
    for case in cases:
        output, failed = written(box, case.name), failures(box, case.name)
        has_causes = all(cause in text for cause, text in zip(case.failures, failed))
        if output != case.output or len(failed) != len(case.failures) or not has_causes:
            wrong.append(case.name)
            print(f"{case.name}: got {output!r}, and {len(failed)} failures", *failed[:1], sep="\n")
    print(f"{len(cases) - len(wrong)} of {len(cases)} channels are as expected")
    expect(wrong, [])


def play(box, cases):
    box.serve(*(case.file(box) for case in cases))
    for case in cases:
        box.send(case.name, case.message.encode())
    judge(box, cases)


def repair(box, cases):
    """Processing the failures again must send nothing more."""
    for case in cases:
        box.run("reprocess", "--channel", case.name, "--all", "--process-again", code=None)
        expect((case.name, written(box, case.name)), (case.name, case.output))


MSH = "MSH|^~\\&|A||B||||ORU^R01|1|P|2.5\r"
FIRST, SECOND = MSH + "OBX|1|NM|K||4.1\r", MSH + "OBX|1|NM|GLU||105\r"
HEADERS = "FHS|^~\\&|A\rBHS|^~\\&|A\r"
BATCH = HEADERS + FIRST + SECOND
BY_MSH = {"splitType": "MSH_Segment"}


def hl7_batch(name, message, output, *failed):
    return Case(name, "HL7V2", message, output, failed, batch=BY_MSH)


@check
def hl7_batches_are_whole_or_fail(box):
    whole, cut, miscounted = BATCH + "BTS|2\rFTS|1\r", BATCH[:-2], BATCH + "BTS|5\rFTS|1\r"
    damaged = [
        hl7_batch("cut", cut, FIRST, "cut-off-message"),
        hl7_batch("count", miscounted, FIRST + SECOND, "wrong-count"),
        Case("cut-unsplit", "HL7V2", cut, "", ["cut-off-message"]),
        Case("count-unsplit", "HL7V2", miscounted, miscounted, ["wrong-count"]),
    ]
    right = [
        hl7_batch("right", whole, FIRST + SECOND),
        hl7_batch("right-no-trailer", BATCH, FIRST + SECOND),
        hl7_batch("right-unended-trailer", BATCH + "BTS|2", FIRST + SECOND),
        hl7_batch("right-no-envelope", FIRST + SECOND[:-1], FIRST + SECOND),
        hl7_batch("right-no-counts", BATCH + "BTS\rFTS|2\r", FIRST + SECOND),
        hl7_batch("right-empty", HEADERS + "BTS|0\rFTS|1\r", ""),
        Case("right-unsplit", "HL7V2", whole, whole),
    ]
    play(box, damaged + right)
    repair(box, damaged)


ISA = (
    "ISA*00*          *00*          *ZZ*SENDER         *ZZ*PAYER          "
    "*200101*1200*^*00501*000000001*0*P*:~"
)
CLAIM = "GS*HC*S*R*20200101*1200*1*X*005010~ST*837*0001~REF*87*1~CLM*7*105~"
X12 = ISA + CLAIM + "SE*4*0001~GE*1*1~IEA*1*000000001~"
EDIFACT = "UNB+UNOA:1+S+R+200101:1200+1'UNH+1+ORDERS:D:96A:UN'FTX+AAI+++it?'s'UNT+3+1'UNZ+1+1'"
AMOUNT = {"step": "$c('v', msg.CLM['CLM.02']['CLM.02.1'].toString());", "template": "${v}"}


def x12(name, message, output, *failed, **members):
    return Case(name, "EDI/X12", message, output, failed, **members)


@check
def interchanges_keep_their_envelope(box):
    remove, recount = "delete msg.REF;", "msg.SE['SE.01']['SE.01.1'] = '3';"
    shortened = X12.replace("REF*87*1~", "").replace("SE*4", "SE*3")
    miscounted = X12.replace("SE*4", "SE*9")
    wrapped = "\n".join(X12[at:][:80] for at in range(0, len(X12), 80))
    play(
        box,
        [
            x12("cut", ISA + CLAIM[:-2], "", "cut-off-message"),
            x12("cut-edifact", EDIFACT[:-22], "", "cut-off-message"),
            x12("count", miscounted, miscounted, "wrong-count", step="1;"),
            x12("unpadded", X12.replace(" ", ""), "105", **AMOUNT),
            x12("indented", X12.replace("~", "\n  "), "105", **AMOUNT),
            x12("no-id", X12.replace("REF*", "8 7*"), "", "Segment 4, after ST,", **AMOUNT),
            x12("removed", X12, "", "broken-envelope", step=remove),
            x12("narrowed", X12, "", "in ISA", step="msg.ISA['ISA.08']['ISA.08.1'] = 'P';"),
            x12("right", X12, X12, step="1;"),
            x12("right-recounted", X12, shortened, step=remove + recount),
            x12("right-not-sent", X12, "105", step=remove + AMOUNT["step"], template="${v}"),
            x12("right-wrapped", wrapped, "105", **AMOUNT),
            x12("right-piece", ISA + CLAIM + "SE*4*0001", ISA + CLAIM + "SE*4*0001"),
            x12("right-edifact", EDIFACT, EDIFACT),
        ],
    )


CSV = "mrn,test,value\n1001,GLU,5.4\n2002,K,7.1\n"
RESULTS = "1001=5.4;2002=7.1;"
BY_RECORD = {"splitType": "Record", "batchSkipRecords": 1}
NAMES = "mrn", "test", "value"
READ_ROWS = (
    "var v = ''; for each (var row in msg.row) v += row.mrn + '=' + row.value + ';'; $c('v', v);"
)


def csv(name, message, output, *failed, **members):
    members = {"step": READ_ROWS, "template": "${v}", "batch": BY_RECORD, "names": NAMES} | members
    return Case(name, "DELIMITED", message, output, failed, **members)


@check
def review_skips_the_header_of_a_file_that_was_stored_whole(box):
    whole = csv("c", CSV, "", step="1;", template="x", batch=None)
    box.serve(whole.file(box))
    box.send_all("c", [CSV, CSV.splitlines()[0], CSV + "3003,K,high\n"])

    step = "for each (var row in msg.row) if (isNaN(row.value)) throw 'No number';"
    edited = dataclasses.replace(whole, step=step, batch=BY_RECORD).file(box)
    (report,) = box.json("check-history", "--channel-file", edited, "--json", code=None)
    counts = {each["field"]: each["count"] for each in report["differences"]}
    expect((report["checked"], report["unchecked"], counts["source/error"]), (2, 1, 1))


@check
def csv_is_read_as_people_save_it(box):
    recorded = BY_RECORD | {
        "batchScript": "// Millrace expects this header row: " + json.dumps(NAMES)
    }
    rows = CSV.split("\n", 1)[1]
    moved = "value,test,mrn\n5.4,GLU,1001\n"
    relay = {"step": None, "template": WHOLE}
    play(
        box,
        [
            csv("cr", CSV.replace("\n", "\r"), RESULTS),
            csv("cr-unsplit", rows.replace("\n", "\r"), RESULTS, batch=None),
            csv("blank-rows", CSV.replace("4\n", "4\n\n,,\n") + "\n", RESULTS),
            csv("caption", "Results,,\n\n" + CSV, RESULTS),
            csv("caption-recorded", "Results\n" + CSV, RESULTS, batch=recorded),
            csv("moved", moved, "", "moved-column"),
            csv("moved-relay", moved, "", "moved-column", **relay),
            csv("semicolons", "mrn;test;value\n1001;GLU;5,4\n", "", "column delimiter"),
            csv("no-header", rows, "2002=7.1;", "skipped-record"),
            csv("open-quote", CSV.replace("GLU", '"GLU'), "", "unclosed-quote"),
            csv("right", "\ufeff" + CSV.replace("\n", "\r\n"), RESULTS),
            csv("right-other-titles", "Patient,mrn,Result\n" + rows, RESULTS),
            csv("right-control-record", "H,20200101\n" + rows, RESULTS),
            csv("right-inch", CSV.replace("GLU", 'GLU 5"'), RESULTS),
            csv("right-only-header", "mrn,test,value\n", ""),
            csv("right-lines", "a\n\nb\n", "a\n\nb\n", batch={}, names=(), **relay),
        ],
    )


def script(code):
    return {"splitType": "JavaScript", "batchScript": code}


@check
def input_without_a_message_is_kept(box):
    by_line = script("return reader.readLine();")
    nothing = script("while (reader.readLine() != null); return null;")
    by_name = {"splitType": "Element_Name", "elementName": "order"}
    damaged = [
        Case("xml", "XML", "<a><Order>Doe</Order></a>", "", ["no-message"], batch=by_name),
        Case("script", "RAW", "1001,Doe\n2002,Roe\n", "", ["no-message"], batch=nothing),
        Case("rest", "RAW", "a\n\nDoe\n", "a", ["unread-batch"], batch=by_line),
    ]
    right = [
        Case("right-xml", "XML", '<a version="1"> </a>', "", batch=by_name),
        Case("right-json", "RAW", '{"count": 0, "rows": []}', "", batch=nothing),
        Case("right-header", "RAW", "mrn,name\n", "", batch=nothing),
        Case("right-rest", "RAW", "a\n\n\n", "a", batch=by_line),
    ]
    play(box, damaged + right)
    for case in damaged:
        assert "Doe" in failures(box, case.name)[0], case.name
    repair(box, damaged)


@check
def a_file_without_a_message_is_handled_as_any_other(box):
    folder = box.folder / "in"
    folder.mkdir()
    (folder / "a.xml").write_text("<a><Order>Doe</Order></a>")
    reader = {"host": folder, "afterProcessingAction": "DELETE", "checkFileAge": False}
    source = "File Reader", "FileReceiver", reader | FAST_POLLING
    by_name = {"splitType": "Element_Name", "elementName": "order"}
    case = Case("file", "XML", "", "", ["Doe"], batch=by_name, source=source)
    box.serve(case.file(box))
    until(lambda: not any(folder.iterdir()), "the file to be deleted")
    judge(box, [case])


@check
def a_message_that_is_posted_as_a_form_fails(box):
    field = {"step": "$c('v', $('parameters').getParameter('m'));", "template": "${v}"}
    ports = reserve_port(), reserve_port()
    cases = [
        Case("form", "RAW", FIRST, "", ["message-as-form"], template=f"[{WHOLE}]"),
        Case("right-form", "RAW", "m=MSH|1", "MSH|1", **field),
    ]
    for case, port in zip(cases, ports):
        case.source = local_source(HTTP, port)
    box.serve(*(case.file(box) for case in cases))
    for case, port in zip(cases, ports):
        urllib.request.urlopen(f"http://127.0.0.1:{port}/", case.message.encode()).close()
    judge(box, cases)


@check
def hl7_fields_and_segments_stay_in_place(box):
    document = MSH + "OBX|1|ED|PDF||^^^^QUJD\r"
    noted = document + "NTE|1||private\r"
    last_field = {"pattern": r"\^\^\^\^([^|^]*)"}
    sender = {"step": "$c('v', msg.MSH['MSH.3'].children().toString());", "template": "${v}"}
    header = "MSH|||A|B|C|20200101||ADT^A01|1|P|2.5\r"
    play(
        box,
        [
            Case("hidden", "HL7V2", noted, document, step="delete msg.NTE;", **last_field),
            Case("right-relay", "HL7V2", noted, noted, **last_field),
            Case("shifted", "HL7V2", header, "", ["ambiguous-msh"], **sender),
            Case("right-header", "HL7V2", header.replace("C|", "C|D|"), "A", **sender),
            Case("no-segment", "HL7V2", "1 2|3|4|5\r", "", ["Segment 1 does not"], step="1;"),
        ],
    )


@check
def as4_payloads_are_not_joined(box):
    sender, receiver = Partner.pair(box)
    connect(sender, receiver, {}, "push")
    receiver.box.serve(receiver.receiving_channel())
    # Text beside an attachment is a payload of its own.
    template = "#if($originalFilename == 'two')note#end" + WHOLE
    box.serve(sender.receiving_channel(), sender.sending_channel("files", template=template))
    for name in "one", "two":
        sender.drop(name, b"document")

    receiver.box.wait_for("in", sent=1, error=1)
    expect({file.name: file.read_text() for file in receiver.inbox.iterdir()}, {"one": "document"})
    assert "joined-payloads" in failures(receiver.box, "in")[0]


FUNCTIONS = (
    "// Functions for the steps of the mapping table.\nvar Mapping = {};"
    + (TESTS / "e2e/data/mapping_functions_1_6.txt").read_text()
)
# The same as version 1.3 has saved them, whose warnings have no code.
OLD_FUNCTIONS = re.sub(r"(Mapping\.warn(?: = function)?\()(code|'[a-z-]+'), ", r"\1", FUNCTIONS)
OLD_FUNCTIONS = re.sub(
    r", (code, value|isCode && Mapping.plain\(repetition\))\)", ")", OLD_FUNCTIONS
)


def table(name, message, row, output, *failed, functions=FUNCTIONS, **members):
    """Returns a channel whose table has one `row`, with the functions in a step of their own."""
    if message.startswith("MSH"):
        data_type, setup = "HL7V2", "Mapping.inbound = Mapping.hl7('');"
    elif "batch" in members:
        data_type = "DELIMITED"
        setup = f"Mapping.inbound = Mapping.csv({{header: false, names: {json.dumps(NAMES)}}});"
    else:
        data_type = "DELIMITED"
        setup = "Mapping.inbound = Mapping.csv({header: true, names: []});"
        setup += "\nMapping.inbound.expectTitles(msg, ['mrn', 'value']);"
    row = f"Mapping.row = 'ZZZ-1'; $c('v', Mapping.result({row}));"
    members |= {"step": functions + setup, "second_step": row, "template": "${v};"}
    return Case(name, data_type, message, output, failed, **members)


def pick(segment, field, component, rule=""):
    path = [segment, f"{segment}.{field}", f"{segment}.{field}.{component}"]
    return f"Mapping.pick(msg, {path}, {{name: 'it', type: 'value'{rule}}})"


@check
def saved_tables_fail_only_for_wrong_values(box):
    patient, row = MSH + "PID|1||%s||Doe~Roe\r", "mrn,test,value\n%s\n"
    cell = "Mapping.inbound.read(msg, ['row', 'value'])"
    date = f"Mapping.date({cell}, 'ISO', 'HL7')"
    match = ", take: 'match', up: 1, key: ['PID.3.5'], is: 'MR'"
    copied = "Mapping.inbound.copy(msg, ['OBX']).items.length"
    split = {"batch": BY_RECORD, "names": NAMES}
    old = {"functions": OLD_FUNCTIONS}
    results = FIRST + "OBX|1|NM|K||%s\r"
    play(
        box,
        [
            table("rows", CSV, cell, "", "several-values"),
            table("rows-old", CSV, cell, "", "several-values", **old),
            table("right-rows", CSV.replace("7.1", "5.4"), cell, "5.4;"),
            table("segments", results % 7, pick("OBX", 5, 1), "", "segments differ"),
            table("right-segments", results % 4.1, pick("OBX", 5, 1), "4.1;"),
            table("right-first", results % 7, pick("OBX", 5, 1, ", take: 'first'"), "4.1;"),
            table("copied", results % 7, copied, "", "segments differ"),
            table("ids", patient % "7~8", pick("PID", 3, 1), "", "identifiers differ"),
            table("ids-old", patient % "7~8", pick("PID", 3, 1), "", "several-values", **old),
            table("matches", patient % "7^^^^MR~8^^^^MR", pick("PID", 3, 1, match), "", "differ"),
            table("right-matches", patient % "7^^^^MR~7^^^^MR~8", pick("PID", 3, 1, match), "7;"),
            table("right-ids", patient % "7~7", pick("PID", 3, 1), "7;"),
            table("right-names", patient % 7, pick("PID", 5, 1), "Doe;"),
            table("right-names-old", patient % 7, pick("PID", 5, 1), "Doe;", **old),
            table("wide", row % "1,GLU,5,4", cell, "", "irregular-row"),
            table("short", row % "1,5.4", cell, "", "fewer columns"),
            table("short-split", CSV + "3,5\n", cell, "5.4;7.1;", "fewer columns", **split),
            table("right-empty-cell", row % "1,GLU,", cell, ";"),
            table("right-blank-line", row % "1,GLU,5.4\n", cell, "5.4;"),
            table("right-wide-file", "a,b,c,d\n1,K,5.4,x\n", cell, "5.4;", **split),
            table("caption", "Results\n\n" + row % "1,GLU,5.4", cell, "5.4;"),
            table("semicolons", CSV.replace(",", ";"), cell, "", "separated by semicolons"),
            table("date", row % "1,DOB,11/02/1944", date, "", "unconverted-value"),
            table("right-date", row % "1,DOB,19440211", date, "19440211;"),
            table("number", row % "1,K,<5", f"Mapping.decimal({cell})", "", "unconverted-value"),
            table("right-text", row % "1,K,<5", cell, "<5;"),
            table("right-code", row % "1,K,X", f"Mapping.code({cell}, [['M', 'male']])", "X;"),
        ],
    )


@check
def lookup_files_are_read_or_refused(box):
    def rows(text):
        file = box.folder / "codes.csv"
        file.write_bytes(text.encode())
        done = box.run("lookup", "import", file, "--replace", code=None)
        if done.returncode != 0:
            return done.stderr.decode()
        return json.loads(box.output("lookup", "export", "codes"))["values"]

    clean = "key,value\nF,female\nM,male\n"
    for text in clean, clean.replace("\n", "\r"), "Codes,\n,\n" + clean, "Codes\n" + clean:
        expect(rows(text), {"F": "female", "M": "male"})
    assert "Put the keys first" in rows("value,key\nfemale,F\n")


if __name__ == "__main__":
    sys.exit(main(__doc__))
