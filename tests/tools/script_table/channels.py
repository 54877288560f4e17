# SPDX-License-Identifier: GPL-3.0-or-later
"""The channels of the table. A place is one script of one of them, such as "sent, deploy"."""

import copy
import socketserver
import xml.etree.ElementTree as ET

from driver import reserve_port
from harness import TESTS, apply_settings, configure
from scripted_peers import Http, Peer, http_sender, reply

PLUGINS = "com.mirth.connect.plugins."
FAILS_ONCE = "if (!$gc('failed')) { $gc('failed', 'yes'); throw 'no'; } return 'reply';"


def writer(script, **settings):
    return "JavaScript Writer", "JavaScriptDispatcher", {"script": script} | settings


def file_writer(file, template):
    settings = {"host": file.parent, "outputPattern": file.name, "template": template}
    return "File Writer", "FileDispatcher", settings


def tcp_sender(port, **settings):
    return "TCP Sender", "TcpDispatcher", {"remotePort": port} | settings


class Mllp(socketserver.BaseRequestHandler):
    def handle(self):
        while self.request.recv(1) not in (b"\r", b""):
            pass
        self.request.sendall(b"\x0breply\x1c\r")


class Peers:
    def __init__(self, box):
        self.mllp, self.closed_port, self.listener_port = (
            Peer(box, Mllp),
            reserve_port(),
            reserve_port(),
        )
        self.http_200 = Peer(box, Http, reply(200, b"reply"))
        self.http_500 = Peer(box, Http, reply(500, b"reply"))
        self.file = box.folder / "output"


class Channel:
    """A channel of raw messages, whose ID and name are "table-" and `name`."""

    def __init__(self, name):
        # With an underscore in the ID, OIE would not recognize its default scripts.
        self.name, self.id = name, "table-" + name.replace(" of", "").replace(" ", "-")
        self.root = ET.parse(TESTS / "cases/raw_raw/channel.xml").getroot()
        for elements in self.root.findall(".//elements"):
            elements.clear()
        self.source = self.root.find("sourceConnector")
        self._destinations = self.root.find("destinationConnectors")
        self._model = self._destinations[0]
        self._destinations.clear()
        self.set(id=self.id, name=self.id, nextMetaDataId=99, responseVariable="None")

    def set(self, **settings):
        apply_settings(self.root, settings)
        return self

    def add(self, name, connector, **scripts):
        """Adds a destination, which waits for the previous one."""
        destination = copy.deepcopy(self._model)
        self._destinations.append(destination)
        apply_settings(destination, {"name": name, "metaDataId": len(self._destinations)})
        configure(destination, *connector)
        apply_settings(destination, {"validateResponse": False})
        return self.set_scripts(destination, **scripts)

    def set_scripts(self, connector, **scripts):
        """The keys are filter, transformer and responseTransformer."""
        for part, script in scripts.items():
            kind = (
                "javascriptrule.JavaScriptRule"
                if part == "filter"
                else "javascriptstep.JavaScriptStep"
            )
            element = ET.SubElement(
                connector.find(part + "/elements"), PLUGINS + kind, version="4.5.2"
            )
            for tag, text in ("sequenceNumber", "0"), ("enabled", "true"), ("script", script):
                ET.SubElement(element, tag).text = text
        return self

    def set_attachment_script(self, script):
        handler = self.root.find("properties/attachmentProperties")
        handler.find("type").text = "JavaScript"
        provider = "server.attachments.javascript.JavaScriptAttachmentHandlerProvider"
        ET.SubElement(handler, "className").text = "com.mirth.connect." + provider
        entry = ET.SubElement(handler.find("properties"), "entry")
        for text in "javascript.script", script:
            ET.SubElement(entry, "string").text = text

    def set_poller(self, name, properties, **settings):
        once = {"pollOnStart": True, "pollingFrequency": 86_000_000}
        configure(self.source, name, properties, once | settings)

    def set_listener(self, port, script):
        configure(self.source, "HTTP Listener", "HttpReceiver", {"host": "127.0.0.1", "port": port})
        plugins = ET.Element("pluginProperties")
        plugin = ET.SubElement(
            plugins, PLUGINS + "httpauth.javascript.JavaScriptHttpAuthProperties", version="4.5.2"
        )
        ET.SubElement(plugin, "authType").text = "JAVASCRIPT"
        ET.SubElement(plugin, "script").text = script
        apply_settings(self.source.find("properties"), {"pluginProperties": plugins})

    def xml(self):
        if len(self._destinations) == 0:
            self.add("first", writer("return 'reply';"))
        return ET.tostring(self.root)


def _destinations(peers):
    """Yields the name of a channel, and its destination."""
    yield "tcp", tcp_sender(peers.mllp.port)
    yield "tcp ignoring", tcp_sender(peers.mllp.port, ignoreResponse=True)
    yield "tcp failed", tcp_sender(peers.closed_port)
    yield "http", http_sender(peers.http_200)
    yield "http failed", http_sender(peers.http_500)
    yield "file", file_writer(peers.file, "x")
    yield "channel", ("Channel Writer", "VmDispatcher", {})


def scope_channels(peers, probe, template):
    """Returns channels that take one message each. `probe` gives the code for a place, and
    `template` a destination."""
    channels = []

    def start(name):
        channels.append(Channel(name))
        return channels[-1].set(postprocessingScript=at("postprocessor"))

    def at(script, rest=""):
        return probe(f"{channels[-1].name}, {script}") + rest

    def send(connector, **scripts):
        channel = channels[-1]
        channel.add("first", connector, responseTransformer=at("response transformer"), **scripts)
        channel.add("second", template(channel.name + ", template"))

    sent = start("sent").set(deployScript=at("deploy"), undeployScript=at("undeploy"))
    sent.set(preprocessingScript=at("preprocessor", "return message;"))
    sent.set_attachment_script(at("attachment", "return message;"))
    sent.set_scripts(
        sent.source,
        filter=at("source filter", "return true;"),
        transformer=at("source transformer", "$c('a', 1); $co('b', 1); $r('c', 1);"),
    )
    send(
        writer(at("writer", "return 'reply';")),
        filter=at("filter", "return true;"),
        transformer=at("transformer", "$c('d', 1); $co('e', 1); $r('f', 1);"),
    )

    for name, connector in _destinations(peers):
        start(name)
        send(connector)
    for name, script, settings in (
        ("failed", "throw 'no';", {}),
        ("own response", "return new Response(SENT, 'reply');", {}),
        ("retried", FAILS_ONCE, {"retryCount": 1, "retryIntervalMillis": 1}),
    ):
        start(name)
        send(writer(at("writer", script), **settings))
    start("database")
    send(("Database Writer", "DatabaseDispatcher", {"useScript": True, "query": at("writer")}))

    for name, script in ("filtered", "return false;"), ("filter failed", "throw 'no';"):
        start(name)
        send(writer("return;"), filter=script)
        channels[-1].add("third", writer("return;"), transformer=at("next transformer"))
        channel = start("source " + name)
        channel.set_scripts(channel.source, filter=script)
    start("response failed").add(
        "first", writer("return 'reply';"), responseTransformer="throw 'no';"
    )

    # What a postprocessor sees of a queue depends on timing.
    channels.append(Channel("queued"))
    queues_once = FAILS_ONCE.replace("throw 'no'", "return QUEUED")
    queue = writer(at("writer", queues_once), queueEnabled=True, retryIntervalMillis=1)
    channels[-1].add("first", queue, responseTransformer=at("response transformer"))

    start("batch").set(processBatch=True, batchScript=at("batch", "return reader.readLine();"))
    start("polled").set_poller(
        "JavaScript Reader", "JavaScriptReceiver", script=at("reader", "return 'text';")
    )
    select = (
        "var row = new java.util.HashMap(); row.put('a', 'b'); return Lists.list().append(row);"
    )
    start("polled rows").set_poller(
        "Database Reader",
        "DatabaseReceiver",
        useScript=True,
        updateMode=3,
        select=at("select", select),
        update=at("update"),
    )

    start("listener").set_listener(peers.listener_port, at("authentication", "return true;"))
    return channels


def returning_channels(value, observe):
    """Returns a channel for each kind of script that has a result. `value` is the code of that
    result, and `observe` gives the code that keeps the value of an expression."""
    script = f"return {value};"
    source = "message.getConnectorMessages().get(java.lang.Integer(0))"
    channels = []

    def start(kind, seen):
        channels.append(Channel("result of " + kind).set(postprocessingScript=observe(seen)))
        return channels[-1]

    start("attachment", source + ".getRawData()").set_attachment_script(script)
    start("preprocessor", source + ".getProcessedRawData()").set(preprocessingScript=script)
    start("batch", source + ".getRawData()").set(
        processBatch=True, batchScript="if (reader.readLine() == null) return null; " + script
    )
    start("filter", source + ".getStatus()").set_scripts(channels[-1].source, filter=script)
    start("transformer", source + ".getEncodedData()").set_scripts(
        channels[-1].source, transformer=f"msg = {value};"
    )
    response = "showResponse($r('d1'))"
    start("writer", response).add("first", writer(script))
    start("database", response).add(
        "first", ("Database Writer", "DatabaseDispatcher", {"useScript": True, "query": script})
    )
    for name in "msg", "responseStatus", "responseStatusMessage", "responseErrorMessage":
        seen = source.replace("(0)", "(1)") + ".getStatus() + ' ' + " + response
        start(name, seen).add(
            "first", writer("return 'reply';"), responseTransformer=f"{name} = {value};"
        )
    start("postprocessor", "").set(postprocessingScript=script, responseVariable="Postprocessor")
    return channels
