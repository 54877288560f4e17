#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a restart brings the embedded broker back if it was online."""

import pathlib
import socket
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port, until
from harness import check, expect, main


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def set_port(w):
    port = reserve_port()
    w.run("broker", "settings", f"port={port}", "allowsAnonymous=true")
    return port


@check
def it_is_online_until_it_is_taken_offline(w):
    port = set_port(w)
    w.serve()
    w.run("broker", "online")
    w.kill()
    for _ in "after a crash", "after a shutdown":
        w.serve()
        assert is_listening(port)

    w.run("broker", "offline")
    w.serve()
    assert not is_listening(port)


@check
def the_port_of_the_option_lasts_until_the_setting_changes(w):
    first = reserve_port()
    w.serve_broker(port=first)
    with w.running():
        assert is_listening(first)

    second = set_port(w)
    w.serve()
    expect([is_listening(first), is_listening(second)], [False, True])


@check
def a_start_on_first_use_counts_only_in_a_running_engine(w):
    port = set_port(w)
    w.run("document-types", "--save", "note", "--format", "text")
    w.run("publish", "--type", "note", *w.files(["first"]))
    w.serve()
    assert not is_listening(port)

    w.run("publish", "--type", "note", *w.files(["second"]))
    until(lambda: is_listening(port), "the broker")
    w.serve()
    assert is_listening(port)


@check
def a_port_in_use_is_reported_and_tried_again(w):
    port = reserve_port()
    w.serve_broker(port=port).stop()
    with socket.create_server(("127.0.0.1", port)), w.running():
        assert "cannot listen again" in (w.data / "serve.log").read_text()
    w.serve()
    assert is_listening(port)


if __name__ == "__main__":
    sys.exit(main(__doc__))
