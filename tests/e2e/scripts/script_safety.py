#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that scripts hide no failure and reach no secret, and that alerts report what failed."""

import json
import os
import pathlib
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import reserve_port
from harness import SOURCE, check, expect, main

UNSUPPORTED = {
    "new java.text.SimpleDateFormat('MMMM', new java.util.Locale('nl', 'NL'))": "SimpleDateFormat(string",
    "java.lang.Math.IEEEremainder(1, 2)": "IEEEremainder",
    "new java.util.ArrayList().spliterator()": "spliterator",
    "new java.util.ArrayList()['split' + 'erator']()": "spliterator",
    "new java.util.TreeMap()\n    .notifyAll()": "notifyAll",
    "java.util.Collections.unmodifiableList(new java.util.ArrayList()).spliterator()": "spliterator",
    "java.time.LocalDate.now().getChronology()": "getChronology",
    "new java.util.Date().getClass().getMethods()": "getMethods",
    "new java.lang.String('a').codePoints()": "codePoints",
    "$g('shared').spliterator()": "spliterator",
    "new java.util['Bit' + 'Set']()": "BitSet",
    "contextFactory.getIsolatedClassLoader()": "getIsolatedClassLoader",
}
HANDLERS = [
    "try { %s; } catch (e) {}",
    "(function () { try { %s; } finally { return; } })();",
    "try { %s; } catch (e) { throw 'other'; }",
]


def run(box, *args, stdin=""):
    """Returns all output of a command, which may fail."""
    return subprocess.run(
        [box.options.millrace, *args, "--data-dir", box.data],
        input=stdin,
        text=True,
        timeout=60,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env=os.environ | {"TOKEN": "hunter2"},
    ).stdout


def send(box, channel, content="m"):
    run(box, "send", "--channel", channel, "-", stdin=content)


def with_step(file, kind, **settings):
    """Replaces the source's step in a channel file."""
    tree = ET.parse(file)
    step = tree.find(SOURCE + "transformer/elements")[0]
    step.tag = "com.mirth.connect.plugins." + kind
    step.remove(step.find("script"))
    for name, text in settings.items():
        ET.SubElement(step, name).text = str(text)
    tree.write(file)
    return file


def add_alert(box, pattern, recipient, template):
    run(
        box,
        "import",
        "--accept",
        "all",
        *box.files(
            [
                f'<alertModel version="4.5.2"><id>{pattern}</id><name>{pattern}</name><enabled>true</enabled>'
                '<trigger class="defaultTrigger"><alertChannels><newChannelSource>true</newChannelSource>'
                "<newChannelDestination>true</newChannelDestination></alertChannels><errorEventTypes><errorEventType>ANY"
                f"</errorEventType></errorEventTypes><regex>{pattern}</regex></trigger><actionGroups><alertActionGroup><actions>"
                f"<alertAction><protocol>Channel</protocol><recipient>{recipient}</recipient></alertAction></actions>"
                f"<subject/><template>{template}</template></alertActionGroup></actionGroups></alertModel>"
            ]
        ),
    )


def stored(box, channel):
    return [json.dumps(message) for message in box.engine.messages(channel)]


@check
def unsupported_calls_cannot_be_caught(box):
    cases = "".join(
        f"if (msg == '{i}') {{ {HANDLERS[i % len(HANDLERS)] % call} }}\n"
        for i, call in enumerate(UNSUPPORTED)
    )
    ordinary = """var list = new java.util.ArrayList(); if (list.nope) throw 1; try { list.nope(); } catch (e) {}
        try { list.get(1); } catch (e) {} try { [].spliterator(); } catch (e) {} try { list.x.y(); } catch (e) {}"""
    box.serve(
        box.channel("next", settings={"deployScript": "$g('shared', new java.util.ArrayList());"}),
        box.channel("a", step=cases + ordinary + "router.routeMessage('next', 'x');"),
        with_step(
            box.channel("mapper"),
            "mapper.MapperStep",
            variable="v",
            mapping=next(iter(UNSUPPORTED)),
            defaultValue="'x'",
            scope="CHANNEL",
        ),
    )
    for i in range(len(UNSUPPORTED) + 1):
        send(box, "a", str(i))
    expect(
        [
            call
            for (call, name), text in zip(UNSUPPORTED.items(), stored(box, "a"))
            if not re.search(r"ERROR MESSAGE:\\t[^\\]*" + re.escape(name), text)
        ],
        [],
    )
    expect((box.engine.statistics("a")["sent"], len(stored(box, "next"))), (1, 1))
    send(box, "mapper")
    expect(box.engine.statistics("mapper")["error"], 1)


@check
def built_ins_change_no_data(box):
    out = box.folder / "out"
    step = r"""var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite::memory:');
        /(a)/.test('a'); var rs = db.executeCachedQuery("SELECT '12'"); rs.next(); rs.getInt(1);
        new java.math.BigDecimal('1.5'); new java.lang.String(' x ').trim(); var seen = RegExp.$1;
        'b'.replace(/(b)/, ''); seen += RegExp.$1; new java.lang.String('c').replace(/(c)/, ''); seen += RegExp.$1;
        $c('seen', seen); $c('c', '\ufeffc'); $g('g', '\ufeff\ufeffg'); $c('n', '' + $c('c').length() + $g('g').length());"""
    writer = {"host": box.folder, "outputPattern": out.name, "template": "${seen}${n}${c}${g}"}
    box.serve(box.channel("a", destination=("File Writer", "FileDispatcher", writer), step=step))
    box.send("a", b"m")
    expect(out.read_bytes().decode(), "abc23\ufeffc\ufeff\ufeffg")


@check
def narratives_keep_their_words(box):
    cells = [
        "\n <content>no</content>\n <content>allergy</content>\n",
        "<content>1</content><content>5</content>",
        "a<content> <sup>b</sup> </content>c",
        "<content>d</content><!-- e -->\n<content>f</content>",
        "<![CDATA[g]]>\n<sub>h</sub>",
    ]
    document = "<section><text><table><tr>\n%s</tr></table></text></section>" % "".join(
        f"<td>{cell}</td>\n" for cell in cells
    )

    def channel(name, kind, step, properties=""):
        writer = {"host": box.folder, "outputPattern": name, "template": "${message.encodedData}"}
        tree = ET.parse(
            file := box.channel(
                name, destination=("File Writer", "FileDispatcher", writer), step=step
            )
        )
        transformer = tree.find(SOURCE + "transformer")
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = kind
            transformer.remove(transformer.find(side + "Properties"))
            transformer.append(
                ET.fromstring(
                    f'<{side}Properties class="com.mirth.connect.plugins.datatypes.{kind.lower()}.'
                    f'{kind}DataTypeProperties">{properties}</{side}Properties>'
                )
            )
        if not step:
            transformer.find("elements").clear()
        tree.find(SOURCE + "properties//processBatch").text = str(bool(properties)).lower()
        tree.write(file)
        return file

    batch = "<batchProperties><splitType>Level</splitType><level>0</level></batchProperties>"
    box.serve(
        channel("xml", "XML", "1;"),
        channel("v3", "HL7V3", "msg = msg.copy();"),
        channel("batch", "XML", "", batch),
        channel("plain", "HL7V3", ""),
    )
    words = {}
    for name in "xml", "v3", "batch", "plain":
        box.send(name, document.encode())
        words[name] = [
            " ".join("".join(cell.itertext()).split())
            for cell in ET.parse(box.folder / name).iter("td")
        ]
    expect(words, dict.fromkeys(words, ["no allergy", "15", "a b c", "d f", "g h"]))
    expect((box.folder / "plain").read_text(), document)


@check
def previews_reach_no_secret(box):
    message, outside = box.files(["m", "TOKEN=hunter2"])
    run(box, "import", box.channel("a"))

    def preview(path, *options):
        channel = with_step(box.channel("a"), "scriptfilestep.ExternalScriptStep", scriptPath=path)
        return run(box, "preview", "--channel-file", channel, *options, message)

    assert "Allow files" in (output := preview(outside)) and "hunter2" not in output, output
    assert "hunter2" in preview(outside, "--allow", "files")
    (box.data / "secret").write_text("a hunter2")
    for name in "millrace.key", "secret":
        assert "restricted permissions" in (
            output := preview(box.data / name, "--allow", "files")
        ), output
    output = run(
        box,
        "preview",
        "--channel-file",
        box.channel("a", step="throw java.lang.System.getenv('TOKEN');"),
        message,
    )
    assert "only if it is set on the Endpoints page" in output and "hunter2" not in output, output


@check
def a_secret_stays_with_its_server(box):
    sender = {
        "host": "http://127.0.0.1:1/a",
        "useAuthentication": True,
        "username": "u",
        "password": "hunter2",
    }
    run(box, "import", box.channel("a", destination=("HTTP Sender", "HttpDispatcher", sender)))
    run(box, "folder", "--link", box.folder / "files")
    file = next(box.folder.glob("files/channels/*/channel.xml"))
    original = file.read_text()
    for old, new, is_kept in [
        (".1:1/a", ".2:1/a", False),
        (":1/a", ":1/b", True),
        (":1/a", ":2/a", False),
        ("<useProxyServer>false", "<useProxyServer>true", False),
    ]:
        file.write_text(original.replace(old, new))
        run(box, "folder")
        exported = run(box, "export", "--with-secrets", "--channel", "a")
        expect((new in exported, "hunter2" in exported), (True, is_kept))


@check
def shared_objects_lose_denied_permissions(box):
    (victim,) = box.files(["x"])
    share = f"""$g('file', new java.io.File('{victim}'));
        $g('db', DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite:{box.folder}/a.db'));"""
    box.serve(
        box.channel("a", step=share),
        box.channel("query", step="$g('db').executeCachedQuery('SELECT 1');"),
        box.channel("template", settings={"channelTemplate": "${file.delete()}"}),
    )
    box.send("a", b"m")
    run(box, "settings", "--set", "scriptsMayUseFiles=false")
    run(box, "deploy", "--channel", "query")
    send(box, "query")
    send(box, "template")
    expect(("may not use files" in stored(box, "query")[0], victim.exists()), (True, True))


@check
def imported_alerts_are_delivered(box):
    add_alert(box, "Connection refused", "${onCall}", "${site} ${date.get('yyyy')}")
    add_alert(box, "ConnectException", "alarms", "${alertName.substring(99)}")
    box.serve(
        box.channel(
            "alarms", settings={"deployScript": "$g('onCall', 'alarms'); $g('site', 'North');"}
        ),
        box.channel(
            "http",
            destination=(
                "HTTP Sender",
                "HttpDispatcher",
                {"host": f"http://127.0.0.1:{reserve_port()}/"},
            ),
        ),
        box.channel(
            "tcp", destination=("TCP Sender", "TcpDispatcher", {"remotePort": reserve_port()})
        ),
    )
    send(box, "http")
    send(box, "tcp")
    box.wait_for("alarms", received=4)
    expect(sum(bool(re.search(r"North \d{4}", text)) for text in stored(box, "alarms")), 2)


@check
def a_flood_drops_no_alert(box):
    add_alert(box, "urgent", "alarms", "x")
    wait = "while (!$g('%s')) java.lang.Thread.sleep(10);"
    flood = "for (var i = 0; i < 1500; ++i) alerts.sendAlert('noise'); alerts.sendAlert('urgent'); $g('done', 1);"
    box.serve(
        box.channel("alarms", step="$g('busy', 1);" + wait % "done"),
        box.channel("a", step="alerts.sendAlert('urgent');" + wait % "busy" + flood),
    )
    box.send("a", b"m")
    box.wait_for("alarms", received=2)


if __name__ == "__main__":
    os.environ["JAVA_HOME"] = "/nonexistent"  # Keeps Automatic from choosing the JVM.
    sys.exit(main(__doc__))
