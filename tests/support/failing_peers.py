# SPDX-License-Identifier: GPL-3.0-or-later
"""Receivers that come and go."""

import collections
import contextlib
import http.client
import socket
import socketserver
import struct
import threading

from driver import reserve_port

FAULTS = "down", "reset before receiving", "reset after receiving", "no answer", "server error"


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True


class FailingPeer:
    """A server that can fail in each of the FAULTS. A subclass has read(), which returns None at the end, and answer()."""

    def __init__(self, box):
        self.port, self.server, self.fault = reserve_port(), None, None
        self.arrived, self.unanswered, self.failures = (
            [],
            collections.Counter(),
            collections.Counter(),
        )
        self.set_fault(None)
        box.callback(self.set_fault, "down")

    def set_fault(self, fault):
        self.fault = fault
        if fault == "down" and self.server:
            self.server.shutdown()
            self.server.server_close()
            self.server = None
            self.failures[fault] += 1
        elif fault != "down" and not self.server:
            self.server = Server(
                ("127.0.0.1", self.port), lambda connection, *_: self.serve(connection)
            )
            threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def serve(self, connection):
        with (
            contextlib.suppress(OSError, http.client.HTTPException),
            connection,
            connection.makefile("rb") as stream,
        ):
            while request := self.read(stream):
                fault = self.fault
                if fault is None:
                    connection.sendall(self.answer(request))
                    continue
                self.failures[fault] += 1
                if fault in ("reset after receiving", "no answer"):
                    self.unanswered[request[1]] += 1
                    self.answer(request)
                if fault == "no answer":
                    stream.read()
                elif fault == "server error":
                    connection.sendall(self.server_error)
                else:
                    connection.setsockopt(
                        socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0)
                    )
                return


class MllpPeer(FailingPeer):
    server_error = (
        b""  # A negative acknowledgment is final, so this peer just closes the connection.
    )

    def read(self, stream):
        frame = b""
        while not frame.endswith(b"\x1c\r"):
            if not (chunk := stream.read1()):
                return None
            frame += chunk
        return None, frame[1:-2]

    def answer(self, request):
        self.arrived.append(request[1])
        return (
            b"\x0bMSH|^~\\&|||||20260102030405||ACK|1|P|2.5\rMSA|AA|%s\r\x1c\r"
            % request[1].split(b"|")[9]
        )
