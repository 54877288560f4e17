#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: golang-go ca-certificates
"""Runs the integration tests of Azure/go-amqp, from the Go module proxy, against the embedded broker."""

import json
import os
import pathlib
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from driver import reserve_port
from harness import check, expect, main, program


@check
def go_amqp(box):
    def go(*arguments, **options):
        return subprocess.run(
            [program("go"), *arguments], capture_output=True, text=True, **options
        )

    download = go("mod", "download", "-json", "github.com/Azure/go-amqp@v1.7.0", cwd=box.folder)
    source = pathlib.Path(json.loads(download.stdout)["Dir"])
    names = re.findall(r"(?m)^func (Test\w+)", (source / "integration_test.go").read_text())
    port = reserve_port()
    box.serve()
    box.output("broker", "settings", f"port={port}", "allowsAnonymous=true")
    box.output("broker", "online")
    environment = os.environ | {"AMQP_BROKER_ADDR": f"amqp://127.0.0.1:{port}"}
    selection = f"^({'|'.join(names)})$"
    done = go(
        "test", "-v", "-count=1", "-timeout=300s", "-run", selection, cwd=source, env=environment
    )
    assert done.returncode == 0, re.findall(
        r"(?m)^.*(?:FAIL|_test\.go|panic).*", done.stdout + done.stderr
    )[:40]
    expect(re.findall(r"(?m)^--- PASS: (\w+)", done.stdout), names)


if __name__ == "__main__":
    sys.exit(main(__doc__))
