#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a queue gives changed credentials to a former server only after a confirmation."""

import http.client
import pathlib
import socketserver
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import Sandbox, check, expect, main, until
from scripted_peers import Peer, http_sender, reply
from session import Session


class Recorder(socketserver.StreamRequestHandler):
    """Records the request line and the headers."""

    def handle(self):
        line = self.rfile.readline().decode()
        headers = http.client.parse_headers(self.rfile)
        self.rfile.read(int(headers["Content-Length"]))
        self.server.received.append(line + str(headers))
        self.wfile.write(self.server.answer)


class Site(Sandbox):
    def __init__(self, options):
        super().__init__(options)
        self.old, self.new = Peer(self, Recorder, reply(503)), Peer(self, Recorder, reply(200))

    def version(self, peer, token, put="$c", step=None, **settings):
        """Returns the file of a channel whose step supplies the URL of `peer`."""
        headers = ET.XML(
            '<headers class="linked-hash-map"><entry><string>Authorization</string>'
            f"<list><string>Bearer {token}</string></list></entry></headers>"
        )
        queue = {"host": "${url}", "queueEnabled": True, "retryIntervalMillis": 3600000}
        sender = http_sender(peer, **queue | {"headers": headers} | settings)
        step = step or f"{put}('url', '{peer.url}'); {put}('port', '{peer.port}'); $c('id', 7);"
        return self.channel("out", None, sender, step=step)

    def queue_one(self, **settings):
        self.serve(self.version(self.old, "old-token", **settings))
        self.send_all("out", ["result"])
        until(lambda: self.old.received, "the first attempt")

    def configure(self, **values):
        with Session(self.data) as session:
            entries = [{"key": key, "value": value} for key, value in values.items()]
            session.call("configuration.saveConfigurationMap", entries, None)

    def queue_configured(self, step, token="${token}", **settings):
        """Queues a message whose step may take the server from the configuration map."""
        self.old.received.clear()
        self.serve()
        self.configure(labUrl=self.old.url, otherUrl=self.old.url, token="old-token")
        self.serve(self.version(self.old, token, step=step, **settings))
        self.send_all("out", ["result"])
        until(lambda: self.old.received, "the first attempt")

    def expect_attempt_with(self, token):
        attempts = len(self.old.received)
        self.run("retry", "--channel", "out", "--destination", 1)
        until(lambda: len(self.old.received) > attempts, "another attempt")
        assert token in self.old.received[-1], self.old.received

    def deploy(self, file, *options, code=0):
        self.run("import", "--replace", file)
        return self.run("deploy", "--channel", "out", *options, code=code).stderr.decode()

    def expect_refusal(self, file):
        said = self.deploy(file, code=1)
        assert f"would go to 127.0.0.1:{self.old.port} with the changed credentials" in said, said
        assert "-token" not in said, said

    def expect_only_the_old_token(self):
        self.expect_attempt_with("old-token")
        assert all("old-token" in each for each in self.old.received), self.old.received


@check
def a_changed_header_needs_a_confirmation(box):
    box.queue_one()
    changed = box.version(box.new, "new-token")
    box.expect_refusal(changed)
    box.run("redeploy", code=1)
    box.expect_only_the_old_token()

    assert f"127.0.0.1:{box.old.port}" in box.deploy(changed, "--accept-queues")
    until(lambda: "new-token" in box.old.received[-1], "the confirmed attempt")
    box.run("deploy", "--channel", "out")


@check
def the_advice_keeps_the_token_from_the_old_server(box):
    box.queue_one()
    box.run("stop", "--channel", "out", "--destination", 1)
    box.deploy(box.version(box.new, "new-token"), "--accept-queues")
    box.run("reprocess", "--channel", "out", "--all", "--include", "waiting", "--process-again")
    box.run("start", "--channel", "out", "--destination", 1)
    box.wait_for("out", sent=1, queued=0)
    expect(["new-token" in each for each in box.old.received + box.new.received], [False, True])


@check
def so_do_other_credentials_and_other_variables(box):
    login = {"useAuthentication": True, "username": "me", "password": "one"}
    for before, after in [
        (login, login | {"password": "two"}),
        ({"host": "${url}?token=one"}, {"host": "${url}?token=two"}),
        ({"host": "http://127.0.0.1:${port}/"}, {"host": "http://127.0.0.1:${port}/"} | login),
        ({"put": "$gc"}, {"put": "$gc"} | login),
        ({"regenerateTemplate": True}, {"regenerateTemplate": True} | login),
    ]:
        box.old.received.clear()
        box.queue_one(**before)
        box.expect_refusal(box.version(box.new, "old-token", **after))
        box.run("take-out", "--channel", "out", "--all")


@check
def undeploying_first_does_not_avoid_the_question(box):
    box.queue_one()
    box.run("undeploy", "--channel", "out")
    box.serve()
    box.expect_refusal(box.version(box.new, "new-token"))
    box.deploy(box.version(box.new, "old-token"))


@check
def the_engine_starts_with_the_version_that_ran(box):
    box.queue_one()
    box.serve(box.version(box.new, "new-token"))
    box.expect_only_the_old_token()


@check
def nothing_is_asked_without_a_risk(box):
    box.queue_one()
    box.deploy(box.version(box.new, "old-token"))
    # The settings name the server of the waiting message, or one that keeps it from being sent.
    box.deploy(box.version(box.new, "second-token", host=box.old.url + "${id}"))
    box.deploy(box.version(box.new, "third-token", host=box.new.url + "${id}"))
    box.run("take-out", "--channel", "out", "--all")
    box.deploy(box.version(box.new, "fourth-token"))


FROM_MAP = "$c('url', $cfg('labUrl') + 'Patient');"


@check
def the_new_token_of_the_configuration_map_stays_with_its_server(box):
    for regenerates in False, True:
        box.queue_configured(FROM_MAP, regenerateTemplate=regenerates)
        box.configure(labUrl=box.new.url, otherUrl=box.old.url, token="old-token")
        box.expect_only_the_old_token()
        if regenerates:
            box.engine.stop()
            box.serve()
            until(lambda: len(box.old.received) == 3, "the attempt after the restart")

        box.configure(labUrl=box.new.url, otherUrl=box.old.url, token="new-token")
        box.run("retry", "--channel", "out", "--destination", 1)
        until(lambda: "now has another server" in str(box.engine.messages("out")[-1]), "the reason")
        assert all("old-token" in each for each in box.old.received), box.old.received

        box.new.received.clear()
        box.run("reprocess", "--channel", "out", "--all", "--include", "waiting", "--process-again")
        box.wait_for("out", queued=0)
        expect(["new-token" in each for each in box.new.received], [True])


@check
def a_token_may_change_while_its_server_stays(box):
    box.queue_configured(FROM_MAP)
    box.configure(labUrl=box.old.url + "v2/", otherUrl=box.new.url, token="second-token")
    box.expect_attempt_with("second-token")
    box.run("take-out", "--channel", "out", "--all")

    box.queue_configured(f"$c('url', '{box.old.url}');")
    box.configure(labUrl=box.new.url, token="second-token")
    box.expect_attempt_with("second-token")
    box.run("take-out", "--channel", "out", "--all")

    box.queue_configured(FROM_MAP + "$gc('renewed', msg + '-token');", "${renewed}")
    box.configure(labUrl=box.new.url)
    box.send_all("out", ["second"])
    box.expect_attempt_with("second-token")


if __name__ == "__main__":
    sys.exit(main(__doc__, Site))
