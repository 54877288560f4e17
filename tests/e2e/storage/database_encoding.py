#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a workspace in a PostgreSQL database that is not in UTF-8."""

import pathlib
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from database_checks import output
from harness import Sandbox, check, expect, main
from postgres_server import Server
from scripted_peers import Http, Peer, http_sender, reply

NAMES = ["Miller", "Müller", "Nguyễn", "Łukasz"]
COLUMNS = (
    "<metaDataColumns><metaDataColumn><name>FAMILY</name><type>STRING</type>"
    "<mappingName>family</mappingName></metaDataColumn></metaDataColumns>"
)


def databases(box):
    """Returns the server, and the URLs of two empty databases in UTF-8 and one in WIN1252."""
    server = Server(box.folder)
    server.start()
    box.callback(server.stop)
    urls = [f"postgresql://millrace@/{name}?host={server.home}" for name in ("postgres", "b", "w")]
    for sql in "CREATE DATABASE b", "CREATE DATABASE w ENCODING 'WIN1252' TEMPLATE template0":
        output(server.bin / "psql", "-d", urls[0], "-c", sql)
    return server, urls


def channel(box, peer):
    file = box.channel("out", destination=http_sender(peer))
    tree = ET.parse(file)
    tree.find("preprocessingScript").text = "$c('family', message); return message;"
    properties = tree.find("properties")
    properties[:] = [each for each in properties if each.tag != "metaDataColumns"]
    properties.append(ET.XML(COLUMNS))
    tree.write(file)
    return file


@check
def a_new_workspace_is_refused(box):
    _, (_, _, windows) = databases(box)
    (box.data / "database").write_text(windows)
    refusal = box.run("import", channel(box, Peer(box, Http)), code=1).stderr.decode()
    assert "WIN1252" in refusal and "ENCODING 'UTF8'" in refusal, refusal


@check
def an_existing_one_delivers_every_name_and_can_be_converted(box):
    server, (first, converted, windows) = databases(box)
    peer = Peer(box, Http, reply(200))
    (box.data / "database").write_text(first)
    box.run("import", channel(box, peer))
    dump = box.folder / "dump.sql"
    output(server.bin / "pg_dump", "-d", first, "-f", dump)
    output(server.bin / "psql", "-v", "ON_ERROR_STOP=1", "-d", windows, "-f", dump)
    (box.data / "database").write_text(windows)

    def found(sandbox):
        asked = [("messages", "--channel", "out", "--query", f"FAMILY={name}") for name in NAMES]
        return [len(sandbox.json(*each)) for each in asked]

    with box.running():
        box.run("deploy", "out")
        for name in NAMES:
            box.send("out", name.encode())
    expect(peer.received, [name.encode() for name in NAMES])
    expect(found(box), [1] * len(NAMES))
    assert b"millrace restore" in box.run("check", code=1).stdout

    backup = box.folder / "backup"
    box.run("backup", backup)
    other = box.enter_context(Sandbox(box.options))
    other.run("restore", backup, "--database", converted)
    other.run("check")
    expect(found(other), [1] * len(NAMES))


if __name__ == "__main__":
    sys.exit(main(__doc__))
