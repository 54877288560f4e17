#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs every code block of docs/recipes.md, and checks what it does.

A function marked with @recipe has one parameter for each block below its heading. A block without
such a parameter fails the test.
"""

import base64
import copy
import csv
import datetime
import functools
import http.client
import inspect
import json
import os
import pathlib
import re
import socket
import sqlite3
import ssl
import subprocess
import sys
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from certificates import tls_plugin
from driver import Mllp, reserve_port
from harness import DESTINATION, FAST_POLLING, SOURCE, TESTS, check, expect, main, until
from oie_sandbox import library_xml, template_xml
from script_channels import element, fill, rule
from scripted_peers import Http, Peer, http_sender, reply

PAGE = (TESTS.parent / "docs/recipes.md").read_text()
BLOCK = re.compile(r"(?ms)^```\w*\n(.*?)\n```$")
BLOCKS = {part.split("\n")[0]: BLOCK.findall(part) for part in re.split(r"(?m)^#+ ", PAGE)}
CHECKED = {}

PDF = b"%PDF-1.4\n" + bytes(range(256))
DOCUMENT = "^AP^PDF^Base64^" + base64.b64encode(PDF).decode()
MSH = "MSH|^~\\&|LAB|EAST|EHR||20240305143000||ADT^A01|7|P|2.5\r"
IDS = "1001^^^A^PI~2002^^^A^MR"
PID = f"PID|1||{IDS}||Doe^Ann~Poe^Ann||198012310830|F|||||||||||999-00-1111\r"
OBX = [
    "OBX|1|NM|GLU||5.4||||||P\r",
    f"OBX|2|ED|DOC||{DOCUMENT}||||||P\r",
    "OBX|3|ED|DOC||^AP^PDF^Base64^AAAA||||||P\r",
]
MESSAGE = MSH + PID + "".join(OBX) + "NTE|1||One\rNTE|2||Two\r"
RESULT = MESSAGE.replace("ADT^A01", "ORU^R01")
OTHER_PATIENT = MESSAGE.replace(IDS, "3003")
SHORT = MSH + "PID|1\r"
NO_IDS = [MESSAGE.replace(IDS, ids) for ids in ("", '""', " ", "^^^H^MR~^^^S^SS", "&")]
UNCLEAR_PATIENT = [MSH, SHORT, MESSAGE + PID, *NO_IDS, MESSAGE.replace("1001", "1' OR ''='")]


def recipe(heading):
    """Registers a check of the recipe whose heading starts with these words."""

    def register(function):
        (title,) = [title for title in BLOCKS if title.startswith(heading)]
        CHECKED[title] = len(inspect.signature(function).parameters) - 1
        return check(functools.wraps(function)(lambda box: function(box, *BLOCKS[title])))

    return register


class Channel:
    """A channel that posts `content` to its own HTTP server, unless it has another destination."""

    def __init__(self, box, step="1;", name="ADT", content="${message.encodedData}", **connectors):
        self.box, self.name, self.peer = box, name, Peer(box, Http, reply(200))
        connectors.setdefault("destination", http_sender(self.peer, content=content))
        self.file = box.channel(name, step=step, **connectors)
        self.xml = ET.parse(self.file)
        self.convert("HL7V2", "HL7V2")

    def convert(self, inbound, outbound, connector=SOURCE, **settings):
        """Sets a connector's data types, with their default properties."""
        transformer = self.xml.find(connector + "transformer")
        transformer[:] = [transformer.find("elements")]
        fill(transformer, {"inboundDataType": inbound, "outboundDataType": outbound} | settings)
        return self

    def deploy(self):
        self.xml.write(self.file)
        self.box.serve(self.file)
        return self

    def send(self, *messages):
        """Returns all that the server has received once these messages are processed."""
        self.box.send_all(self.name, messages)
        return self.received()

    def expect_refusal(self, *messages):
        """Checks that the script fails with a text of its own, and that nothing is sent."""
        before = self.received()
        expect(self.send(*messages), before)
        for message in self.box.engine.messages(self.name)[-len(messages) :]:
            row = message["connectorMessages"][-1]
            assert row["status"] == "ERROR" and "Expected " in str(row), row
            assert "TypeError" not in str(row), row

    def received(self):
        return [body.decode() for body in self.peer.received]


def expect_changes(box, step, changes, others=None):
    """Checks that a step replaces these texts, and changes nothing else. Returns the channel.

    It gets MESSAGE and `others`: by default, messages with no PID, a short one, and two.
    """
    expected = messages = [MESSAGE, *([MSH, SHORT, MESSAGE + PID] if others is None else others)]
    for old, new in changes.items():
        assert any(old in message for message in expected), old
        expected = [message.replace(old, new) for message in expected]
    channel = Channel(box, step).deploy()
    expect(channel.send(*messages), expected)
    return channel


def variants(old, *values):
    return [MESSAGE.replace(old, value) for value in values]


def shell(box, commands):
    """Runs commands in the sandbox's folder, and returns their output."""
    (box.folder / "admission.hl7").write_text(MESSAGE)
    done = subprocess.run(
        ["sh", "-ec", f'millrace() {{ "{box.binary}" "$@"; }}\n{commands}'],
        cwd=box.folder,
        env=os.environ | {"MILLRACE_DATA_DIR": str(box.data)},
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def listener(protocol, port, **settings):
    address = {"host": "127.0.0.1", "port": port}
    return f"{protocol.upper()} Listener", f"{protocol}Receiver", address | settings


def file_writer(box, **settings):
    defaults = {"host": box.folder / "out", "outputAppend": False}
    return "File Writer", "FileDispatcher", defaults | settings


def contents(folder):
    return sorted(file.read_bytes() for file in folder.iterdir())


def import_xml(box, xml):
    box.run("import", "--accept", "all", *box.files([xml]))


def set_configuration(box, **values):
    root = ET.Element("serverConfiguration", version="4.5.2")
    entries = ET.SubElement(root, "configurationMap")
    for key, value in values.items():
        entry = {"string": key, "com.mirth.connect.util.ConfigurationProperty": {"value": value}}
        fill(entries, {"entry": entry})
    import_xml(box, ET.tostring(root, "unicode"))


def create_database(box, statements):
    """Returns a connection and the JDBC URL."""
    connection = sqlite3.connect(box.folder / "site.db", timeout=60)
    box.callback(connection.close)
    connection.executescript(statements)
    return connection, f"jdbc:sqlite:{box.folder}/site.db"


@check
def every_block_has_a_check(box):
    expect(CHECKED, {title: len(blocks) for title, blocks in BLOCKS.items() if blocks})
    expect(sum(CHECKED.values()), len(BLOCK.findall(PAGE)))
    # BLOCK does not find the other ways to write a code block.
    expect(re.findall(r"(?m)^(?: {4}|\t|.*```|.*~~~).*", BLOCK.sub("", PAGE)), [])


@recipe("Read, change or clear")
def fields(box, step):
    changes = {"Doe": "DOE", "Poe": "POE", "999-00-1111": "", "EHR|": "EHR|MAIN"}
    expect_changes(box, step, changes)
    expect_changes(box, step, changes, variants("Doe", "", '""', "de Wit&de&Wit", "a\\Zb\\"))
    named = MSH.replace("EHR|", "EHR|^1.2^ISO")
    expect(Channel(box, step).deploy().send(named), [named])


@recipe("Loop over")
def loops(box, step):
    others = [MSH, SHORT, MESSAGE + "PID|2||3^^^A^MR~4^^^B^MR\r", *NO_IDS]
    others += variants("OBX|2", "OBX|9") + variants("PID|1|", "PID|1|5") + variants("2002", "2&2")
    changes = {"OBX|9": "OBX|2", f"||{IDS}": f"|2002|{IDS}", "PID|2|": "PID|2|3"}
    expect_changes(box, step, changes, others)


@recipe("Add or remove a segment")
def segments(box, add, remove):
    expect_changes(box, add, {pid: pid + "ZPI|MAIN\r" for pid in (PID, "PID|1\r")})
    expect_changes(box, remove, {MESSAGE: MSH + PID + OBX[0]})


@recipe("Convert a date")
def dates(box, step):
    start = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
    kept = "", '""', "1980", "198012", "1980+0100", "19800000", "19810229", "12/31/1980"
    messages = [MESSAGE, MSH, SHORT, MESSAGE + PID, *variants("198012310830", *kept)]
    for message, sent in zip(messages, Channel(box, step).deploy().send(*messages), strict=True):
        now = sent.split("|")[6]
        expect(sent, message.replace("198012310830", "1980-12-31").replace("20240305143000", now))
        stamp = datetime.datetime.strptime(now, "%Y%m%d%H%M%S%z")
        assert start <= stamp <= datetime.datetime.now(datetime.timezone.utc), stamp


@recipe("Translate codes")
def codes(box, step):
    others = [MSH, SHORT, MESSAGE + PID, *variants("|F|", "||", "|X|", '|""|', "|constructor|")]
    expect_changes(box, step, {"|F|": "|female|"}, others)


@recipe("Convert HL7 to JSON")
def from_hl7(box, step):
    channel = Channel(box, step).convert("HL7V2", "JSON").deploy()
    sent = channel.send(MESSAGE.replace("Doe", 'D"oe'), SHORT, MSH + 'PID|1||""||~Poe\r')
    empty = {"mrn": "", "name": ""}
    expect([json.loads(each) for each in sent], [{"mrn": "1001", "name": 'D"oe'}, empty, empty])
    channel.expect_refusal(MSH, MESSAGE + PID, *variants("Doe", "de Wit&de", "A\\T\\B"))


@recipe("Convert JSON or CSV")
def to_hl7(box, from_json, from_csv):
    names = [f"A{delimiter}B" for delimiter in "|^~\\&"]
    objects = [{"mrn": "1", "name": name} for name in [*names, "A\rB", None, {}, '""']]
    objects += [{}, [], {"mrn": "", "name": "Doe"}, {"mrn": 2**64 + 1, "name": "Doe"}]
    rows = ["mrn,name", "1,A\n2,B", "1", ",Doe", "1,Doe,Jr", *(f"1,{name}" for name in names)]
    for step, data_type, message, refused in [
        (from_json, "JSON", '{"mrn": "01", "name": "O\'Doe, Jr"}', map(json.dumps, objects)),
        (from_csv, "DELIMITED", '01,"O\'Doe, Jr"\n', rows),
    ]:
        channel = Channel(box, step).convert(data_type, "HL7V2", outboundTemplate=MSH + "PID|1||||")
        expect(channel.deploy().send(message), [MSH + "PID|1||01||O'Doe, Jr\r"])
        channel.expect_refusal(*refused)


@recipe("Extract or embed")
def documents(box, extract, embed):
    writer = file_writer(box, outputPattern="7.pdf", template="${pdf}", binary=True)
    channel = Channel(box, destination=writer).convert("HL7V2", "HL7V2", DESTINATION)
    channel.xml.find(DESTINATION + "filter/elements").append(rule(extract))
    channel.deploy().send(MESSAGE.replace(OBX[2], ""), MSH + PID)
    box.wait_for("ADT", sent=1, filtered=1)
    values = "", "^AP^PDF^Hex^2550", "^IM^JPEG^Base64^AAAA", f"{DOCUMENT}~{DOCUMENT}"
    channel.expect_refusal(MESSAGE, *(MSH + OBX[1].replace(DOCUMENT, value) for value in values))
    expect(contents(box.folder / "out"), [PDF])
    embed = embed.replace("/srv", f"{box.folder}/out")
    added = {MESSAGE: f"{MESSAGE}OBX|4|ED|REPORT||{DOCUMENT}\r"}
    added[SHORT] = f"{SHORT}OBX|1|ED|REPORT||{DOCUMENT}\r"
    channel = expect_changes(box, embed, added, [SHORT])
    channel.expect_refusal(MSH, MESSAGE + PID, *variants("|7|", "||", "|../out/7|"))


@recipe("Fix a wrong encoding")
def preprocessor(box, script):
    channel = Channel(box).convert("RAW", "RAW")
    channel.xml.find("preprocessingScript").text = script
    note = "NTE|1\x022\nü\t\x1b(B"
    expect(channel.deploy().send(f"\x0bMSH|\r\nPV1|\n{note}\x1c\r"), [f"MSH|\rPV1|\r{note}"])


@recipe("Share a function")
def code_template(box, function, step):
    import_xml(box, library_xml("Shared", template_xml("pad", escape(function))))
    others = [MSH, SHORT, MESSAGE + PID, *NO_IDS, *variants("2002", "", "A1", "1&2", "123456789")]
    expect_changes(box, step, {"~2002": "~00002002"}, others)


@recipe("Filter messages")
def filter_rule(box, script):
    channel = Channel(box)
    channel.xml.find(SOURCE + "filter/elements").append(rule(script))
    types = "ADT^A01", "ADT^A08", "ADT^A03", "ACK^A01", "ADT", ""
    messages = [MESSAGE.replace("ADT^A01", each) for each in types]
    expect(channel.deploy().send(*messages), messages[:2])


@recipe("Route a message")
def routing(box, step):
    channel = Channel(box, step)
    lab = copy.deepcopy(channel.xml.find(DESTINATION + "."))
    lab.find("metaDataId").text = "2"
    lab.find("name").text = lab.find("properties/content").text = "Lab"
    channel.xml.find("destinationConnectors").append(lab)
    expect(channel.deploy().send(MESSAGE, RESULT), [MESSAGE, RESULT, "Lab"])


@recipe("Pass a variable")
def variables(box, step):
    channel = Channel(box, step, content="${mrn}").deploy()
    expect(channel.send(MESSAGE), ["1001"])
    channel.expect_refusal(*UNCLEAR_PATIENT)


@recipe("Send a custom ACK")
def acknowledgments(box, step, postprocessor):
    port = reserve_port()
    channel = Channel(box, step, source=listener("Tcp", port, responseVariable="Postprocessor"))
    channel.xml.find("postprocessingScript").text = postprocessor
    (only_a01,) = BLOCKS["Filter messages by type or field"]
    channel.xml.find(SOURCE + "filter/elements").append(rule(only_a01))
    channel.deploy()
    sender = Mllp(port)
    box.callback(sender.close)
    expect(sender.send(MESSAGE.encode()).split(b"\r")[1], b"MSA|AA|7|Received")
    for message in MSH, SHORT, MESSAGE + "PID|2\r", *NO_IDS:
        expect(sender.send(message.encode()).split(b"\r")[1], b"MSA|AE|7|The patient ID is missing")
    assert b"MSA|AR|7|" in sender.send(MESSAGE.replace("A01", "A03").encode())
    expect(channel.received(), [MESSAGE])
    channel.peer.answer = reply(500)
    assert b"MSA|AE|7|" in sender.send(MESSAGE.encode())


@recipe("Read the response")
def responses(box, step):
    channel = Channel(box)
    steps = channel.xml.find(DESTINATION + "responseTransformer/elements")
    steps.append(element("JavaScriptStep", script=step))
    channel.deploy()
    for body in b'{"id": "A7"}', b"{}", b"", b"null", b'{"id": 12345678901234567891}':
        channel.peer.answer = reply(200, body)
        channel.send(MESSAGE)
    rows = [message["connectorMessages"][1] for message in box.engine.messages("ADT")]
    expect([row["status"] for row in rows], ["SENT"] + ["ERROR"] * 4)
    expect(rows[0]["maps"]["channel"]["orderId"], "A7")
    assert all("The reply has no ID" in str(row) for row in rows[1:]), rows


@recipe("Split a batch")
def splitting(box, step):
    expect(Channel(box, step).deploy().send(MESSAGE), [])  # Results does not exist yet.
    results = Channel(box, name="Results").deploy()
    order = PID + "OBR|1|A7\r"
    channel = expect_changes(box, step, {}, [MSH + order + OBX[0]])
    channel.expect_refusal(MSH + OBX[0], MESSAGE + PID, MSH + order + "OBR|2\r" + OBX[0])
    parts = [MSH.replace("|7|", f"|7-{n}|") + PID + obx for n, obx in enumerate(OBX, 2)]
    parts.append(MSH.replace("|7|", "|7-3|") + order + OBX[0])
    expect(results.received(), parts)


@recipe("Receive or send HL7")
def mllp(box, commands):
    box.serve()
    assert "MSA|AA|7" in shell(box, commands.replace("6700", str(reserve_port())))
    expect(contents(box.folder / "received"), [MESSAGE.encode()])


@recipe("Receive results from an ASTM")
def astm(box, step):
    port = reserve_port()
    frames = {"pluginPointName": "Basic", "startOfMessageBytes": "", "endOfMessageBytes": ""}
    settings = {"receiveTimeout": 100, "charsetEncoding": "ISO-8859-1", "responseVariable": "reply"}
    source = listener("Tcp", port, **frames, **settings)
    channel = Channel(box, step, content="${records}", source=source).convert("RAW", "RAW").deploy()
    analyzer = socket.create_connection(("127.0.0.1", port), timeout=60)
    box.callback(analyzer.close)
    enq, ack, nak = b"\x05", b"\x06", b"\x15"

    def frame(number, text, end=b"\x03"):
        body = b"%d" % (number % 8) + text + end
        return b"\x02" + body + b"%02X\r\n" % (sum(body) % 256)

    def exchange(data, answer):
        analyzer.sendall(data)
        expect(analyzer.recv(16), answer)

    records = [b"H|\\^&\r", *(b"R|%d|^^^GLU|5.4\r" % n for n in range(8)), b"L|1|N\r"]
    exchange(enq, ack)
    for number, record in enumerate(records, 1):
        exchange(frame(number, record).replace(b"|", b"!"), nak)
        exchange(frame(number + 2, record), nak)
        exchange(frame(number, record), ack)
        exchange(frame(number, record), ack)
    whole = b"".join(records)
    exchange(b"\x04" + enq, ack)
    exchange(frame(1, whole[:20], b"\x17"), ack)
    exchange(frame(2, whole[20:]), ack)
    exchange(frame(3, records[0]), ack)
    exchange(frame(4, "P|1||||Müller\r".encode()), nak)
    exchange(enq, ack)
    expect(channel.received(), [whole.decode()] * 2)
    assert "Expected an L record" in str(box.engine.messages("ADT")[-1])


@recipe("Call a REST API")
def rest_client(box, step):
    channel = Channel(box, step, content="${body}").deploy()
    expect([json.loads(sent) for sent in channel.send(MESSAGE)], [{"mrn": "1001"}])
    channel.expect_refusal(*UNCLEAR_PATIENT)


@recipe("Receive HTTP requests")
def rest_server(box, step):
    port = reserve_port()
    source = listener("Http", port, responseVariable="reply", responseStatusCode="${status}")
    channel = Channel(box, step, source=source).convert("RAW", "RAW").deploy()
    client = http.client.HTTPConnection("127.0.0.1", port)
    box.callback(client.close)
    for path, expected in [
        ("/?mrn=1001", (200, {"mrn": "1001"})),
        *((path, (400, {"error": "One mrn is required"})) for path in ("/", "/?mrn=")),
        ("/?mrn=1&mrn=2", (400, {"error": "One mrn is required"})),
    ]:
        client.request("GET", path)
        response = client.getresponse()
        expect((response.status, json.load(response)), expected)
    expect(len(channel.received()), 1)


@recipe("Read or write files")
def file_names(box, name):
    writer = file_writer(box, outputPattern=name, template="${message.encodedData}")
    Channel(box, destination=writer).deploy().send(MESSAGE, RESULT)
    expect(contents(box.folder / "out"), [MESSAGE.encode(), RESULT.encode()])
    for file in (box.folder / "out").iterdir():
        assert re.fullmatch(r"\d{8}_[-0-9a-f]{36}\.hl7", file.name), file


@recipe("Query a database")
def database_query(box, step):
    _, url = create_database(
        box,
        "CREATE TABLE patients (mrn TEXT, account TEXT);"
        "INSERT INTO patients VALUES ('1', 'A1'), ('1001', 'A7'), ('', 'A0'), ('2', NULL),"
        "('3', 'A|B'), ('4', 'A4'), ('4', 'B4')",
    )
    set_configuration(box, dbDriver="org.sqlite.JDBC", dbUrl=url, dbUser="u", dbPassword="p")
    channel = expect_changes(box, step, {PID: PID.replace("|999", "A7|999")}, [OTHER_PATIENT])
    channel.expect_refusal(*UNCLEAR_PATIENT, *variants("1001", "2", "3", "4"))


@recipe("Insert into a database")
def database_connectors(box, insert, select, update):
    database, url = create_database(
        box, "CREATE TABLE orders (id INTEGER PRIMARY KEY, mrn TEXT, done INTEGER)"
    )
    login = {"driver": "org.sqlite.JDBC", "url": url}
    writer = "Database Writer", "DatabaseDispatcher", login | {"query": insert}
    mrn = "1', 1); --<&"
    Channel(box, f'$c("mrn", "{mrn}");', destination=writer).deploy().send(MESSAGE)
    database.executescript("INSERT INTO orders VALUES (2, '2002', 2)")

    settings = login | FAST_POLLING | {"select": select, "update": update, "updateMode": 3}
    reader = Channel(box, name="Orders", source=("Database Reader", "DatabaseReceiver", settings))
    reader.convert("XML", "XML").deploy()
    until(lambda: list(database.execute("SELECT done FROM orders")) == [(1,), (2,)], "the update")
    expect([ET.fromstring(row).findtext("mrn") for row in reader.received()], [mrn])


@recipe("Enable TLS")
def tls(box, commands):
    shell(box, commands)
    port = reserve_port()
    plugins = ET.fromstring(f"<pluginProperties>{tls_plugin('development')}</pluginProperties>")
    Channel(box, source=listener("Tcp", port, pluginProperties=plugins)).deploy()
    context = ssl.create_default_context(cafile=box.folder / "development.pem")
    with socket.create_connection(("127.0.0.1", port)) as connection:
        context.wrap_socket(connection, server_hostname="localhost").close()


@recipe("Connect a client program")
def broker_client(box, program):
    port = str(reserve_port())
    box.serve(options=["--broker-port", port])
    box.run("broker", "set-user", "lab", *box.files(["PASSWORD"]))
    command = [sys.executable, "-c", program.replace("5672", port)]
    expect(subprocess.check_output(command, text=True), "An order\n")
    expect(box.json("broker", "browse", "queue://orders")[0]["messages"], [])


@recipe("Use different hosts")
def configuration_map(box, step):
    Channel(box, step).deploy().expect_refusal(MESSAGE)
    set_configuration(box, facility="WEST")
    expect_changes(box, step, {"EAST": "WEST"})


@recipe("Import or export a channel")
def channel_files(box, commands):
    box.run("import", box.channel("ADT", step="'the step';"))
    shell(box, commands)
    (name,) = {channel["name"] for channel in box.json("channels")} - {"ADT"}
    assert "the step" in box.output("export", "--channel", name)


@recipe("Send a test message")
def test_message(box, commands):
    channel = Channel(box, "msg['PID']['PID.5'][0]['PID.5.1'] = 'Roe';").deploy()
    assert "Roe^Ann" in shell(box, commands).splitlines()[0]
    expect(channel.received(), [MESSAGE.replace("Doe", "Roe")])


@recipe("Deploy, start, stop")
def stop_and_start(box, commands):
    channel = Channel(box).deploy()
    assert "STOPPED" in shell(box, commands)
    expect(channel.send(MESSAGE), [MESSAGE])


@recipe("Roll back")
def revisions(box, commands):
    first = Channel(box).deploy()
    Channel(box, "throw 'a mistake';").deploy()
    assert "a mistake" in shell(box, commands)
    expect(first.send(MESSAGE), [MESSAGE])


@recipe("Find the log file")
def log(box, step):
    expect_changes(box, step, {})
    until(lambda: "Processing message 1" in (box.data / "millrace.log").read_text(), "the entry")


@recipe("Find a patient")
def search(box, command):
    Channel(box).deploy().send(OTHER_PATIENT.replace("One", "1001"), MESSAGE)
    expect(json.loads(shell(box, command))["messageId"], 2)


@recipe("Resend or reprocess")
def reprocessing(box, repair, resend):
    Channel(box, "if (/3003/.test(msg)) throw 'a mistake';").deploy().send(MESSAGE, OTHER_PATIENT)
    corrected = Channel(box).deploy()
    shell(box, repair)
    expect(corrected.received(), [OTHER_PATIENT])
    shell(box, resend)
    expect(corrected.received(), [OTHER_PATIENT, MESSAGE])


@recipe("Clear a stuck queue")
def stuck_queue(box, commands):
    peer = Peer(box, Http, reply(422))
    sender = http_sender(peer, queueEnabled=True, retryIntervalMillis=3600000)
    Channel(box, destination=sender).deploy().send(MESSAGE, RESULT)
    until(lambda: "422 X" in box.output("queues"), "the refusal")
    peer.answer = reply(200)
    assert "422 X" in shell(box, commands)
    box.wait_for("ADT", sent=1, queued=0)
    expect(peer.received, [MESSAGE.encode(), RESULT.encode()])


@recipe("Delete old messages")
def pruning(box, commands):
    channel = Channel(box, "if (/3003/.test(msg)) throw 'a mistake';")
    metadata = {"enabled": "true", "pruningSettings": {"pruneMetaDataDays": "0"}}
    fill(channel.xml.getroot(), {"exportData": {"metadata": metadata}})
    channel.deploy().send(MESSAGE, OTHER_PATIENT)
    shell(box, commands)
    expect([message["messageId"] for message in box.engine.messages("ADT")], [2])
    (settings,) = box.json("pruner-settings")
    assert settings["enabled"] and "0 0 3 * * ?" in str(settings), settings


@recipe("Export messages")
def message_export(box, commands):
    Channel(box).deploy().send(MESSAGE, RESULT)
    shell(box, commands)
    expect(contents(box.folder / "exported"), [MESSAGE.encode(), RESULT.encode()])
    rows = csv.DictReader((box.folder / "messages.csv").read_text().splitlines())
    expect([row["PID-5.1"] for row in rows], ["Doe ~ Poe"] * 2)


@recipe("Back up and restore")
def backup(box, commands):
    Channel(box).deploy().send(MESSAGE)
    shell(box, commands)
    assert "Doe^Ann" in shell(box, "millrace messages --data-dir restored --channel ADT")


if __name__ == "__main__":
    sys.exit(main(__doc__))
