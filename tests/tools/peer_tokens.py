#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that genuine attachment tokens are expanded, and that a peer's text never is."""
import base64, http.server, json, pathlib, re, sys, threading, uuid

sys.path.append(str(pathlib.Path(__file__).resolve().parent.parent / "interop"))
from harness import DESTINATION, FAST_POLLING, QUEUED, check, expect, main, until

DICOM = "${DICOMMESSAGE}"
ENCODED = "${message.encodedData}"
STORING = {"properties/storeAttachments": True}
ENTIRE = STORING | {"properties/attachmentProperties/type": "Entire Message"}
# With this, the channel's scripts could have made any token.
SPELLING = "var forms = ['${ATTACH:', '${DICOMMESSAGE}'];"


def writer(box, template=ENCODED, **settings):
    return "File Writer", "FileDispatcher", {"host": box.folder / "out", "outputPattern": "${channelName}${message.messageId}",
                                             "template": template} | settings


def route(target, template=ENCODED):
    """Returns the settings of a Channel Writer that passes tokens on."""
    return {DESTINATION + "properties/channelId": target, "channelTemplate": template, "reattachAttachments": False}


def output(box, name):
    return (box.folder / "out" / name).read_text()


def run(box, command, channel, *arguments, stdin=None):
    return box.engine.cli(command, "--data-dir", str(box.data), "--channel", channel, *arguments, stdin=stdin)


def serve_with_secret(box, *channels):
    """Returns the absolute token of an attachment in a further channel."""
    box.serve(box.channel("vault", step="$g('id', getAttachmentIds().get(0));", settings=ENTIRE), *channels)
    box.send("vault", b"SECRET")
    return "${ATTACH:vault:1:%s}" % re.search(r"ATTACH:([0-9a-f-]{36})", json.dumps(box.engine.messages("vault"))).group(1)


def lookalikes(token):
    return f"{token} {DICOM} ${{ATTACH:x}} ${{ATTACH:{uuid.uuid4()}}}"


@check
def text_survives_queue_restart_and_reprocessing(box):
    (box.folder / "out").touch()    # Keeps the messages queued.
    text = lookalikes(serve_with_secret(
        box, box.channel("plain", destination=writer(box, **QUEUED), step="msg = msg.replace('PID ', '');", settings=STORING),
        box.channel("mixed", destination=writer(box, ENCODED + "|" + DICOM + "|${ATTACH:vault:1:${id}}", **QUEUED)),
        box.channel("entire", destination=writer(box, **QUEUED), settings=ENTIRE)))
    expected = {"plain": text, "mixed": f"PID {text}|PID {text}|SECRET", "entire": "PID " + text}
    for name in expected:
        box.send(name, b"PID " + text.encode())
    box.engine.stop()
    (box.folder / "out").unlink()
    box.serve(box.channel("id", settings={"deployScript": f"$g('id', '{text.split('}')[0][-36:]}');"}))
    for name, content in expected.items():
        box.wait_for(name, queued=0)
        run(box, "reprocess", name, "--id", "1")
        box.wait_for(name, queued=0)
        expect([output(box, name + number) for number in "12"], [content] * 2)


@check
def escaped_text_is_not_a_token(box):
    def each(form):
        return lambda text: "".join(form % ord(c) for c in text)
    rows = {"xml": (SPELLING + "msg = new XML('<a>' + msg + '</a>').toString();", each("&#%d;")),
            "json": (SPELLING + "msg = JSON.parse('\"' + msg + '\"');", each("\\u%04x")),
            "hl7": (SPELLING + r"msg = unescape(String(msg).replace(/\\X(..)\\/g, '%$1'));", each("\\X%02X\\")),
            "hl7pairs": (SPELLING + r"msg = unescape(String(msg).replace(/\\X(..)(..)\\/g, '%$1%$2'));", lambda text: text.replace("${", "\\X247B\\")),
            "url": (SPELLING + "msg = decodeURIComponent(msg);", each("%%%02X")),
            "base64": ("msg = String(new java.lang.String(FileUtil.decode(msg)));", lambda text: base64.b64encode(text.encode()).decode())}
    text = lookalikes(serve_with_secret(box, *(
        box.channel(name, destination=writer(box), step=step, settings={"properties/storeAttachments": name != "base64"})
        for name, (step, _) in rows.items())))
    for name, (_, escape) in rows.items():
        box.send(name, escape(text).encode())
        expect(output(box, name + "1"), text)
        # The engine cannot see through Base64, so it does not know who made those tokens.
        expect("warnings" in box.engine.messages(name)[0]["connectorMessages"][1], name == "base64")


@check
def source_maps_scripts_and_file_names(box):
    step = SPELLING + "msg = AttachmentUtil.reAttachMessage(msg, connectorMessage);"
    token = serve_with_secret(box, box.channel("c", destination=writer(box, ENCODED + "${p}", outputPattern="${name}"), step=step))
    for name, content, value in (DICOM, "x", token), ("script", token, "x"):
        entries = [f"p={value}", f"name={name}", "sourceChannelId=vault", "sourceMessageId=1"]
        run(box, "send", "c", *("--source-map=" + entry for entry in entries), "-", stdin=content.encode())
        expect(output(box, name), content + value)


@check
def responses_are_text(box):
    class Peer(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.wfile.write(f"HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\n{text}".encode())
    peer = box.enter_context(http.server.HTTPServer(("127.0.0.1", 0), Peer))
    threading.Thread(target=peer.serve_forever, daemon=True).start()
    box.callback(peer.shutdown)
    sender = "HTTP Sender", "HttpDispatcher", {"host": f"http://127.0.0.1:{peer.server_port}/", "content": "x"}
    forward = {"postprocessingScript": SPELLING + "router.routeMessage('end', $r('d1').getMessage());"}
    text = lookalikes(serve_with_secret(box, box.channel("ask", destination=sender, settings=forward), box.channel("end", destination=writer(box))))
    box.send("ask", b"x")
    expect(output(box, "end1"), text)


@check
def routing_keeps_tokens_and_text_apart(box):
    attach = "msg = msg + addAttachment('OWN', 'text/plain').getAttachmentId();"
    text = lookalikes(serve_with_secret(
        box, box.channel("own", step=attach, settings=STORING | route("hop")),
        box.channel("template", settings=route("hop", "${ATTACH:vault:1:${id}}")),
        box.channel("script", step="router.routeMessage('hop', '${ATTACH:vault:1:' + $g('id') + '}');"),
        box.channel("hop", settings=route("end")), box.channel("end", destination=writer(box), settings=STORING)))
    for name, content in ("own", text), ("template", "x"), ("script", "x"):
        box.send(name, content.encode())
    box.serve()
    run(box, "reprocess", "end", "--all")
    expect([output(box, f"end{n}") for n in range(1, 7)], [text + "OWN", "SECRET", "SECRET"] * 2)


@check
def readers_route_the_tokens_that_they_make(box):
    token = serve_with_secret(box, box.channel("end", destination=writer(box)))
    script = f"router.routeMessage('end', '{token}');"
    box.serve(box.channel("reader", ("JavaScript Reader", "JavaScriptReceiver", FAST_POLLING | {"script": script})))
    until(lambda: box.engine.statistics("end")["sent"], "the routed message")
    expect(output(box, "end1"), "SECRET")


@check
def a_channel_responds_with_its_attachment(box):
    reply = "$r('reply', msg + '${ATTACH:child:1:' + addAttachment('OWN', 'text/plain').getId() + '}');"
    forward = {"postprocessingScript": "router.routeMessage('end', $r('d1').getMessage());"}
    text = lookalikes(serve_with_secret(
        box, box.channel("ask", settings=route("child") | forward), box.channel("end", destination=writer(box)),
        box.channel("child", step=reply, settings=STORING | {"responseVariable": "reply"})))
    text += "".join(f"${{ATTACH:{channel}:1:{uuid.uuid4()}}}" for channel in ("ask", "child", "unknown"))
    box.send("ask", text.encode())
    expect(output(box, "end1"), text + "OWN")


@check
def reattaching_waits_for_the_database(box):
    box.serve(box.channel("c", destination=writer(box), settings=ENTIRE | {"respondAfterProcessing": False}))
    # The writer keeps the file open, but no reader can connect.
    database = box.data / "millrace.db"
    hidden = database.rename(box.data / "hidden")
    database.symlink_to(box.folder)
    box.send("c", b"content")
    until(lambda: "storageProblem" in json.loads(box.engine.cli("status", "--data-dir", str(box.data))), "the message to wait")
    hidden.rename(database)
    box.wait_for("c", sent=1, error=0)
    expect(output(box, "c1"), "content")


if __name__ == "__main__":
    sys.exit(main(__doc__))
