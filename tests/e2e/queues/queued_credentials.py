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

    def version(self, peer, token, put="$c", step=None, name="out", **settings):
        """Returns the file of a channel whose step supplies the URL of `peer`."""
        headers = ET.XML(
            '<headers class="linked-hash-map"><entry><string>Authorization</string>'
            f"<list><string>Bearer {token}</string></list></entry></headers>"
        )
        queue = {"host": "${url}", "queueEnabled": True, "retryIntervalMillis": 3600000}
        sender = http_sender(peer, **queue | {"headers": headers} | settings)
        step = step or f"{put}('url', '{peer.url}'); {put}('port', '{peer.port}'); $c('id', 7);"
        return self.channel(name, None, sender, step=step)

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


@check
def another_key_with_the_same_host_does_not_hold_a_message(box):
    box.serve(box.version(box.old, "${token}", step=FROM_MAP + "$cfg('dbHost');"))
    box.configure(labUrl=box.old.url, dbHost="127.0.0.1", token="old-token")
    box.send_all("out", ["first"])
    until(lambda: box.old.received, "the first attempt")
    box.configure(labUrl=box.old.url, dbHost="db.test", token="second-token")
    box.expect_attempt_with("second-token")


COPY = "$gc('copy', $cfg('token'));"
IN_HEADERS = "var h = new java.util.HashMap(); h.put('X-Api-Key', $cfg('token')); $gc('h', h);"
BY_HEADERS = {"useHeadersVariable": True, "headersVariable": "h"}


def play(box, cases, moves):
    """Queues a message in each channel, and then changes the token, and the server if it `moves`.

    A case has a step, the token's template and settings. Its second message copies the new token.
    """
    peers = {name: Peer(box, Recorder, reply(503)) for name in cases}
    box.serve()
    box.run("lookup", "create", "sites")

    def configure(token, url_of):
        urls = {name + "Url": url_of(peers[name]) for name in cases if "map" in name}
        box.configure(token=token, **urls)
        for name in filter(lambda each: "table" in each, cases):
            box.run("lookup", "set", "sites", name, url_of(peers[name]))
        for name, peer in peers.items():
            (box.folder / f"{name}.url").write_text(url_of(peer))

    def file(name, peer):
        step, token, settings = cases[name]
        for word, text in {
            "URL": f"'{peer.url}'",
            "OTHER": f"'{box.new.url}'",
            "FILE": f"String(FileUtil.read('{box.folder / name}.url'))",
        }.items():
            step = step.replace(word, text)
        fixed = {"host": peer.url} if "fixed" in name else {}
        return box.version(peer, token, step=step, name=name, **settings | fixed)

    configure("old-token", lambda peer: peer.url)
    box.serve(*(file(name, peer) for name, peer in peers.items()))
    with Session(box.data) as session:
        for name in cases:
            session.send(name, b"first")
    until(lambda: all(peer.received for peer in peers.values()), "the first attempts")

    configure("new-token", lambda peer: box.new.url if moves else peer.url)
    for name in filter(lambda each: moves and "deployed" in each, cases):
        box.run("import", "--replace", file(name, box.new))
        box.run("deploy", "--channel", name)
    with Session(box.data) as session:
        for name in cases:
            session.send(name, b"second")

    def has_new_token(name):
        return any("new-token" in each for each in peers[name].received)

    def is_decided(name):
        return has_new_token(name) or "another server" in str(box.engine.messages(name))

    for name in cases:
        box.run("retry", "--channel", name, "--destination", 1)
        until(lambda: is_decided(name), f"the attempt of {name}")
    return list(filter(has_new_token, cases))


ORIGINS = {
    "map": ("$c('url', $cfg('mapUrl'));" + COPY, "${copy}", {}),
    "mapheaders": ("$c('url', $cfg('mapheadersUrl'));" + IN_HEADERS, "none", BY_HEADERS),
    "table": ("$c('url', LookupHelper.get('sites', 'table'));", "${token}", {}),
    "global": ("$gc('url', FILE);" + COPY, "${copy}", {}),
    "deployed": ("$c('url', URL);" + COPY, "${copy}", {}),
    "fixeddeployed": (IN_HEADERS, "none", BY_HEADERS),
}


@check
def a_new_token_stays_away_from_a_server_that_has_been_replaced(box):
    expect(play(box, ORIGINS, moves=True), [])


@check
def a_renewed_token_reaches_a_server_that_is_still_in_use(box):
    cases = ORIGINS | {
        "file": ("$c('url', FILE);" + COPY, "${copy}", {}),
        "cache": (
            "$gc('urls', {lab: msg == 'first' ? FILE : ''}); $c('url', $gc('urls').lab);" + COPY,
            "${copy}",
            {},
        ),
        "twoservers": ("$gc('url', msg == 'first' ? URL : OTHER);" + COPY, "${copy}", {}),
        "twofromfile": ("$c('url', msg == 'first' ? FILE : OTHER);" + COPY, "${copy}", {}),
    }
    expect(play(box, cases, moves=False), list(cases))


@check
def a_message_that_the_queue_transforms_is_guarded_before_its_first_attempt(box):
    box.queue_configured(FROM_MAP, regenerateTemplate=True, includeFilterTransformer=True)
    box.send_all("out", ["second"])
    box.configure(labUrl=box.new.url, token="new-token")
    box.run("take-out", "--channel", "out", "--id", 1, "--destination", 1)
    box.run("retry", "--channel", "out", "--destination", 1)
    until(lambda: "another server" in str(box.engine.messages("out")) or box.old.received[1:], "it")
    expect(len(box.old.received), 1)


if __name__ == "__main__":
    sys.exit(main(__doc__, Site))
