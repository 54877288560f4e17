#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how fast one worker of resources/examples/scale_out empties a topic of Apache Kafka.

    bench_kafka.py --millrace BIN [--baseline BIN] [--seconds N]

It prints that beside the same channel with eight MLLP connections. Needs a JDK and Maven.
"""

import argparse
import pathlib
import statistics
import subprocess
import sys
import time
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "interop"))

from bench import build_client
from driver import reserve_port
from harness import Sandbox, option_parser, until
from kafka_cluster import Kafka
from scale_out import EXAMPLE, PARTITIONS, Target, message

RECORDS = 60_000


def serve_worker(box, target, kafka, source=None):
    """Each engine is a new group, and so reads the whole topic."""
    channel = ET.parse(EXAMPLE / "worker.xml")
    channel.find("sourceConnector/properties/groupId").text = box.folder.name
    if source is not None:
        old = channel.find("sourceConnector")
        source.find(".//processingThreads").text = old.find(".//processingThreads").text
        old.find("transportName").text = "TCP Listener"
        old.remove(old.find("properties"))
        old.append(source)
    channel.write(box.folder / "worker.xml")
    host, port = target.server_address
    site = {"kafkaServers": kafka.servers, "targetHost": host, "targetPort": port}
    site |= {"listenHost": "127.0.0.1", "listenPort": (listens := reserve_port())}
    (box.folder / "site.properties").write_text("".join(f"{k}={v}\n" for k, v in site.items()))
    box.run("import", "--accept", "configuration-map", box.folder / "site.properties")
    box.serve(box.folder / "worker.xml")
    return listens


def rate_at(target, seconds):
    """Counts what the receiver gets after a second of warming up."""
    until(lambda: target.arrivals, "the first message")
    start = target.arrivals[0].time + 1
    time.sleep(max(0, start + seconds - time.monotonic()))
    times = [each.time for each in list(target.arrivals) if start <= each.time < start + seconds]
    return (len(times) - 1) / (times[-1] - times[0])


def from_kafka(options, binary, kafka, delay):
    with Sandbox(argparse.Namespace(millrace=binary)) as box:
        serve_worker(box, target := Target(box, delay), kafka)
        rate = rate_at(target, options.seconds)
        assert all(each.content == message(each.number) for each in list(target.arrivals))
        return rate


def from_mllp(options, kafka, delay):
    with Sandbox(options) as box:
        source = ET.parse(EXAMPLE / "receiver.xml").find("sourceConnector/properties")
        port = serve_worker(box, target := Target(box, delay), kafka, source)
        build_client(box.folder)
        (box.folder / "message").write_bytes(message(1).replace(b"|1|P|", b"|@ID@|P|"))
        load = box.folder / "mllp_load", "127.0.0.1", port, RECORDS, 8, box.folder / "message"
        client = subprocess.Popen(list(map(str, load)), stdout=subprocess.DEVNULL)
        box.callback(client.wait)
        box.callback(client.kill)
        return rate_at(target, options.seconds)


def main():
    parser = option_parser(__doc__, seconds=3, runs=3)
    parser.add_argument("--baseline")
    options = parser.parse_args()
    with Sandbox(options) as box:
        kafka = Kafka(box, 1)
        kafka.create_topic("patients", PARTITIONS)
        kafka.write("patients", [(n % PARTITIONS, b"", message(n)) for n in range(RECORDS)])
        for delay in 0, 0.02:
            rates = {"Kafka": [], "baseline": [], "8 MLLP connections": []}
            for _ in range(options.runs):
                rates["Kafka"].append(from_kafka(options, options.millrace, kafka, delay))
                if options.baseline:
                    rates["baseline"].append(from_kafka(options, options.baseline, kafka, delay))
                rates["8 MLLP connections"].append(from_mllp(options, kafka, delay))
            print(f"The receiver takes {delay * 1000:.0f} ms:")
            for name, own in rates.items():
                if own:
                    ratio = statistics.median(a / b for a, b in zip(rates["Kafka"], own))
                    each = ", ".join(f"{rate:.0f}" for rate in own)
                    print(f"  {name}: {each} messages/s; Kafka has {ratio:.1f} times that")


if __name__ == "__main__":
    main()
