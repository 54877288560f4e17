#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What fails when a message is damaged or nobody has it, judged by what the receivers get."""

import json
import pathlib
import socketserver
import sys
import urllib.error
import urllib.request
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from driver import Mllp, reserve_port, until
from harness import QUEUED, SOURCE, check, expect, main
from repair_channels import chain, destination, outcomes, reprocess, script_writer
from scripted_peers import Http, Peer, http_sender, reply, with_hl7
from warning_checks import HTTP, TCP, codes_of, local_source, tcp_sender

MSH = "MSH|^~\\&|A||B||||ADT^A01|%d|P|2.5\r"
WARD = "$c('ward', LookupHelper.get('wards', 'A', 'none'));"
ATTACHED = "$c('v', 'x'); $c('t', addAttachment('csv', 'text/plain').getAttachmentId());"
RESPONSE = SOURCE + "properties/sourceConnectorProperties/responseVariable"
EARLY, LATE = "Auto-generate (After source transformer)", "Auto-generate (Destinations completed)"


def receivers(box, count=1):
    return [Peer(box, Http, reply(200)) for _ in range(count)]


def rows(box, name="out", number=0):
    return box.engine.messages(name)[number]["connectorMessages"]


def statuses(box, name="out", number=0):
    return [row["status"] for row in rows(box, name, number)]


def create_wards(box):
    (box.folder / "wards.csv").write_text("key,value\nA,North\n")
    box.run("lookup", "import", box.folder / "wards.csv")


def acknowledgment(box, response, *destinations, step="1;"):
    """Sends one message to an HL7 channel with these destinations, and returns MSA-1."""
    port = reserve_port()
    source = local_source(TCP, port)
    file = chain(box, *destinations, source=source, step=step, settings={RESPONSE: response})
    box.serve(with_hl7(file))
    return Mllp(port).send((MSH % 1).encode()).partition(b"MSA|")[2][:2].decode()


@check
def a_text_of_several_lines_stays_in_its_field_of_the_acknowledgment(box):
    port = reserve_port()
    step = r"""responseMap.put('ack', ACKGenerator.generateAckResponse(
        connectorMessage.getRawData(), 'AE', 'No ward\r\n\tat line 2\nPID is bad\rERR|PID^1^3'));"""
    source = local_source(TCP, port)
    box.serve(with_hl7(box.channel("out", source, step=step, settings={RESPONSE: "ack"})))
    segments = Mllp(port).send((MSH % 1).encode()).splitlines()
    expect(segments[1:3], [b"MSA|AE|1|No ward\\.br\\\tat line 2\\.br\\PID is bad", b"ERR|PID^1^3"])


def ward_sender(box, peer, **members):
    return destination(box, http_sender(peer, content="ward=${ward}"), **members)


@check
def damage_in_the_source_fails_each_destination_that_does_not_filter(box):
    peers = receivers(box, 4)
    queued = http_sender(peers[2], content="ward=${ward}", **QUEUED)
    late = QUEUED | {"regenerateTemplate": True, "includeFilterTransformer": True}
    code = acknowledgment(
        box,
        EARLY,
        ward_sender(box, peers[0]),
        ward_sender(box, peers[1], rule="return false;"),
        destination(box, queued),
        destination(box, http_sender(peers[3], content="ward=${ward}", **late)),
        step=WARD,
    )
    box.wait_for("out", queued=0)
    expect([peer.received for peer in peers], [[]] * 4)
    expect(code, "AA")
    expect(statuses(box), ["TRANSFORMED", "ERROR", "FILTERED", "ERROR", "ERROR"])
    failed = json.dumps(rows(box)[1])
    for part in "not-sent", "ward=none", "no lookup table", "Create the table":
        assert part in failed, (part, failed)

    create_wards(box)
    reprocess(box, "--process-again")
    box.wait_for("out", queued=0)
    sent = [b"ward=North"]
    expect([peer.received for peer in peers], [sent, [], sent, sent])
    expect((outcomes(box), codes_of(box, "out")), (["delivered"], [[]]))


@check
def a_right_lookup_is_sent(box):
    create_wards(box)
    (peer,) = receivers(box)
    expect(acknowledgment(box, LATE, ward_sender(box, peer), step=WARD), "AA")
    expect(peer.received, [b"ward=North"])


@check
def damage_in_a_destination_leaves_the_rest_of_its_chain(box):
    first, second = receivers(box, 2)
    code = acknowledgment(
        box, LATE, ward_sender(box, first, step=WARD), destination(box, http_sender(second))
    )
    expect((first.received, second.received), ([], [(MSH % 1).encode()]))
    expect((code, statuses(box)), ("AE", ["TRANSFORMED", "ERROR", "SENT"]))


@check
def damaged_content_is_sent_once_and_only_by_choice(box):
    (peer,) = receivers(box)
    sender = http_sender(peer, content="ward=${ward}", **QUEUED)
    box.serve(chain(box, destination(box, sender), step=WARD))
    box.send("out", b"a")
    asked = box.run("reprocess", "--channel", "out", "--all", code=None)
    assert asked.returncode != 0 and b"damaged" in asked.stderr, asked
    expect(peer.received, [])

    reprocess(box, "--stored-content")
    box.wait_for("out", sent=1)
    box.send("out", b"b")
    expect((peer.received, outcomes(box)), ([b"ward=none"], ["delivered", "failed"]))


@check
def a_chosen_level_stays(box):
    (peer,) = receivers(box)
    box.run("warnings", "--set", "lookup-incomplete=warn", "--yes")
    expect(acknowledgment(box, LATE, ward_sender(box, peer), step=WARD), "AA")
    expect(peer.received, [b"ward=none"])


@check
def what_a_script_lacks_is_not_sent(box):
    """Each case is a damaged channel and a right one: its step, its settings, and what arrives."""
    headers = {"useHeadersVariable": True, "headersVariable": "h"}
    entry = "<entry><string>X-Id</string><list><string>${t}</string></list></entry>"
    token_header = {"headers": ET.XML(f'<headers class="linked-hash-map">{entry}</headers>')}
    cases = {
        "member-of-text": ("$c('j', '{\"a\":1}'); $c('v', $('j').a || 0);", {}, None),
        "parsed": ("$c('j', '{\"a\":1}'); $c('v', JSON.parse($('j')).a + '');", {}, b"1"),
        "variable-not-a-map": ("$c('v', 'x'); $c('h', 'A: 1');", headers, None),
        "attachment-in-setting": (ATTACHED, token_header, None),
        "token-of-the-sender": (
            "$c('v', 'x'); $c('t', '${ATTACH:a}');",
            token_header,
            b"x",
        ),
        "no-headers": ("$c('v', 'x'); $c('h', '');", headers, b"x"),
    }
    peers = dict(zip(cases, receivers(box, len(cases))))
    box.serve(
        *(
            box.channel(name, None, http_sender(peers[name], content="${v}", **settings), step)
            for name, (step, settings, _) in cases.items()
        )
    )
    for name, (_, _, content) in cases.items():
        box.send(name, b"a")
        expect((name, peers[name].received), (name, [content] if content else []))
        assert content or name in codes_of(box, name)[0], [row["errors"] for row in rows(box, name)]


@check
def a_script_cannot_route_damage_past_the_check(box):
    (peer,) = receivers(box)
    step = WARD + "router.routeMessage('next', 'ward=' + $('ward'));"
    box.serve(box.channel("next", None, http_sender(peer)), box.channel("out", step=step))
    box.send("out", b"a")
    expect(peer.received, [])
    reprocess(box, "--process-again", name="next")
    expect((peer.received, codes_of(box, "next")), ([], [["routed-damage"]]))


@check
def a_damaged_reply_is_withheld_unless_a_receiver_has_the_message(box):
    peer, answering = Peer(box, Http, reply(200)), Peer(box, Http, reply(200, b"undefined"))
    damaged = "$r('r', 'dose=' + msg.dose);"
    made = "$r('r', ResponseFactory.getSentResponse('dose=' + msg.dose));"
    echo = "$r('r', 'dose=' + msg);"
    answers = "return 'dose=' + {}.dose;"
    write = f"FileUtil.write('{box.folder}/kept', false, 'a');"
    folder = f"new java.io.File('{box.folder}/made').mkdir();"
    passed = (200, b"dose=undefined")
    # For each channel: its step, destination, response, request, reply and whether it fails.
    cases = {
        "text": (damaged, None, "r", b"a", (500, b""), True),
        "object": (made, None, "r", b"a", (500, b""), True),
        "delivered": (damaged, http_sender(peer), "r", b"a", passed, True),
        "answered": ("1;", script_writer(answers), "d1", b"a", (500, b""), True),
        "written": ("1;", script_writer(write + answers), "d1", b"a", passed, True),
        "buffered": ("1;", script_writer("$gc('k', 'a');" + answers), "d1", b"a", passed, True),
        "folder-by-step": (folder, script_writer(answers), "d1", b"a", passed, True),
        "written-by-step": (write + damaged, None, "r", b"a", passed, True),
        "echo": (echo, None, "r", b"undefined", passed, False),
        "relayed": ("1;", http_sender(answering), "d1", b"a", (200, b"undefined"), False),
    }
    ports = {name: reserve_port() for name in cases}
    box.serve(
        *(
            box.channel(name, local_source(HTTP, ports[name]), sender, step, {RESPONSE: response})
            for name, (step, sender, response, *_) in cases.items()
        )
    )
    for name, (*_, body, expected, fails) in cases.items():
        url = f"http://127.0.0.1:{ports[name]}/"
        request = urllib.request.Request(url, body, {"Content-Type": "text/plain"})
        try:
            answer = urllib.request.urlopen(request)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            expect((name, answer.status, answer.read()), (name, *expected))
        expect((name, codes_of(box, name)), (name, [["undefined-in-reply"] if fails else []]))
        expect((name, outcomes(box, name) == ["failed"]), (name, fails))

    reprocess(box, "--process-again", name="delivered")
    expect(peer.received, [b"a"])


def play_lost_route(box, destinations, step, expected):
    target = receivers(box)[0]
    expect(acknowledgment(box, LATE, *destinations, step=step), expected)
    expect((outcomes(box), codes_of(box, "out")), (["failed"], [["routing-failed"]]))

    box.serve(box.channel("next", None, http_sender(target)))
    reprocess(box, "--process-again", "--include", "accepted")
    expect((target.received, outcomes(box)), ([b"x"], ["delivered"]))


ROUTE = "router.routeMessage('next', 'x');"


@check
def a_lost_route_of_the_source_fails_by_itself(box):
    (peer,) = receivers(box)
    play_lost_route(box, [destination(box, http_sender(peer))], ROUTE, "AA")
    expect(len(peer.received), 1)


@check
def a_lost_route_of_a_destination_fails_by_itself(box):
    (peer,) = receivers(box)
    chained = [destination(box, script_writer(ROUTE)), destination(box, http_sender(peer))]
    play_lost_route(box, chained, "1;", "AA")
    expect(len(peer.received), 1)


@check
def a_lost_route_of_a_filter_fails_by_itself(box):
    (peer,) = receivers(box)
    rule = ROUTE + "return false;"
    play_lost_route(box, [destination(box, http_sender(peer), rule=rule)], "1;", "AR")
    expect(peer.received, [])


@check
def a_script_may_take_another_route(box):
    (peer,) = receivers(box)
    step = (
        "if (router.routeMessage('next', 'x').getStatus() == Status.ERROR)"
        " router.routeMessage('spare', 'x');"
    )
    box.serve(box.channel("spare", None, http_sender(peer)), box.channel("out", step=step))
    box.send("out", b"a")
    expect((peer.received, outcomes(box)), ([b"x"], ["unconfirmed"]))
    assert set(codes_of(box, "out")[0]) <= {"routing-error-read", "routing-failed"}


@check
def a_lost_route_of_a_reader_stays_failed(box):
    settings = {"script": ROUTE + "return 'a';", "pollOnStart": True, "pollingFrequency": 3600000}
    box.serve(box.channel("out", ("JavaScript Reader", "JavaScriptReceiver", settings)))
    until(lambda: outcomes(box) not in ([], ["waiting"]), "the message")
    expect((outcomes(box), codes_of(box, "out")), (["failed"], [["input-routing-failed"]]))
    box.run("reprocess", "--channel", "out", "--all", "--process-again", code=None)
    expect(outcomes(box), ["failed"])


@check
def a_misspelled_destination_fails_and_a_disabled_one_does_not(box):
    first, second, third = receivers(box, 3)

    def deploy(names):
        senders = [destination(box, http_sender(peer)) for peer in (first, second, third)]
        senders[2].find("enabled").text = "false"
        box.serve(chain(box, *senders, step=f"destinationSet.removeAllExcept({names});"))

    deploy(["D1", "D 2"])
    box.send("out", b"a")
    expect((first.received, outcomes(box)), ([b"a"], ["failed"]))
    deploy(["D1", "D2", "D3"])
    reprocess(box, "--process-again")
    expect((first.received, second.received, outcomes(box)), ([b"a"], [b"a"], ["delivered"]))
    expect(codes_of(box, "out"), [["disabled-destination"]])


@check
def a_failure_in_a_channel_without_storage_is_kept_by_its_sender(box):
    peer = Peer(box, Http, reply(500))
    target = box.channel(
        "next", None, http_sender(peer), settings={"properties/messageStorageMode": "DISABLED"}
    )
    writer = "Channel Writer", "VmDispatcher", {"channelId": "next"}
    box.serve(target, box.channel("out", None, writer))
    box.send("out", b"a")
    expect((outcomes(box), codes_of(box, "out")), (["failed"], [["unstored-target-failed"]]))
    peer.answer = reply(200)
    reprocess(box, "--stored-content", "--include", "accepted")
    expect((peer.received, outcomes(box)), ([b"a", b"a"], ["unconfirmed"]))


@check
def a_lost_route_in_a_channel_without_storage_is_kept_by_its_sender(box):
    target = box.channel(
        "middle", step=ROUTE, settings={"properties/messageStorageMode": "DISABLED"}
    )
    box.serve(
        target,
        box.channel("out", None, ("Channel Writer", "VmDispatcher", {"channelId": "middle"})),
    )
    box.send("out", b"a")
    expect((outcomes(box), codes_of(box, "out")), (["failed"], [["unstored-target-failed"]]))


class AcknowledgesTwice(socketserver.StreamRequestHandler):
    """Commits each message, and keeps the connection for a second acknowledgment."""

    def handle(self):
        frame = b""
        self.server.connection = self.wfile
        for byte in iter(lambda: self.rfile.read(1), b""):
            frame += byte
            if byte == b"\x1c":
                self.server.received.append(frame.split(b"|")[9])
                answer(self.server, b"CA|" + self.server.received[-1])
                frame = b""


def answer(peer, verdict):
    peer.connection.write(b"\vMSH|^~\\&|||||||ACK|9|P|2.5\rMSA|%s\r\x1c\r" % verdict)


def play_second_acknowledgments(box, **settings):
    peer = Peer(box, AcknowledgesTwice)
    settings |= {"keepConnectionOpen": True, "sendTimeout": 0}
    box.serve(with_hl7(box.channel("out", None, tcp_sender(peer, **settings))))
    box.send_all("out", [MSH % 1, MSH % 2])
    box.wait_for("out", sent=2)
    answer(peer, b"AA|2")
    answer(peer, b"AE|1|Unknown ward")
    until(lambda: outcomes(box) != ["delivered"] * 2, "the rejection")
    return peer


@check
def a_second_acknowledgment_fails_the_message_that_it_names(box):
    peer = play_second_acknowledgments(box, **QUEUED)
    expect(outcomes(box), ["failed", "delivered"])
    failed = json.dumps(rows(box)[1])
    assert "refused" in failed and "Unknown ward" in failed, failed
    reprocess(box, "--stored-content")
    box.wait_for("out", sent=2)
    expect((peer.received, outcomes(box)), ([b"1", b"2", b"1"], ["delivered"] * 2))


@check
def a_rejection_of_a_shared_control_id_repeats_no_message(box):
    peer = Peer(box, AcknowledgesTwice)
    box.serve(
        with_hl7(box.channel("out", None, tcp_sender(peer, keepConnectionOpen=True, sendTimeout=0)))
    )
    box.send_all("out", [MSH % 7 + "PID|1||A", MSH % 7 + "PID|1||B"])
    answer(peer, b"AE|7")
    until(lambda: outcomes(box) == ["failed"] * 2, "the rejection")
    box.run("reprocess", "--channel", "out", "--all", "--stored-content", code=None)
    expect((peer.received, outcomes(box)), ([b"7", b"7"], ["failed"] * 2))


@check
def without_validation_a_second_acknowledgment_leaves_it_unconfirmed(box):
    play_second_acknowledgments(box, validateResponse=False)
    expect(outcomes(box), ["unconfirmed", "delivered"])


@check
def a_document_without_a_subscriber_is_not_delivered(box):
    box.run("document-types", "--save", "Order")
    box.serve(
        box.channel(
            "out", None, ("Document Publisher", "DocumentPublisher", {"documentType": "Order"})
        )
    )
    box.send("out", b"<order/>")
    until(lambda: outcomes(box) != ["waiting"], "the broker")
    expect(outcomes(box), ["filtered"])
    published = box.run("publish", "--type", "Order", "-", stdin=b"<order/>")
    assert json.loads(published.stdout)["discarded"] and b"subscriber" in published.stderr
    until(lambda: '"discarded"' in box.output("status", "--json", code=None), "Needs attention")


if __name__ == "__main__":
    sys.exit(main(__doc__))
