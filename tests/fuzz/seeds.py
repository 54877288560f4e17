#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the seeds of a fuzzer: ordinary samples, and inputs built to be slow or to expand.

seeds.py NAME FOLDER
"""

import ast
import base64
import gzip
import pathlib
import re
import struct
import sys
import zlib

TESTS = pathlib.Path(__file__).resolve().parent.parent
CASES = TESTS / "cases"
MSH = b"MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\r"
LONG = b"Z" * 40_000
# These fuzzers select their settings by the input's length modulo this number.
VARIANTS = {"delimited": 7, "hl7": 5, "mllp": 3, "rewriter": 4, "xml": 6}


def samples(pattern):
    """The smallest distinct files of the golden cases that match."""
    return sorted({path.read_bytes() for path in CASES.glob(pattern)}, key=lambda s: (len(s), s))[
        :20
    ]


def rows(path):
    """The texts in each call of row() in a C++ test."""
    literal = r'"(?:[^"\\]|\\.)*"'
    calls = re.findall(rf"\brow\(((?:{literal},?\s*)+)\)", (TESTS.parent / path).read_text("utf-8"))
    return [[ast.literal_eval(s).encode() for s in re.findall(literal, call)] for call in calls]


def numbered(pattern, count):
    return b"".join(pattern % i for i in range(count))


def hostile_xml():
    return [
        b"<r><a" + numbered(b" b%x=''", 9_900) + b"/></r>",
        b"<r xmlns:p='u'><a" + numbered(b" p:b%x=''", 4_000) + b"/></r>",
        b"<r><a" + numbered(b" xmlns:p%x='u'", 3_000) + b">" + b"<p0:b/>" * 6_000 + b"</a></r>",
        b"<r xmlns='" + LONG + b"'>" + b"<a/>" * 10_000 + b"</r>",
        b"<a>" * 990 + b"</a>" * 990,
        b"<a>" * 30_000,
        b"<r>" + b"<a b=''><c/></a>" * 6_000 + b"</r>",
        b"<r><a>" + b"<![CDATA[x]]>" * 7_000 + b"</a></r>",
        b"<!DOCTYPE r [<!ENTITY e '" + LONG + b"'>]><r>" + b"&e;" * 15_000 + b"</r>",
        b"<!DOCTYPE r [<!ENTITY e '" + LONG[:50] + b"'>]><r>" + b"&e;" * 30_000 + b"</r>",
        b"<!DOCTYPE r [<!ENTITY e 'text'><!ENTITY f '" + b"&e;" * 30_000 + b"'>]><r>&f;</r>",
    ]


def dicom():
    def element(group, number, vr, value):
        return struct.pack("<HH2sH", group, number, vr, len(value)) + value

    def marker(number, length):
        return struct.pack("<HHI", 0xFFFE, number, length)

    def long_head(group, number, vr, length):
        return struct.pack("<HH2sHI", group, number, vr, 0, length)

    undefined = 0xFFFFFFFF
    patient = element(8, 5, b"CS", b"ISO_IR 100") + element(0x10, 0x10, b"PN", b"DOE^JANE")
    nested = long_head(0x40, 0x275, b"SQ", undefined) + marker(0xE000, undefined)
    pixels = (
        long_head(0x7FE0, 0x10, b"OB", undefined) + marker(0xE000, 0) + marker(0xE000, 2) + b"ab"
    )
    return [
        b"\1<dicom><tag00100010 vr='PN'>A^B</tag00100010><tag00280010>2</tag00280010></dicom>",
        b"\2" + struct.pack("<HHI", 0x10, 0x10, 2) + b"AB",
        b"\3" + patient + nested + patient + marker(0xE00D, 0) + marker(0xE0DD, 0),
        b"\3" + nested * 4_000,
        b"\3" + b"".join(element(0x12, n, b"LO", b"") for n in range(12_000, 0, -1)),
        b"\5" + patient + pixels + marker(0xE0DD, 0),
        b"\6" + zlib.compress(patient)[2:-4],
        b"\6" + zlib.compress(long_head(0x7FE0, 0x10, b"OB", 90 << 20) + bytes(90 << 20))[2:-4],
    ]


def as4():
    def envelope(message, header=b"", body=b""):
        return (
            b"<S:Envelope xmlns:S='http://www.w3.org/2003/05/soap-envelope'><S:Header><Messaging xmlns='http://docs.oasis-open.org"
            b"/ebxml-msg/ebms/v3.0/ns/core/200704/'>%s</Messaging>%s</S:Header><S:Body>%s</S:Body></S:Envelope>"
            % (message, header, body)
        )

    def info(name):
        return (
            b"<MessageInfo><Timestamp>2026-01-02T03:04:05Z</Timestamp><MessageId>%s</MessageId></MessageInfo>"
            % name
        )

    def user(name, part=b"<PartInfo href='cid:p'/>"):
        party = b"<PartyId type='urn:example:id'>%s</PartyId><Role>%s</Role>"
        return (
            b"<UserMessage mpc='urn:example:mpc'>"
            + info(name)
            + b"<PartyInfo><From>"
            + party % (b"supplier", b"Supplier")
            + b"</From><To>"
            + party % (b"buyer", b"Buyer")
            + b"</To></PartyInfo><CollaborationInfo><Service>urn:example:orders"
            b"</Service><Action>Deliver</Action><ConversationId>c</ConversationId></CollaborationInfo><PayloadInfo>"
            + part
            + b"</PayloadInfo></UserMessage>"
        )

    def signal(content):
        return envelope(b"<SignalMessage>" + info(b"s") + content + b"</SignalMessage>")

    def related(root, content, boundary=b"b"):
        delimiter = b"\r\n--" + boundary
        return (
            delimiter[2:]
            + b"\r\n\r\n"
            + root
            + delimiter
            + b"\r\nContent-ID: <p>\r\nContent-Transfer-Encoding: base64\r\n\r\n"
            + base64.b64encode(content)
            + delimiter
            + b"--"
        )

    def fragment(number, content, extra=b""):
        return related(
            envelope(
                user(b"f%d" % number),
                (
                    b"<MessageFragment xmlns='http://docs.oasis-open.org/ebxml-msg/ns/v3.0/mf/2010/04/' href='cid:p'><GroupId>g</GroupId>"
                    b"<FragmentCount>2</FragmentCount><FragmentNum>%d</FragmentNum><MessageHeader><Boundary>s</Boundary></MessageHeader>"
                    b"%s</MessageFragment>" % (number, extra)
                ),
            ),
            content,
        )

    source = related(envelope(user(b"m")), b"content", b"s")
    zipped = gzip.compress(source, mtime=0)
    compression = (
        b"<CompressionAlgorithm>gzip</CompressionAlgorithm><CompressedMessageSize>%d</CompressedMessageSize>"
        % len(zipped)
    )
    compressed = b"<PartInfo href='cid:p'><PartProperties><Property name='CompressionType'>application/gzip</Property></PartProperties></PartInfo>"
    return [
        related(envelope(user(b"m")), b"content"),
        envelope(user(b"m", b"<PartInfo/>"), body=b"<a>b</a>"),
        related(envelope(user(b"m", compressed)), gzip.compress(b"content", mtime=0)),
        related(envelope(user(b"m", compressed)), gzip.compress(bytes(50 << 20), mtime=0)),
        fragment(2, source[99:]) + b"\f" + fragment(1, source[:99]),
        fragment(1, zipped[:99], compression) + b"\f" + fragment(2, zipped[99:], compression),
        signal(
            b"<PullRequest mpc='urn:example:mpc'><ConversationId>c</ConversationId></PullRequest>"
        ),
        signal(
            b"<Receipt/><Error errorCode='EBMS:0051' severity='failure' refToMessageInError='m'/>"
        ),
        envelope(b"", numbered(b"<a Id='%x'/>", 7_000)),
        b"--b\r\n\r\n\r\n" * 9_000 + b"--b--",
        b"!",
        b"!x",
        *(
            b"!" + struct.pack(">HB", offset, 1) + b"<a/>"[: 3 + offset // 300 % 2]
            for offset in range(300, 7_000, 300)
        ),
    ]


def association():
    def item(kind, value):
        return struct.pack(">BxH", kind, len(value)) + value

    head = struct.pack(">Hxx16s16s32x", 1, b"CALLED", b"CALLING") + item(
        0x10, b"1.2.840.10008.3.1.1.1"
    )
    context = item(
        0x20, b"\1\0\0\0" + item(0x30, b"1.2.840.10008.1.1") + item(0x40, b"1.2.840.10008.1.2")
    )
    user = item(0x51, bytes(4)) + item(0x54, b"\0\0031.2\0\1") + item(0x58, b"\2\1\0\1a\0\1b")
    return [head + context + item(0x50, user), head + context * 1_900]


def http():
    post = b"POST /a%20b?c=d HTTP/1.1\r\nHost: h\r\n"
    chunked = post + b"Transfer-Encoding: chunked\r\n\r\n"
    part = b"--b\r\nContent-Transfer-Encoding: %s\r\n\r\n%s\r\n"
    return [
        post + b"Content-Length: 2\r\n\r\nab",
        post + numbered(b"h%x: v\r\n", 6_000) + b"\r\n",
        chunked + b"2;x=y\r\nab\r\n0\r\nT: v\r\n\r\n",
        chunked + b"1\r\na\r\n" * 15_000,
        part % (b"base64", b"QQ==") + part % (b"quoted-printable", b"=41=\r\n") + b"--b--",
        b"--b\n\n\n" * 9_000 + b"--b--",
    ]


def listener():
    def described(code, *items):
        return bytes([0, 0x53, code, 0xC0, 1 + len(b"".join(items)), len(items)]) + b"".join(items)

    def frame(code, *fields, payload=b"", kind=0):
        body = described(code, *fields) + payload
        return struct.pack(">IBBH", 8 + len(body), 2, kind, 0) + body

    def sized(code):
        return lambda content: bytes([code, len(content)]) + content

    def uint(value):
        return bytes([0x52, value])

    def attach(handle, receives, source, target):
        return frame(
            0x12,
            text(b"l%d" % handle),
            uint(handle),
            receives,
            null,
            null,
            source,
            target,
            null,
            null,
            uint(0),
        )

    def transfer(handle, number, body, state=b"\x40", more=b"\x42"):
        return frame(
            0x14,
            uint(handle),
            uint(number),
            binary(b"t"),
            uint(0),
            false,
            more,
            null,
            state,
            payload=body,
        )

    binary, text, symbol = sized(0xA0), sized(0xA1), sized(0xA3)
    null, true, false, value = b"\x40", b"\x41", b"\x42", b"\0\x53\x77"
    start = (
        b"AMQP\0\1\0\0" + frame(0x10, text(b"c")) + frame(0x11, null, uint(0), uint(99), uint(99))
    )
    sasl = b"AMQP\3\1\0\0" + frame(0x41, symbol(b"PLAIN"), binary(b"\0a\0b"), kind=1)
    selector = (
        symbol(b"s") + b"\0" + symbol(b"apache.org:selector-filter:string") + text(b"a IS NULL")
    )
    transaction = binary(bytes(7) + b"\1")
    end = frame(0x16, uint(1), true) + frame(0x17) + frame(0x18)

    def session(address, *source):
        return (
            attach(0, false, null, described(0x29, address))
            + attach(1, true, described(0x28, address, *source), null)
            + frame(0x13, uint(0), uint(99), uint(0), uint(99), uint(1), uint(0), uint(9))
            + transfer(0, 0, described(0x70, false), more=true)
            + transfer(0, 0, value + text(b"m"))
            + attach(2, false, null, described(0x30))
            + attach(3, true, described(0x28, *[null] * 4, true), null)
            + transfer(2, 1, value + described(0x31))
            + transfer(0, 2, value + null, described(0x34, transaction))
            + frame(
                0x15, true, uint(0), uint(1), true, described(0x34, transaction, described(0x24))
            )
            + transfer(2, 3, value + described(0x32, transaction, false))
        )

    return [
        start
        + session(text(b"q"), *[null] * 6, b"\xc1" + bytes([1 + len(selector), 2]) + selector)
        + end,
        sasl + start + session(text(b"topic://t"), uint(2), symbol(b"never")) + end,
        start + (attach(1, true, null, null) + frame(0x16, uint(1), true)) * 2_000,
    ]


def date():
    parsed = [row[:2] for row in rows("tests/engine/text/tst_java_date_parsing.cpp")]
    recorded = (TESTS / "engine/script/data/java_dates.txt").read_bytes()
    parsed += [
        (pattern, text)
        for text, pattern in re.findall(rb"parse\('([^']*)', [\w.]*ofPattern\('([^']*)'", recorded)
    ]
    parsed += [(pattern, b"") for pattern in re.findall(rb"ofPattern\('([^']*)'", recorded)]
    parsed += [
        (b"uuuu-MM-dd HH:mm[:ss[.n]] VV", b"2024-03-31 02:30:00.1 Europe/Berlin"),
        (b"yyyy MM dd HH", b"999999999 999999999 999999999 999999999"),
        (b"[" * 100_000, b""),
        (b"y" * 50_000, b"9" * 50_000),
        (b"d " * 2_000, b"1 " * 2_000),
    ]
    standard = [b"2024-01-02T03:04:05.6+01:00[Europe/Berlin]", b"2024-01-02T03:04:05Z"]
    standard += [b"2024-01-02", b"20240102", b"03:04:05", b"Tue, 2 Jan 2024 03:04:05 GMT"]
    return [
        bytes([choice, number % 12]) + pattern + b"\f" + text
        for number, (pattern, text) in enumerate(parsed)
        for choice in (0, 2)
    ] + [bytes([1 + 3 * number, 1]) + b"\f" + text for number in range(15) for text in standard]


def oie():
    def message(fields=b"", rest=b""):
        return (
            b"<message><messageId>1</messageId><connectorMessages><entry><c><metaDataId>0</metaDataId>"
            b"<status>SENT</status>%s</c></entry></connectorMessages>%s</message>\n"
            % (fields, rest)
        )

    def column(value):
        return message(b"<metaDataMap><entry><string>k</string>%s</entry></metaDataMap>" % value)

    def content(name, xml):
        return message(b"<%s><content><![CDATA[%s]]></content></%s>" % (name, xml, name))

    def read(path):
        return (TESTS / path).read_bytes()

    headers = b"com.mirth.connect.userutil.MessageHeaders"
    attachment = b"<attachment><id>a</id><content>QQ==</content><type>t</type></attachment>"
    library = (
        b"<codeTemplateLibrary version='4.5.2'><id>l</id><name>l</name><includeNewChannels>true"
        b"</includeNewChannels><codeTemplates><codeTemplate><id>t</id><name>t</name><properties><type>"
        b"FUNCTION</type><code>f()</code></properties></codeTemplate></codeTemplates></codeTemplateLibrary>"
    )
    return [
        read("e2e/data/oie/messages.xml"),
        read("engine/channel_xml/data/message.xml"),
        read("engine/runtime/data/everyday_message.xml"),
        b"<list>" + read("e2e/data/oie/channel.xml") + library + b"</list>",
        b"<list>" + library + b"</list>",
        b"<list>" + attachment + b"</list>",
        b"<list>" + message() * 2 + b"</list>",
        message(rest=b"<attachments>" + attachment + b"</attachments>") + message(),
        content(b"raw", MSH),
        content(b"response", b"<response><status>ERROR</status><message>m</message></response>"),
        content(b"sent", b"<p><host>http://a:b@c/</host><password>p</password></p>"),
        column(b"<date>2026-01-02 03:04:05.6 UTC</date>"),
        column(b"<sql-timestamp>2026-01-02 03:04:05.6</sql-timestamp>"),
        column(b"<gregorian-calendar><time>1</time></gregorian-calendar>"),
        column(b"<list><big-decimal>1.10</big-decimal><byte-array>QQ==</byte-array><null/></list>"),
        column(
            b"<%s><delegate><entry><string>h</string><list><string>v</string></list></entry></delegate></%s>"
            % (headers, headers)
        ),
        column(b"<list>" * 150 + b"</list>" * 150),
        column(b"<list>" + b"<int/>" * 5_000 + b"</list>"),
        b"<list>" + b"<message>" * 10_000,
        b"<message>\n" * 3_000,
    ]


def project():
    def file(name, content):
        return b"\f" + name + b"\n" + content

    def example(page, index=0):
        text = (TESTS.parent / "docs/reference" / page).read_bytes()
        return re.findall(rb"```json\n(.*?)```", text, re.S)[index]

    channels = samples("*/channel.xml")[:5] + samples("old_channel_*/channel.xml")[:5]
    deploy = b"<deployScript msync-fileref='DeployScript.js'/>"
    documents = channels + [
        re.sub(rb"<deployScript>.*?</deployScript>", deploy, channels[0], flags=re.S)
        + file(b"DeployScript.js", b"a();\r\nb();\r\n"),
        b"<map>\r\n <!-- c -->\r\n <entry><string>Deploy</string><string msync-fileref='Deploy.js'/>"
        b"</entry>\r\n</map>" + file(b"Deploy.js", b"return;\n"),
        b"<codeTemplate><name>a/b</name><properties><code>a &lt; &quot;\nb</code></properties></codeTemplate>",
        b"<r>" + b"<a/>" * 20_000 + b"</r>",
    ]
    calls = [
        example("testing.md", 1),
        b'{"calls": [{"update": "u", "count": 2, "columns": ["a"], "rows": [[{"date": "2026-01-02"}],'
        b' [{"decimal": "1.10"}], [{"double": "5.0"}], [{"base64": "QQ=="}], [1.5], [null], [true]]}]}',
        b'{"calls": [{"http": "POST u", "body": {"base64": "AA=="}, "requestHeaders": ["A: b"],'
        b' "error": "e", "exception": "x"}, {"exists": "f", "type": "file", "size": 1, "modified": 2},'
        b' {"list": "d", "names": ["a"]}]}',
        b'{"calls": [{"read": "f", "content": "' + b"\\n" * 10_000 + b'"}]}',
        b"[" * 100_000,
    ]
    tests = [
        example("testing.md")
        + b"".join(file(n, MSH) for n in (b"input.hl7", b"replies/d2.hl7", b"expected/d1-sent.hl7"))
        + file(b"calls.json", calls[0]),
        b'{"name": "a", "input": {"file": "i", "form": "base64"}, "expected": {"d1/sent": "a\\r\\nb\\r"}}'
        + file(b"i", b"AP8=\n"),
    ]
    tables = samples("*/messages/*.csv") + [
        b'\xef\xbb\xbfkey,value\r\nU,"a,""b"""\r\nM,m\r\n',
        b'a;"1,\n2"\nb;3\n',
        b"a\t1\n",
        b'{"group": {"name": "Sex", "description": "PID-8"}, "values": {"M": "\\u00e9", "F": 1}}',
        numbered(b"%x,v\n", 3_000),
        b"," * 30_000,
        b'"' * 100_000,
    ]
    return [
        bytes([choice]) + seed
        for choice, seeds in enumerate((documents, tests, calls, tables))
        for seed in seeds
    ]


def regex():
    return [
        b"\f".join((pattern, text, replacement))
        for text, pattern, replacement, _ in rows("tests/engine/text/tst_java_regex.cpp")
    ] + [
        b"(?>a|ab)++(?<n>c)??\\k<n>\\1(?!d)\\b\\G\\R\\X\\h\\x{1F600}\\z\fabcc",
        "(?!^).+|x*\f\U0001f600a\f$0".encode(),
        b"^(a+)+\\1$\f" + b"a" * 200 + b"!",
        b"\\s*\\s*x\f" + b" " * 50_000,
        b"(.*)\f" + LONG + b"\f" + b"$1" * 20_000,
        b"((a{999}){999}){999}\f" + b"a" * 50_000,
        b"(" * 100_000,
        b"[" * 100_000,
        b"()" * 20_000 + b"\f" + LONG,
        b"(?iu)" + b"[\\pL&&[^a-z]]" * 5_000,
    ]


SEEDS = {
    "as4": as4,
    "association": association,
    "channel": lambda: samples("*/channel.xml")
    + samples("old_channel_*/channel.xml")
    + hostile_xml()
    + [
        b"<channel version='4.5.2'><id>a</id><name>a</name><sourceConnector/><destinationConnectors>"
        + b"<connector/>" * 2_000
        + b"</destinationConnectors></channel>",
        b"<list>" + b"<channel/>" * 9_000 + b"</list>",
        b"<serverConfiguration version='4.5.2'><channels/><channelGroups><channelGroup/></channelGroups>"
        b"<alerts><alertModel/></alerts><codeTemplateLibraries><codeTemplateLibrary/>"
        b"</codeTemplateLibraries><globalScripts><entry/></globalScripts></serverConfiguration>",
    ],
    "date": date,
    "delimited": lambda: samples("*/messages/*.csv")
    + [
        b"," * 100_000,
        b"a\n" * 50_000,
        b'"' * 100_000,
        b'<d><row><a>1,"</a><b/></row></d>',
    ],
    "dicom": dicom,
    "hl7": lambda: samples("*/messages/*.hl7")
    + [
        MSH + LONG + b"|a" * 20_000,
        MSH + b"\r" * 100_000,
        MSH + b"MSA" + b"|" * 100_000,
        b"MSH|" + LONG + b"\rMSH|" * 10_000,
        b"<HL7Message><MSH><MSH.1>|</MSH.1><MSH.9><MSH.9.1>A</MSH.9.1></MSH.9></MSH></HL7Message>",
        b"<HL7Message><MSH.1>"
        + LONG
        + b"</MSH.1>"
        + b"<A><A.9999/></A>" * 3_000
        + b"</HL7Message>",
        hostile_xml()[0],
    ],
    "http": http,
    "json": lambda: samples("*/messages/*.json")
    + [
        b'{"a":{"i":1},"b":{"a":[{"l":"2"},{"o":{"c":{"b":"QQ=="}}}]}}',
        b"[" * 100_000,
        b"[" * 490 + b"1," * 40_000 + b"1" + b"]" * 490,
        b'{"r":{"' + LONG + b'":[' + b"1," * 20_000 + b"1]}}",
    ],
    "listener": listener,
    "mllp": lambda: [
        b"noise\x0b" + MSH + b"\x1c\r\x0bcut\x0b" + MSH + b"\x1c\r",
        b"<<a>>\r<<b<<MSH|>>\r\n",
        b"\x0b" * 100_000,
        b"\x0bMSH|" * 20_000,
        b"\x0b\x1c\r" * 30_000,
    ],
    "ncpdp": lambda: samples("*/messages/*.ncpdp")
    + [
        b"AM05" + b"\x1c4C" * 30_000,
        b"\x1d" * 100_000,
        b"<D0><TransactionHeaderRequest><BinNumber/></TransactionHeaderRequest><Claim a='1'/></D0>",
    ],
    "oie": oie,
    "project": project,
    "regex": regex,
    "rewriter": lambda: samples("*/messages/*.xml")
    + hostile_xml()
    + [
        b"for each (var s in msg..OBX.(@a == 1)) { delete s.ns::b[0]; s.* += <a b={c}>{d}</a>; }",
        b"default xml namespace = 'u'; try { f(`${a}`, /x/g, x => typeof x) } catch (e if e) {}",
        b"(" * 100_000,
        b"a" + b".b()" * 25_000,
        b"a" + b"+a" * 50_000,
    ],
    "selector": lambda: [
        b"n / -1 + u * 0x10 >= 1.5e3 OR NOT b AND d NOT BETWEEN 1L AND 2 OR x IS NOT NULL",
        b"s LIKE 'a_!%%' ESCAPE '!' AND JMSType IN ('a''b', 'c') AND JMSPriority <> 4",
        b"(" * 100_000,
        b"n" + b"+1" * 50_000,
        b"NOT " * 25_000,
        b"s LIKE '" + b"%a" * 900 + b"b'",
    ],
    "template": lambda: [
        b"${s.substring(1, 3)} $!{x|'y'} \\$n #if($n > 1 && !$x)a#elseif($s)b#else c#end ## d",
        b"#macro(m $a $b=1)$a$bodyContent#end #@m([1..3])x#end #define($d)$n#end $d #evaluate('$n')",
        b"$date.get('yyyy') $XmlUtil.toJson($s) $s.replaceAll('(t)', '$1$1').split(',')[0]",
        b"#set($m = {'a': [1]})$m.put($m, 1)$m #foreach($e in $m.entrySet())$e.value.add($e)$e#end",
        b"#foreach($i in [1..99])#set($s = $s + $s)#end",
        b"#set($r = [1..9999])#foreach($i in $r)#foreach($j in $r)#end#end",
        b"$s.repeat(9999).replace('t', $s.repeat(99))",
        numbered(b"${a%x}", 12_000),
        b"#if(1)" * 15_000,
    ],
    "x12": lambda: samples("*/messages/*.x12")
    + [
        LONG + b"*a" * 25_000,
        b"<r elementDelimiter=''>" + b"<A><A.9999/></A>" * 6_000 + b"</r>",
        b"<r elementDelimiter='" + LONG + b"'>" + b"<A><A.9999/></A>" * 3_000 + b"</r>",
    ],
    "xml": lambda: samples("*/messages/*.xml") + hostile_xml(),
}


def main():
    if len(sys.argv) != 3 or sys.argv[1] not in SEEDS:
        sys.exit(__doc__)
    name, folder = sys.argv[1], pathlib.Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    for number, seed in enumerate(SEEDS[name]()):
        for padding in range(VARIANTS.get(name, 1)):
            (folder / f"{number}-{padding}").write_bytes(seed + b" " * padding)


if __name__ == "__main__":
    main()
