# SPDX-License-Identifier: GPL-3.0-or-later
"""A scenario's engine and peers, and what the engine reports."""

import base64
import contextlib
import datetime
import json
import os
import pathlib
import subprocess
import tempfile
from unittest import mock

from driver import Millrace, reserve_port
from metrics import parse_metrics
from postgres_server import programs

from .configuration import as4_json, channel_xml, login_xml
from .peers import FolderPeer, NetworkPeer, Sender, http_request
from .scenario import Message, Transport, id_in

EVERY_RESULT = "--include", "may-have-arrived", "--include", "accepted"
RECORDED_FAILURES = {"routing-failed", "unstored-target-failed"}


class StoredMessage:
    """A line of `millrace messages`. `id` is the scenario's, or None if nothing stored reveals it."""

    def __init__(self, document):
        self.is_processed = document["processed"]
        # In ISO 8601, which sorts as text. Unlike the source's date, a repair does not change it.
        self.received = document["receivedDate"]
        self.outcome, self.original = document["outcome"], document["originalId"]
        self.earlier_attempts = document.get("earlierAttempts", [])
        self.failed_transfers = document.get("failedTransfers", [])
        self.decided_in = document.get("decidedBy", {}).get("channelId")
        self.connectors = {each["metaDataId"]: each for each in document["connectorMessages"]}
        self.statuses = {number: each["status"] for number, each in self.connectors.items()}
        self.raw = b""
        if raw := self.connectors[0]["content"]["raw"]:
            self.raw = raw["text"].encode() if "text" in raw else base64.b64decode(raw["base64"])
            self.id = id_in(self.raw)
        else:
            self.id = self.connectors[0]["metaData"].get("SOURCE")

    @property
    def content(self):
        """Returns the names of the stored content and maps."""
        return [
            f"{name} of {number}"
            for number, each in self.connectors.items()
            for name, value in (each["content"] | each["maps"]).items()
            if value
        ]

    @property
    def is_complete(self):
        return self.is_processed and {"FILTERED", "TRANSFORMED", "SENT"}.issuperset(
            self.statuses.values()
        )

    @property
    def failures(self):
        """Returns the numbers of the connectors with the status ERROR."""
        return [number for number, status in self.statuses.items() if status == "ERROR"]

    def error(self, number):
        return (
            " ".join(filter(None, self.connectors[number]["errors"].values()))
            if number in self.connectors
            else ""
        )

    def send_result(self, number):
        return self.connectors.get(number, {}).get("sendResult")

    def send_results(self, number):
        """Returns the results of all attempts that the message shows for a connector."""
        earlier = [each for each in self.earlier_attempts if each["metaDataId"] == number]
        return [each.get("sendResult") for each in earlier] + [self.send_result(number)]

    def attempt(self, number):
        """Returns a value that changes whenever the connector works on the message."""
        fields = "status", "sendAttempts", "receivedDate", "sendDate", "responseDate"
        return [self.connectors.get(number, {}).get(each) for each in fields]

    def warnings(self, number):
        return self.connectors[number].get("warningCodes", [])

    def has_sent(self, number):
        """Returns whether the connector has reached SENT, even if it is stored as a failure."""
        status = self.statuses.get(number)
        return status == "SENT" or (
            status == "ERROR" and not RECORDED_FAILURES.isdisjoint(self.warnings(number))
        )

    @property
    def is_interrupted(self):
        return any(
            status == "ERROR" and "interrupted" in self.error(number).lower()
            for number, status in self.statuses.items()
        )

    @property
    def is_finished(self):
        return self.is_processed and {"RECEIVED", "QUEUED", "PENDING"}.isdisjoint(
            self.statuses.values()
        )


class Workspace(contextlib.ExitStack):
    """Stops the engine and the peers and deletes their files when it is closed."""

    def __init__(self, scenario, options):
        super().__init__()
        self.scenario, self.options = scenario, options
        self.top = pathlib.Path(
            self.enter_context(tempfile.TemporaryDirectory(prefix="mr-account-"))
        ).resolve()
        self.data, self.archive, self.database = (
            self.top / "data",
            self.top / "archive",
            self.top.name,
        )
        self.sender = Sender(scenario.entry.source, reserve_port(), self.top / "in")
        self.metrics_port = reserve_port()
        self.engine, self.peers, self.on_request = None, {}, lambda: None
        self.awaiting_credential = []  # the peers, from each start of the engine until log_in()

    def deploy(self):
        self.data.mkdir(0o700)
        self.add_peers()
        if self.scenario.on_postgres:
            self.sql(f'CREATE DATABASE "{self.database}"')
            self.callback(self.sql, f'DROP DATABASE "{self.database}" WITH (FORCE)')
            (self.data / "database").write_text(self._url(self.database) + "\n")
        files = []
        for channel in self.scenario.entry.tree():
            files.append(self.top / f"{channel.name}.xml")
            files[-1].write_bytes(self.channel_xml(channel))
        if any(each.needs_credential for each in self.scenario.destinations.values()):
            files.append(self.top / "login.xml")
            files[-1].write_bytes(login_xml(self.sender))
        self.start(files)
        if senders := self.scenario.using(Transport.AS4):
            self.run("as4", "import", "-", stdin=as4_json(senders, self.peers))
        if self.scenario.using(Transport.PUBLISHER):
            self.run("document-types", "--save", "hl7", "--format", "text")
        if self.scenario.prunes:
            self.run("pruner-settings", "--archive", str(self.archive))

    def add_peers(self):
        for each in self.scenario.using(Transport.FILE):
            self.peers[each.name] = FolderPeer(self.top / each.name)
        for each in self.scenario.using(*NetworkPeer.HANDLERS):
            self.peers[each.name] = self.enter_context(NetworkPeer(each, lambda: self.on_request()))

    def channel_xml(self, channel):
        return channel_xml(channel, self.sender, self.peers)

    def start(self, files=()):
        self.awaiting_credential = [
            self.peers[name]
            for name, each in self.scenario.destinations.items()
            if each.needs_credential
        ]
        for peer in self.awaiting_credential:
            peer.has_refused_credential = False
        options = ["--metrics", str(self.metrics_port)]
        with mock.patch.dict(
            os.environ,
            LD_PRELOAD=self.options.shim,
            DISK_SHIM_ROOT=str(self.top),
            ASAN_OPTIONS=os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
        ):
            self.engine = Millrace(self.options.millrace, self.data, files, options)
        self.callback(self.engine.stop)
        self.callback(self.kill)

    def save(self, *files):
        """Saves channels as the editor does. The command `import` would hold them for review."""
        for xml in files:
            self.engine.session.call(
                "channels.importXml", {"base64": base64.b64encode(xml).decode()}
            )

    def log_in(self):
        if self.awaiting_credential:
            self.run("send", "--channel", "login", "-", stdin=Message("M000").encode())
            self.awaiting_credential = []

    def kill(self):
        if self.engine:
            self.engine.process.kill()
            self.engine.process.wait()

    def run(self, *arguments, stdin=None):
        return self.engine.cli("--data-dir", str(self.data), *arguments, stdin=stdin)

    def sql(self, statement):
        subprocess.run(
            [programs() / "psql", "-X", "-d", self._url("postgres"), "-c", statement],
            check=True,
            stdout=subprocess.DEVNULL,
        )

    def _url(self, database):
        return f"postgresql://millrace@/{database}?host={self.options.postgres}"

    def prune(self):
        """Runs the pruner as if the clock had been set back: its next folder names lead to an earlier archive."""
        earlier, now = min(self.archive.glob("*"), default=None), datetime.datetime.now()
        links = [
            self.archive / f"{now + datetime.timedelta(seconds=ahead):%Y-%m-%d-%H-%M-%S}"
            for ahead in range(30)
        ]
        links = [link for link in links if earlier and not link.exists()]
        for link in links:
            link.symlink_to(earlier)
        self.run("prune")
        for link in links:
            link.unlink()

    def archived(self, channel):
        """Returns the engine's IDs of the channel's archived messages."""
        documents = [
            json.loads(line)
            for file in self.archive.rglob("*.jsonl")
            for line in file.read_bytes().splitlines()
        ]
        return {each["messageId"] for each in documents if each["channelId"] == channel.name}

    def messages(self, channel):
        """Returns the stored messages by the engine's ID."""
        return {
            each["messageId"]: StoredMessage(each) for each in self.engine.messages(channel.name)
        }

    def find(self, channel, query):
        """Returns the engine's IDs of the matching messages."""
        found = self.run("messages", "--channel", channel.name, "--query", query)
        return sorted(json.loads(line)["messageId"] for line in found.splitlines())

    def repair(self, channel, way):
        """Repairs the failures, and returns whether the job has paused.

        The command fails for those whose content is not stored.
        """
        with contextlib.suppress(RuntimeError):
            selection = "--channel", channel.name, "--status", "ERROR"
            self.run("reprocess", *selection, *EVERY_RESULT, way.option)
        jobs = json.loads(self.run("jobs", "--channel", channel.name))
        return bool(jobs) and jobs[0]["state"] == "paused"

    def status(self):
        return json.loads(self.run("status"))

    def is_healthy(self):
        return http_request(self.metrics_port, "GET", "/healthz")[0] == 200

    def metrics(self):
        """Returns a function that adds up the current samples with a name and labels."""
        samples = parse_metrics(http_request(self.metrics_port, "GET", "/metrics")[1].decode())
        return lambda name, **wanted: sum(
            int(value)
            for family, labels, value in samples
            if family == name and wanted.items() <= labels.items()
        )
