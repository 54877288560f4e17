#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what a repair's plan says about newer messages for the same patient."""
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import check, expect, main
from scripted_peers import Peer, http_sender, reply
from warning_checks import OK, InTurn


@check
def a_repair_says_that_it_has_not_looked_for_newer_messages(box):
    peer = Peer(box, InTurn, [reply(503), OK])
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send_all("out", "a")
    for has_work in True, False:
        said = box.run("reprocess", "--channel", "out", "--all").stderr
        expect(b"were not checked" in said, has_work)


if __name__ == "__main__":
    sys.exit(main(__doc__))
