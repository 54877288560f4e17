# SPDX-License-Identifier: GPL-3.0-or-later
"""The channels of the benchmark `hub`, and the peers that they send to."""

import socket
import threading

from driver import TESTS


class Receiver:
    """Accepts MLLP messages from one connection at a time, and records their control IDs."""

    def __init__(self, box):
        self.ids = []
        self.server = box.enter_context(socket.create_server(("127.0.0.1", 0)))
        self.port = self.server.getsockname()[1]
        threading.Thread(target=self.run, daemon=True).start()

    def run(self):
        while self.server.fileno() >= 0:
            try:
                with self.server.accept()[0] as connection:
                    self.serve(connection)
            except OSError:
                pass  # The engine was killed, or the check has ended.

    def serve(self, connection):
        frame = b""
        while chunk := connection.recv(65536):
            frame += chunk
            if frame.endswith(b"\x1c\r"):
                self.ids.append(frame.split(b"|")[9] if frame.startswith(b"\vMSH") else b"")
                reply = b"\vMSH|^~\\&|||||20260102||ACK|1|P|2.5\rMSA|AA|%s\r\x1c\r"
                connection.sendall(reply % self.ids[-1])
                frame = b""


def write_channels(box, port):
    """A channel with a source queue feeds three others, each of which queues for a Receiver."""
    files, receivers = [], []
    for source in sorted((TESTS / "bench/channels/site/hub").glob("*.xml")):
        text = source.read_text().replace("@N@", "0").replace("@IN@", str(port))
        if "@OUT@" in text:
            receivers.append(Receiver(box))
            text = text.replace("@OUT@", str(receivers[-1].port))
        files.append(box.folder / source.name)
        files[-1].write_text(text)
    return files, receivers
