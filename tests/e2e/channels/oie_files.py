#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports each kind of file that OIE exports, in old and current formats."""

import pathlib
import re
import sys
import xml.etree.ElementTree as ET
from xml.sax.saxutils import escape

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Mllp, adt, reserve_port
from harness import check, expect, main
from import_sandbox import ImportSandbox, channel, libraries


def properties(tag="properties", **values):
    return (
        f"<{tag}>"
        + "".join(f'<property name="{k}">{escape(str(v))}</property>' for k, v in values.items())
        + f"</{tag}>"
    )


def strings(*values):
    return "".join(f"<string>{escape(value)}</string>" for value in values)


def old_step(kind, tag="step", number=0, script="", **data):
    entries = "".join(
        f"<entry>{strings(k)}{v if v.startswith('<list') else strings(v)}</entry>"
        for k, v in data.items()
    )
    operator = "<operator>NONE</operator>" if tag == "rule" else ""
    return (
        f"<{tag}><sequenceNumber>{number}</sequenceNumber><name>{kind}</name><script>{escape(script)}</script>"
        f'<type>{kind}</type><data class="map">{entries}</data>{operator}</{tag}>'
    )


def old_transformer(steps="", protocol="HL7V2"):
    return (
        f"<transformer><steps>{steps}</steps><inboundProtocol>{protocol}</inboundProtocol>"
        f"<outboundProtocol>{protocol}</outboundProtocol></transformer>"
    )


def old_connector(kind, steps="", rules="", protocol="HL7V2", **settings):
    tag, mode = (
        ("sourceConnector", "SOURCE")
        if kind.endswith(("Reader", "Listener"))
        else ("connector", "DESTINATION")
    )
    return (
        f"<{tag}><name>{kind}</name>{properties(DataType=kind, **settings)}{old_transformer(steps, protocol)}"
        f"<filter><rules>{rules}</rules></filter><transportName>{kind}</transportName><mode>{mode}</mode>"
        f"<enabled>true</enabled><version>2.2.1</version></{tag}>"
    )


def old_channel(name, source, *destinations, version="2.2.1.5861", **settings):
    return (
        f"<channel><id>{name}</id><name>{name}</name><enabled>true</enabled><version>{version}</version>"
        f"<revision>1</revision>{source}<destinationConnectors>{''.join(destinations)}</destinationConnectors>"
        f"{properties(**settings)}<shutdownScript>return;</shutdownScript></channel>"
    )


def old_template(name, code):
    return (
        f"<codeTemplate><id>{name}</id><name>{name}</name><tooltip>ends a comment: */</tooltip><code>{code}</code>"
        "<type>FUNCTION</type><scope>3</scope><version>2.2.1</version></codeTemplate>"
    )


def exported(w, name):
    return ET.fromstring(w.run("export", "--channel", name).stdout)


@check
def a_version_2_backup_runs(w):
    port = reserve_port()
    control = "msg['MSH']['MSH.10']['MSH.10.1'].toString()"
    replace = "<list><string-array>" + strings("'K'", "'k'") + "</string-array></list>"
    steps = (
        old_step(
            "Mapper",
            Variable="id",
            Mapping=f"shout({control})",
            RegularExpressions=replace,
            isGlobal="channel",
        )
        + old_step("Plugin", number=1, script="localMap.put('suffix', 'txt');")
        + old_step(
            "Message Builder", number=2, Variable="msg['PID']['PID.8']['PID.8.1']", Mapping="'U'"
        )
    )
    rule = old_step(
        "Rule Builder",
        "rule",
        Field=control,
        Equals="0",
        Values="<list>" + strings("'drop'") + "</list>",
    )
    source = old_connector(
        "LLP Listener",
        steps,
        rule,
        host="127.0.0.1",
        port=port,
        messageStart="0x0B",
        ackCodeSuccessful="CA",
    )
    writer = old_connector(
        "File Writer", host=w.marks, outputPattern="${id}.${suffix}", template="${MESSAGEATTACH}"
    )
    with w.running_xml(
        f"<serverConfiguration><channels>{old_channel('old', source, writer)}</channels><codeTemplates>"
        + old_template("shout", "function shout(s) { return s.toUpperCase(); }")
        + "</codeTemplates>"
        f"<globalScripts><entry>{strings('Shutdown', w.mark('shutdown'))}</entry></globalScripts></serverConfiguration>"
    ):
        client = Mllp(port)
        assert b"MSA|CA|keep" in client.send(adt(b"keep"))
        assert b"MSA|AR|drop" in client.send(adt(b"drop"))
        client.close()
        assert b"|19700101|U|" in (w.marks / "kEEP.txt").read_bytes()
        w.run("undeploy", "--channel", "old")
    assert w.take_marks() == {"kEEP.txt", "shutdown"}


@check
def every_version_2_connector_is_converted(w):
    sources = {
        "Channel Reader": "HL7V3",
        "File Reader": "DELIMITED",
        "Database Reader": "XML",
        "JavaScript Reader": "X12",
        "TCP Listener": "EDI",
        "LLP Listener": "HL7V2",
        "HTTP Listener": "NCPDP",
        "Web Service Listener": "XML",
        "DICOM Listener": "DICOM",
        "JMS Reader": "XML",
    }
    kinds = [
        f"{kind} Writer"
        for kind in ("Channel", "File", "Database", "JavaScript", "Document", "JMS")
    ] + [
        f"{kind} Sender" for kind in ("TCP", "LLP", "HTTP", "Web Service", "DICOM", "SMTP", "Email")
    ]
    channels = [
        old_channel(kind, old_connector(kind, protocol=protocol))
        for kind, protocol in sources.items()
    ]
    required = {"JMS Writer": {"host": "orders"}}
    destinations = [old_connector(kind, **required.get(kind, {})) for kind in kinds]
    channels.append(old_channel("all", old_connector("Channel Reader"), *destinations))
    report = w.imports(f"<list>{''.join(channels)}</list>")
    assert f"{len(channels)} items were migrated" in report, report
    assert not any(text in report for text in ("unknown", "missing", "no longer exist")), report
    # The old connectors name no folders or queues, and all have the default port.
    errors = [line for line in report.splitlines() if ": error: " in line]
    expected = " empty", "Directory: this setting is required", "[shared-port]"
    expect([line for line in errors if not any(text in line for text in expected)], [])
    assert "migrated" not in w.imports(w.run("export", "--channel", "all").stdout, "--replace")


@check
def old_settings_keep_their_meaning(w):
    listener = old_connector(
        "Web Service Listener",
        receiverResponseValue="HTTP Sender",
        receiverUsernames=f"<list>{strings('ann')}</list>",
        receiverPasswords=f"<list>{strings('a&b')}</list>",
    )
    sender = old_connector(
        "HTTP Sender",
        dispatcherHeaders=properties(Accept="text/xml"),
        usePersistentQueues=1,
        dispatcherReplyChannelId="replies",
        queuePollInterval=200,
    )
    report = w.imports(
        old_channel(
            "a", listener, sender, store_messages="false", synchronous="false", max_message_age=3
        )
    )
    assert "no longer exist: queuePollInterval" in report and "a&b" not in report, report
    assert "stored until they are sent" in report
    document = exported(w, "a")
    for path, value in {
        "responseVariable": "d1",
        "credentials/entry/string[2]": "a&b",
        "headers/entry/list/string": "text/xml",
        "queueEnabled": "true",
        "messageStorageMode": "PRODUCTION",
        "removeContentOnCompletion": "true",
        "connector/waitForPrevious": "false",
        "pruningSettings/pruneMetaDataDays": "3",
    }.items():
        assert document.findtext(".//" + path) == value, path
    assert "'replies'" in document.findtext(".//responseTransformer//script")

    w.imports(
        old_channel("b", old_connector("File Reader", pollingType="time", pollingTime="02:30 PM"))
    )
    assert [exported(w, "b").findtext(".//polling" + name) for name in ("Type", "Hour")] == [
        "TIME",
        "14",
    ]
    assert ": error: c: " in w.imports(old_channel("c", old_connector("LLP Listener", useSsl=1)))


@check
def metadata_names_are_literal(w):
    document = ET.fromstring(channel("lab"))
    ET.SubElement(document.find(".//mapVariables"), "string").text = "${unset}"
    with w.running_xml(ET.tostring(document, encoding="unicode")):
        assert w.states()["lab"].upper() == "STARTED"


@check
def a_partial_import_fails(w):
    ancient = old_channel("ancient", old_connector("Channel Reader"), version="1.8.2")
    assert (
        "version 1.8.2"
        in w.run("import", w.file(f"<list>{ancient}{channel('new')}</list>"), code=1).stderr
    )
    assert exported(w, "new").findtext("id") == "new"


@check
def an_export_equals_the_import(w):
    library = (
        "<codeTemplateLibraries><codeTemplateLibrary><id>l</id><name>l</name><revision>1</revision>"
        f"<includeNewChannels>false</includeNewChannels><enabledChannelIds>{strings('z', 'a', 'b')}</enabledChannelIds>"
        f"<disabledChannelIds>{strings('y', 'x')}</disabledChannelIds><codeTemplates/>"
        "</codeTemplateLibrary></codeTemplateLibraries>"
    )
    color = "".join(f"<{part}>9</{part}>" for part in ("red", "green", "blue", "alpha"))
    tag = (
        f"<channelTags><channelTag><id>t</id><name>t</name><channelIds>{strings('z', 'b')}</channelIds>"
        f"<backgroundColor>{color}</backgroundColor></channelTag></channelTags>"
    )
    # The library names b, but a's file must not give code to b.
    # The import holds back Include New Channels, but the export must have it.
    everywhere = library.replace(">false<", ">true<").replace(">l<", ">m<")
    for name, export in {
        "a": f"<metadata/>{library}<dependentIds/><channelTags/>",
        "b": tag,
        "c": f"<metadata/>{everywhere}",
    }.items():
        text = channel(name, export=export)
        w.imports(text)
        assert ET.canonicalize(
            w.run("export", "--channel", name).stdout, strip_text=True
        ) == ET.canonicalize(text, strip_text=True)


@check
def single_templates_are_reviewed(w):
    w.restart(channel("lab", "var mine;", libraries("common", "var original;")))
    assert "Imported code templates" in w.imports(
        f"<list>{old_template('other', 'var other;')}</list>"
    )
    changed = old_template("common1", "var changed;")
    assert "held back" in w.imports(changed)
    assert [e.text for e in exported(w, "lab").iter("code")] == ["var original;"]
    w.imports(changed, "--accept", "code-templates")
    assert exported(w, "lab").findtext(".//code").endswith("var changed;")


@check
def single_templates_serve_the_channels_of_their_import(w):
    def code_of(name):
        return "".join(element.text for element in exported(w, name).iter("code"))

    w.imports(f"<list>{old_template('earlier', 'var earlier;')}</list>")
    w.imports(channel("other", "var other;"))
    files = w.files(
        [
            f"<list>{old_template('g', 'function g() {}')}</list>",
            old_template("h", "function h() {}"),
            channel("lab", "g(); h();"),
        ]
    )
    w.run("import", *files)
    expect(re.findall(r"function \w|earlier", code_of("lab")), ["function g", "function h"])
    expect(code_of("other"), "")
    w.run("import", "--replace", *files)
    expect(len(list(exported(w, "lab").iter("codeTemplateLibrary"))), 1)


@check
def a_properties_file_is_a_configuration_map(w):
    (w.folder / "map.properties").write_text("Deploy = yes\n")
    w.run("import", w.folder / "map.properties")
    assert w.restart(
        channel("lab", "if (configurationMap.get('Deploy') == 'yes') " + w.mark("read"))
    ) == {"read"}


@check
def parts_go_into_a_channel(w):
    w.imports(
        old_channel("lab", old_connector("Channel Reader"), old_connector("JavaScript Writer"))
    )
    connector = w.file(old_connector("JavaScript Writer", protocol="XML"))
    steps = w.file(old_transformer(old_step("JavaScript", Script="var step;")))
    rules = w.file(
        f"<filter><rules>{old_step('JavaScript', 'rule', Script='return true;')}</rules></filter>"
    )
    assert "--into" in w.run("import", connector, code=1).stderr
    w.run("import", "--destination", "1", steps, code=2)
    with w.running_xml():
        w.run("import", "--into", "lab", connector, rules)
    w.run("import", "--into", "lab", "--destination", "2", "--response", steps)
    assert "--replace" in w.run("import", "--into", "lab", rules, code=1).stderr
    assert (
        "no destination 3"
        in w.run("import", "--into", "lab", "--destination", "3", rules, code=1).stderr
    )
    document = exported(w, "lab")
    assert document.findtext("sourceConnector/filter//script") == "return true;"
    added = document.find(".//connector[metaDataId='2']")
    paths = "name", "transformer/inboundDataType", "responseTransformer//script"
    assert [added.findtext(path) for path in paths] == ["JavaScript Writer 2", "HL7V2", "var step;"]


@check
def messages_are_imported(w):
    message = (TESTS / "engine/channel_xml" / "data" / "message.xml").read_text()
    encrypted = message.replace("<encrypted>false", "<encrypted>true")
    later = message.replace("<time>1", "<time>2")  # Another message with the same ID.
    with w.running_xml(channel("lab")) as engine:
        said = w.run(
            "import-messages",
            "--channel",
            "lab",
            w.file("\ufeff" + message + message[:300] + "\n" + encrypted + later),
            code=1,
        ).stdout
        assert f"line {len(message.splitlines()) + 1}:" in said and "encrypted" in said, said
        odd = message.replace("&lt;status>SENT", "&lt;status>LOST")
        assert (
            "unknown status"
            in w.run("import-messages", "--channel", "lab", w.file(odd), code=1).stdout
        )
        first, second = engine.messages("lab")
    source, destination = first["connectorMessages"]
    assert second["importId"] == 41 and [a["size"] for a in first["attachments"]] == [3]
    assert source["content"]["raw"]["text"] == "MSH|^~\\&|A\rPID|1"
    assert source["maps"]["source"] == {"destinationSet": [1]}
    assert destination["status"] == "SENT" and "accepted" in str(destination["content"]["response"])
    assert "lab.test" in str(destination) and "hunter2" not in str(destination)


@check
def an_export_warns_about_what_oie_lacks(w):
    document = ET.parse(TESTS / "cases/raw_raw/channel.xml").getroot()
    document.find("deployScript").text = "\nvar a = null ?? 1;"
    w.imports(ET.tostring(document, encoding="unicode"))
    warned = w.run("export", "--channel", "raw_raw")
    assert (
        'warning: Channel "raw_raw": Deploy script, line 2: OIE does not support' in warned.stderr
    ), warned.stderr
    w.run("settings", "--set", "portabilityWarnings=false")
    silent = w.run("export", "--channel", "raw_raw")
    assert (silent.stdout, silent.stderr) == (warned.stdout, "")


if __name__ == "__main__":
    sys.exit(main(__doc__, ImportSandbox))
