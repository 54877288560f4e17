#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what stands for the endpoints of an isolated workspace."""

import contextlib
import http.server
import pathlib
import select
import shutil
import socket
import sqlite3
import subprocess
import sys
import threading

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import FAST_POLLING, Sandbox, check, expect, main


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


sys.exit(main(__doc__))
