#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what must not start by itself: a stopped destination, a restored workspace, a new level."""

import http.client
import pathlib
import socket
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import reserve_port
from harness import FAST_POLLING, QUEUED, check, expect, main, until
from scripted_peers import Http, Peer, http_sender, reply

OUT = "--channel", "out"


def sender(box, peer, content="${message.rawData}", **settings):
    return box.channel("out", destination=http_sender(peer, content=content, **settings))


def attention(box):
    items = box.json("status")[0]["attention"]["items"]
    return [(item["kind"], item.get("waiting", 0)) for item in items]


@check
def a_stopped_destination_sends_nothing_until_it_is_started(box):
    peer = Peer(box, Http, reply(200))
    file = sender(box, peer, **QUEUED, sendFirst=True)
    box.serve(file)
    box.run("stop", *OUT, "--destination", 1)
    expect(attention(box), [("stopped", 0)])
    (event,) = [each for each in box.json("events") if each["name"] == "Stop connector"]
    expect(event["attributes"]["connector"], ET.parse(file).findtext(".//connector/name"))

    ways = (
        lambda: box.run("deploy", *OUT),
        lambda: box.run("redeploy"),
        lambda: (box.run("undeploy", *OUT), box.run("deploy", *OUT)),
        lambda: (box.run("halt", *OUT), box.run("start", *OUT)),
        box.serve,
        lambda: box.serve(file),
        lambda: (box.kill(), box.serve()),
    )
    for number, way in enumerate(ways):
        way()
        box.send_all("out", [str(number)])
    until(lambda: attention(box) == [("stopped", len(ways))], "the row")
    expect(peer.received, [])

    box.run("start", *OUT, "--destination", 1)
    box.wait_for("out", queued=0)
    box.serve()
    box.send_all("out", ["7"])
    expect(b"".join(peer.received), b"01234567")
    expect(attention(box), [])


@check
def what_a_script_stops_starts_with_its_channel(box):
    peer = Peer(box, Http, reply(200))
    stopper = box.channel("stopper", step="ChannelUtil.stopConnector('out', 1).get();")
    box.serve(sender(box, peer, **QUEUED), stopper)
    box.send_all("stopper", "x")
    box.send_all("out", "a")
    box.wait_for("out", queued=1)
    box.run("deploy", *OUT)
    until(lambda: peer.received == [b"a"], "the message")


@check
def a_script_cannot_start_what_the_user_has_stopped(box):
    peer = Peer(box, Http, reply(200))
    starter = box.channel("starter", step="ChannelUtil.startConnector('out', 1).get();")
    box.serve(sender(box, peer, **QUEUED), starter)
    box.run("stop", *OUT, "--destination", 1)
    box.send_all("out", "a")
    box.send_all("starter", "x")
    source = box.engine.messages("starter")[0]["connectorMessages"][0]
    assert "stopped by the user" in str(source["errors"]), source
    assert "stopped" in dict(attention(box)) and peer.received == []


@check
def removing_the_queue_of_a_stopped_destination_must_be_accepted(box):
    peer = Peer(box, Http, reply(200))
    box.serve(sender(box, peer, **QUEUED))
    box.run("stop", *OUT, "--destination", 1)
    box.run("import", "--replace", sender(box, peer))
    assert b"is stopped" in box.run("deploy", *OUT, code=1).stderr
    box.serve(options=["--deploy-all"])
    box.send_all("out", "a")
    expect(peer.received, [])

    box.run("deploy", *OUT, "--accept-queues")
    box.send_all("out", "b")
    expect(peer.received, [b"b"])
    assert "stopped" not in dict(attention(box))


def back_up_with_work(box, peer):
    """Leaves a backup with a queued message, and an input file. Returns that file."""
    (box.folder / "in").mkdir()
    reading = FAST_POLLING | {
        "host": box.folder / "in",
        "checkFileAge": False,
        "afterProcessingAction": "DELETE",
    }
    box.serve(
        sender(box, peer, **QUEUED), box.channel("in", ("File Reader", "FileReceiver", reading))
    )
    box.send_all("out", "a")
    until(lambda: peer.received, "an attempt")
    box.run("backup", box.folder / "backup")
    box.engine.stop()
    peer.answer, peer.received = reply(200), []
    box.data = box.folder / "restored"
    (box.folder / "in/live").write_text("live")
    return box.folder / "in/live"


@check
def a_restored_workspace_runs_nothing_until_it_is_released(box):
    peer, metrics, broker = Peer(box, Http, reply(503)), reserve_port(), reserve_port()
    live = back_up_with_work(box, peer)

    def health():
        connection = http.client.HTTPConnection("127.0.0.1", metrics)
        connection.request("GET", "/healthz")
        return connection.getresponse().read()

    def broker_listens():
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", broker)) == 0

    box.run("restore", box.folder / "backup")
    box.allow_anonymous()
    box.serve()
    box.serve(options=["--deploy-all", "--metrics", str(metrics), "--broker-port", str(broker)])
    for command in ("deploy", *OUT), ("start", *OUT), ("redeploy",), ("prune",):
        assert b"released" in box.run(*command, code=1).stderr, command
    status = box.json("status")[0]
    expect({channel["state"] for channel in status["channels"]}, {"UNDEPLOYED"})
    expect((status["held"], health()), (True, b"restored, not released\n"))
    expect((peer.received, live.exists(), broker_listens()), ([], True, False))

    box.run("release")
    until(lambda: peer.received == [b"a"] and not live.exists(), "the work")
    expect((health(), broker_listens()), (b"ok\n", True))
    box.serve()
    assert "held" not in box.json("status")[0]


@check
def a_restore_can_release(box):
    peer = Peer(box, Http, reply(503))
    back_up_with_work(box, peer)
    box.run("restore", "--release", box.folder / "backup")
    expect(peer.received, [])
    box.serve()
    until(lambda: peer.received == [b"a"], "the message")


def states(box):
    return {each["name"]: each["state"] for each in box.json("status")[0]["channels"]}


def check_that_an_edit_stays_undeployed(box, release):
    production, test = Peer(box, Http, reply(503)), Peer(box, Http, reply(200))
    back_up_with_work(box, production)
    box.run("restore", box.folder / "backup")
    box.serve()
    box.run("import", "--replace", sender(box, test, **QUEUED))
    errors = release().stderr
    assert b'"out" stays undeployed' in errors and b'"in"' not in errors, errors
    expect(states(box), {"in": "STARTED", "out": "UNDEPLOYED"})
    box.serve()
    expect(states(box), {"in": "STARTED", "out": "UNDEPLOYED"})
    expect(production.received, [])


@check
def a_release_leaves_out_a_channel_that_was_saved_since_the_restore(box):
    check_that_an_edit_stays_undeployed(box, lambda: box.run("release", code=1))


@check
def so_does_a_release_while_no_engine_runs(box):
    def release():
        box.engine.stop()
        done = box.run("release", code=1)
        box.serve()
        return done

    check_that_an_edit_stays_undeployed(box, release)


@check
def a_release_starts_the_deployed_version_of_what_was_saved_before_the_backup(box):
    peer = Peer(box, Http, reply(200))
    box.serve(sender(box, peer, content="deployed"))
    box.run("import", "--replace", sender(box, peer, content="draft"))
    box.run("backup", box.folder / "backup")
    box.engine.stop()
    box.data = box.folder / "restored"
    box.run("restore", box.folder / "backup")
    box.serve()
    box.run("release")
    box.send_all("out", "a")
    expect(peer.received, [b"deployed"])


@check
def a_restored_workspace_names_the_channels_that_write_into_the_original(box):
    original = box.data / "out"
    writing = {"host": original / "lab", "outputPattern": "file", "template": "x"}
    box.serve(
        box.channel("writer", destination=("File Writer", "FileDispatcher", writing)),
        box.channel("other"),
    )
    assert "formerOutput" not in box.json("status")[0]
    box.run("backup", box.folder / "backup")
    box.engine.stop()

    box.data = box.folder / "restored"
    mapping = f"{original}={box.data / 'out'}"
    advice = f": writer. To use the present one: millrace endpoints --map '{mapping}'".encode()
    assert advice in box.run("restore", box.folder / "backup").stderr
    box.serve()
    assert advice in box.run("release").stderr
    expect(
        box.json("status")[0]["formerOutput"], {"folders": [str(original)], "channels": ["writer"]}
    )

    box.run("endpoints", "--map", mapping)
    assert "formerOutput" not in box.json("status")[0]
    box.send_all("writer", "a")
    expect(((box.data / "out/lab/file").exists(), original.exists()), (True, False))


@check
def a_restore_without_its_key_writes_nothing(box):
    box.serve(box.channel("out"))
    backup, key = box.folder / "backup", box.folder / "safe.key"
    box.run("backup", backup)
    box.engine.stop()
    (backup / "millrace.key").rename(key)
    box.data = box.folder / "other"
    box.run("import", box.channel("out"))
    wrong = box.data / "millrace.key"

    box.data = box.folder / "restored"
    for options, reason in ((), b"is missing"), (("--key-file", wrong), b"wrong key"):
        assert reason in box.run("restore", backup, *options, code=1).stderr
        assert not box.data.exists()
    box.run("restore", backup, "--key-file", key)


@check
def commands_name_the_channels_that_they_leave_behind(box):
    hub = box.channel("hub")
    needs = b"<exportData><dependencyIds><string>lab</string></dependencyIds></exportData>"
    tree = ET.parse(hub).getroot()
    tree[:] = [each for each in tree if each.tag != "exportData"] + [ET.fromstring(needs)]
    hub.write_bytes(ET.tostring(tree))
    box.serve(box.channel("lab"), hub)
    for command in "pause", "stop", "undeploy":
        assert b'"hub" depends on' in box.run(command, "--channel", "lab").stderr, command
    for command in "deploy", "start":
        assert b'depends on "lab"' in box.run(command, "--channel", "hub").stderr, command
    assert b"depends" not in box.run("deploy", "--channel", "hub", "--channel", "lab").stderr


def is_sent(box, peer):
    """Sends a message that gets the warning invalid-template-text."""
    before = len(peer.received)
    box.send_all("out", "a")
    return len(peer.received) > before


def changes_at_deployment(box, peer, *options):
    was_sent = is_sent(box, peer)
    box.run("warnings", *OUT, *options)
    expect(is_sent(box, peer), was_sent)
    box.serve()
    expect(is_sent(box, peer), was_sent)
    box.run("deploy", *OUT)
    expect(is_sent(box, peer), not was_sent)


@check
def the_level_fail_is_deployed_and_exported(box):
    peer = Peer(box, Http, reply(200))
    box.serve(sender(box, peer, "$mnr[x"))
    changes_at_deployment(box, peer, "--set", "invalid-template-text=fail")
    (strict,) = box.files([box.output("export", *OUT)])
    changes_at_deployment(box, peer, "--set", "invalid-template-text=off")
    assert "millrace.warningLevels" not in box.output("export", *OUT)

    box.data = box.folder / "server"
    box.data.mkdir(mode=0o700)
    box.serve(strict)
    assert not is_sent(box, peer)


@check
def a_channel_leaves_an_inherited_or_older_fail_at_its_deployment(box):
    peer = Peer(box, Http, reply(200))
    box.serve(sender(box, peer, "$mnr[x"))
    assert b"--yes" in box.run("warnings", "--set", "invalid-template-text=fail", code=1).stderr
    assert is_sent(box, peer)
    for setting in (
        "invalid-template-text=fail",
        "out/invalid-template-text=fail",
    ):  # Version 1.4 wrote the second.
        box.run("settings", "--set", "warningLevels=" + setting, "--yes")
        assert not is_sent(box, peer)
        changes_at_deployment(box, peer, "--set", "invalid-template-text=warn")
        changes_at_deployment(box, peer, "--set", "invalid-template-text=fail")
        box.serve(sender(box, peer, "$mnr[x"))
    changes_at_deployment(box, peer, "--reset", "invalid-template-text")


if __name__ == "__main__":
    sys.exit(main(__doc__))
