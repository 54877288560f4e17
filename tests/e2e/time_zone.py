#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that an engine reports it if its own time zone cannot be found."""
import os
import pathlib
import sys
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from harness import check, expect, main


def errors_in_zone(box, zone):
    with mock.patch.dict(os.environ, TZ=zone):
        box.serve()
    lines = (box.data / "serve.log").read_text().splitlines()
    return [line for line in lines if "time zone was not found" in line]


@check
def an_unknown_zone_is_reported(box):
    [error] = errors_in_zone(box, "Europe/Berln")
    assert "Europe/Berln" in error and "tzdata" in error, error


@check
def other_zones_are_not_reported(box):
    for zone in "Europe/Berlin", "UTC", "/usr/share/zoneinfo/Europe/Berlin":
        expect(errors_in_zone(box, zone), [])


if __name__ == "__main__":
    sys.exit(main(__doc__))
