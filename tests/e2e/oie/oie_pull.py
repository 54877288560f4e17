#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pulls channels and messages from an OIE server, and proves them. See support/oie_sandbox.py."""

import json
import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from driver import adt
from fake_oie import THROW, FakeOie
from harness import check, expect, main
from oie_admin import OieAdmin
from oie_sandbox import PASSWORD, REAL_URL, SCRIPT, STEP, OieSandbox, library_xml

FAST = "--rate", 1000


def logins(box):
    return sum(target == "/users/_login" for _, target in box.front.requests)


@check
def a_sample_is_pulled_once_and_nothing_runs(box):
    box.run_on_server("bad", "one", "two", "three")
    box.add_server()
    expect(box.status()["compared"], "only-there")
    box.do("pull", "--messages", 2, *FAST)
    expect([message["importId"] for message in box.stored()], [1, 4])
    assert '"pulledBefore":2' in box.do("pull", *FAST).replace(" ", "")
    expect([message["importId"] for message in box.stored()], [1, 4, 2, 3])
    row = box.status()
    expect(
        [row[key] for key in ("compared", "state", "error", "pulled")], ["same", "STARTED", 1, 4]
    )
    assert "no ward" in box.output("errors", "--channel", box.name)
    assert f"EQUAL {box.name}: 4 would not change" in box.do("prove")
    expect(box.changes_sent(), [])
    assert not any("limit=-" in target for _, target in box.front.requests)
    events = box.output("events")
    assert "Pull from server" in events and "Prove against server" in events

    box.serve()
    expect(box.json("status")[0]["channels"][0]["state"], "UNDEPLOYED")
    box.run("deploy", "--channel", box.name)
    box.serve()
    expect(box.engine.statistics(box.name)["sent"], 0)
    assert (
        "imported messages are left out"
        in box.run("reprocess", "--channel", box.name, "--all").stderr.decode()
    )
    expect(len(box.stored()), 4)


@check
def failures_do_not_crowd_out_the_good_messages(box):
    box.run_on_server("one", "two", *["bad"] * 5)
    box.add_server()
    box.do("pull", "--messages", 4, *FAST)
    expect([message["importId"] for message in box.stored()], [1, 2, 6, 7])


@check
def a_proof_finds_changes_and_shows_no_patient_data(box):
    box.run_on_server('{"Smithers": 1}', "bad")
    box.add_server()
    box.do("pull", *FAST)
    assert "1 failed on the server and here, such as message 2: Source, step 1" in box.do("prove")
    box.edit_here(SCRIPT, STEP.replace("ward", "bed") + "msg = msg.replace('1', '2');")
    said = box.do("prove", code=1)
    for expected in "2 would change", "source/error", "differs from the one":
        assert expected in said, said
    report = (box.folder / "proof.html").read_text()
    assert "Different" in report and "Smithers" not in report + said + box.output("events")
    (notes,) = box.files(["My notes"])
    assert "exists" in box.do("prove", "--report", notes, code=1)
    expect(notes.read_text(), "My notes")
    box.do("prove", "--patient-data", code=1)
    assert "Smithers" in (box.folder / "proof.html").read_text()
    box.edit_here(SCRIPT, "if (msg == 'bad') noSuchFunction();")
    assert "1 would change, 1 would not change" in box.do("prove", code=1)
    box.edit_here(SCRIPT, "FileUtil.read('/etc/hostname');")
    assert f"NOT CHECKABLE {box.name}: 2 not checked" in box.do("prove", code=1)


@check
def a_failure_that_only_oie_has_is_not_repaired_by_a_comment(box):
    """The fake server fails the message for the sake of the comment, and OIE for replaceAll()."""
    step = f"if (msg == 'bad') String(msg).replaceAll('a', 'b'); // {THROW}"
    box.run_on_server("good", "bad", xml=box.channel_xml(step))
    box.add_server()
    box.do("pull", *FAST)
    for script in step, step + " and more":
        box.edit_here(SCRIPT, script)
        said = box.do("prove", code=1)
        counts = "1 would differ from the stored result, 1 would not change"
        assert f"DIFFERS ON OIE {box.name}: {counts}" in said, said
    box.edit_here(SCRIPT, step.replace("replaceAll", "replace"))
    assert f"WOULD PASS {box.name}: 1 would now pass" in box.do("prove")


@check
def a_pull_keeps_local_edits(box):
    box.save_template("function ward() { return 1; }")
    box.run_on_server()
    box.add_server()
    box.do("pull")
    expect(box.status()["compared"], "same")
    box.edit_template_here("return 1;", "return 2;")
    expect(box.status()["compared"], "changed-here")
    assert '"t1" was changed here' in box.do("pull", "--accept", "all")
    box.edit_there("description", "theirs")
    expect(
        [box.status()[key] for key in ("compared", "note")],
        ["changed-both", "runs an earlier version"],
    )
    box.do("pull")
    box.edit_here("description", "ours")
    box.edit_there("description", "theirs again")
    assert "both here and on the server" in box.do("pull")
    exported = box.output("export", "--channel", box.name)
    assert "ours" in exported and "return 2;" in exported
    box.do("pull", "--overwrite", "--accept", "code-templates")
    expect(box.status()["compared"], "same")
    box.edit_there("description", "third")
    expect(box.status()["compared"], "changed-there")


@check
def global_scripts_and_the_configuration_map_need_consent(box):
    for path, entry in [
        ("/server/globalScripts", "<string>Deploy</string><string>globalMap.put('a', 1);</string>"),
        (
            "/server/configurationMap",
            "<string>site</string><com.mirth.connect.util.ConfigurationProperty><value>north</value>"
            "</com.mirth.connect.util.ConfigurationProperty>",
        ),
    ]:
        box.callback(box.oie.call, "PUT", path, box.oie.call("GET", path))
        box.oie.call("PUT", path, f"<map><entry>{entry}</entry></map>")
    box.run_on_server("one")
    box.add_server()
    assert "--accept global-scripts" in box.do("pull")
    assert "global scripts differ" in box.do("prove")
    assert not any("onfiguration" in target for _, target in box.front.requests)
    box.do("pull", "--accept", "global-scripts", "--configuration-map")
    assert "global scripts differ" not in box.do("prove")
    assert "north" in box.output("export", "--all")


@check
def a_channel_that_never_ran_is_pulled(box):
    box.oie.save(box.channel_xml())
    box.add_server()
    box.do("pull")
    expect([box.status()["compared"], box.status()["state"]], ["same", "UNDEPLOYED"])


@check
def an_invalid_channel_is_not_pulled(box):
    box.oie.save(box.channel_xml().replace("vm.VmDispatcherProperties", "missing.Plugin"))
    box.add_server()
    expect(box.status()["compared"], "invalid")
    assert "cannot load it" in box.do("pull", code=1)
    box.run("export", "--channel", box.name, code=1)


@check
def two_servers_keep_their_messages_apart(box):
    box.run_on_server("one")
    other = box.listen(FakeOie().answer)
    admin = OieAdmin(other.url, "admin", "admin")
    admin.save(box.channel_xml())
    admin.deploy(box.name)
    for text in "uno", "due":
        admin.send(box.name, text, [1])
    box.add_server()
    box.add_server(name="test", url=other.url, password="admin")
    box.do("pull")
    box.run("oie", "pull", "test")
    expect(
        [(each["messageId"], each["importId"]) for each in box.stored()], [(1, 1), (2, 1), (3, 2)]
    )
    expect([box.status()["pulled"], box.status("test")["pulled"]], [1, 2])
    assert "1 would not change" in box.do("prove")
    login = "--password-file", "-", "--fingerprint", box.fingerprint
    box.run("oie", "set", "test", "--url", box.front.url, *login, stdin=PASSWORD.encode())
    expect(box.status("test")["pulled"], 0)


@check
def a_deidentified_pull_stores_no_patient(box):
    message = adt(b"1").decode().split("\rPID")[0] + "\rPID|1||4711007||Smithers^Waylon\r"
    box.run_on_server(message, "Smithers")
    box.add_server()
    assert "only HL7 v2" in box.do("pull", "--deidentify", *FAST, code=1)
    box.run(
        "export-messages", "--channel", box.name, "--all", "--format", "oie", box.folder / "all"
    )
    stored = (box.folder / "all").read_text()
    assert "PID|1" in stored and not any(each in stored for each in ("Smithers", "4711007"))
    assert "PARTLY CHECKED" in box.do("prove")
    box.edit_here(SCRIPT, "msg = msg.replace('PID|1', 'PID|2');")
    assert "1 would change" in box.do("prove", code=1)


@check
def an_interrupted_pull_resumes(box):
    box.run_on_server(*"abcde")
    box.add_server()
    box.front.intercept = lambda _, target, forward: None if "/messages/4" in target else forward()
    assert "connection" in box.do("pull", *FAST, code=1)
    box.front.intercept = None
    box.do("pull", *FAST)
    expect([message["importId"] for message in box.stored()], [1, 2, 3, 4, 5])
    expect(sum(target.endswith("/messages/1") for _, target in box.front.requests), 1)


@check
def a_refused_login_is_not_repeated(box):
    box.add_server(password="hunter2")
    for expected in "Incorrect username or password", "Enter the password again":
        assert expected in box.run("oie", "status", "prod", code=1).stderr.decode()
    expect(logins(box), 1)
    assert b"password again" in box.run("oie", "set", "prod", "--user", "root", code=1).stderr
    assert "hunter2" not in box.output("oie", "servers") + box.output("events")
    assert not any(b"hunter2" in file.read_bytes() for file in box.data.glob("*") if file.is_file())
    box.run("oie", "set", "prod", "--password-file", "-", stdin=PASSWORD.encode())
    box.run("oie", "status", "prod")
    expect(logins(box), 2)


@check
def only_the_trusted_certificate_gets_the_password(box):
    login = "--user", "admin", "--password-file", "-"
    for url, expected in (box.front.url, box.fingerprint), ("http://example.org", "https://"):
        said = box.run("oie", "add", "prod", "--url", url, *login, stdin=b"x", code=1).stderr
        assert expected in said.decode(), said
    box.add_server()
    box.front.tls = box.new_certificate()
    said = box.run("oie", "status", "prod", code=1).stderr.decode()
    assert "has changed" in said and box.fingerprint in said, said
    expect(box.front.requests, [])
    box.run("oie", "set", "prod", *login, "--fingerprint", box.fingerprint, stdin=PASSWORD.encode())
    box.run("oie", "status", "prod")


@check
def an_expired_login_is_renewed_once(box):
    box.run_on_server()
    box.add_server()
    refusals = [(401, "<html>Unauthorized</html>")]

    def expire(_, target, forward):
        return refusals.pop() if refusals and target == "/channels" else forward()

    box.front.intercept = expire
    box.status()
    expect(logins(box), 2)
    refusals += [(401, "")] * 9
    assert b"has expired" in box.run("oie", "status", "prod", code=1).stderr
    expect(logins(box), 4)


@check
def malformed_answers_are_errors(box):
    box.run_on_server("one")
    box.add_server()
    for path, answer, expected in [
        ("/users/_login", (200, "<html>Welcome</html>"), "malformed"),
        ("/channels", (200, "<list><channel>"), "line 1"),
        ("/channels", (200, ""), "malformed"),
        ("/channels", (200, json.dumps({"list": None})), "malformed"),
        ("/channels", (403, ""), "403"),
        ("/channels", (500, ET.tostring(ET.Element("e", a="x" * 330_000)).decode()), "500"),
        (box.path + "/messages/1", (200, "<message>"), "left out"),
    ]:
        box.front.intercept = lambda _, target, forward: answer if target == path else forward()
        said = box.do("pull", code=1)
        assert expected in said and len(said) < 1000, said


@check
def a_login_that_is_refused_during_a_pull_ends_it(box):
    box.run_on_server("one", "two")
    box.add_server()

    def lock_out(_, target, forward):
        is_locked = any(each.endswith("/messages/1") for _, each in box.front.requests)
        return (401, "") if is_locked else forward()

    box.front.intercept = lock_out
    said = box.do("pull", *FAST, code=1)
    assert "refused the login" in said and "left out" not in said, said


@check
def refused_attachments_leave_out_only_their_message(box):
    box.run_on_server("one", "two")
    box.add_server()

    def refuse(_, target, forward):
        if "attachment=true" in target:
            return 200, "<list><message/></list>"
        if "/attachments" in target:
            return (500, "Smithers") if "/messages/1/" in target else (200, "<list/>")
        return forward()

    box.front.intercept = refuse
    said = box.do("pull", *FAST, code=1)
    assert "their attachments" in said and "Smithers" not in said, said
    expect([message["importId"] for message in box.stored()], [2])


@check
def recorded_messages_of_oie_are_compared_by_meaning(box):
    """OIE 4.5.2 has stored them: typed maps, a script error, a queued message without the setting
    maxConnections, HTTP parameters in another order, and the message ID in a file name."""
    data = pathlib.Path(__file__).parents[1] / "data/oie"
    box.run("import", data / "channel.xml")
    box.run("import-messages", "--channel", "recorded", data / "messages.xml")
    said = box.output("check-history", "--channel", "recorded")
    assert (
        "step 1, line 2" in said and "2 checked, 0 would change" in said and "IGNORED" not in said
    ), said
    for old, new, field in [
        ("12:00:00", "12:00:01", "channelMap/time"),
        ("X-Ward", "Content-Type", "channelMap/id"),
        ("<string>mu<", "<string>nu<", "settings/parameters"),
        ("no ward", "no bed", "source/error"),
    ]:
        (edited,) = box.files([(data / "channel.xml").read_text().replace(old, new)])
        assert field in box.output("check-history", "--channel-file", edited, code=1)


@check
def a_namesake_with_another_id_does_not_stop_the_pull(box):
    box.run_on_server("one")
    twin = box.name + "-twin"
    box.callback(box.oie.remove, twin)
    box.oie.save(box.channel(twin).read_text())
    box.run("import", box.channel(twin, settings={"id": "another"}))
    box.add_server()
    for options in [], ["--channel", twin]:
        said = box.run("oie", "pull", "prod", *FAST, *options, code=1).stderr.decode()
        assert f'"{twin}" was not pulled' in said and "another ID" in said, said
        expect(box.status()["pulled"], 1)


@check
def particular_messages_are_pulled_by_id(box):
    box.run_on_server(*"abcde")
    box.add_server()
    box.do("pull", "--id", 4, "--id", 2, *FAST)
    assert "no message 9" in box.do("pull", "--id", 9, "--id", 1, *FAST, code=1)
    expect([message["importId"] for message in box.stored()], [2, 4, 1])
    assert b"one channel" in box.run("oie", "pull", "prod", "--id", 1, code=1).stderr


@check
def a_message_that_has_changed_on_the_server_is_replaced(box):
    box.run_on_server("one", "two", "three")
    box.add_server()

    def still_queued(_, target, forward):
        answer = forward()
        if not re.search(r"/messages/[12]$", target):
            return answer
        return answer[0], answer[1].replace("<status>SENT<", "<status>QUEUED<")

    box.front.intercept = still_queued
    box.do("pull", *FAST)
    box.front.intercept = None
    assert "QUEUED" in json.dumps(box.stored())
    assert "2 of the messages were pulled again" in box.do("pull", "--messages", 1, *FAST)
    assert "pulled again" not in box.do("pull", *FAST)
    expect([message["importId"] for message in box.stored()], [3, 1, 2])
    assert "QUEUED" not in json.dumps(box.stored())


@check
def a_proof_can_make_reads_and_skip_writes(box):
    (table,), log = box.files(["wards"]), box.folder / "written"
    step = f"FileUtil.read('{table}'); FileUtil.write('{log}', true, 'x');"
    box.run_on_server("one", xml=box.channel_xml(step))
    log.unlink(missing_ok=True)  # A real server has written it.
    box.add_server()
    box.do("pull", *FAST)
    assert "add --record-calls" in box.do("prove", code=1)
    assert "1 message checked" in box.do("prove", "--record-calls")
    assert not log.exists()


@check
def a_key_that_only_the_server_has_is_named(box):
    # The server passes each message on unchanged, because its global map has the ward.
    step = "if ($g('ward') == null && $g('no' + msg) == null) msg = 'unknown';"
    if REAL_URL:
        deploy = {"deployScript": "$g('ward', 'north');"}
        box.run_on_server(xml=box.channel_xml(step, **deploy))
    box.run_on_server("Smithers", xml=box.channel_xml(step))
    box.add_server()
    box.do("pull", *FAST)
    said = box.do("prove")
    assert "PARTLY CHECKED" in said and "$g('ward') has no value" in said, said
    assert "Smithers" not in said + (box.folder / "proof.html").read_text()


@check
def a_proof_names_each_deliberate_difference_with_its_line(box):
    step = "var text = String(msg).replaceAll('o', '0');\nmsg = [text].at(0);"
    box.run_on_server("one", xml=box.channel_xml(step))
    box.add_server()
    box.do("pull", *FAST)
    said = box.do("prove", code=1)
    assert f"DIFFERS ON OIE {box.name}" in said, said
    for line, member in (1, "replaceAll"), (2, "at"):
        assert re.search(rf"Differs on OIE.*line {line}: .*\b{member}\(\)", said), said


@check
def a_code_template_deleted_there_is_removed_unless_it_was_edited(box):
    box.run_on_server()
    box.add_server()
    for is_edited in False, True:
        box.save_template("function ward() { return 1; }")
        box.do("pull", "--accept", "code-templates", *FAST)
        if is_edited:
            box.edit_template_here("return 1;", "return 2;")
        box.oie.call("DELETE", "/codeTemplates/t1")
        expect(box.status()["compared"], "changed-there")
        assert "deleted on the server" in box.do("pull", *FAST, code=None)
        expect("function ward" in box.output("export", "--channel", box.name), is_edited)
        expect(box.status()["compared"], "changed-there" if is_edited else "same")


@check
def a_library_stays_disabled_for_a_channel(box):
    box.run_on_server()
    box.add_server()
    box.save_template("function ward() { return 1; }")
    box.do("pull", "--accept", "code-templates", *FAST)
    library = library_xml("wards", "").replace(
        "<disabledChannelIds/>",
        f"<disabledChannelIds><string>{box.name}</string></disabledChannelIds>",
    )
    box.run("import", "--accept", "code-templates", "-", stdin=f"<list>{library}</list>".encode())
    expect(box.status()["compared"], "changed-here")
    assert "was disabled for channel" in box.do("pull", *FAST, code=None)
    expect(box.status()["compared"], "changed-here")
    box.do("pull", "--overwrite", "--accept", "code-templates", *FAST)
    expect(box.status()["compared"], "same")


sys.exit(main(__doc__, OieSandbox))
