#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: postgresql odbc-postgresql openssl
"""Tests the Database Reader and Writer on PostgreSQL, directly and through ODBC."""
import functools
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from database_checks import PASSWORD, Database, output, reconnects, register, verifies_tls
from driver import reserve_port
from harness import check, expect, main, until
from postgres_server import programs

IS_ROOT = os.geteuid() == 0  # The server refuses to run as root.
OWNER = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"] if IS_ROOT else []


def hand_over(folder):
    if IS_ROOT:
        output("chown", "-R", "postgres:", folder)


@functools.cache
def empty_cluster():
    folder = tempfile.TemporaryDirectory(prefix="millrace-")
    hand_over(folder.name)
    output(
        *OWNER,
        programs() / "initdb",
        "-D",
        folder.name,
        "-U",
        "lab",
        "-E",
        "UTF8",
        "--no-locale",
        "--no-sync",
    )
    return folder


class Postgres(Database):
    binary = "BYTEA"

    def __init__(self, box, certificate=None, clients=None):
        self.port, home = reserve_port(), box.folder / "postgres"
        shutil.copytree(empty_cluster().name, home)
        rule, options = "host all all all scram-sha-256", []
        if certificate:
            for name, file in (
                ("server.crt", certificate.cert),
                ("server.key", certificate.key),
                ("ca.crt", clients.cert),
            ):
                shutil.copy(file, home / name)
            rule, options = "hostssl all all all cert", ["--ssl=on", "--ssl_ca_file=ca.crt"]
        (home / "pg_hba.conf").write_text(f"local all all trust\n{rule}\n")
        hand_over(home)
        server = box.peer(
            [
                *OWNER,
                programs() / "postgres",
                "-D",
                home,
                "-k",
                home,
                "-h",
                "127.0.0.1",
                "-p",
                self.port,
                "-F",
                *options,
            ],
            self.port,
        )
        box.callback(server.wait)
        box.callback(server.send_signal, signal.SIGQUIT)  # SIGKILL would leak its shared memory.
        self.client = [
            programs() / "psql",
            "-XqAt",
            "-h",
            home,
            "-p",
            str(self.port),
            "-U",
            "lab",
            "postgres",
            "-c",
        ]
        until(
            lambda: subprocess.run(
                [*self.client, f"ALTER USER lab PASSWORD '{PASSWORD}'"], capture_output=True
            ).returncode
            == 0,
            "PostgreSQL",
        )
        self.url = f"jdbc:postgresql://127.0.0.1:{self.port}/postgres"

    def sql(self, statement):
        return output(*self.client, statement)

    def disconnect_clients(self):
        self.sql(
            "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE client_addr IS NOT NULL"
        )


class Odbc(Postgres):
    schema = "public."

    def __init__(self, box):
        super().__init__(box)
        os.environ["ODBCSYSINI"] = str(box.folder)
        # The second name lets this driver stand in for that of SQL Server.
        (box.folder / "odbcinst.ini").write_text(
            "[PostgreSQL]\nDriver=psqlodbcw.so\n[FreeTDS]\nDriver=psqlodbcw.so\n"
        )
        (box.folder / "odbc.ini").write_text(
            f"[lab]\nDriver=PostgreSQL\nServername=127.0.0.1\nPort={self.port}\nDatabase=postgres\nUseDeclareFetch=1\n"
        )
        self.url = "jdbc:odbc:lab"


def commits_several_statements_together(box, db):
    db.fill(1)
    query = "UPDATE t SET done = done + length(concat(${message.rawData})); INSERT INTO t VALUES (${message.rawData}, 0)"
    box.serve(
        box.channel("c", destination=db.writer(query)),
        box.channel("open", destination=db.writer("BEGIN; DELETE FROM t")),
    )
    box.send("open", b"x")
    box.wait_for("open", error=1)
    for content in b"22", b"1":
        box.send("c", content)
    box.wait_for("c", sent=1, error=1)
    expect(db.sql("SELECT id, done FROM t ORDER BY id"), ["1|2", "22|0"])


def finds_the_driver_for_a_url(box, db):
    url = f"jdbc:sqlserver://127.0.0.1:{db.port};databaseName=postgres"
    box.serve(box.channel("c", destination=db.writer("SELECT 1", url=url)))
    box.send("c", b"x")
    box.wait_for("c", sent=1)


@check
def postgres_verifies_tls(box):
    verifies_tls(box, Postgres)


register(Postgres, reconnects, commits_several_statements_together)
register(Odbc, reconnects, finds_the_driver_for_a_url)

if __name__ == "__main__":
    sys.exit(main(__doc__, rows=6000, kills=2))
