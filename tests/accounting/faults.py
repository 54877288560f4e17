# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and ends the fault of a round."""
import threading

from .model import is_answered_early
from .peers import Hold
from .scenario import Fault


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


class Kill(Injector):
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


INJECTORS = {
    Fault.NONE: Injector,
    Fault.KILL: Kill,
    Fault.FULL_DISK: FullDisk,
    Fault.DATABASE_OUTAGE: DatabaseOutage,
    Fault.BLOCKAGE: Blockage,
    Fault.STALL: Stall,
}
