#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that connector: decides the outcome, the reports and where messages are sent again."""

import json
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from repair_channels import accept, chain, destination
from scripted_peers import Http, Peer, http_sender, reply
from search_checks import search


def peers(box, *statuses):
    return [Peer(box, Http, reply(status)) for status in statuses]


def found(box, query):
    return box.json("messages", "--channel", "out", "--query", query)


def outcomes(box, query):
    """Returns the outcomes by ID, and checks that both listings and the search agree on them."""
    listed = {each["messageId"]: each["outcome"] for each in found(box, query)}
    rows = [row for row in search(box, query)[0] if row["Channel"] == "out"]
    expect({int(row["ID"]): row["Outcome"] for row in rows}, listed)
    for outcome in set(listed.values()):
        matches = [each["messageId"] for each in found(box, f"{query} outcome:{outcome}")]
        expect(matches, [id for id in listed if listed[id] == outcome])
    return listed


def reprocess(box, query, *options):
    done = box.run("reprocess", "--channel", "out", "--query", query, *options)
    return json.loads(done.stdout), done.stderr.decode()


@check
def the_outcome_is_that_of_the_named_destinations(box):
    good, bad, later = peers(box, 200, 422, 422)
    writer = "Channel Writer", "VmDispatcher", {"channelId": "later"}
    box.serve(
        box.channel("later", destination=http_sender(later)),
        chain(
            box,
            destination(box, http_sender(good), rule="return msg != 'b';"),
            destination(box, http_sender(bad), rule="return msg == 'a';"),
            destination(box, writer, rule="return msg == 'b';"),
        ),
    )
    box.send_all("out", "abc")

    whole = {1: "failed", 2: "failed", 3: "delivered"}
    expect(outcomes(box, "connector:D1"), {1: "delivered", 2: "filtered", 3: "delivered"})
    expect(outcomes(box, "connector:D2"), {1: "failed", 2: "filtered", 3: "filtered"})
    expect(outcomes(box, "connector:D3"), {1: "filtered", 2: "failed", 3: "filtered"})
    for both in "connector:D1,D2", "connector:D1 connector:D2":
        expect(outcomes(box, both), {1: "failed", 2: "filtered", 3: "delivered"})
    expect(outcomes(box, "connector:Source"), whole)
    expect(outcomes(box, "connector:Source,D1"), whole)
    expect(outcomes(box, "connector:D1 -outcome:delivered"), {2: "filtered"})

    expect(["decidedBy" in each for each in found(box, "connector:D1")], [False] * 3)
    [failed] = found(box, "connector:D3 outcome:failed")
    expect((failed["outcomeAt"], failed["decidedBy"]["channelId"]), ([3], "later"))
    rows = search(box, "connector:D1")[0]
    expect([(row["Destinations"], row["Errors"]) for row in rows[:1]], [("D1: SENT", "")])


@check
def a_copy_counts_only_where_it_has_taken_over(box):
    first, second = peers(box, 422, 422)
    box.serve(chain(box, *(destination(box, http_sender(each)) for each in (first, second))))
    box.send("out", b"a")
    accept(first)
    box.run("reprocess", "--channel", "out", "--all", "--resend")
    expect(outcomes(box, "connector:D1"), {1: "resolved", 2: "delivered"})
    expect(outcomes(box, "connector:D2"), {1: "failed", 2: "failed"})


@check
def messages_are_sent_again_only_to_the_named_destination(box):
    first, second = peers(box, 422, 200)
    box.serve(chain(box, *(destination(box, http_sender(each)) for each in (first, second))))
    box.send_all("out", "ab")
    accept(first, second)

    expect(reprocess(box, "connector:D2", "--dry-run")[0]["messages"], 0)
    plan = reprocess(box, "connector:D2", "--resend", "--dry-run")[0]
    expect([(each["metaDataId"], each["messages"]) for each in plan["destinations"]], [(2, 2)])
    expect(reprocess(box, "connector:D2", "--resend")[0]["delivered"], 2)
    expect((first.received, second.received), ([], [b"a", b"b"]))
    box.run("reprocess", "--channel", "out", "--all", "--connector", 2, "--resend")
    expect((first.received, len(second.received)), ([], 4))

    # --destination overrides the search.
    reprocess(box, "connector:D2 id:1", "--destination", 1, "--stored-content")
    expect((first.received, len(second.received)), ([b"a"], 4))


@check
def a_stage_names_no_destination(box):
    first, second = peers(box, 422, 200)
    box.serve(chain(box, *(destination(box, http_sender(each)) for each in (first, second))))
    box.send("out", b'{"a": 1}')
    query = "sent[D2]:$.a=1"
    expect(outcomes(box, query), {1: "failed"})
    plan = reprocess(box, query, "--dry-run")[0]
    expect([each["metaDataId"] for each in plan["destinations"]], [1])


@check
def a_destination_that_was_not_reached_has_failed_and_stays_open(box):
    first, second = peers(box, 200, 200)
    broken = "if (msg == 'chain' && !sourceMap.get('reprocessed')) throw 'no code';"
    step = "if (msg == 'source') throw 'unreadable'; if (msg == 'other') destinationSet.remove(2);"
    box.serve(
        chain(
            box,
            destination(box, http_sender(first), step=broken + " if (msg == 'other') throw 'no';"),
            destination(box, http_sender(second)),
            step=step,
        )
    )
    box.send_all("out", ["chain", "source", "other", "good"])

    expect(outcomes(box, "connector:D2"), {1: "failed", 2: "failed", 4: "delivered"})
    expect([each.get("blockedBy") for each in found(box, "connector:D2")], [[1], [0], None])
    expect(found(box, "connector:D2 has:failure"), [])
    assert 1 not in outcomes(box, "connector:D2 outcome:failed -chain")
    accept(first, second)

    expect(reprocess(box, "connector:D1 id:1", "--dry-run")[0]["leftUnreached"], {"2": 1})
    said = reprocess(box, "connector:D1 id:1", "--process-again")[1]
    expect((first.received, second.received), ([b"chain"], []))
    expect(outcomes(box, "connector:D2 id:1"), {1: "failed"})
    assert "stays open; --query 'connector:2 outcome:failed' --process-again" in said, said

    reprocess(box, "connector:2 outcome:failed", "--process-again")
    expect((first.received, second.received), ([b"chain"], [b"chain"]))
    expect(outcomes(box, "connector:D1 id:1..2"), {1: "delivered", 2: "failed"})


if __name__ == "__main__":
    sys.exit(main(__doc__))
