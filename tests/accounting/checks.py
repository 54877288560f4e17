# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the records with the model and with each other. Each check yields (Rule, text) for a violation."""

import collections
import itertools
import os

from .model import Rule
from .scenario import (
    ANSWERING,
    DURABLE,
    RECOVERING,
    TAKEN,
    UNKNOWN_ID,
    UNREADABLE,
    Answer,
    Mode,
    Queue,
    Transport,
    Way,
)

Copies = collections.namedtuple("Copies", "least most")  # how often a message may arrive somewhere


def difference(actual, expected):
    start = max(0, len(os.path.commonprefix([actual, expected])) - 10)
    return f"{actual[start:start + 60]} instead of {expected[start:start + 60]}"


def check_order(place, ids):
    first_arrivals = list(dict.fromkeys(filter(None, ids)))
    if first_arrivals != sorted(first_arrivals):
        yield Rule.ORDER, f"{place} got {' '.join(first_arrivals)}"


class Audit:
    """Follows each message from its sender to the peers, and stops where it first goes wrong.

    `told` is the sender's record, `requests` has each peer's, and `stored` each channel's messages.
    `unanswered` has the peer and ID of each message that was read but not answered in an outage.
    """

    def __init__(self, model, told, requests, stored, unanswered):
        self.unanswered = unanswered
        self.model, self.told, self.requests, self.stored = model, told, requests, stored

    def check(self, entry):
        for message_id, codes in self.told.items():
            if len(codes) > 1 and not self.model.may_time_out.get(message_id, True):
                yield Rule.EARLY_REPLY, f"{message_id}: the sender timed out and sent it again"
            is_required = "AA" in codes or not self.model.faults[message_id]
            rereads = entry.source is Transport.FILE and self.model.meets_kill(message_id)
            copies = Copies(int(is_required), len(codes) + rereads)
            findings = list(self._channel(entry, message_id, copies)) or self._response(
                entry, message_id, codes[-1]
            )
            yield from ((rule, f"{message_id}: {text}") for rule, text in findings)
        for name, rows in self.stored.items():
            yield from check_order(f"channel {name}", [row.id for row in rows])
            for row in rows:
                if not row.is_finished:
                    yield Rule.INTERRUPTED, f"{row.id}: channel {name} left it unfinished, with {row.statuses}"
        for name, requests in self.requests.items():
            yield from check_order(
                f"the peer of {name}", [each.id for each in requests if each.answer in TAKEN]
            )
            for content in dict.fromkeys(each.content for each in requests if each.id is None):
                yield (
                    Rule.TEMPLATE if b"${message." in content else Rule.CONTENT
                ), f"the peer of {name} got {content[:60]}"

    def _rows(self, channel, message_id):
        return [row for row in self.stored[channel.name] if row.id == message_id]

    def _response(self, entry, message_id, code):
        if self.model.faults[message_id] and code != "AA":
            return
        allowed = {"AA"}
        if entry.reports_destinations and message_id in self.model.repaired:
            allowed = {"AE"}
        elif entry.reports_destinations:
            reached = [
                (each, outcome.statuses)
                for each in entry.destinations
                if (outcome := self.model.outcomes[each.name].get(message_id))
            ]
            if all(statuses == {"FILTERED"} for _, statuses in reached):
                allowed = {"AR"}
            elif any(
                statuses == {"ERROR"} and each.queue is Queue.NEVER for each, statuses in reached
            ):
                allowed = {"AE"}
            elif any("ERROR" in statuses for _, statuses in reached):
                allowed = {"AA", "AE"}
        if code not in allowed:
            yield Rule.RESPONSE, f"the sender got {code} instead of {sorted(allowed)}"

    def _channel(self, channel, message_id, copies):
        rows, meets_kill = self._rows(channel, message_id), self.model.meets_kill(message_id)
        must_store = channel.mode in DURABLE or channel.mode is Mode.METADATA and not meets_kill
        if must_store and len(rows) < copies.least:
            yield (
                Rule.BATCH if channel.splits_batches else Rule.LOSS
            ), f"channel {channel.name} took it but does not have it"
            return
        if len(rows) > copies.most:
            yield Rule.REPEAT, f"channel {channel.name} has it {len(rows)} times instead of at most {copies.most}"
            return
        may_be_cut = meets_kill and channel.mode not in RECOVERING
        whole = [row for row in rows if row.is_finished and not (may_be_cut and row.is_interrupted)]
        if failed := [row for row in whole if row.statuses[0] != "TRANSFORMED"]:
            yield Rule.STATUS, f"the source of {channel.name} is {failed[0].statuses[0]} {failed[0].error(0)!r:.200}"
            return
        if must_store:
            copies = Copies(len(whole), len(rows))
        elif may_be_cut:
            copies = Copies(len(whole), copies.most)
        for number, destination in enumerate(channel.destinations, 1):
            outcome = self.model.outcomes[destination.name].get(message_id)
            # SENT is a promise even in a message that was interrupted later.
            sent = [row for row in rows if row.has_sent(number)]
            if wrong := list(self._statuses(destination, number, outcome, whole + sent)):
                yield wrong[0]
                continue
            yield from self._recorded_failures(destination, number, outcome, whole)
            yield from self._warnings(destination, number, outcome, sent)
            onward = Copies(0, 0)
            if outcome and outcome.content and copies.most:
                is_required = sent or copies.least and len(outcome.statuses) == 1
                onward = Copies(
                    int(bool(is_required)),
                    copies.most + self.model.repeats(destination.transport, message_id),
                )
            if destination.target:
                yield from self._channel(destination.target, message_id, onward)
            else:
                yield from self._peer(destination, message_id, outcome, onward)
            if destination.transport in ANSWERING and channel.mode in DURABLE and len(rows) == 1:
                yield from self._send_result(destination, message_id, rows[0].send_result(number))

    def _statuses(self, destination, number, outcome, rows):
        allowed = outcome.stored_statuses if outcome else {"absent"}
        for row in rows:
            if (status := row.statuses.get(number, "absent")) not in allowed:
                yield (
                    outcome and outcome.rule or Rule.STATUS,
                    f"{destination.name} ({destination.transport.name}) is {status} instead of {sorted(allowed)} {row.error(number)!r:.200}",
                )

    def _recorded_failures(self, destination, number, outcome, rows):
        if not outcome or not outcome.failure_code:
            return
        for row in rows:
            codes, result = row.warnings(number), row.send_result(number)
            is_recorded = outcome.failure_code in codes and result == "accepted"
            if number in row.failures and not is_recorded:
                yield Rule.ROUTE, f"{destination.name} is {result} with {codes}, instead of accepted with {outcome.failure_code}"

    def _warnings(self, destination, number, outcome, sent):
        for row in sent:
            warnings = row.warnings(number)
            if (destination.name, row.id) in self.unanswered:
                warnings = [each for each in warnings if each != "possible-duplicate"]
            if number in row.failures:
                warnings = [each for each in warnings if each != outcome.failure_code]
            if outcome.is_doubtful and not warnings:
                yield Rule.WARNING, f"{destination.name} ({destination.transport.name}, {destination.template.name}, {destination.charset}) has none"
            is_ordinary = not (
                outcome.is_doubtful
                or row.id in destination.answers
                or self.model.faults[row.id]
                or self.model.has_invalid_bytes(row.id)
            )
            if is_ordinary and warnings:
                yield Rule.WARNING, f"{destination.name} warns without cause: {warnings}"

    def _send_result(self, destination, message_id, result):
        answers = [each.answer for each in self.requests[destination.name] if each.id == message_id]
        is_taken = any(answer in TAKEN for answer in answers)
        denies_arrival = result in ("not-sent", "refused")
        if (result == "accepted" and not is_taken) or (
            denies_arrival and (is_taken or Answer.HANG_UP in answers)
        ):
            yield Rule.RESULT, f"{destination.name} says {result}; its peer answered {[each.name for each in answers]}"

    def _peer(self, destination, message_id, outcome, copies):
        requests = [each for each in self.requests[destination.name] if each.id == message_id]
        answers, rule = [each.answer for each in requests], outcome and outcome.rule
        peer = f"the {destination.transport.name} peer of {destination.name}"
        history = [answer.name for answer in answers]
        if requests and not copies.most:
            yield rule or Rule.CONTENT, f"{peer} should not have got it"
        elif altered := [each.content for each in requests if not outcome.allows(each.content)]:
            yield Rule.CONTENT, f"{peer} got {difference(altered[0], outcome.content)}"
        elif copies.least and outcome.is_taken and not any(answer in TAKEN for answer in answers):
            yield rule or Rule.LOSS, f"{peer} never took it; it answered {history}"
        elif sum(answer in (*TAKEN, Answer.FOUND) for answer in answers) > copies.most:
            yield (
                Rule.UNREADABLE if set(answers) & set(UNREADABLE) else Rule.REPEAT
            ), f"{peer} got it again; it answered {history}"


def expected_counters(model, channel, number, rows):
    """Returns what the statistics of a connector must contain once all queues are empty."""
    if channel.mode is not Mode.DISABLED:
        statuses = [row.statuses[number] for row in rows if number in row.statuses]
    elif (
        number == 0
        or model.may_time_out
        or any(model.faults.values())
        or any(map(model.has_invalid_bytes, model.messages))
    ):
        return {"queued": 0}
    else:
        outcomes = model.outcomes[channel.destinations[number - 1].name].values()
        if any(len(each.stored_statuses) > 1 for each in outcomes):
            return {"queued": 0, "received": len(outcomes)}
        statuses = [status for each in outcomes for status in each.stored_statuses]
    return {"queued": 0, "received": len(statuses)} | {
        name: statuses.count(name.upper()) for name in ("sent", "filtered", "error")
    }


def check_counters(workspace, model, stored):
    reported, metric = {
        each["name"]: each for each in workspace.status()["channels"]
    }, workspace.metrics()
    for channel in workspace.scenario.entry.tree():
        for connector in reported[channel.name]["connectors"]:
            number = connector["metaDataId"]
            labels = dict(channel=channel.name, connector_id=str(number))
            for name, expected in expected_counters(
                model, channel, number, stored[channel.name]
            ).items():
                counted = (connector["statistics"] or {}).get(name)
                measured = (
                    metric("millrace_queue_messages", **labels)
                    if name == "queued"
                    else metric("millrace_connector_messages_total", status=name, **labels)
                )
                if not expected == counted == measured:
                    yield Rule.COUNTERS, (
                        f"connector {number} of {channel.name} ({channel.mode.name}) has {expected} {name}; "
                        f"status says {counted}, metrics {measured}"
                    )


def check_undelivered(workspace, state, expected):
    counted = workspace.status().get("undelivered", {}).get(state, 0)
    measured = workspace.metrics()("millrace_undelivered_messages", state=state)
    if counted != measured or not expected.least <= counted <= expected.most:
        yield Rule.UNDELIVERED, f"{expected.least} to {expected.most} are {state}; status says {counted}, metrics {measured}"


def check_backlog(workspace, model, round_):
    """During a blockage, exactly the messages for the blocked destination wait."""
    outcomes = [
        outcome
        for each in round_.messages
        if (outcome := model.outcomes[round_.blocked].get(each.id))
    ]
    certain = sum(
        each.content is not None and len(each.statuses) == 1 and not each.may_fail_earlier
        for each in outcomes
    )
    # A queue may render a template or reattach only when it is the message's turn, and a stop can return the last marker to the broker.
    possible = sum(
        each.content is not None or each.rule in (Rule.TEMPLATE, Rule.TOKEN) for each in outcomes
    ) + (round_.blocked not in workspace.peers)
    yield from check_undelivered(workspace, "waiting", Copies(certain, possible))


def check_leftovers(workspace):
    """In the end nothing waits, and only the transfers that an AS4 partner rejected have failed."""
    rejections = [
        (each.name, request.id)
        for each in workspace.scenario.using(Transport.AS4)
        for request in workspace.peers[each.name].requests
        if request.answer is Answer.REJECT
    ]
    yield from check_undelivered(workspace, "waiting", Copies(0, 0))
    yield from check_undelivered(workspace, "failed", Copies(len(set(rejections)), len(rejections)))


def check_removal(channel, rows):
    for row in rows:
        if not channel.removes_content:
            break
        if row.is_complete and row.content:
            yield Rule.REMOVAL, f"{row.id} is complete in {channel.name}, but keeps {row.content}"
        elif not row.is_complete and not row.raw:
            yield Rule.REMOVAL, f"{row.id} has lost its content in {channel.name}, with {row.statuses}"


def check_finished(workspace, channel):
    for row in workspace.messages(channel).values():
        if not row.is_finished:
            yield Rule.BACKLOG, f"{row.id} is left in {channel.name}, with {row.statuses}"


def check_outage_shows(workspace):
    if workspace.is_healthy():
        yield Rule.HEALTH, "/healthz answers 200 although nothing can be stored"


def check_healthy(workspace):
    if not workspace.is_healthy() or workspace.metrics()("millrace_healthy") != 1:
        yield Rule.HEALTH, "the engine is unhealthy although it stores messages"


def check_archive(workspace, seen):
    for channel in workspace.scenario.entry.tree():
        if (
            missing := seen[channel.name].keys()
            - workspace.messages(channel).keys()
            - workspace.archived(channel)
        ):
            yield Rule.ARCHIVE, f"the messages {sorted(missing)} of {channel.name} are in neither the database nor the archive"


# From the best to the worst.
OUTCOMES = "filtered", "delivered", "resolved", "unconfirmed", "waiting", "failed"


def check_outcomes(workspace, channel):
    """Applies before any repair of this channel, when each of its ERRORs is unresolved."""
    rows = workspace.messages(channel)
    routing = {
        number: each
        for number, each in enumerate(channel.destinations, 1)
        if each.transport in (Transport.CHANNEL, Transport.ROUTER)
    }
    targets = {
        number: (each.transport, workspace.messages(each.target).values())
        for number, each in routing.items()
        if each.target.mode is not Mode.DISABLED
    }
    failures = []
    for key, row in rows.items():
        if row.failures or row.failed_transfers:
            failures.append(key)
        parts = ["failed" if key in failures else "filtered"]
        for number, status in row.statuses.items():
            transport, candidates = targets.get(number, (None, []))
            routed = [each.outcome for each in candidates if each.id == row.id]
            parts += routed
            if status == "SENT" and number in routing and not routed:
                parts.append("unconfirmed")  # The target has not stored it.
            elif status == "SENT" and transport is not Transport.CHANNEL:
                parts.append("delivered")
        allowed = {max(parts, key=OUTCOMES.index)}
        # The scenario's ID does not always say which message has routed which.
        is_ambiguous = (
            workspace.scenario.prunes
            or not row.id
            or sum(each.id == row.id for each in rows.values()) > 1
        )
        if targets and is_ambiguous and key not in failures:
            allowed = OUTCOMES
        if row.outcome not in allowed:
            yield Rule.OUTCOME, f"{row.id}: {row.outcome} in {channel.name}, with {row.statuses} and {parts}"
    failed = [key for key, row in rows.items() if row.outcome == "failed"]
    counts = workspace.status()["attention"]["channels"]
    count = sum(each["failed"] for each in counts if each["name"] == channel.name)
    if (found := workspace.find(channel, "outcome:failed")) != failed or count != len(failures):
        yield Rule.OUTCOME, f"{channel.name} has failed {failed}, finds {found} and counts {count} of {failures}"


def is_subsequence(part, whole):
    rest = iter(whole)
    return all(each in rest for each in part)


def repaired_keys(before, after):
    """Returns the engine's IDs of the failed messages that have run again."""
    return [
        key
        for key, row in before.items()
        if row.failures
        and row.outcome == "failed"
        and (
            any(row.attempt(number) != after[key].attempt(number) for number in row.failures)
            or row.earlier_attempts != after[key].earlier_attempts
        )
    ]


def check_repairs(workspace, channel):
    """Repairs twice. Most failures recur, so the second run meets messages that were repaired."""
    peers = {
        number: workspace.peers[each.name]
        for number, each in enumerate(channel.destinations, 1)
        if each.transport in ANSWERING
    }
    targets = [
        each for each in channel.tree() if each is not channel and each.mode is not Mode.DISABLED
    ]
    for _ in range(2):
        before = workspace.messages(channel)
        failed = [key for key, row in before.items() if row.failures and row.outcome == "failed"]
        if not failed or channel.mode is Mode.METADATA:
            return
        known = {number: len(peer.requests) for number, peer in peers.items()}
        routed = [(each, workspace.messages(each)) for each in targets]
        has_paused = workspace.repair(channel, Way.PROCESS_AGAIN)
        after = workspace.messages(channel)
        if after.keys() != before.keys():
            yield Rule.IN_PLACE, f"{channel.name} had {list(before)}, and has {list(after)}"
            return
        repaired = repaired_keys(before, after)
        # A message that names a missing attachment of its own may be refused, and one that its
        # sender has sent again may be left out.
        required = [
            key
            for key in failed
            if b"${ATTACH:%s}" % UNKNOWN_ID not in before[key].raw
            and not any(later > key and row.id == before[key].id for later, row in before.items())
        ]
        # A repair keeps the order of arrival, and pauses if its first three messages fail again.
        # These may be the routed messages that have failed in later channels.
        routed_times = [
            rows[key].received
            for target, rows in routed
            for key in repaired_keys(rows, workspace.messages(target))
        ]
        if has_paused and len(repaired) + len(routed_times) >= 3:
            required = [
                key
                for key in required
                if key < max(repaired, default=0)
                or before[key].received < max(routed_times, default="")
            ]
        if not set(required) <= set(repaired):
            yield Rule.REPAIR, f"{channel.name} repaired {repaired}, not {required}"
        for key in repaired:
            yield from check_repaired(channel, before[key], after[key])
        for number, peer in peers.items():
            got = [each.id for each in peer.requests[known[number] :]]
            lacking = [
                before[key].id for key in failed if before[key].statuses.get(number) != "SENT"
            ]
            if not is_subsequence([each for each, _ in itertools.groupby(got)], lacking):
                yield Rule.REPAIR, f"{peer.destination.name} lacked {lacking}, and got {got}"
        if not all(row.is_finished for row in after.values()):
            return


def check_repaired(channel, before, after):
    place = f"{before.id} in {channel.name}"
    if after.raw and after.raw != before.raw:
        yield Rule.IN_PLACE, f"{place} has the Raw content {difference(after.raw, before.raw)}"
    added = len(after.earlier_attempts) - len(before.earlier_attempts)
    if after.raw and added != len(before.failures):
        yield Rule.IN_PLACE, f"{place} had failed at {before.failures}, and keeps {added} more attempts"
    for number, status in before.statuses.items():
        if status == "SENT" and after.attempt(number) != before.attempt(number):
            yield Rule.REPAIR, f"{place} went to {channel.name}{number} again"
    is_decided_here = not after.failed_transfers and after.decided_in in (None, channel.name)
    if is_decided_here and (
        after.outcome == "resolved" or (after.outcome == "failed") != bool(after.failures)
    ):
        yield Rule.OUTCOME, f"{place} is {after.outcome} after its repair, with {after.statuses}"
