# SPDX-License-Identifier: GPL-3.0-or-later
"""Translates a scenario into channel files and AS4 settings."""

import copy
import json
import xml.etree.ElementTree as ET

from harness import use_connector

from . import TESTS
from .peers import CREDENTIAL, END_OF_RECORD
from .scenario import Channel, Destination, FileStyle, Mode, Queue, Template, Transport

TEMPLATES = {
    Template.PLAIN: "${message.encodedData}",
    Template.UNSET_VARIABLE: "${message.encodedData}#if(!$message.encodedData.contains('ZOP|'))${neverSet}#end",
    Template.REPEAT_OPTIONAL_SEGMENT: "${message.encodedData}${message.encodedData.substring($message.encodedData.indexOf('ZOP|'))}",
}
SCRIPT_TAGS = {
    "filter": "com.mirth.connect.plugins.javascriptrule.JavaScriptRule",
    "transformer": "com.mirth.connect.plugins.javascriptstep.JavaScriptStep",
    "responseTransformer": "com.mirth.connect.plugins.javascriptstep.JavaScriptStep",
}
ID_COLUMN = "<metaDataColumn><name>SOURCE</name><type>STRING</type><mappingName>mirth_source</mappingName></metaDataColumn>"
ATTACHMENT_HANDLER = r"""<handler><type>Regex</type><properties>
    <entry><string>regex.pattern0</string><string>\|ED\|DOC\|\|(\w+)</string></entry>
    <entry><string>regex.mimetype0</string><string>text/plain</string></entry></properties></handler>"""
PRUNE_AT_ONCE = """<exportData><metadata><enabled>true</enabled><pruningSettings>
    <pruneMetaDataDays>0</pruneMetaDataDays></pruningSettings></metadata></exportData>"""
AUTHORIZATION = "<entry><string>Authorization</string><list><string>Bearer ${lateCredential}</string></list></entry>"
ROUTE = """var text = connectorMessage.getEncodedData(), id = String(text).split('|')[3];
router.routeMessage(%s.indexOf(id) >= 0 ? 'misspelled' : '%s', text);"""
LONG_TIMEOUT_MS = 600_000  # A busy machine must not look like a silent peer.


def assign(parent, **settings):
    for key, value in settings.items():
        element = (parent.findall(key) or parent.findall(".//" + key))[0]
        element.text = str(value).lower() if isinstance(value, bool) else str(value)


def set_transport(connector, name, defaults, settings):
    use_connector(connector, "", name, defaults)
    assign(connector.find("properties"), **settings)


def add_script(connector, stage, script):
    elements = connector.find(stage + "/elements")
    element = ET.SubElement(elements, SCRIPT_TAGS[stage], version="4.5.2")
    for tag, text in (
        ("sequenceNumber", str(len(elements) - 1)),
        ("enabled", "true"),
        ("script", script),
    ):
        ET.SubElement(element, tag).text = text


def is_one_of(ids):
    return f"{json.dumps(ids)}.indexOf(msg['MSH']['MSH.4']['MSH.4.1'].toString()) >= 0"


def source_transport(channel, sender):
    stage = "Destinations completed" if channel.reports_destinations else "Before processing"
    listener = dict(host="127.0.0.1", port=sender.port, responseVariable=f"Auto-generate ({stage})")
    match channel.source:
        case Transport.TCP:
            return "TCP Listener", "TcpReceiver", listener | dict(charsetEncoding="UTF-8")
        case Transport.HTTP:
            return "HTTP Listener", "HttpReceiver", listener
        case Transport.FILE:
            return (
                "File Reader",
                "FileReceiver",
                dict(
                    host=sender.folder,
                    afterProcessingAction="DELETE",
                    checkFileAge=False,
                    pollingFrequency=100,
                    charsetEncoding="UTF-8",
                ),
            )
        case Transport.CHANNEL | Transport.ROUTER:
            return "Channel Reader", "VmReceiver", {}
        case Transport.JMS:
            return (
                "JMS Listener",
                "JmsReceiver",
                dict(destinationName=channel.name, reconnectIntervalMillis=100),
            )
        case Transport.PUBLISHER:
            return (
                "JMS Listener",
                "JmsReceiver",
                dict(destinationName="client." + channel.name, reconnectIntervalMillis=100),
            )


def destination_transport(destination, peer):
    template, charset, style = (
        TEMPLATES[destination.template],
        destination.charset,
        destination.file_style,
    )
    match destination.transport:
        case Transport.TCP:
            return (
                "TCP Sender",
                "TcpDispatcher",
                dict(
                    remotePort=peer.port,
                    template=template,
                    charsetEncoding=charset,
                    sendTimeout=LONG_TIMEOUT_MS,
                    responseTimeout=LONG_TIMEOUT_MS,
                ),
            )
        case Transport.HTTP:
            return (
                "HTTP Sender",
                "HttpDispatcher",
                dict(
                    host=peer.url, content=template, charset=charset, socketTimeout=LONG_TIMEOUT_MS
                ),
            )
        case Transport.FILE:
            return (
                "File Writer",
                "FileDispatcher",
                dict(
                    host=peer.folder,
                    outputPattern=(
                        "0.hl7" if style is FileStyle.APPEND else "${message.messageId}.hl7"
                    ),
                    outputAppend=style is FileStyle.APPEND,
                    temporary=style is FileStyle.TEMPORARY,
                    errorOnExists=style is FileStyle.EXCLUSIVE,
                    template=template + END_OF_RECORD,
                    charsetEncoding=charset,
                ),
            )
        case Transport.AS4:
            return (
                "AS4 Sender",
                "As4Sender",
                dict(exchangeProfile=destination.name, template=template),
            )
        case Transport.CHANNEL:
            return (
                "Channel Writer",
                "VmDispatcher",
                dict(channelId=destination.target.name, channelTemplate=template),
            )
        case Transport.ROUTER:
            script = ROUTE % (json.dumps(destination.misroutes), destination.target.name)
            return "JavaScript Writer", "JavaScriptDispatcher", dict(script=script)
        case Transport.JMS:
            return (
                "JMS Sender",
                "JmsDispatcher",
                dict(destinationName=destination.target.name, template=template),
            )
        case Transport.PUBLISHER:
            return (
                "Document Publisher",
                "DocumentPublisher",
                dict(documentType="hl7", recipient=destination.target.name, template=template),
            )


def configure_destination(connector, number, destination, peer):
    set_transport(connector, *destination_transport(destination, peer))
    assign(
        connector,
        metaDataId=number,
        name=destination.name,
        waitForPrevious=not destination.starts_chain,
        queueEnabled=destination.queue is not Queue.NEVER,
        sendFirst=destination.queue is Queue.ON_FAILURE,
        retryCount=destination.retries,
        retryIntervalMillis=100,
        regenerateTemplate=destination.regenerates,
        reattachAttachments=destination.reattaches,
    )
    if destination.needs_credential:
        connector.find("properties/headers").append(ET.fromstring(AUTHORIZATION))
    if destination.filters:
        add_script(connector, "filter", f"return !({is_one_of(destination.filters)});")
    if destination.throws_on:
        add_script(
            connector,
            "transformer",
            f"if ({is_one_of(destination.throws_on)}) throw new Error('planned');",
        )
    if destination.deletes_pid:
        add_script(connector, "transformer", "delete msg.PID;")


def channel_xml(channel, sender, peers):
    """Returns the file of a channel, whose ID is its name."""
    root = ET.parse(TESTS / "bench/channels/load_production_1.xml").getroot()
    for scripts in root.findall(".//elements"):
        scripts.clear()
    assign(
        root,
        id=channel.name,
        name=channel.name,
        nextMetaDataId=len(channel.destinations) + 1,
        messageStorageMode=channel.mode.name,
        removeContentOnCompletion=channel.removes_content,
    )
    root.find("properties/metaDataColumns").append(ET.fromstring(ID_COLUMN))
    root.append(ET.fromstring(PRUNE_AT_ONCE))
    if channel.extracts_attachments:
        root.find("properties/attachmentProperties")[:] = list(ET.fromstring(ATTACHMENT_HANDLER))
    source, connectors = root.find("sourceConnector"), root.find("destinationConnectors")
    set_transport(source, *source_transport(channel, sender))
    assign(
        source,
        respondAfterProcessing=not channel.has_source_queue,
        processBatch=channel.splits_batches,
        firstResponse=channel.answers_with_first,
    )
    connectors[:] = [copy.deepcopy(connectors[0]) for _ in channel.destinations]
    for number, (connector, destination) in enumerate(zip(connectors, channel.destinations), 1):
        configure_destination(connector, number, destination, peers.get(destination.name))
    return ET.tostring(root).replace(b"\r", b"&#13;")


def draft_xml(channel, sender, peers):
    """Returns a version with another name, which would filter every message if it ran."""
    root = ET.fromstring(channel_xml(channel, sender, peers))
    assign(root, name=channel.name + " draft")
    add_script(root.find("sourceConnector"), "filter", "return false;")
    return ET.tostring(root)


def login_xml(sender):
    """Returns the file of the channel "login", which sets the credential whenever it gets a message."""
    nowhere = Destination(
        "none", Transport.CHANNEL, target=Channel("none", Transport.CHANNEL, Mode.DISABLED)
    )
    root = ET.fromstring(
        channel_xml(
            Channel("login", Transport.CHANNEL, Mode.DISABLED, destinations=[nowhere]), sender, {}
        )
    )
    add_script(
        root.find("sourceConnector"),
        "filter",
        f"globalMap.put('lateCredential', '{CREDENTIAL}'); return false;",
    )
    return ET.tostring(root)


def as4_json(destinations, peers):
    """Returns a profile for each destination, without security so that the peer can read the payload."""
    off = {"enabled": False}
    policy = {
        "name": "plain",
        "security": {"sign": off, "encrypt": off},
        "compressPayloads": False,
        "receipts": off | {"signed": False, "nonRepudiation": False},
        "retry": {"count": 1000, "intervalSec": 1, "factor": 1},
    }
    profiles = [
        {
            "name": each.name,
            "policy": "plain",
            "direction": "outbound",
            "binding": "push",
            "own": {"id": "lab", "role": "Sender"},
            "partner": {"id": each.name, "role": "Receiver"},
            "service": "urn:example:results",
            "action": "Deliver",
            "http": {"url": peers[each.name].url},
        }
        for each in destinations
    ]
    return json.dumps({"policies": [policy], "profiles": profiles}).encode()
