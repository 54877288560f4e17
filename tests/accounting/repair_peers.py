# SPDX-License-Identifier: GPL-3.0-or-later
"""Receivers that misbehave in all the ways that make a repair unsafe, and record what they accept."""

import collections
import contextlib
import re
import socketserver
import threading
from enum import Enum, IntEnum

from driver import reserve_port

from .scenario import Transport, id_in

# BREAK accepts, with an answer on which the response transformer throws. DROP closes without accepting.
Behavior = Enum("Behavior", "ACCEPT REFUSE LATE CLOSE BREAK DROP")
ACCEPTING = (Behavior.ACCEPT, Behavior.LATE, Behavior.CLOSE, Behavior.BREAK)
BREAKING_TEXT = "BREAK"
# Of a message's content, which names it in NTE-3. Each supersedes those before it.
Version = IntEnum("Version", "SPOILED PLAIN EDITED")
Attempt = collections.namedtuple("Attempt", "id version content control_id behavior")
NO_TICKET = "none"


def ticket_of(name, message_id):
    """Returns what this receiver answers if it accepts the message, as a lookup would."""
    return f"T-{name}-{message_id}"


def version_in(content):
    return Version[re.search(rb"NTE\|1\|\|\((\w+)\)", content)[1].decode().upper()]


class Handler(socketserver.BaseRequestHandler):
    def handle(self):
        receiver = self.server.receiver
        is_http = receiver.destination.transport is Transport.HTTP
        with contextlib.suppress(ConnectionError):
            if not (content := self.read(is_http)):
                return
            message_id, *_, control_id, behavior = receiver.receive(content)
            if behavior is Behavior.LATE:
                self.request.recv(1)  # until the sender gives up
            if behavior in (Behavior.LATE, Behavior.CLOSE, Behavior.DROP):
                return
            refuses = behavior is Behavior.REFUSE
            ticket = ticket_of(receiver.destination.name, message_id)
            text = {Behavior.ACCEPT: ticket, Behavior.BREAK: BREAKING_TEXT}.get(behavior, NO_TICKET)
            ack = f"MSH|^~\\&|P|F|A|F|20260102||ACK|1|P|2.5\rMSA|{'AE' if refuses else 'AA'}|{control_id}|{text}\r"
            status = 400 if refuses and not receiver.destination.ignores_nacks else 200
            head = f"HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: {len(ack)}\r\n\r\n"
            self.request.sendall((head + ack if is_http else f"\x0b{ack}\x1c\r").encode())

    def read(self, is_http):
        """Returns the whole request, or None if the connection ends before it."""
        data = b""
        while chunk := self.request.recv(65536):
            data += chunk
            head, separator, body = data.partition(b"\r\n\r\n")
            if (
                is_http
                and separator
                and len(body) >= int(re.search(rb"(?i)content-length: (\d+)", head)[1])
            ):
                return body
            if not is_http and data.endswith(b"\x1c\r"):
                return data[1:-2]
        return None


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True


class Receiver:
    """Treats each attempt as the destination's `answers` say, and accepts all after those."""

    def __init__(self, destination, before_answer):
        self.destination, self.before_answer = destination, before_answer
        self.port, self.server, self.is_well = reserve_port(), None, False
        self.url = f"http://127.0.0.1:{self.port}/in"
        self.attempts = []

    def attempts_of(self, message_id):
        return [each for each in self.attempts if each.id == message_id]

    def accepted(self, message_id):
        return [each for each in self.attempts_of(message_id) if each.behavior in ACCEPTING]

    def ignored(self, message_id):
        """Returns the refusals that its sender does not look at."""
        refused = [
            each for each in self.attempts_of(message_id) if each.behavior is Behavior.REFUSE
        ]
        return refused if self.destination.ignores_nacks else []

    def final(self, message_id):
        """Returns the attempts after which nothing is left to do."""
        return self.accepted(message_id) + self.ignored(message_id)

    def behavior_for(self, content):
        message_id, version = id_in(content), version_in(content)
        planned = [] if self.is_well else self.destination.answers.get(message_id, [])
        earlier = len(self.attempts_of(message_id))
        behavior = planned[earlier] if earlier < len(planned) else Behavior.ACCEPT
        if version is Version.SPOILED and self.destination.refuses_spoiled and not self.is_well:
            behavior = Behavior.REFUSE
        text, asked = content.decode(), self.destination.asks
        if asked and ticket_of(asked, message_id) not in text and not self.is_well:
            behavior = Behavior.REFUSE
        return behavior

    def receive(self, content):
        text, behavior = content.decode(), self.behavior_for(content)
        attempt = Attempt(id_in(content), version_in(content), text, text.split("|")[9], behavior)
        self.attempts.append(attempt)
        self.before_answer()
        return attempt

    def set_up(self, is_up):
        """While it is down, connections are refused."""
        if is_up and not self.server:
            self.server = Server(("127.0.0.1", self.port), Handler)
            self.server.receiver = self
            threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()
        elif not is_up and self.server:
            self.server.shutdown()
            self.server.server_close()
            self.server = None
