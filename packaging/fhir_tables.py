#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates engine/datatype/fhir/definitions.txt and resources/hl7/codes.txt from FHIR R4 (CC0).

The build reads the committed files, so run this only to update them. It fetches two packages with
npm. engine/datatype/fhir/definitions.cpp and ui/common/hl7/hl7_codes.cpp describe the formats.
"""

import json
import pathlib
import re
import subprocess
import tarfile
import tempfile

VERSION = "4.0.1"
TOP = pathlib.Path(__file__).resolve().parents[1]
NOTICE = f"# Made by packaging/fhir_tables.py from HL7 FHIR {VERSION}, which is under CC0 1.0."
FHIR_TYPE = "http://hl7.org/fhir/StructureDefinition/structuredefinition-fhir-type"
# The published expansion of this value set is cut off.
INCOMPLETE = {"http://hl7.org/fhir/ValueSet/ucum-units"}


def read_package(name, pattern):
    """Returns the resources in the files whose names match, sorted by name."""
    with tempfile.TemporaryDirectory() as folder:
        file = subprocess.check_output(["npm", "pack", "-s", f"{name}@{VERSION}"], cwd=folder)
        with tarfile.open(pathlib.Path(folder, file.decode().strip())) as archive:
            found = {
                member.name: json.load(archive.extractfile(member))
                for member in archive
                if re.fullmatch(f"package/({pattern})\\.json", member.name)
            }
    return [found[name] for name in sorted(found)]


def extension(holder, ending):
    values = [e for e in holder.get("extension", []) if e["url"].endswith(ending)]
    return values[0].get("valueString", values[0].get("valueUrl")) if values else None


def type_names(element):
    if "contentReference" in element:
        return [element["contentReference"][1:]]
    if element["base"]["path"] == "Resource.id":
        return ["id"]  # The definition says string, and the text of the standard corrects it.
    codes = [extension(t, FHIR_TYPE) or t["code"] for t in element["type"]]
    return [element["path"]] if codes[0] in ("BackboneElement", "Element") else codes


def structure_lines(definition, expansions, used):
    """Yields the type, and a further one for each of its nested elements."""
    name = definition["id"]
    root, *elements = definition["snapshot"]["element"]
    is_concrete = definition["kind"] == "resource" and not definition["abstract"]
    base = definition.get("baseDefinition", "").rpartition("/")[2]
    types = {name: ["\t".join(["R" if is_concrete else "T", name, base])]}
    for element in elements:
        if not element["base"]["path"].startswith(name + "."):
            continue  # It is inherited.
        parent, _, own = element["path"].rpartition(".")
        names = type_names(element)
        if names == [element["path"]]:
            types[element["path"]] = [f"T\t{element['path']}\t{element['type'][0]['code']}"]
        cells = ["E", own, f"{element['min']}..{element['max']}", " ".join(names)]
        binding = element.get("binding", {})
        url = binding.get("valueSet", "").partition("|")[0]
        if binding.get("strength") == "required" and url in expansions:
            used.add(url)
            cells.append(url.rpartition("/")[2])
        if element["max"] != "0":
            types[parent].append("\t".join(cells))
    for lines in types.values():
        yield from lines


def definition_lines(definitions, value_sets):
    expansions = {
        v["url"]: v["expansion"]["contains"]
        for v in value_sets
        if v.get("expansion", {}).get("contains") and v["url"] not in INCOMPLETE
    }
    used = set()
    for definition in definitions:
        if definition.get("derivation") == "constraint" or definition["kind"] == "logical":
            continue
        if definition["kind"] == "primitive-type":
            pattern = extension(definition["snapshot"]["element"][-1]["type"][0], "/regex")
            yield "\t".join(["P", definition["id"], pattern or ".*"])
        else:
            yield from structure_lines(definition, expansions, used)
    for url in sorted(used):
        systems = {}
        for entry in expansions[url]:
            systems.setdefault(entry["system"], []).append(entry["code"])
        for system, codes in systems.items():
            yield "\t".join(["V", url.rpartition("/")[2], system, *codes])


def code_lines(systems):
    """A table that changed its meaning has a system for each version. The last one is used."""
    tables = {}
    for system in systems:
        codes = [c for c in system.get("concept", []) if c.get("display", "").strip()]
        tables[int(re.search(r"\d{4}", system["id"])[0])] = codes
    for number, codes in sorted(tables.items()):
        for code in codes:
            yield f"{number}\t{code['code']}\t{' '.join(code['display'].split())[:80].strip()}"


def main():
    resources = read_package("hl7.fhir.r4.examples", "StructureDefinition-.*|CodeSystem-v2-.*")
    value_sets = read_package("hl7.fhir.r4.expansions", "ValueSet-.*")
    definitions = [r for r in resources if r["resourceType"] == "StructureDefinition"]
    systems = [r for r in resources if r["resourceType"] == "CodeSystem"]
    for path, lines in (
        ("engine/datatype/fhir/definitions.txt", definition_lines(definitions, value_sets)),
        ("resources/hl7/codes.txt", code_lines(systems)),
    ):
        (TOP / path).write_text("\n".join([NOTICE, *lines, ""]), encoding="utf-8")


if __name__ == "__main__":
    main()
