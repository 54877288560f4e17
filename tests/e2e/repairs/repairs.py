#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what destinations record about their receivers, and what a repair then sends to them."""

import json
import pathlib
import socketserver
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port, until
from harness import DESTINATION, TESTS, check, expect, main
from scripted_peers import (
    ENVELOPE,
    Http,
    Peer,
    http_sender,
    reply,
    serve_with_response_step,
    soap_sender,
)

QUEUE = {
    "destinationConnectorProperties/queueEnabled": True,
    "destinationConnectorProperties/retryIntervalMillis": 20,
}


class Mllp(socketserver.BaseRequestHandler):
    """Gives the peer's `answer` after an MSH segment, or hangs up if that is empty."""

    def handle(self):
        frame = b""
        while not frame.endswith(b"\x1c\r"):
            frame += self.request.recv(4096) or b"\x1c\r"
        self.server.received.append(frame[1:-2])
        if self.server.answer:
            self.request.sendall(b"\x0bMSH|^~\\&|P\r%s\r\x1c\r" % self.server.answer)


def validating_hl7(file):
    """Makes the destination of a channel file expect HL7 acknowledgments."""
    channel = ET.parse(file)
    sample = ET.parse(TESTS / "cases/adt_mllp_basic/channel.xml")
    hl7 = sample.find("sourceConnector/transformer/inboundProperties")
    hl7.find("responseValidationProperties/validateMessageControlId").text = "false"
    transformer = channel.find(DESTINATION + "responseTransformer")
    transformer.find("inboundDataType").text = "HL7V2"
    transformer.remove(transformer.find("inboundProperties"))
    transformer.append(hl7)
    channel.write(file)
    return file


def tcp_channel(box, port, name="out", **members):
    sender = "TCP Sender", "TcpDispatcher", {"remotePort": port, "template": "${message.rawData}"}
    return validating_hl7(box.channel(name, destination=sender, **members))


def results(box, name="out"):
    return [each["connectorMessages"][1]["sendResult"] for each in box.engine.messages(name)]


def outcomes(box):
    return [each["outcome"] for each in box.engine.messages("out")]


def reasons(box):
    return sorted(each["error"] for each in box.json("errors", "--channel", "out"))


def repair(box, *options, name="out"):
    """Returns the result and the warnings."""
    done = box.run("reprocess", "--channel", name, "--query", "outcome:failed", *options)
    return json.loads(done.stdout), done.stderr.decode()


@check
def a_repair_repeats_only_what_the_receiver_lacks(box):
    peer = Peer(box, Mllp)
    box.serve(tcp_channel(box, reserve_port()))
    box.send("out", b"down")
    box.serve(tcp_channel(box, peer.port))
    for text, peer.answer in (b"refused", b"MSA|AE|1"), (b"silent", b""), (b"odd", b"junk"):
        box.send("out", text)
    expect(results(box), ["not-sent", "refused", "may-have-arrived", "may-have-arrived"])
    groups = {"not-sent": 1, "refused": 1, "may-have-arrived": 2, "accepted": 0, "waiting": 0}
    groups["taken-out"] = 0
    expect(repair(box, "--dry-run")[0]["groups"], groups)

    peer.answer, peer.received = b"MSA|AA|1", []
    assert (
        "2 messages with the result may-have-arrived are left out"
        in repair(box, "--stored-content")[1]
    )
    expect(peer.received, [b"down", b"refused"])
    repair(box, "--include", "may-have-arrived")
    expect(peer.received, [b"down", b"refused", b"silent", b"odd"])
    box.run("reprocess", "--channel", "out", "--all", "--include", "lost", code=2)


@check
def a_response_transformer_that_fails_does_not_cause_a_repeat(box):
    peer = Peer(box, Http, reply(200, b"ok"))
    for step in (
        "if (typeof responseStatus != 'undefined') throw 'bad';",
        "if (typeof responseStatus != 'undefined') responseStatus = ERROR;",
    ):
        serve_with_response_step(box, http_sender(peer), step)
        box.send("out", step.encode())
    expect((results(box), outcomes(box)), (["accepted", "may-have-arrived"], ["failed"] * 2))
    expect((repair(box)[0]["done"], len(peer.received)), (0, 2))
    plan = repair(box, "--include", "accepted", "--dry-run")[0]
    expect(
        plan["destinations"],
        [{"metaDataId": 1, "messages": 1, "repeated": 1, "servers": [f"127.0.0.1:{peer.port}"]}],
    )


@check
def an_attempt_that_may_have_arrived_is_not_forgotten(box):
    peer = Peer(box, Mllp)
    box.serve(tcp_channel(box, peer.port))
    box.send("out", b"a")
    box.serve(tcp_channel(box, reserve_port()))
    for options in ["--overwrite"], []:
        expect(repair(box, "--include", "may-have-arrived", *options)[0]["endedInError"], 1)
        expect(repair(box, "--dry-run")[0]["groups"]["may-have-arrived"], 1)


@check
def a_queue_keeps_the_result_across_a_restart(box):
    peer = Peer(box, Http, reply(504))

    def attempts():
        return box.engine.messages("out")[0]["connectorMessages"][1]["sendAttempts"]

    box.serve(box.channel("out", destination=http_sender(peer, **QUEUE)))
    box.send("out", b"a")
    until(lambda: attempts() > 0, "an attempt")
    peer.answer = reply(503)
    box.serve()
    before = attempts()
    until(lambda: attempts() > before + 1, "further attempts")
    expect(results(box), ["may-have-arrived"])


@check
def an_original_waits_for_its_queued_copy(box):
    peer = Peer(box, Http, reply(503))
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.send("out", b"a")
    box.serve(box.channel("out", destination=http_sender(peer, **QUEUE)))
    repair(box, "--resend")
    expect(outcomes(box), ["waiting", "waiting"])
    expect(len(box.json("messages", "--channel", "out", "--query", "outcome:waiting")), 2)
    peer.answer = reply(200)
    until(lambda: outcomes(box) == ["resolved", "delivered"], "the delivery")


@check
def a_routed_failure_is_repaired_where_it_happened(box):
    peer = Peer(box, Mllp)
    nack = {"sourceConnector/properties/sourceConnectorProperties/responseVariable": "nack"}
    step = r"responseMap.put('nack', 'MSH|^~\\&|P\rMSA|AE|1');"
    writer = {"channelId": "out", "destinationConnectorProperties/validateResponse": True}
    inbound = validating_hl7(
        box.channel("in", destination=("Channel Writer", "VmDispatcher", writer))
    )
    box.serve(inbound, tcp_channel(box, reserve_port(), step=step, settings=nack))
    box.send_all("in", "abc")
    box.run("stop", "--channel", "out")
    box.send("in", b"d")
    expect(results(box, "in"), ["routed"] * 3 + ["not-sent"])

    peer.answer = b"MSA|AA|1"
    box.serve(tcp_channel(box, peer.port, step=step, settings=nack))
    box.run("start", "--channel", "out")
    status = json.loads(box.run("status").stdout)
    expect(status["attention"]["unresolved"], 4)
    plan = repair(box, "--dry-run", name="in")[0]
    expect((plan["messages"], plan["laterChannels"][0]["messages"]), (1, 3))
    result, warnings = repair(box, "--stored-content", name="in")
    expect((result["done"], result["skipped"], len(warnings.splitlines())), (4, 0, 4))
    assert "for 1 message, another channel runs its scripts on it" in warnings
    assert '3 messages have failed in "out"' in warnings and "1 message has ended in" in warnings
    assert "for 3 messages, the content was made before the channel was edited" in warnings
    for name in "in", "out":
        repair(box, "--include", "may-have-arrived", name=name)
    expect(peer.received, [b"a", b"b", b"c", b"d"])


@check
def a_failure_that_was_routed_twice_is_repaired_once(box):
    peer = Peer(box, Mllp)
    inbound = box.channel(
        "in", destination=("Channel Writer", "VmDispatcher", {"channelId": "out"})
    )
    box.serve(inbound, tcp_channel(box, peer.port))
    peer.answer = b"MSA|AE|1"
    box.send_all("in", "ab")
    box.run("reprocess", "--channel", "in", "--id", 1, "--resend")
    peer.answer, peer.received = b"MSA|AA|1", []
    expect(repair(box, "--dry-run")[0]["messages"], 2)
    repair(box, name="in")
    expect(peer.received, [b"b", b"a"])  # The resend has put "a" behind "b".
    expect(json.loads(box.run("status").stdout)["attention"]["unresolved"], 0)


@check
def a_refusal_has_the_reason_of_the_receiver(box):
    peer = Peer(box, Mllp)
    box.serve(tcp_channel(box, peer.port))
    for peer.answer in (
        b"MSA|AE|1|Patient 400294 not found",
        b"MSA|AE|1|Patient 400300 not found",
        b"MSA|AR|1\rERR||PID^1|101|E||||Unit is missing",
    ):
        box.send("out", b"a")
    expect(
        reasons(box),
        [
            "Patient 400300 not found",
            "Unit is missing",
        ],
    )
    assert b"400294" not in (box.data / "millrace.log").read_bytes()


@check
def http_and_soap_say_what_they_know(box):
    peer = Peer(box, Http)
    issues = [{"severity": "warning", "code": "x"}, {"severity": "error", "diagnostics": "No code"}]
    outcome = json.dumps({"resourceType": "OperationOutcome", "issue": issues}).encode()
    xml = b"""<OperationOutcome xmlns="http://hl7.org/fhir"><issue><severity value="error"/>
        <details><coding><code value="a"/></coding><text value="No subject"/></details></issue></OperationOutcome>"""
    box.serve(box.channel("out", destination=http_sender(peer)))
    for peer.answer in reply(422, outcome), reply(400, xml), reply(502), b"", reply(201):
        box.send("out", b"a")
    expect(results(box), ["refused"] * 2 + ["may-have-arrived"] * 2 + ["accepted"])

    fault = (
        ENVELOPE
        % "<e:Fault><faultcode>e:Client</faultcode><faultstring>No ward</faultstring></e:Fault>"
    )
    box.serve(box.channel("out", destination=soap_sender(box, peer)))
    for peer.answer in (
        reply(500, fault.encode(), "Content-Type: text/xml"),
        reply(200, b"junk"),
        b"",
    ):
        box.send("out", b"a")
    expect(results(box)[5:], ["refused"] + ["may-have-arrived"] * 2)
    assert {"422 No code", "400 No subject", "No ward"} <= set(reasons(box)), reasons(box)


@check
def a_script_may_have_sent_once_it_has_reached_outside(box):
    for script in (
        f"FileUtil.read('{box.folder}/out.xml'); throw 'bad';",
        f"FileUtil.write('{box.folder}/written', true, 'a'); throw 'bad';",
        "router.routeMessage('other', 'a'); return ERROR;",
    ):
        writer = "JavaScript Writer", "JavaScriptDispatcher", {"script": script}
        box.serve(box.channel("out", destination=writer))
        box.send("out", b"a")
    expect(results(box), ["not-sent", "may-have-arrived", "may-have-arrived"])


@check
def a_send_that_a_kill_interrupted_may_have_arrived(box):
    class Stall(socketserver.StreamRequestHandler):
        def handle(self):
            self.server.received.append(self.rfile.readline())
            self.rfile.read()

    peer = Peer(box, Stall)
    box.serve(box.channel("out", destination=http_sender(peer)))
    box.spawn("send", "--channel", "out", *box.files(["a"]))
    until(lambda: peer.received, "the request")
    box.kill()
    peer.shutdown()
    peer.server_close()
    box.serve()
    until(lambda: outcomes(box) == ["failed"], "the recovery")
    expect(results(box), ["may-have-arrived"])


@check
def a_repair_warns_of_newer_messages_for_the_same_patient(box):
    peer = Peer(box, Http)
    file = box.channel(
        "out", destination=http_sender(peer), step="channelMap.put('id', msg.slice(1));"
    )
    channel = ET.parse(file)
    channel.find("properties/metaDataColumns").append(
        ET.XML(
            "<metaDataColumn><name>MRN</name><type>STRING</type><mappingName>id</mappingName></metaDataColumn>"
        )
    )
    channel.write(file)
    box.serve(file)
    for status, texts in (200, ["a3"]), (500, ["b1", "c2", "d2", "e3", "f"]), (200, ["g1", "h"]):
        peer.answer = reply(status)
        box.send_all("out", texts)
    # The copy of c2 is stored after d2, but is not newer.
    box.run("reprocess", "--channel", "out", "--id", 3, "--resend")
    plan = repair(box, "--dry-run")[0]
    expect((plan["keyColumn"], plan["outdated"], plan["messages"]), ("MRN", 1, 4))
    expect(repair(box, "--dry-run", "--key-column", "")[0]["outdated"], None)
    box.run("reprocess", "--channel", "out", "--all", "--key-column", "WARD", code=1)

    peer.received = []
    assert "for 1 message, a newer one with the same MRN" in repair(box, "--leave-out-outdated")[1]
    expect(peer.received, [b"d2", b"e3", b"f"])
    expect(outcomes(box)[1], "failed")


if __name__ == "__main__":
    sys.exit(main(__doc__))
