#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: dcmtk iproute2 openssl
# python: pillow
"""Tests the DICOM Listener and Sender against storescu, echoscu and storescp."""

import base64
import io
import json
import pathlib
import random
import re
import socket
import subprocess
import sys

from PIL import Image

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import dicom_wire as wire
from certificates import Authority
from driver import reserve_port
from harness import check, expect, main, program

IDENTITY = {0x00080016: wire.CAPTURE, 0x00080018: b"1.2.3.4"}
SMALL = wire.elements(IDENTITY)
IMAGE = wire.elements(
    IDENTITY
    | {
        0x00100010: b"DOE^JANE",
        0x00280002: 1,
        0x00280004: b"MONOCHROME2 ",
        0x00280010: 256,
        0x00280011: 256,
        0x00280100: 16,
        0x00280101: 16,
        0x00280102: 15,
        0x00280103: 0,
        0x7FE00010: random.Random(1).randbytes(1 << 17),
    }
)


def tool(name, *arguments, succeeds=True):
    done = subprocess.run(
        [program(name), *map(str, arguments)], capture_output=True, text=True, timeout=90
    )
    assert (done.returncode == 0) == succeeds, done.stdout + done.stderr
    return done.stdout + done.stderr


def image(box, *converter):
    (box.folder / "bare").write_bytes(IMAGE)
    tool(*converter, "-f", "-ti", box.folder / "bare", box.folder / "image.dcm")
    return box.folder / "image.dcm"


def data_set(file):
    return file[144 + int.from_bytes(file[140:144], "little") :]


def listener(port, **settings):
    return (
        "DICOM Listener",
        "DICOMReceiver",
        {"host": "127.0.0.1", "port": port, "requestTo": 0} | settings,
    )


def sender(port, **settings):
    return (
        "DICOM Sender",
        "DICOMDispatcher",
        {
            "port": port,
            "template": "${message.rawData}",
            "acceptTo": 0,
            "queueEnabled": True,
            "sendFirst": True,
            "retryIntervalMillis": 600000,
        }
        | settings,
    )


def archive(box, *options):
    """Starts storescp. Returns its port and the file that it will write."""
    port = reserve_port()
    folder = box.folder / str(port)
    folder.mkdir()
    box.peer(["storescp", "+B", "-dhl", "-od", folder, *options, port], port)
    return port, folder / "SC.1.2.3.4"


def expect_outcome(box, channel, status, reason):
    result = box.engine.messages(channel)[-1]["connectorMessages"][1]
    assert result["status"] == status and reason in json.dumps(
        result["content"]["response"]
    ), result["content"]["response"]


def connect(box, port):
    return box.enter_context(socket.create_connection(("127.0.0.1", port), timeout=60))


@check
def objects_pass_through_unchanged(box):
    port, (target, stored) = reserve_port(), archive(box, "+xa", "--max-pdu", 4096)
    box.serve(
        box.channel(
            "c", listener(port, applicationEntity="LAB", bigEndian=True), sender(target, ts1=True)
        )
    )
    assert "Echo Response (Success)" in tool("echoscu", "-v", "-aec", "LAB", "127.0.0.1", port)
    assert "Called AE Title Not Recognized" in tool("echoscu", "127.0.0.1", port, succeeds=False)
    box.engine.cli(
        "connector-action",
        "--data-dir",
        str(box.data),
        "--channel",
        "c",
        "--connector",
        "1",
        "test-connection",
    )
    for proposal, *converter in (
        ("-xi", "dcmconv", "+ti"),
        ("-xe", "dcmconv", "+te"),
        ("-xb", "dcmconv", "+tb"),
        ("-xr", "dcmcrle"),
    ):
        file = image(box, *converter)
        tool(
            "storescu",
            proposal,
            "-aec",
            "LAB",
            "--user",
            "ann",
            "--password",
            "x",
            "127.0.0.1",
            port,
            file,
        )
        expect(data_set(stored.read_bytes()), data_set(file.read_bytes()))
    expect_outcome(box, "c", "SENT", "tag00000900")
    values = box.engine.messages("c")[0]["connectorMessages"][0]["maps"]["source"]
    expect(
        [
            values[key]
            for key in ("remoteApplicationEntityTitle", "localPort", "username", "userIdentityType")
        ],
        ["STORESCU", port, "ann", "USERNAME_PASSCODE"],
    )


def renaming_channel(box, source, destination):
    settings = {"storeAttachments": True, "attachmentProperties/type": "DICOM"}
    file = box.channel("c", source, destination, "msg.tag00100010 = 'ROE^MARY';", settings)
    text = file.read_text().replace(">RAW<", ">DICOM<").replace("raw.RawData", "dicom.DICOMData")
    file.write_text(re.sub("(?s)<batchProperties.*?</batchProperties>", "", text))
    return file


@check
def large_objects_pass_through_the_spool(box):
    ports, (target, stored) = [reserve_port() for _ in range(3)], archive(box, "+xa")
    whole = sender(target, template="${DICOMMESSAGE}")
    box.serve(
        renaming_channel(box, listener(ports[0]), whole),
        box.channel("whole", listener(ports[1]), whole, settings={"storeAttachments": True}),
        box.channel("forgetful", listener(ports[2]), whole, settings={"storeAttachments": False}),
    )
    header, frame = IMAGE[: -(1 << 17) - 8], IMAGE[-(1 << 17) :]
    trailer = wire.elements({0x7FE10010: b"PRIVATE "})
    large = header + wire.elements({0x7FE00010: frame * 1040}) + trailer
    (box.folder / "bare").write_bytes(large)
    for port, name in zip(ports, (b"ROE^MARY", b"DOE^JANE")):
        tool("storescu", "-xi", "127.0.0.1", port, box.folder / "bare")
        assert data_set(stored.read_bytes()) == large.replace(b"DOE^JANE", name), name
    raw = box.engine.messages("c")[0]["connectorMessages"][0]["content"]["raw"]["text"]
    assert base64.b64decode(raw).endswith(header + trailer)
    for channel, name in ("c", b"ROE^MARY"), ("whole", b"DOE^JANE"):
        box.output("reprocess", "--channel", channel, "--id", 1, "--resend")
        assert data_set(stored.read_bytes()) == large.replace(b"DOE^JANE", name), name
    said = tool("storescu", "-v", "-xi", "127.0.0.1", ports[2], box.folder / "bare", succeeds=False)
    assert "0x110" in said and not box.engine.messages("forgetful"), said


@check
def transformed_images_keep_their_pixels(box):
    port, (target, stored) = reserve_port(), archive(box)
    box.serve(renaming_channel(box, listener(port), sender(target, template="${DICOMMESSAGE}")))
    tool("storescu", "-xi", "127.0.0.1", port, image(box, "dcmconv"))
    expect(data_set(stored.read_bytes()), IMAGE.replace(b"DOE^JANE", b"ROE^MARY"))
    assert len(box.engine.messages("c")[0]["connectorMessages"][0]["content"]["raw"]["text"]) < 2000


@check
def scripts_convert_images(box):
    step = """for each (var type in ['JPG', 'png', 'bmp', 'tif'])
            $c(type, DICOMUtil.convertDICOM(type, connectorMessage, 2, false));
        $c('first', FileUtil.encode(DICOMUtil.convertDICOMToByteArray('png', connectorMessage)));
        $c('none', DICOMUtil.convertDICOM('jpg', connectorMessage, 3));"""
    box.serve(box.channel("c", step=step))
    for mode, colors in ("L", b"MONOCHROME2 "), ("RGB", b"RGB "):
        frames = [
            bytes([0] * len(mode) + [level] * 28 * len(mode) + [255] * len(mode))
            for level in (60, 90)
        ]
        frames[1] = frames[1][:-6] + bytes([90, 91, 92]) + frames[1][-3:]
        layout = {0x280002: len(mode), 0x280004: colors, 0x280008: b"2 ", 0x280010: 6, 0x280011: 5}
        pixels = {0x280100: 8, 0x280101: 8, 0x7FE00010: b"".join(frames)}
        box.send("c", base64.b64encode(wire.elements(IDENTITY | layout | pixels)))
        source = box.engine.messages("c")[-1]["connectorMessages"][0]
        expect(source["warningCodes"], ["unreadable-attachment"])
        values = source["maps"]["channel"]
        expect(values.pop("none"), "")
        pictures = {
            name: Image.open(io.BytesIO(base64.b64decode(text))) for name, text in values.items()
        }
        expect(
            [pictures[name].format for name in ("JPG", "png", "bmp", "tif")],
            ["JPEG", "PNG", "BMP", "TIFF"],
        )
        for name, picture in pictures.items():
            wanted, actual = frames[name != "first"], picture.convert(mode).tobytes()
            deviation = max(abs(a - b) for a, b in zip(wanted, actual, strict=True))
            assert picture.size == (5, 6) and deviation <= (3 if name == "JPG" else 0), (
                name,
                actual,
            )
    needy = box.channel("needy", step="DICOMUtil.byteArrayToDicomObject(null, false);")
    box.output("import", needy)
    assert "org.dcm4che2" in box.json("java", "--channel", "needy")[0]["problems"][0]


@check
def sender_converts_or_fails(box):
    port, stored = archive(box, "+xi")
    box.serve(
        box.channel("c", destination=sender(port)),
        box.channel("user", destination=sender(port, username="ann", uidnegrsp=True)),
    )
    for syntax in "+tb", "+td":
        box.send("c", base64.b64encode(image(box, "dcmconv", syntax).read_bytes()))
        expect(data_set(stored.read_bytes()), IMAGE)
        stored.unlink()
    for channel, content, status, reason in [
        ("c", b"plain text", "ERROR", "DICOM file"),
        ("c", IMAGE[:-2], "ERROR", "DICOM file"),
        ("c", image(box, "dcmcrle").read_bytes(), "QUEUED", "does not accept"),
        ("user", SMALL, "QUEUED", "identity"),
    ]:
        box.send(channel, base64.b64encode(content))
        expect_outcome(box, channel, status, reason)
    assert not stored.exists()


@check
def listener_confirms_only_what_it_stored(box):
    port = reserve_port()
    box.serve(
        box.channel(
            "c", listener(port, responseVariable="d1"), sender(reserve_port(), queueEnabled=False)
        )
    )
    for hostile in [
        wire.store(SMALL)[:-1],
        wire.store(SMALL, context=3),
        wire.pdu(wire.DATA, b""),
        b"\4\0\xff\xff\xff\xff",
        wire.pdu(wire.DATA, b"\xff" * 8),
        wire.pdu(wire.DATA, b"\0\0\0\4\1\3ab"),
        wire.request(),
        wire.message(1, {0x100: 0x30, 0x00081199: b""}),
    ]:
        peer = connect(box, port)
        peer.sendall(wire.request() + hostile)
        peer.shutdown(socket.SHUT_WR)
        with peer.makefile("rb") as stream:
            expect([wire.read(stream)[0] for _ in range(2)], [wire.ACCEPT, wire.ABORT])
    for size in 0, 67, 70, 100, 160:
        peer = connect(box, port)
        peer.sendall(wire.pdu(1, wire.request()[6 : 6 + size]))
        expect(peer.recv(1)[0], wire.ABORT)
    for data, count in (None, 0), (SMALL, 1):  # The second is stored, but its destination fails.
        peer = connect(box, port)
        peer.sendall(wire.request() + wire.store(data))
        with peer.makefile("rb") as stream:
            wire.read(stream)
            expect(wire.value_of(wire.read(stream)[1], 0x900), b"\x10\x01")
        expect(len(box.engine.messages("c")), count)


@check
def packs_a_command_with_its_data(box):
    server, (target, stored) = box.enter_context(socket.create_server(("127.0.0.1", 0))), archive(
        box, "--max-pdu", 4096
    )
    server.settimeout(60)
    box.serve(
        box.channel("c", destination=sender(target, pdv1=True)),
        box.channel(
            "wire",
            destination=sender(server.getsockname()[1], pdv1=True, sndpdulen=2, sendFirst=False),
        ),
    )
    for channel in "c", "wire":
        box.send(channel, base64.b64encode(IMAGE))
    expect(data_set(stored.read_bytes()), IMAGE)
    with server.accept()[0] as peer, peer.makefile("rb") as stream:
        wire.read(stream)
        peer.sendall(wire.acceptance(1))
        body = wire.read(stream)[1]
    data = body[4 + int.from_bytes(body[:4], "big") + 6 :]
    assert len(body) == 2048 and data and IMAGE.startswith(data), body


@check
def socket_settings(box):
    port = reserve_port()
    box.serve(box.channel("c", listener(port, soCloseDelay=600000, sorcvbuf=48, sosndbuf=40000)))
    peer = connect(box, port)
    peer.sendall(2 * wire.request())
    with peer.makefile("rb") as stream:
        expect([wire.read(stream)[0] for _ in range(2)], [wire.ACCEPT, wire.ABORT])
    peer.sendall(bytes(16 << 20))  # A closed socket would reset the connection.
    memory = tool("ss", "-tmn", "state", "connected", f"sport = :{port}")
    assert (
        f"rb{2 * 48 * 1024}," in memory and "tb80000," in memory
    ), memory  # Linux doubles the sizes.


@check
def mutual_tls(box):
    ca = Authority(box.folder)
    good, port = ca.issue("good"), reserve_port()
    tls = {
        "tls": "aes",
        "keyStore": good.pkcs12("pw"),
        "keyStorePW": "pw",
        "trustStore": "file:" + ca.cert,
    }
    failures = {
        "expired": (ca.issue("old", days=-1), {}),
        "host": (ca.issue("elsewhere", hosts=["b.test"]), {}),
        "trust": (good, {"trustStore": ""}),
        "certificate": (good, {"keyStore": ""}),
    }

    def options(certificate):
        return "+tls", certificate.key, certificate.cert, "+cf", ca.cert

    target, stored = archive(box, *options(good))
    box.serve(
        box.channel("c", listener(port, **tls), sender(target, **tls)),
        *(
            box.channel(
                reason, destination=sender(archive(box, *options(certificate))[0], **tls | changes)
            )
            for reason, (certificate, changes) in failures.items()
        ),
    )
    file = image(box, "dcmconv")
    tool("storescu", "127.0.0.1", port, file, succeeds=False)
    tool("storescu", "+tla", "+cf", ca.cert, "127.0.0.1", port, file, succeeds=False)
    tool("storescu", "-xi", *options(good), "127.0.0.1", port, file)
    expect((len(box.engine.messages("c")), data_set(stored.read_bytes())), (1, IMAGE))
    for reason in failures:
        box.send(reason, base64.b64encode(SMALL))
        expect_outcome(box, reason, "QUEUED", reason)


@check
def storage_commitment(box):
    """DCMTK has no tool that commits, so this plays the archive. Each failure leads to a retry."""
    server, callback = box.enter_context(socket.create_server(("127.0.0.1", 0))), reserve_port()
    server.settimeout(60)
    box.serve(
        box.channel(
            "c",
            destination=sender(
                server.getsockname()[1],
                stgcmt=True,
                localHost="127.0.0.1",
                localPort=callback,
                sendFirst=False,
                retryIntervalMillis=1,
            ),
        )
    )
    failed, committed = 0x00081198, 0x00081199

    def report(context, transaction, outcome):
        objects = wire.elements(
            {wire.ITEM: wire.elements({0x00081150: wire.CAPTURE, 0x00081155: b"1.2.3.4"})}
        )
        return wire.message(
            context,
            {0x100: 0x100, 0x110: 1},
            wire.elements({0x00081195: transaction, outcome: objects}),
        )

    def attempt(status, outcome=None, calls_back=False):
        with server.accept()[0] as peer, peer.makefile("rb") as stream:

            def answer(context, kind, code):
                command, data = wire.read(stream)[1], wire.read(stream)[1]
                peer.sendall(
                    wire.message(
                        context, {0x100: kind, 0x120: wire.value_of(command, 0x110), 0x900: code}
                    )
                )
                return data

            peer.settimeout(60)
            wire.read(stream)
            peer.sendall(wire.acceptance(1, 5))
            answer(1, 0x8001, status)
            if outcome:
                transaction = wire.value_of(answer(5, 0x8130, 0), 0x00081195)
                if calls_back:
                    connect(box, callback).sendall(
                        wire.request(wire.COMMITMENT)
                        + report(1, transaction, outcome)
                        + wire.pdu(wire.RELEASE)
                    )
                else:
                    peer.sendall(report(5, b"1.2.9", committed) + report(5, transaction, outcome))
            while wire.read(stream)[0] != wire.RELEASE:
                pass
            peer.sendall(wire.pdu(wire.RELEASED))

    for count, calls_back, warning in (1, False, 0xB000), (2, True, 0xB001), (3, False, 0x0107):
        box.send("c", base64.b64encode(SMALL))
        attempt(0xA700)
        attempt(0, failed, calls_back)
        attempt(warning, committed, calls_back)
        box.wait_for("c", sent=count)
        expect_outcome(box, "c", "SENT", f"0x{warning:04X}")


if __name__ == "__main__":
    sys.exit(main(__doc__))
