#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that previews, tests and the check against history neither skip a script, nor blame one
for what the simulation has caused."""

import contextlib
import json
import pathlib
import sqlite3
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from failing_peers import MllpPeer
from harness import DESTINATION, SOURCE, apply_settings, check, expect, main
from scripted_peers import Http, Peer, http_sender, reply, with_hl7

HTTP = "HTTP Sender", "HttpDispatcher", {"host": "http://127.0.0.1:1/", "content": "x"}


def preview(box, channel, *options):
    if not any(box.data.iterdir()):
        box.run("import", channel)
    done = box.run("preview", "--channel-file", channel, *options, *box.files(["x"]))
    return done.stdout.decode(), done.stderr.decode()


def record(box, channel, *options):
    box.run("import", "--replace", channel)
    return box.output(
        "test", "--channel", "lab", "--record", "One", "--input", "-", *options, stdin=b"x"
    )


def history(box, channel, *options):
    return box.output("check-history", "--channel-file", channel, *options, code=None)


def store(box, channel):
    box.serve(channel)
    box.send_all("lab", ["a", "b"])


def sql(box, statement):
    with contextlib.closing(sqlite3.connect(box.folder / "db")) as database, database:
        return database.execute(statement).fetchall()


def database_writer(box, script):
    url = f"jdbc:sqlite:{box.folder}/db"
    connect = (
        f"var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', '{url}');"
    )
    settings = {
        "useScript": True,
        "query": f"{connect} try {{ {script} }} finally {{ db.close(); }}",
    }
    return box.channel("lab", destination=("Database Writer", "DatabaseDispatcher", settings))


def with_response_step(file, script):
    channel = ET.parse(file)
    step = ET.fromstring(ET.tostring(channel.find(SOURCE + "transformer/elements/*")))
    step.find("script").text = script
    channel.find(DESTINATION + "responseTransformer/elements").append(step)
    channel.write(file)
    return file


@check
def a_database_writer_runs_its_script_without_writing(box):
    sql(box, "create table seen (id)")
    record(box, database_writer(box, "db.executeUpdate('insert into seen values (1)');"))
    box.run("test")
    for script, named in ("throw 'broken';", "broken"), ("", "insert into seen"):
        said = box.output("test", "--channel-file", database_writer(box, script), code=1)
        assert named in said, said
    channel = database_writer(box, "db.executeUpdate('insert into seen values (1)');")
    assert "Not run: none, script" in preview(box, channel, "--allow", "files")[1]
    expect(sql(box, "select * from seen"), [])

    store(box, channel)
    assert "Not run: none, script" in history(box, channel, "--allow", "files")
    expect(len(sql(box, "select * from seen")), 2)


@check
def each_command_names_the_scripts_that_did_not_run(box):
    channel = box.channel("lab", settings={"undeployScript": "logger.info('bye');"})
    record(box, channel)
    store(box, channel)
    for said in preview(box, channel)[1], box.output("test"), history(box, channel):
        assert "Not run: Source, undeploy script" in said, said
    writer = box.channel(
        "js", destination=("JavaScript Writer", "JavaScriptDispatcher", {"script": "1;"})
    )
    assert "Not run: none, script" in preview(box, writer, "--reply", "1=timeout")[1]


@check
def a_script_is_not_blamed_for_a_missing_reply(box):
    channel = with_response_step(box.channel("lab", destination=HTTP), "msg = JSON.parse(msg).id;")
    said = preview(box, channel)[1]
    assert "No sample reply for none" in said and "SyntaxError" not in said, said

    good, empty = box.files(['{"id": "7"}', ""])
    expect(preview(box, channel, "--reply", f"1=@{good}")[1], "")
    said = preview(box, channel, "--reply", f"1=@{empty}")[1]
    assert "No sample reply" not in said and "SyntaxError" in said, said

    # The deployed version has no stored reply, because it fails before the destination.
    store(box, box.channel("lab", step="throw 'early';"))
    channel = with_response_step(box.channel("lab", destination=HTTP), "JSON.parse(msg);")
    assert "needs a reply that is not stored" in history(box, channel)


@check
def a_script_is_not_blamed_for_a_message_that_is_no_json(box):
    file = box.channel("lab", step="msg.id = 1;")
    channel = ET.parse(file)
    transformer = channel.find(SOURCE + "transformer")
    transformer.find("inboundDataType").text = "JSON"
    transformer.remove(transformer.find("inboundProperties"))
    channel.write(file)
    said = preview(box, file)[1]
    assert "The message cannot be read as JSON" in said, said


@check
def only_a_reply_that_is_used_is_missed(box):
    for script, is_missed in ("JSON.parse($r('d1').getMessage());", True), ("throw 'own';", False):
        channel = box.channel("lab", destination=HTTP, settings={"postprocessingScript": script})
        expect("No sample reply" in preview(box, channel)[1], is_missed)
    channel = with_response_step(box.channel("lab", destination=HTTP), "$c('s', responseStatus);")
    expect(preview(box, channel)[1], "")
    for script, error in ("throw 'own';", "own"), ("chanelMap.put('a', msg);", "ReferenceError"):
        said = preview(box, with_response_step(box.channel("lab", destination=HTTP), script))[1]
        assert error in said and "No sample reply" not in said, said
    # A Channel Writer without a target has no reply when it is deployed either.
    assert (
        "SyntaxError" in preview(box, with_response_step(box.channel("lab"), "JSON.parse(msg);"))[1]
    )


@check
def a_missing_reply_excuses_only_its_own_chain(box):
    for waits in True, False:
        file = box.channel("lab", destination=HTTP)
        second = ET.parse(file).find(DESTINATION + ".")
        apply_settings(
            second,
            {"metaDataId": 2, "name": "second", "waitForPrevious": waits, "content": "${id}"},
        )
        channel = ET.parse(with_response_step(file, "$c('id', JSON.parse(msg).id);"))
        channel.find("destinationConnectors").append(second)
        channel.write(file)
        expect("unset-variable" in preview(box, file)[1], not waits)


@check
def a_sleep_advances_the_clock(box):
    step = """
        var start = Date.now(), nanos = java.lang.System.nanoTime();
        java.lang.Thread.sleep(3600000);
        java.util.concurrent.TimeUnit.HOURS.sleep(1);
        msg = 'hours ' + [Date.now() - start, (java.lang.System.nanoTime() - nanos) / 1e6].map(
            function(millis) { return Math.round(millis / 3600000); });
    """
    channel = box.channel("lab", step=step)
    assert "hours 2,2" in preview(box, channel)[0]
    record(box, channel)
    box.run("test")

    stamp = "msg = DateUtil.getCurrentDate('yyyyMMddHHmmss');"
    store(box, box.channel("lab", step=stamp))
    said = history(box, box.channel("lab", step="java.lang.Thread.sleep(3600000);" + stamp))
    assert "2 checked, 0 would change" in said, said


@check
def random_values_hide_no_other_change(box):
    step = "msg = msg + '-1234567' + UUIDGenerator.getUUID().replaceAll('-', '').substring(0, 20);"
    store(box, box.channel("lab", step=step))
    assert "EQUAL" in history(box, box.channel("lab", step=step))
    for edited, changed in (
        ("var unused;" + step, 0),
        ("if (msg == 'b') msg = 'c';" + step, 1),
        ("msg = msg + '-constant';", 2),
        (step.replace("1234567", "7654321"), 2),
    ):
        said = history(box, box.channel("lab", step=edited))
        assert f"2 checked, {changed} would change" in said, said


@check
def an_added_resource_changes_no_output(box):
    file = box.channel("lab")
    store(box, file)
    channel = ET.parse(file)
    for resources in channel.iterfind(".//resourceIds"):
        resources.append(ET.XML("<entry><string>jars</string><string>JARs</string></entry>"))
    channel.write(file)
    said = history(box, file)
    assert "EQUAL" in said, said


@check
def a_query_after_a_skipped_insertion_is_not_checked(box):
    sql(box, "create table patients (mrn)")
    script = """
        var mrn = connectorMessage.getEncodedData();
        db.executeUpdate('insert into patients values (?)', [mrn]);
        if (!db.executeCachedQuery('select * from patients where mrn = ?', [mrn]).next())
            throw 'no patient';
    """
    channel = database_writer(box, script)
    store(box, channel)
    calls = "--record-calls", "--calls", box.folder / "calls.json"
    assert "EQUAL" in history(box, channel, *calls)

    sql(box, "delete from patients where mrn = 'b'")
    said = history(box, channel, *calls)
    assert "PARTLY CHECKED" in said and "write that the check skips" in said, said
    assert "not checked: This query" in preview(box, channel, *calls)[1]
    expect(sql(box, "select * from patients"), [("a",)])

    for mrn, is_missed in (12, True), (1, False):
        script = f"""
            db.executeUpdate('insert into patients values (12)');
            db.executeCachedQuery('select * from patients where mrn = {mrn}');
        """
        expect("not checked" in preview(box, database_writer(box, script), *calls)[1], is_missed)


ADMISSION = "MSH|^~\\&|ADT||||2026||ADT^A01|C42|P|2.5\rPID|1"


def mllp_sender(peer, **settings):
    address = {"remoteAddress": "127.0.0.1", "remotePort": peer.port, "validateResponse": True}
    return "TCP Sender", "TcpDispatcher", address | settings


@check
def a_stored_acknowledgment_follows_a_new_control_id(box):
    sender = mllp_sender(MllpPeer(box))
    box.serve(with_hl7(box.channel("lab", destination=sender)))
    box.send_all("lab", [ADMISSION])
    step = "msg['MSH']['MSH.10']['MSH.10.1'] = 'L' + msg['MSH']['MSH.10']['MSH.10.1'];"
    said = history(box, with_hl7(box.channel("lab", destination=sender, step=step)))
    assert "DIFFERENT: 1 would change" in said, said


@check
def a_destination_that_reads_no_reply_gives_the_sender_none(box):
    def answered_by(destination):
        return with_hl7(box.channel("lab", destination=destination, settings=settings))

    peer, settings = MllpPeer(box), {SOURCE + "properties//responseVariable": "d1"}
    box.serve(answered_by(mllp_sender(peer)))
    box.send_all("lab", [ADMISSION])
    writer = {"host": box.folder, "outputPattern": "a", "template": "x"}
    for silent in (
        ("File Writer", "FileDispatcher", writer),
        mllp_sender(peer, ignoreResponse=True),
        None,
    ):
        said = history(box, answered_by(silent))
        assert "1 would get no reply" in said, said


@check
def the_status_of_a_routed_message_needs_no_recording(box):
    def splitter(count):
        step = f"""
            for (var i = 0; i < {count}; ++i) {{
                if (router.routeMessage('parts', msg + i).getStatus() == Status.ERROR) throw 'no';
            }}
        """
        return box.channel("lab", step=step)

    peer = Peer(box, Http, reply(200))
    answering = {SOURCE + "properties//responseVariable": "d1"}
    box.serve(splitter(2), box.channel("parts", destination=http_sender(peer), settings=answering))
    box.send_all("lab", ["a"])
    for options in [], ["--record-calls", "--calls", box.folder / "calls.json"]:
        said = preview(box, splitter(2), *options)[1]
        assert said.count("skipped: route parts") == 2 and "Exception" not in said, said
    assert "DIFFERENT: 1 would change" in history(box, splitter(1))

    # Its content does, and a recording gives the status too.
    reader = box.channel("lab", step="msg = router.routeMessage('parts', 'x').getMessage();")
    assert "There is no recording" in preview(box, reader)[1]
    (calls,) = box.files(['{"calls": [{"route": "parts", "status": "ERROR"}]}'])
    assert '"ERROR"' in preview(box, splitter(1), "--calls", calls)[0]
    expect(peer.received, [b"a0", b"a1"])


@check
def a_skipped_routing_answers_as_its_target_does(box):
    def answering(name, response):
        return box.channel(name, settings={SOURCE + "properties//responseVariable": response})

    responses = {
        "silent": "None",
        "before": "Auto-generate (Before processing)",
        "after": "Auto-generate (After source transformer)",
        "completed": "Auto-generate (Destinations completed)",
    }
    targets = [answering(name, response) for name, response in responses.items()]
    targets += [with_hl7(answering("hl7" + name, response)) for name, response in responses.items()]
    names = [*responses, *("hl7" + name for name in responses), "missing"]
    step = f"""
        msg = 'answers:' + {names}.map(function (name) {{
            var response = router.routeMessage(name, {json.dumps(ADMISSION)});
            return response === null ? 'null' : String(response.getStatus());
        }}).join() + ';';
    """
    peer = Peer(box, Http, reply(200))
    sender = box.channel("lab", step=step, destination=http_sender(peer))
    box.serve(sender, *targets)
    box.send_all("lab", ["a"])
    (real,) = peer.received
    assert real.startswith(b"answers:null,") and real.endswith(b",ERROR;"), real
    previewed = preview(box, sender)[0]
    assert real.decode() in previewed, (real, previewed)


sys.exit(main(__doc__))
