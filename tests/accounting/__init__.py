# SPDX-License-Identifier: GPL-3.0-or-later
"""The accounting test; see README.md. Importing it makes tests/support importable."""

import pathlib
import sys

TESTS = pathlib.Path(__file__).resolve().parent.parent
sys.path.append(str(TESTS / "support"))
