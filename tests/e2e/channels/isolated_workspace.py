#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what stands for the endpoints of an isolated workspace."""

import contextlib
import http.server
import json
import pathlib
import re
import select
import shutil
import socket
import sqlite3
import subprocess
import sys
import threading
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from driver import until
from harness import DESTINATION, FAST_POLLING, SOURCE, Sandbox, check, expect, main
from repair_channels import chain, destination
from scripted_peers import Http, Peer, http_sender, reply, with_hl7


def start(box, *channels):
    box.run("import", "--isolated", *channels)
    box.serve(options=["--deploy-all"])


def sender(box, url):
    settings = {"host": url, "method": "get"}
    return box.channel("lab", destination=("HTTP Sender", "HttpDispatcher", settings))


def stored(box):
    return box.output("messages", "--channel", "lab")


@check
def a_restored_copy_still_simulates(box):
    start(box, sender(box, "http://127.0.0.1:1/"))
    box.run("backup", box.folder / "backup")
    with Sandbox(box.options) as copy:
        copy.run("restore", "--release", box.folder / "backup")
        copy.serve(options=["--deploy-all"])
        copy.send("lab", b"x")
        assert '"simulated"' in stored(copy) and '"delivered"' not in stored(copy), stored(copy)


@check
def a_sender_follows_its_listener(box):
    listener = box.channel("in", ("HTTP Listener", "HttpReceiver", {"port": 104}))
    start(box, listener, sender(box, "http://localhost:104/"))
    before = [row["here"] for row in box.json("endpoints")]
    box.serve()
    box.send("lab", b"x")
    box.wait_for("in", received=1)
    expect([row["here"] for row in box.json("endpoints")], before)


@check
def a_test_system_cannot_redirect_to_the_site(box):
    paths = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            paths.append(self.path)
            self.send_response_only(302)
            self.send_header("Location", f"http://{address}/site")
            self.end_headers()

    server = box.enter_context(http.server.HTTPServer(("127.0.0.1", 0), Handler))
    threading.Thread(target=server.serve_forever, args=[0.05]).start()
    box.callback(server.shutdown)
    address = f"127.0.0.1:{server.server_port}"
    start(box, sender(box, "http://ehr.invalid/test"))
    box.run("endpoints", "--address", "ehr.invalid:80", "--redirect", address)
    box.send("lab", b"x")
    expect(paths, ["/test"])


@check
def a_remote_folder_is_local(box):
    folder = {"scheme": "SFTP", "host": "lab.invalid/results"}
    writer = "File Writer", "FileDispatcher", folder | {"outputPattern": "a", "template": "x"}
    moving = {"afterProcessingAction": "MOVE", "moveToDirectory": "done", "checkFileAge": False}
    reader = "File Reader", "FileReceiver", folder | moving | FAST_POLLING
    start(box, box.channel("lab", destination=writer), box.channel("in", reader))
    box.send("lab", b"x")
    box.wait_for("in", received=1)
    box.engine.stop()
    expect((box.folder / "data-files/lab.invalid/results/done/a").read_text(), "x")


@check
def a_query_names_its_endpoint_until_that_is_redirected(box):
    step = """
        var db = DatabaseConnectionFactory.createDatabaseConnection(
            'org.postgresql.Driver', 'jdbc:postgresql://db.invalid/mpi', 'site', 'secret');
        try {
            db.executeUpdate('create table seen (id)');
            db.executeCachedQuery('select * from seen');
        } finally {
            db.close();
        }
    """
    start(box, box.channel("lab", step=step))
    box.send("lab", b"x")
    box.wait_for("lab", error=1)
    assert "simulated-endpoint" in stored(box), stored(box)
    assert "select * from seen" in box.output("messages", "--channel", "lab", "--id", 1)

    file = box.folder / "test.db"
    box.run(
        "endpoints", "--address", "postgresql://db.invalid/mpi", "--redirect", f"jdbc:sqlite:{file}"
    )
    box.send("lab", b"x")
    box.wait_for("lab", error=1, sent=1)
    with contextlib.closing(sqlite3.connect(file)) as database:
        expect(database.execute("select * from seen").fetchall(), [])


@check
def sqlite_attaches_no_file_outside(box):
    step = f"""
        var db = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite:/data/db');
        db.executeUpdate('create table seen (id)');
        db.executeUpdate("vacuum into '{box.folder}/outside'");
    """
    start(box, box.channel("lab", step=step))
    box.send("lab", b"x")
    assert (box.folder / "data-files/data/db").exists() and not (box.folder / "outside").exists()


@check
def a_script_source_polls_on_request(box):
    start(
        box,
        box.channel(
            "lab",
            ("JavaScript Reader", "JavaScriptReceiver", FAST_POLLING | {"script": "return 'x';"}),
        ),
    )
    box.run("endpoints", "--poll", "lab")
    expect(box.engine.statistics("lab")["received"], 1)


@check
def programs_and_the_jvm_need_consent(box):
    mark = box.folder / "mark"
    start(
        box,
        box.channel("lab", step=f"java.lang.Runtime.getRuntime().exec('touch {mark}').waitFor();"),
    )
    box.send("lab", b"x")
    assert not mark.exists()
    box.run("consent", "--give", "lab")
    box.send("lab", b"x")
    assert mark.exists()

    # The consent does not cover a further class.
    box.run("import", "--replace", box.channel("lab", step="new java.net.Socket();"))
    assert "needs-consent" in box.output("validate", code=None)
    box.run("consent", "--give", "lab")
    assert "needs-consent" not in box.output("validate", code=None)


@check
def a_sender_does_not_follow_a_port_that_another_program_has(box):
    listener = box.channel("in", ("HTTP Listener", "HttpReceiver", {"port": 105}))
    start(box, listener, sender(box, "http://localhost:105/"))
    box.run("stop", "--channel", "in")
    host, port = box.json("endpoints")[0]["here"].split(":")
    with socket.create_server((host, int(port))) as other:
        box.send("lab", b"x")
        box.wait_for("lab", error=1)
        expect(select.select([other], [], [], 0)[0], [])


@check
def a_script_whose_update_is_skipped_has_not_delivered(box):
    script = """DatabaseConnectionFactory.createDatabaseConnection(
        'com.ibm.db2.jcc.DB2Driver', 'jdbc:db2://db.invalid/mpi').executeUpdate('delete from a');"""
    writer = "JavaScript Writer", "JavaScriptDispatcher", {"script": script}
    start(box, box.channel("lab", destination=writer))
    box.send("lab", b"x")
    assert '"simulated"' in stored(box) and '"delivered"' not in stored(box), stored(box)


@check
def a_later_channel_takes_no_file_below_a_target(box):
    (file,) = box.files(["x"])
    start(box, box.channel("lab"))
    box.run("endpoints", "--map", f"/archive={file.parent}")
    reader = {"host": file.parent, "afterProcessingAction": "DELETE", "checkFileAge": False}
    box.run("import", box.channel("in", ("File Reader", "FileReceiver", reader | FAST_POLLING)))
    assert b"cannot be isolated" in box.run("deploy", "--channel", "in", code=1).stderr
    assert file.exists()


@check
def a_missing_file_is_named_with_its_local_place(box):
    step = """var reasons = [];
        for each (var read in [(path) => FileUtil.read(path), (path) => new java.io.FileReader(path)]) {
            try { read('/srv/site/wards.csv'); } catch (e) { reasons.push(e); }
        }
        throw 'errors: ' + reasons.length + reasons.join();"""
    start(box, box.channel("lab", step=step))
    box.send("lab", b"x")
    places = re.findall(r"mapped to ([^)]+)", stored(box))
    assert len(places) >= 2 and len(set(places)) == 1, stored(box)
    pathlib.Path(places[0]).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(places[0]).write_text("North")
    box.send("lab", b"x")
    assert "errors: 0" in stored(box)


@check
def recording_needs_a_confirmation(box):
    secret, sample = box.files(["from the site", "x"])
    start(box, box.channel("lab", step=f"FileUtil.read('{secret}');"))
    calls = box.folder / "calls.json"
    record = "preview", "--channel", "lab", sample, "--calls", calls, "--record-calls"
    assert b"--reach-site" in box.run(*record, code=None).stderr and not calls.exists()
    box.run(*record, "--reach-site")
    assert "from the site" in calls.read_text()


@check
def the_driver_manager_of_the_jvm_follows_a_redirection(box):
    url, file = "jdbc:postgresql://db.invalid/mpi", box.folder / "test.db"
    step = "new java.util.concurrent.Phaser();" if shutil.which("java") else ""
    step += f"java.sql.DriverManager.getConnection('{url}').createStatement().executeUpdate('create table a (b)');"
    box.run("import", "--isolated", box.channel("lab", step=step))
    box.run("consent", "--give", "lab", code=None)
    box.run("endpoints", "--address", url, "--add", "--redirect", f"jdbc:sqlite:{file}")
    box.serve(options=["--deploy-all"])
    box.send("lab", b"x")
    assert file.exists(), stored(box)


@check
def a_folder_of_a_script_is_listed_as_the_script_names_it(box):
    start(box, box.channel("lab", step="FileUtil.write('c:/temp/a/b.csv', false, 'x');"))
    box.send("lab", b"x")
    expect([row["address"] for row in box.json("endpoints")], ["c:/temp/a"])


@check
def its_linked_folder_does_not_run_against_the_site(box):
    mark, linked = box.folder / "mark", box.folder / "linked"
    start(box, box.channel("lab", step=f"FileUtil.write('{mark}', false, 'x');"))
    box.run("folder", "--link", linked)
    preview = [box.binary, "preview", "--channel", "lab", *box.files(["x"]), "--allow", "files"]
    refused = subprocess.run(preview, cwd=linked, capture_output=True)
    assert b"--reach-site" in refused.stderr and not mark.exists(), refused

    box.run("folder", "--unlink")
    subprocess.run(preview, cwd=linked, capture_output=True)
    assert mark.exists()


def results(box, number):
    """Returns the status and the channel map of each destination of a message in "out"."""
    (message,) = box.json("messages", "--channel", "out", "--id", number)
    return [(row["status"], row["maps"]["channel"]) for row in message["connectorMessages"][1:]]


def lookup_chain(box, tokens, patients, step=None):
    """The second destination sends what the first has got, and both read their responses."""
    read = "$c('%s', JSON.parse(msg).value + '/' + $('responseStatusLine'));"
    return chain(
        box,
        destination(box, http_sender(tokens), response=read % "token"),
        destination(box, http_sender(patients, content="${token}"), step, read % "patient"),
    )


def import_from_site(box, patients_answer):
    """Runs a message for real, and imports it as message 1 of a new isolated workspace."""
    peers = Peer(box, Http, reply(201, b'{"value": "T1"}')), Peer(box, Http, patients_answer)
    with Sandbox(box.options) as site:
        site.serve(lookup_chain(site, *peers))
        site.send("out", b"x")
        there = results(site, 1)
        site.run("export-messages", "--channel", "out", "--all", box.folder / "exported")
    start(box, lookup_chain(box, *peers))
    box.run("import-messages", "--channel", "out", box.folder / "exported")
    return peers, there


def resend(box, number):
    box.run("reprocess", "--channel", "out", "--id", number, "--resend", code=None)


@check
def a_copy_gets_the_responses_of_its_original(box):
    peers, there = import_from_site(box, reply(200, b'{"value": "P7"}'))
    expect([variables["token"] for _, variables in there], ["T1/HTTP/1.1 201 X"] * 2)
    resend(box, 1)
    expect(results(box, 2), there)
    assert "the response to the original" in box.output("messages", "--channel", "out", "--id", 2)
    expect([len(peer.received) for peer in peers], [1, 1])

    box.run("endpoints", "--address", f"127.0.0.1:{peers[1].port}", "--simulate", "down")
    resend(box, 1)
    expect([status for status, _ in results(box, 3)], ["SENT", "ERROR"])


@check
def an_edited_copy_does_not_get_the_responses_of_its_original(box):
    import_from_site(box, reply(200, b'{"value": "P7"}'))
    box.send_all("out", ["y"], reprocessing={"messageId": 1})
    copy = box.output("messages", "--channel", "out", "--id", 2)
    assert "a plain success" in copy and "T1/" not in copy, copy


@check
def a_refusal_of_the_original_ends_when_the_output_is_corrected(box):
    peers, there = import_from_site(box, reply(422, b'{"value": "no ward"}'))
    resend(box, 1)
    expect(results(box, 2), there)

    corrected = ET.parse(lookup_chain(box, *peers, step="msg = 'corrected';"))
    template = ET.SubElement(corrected.findall(".//responseTransformer")[1], "inboundTemplate")
    for transformer in corrected.iter("responseTransformer"):
        transformer[:] = [e for e in transformer if e.tag != "inboundTemplate" or e is template]
    template.text = '{"value": "sample"}'
    box.run("import", "--replace", "-", stdin=ET.tostring(corrected.getroot()))
    box.run("deploy", "--channel", "out")
    resend(box, 1)
    status, variables = results(box, 3)[1]
    expect((status, variables["patient"].split("/")[0]), ("SENT", "sample"))


@check
def each_destination_of_a_host_has_its_own_sample_reply(box):
    peer = Peer(box, Http, reply(500))
    start(box, lookup_chain(box, peer, peer))
    for number, file in enumerate(box.files(['{"value": "T"}', '{"value": "P"}']), 1):
        box.run("sample-reply", "--channel", "out", "--destination", number, "--file", file)
    box.serve()
    box.send("out", b"x")
    status, variables = results(box, 1)[1]
    expect((status, variables["token"][0], variables["patient"][0]), ("SENT", "T", "P"))
    assert "the destination's sample reply" in box.output("messages", "--channel", "out", "--id", 1)
    assert '"T"' not in box.output("export", "--channel", "out") and not peer.received


@check
def scripts_do_not_see_where_a_response_comes_from(box):
    peer = Peer(box, Http, reply(200, b"x"))
    read = "$c('text', String(responseStatusMessage));"
    with Sandbox(box.options) as site:
        site.serve(chain(site, destination(site, http_sender(peer), response=read)))
        site.send("out", b"x")
        there = results(site, 1)
        site.run("export-messages", "--channel", "out", "--all", box.folder / "exported")
    start(box, chain(box, destination(box, http_sender(peer), response=read)))
    box.run("import-messages", "--channel", "out", box.folder / "exported")
    resend(box, 1)
    expect(results(box, 2), there)


@check
def sent_has_the_calls_of_a_script_without_credentials(box):
    script = """
        var key = String(java.lang.System.getenv('SITE_KEY'));
        var db = DatabaseConnectionFactory.createDatabaseConnection(
            'org.postgresql.Driver', 'jdbc:postgresql://db.invalid/mpi', 'site', 'pw-' + 'of-site');
        db.executeUpdate('insert into seen values (?, ?, ?)',
                         [connectorMessage.getRawData(), key, 'pw-' + 'of-site']);
        db.executeCachedQuery('select * from seen');
    """
    start(
        box,
        box.channel(
            "lab", destination=("JavaScript Writer", "JavaScriptDispatcher", {"script": script})
        ),
    )
    box.run("environment", "--set", "SITE_KEY", "--value-file", "-", stdin=b"key-of-site\n")
    box.send("lab", b"Smith")
    (message,) = box.json("messages", "--channel", "lab", "--id", 1)
    text = json.dumps(message["connectorMessages"][1]).replace("&quot;", '"').replace('\\"', '"')
    assert '["Smith", "********", "********"]' in text and 'of-site"' not in text, text

    # Nothing has left, so the message can be sent to a test database without a question.
    file = box.folder / "test.db"
    with contextlib.closing(sqlite3.connect(file)) as database:
        database.execute("create table seen (a, b, c)")
    box.run(
        "endpoints", "--address", "postgresql://db.invalid/mpi", "--redirect", f"jdbc:sqlite:{file}"
    )
    box.run("reprocess", "--channel", "lab", "--all", "--process-again")
    with contextlib.closing(sqlite3.connect(file)) as database:
        expect(
            database.execute("select * from seen").fetchall(),
            [("Smith", "key-of-site", "pw-of-site")],
        )


@check
def another_jms_provider_is_simulated(box):
    settings = {
        "connectionFactoryClass": "org.apache.activemq.ActiveMQConnectionFactory",
        "destinationName": "a",
    }
    start(
        box,
        box.channel(
            "lab",
            ("JMS Listener", "JmsReceiver", settings),
            destination=("JMS Sender", "JmsDispatcher", settings),
        ),
    )
    assert "simulated-plugin" in box.output("validate")
    box.send("lab", b"x")
    assert '"simulated"' in stored(box), stored(box)


@check
def a_sent_message_has_the_source_map_of_its_listener(box):
    step = "$c('request', [$('method'), $('contextPath'), $('headers').getHeader('A')].join());"
    start(
        box,
        box.channel("lab", ("HTTP Listener", "HttpReceiver", {"contextPath": "fhir"}), step=step),
    )
    box.run("send", "--channel", "lab", "-", stdin=b"x")
    assert "POST,/fhir," in box.output("messages", "--channel", "lab", "--id", 1)


@check
def a_sample_acknowledgment_fits_every_message(box):
    settings = {"remoteAddress": "ehr.invalid", "remotePort": 6661, "validateResponse": True}
    start(box, with_hl7(box.channel("lab", destination=("TCP Sender", "TcpDispatcher", settings))))
    without_id = b"MSH|^~\\&|ADT||||2026||ADT^A01||P|2.5\rPID|1"
    box.send("lab", without_id)
    box.wait_for("lab", sent=1)

    (ack,) = box.files(["MSH|^~\\&|EHR||||2026||ACK|9|P|2.5\rMSA|AA|OTHER|Welcome\r"])
    box.run("sample-reply", "--channel", "lab", "--file", ack)
    box.send("lab", b"MSH|^~\\&|ADT||||2026||ADT^A01|C42|P|2.5\rPID|1")
    box.send("lab", without_id)
    box.wait_for("lab", sent=3)
    assert "MSA|AA|C42|Welcome" in stored(box), stored(box)


@check
def an_address_that_fails_on_the_site_fails_here(box):
    tcp = {"remoteAddress": "${host}", "remotePort": "${port}"}
    step = "$c('host', String(msg).split(':')[0]); $c('port', String(msg).split(':')[1]);"
    start(
        box,
        sender(box, "htps://fhir.test/r4"),
        box.channel("tcp", destination=("TCP Sender", "TcpDispatcher", tcp), step=step),
    )
    box.send("lab", b"x")
    box.wait_for("lab", error=1, sent=0)
    assert "htps" in box.engine.messages("lab")[0]["connectorMessages"][1]["errors"]["processing"]
    box.send_all("tcp", ["ehr:70000", ":6661", "ehr:6661"])
    box.wait_for("tcp", error=2, sent=1)


@check
def an_address_with_an_unset_variable_is_listed_as_it_is_used(box):
    settings = {
        "driver": "org.postgresql.Driver",
        "url": "jdbc:postgresql://${host}/his",
        "query": "create table seen (id)",
    }
    reader = "File Reader", "FileReceiver", {"host": "${folder}/in"} | FAST_POLLING
    start(
        box,
        box.channel("lab", destination=("Database Writer", "DatabaseDispatcher", settings)),
        box.channel("in", reader),
    )
    box.run("warnings", "--set", "unset-variable=warn", "--yes")  # Otherwise no address is used.
    box.send("lab", b"x")
    box.wait_for("lab", error=1, sent=0)
    assert "${host}, which has no value" in stored(box), stored(box)
    until(
        lambda: {row["address"] for row in box.json("endpoints")}
        == {"postgresql://${host}/his", "${folder}/in"},
        "both rows",
    )

    file = box.folder / "test.db"
    redirection = "--address", "postgresql://${host}/his", "--redirect", f"jdbc:sqlite:{file}"
    box.run("endpoints", *redirection)
    box.send("lab", b"x")
    box.wait_for("lab", error=1, sent=1)
    with contextlib.closing(sqlite3.connect(file)) as database:
        expect(database.execute("select * from seen").fetchall(), [])


@check
def a_listener_with_a_class_of_the_site_takes_sent_messages(box):
    settings = {"className": "org.example.Orders"}
    file = box.channel("lab", ("Web Service Listener", "WebServiceReceiver", settings))
    start(box, file)
    assert "simulated-plugin" in box.output("validate")
    box.send("lab", b"x")
    box.wait_for("lab", received=1)

    with Sandbox(box.options) as ordinary:
        ordinary.run("import", file)
        assert "org.example.Orders" in ordinary.output("validate", code=1)


@check
def a_response_names_the_file_that_was_written(box):
    settings = {"host": "/data/out", "outputPattern": "a", "template": "x"}
    start(box, box.channel("lab", destination=("File Writer", "FileDispatcher", settings)))
    box.send("lab", b"x")
    box.wait_for("lab", sent=1)
    path = re.search(r'successfully written: ([^"]*)', stored(box))[1]
    expect(pathlib.Path(path).read_text(), "x")


@check
def a_sender_follows_the_listener_on_its_address(box):
    def to(name, host):
        settings = {"remoteAddress": host, "remotePort": 6700, "ignoreResponse": True}
        return box.channel(name, destination=("TCP Sender", "TcpDispatcher", settings))

    listener = box.channel(
        "in", ("TCP Listener", "TcpReceiver", {"host": "10.1.2.3", "port": 6700})
    )
    start(box, listener, to("lab", "10.1.2.3"), to("other", "10.1.2.4"))
    box.send("other", b"other")
    box.send("lab", b"x")
    box.wait_for("in", received=1)
    expect([each["outcome"] for each in box.engine.messages("other")], ["simulated"])


@check
def a_check_reads_a_redirected_database_without_changing_it(box):
    step = """
        var db = DatabaseConnectionFactory.createDatabaseConnection(
            'org.postgresql.Driver', 'jdbc:postgresql://db.invalid/mpi', 'site', 'secret');
        var rows = db.executeCachedQuery('select name from wards');
        rows.next();
        msg = rows.getString(1);
        db.executeCachedQuery('with one as (select 1) insert into seen select * from one returning id');
        db.executeUpdate('insert into seen values (2)');
        db.close();
    """
    file = box.folder / "test.db"
    with contextlib.closing(sqlite3.connect(file)) as database, database:
        database.executescript("create table seen (id); create table wards as select 'ICU' name")
        start(box, box.channel("lab", step=step))
        url = f"jdbc:sqlite:{file}"
        box.run(
            "endpoints", "--address", "jdbc:postgresql://db.invalid/mpi", "--add", "--redirect", url
        )
        box.send("lab", b"x")
        box.wait_for("lab", sent=1)
        said = box.output("check-history", "--channel", "lab")
        assert "1 checked, 0 would change" in said and "would differ" not in said, said
        expect(database.execute("select * from seen").fetchall(), [(1,), (2,)])


@check
def the_connectors_of_plugins_are_simulated_only_here(box):
    file = box.channel("lab")
    channel = ET.parse(file)
    for path, name in (SOURCE, "Kafka Reader"), (DESTINATION, "Kafka Writer"):
        channel.find(path + "transportName").text = name
    ET.SubElement(channel.find(DESTINATION + "properties"), "template").text = (
        "<${message.rawData}>"
    )
    channel.write(file)
    start(box, file)
    assert "simulated-plugin" in box.output("validate")
    box.send("lab", b"x")
    assert '"simulated"' in stored(box) and '"delivered"' not in stored(box), stored(box)
    assert "&lt;x&gt;" in stored(box), stored(box)

    with Sandbox(box.options) as ordinary:
        ordinary.run("import", file)
        assert "missing-plugin" in ordinary.output("validate", code=1)


@check
def an_address_is_read_as_the_connector_reads_it(box):
    (values,) = box.files(["lab.host=dotted.invalid\nlabHost=plain.invalid\n"])
    start(box, sender(box, "http://${lab.host}/"))
    box.run("import", "--accept", "all", values.rename(values.with_suffix(".properties")))
    assert "dotted.invalid" not in box.output("endpoints")
    box.send("lab", b"x")
    box.wait_for("lab", error=1)
    assert "${lab.host} has no value" in stored(box), stored(box)

    box.run("import", "--replace", sender(box, "http://${labHost}/${unset}"))
    box.run("deploy", "--channel", "lab")
    assert "plain.invalid" in box.output("endpoints")
    box.send("lab", b"x")
    box.wait_for("lab", error=2, sent=0)
    assert "${unset} has no value" in stored(box), stored(box)


@check
def a_jar_counts_only_for_the_channels_that_may_need_it(box):
    default = "<entry><string>Default Resource</string><string>[Default Resource]</string></entry>"
    (sample,) = box.files(["x"])

    def channel(workspace, name, step):
        file = workspace.channel(name, step=step)
        tree = ET.parse(file)
        tree.find("properties/resourceIds")[:] = [ET.XML(default)]
        tree.write(file)
        return file

    with Sandbox(box.options) as ordinary:
        for workspace, options in (box, ["--isolated"]), (ordinary, []):
            plain = channel(workspace, "lab", "msg = new java.lang.String('built in');")
            workspace.run(
                "import", *options, plain, channel(workspace, "h2", "new org.h2.Driver();")
            )
            (workspace.data / "custom-lib").mkdir()
            shutil.copy("/usr/share/java/h2.jar", workspace.data / "custom-lib")
            assert "built in" in workspace.output("preview", "--channel", "lab", sample)
            assert workspace.run("preview", "--channel", "h2", sample, code=None).returncode != 0
        uses_jvm = [each.json("java", "--channel", "lab")[0]["usesJvm"] for each in (box, ordinary)]
        expect(uses_jvm, [False, True])

    assert "needs-consent" not in box.output("validate", "--channel", "lab")
    assert "needs-consent" in box.output("validate", "--channel", "h2", code=1)


sys.exit(main(__doc__))
