#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: curl openssl
"""Tests the HTTP Listener with curl, and with requests that no real client would send."""

import gzip
import hashlib
import http.server
import json
import pathlib
import re
import socket
import subprocess
import sys
import threading
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from certificates import Authority, tls_plugin
from driver import reserve_port
from harness import TESTS, check, expect, main, program

ECHO = "responseMap.put('answer', String(connectorMessage.getRawData()));"
TEXT = ("-H", "Content-Type: text/plain; charset=UTF-8", "--data-binary")
PLUGINS = "com.mirth.connect.plugins.httpauth."


class Listener:
    """A channel file with an HTTP Listener that responds with the response map's `answer`."""

    def __init__(self, box, name="in", step=ECHO, xml="", channel=None, **settings):
        self.box, self.name, self.port = box, name, reserve_port()
        settings |= {element.tag: element for element in ET.fromstring(f"<all>{xml}</all>")}
        settings = {"host": "127.0.0.1", "port": self.port, "responseVariable": "answer"} | settings
        self.file = box.channel(
            name, ("HTTP Listener", "HttpReceiver", settings), step=step, settings=channel
        )

    def start(self):
        self.box.serve(self.file)
        return self

    def curl(self, *arguments, path="/", scheme="http"):
        return curl(f"{scheme}://127.0.0.1:{self.port}{path}", *arguments)

    def raw(self, request):
        """Sends bytes, closes its side and returns all that comes back."""
        with socket.create_connection(("127.0.0.1", self.port), 60) as connection:
            connection.sendall(request)
            connection.shutdown(socket.SHUT_WR)
            return connection.makefile("rb").read()

    def status(self, request):
        return int(self.raw(request)[9:12])

    def received(self):
        return self.box.engine.statistics(self.name)["received"]


def curl(url, *arguments):
    """Returns the status, which is 0 without a response, and the body."""
    command = [
        program("curl"),
        "-qs",
        "--noproxy",
        "*",
        "--path-as-is",
        "-w",
        "%{http_code}",
        *arguments,
        url,
    ]
    output = subprocess.run(command, capture_output=True, timeout=120).stdout
    return int(output[-3:]), output[:-3].decode()


def post(body, *headers, target="/"):
    lines = [f"POST {target} HTTP/1.1", "Host: a", f"Content-Length: {len(body)}", *headers]
    return "\r\n".join(lines).encode() + b"\r\n\r\n" + body


def plugin(name, content):
    tag = f"{PLUGINS}{name.lower()}.{name}HttpAuthProperties"
    return f"<pluginProperties><{tag}>{content}</{tag}></pluginProperties>"


def users(**passwords):
    entries = (
        f"<entry><string>{name}</string><string>{word}</string></entry>"
        for name, word in passwords.items()
    )
    return f"<realm>Ward</realm><credentials>{''.join(entries)}</credentials>"


@check
def bodies_arrive_unchanged(box):
    listener = Listener(box, contextPath="api").start()
    text = "Zoë 日本\r\n" * 100_000
    (box.folder / "large").write_bytes(text.encode())
    for header in "Expect: 100-continue", "Transfer-Encoding: chunked":
        expect(
            listener.curl(
                "-H",
                header,
                "--expect100-timeout",
                "600",
                "--compressed",
                *TEXT,
                f"@{box.folder}/large",
                path="/api",
            ),
            (200, text),
        )
    latin = '<?xml version="1.0" encoding="ISO-8859-15"?><a>€</a>'
    for body, header, wanted in [
        (gzip.compress(b"one ") + gzip.compress(b"two"), "Content-Encoding: gzip", "one two"),
        ('"Zoë"'.encode(), "Content-Type: application/fhir+json", '"Zoë"'),
        (latin.encode("iso-8859-15"), "Content-Type: application/xml", latin),
    ]:
        expect(
            listener.raw(post(body, header, target="/api/")).split(b"\r\n\r\n")[1].decode(), wanted
        )
    pipelined = listener.raw(b"\r\n".join(post(b"<%d>" % n, target="/api/") for n in range(5)))
    expect(re.findall(rb"<(\d)>", pipelined), [b"0", b"1", b"2", b"3", b"4"])


@check
def form_fields_are_utf8(box):
    listener = Listener(box, xmlBody=True)
    box.serve(listener.file)
    for encoding in ["utf-8", "iso-8859-1"]:
        body = '--B\r\nContent-Disposition: form-data; name="name"\r\n\r\nZoë\r\n--B--\r\n'
        request = post(body.encode(encoding), "Content-Type: multipart/form-data; boundary=B")
        expect(">Zoë</Content>".encode() in listener.raw(request), encoding == "utf-8")
    expect([each["outcome"] for each in box.engine.messages("in")][1], "failed")
    upload = body.replace('name="name"', 'name="name"; filename="a.txt"')
    request = post(upload.encode(), "Content-Type: multipart/form-data; boundary=B")
    assert ">ZoÃ«</Content>".encode() not in listener.raw(request)  # A file is read as ISO-8859-1.
    expect([each["outcome"] for each in box.engine.messages("in")][2], "failed")


@check
def malformed_requests_get_an_error(box):
    wrapped, batch = Listener(box, xmlBody=True, includeMetadata=True), Listener(
        box, "batch", processBatch=True, channel={"batchScript": "reader.readLine(); return null;"}
    )
    box.serve(wrapped.file, batch.file)
    head = b"POST / HTTP/1.1\r\nHost: a\r\n"
    chunked = head + b"Transfer-Encoding: chunked\r\n\r\n"
    for request, status in [
        (b"\x0bMSH|^~\\&|\x1c\r", 400),
        (b"GET / HTTP/1.1\r\n\r\n", 400),
        (head, 400),
        (post(b"abc")[:-1], 400),
        (post(b"a", "Content-Length: 2"), 400),
        (post(b"0\r\n\r\n", "Transfer-Encoding: chunked"), 400),
        (head + b"Transfer-Encoding: gzip\r\n\r\nabc", 501),
        (head + b"\r\nMSH|", 411),
        (head + b"Content-Type: text/plain\r\n\r\nMSH|", 411),
        (b"POST / HTTP/1.0\r\n\r\nMSH|", 411),
        (head + b"Expect: 100-continue\r\n\r\n", 411),
        (chunked + b"1\r\na\r\n", 400),
        (chunked + b"z\r\n", 400),
        (chunked + b"1" + b"0" * 16 + b"\r\n\r\n", 400),
        (chunked + b"0\r\nA: " + b"a" * 70_000 + b"\r\n\r\n", 400),
        (head + b"Content-Length: 99999999999\r\n\r\n" + b"a" * 3_000_000, 413),
        (post(b"a", *["A: b"] * 2000), 431),
        (post(b"a", target="/?a=%zz"), 400),
        (post(b"a", target="/a/%2e%2e/b"), 400),
        (post(b"a", "Content-Type: text/plain; charset=none"), 200),  # ASCII fits any.
        (post(b"a", "Content-Encoding: br"), 415),
        (post(gzip.compress(b"a")[:-1], "Content-Encoding: gzip"), 500),
        (post(b"--b\r\n\r\ncut", "Content-Type: multipart/mixed; boundary=b"), 400),
    ]:
        expect((request[:120], wrapped.status(request)), (request[:120], status))
    expect(batch.status(post(b"a", "Content-Type: image/png")), 415)
    expect(batch.status(post(b"a")), 400)
    expect((wrapped.received(), batch.received()), (1, 0))
    document = ET.fromstring(wrapped.curl("-g", "-F", "note=a<b", path="/?a[]=1&2=x")[1])
    expect(
        [
            document.findtext(path)
            for path in ("Parameters/a__", "Parameters/_2", "Content/Part/Content")
        ],
        ["1", "x", "a<b"],
    )


@check
def responses_come_from_maps_safely(box):
    table = Listener(
        box,
        step="channelMap.put('v', String(msg));",
        responseContentType="text/${v}",
        responseStatusCode="${v}",
        xml="<responseHeaders><entry><string>X-V</string>"
        "<list><string>${v}</string></list></entry></responseHeaders>",
    )
    variable = Listener(
        box,
        "variable",
        responseStatusCode="${code}",
        useResponseHeadersVariable=True,
        responseHeadersVariable="extra",
        channel={"postprocessingScript": "responseMap.put('code', 202);"},
        step="responseMap.put('code', 400); channelMap.put('extra', JSON.parse(msg));",
    )
    box.serve(table.file, variable.file)
    reply = table.raw(post(b"201\r\nInjected: 1"))
    assert (
        reply.startswith(b"HTTP/1.1 200")
        and b"\nInjected" not in reply
        and b"X-V: 201  Injected" in reply
    ), reply
    expect(table.status(post(b"100")), 500)
    reply = variable.raw(post(b'{"X-A": ["1", "2"], "Content-Length": "77777"}'))
    assert (
        reply.startswith(b"HTTP/1.1 202") and b"X-A: 1\r\nX-A: 2" in reply and b"77777" not in reply
    ), reply
    expect(variable.status(post(b'{"a\\r\\nb": "1"}')), 500)


@check
def static_resources_stay_confined(box):
    public = box.folder / "public"
    public.mkdir()
    (public / "large").write_text("abc" * 1_000_000)
    (box.folder / "private").write_text("private")
    tag = "com.mirth.connect.connectors.http.HttpStaticResource"
    rows = [
        ("docs", "DIRECTORY", public),
        ("data", "DIRECTORY", box.data),
        ("named", "FILE", f"{public}/${{headers.getHeader('Name')}}"),
    ]
    listener = Listener(
        box,
        xml="<staticResources>"
        + "".join(
            f"<{tag}><contextPath>{path}</contextPath><resourceType>{kind}</resourceType><value>{value}</value></{tag}>"
            for path, kind, value in rows
        )
        + "</staticResources>",
    ).start()
    expect(listener.curl(path="/docs/large"), (200, "abc" * 1_000_000))
    expect(listener.curl(path="/docs/..%2fprivate")[0], 400)
    expect(listener.curl("-o", "/dev/null", path="/data/millrace.db")[0], 500)
    expect(
        [
            listener.curl("-H", "Name: " + name, path="/named")[0]
            for name in ("large", "../private")
        ],
        [200, 500],
    )
    expect(listener.received(), 0)


@check
def basic_authentication(box):
    table = Listener(
        box,
        xml=plugin("Basic", users(ann="${word}", bob="${unset}", eve="$!{unset}")),
        channel={"deployScript": "$g('word', 'pä:ss'); $g('users', {joe: 'pw', off: null});"},
    )
    variable = Listener(
        box,
        "variable",
        xml=plugin(
            "Basic",
            users(ann="pw") + "<isUseCredentialsVariable>true"
            "</isUseCredentialsVariable><credentialsVariable>users</credentialsVariable>",
        ),
    )
    box.serve(table.file, variable.file)
    expect(
        [table.curl("-u", user)[0] for user in ("ann:pä:ss", "ann:", "bob:${unset}", "eve:")],
        [200, 401, 401, 401],
    )
    expect(
        [variable.curl("-u", user)[0] for user in ("joe:pw", "ann:pw", "off:null")], [200, 401, 401]
    )


@check
def digest_authentication(box):
    listener = Listener(box, xml=plugin("Digest", users(ann="pw") + "<opaque>o</opaque>"))
    sender = box.channel(
        "out",
        destination=(
            "HTTP Sender",
            "HttpDispatcher",
            {
                "host": f"http://127.0.0.1:{listener.port}/",
                "content": "a",
                "useAuthentication": True,
                "authenticationType": "Digest",
                "username": "ann",
                "password": "pw",
            },
        ),
    )
    box.serve(listener.file, sender)
    expect(listener.curl("--digest", "-u", "ann:pw", *TEXT, "hello", path="/a?b=c"), (200, "hello"))
    expect(
        [listener.curl("--digest", "-u", "ann:no")[0], listener.curl("-u", "ann:pw")[0]], [401, 401]
    )

    def md5(*parts):
        return hashlib.md5(":".join(parts).encode()).hexdigest()

    nonce = re.search(r'nonce="(\w+)"', listener.raw(post(b"")).decode())[1]
    response = md5(
        md5(md5("ann:Ward:pw"), nonce, "c"),
        nonce,
        "00000001:c:auth-int",
        md5("POST:/", md5("signed")),
    )
    header = (
        f'Authorization: Digest username="ann", realm="Ward", nonce="{nonce}", uri="/", opaque="o", '
        f'algorithm=MD5-sess, qop=auth-int, nc=00000001, cnonce="c", response="{response}"'
    )
    expect(
        [
            listener.status(post(b"forged", header)),
            listener.status(post(b"signed", header, target="/b")),
        ],
        [401, 401],
    )
    assert listener.raw(post(b"signed", header)).endswith(b"signed")
    assert b"stale=true" in listener.raw(post(b"signed", header)), "a replay was accepted"
    box.send("out", b"a")
    box.wait_for("in", received=3)


@check
def script_authentication(box):
    script = """
        var ok = new AuthenticationResult(SUCCESS);
        ok.addResponseHeader('X-User', $('parameters').getParameter('user'));
        var key = sourceMap.get('headers').getHeader('X-Key');
        if (key == 'throw') throw 'marked-secret';
        return {ok: ok, yes: true, ask: AuthenticationResult.Challenged('Key realm=a'), text: 'true',
                no: AuthenticationResult.Failure(), fake: {status: 'SUCCESS'}}[key];"""
    listener = Listener(box, xml=plugin("JavaScript", f"<script>{escape(script)}</script>")).start()
    statuses = {
        "ok": 200,
        "yes": 200,
        "ask": 401,
        "no": 401,
        "text": 401,
        "fake": 401,
        "other": 401,
        "throw": 500,
    }
    replies = {
        key: listener.curl("-i", "-H", "x-key: " + key, "-d", "user=ann") for key in statuses
    }
    expect({key: reply[0] for key, reply in replies.items()}, statuses)
    assert (
        "X-User: ann" in replies["ok"][1] and "WWW-Authenticate: Key realm=a" in replies["ask"][1]
    ), replies
    assert "marked-secret" not in replies["throw"][1] + (box.data / "serve.log").read_text()
    box.wait_for("in", received=2)


@check
def token_authentication(box):
    class Verifier(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            """The token ends with the status that it gets."""
            self.send_response_only(
                200
                if self.path == "/login"
                else int(self.headers.get("Authorization", self.path)[-3:])
            )
            self.send_header("Location", "/login")
            self.end_headers()

    server = http.server.HTTPServer(("127.0.0.1", 0), Verifier)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    url = f"<verificationURL>http://127.0.0.1:{server.server_port}/</verificationURL>"
    header = Listener(box, xml=plugin("OAuth2", url.replace("/<", "/$!{path}<")))
    query = Listener(
        box,
        "query",
        xml=plugin(
            "OAuth2", url + "<tokenLocation>QUERY</tokenLocation><locationKey>t</locationKey>"
        ),
    )
    box.serve(header.file, query.file)
    for token, status in ("204", 200), ("403", 401), ("302", 401), ("500", 503):
        expect(
            [header.curl("--oauth2-bearer", token)[0], query.curl(path="/?t=" + token)[0]],
            [status, status],
        )
    expect(header.curl()[0], 401)


@check
def unsupported_authentication_is_refused(box):
    tag = PLUGINS + "NoneHttpAuthProperties"
    for xml, word in [
        (plugin("Custom", "<authType>CUSTOM</authType>"), "not supported"),
        (f"<pluginProperties><{tag}><authType>BASIC</authType></{tag}></pluginProperties>", "NONE"),
    ]:
        result = subprocess.run(
            [
                box.options.millrace,
                "serve",
                "--data-dir",
                box.data,
                "--deploy",
                Listener(box, xml=xml).file,
            ],
            capture_output=True,
            text=True,
            timeout=60,
        )
        assert result.returncode and word in result.stderr, result


@check
def mutual_tls(box):
    authority = Authority(box.folder)
    client = authority.issue("client")
    for certificate in authority, authority.issue("server"):
        certificate.install(box.options.millrace, box.data)
    listener = Listener(
        box,
        step="responseMap.put('answer', $('url'));",
        xml=f"<pluginProperties>{tls_plugin('server', ['ca'], 'REQUIRED')}</pluginProperties>",
    ).start()
    trust = "--cacert", authority.cert
    expect([listener.curl()[0], listener.curl(*trust, scheme="https")[0]], [0, 0])
    expect(
        listener.curl(*trust, "--cert", client.cert, "--key", client.key, scheme="https"),
        (200, f"https://127.0.0.1:{listener.port}/"),
    )


@check
def example_returns_a_patient(box):
    examples, port, file = (
        TESTS.parent / "resources/examples",
        reserve_port(),
        box.folder / "example.xml",
    )
    file.write_text((examples / "hl7_to_fhir.xml").read_text().replace("8090", str(port)))
    box.serve(file)
    status, body = curl(
        f"http://127.0.0.1:{port}/", *TEXT, f"@{examples}/messages/01-a01-admit.hl7"
    )
    expect(
        (status, json.loads(body)),
        (
            200,
            {
                "resourceType": "Patient",
                "identifier": [{"value": "000123"}],
                "gender": "male",
                "birthDate": "1944-02-11",
                "name": [{"family": "Sampleson", "given": ["Robin", "M"]}],
            },
        ),
    )
    expect(curl(f"http://127.0.0.1:{port}/", *TEXT, "hello")[0], 400)


if __name__ == "__main__":
    sys.exit(main(__doc__))
