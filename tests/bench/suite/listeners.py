# SPDX-License-Identifier: GPL-3.0-or-later
"""Workloads in which messages arrive at a listener. Each is timed until the last is delivered."""

import json
import os
import re
import subprocess
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

import channels
import inputs
from driver import reserve_port
from harness import expect, program
from inputs import fields
from peers import Receiver, post, send_mllp
from scene import Scene, row

UPPER_CASE = """var family = msg['PID']['PID.5']['PID.5.1'];
msg['PID']['PID.5']['PID.5.1'] = family.toString().toUpperCase();"""


def with_family(message, change):
    family = fields(message, "PID")[0][5].split("^")[0].encode()
    return message.replace(b"||%s^" % family, b"||%s^" % change(family), 1)


def expect_relayed(delivered, sent):
    """Checks the edits of the relay, which include the time in the first segment."""

    def body(message):
        return [line for line in message.split(b"\r")[1:] if line]

    wanted = [body(with_family(message, bytes.lower))[:-1] for message in sent]
    expect(sorted(map(body, delivered)), sorted(wanted))


class Listening(Scene):
    table = "channels"

    def listen(self, data_type, listener, sender, step, protocol="mllp"):
        self.port, self.receiver = reserve_port(), Receiver(self, protocol)
        source, destination = listener(self.port), sender(self.receiver)
        self.deploy(channels.write_channel(self, "bench", data_type, source, destination, step))

    def use_site(self, kind, copies=1):
        self.ports, self.receiver = [reserve_port() for _ in range(copies)], Receiver(self)
        self.deploy(
            *(
                file
                for number, port in enumerate(self.ports)
                for file in channels.site_channels(self, kind, port, self.receiver, number)
            )
        )

    def pass_by_mllp(self, messages, connections=1, deliveries=1):
        """Returns what the receiver has got."""
        with self.timed():
            replies = send_mllp(self.ports * connections, messages)
            delivered = self.receiver.take(deliveries * len(messages))
        assert all(b"\rMSA|AA|" in reply for reply in replies), replies[0]
        return delivered

    def pass_by_http(self, messages, *request):
        with self.timed():
            post(self.port, messages, *request)
            return self.receiver.take(len(messages))


class Relay(Listening):
    usual, unit = 200, "{} admissions"

    def set_up(self):
        self.use_site("relay")

    @row("relay", "MLLP, an edit and a queue", in_oie=True)
    def relay(self):
        messages = [inputs.admission(self.chance) for _ in range(self.size)]
        expect_relayed(self.pass_by_mllp(messages), messages)


class Hub(Listening):
    usual, unit = 40, "{} admissions"

    def set_up(self):
        self.use_site("hub")

    @row("hub", "Routing to three relays", in_oie=True)
    def hub(self):
        messages = [inputs.admission(self.chance) for _ in range(self.size)]
        expect_relayed(self.pass_by_mllp(messages, deliveries=3), 3 * messages)


class Many(Listening):
    usual, unit = 4, "{} channels × 25 admissions"

    def set_up(self):
        self.use_site("relay", self.size)

    @row("many", "Relays at the same time", in_oie=True)
    def many(self):
        messages = [inputs.admission(self.chance) for _ in range(25 * self.size)]
        expect_relayed(self.pass_by_mllp(messages), messages)


class Mapping(Listening):
    usual, unit = 30, "100 messages × {} results"

    def expect_bundles(self):
        messages = [inputs.lab_results(self.chance, self.size) for _ in range(100)]
        bundles = map(json.loads, self.pass_by_mllp(messages, connections=4))
        expect(
            sorted(map(self.values_in, bundles)),
            sorted([float(obx[5]) for obx in fields(message, "OBX")] for message in messages),
        )

    @staticmethod
    def values_in(bundle):
        resources = (entry["resource"] for entry in bundle["entry"])
        return [
            float(each.get("valueString") or each["valueQuantity"]["value"])
            for each in resources
            if each["resourceType"] == "Observation"
        ]


class Fhir(Mapping):
    def set_up(self):
        self.use_site("fhir")

    @row("fhir", "HL7 to FHIR by a script", in_oie=True)
    def fhir(self):
        self.expect_bundles()


class Table(Mapping):
    def set_up(self):
        self.use_site("table")

    @row("table", "HL7 to FHIR by a mapping table")
    def mapping_table(self):
        self.expect_bundles()


class Document(Listening):
    usual, unit = 100, "20 documents × {} KB"

    def set_up(self):
        self.use_site("document")

    @row("document", "Decoding and hashing Base64", in_oie=True)
    def document(self):
        messages = [inputs.document(self.chance, 1000 * self.size) for _ in range(20)]
        expect(self.pass_by_mllp(messages), messages)


class Http(Listening):
    usual, unit = 10, "200 messages × {} results"

    def set_up(self):
        self.listen("HL7V2", channels.http_listener, channels.http_sender, UPPER_CASE, "http")

    @row("http", "HTTP to HTTP", in_oie=True)
    def http(self):
        messages = [inputs.lab_results(self.chance, self.size) for _ in range(200)]
        expect(self.pass_by_http(messages), [with_family(each, bytes.upper) for each in messages])


class Soap(Listening):
    usual, unit = 10, "100 orders × {} items"
    ENVELOPE = (
        '<e:Envelope xmlns:e="http://schemas.xmlsoap.org/soap/envelope/"><e:Body>'
        '<w:acceptMessage xmlns:w="http://ws.connectors.connect.mirth.com/"><arg0>{}</arg0>'
        "</w:acceptMessage></e:Body></e:Envelope>"
    )

    def set_up(self):
        def listener(port):
            settings = {"host": "127.0.0.1", "port": port}
            return "Web Service Listener", "WebServiceReceiver", settings

        def sender(receiver):
            return channels.http_sender(receiver, "${total}")

        step = """var total = 0;
for each (var item in msg.items.item) total += parseInt(item.quantity.toString(), 10);
channelMap.put('total', String(total));"""
        self.listen("XML", listener, sender, step, "http")

    @row("soap", "SOAP, and a loop over XML", in_oie=True)
    def soap(self):
        orders = [inputs.order(self.chance, self.size) for _ in range(100)]
        envelopes = [self.ENVELOPE.format(escape(each.decode())).encode() for each in orders]
        expect(
            [int(total) for total in self.pass_by_http(envelopes, b"/services/Mirth", b"text/xml")],
            [sum(int(q.text) for q in ET.fromstring(each).iter("quantity")) for each in orders],
        )


class Xslt(Listening):
    usual, unit = 30, "100 orders × {} items"
    STYLESHEET = (
        '<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">'
        '<xsl:template match="/order"><list><xsl:apply-templates select="items/item">'
        '<xsl:sort select="quantity" data-type="number"/></xsl:apply-templates></list>'
        '</xsl:template><xsl:template match="item"><line code="{@code}" ward="{ward}">'
        '<xsl:value-of select="normalize-space(name)"/></line></xsl:template></xsl:stylesheet>'
    )

    def set_up(self):
        step = ET.Element("com.mirth.connect.plugins.xsltstep.XsltStep", version="4.5.2")
        for name, text in {
            "sequenceNumber": "0",
            "enabled": "true",
            "sourceXml": "connectorMessage.getRawData()",
            "resultVariable": "list",
            "template": f"'{self.STYLESHEET}'",
            "useCustomFactory": "false",
        }.items():
            ET.SubElement(step, name).text = text

        def sender(receiver):
            return channels.http_sender(receiver, "${list}")

        self.listen("XML", channels.http_listener, sender, step, "http")

    @row("xslt", "An XSLT step that sorts", in_oie=True)
    def xslt(self):
        orders = [inputs.order(self.chance, self.size) for _ in range(100)]
        for result, order in zip(self.pass_by_http(orders), orders, strict=True):
            items = sorted(ET.fromstring(order)[0], key=lambda item: int(item.findtext("quantity")))
            expect(
                [(line.get("code"), line.text) for line in ET.fromstring(result)],
                [(item.get("code"), item.findtext("name")) for item in items],
            )


class X12(Listening):
    usual, unit = 10, "100 messages × {} claims"

    def set_up(self):
        step = """for each (var person in msg['NM1'])
    person['NM1.03']['NM1.03.1'] = person['NM1.03']['NM1.03.1'].toString().toUpperCase();"""
        self.listen("EDI/X12", channels.http_listener, channels.http_sender, step, "http")

    @row("x12", "An edit of each X12 claim", in_oie=True)
    def x12(self):
        def edited(segment):
            parts = segment.split(b"*")
            if parts[0] == b"NM1":
                parts[3] = parts[3].upper()
            return b"*".join(parts)

        messages = [inputs.claims(self.chance, self.size) for _ in range(100)]
        wanted = [b"~".join(map(edited, message.split(b"~"))) for message in messages]
        expect(self.pass_by_http(messages), wanted)


class Dicom(Listening):
    usual, unit = 200, "10 images × {} KB"
    NO_DELAY = {"soCloseDelay": 0, "tcpDelay": False}

    def set_up(self):
        self.port, archive_port, self.archive = reserve_port(), reserve_port(), self.folder / "out"
        self.archive.mkdir()
        self.environment = os.environ | {"TCP_NODELAY": "1"}
        archive = ["storescp", "--output-directory", self.archive, archive_port]
        self.peer(archive, archive_port, env=self.environment)
        listener = {"host": "127.0.0.1", "port": self.port} | self.NO_DELAY
        source = "DICOM Listener", "DICOMReceiver", listener
        destination = "DICOM Sender", "DICOMDispatcher", {"port": archive_port} | self.NO_DELAY
        step = "var id = msg['tag00100020'][0]; id.setChildren('X' + id.toString().substring(1));"
        self.deploy(channels.write_channel(self, "bench", "DICOM", source, destination, step))

    @row("dicom", "DICOM to DICOM, with an edit", in_oie=True)
    def dicom(self):
        pixels = [self.chance.randbytes(1000 * self.size) for _ in range(10)]
        files = [self.folder / f"{number}.dcm" for number in range(len(pixels))]
        for file, each in zip(files, pixels):
            file.write_bytes(inputs.image(self.chance, each))
        command = [program("storescu"), "--required", "-xi", "127.0.0.1", str(self.port), *files]
        with self.timed():
            subprocess.run(command, check=True, env=self.environment)
        images = [file.read_bytes() for file in self.archive.iterdir()]
        for file in self.archive.iterdir():
            file.unlink()
        assert sorted(image[-len(pixels[0]) :] for image in images) == sorted(pixels), "pixels"
        edited_id = re.compile(rb"\x10\0\x20\0....X\d{9}", re.S)  # In either transfer syntax.
        assert all(map(edited_id.search, images)), images[0][300:600]


SCENES = [Relay, Hub, Many, Fhir, Table, Document, Http, Soap, Xslt, X12, Dicom]
