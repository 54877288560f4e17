# SPDX-License-Identifier: GPL-3.0-or-later
"""Peers that give a prepared answer, destinations that send to them, and the resulting statuses."""

import http.client
import socketserver
import threading
import xml.etree.ElementTree as ET

from harness import DESTINATION

ENVELOPE = '<e:Envelope xmlns:e="http://schemas.xmlsoap.org/soap/envelope/"><e:Body>%s</e:Body></e:Envelope>'
WSDL = """<definitions xmlns="http://schemas.xmlsoap.org/wsdl/" xmlns:s="http://schemas.xmlsoap.org/wsdl/soap/"
  xmlns:t="urn:t" targetNamespace="urn:t"><portType name="T"/><binding name="B" type="t:T"><s:binding/></binding>
<service name="S"><port name="P" binding="t:B"><s:address location="%s"/></port></service></definitions>"""


def reply(status, body=b"", *headers, missing=0):
    lines = [
        f"HTTP/1.1 {status} X",
        "Connection: close",
        f"Content-Length: {len(body) + missing}",
        *headers,
    ]
    return "\r\n".join(lines).encode() + b"\r\n\r\n" + body


class Http(socketserver.StreamRequestHandler):
    """Gives the peer's `answer`, or its `page` for /page."""

    def handle(self):
        is_page = b"/page" in self.rfile.readline()
        body = self.rfile.read(int(http.client.parse_headers(self.rfile).get("Content-Length", 0)))
        if not is_page:
            self.server.received.append(body)
        self.wfile.write(self.server.page if is_page else self.server.answer)


class Peer(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, box, handler, answer=b""):
        super().__init__(("127.0.0.1", 0), handler)
        self.port, self.received, self.answer, self.page = self.server_address[1], [], answer, b""
        self.url = f"http://127.0.0.1:{self.port}/"
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()
        box.callback(self.shutdown)


def http_sender(peer, **settings):
    return (
        "HTTP Sender",
        "HttpDispatcher",
        {"host": peer.url, "content": "${message.rawData}"} | settings,
    )


def soap_sender(box, peer, **settings):
    return (
        "Web Service Sender",
        "WebServiceDispatcher",
        {
            "wsdlUrl": box.files([WSDL % peer.url])[0].as_uri(),
            "service": "{urn:t}S",
            "port": "{urn:t}P",
            "envelope": ENVELOPE % "<a>${message.rawData}</a>",
        }
        | settings,
    )


def with_hl7(file):
    """Gives every transformer in a channel's file the data type HL7 v2, and returns the file."""
    channel = ET.parse(file)
    for transformer in *channel.iter("transformer"), *channel.iter("responseTransformer"):
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = "HL7V2"
            transformer.remove(transformer.find(side + "Properties"))
    channel.write(file)
    return file


def make_strict(box):
    """Gives the level Fail to each warning of a message that can have it."""
    rows = [row for row in box.json("warnings", "--all") if row["category"] == "message"]
    levels = [row["code"] + "=fail" for row in rows if "fail" in row["allowedLevels"]]
    box.run("settings", "--set", "warningLevels=" + ";".join(levels), "--yes")
    box.serve()


def outcomes(box, name, connector=1):
    """Returns each message's status and number of warnings."""
    rows = [message["connectorMessages"][connector] for message in box.engine.messages(name)]
    return [(row["status"], len(row.get("warnings", []))) for row in rows]


def serve_with_response_step(box, sender, step):
    file = box.channel("out", destination=sender, step=step)
    channel = ET.parse(file)
    channel.find(DESTINATION + "responseTransformer/elements").extend(
        channel.find("sourceConnector/transformer/elements")
    )
    channel.write(file)
    box.serve(file)
