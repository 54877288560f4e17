#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures a split, signed and encrypted AS4 transfer from file to file between two processes.

Each must stay under 150 MB, and the transfer may take three times as long as the baseline: openssl
hashes and encrypts the file, curl copies it over HTTP, and openssl decrypts and hashes it. Millrace
syncs what it writes. The baseline is printed both ways, but the one without syncs counts.
"""

import os
import pathlib
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from as4_partner import Partner, connect, sha256
from driver import reserve_port
from harness import check, expect, main, program, until

MAX_MEGABYTES, MAX_RATIO = 150, 3
# Random content does not compress, and the baseline does not try.
POLICY = {
    "compressPayloads": False,
    "fileSize": {"splitJoin": True},
    "receipts": {"reply": "callback"},
}
# Python's own file server copies in small pieces, which would flatter the comparison.
SERVER = """
import http.server, sys
class Handler(http.server.SimpleHTTPRequestHandler):
    def copyfile(self, source, _):
        self.connection.sendfile(source)
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
"""


def baseline(box, original, port, syncs):
    """Returns the seconds that the standard tools need."""
    encrypted, copied, decrypted = (
        box.folder / name for name in ("encrypted", "copied", "decrypted")
    )
    cipher = ["openssl", "enc", "-aes-128-ctr", "-K", "1" * 32, "-iv", "2" * 32]  # enc has no GCM.
    steps = [
        (["openssl", "dgst", "-sha256", original], None),
        ([*cipher, "-in", original, "-out", encrypted], encrypted),
        (
            [
                program("curl"),
                "-sSf",
                "--noproxy",
                "*",
                "-o",
                copied,
                f"http://127.0.0.1:{port}/encrypted",
            ],
            copied,
        ),
        ([*cipher, "-d", "-in", copied, "-out", decrypted], decrypted),
        (["openssl", "dgst", "-sha256", decrypted], None),
    ]
    os.sync()
    start = time.monotonic()
    for command, written in steps:
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        if syncs and written:
            subprocess.run(["sync", written], check=True)
    seconds = time.monotonic() - start
    for path in encrypted, copied, decrypted:
        path.unlink()
    return seconds


def measure(box, binding):
    original, port = box.folder / "payload", reserve_port()
    with open(original, "wb") as file:
        for _ in range(box.options.megabytes):
            file.write(os.urandom(1 << 20))
    digest = sha256(original)
    box.peer([sys.executable, "-c", SERVER, port], port)
    plain, synced = (baseline(box, original, port, syncs) for syncs in (False, True))

    sender, receiver = Partner.pair(box)
    connect(sender, receiver, POLICY, binding)
    sender.box.serve(sender.receiving_channel(), sender.sending_channel("files"))
    receiver.box.serve(receiver.receiving_channel())
    os.sync()
    start = time.monotonic()
    original.rename(sender.outbox / "payload")
    until((receiver.inbox / "payload").exists, "the file", seconds=120 + 20 * synced, pause=0.02)
    seconds = time.monotonic() - start
    until(sender.count_acknowledged, "the receipt")
    receipt = time.monotonic() - start
    peaks = [partner.box.peak_megabytes() for partner in (sender, receiver)]
    print(
        f"{binding} of {box.options.megabytes} MiB: {seconds:.1f} s, receipt after {receipt:.1f} s; "
        f"baseline {plain:.1f} s (ratio {seconds / plain:.2f}), with syncs {synced:.1f} s (ratio {seconds / synced:.2f}); "
        f"peak memory {peaks[0]:.0f} MiB sending, {peaks[1]:.0f} MiB receiving",
        flush=True,
    )
    expect(sha256(receiver.inbox / "payload"), digest)
    assert max(peaks) * (1 << 20) < MAX_MEGABYTES * 1e6, "too much memory"
    assert seconds <= MAX_RATIO * plain, "too slow"


@check
def push(box):
    measure(box, "push")


@check
def pull(box):
    measure(box, "pull")


if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=2048))
