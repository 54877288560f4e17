#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives each kind of source a message above the Message size limit, and then a small one.

--megabytes is that limit. With its default of 256, this shows that each refusal fits into 2 GB.
"""

import contextlib
import csv
import http.client
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from database_checks import MARK_EACH, Sqlite
from driver import PATIENCE, Mllp, reserve_port
from harness import FAST_POLLING, SOURCE, check, expect, main, until
from new_connector_peers import KafkaProducer

SETTING = "(messageSizeMegabytes)"
LISTENER_LIMIT = 128 << 20


def too_many(box):
    return (box.options.megabytes << 20) * 9 // 8


def serve(box, source):
    serve_file(box, box.channel("a", source))


def serve_file(box, file):
    box.run("settings", "--set", f"messageSizeMegabytes={box.options.megabytes}")
    box.serve(file)


def expect_refusal(box, *texts, errors=1):
    """The texts are searched for, since listing the message would print its content."""
    box.wait_for("a", error=errors, sent=1)
    print(f"     {box.peak_megabytes():.0f} MB at most")
    assert box.peak_megabytes() < 2000
    for text in texts:
        found = box.output("messages", "--channel", "a", "--csv", "--query", f'error:"{text}"')
        expect(len(list(csv.DictReader(found.splitlines()))), errors)


@check
def a_file_stays_where_it_is(box):
    (folder := box.folder / "in").mkdir()
    with open(folder / "1", "wb") as file:
        file.truncate(too_many(box))
    (folder / "2").write_text("next")
    actions = {"afterProcessingAction": "DELETE", "errorReadingAction": "DELETE"}
    settings = {"host": folder, "checkFileAge": False} | actions | FAST_POLLING
    serve(box, ("File Reader", "FileReceiver", settings))
    expect_refusal(box, errors=0)
    until(lambda: SETTING in box.output("status"), "Needs attention")
    expect((folder / "1").stat().st_size, too_many(box))


@check
def a_batch_is_limited_by_its_messages(box):
    """Only a message that fits into the default limit can be stored as a failure."""
    (folder := box.folder / "in").mkdir()
    head = b"MSH|^~\\&|A|B|C|D|20260102||ADT^A08|1|P|2.5\r"
    (folder / "1").write_bytes(head + b"NTE|" + b"x" * too_many(box) + b"\r")
    (folder / "2").write_bytes(head)
    settings = {"host": folder, "checkFileAge": False, "processBatch": True} | FAST_POLLING
    actions = {"afterProcessingAction": "DELETE", "errorReadingAction": "DELETE"}
    channel = ET.parse(
        file := box.channel("a", ("File Reader", "FileReceiver", settings | actions))
    )
    transformer = channel.find(SOURCE + "transformer")
    transformer.remove(transformer.find("elements"))
    for side in "inbound", "outbound":
        transformer.find(side + "DataType").text = "HL7V2"
        transformer.remove(transformer.find(side + "Properties"))
    channel.write(file)
    serve_file(box, file)
    is_stored = too_many(box) <= 256 << 20
    expect_refusal(box, SETTING, errors=int(is_stored))
    expect((folder / "1").exists(), not is_stored)


@check
def a_row_is_stored_as_a_failure(box):
    db = Sqlite(box)
    db.fill(2)
    text = f"iif(id = 1, hex(zeroblob({too_many(box) // 2})), 'next')"
    serve(box, db.reader(f"SELECT id, {text} AS text FROM t WHERE done = 0", **MARK_EACH))
    expect_refusal(box, SETTING, "lab.db")
    until(lambda: db.marked() == [1, 2], "the post-process step")


@check
def a_script_cannot_pass_it_on(box):
    box.run("settings", "--set", "scriptMegabytes=1000")
    script = f"if ($gc('done')) return; $gc('done', 1); return ['x'.repeat({too_many(box)}), 'y'];"
    serve(box, ("JavaScript Reader", "JavaScriptReceiver", {"script": script} | FAST_POLLING))
    expect_refusal(box, SETTING)


@check
def a_record_becomes_a_failure(box):
    """Kafka takes them, since they are compressed."""
    peer = KafkaProducer(box)
    for compression in b"gzip", b"zstd":
        peer.producer = peer.kafka.client(
            0,
            bootstrap_servers=peer.kafka.servers,
            compression_type=compression,
            message_max_bytes=b"1000000000",
        )
        peer.topic = peer.kafka.call("topic_new", peer.producer, b"adt", None)
        assert peer.send(b"x" * too_many(box))
    assert peer.send(b"next")
    serve(box, ("Kafka Listener", "KafkaListener", peer.settings))
    expect_refusal(box, SETTING, "in partition 0 of the topic adt", errors=2)


@check
def a_jms_message_becomes_a_failure(box):
    box.serve()
    box.run("broker", "settings", f"maxMessageBytes={255 << 20}")
    size = min(too_many(box), 200 << 20)
    for file in box.files(["x" * size, "next"]):
        box.run("broker", "send", "queue://results", file)
    serve(box, ("JMS Listener", "JmsReceiver", {"destinationName": "results"}))
    expect_refusal(box, "dead message" if size > LISTENER_LIMIT else SETTING, "from results")


@check
def an_mllp_sender_gets_no_acceptance(box):
    serve(box, ("TCP Listener", "TcpReceiver", {"port": (port := reserve_port())}))
    with contextlib.suppress(ConnectionError):
        assert b"MSA|AA" not in Mllp(port).send(b"x" * too_many(box))
    Mllp(port).send(b"next")
    expect_refusal(box, SETTING, errors=int(too_many(box) <= LISTENER_LIMIT))


@check
def an_http_client_gets_an_error(box):
    def post(body):
        client = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
        with contextlib.closing(client), contextlib.suppress(ConnectionError):
            client.request("POST", "/", body, {"Content-Type": "text/plain"})
            return client.getresponse().status

    settings = {"responseVariable": "Auto-generate (After source transformer)"}
    serve(box, ("HTTP Listener", "HttpReceiver", settings | {"port": (port := reserve_port())}))
    assert post(b"x" * too_many(box)) != 200
    expect(post(b"next"), 200)
    expect_refusal(box, SETTING, errors=int(too_many(box) <= LISTENER_LIMIT))


if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=1))
