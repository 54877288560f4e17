#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pushes channels to an OIE server, deploys them and rolls them back. See support/oie_sandbox.py."""

import itertools
import pathlib
import re
import socket
import sys
import time
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from driver import NIGHTLY
from fake_oie import FakeOie
from harness import DESTINATION, check, expect, main, use_connector
from oie_admin import OieAdmin
from oie_sandbox import REAL_URL, SCRIPT, STEP, OieSandbox, library_xml, template_xml

FIX = "var fixed = 1;"
TAG = (
    "<channelTags><channelTag><id>tag1</id><name>ward</name><channelIds><string>{}</string>"
    "</channelIds></channelTag></channelTags>"
)
METADATA = (
    "<metadata><enabled>true</enabled><lastModified><time>1500000000400</time>"
    "<timezone>UTC</timezone></lastModified><pruningSettings><pruneMetaDataDays>7"
    "</pruneMetaDataDays><archiveEnabled>true</archiveEnabled></pruningSettings></metadata>"
)
COLUMN = "<metaDataColumn><name>MRN</name><type>STRING</type><mappingName>m</mappingName></metaDataColumn>"
WARD, BED = "function ward() { return 1; }", "function bed() { return 2; }"
DATE = "exportData/metadata/lastModified/time"


def prepare(box, *messages):
    """Runs a channel with a tag, a column and pruning settings on the server, and pulls it."""
    channel = ET.fromstring(box.channel_xml())
    channel[:] = [child for child in channel if child.tag != "exportData"]
    channel.append(ET.fromstring(f"<exportData>{METADATA}{TAG.format(box.name)}</exportData>"))
    channel.find("properties/metaDataColumns").append(ET.fromstring(COLUMN))
    box.run_on_server(*messages, xml=ET.tostring(channel))
    box.add_server("--access", "read-write")
    box.do("pull", "--rate", 1000)


def script_there(box):
    return box.oie.tree(box.path).findtext(SCRIPT)


def essence(box):
    """Returns the server's channel without its revision and date."""
    xml = box.oie.call("GET", box.path)
    xml = re.sub(r"<(revision|lastModified)>.*?</\1>", "", xml, flags=re.S)
    return xml if REAL_URL else ET.canonicalize(xml, strip_text=True)


def running(box):
    """Returns the state, and whether the saved version is the deployed one."""
    status = box.oie.tree(f"/channels/statuses?includeUndeployed=true&channelId={box.name}")[0]
    return status.findtext("state"), status.findtext("deployedRevisionDelta", "0") == "0"


def when(box, method, ending, act):
    """Lets `act`, which gets the function that forwards it, answer the next such request."""

    def intercept(its_method, target, forward):
        if its_method != method or not target.split("?")[0].endswith(ending):
            return forward()
        box.front.intercept = None
        return act(forward)

    box.front.intercept = intercept


@check
def a_fix_is_pushed_deployed_and_reprocessed(box):
    prepare(box, "good", "bad")
    original = essence(box)
    box.edit_here(SCRIPT, FIX + " '1'.replaceAll('1', '2');")
    said = box.do("push")
    for expected in (
        "- 1  " + STEP,
        "Saved tests: none",
        f"DIFFERS ON OIE {box.name}: 1 would now pass",
        "replaceAll",
        "--yes",
    ):
        assert expected in said, said
    box.edit_here(SCRIPT, FIX)
    expect(box.changes_sent(), [])

    box.do("push", "--yes")
    expect([running(box), box.status()["compared"]], [("STARTED", False), "same"])
    # A colleague's editor that was opened before the push must be warned.
    assert int(box.oie.tree(box.path).findtext(DATE)) > time.time() * 1000 - 600_000
    assert box.changes_sent()[0][1].endswith("override=false&startEdit=2017-07-14T02:40:01%2B0000")
    assert "has failed again" in box.do("reprocess", "--id", 2, code=1)
    assert "is STARTED" in box.do("deploy")
    assert "2: As message 4, it was sent" in box.do("reprocess", "--id", 2)
    said = box.do("reprocess", "--id", 1, "--id", 2, "--id", 3)
    expect(said.count("has no failure"), 3)

    assert "previous version again and has deployed it" in box.do("rollback")
    expect([essence(box), running(box)], [original, ("STARTED", True)])
    expect(box.status()["compared"], "changed-here")
    assert "no push" in box.do("rollback", code=1)
    events = box.output("events")
    assert "These messages have failed" in events
    for name in "Push to", "Deploy on", "Reprocess on", "Roll back on":
        assert name + " server" in events, name


@check
def only_harm_needs_consent(box):
    prepare(box, "good", "bad")
    box.run("warnings", "--set", "oie-missing-method=off")  # A push ignores levels.
    for script, expected in [
        ("msg = 'undefined';", "1 would change"),
        ("if (msg == 'good') throw 'no';", "1 would now fail"),
        ("router.routeMessage('audit', msg);", "write1/call"),
        ("String(msg).replaceAll('a', 'b');", "Differs on OIE"),
    ]:
        box.edit_here(SCRIPT, script)
        said = box.do("push", "--yes", code=1)
        assert expected in said and "--accept-differences" in said, said
    expect(box.changes_sent(), [])
    box.edit_here(SCRIPT, FIX)
    verdict = box.do("prove").partition("\n  The channel differs")[0]
    assert verdict.startswith("WOULD PASS") and verdict in box.do("push", "--yes"), verdict

    # Going back is an edit of what the server has now, although it is what was pulled.
    box.edit_here(SCRIPT, STEP)
    assert "Pull again" in box.do("prove")
    assert "1 would now fail" in box.do("push", "--yes", code=1)
    box.do("push", "--yes", "--accept-differences")
    expect(script_there(box), STEP)


@check
def an_introduced_portability_warning_needs_consent(box):
    old = "var n = 7, label = `${n}`;\n"
    box.run_on_server("good", "bad", xml=box.channel_xml(old + STEP))
    box.add_server("--access", "read-write")
    box.do("pull", "--rate", 1000)
    box.run("settings", "--set", "portabilityWarnings=false")
    box.run("warnings", "--set", "oie-template-literal=off")
    for fix in "if (msg == 'bad') msg = `ID-${n}`;", "for (var i = 0; i < 2; i++) { const c = i; }":
        box.edit_here(SCRIPT, old + fix)
        said = box.do("prove", code=1)
        assert re.search("Differs on OIE: Source.*line 2", said) and "line 1" not in said, said
        assert "--accept-differences" in box.do("push", "--yes", code=1)
    expect(box.changes_sent(), [])

    box.edit_here(SCRIPT, "// The old warning moves.\n" + old + FIX)
    assert "WOULD PASS" in box.do("push", "--yes")


@check
def a_portability_warning_needs_no_message(box):
    box.save_template(WARD)
    prepare(box)
    box.edit_template_here("return 1;", "return `${1}`;")
    box.edit_here("preprocessingScript", "message.trim();")
    said = box.do("push", "--yes", code=1)
    for place in "code template 'wards / t1', line 1", "preprocessor":
        assert re.search("Differs on OIE: .*" + place, said), said


@check
def the_level_fail_survives_a_pull_and_is_named_at_a_push(box):
    prepare(box, "good")
    box.run("warnings", "--channel", box.name, "--set", "invalid-template-text=fail")
    box.edit_there("description", "theirs")
    box.do("pull")
    exported = box.output("export", "--channel", box.name)
    assert "theirs" in exported and "invalid-template-text=fail" in exported
    box.edit_here("description", "ours")
    assert "OIE ignores the level Fail of invalid-template-text" in box.do("push")


@check
def a_new_configuration_key_is_named(box):
    prepare(box, "good", "bad")
    box.edit_here(SCRIPT, "if (msg == 'bad') msg += $cfg('ward');")
    said = box.do("push")
    assert "PARTLY CHECKED" in said and "$cfg('ward') has no value" in said, said
    file = box.folder / "configuration.properties"
    file.write_text("ward=north\nunused=1\n")
    box.run("import", "--accept", "all", file)
    said = box.do("push")
    assert "WOULD PASS" in said and "the server has these keys: ward." in said, said


@check
def syntax_that_oie_cannot_compile_is_refused(box):
    box.save_template(WARD)
    prepare(box)
    box.run("settings", "--set", "portabilityWarnings=false")
    for path, script in (SCRIPT, "null ?? 1;"), (SCRIPT, "if ("), ("undeployScript", "class A {}"):
        box.edit_here(path, script)
        assert "cannot compile" in box.do("push", "--yes", "--accept-differences", code=1)
        box.edit_here(path, FIX)
    box.edit_template_here("return 1;", "return 2 ** 3;")
    assert "Code template 'wards / t1', line 1" in box.do("push", "--yes", code=1)
    expect(box.changes_sent(), [])

    box.edit_template_here("return 2 ** 3;", "return 1;")
    step = SCRIPT.removesuffix("script")
    box.edit_here(SCRIPT, "null ?? 1;")
    box.edit_here(step + "enabled", "false")
    box.do("push", "--yes")


@check
def a_read_only_profile_changes_nothing(box):
    prepare(box, "bad")
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.edit_here(SCRIPT, "2;")
    box.run("oie", "set", "prod", "--access", "read-only")
    box.front.requests.clear()
    for action in ["push", "--yes"], ["deploy"], ["rollback"], ["finish"], ["reprocess", "--id", 1]:
        assert "read-only" in box.do(*action, code=1)
    expect(box.changes_sent(), [])


@check
def an_unedited_channel_keeps_all_but_its_revision_and_date(box):
    prepare(box)
    original = essence(box)
    assert "has this version already" in box.do("push", "--yes")
    expect(box.changes_sent(), [])
    for script in FIX, STEP:
        box.edit_here(SCRIPT, script)
        box.do("push", "--yes")
    expect(essence(box), original)
    assert "<name>ward" in original and "<pruneMetaDataDays>7" in original


@check
def a_concurrent_edit_is_never_overwritten(box):
    prepare(box)
    box.edit_here(SCRIPT, FIX)
    when(box, "PUT", box.path, lambda forward: box.edit_there(SCRIPT, "3;") or forward())
    said = box.do("push", "--yes", code=1)
    assert "Someone else has changed" in said and "left as someone else" in said, said
    assert "has changed on the server" in box.do("push", "--yes", code=1)
    expect(script_there(box), "3;")

    box.do("pull", "--overwrite")
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.edit_there(SCRIPT, "4;")
    for action in ["deploy", "--yes"], ["rollback"]:
        assert "Someone else has changed" in box.do(*action, code=1)
    expect(script_there(box), "4;")


@check
def an_invalid_channel_is_restored_and_a_stub_is_not_replaced(box):
    prepare(box)
    original, xml = essence(box), box.oie.call("GET", box.path)
    properties = "destinationConnectors/connector/properties"
    box.edit_here(SCRIPT, FIX, lambda tree: tree.find(properties).set("class", "missing.Plugin"))
    said = box.do("push", "--yes", code=1)
    assert "cannot load the new version" in said and "previous version again" in said, said
    expect([essence(box), running(box)[0], box.status()["note"]], [original, "STARTED", ""])

    box.oie.save(xml.replace("vm.VmDispatcherProperties", "missing.Plugin"))
    box.front.requests.clear()
    assert "would destroy the original" in box.do("push", "--yes", code=1)
    expect(box.changes_sent(), [])


@check
def placeholders_and_unknown_connectors_are_not_sent(box):
    prepare(box)
    connector = "destinationConnectors/connector/"

    def without_password(tree):
        use_connector(tree, connector, "HTTP Sender", "HttpDispatcher")
        tree.find(connector + "properties/password").text = "__SECRET__"

    box.edit_here(SCRIPT, FIX, without_password)
    assert "lacks the secret" in box.do("push", "--yes", code=1)
    box.edit_here(connector + "transportName", "AS4 Sender")
    assert "no connector of the type AS4 Sender" in box.do("push", "--yes", code=1)
    expect(box.changes_sent(), [])


@check
def a_failing_deploy_script_brings_the_old_version_back(box):
    prepare(box)
    original = essence(box)
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")  # The version to go back to is still the one before this.
    box.edit_here("deployScript", "var password = 'hunter2'; throw 'no database';")
    box.do("push", "--yes")
    said = box.do("deploy", code=1)
    assert "no database" in said and "has deployed it" in said, said
    assert "hunter2" not in said + box.output("events")
    expect([essence(box), running(box)], [original, ("STARTED", True)])


@check
def a_push_that_never_ran_leaves_the_earlier_rollback(box):
    prepare(box)
    original = essence(box)
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")
    fixed = essence(box)
    for action, code in ("deploy", 1), ("rollback", 0):
        for script in "throw 'no';", "throw 'never';":
            box.edit_here("deployScript", script)
            box.do("push", "--yes")
        box.do(action, code=code)
        expect(essence(box), fixed)

    box.do("rollback")
    expect([essence(box), running(box)], [original, ("STARTED", True)])
    assert "no push" in box.do("rollback", code=1)


@check
def a_deployment_that_does_not_start_is_rolled_back(box):
    prepare(box)
    original = essence(box)
    busy = box.enter_context(socket.create_server(("127.0.0.1", 0)))

    def listen(tree):
        use_connector(tree, "sourceConnector/", "TCP Listener", "TcpReceiver")
        tree.find("sourceConnector//host").text = "127.0.0.1"
        tree.find("sourceConnector//port").text = str(busy.getsockname()[1])

    def fail_to_bind(forward):
        forward()
        box.oie.call("POST", box.path + "/_stop")
        return 500, ""

    box.edit_here(SCRIPT, FIX, listen)
    box.do("push", "--yes")
    if not REAL_URL:
        when(box, "POST", "_deploy", fail_to_bind)
    assert "has deployed it" in box.do("deploy", code=1)
    expect([essence(box), running(box)], [original, ("STARTED", True)])

    box.do("push", "--yes")
    when(box, "POST", "_deploy", lambda _: (204, ""))
    assert "does not run the version" in box.do("deploy", code=1)


@check
def deploying_keeps_the_state(box):
    prepare(box)
    for number, (action, state) in enumerate([("_stop", "STOPPED"), ("_pause", "PAUSED")]):
        box.oie.call("POST", box.path + "/_start")
        box.oie.call("POST", f"{box.path}/{action}")
        box.edit_here(SCRIPT, f"{number};")
        box.do("push", "--yes")
        seen = []
        when(box, "POST", "_deploy", lambda forward: (forward(), seen.append(running(box)[0]))[0])
        assert "is " + state in box.do("deploy")
        expect([seen, box.status()["compared"], box.status()["note"]], [[state], "same", ""])
    box.do("rollback")
    expect([running(box)[0], script_there(box)], ["PAUSED", "0;"])

    box.oie.call("POST", box.path + "/_resume")
    box.edit_here("properties/initialState", "STOPPED")
    box.do("push", "--yes")
    assert "is STARTED" in box.do("deploy")


@check
def what_cannot_be_undone_needs_consent(box):
    prepare(box)
    box.edit_there(".//queueEnabled", "true")  # Only a destination with a queue can be stopped.
    box.oie.deploy(box.name)
    box.edit_there("description", "saved, but not deployed")
    box.do("pull")
    box.oie.call("POST", box.path + "/connector/1/_stop")
    box.edit_here("properties/metaDataColumns/metaDataColumn/name", "PATIENT")
    box.edit_here(".//pruneMetaDataDays", "3")
    warnings = "erases the metadata column MRN", "earlier version", "days to keep: 3"
    said = box.do("push", "--yes")
    assert all(each in said for each in warnings), said
    said = box.do("deploy", code=1)
    assert all(each in said for each in (*warnings, "starts the destination")), said

    box.edit_there("exportData/metadata/enabled", "false")
    assert "is disabled" in box.do("deploy", "--yes", code=1)
    assert not any("_deploy" in target for _, target in box.front.requests)
    box.edit_there("exportData/metadata/enabled", "true")
    box.do("deploy", "--yes")


@check
def code_templates_go_with_their_channel(box):
    box.save_template("function ward() { return 1; }")
    prepare(box)
    box.edit_template_here("return 1;", "return 2;")
    assert "+ function ward() { return 2; }" in box.do("push", "--yes")
    assert "return 2;" in box.oie.call("GET", "/codeTemplates/t1")
    box.do("deploy")
    box.do("rollback")
    assert "return 1;" in box.oie.call("GET", "/codeTemplates/t1")
    expect(box.status()["note"], "")

    box.edit_here(SCRIPT, FIX)
    theirs = "function ward() { return 3; }"
    when(box, "PUT", "/t1", lambda forward: box.save_template(theirs) or forward())
    assert "Someone else has changed the code template" in box.do("push", "--yes", code=1)
    assert theirs in box.oie.call("GET", "/codeTemplates/t1")
    expect(script_there(box), STEP)
    assert "both here and on the server" in box.do("push", "--yes", code=1)


@check
def new_code_templates_are_pushed_and_rolled_back(box):
    box.save_template(WARD)
    prepare(box, "bad")
    box.add_templates_here("wards", template_xml("t1", WARD), template_xml("t2", BED))
    box.edit_here(SCRIPT, "bed();")
    assert "New code template t2" in box.do("push", "--yes")
    box.edit_here(SCRIPT, "bed(ward());")
    box.do("push", "--yes")
    expect([box.templates_there(), box.status()["compared"]], [{"wards": ["t1", "t2"]}, "same"])
    box.do("deploy")
    assert "it was sent" in box.do("reprocess", "--id", 1)
    box.do("rollback")
    expect(box.templates_there(), {"wards": ["t1"]})
    expect(len(box.oie.tree("/codeTemplates?codeTemplateId=t2")), 0)

    box.do("push", "--yes")
    box.oie.call("DELETE", "/codeTemplates/t2")
    assert "Someone else has changed" in box.do("deploy", code=1)
    assert "has been deleted on the server" in box.do("push", "--yes", code=1)


@check
def a_library_is_created_or_enabled_for_the_pushed_channel_only(box):
    box.save_template(WARD, includes_new_channels=False)
    prepare(box)
    box.add_templates_here("wards", template_xml("t1", WARD))
    box.add_templates_here("beds", template_xml("t2", BED))
    said = box.do("push", "--yes")
    assert "Library wards" in said and "New library beds" in said, said
    expect(box.templates_there(), {"wards": ["t1"], "beds": ["t2"]})
    expect(box.templates_there("other"), {"wards": [], "beds": []})
    assert "has this version already" in box.do("push", "--yes")
    box.do("rollback")
    expect(box.templates_there(), {"wards": []})

    def add_library(forward):
        libraries = box.oie.tree("/codeTemplateLibraries")
        libraries.append(ET.fromstring(library_xml("theirs", "")))
        box.oie.call("PUT", "/codeTemplateLibraries?override=true", ET.tostring(libraries))
        return forward()

    when(box, "POST", "_bulkUpdate", add_library)
    assert "Someone else has changed the code template libraries" in box.do("push", "--yes", code=1)
    expect(box.templates_there(), {"wards": [], "theirs": []})


@check
def a_rollback_keeps_a_new_code_template_that_a_later_channel_may_need(box):
    box.save_template(WARD)
    prepare(box)
    box.add_templates_here("wards", template_xml("t1", WARD), template_xml("t2", BED))
    box.do("push", "--yes")
    later = box.name + "-later"
    box.callback(box.oie.remove, later)
    box.run("import", box.channel(later, step="bed();"))
    box.run("oie", "push", "prod", "--channel", later, "--yes")
    box.edit_template_here("return 2;", "return 3;")
    box.do("push", "--yes")
    assert f"stays, because these channels may need it: {later}." in box.do("rollback")
    expect(box.templates_there(later), {"wards": ["t1", "t2"]})


@check
def a_rollback_starts_nothing_automatically(box):
    prepare(box)
    box.edit_there(".//queueEnabled", "true")
    box.oie.deploy(box.name)
    box.do("pull")
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")
    box.oie.call("POST", box.path + "/connector/1/_stop")
    assert "starts the destination" in box.do("rollback", code=1)
    expect(script_there(box), FIX)
    box.do("rollback", "--yes")

    box.do("push", "--yes")
    when(box, "POST", "_deploy", lambda forward: forward() and None)
    assert "is unfinished" in box.do("deploy", code=1)
    box.front.intercept = None
    box.oie.call("POST", box.path + "/_stop")
    for action in "finish", "rollback":
        assert "is STOPPED, and will be STARTED" in box.do(action, code=1)
    expect(running(box)[0], "STOPPED")
    assert "is STARTED" in box.do("finish", "--yes")


@check
def a_created_channel_is_deleted_only_without_messages(box):
    box.add_server("--access", "read-write")
    box.run("import", "-", stdin=box.channel_xml().encode())
    assert "will be created" in box.do("push", "--yes")
    assert "is gone" in box.do("rollback")
    box.do("push", "--yes")
    box.do("deploy")
    box.oie.send(box.name, "one", [1])
    assert "stays on the server" in box.do("rollback")
    expect(running(box)[0], "UNDEPLOYED")


def cut_each_request(box, state):
    """Cuts the connection for good at each request in turn, before and after the server gets it.

    CI cuts only every third request.
    """
    box.save_template("function ward() { return 0; }")
    prepare(box)
    if state == "STOPPED":
        box.oie.call("POST", box.path + "/_stop")
    box.serve()
    box.edit_here(SCRIPT, FIX)
    box.edit_template_here("return 0;", "return 1;")
    if box.options.library:
        box.add_templates_here("beds", template_xml("t2", BED))
    steps = ["push", "--yes"], ["deploy"], ["rollback"]
    turns = itertools.cycle(["finish", "rollback", "rollback"])

    def cut(step, number, is_delivered):
        """Returns the method of the request that was cut, or None if there were fewer."""
        seen = []

        def intercept(method, _, forward):
            seen.append(method)
            if len(seen) <= number:
                return forward()
            if len(seen) == number + 1 and is_delivered:
                forward()

        box.front.intercept = intercept
        said = box.do(*step, code=None)
        box.front.intercept = None
        if "unfinished push" in box.output("oie", "servers"):
            assert "is unfinished" in said, said
            box.do(next(turns))
        elif len(seen) > number:
            assert "connection" in said, said
        has_fix = script_there(box) == FIX
        expect(f"return {int(has_fix)};" in box.oie.call("GET", "/codeTemplates/t1"), True)
        expect(
            box.templates_there().get("beds"), ["t2"] if has_fix and box.options.library else None
        )
        expect(running(box)[0], state)
        expect(box.oie.tree(box.path).findtext("properties/initialState"), "STARTED")
        if has_fix:
            box.do("rollback")
        expect([script_there(box), running(box)[0]], [STEP, state])
        return seen[number] if len(seen) > number else None

    stride = 1 if NIGHTLY or REAL_URL else 3
    for at, step in enumerate(steps):
        # The first requests of a push only read, so they are all alike.
        for number in itertools.count(0 if REAL_URL or at > 0 else 11, stride):
            for is_delivered in False, True:
                for earlier in steps[:at]:
                    box.do(*earlier, *([] if "--yes" in earlier else ["--yes"]))
                if (method := cut(step, number, is_delivered)) in (None, "GET"):
                    break
            if not method:
                break


@check
def a_cut_at_each_request_can_be_finished_or_rolled_back(box):
    cut_each_request(box, "STOPPED" if box.options.stopped else "STARTED")


@check
def a_repair_includes_the_destinations_that_were_waiting(box):
    if REAL_URL:
        return  # Only the fake stores no status for the second and third destination.
    channel = ET.fromstring(box.channel_xml())
    destinations = channel.find("destinationConnectors")
    for number, waits in (2, "true"), (3, "false"):
        other = ET.fromstring(ET.tostring(destinations[0]))
        other[:] = [each for each in other if each.tag != "waitForPrevious"]
        ET.SubElement(other, "waitForPrevious").text = waits
        other.find("metaDataId").text = other.find("name").text = str(number)
        destinations.append(other)
    box.run_on_server("one", xml=ET.tostring(channel))
    box.add_server("--access", "read-write")

    def fail_first(_, target, forward):
        answer = forward()
        return (answer[0], answer[1].replace("SENT", "ERROR")) if "/messages" in target else answer

    box.front.intercept = fail_first
    box.do("reprocess", "--id", 1, code=1)
    assert box.changes_sent()[0][1].endswith("=true&metaDataId=1&metaDataId=2"), box.changes_sent()


@check
def a_pruned_repair_is_not_repeated(box):
    prepare(box, "bad")
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")
    box.do("reprocess", "--id", 1)
    box.front.requests.clear()
    box.front.intercept = lambda _, url, forward: (
        (200, "<list/>") if "originalId" in url else forward()
    )
    assert "may have been delivered" in box.do("reprocess", "--id", 1, code=1)
    expect(box.changes_sent(), [])


@check
def a_rollback_does_not_undeploy_a_disabled_channel(box):
    prepare(box)
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")
    box.edit_there("exportData/metadata/enabled", "false")
    assert "is disabled" in box.do("rollback", code=1)
    expect([script_there(box), running(box)[0]], [FIX, "STARTED"])


@check
def a_rollback_that_cannot_deploy_allows_another_push(box):
    prepare(box)
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")
    when(box, "POST", "_deploy", lambda _: (500, "no database"))
    assert "cannot deploy it" in box.do("rollback", code=1)
    expect(script_there(box), STEP)
    box.do("push", "--yes")


@check
def a_template_edit_of_a_colleague_needs_consent(box):
    box.save_template("function ward() { return 1; }")
    prepare(box)
    box.edit_here(SCRIPT, FIX)
    box.do("push", "--yes")
    box.do("deploy")  # The template is as it was pulled.
    box.edit_here(SCRIPT, FIX + "1;")
    box.do("push", "--yes")
    box.save_template("function ward() { return 2; }")
    assert "has not been pulled" in box.do("deploy", code=1)
    box.do("deploy", "--yes")


def report_a_queue(box):
    """Adds a queue of the destination 1 to each status. It has 3 messages at first, and grows."""
    lengths = itertools.count(3)

    def intercept(_, target, forward):
        answer = forward()
        if "/statuses" not in target:
            return answer
        statuses = ET.fromstring(answer[1])
        queue = f"<s><metaDataId>1</metaDataId><queued>{next(lengths)}</queued></s>"
        for status in statuses:
            status[:] = [each for each in status if each.tag != "childStatuses"]
            status.append(ET.fromstring(f"<childStatuses>{queue}</childStatuses>"))
        return answer[0], ET.tostring(statuses, encoding="unicode")

    box.front.intercept = intercept


@check
def a_change_of_a_destination_with_queued_messages_needs_consent(box):
    box.run_on_server(xml=box.channel_xml(queueEnabled=True))
    box.add_server("--access", "read-write")
    box.do("pull")
    report_a_queue(box)
    for path, text, expected in [
        ("metaDataId", "2", "it is removed"),
        ("properties//queueEnabled", "false", "queue is turned off"),
        ("properties//retryCount", "5", None),
        ("properties/channelTemplate", "other", "keep the settings"),
    ]:
        box.do("pull", "--overwrite", "--messages", 0)
        box.edit_here(DESTINATION + path, text)
        said = box.do("push", code=None)
        assert expected in said if expected else "queued messages" not in said, said
    box.do("push", "--yes")
    for action in "deploy", "rollback":
        assert "keep the settings" in box.do(action, code=1)
        box.do(action, "--yes")


@check
def other_users_of_a_code_template_are_named_at_each_step(box):
    box.save_template(WARD)
    prepare(box)
    other = box.name + "-other"
    box.callback(box.oie.remove, other)
    box.oie.save(box.channel(other).read_text())
    box.edit_template_here("return 1;", "return 2;")
    named = re.compile(f"when they are next deployed: .*{other}")
    assert named.search(box.do("push", "--yes"))
    for action in "deploy", "rollback":
        assert named.search(box.do(action, code=1))
        box.do(action, "--yes")


@check
def a_change_goes_from_one_server_to_a_second(box):
    box.save_template(WARD)
    box.run_on_server("good", "bad")
    box.add_server("--access", "read-write")
    front = box.listen(FakeOie().answer)
    test = OieAdmin(front.url, "admin", "admin")
    test.save(box.oie.call("GET", box.path))
    template = template_xml("t1", WARD)
    test.call("PUT", "/codeTemplateLibraries", f"<list>{library_xml('wards', template)}</list>")
    test.call("PUT", "/codeTemplates/t1?override=true", template)
    box.add_server("--access", "read-write", name="test", url=front.url, password="admin")
    box.run("oie", "pull", "test", "--accept", "all")
    box.edit_here(SCRIPT, FIX)
    box.edit_template_here("return 1;", "return 2;")
    box.run("oie", "push", "test", "--channel", box.name, "--yes")

    assert "Pull it first, which keeps" in box.do("push", "--yes", code=1)
    assert "before the first pull" in box.do("pull", "--rate", 1000)
    assert "- 1  " + STEP in box.do("push", "--yes")
    expect(script_there(box), FIX)
    assert "return 2;" in box.oie.call("GET", "/codeTemplates/t1")
    expect([box.status()["compared"], box.status("test")["compared"]], ["same", "same"])


@check
def a_push_proves_the_other_users_of_a_code_template(box):
    box.save_template(WARD)
    prepare(box, "good")
    pulled, unknown = box.name + "-pulled", box.name + "-unknown"
    for name in pulled, unknown:
        box.callback(box.oie.remove, name)
        box.oie.save(box.channel(name, step="ward();").read_text())
    box.oie.deploy(pulled)
    box.oie.send(pulled, "one", [1])
    box.run("oie", "pull", "prod", "--channel", pulled, "--rate", 1000)
    box.edit_template_here("function ward()", "function room()")
    # This edit is not pushed, so it does not help.
    box.run("import", "--replace", box.channel(pulled, step="room();"))
    said = box.do("push", "--yes", code=1)
    assert f"DIFFERENT {pulled}: 1 would now fail" in said, said
    assert re.search(f"because they were not pulled: .*{unknown}", said), said
    expect(box.changes_sent(), [])


sys.exit(main(__doc__, OieSandbox, stopped=1, library=0))
