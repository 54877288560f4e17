# SPDX-License-Identifier: GPL-3.0-or-later
"""Database servers that last as long as a Sandbox."""

import functools
import getpass
import os
import shutil
import signal
import subprocess
import tempfile

from database_checks import PASSWORD, Database, output
from driver import reserve_port
from harness import program, until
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
    routines = [
        "CREATE FUNCTION note(n INT) RETURNS void AS 'INSERT INTO t VALUES (n, 1)' LANGUAGE sql",
        "CREATE FUNCTION twice(n INT) RETURNS INT RETURN 2 * n",
        "CREATE FUNCTION o(OUT a DECIMAL, n INT, INOUT b TEXT, OUT d DATE) "
        "AS $$SELECT n * 0.5, b || '!', DATE '2026-01-02'$$ LANGUAGE sql",
    ]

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
        # Nothing listens on the first port.
        self.usual_url = (
            self.url.replace("//", f"//127.0.0.1:{reserve_port()},") + "?characterEncoding=UTF-8"
        )

    def sql(self, statement):
        return output(*self.client, statement)

    def disconnect_clients(self):
        self.sql(
            "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE client_addr IS NOT NULL"
        )


class MariaDb(Database):
    timestamp = "TIMESTAMP(6) NULL"
    routines = [
        "CREATE PROCEDURE note(n INT) INSERT INTO t VALUES (n, 1)",
        "CREATE FUNCTION twice(n INT) RETURNS INT RETURN 2 * n",
        "CREATE PROCEDURE o(OUT a DECIMAL(5, 2), n INT, INOUT b TEXT, OUT d DATE) "
        "SET a = n * 0.5, b = concat(b, '!'), d = '2026-01-02'",
    ]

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
        self.port = port
        self.process = box.peer(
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
            "--default-character-set=utf8mb4",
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
        self.usual_url = (
            f"{self.url}?useOldAliasMetadataBehavior=true&useJDBCCompliantTimezoneShift=true"
            "&failOverReadOnly=false&noAccessToProcedureBodies=true&characterEncoding=latin1"
        )

    def sql(self, statement):
        return output(*self.client, "-e", statement)

    def numbers(self, count):
        return f"(SELECT seq AS n FROM seq_1_to_{count}) numbers"

    def disconnect_clients(self):
        self.sql("KILL USER lab")
