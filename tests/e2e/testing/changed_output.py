#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that `check-history --json` names the messages to resend, by what the receivers then have."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import check, expect, main
from repair_channels import accept, chain, destination
from scripted_peers import Http, Peer, http_sender

COUNT = 50  # More than the examples of a difference.


def channel(box, peers, step="1;", rule="return true;", **settings):
    senders = [http_sender(peer, content="${message.encodedData}", **settings) for peer in peers]
    return chain(box, destination(box, senders[0], step), destination(box, senders[1], rule=rule))


def resend(box, report):
    for number, ids in report["outputChangedByDestination"].items():
        if ids:
            options = [f"--id={each}" for each in ids]
            box.run("reprocess", "out", "--resend", "--destination", number, *options)


@check
def each_receiver_gets_what_an_edit_changes_for_it_once(box):
    peers = Peer(box, Http), Peer(box, Http)
    accept(*peers)
    box.serve(channel(box, peers, rule="return Number(msg) != 7;"))
    box.send_all("out", [str(number) for number in range(1, COUNT + 1)])
    box.run("reprocess", "out", "--resend", "--destination=1", "--id=2")
    for peer in peers:
        peer.received.clear()

    edited = channel(box, peers, step="if (Number(msg) % 2 == 0) msg += '!';")
    (report,) = box.json("check-history", "--channel-file", edited, "--json", code=1)
    even = [*range(4, COUNT + 1, 2), COUNT + 1]  # The copy stands for message 2.
    expect(report["outputChangedByDestination"], {"1": even, "2": [7]})
    expect(report["outputChanged"], sorted([*even, 7]))
    expect((report["verdict"], report["checked"]), ("different", COUNT + 1))

    box.serve(edited)
    resend(box, report)
    expect(sorted(peers[0].received), sorted(b"%d!" % n for n in range(2, COUNT + 1, 2)))
    expect(peers[1].received, [b"7"])

    (again,) = box.json("check-history", "--channel", "out", "--json", code=None)
    expect(again["outputChanged"], [])


@check
def a_receiver_that_has_the_output_already_is_not_listed(box):
    peers = Peer(box, Http), Peer(box, Http)
    accept(*peers)
    box.serve(channel(box, peers))
    box.send_all("out", ["1"])

    def listed(edited):
        (report,) = box.json("check-history", "--channel-file", edited, "--json", code=None)
        return report["outputChangedByDestination"]

    expect(listed(channel(box, peers, socketTimeout=1234)), {"1": [], "2": []})
    expect(listed(channel(box, peers, rule="return false;")), {"1": [], "2": []})
    box.serve(channel(box, peers, step="msg += '?';"))  # A bad deployment.
    box.send_all("out", ["2"])
    box.run("send", "--channel", "out", "--destination=2", *box.files(["3"]))
    expect(listed(channel(box, peers)), {"1": [2], "2": []})


if __name__ == "__main__":
    sys.exit(main(__doc__))
