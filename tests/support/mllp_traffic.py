# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends a steady load over MLLP, and reads back what was stored."""

import collections
import json
import subprocess
import threading

from driver import Mllp, accepted, adt


class Sender(threading.Thread):
    """Sends without a pause until the connection breaks or `stop` is set; keeps what was acknowledged."""

    def __init__(self, port, number, stop):
        super().__init__(daemon=True)
        self.port, self.number, self.stop = port, number, stop
        self.sent, self.acknowledged, self.refused = 0, {}, []

    def run(self):
        try:
            connection = Mllp(self.port)
            while not self.stop.is_set():
                control = b"K%02d%07d" % (self.number, self.sent)
                message = adt(control)
                self.sent += 1
                reply = connection.send(message)
                if reply is None:
                    return
                if accepted(reply, control):
                    self.acknowledged[control] = message
                else:
                    self.refused.append(reply)
        except OSError:
            pass  # the kill


def stored(binary, data, channel):
    """Raw content by control id, each with how often it is there, and the highest message number."""
    out = subprocess.run(
        [binary, "messages", "--data-dir", str(data), "--channel", channel],
        capture_output=True,
        timeout=300,
    )
    if out.returncode:
        raise RuntimeError(
            f"messages: exit {out.returncode}: {out.stderr.decode(errors='replace')[-600:]}"
        )
    raw, times, last = {}, collections.Counter(), 0
    for line in out.stdout.splitlines():
        message = json.loads(line)
        last = max(last, message["messageId"])
        source = next(c for c in message["connectorMessages"] if c["metaDataId"] == 0)
        content = (source["content"]["raw"] or {}).get("text", "").encode()
        fields = content.split(b"\r")[0].split(b"|")
        control = fields[9] if len(fields) > 9 else b""
        raw[control] = content
        times[control] += 1
    return raw, times, last
