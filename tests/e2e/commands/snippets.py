#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs each script of docs/snippets.md in a channel, and checks what a receiver gets.

The snippets that take their code from a recipe are checked by recipes.py. With OIE_URL and
OIE_PASSWORD, the same channels also run on that OIE server, whose configuration map and email
settings are replaced.
"""

import base64
import copy
import datetime
import email
import hashlib
import json
import os
import pathlib
import re
import socketserver
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import DESTINATION, SOURCE, TESTS, check, expect, main, until
from oie_admin import OieAdmin
from script_channels import element, fill, rule
from scripted_peers import Http, Peer, http_sender, reply

PAGE = (TESTS.parent / "docs/snippets.md").read_text()
SECTIONS = dict(part.split("\n", 1) for part in re.split(r"(?m)^### ", PAGE)[1:])
SCRIPT = re.compile(r"(?ms)^```js\n(.*?)\n```$")
SCRIPTS = {title: found[1] for title, text in SECTIONS.items() if (found := SCRIPT.search(text))}

MSH = "MSH|^~\\&|LAB^1.2^ISO|EAST|EHR||20240305143000||ADT^A04|7|P|2.5\r"
IDS = "001001^^^A&1.2&ISO^PI~2002^^^A^MR"
ADDRESS = "1 Main Street^^ Town ^^123456789"
PID = f"PID|1||{IDS}||Doe^MARY-ANN~Poe, Ann||19801231|F|||{ADDRESS}||555-010-1234||||||999\r"
PV1 = "PV1|1|I" + "|" * 42 + "20240301\r"
OBR = "OBR|1|||BMP\r"
GLUCOSE = "OBX|5|NM|GLU||5.4|||H|||P\r"
CANCELED = "OBX|6|NM|WT||150|lb|||||X\rNTE|1||Urgent \\T\\ room 12\r"
DG1 = "DG1|1||K35\rDG1|2||E11\rDG1|3||K35\r"
MESSAGE = MSH + PID + PV1 + OBR + GLUCOSE + CANCELED + DG1 + "ZXY|1\r"
# What each snippet must get through without an error.
SPARSE = [MSH, MSH + "PID|1||1\r"]
HL7 = ET.parse(TESTS / "cases/script_e4x_write/channel.xml").find(SOURCE + "transformer")
TODAY = datetime.datetime.now(datetime.timezone.utc)


class Case:
    """A message, the texts that a snippet replaces in it, and the variables that it sets.

    An expected text may be a compiled pattern. `sent` stands for the whole output, and is False if
    there must be none. `after` is a step that follows the snippet.
    """

    def __init__(self, changes=None, *, message=MESSAGE, sent=None, after="", **variables):
        self.message, self.after, self.variables = message, after, variables
        self.sent = message if sent is None else sent
        for old, new in (changes or {}).items():
            assert old in self.sent, old
            self.sent = self.sent.replace(old, new)


def with_any(text, pattern):
    """Returns a pattern for MESSAGE with anything that matches `pattern` in place of `text`."""
    return re.compile(pattern.join(map(re.escape, MESSAGE.split(text))))


def appended(text):
    return Case(sent=MESSAGE + text)


def rejected(message):
    return Case(message=message, sent=False)


CASES = {
    "Read a field": Case(lastName="Doe"),
    "Set a field": Case({"|EHR|": "|LIS|"}),
    "Copy a field to another field": Case({"PID|1||": "PID|1|001001|"}),
    "Swap two fields": Case({"LAB^1.2^ISO|EAST|EHR": "EHR|EAST|LAB^1.2^ISO"}),
    "Swap the first and last name": Case({"Doe^MARY-ANN": "MARY-ANN^Doe"}),
    "Clear a field": Case({"|999": "|"}),
    "Give an empty field a default value": [
        Case(),
        Case({"PV1|1||W": "PV1|1|U|W"}, message=MSH + "PV1|1||W\r"),
    ],
    "Check whether a field is empty": [
        Case(hasBirthDate="true"),
        Case(message=MESSAGE.replace("19801231", '""'), hasBirthDate="false"),
    ],
    "Set a field depending on another": Case({"EHR|": "EHR|WARDS"}),
    "Read a subcomponent": [
        Case(authority="A"),
        Case(message=MSH + "PID|||1^^^B\r", authority="B"),
    ],
    "Get the message type and control ID": Case(type="ADT", event="A04", controlId="7"),
    "Change the message type or version": Case({"A04": "A08", "|2.5": "|2.5.1"}),
    "Generate a unique ID (UUID)": Case(sent=with_any("|7|", r"\|[-0-9a-f]{36}\|")),
    "Mask patient data": Case({PID: f"PID|1||{IDS}||ANONYMOUS~ANONYMOUS|||F" + "|" * 11 + "\r"}),
    "Loop over a repeating field": Case(ids="001001,2002"),
    "Find the MRN among the identifiers": Case(mrn="2002"),
    "Add a repetition to a field": Case({IDS: IDS + "~12345^^^^PI"}),
    "Remove repetitions of a field": [
        Case({IDS: "2002^^^A^MR"}),
        Case({"1~2": ""}, message=MSH + "PID|||1~2||Doe\r"),
    ],
    "Loop over segments": Case({"H|||P": "H|||F"}),
    "Loop over the whole message": Case(message=MSH + PID + PV1, segments="MSH,PID,PV1"),
    "Check whether a segment exists": [Case(hasVisit="true"), Case(message=MSH, hasVisit="false")],
    "Count segments or repetitions": Case(results="2", identifiers="2"),
    "Find a segment by a value": Case(glucose="5.4"),
    "Get the first or last segment": Case(first="GLU", last="WT"),
    "Add a segment at the end": appended("ZPI|1|MAIN\r"),
    "Insert a segment after another": Case({"X\rNTE": "X\rNTE|1||Checked by the laboratory\rNTE"}),
    "Insert or replace a segment": [
        Case({PID: PID + "ZPI|1|Checked\r"}),
        Case({"ZPI|7|a^b|c": "ZPI|1|Checked"}, message=MSH + "ZPI|7|a^b|c\rZPI|8\r"),
        Case(message=MSH, sent=MSH + "ZPI|1|Checked\r"),
    ],
    "Add an OBX": Case({CANCELED: CANCELED + "OBX|3|ST|COMMENT||Checked||||||F\r"}),
    "Add a segment if it is missing": [
        Case(),
        Case({OBR: "PV1|1|U\r" + OBR}, message=MSH + PID + OBR),
    ],
    "Copy a segment": appended(GLUCOSE.replace("OBX|5", "OBX|3")),
    "Rename a segment": Case({"ZXY": "ZPI"}),
    "Delete segments": Case({CANCELED: CANCELED.split("NTE")[0]}),
    "Delete segments that meet a condition": [
        Case({CANCELED: ""}),
        Case({CANCELED: ""}, message=MSH + CANCELED * 2 + GLUCOSE + "NTE|1||Kept\r" + CANCELED),
    ],
    "Delete all Z segments": Case({"ZXY|1\r": ""}),
    "Remove duplicate segments": Case({"DG1|3||K35\r": ""}),
    "Renumber the set IDs": Case(
        {"OBX|5": "OBX|1", "OBX|6": "OBX|2"}, message=MESSAGE + OBR + GLUCOSE
    ),
    "Move a segment": Case({OBR + PV1: PV1 + OBR}, message=MSH + PID + OBR + PV1),
    "Sort segments": Case({DG1: "DG1|2||E11\rDG1|1||K35\rDG1|3||K35\r"}),
    "Join the text of all OBX segments": Case(report="5.4\n150"),
    "Split a long text into segments": appended(
        "NTE|1||The sample arrived late and was slightly hemolyzed, so the\r"
        "NTE|2||potassium may be too high.\r"
    ),
    "Group the OBX segments by their OBR": Case(
        message=MESSAGE + "OBR|2|||CBC\r" + GLUCOSE,
        orders='[{"test":"BMP","results":["5.4","150"]},{"test":"CBC","results":["5.4"]}]',
    ),
    "Copy segments to the outbound template": Case(sent=MSH + GLUCOSE + CANCELED.split("NTE")[0]),
    "Convert to uppercase or lowercase": Case({"Doe": "DOE", "Poe, Ann": "POE, ANN"}),
    "Capitalize a name": Case({"MARY-ANN": "Mary-Ann"}),
    "Trim whitespace": Case({" Town ": "Town"}),
    "Replace text in a field": Case({"Main Street": "Main St"}),
    "Remove line breaks from a text": Case(
        {"\\.br\\": " "}, message=MSH + "NTE|1||One\\.br\\Two\r"
    ),
    "Keep only the digits of a phone number": Case({"555-010-1234": "5550101234"}),
    "Format a phone number": Case({"555-010": "(555)010"}),
    "Pad a number with leading zeros": Case({"001001": "0000001001", "2002": "0000002002"}),
    "Add a prefix to a field": Case({"~2002": "~E2002"}),
    "Remove leading zeros": Case({"001001": "1001"}),
    "Truncate a field, or take a substring": Case({"123456789": "12345"}),
    "Concatenate fields": Case(fullName="MARY-ANN Doe"),
    "Split a text at a delimiter": Case({"Poe, Ann": "Poe^Ann"}),
    "Check whether a text contains another": Case(
        contains="true", startsWith="false", length="4", isNumeric="false"
    ),
    "Match a regular expression": Case(isUrgent="true", room="12"),
    "Escape HL7 delimiters": Case({"EHR|": "EHR|Smith \\T\\ Sons"}),
    "Unescape HL7 text": Case(note="Urgent & room 12"),
    "Calculate with a number, and round it": Case({"150|lb": "68.0|kg"}),
    "Encode or decode Base64": Case(encoded="U29tZSB0ZXh0", decoded="Some text"),
    "Encode a value for a URL": Case(
        message=MSH.replace("EAST", "A B/C"), query="facility=A%20B%2FC"
    ),
    "Hash a value": Case(hash=hashlib.sha256(b"7").hexdigest()),
    "Get the current date and time": Case(sent=with_any("20240305143000", r"(?!20240305)\d{14}")),
    "Convert a date format": [
        Case({"19801231": "1980-12-31"}),
        Case(message=MESSAGE.replace("19801231", "19810229")),
    ],
    "Convert a timestamp to ISO 8601": [
        Case(isoTime="2024-03-05T14:30:00"),
        Case(message=MSH.replace("143000", "1430-0500"), isoTime="2024-03-05T14:30:00-05:00"),
    ],
    "Convert between time zones": Case({"20240305143000": "20240305193000+0000"}),
    "Calculate the patient's age": Case(
        message=MESSAGE.replace("19801231", f"{TODAY - datetime.timedelta(365 * 40.5):%Y%m%d}"),
        age="40",
    ),
    "Add days or hours to a date": Case(dueDate="20240404"),
    "Compare two dates": Case(days="4"),
    "Check whether a date is valid": [
        Case(isValidDate="true"),
        Case(message=MESSAGE.replace("19801231", "19810229"), isValidDate="false"),
    ],
    "Pass a variable to a destination": Case(after="$c('read', controlId);", read="7"),
    "Keep a value between messages": [Case(previousId=""), Case(previousId="7")],
    "Count messages": [Case(sequence="1"), Case(sequence="2")],
    "Read the configuration map": Case(facility="WEST"),
    "Get the original file name": Case(fileName=""),
    "Get the message ID and channel name": Case(messageId="1", channel=re.compile(r"snippet\d+")),
    "Check whether a message is reprocessed": Case(isReprocessed="false"),
    "Get the raw message": Case(rawLength=str(len(MESSAGE))),
    "Load values once at deployment": Case(
        after="$c('ward', $gc('wards').get('W1'));", ward="Cardiology"
    ),
    "Write a reusable function": Case(firstName="MARY-ANN"),
    "Filter by a list of values": [Case(), rejected(MESSAGE.replace("EAST", "EA"))],
    "Filter by any OBX": [Case(message=MSH + CANCELED + GLUCOSE), rejected(MSH + CANCELED)],
    "Filter duplicate messages": [
        Case(),
        rejected(MESSAGE),
        Case(message=MESSAGE.replace("EAST", "WEST")),
    ],
    "Stop a message from being sent": [Case(), rejected(MESSAGE.replace("|7|P|", "|7|T|"))],
    "Send a message to another channel": Case(),
    "Start or stop a channel": Case(),
    "Get a channel's statistics": Case(queued="0"),
    "Reject with a reason": [Case(), rejected(MSH + "PID|1||^^^A\r")],
    "Answer after all destinations": Case(answer=re.compile(r"(?s).*\rMSA\|AA\|7\|Delivered\r")),
    "Check the receiver's ACK": Case(),
    "Check the HTTP status code": Case(httpStatus="200"),
    "Get an earlier destination's response": Case(earlierStatus="SENT", earlierReply="MSA|AA|7"),
    "Fail a message that lacks a field": [Case(), rejected(MSH + "PID|1||^^^A\r")],
    "Catch an error": Case(options="{}"),
    "Write to the log": Case(),
    "Trigger an alert": Case(),
    "Wait for a moment": Case(),
    "Convert HL7 to JSON": Case(
        json='{"mrn":"001001","results":[{"code":"GLU","value":"5.4"},{"code":"WT","value":"150"}]}'
    ),
    "Parse JSON and loop over an array": Case(codes="A7: GLU,NA"),
    "Build a line of CSV": Case(message=MESSAGE.replace("Doe", 'D"oe'), csv='"7","D""oe"\n'),
    "Build a FHIR Patient": Case(
        fhir='{"resourceType":"Patient","gender":"female","identifier":[{"value":"001001"}],'
        '"birthDate":"1980-12-31"}'
    ),
    "Convert between HL7 text and XML": Case(message=MSH + OBR, hl7=MSH + OBR),
    "Build a new HL7 message": Case(created="MSH|^~\\&|APP||||||ADT^A08|7|P|2.5\rPID|||12345\r"),
    "Read XML elements and attributes": Case(tests="A7: GLU,NA"),
    "Build XML": Case(
        xml=re.compile(r'<results id="7">\s*<code>GLU</code>\s*<code>WT</code>\s*</results>')
    ),
    "Convert between XML and JSON": Case(id="A7", backToXml="A7"),
    "Replace text in the whole message": Case(
        {"O\u2019N\x02": "O'N"}, message=MSH + "PID|||||O\u2019N\x02eil\r"
    ),
    "Query a database": Case(facilityName="East Hospital"),
    "Insert or update a database row": Case(
        after="""var db = DatabaseConnectionFactory.createDatabaseConnection(
            $cfg('dbDriver'), $cfg('dbUrl'), $cfg('dbUser'), $cfg('dbPassword'));
            var rows = db.executeCachedQuery('SELECT control_id FROM received');
            if (rows.next()) $c('stored', rows.getString(1));
            db.close();""",
        stored="7",
    ),
    "Call a REST API": Case(reply="Created"),
    "Send an email": Case(),
    "Write to a file": Case(),
    "Read a file": Case(facilityName="East Hospital"),
    "Build a file name": Case(
        message=MSH.replace("|7|", "|../7|"), outputName=re.compile(r"\d{8}____7\.hl7")
    ),
    "Save a Base64 PDF from an OBX": Case(message=MSH + "OBX|1|ED|||^AP^PDF^Base64^JVBERg==\r"),
    "Add and read attachments": Case(attached="Some text", token=re.compile(r"\$\{ATTACH:.*")),
}
MAY_REFUSE_SPARSE = ["Fail a message that lacks a field", "Reject with a reason"]
TABLES = [
    "CREATE TABLE facilities (code VARCHAR(9), name VARCHAR(99))",
    "INSERT INTO facilities VALUES ('EAST', 'East Hospital'), ('WEST', 'Other')",
    "CREATE TABLE received (control_id VARCHAR(9))",
]


class Smtp(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        while line := self.rfile.readline():
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                self.server.received.append(b"".join(iter(self.rfile.readline, b".\r\n")))
            self.wfile.write(b"221 bye\r\n" if line.startswith(b"QUIT") else b"250 ok\r\n")


def cases_of(title):
    return CASES[title] if isinstance(CASES[title], list) else [CASES[title]]


class Site:
    """A channel for each snippet, and the peers and files that they use."""

    def __init__(self, box):
        self.box = box
        self.receiver = Peer(box, Http, reply(200, b"MSA|AA|7"))
        self.api, self.mail = Peer(box, Http, reply(201, b"Created")), Peer(box, Smtp)
        self.folder = box.folder / "srv"
        self.folder.mkdir()
        (self.folder / "facilities.csv").write_text("WEST,Other\r\nEAST,East Hospital\r\n")
        self.names = {title: f"snippet{number}" for number, title in enumerate(SCRIPTS)}
        self.archive = box.channel("Archive", destination=http_sender(self.api))
        self.files = [self._channel(title) for title in SCRIPTS]

    def _channel(self, title):
        script = SCRIPTS[title].replace("/srv", str(self.folder))
        script = script.replace("http://localhost:8080/", self.api.url)
        sender = http_sender(self.receiver, content="${message.encodedData}")
        file = self.box.channel(self.names[title], destination=sender)
        channel = ET.parse(file).getroot()
        transformer = channel.find(SOURCE + "transformer")
        transformer[:] = [transformer.find("elements")]
        transformer.extend(each for each in HL7 if re.search("DataType|Properties", each.tag))
        if "tmp.append" in script:
            template = ET.SubElement(transformer, "outboundTemplate", encoding="base64")
            template.text = base64.b64encode(MSH.encode()).decode()

        place = re.search(r"(?m)^For a (.*?)\. Keywords: ", SECTIONS[title])[1]
        step = cases_of(title)[0].after
        if "'d1'" in script:
            second = copy.deepcopy(channel.find(DESTINATION + "."))
            second.find("metaDataId").text = second.find("name").text = "2"
            second.find("waitForPrevious").text = "true"
            second.find("transformer/elements").append(element("JavaScriptStep", script=script))
            second.find("properties/host").text = self.api.url
            channel.find("destinationConnectors").append(second)
        elif place in ("transformer", "source transformer"):
            step = f"{script}\n{step}"
        elif place == "filter rule":
            channel.find(SOURCE + "filter/elements").append(rule(script))
        elif place == "response transformer":
            steps = channel.find(DESTINATION + "responseTransformer/elements")
            steps.append(element("JavaScriptStep", script=script))
        else:
            tags = {"preprocessor": "preprocessing", "postprocessor": "postprocessing"}
            channel.find(tags.get(place, "deploy") + "Script").text = script
        transformer.find(".//script").text = step or "1;"
        for each in channel.iterfind(".//elements/*"):
            each.set("version", "4.5.2")
        file.write_bytes(ET.tostring(channel))
        return file

    def check(self, send):
        """`send(channel, message)` returns the statuses and the variables of that message."""
        faults = []
        for title, name in self.names.items():
            for case in cases_of(title):
                self.receiver.received.clear()
                statuses, variables = send(name, case.message)
                sent = b"".join(self.receiver.received).decode() or False
                found = {key: variables.get(key) for key in case.variables}
                expected = [case.sent, *case.variables.values()]
                is_right = all(map(matches, expected, [sent, *found.values()]))
                if not is_right or (sent and "ERROR" in statuses):
                    faults.append(f"{title}: {statuses} {sent!r} {found}")
            for message in SPARSE if title not in MAY_REFUSE_SPARSE else []:
                if "ERROR" in (statuses := send(name, message)[0]):
                    faults.append(f"{title} fails on {message!r}: {statuses}")
        assert not faults, "\n".join(faults)

        self.receiver.answer = reply(200, b"MSH|\rMSA|AE|7")
        assert "ERROR" in send(self.names["Check the receiver's ACK"], MESSAGE)[0]
        self.receiver.answer = reply(500)
        answer = send(self.names["Answer after all destinations"], MESSAGE)[1]["answer"]
        assert "MSA|AE|7|Not delivered" in answer, answer
        assert b'{"id":"7"}' in self.api.received and SPARSE[1].encode() in self.api.received
        mail = email.message_from_bytes(self.mail.received[0])
        expect(mail["To"], "team@example.org")
        assert mail.get_payload(decode=True).startswith(b"See message 1 of snippet"), mail
        expect((self.folder / "received.txt").read_text(), "7\n" * 3)
        expect((self.folder / "1_1.pdf").read_bytes(), b"%PDF")

    def mail_settings(self):
        return {"smtpHost": "127.0.0.1", "smtpPort": str(self.mail.port), "smtpTimeout": "60000"}


def matches(expected, actual):
    is_pattern = isinstance(expected, re.Pattern)
    return expected.fullmatch(actual or "") if is_pattern else expected == actual


def add_configuration(parent, driver, url):
    values = {"dbDriver": driver, "dbUrl": url, "dbUser": "u", "dbPassword": "p"}
    for key, value in (values | {"facility": "WEST"}).items():
        entry = {"string": key, "com.mirth.connect.util.ConfigurationProperty": {"value": value}}
        fill(parent, {"entry": entry})
    return parent


@check
def every_snippet_has_a_check(box):
    expect(list(CASES), list(SCRIPTS))
    recipes = (TESTS.parent / "docs/recipes.md").read_text()
    for title in SECTIONS.keys() - SCRIPTS.keys():
        link = re.search(r"The code is the (?:second )?script of \[(.*?)\]", SECTIONS[title])
        assert f"\n### {link[1]}\n" in recipes, title


@check
def snippets_do_what_they_say(box):
    site = Site(box)
    with sqlite3.connect(box.folder / "site.db") as database:
        database.executescript(";".join(TABLES))
    database.close()
    backup = ET.Element("serverConfiguration", version="4.5.2")
    fill(backup, {"serverSettings": site.mail_settings()})
    entries = ET.SubElement(backup, "configurationMap")
    add_configuration(entries, "org.sqlite.JDBC", f"jdbc:sqlite:{box.folder}/site.db")
    box.run("import", "--accept", "all", *box.files([ET.tostring(backup, "unicode")]))
    box.serve(site.archive, *site.files)

    def send(name, message):
        call = box.engine.session.call
        number = call("messages.send", name, {"content": message})["messageId"]
        rows = call("messages.loadMessage", name, number)["connectorMessages"]
        variables = {key: value.get("string") for row in rows for key, value in row["channelMap"]}
        if answer := dict(rows[0]["responseMap"]).get("Postprocessor"):
            variables["answer"] = answer["response"]["message"]
        parts = "processingError", "postprocessorError", "responseError", "warnings"
        faults = [row[part] for row in rows for part in parts if row[part]]
        statuses = [row["status"].upper() for row in rows]
        return statuses + (["ERROR", faults] if faults else []), variables

    site.check(send)
    assert "Processing message 1" in (box.data / "millrace.log").read_text()
    box.run("stop", "--channel", "Archive")
    send(site.names["Start or stop a channel"], MESSAGE)
    until(lambda: box.engine.session.channel("Archive")["state"] == "Started", "Archive's start")

    # That includes mistakes, and whatever differs on OIE.
    problems = box.json("validate", code=None)
    expect([problem for problem in problems if ", line " in json.dumps(problem)], [])


@check
def returned_objects_have_the_members_of_the_reference(box):
    """tst_script_reference checks the types whose values need no engine."""
    database = "DatabaseConnectionFactory.createDatabaseConnection('', 'jdbc:sqlite::memory:')"
    values = {
        "DatabaseConnection": database,
        "CachedRowSet": database + ".executeCachedQuery('SELECT 1')",
        "SMTPConnection": "new SMTPConnection('localhost', '25', false, 'none', '', '', 'a@b.test')",
        "Serializer": "SerializerFactory.getSerializer('HL7V2')",
        "Attachment": "new Attachment('id', 'text', 'text/plain')",
        "List": "new java.util.ArrayList()",
        "SimpleDateFormat": "new java.text.SimpleDateFormat('y')",
        "Calendar": "java.util.Calendar.getInstance()",
        "JavaDate": "new java.util.Date()",
        "Date": "new Date()",
        "Number": "1",
    }
    reference = (TESTS.parent / "docs/reference/script_reference.md").read_text()
    step = "function lacks(name) { return typeof value[name] != 'function'; }"
    for name, value in values.items():
        table = reference.split(f"## Members: {name}\n")[1].split("##")[0]
        members = re.findall(r"(?m)^\| `(\w+)\(", table)
        assert members, name
        step += f"var value = {value}; $c('{name}', {members}.filter(lacks).join());"
    box.serve(box.channel("members", step=step))
    box.send_all("members", ["text"])
    missing = box.engine.messages("members")[0]["connectorMessages"][0]["maps"]["channel"]
    expect(missing, dict.fromkeys(values, ""))


def snippets_do_the_same_on_oie(box):
    site = Site(box)
    oie = OieAdmin(os.environ["OIE_URL"], "admin", os.environ["OIE_PASSWORD"])
    driver, url = "org.apache.derby.jdbc.EmbeddedDriver", f"jdbc:derby:memory:{box.folder.name}"
    entries = add_configuration(ET.Element("map"), driver, url + ";create=true")
    oie.call("PUT", "/server/configurationMap", ET.tostring(entries))
    settings = fill(ET.Element("serverSettings"), site.mail_settings())
    fill(settings, {"smtpSecure": "none", "smtpAuth": "false", "smtpFrom": "a@example.org"})
    oie.call("PUT", "/server/settings", ET.tostring(settings))
    creation = "".join(f"db.executeUpdate({json.dumps(sql)});" for sql in TABLES)
    connect = SCRIPTS["Query a database"].split("try")[0]
    tables = box.channel("tables", settings={"deployScript": f"{connect}{creation}db.close();"})
    for file in tables, site.archive, *site.files:
        box.callback(oie.remove, file.stem)
        oie.save(file.read_bytes())
        oie.deploy(file.stem)

    def send(name, message):
        oie.send(name, message, [1, 2])
        stored = oie.tree(f"/channels/{name}/messages?includeContent=true&offset=0&limit=1")
        rows = stored.findall("message/connectorMessages/entry/connectorMessage")
        entries = [each for row in rows for each in row.iterfind("channelMapContent//entry")]
        variables = {key.text: value.text or "" for key, value in entries}
        answer = "responseMapContent//entry[string='Postprocessor']/response/message"
        variables["answer"] = rows[0].findtext(answer)
        errors = [row.findtext("processingErrorContent/content", "")[:600] for row in rows]
        return [row.findtext("status") for row in rows] + errors, variables

    site.check(send)


if os.environ.get("OIE_URL"):
    check(snippets_do_the_same_on_oie)

if __name__ == "__main__":
    sys.exit(main(__doc__))
