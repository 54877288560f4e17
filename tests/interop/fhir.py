#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: default-jdk-headless maven
"""Compares validate-fhir with HAPI's validator, on the examples of FHIR R4 and on mistakes in them.

Only the verdicts are compared. HAPI's errors about things that validate-fhir does not claim to check
are left out; OUT_OF_SCOPE lists them.
"""

import copy
import json
import pathlib
import random
import re
import subprocess
import sys
import tarfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from harness import check, main, program

DATA = pathlib.Path(__file__).resolve().parent / "data"
RESOURCES = (
    "Patient Encounter Observation DiagnosticReport Condition Procedure MedicationRequest "
    "AllergyIntolerance Immunization ServiceRequest"
).split()
HAPI = "validation validation-resources-r4 structures-r4 caching-caffeine".split()
MISTAKES = 200
# Patterns for HAPI's "ID<tab>text".
OUT_OF_SCOPE = [
    "Constraint failed",  # Invariants.
    "ATT_HASH_MISMATCH",  # The hash of an attachment.
    "Error processing unit|v3-orderableDrugForm#",  # Units, which have no required value set.
]
# The verdicts that differ. In each, validate-fhir follows the text of R4.
KNOWN_DIFFERENCES = {
    "202-empty.json",  # HAPI accepts an empty array of strings.
    "DiagnosticReport-gingival-mass.json",  # HAPI refuses spaces in Base64.
    "Procedure-f201.json",  # HAPI refuses a relative canonical URL.
}


def places(node):
    """Yields the object and name of each element, except in narratives, extensions and metadata."""
    for item in node if isinstance(node, list) else [node]:
        for name, value in item.items() if isinstance(item, dict) else []:
            if name not in ("text", "extension", "meta", "resourceType") and name[0] != "_":
                yield item, name
                yield from places(value)


def is_date(value):
    return isinstance(value, str) and re.match(r"\d{4}-\d\d-\d\d", value)


# Each kind of mistake says to which names and values it applies, and what replaces the element.
KINDS = {
    "misspelled": (lambda n, v: True, lambda n, v: {n + "x": v}),
    "array": (lambda n, v: not isinstance(v, list), lambda n, v: {n: [v]}),
    "no array": (lambda n, v: isinstance(v, list), lambda n, v: {n: v[0]}),
    "missing": (lambda n, v: n in ("status", "intent", "subject", "patient"), lambda n, v: {}),
    "two choices": (lambda n, v: n == "valueQuantity", lambda n, v: {n: v, "valueString": "x"}),
    "HL7 date": (lambda n, v: is_date(v), lambda n, v: {n: v[:10].replace("-", "")}),
    "no zone": (lambda n, v: is_date(v), lambda n, v: {n: v[:10] + "T10:00:00"}),
    "code": (lambda n, v: n in ("status", "gender", "use", "intent"), lambda n, v: {n: "F"}),
    "quoted": (lambda n, v: isinstance(v, int | float), lambda n, v: {n: json.dumps(v)}),
    "text": (lambda n, v: isinstance(v, dict), lambda n, v: {n: "x"}),
    "empty": (lambda n, v: isinstance(v, str | list | dict), lambda n, v: {n: type(v)()}),
    "null": (lambda n, v: True, lambda n, v: {n: None}),
}


def with_mistakes(examples, count):
    """Yields the kind of mistake and the changed example, `count` times and always the same."""
    chance = random.Random(4)
    for number in range(count):
        kind = list(KINDS)[number % len(KINDS)]
        applies, replacement = KINDS[kind]
        found = []
        while not found:
            resource = copy.deepcopy(chance.choice(examples))
            found = [(item, name) for item, name in places(resource) if applies(name, item[name])]
        item, name = chance.choice(found)
        item.update(replacement(name, item.pop(name)))
        yield kind, resource


def hapi_classpath(folder):
    dependencies = "".join(
        f"<dependency><groupId>ca.uhn.hapi.fhir</groupId><artifactId>hapi-fhir-{name}</artifactId>"
        "<version>8.8.0</version></dependency>"
        for name in HAPI
    )
    (folder / "pom.xml").write_text(
        "<project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><version>1</version>"
        f"<artifactId>test</artifactId><dependencies>{dependencies}</dependencies></project>"
    )
    goal = ["dependency:build-classpath", "-Dmdep.outputFile=classpath"]
    subprocess.run([program("mvn"), "-q", "-B", *goal], cwd=folder, check=True)
    return (folder / "classpath").read_text()


def download_examples(folder):
    package = subprocess.check_output(
        ["npm", "pack", "-s", "hl7.fhir.r4.examples@4.0.1"], cwd=folder
    )
    with tarfile.open(folder / package.decode().strip()) as archive:
        return {
            pathlib.Path(member.name).name: archive.extractfile(member).read()
            for member in archive
            if re.fullmatch(f"package/({'|'.join(RESOURCES)})-.*\\.json", member.name)
        }


def first_errors(box, files):
    """Returns the first error in each invalid file, according to us and to HAPI."""
    ours, theirs = {}, {}
    command = [box.binary, "validate-fhir", *files]
    for line in subprocess.run(
        command, cwd=box.folder, capture_output=True, text=True
    ).stdout.splitlines():
        file, text = line.split(": ", 1)
        if not text.startswith("valid;"):
            ours.setdefault(file, text)
    command = [
        program("java"),
        "-cp",
        hapi_classpath(box.folder),
        DATA / "HapiValidator.java",
        *files,
    ]
    for line in subprocess.check_output(command, cwd=box.folder, text=True).splitlines():
        file, text = line.split("\t", 1)
        if not any(re.search(pattern, text) for pattern in OUT_OF_SCOPE):
            theirs.setdefault(file, text)
    return ours, theirs


@check
def agrees_with_hapi(box):
    examples = download_examples(box.folder)
    parsed = [json.loads(examples[name]) for name in sorted(examples)]
    # Some changes are no mistakes, such as removing an optional status. They are compared too.
    changed = {
        f"{number}-{kind.replace(' ', '_')}.json": json.dumps(resource).encode()
        for number, (kind, resource) in enumerate(with_mistakes(parsed, MISTAKES + 16))
    }
    files = examples | changed
    for name, content in files.items():
        (box.folder / name).write_bytes(content)
    ours, theirs = first_errors(box, list(files))
    mistakes = len(changed.keys() & theirs.keys())
    print(
        f"     {len(examples)} examples, {len(changed)} changed, {mistakes} of them invalid for HAPI"
    )
    differences = [
        f"{name}: {ours.get(name, 'valid')}; HAPI: {theirs.get(name, 'valid'):.300}"
        for name in sorted(ours.keys() ^ theirs.keys() ^ KNOWN_DIFFERENCES)
    ]
    assert not differences, "\n" + "\n".join(differences)
    assert mistakes >= MISTAKES


if __name__ == "__main__":
    sys.exit(main(__doc__))
