#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a missing credential or a gateway's page holds a queue, and fails no message."""

import base64
import http.client
import pathlib
import re
import socketserver
import sys
import xml.etree.ElementTree as ET
from datetime import datetime, timedelta

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import QUEUED, check, expect, main, until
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

SUCCESS = reply(200, (ENVELOPE % "").encode())
FAULT = reply(500, (ENVELOPE % "<e:Fault><faultstring>refused</faultstring></e:Fault>").encode())
ELSEWHERE = reply(302, b"", "Location: http://127.0.0.2/maintenance")
BEARER = ET.fromstring(
    "<headers><entry><string>Authorization</string><list><string>Bearer ${token}</string></list></entry></headers>"
)
LOGIN = {
    "useAuthentication": True,
    "usePreemptiveAuthentication": True,
    "username": "u",
    "password": "${token}",
}


class Protected(socketserver.StreamRequestHandler):
    """Accepts a request that has the secret anywhere, unless it is the message m0. Others get the peer's `answer`."""

    def handle(self):
        line, headers = self.rfile.readline(), http.client.parse_headers(self.rfile)
        body = self.rfile.read(int(headers.get("Content-Length", 0)))
        request = line + bytes(headers) + body
        accepts = (
            b"s3cret" in request or base64.b64encode(b"u:s3cret") in request
        ) and b"m0" not in body
        if accepts:
            self.server.received.append(body)
        self.wfile.write(SUCCESS if accepts else self.server.answer)


def numbers(peer):
    return [int(re.search(rb"m(\d)", body)[1]) for body in peer.received]


def token_channel(box):
    return box.channel("login", step="$g('token', 's3cret');")


def wait_for_queues(box, count, reason):
    until(lambda: box.output("queues").count(reason) >= count, f'"{reason}" in {count} queues')


@check
def queues_wait_for_their_credential(box):
    secured = (
        ENVELOPE
        % "<UsernameToken><Password>${token}</Password></UsernameToken><a>${message.rawData}</a>"
    )
    peers, channels = {}, []
    for settings in QUEUED, QUEUED | {"regenerateTemplate": True}, QUEUED | {"sendFirst": True}:
        for refusal, sender in [
            (reply(401), lambda peer: http_sender(peer, headers=BEARER)),
            (reply(401), lambda peer: http_sender(peer, **LOGIN)),
            (reply(403), lambda peer: http_sender(peer, host=peer.url + "?api_key=${token}")),
            (FAULT, lambda peer: soap_sender(box, peer, headers=BEARER)),
            (FAULT, lambda peer: soap_sender(box, peer, envelope=secured)),
        ]:
            name = f"c{len(peers)}"
            peers[name] = Peer(box, Protected, refusal)
            *kind, own = sender(peers[name])
            channels.append(box.channel(name, destination=(*kind, own | settings)))
    box.serve(token_channel(box), *channels)
    for name in peers:
        box.send_all(name, ["m1", "m2"])
    box.serve()
    wait_for_queues(box, len(peers), "credential is not set")
    box.send("login", b"x")
    for name, peer in peers.items():
        box.wait_for(name, queued=0)
        expect((name, outcomes(box, name), numbers(peer)), (name, [("SENT", 0)] * 2, [1, 2]))
    box.send("c3", b"m0")  # With the credential, a fault is final again.
    box.wait_for("c3", queued=0, error=1)


@check
def an_unset_credential_is_sent_with_a_warning(box):
    peer = Peer(box, Http, SUCCESS)
    variants = [
        ({}, 1),
        ({"username": "${maps.get('a.b')}", "password": "p"}, 1),
        ({"password": "pa$word"}, 0),
        ({"useAuthentication": False}, 0),
    ]
    box.serve(
        *(
            box.channel(f"c{n}", destination=http_sender(peer, **LOGIN | each))
            for n, (each, _) in enumerate(variants)
        )
    )
    for n, (_, warnings) in enumerate(variants):
        box.send(f"c{n}", b"m1")
        expect((n, outcomes(box, f"c{n}")), (n, [("SENT", warnings)]))


@check
def a_missing_attachment_does_not_wait_for_the_credential(box):
    peer = Peer(box, Http, SUCCESS)
    box.serve(box.channel("out", destination=http_sender(peer, headers=BEARER, **QUEUED)))
    box.send("out", b"${ATTACH:0f8fad5b-d9cb-469f-a165-70867728950e}")
    box.send("out", b"m2")
    box.wait_for("out", error=1, sent=1)


@check
def each_retry_resolves_the_credential(box):
    class LogsIn(Protected):
        def handle(self):
            box.send("login", b"x")
            super().handle()

    peer = Peer(box, LogsIn, reply(401))
    box.serve(
        token_channel(box),
        box.channel(
            "out",
            destination=http_sender(peer, headers=BEARER, retryCount=1, retryIntervalMillis=1),
        ),
    )
    box.send("out", b"m1")
    expect(outcomes(box, "out"), [("SENT", 0)])


@check
def a_strict_workspace_waits_without_sending(box):
    peer = Peer(box, Http, SUCCESS)
    box.serve(
        token_channel(box),
        box.channel("direct", destination=http_sender(peer, headers=BEARER)),
        box.channel(
            "out", destination=http_sender(peer, headers=BEARER, regenerateTemplate=True, **QUEUED)
        ),
    )
    make_strict(box)
    box.send("direct", b"m1")
    box.send("out", b"m2")
    wait_for_queues(box, 1, "credential is not set")
    box.send("login", b"x")
    box.wait_for("out", sent=1)
    expect((outcomes(box, "direct"), numbers(peer)), ([("ERROR", 1)], [2]))


@check
def a_gateway_holds_the_queue(box):
    see_other, peers, channels = reply(303, b"", "Location: /page"), {}, []
    maintenance = Peer(box, Http)
    maintenance.page = reply(200, b"<html><body>Down for maintenance</body></html>")
    for is_soap, answer, page in [
        (False, ELSEWHERE, b""),
        (True, ELSEWHERE, b""),
        (False, ELSEWHERE.replace(b"302", b"303"), b""),
        (True, ELSEWHERE.replace(b"302", b"303"), b""),
        (False, reply(303, b"", f"Location: http://localhost:{maintenance.port}/page"), b""),
        (True, reply(200, b"<html><body>Down for maintenance</body></html>"), b""),
        (False, see_other, reply(200, b"<INPUT name=p Type='password'>")),
        (False, see_other, reply(200, b'<input onkeyup="e=>x" type="password">')),
    ]:
        name = f"c{len(peers)}"
        peer = peers[name] = Peer(box, Http, answer)
        peer.page, settings = page, QUEUED | {"retryIntervalMillis": 300_000}
        channels.append(
            box.channel(
                name,
                destination=(
                    soap_sender(box, peer, **settings) if is_soap else http_sender(peer, **settings)
                ),
            )
        )
    box.serve(*channels)
    for name in peers:
        box.send_all(name, ["m1", "m2", "m3"])
    wait_for_queues(box, len(peers), "may have the message")
    due = until(
        lambda: re.search(r'"nextAttempt": ?"(.+?)"', box.output("queues")), "the next attempt"
    )[1]
    first_attempt = min(
        box.engine.messages(name)[0]["connectorMessages"][1]["sendDate"] for name in peers
    )
    assert datetime.fromisoformat(due) >= datetime.fromisoformat(first_attempt) + timedelta(
        minutes=10
    ), "the interval was not doubled"
    for name, peer in peers.items():
        peer.answer = SUCCESS
        box.output("retry", "--channel", name, "--destination", 1)
        box.wait_for(name, sent=3)
        expect(numbers(peer), [1, 1, 2, 3])


@check
def a_response_transformer_can_accept_another_host(box):
    peer = Peer(box, Http, ELSEWHERE)
    serve_with_response_step(
        box,
        http_sender(peer, **QUEUED),
        "if ($('responseStatusCode') == 302) responseStatus = SENT;",
    )
    box.send("out", b"m1")
    box.wait_for("out", sent=1)
    expect(numbers(peer), [1])


@check
def a_303_to_a_page_on_another_host_is_not_sent(box):
    peer = Peer(box, Http)
    box.serve(box.channel("out", destination=http_sender(peer)))
    for host, page in ("localhost", b"<html>"), ("127.0.0.1", b"<html>"), ("localhost", b"{}"):
        peer.answer = reply(303, b"", f"Location: http://{host}:{peer.port}/page")
        peer.page = reply(200, page)
        box.send("out", b"m1")
    expect(outcomes(box, "out"), [("ERROR", 0), ("SENT", 0), ("SENT", 0)])


if __name__ == "__main__":
    sys.exit(main(__doc__))
