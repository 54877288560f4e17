#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a channel with each type of connector, fills in only what is required, and puts it through an
outage, a refusal, a restart and its own replacement. The receiver's record decides."""

import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import new_connector_peers as peers
from driver import poll, reserve_port, until
from harness import check, expect, main

WITHOUT_QUEUE = {"JavaScript Writer", "Channel Writer"}


def create(box, source, port, source_settings, receiver):
    options = ["--source", source, "--destination", receiver.type]
    options += ["--port", port] if port else []
    options += [f"--set-source={key}={value}" for key, value in source_settings.items()]
    options += [f"--set-destination={key}={value}" for key, value in receiver.settings.items()]
    box.run("create-channel", "blank", "--name=new", *options)
    box.run("deploy", "new")


class Trial:
    def __init__(self, box, sender_type, receiver_type):
        box.serve()
        self.box, self.sender, self.receiver = box, sender_type(box), receiver_type(box)
        self.expected, self.sent = [], 0
        self.create()

    def create(self):
        source, port = self.sender.type, self.sender.port
        if self.receiver.source != "Channel Reader":  # Only it gives the channel its data type.
            source, port = self.receiver.source, reserve_port()
        create(self.box, source, port, self.sender.settings, self.receiver)
        self.sent = 0

    def statistics(self):
        return self.box.engine.statistics("new")

    def send(self, number):
        if type(self.sender) is peers.Sender:
            self.sender.send(self.receiver.content(number))
        else:
            assert self.sender.send_number(number), f"message {number} was not accepted"
        self.sent += 1
        self.expected += [] if number == peers.REFUSED else [(number,)]
        until(lambda: self.statistics()["received"] >= self.sent, f"message {number} to be stored")

    def attention(self):
        return [item["kind"] for item in self.box.json("status")[0]["attention"]["items"]]

    def expect_all(self):
        """Uses Retry now in place of the retry interval."""

        def has_all():
            session = self.box.engine.session
            if self.statistics()["queued"]:
                session.call("deployment.retryQueue", session.channel("new")["id"], 1)
                return False
            return len(self.receiver.record()) >= len(self.expected)

        poll(has_all)
        expect(self.receiver.record(), self.expected)

    def run_outage(self):
        self.receiver.set_up(False)
        self.send(2)
        until(lambda: "failing" in self.attention(), "Needs attention")
        self.receiver.set_up(True)
        self.send(3)
        self.expect_all()

    def run_refusal(self):
        self.send(peers.REFUSED)
        self.send(4)
        self.expect_all()
        self.box.wait_for("new", error=1)

    def run_silence(self):
        self.send(peers.UNANSWERED)
        until(lambda: self.receiver.was_silent, "the first attempt")
        self.send(5)
        self.expect_all()

    def run_restart(self, has_queue):
        if has_queue:
            self.receiver.set_up(False)
        self.send(6)
        self.box.serve()
        if has_queue:
            self.receiver.set_up(True)
        self.send(7)
        self.expect_all()

    def run(self):
        has_queue = self.receiver.type not in WITHOUT_QUEUE
        self.send(1)
        self.expect_all()
        if has_queue:
            self.run_outage()
        if self.receiver.refuses:
            self.run_refusal()
        if self.receiver.can_be_silent:
            self.run_silence()
        self.run_restart(has_queue)

        self.box.run("undeploy", "new")
        self.box.run("delete-channel", "new", "--yes", "--discard-undelivered")
        self.create()
        self.send(8)
        self.expect_all()
        expect(self.statistics()["received"], 1)


def add_check(name, sender, receiver):
    def run(box):
        Trial(box, sender, receiver).run()

    run.__name__ = name
    check(run)


for each in peers.RECEIVERS:
    add_check(f"to_{each.__name__}", peers.Sender, each)
for each in peers.SENDERS:
    add_check(f"from_{each.__name__}", each, peers.Folder)


@check
def each_connector_type_is_tried(box):
    for option, tried in ("--source", [peers.Sender, *peers.SENDERS]), (
        "--destination",
        peers.RECEIVERS,
    ):
        refusal = box.run("create-channel", "blank", "--name=a", option, "x", code=2).stderr
        listed = re.search("one of: (.*)", refusal.decode())[1].split(", ")
        expect(sorted({each.type for each in tried}), sorted(listed))


@check
def a_listener_tells_its_sender_of_a_message_that_it_cannot_read(box):
    box.serve()
    receiver = peers.Folder(box)
    for sender in [each(box) for each in peers.SENDERS if each.is_told]:
        create(box, sender.type, sender.port, {}, receiver)
        channel = ET.fromstring(box.output("export", "new"))
        transformer = channel.find("sourceConnector/transformer")
        step = ET.SubElement(
            transformer.find("elements"), "com.mirth.connect.plugins.javascriptstep.JavaScriptStep"
        )
        for key, text in {"sequenceNumber": "0", "enabled": "true", "script": "1;"}.items():
            ET.SubElement(step, key).text = text
        if sender.type != "TCP Listener":  # Only HL7 has a reply of its own.
            transformer.find("inboundDataType").text = "JSON"
            transformer.remove(transformer.find("inboundProperties"))
        box.serve(*box.files([ET.tostring(channel, "unicode")]))
        assert not sender.send(b"{no"), sender.type
        box.run("undeploy", "new")
        box.run("delete-channel", "new", "--yes", "--discard-undelivered")
    expect(receiver.record(), [])


@check
def a_database_reader_needs_the_statement_that_marks_a_row(box):
    box.serve()
    settings = {key: value for key, value in peers.Rows(box).settings.items() if key != "update"}
    options = [f"--set-source={key}={value}" for key, value in settings.items()]
    box.run("create-channel", "blank", "--name=new", "--source=Database Reader", *options)
    refusal = box.run("deploy", "new", code=1).stderr
    assert b"Post-process SQL" in refusal, refusal


@check
def a_file_reader_keeps_each_file_that_it_has_read(box):
    trial = Trial(box, peers.Uploader, peers.Folder)
    box.run("undeploy", "new")
    channel = box.output("export", "new").replace("Recursion>false", "Recursion>true")
    box.serve(*box.files([channel]))
    for number in 1, 2, 3:
        trial.send(number)
    trial.expect_all()
    moved = sorted((trial.sender.folder / "processed").iterdir())
    expect([peers.marks(file.read_bytes()) for file in moved], trial.expected)


@check
def the_relay_template_passes_messages_on(box):
    box.serve()
    receiver, sender = peers.MllpReceiver(box), peers.MllpSender(box)
    command = "create-channel", "mllp-to-mllp", "--name=new", "--port", sender.port
    assert b"needs --to" in box.run(*command, code=2).stderr
    assert b"HOST:PORT" in box.run(*command, "--to=lab", code=2).stderr
    box.run(*command, "--to", f"127.0.0.1:{receiver.port}")
    box.run("deploy", "new")
    assert sender.send_number(1)
    until(lambda: receiver.record() == [(1,)], "the message")


if __name__ == "__main__":
    sys.exit(main(__doc__))
