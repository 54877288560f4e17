#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: default-jdk-headless maven
# python: python-qpid-proton
"""Tests the embedded broker with rhea and Apache Qpid JMS, which it fetches from npm and Maven Central.

It runs `millrace serve`, or with --standalone 1, tests/broker_host from the same build folder.
"""

import os
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_peer import BrokerHost
from driver import reserve_port
from harness import TESTS, check, expect, main, maven_classpath, program

RHEA = "rhea@3.0.5"
QPID_JMS = [
    "org.apache.qpid:qpid-jms-client:2.6.1",
    "org.apache.qpid:proton-j:0.34.1",
    "jakarta.jms:jakarta.jms-api:3.1.0",
    "org.slf4j:slf4j-api:1.7.36",
] + [
    f"io.netty:netty-{part}:4.1.113.Final"
    for part in (
        "buffer",
        "codec",
        "codec-http",
        "common",
        "handler",
        "handler-proxy",
        "resolver",
        "transport",
        "transport-classes-epoll",
        "transport-classes-kqueue",
        "transport-native-unix-common",
    )
]


def run_client(box, command, **environment):
    """Starts the broker, and runs a program that takes its port and ends by printing "done"."""
    if box.options.standalone:
        port = BrokerHost(box).port
    else:
        port = reserve_port()
        box.serve_broker(port=port)
    result = subprocess.run(
        [*command, str(port)],
        env=os.environ | environment,
        capture_output=True,
        text=True,
        timeout=120,
    )
    assert result.returncode == 0, result.stderr
    expect(result.stdout, "done\n")


@check
def rhea(box):
    subprocess.run(
        [program("npm"), "install", "--silent", "--ignore-scripts", "--prefix", box.folder, RHEA],
        check=True,
    )
    run_client(
        box,
        [program("node"), TESTS / "interop/data/broker_rhea.js"],
        NODE_PATH=str(box.folder / "node_modules"),
    )


@check
def qpid_jms(box):
    run_client(
        box,
        [
            program("java"),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            maven_classpath(QPID_JMS),
            TESTS / "interop/data/BrokerJms.java",
        ],
    )


if __name__ == "__main__":
    sys.exit(main(__doc__, standalone=0))
