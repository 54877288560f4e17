#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the limits under which a message is repeated, missed or altered are reported, and that
the ordinary case beside each is not."""
import http.client
import pathlib
import socket
import socketserver
import subprocess
import sys
import threading
import time
import urllib.request
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import Mllp, reserve_port
from harness import FAST_POLLING, QUEUED, TESTS, check, expect, main, until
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

SOAP_ANSWER = (ENVELOPE % "<ok/>").encode()
OK = reply(200, SOAP_ANSWER)
KEPT_OPEN = OK.replace(b"close", b"keep-alive")
TCP, HTTP = ("TCP Listener", "TcpReceiver"), ("HTTP Listener", "HttpReceiver")


class InTurn(socketserver.StreamRequestHandler):
    """Takes each answer from the list `answer`. An event delays OK until it is set."""

    def handle(self):
        answer = KEPT_OPEN
        while b"keep-alive" in answer and self.rfile.readline():
            body = self.rfile.read(int(http.client.parse_headers(self.rfile)["Content-Length"]))
            answer = self.server.answer.pop(0)
            self.server.received.append(body)
            if isinstance(answer, threading.Event):
                answer.wait()
                answer = OK
            self.wfile.write(answer)


def listener(kind, port, **settings):
    return *kind, {"host": "127.0.0.1", "port": port} | settings


def warned(box, name, text, connector=1):
    """Returns the IDs of the messages that have a warning with this text."""
    return [
        number
        for number, message in enumerate(box.engine.messages(name), 1)
        if text in str(message["connectorMessages"][connector].get("warnings"))
    ]


def problems(box, **parts):
    command = [box.binary, "validate", "--folder", box.channel("checked", **parts)]
    return subprocess.run(command, capture_output=True, text=True).stdout


@check
def a_retry_after_a_lost_answer_warns(box):
    make_strict(box)
    for name, settings in ("queue", QUEUED), ("count", {"retryCount": 1, "retryIntervalMillis": 1}):
        peer = Peer(box, InTurn, [b"", OK, reply(503), OK, OK])
        box.serve(box.channel(name, destination=http_sender(peer, **settings)))
        box.send_all(name, "abc")
        box.wait_for(name, sent=3)
        expect(b"".join(peer.received), b"aabbc")
        expect(warned(box, name, "was retried"), [1])


@check
def a_repetition_by_the_http_client_warns(box):
    for name, sender in ("http", http_sender), ("soap", lambda peer: soap_sender(box, peer)):
        peer = Peer(box, InTurn, [KEPT_OPEN, b"", KEPT_OPEN, KEPT_OPEN, b"", reply(409)])
        box.serve(box.channel(name, destination=sender(peer)))
        box.send_all(name, "abcd")
        expect(len(peer.received), 6)
        expect(warned(box, name, "was retried"), [2, 4])
        expect(
            box.engine.messages(name)[3]["connectorMessages"][1]["sendResult"], "may-have-arrived"
        )


@check
def a_repetition_in_a_script_warns(box):
    make_strict(box)
    moved = reply(307, b"", "Location: /next").replace(b"close", b"keep-alive")
    peer = Peer(box, InTurn, [moved, OK, moved, b"", OK])
    step = f"""var call = new java.net.URL('http://127.0.0.1:{peer.port}/').openConnection();
        call.setDoOutput(true); call.getOutputStream().write(65); call.getResponseCode();"""
    box.serve(box.channel("script", step=step))
    box.send_all("script", "ab")
    box.wait_for("script", sent=2)
    expect(len(peer.received), 5)
    expect(warned(box, "script", "was retried", connector=0), [2])


@check
def a_repair_says_that_it_has_not_looked_for_newer_messages(box):
    peer = Peer(box, InTurn, [reply(503), OK])
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "a")
    for has_work in True, False:
        said = box.run("reprocess", "--channel", "out", "--all").stderr
        expect(b"were not checked" in said, has_work)


@check
def a_login_at_the_proxy_is_no_repetition(box):
    peer = Peer(box, InTurn, [reply(407, b"", 'Proxy-Authenticate: Basic realm="a"'), OK])
    proxy = {"useProxyServer": True, "proxyAddress": "127.0.0.1", "proxyPort": peer.port}
    login = {"useAuthentication": True, "username": "a", "password": "b"}
    box.serve(box.channel("out", destination=http_sender(peer, **proxy, **login)))
    box.send("out", b"a")
    expect(outcomes(box, "out"), [("SENT", 0)])


@check
def a_crash_marks_only_the_messages_in_flight(box):
    variants = {"direct": {}, "queue": QUEUED, "rotating": QUEUED | {"rotate": True}}
    peers = {name: Peer(box, InTurn, [threading.Event(), OK, OK]) for name in variants}
    box.serve(
        *[
            box.channel(name, destination=http_sender(peers[name], **variants[name]))
            for name in variants
        ]
    )
    box.send_all("queue", "ab")
    box.send_all("rotating", "ab")
    box.spawn("send", "--channel", "direct", *box.files("a"))
    until(lambda: all(peer.received for peer in peers.values()), "the first attempts")
    box.kill()

    box.serve()
    box.send("direct", b"b")
    for name in variants:
        box.wait_for(name, sent=2)
    expect([warned(box, name, "was retried") for name in variants], [[1], [1], []])
    expect([warned(box, name, "was interrupted", 0) for name in variants], [[1], [], []])
    expect(box.output("events").count("may repeat a message"), 1)


@check
def a_sender_that_times_out_leaves_a_warning(box):
    frame, post = b"\x0ba\x1c\r", b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\na"
    senders = {"tcp": (TCP, frame), "http": (HTTP, post), "patient": (TCP, frame)}
    ports = {name: reserve_port() for name in senders}
    release = threading.Event()
    peer = Peer(box, InTurn, [release] * 3)
    box.serve(
        *[
            box.channel(name, listener(kind, ports[name], responseVariable="d1"), http_sender(peer))
            for name, (kind, _) in senders.items()
        ]
    )
    connections = {}
    for name, (_, request) in senders.items():
        connections[name] = box.enter_context(socket.create_connection(("127.0.0.1", ports[name])))
        connections[name].sendall(request)
    until(lambda: len(peer.received) == 3, "the sends")

    time.sleep(2)  # The senders' timeout. Any longer one has the same effect.
    connections["tcp"].close()
    connections["http"].close()
    release.set()
    assert connections["patient"].recv(1)
    for name in "tcp", "http":
        until(lambda: warned(box, name, "stopped waiting", 0), f"a warning in {name}", seconds=20)
    expect(warned(box, "patient", "stopped waiting", 0), [])


@check
def a_batch_that_breaks_off_says_where(box):
    make_strict(box)
    port = reserve_port()
    script = "var line = reader.readLine(); if (line == 'bad') throw 'no'; return line;"
    box.serve(
        box.channel("in", listener(TCP, port, processBatch=True), settings={"batchScript": script})
    )
    expect(Mllp(port).send(b"a\nb\nbad\nc"), None)
    box.wait_for("in", sent=2)
    expect(warned(box, "in", "broke off", 0), [2])


@check
def a_file_that_grows_while_it_is_processed_is_reported(box):
    (file,) = box.files("a")
    settings = {"host": file.parent, "afterProcessingAction": "DELETE", "checkFileAge": False}
    step = f"if (msg == 'a') FileUtil.write('{file}', true, 'b');"
    box.serve(
        box.channel("in", ("File Reader", "FileReceiver", settings | FAST_POLLING), step=step)
    )
    box.wait_for("in", received=2)
    box.engine.stop()
    expect((box.data / "millrace.log").read_text().count("A file has grown"), 1)


@check
def an_id_that_is_never_counted_up_warns_when_it_replaces_a_file(box):
    settings = {
        "host": box.folder / "out",
        "outputPattern": "${message.messageId}",
        "outputAppend": False,
        "template": "${message.rawData}",
    }
    writer = "File Writer", "FileDispatcher", settings
    box.serve(box.channel("out", destination=writer, settings={"messageStorageMode": "DISABLED"}))
    box.send_all("out", "ab")
    box.engine.stop()
    assert "replaces a file" in (box.data / "millrace.log").read_text()


@check
def utf8_that_is_read_as_latin1_warns(box):
    port = reserve_port()
    box.serve(box.channel("in", listener(HTTP, port)))
    for body, kind in [
        ("Zoë".encode(), "text/plain"),
        ("Zoë".encode("latin-1"), "text/plain"),
        ("Zoë".encode(), "text/plain; charset=UTF-8"),
        ('"Zoë"'.encode(), "application/json"),
        ("Zoë".encode(), "application/pdf"),
        (b"Zoe", "text/plain"),
    ]:
        request = urllib.request.Request(f"http://127.0.0.1:{port}/", body, {"Content-Type": kind})
        urllib.request.urlopen(request).close()
    expect(warned(box, "in", "looks like UTF-8", 0), [1])


@check
def parameters_that_are_left_out_warn(box):
    sender = http_sender(Peer(box, Http, OK), useParametersVariable=True, parametersVariable="p")
    step = """var values = {text: 'a=1', object: {a: 1}, empty: {}, java: new java.util.HashMap()};
              if (msg != 'unset') $c('p', values[msg]);"""
    box.serve(box.channel("out", destination=sender, step=step))
    box.send_all("out", ["unset", "text", "object", "empty", "java"])
    expect(outcomes(box, "out"), [("SENT", 0), ("SENT", 1)] + [("SENT", 0)] * 3)


@check
def a_dropped_part_of_a_soap_response_warns(box):
    root = b"--b\r\nContent-Type: text/xml\r\n\r\n" + SOAP_ANSWER + b"\r\n"
    bodies = root + b"--b\r\nContent-ID: <scan>\r\n\r\nPDF\r\n--b--", root + b"--b--"
    answers = [reply(200, body, "Content-Type: multipart/related; boundary=b") for body in bodies]
    box.serve(box.channel("out", destination=soap_sender(box, Peer(box, InTurn, answers))))
    box.send_all("out", "ab")
    expect(outcomes(box, "out"), [("SENT", 1), ("SENT", 0)])


@check
def problems_names_a_subscription_that_misses_messages(box):
    for topic, durable in (True, False), (True, True), (False, False):
        settings = {
            "destinationName": "a",
            "clientId": "c",
            "topic": topic,
            "durableTopic": durable,
        }
        found = problems(box, source=("JMS Listener", "JmsReceiver", settings))
        expect("misses what is published" in found, topic and not durable)


@check
def problems_names_a_rotation_that_defeats_the_thread_assignment(box):
    for rotate, variable in (True, "mrn"), (False, "mrn"), (True, ""):
        settings = QUEUED | {
            "threadCount": 2,
            "rotate": rotate,
            "threadAssignmentVariable": variable,
        }
        found = problems(box, destination=("TCP Sender", "TcpDispatcher", settings))
        expect("is overtaken" in found, rotate and variable != "")


@check
def problems_names_attachments_that_are_discarded(box):
    for handler, stores, mode, is_lost in [
        ("DICOM", False, "PRODUCTION", True),
        ("DICOM", True, "DISABLED", True),
        ("DICOM", True, "PRODUCTION", False),
        ("None", False, "DISABLED", False),
    ]:
        settings = {
            "attachmentProperties/type": handler,
            "storeAttachments": stores,
            "messageStorageMode": mode,
        }
        expect("sent without them" in problems(box, settings=settings), is_lost)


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

    box.serve(file)
    box.send("c", b'5,"Bud,x\n6,Roe,y\n')
    box.wait_for("c", sent=1)
    expect(warned(box, "c", "quote is not closed", connector=1), [1])


@check
def a_restore_says_that_it_repeats_the_queues(box):
    box.serve()
    box.run("backup", box.folder / "backup")
    box.data = box.folder / "restored"
    assert b"delivered since" in box.run("restore", box.folder / "backup").stderr


if __name__ == "__main__":
    sys.exit(main(__doc__))
