# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages and searches that the tests in tests/e2e/search share."""

import csv
import io


def order(number, name="Sampleson^Robin"):
    header = f"MSH|^~\\&|LAB||||||ORU^R01|M{number}|P|2.5"
    return f"{header}\rPID|1||0123^^^H~999||{name}\rORC|RE|O{number}^HIS\rOBX|1||||a\rOBX|2||||b\r"


def search(box, query, *columns):
    """Returns the rows, oldest first, and the warnings."""
    options = [word for column in columns for word in ("--column", column)]
    done = box.run("messages", "--all-channels", "--csv", "--query", query, *options)
    rows = list(csv.DictReader(io.StringIO(done.stdout.decode(), newline="")))
    return rows[::-1], done.stderr.decode()
