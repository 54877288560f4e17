# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssl
# python: zeep
"""Tests the Web Service Listener with zeep, and the Sender with Python's HTTP and MIME modules."""

import base64
import email
import http.server
import os
import pathlib
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import requests
import zeep
from certificates import Authority, tls_plugin
from driver import reserve_port
from harness import QUEUED, check, expect, main, until
from lxml import etree

os.environ["no_proxy"] = "*"
SOAP11, SOAP12 = (
    "http://schemas.xmlsoap.org/soap/envelope/",
    "http://www.w3.org/2003/05/soap-envelope",
)
MIRTH = "http://ws.connectors.connect.mirth.com/"
INCLUDE = '<x:Include xmlns:x="http://www.w3.org/2004/08/xop/include" href="cid:a%40b"/>'
MULTIPART = 'multipart/related; boundary=cut; start="<root>"; type="application/xop+xml"'
BYTES = bytes(range(256))

SCHEMA = """<schema xmlns="http://www.w3.org/2001/XMLSchema" xmlns:t="urn:t" targetNamespace="urn:t" elementFormDefault="qualified">
<element name="token" type="string"/><element name="place" type="t:Order"/>
<complexType name="Base"><sequence><element name="id" type="string" form="unqualified"/></sequence>
  <attribute name="version" use="required" fixed="$2"/><attribute name="hint"/></complexType>
<group name="Notes"><sequence><element ref="t:token" maxOccurs="unbounded"/></sequence></group>
<complexType name="Order"><complexContent><extension base="t:Base"><sequence><group ref="t:Notes"/>
  <element name="parent" type="t:Order" minOccurs="0"/></sequence></extension></complexContent></complexType></schema>"""
WSDL = """<definitions xmlns="http://schemas.xmlsoap.org/wsdl/" xmlns:s="http://schemas.xmlsoap.org/wsdl/soap/"
  xmlns:x="http://www.w3.org/2001/XMLSchema" xmlns:t="urn:t" targetNamespace="urn:t"><import location="wsdl"/>
<types><x:schema><x:import namespace="urn:t" schemaLocation="xsd"/></x:schema></types>
<message name="Place"><part name="h" element="t:token"/><part name="p" element="t:place"/></message>
<message name="Cancel"><part name="number" type="x:int"/></message>
<portType name="T"><operation name="place"><input message="t:Place"/></operation>
  <operation name="cancel"><input message="t:Cancel"/></operation></portType>
<binding name="B" type="t:T"><s:binding style="document"/>
  <operation name="place"><s:operation soapAction="urn:place"/><input><s:body/><s:header message="t:Place" part="h"/></input></operation>
  <operation name="cancel"><s:operation style="rpc"/><input><s:body namespace="urn:rpc"/></input></operation></binding>
<service name="S"><port name="P" binding="t:B"><s:address location="@URL@/soap"/></port></service></definitions>"""


def envelope(body, header="", uri=SOAP11):
    return f'<e:Envelope xmlns:e="{uri}"><e:Header>{header}</e:Header><e:Body>{body}</e:Body></e:Envelope>'


def call(content):
    return f'<m:acceptMessage xmlns:m="{MIRTH}">{content}</m:acceptMessage>'


def mtom(xml):
    return (
        b"--cut\r\nContent-ID: <a@b>\r\n\r\n%b\r\n--cut\r\nContent-ID: <root>\r\n\r\n%b\r\n--cut--\r\n"
        % (BYTES, xml.encode())
    )


def element(name, content):
    return {name: ET.fromstring(f"<{name}>{content}</{name}>")}


def listener(box, name, **settings):
    port = reserve_port()
    settings |= {"host": "127.0.0.1", "port": port, "responseVariable": "echo"}
    file = box.channel(
        name,
        source=("Web Service Listener", "WebServiceReceiver", settings),
        step="responseMap.put('echo', 'got ' + connectorMessage.getRawData());",
    )
    return file, f"http://127.0.0.1:{port}/services/Mirth"


def sender(box, name, url, step="1;", **settings):
    defaults = {
        "wsdlUrl": url,
        "service": "{urn:t}S",
        "port": "{urn:t}P",
        "envelope": envelope("<a>${message.rawData}</a>"),
    }
    return box.channel(
        name,
        destination=("Web Service Sender", "WebServiceDispatcher", defaults | settings),
        step=step,
    )


def last_result(box, name):
    return box.engine.messages(name)[-1]["connectorMessages"][-1]


def action(box, name, *arguments):
    """Runs an action and returns the connector's properties afterward."""
    common = ["--data-dir", str(box.data), "--channel", name]
    box.engine.cli("connector-action", *common, "--connector", "1", *arguments, "--save")
    return ET.fromstring(box.engine.cli("export", "--with-secrets", *common)).find(
        "destinationConnectors/connector/properties"
    )


class Service(http.server.ThreadingHTTPServer):
    """Answers each path with the (status, headers, body) in `routes`, and records the requests."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.server.seen.append(
                (
                    self.path,
                    self.headers,
                    self.rfile.read(int(self.headers.get("Content-Length", 0))),
                )
            )
            status, headers, body = self.server.routes[self.path]
            self.send_response_only(status)
            for header in headers.items():
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(body.encode() if isinstance(body, str) else body)

        do_GET = do_POST

    def __init__(self, box):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.url, self.seen = f"http://127.0.0.1:{self.server_port}", []
        self.routes = {
            "/wsdl": (200, {}, WSDL.replace("@URL@", self.url)),
            "/xsd": (200, {}, SCHEMA),
            "/soap": (200, {}, envelope("")),
        }
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        box.callback(self.shutdown)


@check
def zeep_calls_both_bindings(box):
    listeners = [
        listener(box, binding, soapBinding=binding) for binding in ("DEFAULT", "SOAP12HTTP")
    ]
    box.serve(*[file for file, _ in listeners])
    for _, url in listeners:
        client = zeep.Client(url + "?wsdl")
        text = "MSH|^~\\&|Zoë 😀\rPID|<1>]]>\r\n"
        expect(
            client.bind("DefaultAcceptMessageService", "DefaultAcceptMessagePort").acceptMessage(
                text
            ),
            "got " + text,
        )
        header = etree.Element(
            "{urn:t}h", {f"{{{uri}}}mustUnderstand": "1" for uri in (SOAP11, SOAP12)}
        )
        try:
            client.service.acceptMessage("x", _soapheaders=[header])
            assert False, "a mandatory header was ignored"
        except zeep.exceptions.Fault as fault:
            expect(fault.code, "S:MustUnderstand")


@check
def listener_accepts_only_what_it_stores(box):
    file, url = listener(box, "in")
    box.serve(file)

    def post(body, kind="text/xml"):
        return requests.post(
            url,
            data=body.encode() if isinstance(body, str) else body,
            headers={"Content-Type": kind},
        )

    one = call("<arg0>é</arg0>")
    good, included = envelope(one), mtom(envelope(call(f"<arg0>{INCLUDE}</arg0>")))
    bodies = [
        "",
        one * 2,
        call("x"),
        call("<arg0><a/></arg0>"),
        call("<m:arg0>x</m:arg0>"),
        call("<arg0/>" * 2),
        call('<arg0 href="#1"/>'),
        "<a>" * 100000 + "</a>" * 100000,
    ]
    for request in [
        *[[envelope(body)] for body in bodies],
        [""],
        [good[:-1]],
        [envelope(one, uri=SOAP12)],
        ['<!DOCTYPE a [<!ENTITY x SYSTEM "file:///etc/passwd">]>' + good],
        [good.encode("latin-1")],
        [good, "text/xml; charset=unknown"],
        [mtom(good), MULTIPART],
        [included[:-9], MULTIPART],
        [included.replace(b"<a@b>", b"<c>"), MULTIPART],
    ]:
        reply = post(*request)
        assert reply.status_code == 500 and ET.fromstring(reply.content).findtext(
            ".//faultstring"
        ), str(request)[:300]
    expect(
        [
            requests.request(method, url, data=good.encode()).status_code
            for method in ("GET", "PUT")
        ],
        [400, 405],
    )
    expect(box.engine.messages("in"), [])

    for request, text in [
        ([good.encode("latin-1"), "text/xml; charset=ISO-8859-1"], "é"),
        ([good.encode("utf-16")], "é"),
        ([included, MULTIPART], base64.b64encode(BYTES).decode()),
    ]:
        expect(ET.fromstring(post(*request).content).findtext(".//return"), "got " + text)


@check
def sender_exchanges_mtom(box):
    service = Service(box)
    service.routes["/soap"] = (
        200,
        {"Content-Type": MULTIPART},
        mtom(envelope(f"<r>{INCLUDE}</r>")),
    )
    common = {
        "url": service.url + "/wsdl",
        "useMtom": True,
        "envelope": envelope(f"<a>{INCLUDE}</a>"),
    }
    token = (
        "var token = addAttachment(connectorMessage.getRawData(), 'image/png').getAttachmentId();"
    )
    box.serve(
        sender(
            box,
            "table",
            **common,
            step=token + "$c('token', token);",
            **element("attachmentNames", "<string>a@b</string>"),
            **element("attachmentContents", "<string>${token}</string>"),
            **element("attachmentTypes", "<string>image/png</string>"),
        ),
        sender(
            box,
            "list",
            **common,
            isUseAttachmentsVariable=True,
            attachmentsVariable="files",
            step=token + "$c('files', Lists.list(new AttachmentEntry('a@b', token, 'image/png')));",
        ),
    )
    for name in "table", "list", "table":
        box.send(name, base64.b64encode(BYTES))
        result = last_result(box, name)
        assert result["status"] == "SENT", result
        assert f"<r>{base64.b64encode(BYTES).decode()}</r>" in str(
            result["content"]["response"]
        ), result
        _, headers, body = service.seen[-1]
        root, part = email.message_from_bytes(
            f"Content-Type: {headers['Content-Type']}\r\n\r\n".encode() + body
        ).get_payload()
        expect(
            (root.get_content_type(), root.get_param("type")), ("application/xop+xml", "text/xml")
        )
        expect(
            (part["Content-ID"], part.get_content_type(), part.get_payload(decode=True)),
            ("<a@b>", "image/png", BYTES),
        )
    expect([path for path, _, _ in service.seen if path != "/soap"], ["/wsdl"] * 2)


@check
def sender_retries_only_what_can_succeed(box):
    service, other = Service(box), Service(box)
    service.routes["/moved"] = (202, {}, "")
    service.routes["/soap"] = (
        500,
        {},
        envelope("<e:Fault><faultstring>no</faultstring></e:Fault>"),
    )
    (box.folder / "wsdl").write_text(service.routes["/wsdl"][2])
    box.serve(sender(box, "out", (box.folder / "wsdl").as_uri(), **QUEUED))
    box.send("out", b"<i>a < b")
    box.send("out", b"fault")
    box.wait_for("out", error=2, queued=0)
    expect(len(service.seen), 1)

    service.routes["/soap"] = (307, {"Location": other.url + "/soap"}, "")
    box.send("out", b"kept")
    until(lambda: len(service.seen) > 2, "a retry")
    service.routes["/soap"] = (301, {"Location": "moved"}, "")
    box.wait_for("out", sent=1, queued=0)
    assert service.seen[-1][0] == "/moved" and b"<a>kept</a>" in service.seen[-1][2]
    expect(other.seen, [])


@check
def login_pages_do_not_accept_one_way_calls(box):
    service, page = Service(box), "<!DOCTYPE html><title>Sign in</title>"
    box.serve(sender(box, "out", service.url + "/wsdl", oneWay=True))
    moved = (307, {"Location": "/login"}, "")
    for soap, login, status in [
        (moved, page, "ERROR"),
        (moved, '{"error": "sign in"}', "ERROR"),
        ((200, {}, page), "", "ERROR"),
        (moved, envelope(""), "SENT"),
        ((202, {}, ""), "", "SENT"),
        ((200, {}, "OK"), "", "ERROR"),
    ]:
        service.routes |= {"/soap": soap, "/login": (200, {}, login)}
        box.send("out", b"x")
        expect((soap, login, last_result(box, "out")["status"]), (soap, login, status))


@check
def imports_get_no_files_or_passwords(box):
    service, other = Service(box), Service(box)
    other.routes["/wsdl"] = (401, {"WWW-Authenticate": 'Basic realm="r"'}, "")
    box.serve(
        sender(
            box, "out", service.url + "/wsdl", useAuthentication=True, username="u", password="p"
        )
    )
    for location, reason in ("file:///etc/passwd", "imports a local file"), (
        other.url + "/wsdl",
        "status 401",
    ):
        service.routes["/wsdl"] = (
            200,
            {},
            WSDL.replace('location="wsdl"', f'location="{location}"'),
        )
        box.send("out", b"x")
        assert reason in str(last_result(box, "out"))
    expect([headers["Authorization"] for _, headers, _ in other.seen], [None])


@check
def generates_valid_envelopes(box):
    service = Service(box)
    box.serve(sender(box, "out", service.url + "/wsdl", service="", port=""))

    def generate(answer):
        text = action(box, "out", "generate-envelope", answer).findtext("envelope")
        assert "$" not in text
        return etree.fromstring(text)

    settings = action(box, "out", "get-operations", "S/P/place")
    expect(
        [settings.findtext(key) for key in ("service", "port", "soapAction")],
        ["{urn:t}S", "{urn:t}P", "urn:place"],
    )
    expect([name.text for name in settings.find(".//operations")], ["place", "cancel"])
    (token,), (order,) = generate("required")
    expect(token.tag, "{urn:t}token")
    etree.XMLSchema(etree.fromstring(SCHEMA)).assertValid(order)
    assert generate("all").find(".//{urn:t}place[@hint]/{urn:t}parent") is not None
    action(box, "out", "get-operations", "S/P/cancel")
    expect(generate("all").findtext(".//{urn:rpc}cancel/number"), "?")
    action(box, "out", "test-connection")


@check
def choosing_an_operation_replaces_only_a_sample(box):
    service = Service(box)
    box.serve()
    box.run("import", sender(box, "out", service.url + "/wsdl", service="", port="", envelope=""))
    for operation, element in (("place", "{urn:t}place"), ("cancel", "{urn:rpc}cancel")):
        text = action(box, "out", "get-operations", "S/P/" + operation).findtext("envelope")
        assert etree.fromstring(text).find(".//" + element) is not None, text

    box.run("import", sender(box, "own", service.url + "/wsdl", envelope="<mine/>"))
    expect(action(box, "own", "get-operations", "S/P/cancel").findtext("envelope"), "<mine/>")


@check
def mutual_tls(box):
    authority = Authority(box.folder)
    for certificate in authority, authority.issue("peer"):
        certificate.install(box.options.millrace, box.data)
    file, url = listener(
        box,
        "in",
        soapBinding="SOAP12HTTP",
        **element("pluginProperties", tls_plugin("peer", ["ca"], "REQUIRED")),
    )
    common = {
        "url": url.replace("http:", "https:") + "?wsdl",
        "service": f"{{{MIRTH}}}DefaultAcceptMessageService",
        "port": f"{{{MIRTH}}}DefaultAcceptMessagePort",
        "envelope": envelope(call("<arg0>x</arg0>"), uri=SOAP12),
        "useMtom": True,
        "soapAction": "urn:a",
        "queueEnabled": True,
        "sendFirst": True,
    }
    tls, plain = element("pluginProperties", tls_plugin("peer", ["ca"])), Service(box)
    box.serve(
        file,
        sender(box, "good", **common, **tls),
        sender(box, "untrusted", **common),
        sender(box, "plain", **common, **tls, locationURI=plain.url + "/soap"),
    )
    for name, status, text in (
        ("good", "SENT", "got x"),
        ("untrusted", "QUEUED", "certificate"),
        ("plain", "QUEUED", "TLS"),
    ):
        box.send(name, b"x")
        result = last_result(box, name)
        assert result["status"] == status and text in str(result["content"]["response"]), result
    expect(plain.seen, [])


if __name__ == "__main__":
    sys.exit(main(__doc__))
