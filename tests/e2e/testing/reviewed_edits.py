#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deploys two versions of a generated channel, and sends both the same messages.

What the review of the edit predicts must be exactly what the sender and the receivers then see.
"""

import http.client
import pathlib
import random
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import SOURCE, Sandbox, check, expect, main
from repair_channels import chain, destination, element
from scripted_peers import Http, Peer, http_sender, reply
from session import EditorSession

NAMES = ["Lee", "Roe", "Kim", "Doe"]
RESPONSES = [
    "None",
    "d1",
    "Auto-generate (Before processing)",
    "Auto-generate (After source transformer)",
    "Auto-generate (Destinations completed)",
]
RECEIVERS = 3


def message(number, chance):
    return (
        f"MSH|^~\\&|LAB|H|EHR|H|20260102||ORU^R01|M{number}|P|2.5\r"
        f"PID|1||{number}||{chance.choice(NAMES)}^Jo||19440211|{chance.choice('FM')}\r"
        f"OBX|1|NM|K||{chance.randrange(9)}|MEQ\r"
    )


def condition(chance):
    return chance.choice(
        [f"msg.PID['PID.5']['PID.5.1'] == '{name}'" for name in NAMES]
        + ["msg.PID['PID.8']['PID.8.1'] == 'F'", "msg.OBX['OBX.5']['OBX.5.1'] > 4"]
    )


def step(chance, is_source):
    statements = [
        "msg.OBX['OBX.6']['OBX.6.1'] = 'mmol/L'",
        "msg.PID['PID.5']['PID.5.2'] = 'Al'",
        "msg.PID['PID.7']['PID.7.1'] = ''",
        "$c('seen', 1)",
        "throw 'no'",
    ] + [f"destinationSet.remove({chance.randint(1, RECEIVERS)})"] * is_source
    return f"if ({condition(chance)}) {chance.choice(statements)};"


def choices(chance):
    """Returns a value for each thing that an edit can change."""
    made = {"response": chance.choice(RESPONSES)}
    for number in range(RECEIVERS + 1):
        made["step", number] = step(chance, number == 0) if chance.random() < 0.6 else ""
        made["rule", number] = f"return !({condition(chance)});" if chance.random() < 0.4 else ""
        made["enabled", number] = number < 2 or chance.random() < 0.7
    return made


def write_channel(box, port, peers, chosen):
    destinations = []
    for number, peer in enumerate(peers, 1):
        sender = http_sender(peer, content="${message.encodedData}")
        each = destination(box, sender, step=chosen["step", number], rule=chosen["rule", number])
        each.find("enabled").text = str(chosen["enabled", number]).lower()
        destinations.append(each)

    listener = {"host": "127.0.0.1", "port": port, "responseVariable": chosen["response"]}
    source = "HTTP Listener", "HttpReceiver", listener
    file = chain(box, *destinations, source=source, step=chosen["step", 0] or "1;")
    channel = ET.parse(file)
    if chosen["rule", 0]:
        rule = element("javascriptrule.JavaScriptRule", "script", chosen["rule", 0])
        channel.find(SOURCE + "filter/elements").append(rule)
    for transformer in channel.iter("transformer"):
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = "HL7V2"
            transformer.remove(transformer.find(side + "Properties"))
    channel.write(file)
    return file


def observe(port, peers, content):
    """Returns what the sender gets, followed by what each receiver gets, or None."""
    for peer in peers:
        peer.received = []
    connection = http.client.HTTPConnection("127.0.0.1", port)
    connection.request("POST", "/", content)
    answer = connection.getresponse().read()
    connection.close()
    return [answer or None] + [peer.received[0] if peer.received else None for peer in peers]


def fields(content):
    """Returns the fields of an HL7 message, without the time and the ID that an ACK generates."""
    found = {}
    for line in content.decode().split("\r"):
        name, *values = line.split("|")
        for number, value in enumerate(values, 2 if name == "MSH" else 1):
            if value.strip("^"):
                found[f"{name}-{number}"] = value.rstrip("^")
    if "MSA-1" in found:
        del found["MSH-7"], found["MSH-10"]
    return found


def seen_changes(before, after):
    """Returns pairs of a party, with 0 for the sender, and what has changed for it."""
    changes = set()
    for party, (was, now) in enumerate(zip(before, after)):
        if was and not now:
            changes.add((party, "lost"))
        elif party == 0 and now and (not was or fields(was) != fields(now)):
            changes.add((party, "changed"))
        elif now and not was:
            changes.add((party, "gained"))
        elif now:
            was, now = fields(was), fields(now)
            changes |= {(party, name) for name in was | now if was.get(name) != now.get(name)}
    return changes


def predicted_changes(effects, before):
    changes = set()
    for effect in effects:
        kind, owner = effect["kind"], effect["part"].split("/")[0]
        party = int(owner[1:]) if owner.startswith("d") else 0
        if kind == "Failing":  # Those that got nothing before cannot lose it.
            stopped = [party] if party else range(1, RECEIVERS + 1)
            changes |= {(each, "lost") for each in stopped if before[each]}
        elif kind in ("NoReply", "NoLongerSent", "DestinationGone"):
            changes.add((party, "lost"))
        elif kind in ("NoLongerFiltered", "DestinationAdded", "Repaired"):
            changes.add((party, "gained"))
        elif kind == "ReplyChanges":
            changes.add((0, "changed"))
        elif kind in ("ContentChanges", "BecomesEmpty", "BecomesInvalid"):
            changes.add((party, effect["field"].split(".")[0]))
    return changes


def wrong_predictions(box, seed):
    chance = random.Random(seed)
    port, peers = reserve_port(), [Peer(box, Http, reply(200, b"OK")) for _ in range(RECEIVERS)]
    messages = [message(number, chance) for number in range(1, 13)]
    chosen, other = choices(chance), choices(chance)
    box.serve(write_channel(box, port, peers, chosen))
    before = [observe(port, peers, each) for each in messages]

    differing = [key for key in chosen if chosen[key] != other[key]]
    chosen |= {key: other[key] for key in chance.sample(differing, min(3, len(differing)))}
    box.run("import", "--replace", write_channel(box, port, peers, chosen))
    with EditorSession(box.data) as editor:
        setup = {"channel": editor.saved_channel("out")}
        effect = editor.call("tests.checkHistory", {"setup": setup})["effect"]
    box.run("deploy", "--channel", "out")
    after = [observe(port, peers, each) for each in messages]

    reviewed = {each["id"]: each["effects"] for each in effect["messages"]}
    wrong = []
    for number, (was, now) in enumerate(zip(before, after), 1):
        seen = seen_changes(was, now)
        if number in reviewed and predicted_changes(reviewed[number], was) != seen:
            wrong.append(
                {
                    "seed": seed,
                    "replies": (was[0], now[0]),
                    "seen": sorted(seen),
                    "effects": reviewed[number],
                }
            )
    changed = sum(bool(seen_changes(*each)) for each in zip(before, after))
    print(f"seed {seed}: {changed} changed, {len(reviewed)} checked, {len(wrong)} wrong")
    assert len(reviewed) >= len(messages) / 2, effect
    return wrong


@check
def a_review_predicts_what_senders_and_receivers_see(box):
    wrong = []
    for seed in range(box.options.first, box.options.first + box.options.seeds):
        with Sandbox(box.options) as site:
            wrong += wrong_predictions(site, seed)
    expect(wrong, [])


if __name__ == "__main__":
    sys.exit(main(__doc__, first=1, seeds=8))
