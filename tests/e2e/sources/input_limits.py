#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the limits of what happens before there is a message: in listeners, and in files that a channel names."""

import contextlib
import gzip
import http.client
import os
import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import PATIENCE, reserve_port
from harness import SOURCE, check, expect, main


def post(port, body, headers):
    client = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    with contextlib.closing(client):
        client.request("POST", "/services/Mirth", body, headers)
        reply = client.getresponse()
        return reply.status, reply.read().decode()


def serve_http(box, **settings):
    box.run("settings", "--set", "messageSeconds=1")
    port = reserve_port()
    box.serve(box.channel("a", ("HTTP Listener", "HttpReceiver", {"port": port} | settings)))
    return port


@check
def an_authentication_script_has_the_time_limit(box):
    tag = "com.mirth.connect.plugins.httpauth.javascript.JavaScriptHttpAuthProperties"
    script = "return /^([a-z]+ ?)+$/.test(sourceMap.get('headers').getHeader('X-Key'));"
    plugin = f"<{tag}><authType>JAVASCRIPT</authType><script>{script}</script></{tag}>"
    port = serve_http(
        box, pluginProperties=ET.fromstring(f"<pluginProperties>{plugin}</pluginProperties>")
    )
    expect(post(port, b"x", {"X-Key": "a" * 60 + "!"})[0], 500)
    expect(post(port, b"x", {"X-Key": "a b"})[0], 200)
    expect(len(box.engine.messages("a")), 1)


@check
def a_template_of_a_listener_has_the_time_limit(box):
    slow = (
        "#foreach($i in [1..500])${headers.getHeader('X-Key').replaceAll(' *( +) *[xy]', '')}#end"
    )
    tag = "com.mirth.connect.connectors.http.HttpStaticResource"
    resource = (
        f"<staticResources><{tag}><contextPath>/r</contextPath><resourceType>CUSTOM</resourceType>"
        f"<value>{slow}</value><contentType>text/plain</contentType></{tag}></staticResources>"
    )
    port = serve_http(box, staticResources=ET.fromstring(resource))

    def get(key):
        client = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
        with contextlib.closing(client):
            client.request("GET", "/r", headers={"X-Key": key})
            return client.getresponse().status

    expect([get("a" + " " * 150 + "a"), get("a")], [500, 200])


@check
def the_elements_of_an_envelope_count_against_the_message_limit(box):
    box.run("settings", "--set", "messageMegabytes=16")
    port = reserve_port()
    box.serve(box.channel("a", ("Web Service Listener", "WebServiceReceiver", {"port": port})))

    def send(header, text):
        envelope = (
            f'<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Header>{header}'
            '</s:Header><s:Body><m:acceptMessage xmlns:m="http://ws.connectors.connect.mirth.com/">'
            f"<arg0>{text}</arg0></m:acceptMessage></s:Body></s:Envelope>"
        )
        headers = {"Content-Type": "text/xml", "Content-Encoding": "gzip"}
        return post(port, gzip.compress(envelope.encode(), 1), headers)

    status, fault = send("<a/>" * 8_000_000, "x")
    assert status == 500 and "(messageMegabytes) of 16 MB" in fault, fault
    expect(send("<a/>" * 10_000, "x" * 17_000_000)[0], 200)
    box.wait_for("a", received=1)


@check
def an_external_script_must_be_a_regular_file_of_limited_size(box):
    os.mkfifo(pipe := box.folder / "pipe.js")
    (good := box.folder / "good.js").write_text("msg += ' one';")
    with open(large := box.folder / "large.js", "wb") as file:
        file.truncate(1 << 30)
    box.serve()

    def deploy(path, code):
        tree = ET.parse(file := box.channel("a"))
        step = tree.find(SOURCE + "transformer/elements")[0]
        step.tag = "com.mirth.connect.plugins.scriptfilestep.ExternalScriptStep"
        script = step.find("script")
        script.tag, script.text = "scriptPath", str(path)
        tree.write(file)
        box.run("import", "--replace", file)
        return box.run("deploy", "--channel", "a", code=code).stderr.decode()

    for path in "/dev/zero", pipe, box.folder:
        assert f"{path} cannot be read: it is not a regular file" in deploy(path, 1)
    assert "exceeds the limit" in deploy(large, 1)
    deploy(good, 0)
    box.send("a", b"x")
    assert "x one" in str(box.engine.messages("a"))


@check
def a_stylesheet_does_not_wait_for_a_pipe(box):
    os.mkfifo(pipe := box.folder / "pipe.xsl")
    sheet = (
        '<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">'
        f'<xsl:include href="{pipe}"/></xsl:stylesheet>'
    )
    source = f"new javax.xml.transform.stream.StreamSource(new java.io.StringReader('{sheet}'))"
    step = f"javax.xml.transform.TransformerFactory.newInstance().newTransformer({source});"
    box.serve(box.channel("a", step=step))
    box.send("a", b"x")
    assert "is not a regular file" in (stored := str(box.engine.messages("a"))), stored


@check
def a_connector_does_not_wait_for_a_key_in_a_pipe(box):
    os.mkfifo(pipe := box.folder / "pipe.pem")
    url = f"jdbc:postgresql://127.0.0.1:{reserve_port()}/a?sslrootcert={pipe}"
    step = f"DatabaseConnectionFactory.createDatabaseConnection('org.postgresql.Driver', '{url}', 'u', 'p');"
    box.serve(box.channel("a", step=step))
    box.send("a", b"x")
    assert "is not a regular file" in (stored := str(box.engine.messages("a"))), stored


if __name__ == "__main__":
    sys.exit(main(__doc__))
