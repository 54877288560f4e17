#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the embedded broker's speed with RabbitMQ and Artemis, and restarts it with a large backlog.

It runs tests/broker_host and tests/broker_load from the build folder of --millrace, which should be a
release build on an idle machine. Every broker confirms a message only after it has synced it. See
amqp_brokers.py for the packages that the others need.
"""

import pathlib
import statistics
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_brokers import PASSWORD, USER, Artemis, RabbitMq
from amqp_peer import BrokerHost, built_tool
from harness import check, main

QUEUE, ROUNDS = "bench", 5
NO_LIMITS = ("--reject-newest", f"{QUEUE}=-1")


def rate(box, port, count, in_flight):
    """Returns the durable messages of 1 KB that the broker confirms per second."""
    command = [
        built_tool(box, "broker_load"),
        f"amqp://127.0.0.1:{port}",
        QUEUE,
        str(count),
        str(in_flight),
        USER,
        PASSWORD,
    ]
    return int(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


@check
def speed(box):
    brokers = {
        "Millrace": BrokerHost(box, *NO_LIMITS),
        "RabbitMQ": RabbitMq(box, [QUEUE]),
        "Artemis": Artemis(box, [QUEUE]),
    }
    for broker in brokers.values():
        rate(box, broker.port, box.options.messages, 100)  # Warms up.
    # The brokers take turns, because the speed of a shared disk varies from second to second.
    count = box.options.messages // ROUNDS
    rounds = [
        {
            name: (rate(box, broker.port, count // 20, 1), rate(box, broker.port, count, 100))
            for name, broker in brokers.items()
        }
        for _ in range(ROUNDS)
    ]
    rates = {
        name: [statistics.median(each[name][column] for each in rounds) for column in (0, 1)]
        for name in brokers
    }
    for name in brokers:
        print(
            "{}: {} per second with 1 in flight, {} with 100".format(name, *rates[name]), flush=True
        )
    assert all(
        ours >= theirs for other in rates.values() for ours, theirs in zip(rates["Millrace"], other)
    )


@check
def backlog(box):
    broker = BrokerHost(box, *NO_LIMITS)
    rate(box, broker.port, box.options.backlog, 200)
    megabytes = broker.peak_megabytes()
    broker.kill()
    start = time.monotonic()
    broker = BrokerHost(box)
    client = broker.client()
    client.receive(client.receiver(QUEUE))
    seconds, megabytes = time.monotonic() - start, max(megabytes, broker.peak_megabytes())
    print(
        f"{box.options.backlog} messages: at most {megabytes:.0f} MB, served {seconds:.2f} s after a restart"
    )
    assert megabytes < 300 and seconds < 2


if __name__ == "__main__":
    sys.exit(main(__doc__, messages=50_000, backlog=1_000_000))
