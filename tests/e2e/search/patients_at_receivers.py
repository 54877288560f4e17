#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks of each person and receiver of a generated site which messages have arrived.

The search must find exactly the messages that the receiver has recorded. Each seed asks by name or
by identifier, in turn. --both-ways 1 asks in both ways.
"""

import http.client
import json
import pathlib
import random
import socketserver
import sys
import unicodedata
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import site_traffic
from driver import until
from harness import QUEUED, SOURCE, Sandbox, check, expect, main
from repair_channels import destination
from scripted_peers import Peer, http_sender, reply

RECEIVERS = ["EHR", "Radiology", "Pharmacy", "Registry"]


class Recorder(socketserver.StreamRequestHandler):
    """Refuses the peer's `refused` control IDs, and records the others."""

    def handle(self):
        self.rfile.readline()
        body = self.rfile.read(int(http.client.parse_headers(self.rfile)["Content-Length"]))
        control = site_traffic.control_id_in(body.decode())
        if control not in self.server.refused:
            self.server.received.append(control)
        self.wfile.write(reply(422 if control in self.server.refused else 200))


def write_channel(box, name, data_type, destinations):
    file = box.channel(name)
    channel = ET.parse(file)
    channel.find(SOURCE + "transformer/elements").clear()
    for number, (title, each) in enumerate(destinations.items(), 1):
        each.find("metaDataId").text, each.find("name").text = str(number), title
    channel.find("destinationConnectors")[:] = destinations.values()
    channel.find("nextMetaDataId").text = str(len(destinations) + 1)
    for transformer in channel.iter("transformer"):
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = data_type
    channel.write(file)
    return file


def write_site(box, chance, peers, data_types):
    """Each format has a hub, which reaches the registry through a second channel."""

    def every(number):
        return f"connectorMessage.getMessageId() % {number} == {chance.randrange(number)}"

    def sender(name, **scripts):
        return destination(box, http_sender(peers[name]), **scripts)

    files = []
    for number, data_type in enumerate(data_types):
        writer = "Channel Writer", "VmDispatcher", {"channelId": f"feed{number}"} | QUEUED
        hub = {
            "EHR": sender("EHR"),
            "Radiology": sender("Radiology", rule=f"return {every(2)};"),
            # A failure here ends the chain.
            "Pharmacy": sender(
                "Pharmacy", rule=f"if ({every(7)}) throw 'no code'; return !({every(3)});"
            ),
            "Registry": destination(box, writer, rule=f"return !({every(5)});"),
        }
        feed = {"Upload": sender("Registry", rule=f"return !({every(4)});")}
        files += [
            write_channel(box, f"feed{number}", data_type, feed),
            write_channel(box, f"hub{number}", data_type, hub),
        ]
    return files


def unaccented(text):
    return unicodedata.normalize("NFD", text).encode("ascii", "ignore").decode()


def search_for(words, receiver):
    return f'patient:"{words}" connector:{receiver} outcome:delivered'


def questions(chance, everybody, both_ways):
    """Yields the words of a search, a receiver, and the records that the words mean."""
    turn = chance.randrange(2)
    for index, record in enumerate(everybody):
        same_person = [each for each in everybody if each.person == record.person]
        for receiver in RECEIVERS:
            turn += 1
            is_duplicate = record != same_person[0]
            if both_ways or is_duplicate or (turn + index) % 2:
                yield record.id, receiver, [record]
            if not is_duplicate and (both_ways or not (turn + index) % 2):
                spell = chance.choice([str, str.upper, unaccented])
                name = spell(f"{record.family} {record.given}")
                yield f"{name} {record.born.isoformat()}", receiver, same_person


def wrong_answers(box, seed):
    chance = random.Random(seed)
    everybody = site_traffic.records(chance)
    messages = site_traffic.traffic(chance, everybody)
    peers = {name: Peer(box, Recorder) for name in RECEIVERS}
    for peer in peers.values():
        peer.refused = {each.control for each in messages if chance.random() < 0.15}

    data_types = sorted({each.data_type for each in messages})
    session = box.serve(*write_site(box, chance, peers, data_types)).session
    for each in messages:
        session.send(f"hub{data_types.index(each.data_type)}", each.content)
    until(lambda: not session.call("monitor.queues"), "the queues")
    for name, peer in peers.items():
        assert 15 < len(peer.received) < len(messages), (name, len(peer.received))

    wrong, asked = [], 0
    for words, receiver, meant in questions(chance, everybody, box.options.both_ways):
        theirs = {each.control for each in messages if set(each.about) & set(meant)}
        recorded = sorted(each for each in peers[receiver].received if each in theirs)
        query = search_for(words, receiver)
        found = sorted(
            site_traffic.control_id_in(json.dumps(each["connectorMessages"][0]))
            for each in box.json("messages", "--all-channels", "--query", query)
        )
        asked += 1
        if found != recorded:
            kinds = {each.control: each.data_type for each in messages}
            missed = [kinds[each] for each in recorded if each not in found]
            extra = [kinds[each] for each in found if each not in recorded]
            wrong.append({"seed": seed, "query": query, "missed": missed, "extra": extra})
    print(f"seed {seed}: {len(messages)} messages, {asked - len(wrong)} of {asked} answers exact")
    return wrong


@check
def a_search_finds_what_the_receiver_has_recorded(box):
    wrong = []
    for seed in range(box.options.first, box.options.first + box.options.seeds):
        with Sandbox(box.options) as site:
            wrong += wrong_answers(site, seed)
    expect(wrong, [])


if __name__ == "__main__":
    sys.exit(main(__doc__, first=1, seeds=2, **{"both-ways": 0}))
