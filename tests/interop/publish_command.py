#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# python: python-qpid-proton
"""Tests `millrace publish` and the publisher's other commands, with Qpid Proton as the recipient."""

import contextlib
import json
import pathlib
import shutil
import sqlite3
import subprocess
import sys

from proton.utils import BlockingConnection

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from amqp_peer import Client
from driver import reserve_port
from harness import check, expect, main, until


def run(box, *arguments, stdin=b""):
    done = subprocess.run(
        [box.options.millrace, "--data-dir", box.data, *arguments],
        capture_output=True,
        input=stdin,
        timeout=120,
    )
    created = f"millrace: created a workspace in {box.data}\n".encode()
    return done.returncode, (done.stdout + done.stderr.removeprefix(created)).decode()


def lines(box, *arguments, stdin=b""):
    code, output = run(box, *arguments, stdin=stdin)
    assert code == 0, output
    return [json.loads(line) for line in output.splitlines()]


def deliver(box, content):
    return lines(box, "publish", "--type", "order", "--to", "lab", "-", stdin=content)[0]


def delivered(box):
    client = Client(int(lines(box, "broker", "status")[0]["url"].rpartition(":")[2]))
    with contextlib.closing(client):
        return client.bodies("client.lab")


@check
def schemas_include_other_files(box):
    def schema(name, body, namespace="urn:order"):
        (box.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (box.folder / name).write_text(
            f'<?xml version="1.0"?><?note ?\\> ?><schema xmlns="http://www.w3.org/2001/XMLSchema" '
            f'xmlns:o="urn:order" xmlns:u="urn:units" targetNamespace="{namespace}">{body}</schema>'
        )

    def restriction(name, base, facet=""):
        return f'<simpleType name="{name}"><restriction base="{base}">{facet}</restriction></simpleType>'

    main = box.folder / "xsd/order/order.xsd"
    schema(main, '<include schemaLocation="my%20parts/qty.xsd"/><element name="qty" type="o:qty"/>')
    schema(
        "xsd/order/my parts/qty.xsd",
        '<include schemaLocation="../order.xsd"/>'
        '<import namespace="urn:units" schemaLocation="../../units.xsd"/>'
        + restriction("qty", "u:count"),
    )
    assert "../units.xsd" in run(box, "document-types", "--save", "order", "--schema", main)[1]
    schema("xsd/units.xsd", restriction("count", "int", '<maxInclusive value="9"/>'), "urn:units")
    box.output("document-types", "--save", "order", "--schema", main)
    shutil.rmtree(box.folder / "xsd")
    box.serve()
    box.output("publish", "--type", "order", "-", stdin=b'<qty xmlns="urn:order">9</qty>')
    code, said = run(
        box, "publish", "--type", "order", "-", stdin=b'<qty xmlns="urn:order">10</qty>'
    )
    assert code == 1 and "maxInclusive" in said, said


@check
def a_topic_exists_with_its_type(box):
    box.output("document-types", "--save", "early", "--format", "text")
    box.serve()
    box.output("broker", "settings", f"port={(port := reserve_port())}", "allowsAnonymous=true")
    box.output("broker", "online")
    box.output("document-types", "--save", "late", "--format", "text")
    with contextlib.closing(Client(port)) as client:
        for name in "early", "late":
            link = client.receiver("doc." + name)
            box.output("publish", "--type", name, "-", stdin=name.encode())
            expect(client.receive(link).message.body, name)


@check
def documents_survive_an_outage_a_kill_and_a_backup(box):
    lines(box, "broker", "settings", "port=0")
    lines(
        box,
        "document-types",
        "--save",
        "order",
        "--format",
        "json",
        "--schema",
        "-",
        stdin=b'{"items": {"type": "string"}}',
    )
    expect(deliver(box, b'["1"]')["route"], "broker")
    box.serve_broker()
    lines(box, "document-types", "--save", "order", "--time-to-live", "3600")
    saved = lines(box, "document-types")[0]
    expect([saved["format"], saved["timeToLive"], saved["version"]], ["json", 3600, 1])
    code, output = run(box, "publish", "--type", "order", "-", stdin=b'["a", 2]')
    assert code == 1 and "/1:" in output, output
    lines(box, "broker", "offline")
    receipt = deliver(box, '["Müller"]'.encode())
    expect(receipt["route"], "outbound-store")
    box.kill()

    expect(run(box, "backup", "--with-key", box.folder / "backup")[0], 0)
    box.data = box.folder / "restored"
    expect(run(box, "restore", "--release", box.folder / "backup")[0], 0)
    expect(run(box, "rotate-key")[0], 0)
    expect(lines(box, "outbound-store")[0]["storedDocuments"], 1)
    expect(
        run(box, "outbound-store", "--connection", "local", "--show", str(receipt["number"])),
        (0, '["Müller"]'),
    )
    entry = lines(box, "publish-audit", "--status", "VALIDATION_ERROR")[0]
    expect(run(box, "publish-audit", "--show", str(entry["entry"])), (0, '["a", 2]'))

    box.serve_broker()
    client = BlockingConnection(lines(box, "broker", "status")[0]["url"], timeout=60)
    receiver = client.create_receiver("client.lab", credit=2)
    first, second = receiver.receive(), receiver.receive()
    expect([first.body, second.body, second.id], ['["1"]', '["Müller"]', receipt["id"]])
    client.close()


@check
def kills_during_a_drain_lose_and_repeat_nothing(box):
    texts = [str(n) for n in range(600)]
    lines(box, "broker", "settings", "port=0")
    lines(box, "document-types", "--save", "order", "--format", "text")
    lines(box, "publish-connections", "--save", "local", "--batch-size", "2")
    box.serve_broker()
    lines(box, "broker", "offline")
    lines(box, "publish", "--type", "order", "--to", "lab", *box.files(texts))
    box.kill()

    def stored():
        with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database:
            return database.execute("SELECT count(*) FROM outbound_document").fetchone()[0]

    lines(box, "prune")
    expect(stored(), len(texts))  # A command without an engine sends nothing.

    left = [len(texts)]
    for _ in range(5):
        engine = subprocess.Popen(
            [box.options.millrace, "serve", "--data-dir", box.data], stdout=subprocess.DEVNULL
        )
        box.callback(engine.kill)
        until(lambda: stored() < left[-1] or left[-1] == 0, "progress", pause=0.002)
        engine.kill()
        engine.wait()
        left.append(stored())
    assert left[1] > 0, "the engine was killed too late"

    box.serve_broker()
    until(lambda: stored() == 0, "the end of the drain")
    expect(delivered(box), texts)


@check
def paused_destination_does_not_block_publishers(box):
    lines(box, "document-types", "--save", "order", "--format", "text")
    box.serve_broker()
    lines(box, "broker", "save", "queue://client.lab", "pause=PRODUCERS")
    expect(deliver(box, b"1")["route"], "outbound-store")
    lines(box, "broker", "resume", "queue://client.lab")
    until(lambda: lines(box, "outbound-store")[0]["sent"] == 1, "the drain")


@check
def full_destination_uses_no_attempts(box):
    lines(box, "document-types", "--save", "order", "--format", "text")
    box.serve_broker()
    lines(box, "broker", "save", "queue://client.lab", "maxNumMsgs=1")
    lines(box, "publish", "--type", "order", "--to", "lab", *box.files("123"))
    until(
        lambda: len(lines(box, "publish-audit", "--status", "FAILED")) >= 2,
        "a refusal during the drain",
    )
    expect({entry["attempt"] for entry in lines(box, "publish-audit")}, {0})
    lines(box, "broker", "save", "queue://client.lab", "maxNumMsgs=3")
    until(lambda: lines(box, "outbound-store")[0]["sent"] == 3, "the drain")
    expect(delivered(box), list("123"))


@check
def resubmits_parked_documents_in_order(box):
    box.serve_broker()
    lines(box, "broker", "save", "queue://client.lab", "maxTotalMsgBytes=1")
    lines(box, "broker", "offline")
    for name, texts in ("order", "123"), ("result", "45"):
        lines(box, "document-types", "--save", name, "--format", "text")
        lines(box, "publish", "--type", name, "--to", "lab", *box.files(texts))
    box.engine.stop()
    with contextlib.closing(sqlite3.connect(box.data / "millrace.db")) as database, database:
        database.execute(
            "UPDATE outbound_document SET attempts = 3"
        )  # Saves the pauses between them.
    box.serve_broker()
    until(
        lambda: len(lines(box, "publish-audit", "--status", "STATUS_TOO_MANY_TRIES")) == 5,
        "parked documents",
    )
    lines(box, "broker", "save", "queue://client.lab", "maxTotalMsgBytes=1m")
    for arguments in ["--limit", "1"], ["--delete", "1"]:
        expect(run(box, "publish-audit", "--resubmit-all", *arguments)[0], 2)
    for arguments, count in (["--type", "result"], 2), ([], 3), ([], 0):
        expect(lines(box, "publish-audit", "--resubmit-all", *arguments), [{"done": count}])
    until(lambda: lines(box, "outbound-store")[0]["sent"] == 5, "the drain")
    expect(delivered(box), list("45123"))


@check
def repeated_name_does_not_pass_a_schema(box):
    lines(box, "broker", "settings", "port=0")
    lines(
        box,
        "document-types",
        "--save",
        "order",
        "--format",
        "json",
        "--schema",
        "-",
        stdin=b'{"properties": {"qty": {"type": "integer"}}}',
    )
    for document, place in (b'{"qty":"a","qty":1}', "/qty:"), (
        rb'{"a":[{"b":1},{"b":1,"\u0062":2}]}',
        "/a/1/b:",
    ):
        code, output = run(box, "publish", "--type", "order", "-", stdin=document)
        assert code == 1 and place in output, output


@check
def names_what_is_wrong(box):
    lines(
        box,
        "publish-connections",
        "--save",
        "hub",
        "--url",
        "amqp://127.0.0.1:1",
        "--password-file",
        "-",
        stdin=b"secret\n",
    )
    assert "secret" not in run(box, "publish-connections")[1]
    for arguments, code, text in [
        (["publish", "-"], 2, "--type"),
        (["publish", "--type", "none", "-"], 1, "no document type"),
        (["document-types", "--format", "xml"], 2, "--save"),
        (["document-types", "--save", "a", "--format", "csv"], 2, "json"),
        (["publish-audit", "--delete", "1", "--type", "a"], 2, "--type"),
        (["publish-audit", "--resubmit", "1"], 1, "no audit entry"),
        (["publish-connections", "--save", "hub", "--batch-size", "0"], 1, "batch size"),
    ]:
        result = run(box, *arguments)
        assert result[0] == code and text in result[1], (arguments, result)


if __name__ == "__main__":
    sys.exit(main(__doc__))
