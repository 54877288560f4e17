#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records a channel's calls to its peers once, and tests it in a fresh clone without them."""

import http.client
import json
import pathlib
import re
import socketserver
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from database_checks import PASSWORD
from database_servers import Postgres
from git_folders import GitSandbox, commit, git
from harness import check, expect, main
from scripted_peers import Peer, reply

TOKEN = "c2VjcmV0LXRva2Vu"
LOOKUP = """
var db = DatabaseConnectionFactory.createDatabaseConnection(
    'org.postgresql.Driver', $cfg('db'), 'lab', $cfg('p'));
var row = db.executeCachedQuery('select loinc, factor, since from codes where code = ?',
                                Lists.list(String(msg)));
row.next();
db.executeUpdate('update codes set uses = uses + 1');
db.close();
var request = new java.net.URL($cfg('service') + row.getString('loinc')).openConnection();
request.setRequestProperty('Authorization', 'Bearer ' + $cfg('t'));
var name = org.apache.commons.io.IOUtils.toString(request.getInputStream(), 'UTF-8');
var ward = router.routeMessage('wards', String(msg)).getMessage();
FileUtil.write($cfg('audit'), true, 'Looked up ' + msg + '\\n');
msg = [name, row.getBigDecimal('factor'), row.getDate('since'), ward].join('|');
"""
RESULT = "Glucose|0.0550|2026-01-02|GLU in 4W"


class Terminology(socketserver.StreamRequestHandler):
    def handle(self):
        self.server.received.append(self.rfile.readline())
        is_known = http.client.parse_headers(self.rfile)["Authorization"] == f"Bearer {TOKEN}"
        self.wfile.write(reply(200, b"Glucose") if is_known else reply(401))


def encoded(done):
    return json.loads(done.stdout)["connectorMessages"][0]["content"]["encoded"]["text"]


@check
def offline_lookup(w):
    wards = w.channel_xml("wards", [("ward", "responseMap.put('ward', msg + ' in 4W');")])
    w.create(
        w.channel_xml("lab", [("lookup", LOOKUP)]),
        re.sub("<responseVariable>[^<]*", "<responseVariable>ward", wards),
    )
    audit, settings, message = (w.folder / name for name in ("audit.log", "map", "message.txt"))
    message.write_text("GLU")
    new_test = "test", "--channel", "lab", "--record", "Glucose", "--input", message
    with GitSandbox(w.options) as peers:
        database, service = Postgres(peers), Peer(peers, Terminology)
        database.sql(
            "create table codes as select 'GLU' code, '2345-7' loinc, 0.0550 factor, "
            "date '2026-01-02' since, 0 uses"
        )
        settings.write_text(
            f"db={database.url}\np={PASSWORD}\nservice={service.url}\nt={TOKEN}\naudit={audit}\n"
        )
        refused = w.run_in(w.repo, *new_test, "--configuration-map", settings, code=1).stderr
        assert "select loinc, factor" in refused and "--record-calls" in refused, refused
        w.run_in(w.repo, *new_test, "--configuration-map", settings, "--record-calls")
        expect((len(service.received), database.sql("select uses from codes")), (1, ["0"]))
        service.server_close()
    commit(w.repo)
    history = git(w.repo, "log", "--patch")
    assert PASSWORD not in history and TOKEN not in history and "2345-7" in history
    assert service.url not in history and str(audit) not in history

    git(w.folder, "clone", w.repo, "clone")
    clone = w.folder / "clone"
    assert w.run_in(clone, "test").stdout.endswith("1 passed, 0 failed\n")
    previewed = w.run_in(clone, "preview", "--channel", "lab", message)
    expect(encoded(previewed), RESULT)
    assert "skipped: append /audit.configuration.invalid" in previewed.stderr and not audit.exists()

    step = clone / "channels/lab/source/transformer/lookup.js"
    step.write_text(LOOKUP.replace("Looked up", "Found"))
    assert "write3/content" in w.run_in(clone, "test", code=1).stdout
    step.write_text(LOOKUP.replace("where code", "where name"))
    failure = w.run_in(clone, "test", code=1).stdout
    assert "codes where name = ?" in failure and "codes where code = ?" in failure, failure


@check
def records_again_for_existing_tests_and_into_a_file(w):
    names, message = w.folder / "names.txt", w.folder / "message.txt"
    message.write_text("x")
    w.create(w.channel_xml("lab", [("read", "msg = 'a';")]))
    w.run_in(w.repo, "test", "--record", "One", "--input", message)
    w.step_file("lab", "read").write_text(f"msg = String(FileUtil.read('{names}'));")
    names.write_text("a")
    w.run_in(w.repo, "test", code=1)
    w.run_in(w.repo, "test", "--record-calls")
    names.unlink()
    assert "not saved" in w.run_in(w.repo, "test", "--record-calls", code=1).stderr
    names.write_text("b")
    w.run_in(w.repo, "test")

    preview = "preview", "--channel", "lab", message, "--calls", w.folder / "calls.json"
    expect(encoded(w.run_in(w.repo, *preview, "--record-calls")), "b")
    names.unlink()
    expect(encoded(w.run_in(w.repo, *preview)), "b")
    (w.folder / "calls.json").write_text("{\n[")
    assert "calls.json: line 2" in w.run_in(w.repo, *preview, code=2).stderr
    w.run_in(w.repo, *preview, "--record-calls", code=2)
    expect((w.folder / "calls.json").read_text(), "{\n[")
    (w.folder / "calls.json").unlink()
    (w.folder / "calls.json").symlink_to(w.folder / "elsewhere")
    assert "symbolic link" in w.run_in(w.repo, *preview, "--record-calls", code=2).stderr
    assert not (w.folder / "elsewhere").exists()


if __name__ == "__main__":
    sys.exit(main(__doc__, GitSandbox))
