#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
# python: aiosmtpd
"""Tests the SMTP Sender, alerts by email and mail from scripts against aiosmtpd."""

import asyncio
import base64
import email
import email.policy
import http.server
import ipaddress
import json
import logging
import pathlib
import socket
import sys
import threading
import types
import urllib.parse
import warnings
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from driver import reserve_port
from harness import QUEUED, check, expect, main, plugins, until

PASSWORD = "marked-s3cret"
SECRET = "marked-a+b&c= ü"
LOGIN = {"authentication": True, "username": "ann", "password": PASSWORD}


class Server:
    """Collects logins and mails. It never confirms a mail with the subject "stall"."""

    def __init__(self, box, port=None, **options):
        self.port, self.mails, self.logins, self.stalls = (
            port or reserve_port(),
            [],
            [],
            threading.Event(),
        )
        controller = Controller(
            self,
            hostname="127.0.0.1",
            port=self.port,
            server_hostname="peer",
            ready_timeout=60,
            authenticator=self.login,
            **{"auth_require_tls": False} | options,
        )
        controller.start()
        box.callback(controller.stop)

    def login(self, server, session, envelope, mechanism, data):
        self.logins.append(data.password.decode())
        return AuthResult(success=self.logins[-1] == PASSWORD, handled=False)

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        if mail["subject"] == "stall":
            self.stalls.set()
            await asyncio.Event().wait()
        mail.recipients, mail.peer = envelope.rcpt_tos, session.peer[0]
        mail.greeting = session.host_name
        self.mails.append(mail)
        return "250 OK"


class TokenEndpoint(http.server.BaseHTTPRequestHandler):
    """Issues marked-token-1, marked-token-2 and so on to the client "app"."""

    def do_POST(self):
        form = urllib.parse.parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        wanted = {"grant_type": "client_credentials", "client_id": "app", "client_secret": SECRET}
        is_known = form == {key: [value] for key, value in (wanted | {"scope": "a b"}).items()}
        self.server.issued += is_known
        token = {"access_token": f"marked-token-{self.server.issued}"} | self.server.extra
        refusal = {"error": "invalid_client", "error_description": form["client_secret"][0]}
        self.send_response(200 if is_known else 401)
        self.end_headers()
        self.wfile.write(json.dumps(token if is_known else refusal).encode())

    def log_message(self, *arguments):
        pass


class OAuthServer(Server):
    """Also offers XOAUTH2, for all tokens from number `oldest` on, and runs a token endpoint."""

    oldest = 1
    explanation = None  # Sent as a challenge before a refusal, as Gmail does.

    def __init__(self, box, port=None, https=None):
        super().__init__(box, port)
        self.endpoint = http.server.HTTPServer(("127.0.0.1", 0), TokenEndpoint)
        self.endpoint.issued, self.endpoint.extra = 0, {"expires_in": "3600"}
        if https:
            self.endpoint.socket = https.wrap_socket(self.endpoint.socket, server_side=True)
        threading.Thread(target=self.endpoint.serve_forever, args=[0.01], daemon=True).start()
        box.callback(self.endpoint.shutdown)
        scheme = "https" if https else "http"
        self.oauth = {
            "oAuthTokenEndpointUrl": f"{scheme}://127.0.0.1:{self.endpoint.server_port}/token",
            "oAuthClientId": "app",
            "oAuthClientSecret": SECRET,
            "oAuthScope": "a b",
        }

    async def auth_XOAUTH2(self, server, arguments):
        answer = (
            base64.b64decode(arguments[1]) if arguments[1:] else await server.challenge_auth("")
        )
        prefix, number = answer.decode().rstrip("\1").rsplit("-", 1)
        expect(prefix, "user=ann\1auth=Bearer marked-token")
        self.logins.append(int(number))
        if self.explanation:
            await server.challenge_auth(self.explanation)
        return AuthResult(success=int(number) >= self.oldest, handled=False)

    def settings(self, **changes):
        return {"username": "ann"} | elements({"authType": "OAUTH"} | self.oauth | changes)


def elements(texts):
    """Returns settings that are added to the defaults of OIE."""
    return {key: ET.fromstring(f"<{key}>{escape(text)}</{key}>") for key, text in texts.items()}


def sender(box, name, server, step="1;", **settings):
    defaults = {
        "smtpHost": "127.0.0.1",
        "smtpPort": server.port,
        "timeout": 60000,
        "from": "engine@a.test",
        "to": "ward@a.test",
        "body": "${message.rawData}",
    }
    return box.channel(
        name,
        destination=("SMTP Sender", "SmtpDispatcher", defaults | settings),
        step=step,
        settings={"storeAttachments": True},
    )


def trusting(local=""):
    return ET.fromstring(f"<pluginProperties>{tls_plugin(local, ['ca'])}</pluginProperties>")


@check
def queued_attachments_and_headers(box):
    server, subject = Server(box), "Größe 😀 =?x?= " * 80 + "end"
    step = """var token = addAttachment('AP8=', 'application/pdf').getAttachmentId();
        channelMap.put('files', [new AttachmentEntry('Zoë "1".pdf', token, 'application/pdf')]);
        channelMap.put('more', Maps.map('BCC', 'hidden@a.test'));"""
    settings = {
        "to": '"Doe, Zoë" <zoe@a.test>',
        "subject": subject,
        "isUseAttachmentsVariable": True,
        "attachmentsVariable": "files",
        "isUseHeadersVariable": True,
        "headersVariable": "more",
        "overrideLocalBinding": True,
        "localAddress": "127.0.0.2",
    }
    box.serve(sender(box, "out", server, step, **QUEUED, **settings))
    box.output("stop", "--channel", "out", "--destination", "1")
    box.send("out", b"MSH|1\r.\rPID|2")
    box.serve()  # The maps now come from the database.
    box.output("start", "--channel", "out", "--destination", "1")
    mail = until(lambda: server.mails, "the mail")[0]
    expect(
        (mail.recipients, mail["bcc"], mail.peer),
        (["zoe@a.test", "hidden@a.test"], None, "127.0.0.2"),
    )
    expect((mail["subject"], mail["to"].addresses[0].display_name), (subject, "Doe, Zoë"))
    expect(
        [(part.get_filename(), part.get_content()) for part in mail.iter_parts()],
        [(None, "MSH|1\r\n.\r\nPID|2"), ('Zoë "1".pdf', b"\0\xff")],
    )


@check
def encryption_and_actions(box):
    ca = Authority(box.folder)
    good = ca.issue("good")
    for certificate in ca, good:
        certificate.install(box.options.millrace, box.data)
    servers = {
        "TLS": Server(box, tls_context=good.server_context(ca), require_starttls=True),
        "SSL": Server(box, ssl_context=good.server_context()),
    }
    box.serve(
        *(
            sender(box, mode, server, encryption=mode, pluginProperties=trusting("good"), **LOGIN)
            for mode, server in servers.items()
        )
    )
    for mode, server in servers.items():
        for action in "test-connection", "send-test-email":
            box.output("connector-action", "--channel", mode, "--connector", "1", action)
        box.send(mode, b"text")
        expect([mail["subject"] for mail in server.mails], ["Millrace Test Email", ""])
        expect(server.logins, [PASSWORD] * 3)
        assert PASSWORD not in json.dumps(box.engine.messages(mode))


@check
def unsafe_servers_get_nothing(box):
    ca = Authority(box.folder)
    ca.install(box.options.millrace, box.data)
    cases = [
        ("STARTTLS", None),
        ("expired", ca.issue("old", days=-1).server_context()),
        ("subject name", ca.issue("elsewhere", hosts=["b.test"]).server_context()),
        ("issuer", Authority(box.folder, "other").issue("stranger").server_context()),
    ]
    servers = [Server(box, tls_context=context) for _, context in cases]
    box.serve(
        *(
            sender(
                box,
                f"c{n}",
                server,
                encryption="TLS",
                pluginProperties=trusting(),
                queueEnabled=True,
                sendFirst=True,
                **LOGIN,
            )
            for n, server in enumerate(servers)
        )
    )
    for n, ((reason, _), server) in enumerate(zip(cases, servers)):
        box.send(f"c{n}", b"text")
        result = box.engine.messages(f"c{n}")[0]["connectorMessages"][1]
        expect((result["status"], server.logins, server.mails), ("QUEUED", [], []))
        assert reason in result["content"]["response"]["statusMessage"], result


@check
def data_adds_no_recipient_through_a_header(box):
    server = Server(box)
    headers = ET.fromstring(
        "<headers><entry><string>BCC</string><string>${message.rawData}@a.test</string></entry></headers>"
    )
    box.serve(sender(box, "out", server, headers=headers))
    box.send("out", b"eve@b.test,lab")
    box.send("out", b"lab")
    expect([mail.recipients for mail in server.mails], [["ward@a.test", "lab@a.test"]])


@check
def the_greeting_has_a_domain_or_an_address(box):
    server = Server(box)
    box.serve(sender(box, "out", server))
    box.send("out", b"x")
    [mail] = server.mails
    if mail.greeting.startswith("["):
        ipaddress.IPv4Address(mail.greeting[1:-1])
    else:
        assert "." in mail.greeting and mail.greeting == socket.gethostname(), mail.greeting


@check
def ordinary_irregularities_are_sent(box):
    server = Server(box)
    attachments = ET.fromstring(
        "<attachments><com.mirth.connect.connectors.smtp.Attachment><name>a.pdf</name>"
        "<content>-_8</content><mimeType>application/pdf</mimeType>"
        "</com.mirth.connect.connectors.smtp.Attachment></attachments>"
    )
    settings = {"to": "a@a.test (Ann)", "subject": "${message.rawData}", "attachments": attachments}
    box.serve(sender(box, "out", server, **settings))
    box.send("out", b"Error\nat line 1")
    [mail] = server.mails
    expect((mail.recipients, mail["subject"]), (["a@a.test"], "Error at line 1"))
    expect([part.get_content() for part in mail.iter_attachments()], [b"\xfb\xff"])


@check
def a_server_without_login_gets_nothing(box):
    server = Server(box, auth_require_tls=True)
    box.serve(sender(box, "out", server, queueEnabled=True, sendFirst=True, **LOGIN))
    box.send("out", b"text")
    result = box.engine.messages("out")[0]["connectorMessages"][1]
    expect((result["status"], server.mails), ("QUEUED", []))
    assert "offers no login" in result["content"]["response"]["statusMessage"], result


@check
def queued_mail_uses_a_login_that_was_added_later(box):
    port = reserve_port()
    box.serve(sender(box, "out", types.SimpleNamespace(port=port), **QUEUED))
    box.send("out", b"text")
    box.serve(sender(box, "out", types.SimpleNamespace(port=port), **QUEUED, **LOGIN))
    server = Server(box, port)
    box.wait_for("out", sent=1)
    expect(server.logins, [PASSWORD])


@check
def connection_test_requires_the_login(box):
    box.serve(
        sender(box, "none", Server(box, auth_require_tls=True), **LOGIN),
        sender(box, "wrong", Server(box), **LOGIN | {"password": "wrong"}),
    )
    for channel, reason in ("none", "offers no login"), ("wrong", "replied: 535"):
        try:
            outcome = box.output(
                "connector-action", "--channel", channel, "--connector", "1", "test-connection"
            )
        except RuntimeError as error:
            outcome = str(error)
        assert reason in outcome, outcome


@check
def a_refused_mechanism_is_followed_by_the_next(box):
    class Picky(Server):
        works = "LOGIN"

        def login(self, server, session, envelope, mechanism, data):
            self.logins.append(mechanism)
            return AuthResult(success=mechanism == self.works, handled=False)

        async def auth_NTLM(self, server, arguments):
            return self.login(server, None, None, "NTLM", None)

        async def auth_GSSAPI(self, server, arguments):
            return self.login(server, None, None, "GSSAPI", None)

    server = Picky(box)
    box.serve(sender(box, "out", server, **LOGIN))
    for server.works, tried in [
        ("PLAIN", ["PLAIN"]),
        ("LOGIN", ["PLAIN", "LOGIN"]),
        ("none", ["PLAIN", "LOGIN", "NTLM"]),
    ]:
        server.logins.clear()
        box.send("out", b"text")
        expect(server.logins, tried)
    box.wait_for("out", sent=2, error=1)
    expect(len(server.mails), 2)


@check
def tokens_are_kept_and_renewed(box):
    server = OAuthServer(box)
    box.serve(sender(box, "out", server, **server.settings()))
    box.send_all("out", ["a", "b"])
    expect(server.logins, [1, 1])
    server.oldest, server.endpoint.extra = 2, {"expires_in": 0}
    box.send_all("out", ["revoked", "expired"])
    expect(server.logins[2:], [1, 2, 3])
    server.oldest = 100
    box.send("out", b"refused")
    expect(server.logins[5:], [4, 5])
    box.wait_for("out", sent=4, error=1)
    shown = json.dumps(box.engine.messages("out")) + box.output("events")
    assert "535" in shown and "marked" not in shown + (box.data / "serve.log").read_text(), shown
    assert "OAuth" in box.run("export", "--channel", "out", text=True).stderr
    server.explanation = "wrong scope"
    box.send("out", b"explained")
    assert "refused the login: 334 wrong scope" in json.dumps(box.engine.messages("out"))


@check
def token_endpoints_are_verified_and_their_refusals_queued(box):
    ca = Authority(box.folder)
    ca.install(box.options.millrace, box.data)
    server = OAuthServer(box, https=ca.issue("good").server_context())
    trusted = {"pluginProperties": trusting(), "queueEnabled": True, "sendFirst": True}
    cases = {
        "invalid_client": server.settings(oAuthClientSecret="marked-wrong") | trusted,
        "certificate": server.settings() | {"queueEnabled": True, "sendFirst": True},
    }
    box.serve(*(sender(box, reason, server, **settings) for reason, settings in cases.items()))
    for reason in cases:
        box.send(reason, b"text")
        result = box.engine.messages(reason)[0]["connectorMessages"][1]
        expect(result["status"], "QUEUED")
        assert reason in result["content"]["response"]["statusMessage"], result
        assert "marked" not in json.dumps(result), result
    expect((server.endpoint.issued, server.logins), (0, []))


@check
def bridgelink_settings_without_oauth(box):
    server = OAuthServer(box)
    unused = {"oAuthScope": "https://mail.example.test/.default", "oAuthClientId": ""}
    basic = LOGIN | {"authentication": False} | elements(unused | {"authType": "BASIC"})
    box.serve(
        sender(box, "none", server, **elements(unused | {"authType": "NONE"})),
        sender(box, "basic", server, **basic),
    )
    for channel in "none", "basic":
        box.send(channel, b"text")
    expect((len(server.mails), server.logins), (2, [PASSWORD]))


@check
def queued_mail_uses_oauth_that_was_added_later(box):
    server = OAuthServer(box)
    box.serve(sender(box, "out", server, **QUEUED, **LOGIN | {"password": "disabled"}))
    box.send("out", b"text")
    box.serve(sender(box, "out", server, **QUEUED, **server.settings()))
    box.wait_for("out", sent=1)
    expect(server.logins[-1], 1)


@check
def the_workspace_server_uses_oauth(box):
    server, backup = OAuthServer(box), box.folder / "backup.xml"
    settings = {"Host": "127.0.0.1", "Port": str(server.port), "From": "engine@a.test"}
    settings |= {"Timeout": "60000", "Username": "ann", "AuthType": "OAUTH"}
    settings |= {"O" + key[1:]: value for key, value in server.oauth.items()}
    texts = "".join(f"<smtp{key}>{escape(text)}</smtp{key}>" for key, text in settings.items())
    backup.write_text(
        f'<serverConfiguration version="4.5.2"><channels>{box.channel("other").read_text()}'
        f"</channels><serverSettings>{texts}</serverSettings></serverConfiguration>"
    )
    step = "SMTPConnectionFactory.createSMTPConnection().send('b@a.test', '', 'Script', 'x');"
    box.serve(box.channel("lab", step=step))
    box.output("import", str(backup), "--replace", "--accept", "all")
    box.output("settings", "--send-test-email")
    box.send_all("lab", ["a", "b"])
    expect((len(server.mails), server.logins[1]), (3, server.logins[2]))
    box.output("settings", "--set", "smtpOAuthClientSecret=marked-new")
    until(lambda: "smtpOAuthClientSecret" in box.output("events"), "the event")
    assert "marked" not in box.output("settings") + box.output("events")


@check
def halt_while_waiting_for_the_confirmation(box):
    server = Server(box)
    box.serve(sender(box, "out", server, subject="stall", timeout=0, **QUEUED))
    box.send("out", b"text")
    until(server.stalls.is_set, "the mail")
    box.output("halt", "--channel", "out")
    expect(box.engine.messages("out")[0]["connectorMessages"][1]["status"], "QUEUED")


@check
def alerts_and_scripts_use_the_server_of_a_backup(box):
    server, backup = Server(box), box.folder / "backup.xml"
    backup.write_text(
        f"""<serverConfiguration version="4.5.2"><channels/><alerts><alertModel version="4.5.2">
        <id>a</id><name>a</name><enabled>true</enabled><trigger class="defaultTrigger"><alertChannels>
        <newChannelSource>true</newChannelSource></alertChannels><errorEventTypes><errorEventType>ANY</errorEventType>
        </errorEventTypes></trigger><actionGroups><alertActionGroup><actions><alertAction><protocol>Email</protocol>
        <recipient>admin@a.test</recipient></alertAction></actions><subject>In\n$channelName</subject>
        <template>$error</template></alertActionGroup></actionGroups></alertModel></alerts>
        <serverSettings><smtpHost>127.0.0.1</smtpHost><smtpPort>{server.port}</smtpPort><smtpSecure>0</smtpSecure>
        <smtpTimeout>60000</smtpTimeout><smtpFrom>engine@a.test</smtpFrom><smtpAuth>true</smtpAuth>
        <smtpUsername>ann</smtpUsername><smtpPassword>{PASSWORD}</smtpPassword></serverSettings></serverConfiguration>"""
    )
    box.serve(
        box.channel(
            "lab",
            step="SMTPConnectionFactory.createSMTPConnection().send('b@a.test', '', 'Script', 'x');"
            "alerts.sendAlert('look');",
        )
    )
    box.output("import", str(backup))
    expect(json.loads(box.output("settings"))["smtpHost"], "")
    box.output("import", str(backup), "--replace", "--accept", "all")
    box.output("settings", "--send-test-email")
    box.send("lab", b"text")
    until(lambda: len(server.mails) == 3, "the alert")
    expect(
        [(mail["to"], mail["subject"]) for mail in server.mails],
        [
            ("engine@a.test", "Millrace Test Email"),
            ("b@a.test", "Script"),
            ("admin@a.test", "In lab"),
        ],
    )
    assert "look" in server.mails[2].get_content()
    expect(server.logins, [PASSWORD] * 3)
    box.output("settings", "--set", f"smtpPassword={PASSWORD}2")
    until(lambda: "smtpPassword" in box.output("events"), "the event")
    assert PASSWORD not in box.output("settings") + box.output("events")


class RefusingServer(Server):
    """Answers the command `stage` with `reply`, and counts that."""

    stage, reply, refusals = None, None, 0

    def answer(self, stage):
        self.refusals += stage == self.stage
        return self.reply if stage == self.stage else "250-Fine\r\n250 OK"

    async def handle_MAIL(self, server, session, envelope, address, options):
        envelope.mail_from = address
        return self.answer("MAIL")

    async def handle_RCPT(self, server, session, envelope, address, options):
        envelope.rcpt_tos.append(address)
        return self.answer(address)

    async def handle_DATA(self, server, session, envelope):
        return self.answer("DATA")


@check
def only_permanent_refusals_of_the_mail_are_given_up(box):
    server = RefusingServer(box)
    settings = QUEUED | {"retryIntervalMillis": 5} | plugins(GiveUp={"refusals": 2})
    box.serve(sender(box, "out", server, to="a@a.test, b@a.test", **settings, **LOGIN))
    faults = (
        ("MAIL", "550 No"),
        ("a@a.test", "450 Later"),
        ("a@a.test", "530 Log in"),
        ("a@a.test", "554 5.7.1 Relay access denied"),
        ("DATA", "550 5.7.60 Not as this sender"),
        ("b@a.test", "550 #5.7.1 No relay"),
        ("DATA", "554 4.3.0 Later"),
        ("DATA", "451 Later"),
    )
    for count, (server.stage, server.reply) in enumerate(faults, 1):
        server.refusals = 0
        box.send("out", b"text")
        until(lambda: server.refusals > 3, server.reply)
        server.stage = None
        box.wait_for("out", sent=count, error=0)

    refusals = (
        ("a@a.test", "550 Unknown"),
        ("b@a.test", "550-Who\r\n550 is that"),
        ("DATA", "552 Too large"),
    )
    for count, (server.stage, server.reply) in enumerate(refusals, 1):
        server.refusals = 0
        box.send("out", b"text")
        box.wait_for("out", error=count)
        expect(server.refusals, 2)


if __name__ == "__main__":
    logging.disable()  # aiosmtpd logs each refused handshake with a traceback.
    warnings.simplefilter("ignore")
    sys.exit(main(__doc__))
