# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs cases on OIE and on Millrace.

A result is a dictionary of what is compared: "status", "encoded", and a key such as "channel.a"
for each entry of a map. Its value is text, a number, a boolean, None or the parts of a Response.
"""

import json
import pathlib
import re
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from typing import NamedTuple

from batch import CHANNEL_ID, batches, channel_xml, messages

MAPS = "connector", "channel", "response"
DIFFERENCE = re.compile(r"^millrace: d(\d+), [^:]*: differs on OIE: (.*)", re.M)
NOT_DEPLOYED = {"status": "NOT DEPLOYED"}


class Outcome(NamedTuple):
    result: dict
    notes: list = []  # stored warnings, and the preview's notes of differences from OIE
    error: str = ""  # not compared


class Refused(Exception):
    """The channel cannot run."""


class Engine:
    def __init__(self):
        self.outcomes = {}  # by case

    def run(self, cases):
        """Adds the cases that `outcomes` lacks."""
        for batch in batches(case for case in cases if case not in self.outcomes):
            self._run_or_split(batch)

    def _run_or_split(self, batch):
        try:
            self.outcomes.update(zip(batch, self._run_batch(batch), strict=True))
        except Refused as refusal:
            if len(batch) == 1:
                self.outcomes[batch[0]] = Outcome(NOT_DEPLOYED, error=str(refusal))
                return
            self._run_or_split(batch[: len(batch) // 2])
            self._run_or_split(batch[len(batch) // 2 :])


def _comparable(value):
    if type(value) is int:
        return float(value)
    if isinstance(value, dict) and "status" in value:  # A Response omits or empties unset parts.
        return {name: part for name, part in value.items() if part}
    if isinstance(value, (dict, list)):  # OIE's API gives an object or an array as JSON.
        return json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return value


def _result(status, encoded, maps):
    entries = {
        f"{name}.{key}": _comparable(value)
        for name in MAPS
        for key, value in maps[name].items()
        if not re.fullmatch(r"mirth_\w+|d\d+", key)  # The engine adds these.
    }
    return {"status": status, "encoded": encoded, **dict(sorted(entries.items()))}


class Oie(Engine):
    def __init__(self, admin):
        super().__init__()
        self._admin = admin

    def close(self):
        self._admin.remove(CHANNEL_ID)

    def _run_batch(self, batch):
        self._admin.save(channel_xml(batch))
        try:
            self._admin.deploy(CHANNEL_ID)
        except RuntimeError as error:
            raise Refused(error) from None
        for number, message in enumerate(messages(batch), 1):
            self._admin.send(CHANNEL_ID, message, [number])
        stored = self._admin.tree(
            f"/channels/{CHANNEL_ID}/messages?includeContent=true&offset=0&limit={len(batch)}"
        )
        rows = {
            int(row.findtext("metaDataId")): row
            for row in stored.iterfind("message/connectorMessages/entry/connectorMessage")
        }
        return [self._outcome(rows[number]) for number in range(1, len(batch) + 1)]

    def _outcome(self, row):
        maps = {
            name: {
                key.text: self._value(value)
                for key, value in row.iterfind(f"{name}MapContent/content//entry")
            }
            for name in MAPS
        }
        result = _result(row.findtext("status"), row.findtext("encoded/content"), maps)
        error = row.findtext("processingErrorContent/content") or ""
        details = re.search(r"DETAILS:\s*(.*)", error) or re.search(r"\n(.*Exception.*)", error)
        return Outcome(result, error=details[1][:200] if details else error[:200])

    def _value(self, element):
        if element.tag == "null":
            return None
        if element.tag in ("double", "int", "long"):
            return float(element.text) if element.text[-1].isdigit() else element.text  # NaN
        if element.tag == "boolean":
            return element.text == "true"
        if element.tag == "response":
            return {part.tag: part.text for part in element}
        return ET.tostring(element, "unicode").strip() if len(element) else element.text or ""


class Millrace(Engine):
    """Runs each batch as a preview."""

    PREVIEW = "preview", "--timeout", "60", "--channel-file", "batch.xml"

    def __init__(self, binary):
        super().__init__()
        self._binary = binary

    def _run_batch(self, batch):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / "batch.xml").write_bytes(channel_xml(batch))
            files = [folder / f"{number}.txt" for number in range(len(batch))]
            for file, message in zip(files, messages(batch)):
                file.write_bytes(message.encode())
            output, trace = self._command(folder, *self.PREVIEW, *files)
            rows = [json.loads(line)["connectorMessages"][1] for line in output.splitlines()]
        notes = {row["metaDataId"]: row.get("warnings", []) for row in rows}
        for number, text in DIFFERENCE.findall(trace):
            notes[int(number)].append(text)
        return [
            Outcome(
                _result(row["status"], (row["content"]["encoded"] or {}).get("text"), row["maps"]),
                notes[row["metaDataId"]],
                (row["errors"]["processing"] or "").split("ERROR MESSAGE:")[-1].strip()[:200],
            )
            for row in rows
        ]

    def _command(self, folder, *arguments):
        line = [self._binary, *arguments]
        done = subprocess.run(line, cwd=folder, capture_output=True, timeout=300)
        if done.returncode:
            raise Refused((done.stderr + done.stdout).decode())
        return done.stdout, done.stderr.decode()
