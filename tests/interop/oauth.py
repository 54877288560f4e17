#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
# python: authlib flask
"""Tests OAuth in the HTTP Sender against Authlib. tests/e2e/security/privacy.py follows its secrets."""

import base64
import hashlib
import json
import pathlib
import ssl
import sys
import threading
import xml.etree.ElementTree as ET

import flask

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, Certificate, openssl, tls_plugin
from harness import check, expect, main, until
from oauth_server import ASSERTION, OAuthServer

QUEUED = {"queueEnabled": True, "retryIntervalMillis": 20}


def serve(box, sender):
    box.serve(box.channel("out", destination=sender))


def outcome(box, text):
    box.send("out", text.encode())
    row = box.engine.messages("out")[-1]["connectorMessages"][1]
    return row["status"], row.get("sendResult")


def wait_for_reason(box, text):
    until(lambda: text in box.output("queues"), f"the reason {text}")


@check
def expiry_and_revocation(box):
    server = OAuthServer(box)
    server.lifetime = 1
    serve(box, server.sender(**QUEUED))
    box.send("out", b"1")
    box.wait_for("out", sent=1)
    until(lambda: all(each.is_expired() for each in server.tokens.values()), "the expiry")

    server.lifetime, server.requests = 3600, []
    box.send_all("out", "23")
    box.wait_for("out", sent=3)
    expect(server.take_paths(), ["/token", "/in", "/in"])

    server.revoke()
    box.send("out", b"4")
    box.wait_for("out", sent=4)
    expect((server.take_paths(), server.received), (["/in", "/token", "/in"], list("1234")))


@check
def an_outage_holds_the_queue(box):
    server = OAuthServer(box)
    server.overrides["/token"] = lambda: ("", 503)
    serve(box, server.sender(others={"GiveUp": {"refusals": 1}}, **QUEUED))
    box.send_all("out", "123")
    wait_for_reason(box, "No OAuth token: the token endpoint gave no access token: status 503")

    server.overrides["/token"] = lambda: ({"error": "invalid_scope"}, 400)
    box.kill()
    box.serve()
    wait_for_reason(box, "invalid_scope")
    expect(set(server.take_paths()), {"/token"})

    server.overrides.clear()
    box.wait_for("out", sent=3, error=0)
    expect(server.received, list("123"))


@check
def a_repair_gets_a_new_token(box):
    server = OAuthServer(box)
    serve(box, server.sender({"method": "client_secret_post"}))
    expect(outcome(box, "1"), ("ERROR", "not-sent"))

    server.client.method, server.requests = "client_secret_post", []
    server.overrides["/in"] = lambda: ("", 401)
    expect(outcome(box, "2"), ("ERROR", "refused"))
    expect(server.take_paths(), ["/token", "/in"] * 2)

    server.overrides.clear()
    server.revoke()
    box.run("reprocess", "--channel", "out", "--status", "ERROR")
    expect(server.received, ["1", "2"])


@check
def a_secret_may_have_any_characters(box):
    server = OAuthServer(box)
    server.client.secret = "a+b&c: %41="
    for server.client.method in "client_secret_basic", "client_secret_post":
        serve(box, server.sender({"method": server.client.method}))
        expect(outcome(box, "1")[0], "SENT")


@check
def a_queue_waits_for_its_secret_but_not_for_a_replaced_header(box):
    server = OAuthServer(box)
    headers = ET.fromstring(
        "<headers><entry><string>Authorization</string>"
        "<list><string>Bearer ${old}</string></list></entry></headers>"
    )
    sender = server.sender({"clientSecret": "${secret}"}, headers=headers, **QUEUED)
    box.serve(
        box.channel("out", destination=sender), box.channel("login", step="$g('secret', msg);")
    )
    box.send("out", b"1")
    wait_for_reason(box, "A variable in a credential is not set")

    box.send("login", server.client.secret.encode())
    box.wait_for("out", sent=1)
    assert not box.engine.messages("out")[0]["connectorMessages"][1].get("warnings")
    box.run("connector-action", "--channel", "out", "--connector", 1, "test-token")


@check
def threads_share_a_token(box):
    server, all_queued = OAuthServer(box), threading.Event()
    server.overrides["/token"] = lambda: all_queued.wait(60) and None
    serve(box, server.sender(threadCount=8, **QUEUED))
    for count in 1, 2:
        all_queued.clear()
        box.send_all("out", "x" * 16)
        all_queued.set()
        box.wait_for("out", sent=16 * count)
        expect((len(server.tokens), len(server.received)), (count, 16 * count))
        server.revoke()


@check
def signed_assertions_over_tls(box):
    ca = Authority(box.folder)
    ca.install(box.binary, box.data)
    server = OAuthServer(box, tls=ca.issue("server").server_context())
    server.client.method, channels = ASSERTION, []
    thumbprints, assertions = [], []
    server.overrides["/token"] = lambda: assertions.append(flask.request.form["client_assertion"])
    curve = "ec -pkeyopt ec_paramgen_curve:"
    kinds = {"RS384": "rsa:2048", "ES384": curve + "P-384", "ES256": curve + "P-256"}
    for name, kind in kinds.items():
        key = Certificate(box.folder, name.lower())
        pem = openssl(
            "req",
            "-x509",
            "-newkey",
            *kind.split(),
            "-nodes",
            "-days",
            "365",
            "-subj",
            "/CN=a",
            "-keyout",
            "-",
        )
        pathlib.Path(key.pem).write_text(pem)
        key.install(box.binary, box.data)
        digest = hashlib.sha1(ssl.PEM_cert_to_DER_cert(openssl("x509", "-in", key.pem))).digest()
        thumbprints.append(base64.urlsafe_b64encode(digest).decode().rstrip("="))
        server.client.keys["k1", name] = openssl("pkey", "-in", key.pem, "-pubout")

        sender = server.sender(
            {"method": "private_key_jwt", "keyAlias": key.name, "keyId": "k1", "clientSecret": ""}
        )
        sender[2]["pluginProperties"].append(ET.fromstring(tls_plugin(trusted=["ca"])))
        channels.append(box.channel(name, destination=sender))

    box.serve(*channels)
    for name in [*kinds] * 2:
        box.send(name, name.encode())
        server.revoke()
    expect(server.received, [*kinds] * 2)
    headers = [base64.urlsafe_b64decode(each.split(".")[0] + "==") for each in assertions]
    expect([json.loads(each).get("x5t") for each in headers], thumbprints * 2)


@check
def a_key_without_a_certificate_signs_assertions_but_is_not_used_for_tls(box):
    ca = Authority(box.folder)
    ca.install(box.binary, box.data)
    server = OAuthServer(box, tls=ca.issue("server").server_context())
    server.client.method = ASSERTION
    key = box.folder / "bare.pem"
    key.write_text(openssl("genrsa", "2048"))
    box.run("import-certificate", "--alias", "bare", key)
    exported = box.run("export-certificate", "--alias", "bare").stdout.decode()
    expect(exported.strip(), openssl("pkey", "-in", str(key), "-pubout").strip())
    server.client.keys["k1", "RS384"] = exported

    channels = []
    for name, trusted in (("signed", "ca"), ("tls", "bare")):
        sender = server.sender(
            {"method": "private_key_jwt", "keyAlias": "bare", "keyId": "k1", "clientSecret": ""}
        )
        sender[2]["pluginProperties"].append(ET.fromstring(tls_plugin(trusted=[trusted])))
        channels.append(box.channel(name, destination=sender))
    box.serve(channels[0])
    box.send("signed", b"a")
    expect(server.received, ["a"])
    assert b"without a certificate" in box.run("import", channels[1]).stderr


@check
def nothing_follows_a_redirect_to_another_server(box):
    server, other = OAuthServer(box), OAuthServer(box)
    serve(box, server.sender())
    server.overrides = {"/token": lambda: ("", 307, {"Location": other.url + "/token"})}
    expect((outcome(box, "1"), other.requests), (("ERROR", "not-sent"), []))

    # The message may have been taken, so this 401 must not make the sender repeat it.
    server.overrides = {"/in": lambda: ("", 303, {"Location": other.url + "/result"})}
    other.overrides = {"/result": lambda: ("", 401)}
    expect(outcome(box, "2"), ("ERROR", "may-have-arrived"))
    expect(other.requests, [("/result", None)])


@check
def a_queued_message_takes_no_token_to_its_old_server(box):
    old, new = OAuthServer(box), OAuthServer(box)
    serve(box, old.sender(pluginProperties=ET.Element("pluginProperties"), **QUEUED))
    box.send("out", b"1")

    key = Authority(box.folder).issue("key")
    key.install(box.binary, box.data)
    new.client.method = ASSERTION
    new.client.keys["k1", "ES256"] = openssl("pkey", "-in", key.key, "-pubout")
    serve(
        box, new.sender({"method": "private_key_jwt", "keyAlias": "key", "keyId": "k1"}, **QUEUED)
    )
    wait_for_reason(box, "Readdress")

    box.run("readdress", "--channel", "out", "--destination", 1)
    box.wait_for("out", sent=1)
    assert not any(authorization for _, authorization in old.requests)


@check
def problems_are_reported(box):
    others = {"GiveUp": {"refusals": 1}, "Backoff": {"longestIntervalMillis": 5}}
    sender = OAuthServer(box).sender(
        {"method": "private_key_jwt", "keyAlias": "none"}, others, **QUEUED
    )
    box.run("import", box.channel("out", destination=sender))
    said = box.output("validate", code=None)
    expect((said.count("OIE ignores"), said.count("without encryption")), (0, 0))  # On loopback.
    expect(box.run("export", "--channel", "out").stderr.count(b"OIE ignores"), 3)
    assert "signing key cannot be used" in said and "shorter than the retry" in said, said


@check
def a_403_or_a_stop_discards_the_token(box):
    server = OAuthServer(box)
    server.overrides["/in"] = lambda: ("", 403)
    serve(box, server.sender())
    expect(outcome(box, "1")[0], "ERROR")
    server.overrides.clear()
    expect(outcome(box, "2")[0], "SENT")

    box.run("stop", "--channel", "out")
    box.run("start", "--channel", "out")
    expect(outcome(box, "3")[0], "SENT")
    expect(server.take_paths(), ["/token", "/in"] * 3)


@check
def retry_now_discards_the_token(box):
    server = OAuthServer(box)
    server.overrides["/in"] = lambda: ("", 404)
    serve(box, server.sender(queueEnabled=True, retryIntervalMillis=3600000))
    box.send("out", b"1")
    wait_for_reason(box, "404")

    server.overrides.clear()
    box.run("retry", "--channel", "out", "--destination", 1)
    box.wait_for("out", sent=1)
    expect(len(server.tokens), 2)


@check
def a_queue_uses_the_current_token_parameters(box):
    server, forms = OAuthServer(box), []

    def deploy(**values):
        entry = "<entry><string>%s</string><list><string>%s</string></list></entry>"
        entries = "".join(entry % each for each in values.items())
        table = ET.fromstring(f"<parameters>{entries}</parameters>")
        serve(box, server.sender({"parameters": table}, **QUEUED))

    server.overrides["/token"] = lambda: ({"error": "bad " + flask.request.form["password"]}, 400)
    deploy(audience="wrong", password="hidden-value")
    box.send("out", b"1")
    wait_for_reason(box, "bad ********")
    assert "hidden-value" not in str(box.engine.messages("out"))

    box.engine.stop()
    server.overrides["/token"] = lambda: forms.append(flask.request.form.to_dict(flat=False))
    deploy(audience="a+b&amp;${channelName}", scope="system/Patient.write more")
    box.wait_for("out", sent=1)
    expect((forms[0]["audience"], forms[0]["scope"]), (["a+b&out"], ["system/Patient.write more"]))


if __name__ == "__main__":
    sys.exit(main(__doc__))
