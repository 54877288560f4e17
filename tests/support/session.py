# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection to a running engine. docs/internals/formats.md describes the protocol."""

import base64
import hashlib
import json
import os
import pathlib
import re
import socket
import threading

PROTOCOL = 18  # the version for session.open
TIMEOUT = 120  # seconds for one call


def socket_path(data):
    """Returns the socket of the engine on the workspace `data`, as controlSocketPath() names it."""
    folder = pathlib.Path(data, "millrace.lock").read_text().split("\n")[2]
    name = hashlib.sha256(os.fsencode(os.path.realpath(data))).hexdigest()[:16]
    return f"{folder}/millrace-{name}.sock"


class Session:
    """Calls the services of the engine on the workspace `data`, which is far cheaper than a command.

    It connects at the first call, and at the one after a lost connection. Methods are thread-safe,
    and raise RuntimeError if the call fails or no engine is running.
    """

    SUBSCRIPTION = "session.subscribeStatus"

    def __init__(self, data):
        self._data, self._lock, self._stream = data, threading.RLock(), None
        self._snapshots = {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def call(self, method, *params):
        """Returns the result of a method such as "monitor.queues"."""
        with self._lock:
            try:
                if not self._stream:
                    self._connect()
                return self._exchange(method, params)
            except (OSError, IndexError) as error:
                self.close()
                raise RuntimeError(f"{method}: no answer on {self._data}: {error}") from error

    def channel(self, name):
        """Returns the current ChannelSnapshot of the channel with this name or ID."""
        with self._lock:
            self.call("state.refresh")
            found = [
                each for each in self._snapshots.values() if name in (each["name"], each["id"])
            ]
        if not found:
            raise RuntimeError(f"there is no channel named {name}")
        return found[0]

    def send(self, name, content):
        """Sends bytes through a channel, and returns when `millrace send` would."""
        message = {"content": {"base64": base64.b64encode(content).decode()}}
        self.call("messages.send", self.channel(name)["id"], message)

    def statistics(self, name):
        """Returns a channel's counters, as `millrace status` prints them."""
        return self.channel(name)["statistics"]["lifetime"]

    def summaries(self, name, limit=1000, **conditions):
        """Returns a MessageSummary of each message that meets a MessageQuery, newest first."""
        query = {"channelId": self.channel(name)["id"], "limit": limit} | conditions
        return self.call("messages.findMessages", query)["messages"]

    def close(self):
        with self._lock:
            if self._stream:
                self._stream.close()
                self._socket.close()
            self._stream, self._snapshots = None, {}

    def _connect(self):
        self._socket = socket.socket(socket.AF_UNIX)
        self._stream = self._socket.makefile("rb")
        self._socket.settimeout(TIMEOUT)
        self._socket.connect(socket_path(self._data))
        try:
            self._exchange("session.open", [PROTOCOL])
        except RuntimeError as refusal:  # Tests and benchmarks also drive earlier programs.
            if not (other := re.search(r"engine uses version (\d+)", str(refusal))):
                raise
            self._exchange("session.open", [int(other[1])])
        self._exchange(self.SUBSCRIPTION, [])

    def _exchange(self, method, params):
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        self._socket.sendall(json.dumps(request).encode() + b"\n")
        while (line := self._stream.readline()).endswith(b"\n"):
            message = json.loads(line)
            if "error" in message:
                raise RuntimeError(f"{method}: {message['error']}")
            if "id" in message:
                return message["result"]
            if message["method"] == "state.changed":
                self._apply(*message["params"])
        raise ConnectionError("the engine has closed the connection")

    def _apply(self, update):
        self._snapshots |= {each["id"]: each for each in update["snapshots"]}
        if update["channelIds"] is not None:
            self._snapshots = {id: self._snapshots[id] for id in update["channelIds"]}


class EditorSession(Session):
    """A session that also receives the channels, as a window does."""

    SUBSCRIPTION = "session.subscribe"

    def __init__(self, data):
        super().__init__(data)
        self._channels = {}

    def saved_channel(self, channel_id):
        """Returns the ChannelConfig that is saved now."""
        self.call("state.refresh")
        return self._channels[channel_id]

    def replace_in_channel(self, channel_id, old, new):
        """Replaces a text in the saved channel, and saves it as the editor does."""
        saved = self.saved_channel(channel_id)
        assert old in json.dumps(saved)
        self.call("channels.saveChannel", json.loads(json.dumps(saved).replace(old, new)), None)

    def _apply(self, update):
        super()._apply(update)
        self._channels |= {each["id"]: each for each in update["channels"]}
