#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses lookup tables from commands, running channels, previews, backups and folders of files."""

import contextlib
import hashlib
import json
import pathlib
import sqlite3
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from git_folders import GitSandbox, commit, git
from harness import check, expect, main

STEP = "msg = String(LookupHelper.get('Sex', msg, 'unknown'));"
CLASS = "Packages.com.mirth.connect.plugins.dynamiclookup.server.userutil.LookupHelper"
BRIDGELINK = {
    "group": {"id": 3, "name": "Sex", "description": "PID-8", "cachePolicy": "LRU"},
    "values": {"M": "male", "F": "female"},
    "exportDate": "2026-01-02T03:04:05.000+00:00",
}


def import_sex(w):
    w.run("lookup", "import", "-", stdin=json.dumps(BRIDGELINK))


def rows(w, table):
    return {row["key"]: row["value"] for row in w.json("lookup", "show", table)}


def in_folder(w, folder, *arguments, code=0):
    done = w.run_in(folder, *arguments, code=code)
    return done.stdout + done.stderr


@check
def commands(w):
    import_sex(w)
    expect(w.json("lookup", "list"), [{"name": "Sex", "rows": 2, "description": "PID-8"}])
    expect(w.output("lookup", "get", "Sex", "F"), "female\n")
    w.run("lookup", "get", "Sex", "f", code=1)
    w.run("lookup", "set", "Other", "F", "x", code=1)
    w.run("lookup", "set", "Sex", " ", "x", code=1)
    w.run("lookup", "remove", "Sex", code=2)
    w.run("lookup", "create", "Sex", code=1)
    csv = "import", "-", "--table", "Sex"
    w.run("lookup", *csv, stdin="U;?\n", code=1)
    w.run("lookup", *csv, "--merge", stdin='key,value\r\nU,"a,""b"""\r\nM,m\r\n')
    w.run("lookup", "remove", "Sex", "F")
    expect(rows(w, "Sex"), {"M": "m", "U": 'a,"b"'})
    exported = '"key","value"\r\n"M","m"\r\n"U","a,""b"""\r\n'
    expect(w.output("lookup", "export", "Sex", "--csv"), exported)

    w.run("lookup", "import", "-", "--table", "Signs", stdin="+,=1+1\n")
    guarded = w.output("lookup", "export", "Signs", "--csv")
    expect(guarded, '"key","value"\r\n"\'+","\'=1+1"\r\n')
    w.run("lookup", "import", "-", "--table", "Signs", "--replace", stdin=guarded)
    assert '"=1+1"' in w.output("lookup", "export", "Signs")
    w.run("lookup", "delete", "Signs")
    w.run("lookup", "set", "Sex", "X", " padded ")
    w.run("lookup", "export", "Sex", "--csv", code=1)
    w.run("lookup", "remove", "Sex", "X")
    for bad in "", "key,value\n", 'A,"1\nB,2\n', "GLU,2345-7;LN\n":
        w.run("lookup", *csv, "--replace", stdin=bad, code=1)
    expect(len(rows(w, "Sex")), 2)
    w.run("lookup", *csv, "--replace", stdin="X\ty\n")
    w.run("lookup", "rename", "Sex", "Gender")
    w.run("lookup", "set", "Gender", "-1", "-x")
    expect(w.json("lookup", "show", "Gender")[0], {"key": "-1", "value": "-x"})
    w.run("lookup", "delete", "Gender")
    expect(w.json("lookup", "list"), [])


@check
def errors_do_not_quote_keys(w):
    for values in '{"a": "1", "secret": null}', '{"secret": "1", "secret": "2"}':
        text = '{"group": {"name": "T"}, "values": ' + values + "}"
        error = w.run("lookup", "import", "-", stdin=text, code=1).stderr
        assert "Row 2" in error and "secret" not in error, error


@check
def an_edit_reaches_a_running_channel(w):
    channel = w.file(w.channel_xml("adt", [("sex", STEP)]))
    with w.running(channel):
        expect(w.result("adt", "F"), "unknown")
        import_sex(w)
        expect(w.result("adt", "F"), "female")
        w.run("lookup", "set", "Sex", "secret key", "secret value")
        expect(w.result("adt", "secret key"), "secret value")
        expect(w.result("adt", "X"), "unknown")
        warned = ["no lookup table" in json.dumps(each) for each in w.messages("adt")]
        expect(sorted(warned), [False, False, False, True])
    events = w.output("events")
    assert "Sex (1 added)" in events and "secret " not in events and "female" not in events, events
    with w.running():
        expect(w.result("adt", "secret key"), "secret value")


@check
def works_by_class_name_and_on_the_jvm(w):
    import_sex(w)
    script = f"msg = {CLASS}.get('Sex', msg).toUpperCase() + LookupHelper.getMatching('Sex', 'm');"
    on_jvm = "java.lang.management.ManagementFactory.getRuntimeMXBean();" + script
    on_jvm += "msg += LookupHelper.getBatch('Sex', java.util.Arrays.asList('F', 'X'), 1);"
    with w.running_xml(*(w.channel_xml(n, [("s", s)]) for n, s in (("a", script), ("b", on_jvm)))):
        expect(w.result("a", "F"), "FEMALE{M=male}")
        expect(w.result("b", "F"), "FEMALE{M=male}{F=female}")


@check
def problems_are_reported_before_the_first_message(w):
    steps = [("sex", STEP), ("write", f"if (false) {CLASS}.set('Sex', 'F', 'x');")]
    own = "var LookupHelper = {find: function () {}};\nLookupHelper.find('Own', 1);"
    others = (w.channel_xml(name, [("s", text)]) for name, text in (("own", own), ("plain", STEP)))
    w.create(w.channel_xml("adt", steps), *others)

    def problems(channel):
        done = w.run("validate", "--channel", channel, code=None)
        return done.stdout.replace('\\"', '"') + done.stderr

    found = problems("adt")
    assert (
        'no lookup table "Sex"' in found and "LookupHelper.set() is not supported" in found
    ), found
    assert "not declared" not in found, found
    assert "ookup" not in problems("own"), problems("own")
    import_sex(w)
    assert "no lookup table" not in problems("adt")
    for name in "adt", "plain":
        assert "OIE has no LookupHelper" in w.run("export", "--channel", name).stderr


@check
def backups_and_exports_have_the_tables(w):
    import_sex(w)
    w.run("lookup", "set", "Sex", "<&", "\x01é\r\n")
    expected, exported = rows(w, "Sex"), w.output("export", "--all")
    w.run("backup", w.folder / "backup")
    w.data = w.folder / "restored"
    w.run("restore", w.folder / "backup")
    expect(rows(w, "Sex"), expected)
    w.run("lookup", "remove", "Sex", "F")
    assert "--accept lookup-tables" in w.imports(exported)
    assert "F" not in rows(w, "Sex")
    w.imports(exported, "--accept", "lookup-tables")
    expect(rows(w, "Sex"), expected)


def check_folder(w, folder):
    import_sex(w)
    w.create(w.channel_xml("adt", [("sex", STEP)]))
    file, message = w.repo / folder / "sex.json", w.folder / "message.txt"
    assert '{\n    "F": "female",\n    "M": "male"\n  }' in file.read_text()
    message.write_text("F")
    in_folder(w, w.repo, "test", "--channel", "adt", "--record", "F", "--input", message)
    commit(w.repo)
    git(w.folder, "clone", w.repo, "clone")
    clone = w.folder / "clone"
    assert "1 passed" in in_folder(w, clone, "test")
    message.write_text("X")
    assert 'has no key "X"' in in_folder(w, clone, "preview", "--channel", "adt", message)
    (clone / folder / "sex.json").write_text(file.read_text().replace("female", "f"))
    in_folder(w, clone, "test", code=1)
    (clone / folder / "sex.json").write_text("{")
    assert f"{folder}/sex.json" in in_folder(w, clone, "test", code=1)

    # In a trusted folder, a new table is taken as it is, and a changed one waits for a decision.
    w.run("folder", "--trust")
    added = w.repo / folder / "From BridgeLink.json"
    text = json.dumps({"group": {"name": "Ward"}, "values": {"4": "W"}})
    added.write_text(text)
    w.run("folder")
    w.run("lookup", "set", "Sex", "U", "unknown")
    w.run("folder")
    expect((rows(w, "Ward"), added.read_text()), ({"4": "W"}, text))
    file.write_text(file.read_text().replace("unknown", "u"))
    w.attempt("folder")
    expect(rows(w, "Sex")["U"], "unknown")
    w.run("test", code=1)
    w.run("folder", "--take", "lookup-tables")
    expect(rows(w, "Sex")["U"], "u")
    events = w.output("events")
    assert "Ward (new, rows: 1)" in events and "Sex (1 changed)" in events, events
    added.write_text(text.replace("Ward", "Room"))
    w.attempt("folder", "--keep", "lookup-tables")
    expect([each["name"] for each in w.json("lookup", "list")], ["Sex", "Ward"])
    w.run("lookup", "delete", "Ward")
    w.run("folder")
    expect([path.name for path in (w.repo / folder).glob("*.json")], ["sex.json"])

    w.data = w.folder / "imported"
    w.run("import", w.repo)
    expect(rows(w, "Sex")["U"], "u")


@check
def a_new_table_from_an_untrusted_folder_needs_review(w):
    with w.running_xml(w.channel_xml("adt", [("sex", STEP)])):
        pass
    (w.repo / "lookup-tables").mkdir(parents=True)
    (w.repo / "lookup-tables" / "sex.json").write_text(json.dumps(BRIDGELINK))
    w.attempt("folder", "--link", w.repo)
    w.attempt("folder")
    expect(w.json("lookup", "list"), [])
    w.run("folder", "--take", "lookup-tables")
    expect(rows(w, "Sex"), BRIDGELINK["values"])

    w.data = w.folder / "empty"
    w.attempt("folder", "--link", w.repo)
    expect(rows(w, "Sex"), BRIDGELINK["values"])


@check
def a_damaged_table_keeps_its_file(w):
    import_sex(w)
    w.run("lookup", "create", "Ward")
    w.run("folder", "--link", w.repo)
    with contextlib.closing(sqlite3.connect(w.data / "millrace.db")) as database, database:
        damage = "UPDATE configuration SET value = 'AAAA' WHERE name = ?"
        expect(database.execute(damage, [hashlib.sha256(b"Sex").hexdigest()]).rowcount, 1)
    w.attempt("lookup", "set", "Ward", "4", "W")
    w.attempt("folder")
    assert (w.repo / "lookup-tables" / "sex.json").exists()
    w.run("folder", "--take", "lookup-tables")
    expect(rows(w, "Sex"), BRIDGELINK["values"])


@check
def files_in_our_layout(w):
    check_folder(w, "lookup-tables")


@check
def files_in_the_layout_of_mirthsync(w):
    (w.repo / "Channels" / "Default Group").mkdir(parents=True)
    check_folder(w, "Millrace/lookup-tables")


if __name__ == "__main__":
    sys.exit(main(__doc__, GitSandbox))
