#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks stored warnings, and the statuses that result from peers that answer oddly."""
import gzip
import json
import pathlib
import socket
import socketserver
import sys
import threading
import urllib.request
import xml.etree.ElementTree as ET
import zlib

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from driver import Mllp, adt, reserve_port
from harness import QUEUED, check, expect, main, until
from scripted_peers import (
    ENVELOPE,
    Http,
    Peer,
    http_sender,
    make_strict,
    outcomes,
    reply,
    serve_with_response_step,
    soap_sender,
)

DOSE, LATIN = "5 μg ≥3".encode(), "ISO-8859-1"
RETRIES = {"retryCount": 2, "retryIntervalMillis": 1}
ALERT = """<alertModel version="4.5.2"><id>{0}</id><name>{0}</name><enabled>true</enabled>
<trigger class="defaultTrigger"><alertChannels><newChannelSource>true</newChannelSource>
<newChannelDestination>true</newChannelDestination></alertChannels>
<errorEventTypes><errorEventType>{0}</errorEventType></errorEventTypes></trigger>
<actionGroups><alertActionGroup><actions><alertAction><protocol>Channel</protocol><recipient>alerts</recipient>
</alertAction></actions><template>{0} $errorType</template></alertActionGroup></actionGroups></alertModel>"""


class HastyHttp(socketserver.StreamRequestHandler):
    """Gives its `answer` to the head of a request, and hangs up in the middle of the body."""

    def handle(self):
        self.server.received.append(self.rfile.readline())
        self.wfile.write(self.server.answer)
        self.rfile.read(1 << 18)


class Smtp(socketserver.StreamRequestHandler):
    """Hangs up after its `answer` to the content."""

    def handle(self):
        self.wfile.write(b"220 a\r\n")
        while self.rfile.readline() not in (b"DATA\r\n", b""):
            self.wfile.write(b"250 ok\r\n")
        self.wfile.write(b"354 go\r\n")
        self.server.received.append(
            b"".join(iter(lambda: self.rfile.readline() or b".\r\n", b".\r\n"))
        )
        self.wfile.write(self.server.answer)


class Frames(socketserver.StreamRequestHandler):
    """Gives every MLLP frame the same `answer`."""

    def handle(self):
        for byte in iter(lambda: self.rfile.read(1), b""):
            if byte == b"\x1c":
                self.server.received.append(byte)
                self.wfile.write(b"\x0b" + self.server.answer + b"\x1c\r")


def smtp_sender(peer, **settings):
    return (
        "SMTP Sender",
        "SmtpDispatcher",
        {
            "smtpHost": "127.0.0.1",
            "smtpPort": peer.port,
            "to": "a@b.test",
            "from": "c@d.test",
            "body": "${message.rawData}",
        }
        | settings,
    )


def tcp_sender(peer, **settings):
    return "TCP Sender", "TcpDispatcher", {"remotePort": peer.port} | settings


def send_results(box, name):
    return [each["connectorMessages"][1]["sendResult"] for each in box.engine.messages(name)]


def listener(box, name, kind=("TCP Listener", "TcpReceiver"), step="1;", **settings):
    port = reserve_port()
    return (
        box.channel(name, (*kind, {"host": "127.0.0.1", "port": port} | settings), step=step),
        port,
    )


def warnings_of(box, name):
    """Returns the warnings of all connectors of each message."""
    return [
        [text for row in message["connectorMessages"] for text in row.get("warnings", [])]
        for message in box.engine.messages(name)
    ]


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
def a_late_rejection_and_a_false_msh_18_warn(box):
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
    box.wait_for("a", sent=2)
    expect(
        warnings_of(box, "a"),
        [
            ["MSH-18 declares the character set ISO-8859-1, but the connector uses UTF-8."],
            [
                "MSH-18 declares the character set UTF-8, but the connector uses ISO-8859-1.",
                "In a later acknowledgment (AE), the peer has rejected a message. Control ID: 1",
            ],
        ],
    )


@check
def each_message_of_a_batch_has_its_own_msh_18_checked(box):
    message = "MSH|^~\\&|||||||A|1||||||||%s\rOBX|µg\r"
    batch = "".join(message % name for name in ("8859/1", "UNICODE UTF-8", "8859/15")).encode()
    script = "var a = reader.readLine(); return a && a + '\\r' + reader.readLine();"
    split = {"sourceConnector/transformer/inboundProperties//batchScript": script}
    ports = {"Http": reserve_port(), "Tcp": reserve_port()}
    files = []
    for name, port in ports.items():
        source = f"{name.upper()} Listener", f"{name}Receiver", {"port": port, "processBatch": True}
        files.append(box.channel(name, source, settings=split))
    box.serve(*files)
    headers = {"Content-Type": "text/plain; charset=UTF-8"}
    request = urllib.request.Request(f"http://127.0.0.1:{ports['Http']}/", batch, headers)
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).close()
    connection = Mllp(ports["Tcp"])
    box.callback(connection.close)
    connection.socket.sendall(b"\v" + batch + b"\x1c\r")
    warning = "MSH-18 declares the character set ISO-8859-%d, but the connector uses UTF-8."
    for name in ports:
        box.wait_for(name, sent=3)
        expect(warnings_of(box, name), [[warning % 1], [], [warning % 15]])


@check
def a_batch_without_a_message_is_an_event(box):
    file = box.files(["abc"])[0]
    reader = {"host": file.parent, "processBatch": True, "afterProcessingAction": "DELETE"}
    reader |= {"pollOnStart": True, "checkFileAge": False}
    script = {"sourceConnector/transformer/inboundProperties//batchScript": "return null;"}
    box.serve(box.channel("a", ("File Reader", "FileReceiver", reader), settings=script))
    events = until(lambda: box.json("events", "--text", "contained no message"), "the event")
    expect([(each["level"], each["attributes"]["bytes"]) for each in events], [("WARNING", "3")])


@check
def replaced_characters_warn_or_fail(box):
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
    box.wait_for("tcp", sent=1)
    expect(outcomes(box, "file"), [("SENT", 1)])
    make_strict(box)
    for name in senders:
        box.send(name, DOSE)
        box.send(name, b"plain")
        box.wait_for(name, sent=2)
        expect((name, outcomes(box, name)), (name, [("SENT", 1), ("ERROR", 1), ("SENT", 0)]))
    expect([len(peer.received) for peer in (web, mail, tcp)], [4, 2, 2])
    expect((box.folder / "out").read_bytes(), b"5 ?g ?3plain")
    found = box.output("messages", "--channel", "file", "--warnings").splitlines()
    expect(
        sorted(json.loads(line)["messageId"] for line in found),
        [m["messageId"] for m in box.engine.messages("file")[:2]],
    )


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
    box.wait_for("web", sent=4)
    make_strict(box)
    send_all()
    box.wait_for("web", sent=5, error=3, queued=0)
    expect(
        outcomes(box, "web", 0),
        [("TRANSFORMED", 1)] * 3 + [("TRANSFORMED", 0)] + [("ERROR", 1)] * 3 + [("TRANSFORMED", 0)],
    )
    expect(outcomes(box, "soap", 0)[1], ("ERROR", 1))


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
    until(lambda: outcomes(box, "in", 0) == [("TRANSFORMED", 1)], "the warning about the reply")
    box.send("in", b"bad")
    box.wait_for("alerts", sent=2)
    expect(
        sorted(
            message["connectorMessages"][0]["content"]["raw"]["text"]
            for message in box.engine.messages("alerts")
        ),
        ["ANY TRANSFORMER", "MESSAGE_WARNING MESSAGE_WARNING"],
    )


def expect_one_attempt_each(box, peer, sender, cases):
    """Sends one message for each (answer, page, status, number of warnings)."""
    box.serve(box.channel("out", destination=sender))
    for peer.answer, peer.page, *_ in cases:
        box.send("out", b"a")
    expect((outcomes(box, "out"), len(peer.received)), ([case[2:] for case in cases], len(cases)))


@check
def accepted_http_requests_are_not_repeated(box):
    peer, see_other = Peer(box, Http), reply(303, b"", "Location: /page")
    expect_one_attempt_each(
        box,
        peer,
        http_sender(peer, **RETRIES),
        [
            (reply(200, b"ok", "Content-Encoding: UTF-8"), b"", "SENT", 0),
            (
                reply(200, gzip.compress(zlib.compress(b"ok")), "Content-Encoding: deflate, gzip"),
                b"",
                "SENT",
                0,
            ),
            (reply(200, b"plain", "Content-Encoding: gzip"), b"", "SENT", 1),
            (reply(200, b"half", missing=4), b"", "SENT", 1),
            (reply(302, b"", "Location: /page"), b"", "ERROR", 0),
            (see_other, reply(200, b"Saved. <input name=password-hint>"), "SENT", 0),
            (see_other, reply(503), "ERROR", 0),
            (see_other, b"", "ERROR", 0),
        ],
    )


@check
def an_interrupted_upload_is_not_sent(box):
    peer = Peer(box, HastyHttp, reply(200, missing=4))
    box.serve(box.channel("out", destination=http_sender(peer, content="${message.rawData}" * 16)))
    box.send("out", b"a" * (1 << 20))  # In all, more than the sockets can buffer.
    box.wait_for("out", sent=0, error=1)


@check
def a_doubtful_response_does_not_end_retries(box):
    peer = Peer(box, Http, reply(200, b"half", missing=4))
    serve_with_response_step(
        box,
        http_sender(peer, **QUEUED),
        "if ($('responseStatusCode') == 200 && !$gc('tried')) { $gc('tried', true); responseStatus = QUEUED; }",
    )
    make_strict(box)
    box.send("out", b"a")
    until(lambda: outcomes(box, "out")[0][0] in ("SENT", "ERROR"), "the second attempt")
    expect((outcomes(box, "out"), len(peer.received)), ([("SENT", 2)], 2))
    assert "Possible duplicate" in warnings_of(box, "out")[0][1]


@check
def a_response_transformer_can_accept_a_302(box):
    peer = Peer(box, Http, reply(302, b"", "Location: /page"))
    serve_with_response_step(
        box, http_sender(peer), "if ($('responseStatusCode') == 302) responseStatus = SENT;"
    )
    box.send("out", b"a")
    expect(outcomes(box, "out"), [("SENT", 0)])


@check
def accepted_soap_calls_are_not_repeated(box):
    peer = Peer(box, Http)
    expect_one_attempt_each(
        box,
        peer,
        soap_sender(box, peer, oneWay=True, **RETRIES),
        [
            (reply(200, (ENVELOPE % "").encode(), "Content-Encoding: UTF-8"), b"", "SENT", 0),
            (reply(200, b'{"error": "sign in"}'), b"", "ERROR", 0),
            (reply(200, b"<e:", missing=4), b"", "ERROR", 0),
            (reply(302, b"", "Location: /page"), reply(200), "ERROR", 0),
        ],
    )


@check
def accepted_mail_is_not_repeated(box):
    peer = Peer(box, Smtp)
    expect_one_attempt_each(
        box,
        peer,
        smtp_sender(peer, **RETRIES),
        [
            (answer, b"", "SENT", 0)
            for answer in (b"250 ok\r\n", b"250-queued\r\n", b"251 forwarded\r\n")
        ],
    )


@check
def a_constant_acknowledgment_repeats_nothing(box):
    peer = Peer(box, Frames, b"MSH|^~\\&|\rMSA|AA|1\r")
    box.serve(
        box.channel(
            "out",
            destination=tcp_sender(
                peer, keepConnectionOpen=True, sendTimeout=0, responseTimeout=2000, **RETRIES
            ),
        )
    )
    for control in b"1", b"2", b"3":
        box.send("out", adt(control))
    expect(
        (outcomes(box, "out"), len(peer.received)), ([("SENT", 0), ("ERROR", 0), ("SENT", 0)], 3)
    )


@check
def an_ignored_nack_is_unconfirmed(box):
    nack, off = b"MSH|^~\\&|\rMSA|AE|1\r", {"validateResponse": False}
    tcp, web = Peer(box, Frames, nack), Peer(box, Http, reply(200, nack))
    senders = {"tcp": tcp_sender(tcp, **off), "web": http_sender(web, **off, **QUEUED)}
    box.serve(*(box.channel(name, destination=sender) for name, sender in senders.items()))
    for name in senders:
        box.send(name, adt(b"1"))
        box.wait_for(name, sent=1)
        expect(outcomes(box, name), [("SENT", 1)])
        (found,) = box.json("messages", "--channel", name, "--query", "outcome:unconfirmed")
        expect((found["outcome"], found["doubt"]), ("unconfirmed", "ignored-nack"))
    expect(json.loads(box.output("status"))["attention"]["unresolved"], 0)
    tcp.answer = nack.replace(b"AE", b"AA")
    box.send("tcp", adt(b"1"))
    expect(box.engine.messages("tcp")[1]["outcome"], "delivered")


@check
def a_nack_that_makes_the_response_transformer_throw_is_a_refusal(box):
    peer = Peer(box, Frames, b"MSH|^~\\&|\rMSA|AR|1\r")
    serve_with_response_step(
        box,
        tcp_sender(peer, validateResponse=False),
        "if (/MSA/.test(msg)) throw 'no';",
    )
    box.send("out", adt(b"1"))
    row = box.engine.messages("out")[0]["connectorMessages"][1]
    expect((row["status"], row["sendResult"]), ("ERROR", "refused"))


@check
def a_send_from_a_queue_that_a_crash_interrupts_may_have_arrived(box):
    class Silent(socketserver.StreamRequestHandler):
        def handle(self):
            self.server.received.append(self.rfile.read(1))
            self.rfile.read()

    peer = Peer(box, Silent)
    box.serve(box.channel("out", destination=tcp_sender(peer, responseTimeout=0, **QUEUED)))
    box.send_all("out", ["m1", "m2"])
    until(lambda: peer.received, "the send")
    box.kill()
    box.serve()
    expect(send_results(box, "out"), ["may-have-arrived", "not-sent"])
    box.kill()  # A stop would wait for the peer.


@check
def a_file_is_not_sent_to_a_server_that_is_down(box):
    schemes, host = ("FTP", "SFTP", "WEBDAV"), f"127.0.0.1:{reserve_port()}/in"
    settings = {"host": host, "outputPattern": "a", "outputAppend": False, "template": "x"}
    box.serve(
        *(
            box.channel(
                scheme, destination=("File Writer", "FileDispatcher", settings | {"scheme": scheme})
            )
            for scheme in schemes
        )
    )
    for scheme in schemes:
        box.send(scheme, b"a")
        expect((scheme, send_results(box, scheme)), (scheme, ["not-sent"]))


def send_and_close(port, content):
    with socket.create_connection(("127.0.0.1", port), 60) as connection:
        connection.sendall(b"\x0b" + content + b"\x1c\r")


@check
def a_stop_processes_what_waits_for_a_connection_or_for_memory(box):
    class Held(Frames):
        def handle(self):
            entered.set()
            released.wait(60)
            super().handle()

    entered, released, port = threading.Event(), threading.Event(), reserve_port()
    peer = Peer(box, Held, b"ok")
    source = {"host": "127.0.0.1", "port": port, "maxConnections": 1, "responseVariable": "None"}
    sender = tcp_sender(peer, responseTimeout=0, validateResponse=False)
    box.serve(box.channel("in", ("TCP Listener", "TcpReceiver", source), sender))
    send_and_close(port, b"1")
    assert entered.wait(60)
    send_and_close(port, b"2")  # It reaches the channel only after the stop has begun.
    stop = threading.Thread(target=box.output, args=["stop", "--channel", "in"])
    stop.start()
    until(lambda: "STOPPING" in box.output("status").upper(), "the stop")
    released.set()
    stop.join()
    expect(len(peer.received), 2)


@check
def a_peer_that_has_closed_is_served_beyond_max_connections(box):
    file, port = listener(
        box, "in", step="$r('ok', 'ok');", responseVariable="ok", maxConnections=1
    )
    box.serve(file)
    steady = Mllp(port)
    expect(steady.send(b"1"), b"ok")
    send_and_close(port, b"2")
    box.wait_for("in", received=2)
    expect(steady.send(b"3"), b"ok")


@check
def a_file_reader_in_raw_mode_is_offered_the_source_queue(box):
    for is_off in True, False:
        settings = {"host": box.folder, "fileFilter": "*.none", "respondAfterProcessing": is_off}
        reader = "File Reader", "FileReceiver", settings
        file = box.channel("in", reader, settings={"messageStorageMode": "RAW"})
        box.serve(file)
        expect("Turn on the source queue" in box.output("validate", "--channel", "in"), is_off)


@check
def a_cut_frame_does_not_join_the_next(box):
    file, port = listener(box, "in", step="$r('ok', 'ok');", responseVariable="ok")
    box.serve(file)
    whole = b"MSH#^~\\&#\rNTE#\x0bFHS: normal"
    expect(Mllp(port).send(b"MSH|^~\\&|\rPID|1\x0b" + whole), b"ok")
    expect(
        box.engine.messages("in")[0]["connectorMessages"][0]["content"]["raw"]["text"],
        whole.decode(),
    )


@check
def truncated_tls_is_an_error(box):
    ca = Authority(box.folder)
    ca.issue("own").install(box.options.millrace, box.data)
    file, port = listener(
        box,
        "in",
        pluginPointName="Basic",
        startOfMessageBytes="",
        endOfMessageBytes="",
        responseVariable="None",
        pluginProperties=ET.fromstring(f"<pluginProperties>{tls_plugin('own')}</pluginProperties>"),
    )
    box.serve(file)
    for end in lambda client: client.unwrap(), lambda client: client.shutdown(socket.SHUT_WR):
        with ca.client_context().wrap_socket(
            socket.create_connection(("127.0.0.1", port), 60), server_hostname="localhost"
        ) as client:
            client.sendall(b"part")
            end(client)
            client.makefile("rb").read()
    expect(outcomes(box, "in", 0), [("TRANSFORMED", 0), ("ERROR", 0)])


if __name__ == "__main__":
    sys.exit(main(__doc__))
