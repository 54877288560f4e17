#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills an engine that routes and queues a steady load, which the store's journal has taken over."""

import itertools
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import Mllp, accepted, adt, reserve_port, until
from harness import check, expect, main
from hub_channels import write_channels

KILLS = 3
BACKLOG = 10


@check
def kills_lose_and_reorder_nothing(box):
    port = reserve_port()
    files, receivers = write_channels(box, port)
    box.serve(*files)
    acknowledged = set()
    for _ in range(KILLS):
        sender, start = Mllp(port), len(acknowledged)

        def sends_until_journaled(sender=sender, start=start):
            delivered = len(set(receivers[0].ids))
            while len(acknowledged) < delivered + BACKLOG:
                control = b"%07d" % len(acknowledged)
                assert accepted(sender.send(adt(control)), control)
                acknowledged.add(control)
            # The journal is used after 32 messages.
            return delivered > start + 45 and (box.data / "millrace.db-redo").exists()

        until(sends_until_journaled, "the journal", pause=0.01)
        box.kill()
        sender.close()
        box.serve()
    for receiver in receivers:
        until(lambda ids=receiver.ids: acknowledged <= set(ids), "the acknowledged messages")
        ids = list(receiver.ids)
        expect(ids, sorted(ids))
        # A kill repeats at most the message that was being routed and the one that was being sent.
        assert len(ids) - len(list(itertools.groupby(ids))) <= 2 * KILLS, ids
    box.run("check")


@check
def timings_show_each_step_and_destination(box):
    port = reserve_port()
    files, _ = write_channels(box, port)
    box.serve(*files)
    assert accepted(Mllp(port).send(adt(b"1")), b"1")
    box.wait_for("feed1", sent=1)
    rows = box.json("timings", "--channel", "feed1")[0]["timings"]
    expect({row["channel"] for row in rows}, {"feed1"})
    runs = {(row["metaDataId"], row["stage"], row["step"]): row["runs"] for row in rows}
    expect(runs[0, "transformer", "step 1 'mrn'"], 1)
    expect(runs[1, "sending", ""], 1)


if __name__ == "__main__":
    sys.exit(main(__doc__))
