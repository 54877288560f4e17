#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that a template which fails, or a listener's credential that stays unresolved, is never used as text."""

import base64
import contextlib
import http.client
import json
import pathlib
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port
from harness import QUEUED, check, expect, main

FAILING = "${message.rawData.substring(0,10)}"


def writer(box, template, **settings):
    return (
        "File Writer",
        "FileDispatcher",
        {"host": box.folder, "outputPattern": "${channelName}.out", "template": template}
        | settings,
    )


def listener(port, **settings):
    return "HTTP Listener", "HttpReceiver", {"host": "127.0.0.1", "port": port} | settings


def post(port, login=""):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as client:
        client.request(
            "POST",
            "/",
            b"short",
            {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()},
        )
        return client.getresponse().status


def expect_errors(box, rows):
    """Each row has a destination, a source step and a part of the expected error."""
    box.serve(
        *(
            box.channel(f"c{n}", destination=destination, step=step)
            for n, (destination, step, _) in enumerate(rows)
        )
    )
    for n, (_, _, reason) in enumerate(rows):
        box.send(f"c{n}", b"short")
        stored = json.dumps(box.engine.messages(f"c{n}"))
        assert '"ERROR"' in stored and reason in stored, f"row {n} lacks {reason}: {stored}"
    expect(list(box.folder.glob("*.out")), [])


@check
def failed_and_missing_calls_are_errors(box):
    sql = {
        "driver": "org.sqlite.JDBC",
        "url": f"jdbc:sqlite:{box.folder}/db",
        "query": f"SELECT {FAILING}",
    }
    expect_errors(
        box,
        [
            (writer(box, FAILING + "|${message.rawData}"), "1;", "out of bounds"),
            (writer(box, "x", outputPattern=FAILING + ".out", **QUEUED), "1;", "out of bounds"),
            (("Database Writer", "DatabaseDispatcher", sql), "1;", "out of bounds"),
            (writer(box, "$message.rawData.concat($unset)"), "1;", "argument is null"),
            (
                writer(box, "#if($message.rawData.regionMatches(0, 's', 0, 1))x#end"),
                "1;",
                "not supported",
            ),
            (writer(box, "$!message.receivedDate.timeZone"), "1;", "not supported"),
            (writer(box, "#set($l = [1])$l.lastIndexOf(1)"), "1;", "not supported"),
            (
                writer(box, "x"),
                f"replacer.replaceValues('{FAILING}', connectorMessage);",
                "out of bounds",
            ),
            (
                writer(box, "x"),
                "try { replacer.replaceValues('$UUID.lines()'); } catch (e) {}",
                "not supported",
            ),
        ],
    )


@check
def syntax_errors_do_not_replace_the_message(box):
    templates = [
        "${message.encodedData",
        "#if($v)$v",
        "$message.rawData #end",
        "${patient name}",
        "${DICOMMESSAGE}#if(",
    ]
    expect_errors(
        box, [(writer(box, template), "$c('v', 1);", "cannot be parsed") for template in templates]
    )
    box.serve(box.channel("text", destination=writer(box, "US$x[ $5 #end")))
    box.send("text", b"x")
    expect((box.folder / "text.out").read_text(), "US$x[ $5 #end")


@check
def strings_behave_as_in_java(box):
    template = "$v.getBytes('UTF-8').size() $v.startsWith('b',1) $v.contentEquals('abc') $v.indexOf(98) $n.isBlank() $n.strip().length() $unset"
    box.serve(
        box.channel(
            "c",
            destination=writer(box, template, password="${unused}"),
            step=r"$c('v', 'abc'); $c('n', '\u00a0');",
        )
    )
    box.send("c", b"x")
    expect((box.folder / "c.out").read_text(), "3 true true 1 false 1 $unset")


@check
def a_credential_that_cannot_be_parsed_is_not_sent(box):
    login = {
        "host": f"http://127.0.0.1:{reserve_port()}/",
        "useAuthentication": True,
        "username": "u",
        "password": "${lab pw}",
    }
    expect_errors(
        box, [(("HTTP Sender", "HttpDispatcher", login), "1;", "security setting failed")]
    )


@check
def unresolved_credentials_admit_nobody(box):
    users = {
        "a": "${maps.get('lab.pw')}",
        "b": "$maps.get('lab.pw')",
        "c": "${UUID.substring(99)}",
        "d": "${lab pw}",
        "e": "${env:PW}",
        "${user}": "p",
        "valid": "pa$word",
    }
    entries = "".join(
        f"<entry><string>{user}</string><string>{password}</string></entry>"
        for user, password in users.items()
    )
    tag = "com.mirth.connect.plugins.httpauth.basic.BasicHttpAuthProperties"
    plugin = f"<pluginProperties><{tag}><authType>BASIC</authType><realm>r</realm><credentials>{entries}</credentials></{tag}></pluginProperties>"
    port = reserve_port()
    box.serve(box.channel("c", listener(port, pluginProperties=ET.fromstring(plugin))))
    expect(
        [post(port, f"{user}:{password}") for user, password in users.items()], [401] * 6 + [200]
    )


@check
def sources_report_failures(box):
    port = reserve_port()
    box.serve(box.channel("reply", listener(port, responseContentType="${UUID.substring(99)}")))
    expect(post(port), 500)
    box.engine.cli(
        "--data-dir",
        str(box.data),
        "import",
        str(box.channel("start", listener(reserve_port(), contextPath="${maps.get('a')}"))),
    )
    done = subprocess.run(
        [box.options.millrace, "--data-dir", box.data, "deploy", "--channel", "start"],
        capture_output=True,
        text=True,
        timeout=120,
    )
    assert done.returncode == 1 and "has no value" in done.stdout + done.stderr, done


def warnings_of(box, name):
    """Sends a message, and returns the status and the warnings of its last connector that has any."""
    box.send(name, b"x")
    box.wait_for(name, queued=0)
    rows = [row for row in box.engine.messages(name)[-1]["connectorMessages"] if "warnings" in row]
    return (rows[-1]["status"], *rows[-1]["warnings"]) if rows else None


@check
def an_unset_variable_in_a_reply_warns(box):
    port = reserve_port()
    source = listener(port, responseStatusCode="${code}", responseContentType="text/${nope}")
    box.serve(box.channel("c", source))
    expect(post(port), 200)
    box.engine.stop()
    [message] = box.json("messages", "--channel", "c")
    expect(
        message["connectorMessages"][0]["warnings"],
        ["${nope} has no value and was left as text in the reply."],
    )


@check
def a_failed_route_of_a_reader_warns(box):
    script = """if ($g('done')) return;
        $g('done', true); router.routeMessage('nowhere', 'x'); return ['a', 'b'];"""
    settings = {"script": script, "pollOnStart": True}
    box.serve(box.channel("c", ("JavaScript Reader", "JavaScriptReceiver", settings)))
    box.wait_for("c", sent=2)
    sources = [message["connectorMessages"][0] for message in box.engine.messages("c")]
    expect([len(source.get("warnings", [])) for source in sources], [1, 0])


@check
def empty_results_and_unset_variables_of_scripts_fail(box):
    empty, replace = (
        "$c('pdf', '');",
        "msg = replacer.replaceValues('a ${nope} $ref', connectorMessage);",
    )
    sends_later = writer(box, "${message.encodedData}", regenerateTemplate=True, **QUEUED)
    queued = box.channel("queued", destination=sends_later, step=replace)
    tree = ET.parse(queued)
    source, destination = (
        tree.find(f".//{name}/transformer/elements") for name in ("sourceConnector", "connector")
    )
    source[:], destination[:] = [], source[:]
    tree.write(queued)
    box.serve(
        box.channel("empty", destination=writer(box, "${pdf}", binary=True), step=empty),
        box.channel("source", destination=writer(box, "${message.encodedData}"), step=replace),
        queued,
        box.channel(
            "after", settings={"postprocessingScript": "replacer.replaceValues('${nope}');"}
        ),
        box.channel("blank", destination=writer(box, "")),
        box.channel("set", step="$c('nope', 1);" + replace),
        box.channel("nowhere", step=empty, settings={"channelTemplate": "${pdf}"}),
    )
    unset = "${nope} has no value and was left as text by replacer."
    expected = {
        "empty": ("ERROR", 'The setting "Template" produced no content.'),
        "source": ("ERROR", unset),
        "queued": ("ERROR", unset),
        "after": ("TRANSFORMED", "Script: " + unset),
        "blank": None,
        "set": None,
        "nowhere": None,
    }
    expect({name: warnings_of(box, name) for name in expected}, expected)


def log_of(box):
    return next(box.data.rglob("millrace.log")).read_text()


@check
def properties_of_a_channel_are_reported_once(box):
    step = "$c('v', '1'); if (msg == 'y') $c('rare', 1);"
    templates = {
        "json": '{"$ref":"#/a","v":"${v}"}',
        "escaped": "#[[$id]]# $v $UUID",
        "rare": "$rare",
        "invalid": "${v} #end",
    }
    box.serve(
        *(
            box.channel(name, destination=writer(box, template), step=step)
            for name, template in templates.items()
        )
    )
    expect([warnings_of(box, name) for name in ("json", "escaped")], [None, None])
    expect((box.folder / "json.out").read_text(), '{"$ref":"#/a","v":"1"}')
    expect(
        [warnings_of(box, "rare") for _ in range(3)],
        [("ERROR", '$rare has no value and was left as text in the setting "Template".')] * 3,
    )
    log = log_of(box)
    expect(log.count("it fails for every message"), 1)
    assert 0 < log.count("A message has a warning") < 3, log


@check
def a_static_page_that_is_no_template_is_served(box):
    port, page, resources = (
        reserve_port(),
        "<script>let s = `${a + b}`;</script>",
        ET.Element("staticResources"),
    )
    for path, value in ("page", page), ("template", "${method}"):
        resource = ET.SubElement(resources, "com.mirth.connect.connectors.http.HttpStaticResource")
        for key, text in {
            "contextPath": path,
            "resourceType": "CUSTOM",
            "value": value,
            "contentType": "text/html",
        }.items():
            ET.SubElement(resource, key).text = text
    box.serve(box.channel("c", listener(port, staticResources=resources)))
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as client:
        for path, body in ("/page", page), ("/template", "GET"):
            client.request("GET", path)
            expect(client.getresponse().read().decode(), body)
    assert "it is served unchanged" in log_of(box)


@check
def a_queued_message_is_not_sent_with_the_text_of_its_template_after_a_restart(box):
    step = """$c('d', java.time.LocalDate.of(2026, 1, 2)); $c('s', 'text');
        $c('o', {z: 'Zoe', a: [1, {b: 'c'}]}); $c('list', ['x', 'y']);"""
    templates = {
        "method": "${d.getYear()}",
        "property": "$!{d.year}",
        "text": "${d} ${d.toString().substring(0, 4)} $!{s.getYear()}",
        "data": "${o.z} ${o.a[1].b} $!{o.none}#foreach($x in $list)$x#end",
    }
    queue = QUEUED | {"regenerateTemplate": True}
    box.serve(*(box.channel(n, None, writer(box, t, **queue), step) for n, t in templates.items()))
    for name in templates:
        box.run("stop", "--channel", name, "--destination", "1")
        box.send(name, b"x")
    box.serve()
    for name in templates:
        box.run("start", "--channel", name, "--destination", "1")
    for name in "method", "property":
        box.wait_for(name, error=1, queued=0)
        assert "keeps only the text of this object" in str(box.engine.messages(name))
        assert not (box.folder / f"{name}.out").exists()
    for name, text in ("text", "2026-01-02 2026 "), ("data", "Zoe c xy"):
        box.wait_for(name, sent=1)
        expect((box.folder / f"{name}.out").read_text(), text)


if __name__ == "__main__":
    sys.exit(main(__doc__))
