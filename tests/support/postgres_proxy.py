# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP address of a private PostgreSQL server, at which a test can inject network faults."""

import contextlib
import ctypes
import socket
import struct
import threading

SO_ATTACH_FILTER = 26


def drop_packets(connection):
    """Makes the kernel discard all that arrives for a socket, without acknowledging it."""
    return_zero = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    program = struct.pack("HP", 1, ctypes.addressof(return_zero))
    connection.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, program)


def shut_down(*connections):
    for connection in connections:
        with contextlib.suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)


class Proxy:
    """Listens on loopback, and forwards to the Unix socket of `server`."""

    def __init__(self, box, server):
        self.path, self.links = str(server.home / ".s.PGSQL.5432"), []
        self.has_vanished = False
        self.cut_after = None  # Loses the response to the COMMIT that follows these bytes.
        self.listener = box.enter_context(socket.create_server(("127.0.0.1", 0)))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                client, server = self.listener.accept()[0], socket.socket(socket.AF_UNIX)
                client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                server.connect(self.path)
                self.links.append((client, server))
                for ends in (client, server, True), (server, client, False):
                    threading.Thread(target=self.forward, args=ends, daemon=True).start()

    def forward(self, source, target, is_request):
        is_doomed = False
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                if is_request and self.cut_after and self.cut_after in data:
                    is_doomed, self.cut_after = True, None
                if is_doomed and b"COMMIT" in data:
                    shut_down(source)
                target.sendall(data)
        if not self.has_vanished:
            shut_down(source, target)

    def vanish(self):
        """Acts like a host that has lost power. The server's sessions end, as in a failover."""
        self.has_vanished = True
        drop_packets(self.listener)
        for client, server in self.links:
            drop_packets(client)
            shut_down(server)
