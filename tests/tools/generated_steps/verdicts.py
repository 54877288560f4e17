# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Millrace's outcome of a case with OIE's."""

import enum
import json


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


def only_keeps_digits(ours, theirs):
    """Returns whether the results differ only as 1.50 does from 1.5, and a note says so."""

    def values(outcome):
        return repr(json.loads(outcome.result["encoded"], parse_int=float, object_pairs_hook=list))

    is_noted = any("digits of a JSON number" in str(note) for note in ours.notes)
    is_alone = differing_keys(ours, theirs) == ["encoded"] and "encoded" in theirs.result
    return is_noted and is_alone and values(ours) == values(theirs)


def judge(ours, theirs):
    if only_keeps_digits(ours, theirs):
        return Verdict.EQUAL
    if differing_keys(ours, theirs):
        return Verdict.NOTED if ours.notes else Verdict.SILENT
    return Verdict.EQUAL_WITH_NOTE if ours.notes else Verdict.EQUAL
