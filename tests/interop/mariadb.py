#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: mariadb-server-core mariadb-client-core openssl
"""Tests the Database Reader and Writer on MariaDB."""
import getpass
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import (
    ONE_POLL,
    PASSWORD,
    Database,
    last_destination,
    output,
    reconnects,
    register,
    rows,
    verifies_tls,
)
from driver import reserve_port
from harness import check, expect, main, program


class MariaDb(Database):
    timestamp = "TIMESTAMP(6) NULL"

    def __init__(self, box, certificate=None, clients=None):
        port, socket = reserve_port(), f"--socket={box.folder}/socket"
        common = ["--no-defaults", f"--datadir={box.folder}/mariadb", "--innodb-log-file-size=8M"]
        output(
            program("mariadb-install-db"),
            *common,
            "--auth-root-authentication-method=normal",
            "--skip-test-db",
        )
        tls = ["--skip-ssl"]
        if certificate:
            tls = [
                f"--ssl-cert={certificate.cert}",
                f"--ssl-key={certificate.key}",
                f"--ssl-ca={clients.cert}",
            ]
        box.peer(
            [
                "mariadbd",
                *common,
                socket,
                f"--port={port}",
                "--bind-address=127.0.0.1",
                f"--user={getpass.getuser()}",
                *tls,
            ],
            port,
        )
        self.client = [
            program("mariadb"),
            "--no-defaults",
            socket,
            "--skip-ssl",
            "--wait",
            "-uroot",
            "-NB",
        ]
        self.sql(
            f"CREATE DATABASE lab CHARACTER SET utf8mb4; GRANT ALL ON lab.* TO lab IDENTIFIED BY '{PASSWORD}'"
            + (" REQUIRE X509" if certificate else "")
        )
        self.client.append("lab")
        self.url = f"jdbc:mysql://127.0.0.1:{port}/lab"

    def sql(self, statement):
        return output(*self.client, "-e", statement)

    def numbers(self, count):
        return f"(SELECT seq AS n FROM seq_1_to_{count}) numbers"

    def disconnect_clients(self):
        self.sql("KILL USER lab")


def formats_values_like_jdbc(box, db):
    db.sql(
        "CREATE TABLE v (a DATETIME, b DATETIME(2), c BOOLEAN, d BIT, e DOUBLE, f BIGINT UNSIGNED);"
        "INSERT INTO v VALUES ('2026-01-02 03:04:00', '2026-01-02 03:04:00.5', 1, 0, 3, ~0)"
    )
    box.serve(box.channel("c", db.reader("SELECT * FROM v", **ONE_POLL)))
    box.wait_for("c", sent=1)
    expect(
        list(rows(box, "c")[0].values()),
        ["2026-01-02T03:04", "2026-01-02T03:04:00.500", "true", "false", "3.0", str(2**64 - 1)],
    )


def refuses_plain_text_and_local_files(box, db):
    db.fill(1)
    (box.folder / "local").write_text("2\t2\n")
    writers = {
        "TLS": db.writer("UPDATE t SET done = 1", url=db.url + "?sslMode=REQUIRED"),
        "infile": db.writer(f"LOAD DATA LOCAL INFILE '{box.folder}/local' INTO TABLE t"),
    }
    box.serve(*(box.channel(reason, destination=writer) for reason, writer in writers.items()))
    for reason in writers:
        box.send(reason, b"x")
        errors = last_destination(box, reason)["errors"]
        assert reason in str(errors), errors
    expect(db.marked(), [])


@check
def mariadb_verifies_tls(box):
    verifies_tls(box, MariaDb)


register(MariaDb, reconnects, formats_values_like_jdbc, refuses_plain_text_and_local_files)

if __name__ == "__main__":
    sys.exit(main(__doc__, rows=6000, kills=2))
