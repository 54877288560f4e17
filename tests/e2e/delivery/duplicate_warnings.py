#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a message which may have been sent twice says so, and that no other does."""

import pathlib
import socket
import sys
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import QUEUED, check, expect, main, until
from scripted_peers import Peer, http_sender, make_strict, outcomes, reply, soap_sender
from warning_checks import HTTP, KEPT_OPEN, OK, TCP, InTurn, local_source, warned


@check
def a_retry_after_a_lost_answer_warns(box):
    make_strict(box)
    for name, settings in ("queue", QUEUED), ("count", {"retryCount": 1, "retryIntervalMillis": 1}):
        peer = Peer(box, InTurn, [b"", OK, reply(503), OK, OK])
        box.serve(box.channel(name, destination=http_sender(peer, **settings)))
        box.send_all(name, "abc")
        box.wait_for(name, sent=3)
        expect(b"".join(peer.received), b"aabbc")
        expect(warned(box, name, "was retried"), [1])


@check
def a_repetition_by_the_http_client_warns(box):
    for name, sender in ("http", http_sender), ("soap", lambda peer: soap_sender(box, peer)):
        peer = Peer(box, InTurn, [KEPT_OPEN, b"", KEPT_OPEN, KEPT_OPEN, b"", reply(409)])
        box.serve(box.channel(name, destination=sender(peer)))
        box.send_all(name, "abcd")
        expect(len(peer.received), 6)
        expect(warned(box, name, "was retried"), [2, 4])
        expect(
            box.engine.messages(name)[3]["connectorMessages"][1]["sendResult"], "may-have-arrived"
        )


@check
def a_repetition_in_a_script_warns(box):
    make_strict(box)
    moved = reply(307, b"", "Location: /next").replace(b"close", b"keep-alive")
    peer = Peer(box, InTurn, [moved, OK, moved, b"", OK])
    step = f"""var call = new java.net.URL('http://127.0.0.1:{peer.port}/').openConnection();
        call.setDoOutput(true); call.getOutputStream().write(65); call.getResponseCode();"""
    box.serve(box.channel("script", step=step))
    box.send_all("script", "ab")
    box.wait_for("script", sent=2)
    expect(len(peer.received), 5)
    expect(warned(box, "script", "was retried", connector=0), [2])


@check
def a_login_at_the_proxy_is_no_repetition(box):
    peer = Peer(box, InTurn, [reply(407, b"", 'Proxy-Authenticate: Basic realm="a"'), OK])
    proxy = {"useProxyServer": True, "proxyAddress": "127.0.0.1", "proxyPort": peer.port}
    login = {"useAuthentication": True, "username": "a", "password": "b"}
    box.serve(box.channel("out", destination=http_sender(peer, **proxy, **login)))
    box.send("out", b"a")
    expect(outcomes(box, "out"), [("SENT", 0)])


@check
def a_crash_marks_only_the_messages_in_flight(box):
    variants = {"direct": {}, "queue": QUEUED, "rotating": QUEUED | {"rotate": True}}
    peers = {name: Peer(box, InTurn, [threading.Event(), OK, OK]) for name in variants}
    box.serve(
        *[
            box.channel(name, destination=http_sender(peers[name], **variants[name]))
            for name in variants
        ]
    )
    box.send_all("queue", "ab")
    box.send_all("rotating", "ab")
    box.spawn("send", "--channel", "direct", *box.files("a"))
    until(lambda: all(peer.received for peer in peers.values()), "the first attempts")
    box.kill()

    box.serve()
    box.send("direct", b"b")
    for name in variants:
        box.wait_for(name, sent=2)
    expect([warned(box, name, "was retried") for name in variants], [[1], [1], []])
    expect([warned(box, name, "was interrupted", 0) for name in variants], [[1], [], []])
    expect(box.output("events").count("may repeat a message"), 1)


@check
def a_sender_that_times_out_leaves_a_warning(box):
    frame, post = b"\x0ba\x1c\r", b"POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\na"
    senders = {"tcp": (TCP, frame), "http": (HTTP, post), "patient": (TCP, frame)}
    ports = {name: reserve_port() for name in senders}
    release = threading.Event()
    peer = Peer(box, InTurn, [release] * 3)
    box.serve(
        *[
            box.channel(
                name, local_source(kind, ports[name], responseVariable="d1"), http_sender(peer)
            )
            for name, (kind, _) in senders.items()
        ]
    )
    connections = {}
    for name, (_, request) in senders.items():
        connections[name] = box.enter_context(socket.create_connection(("127.0.0.1", ports[name])))
        connections[name].sendall(request)
    until(lambda: len(peer.received) == 3, "the sends")

    time.sleep(2)  # The senders' timeout. Any longer one has the same effect.
    connections["tcp"].close()
    connections["http"].close()
    release.set()
    assert connections["patient"].recv(1)
    for name in "tcp", "http":
        until(lambda: warned(box, name, "stopped waiting", 0), f"a warning in {name}", seconds=20)
    expect(warned(box, "patient", "stopped waiting", 0), [])


@check
def a_restore_says_that_it_repeats_the_queues(box):
    box.serve()
    box.run("backup", box.folder / "backup")
    box.data = box.folder / "restored"
    assert b"delivered since" in box.run("restore", box.folder / "backup").stderr


if __name__ == "__main__":
    sys.exit(main(__doc__))
