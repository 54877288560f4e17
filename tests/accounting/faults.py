# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and ends the fault of a round."""

import concurrent.futures
import dataclasses
import threading

from driver import until

from . import checks
from .configuration import channel_xml, draft_xml
from .model import is_answered_early
from .peers import Hold
from .scenario import ANSWERING, Fault


class Injector:
    """Strikes once, from the thread of the sender or of a peer. This base class does no harm."""

    def __init__(self, workspace, round_):
        self.workspace, self.round = workspace, round_
        self.has_struck = threading.Event()
        self._lock, self._requests = threading.RLock(), 0

    def offer(self, batch):
        self.workspace.sender.offer(batch)

    def on_inputs_sent(self, count):
        if count == self.round.after_inputs:
            self._strike()

    def on_request(self):
        with self._lock:
            self._requests += 1
            if self._requests == self.round.at_request:
                self._strike()

    def _strike(self):
        with self._lock:
            if not self.has_struck.is_set():
                self.begin()
                self.has_struck.set()

    def begin(self):
        """Causes the fault."""

    def end(self):
        """Removes its cause."""

    def follow_up(self, expect_soon):
        """Acts as an operator once all inputs are sent. `expect_soon` runs a check."""


class Kill(Injector):
    def on_inputs_sent(self, count):
        if self.round.backlog:
            for peer in self.workspace.peers.values():
                peer.is_down = count < self.round.backlog
        super().on_inputs_sent(count)

    def begin(self):
        self.workspace.kill()

    def end(self):
        self.workspace.start()


class FullDisk(Injector):
    """See tests/tools/disk_shim.c."""

    def begin(self):
        (self.workspace.top / "full").touch()

    def end(self):
        (self.workspace.top / "full").unlink(missing_ok=True)


class DatabaseOutage(Injector):
    """Closes only this workspace's database, because seeds share the server."""

    def begin(self):
        self.workspace.sql(f'ALTER DATABASE "{self.workspace.database}" ALLOW_CONNECTIONS false')
        self.workspace.sql(
            f"SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = '{self.workspace.database}'"
        )

    def end(self):
        self.workspace.sql(f'ALTER DATABASE "{self.workspace.database}" ALLOW_CONNECTIONS true')


class Blockage(Injector):
    """A peer refuses everything, or the channel that consumes from the broker is stopped."""

    def begin(self):
        self.workspace.log_in()  # No other queue may wait.
        if peer := self.workspace.peers.get(self.round.blocked):
            peer.is_down = True
        else:
            self.workspace.run("stop", "--channel", self.round.blocked)

    def end(self):
        if peer := self.workspace.peers.get(self.round.blocked):
            peer.is_down = False
        else:
            self.workspace.run("start", "--channel", self.round.blocked)


class Stall(Injector):
    """A peer does not answer the last message of each input until the sender has a reply or has sent it again."""

    def offer(self, batch):
        hold = self.workspace.peers[self.round.blocked].holds[batch[-1].id] = Hold(
            threading.Event(), threading.Event()
        )
        is_early = is_answered_early(self.workspace.scenario.entry, batch)
        try:
            self.workspace.sender.offer_impatiently(
                batch, hold, self.workspace.options.patience if is_early else 0.05
            )
        finally:
            hold.ended.set()


class Save(Injector):
    """Each channel is saved with another name and a filter for everything, but not deployed."""

    def begin(self):
        self._save(draft_xml)

    def follow_up(self, expect_soon):
        self._save(channel_xml)

    def _save(self, version):
        workspace = self.workspace
        channels = workspace.scenario.entry.tree()
        workspace.save(*(version(each, workspace.sender, workspace.peers) for each in channels))


class NewMode(Injector):
    """The source queue has a backlog when it is turned off, and the storage mode is changed."""

    def begin(self):
        self.hold = Hold(threading.Event(), threading.Event())
        peer = self.workspace.peers[self.round.blocked]
        peer.holds |= {each.id: self.hold for each in self.round.messages}

    def follow_up(self, expect_soon):
        workspace, entry = self.workspace, self.workspace.scenario.entry
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            stopping = pool.submit(workspace.run, "stop", "--channel", entry.name)
            try:
                until(lambda: self._state() != "STARTED", "the stop to begin", pause=0.05)
            finally:
                self.hold.ended.set()
            stopping.result()
        self._deploy(dataclasses.replace(entry, mode=self.round.mode, has_source_queue=False))
        expect_soon(checks.check_finished, entry)
        self._deploy(entry)

    def _state(self):
        channels = {each["name"]: each for each in self.workspace.status()["channels"]}
        return channels[self.workspace.scenario.entry.name]["state"]

    def _deploy(self, channel):
        self.workspace.save(channel_xml(channel, self.workspace.sender, self.workspace.peers))
        self.workspace.run("deploy", "--channel", channel.name)


class Repair(Injector):
    """The entry's peers are down. Each that has no queue returns in turn, and its messages are
    repaired in place. The queued copies wait until the end."""

    def begin(self):
        self.entry = self.workspace.scenario.entry
        self.workspace.log_in()
        self._set_down(True)

    def follow_up(self, expect_soon):
        ids = [each.id for each in self.round.messages]

        def rows():
            stored = self.workspace.messages(self.entry)
            return {number: row for number, row in stored.items() if row.id in ids}

        def wait_until_processed():
            until(
                lambda: sum(row.is_processed for row in rows().values()) == len(ids),
                "the messages to be processed",
                pause=0.2,
            )

        wait_until_processed()
        for destination in self.entry.direct_peers:
            self.workspace.peers[destination.name].is_down = False
            number = self.entry.destinations.index(destination) + 1
            self.workspace.run(
                *f"reprocess --channel {self.entry.name} --since {min(rows())} --status ERROR".split(),
                *f"--process-again --destination {number} --include may-have-arrived".split(),
            )
            wait_until_processed()
            expect_soon(lambda _: checks.check_removal(self.entry, rows().values()))
        self._set_down(False)

    def _set_down(self, is_down):
        for each in self.entry.destinations:
            if each.transport in ANSWERING:
                self.workspace.peers[each.name].is_down = is_down


INJECTORS = {
    Fault.NONE: Injector,
    Fault.KILL: Kill,
    Fault.FULL_DISK: FullDisk,
    Fault.DATABASE_OUTAGE: DatabaseOutage,
    Fault.BLOCKAGE: Blockage,
    Fault.STALL: Stall,
    Fault.SAVE: Save,
    Fault.NEW_MODE: NewMode,
    Fault.REPAIR: Repair,
}
