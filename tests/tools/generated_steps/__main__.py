# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs generated transformer steps on Millrace and on OIE, and compares the results.

OIE_URL and OIE_PASSWORD name an OIE server on this machine, whose channel "generated_steps" is
replaced. --replay needs none, but shrinks nothing without one. The exit code is 1 if a step
differs silently, or more than 1 in 20 equal steps have a note.
"""

import argparse
import collections
import os
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
import recording
from engines import Millrace, Oie
from formats import case_of, derive
from kinds import KINDS
from oie_admin import OieAdmin
from shrinking import shrink
from verdicts import Verdict, differing_keys, judge


def seed_range(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def parse_options():
    parser = argparse.ArgumentParser("generated_steps", description=__doc__)
    parser.add_argument("--millrace", type=os.path.abspath, help="without it, only OIE runs")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--seeds", type=seed_range, metavar="FIRST-LAST")
    source.add_argument("--replay", metavar="FILE", help="take the cases and OIE's results from it")
    source.add_argument("--kinds", action="store_true", help="check kinds.py; with OIE, record it")
    parser.add_argument("--record", metavar="FILE", help="write OIE's results")
    parser.add_argument("--record-shrunken", metavar="FILE", help="likewise, for each group")
    parser.add_argument("--rounds", type=int, default=50, help="the limit for shrinking")
    parser.add_argument("--ignore-notes", action="store_true", help="take any difference as silent")
    options = parser.parse_args()
    if options.seeds and "OIE_URL" not in os.environ:
        parser.error("--seeds needs OIE_URL and OIE_PASSWORD")
    if not options.millrace and not options.record:
        parser.error("give --millrace or --record")
    return options


def print_case(seeds, case, ours, theirs):
    print(f"\n{len(seeds)} × {case.format}, seeds", *seeds)
    print("  " + case.step.replace("\n", "\n  "))
    print(f"  message: {case.message!r}")
    for name, outcome in ("Millrace", ours), ("OIE", theirs):
        parts = {k: outcome.result[k] for k in differing_keys(ours, theirs) if k in outcome.result}
        print(f"  {name}: {parts}", *outcome.error.splitlines()[:1])


def compare(options, cases, theirs, oie):
    """Prints the report on `cases`, a list of (seed, case). Returns whether they pass."""
    millrace = Millrace(options.millrace)
    millrace.run(case for _, case in cases)
    verdicts = {case: judge(millrace.outcomes[case], theirs[case]) for _, case in cases}
    counts = collections.Counter(verdicts[case] for _, case in cases)
    for verdict in Verdict:
        print(f"{counts[verdict]:5} {verdict.value}", flush=True)

    refused = {Verdict.SILENT, Verdict.NOTED} if options.ignore_notes else {Verdict.SILENT}
    failed = [(seed, case) for seed, case in cases if verdicts[case] in refused]
    # A recorded case that the grammar no longer derives from its seed cannot be shrunk.
    shrinkable = [seed for seed, case in failed if case == case_of(*derive(seed))]
    shrunken = shrink(shrinkable, millrace, oie, options.rounds) if oie else {}
    groups = collections.defaultdict(list)
    for seed, case in failed:
        case = shrunken.get(seed, case)
        groups[case.format, case.step].append((seed, case))
    examples = []
    for group in sorted(groups.values(), key=len, reverse=True):
        seed, case = min(group, key=lambda member: len(member[1].message))
        examples.append((seed, case))
        print_case([seed for seed, _ in group], case, millrace.outcomes[case], theirs[case])
    if options.record_shrunken:
        recording.write(options.record_shrunken, examples, theirs)
    has_few_false_notes = 19 * counts[Verdict.EQUAL_WITH_NOTE] <= counts[Verdict.EQUAL]
    return bool(cases) and not failed and has_few_false_notes


def check_kinds(options, oie):
    """Returns whether the case of each kind has its verdict."""
    path = pathlib.Path(__file__).with_name("kinds.jsonl")
    if oie:
        oie.run(case for _, _, case in KINDS)
        recording.write(path, [(name, case) for _, name, case in KINDS], oie.outcomes)
    theirs = {case: outcome for _, case, outcome in recording.read(path)}
    millrace = Millrace(options.millrace)
    millrace.run(case for _, _, case in KINDS)
    failures = 0
    for expected, name, case in KINDS:
        ours = millrace.outcomes[case]
        if (verdict := judge(ours, theirs[case])) is not expected:
            failures += 1
            print_case([name], case, ours, theirs[case])
            print(f"  It is {verdict.value}, but should be {expected.value}.", *ours.notes)
    print(f"{len(KINDS) - failures} of {len(KINDS)} kinds are as expected")
    return failures == 0


def main():
    options = parse_options()
    url = os.environ.get("OIE_URL")
    oie = Oie(OieAdmin(url, "admin", os.environ["OIE_PASSWORD"])) if url else None
    theirs = oie.outcomes if oie else {}
    try:
        if options.kinds:
            return 0 if check_kinds(options, oie) else 1
        if options.replay:
            recorded = recording.read(options.replay)
            theirs.update((case, outcome) for _, case, outcome in recorded)
            cases = [(seed, case) for seed, case, _ in recorded]
        else:
            cases = [(seed, case_of(*derive(seed))) for seed in options.seeds]
            oie.run(case for _, case in cases)
        if options.record:
            recording.write(options.record, cases, theirs)
        return 0 if not options.millrace or compare(options, cases, theirs, oie) else 1
    finally:
        if oie:
            oie.close()


sys.exit(main())
