# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the engine's metrics."""

import json
import re


def parse_metrics(text):
    """Returns (name, labels, value) for each sample, and checks the syntax."""
    label = r'(\w+)="((?:[^"\\\n]|\\["\\n])*)"'
    samples, family, families = [], None, set()
    for line in text.removesuffix("\n").split("\n"):
        if line.startswith("# TYPE "):
            family = line.split()[2]
            assert family not in families
            families.add(family)
        elif not line.startswith("# HELP "):
            assert re.fullmatch(rf"{family}(\{{{label}(,{label})*\}})? \S+", line), line
            labels = {
                key: json.loads(f'"{value}"', strict=False)
                for key, value in re.findall(label, line)
            }
            samples.append((family, labels, float(line.split()[-1])))
    assert len({repr(sample[:2]) for sample in samples}) == len(samples)
    return samples
