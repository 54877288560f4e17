#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the CPU time of repairing failures with that of receiving them.

    bench_reprocess.py --millrace BIN [--messages 20000] [--way stored-content]

A channel relays ADT messages from one MLLP connection to a receiver that refuses them. Then the
receiver accepts them, and `reprocess --all` sends each again. The times are those of the engine
and the command together. For PostgreSQL, run it through tests/tools/on_postgres.py; the time of
that server is not counted.
"""

import argparse
import contextlib
import pathlib
import resource
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from driver import Mllp, adt, reserve_port, usage
from failing_peers import MllpPeer
from harness import Sandbox, expect
from scripted_peers import with_hl7


class Receiver(MllpPeer):
    code = b"AE"

    def answer(self, request):
        return super().answer(request).replace(b"MSA|AA", b"MSA|" + self.code)


def message(number):
    """Each is about another patient."""
    return adt(b"%d" % number).replace(b"0000100001", b"%010d" % number)


def cpu_seconds(box):
    commands = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage(box.engine.process)["cpu_seconds"] + commands.ru_utime + commands.ru_stime


def timed(box, work):
    """Includes what the engine then does in the background, such as making word lists."""
    start = cpu_seconds(box)
    work()
    while True:
        before = cpu_seconds(box)
        time.sleep(1.5)
        if cpu_seconds(box) - before < 0.03:
            return cpu_seconds(box) - start


def start_relay(box, receiver):
    """Returns the port of the channel "relay"."""
    port = reserve_port()
    source = {
        "host": "127.0.0.1",
        "port": port,
        "responseVariable": "Auto-generate (Before processing)",
    }
    sender = {
        "remotePort": receiver.port,
        "keepConnectionOpen": True,
        "validateResponse": True,
        "template": "${message.encodedData}",
    }
    channel = box.channel(
        "relay",
        ("TCP Listener", "TcpReceiver", source),
        ("TCP Sender", "TcpDispatcher", sender),
        settings={"messageStorageMode": "PRODUCTION"},
    )
    box.serve(with_hl7(channel))
    return port


def measure(box, count, way):
    """Returns the CPU seconds of receiving and of reprocessing."""
    receiver = Receiver(box)
    port = start_relay(box, receiver)
    messages = [message(number) for number in range(count)]

    def receive():
        with contextlib.closing(Mllp(port)) as connection:
            for each in messages:
                connection.send(each)
        box.wait_for("relay", error=count)

    def reprocess():
        box.run("reprocess", "--channel", "relay", "--all", "--" + way, timeout=3600)

    receiving = timed(box, receive)
    refused, receiver.arrived, receiver.code = receiver.arrived, [], b"AA"
    reprocessing = timed(box, reprocess)
    expect(len(refused), count)
    expect(receiver.arrived, refused)
    return receiving, reprocessing


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--messages", type=int, default=20_000)
    parser.add_argument(
        "--way", choices=["stored-content", "process-again"], default="stored-content"
    )
    options = parser.parse_args()

    with Sandbox(options) as box:
        receiving, reprocessing = measure(box, options.messages, options.way)
    print(
        f"{options.messages} failures, CPU seconds: receiving {receiving:.2f}, "
        f"reprocessing ({options.way}) {reprocessing:.2f}, ratio {reprocessing / receiving:.2f}"
    )


if __name__ == "__main__":
    main()
