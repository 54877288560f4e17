# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP proxy on loopback that breaks one connection at a chosen point."""

import contextlib
import re
import select
import socket
import struct
import threading
import time

from postgres_proxy import shut_down

PASSIVE_REPLY = re.compile(rb"(?<=\(127,0,0,1,)(\d+),(\d+)(?=\))")


class FaultyLink:
    """Forwards its `port` to `target`. A block is what one read gets, in either direction, and a
    new connection counts as one too. FTP's data connections also pass here, unless TLS hides them.
    """

    def __init__(self, box, target):
        self.box, self.target, self.lock = box, target, threading.Lock()
        self.port = self.listen(target)
        self.frozen = []
        self.bits_per_second, self.busy_until = None, 0  # For all replies together.
        self.arm(None, 0)

    def arm(self, fault, block):
        """Does "reset", "close" or "freeze" to the connection that passes block number `block`."""
        with self.lock:
            self.fault, self.block, self.blocks, self.struck_at = fault, block, 0, None
        shut_down(*self.frozen)
        self.frozen.clear()

    def listen(self, target, connections=-1):
        listener = self.box.enter_context(socket.create_server(("127.0.0.1", 0)))

        def accept(left):
            with contextlib.suppress(OSError), listener:
                while left:
                    ends = listener.accept()[0], target
                    threading.Thread(target=self.serve, args=ends, daemon=True).start()
                    left -= 1

        threading.Thread(target=accept, args=[connections], daemon=True).start()
        return listener.getsockname()[1]

    def count(self):
        """Returns the fault that follows this block, if any."""
        with self.lock:
            self.blocks += 1
            if not self.fault or self.blocks != self.block:
                return None
            self.struck_at = time.monotonic()
            return self.fault

    def throttle(self, size):
        """Waits until `size` bytes have passed a link of `bits_per_second`, if that is set."""
        if not self.bits_per_second:
            return
        with self.lock:
            start = max(self.busy_until, time.monotonic())
            end = self.busy_until = start + 8 * size / self.bits_per_second
        time.sleep(max(0, end - time.monotonic()))

    def readdress(self, reply):
        """Replaces the server's own ports where FTP and Kafka announce them."""

        def through_here(found):
            port = self.listen(int(found[1]) * 256 + int(found[2]), connections=1)
            return b"%d,%d" % divmod(port, 256)

        old, new = (b"127.0.0.1" + struct.pack(">I", port) for port in (self.target, self.port))
        return PASSIVE_REPLY.sub(through_here, reply).replace(old, new)

    def serve(self, client, target):
        with (
            contextlib.suppress(OSError),
            client,
            socket.create_connection(("127.0.0.1", target)) as server,
        ):
            fault = self.count() or self.forward(client, server)
            if fault == "reset":
                for end in client, server:
                    end.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            elif fault == "close":
                shut_down(client, server)
            elif fault == "freeze":
                self.frozen.append(client)
                while client.recv(65536):
                    pass

    def forward(self, client, server):
        """Returns the fault when it is due, or None when both sides have finished."""
        others, poller = {client.fileno(): (client, server)}, select.poll()
        others[server.fileno()] = server, client
        for end in client, server:
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            poller.register(end, select.POLLIN)
        while others:
            descriptor = poller.poll()[0][0]
            source, sink = others[descriptor]
            if data := source.recv(65536):
                if source is server:
                    self.throttle(len(data))
                sink.sendall(self.readdress(data) if source is server else data)
                if fault := self.count():
                    return fault
            else:
                sink.shutdown(socket.SHUT_WR)
                poller.unregister(descriptor)
                del others[descriptor]
        return None
