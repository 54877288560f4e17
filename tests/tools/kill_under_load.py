#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills `millrace serve` under MLLP load and checks that no acknowledged message is lost.

    kill_under_load.py --millrace BIN [--runs 10] [--modes development,production,raw] [--connections 8] [--seed N]

Several connections send messages until the engine is killed at a random time. Every acknowledged
message must then be stored exactly once and unchanged. After a restart, the engine must process
another message under a new ID. Power loss is covered by tests/engine/store.
"""

import argparse
import os
import pathlib
import random
import subprocess
import sys
import tempfile
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import NIGHTLY, Millrace, Mllp, Tally, accepted, adt, load_channel, reserve_port
from mllp_traffic import Sender, stored


def one_run(binary, mode, connections, chance):
    """A dictionary of what happened; `problems` is empty where all is well."""
    problems = []
    with tempfile.TemporaryDirectory(prefix="millrace-kill-") as top:
        data, out = pathlib.Path(top) / "data", pathlib.Path(top) / "out"
        data.mkdir(), out.mkdir()
        port = reserve_port()
        file, channel = load_channel(mode, out, port)
        engine = Millrace(binary, data, [file])
        stop = threading.Event()
        senders = [Sender(port, i, stop) for i in range(connections)]
        for sender in senders:
            sender.start()
        deadline = time.monotonic() + 30
        while time.monotonic() < deadline and not all(s.acknowledged for s in senders):
            time.sleep(0.005)
        delay = chance.uniform(0, 1)  # from then on: a moment of its own in each run
        time.sleep(delay)
        engine.process.kill()
        engine.process.wait()
        engine.log.close()
        stop.set()
        for sender in senders:
            sender.join(30)

        acknowledged = {k: v for s in senders for k, v in s.acknowledged.items()}
        refused = sum(len(s.refused) for s in senders)
        if not acknowledged:
            problems.append("nothing was acknowledged before the kill")
        if refused:
            problems.append(
                f"{refused} replies that are no AA, as {next(r for s in senders for r in s.refused)!r}"
            )
        raw, times, last = stored(binary, data, channel)
        lost = [c for c in acknowledged if c not in raw]
        changed = [c for c, message in acknowledged.items() if c in raw and raw[c] != message]
        twice = [c for c in acknowledged if times[c] > 1]
        for word, which in ("lost", lost), ("changed", changed), ("stored twice", twice):
            if which:
                problems.append(f"{len(which)} {word}, as {sorted(which)[0].decode()}")

        # The folder is as good as before: the engine opens it and goes on where it stopped.
        engine = Millrace(binary, data, [])
        try:
            connection = Mllp(port)
            if not accepted(connection.send(adt(b"AFTER")), b"AFTER"):
                problems.append("no AA after the restart")
            connection.close()
        finally:
            engine.stop()
        after, _, new_last = stored(binary, data, channel)
        if b"AFTER" not in after or new_last <= last:
            problems.append("the message after the restart is not there under a new number")
        return {
            "after_ms": delay * 1000,
            "sent": sum(s.sent for s in senders),
            "acknowledged": len(acknowledged),
            "stored": len(raw),
            "lost": len(lost),
            "changed": len(changed),
            "problems": problems,
        }


def main():
    p = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    p.add_argument("--millrace", required=True)
    p.add_argument("--runs", type=int, default=10)
    p.add_argument("--nightly-runs", type=int, help="replaces --runs if MILLRACE_NIGHTLY is 1")
    p.add_argument("--modes", default="development,production,raw")
    p.add_argument("--connections", type=int, default=8)
    p.add_argument("--seed", type=int, default=int.from_bytes(os.urandom(4), "big"))
    a = p.parse_args()
    if NIGHTLY and a.nightly_runs:
        a.runs = a.nightly_runs
    print(f"seed {a.seed}")
    print(
        f"{'mode':12} {'run':>3} {'kill after ms':>13} {'sent':>6} {'acknowledged':>12} {'stored':>6} {'lost':>4} {'changed':>7}"
    )
    tally, chance = Tally(), random.Random(a.seed)
    for mode in a.modes.split(","):
        for run in range(1, a.runs + 1):
            try:
                r = one_run(a.millrace, mode, a.connections, chance)
                print(
                    f"{mode:12} {run:3d} {r['after_ms']:13.0f} {r['sent']:6d} {r['acknowledged']:12d} {r['stored']:6d} {r['lost']:4d} {r['changed']:7d}",
                    flush=True,
                )
                problems = r["problems"]
            except (OSError, RuntimeError, subprocess.SubprocessError, ValueError) as e:
                print(f"{mode:12} {run:3d}")
                problems = [f"{type(e).__name__}: {e}"]
            for problem in problems:
                print(f"      FAIL {problem}")
            tally.add(not problems)
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
