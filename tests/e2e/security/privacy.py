#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows a marked value through the engine to check the promises of docs/security.md.

privacy.py --millrace BIN
"""

import contextlib
import json
import os
import pathlib
import pwd
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, reserve_port, until
from harness import QUEUED, Sandbox, check, main
from oauth_server import OAuthServer

MARK = "Qz7Marked"
CHANNEL = (TESTS / "cases/raw_raw/channel.xml").read_text()
STEP = "channelMap.put('len', msg.length); msg = msg.toUpperCase();"


class ScriptSandbox(Sandbox):
    """A workspace whose only channel evaluates each message as a script."""

    def start(self, *replacements):
        xml = CHANNEL.replace(STEP, "channelMap.put('result', String(eval(String(msg))));")
        for old, new in replacements:
            assert old in xml, old
            xml = xml.replace(old, new)
        (self.folder / "channel.xml").write_text(xml)
        self.serve(self.folder / "channel.xml")

    def on_channel(self, *words, stdin=None):
        return self.output(*words, "--channel", "raw_raw", stdin=stdin)

    def evaluate(self, script, *options):
        return json.loads(self.on_channel("send", *options, "-", stdin=script.encode()))[
            "messageId"
        ]

    def attempt(self, scripts):
        """Returns the result or exception of each script, as text."""
        number = self.evaluate(
            "JSON.stringify(%s.map(function (s) { try { return String(eval(s)); } "
            "catch (e) { return 'threw ' + e; } }))" % json.dumps(scripts)
        )
        message = json.loads(self.on_channel("messages", "--id", number))
        return zip(
            scripts, json.loads(message["connectorMessages"][0]["maps"]["channel"]["result"])
        )

    def marked_files(self):
        return [
            f.name for f in self.data.rglob("*") if f.is_file() and MARK.encode() in f.read_bytes()
        ]

    def wait_until_erased(self):
        until(lambda: not self.marked_files(), "the value to be erased", seconds=20)


@check
def own_files_are_private(w):
    w.start()
    w.evaluate(f"FileUtil.write('{w.folder}/output', false, 'x')")
    w.on_channel("export-messages", "--all", w.data / "export")
    w.on_channel("export-messages", "--all", "--content", "raw", w.data / "contents")
    w.engine.cli("import", "--data-dir", str(w.data / "new"), str(w.folder / "channel.xml"))
    shared = [
        f.name for f in w.data.rglob("*") if f.stat().st_mode & 0o077 and f.name != "serve.log"
    ]
    assert not shared, shared
    assert (w.folder / "output").stat().st_mode & 0o777 == 0o644
    assert "other users" not in (w.data / "serve.log").read_text()


@check
def a_shared_workspace_is_reported(w):
    w.data.chmod(0o755)
    w.start()
    assert "other users" in (w.data / "serve.log").read_text()


@check
def errors_do_not_quote_messages(w):
    w.start(
        ("return message;", "if (message.indexOf('early') == 0) throw message; return message;")
    )
    w.evaluate(f"new java.text.SimpleDateFormat('yyyy').parse('{MARK}')")
    w.evaluate(f"early {MARK}")
    w.evaluate(f"logger.error('jdbc:postgresql://a:{MARK}@host/db?password={MARK}')")
    w.engine.stop()
    assert "A message failed" in (w.data / "millrace.log").read_text()
    assert w.marked_files() == ["millrace.db"], w.marked_files()
    events = w.output("events")
    assert "Error executing preprocessor script" in events and MARK not in events


@check
def values_cannot_forge_log_lines(w):
    w.start()
    w.evaluate(r"logger.error('a\nforged\rforged\u2028forged\u001b[2J')")
    for name in "millrace.log", "serve.log":
        assert r"a\nforged\rforged\u2028forged\u001b[2J" in (w.data / name).read_text()


@check
def deleted_content_is_gone(w):
    w.start(
        (
            "</channel>",
            "<exportData><metadata><enabled>true</enabled><pruningSettings><pruneMetaDataDays>0"
            "</pruneMetaDataDays></pruningSettings></metadata></exportData></channel>",
        )
    )
    for delete in (
        lambda: w.on_channel("delete-messages", "--text", MARK),
        lambda: w.on_channel("delete-messages", "--all", "--restart"),
        lambda: w.output("prune"),
    ):
        w.evaluate("'another patient'")
        w.evaluate(f"'{MARK}'")
        assert w.marked_files()
        delete()
        w.wait_until_erased()


@check
def content_removed_on_completion_is_gone(w):
    w.start(("<removeContentOnCompletion>false", "<removeContentOnCompletion>true"))
    w.evaluate(f"'{MARK}'")
    w.wait_until_erased()


@check
def events_say_who_did_what(w):
    w.start()
    for _ in range(3):
        w.evaluate(f"'{MARK}'")
    w.on_channel("messages")
    w.on_channel("reprocess", "--id", 2, "--resend")
    w.on_channel("delete-messages", "--id", 1, "--id", 3)
    w.output("settings", "--set", "scriptSeconds=7")
    w.engine.stop()
    w.on_channel("export-messages", "--text", MARK, w.folder / "export")
    output = w.output("events")
    assert MARK not in output
    events = [json.loads(line) for line in output.splitlines()]
    for name, wanted in {
        "View messages": {"messageIds": "1-3", "count": "3"},
        "Reprocess messages": {"messageIds": "2", "count": "1"},
        "Remove messages": {"messageIds": "1,3", "count": "2"},
        "Export messages": {"messageIds": "2,4", "count": "2", "criteria": "content"},
        "Save settings": {"changes": "scriptSeconds: 0 -> 7"},
    }.items():
        found = [e["attributes"] for e in events if e["name"] == name]
        assert len(found) == 1 and wanted.items() <= found[0].items(), (name, found)
        assert found[0]["user"] == pwd.getpwuid(os.geteuid()).pw_name
        assert found[0]["process"] != str(w.engine.process.pid), "attributed to the engine"


@check
def exports_mask_credentials(w):
    w.start()
    w.evaluate(
        "sourceMap.get('Authorization')",
        "--source-map",
        f"Authorization=Bearer {MARK}",
        "--source-map",
        f"headers=Host: lab\nCookie: id={MARK}",
    )
    w.on_channel("export-messages", "--all", w.folder / "masked")
    text = (w.folder / "masked").read_text()
    assert MARK not in text and "Host: lab" in text
    w.on_channel("export-messages", "--all", "--include-credentials", w.folder / "complete")
    assert MARK in (w.folder / "complete").read_text()


@check
def a_token_that_a_script_supplies_is_not_stored(w):
    token = f"<UsernameToken><Password>{MARK}</Password></UsernameToken>"
    writer = {"host": w.folder, "outputPattern": "sent", "template": "${token}"}
    destination = "File Writer", "FileDispatcher", writer | QUEUED
    w.serve(w.channel("a", destination=destination, step=f"$g('token', '{token}');"))
    w.send("a", b"x")
    w.wait_for("a", sent=1)
    assert (w.folder / "sent").read_text() == token
    stored = json.dumps(w.engine.messages("a"))
    assert "UsernameToken" in stored and MARK not in stored, stored


def refused_sender():
    return "HTTP Sender", "HttpDispatcher", {"host": f"http://127.0.0.1:{reserve_port()}/"} | QUEUED


@check
def the_error_of_a_queue_is_a_view_of_its_message(w):
    w.serve(w.channel("a", destination=refused_sender()))
    w.send("a", b"x")
    until(lambda: any(each["lastError"] for each in w.json("queues")[0]["queues"]), "an attempt")
    w.engine.stop()
    views = [each["attributes"] for each in w.json("events") if each["name"] == "View messages"]
    assert [each["messageIds"] for each in views] == ["1"], views


@check
def an_unencrypted_oauth_token_is_reported(w):
    for encryption, is_reported in ("none", True), ("TLS", False):
        login = ET.fromstring("<authType>OAUTH</authType>")
        sender = "SMTP Sender", "SmtpDispatcher", {"encryption": encryption, "authType": login}
        w.run("import", "--replace", w.channel("a", destination=sender))
        said = w.output("validate", code=None)
        assert ("token is sent without encryption" in said) == is_reported, said


@check
def oauth_secrets_stay_in_memory(w):
    server = OAuthServer(w, MARK)
    sender = server.sender(**QUEUED)
    w.serve(w.channel("a", destination=sender))

    def reports():
        commands = ["queues"], ["status"], ["events"], ["messages", "--channel", "a"]
        return "".join(w.output(*each) for each in commands)

    def quote(status):
        header = server.requests[-1][1]
        quoted = header.replace("=", "&#61;") if status == 401 else header + server.client.secret
        return {"error": f"echo{status} {quoted}"}, status, {"X-Echo": header}

    said = ""
    for count, (path, status) in enumerate([("/token", 400), ("/in", 401)], 1):
        server.overrides = {path: lambda: quote(status)}
        w.send("a", b"x")
        until(lambda: f"echo{status}" in w.output("queues"), "the refusal")
        said += reports()
        server.overrides = {}
        w.wait_for("a", sent=count)

    said += reports()
    w.engine.stop()
    assert MARK not in said and server.requests[0][1] not in said, said
    assert not w.marked_files(), w.marked_files()


@check
def deleting_the_last_queued_destination_completes_a_message(w):
    removing = {"removeContentOnCompletion": True}
    w.serve(w.channel("a", destination=refused_sender(), settings=removing))
    w.send_all("a", ["first", "second"])
    w.run("stop", "--channel", "a")
    w.run("delete-messages", "--channel", "a", "--id", 1, "--destination", 1)
    raw = [each["connectorMessages"][0]["content"]["raw"] for each in w.engine.messages("a")]
    assert raw[0] is None and raw[1]["text"] == "second", raw


def file_scripts(folder):
    """Puts marked files into `folder`. Returns scripts that read or write there in various ways."""
    sheet = "<x:stylesheet version='1.0' xmlns:x='http://www.w3.org/1999/XSL/Transform'>%s</x:stylesheet>"
    (folder / "a.xsl").write_text(sheet % f"<x:template match='/'><a>{MARK}</a></x:template>")
    with contextlib.closing(sqlite3.connect(folder / "a.db")) as database:
        database.execute(f"CREATE TABLE {MARK} (a)")
    link = folder.with_suffix(".link")
    link.symlink_to(folder)
    entity = folder.with_suffix(".xml")
    entity.write_text(f"<!DOCTYPE a [<!ENTITY e SYSTEM '{folder}/a.xsl'>]><a>&e;</a>")

    def xslt(body):
        return f"if (__steps.xslt('<a/>', {json.dumps(sheet % body)}).indexOf('{MARK}') < 0) throw 'empty'"

    def document(url):
        return xslt(
            f"<x:template match='/'><a><x:value-of select=\"document('{url}')\"/></a></x:template>"
        )

    def sql(name, statement="CREATE TABLE IF NOT EXISTS b (a)"):
        return (
            f"DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite:{name}')"
            f".executeUpdate({json.dumps(statement)})"
        )

    return [
        f"FileUtil.read('{folder}/a.xsl')",
        f"FileUtil.read('{link}/a.xsl')",
        f"FileUtil.read('/proc/self/root{folder}/a.xsl')",
        f"FileUtil.write('{folder}/b', false, 'x')",
        f"new java.net.URL('file://{folder}/a.xsl').openStream()",
        document(f"{folder}/a.xsl"),
        document(f"file://{folder}/%61.xsl"),
        document(entity),
        xslt(f"<x:include href='{folder}/a.xsl'/>"),
        sql(f"{folder}/a.db"),
        sql(":memory:", f"ATTACH '{folder}/a.db' AS a"),
        sql(":memory:", f"VACUUM INTO '{folder}/b.db'"),
    ], sql


@check
def sandboxed_scripts_reach_no_secrets(w):
    w.start()
    w.output("settings", "--set", "scriptsMayRunPrograms=false")
    w.on_channel("deploy")
    (w.folder / "data2").mkdir()
    allowed, _ = file_scripts(w.folder / "data2")
    broken = [
        (script, result) for script, result in w.attempt(allowed) if result.startswith("threw")
    ]
    assert not broken, broken

    refused, sql = file_scripts(w.data)
    refused += [
        "java.lang.System.getenv('SECRET')",
        "java.lang.System.getenv().get('SECRET').trim()",
        "FileUtil.read('/proc/self/environ')",
        sql(f"file:file:{w.folder}/%64ata/a.db"),
        sql(":memory:", f"ATTACH '{w.data}' || '/a.db' AS a"),
        sql(":memory:", f"ATTACH 'file:{w.data}/a.db' AS a"),
        f"var a = new java.io.File('{w.folder}'), b = new java.io.File('{w.folder}.moved');"
        "a.renameTo(b); b.renameTo(a)",
    ]
    leaks = [
        script
        for script, result in w.attempt(refused)
        if not result.startswith("threw") or MARK in result
    ]
    assert not leaks, f"{len(leaks)} of {len(refused)}: {leaks}"


if __name__ == "__main__":
    os.umask(0o022)
    os.environ["SECRET"] = MARK
    sys.exit(main(__doc__, ScriptSandbox))
