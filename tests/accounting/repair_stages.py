# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a repair may restart, and what it must send.

A plan that restarts too early repeats a script's effects, which earliest_stage() finds. One that
restarts too late sends stale content, which faultless_content() finds.
"""
from enum import IntEnum

from .repair_peers import NO_TICKET, ticket_of
from .repair_scenario import body_of, predecessors
from .scenario import Queue, Script

Stage = IntEnum("Stage", "SOURCE DESTINATION SEND")


def has_missed_response(channel, row, number, earlier):
    """Returns whether a destination ran while one that queues on failure had yet to deliver."""
    seen = row.connectors[number]["maps"]["response"].get(f"d{earlier}", {}).get("status")
    sends_first = channel.destinations[earlier - 1].queue is Queue.ON_FAILURE
    return sends_first and seen == "QUEUED" and row.statuses[earlier] == "SENT"


def earliest_stage(channel, key, row, effects):
    """Returns the earliest stage of a message that has failed, or whose inputs have changed."""
    own = [each for each in effects if (each.channel, each.key) == (channel.name, key)]
    last_runs = {each.what: each for each in own}
    source = last_runs.get(Script.SOURCE.name)
    if row.statuses[0] != "TRANSFORMED" or source.source_revision != channel.revision:
        return Stage.SOURCE

    repaired = {*row.failures, *(each["metaDataId"] for each in row.earlier_attempts)}
    stage = Stage.SEND
    for number in row.open_failures:
        destination, earlier = channel.destinations[number - 1], predecessors(channel, number)
        run = last_runs.get(destination.name)
        lacks_maps = any(each not in row.statuses for each in earlier)
        if lacks_maps or (run and run.source_revision != channel.revision):
            return Stage.SOURCE

        has_content = run and row.connectors[number]["content"]["sent"]
        is_current = (
            has_content
            and run.revision == destination.revision
            and run.position > source.position
            and repaired.isdisjoint(earlier)
            and not any(has_missed_response(channel, row, number, each) for each in earlier)
        )
        has_stopped_chain = any(
            later not in row.statuses and number in predecessors(channel, later)
            for later in range(number + 1, len(channel.destinations) + 1)
        )
        if has_stopped_chain or not is_current:
            stage = Stage.DESTINATION
    return stage


def faultless_content(entry, channel, destination, attempt):
    """Returns what the deployed revision makes of a message, with the attempt's control ID."""
    fields = body_of(entry, attempt.id, attempt.version).encode().decode().split("|")
    fields[3], fields[9] = attempt.id, attempt.control_id
    ticket = ticket_of(destination.asks, attempt.id) if destination.asks else NO_TICKET
    return "|".join(fields) + f"ZRS|{channel.revision}|{destination.revision}|x|{ticket}\r"
