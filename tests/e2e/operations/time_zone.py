#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that an engine does not start if its own time zone cannot be found."""

import os
import pathlib
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from harness import check, main


@check
def an_unknown_zone_is_refused(box):
    for zone in "Europe/Berln", "Berlin":
        done = box.run("serve", code=None, timeout=30, env={**os.environ, "TZ": zone})
        error = os.fsdecode(done.stderr)
        assert done.returncode != 0 and f"{zone} was not found" in error, error


@check
def other_zones_are_accepted(box):
    for zone in "Europe/Berlin", "UTC", "JST-9", "/usr/share/zoneinfo/Europe/Berlin":
        with mock.patch.dict(os.environ, TZ=zone):
            box.serve()


if __name__ == "__main__":
    sys.exit(main(__doc__))
