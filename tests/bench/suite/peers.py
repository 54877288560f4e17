# SPDX-License-Identifier: GPL-3.0-or-later
"""Senders and receivers on loopback, which use as little CPU time as Python allows."""

import concurrent.futures
import contextlib
import re
import socket
import socketserver
import threading

from driver import PATIENCE, Mllp

CONTROL_ID = re.compile(rb"MSH(?:\|[^|\r]*){8}\|([^|\r]*)")


def read_frame(stream):
    """Returns the next MLLP message, or None at the end."""
    content = b""
    while not content.endswith(b"\x1c\r"):
        if not (more := stream.read1(1 << 20)):
            return None
        content += more
    return content[1:-2]


def read_http(stream):
    """Returns the first line and the body of the next request or response, or None at the end."""
    if not (first := stream.readline()):
        return None
    head = b"".join(iter(lambda: stream.readline().strip(b"\r\n").lower(), b""))
    if b"chunked" not in head:
        length = re.search(rb"content-length: *(\d+)", head)
        return first, stream.read(int(length[1]) if length else 0)
    body = b""
    while size := int(stream.readline(), 16):
        body += stream.read(size + 2)[:-2]
    stream.readline()
    return first, body


class Receiver(socketserver.ThreadingTCPServer):
    """Collects what arrives by MLLP or HTTP. MLLP is answered with `code`."""

    daemon_threads, request_queue_size = True, 128

    def __init__(self, stack, protocol="mllp"):
        super().__init__(("127.0.0.1", 0), None)
        self.port, self.protocol, self.code = self.server_address[1], protocol, b"AA"
        self._messages, self._awaited, self._arrival = [], 0, threading.Condition()
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()
        stack.callback(self.server_close)
        stack.callback(self.shutdown)

    def finish_request(self, request, client_address):
        request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with request.makefile("rb") as stream, contextlib.suppress(ConnectionError):
            while self.protocol == "http" and (post := read_http(stream)):
                request.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nOK")
                self._add(post[1])
            while self.protocol == "mllp" and (message := read_frame(stream)):
                control = CONTROL_ID.match(message)
                request.sendall(
                    b"\x0bMSH|^~\\&|||||20260102030405||ACK|1|P|2.5\rMSA|%s|%s\r\x1c\r"
                    % (self.code, control[1] if control else b"")
                )
                self._add(message)

    def _add(self, message):
        with self._arrival:
            self._messages.append(message)
            if len(self._messages) >= self._awaited:
                self._arrival.notify()

    def take(self, count):
        """Waits for that many messages, and returns all that have arrived since the last call."""
        with self._arrival:
            self._awaited = count
            arrived = self._arrival.wait_for(lambda: len(self._messages) >= count, PATIENCE)
            assert arrived, f"{len(self._messages)} of {count} messages have arrived"
            messages, self._messages = self._messages, []
        return messages


def send_mllp(ports, messages):
    """Divides the messages among a connection to each port, and returns the replies."""

    def send(index):
        with contextlib.closing(Mllp(ports[index], PATIENCE)) as connection:
            return [connection.send(message) for message in messages[index :: len(ports)]]

    with concurrent.futures.ThreadPoolExecutor(len(ports)) as threads:
        return [reply for replies in threads.map(send, range(len(ports))) for reply in replies]


def post(port, messages, path=b"/", content_type=b"text/plain"):
    """Posts the messages over one connection, and expects the status 200."""
    head = b"POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: %s\r\n" % (path, content_type)
    with socket.create_connection(("127.0.0.1", port), PATIENCE) as connection:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with connection.makefile("rb") as stream:
            for message in messages:
                connection.sendall(head + b"Content-Length: %d\r\n\r\n" % len(message) + message)
                response = read_http(stream)
                assert response and b" 200" in response[0], response
