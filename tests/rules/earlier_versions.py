#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that the product's sources name an earlier version of Millrace only where that is listed here.

The live code knows one version, and a migration converts the rest. See docs/internals/formats.md.
"""

import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
MENTION = re.compile(
    r"\b(versions?|Millrace|older than)( up to)? 1\.\d\b|\b(earlier|older) versions\b"
    r"|\b(earlier|older) version (has|did|wrote|of Millrace)\b",
    re.IGNORECASE,
)
LINE_BREAK = re.compile(r'"?\s*\n\s*(//+|#|u?")?\s*')

# The starts of paths, whose files may or may not name a version.
AREAS = {
    "The migrations": [
        "engine/authoring/mapping/migration/",
        "engine/channel_xml/migration/",
        "engine/store/schema/",
        "engine/store/sql_message_store.h",
    ],
    "The versions of OIE, HL7 or a library": [
        "app/cli/output/console.cpp",
        "engine/authoring/hl7_names.cpp",
        "engine/authoring/samples/hl7_problems.cpp",
        "engine/connectors/kafka/kafka_client.cpp",
    ],
    "The search, and its notation of fields": [
        "engine/model/matching/",
        "engine/services/field_values.cpp",
        "engine/store/search/message_matcher.cpp",
        "engine/testing/ignore_rules.h",
        "ui/common/message_filter/",
    ],
}

# Files that do name a version. Remove one when it no longer does.
EXCEPTIONS = {
    "The journal is applied after the migrations, and content rows are too many to rewrite": [
        "engine/channel/reprocessing/stored_content_sender.cpp",
        "engine/model/message/message.h",
        "engine/model/message/run_record.cpp",
        "engine/model/message/run_record.h",
        "engine/store/journal/journal_record.cpp",
        "engine/store/message_rows.cpp",
    ],
    "Warnings up to 1.3, in rows, journals and exports, are texts that determine no code": [
        "engine/model/diagnostics/message_warnings.cpp",
        "engine/model/diagnostics/stored_warnings.cpp",
        "engine/model/diagnostics/stored_warnings.h",
        "engine/model/message/message_document.cpp",
        "ui/common/viewer/patient_mask.cpp",
    ],
    "Content that 1.0 queued does not say which parts are message data; only its template does": [
        "engine/channel/attachment/token_text.h",
        "engine/channel/destination.cpp",
        "engine/channel/settings/outgoing_properties.cpp",
    ],
    "The fact was never recorded, so it can only be treated as unknown": [
        "engine/model/messaging/as4_summary.h",
        "engine/oie_server/server_records.h",
        "engine/runtime/deployed_versions.h",
        "ui/monitor/dashboard/dashboard_model.cpp",
    ],
    "A migration would have to accept unreviewed code for the user": [
        "engine/runtime/deployment_checks.cpp",
    ],
    "Only the connectors know a destination's host, and the store is below them": [
        "engine/workspace/endpoint_repository.h",
    ],
    "Users keep these files in git, where any commit can be checked out": [
        "engine/channel_xml/plain_files.h",
        "engine/testing/message_results.cpp",
    ],
    "A saved mapping table keeps its code until the user accepts the update": [
        "engine/model/diagnostics/input_warnings.cpp",
        "engine/script/host/script_api.js",
        "engine/script/host/table_checks.js",
    ],
    "Unsaved edits are in the window's files, which the engine does not open": [
        "ui/common/document/channel_documents.cpp",
        "ui/monitor/alerts/alert_edits.cpp",
    ],
    "A workspace in /.local has to be found before it can be migrated": ["app/cli/program.cpp"],
}


def mentions():
    """Returns the first mention in each source that has one, by its path."""
    found = {}
    for folder in "app", "engine", "ui":
        for file in (ROOT / folder).rglob("*"):
            if file.suffix not in (".cpp", ".h", ".js"):
                continue
            if match := MENTION.search(LINE_BREAK.sub(" ", file.read_text())):
                found[str(file.relative_to(ROOT))] = match.group()
    return found


def main():
    found = mentions()
    areas = tuple(start for starts in AREAS.values() for start in starts)
    listed = {path for paths in EXCEPTIONS.values() for path in paths}
    problems = [
        f'{path} says "{words}". Convert the old data in a migration.'
        for path, words in sorted(found.items())
        if not path.startswith(areas) and path not in listed
    ]
    problems += [f"{path} is no longer an exception." for path in sorted(listed - found.keys())]
    print("\n".join(problems) or f"{len(listed)} exceptions")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
