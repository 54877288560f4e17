#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that what runs is what was committed, through pulls, merges, branches and restarts."""

import json
import pathlib
import shutil
import subprocess
import sys
import tarfile
import xml.etree.ElementTree as ET

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from as4_partner import Partner
from driver import TESTS, StartupError, until
from git_folders import STEPS, TEMPLATE, GitSandbox, commit, dose, git
from harness import check, expect, main
from import_sandbox import channel, libraries
from session import EditorSession

LAB = ["--channel", "lab"]


def lettered(w, letters):
    return w.channel_xml("lab", [(letter, f"msg += '{letter}';") for letter in letters])


def dosing(w, **connectors):
    w.create(w.channel_xml("lab", [("dose", "msg = dose(5);")], **connectors))


def run_tests(w, *options, code):
    done = subprocess.run([w.binary, "test", *options], cwd=w.repo, capture_output=True, text=True)
    assert done.returncode == code, done
    return done.stdout


def add_test(w, expected):
    test = w.repo / "channels/lab/tests/one"
    test.mkdir(parents=True, exist_ok=True)
    content = {"name": "One", "input": "x", "maps": [], "expected": expected}
    (test / "test.json").write_text(json.dumps(content | {"ignore": ["source/response", "d1"]}))


def replace_in(file, old, new):
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


def write_global_script(w, name, text):
    scripts = w.repo / "global-scripts"
    scripts.mkdir(exist_ok=True)
    (scripts / "scripts.xml").write_text(
        f'<globalScripts><{name}Script millraceFile="{name}.js"/></globalScripts>'
    )
    (scripts / f"{name}.js").write_text(text)


def queue_messages(w, count):
    w.run("stop", *LAB, "--destination", "1")
    for _ in range(count):
        w.result("lab")


@check
def half_of_a_commit_is_not_deployed(w):
    dosing(w)
    w.serve(options=["--deploy-all"])
    other = w.colleague()
    (other.repo / TEMPLATE).write_text(dose("ug"))
    other.step_file("lab", "dose").write_text("msg = dose(5000);")
    commit(other.repo)
    git(w.repo, "pull", other.repo)
    for command in ["deploy", *LAB], ["redeploy"], ["export", *LAB], ["test"]:
        assert TEMPLATE in w.run(*command, code=1).stderr
    expect(w.result("lab"), "5 mg")
    assert "dose(5000)" in w.run("export", *LAB, "--ignore-files").stdout
    try:
        w.serve(options=["--deploy-all"])
        raise AssertionError("serve deployed it")
    except StartupError as error:
        assert TEMPLATE in str(error)
    w.serve()
    expect(w.result("lab"), "5 mg")
    w.run("folder", "--take", "code-templates")
    w.run("deploy", *LAB)
    expect(w.result("lab"), "5000 ug")


@check
def deploying_all_without_the_folder_restores_what_ran(w):
    dosing(w)
    w.serve(options=["--deploy-all"])
    w.run("settings", "--set", "deployAtStart=false")
    w.engine.stop()
    w.repo.rename(w.repo.with_name("lost"))
    w.serve(options=["--deploy-all"])
    expect(w.states(), {"lab": "STARTED"})


@check
def a_pull_is_read_before_deploying(w):
    dosing(w)
    w.serve(options=["--deploy-all"])
    other = w.colleague()
    for amount in 6, 7:
        other.step_file("lab", "dose").write_text(f"msg = dose({amount});")
        commit(other.repo)
        if amount == 6:
            git(w.repo, "pull", other.repo)
            w.run("deploy", *LAB)
            expect(w.result("lab"), "6 mg")
    w.step_file("lab", "dose").write_text("msg = dose(8);")
    commit(w.repo)
    git(w.repo, "pull", other.repo, check=False)
    assert "dose.js: line 1 has a conflict marker" in w.run("deploy", *LAB, code=1).stderr
    w.run("undeploy", *LAB)
    assert "conflict marker" in w.run("start", *LAB, code=1).stderr
    w.run("deploy", *LAB, "--ignore-files")


@check
def a_restart_restores_what_was_running(w):
    w.create(w.channel_xml("lab", [("dose", "msg = dose(5) + $g('site');")]))
    w.run("folder", "--trust")
    write_global_script(w, "deploy", "$g('site', ' live');")
    w.serve(options=["--deploy-all"])
    expect(w.result("lab"), "5 mg live")
    w.step_file("lab", "dose").write_text("msg = dose(6) + $g('site');")
    (w.repo / TEMPLATE).write_text(dose("ug"))
    write_global_script(w, "deploy", "$g('site', ' draft');")
    w.run("folder")
    w.kill()
    for _ in range(2):
        w.serve()
        expect(w.result("lab"), "5 mg live")
    w.run("deploy", *LAB)
    w.serve()
    expect(w.result("lab"), "6 ug draft")


@check
def a_merge_keeps_the_order_of_steps(w):
    w.create(lettered(w, "abcdef"))
    w.serve()
    other = w.colleague()
    for ours, theirs, merged in [
        ("XZabcdef", "abcdefY", "XZabcdefY"),
        ("XZaPbcdefY", "XZabcdeQfY", "XZaPbcdeQfY"),
    ]:
        for side, letters in (w, ours), (other, theirs):
            side.imports(lettered(side, letters), "--replace")
            side.run("folder")
            commit(side.repo)
        git(w.repo, "pull", other.repo)
        git(other.repo, "pull", w.repo)
        other.run("folder")
        w.run("deploy", *LAB)
        expect(w.result("lab"), ">" + merged)
        assert not git(w.repo, "status", "--porcelain")


@check
def changing_branches_loses_no_message(w):
    dosing(w)
    git(w.repo, "switch", "-c", "without")
    shutil.rmtree(w.repo / "channels/lab")
    commit(w.repo)
    git(w.repo, "switch", "main")
    w.serve(options=["--deploy-all"])

    def queue_and_switch():
        queue_messages(w, 3)
        git(w.repo, "switch", "without")

    queue_and_switch()
    assert "--set-aside channel:lab" in w.run("folder", code=1).stderr
    assert "3 in lab / none" in w.run("folder", "--take", "channel:lab", code=1).stderr
    expect(w.states(), {"lab": "STARTED"})
    w.run("folder", "--set-aside", "channel:lab")
    w.serve(options=["--deploy-all"])
    expect(w.states(), {"lab": "UNDEPLOYED"})
    assert "set aside" in w.run("deploy", *LAB, code=1).stderr
    assert "3 in lab / none" in w.run("folder", "--take", "channel:lab", code=1).stderr
    assert not git(w.repo, "status", "--porcelain")
    git(w.repo, "switch", "main")
    w.run("redeploy")
    w.run("start", *LAB, "--destination", "1")
    w.wait_until_sent("lab", 3)
    assert not git(w.repo, "status", "--porcelain")

    queue_and_switch()
    w.run("folder", "--take", "channel:lab", "--discard-undelivered")
    expect(w.states(), {})


@check
def another_branch_does_not_take_over_a_queue(w):
    dosing(w)
    w.run("folder", "--trust")
    file = w.repo / "channels/lab/channel.xml"
    replace_in(file, "<name>none<", "<name>pharmacy<")
    commit(w.repo)
    w.serve(options=["--deploy-all"])
    queue_messages(w, 2)
    for branch, old, new, danger in [
        ("absent", "<metaDataId>1<", "<metaDataId>2<", "that destination is missing"),
        ("unqueued", "<queueEnabled>true<", "<queueEnabled>false<", "its queue is off"),
        ("insurer", "<name>pharmacy<", "<name>insurer<", 'would go to "insurer"'),
    ]:
        git(w.repo, "switch", "-c", branch, "main")
        replace_in(file, old, new)
        commit(w.repo)
        for command in ["deploy", *LAB], ["redeploy"]:
            said = w.run(*command, code=1).stderr
            assert 'lab: the messages queued for "pharmacy"' in said and danger in said, said
        w.run("export", *LAB)
    w.run("undeploy", *LAB)  # This deletes the record of the deployment.
    assert danger in w.run("start", *LAB, code=1).stderr
    w.serve(options=["--deploy-all"])
    assert danger in (w.data / "serve.log").read_text()
    expect(w.states(), {"lab": "UNDEPLOYED"})
    git(w.repo, "switch", "main")
    w.run("deploy", *LAB)
    w.run("start", *LAB, "--destination", "1")
    w.wait_until_sent("lab", 2)

    queue_messages(w, 1)
    git(w.repo, "switch", "insurer")
    w.run("deploy", *LAB, "--accept-queues")
    w.run("start", *LAB, "--destination", "1")
    w.wait_until_sent("lab", 3)
    w.run("deploy", *LAB)


def serve_stuck_queue(w, step="1;", *others):
    """Runs lab, whose destination "first" never gets rid of a message."""
    stuck = ("JavaScript Writer", "JavaScriptDispatcher", {"script": "return QUEUED;"})
    xml = w.channel_xml("lab", [("step", step)], destination=stuck)
    w.create(xml.replace("<name>none<", "<name>first<"), *others)
    w.run("folder", "--trust")
    w.serve(options=["--deploy-all"])


def rename(w, old, new):
    replace_in(w.repo / "channels/lab/channel.xml", f"<name>{old}<", f"<name>{new}<")


def expect_queued_for(w, name):
    """Expects lab to run with a destination of this name."""
    expect(w.states()["lab"], "STARTED")
    sent = json.loads(w.run("send", *LAB, "-", stdin="x").stdout)
    (message,) = w.messages("lab", "--id", sent["messageId"])
    expect(message["connectorMessages"][1]["connectorName"], name)


@check
def every_caller_gets_the_check_of_queues(w):
    deploy = "try { ChannelUtil.deployChannel('lab').get(); } catch (e) {}"
    serve_stuck_queue(w, "1;", w.channel_xml("watchdog", [("deploy", deploy)]))
    log = w.data / "serve.log"
    danger = 'queued for "first" would go to "second"'
    expect_queued_for(w, "first")
    rename(w, "first", "second")
    w.result("watchdog")  # Nothing else has had to read the folder.
    until(lambda: danger in log.read_text(), "the refusal")
    for command in ["deploy", *LAB], ["redeploy"]:
        assert danger in w.run(*command, "--ignore-files", code=1).stderr
    expect_queued_for(w, "first")
    w.serve(w.file(w.run("export", *LAB).stdout))
    expect_queued_for(w, "first")
    w.serve(options=["--deploy-all"])
    expect_queued_for(w, "first")

    # What the user has accepted does not hold up a restart.
    w.run("deploy", *LAB, "--accept-queues")
    w.serve(options=["--deploy-all"])
    expect_queued_for(w, "second")

    # The oldest and the newest message have the right name.
    rename(w, "second", "first")
    w.run("deploy", *LAB, "--accept-queues")
    expect_queued_for(w, "first")
    w.run("undeploy", *LAB)
    assert 'queued for "second" would go to "first"' in w.run("deploy", *LAB, code=1).stderr


@check
def a_message_that_is_queued_during_a_deployment_counts(w):
    wait = "while (/STARTED/i.test(ChannelUtil.getChannelState('lab'))) java.lang.Thread.sleep(20);"
    serve_stuck_queue(w, f"if (msg == 'slow') {{ {w.mark('busy')} {wait} }}")
    w.spawn("send", *LAB, *w.files(["slow"]))
    until(w.take_marks, "the message")
    rename(w, "first", "second")
    assert 'would go to "second"' in w.run("deploy", *LAB, code=1).stderr
    expect_queued_for(w, "first")


@check
def deleting_all_messages_names_the_undelivered_ones(w):
    serve_stuck_queue(w)
    w.result("lab")
    said = w.run("delete-messages", *LAB, "--all", "--restart").stderr
    assert "this deletes undelivered messages: 1 in" in said, said


@check
def a_lost_route_is_named_without_reading_the_files(w):
    router = w.channel_xml("feed", [("route", "router.routeMessage('lab', msg);")])
    w.create(w.channel_xml("lab", []), router)
    w.serve(options=["--deploy-all"])
    rename(w, "lab", "laboratory")
    w.run("folder")
    said = w.run("deploy", "--channel", "laboratory", "--ignore-files").stderr
    assert 'routes to "lab", which is renamed' in said, said


@check
def previews_and_checks_read_the_folder(w):
    dosing(w)
    w.step_file("lab", "dose").write_text("msg = 'from the files';")
    assert "from the files" in w.run("preview", *LAB, *w.files(["x"])).stdout
    (w.repo / "channels/lab/channel.xml").write_text("<channel")
    for command in ["preview", *LAB, *w.files(["x"])], ["check-history", *LAB]:
        assert "differs from its linked folder" in w.run(*command, code=1).stderr


@check
def a_secret_does_not_follow_a_script_to_another_server(w):
    settings = {"host": "https://${site}/in", "useAuthentication": True, "password": "s3cret-1"}
    sender = ("HTTP Sender", "HttpDispatcher", settings)
    w.create(w.channel_xml("lab", [("where", "$c('site');")], destination=sender))
    w.step_file("lab", "where").write_text("channelMap.put('other', $c('site'));")
    assert "s3cret-1" in w.run("export", *LAB).stdout
    w.step_file("lab", "where").write_text("channelMap.put('site', 'elsewhere.example');")
    assert "s3cret-1" not in w.run("export", *LAB).stdout


@check
def other_code_that_may_redirect_a_secret_needs_review_despite_trust(w):
    settings = {"host": "https://${site}/in", "useAuthentication": True, "password": "s3cret-1"}
    sender = ("HTTP Sender", "HttpDispatcher", settings)
    w.create(w.channel_xml("lab", [], destination=sender), w.channel_xml("other", [("step", "1;")]))
    w.run("folder", "--trust")
    w.step_file("other", "step").write_text("channelMap.put(msg, 1);")
    w.run("folder")
    for write in [
        (w.repo / TEMPLATE).write_text,
        lambda text: write_global_script(w, "deploy", text),
        w.step_file("other", "step").write_text,
    ]:
        write("globalMap.put('ward', $('site'));")
        w.run("folder")
        write("globalMap.put('site', 'elsewhere.example');")
        said = w.run("folder", code=1)
        assert 'may set ${site}, and so decide where the channel "lab"' in said.stderr, said
        w.run("folder", "--take", json.loads(said.stdout)["issues"][0]["item"])
        w.run("folder")
    assert "s3cret-1" in w.run("export", *LAB).stdout


@check
def a_first_global_script_loads_no_unreviewed_library(w):
    w.serve(w.file(channel("ours")))
    theirs = channel("theirs", export=libraries("extra", w.mark("library"), "GLOBAL_DEPLOY"))
    w.imports(theirs)
    w.run("folder", "--link", w.repo)
    write_global_script(w, "deploy", w.mark("script"))
    w.attempt("folder")
    w.run("folder", "--take", "global-scripts")
    w.run("deploy", "--channel", "ours")
    expect(w.take_marks(), {"script"})
    w.imports(theirs, "--replace", "--accept", "code-templates")
    w.run("deploy", "--channel", "ours")
    expect(w.take_marks(), {"script", "library"})


@check
def without_a_folder_a_destination_with_queued_messages_can_be_renamed(w):
    xml = w.channel_xml("lab", [])
    w.serve(w.file(xml))
    w.run("stop", *LAB, "--destination", "1")
    w.send("lab", b">")
    w.imports(xml.replace("<name>none<", "<name>renamed<"), "--replace")
    w.run("deploy", *LAB)
    w.run("start", *LAB, "--destination", "1")
    w.wait_until_sent("lab", 1)


@check
def without_a_folder_only_the_editor_hands_over_a_queue_automatically(w):
    def version(name):
        stuck = (
            "JavaScript Writer",
            "JavaScriptDispatcher",
            {"script": f"'{name}'; return QUEUED;"},
        )
        return w.channel_xml("lab", [], destination=stuck).replace("<name>none<", f"<name>{name}<")

    def edit(old, new):
        with EditorSession(w.data) as session:
            session.replace_in_channel("lab", old, new)

    w.serve(w.file(version("pharmacy")))
    expect_queued_for(w, "pharmacy")
    w.serve(w.file(version("archive")))
    expect_queued_for(w, "pharmacy")
    w.imports(version("pharmacy"), "--replace")
    w.imports(version("insurer"), "--replace")
    assert '"pharmacy" would go to "insurer"' in w.run("deploy", *LAB, code=1).stderr
    edit("insurer", "payer")
    assert '"pharmacy" would go to "payer"' in w.run("deploy", *LAB, code=1).stderr
    w.imports(version("pharmacy"), "--replace")
    edit("pharmacy", "dispensary")
    w.run("deploy", *LAB)
    expect_queued_for(w, "dispensary")
    w.imports(version("insurer"), "--replace")
    w.run("deploy", *LAB, code=1)
    w.run("deploy", *LAB, "--accept-queues")
    expect_queued_for(w, "insurer")


@check
def failed_messages_count_as_undelivered(w):
    dosing(w, destination=("JavaScript Writer", "JavaScriptDispatcher", {"script": "throw 'no';"}))
    replace_in(w.repo / "channels/lab/channel.xml", "<queueEnabled>true<", "<queueEnabled>false<")
    w.serve(options=["--deploy-all"])
    w.result("lab")
    shutil.rmtree(w.repo / "channels/lab")
    assert "1 failed" in w.run("folder", "--take", "channel:lab", code=1).stderr
    expect(w.messages("lab")[0]["connectorMessages"][1]["status"], "ERROR")
    w.run("folder", "--take", "channel:lab", "--discard-undelivered")
    expect(w.states(), {})


@check
def only_a_deployed_global_undeploy_script_runs(w):
    dosing(w)
    w.run("folder", "--trust")
    write_global_script(w, "undeploy", w.mark("live"))
    w.serve(options=["--deploy-all"])
    write_global_script(w, "undeploy", w.mark("draft"))
    w.run("folder")
    w.serve()
    expect(w.take_marks(), {"live"})
    w.run("undeploy", *LAB)
    expect(w.take_marks(), {"live"})
    w.run("deploy", *LAB)
    w.run("undeploy", *LAB)
    expect(w.take_marks(), {"draft"})


@check
def a_lost_folder_does_not_prevent_a_start(w):
    def restart():
        w.serve(options=["--deploy-all"])
        expect(w.result("lab"), "5 mg")
        w.engine.stop()
        return (w.data / "serve.log").read_text()

    dosing(w)
    assert "folder --link" not in restart()
    w.repo = w.repo.rename(w.folder / "elsewhere")
    assert "folder --link" in restart()
    w.run("folder", "--link", w.repo)
    w.data = w.data.rename(w.folder / "restored")
    assert "moved or copied" in restart()
    w.run("folder", "--link", w.repo)
    assert "folder --link" not in restart()


@check
def a_name_that_is_set_aside_is_explained(w):
    dosing(w)
    w.serve(options=["--deploy-all"])
    replace_in(w.repo / "channels/lab/channel.xml", "<id>lab<", "<id>other<")
    w.attempt("folder", "--set-aside", "channel:lab")
    for command in ["folder"], ["deploy", *LAB], ["redeploy"], ["export", *LAB]:
        said = w.run(*command, code=1).stderr
        assert "set aside (channel:lab). Rename or delete" in said, said
        assert "--ignore-files" not in said, said
    w.run("folder", "--take", "channel:lab")
    w.run("deploy", *LAB)
    expect(w.result("lab"), "5 mg")


@check
def a_busy_as4_profile_keeps_the_others_from_being_removed(w):
    dosing(w)
    us = Partner(w, "us")
    profiles = [us.profile(n, "outbound", "us", us.url, action=n) for n in ("a-idle", "b-busy")]
    us.configure({"retry": {"count": 1000}}, *profiles)
    w.serve()
    us.run("as4", "test", "b-busy")  # Nobody listens.
    w.run("folder")
    before = us.run("as4", "export")
    (w.repo / "as4.json").unlink()
    assert '"b-busy" has unfinished' in w.run("folder", "--take", "as4", code=1).stderr
    expect(us.run("as4", "export"), before)


@check
def a_build_server_supplies_the_configuration_map(w):
    sender = {"host": "http://127.0.0.1/", "useAuthentication": True, "password": "${labPassword}"}
    dosing(w, destination=("HTTP Sender", "HttpDispatcher", sender | {"username": "lab"}))
    w.step_file("lab", "dose").write_text("msg = 'at ' + $cfg('facility');")
    add_test(w, {"source/status": "TRANSFORMED", "source/encoded": "at North"})
    (test,) = w.repo.glob("channels/lab/tests/*/test.json")
    content = json.loads(test.read_text())
    content["expected"]["d1/status"] = "SENT"  # Although the password is not set.
    content["ignore"] = ["source/response", "d1/encoded", "d1/sent", "d1/settings", "d1/response"]
    test.write_text(json.dumps(content))
    assert "expected 'at North', got 'at null'" in run_tests(w, code=1)
    values = w.file("facility = North\n")
    assert "1 passed, 0 failed" in run_tests(w, "--configuration-map", values, code=0)
    assert "has its own map" in w.run("test", "--configuration-map", values, code=1).stderr


@check
def errors_in_scripts_name_their_file_and_line(w):
    w.create(
        w.channel_xml("lab", [("dose", "msg = dose(5);")]),
        w.channel_xml("untested", [("first", "1;"), ("second", "2;")]),
    )
    add_test(w, {"source/status": "TRANSFORMED", "source/encoded": "5 mg"})
    commit(w.repo)
    assert "1 passed, 0 failed" in run_tests(w, code=0)
    for file, text in [
        ("channels/untested/source/transformer/second.js", "var a;\nvar = ;"),
        ("channels/untested/deploy.js", "var a;\nvar = ;"),
        (TEMPLATE, "var a;\nvar = ;"),
        (TEMPLATE, "function dose(x) {\n  return x.no.such; }"),
        ("channels/lab/source/transformer/dose.js", "var a;\nmissing();"),
    ]:
        (w.repo / file).write_text(text)
        report = w.folder / "junit.xml"
        output = run_tests(w, "--junit", report, code=1)
        assert f"  {file}:2: " in output and f"{file}:2: " in report.read_text(), output
        git(w.repo, "restore", ".")


@check
def editors_get_type_definitions(w):
    w.repo.mkdir()
    (w.repo / "jsconfig.json").write_text("{}")
    dosing(w)
    definitions = (w.repo / "millrace.d.ts").read_text()
    assert "declare var channelMap: MillraceMap;" in definitions
    assert "formatDate(pattern?: any, date?: any" in definitions
    expect((w.repo / "jsconfig.json").read_text(), "{}")


@check
def a_folder_and_a_workspace_of_version_1_give_the_same_results(w):
    """See tests/e2e/data/README.md."""
    with tarfile.open(TESTS / "e2e/data/version_1_0.tar.xz") as archive:
        archive.extractall(w.folder, filter="fully_trusted")
    expected = ">abc mg"
    commit(w.repo)
    assert "1 passed, 0 failed" in run_tests(w, code=0)
    other = w.colleague()
    other.serve(options=["--deploy-all"])
    expect(other.result("lab"), expected)

    w.serve()
    expect(w.result("lab"), expected)
    assert "Link the folder again" in w.run("deploy", *LAB, code=1).stderr  # It has been moved.
    expect(json.loads(w.run("folder", "--link", w.repo).stdout)["issues"], [])
    assert not git(w.repo, "diff")
    w.run("deploy", *LAB)
    expect(
        [each["connectorMessages"][0]["content"]["encoded"]["text"] for each in w.messages("lab")],
        [expected] * 2,
    )


@check
def the_packaged_examples_have_no_placeholders(w):
    examples = list((TESTS.parent / "resources/examples").glob("*.xml"))
    assert examples
    expect([each.name for each in examples if "{{" in each.read_text()], [])


@check
def half_written_scripts_are_no_edit(w):
    def with_steps(letters):
        return w.channel_xml("lab", [("", f"msg += '{letter}';") for letter in letters])

    folder = w.repo / "Channels/Default Group/lab"
    folder.mkdir(parents=True)
    files = [folder / f"sourceConnector-transformer-step-{number}.js" for number in (0, 1)]
    document = ET.fromstring(with_steps("AB"))
    for script, file in zip(document.findall(STEPS + "/*/script"), files):
        file.write_text(script.text)
        script.text = ""
        script.set("msync-fileref", file.name)
    folder.with_suffix(".xml").write_bytes(ET.tostring(document))
    w.attempt("folder", "--link", w.repo)
    w.run("folder", "--trust")

    # This leaves what a crash does after the first file of a swap.
    away = w.repo.rename(w.folder / "away")
    w.attempt("import", "--replace", *w.files([with_steps("BA")]))
    away.rename(w.repo)
    files[0].write_text(files[1].read_text())
    w.run("folder")
    expect([file.read_text() for file in files], ["msg += 'B';", "msg += 'A';"])


if __name__ == "__main__":
    sys.exit(main(__doc__, GitSandbox))
