#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: python-qpid-proton
"""Tests `millrace broker` and `serve --broker-port`, with Qpid Proton as the client."""

import contextlib
import json
import pathlib
import socket
import sqlite3
import subprocess
import sys

import proton
from proton.utils import BlockingConnection

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_peer import Client
from harness import check, expect, main


def run(box, *arguments, stdin=b""):
    done = subprocess.run(
        [box.options.millrace, "--data-dir", box.data, *arguments],
        capture_output=True,
        input=stdin,
        timeout=120,
    )
    created = f"millrace: created a workspace in {box.data}\n".encode()
    return done.returncode, (done.stdout + done.stderr.removeprefix(created)).decode()


def broker(box, *arguments, stdin=b""):
    code, output = run(box, "broker", *arguments, stdin=stdin)
    assert code == 0, output
    return json.loads(output) if output else None


def bodies(box, queue):
    return [
        broker(box, "show", queue, str(each["number"]))["body"]
        for each in broker(box, "browse", queue)["messages"]
    ]


def is_refused(url, **login):
    try:
        BlockingConnection(url, timeout=60, **login).close()
    except proton.ConnectionException:
        return True
    return False


@check
def two_channels_cannot_have_one_durable_subscription(box):
    def listener(topic):
        return box.channel(
            topic,
            (
                "JMS Listener",
                "JmsReceiver",
                {"destinationName": topic, "topic": True, "durableTopic": True, "clientId": "lab"},
            ),
        )

    broker(box, "settings", "port=0")
    box.serve(listener("first"))
    run(box, "import", listener("second"))
    code, output = run(box, "deploy", "--channel", "second")
    assert code != 0 and 'has the durable subscription "lab"' in output, output
    assert "topic://second" not in json.dumps(broker(box, "status"))


@check
def default_limits_discard_nothing(box):
    broker(box, "settings", "maxMemoryBytes=300k")
    box.serve_broker()
    client = Client(int(broker(box, "status")["url"].rpartition(":")[2]))
    box.callback(client.socket.close)
    broker(box, "send", "queue://q", "-", stdin=b"kept")
    broker(box, "purge", "queue://q", "keep")
    # Together, these dead messages would also exceed the broker's memory.
    ticks = client.sender("ticks")
    for _ in range(11):
        for delivery in [
            client.transfer(ticks, proton.Message("tick", expiry_time=1)) for _ in range(100)
        ]:
            expect(client.outcome(delivery), "accepted")
        expect(client.bodies("ticks"), [])
    first = broker(box, "browse", "queue://mq.sys.dmq")["messages"][0]
    expect(broker(box, "show", "queue://mq.sys.dmq", str(first["number"]))["body"], "kept")

    client.receiver("topic://large", name="away", durable=True, credit=0)
    for address in "queue://large", "topic://large":
        client.send(client.sender(address), "x" * (11 << 20))


@check
def default_limits_of_version_1_0_are_lifted(box):
    def limits():
        return {
            each["address"]: [
                int(each["settings"][key])
                for key in ("maxNumMsgs", "maxTotalMsgBytes", "maxBytesPerMsg")
            ]
            for each in broker(box, "status")["destinations"]
        }

    former, dead, none = [100000, 10 << 20, 10 << 20], [1000, 10 << 20, -1], [-1] * 3
    broker(box, "send", "queue://used", "-", stdin=b"1")
    for name in "saved", "chosen", "mq.sys.dmq":
        broker(box, "save", "queue://" + name, "useDMQ=true")
    text = (
        "consumerFlowLimit=1000 limitBehavior={3} maxBytesPerMsg={2} maxNumActiveConsumers=-1 maxNumBackupConsumers=0 "
        "maxNumMsgs={0} maxNumProducers=100 maxRedeliveries=5 maxTotalMsgBytes={1} pause=NONE redeliveryDelay=0 useDMQ=true"
    )
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        for name, *values in (
            ("used", *former, "REJECT_NEWEST"),
            ("saved", *former, "REJECT_NEWEST"),
            ("chosen", *former, "FLOW_CONTROL"),
            ("mq.sys.dmq", *dead, "REMOVE_OLDEST"),
        ):
            database.execute(
                "UPDATE broker_destination SET settings = ? WHERE name = ?",
                (text.format(*values), name),
            )
        database.execute("UPDATE schema_version SET version = 17")
    expect(
        limits(),
        {
            "queue://used": none,
            "queue://saved": none,
            "queue://chosen": former,
            "queue://mq.sys.dmq": none,
        },
    )
    broker(box, "save", "queue://mq.sys.dmq", "maxNumMsgs=1000", "maxTotalMsgBytes=10m")
    expect(limits()["queue://mq.sys.dmq"], dead)


@check
def administers_a_workspace_with_and_without_an_engine(box):
    broker(box, "save", "queue://orders", "maxTotalMsgBytes=1m")
    broker(box, "send", "queue://orders", "-", stdin="Müller, Anna".encode())
    expect(run(box, "broker", "offline")[0], 5)
    box.serve_broker()
    client = BlockingConnection(broker(box, "status")["url"], timeout=60)
    client.create_sender("orders").send(proton.Message("Smith, John", durable=True))
    client.close()
    expect(broker(box, "purge", "queue://orders", "keep"), {"done": 2})
    dead = broker(box, "browse", "queue://mq.sys.dmq", "JMS_SUN_DMQ_UNDELIVERED_REASON = 'PURGED'")[
        "messages"
    ]
    broker(box, "resend", *(str(each["number"]) for each in dead))
    assert "Purge broker destination" in run(box, "events")[1]
    box.kill()
    assert not any(
        b"Smith, John" in file.read_bytes() for file in box.data.rglob("*") if file.is_file()
    )

    expect(run(box, "backup", "--with-key", box.folder / "backup")[0], 0)
    box.data = box.folder / "restored"
    expect(run(box, "restore", "--release", box.folder / "backup")[0], 0)
    expect(run(box, "rotate-key")[0], 0)
    expect(bodies(box, "queue://orders"), ["Müller, Anna", "Smith, John"])


@check
def goes_offline_and_requires_a_login(box):
    box.serve_broker()
    url = broker(box, "status")["url"]
    broker(box, "offline")
    with socket.socket() as probe:
        assert probe.connect_ex(("127.0.0.1", int(url.rsplit(":", 1)[1]))) != 0
    broker(box, "set-user", "lab", "-", stdin=b"secret\n")
    broker(box, "online")
    url = broker(box, "status")["url"]
    login = {"user": "lab", "allowed_mechs": "PLAIN", "allow_insecure_mechs": True}
    expect(
        [
            is_refused(url),
            is_refused(url, password="wrong", **login),
            is_refused(url, password="secret", **login),
        ],
        [True, True, False],
    )


@check
def names_what_is_wrong(box):
    box.serve()
    for arguments, code, text in [
        (["settings", "host=0.0.0.0"], 1, "certificate"),
        (["settings", "prot=1"], 1, '"prot"'),
        (["save", "queue://q", "maxNumMsgs=many"], 1, "maxNumMsgs"),
        (["purge", "queue://q"], 2, "discard|keep"),
        (["purge", "queue://q", "keep"], 1, "does not exist"),
        (["browse", "1", "a ="], 1, "character 4"),
    ]:
        result = run(box, "broker", *arguments)
        assert result[0] == code and text in result[1], (arguments, result)
    expect(broker(box, "status")["state"], "STOPPED")


if __name__ == "__main__":
    sys.exit(main(__doc__))
