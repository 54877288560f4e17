#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests `millrace index` with and without a running engine, and that a killed engine loses no match.

index_command.py --millrace BIN
"""
import argparse
import json
import pathlib
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import Millrace, Mllp, accepted, adt, load_channel, reserve_port


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True)
    binary = parser.parse_args().millrace
    with tempfile.TemporaryDirectory(prefix="millrace-index-") as top:
        folder, port = pathlib.Path(top), reserve_port()
        data = folder / "data"
        data.mkdir()
        channel, name = load_channel("development", folder, port)

        def run(*arguments, code=0):
            done = subprocess.run(
                [binary, *arguments, "--data-dir", data],
                capture_output=True,
                text=True,
                timeout=120,
            )
            assert done.returncode == code, (arguments, done.returncode, done.stderr)
            return done.stderr if code else [json.loads(line) for line in done.stdout.splitlines()]

        def matches(text):
            return [
                message["messageId"]
                for message in run("messages", "--channel", name, "--field", "PID-5.3=" + text)
            ]

        engine = Millrace(binary, data, [channel])
        try:
            assert not run("index", "list")[0]["enabled"]
            run("index", "enable", name)
            assert run("index", "list")[0]["enabled"]
            assert "nothing" in run("index", "enable", "nothing", code=1)
            sender = Mllp(port)
            for number in range(1, 101):
                control = b"PATIENT%03d" % number
                assert accepted(sender.send(adt(control)), control)
            engine.process.kill()
        finally:
            engine.stop()
        assert matches("patient100") == [100]
        run("index", "enable", name)
        assert run("index", "list")[0]["pendingMessages"] == 0
        assert matches("patient100") == [100] and matches("patient007") == [7]
        run("index", "disable", name)
        assert not run("index", "list")[0]["enabled"]

        channel.write_text(channel.read_text().replace("<encryptData>false<", "<encryptData>true<"))
        Millrace(binary, data, [channel]).stop()
        assert "encrypts" in run("index", "enable", name, code=1)


if __name__ == "__main__":
    main()
