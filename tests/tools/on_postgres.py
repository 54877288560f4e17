#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs another tool with workspaces that are on PostgreSQL.

    on_postgres.py --millrace BIN TOOL [the tool's other arguments]
    on_postgres.py --millrace build/release/app/millrace tests/bench/bench.py --modes raw

Starts a private server on a Unix socket and passes the tool a wrapper in place of millrace. The
wrapper creates a database for each new workspace, writes its URL to the file `database`, and runs
BIN. Exits with 77 if PostgreSQL is not installed.
"""

import pathlib
import stat
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from postgres_server import Server, programs

WRAPPER = """#!/bin/sh
folder= previous=
for argument; do
    [ "$previous" = --data-dir ] && folder=$argument
    case $argument in --data-dir=*) folder=${{argument#*=}} ;; esac
    previous=$argument
done
if [ -d "$folder" ] && [ ! -e "$folder/database" ]; then
    name=w$(printf %s "$folder" | sha1sum | cut -c 1-24)
    {psql} -q -X -d 'postgresql://millrace@/postgres?host={socket}' -c "CREATE DATABASE $name" >&2 || exit 1
    echo "postgresql://millrace@/$name?host={socket}" > "$folder/database"
fi
exec {binary} "$@"
"""


def main():
    if len(sys.argv) < 4 or sys.argv[1] != "--millrace":
        sys.exit(__doc__)
    if not programs():
        print("no PostgreSQL server is installed")
        return 77
    with tempfile.TemporaryDirectory(prefix="mr-pg-") as top:  # a socket's path must be short
        top = pathlib.Path(top)
        server = Server(top)
        server.start()
        try:
            wrapper = top / "millrace"
            wrapper.write_text(
                WRAPPER.format(
                    psql=server.bin / "psql",
                    socket=server.home,
                    binary=pathlib.Path(sys.argv[2]).resolve(),
                )
            )
            wrapper.chmod(wrapper.stat().st_mode | stat.S_IXUSR)
            return subprocess.run(
                [sys.executable, sys.argv[3], "--millrace", wrapper, *sys.argv[4:]]
            ).returncode
        finally:
            server.stop()


if __name__ == "__main__":
    sys.exit(main())
