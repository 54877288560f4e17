# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Millrace's outcome of a case with OIE's."""

import enum


class Verdict(enum.Enum):
    EQUAL = "equal, without a note"
    EQUAL_WITH_NOTE = "equal, with a note or warning"
    NOTED = "different, with a note or warning"
    SILENT = "silently different"


def differing_keys(ours, theirs):
    def entry(outcome, key):
        value = outcome.result.get(key)
        return key in outcome.result, isinstance(value, bool), value  # In Python, True == 1.

    keys = dict.fromkeys([*ours.result, *theirs.result])
    return [key for key in keys if entry(ours, key) != entry(theirs, key)]


def judge(ours, theirs):
    if differing_keys(ours, theirs):
        return Verdict.NOTED if ours.notes else Verdict.SILENT
    return Verdict.EQUAL_WITH_NOTE if ours.notes else Verdict.EQUAL
