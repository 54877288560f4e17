# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays a scenario and collects the findings."""

import concurrent.futures
import time

from driver import until

from . import checks
from .faults import INJECTORS
from .model import Model
from .scenario import OUTAGES, Fault, Mode


class Trial:
    def __init__(self, workspace):
        self.workspace, self.scenario, self.model = (
            workspace,
            workspace.scenario,
            Model(workspace.scenario),
        )
        self.channels = list(self.scenario.entry.tree())
        self.seen = {
            channel.name: {} for channel in self.channels
        }  # also the messages that were pruned since
        self.findings = []

    def run(self):
        """Fills `findings`. Raises if the engine gets stuck or a command fails."""
        self.workspace.deploy()
        for round_ in self.scenario.rounds:
            self._play(round_)
            self._flush(round_.marker)
            self._expect_soon(checks.check_healthy)
            if self.scenario.prunes or round_ is self.scenario.rounds[-1]:
                self._read_messages(round_.marker)
            if self.scenario.prunes:
                self.workspace.prune()
        stored = {name: list(rows.values()) for name, rows in self.seen.items()}
        requests = {name: peer.requests for name, peer in self.workspace.peers.items()}
        unanswered = {
            (name, each)
            for name, peer in self.workspace.peers.items()
            for each in getattr(peer, "unanswered", ())
        }
        violations = list(
            checks.Audit(
                self.model, self.workspace.sender.told, requests, stored, unanswered
            ).check(self.scenario.entry)
        )
        self.findings += violations
        for channel in self.channels:
            self.findings += checks.check_removal(channel, stored[channel.name])
        if not violations:  # The totals would only repeat them.
            self._expect_soon(checks.check_counters, self.model, stored)
        self._expect_soon(checks.check_leftovers)
        if self.scenario.prunes:
            self.findings += checks.check_archive(self.workspace, self.seen)
        # A repair sends messages to later channels, so those are checked first.
        for channel in self.channels:
            if channel.mode is not Mode.DISABLED and not self.findings:
                self._expect_soon(checks.check_outcomes, channel)
                self.findings += checks.check_repairs(self.workspace, channel)

    def _play(self, round_):
        injector = INJECTORS[round_.fault](self.workspace, round_)
        self.workspace.on_request = injector.on_request
        # The sender has its own thread, because an outage can keep it waiting.
        pool = concurrent.futures.ThreadPoolExecutor(1)
        sending = pool.submit(self._send, round_, injector)
        pool.shutdown(wait=False)
        until(lambda: injector.has_struck.is_set() or sending.done(), "the fault", pause=0.02)
        if round_.fault is Fault.BLOCKAGE:
            sending.result()
            self._expect_soon(checks.check_backlog, self.model, round_)
        elif round_.fault in OUTAGES and self.scenario.entry.mode is not Mode.DISABLED:
            self._expect_soon(checks.check_outage_shows)
        injector.end()
        sending.result()
        injector.follow_up(self._expect_soon)

    def _send(self, round_, injector):
        injector.on_inputs_sent(0)
        for count, batch in enumerate(round_.inputs, 1):
            injector.offer(batch)
            injector.on_inputs_sent(count)

    def _flush(self, marker):
        """Sends the marker to all peers. Every path keeps its order, so nothing is on its way afterwards."""
        until(
            lambda: self.workspace.sender.offer([marker]) == "AA",
            f"the marker {marker.id} to be accepted",
            pause=0.5,
        )
        for peer in self.workspace.awaiting_credential:
            until(
                lambda: peer.has_refused_credential,
                f"an attempt of {peer.destination.name} without its credential",
                pause=0.05,
            )
        self.workspace.log_in()
        for name, peer in self.workspace.peers.items():
            until(
                lambda: any(each.id == marker.id for each in peer.requests),
                f"the marker {marker.id} at the peer of {name}",
                pause=0.05,
            )

    def _read_messages(self, marker):
        def has_finished(channel):
            rows = self.workspace.messages(channel)
            self.seen[channel.name] |= rows
            markers = [row for row in rows.values() if row.id == marker.id]
            return markers and all(row.is_finished for row in markers)

        for channel in self.channels:
            if channel.mode is not Mode.DISABLED:
                until(
                    lambda: has_finished(channel),
                    f"channel {channel.name} to finish the marker {marker.id}",
                    pause=0.5,
                )

    def _expect_soon(self, check, *arguments):
        """Repeats the check of a figure that may lag behind, and keeps the findings that last."""
        deadline, pause = time.monotonic() + self.workspace.options.patience, 0.2
        while (findings := list(check(self.workspace, *arguments))) and time.monotonic() < deadline:
            time.sleep(pause)
            pause = min(2 * pause, 3)
        self.findings += findings
