#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raises the code of each problem. Then it follows the remedy, and checks what the channel delivers."""

import collections
import copy
import pathlib
import shutil
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from certificates import PLUGIN
from driver import Mllp, poll, reserve_port
from harness import DESTINATION, SOURCE, check, expect, main, use_connector
from import_sandbox import ImportSandbox, libraries

FROM, TO = SOURCE + "properties/", DESTINATION + "properties/"
RECEIVING, QUEUE = FROM + "sourceConnectorProperties/", TO + "destinationConnectorProperties/"
TRANSFORMER = SOURCE + "transformer/"
STEPS = TRANSFORMER + "elements/com.mirth.connect.plugins."
SCRIPT = STEPS + "javascriptstep.JavaScriptStep/script"
SCRIPT_FILE = STEPS + "scriptfilestep.ExternalScriptStep/scriptPath"
MAPPER, XSLT = STEPS + "mapper.MapperStep/", STEPS + "xsltstep.XsltStep/"
RULE = SOURCE + "filter/elements/com.mirth.connect.plugins.rulebuilder.RuleBuilderRule/"
STRICT = "boundProperties/serializationProperties/useStrictParser"
STRICT_OUTPUT = TRANSFORMER + "outboundProperties/deserializationProperties/useStrictParser"
TEMPLATE, PORT = TO + "template", FROM + "listenerConnectorProperties/port"
TLS, OAUTH = f"pluginProperties/{PLUGIN}/", TO + "pluginProperties/millrace.OAuth/"
LONGEST_INTERVAL = TO + "pluginProperties/millrace.Backoff/longestIntervalMillis"
PRUNING, ATTACHMENTS = "exportData/metadata/pruningSettings/", "properties/attachmentProperties/"
MODE, RESOURCES = "properties/messageStorageMode", "properties/resourceIds"
HL7 = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.3\r"

# In a value, @NAME@ is the channel's name, @BOX@ the sandbox and @PORT@ a port of the channel's own.
POLLING = {FROM + "pollConnectorProperties/pollingFrequency": 200}
LISTENER = {
    SOURCE: ("TCP Listener", "TcpReceiver"),
    FROM + "listenerConnectorProperties/host": "127.0.0.1",
    PORT: "@PORT@",
}
READER = {
    SOURCE: ("File Reader", "FileReceiver"),
    FROM + "host": "@BOX@/in/@NAME@",
    FROM + "afterProcessingAction": "DELETE",
    FROM + "checkFileAge": False,
} | POLLING
ROWS = {
    SOURCE: ("Database Reader", "DatabaseReceiver"),
    FROM + "driver": "org.sqlite.JDBC",
    FROM + "url": "jdbc:sqlite:@BOX@/@NAME@.db",
    FROM + "select": "SELECT id FROM t WHERE done = 0",
    FROM + "update": "UPDATE t SET done = 1 WHERE id = ${id}",
    FROM + "updateMode": 3,
    SCRIPT: "msg = String(new XML(msg).id);",
} | POLLING
TOPIC = {
    SOURCE: ("JMS Listener", "JmsReceiver"),
    FROM + "destinationName": "@NAME@",
    FROM + "topic": True,
    FROM + "durableTopic": True,
    FROM + "clientId": "@NAME@",
}
RECORDS = {
    SOURCE: ("Kafka Listener", "KafkaListener"),
    FROM + "servers": "127.0.0.1:1",
    FROM + "topics": "adt",
    FROM + "groupId": "@NAME@",
}
SENDER = {DESTINATION: ("TCP Sender", "TcpDispatcher")}
SECURE = SENDER | {TO + TLS + "enabled": True}
HTTP = {
    DESTINATION: ("HTTP Sender", "HttpDispatcher"),
    TO + "host": "http://127.0.0.1:@PORT@/",
    TO + "content": "${message.encodedData}",
}
DICOM = {DESTINATION: ("DICOM Sender", "DICOMDispatcher")}
DATABASE = {DESTINATION: ("Database Writer", "DatabaseDispatcher"), TO + "query": "DELETE FROM t"}
QUEUED = {QUEUE + "queueEnabled": True}
MAPPED = {MAPPER + "variable": "v", MAPPER + "mapping": "'x'", TEMPLATE: "${v}"}
STYLESHEET = (
    ' <xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">'
    '<xsl:output method="text"/><xsl:template match="/"><xsl:value-of select="%s"/>'
    "</xsl:template></xsl:stylesheet>"
)
STYLED = {
    XSLT + "sourceXml": "'<a>x</a>'",
    XSLT + "resultVariable": "v",
    XSLT + "template": STYLESHEET % "a",
    TEMPLATE: "${v}",
}
HELPER = "var text = String(msg);\nif (!String.own) String.own = function (%s) { return text; };\nmsg = String.own(text);"
ON_JVM = {SCRIPT: "msg = String(new java.util.concurrent.Phaser(3).getRegisteredParties());"}


class Children(str):
    """XML that replaces the children of an element."""


class Twice(dict):
    """Adds a copy of an element, with these settings."""


def entry(key, value):
    return Children(f"<entry><string>{key}</string><string>{value}</string></entry>")


def types(inbound, outbound):
    return {
        TRANSFORMER + "inboundDataType": inbound,
        TRANSFORMER + "outboundDataType": outbound,
        TRANSFORMER + "inboundProperties": None,
        TRANSFORMER + "outboundProperties": None,
    }


# `remedy` changes the settings of `fault`. If it is empty, fix_workspace() has the remedy.
Case = collections.namedtuple("Case", "fault remedy output inputs", defaults=(None, "ab", "ab"))


def changed(key, wrong, right, output="ab", inputs="ab", base=None):
    return Case((base or {}) | {key: wrong}, {key: right}, output, inputs)


CONTENT = "${message.encodedData}"
CASES = {
    "malformed-setting": changed("properties/encryptData", "yes", True),
    "unknown-setting": changed(TO + "colour", "red", None),
    "unsupported-security": changed(TO + "sslEnabled", True, False),
    "invalid-setting": changed(PORT, 99999, "@PORT@", base=LISTENER),
    "empty-setting": changed(FROM + "url", "", ROWS[FROM + "url"], "12", base=ROWS),
    "missing-secret": changed(FROM + "password", "__SECRET__", "secret", "12", base=ROWS),
    "missing-plugin": changed(DESTINATION + "transportName", "Fax Sender", "File Writer"),
    "duplicate-name": changed(
        DESTINATION[:-1], Twice(metaDataId=2), Twice(metaDataId=2, name="other"), "aabb"
    ),
    "missing-dependency": changed("exportData/dependencyIds/string", "absent", None),
    "invalid-column": changed(
        "properties/metaDataColumns/metaDataColumn/name",
        "MESSAGE_ID",
        "CONTROL_ID",
        base={"properties/metaDataColumns/metaDataColumn/type": "STRING"},
    ),
    "no-destination": changed(DESTINATION + "enabled", False, True),
    "insufficient-storage-mode": changed(MODE, "METADATA", "PRODUCTION", base=QUEUED),
    "rotation-reorders": changed(
        QUEUE + "rotate",
        True,
        False,
        base=QUEUED
        | {
            QUEUE + "threadCount": 2,
            QUEUE + "threadAssignmentVariable": "k",
            SCRIPT: "$c('k', 1);",
        },
    ),
    "source-queue-needed": changed(
        RECEIVING + "respondAfterProcessing", True, False, base=READER | {MODE: "RAW"}
    ),
    "unknown-response": changed(RECEIVING + "responseVariable", "d9", "d1"),
    "discarded-attachments": changed(
        "properties/storeAttachments", False, True, base={ATTACHMENTS + "type": "Entire Message"}
    ),
    "invalid-attachment-handler": changed(
        ATTACHMENTS + "properties",
        entry("regex.pattern0", "(a"),
        entry("regex.pattern0", "(a)"),
        base={ATTACHMENTS + "type": "Regex"},
    ),
    # Data types
    "invalid-batch": changed(
        TRANSFORMER + "inboundProperties/batchProperties/batchScript",
        "",
        "return reader.readLine();",
        inputs=["a\nb"],
        base={RECEIVING + "processBatch": True},
    ),
    "invalid-data-type": changed(
        TRANSFORMER + "inboundProperties/serializationProperties/columnWidths",
        Children("<int>x</int>"),
        Children("<int>1</int><int>1</int>"),
        "a,b\n",
        ["ab"],
        types("DELIMITED", "DELIMITED"),
    ),
    "missing-conversion": changed(
        TRANSFORMER + "outboundDataType",
        "JSON",
        "HL7V2",
        HL7,
        [HL7],
        types("HL7V2", "JSON") | {TRANSFORMER + "elements": Children()},
    ),
    "inbound-type-mismatch": changed(
        DESTINATION + "transformer/inboundDataType",
        "XML",
        "JSON",
        "{}",
        ["{}"],
        types("JSON", "JSON") | {DESTINATION + "transformer/outboundDataType": "JSON"},
    ),
    "content-type-mismatch": changed(
        TO + "contentType",
        "text/xml",
        "application/json",
        "application/json",
        ["{}"],
        HTTP | {DESTINATION + f"transformer/{side}boundDataType": "JSON" for side in ("in", "out")},
    ),
    # Files, ports, databases and topics
    "windows-path": Case({TO + "host": "D:/out/@NAME@"}, {}),
    "unmapped-path": Case({SCRIPT: "msg = FileUtil.read('D:/step.js').substring(0, 1);"}, {}, "mm"),
    "unusable-folder": changed(TO + "host", "@BOX@/step.js", "@BOX@/out/@NAME@"),
    "missing-folder": Case(READER, {}),
    "file-read-again": changed(FROM + "afterProcessingAction", "NONE", "DELETE", base=READER),
    "file-name-not-unique": changed(
        TO + "outputPattern",
        "${date.get('HHmm')}",
        "${date.get('HHmm')}${UUID}",
        "aa",
        "aa",
        {TO + "outputAppend": False},
    ),
    "shared-port": changed(PORT, 1, "@PORT@", base=LISTENER),
    "port-in-use": changed(PORT, "@TAKEN@", "@PORT@", base=LISTENER),
    "invalid-variable-value": Case(LISTENER | {PORT: "${port}"}, {}),
    "select-changes-rows": changed(
        FROM + "select",
        "UPDATE t SET done = 1 RETURNING id",
        ROWS[FROM + "select"],
        "12",
        base=ROWS,
    ),
    "update-ignores-row": changed(
        FROM + "update", "UPDATE t SET done = 1", ROWS[FROM + "update"], "12", base=ROWS
    ),
    "kafka-order": changed(QUEUE + "queueEnabled", False, True, base=RECORDS),
    "non-durable-topic": changed(FROM + "durableTopic", False, True, base=TOPIC),
    "shared-subscription": changed(FROM + "clientId", "subscriber", "@NAME@", base=TOPIC),
    # Templates
    "empty-template": changed(TEMPLATE, "", CONTENT),
    "invalid-template": changed(TEMPLATE, "#if(true)" + CONTENT, f"#if(true){CONTENT}#end"),
    "unknown-message-property": changed(TEMPLATE, "${message.id}", "${message.messageId}", "12"),
    "undefined-map-variable": Case(LISTENER | {TEMPLATE: "${ward}"}, {SCRIPT: "$c('ward', msg);"}),
    "unsupported-in-template": Case(
        {TEMPLATE: "${message.encodedData.chars()}"},
        {SCRIPT: "$c('v', String(msg.charCodeAt(0)));", TEMPLATE: "${v}"},
        "9798",
    ),
    # Scripts and steps
    "syntax-error": changed(SCRIPT, "msg = (msg;", "msg = (msg);"),
    "invalid-step": changed(MAPPER + "scope", "NOWHERE", "CHANNEL", "xx", base=MAPPED),
    "unquoted-text": changed(MAPPER + "mapping", "ADT", "'ADT'", "ADTADT", base=MAPPED),
    "operator-precedence": changed(
        RULE + "values",
        Children("<string>'a' || 'b'</string>"),
        Children("<string>'a'</string><string>'b'</string>"),
        inputs="acb",
        base={RULE + "field": "msg", RULE + "condition": "EQUALS"},
    ),
    "unreadable-script-file": changed(SCRIPT_FILE, "@BOX@/absent.js", "@BOX@/step.js", "AB"),
    "unchecked-script-file": Case({SCRIPT_FILE: "@BOX@/step.js"}, {}, "AB"),
    "stale-helper": changed(SCRIPT, HELPER % "", HELPER % "text"),
    "undefined-function": changed(
        SCRIPT, "msg = same(msg);", "function same(a) { return a; }\nmsg = same(msg);"
    ),
    "undeclared-variable": changed(
        SCRIPT, "msg = messageObject.getRawData();", "msg = connectorMessage.getRawData();"
    ),
    "unknown-destination": changed(
        SCRIPT, "destinationSet.removeAllExcept('None');", "destinationSet.removeAllExcept('none');"
    ),
    "unknown-channel": changed(
        SCRIPT,
        "router.routeMessage('absent', msg);",
        "msg = String(router.routeMessage('running', msg).getStatus());",
        "SENTSENT",
    ),
    "unknown-lookup-table": Case({SCRIPT: "msg = LookupHelper.get('Letters', msg);"}, {}, "AB"),
    "missing-configuration-key": Case({SCRIPT: "msg = $cfg('site');"}, {}, "NN"),
    "library-not-enabled": Case({SCRIPT: "msg = elsewhere(msg);"}, {}),
    "missing-template-context": Case({SCRIPT: "msg = narrow(msg);"}, {}),
    # Java
    "invalid-regex": changed(
        TEMPLATE,
        "${message.encodedData.replaceAll('(a', 'x')}",
        "${message.encodedData.replaceAll('(a)', 'x')}",
        "xb",
    ),
    "invalid-stylesheet": changed(
        XSLT + "template", STYLESHEET % "a[", STYLESHEET % "a", "xx", base=STYLED
    ),
    "unsupported-java-method": changed(
        SCRIPT,
        "com.mirth.connect.server.controllers.ControllerFactory.getFactory().createUserController();",
        "msg = $cfg('site');",
        "NN",
    ),
    "missing-resource": changed(RESOURCES, entry("absent", "absent"), Children()),
    "unreadable-resource": Case({RESOURCES: entry("Moved", "Moved")}, {}),
    "java-set-to-built-in": changed(
        RESOURCES, entry("millrace.javaMode", "[Java: Built-in]"), Children(), "33", base=ON_JVM
    ),
    "missing-java-class": Case(
        {
            RESOURCES: entry("Jars", "Jars"),
            SCRIPT: "msg = String(org.h2.util.StringUtils.toUpperEnglish(msg));",
        },
        {},
        "AB",
    ),
    # OIE
    "oie-no-streaming": changed(FROM + "streaming/enabled", True, False, base=READER),
    "oie-setting-variable": changed(FROM + "maxConnections", "${most}", 5, base=LISTENER),
}

WITHOUT_REMEDY = {
    "ignored-pruning-period": {MODE: "DISABLED", PRUNING + "pruneMetaDataDays": 1},
    "negative-pruning-period": {PRUNING + "pruneMetaDataDays": -1},
    "ineffective-setting": HTTP | QUEUED | {LONGEST_INTERVAL: 1},
    "response-with-source-queue": {RECEIVING + "respondAfterProcessing": False},
    "variable-out-of-scope": READER
    | {
        FROM + "afterProcessingAction": "MOVE",
        FROM + "moveToDirectory": "/${bed}",
        SCRIPT: "$c('bed', 1);",
    },
    "cannot-append": {TO + "temporary": True},
    "unsupported-lookup-method": {SCRIPT: "LookupHelper.createGroup('a');"},
    "missing-jdbc-driver": DATABASE | {TO + "url": "jdbc:acme:lab"},
    "jvm-needed": ON_JVM,
    "jvm-unavailable": {RESOURCES: entry("millrace.javaMode", "[Java: JVM]")},
    "obsolete-tls": DICOM | {TO + "tls": "3des"},
    "unused-keystore": DICOM | {TO + "keyStore": "/a"},
    "invalid-tls": LISTENER | {FROM + TLS + "enabled": True},
    "unverified-peer": SECURE | {TO + TLS + "hostnameVerificationEnabled": False},
    "missing-certificate": SECURE | {TO + TLS + "localCertificateAlias": "absent"},
    "oie-form-body": HTTP | {TO + "contentType": "application/x-www-form-urlencoded"},
    "oie-no-tls": SECURE,
    "oie-no-oauth": HTTP | {OAUTH + "enabled": True},
    "oie-queue-setting": HTTP | QUEUED | {LONGEST_INTERVAL: 60000},
    "oie-no-driver": DATABASE | {TO + "url": "jdbc:odbc:lab"},
    "oie-jms-provider": TOPIC
    | {
        FROM + "connectionFactoryClass": "org.apache.qpid.jms.JmsConnectionFactory",
        FROM + "connectionProperties": entry("remoteURI", "amqp://a,amqp://b"),
    },
}
PORTS = collections.defaultdict(reserve_port)


def put(root, path, value):
    """Sets the element at `path`, creating it if necessary. None deletes it."""
    if isinstance(value, tuple):
        return use_connector(root, path, *value)

    element = root
    for tag in path.split("/"):
        parent, element = element, next((each for each in element if each.tag == tag), None)
        if element is None:
            element = ET.SubElement(parent, tag)

    if value is None:
        parent.remove(element)
    elif isinstance(value, Children):
        element[:] = ET.fromstring(f"<a>{value}</a>")
    elif isinstance(value, Twice):
        parent.append(copy.deepcopy(element))
        for key, text in value.items():
            put(parent[-1], key, text)
    else:
        element.text = str(value).lower() if isinstance(value, bool) else str(value)


def channel_list(w, channels):
    """Returns channels from OIE that append each message to a file, but for the given settings."""
    output = {"host": "@BOX@/out/@NAME@", "outputPattern": "all", "template": CONTENT}
    base = ET.parse(w.channel("@NAME@", None, ("File Writer", "FileDispatcher", output))).getroot()
    put(base, "exportData/metadata/userId", 1)

    xml = ""
    for name, settings in channels.items():
        root = copy.deepcopy(base)
        for path, value in settings.items():
            put(root, path, value)
        text = ET.tostring(root, encoding="unicode").replace("@NAME@", name)
        xml += text.replace("@PORT@", str(PORTS[name])).replace("@TAKEN@", str(PORTS["running"]))
    return f"<list>{xml}</list>".replace("@BOX@", str(w.folder))


def raised(w):
    """Returns the codes that `validate` reports for the channel of the same name."""
    return {p["code"] for p in w.json("validate", code=None) if p["code"] in p["channels"]}


def import_shared(w, enabled_for, context, **configuration):
    def library(name, channel, context):
        ids = f"<enabledChannelIds><string>{channel}</string></enabledChannelIds>"
        xml = libraries(name, f"function {name}(a) {{ return a; }}", context, extra=ids)
        return w.file(xml.replace("codeTemplateLibraries>", "list>"))

    values = w.folder / "map.properties"
    values.write_text("".join(f"{key} = {value}\n" for key, value in configuration.items()))
    first = library("elsewhere", enabled_for, "SOURCE_FILTER_TRANSFORMER")
    second = library("narrow", "missing-template-context", context)
    w.run("import", "--accept", "all", values, first, second)


def prepare_workspace(w):
    (w.folder / "step.js").write_text("msg = msg.toUpperCase();")
    (w.folder / "jars").mkdir()
    receiver = LISTENER | {
        SOURCE: ("HTTP Listener", "HttpReceiver"),
        PORT: PORTS["content-type-mismatch"],
        SCRIPT: "msg = String($('headers').getHeader('Content-Type')).split(';')[0];",
        TO + "host": "@BOX@/out/content-type-mismatch",
    }
    publisher = {
        DESTINATION: ("JMS Sender", "JmsDispatcher"),
        TO + "destinationName": "${topic}",
        TO + "topic": True,
    }
    running = LISTENER | {RECEIVING + "responseVariable": "d1"}
    w.serve(
        w.file(channel_list(w, {"running": running, "receiver": receiver, "publisher": publisher}))
    )

    w.run("broker", "settings", f"port={reserve_port()}")
    w.run("broker", "online")
    w.run("add-resource", "--name", "Jars", "--directory", w.folder / "jars")
    w.run("add-resource", "--name", "Moved", "--directory", w.folder / "step.js")
    import_shared(w, "running", "CHANNEL_DEPLOY", port="66x")


def fix_workspace(w):
    shutil.copy("/usr/share/java/h2.jar", w.folder / "jars")
    w.run("remove-resource", "--name", "Moved")
    w.run("add-resource", "--name", "Moved", "--directory", w.marks)
    w.run("settings", "--set", f"pathMappings=D:={w.folder}")
    w.run("lookup", "import", "-", "--table", "Letters", stdin="key,value\na,A\nb,B\n")
    port = PORTS["invalid-variable-value"]
    import_shared(w, "library-not-enabled", "SOURCE_FILTER_TRANSFORMER", port=port, site="N")


def leave_input(w, name, case):
    """Prepares what a polling source reads."""
    if case.fault.get(SOURCE) == READER[SOURCE]:
        (w.folder / "in" / name).mkdir(parents=True)
        (w.folder / "in" / name / "file").write_text(case.inputs)
    elif case.fault.get(SOURCE) == ROWS[SOURCE]:
        database = sqlite3.connect(w.folder / f"{name}.db")
        database.executescript("CREATE TABLE t (id, done); INSERT INTO t VALUES (1, 0), (2, 0)")
        database.close()


def send_input(w, name, case):
    source = case.fault.get(SOURCE)
    if source == LISTENER[SOURCE]:
        connection = Mllp(PORTS[name])
        w.callback(connection.close)
        connection.socket.sendall(b"".join(b"\x0b%s\x1c\r" % text.encode() for text in case.inputs))
    elif source == TOPIC[SOURCE]:
        w.run("stop", "--channel", name)
        for file in w.files(case.inputs):
            w.run("send", "--channel", "publisher", "--source-map", f"topic={name}", file)
        w.run("start", "--channel", name)
    elif not source or source == RECORDS[SOURCE]:  # There is no Kafka to write to.
        for text in case.inputs:
            w.engine.session.call("messages.send", name, {"content": text})


@check
def each_remedy_gives_a_working_channel(w):
    prepare_workspace(w)
    rivals = {"listener": LISTENER | {PORT: 1}, "subscriber": TOPIC}
    faulty = {code: case.fault for code, case in CASES.items()}
    w.imports(channel_list(w, faulty | rivals))
    found = raised(w)
    # Only a deployment reads a new script file, or knows which channels are running.
    for code in "unreadable-script-file", "port-in-use":
        if f"[{code}]" in w.run("deploy", "--channel", code, code=1).stderr:
            found.add(code)
    expect(set(CASES) - found, set())

    fix_workspace(w)
    fixed = {code: case.fault | case.remedy for code, case in CASES.items() if case.remedy}
    w.imports(channel_list(w, fixed), "--replace")
    for code, case in CASES.items():
        leave_input(w, code, case)
        w.engine.session.call("deployment.apply", "Deploy", code, [])
        send_input(w, code, case)
    expect(raised(w), set())

    def wrong_outputs():
        outputs = {
            code: b"".join(file.read_bytes() for file in w.folder.glob(f"out/{code}/*"))
            for code in CASES
        }
        return {code: text for code, text in outputs.items() if text.decode() != CASES[code].output}

    poll(lambda: not wrong_outputs())
    expect(wrong_outputs(), {})


@check
def the_other_codes_are_raised(w):
    w.imports(channel_list(w, WITHOUT_REMEDY))
    w.run("settings", "--set", "scriptsMayUseNetwork=false")  # This rules out the JVM.
    expect(set(WITHOUT_REMEDY) - raised(w), set())


@check
def the_preview_names_its_obstacles(w):
    (w.folder / "step.js").write_text("msg = msg.toUpperCase();")
    w.imports(channel_list(w, {"a": {SCRIPT_FILE: "@BOX@/step.js"}}))
    preview = "preview", "--channel", "a", w.file("hello")
    assert "preview-not-allowed" in w.run(*preview, code=3).stderr
    assert "HELLO" in w.output(*preview, "--allow", "files")

    w.serve()
    setup = {"channel": {"id": "a", "name": "a"}, "calls": "{"}
    [problem] = w.engine.session.call("preview.preview", {"setup": setup})["problems"]
    expect(problem["diagnostic"]["code"], "preview-failed")


if __name__ == "__main__":
    sys.exit(main(__doc__, ImportSandbox))
