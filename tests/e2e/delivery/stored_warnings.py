#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks which warnings a message gets on its way, how long they last, and who is alerted."""

import pathlib
import socket
import socketserver
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import Mllp, reserve_port
from harness import QUEUED, TESTS, check, expect, main, until
from scripted_peers import (
    ENVELOPE,
    Http,
    Peer,
    http_sender,
    make_strict,
    outcomes,
    reply,
    soap_sender,
)
from warning_checks import (
    OK,
    RETRIES,
    SOAP_ANSWER,
    Frames,
    InTurn,
    Smtp,
    codes_of,
    listener,
    smtp_sender,
    tcp_sender,
    warned,
    warnings_of,
)

DOSE = "5 μg ≥3".encode()
LATIN = "ISO-8859-1"
ALERT = """<alertModel version="4.5.2"><id>{0}</id><name>{0}</name><enabled>true</enabled>
<trigger class="defaultTrigger"><alertChannels><newChannelSource>true</newChannelSource>
<newChannelDestination>true</newChannelDestination></alertChannels>
<errorEventTypes><errorEventType>{0}</errorEventType></errorEventTypes></trigger>
<actionGroups><alertActionGroup><actions><alertAction><protocol>Channel</protocol><recipient>alerts</recipient>
</alertAction></actions><template>{0} $errorType</template></alertActionGroup></actionGroups></alertModel>"""


@check
def parameters_that_would_be_left_out_fail(box):
    sender = http_sender(Peer(box, Http, OK), useParametersVariable=True, parametersVariable="p")
    step = """var values = {text: 'a=1', object: {a: 1}, empty: {}, java: new java.util.HashMap()};
              if (msg != 'unset') $c('p', values[msg]);"""
    box.serve(box.channel("out", destination=sender, step=step))
    box.send_all("out", ["unset", "text", "object", "empty", "java"])
    expect(outcomes(box, "out"), [("SENT", 0), ("ERROR", 1)] + [("SENT", 0)] * 3)


@check
def a_dropped_part_of_a_soap_response_warns(box):
    root = b"--b\r\nContent-Type: text/xml\r\n\r\n" + SOAP_ANSWER + b"\r\n"
    bodies = root + b"--b\r\nContent-ID: <scan>\r\n\r\nPDF\r\n--b--", root + b"--b--"
    answers = [reply(200, body, "Content-Type: multipart/related; boundary=b") for body in bodies]
    box.serve(box.channel("out", destination=soap_sender(box, Peer(box, InTurn, answers))))
    box.send_all("out", "ab")
    expect(outcomes(box, "out"), [("SENT", 1), ("SENT", 0)])


@check
def an_unclosed_quote_warns_where_the_text_is_parsed(box):
    case = ET.parse(TESTS / "cases/delimited_batch_delim/channel.xml")
    kind = case.find("sourceConnector/transformer/inboundProperties").attrib
    texts = '5,"Bud,x\n6,Roe,y\n', '5,"Bud,x\n6,"Roe",y\n', '5,"a\nb" ,3" nail,"Bud" Roe,""""\r\n'
    for name, expected in ("script", [1, 2]), ("batch", [1, 2]), ("relay", []):
        file = box.channel(name, settings={"processBatch": name == "batch"})
        channel = ET.parse(file)
        transformer = channel.find("sourceConnector/transformer")
        if name != "script":
            transformer.find("elements").clear()
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = "DELIMITED"
            transformer.remove(transformer.find(side + "Properties"))
            ET.SubElement(transformer, side + "Properties", kind)
        channel.write(file)

        box.serve(file)
        box.send_all(name, texts)
        expect(warned(box, name, "quote is not closed", connector=0), expected)


@check
def regenerating_keeps_the_warnings_of_the_transformer(box):
    case = ET.parse(TESTS / "cases/delimited_batch_delim/channel.xml")
    kind = case.find("sourceConnector/transformer/inboundProperties").attrib
    settings = {**QUEUED, "regenerateTemplate": True, "script": "return SENT;"}
    file = box.channel("c", destination=("JavaScript Writer", "JavaScriptDispatcher", settings))
    channel = ET.parse(file)
    transformer = channel.find("destinationConnectors/connector/transformer")
    transformer[:] = [channel.find("sourceConnector/transformer/elements")]
    for side in "inbound", "outbound":
        ET.SubElement(transformer, side + "DataType").text = "DELIMITED"
        ET.SubElement(transformer, side + "Properties", kind)
    channel.write(file)

    box.run("warnings", "--set", "unclosed-quote=warn", "--yes")
    box.serve(file)
    box.send("c", b'5,"Bud,x\n6,Roe,y\n')
    box.wait_for("c", sent=1)
    expect(warned(box, "c", "quote is not closed", connector=1), [1])


@check
def a_broken_segment_warns_once(box):
    def writer(template):
        settings = {"host": box.folder, "outputPattern": "out", "template": template}
        return "File Writer", "FileDispatcher", settings

    attach = "addAttachment(FileUtil.encode(FileUtil.decode(Array(201).join('A'))), 'a/b')"
    encoded = writer("${message.encodedData}")
    channels = {
        "step": (encoded, "msg = msg + 'no\\r\\ngrowth';"),
        "variable": (writer("${message.encodedData}${v}"), "$c('v', 'no\\ngrowth');"),
        "attachment": (encoded, f"msg = msg + {attach}.getAttachmentId();"),
        "separator": (writer("${message.encodedData}\n-----\n"), "1;"),
        "trailer": (writer("${v}<END>"), "$c('v', msg + '\\r');"),
        "before_trailer": (writer("${v}<END>"), "$c('v', msg + 'no\\rgrowth\\r');"),
        "rest_of_segment": (writer("${v}|F"), "$c('v', msg + '\\r');"),
    }
    box.serve(*(box.channel(name, None, *rest) for name, rest in channels.items()))
    for name in channels:
        box.send_all(name, ["MSH|^~\\&\rOBX|", "MSH|^~\\&\rbroken before\rOBX|"])
        first, second = warnings_of(box, name)
        is_broken = name not in ("separator", "trailer")
        expect(["Line 3 of the HL7" in text for text in first], [True] * is_broken)
        expect(second, [])


@check
def the_late_warning_of_a_queue_outlasts_the_postprocessor(box):
    # The second operation waits for the first, and that for the message in the channel "busy".
    wait = "while (!(%s)) java.lang.Thread.sleep(5);"
    operate = (
        "ChannelUtil.stopChannel('busy'); var last = ChannelUtil.stopConnector('busy', 9);"
        "$g('go', true);" + wait % "last.isDone()"
    )
    postprocessor = wait % "ChannelUtil.getSentCount('a', 1) > 0"
    postprocessor += "new java.io.File('%s').mkdir();" % (box.folder / "missing/a")
    writer = "JavaScript Writer", "JavaScriptDispatcher", QUEUED | {"script": operate}
    box.serve(
        box.channel("busy", step="$g('in', true);" + wait % "$g('go')"),
        box.channel("a", None, writer, wait % "$g('in')", {"postprocessingScript": postprocessor}),
    )
    held = threading.Thread(target=box.send_all, args=("busy", ["1"]))
    held.start()
    box.send_all("a", ["1"])
    held.join()
    until(lambda: len(warnings_of(box, "a")[0]) > 1, "both warnings")
    first, second = warnings_of(box, "a")[0]
    assert "mkdir" in first and "ChannelUtil.stopConnector failed" in second, (first, second)


class LateRejection(socketserver.StreamRequestHandler):
    """Commits to each message, and rejects the first once its server's `answer` is set."""

    def handle(self):
        for number in 1, 2:
            while self.rfile.read(1) not in (b"\x1c", b""):
                pass
            self.wfile.write(b"\vMSH|^~\\&\rMSA|CA|%d\r\x1c\r" % number)
            if number == 1:
                self.server.answer.wait()
                self.wfile.write(b"\vMSH|^~\\&\rMSA|AE|1|Smith\r\x1c\r")
                self.server.received.append(number)


@check
def a_late_rejection_fails_and_a_false_msh_18_warns(box):
    peer, port = Peer(box, LateRejection, threading.Event()), reserve_port()
    source = "TCP Listener", "TcpReceiver", {"port": port, "charsetEncoding": LATIN}
    box.serve(box.channel("a", source, tcp_sender(peer, keepConnectionOpen=True, sendTimeout=0)))
    message = b"MSH|^~\\&|||||||A|%d||||||||%s\rOBX|\xb5g"
    connection = Mllp(port)
    box.callback(connection.close)
    connection.socket.sendall(b"\v" + message % (1, b"8859/1") + b"\x1c\r")
    box.wait_for("a", sent=1)
    peer.answer.set()
    until(lambda: peer.received, "the rejection")
    connection.socket.sendall(b"\v" + message % (2, b"UNICODE UTF-8") + b"\x1c\r")
    box.wait_for("a", sent=1, error=1)
    first, second = warnings_of(box, "a")
    expect(first[0], "MSH-18 declares the character set ISO-8859-1, but the connector uses UTF-8.")
    assert "rejected the message in a second acknowledgment (AE)" in first[1], first
    expect(second, ["MSH-18 declares the character set UTF-8, but the connector uses ISO-8859-1."])


@check
def characters_that_an_encoding_lacks_fail(box):
    web, mail, tcp = (
        Peer(box, Http, reply(200)),
        Peer(box, Smtp, b"250 ok\r\n"),
        Peer(box, Frames, b"ok"),
    )
    query = ET.fromstring(
        "<parameters><entry><string>a</string><list><string>${message.rawData}</string></list></entry></parameters>"
    )
    senders = {
        "body": http_sender(web, charset=LATIN, **RETRIES),
        "query": http_sender(web, charset=LATIN, method="get", parameters=query),
        "mail": smtp_sender(mail, charsetEncoding=LATIN),
        "tcp": tcp_sender(tcp, charsetEncoding=LATIN, **QUEUED),
        "file": (
            "File Writer",
            "FileDispatcher",
            {
                "host": box.folder,
                "outputPattern": "out",
                "charsetEncoding": LATIN,
                "template": "${message.rawData}",
            },
        ),
    }
    box.serve(*(box.channel(name, destination=sender) for name, sender in senders.items()))
    for name in senders:
        box.send(name, DOSE)
        box.send(name, b"plain")
        box.wait_for(name, sent=1)
        expect((name, outcomes(box, name)), (name, [("ERROR", 1), ("SENT", 0)]))
    expect([len(peer.received) for peer in (web, mail, tcp)], [2, 1, 1])
    expect((box.folder / "out").read_bytes(), b"plain")


@check
def doubtful_input_warns_or_fails(box):
    def post(port, content_type, body, method="POST", path="/"):
        length = "" if body is None else f"Content-Length: {len(body)}\r\n"
        with socket.create_connection(("127.0.0.1", port), 60) as connection:
            connection.sendall(
                f"{method} {path} HTTP/1.1\r\nHost: a\r\nContent-Type: {content_type}\r\n{length}\r\n".encode()
                + (body or b"")
            )
            connection.shutdown(socket.SHUT_WR)
            connection.makefile("rb").read()

    def send_all():
        post(web_port, "application/x-www-form-urlencoded", b"a=1")
        post(web_port, "application/json", None)
        post(web_port, "text/plain; charset=US-ASCII", b"Jos\xe9")
        post(web_port, "text/plain", None, "GET")
        call = ENVELOPE % '<acceptMessage xmlns="http://ws.connectors.connect.mirth.com/"/>'
        post(soap_port, "text/xml", call.encode(), path="/services/Mirth")

    web, web_port = listener(
        box, "web", ("HTTP Listener", "HttpReceiver"), respondAfterProcessing=False
    )
    soap, soap_port = listener(box, "soap", ("Web Service Listener", "WebServiceReceiver"))
    box.serve(web, soap)
    send_all()
    expect(outcomes(box, "soap", 0), [("TRANSFORMED", 1)])
    box.wait_for("web", sent=3, error=1)
    make_strict(box)
    send_all()
    box.wait_for("web", sent=4, error=4, queued=0)
    expect(outcomes(box, "web", 0), ([("TRANSFORMED", 1)] * 3 + [("TRANSFORMED", 0)]) * 2)
    expect(
        [status for status, _ in outcomes(box, "web")],
        ["SENT", "SENT", "ERROR", "SENT", "ERROR", "ERROR", "ERROR", "SENT"],
    )
    expect(outcomes(box, "soap"), [("SENT", 0), ("ERROR", 0)])


@check
def only_alerts_for_warnings_get_them(box):
    file, port = listener(
        box,
        "in",
        step="$r('dose', '5 μg'); if (msg == 'bad') throw 'no';",
        responseVariable="dose",
        charsetEncoding=LATIN,
    )
    box.serve(file, box.channel("alerts"))
    for kind in "ANY", "MESSAGE_WARNING":
        box.output("import", *box.files([ALERT.format(kind)]))
        box.output("alerts", "--enable", kind)
    expect(Mllp(port).send(b"a"), b"5 ?g")
    until(lambda: codes_of(box, "in") == [["damaged-reply"]], "the warning about the reply")
    box.send("in", b"bad")
    box.wait_for("alerts", sent=2)
    expect(
        sorted(
            message["connectorMessages"][0]["content"]["raw"]["text"]
            for message in box.engine.messages("alerts")
        ),
        ["ANY Transformer", "MESSAGE_WARNING Message Warning"],
    )


if __name__ == "__main__":
    sys.exit(main(__doc__))
