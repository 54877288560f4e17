# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds and reads DICOM PDUs, for the traffic that DCMTK's tools cannot produce."""

import struct

IMPLICIT, CAPTURE, COMMITMENT = (
    b"1.2.840.10008.1.2",
    b"1.2.840.10008.5.1.4.1.1.7",
    b"1.2.840.10008.1.20.1",
)
ACCEPT, DATA, RELEASE, RELEASED, ABORT = 2, 4, 5, 6, 7
ITEM = 0xFFFEE000


def elements(values):
    """Encodes {tag: bytes or 16-bit number} in implicit VR little endian."""
    out = b""
    for tag, value in sorted(values.items()):
        value = (
            struct.pack("<H", value) if isinstance(value, int) else value + bytes(len(value) % 2)
        )
        out += struct.pack("<HHI", tag >> 16, tag & 0xFFFF, len(value)) + value
    return out


def value_of(data, tag):
    start = data.index(struct.pack("<HH", tag >> 16, tag & 0xFFFF)) + 8
    return data[start : start + int.from_bytes(data[start - 4 : start], "little")]


def pdu(kind, body=bytes(4)):
    return struct.pack(">BxI", kind, len(body)) + body


def item(kind, body):
    return struct.pack(">BxH", kind, len(body)) + body


def associate(kind, contexts):
    return pdu(
        kind,
        b"\0\1\0\0"
        + b"PEER".ljust(16) * 2
        + bytes(32)
        + item(0x10, b"1.2.840.10008.3.1.1.1")
        + contexts
        + item(0x50, item(0x51, bytes(4)) + item(0x52, b"1.2.3")),
    )


def request(sop_class=CAPTURE):
    return associate(1, item(0x20, b"\1\0\0\0" + item(0x30, sop_class) + item(0x40, IMPLICIT)))


def acceptance(*ids):
    return associate(
        ACCEPT, b"".join(item(0x21, bytes([n, 0, 0, 0]) + item(0x40, IMPLICIT)) for n in ids)
    )


def message(context, command, data=None):
    """Returns one PDU with the command and the data set."""
    body = elements(command | {0x800: 0x101 if data is None else 0})
    parts = [(3, elements({0: struct.pack("<I", len(body))}) + body)] + (
        [] if data is None else [(2, data)]
    )
    return pdu(
        DATA,
        b"".join(
            struct.pack(">IBB", len(part) + 2, context, flags) + part for flags, part in parts
        ),
    )


def store(data, context=1):
    return message(context, {0x2: CAPTURE, 0x100: 1, 0x110: 1, 0x700: 0, 0x1000: b"1.2.3.4"}, data)


def read(stream):
    """Returns the type and the body of the next PDU."""
    kind, size = struct.unpack(">BxI", stream.read(6))
    return kind, stream.read(size)
