# SPDX-License-Identifier: GPL-3.0-or-later
"""Channels, peers and queries for the tests of warnings and problems."""

import http.client
import socketserver
import threading

from driver import reserve_port
from scripted_peers import ENVELOPE, reply

SOAP_ANSWER = (ENVELOPE % "<ok/>").encode()
OK = reply(200, SOAP_ANSWER)
KEPT_OPEN = OK.replace(b"close", b"keep-alive")
TCP = ("TCP Listener", "TcpReceiver")
HTTP = ("HTTP Listener", "HttpReceiver")
RETRIES = {"retryCount": 2, "retryIntervalMillis": 1}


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


def local_source(kind, port, **settings):
    return *kind, {"host": "127.0.0.1", "port": port} | settings


def warned(box, name, text, connector=1):
    """Returns the IDs of the messages that have a warning with this text."""
    return [
        number
        for number, message in enumerate(box.engine.messages(name), 1)
        if text in str(message["connectorMessages"][connector].get("warnings"))
    ]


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


def codes_of(box, name):
    """Like warnings_of(), but returns the codes."""
    return [
        [code for row in message["connectorMessages"] for code in row.get("warningCodes", [])]
        for message in box.engine.messages(name)
    ]


def problems(box, *files):
    box.run("import", *files, code=None)
    done = box.run("validate", code=None)
    return (done.stdout + done.stderr).decode()
