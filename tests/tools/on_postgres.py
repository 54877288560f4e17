#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs another tool of this folder with workspaces that are on PostgreSQL.

    on_postgres.py --millrace BIN TOOL [the tool's other arguments]
    on_postgres.py --millrace build/release/app/millrace bench.py --modes raw

Starts a private server on a Unix socket and passes the tool a wrapper in place of millrace. The
wrapper creates a database for each new workspace, writes its URL to the file `database`, and runs
BIN. Exits with 77 if PostgreSQL is not installed.
"""
import os, pathlib, shutil, signal, stat, subprocess, sys, tempfile, time

HERE = pathlib.Path(__file__).resolve().parent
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


def programs():
    folders = [p for p in pathlib.Path("/usr/lib/postgresql").glob("*/bin") if (p / "initdb").exists()]
    if folders:
        return max(folders, key=lambda p: float(p.parent.name))
    initdb = shutil.which("initdb")
    return pathlib.Path(initdb).parent if initdb else None


class Server:
    """A private server in the folder `top`. Its Unix socket is in `home`."""

    def __init__(self, top):
        self.bin, self.home, self.log = programs(), top / "server", top / "log"
        os.chmod(top, 0o755)
        self.owner = ["setpriv", "--pdeathsig", "TERM"]
        self.home.mkdir()
        if os.geteuid() == 0:  # a server refuses to be root
            shutil.chown(self.home, "postgres", "postgres")
            self.owner += ["--reuid=postgres", "--regid=postgres", "--init-groups"]
        subprocess.run([*self.owner, self.bin / "initdb", "-D", self.home / "data", "-U", "millrace", "-A", "trust", "-E", "UTF8",
                        "--no-locale", "--no-sync"], check=True, stdout=subprocess.DEVNULL)

    def start(self):
        self.process = subprocess.Popen([*self.owner, self.bin / "postgres", "-D", self.home / "data", "-k", self.home, "-c", "listen_addresses=",
                                         "-c", "max_connections=200", "-c", "shared_buffers=256MB", "-c", "max_wal_size=4GB"],
                                        stdout=subprocess.DEVNULL, stderr=open(self.log, "a"))
        ask = [self.bin / "psql", "-X", "-q", "-d", f"postgresql://millrace@/postgres?host={self.home}", "-c", "SELECT 1"]
        deadline = time.monotonic() + 60
        while subprocess.run(ask, capture_output=True).returncode:
            if self.process.poll() is not None or time.monotonic() > deadline:
                self.stop()
                sys.exit(self.log.read_text())
            time.sleep(0.05)

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        self.process.wait(60)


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
            wrapper.write_text(WRAPPER.format(psql=server.bin / "psql", socket=server.home, binary=pathlib.Path(sys.argv[2]).resolve()))
            wrapper.chmod(wrapper.stat().st_mode | stat.S_IXUSR)
            tool = HERE / sys.argv[3]
            return subprocess.run([sys.executable, tool, "--millrace", wrapper, *sys.argv[4:]]).returncode
        finally:
            server.stop()


if __name__ == "__main__":
    sys.exit(main())
