# SPDX-License-Identifier: GPL-3.0-or-later
"""Shrinks silent differences. All take a step in each round, so that they can share channels."""

import itertools

from formats import GRAMMARS, case_of, derive
from verdicts import Verdict, judge

TRIES_PER_ROUND = 2


class Shrinker:
    """Holds the simplest derivation that is known to differ in the same way as that of a seed."""

    def __init__(self, seed):
        self._format, self._tree = derive(seed)
        self._failed = set()

    def case(self):
        return case_of(self._format, self._tree)

    def proposals(self):
        """Returns the next cases to try, each with the simplification that gives it."""
        edits = GRAMMARS[self._format].simplifications(self._tree)
        # Parts of the message come last: groups are formed by the step.
        edits.sort(key=lambda edit: len(edit[0]) > 1 and edit[0][0] == 1)
        untried = (edit for edit in edits if edit[0] and edit not in self._failed)
        return {
            case_of(self._format, self._tree.replaced(*edit)): edit
            for edit in itertools.islice(untried, TRIES_PER_ROUND)
        }

    def advance(self, proposals, symptom):
        """Takes the first proposal for which the function `symptom` gives the same as before."""
        kept = [edit for case, edit in proposals.items() if symptom(case) == symptom(self.case())]
        self._failed |= set(proposals.values()) - set(kept)
        if kept:
            self._tree = self._tree.replaced(*kept[0])


def shrink(seeds, millrace, oie, rounds):
    """Returns the shrunken case of each seed. Both engines must have run the seeds' cases."""

    def symptom(case):
        ours, theirs = millrace.outcomes[case], oie.outcomes.get(case)
        is_silent = theirs and judge(ours, theirs) is Verdict.SILENT
        return is_silent and (ours.result["status"], theirs.result["status"])

    def may_be_alike(ours, before):
        """Spares OIE, which is the slower, the cases that Millrace's outcome rules out."""
        return not ours.notes and ours.result["status"] == before.result["status"]

    shrinkers = {seed: Shrinker(seed) for seed in seeds}
    for _ in range(rounds):
        proposals = {each: each.proposals() for each in shrinkers.values()}
        if not any(proposals.values()):
            break
        millrace.run(case for each in proposals.values() for case in each)
        oie.run(
            case
            for shrinker, each in proposals.items()
            for case in each
            if may_be_alike(millrace.outcomes[case], millrace.outcomes[shrinker.case()])
        )
        for shrinker, each in proposals.items():
            shrinker.advance(each, symptom)
    return {seed: shrinker.case() for seed, shrinker in shrinkers.items()}
