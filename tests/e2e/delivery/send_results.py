#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the statuses and retries that result from receivers that answer oddly."""

import gzip
import json
import pathlib
import socketserver
import sys
import xml.etree.ElementTree as ET
import zlib

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import adt, reserve_port
from harness import DESTINATION, QUEUED, check, expect, main, plugins, until
from scripted_peers import (
    ENVELOPE,
    Http,
    Peer,
    http_sender,
    make_strict,
    outcomes,
    reply,
    serve_with_response_step,
    soap_sender,
)
from warning_checks import RETRIES, Frames, Smtp, smtp_sender, tcp_sender, warnings_of


class HastyHttp(socketserver.StreamRequestHandler):
    """Gives its `answer` to the head of a request, and hangs up in the middle of the body."""

    def handle(self):
        self.server.received.append(self.rfile.readline())
        self.wfile.write(self.server.answer)
        self.rfile.read(1 << 18)


def send_results(box, name):
    return [each["connectorMessages"][1]["sendResult"] for each in box.engine.messages(name)]


def expect_one_attempt_each(box, peer, sender, cases):
    """Sends one message for each (answer, page, status, number of warnings)."""
    box.serve(box.channel("out", destination=sender))
    for peer.answer, peer.page, *_ in cases:
        box.send("out", b"a")
    expect((outcomes(box, "out"), len(peer.received)), ([case[2:] for case in cases], len(cases)))


@check
def accepted_http_requests_are_not_repeated(box):
    peer, see_other = Peer(box, Http), reply(303, b"", "Location: /page")
    expect_one_attempt_each(
        box,
        peer,
        http_sender(peer, **RETRIES),
        [
            (reply(200, b"ok", "Content-Encoding: UTF-8"), b"", "SENT", 0),
            (
                reply(200, gzip.compress(zlib.compress(b"ok")), "Content-Encoding: deflate, gzip"),
                b"",
                "SENT",
                0,
            ),
            (reply(200, b"plain", "Content-Encoding: gzip"), b"", "SENT", 1),
            (reply(200, b"half", missing=4), b"", "SENT", 1),
            (reply(302, b"", "Location: /page"), b"", "ERROR", 0),
            (see_other, reply(200, b"Saved. <input name=password-hint>"), "SENT", 0),
            (see_other, reply(503), "ERROR", 0),
            (see_other, b"", "ERROR", 0),
        ],
    )


@check
def an_interrupted_upload_is_not_sent(box):
    peer = Peer(box, HastyHttp, reply(200, missing=4))
    box.serve(box.channel("out", destination=http_sender(peer, content="${message.rawData}" * 16)))
    box.send("out", b"a" * (1 << 20))  # In all, more than the sockets can buffer.
    box.wait_for("out", sent=0, error=1)


@check
def a_doubtful_response_does_not_end_retries(box):
    peer = Peer(box, Http, reply(200, b"half", missing=4))
    serve_with_response_step(
        box,
        http_sender(peer, **QUEUED),
        "if ($('responseStatusCode') == 200 && !$gc('tried')) { $gc('tried', true); responseStatus = QUEUED; }",
    )
    make_strict(box)
    box.send("out", b"a")
    until(lambda: outcomes(box, "out")[0][0] in ("SENT", "ERROR"), "the second attempt")
    expect((outcomes(box, "out"), len(peer.received)), ([("SENT", 2)], 2))
    assert "Possible duplicate" in warnings_of(box, "out")[0][1]


@check
def a_response_transformer_can_accept_a_302(box):
    peer = Peer(box, Http, reply(302, b"", "Location: /page"))
    serve_with_response_step(
        box, http_sender(peer), "if ($('responseStatusCode') == 302) responseStatus = SENT;"
    )
    box.send("out", b"a")
    expect(outcomes(box, "out"), [("SENT", 0)])


@check
def the_error_of_a_302_says_why_the_response_transformer_did_not_run(box):
    peer = Peer(box, Http, reply(302, b"", "Location: /page"))
    file = box.channel("out", destination=http_sender(peer), step="responseStatus = SENT;")
    channel = ET.parse(file)
    transformer = channel.find(DESTINATION + "responseTransformer")
    transformer.find("elements").extend(channel.find("sourceConnector/transformer/elements"))
    channel.find("sourceConnector/transformer/elements").clear()
    transformer.find("inboundDataType").text = "HL7V2"
    transformer.remove(transformer.find("inboundProperties"))
    channel.write(file)
    box.serve(file)
    box.send("out", b"a")
    row = box.engine.messages("out")[0]["connectorMessages"][1]
    expect(row["status"], "ERROR")
    assert "inbound data type is not Raw" in row["errors"]["processing"], row


@check
def accepted_soap_calls_are_not_repeated(box):
    peer = Peer(box, Http)
    expect_one_attempt_each(
        box,
        peer,
        soap_sender(box, peer, oneWay=True, **RETRIES),
        [
            (reply(200, (ENVELOPE % "").encode(), "Content-Encoding: UTF-8"), b"", "SENT", 0),
            (reply(200, b'{"error": "sign in"}'), b"", "ERROR", 0),
            (reply(200, b"<e:", missing=4), b"", "ERROR", 0),
            (reply(302, b"", "Location: /page"), reply(200), "ERROR", 0),
        ],
    )


@check
def accepted_mail_is_not_repeated(box):
    peer = Peer(box, Smtp)
    expect_one_attempt_each(
        box,
        peer,
        smtp_sender(peer, **RETRIES),
        [
            (answer, b"", "SENT", 0)
            for answer in (b"250 ok\r\n", b"250-queued\r\n", b"251 forwarded\r\n")
        ],
    )


@check
def a_constant_acknowledgment_repeats_nothing(box):
    peer = Peer(box, Frames, b"MSH|^~\\&|\rMSA|AA|1\r")
    box.serve(
        box.channel(
            "out",
            destination=tcp_sender(
                peer, keepConnectionOpen=True, sendTimeout=0, responseTimeout=2000, **RETRIES
            ),
        )
    )
    for control in b"1", b"2", b"3":
        box.send("out", adt(control))
    expect(
        (outcomes(box, "out"), len(peer.received)), ([("SENT", 0), ("ERROR", 0), ("SENT", 0)], 3)
    )


@check
def an_ignored_nack_is_unconfirmed(box):
    nack, off = b"MSH|^~\\&|\rMSA|AE|1\r", {"validateResponse": False}
    tcp, web = Peer(box, Frames, nack), Peer(box, Http, reply(200, nack))
    senders = {"tcp": tcp_sender(tcp, **off), "web": http_sender(web, **off, **QUEUED)}
    box.serve(*(box.channel(name, destination=sender) for name, sender in senders.items()))
    for name in senders:
        box.send(name, adt(b"1"))
        box.wait_for(name, sent=1)
        expect(outcomes(box, name), [("SENT", 1)])
        (found,) = box.json("messages", "--channel", name, "--query", "outcome:unconfirmed")
        expect((found["outcome"], found["doubt"]), ("unconfirmed", "ignored-nack"))
    expect(json.loads(box.output("status"))["attention"]["unresolved"], 0)
    tcp.answer = nack.replace(b"AE", b"AA")
    box.send("tcp", adt(b"1"))
    expect(box.engine.messages("tcp")[1]["outcome"], "delivered")


@check
def only_a_nack_for_this_message_fails_it(box):
    settings = {"validateResponse": False} | plugins(Nack={"fails": True})
    peer = Peer(box, Http)
    box.serve(box.channel("out", destination=http_sender(peer, **settings)))
    for named in b"1", b"10", b"":
        for form in b"MSH|^~\\&|\rMSA|AE|%s\r", b"<r>MSH|^~\\&amp;|&#13;MSA|AE|%s</r>":
            peer.answer = reply(200, form % named)
            box.send("out", adt(b"10"))
    expect([status for status, _ in outcomes(box, "out")], ["SENT"] * 2 + ["ERROR"] * 4)


@check
def a_nack_that_makes_the_response_transformer_throw_is_a_refusal(box):
    peer = Peer(box, Frames, b"MSH|^~\\&|\rMSA|AR|1\r")
    serve_with_response_step(
        box,
        tcp_sender(peer, validateResponse=False),
        "if (/MSA/.test(msg)) throw 'no';",
    )
    box.send("out", adt(b"1"))
    row = box.engine.messages("out")[0]["connectorMessages"][1]
    expect((row["status"], row["sendResult"]), ("ERROR", "refused"))


@check
def a_send_from_a_queue_that_a_crash_interrupts_may_have_arrived(box):
    class Silent(socketserver.StreamRequestHandler):
        def handle(self):
            self.server.received.append(self.rfile.read(1))
            self.rfile.read()

    peer = Peer(box, Silent)
    box.serve(box.channel("out", destination=tcp_sender(peer, responseTimeout=0, **QUEUED)))
    box.send_all("out", ["m1", "m2"])
    until(lambda: peer.received, "the send")
    box.kill()
    box.serve()
    expect(send_results(box, "out"), ["may-have-arrived", "not-sent"])
    box.kill()  # A stop would wait for the peer.


@check
def a_file_is_not_sent_to_a_server_that_is_down(box):
    schemes, host = ("FTP", "SFTP", "WEBDAV"), f"127.0.0.1:{reserve_port()}/in"
    settings = {"host": host, "outputPattern": "a", "outputAppend": False, "template": "x"}
    box.serve(
        *(
            box.channel(
                scheme, destination=("File Writer", "FileDispatcher", settings | {"scheme": scheme})
            )
            for scheme in schemes
        )
    )
    for scheme in schemes:
        box.send(scheme, b"a")
        expect((scheme, send_results(box, scheme)), (scheme, ["not-sent"]))


if __name__ == "__main__":
    sys.exit(main(__doc__))
