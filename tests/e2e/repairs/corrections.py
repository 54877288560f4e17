# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that an edited copy follows the rules of a repair."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import TESTS
from harness import apply_settings, check, expect, main
from repair_channels import accept, chain, destination, outcomes, reprocess
from scripted_peers import Http, Peer, http_sender, reply
from session import Session

# Drops a title line, and splits the rest at lines with ====.
SCRIPT = {
    "splitType": "JavaScript",
    "batchScript": """var line, lines = [];
        if (!$gc('isInBatch')) reader.readLine();
        while ((line = reader.readLine()) != null && line != '====') lines.push(line);
        $gc('isInBatch', line != null);
        return lines.length ? lines.join('\\n') : null;""",
}
HL7 = "MSH|^~\\&|A|B|C|D|20260102||ORU^R01|%d|P|2.5\rPID|1||7\r"
XML = "<all><group><order><order>1</order></order><order><id>2</id></order></group></all>"
CSV = "id,test\n1,K\n1,Na\n2,K\n"


def sample(case):
    return min((TESTS / "cases" / case / "messages").iterdir()).read_bytes().decode().strip()


def scripted(case, text=None):
    text = text or sample(case)
    return case, SCRIPT, f"title\n{text}\n====\n{text}\n"


def batches():
    """Returns the case whose data type is used, its batch settings, and a batch."""
    header = {"batchSkipRecords": 1}
    return [
        ("hl7_batch", {"splitType": "MSH_Segment"}, "FHS|^~\\&\r" + HL7 % 1 + HL7 % 2 + "FTS|1\r"),
        ("xml_batch_level", {"splitType": "Element_Name", "elementName": "order"}, XML),
        ("xml_batch_level", {"splitType": "Level", "level": 2}, XML),
        ("xml_batch_level", {"splitType": "XPath_Query", "query": "/all/group/order"}, XML),
        ("delimited_batch_delim", header | {"splitType": "Record"}, CSV),
        ("delimited_batch_delim", header | {"splitType": "Delimiter"}, CSV + "ENDMSG\n3,K\n"),
        (
            "delimited_batch_delim",
            header | {"splitType": "Grouping_Column", "batchGroupingColumn": "column1"},
            CSV,
        ),
        scripted("delimited_batch_delim", "1,K\n1,Na"),
        scripted("hl7_batch", HL7 % 1),
        scripted("xml_batch_level", XML),
        scripted("json_batch_js_first", '{\n"id": 1\n}'),
        scripted("raw_raw", "one\ntwo"),
        scripted("hl7v3_steps"),
        scripted("x12_steps"),
        scripted("ncpdp_pass"),
    ]


def batch_channel(box, peer, case, settings):
    """The receiver also gets the place in the batch, which must stay that of the original."""
    sender = http_sender(peer, content="${batchSequenceId} ${message.rawData}")
    file = box.channel("out", None, sender, settings={"processBatch": True})
    channel = ET.parse(file)
    transformer = channel.find("sourceConnector/transformer")
    example = ET.parse(TESTS / "cases" / case / "channel.xml").find("sourceConnector/transformer")
    properties = example.find("inboundProperties")
    apply_settings(properties.find("batchProperties"), settings)
    for side in "inbound", "outbound":
        transformer.find(side + "DataType").text = example.findtext("inboundDataType")
        own = transformer.find(side + "Properties")
        own[:], own.attrib = list(properties), properties.attrib
    channel.write(file)
    return file


def plan_of_edit(box, message_id, **members):
    selection = {"query": {"channelId": "out"}, "ids": [message_id]}
    request = {"messages": selection, "recipients": "Edited"} | members
    with Session(box.data) as session:
        return session.call("messages.planReprocess", [request])[0]


def send_edited(box, message_id, text, **members):
    box.send_all("out", [text], reprocessing={"messageId": message_id}, **members)


def send_unchanged(box, message_id):
    """Does what the window does: the copy has the Raw content and the source map of the original."""
    with Session(box.data) as session:
        source = session.call("messages.loadMessage", "out", message_id)["connectorMessages"][0]
        message = {
            "content": source["raw"]["data"],
            "sourceMap": source["sourceMap"],
            "reprocessing": {"messageId": message_id},
        }
        session.call("messages.send", "out", message)


@check
def an_unchanged_copy_gives_what_processing_again_gives(box):
    peer = Peer(box, Http)
    for case, settings, text in batches():
        peer.answer, peer.received = reply(500), []
        box.serve(batch_channel(box, peer, case, settings))
        box.send_all("out", [text])
        first, peer.received = peer.received, []
        assert len(first) in (2, 3), (case, settings, first)

        reprocess(box, "--process-again")
        expect(peer.received, first)

        accept(peer)
        for message in box.engine.messages("out"):
            send_unchanged(box, message["messageId"])
        expect(peer.received, first)
        box.run("delete-messages", "--channel", "out", "--all", "--restart")


@check
def an_edit_that_adds_records_is_reported_and_still_not_split(box):
    peer = Peer(box, Http, reply(500))
    settings = {"splitType": "Record", "batchSkipRecords": 1}
    box.serve(batch_channel(box, peer, "delimited_batch_delim", settings))
    box.send_all("out", ["id,test\n1,K\n"])
    expect(plan_of_edit(box, 1, editedContent="1,Na\n")["addedRecords"], None)
    assert plan_of_edit(box, 1, editedContent="1,K\n2,Na\n")["addedRecords"]["skipsHeader"]

    accept(peer)
    with Session(box.data) as session:
        source = session.call("messages.loadMessage", "out", 1)["connectorMessages"][0]
    send_edited(box, 1, "1,K\n2,Na\n", sourceMap=source["sourceMap"])
    [received] = peer.received
    assert received.split()[1:] == [b"1,K", b"2,Na"], received


@check
def a_record_that_is_sent_as_a_batch_and_taken_for_its_header_is_reported(box):
    settings = {"splitType": "Record", "batchSkipRecords": 1}
    box.serve(batch_channel(box, Peer(box, Http), "delimited_batch_delim", settings))
    done = box.run("send", "--channel", "out", "-", stdin=b"1,K\n", code=None)
    assert done.returncode != 0 and b"found no message" in done.stderr, done


@check
def a_correction_gets_the_values_of_a_skipped_destination(box):
    index, lab = Peer(box, Http, reply(200, b"E-77")), Peer(box, Http, reply(500))
    ask = destination(box, http_sender(index), response="$c('id', String(response.getMessage()));")
    sender = http_sender(lab, content="patient=${patient} ${message.rawData}")
    box.serve(chain(box, ask, destination(box, sender, "$co('patient', $('id'));")))
    box.send_all("out", ["K 41"])
    expect(plan_of_edit(box, 1)["skippedWithValues"], [1])
    expect(plan_of_edit(box, 1, destinations=[1, 2])["skippedWithValues"], [])

    accept(index, lab)
    send_edited(box, 1, "K 4.1")
    expect((index.received, lab.received), ([], [b"patient=E-77 K 4.1"]))


@check
def a_message_that_waits_in_a_later_channel_is_corrected_there(box):
    peer = Peer(box, Http, reply(503))
    later = box.channel("later", None, http_sender(peer, queueEnabled=True, retryIntervalMillis=20))
    box.serve(
        later, box.channel("out", None, ("Channel Writer", "VmDispatcher", {"channelId": "later"}))
    )
    box.send_all("out", ["1", "2 wrong", "3"])
    place = plan_of_edit(box, 2)["waitingElsewhere"]
    expect((place["channelId"], place["messageId"]), ("later", 2))

    try:
        send_edited(box, 2, "2 right")
    except RuntimeError as error:
        assert "Correct it there" in str(error), error
    expect(outcomes(box), ["waiting"] * 3)


if __name__ == "__main__":
    sys.exit(main(__doc__))
