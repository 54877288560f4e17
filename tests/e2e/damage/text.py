#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends text in right and wrong encodings, and judges the bytes that the receivers get.

With --corpus DIR, the matrix uses the HL7 files of that folder instead of generated messages.
"""

import collections
import dataclasses
import http.client
import itertools
import json
import os
import pathlib
import random
import socket
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import Mllp, reserve_port, until  # noqa: E402
from harness import (  # noqa: E402
    DESTINATION,
    QUEUED,
    SOURCE,
    check,
    expect,
    option_parser,
    plugins,
    run_checks,
)

DECLARED = "As declared"
TYPES = {"HL7V2": "hl7v2.HL7v2", "JSON": "json.JSON", "XML": "xml.XML", "RAW": "raw.Raw"}
TRIMS = {"preprocessingScript": "return message.trim();"}
READ_NAME = "msg['PID']['PID.5']['PID.5.1'].toString()"
ROUTES = {
    "relay": {},
    "step": {"step": f"createSegment('ZNM', msg)['ZNM.1']['ZNM.1.1'] = {READ_NAME};"},
    "json": {"step": "msg = JSON.parse(XmlUtil.toJson(msg.toString()));", "outbound": "JSON"},
}
OTHER_FIELD = "msg['MSH']['MSH.5']['MSH.5.1'] = 'B';"
NAMES = {
    "UTF-8": ["Müller", "Łukasz", "Дмитрий", "山田"],
    "ISO-8859-1": ["Müller", "Muñoz", "Åström", "François"],
    "windows-1252": ["O’Brien", "Šimek", "Lœb"],
    "UTF-16": ["Müller", "Łukasz", "山田"],
}
IN_MSH = {"UTF-8": "UNICODE UTF-8", "ISO-8859-1": "8859/1", "UTF-16": "UNICODE UTF-16"}
WRONG = {"UTF-8": "ISO-8859-1", "UTF-16": "ISO-8859-1"}


def hl7(name="Müller", declared="", note="5 mg"):
    return f"MSH|^~\\&|A||B||||ADT^A01|1|P|2.5||||||{declared}\rPID|1||7||{name}\rNTE|1||{note}\r"


def set_encoding(properties, encoding):
    element = properties.find("charsetEncoding")
    if element is None:
        properties[:] = [each for each in properties if each.tag != "pluginProperties"]
        name = "AS_DECLARED" if encoding == DECLARED else encoding
        properties.extend(plugins(RequestEncoding={"name": name}).values())
    elif encoding == DECLARED:
        element.text, element.attrib = "DEFAULT_ENCODING", {"asDeclared": "true"}
    else:
        element.text, element.attrib = encoding, {}


@dataclasses.dataclass
class Channel:
    """A channel that writes each message to a file. An encoding of None is OIE's default."""

    transport: str = "tcp"
    reads: str = None
    writes: str = None
    step: str = None
    inbound: str = "HL7V2"
    outbound: str = None
    template: str = "${message.encodedData}"
    pattern: str = "${message.messageId}"
    source: dict = dataclasses.field(default_factory=dict)
    writer: dict = dataclasses.field(default_factory=dict)
    settings: dict = dataclasses.field(default_factory=dict)
    port: int = dataclasses.field(default_factory=reserve_port)
    name: str = None
    attachments: str = None  # The pattern of a Regex attachment handler.

    def file(self, box):
        address = {"host": "127.0.0.1", "port": self.port}
        folder = {"host": box.folder / self.name / "in", "sortBy": "name", "checkFileAge": False}
        folder |= {"afterProcessingAction": "DELETE", "pollingFrequency": 200}
        kind, properties, settings = {
            "tcp": ("TCP Listener", "TcpReceiver", address | {"responseVariable": "None"}),
            "http": ("HTTP Listener", "HttpReceiver", address),
            "file": ("File Reader", "FileReceiver", folder),
        }[self.transport]
        writer = {"host": box.folder / self.name / "out", "outputPattern": self.pattern}
        file = box.channel(
            self.name,
            (kind, properties, settings | self.source),
            ("File Writer", "FileDispatcher", writer | {"template": self.template} | self.writer),
            self.step or "1;",
            self.settings,
        )
        channel = ET.parse(file)
        outbound = self.outbound or self.inbound
        for path, encoding, types in (
            (SOURCE, self.reads, (self.inbound, outbound)),
            (DESTINATION, self.writes, (outbound, outbound)),
        ):
            if encoding:
                set_encoding(channel.find(path + "properties"), encoding)
            transformer = channel.find(path + "transformer")
            if path == DESTINATION or not self.step:
                transformer.find("elements").clear()
            for side, name in zip(("inbound", "outbound"), types):
                kind = f"com.mirth.connect.plugins.datatypes.{TYPES[name]}DataTypeProperties"
                transformer.find(side + "DataType").text = name
                transformer.remove(transformer.find(side + "Properties"))
                ET.SubElement(transformer, side + "Properties", {"class": kind})
        if self.attachments:
            handler = channel.find("properties/attachmentProperties")
            handler.find("type").text = "Regex"
            entry = ET.SubElement(handler.find("properties"), "entry")
            for text in "regex.pattern0", self.attachments:
                ET.SubElement(entry, "string").text = text
        channel.write(file)
        return file

    def send(self, box, payloads, names=None):
        """Sends pairs of bytes and a Content-Type, in order."""
        if self.transport == "tcp":
            with socket.create_connection(("127.0.0.1", self.port)) as connection:
                for content, _ in payloads:
                    connection.sendall(b"\v" + content + b"\x1c\r")
        elif self.transport == "http":
            connection = http.client.HTTPConnection("127.0.0.1", self.port)
            for content, kind in payloads:
                connection.request("POST", "/", content, {"Content-Type": kind})
                connection.getresponse().read()
            connection.close()
        else:
            staged = box.folder / self.name / "staged"
            staged.mkdir(parents=True)
            for number, (content, _) in enumerate(payloads):
                (staged / (names[number] if names else f"{number:06}")).write_bytes(content)
            staged.rename(box.folder / self.name / "in")

    def wait(self, box, count, errors=None):
        def has_ended():
            counts = box.engine.statistics(self.name)
            return counts["sent"] + counts["error"] >= count or counts["error"] == errors

        until(has_ended, f"{count} messages in {self.name}", seconds=60 + count)

    def received(self, box, name):
        file = box.folder / self.name / "out" / str(name)
        return file.read_bytes() if file.exists() else None

    def errors(self, box):
        return [
            " ".join(
                str(value)
                for row in message["connectorMessages"]
                for key, value in row.items()
                if key in ("errors", "warningCodes")
            )
            for message in box.engine.messages(self.name)
        ]


def serve(box, channels):
    for number, channel in enumerate(channels):
        channel.name = channel.name or f"c{number}"
    box.serve(*(channel.file(box) for channel in channels))


@dataclasses.dataclass
class Case:
    """One payload, and the bytes that must arrive or else the words of the error."""

    channel: Channel
    content: bytes
    expected: object
    kind: str = "text/plain"
    file_name: str = "a"


def run_cases(box, cases):
    serve(box, [case.channel for case in cases.values()])
    for case in cases.values():
        case.channel.send(box, [(case.content, case.kind)], [case.file_name])
    wrong = {}
    for name, case in cases.items():
        count = len(case.expected) if isinstance(case.expected, list) else 1
        case.channel.wait(box, count, errors=1)
        files = sorted((box.folder / case.channel.name / "out").glob("*"))
        got = [file.read_bytes() for file in files]
        if isinstance(case.expected, str):
            errors = case.channel.errors(box)
            if got or case.expected not in errors[0]:
                wrong[name] = got or errors
        elif got != (case.expected if count > 1 else [case.expected]):
            wrong[name] = got or case.channel.errors(box)
    print(f"{len(cases) - len(wrong)} of {len(cases)} cases are right")
    expect(wrong, {})


LATIN = hl7().encode("latin-1")
UTF8 = hl7().encode()
LATIN_XML = '<?xml version="1.0" encoding="ISO-8859-1"?><a>µg/dL</a>'
COPY_ID = "$c('v', msg['PID']['PID.3']['PID.3.1'].toString());"
COPY_NAME = f"$c('v', {READ_NAME});"


@check
def right_channels_send_the_same_bytes(box):
    replaced = hl7("M\ufffdller").encode()
    misdeclared = hl7(declared="8859/1").encode()
    latin = {"reads": "ISO-8859-1", "writes": "ISO-8859-1"}
    xml = {"inbound": "XML", "step": "$c('v', msg.toString());", "template": "${v}"}
    queues = {"source": {"respondAfterProcessing": False}, "writer": QUEUED}
    binary = bytes(range(0x20, 0x100)) + b"\xed\xb2\x80"
    run_cases(
        box,
        {
            "relay of ISO-8859-1": Case(Channel(), LATIN, LATIN),
            "relay of UTF-8": Case(Channel(**latin), UTF8, UTF8),
            "relay of any bytes": Case(Channel("file", inbound="RAW"), binary, binary),
            "relay of XML": Case(
                Channel("file", inbound="XML"), *[LATIN_XML.encode("latin-1")] * 2
            ),
            "queues": Case(Channel(**queues), LATIN, LATIN),
            "queues with UTF-8": Case(Channel(**queues, **latin), UTF8, UTF8),
            "other field": Case(Channel(step=COPY_ID, template="${v}"), LATIN, b"7"),
            "preprocessor": Case(
                Channel(step=COPY_ID, template="${v}", settings=TRIMS), LATIN, b"7"
            ),
            "raw data": Case(Channel(template="${message.rawData}"), LATIN, LATIN),
            "unread UTF-8": Case(Channel(step=OTHER_FIELD, **latin), UTF8, UTF8),
            "the sender's U+FFFD": Case(Channel(step=COPY_NAME), replaced, replaced),
            "wrong MSH-18": Case(Channel(step=COPY_NAME), misdeclared, misdeclared),
            "conversion": Case(Channel(reads="ISO-8859-1", step=COPY_NAME), LATIN, UTF8),
            "mappable": Case(Channel(writes="ISO-8859-1"), UTF8, LATIN),
            "legacy sender": Case(Channel("http", step=COPY_NAME), LATIN, UTF8),
            "wrong XML declaration": Case(
                Channel("http", **xml), LATIN_XML.encode(), "µg/dL".encode(), "text/xml"
            ),
        },
    )


@check
def no_receiver_gets_garbled_text(box):
    invalid = "bytes that are invalid in the source's encoding"
    unit = hl7("A", note="5 µg/dL").encode("latin-1")
    xml = {"inbound": "XML", "step": "$c('v', msg.toString());", "template": "${v}"}
    new = {"reads": DECLARED, "writes": DECLARED}
    batch = {"source": {"processBatch": True}, "step": COPY_NAME, "template": "${v}"}
    polish = hl7("Łukasz", "8859/2").encode("iso-8859-2")
    japanese = hl7("ポ").encode("shift_jis").replace(b"5 mg", b"\xff")
    run_cases(
        box,
        {
            "unread field": Case(Channel(step=OTHER_FIELD), unit, unit),
            "unread Shift_JIS": Case(
                Channel(reads="Shift_JIS", writes="Shift_JIS", step=OTHER_FIELD), japanese, japanese
            ),
            "in an attachment": Case(
                Channel(
                    inbound="RAW",
                    step="1;",
                    attachments="<(.*)>",
                    template='{"m":"${message.encodedData}"}',
                ),
                b"x <5 \xb5g>",
                invalid,
            ),
            "read field": Case(Channel(step=COPY_NAME), LATIN, "PID-5 with " + invalid),
            "read XML": Case(Channel("file", **xml), LATIN_XML.encode("latin-1"), invalid),
            "read JSON": Case(
                Channel("http", inbound="JSON", step="1;"), b'["\xb5g"]', invalid, "text/json"
            ),
            "preprocessor": Case(Channel(step=COPY_NAME, settings=TRIMS), LATIN, invalid),
            "relay with a preprocessor": Case(Channel(settings=TRIMS), LATIN + b" ", invalid),
            "variable of a preprocessor": Case(
                Channel(
                    template="${v}",
                    settings={
                        "preprocessingScript": "$c('v', message.split('PID')[1]); return message;"
                    },
                ),
                LATIN,
                invalid,
            ),
            "field as a value": Case(
                Channel(step="$c('v', msg['PID']['PID.5']['PID.5.1']);", template="${v}"),
                LATIN,
                invalid,
            ),
            "template method": Case(
                Channel(template="${message.rawData.toUpperCase()}"), LATIN, invalid
            ),
            "in JSON": Case(
                Channel(template='{"a":"${JsonUtil.escape($message.rawData)}"}'), LATIN, invalid
            ),
            "field of UTF-16": Case(
                Channel(step="$c('v', msg['PID']['PID.3'].toString());", template="id=${v}"),
                hl7().encode("utf-16-le"),
                invalid,
            ),
            "HL7 as XML": Case(Channel(outbound="XML"), LATIN, "invalid-bytes"),
            "other encoding": Case(Channel(writes="UTF-16"), LATIN, invalid),
            "undeclared UTF-8": Case(Channel("http", step=COPY_NAME), UTF8, "PID-5 in UTF-8"),
            "relayed UTF-8": Case(Channel("http"), UTF8, UTF8),
            "declared XML": Case(
                Channel("file", **xml, **new), LATIN_XML.encode("latin-1"), "µg/dL".encode()
            ),
            "unknown name": Case(
                Channel(step=COPY_NAME, **new), hl7(declared="X").encode(), "PID-5 in UTF-8"
            ),
            "unknown name for ASCII": Case(
                Channel(step=COPY_NAME, **new), *[hl7("A", "X").encode()] * 2
            ),
            "unmappable": Case(
                Channel(writes="ISO-8859-1"), hl7(note="≥3").encode(), "NTE-3 has characters"
            ),
            "unmappable as declared": Case(
                Channel(step="msg['NTE']['NTE.3']['NTE.3.1'] = '≥3';", **new),
                hl7(declared="8859/1").encode("latin-1"),
                "NTE-3 has characters",
            ),
            "unmappable in a script": Case(
                Channel(step="new java.lang.String('≥').getBytes('US-ASCII');"),
                UTF8,
                "replaced-characters",
            ),
            "batch": Case(
                Channel("file", **batch, **new),
                polish + UTF8,
                ["Łukasz".encode(), b"M\xc3\xbcller"],
            ),
            "batch in UTF-16": Case(
                Channel("file", **batch, **new),
                (hl7() * 2).encode("utf-16"),
                ["Müller".encode()] * 2,
            ),
            "batch in the wrong encoding": Case(
                Channel(reads="ISO-8859-1", **batch), UTF8, "PID-5 in UTF-8"
            ),
            "file name": Case(
                Channel("file", pattern="${originalFilename}"),
                UTF8,
                "file name",
                file_name=os.fsdecode(b"M\xfcller"),
            ),
        },
    )


@check
def a_reply_has_the_encoding_of_its_request(box):
    channel = Channel(
        reads=DECLARED, source={"responseVariable": "Auto-generate (Before processing)"}
    )
    serve(box, [channel])
    connection = Mllp(channel.port)
    box.callback(connection.close)
    message = hl7(declared="8859/1").replace("|A|", "|Zürich|").encode("latin-1")
    connection.socket.sendall(b"\v" + message + b"\x1c\r")
    assert b"Z\xfcrich" in connection.reply()


@check
def imported_files_need_their_encoding(box):
    table, properties = box.folder / "names.csv", box.folder / "map.properties"
    table.write_bytes("a,O’Brien\nb,Müller\n".encode("cp1252"))
    properties.write_bytes("name=Müller\n".encode("latin-1"))
    for command in ("lookup", "import", table), ("import", properties):
        assert b"--encoding" in box.run(*command, code=1).stderr
        box.run(*command, "--encoding", "windows-1252")
    expect(box.output("lookup", "get", "names", "a").strip(), "O’Brien")

    table.write_bytes("a,Łukasz\n".encode("utf-16"))
    box.run("lookup", "import", table, "--replace")
    expect(box.output("lookup", "get", "names", "a").strip(), "Łukasz")


@dataclasses.dataclass
class Variant:
    """A message with a name outside ASCII, in one encoding and with one kind of declaration."""

    encoding: str
    declaration: str
    name: str
    content: bytes
    kind: str

    @classmethod
    def of(cls, text, encoding, declaration, name):
        declared = {"right": encoding, "wrong": WRONG.get(encoding, "UTF-8"), "none": ""}[
            declaration
        ]
        segments = [line.split("|") for line in text.split("\r") if line]
        for segment, index, value in (
            (segments[0], 17, IN_MSH.get(declared, declared)),
            (next(each for each in segments if each[0] == "PID"), 5, name + "^Ann"),
        ):
            segment += [""] * (index + 1 - len(segment))
            segment[index] = value
        text = "".join("|".join(segment) + "\r" for segment in segments)
        has_no_mark = encoding == "UTF-16" and not declared
        kind = "text/plain" + (f"; charset={declared}" if declared else "")
        return cls(
            encoding, declaration, name, text.encode("utf-16-le" if has_no_mark else encoding), kind
        )

    def is_intact_in(self, received, channel):
        """Reads `received` as the receiver of that channel does."""
        if not channel.step and received.rstrip(b"\r") == self.content.rstrip(b"\r"):
            return True
        encoding = "UTF-8"
        if received.startswith(b"\xfe\xff"):
            encoding = "UTF-16"
        elif channel.writes == DECLARED and received.startswith(b"MSH"):
            field = (received.split(b"\r")[0].decode("latin-1").split("|") + [""] * 18)[17]
            encoding = {value: key for key, value in IN_MSH.items()}.get(field, field or encoding)
        text = received.decode(encoding, "replace")
        if channel.outbound == "JSON":
            text = json.dumps(json.loads(text), ensure_ascii=False)
        return text.count(self.name) >= (2 if "ZNM" in (channel.step or "") else 1)


def corpus(options, chance):
    if not options.corpus:
        return [hl7(note=f"{chance.randrange(999)} mg") for _ in range(2)]
    files = sorted(pathlib.Path(options.corpus).iterdir())
    return [file.read_bytes().decode("ascii") for file in files]


def verdict(variant, channel, received, error):
    if received is None:
        return "failed" if "Encoding" in error or "encoding" in error else "FAILED WITHOUT CAUSE"
    if variant.is_intact_in(received, channel):
        return "right"
    reads_latin = channel.transport == "http" and not channel.reads
    is_like_latin = variant.encoding == "windows-1252" and variant.declaration == "none"
    return "other single-byte encoding" if reads_latin and is_like_latin else "GARBLED"


@check
def each_message_arrives_right_or_fails_with_the_cause(box):
    chance = random.Random(box.options.seed)
    kinds = itertools.cycle(itertools.product(NAMES, ("right", "wrong", "none")))
    variants = [
        Variant.of(text, encoding, declaration, chance.choice(NAMES[encoding]))
        for text in corpus(box.options, chance)
        for encoding, declaration in itertools.islice(kinds, box.options.variants)
    ]
    channels = [
        Channel(transport, encoding, encoding, name=f"{transport}-{route}-{age}", **ROUTES[route])
        for transport in ("tcp", "http", "file")
        for route in ROUTES
        for age, encoding in (("new", DECLARED), ("imported", None))
    ]
    serve(box, channels)

    counts, faults = collections.Counter(), collections.Counter()
    failed = collections.defaultdict(list)
    for channel in channels:
        channel.send(box, [(each.content, each.kind) for each in variants])
        channel.wait(box, len(variants))
        for number, (variant, error) in enumerate(zip(variants, channel.errors(box)), 1):
            result = verdict(variant, channel, channel.received(box, number), error)
            if result == "failed" and variant.declaration == "right" and channel.reads:
                result = "FAILED THOUGH DECLARED"
            counts[result] += 1
            if result.isupper():
                faults[channel.name, variant.encoding, variant.declaration, result] += 1
            if result.lower().startswith("failed"):
                failed[variant.encoding].append((channel, number))

    for encoding, messages in failed.items():
        for channel in channels:
            channel.reads = "UTF-16LE" if encoding == "UTF-16" else encoding
            channel.writes = "UTF-8"
        serve(box, channels)
        for name, group in itertools.groupby(messages, lambda each: each[0].name):
            ids = [word for _, number in group for word in ("--id", number)]
            box.run(
                "reprocess",
                "--channel",
                name,
                *ids,
                "--process-again",
                "--overwrite",
                "--include=possibly-replaced",
                code=None,
                timeout=900,
            )
        for channel, number in messages:
            received = channel.received(box, number)
            is_repaired = received and variants[number - 1].is_intact_in(received, channel)
            counts["repaired" if is_repaired else "NOT REPAIRED"] += 1
            if not is_repaired:
                faults[channel.name, encoding, "NOT REPAIRED"] += 1

    print(f"{len(variants) * len(channels)} sends: {dict(counts)}")
    expect(dict(faults), {})


if __name__ == "__main__":
    parser = option_parser(__doc__, seed=1, variants=6)
    parser.add_argument("--corpus", help="a folder of ASCII messages that have a PID segment")
    sys.exit(run_checks(parser.parse_args()))
