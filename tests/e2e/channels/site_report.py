#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks `millrace report`: the arrows of its map, what it says, and what it must leave out."""

import html
import json
import os
import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS
from harness import DESTINATION, QUEUED, SOURCE, check, expect, main

PLUGINS = "com.mirth.connect.plugins."


def report(box, *options, **more):
    box.run("report", "--output", box.folder / "site.html", *options, **more)
    return (box.folder / "site.html").read_text()


def arrows(page):
    """Returns the texts of the boxes that each arrow touches, found from the coordinates alone."""
    boxes = re.findall(
        r'translate\((.*?),(.*?)\)"><title>(.*?)</title><rect width="(.*?)" height="(.*?)"', page
    )

    def box_at(point):
        x, y = map(float, point.split(","))
        (found,) = [
            html.unescape(title).strip()
            for left, top, title, width, height in boxes
            if -3 < x - float(left) < float(width) + 3 and -3 < y - float(top) < float(height) + 3
        ]
        return found

    starts_and_tips = re.findall(r'<path d="M(\S+) .*?<polygon points="(\S+)', page)
    return {(box_at(start), box_at(tip)) for start, tip in starts_and_tips}


def element(tag, **children):
    made = ET.Element(tag)
    for name, value in children.items():
        child = ET.SubElement(made, name)
        if isinstance(value, list):
            child.extend(ET.fromstring(f"<string>{text}</string>") for text in value)
        else:
            child.text = value
    return made


def add_elements(file, path, *elements):
    channel = ET.parse(file).getroot()
    for number, each in enumerate(elements, 1):
        each.append(ET.fromstring(f"<sequenceNumber>{number}</sequenceNumber>"))
        channel.find(path + "/elements").append(each)
    file.write_bytes(ET.tostring(channel))


def backup(box, files, template="", postprocessor="return;"):
    root = ET.fromstring("""<serverConfiguration version="4.5.2"><channels/>
        <globalScripts><entry><string>Postprocessor</string><string/></entry></globalScripts>
        <codeTemplateLibraries><codeTemplateLibrary version="4.5.2"><id>l</id><name>Library</name>
        <includeNewChannels>true</includeNewChannels><codeTemplates><codeTemplate version="4.5.2">
        <id>t</id><name>Template</name><contextSet><delegate>
        <contextType>SOURCE_FILTER_TRANSFORMER</contextType></delegate></contextSet>
        <properties class="com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties">
        <type>FUNCTION</type><code/></properties></codeTemplate></codeTemplates>
        </codeTemplateLibrary></codeTemplateLibraries></serverConfiguration>""")
    root.find("channels").extend(ET.parse(file).getroot() for file in files)
    root.find(".//code").text = template
    root.findall("globalScripts/entry/string")[1].text = postprocessor
    path = box.folder / "backup.xml"
    path.write_bytes(ET.tostring(root))
    return path


def listener(port):
    return "TCP Listener", "TcpReceiver", {"port": port}


def sender(host, port, **settings):
    return "TCP Sender", "TcpDispatcher", {"remoteAddress": host, "remotePort": port} | settings


def writer(channel):
    return "Channel Writer", "VmDispatcher", {"channelId": channel}


@check
def the_map_has_each_route(box):
    files = [
        box.channel("hub", listener(7001), sender("localhost", 7002)),
        box.channel("local", listener(7002), ("File Writer", "FileDispatcher", {"host": "/x/"})),
        box.channel("files", ("File Reader", "FileReceiver", {"host": "/x"}), writer("end")),
        box.channel("end", None, sender("ehr", 7002)),
        box.channel("named", None, sender("ehr", 7002), "router.routeMessage('end', msg);"),
        box.channel("computed", step="router.routeMessage('e' + msg, msg);"),
        box.channel("shared", step="outer();"),
        box.channel("quiet", step="harmless(); // router.routeMessage('end', msg); outer();"),
        box.channel("variable", None, writer("${next}")),
        box.channel("lost", None, writer("gone")),
        box.channel("module", step="forward(msg);"),
        box.channel("member", step="msg.outer();", settings={"channelTemplate": "outer"}),
        box.channel(
            "bound",
            ("TCP Listener", "TcpReceiver", {"host": "10.0.0.5", "port": 7003}),
            sender("localhost", 7003),
        ),
        box.channel("host", None, sender("${where}", 1)),
        box.channel("off", None, writer("end"), settings={DESTINATION + "enabled": False}),
    ]
    template = """function outer() { inner(); }
        function harmless() {}
        var msg = 0;
        (function (g) { g.forward = function (m) { router.routeMessage('lost', m); }; })(this);
        function inner() { router['routeMessageByChannelId']('end', msg); }"""
    for file in files:  # With its initial name, a destination does not name its receiver.
        file.write_text(file.read_text().replace("<name>none<", "<name>Destination 1<"))
    box.run("import", "--replace", backup(box, files, template))
    expect(
        arrows(report(box)),
        {
            ("Port 7001 MLLP", "hub"),
            ("hub", "local"),
            ("Port 7002 MLLP", "local"),
            ("local", "/x File"),
            ("/x File", "files"),
            ("files", "end"),
            ("end", "ehr:7002 MLLP"),
            ("named", "ehr:7002 MLLP"),
            ("named", "end"),
            ("computed", "Unknown channel chosen by a script"),
            ("shared", "end"),
            ("variable", "Unknown channel chosen by a variable"),
            ("lost", "gone not in this workspace"),
            ("bound", "localhost:7003 MLLP"),
            ("10.0.0.5:7003 MLLP", "bound"),
            ("module", "lost"),
            ("host", "Unknown address MLLP ${where}:1"),
        },
    )


@check
def receivers_have_the_names_of_their_destinations(box):
    def named(channel, name, destination, source=None):
        return box.channel(channel, source, destination, settings={DESTINATION + "name": name})

    def folder(path):
        return "File Writer", "FileDispatcher", {"host": str(path)}

    own = "TCP Listener", "TcpReceiver", {"host": "127.0.0.1", "port": 7002}
    box.run(
        "import",
        named("a", "EHR", sender("ehr", 7001)),
        named("b", "Results", sender("ehr", 7001)),
        named("c", "Destination 2", sender("ris", 7001)),
        named("d", "Lab", sender("localhost", 7002)),
        named("e", "Archive", folder(box.data / "out/archive"), own),
        named("f", "Beside", folder(f"{box.data}-old")),
    )
    page = report(box)
    expect(
        arrows(page),
        {
            ("a", "EHR, Results MLLP ehr:7001"),
            ("b", "EHR, Results MLLP ehr:7001"),
            ("c", "ris:7001 MLLP"),
            ("d", "e"),
            ("e", "Archive out/archive"),
            ("f", f"Beside {box.data}-old"),
        },
    )
    assert "<td>File out/archive</td>" in page


@check
def publishers_reach_their_subscribers(box):
    def publisher(name, **settings):
        file = box.channel(name, None, ("Document Publisher", "DocumentPublisher", settings))
        file.write_text(file.read_text().replace("<name>none<", "<name>Destination 1<"))
        return file

    def subscriber(name, destination, topic=True):
        settings = {"destinationName": destination, "topic": topic}
        return box.channel(name, ("JMS Listener", "JmsReceiver", settings))

    box.run(
        "import",
        publisher("orders", documentType="Order"),
        publisher("for lab", documentType="Order", recipient="lab"),
        publisher("for any", documentType="Order", recipient="${who}"),
        subscriber("ward", "doc.Order"),
        subscriber("all", "doc.*"),
        subscriber("wrong name", "Order"),
        subscriber("wrong kind", "doc.Order", topic=False),
        subscriber("lab", "client.lab", topic=False),
    )
    expect(
        arrows(report(box)),
        {
            ("orders", "doc.Order JMS topic"),
            ("doc.Order JMS topic", "ward"),
            ("doc.Order JMS topic", "all"),
            ("doc.* JMS topic", "all"),
            ("Order JMS topic", "wrong name"),
            ("doc.Order JMS", "wrong kind"),
            ("for lab", "client.lab JMS"),
            ("client.lab JMS", "lab"),
            ("for any", "Order Document Publisher"),
        },
    )


@check
def as4_senders_reach_our_listeners(box):
    def endpoint(name, port):
        settings = {"host": "127.0.0.1", "port": port}
        return box.channel(name, ("AS4 Listener", "As4Listener", settings))

    def sending(name):
        destination = "AS4 Sender", "As4Sender", {"exchangeProfile": name}
        return box.channel(name, None, destination, settings={DESTINATION + "name": "Partner"})

    def profile(name, url, direction="outbound", **more):
        parties = [{"id": "a", "role": "Sender"}, {"id": "b", "role": "Receiver"}]
        own, partner = parties if direction == "outbound" else reversed(parties)
        values = {"name": name, "policy": "plain", "direction": direction, "own": own}
        values |= {"partner": partner, "service": "urn:s", "action": "Store"}
        return values | ({"http": {"url": url}} if url else {}) | more

    channels = [endpoint("in", 7001), endpoint("offers", 7002), endpoint("pulls", 7003)]
    box.run("import", *channels, sending("near"), sending("far"), sending("pulled"))
    pull = {"binding": "pull", "pull": {"user": "u", "password": "p"}}
    security = {"sign": {"enabled": False}, "encrypt": {"enabled": False}}
    receipts = {"enabled": False, "signed": False, "nonRepudiation": False}
    configuration = {
        "policies": [{"name": "plain", "security": security, "receipts": receipts}],
        "profiles": [
            profile("near", "http://localhost:7001/as4"),
            profile("far", "https://archive:7001/as4?key=SECRET"),
            profile("pulled", None, channel="offers", **pull),
            profile("pulling", "http://localhost:7002/as4", "inbound", channel="pulls", **pull),
        ],
    }
    box.run("as4", "import", *box.files([json.dumps(configuration)]))
    page = report(box)
    expect(
        arrows(page),
        {
            ("near", "in"),
            ("far", "Partner AS4 with TLS archive:7001"),
            ("pulled", "pulls"),
            ("Port 7002 AS4", "offers"),
            ("Port 7003 AS4", "pulls"),
        },
    )
    assert "SECRET" not in page


@check
def a_backup_needs_no_workspace(box):
    files = [
        box.channel("a", listener(7001), sender("ehr", 7002, **QUEUED)),
        box.channel("broken", step="var = ;"),
        box.channel("plugin", settings={SOURCE + "transportName": "FHIR Listener"}),
    ]
    path = backup(box, files, postprocessor="router.routeMessage('a', 'x');")
    box.command = lambda *words: [box.binary, *words]
    page = report(box, "--folder", path)
    assert {("broken", "a"), ("plugin", "a")} <= arrows(page)
    verdicts = re.findall(r'<tr><td><a href="#c\d">(\w+)<.*>([^<]+)</td></tr>', page)
    expect(verdicts, [("a", "Yes"), ("broken", "No"), ("plugin", "No")])
    for text in "[syntax-error]", "[missing-plugin]", "<td>MLLP ehr:7002</td><td>No</td><td>Always":
        assert text in page, text


@check
def a_kafka_topic_joins_its_channels(box):
    sender = {"servers": "a:1,b:1", "topic": "adt"}
    listener = {"servers": "b:1, a:1", "topics": "adt, oru", "groupId": "g"}
    box.run(
        "import",
        box.channel("writer", destination=("Kafka Sender", "KafkaSender", sender)),
        box.channel("reader", ("Kafka Listener", "KafkaListener", listener)),
    )
    found = arrows(report(box))
    (written,) = [tip for start, tip in found if start.startswith("writer")]
    (other,) = {start for start, tip in found if tip.startswith("reader")} - {written}
    assert "adt on a:1, b:1" in written and "oru on a:1, b:1" in other, found


def marked_channel(box, defaults):
    """Returns a channel with a marker in each setting of a connector, except for its address."""
    name = defaults.name.removesuffix("Properties.xml")
    family, role = re.fullmatch(
        r"(.*?)(Receiver|Listener|Dispatcher|Sender|Publisher)", name
    ).groups()
    families = {"Tcp": "TCP", "Http": "HTTP", "Jms": "JMS", "Smtp": "SMTP", "As4": "AS4"}
    family = (families | {"Vm": "Channel", "WebService": "Web Service"}).get(family, family)
    is_source = role in ("Receiver", "Listener")
    roles = ["Sender", "Listener"]
    if family in ("File", "Database", "JavaScript", "Channel", "Document"):
        roles = ["Publisher" if role == "Publisher" else "Writer", "Reader"]
    connector = f"{family} {roles[is_source]}", name, {}
    file = box.channel(name, *([connector] if is_source else [None, connector]))

    channel = ET.parse(file).getroot()
    address = "host|port|(remote|local|smtp)(Address|Host|Port)|channelId|destinationName|url"
    address += "|wsdlUrl|locationURI|documentType|.*[pP]rofile|scheme|contextPath|serviceName"
    address += "|servers|topics?" * (family == "Kafka")
    for setting in channel.find((SOURCE if is_source else DESTINATION) + "properties"):
        is_text = not len(setting) and not setting.attrib and not setting.tag.endswith("Properties")
        if is_text and not re.fullmatch(address, setting.tag):
            setting.text = "SECRET" + setting.tag
    file.write_bytes(ET.tostring(channel))
    return file


@check
def secrets_and_code_are_left_out(box):
    files = [
        marked_channel(box, defaults)
        for defaults in (TESTS / "engine/connectors/data").glob("*Properties.xml")
    ]
    urls = {
        ("HTTP Sender", "HttpDispatcher", "host"): [
            "https://SECRET:SECRET@shown.test/path?q=SECRET#SECRET",
            "https://SECRET:p/SECRET?@SECRET@shown.test/path;jsessionid=SECRET",
            "${base}/path?q=SECRET",
            "${scheme}://SECRET:SECRET@shown.test",
        ],
        ("Web Service Sender", "WebServiceDispatcher", "locationURI"): [
            "http://SECRET:SECRET@shown.test/path?SECRET"
        ],
        ("File Writer", "FileDispatcher", "host"): ["sftp://SECRET:SECRET@shown.test/path"],
        ("TCP Sender", "TcpDispatcher", "remoteAddress"): ["SECRET:SECRET@shown.test", "${base}"],
        ("Kafka Sender", "KafkaSender", "servers"): ["SECRET:SECRET@shown.test:9092"],
        ("Channel Writer", "VmDispatcher", "channelId"): ["${base}"],
        ("Database Writer", "DatabaseDispatcher", "url"): [
            "jdbc:postgresql://shown.test/db?user=SECRET&password=SECRET@SECRET",
            "jdbc:mysql://SECRET:SECRET/SECRET@shown.test/db",
            "jdbc:mysql://SECRET:SECRET?SECRET@shown.test/db",
            "jdbc:sqlserver://shown.test;user=SECRET;password={SECRET;database=SECRET}",
            "jdbc:oracle:thin:SECRET/SECRET@shown.test:1521:db",
            "jdbc:teradata://shown.test/USER=SECRET,PASSWORD=SECRET",
            "jdbc:${driver}:SECRET/SECRET;SECRET@shown.test:1521:db",
            "jdbc:sqlite:/tmp/a.db?key=SECRET",
        ],
    }
    for (*connector, key), values in urls.items():
        for url in values:
            files.append(box.channel(f"url{len(files)}", None, (*connector, {key: url})))

    scripts = {name + "Script": "SECRET();" for name in ("preprocessing", "deploy")}
    code = box.channel(
        "code", step="var SECRET SECRET;", settings=scripts | {"description": "SECRET"}
    )
    rule = PLUGINS + "rulebuilder.RuleBuilderRule"
    add_elements(
        code,
        SOURCE + "filter",
        element(rule, name="VALUE", field="msg['PID']", condition="EQUALS", values=["'VALUE1'"]),
        element(rule, field="f('SECRET')", condition="EQUALS", values=["'a' + SECRET"]),
        element(PLUGINS + "javascriptrule.JavaScriptRule", name="if 'SECRET'", script="SECRET"),
    )
    mapper = PLUGINS + "mapper.MapperStep"
    add_elements(
        code,
        SOURCE + "transformer",
        element(mapper, variable="site", mapping="'VALUE2'", defaultValue="'VALUE3'"),
        element(mapper, variable="dbPassword", mapping="'SECRET'"),
        element(mapper, variable="next", mapping="'https://a.test/?SECRET'"),
        element(mapper, variable="sum", mapping="SECRET + 1"),
        element(PLUGINS + "xsltstep.XsltStep", template="SECRET"),
    )
    channel = ET.parse(code).getroot()
    for name in "inboundTemplate", "outboundTemplate":
        ET.SubElement(channel.find(SOURCE + "transformer"), name).text = "SECRET"
    code.write_bytes(ET.tostring(channel))

    values = box.folder / "site.properties"
    values.write_text("base=https://SECRET.test\n")
    box.run("import", "--replace", backup(box, [*files, code], "function f() { SECRET }"), values)
    page = report(box)
    expect(page.count("<h2 id="), len(files) + 1)
    expect(re.findall(".{0,80}(?:SECRET|VALUE).{0,20}", page), [])
    for text in "HTTPS shown.test/path</td><td>Yes", "HTTPS ${base}/path<", "PID is &quot;…&quot;":
        assert text in page, text

    page = report(box, "--include-values")
    expect(re.findall(".{0,80}SECRET.{0,20}", page), [])
    expect(re.findall(r"VALUE\d?", page), ["VALUE1", "VALUE2", "VALUE3"])


@check
def retention_has_its_exceptions(box):
    files = [box.channel(name) for name in ("a", "b")]
    for file, errored in zip(files, ("false", "true")):
        channel = ET.parse(file).getroot()
        channel[:] = [child for child in channel if child.tag != "exportData"]
        metadata = ET.SubElement(ET.SubElement(channel, "exportData"), "metadata")
        metadata.append(
            element("pruningSettings", pruneMetaDataDays="1", pruneErroredMessages=errored)
        )
        file.write_bytes(ET.tostring(channel))
    box.run("import", *files)
    pruned = r"removes whole messages after 1 day, except for those that are (.*)</p>"
    expect(
        re.findall(pruned, report(box)),
        [
            "unfinished, queued or have an error. Here, its schedule is off.",
            "unfinished or queued. Here, its schedule is off.",
        ],
    )


@check
def markup_stays_text(box):
    markup = '<img src=x>"%1&amp;</title></svg><script>'
    names = {"name": markup, DESTINATION + "name": markup, SOURCE + "transformer//name": markup}
    box.run("import", box.channel("a", None, sender("<img src=x>", 1), settings=names))
    page = report(box)
    expect(arrows(page), {(markup, markup + " MLLP <img src=x>:1")})
    expect(re.findall(r"<img|<script|<link|url\(|href=\"[^#]", page), [])


@check
def it_says_what_to_install_and_keeps_other_files(box):
    box.run("import", box.channel("a"))
    page = report(box, env=os.environ | {"PATH": str(box.folder)})
    assert "install the package graphviz" in page and "<h2 id=c0>a</h2>" in page
    assert "<svg" in report(box)

    (box.folder / "site.html").write_text("notes")
    expect(report(box, code=1), "notes")


if __name__ == "__main__":
    sys.exit(main(__doc__))
