# SPDX-License-Identifier: GPL-3.0-or-later
"""The soak test; see README.md. Importing it makes tests/support and tests/bench importable."""

import pathlib
import sys

TESTS = pathlib.Path(__file__).resolve().parent.parent
sys.path += [str(TESTS / "support"), str(TESTS / "bench")]
