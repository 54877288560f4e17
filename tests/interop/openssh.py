#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openssh-server
"""Tests the file connectors against OpenSSH, with an encrypted key. Try --megabytes 1024."""

import getpass
import os
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
from harness import main, program


class OpenSsh(files.SshServer):
    def __init__(self, box):
        super().__init__(
            box,
            passwordAuth="false",
            keyAuth="true",
            keyFile=box.folder / "user",
            passPhrase=files.PASSWORD,
        )
        self.new_key("user", files.PASSWORD)
        self.settings["username"] = getpass.getuser()
        self.wrong_login = {"username": "no-such-user"}

    def start(self):
        if os.getuid() == 0:
            os.makedirs("/run/sshd", 0o755, exist_ok=True)
        folder = self.box.folder
        (folder / "sshd_config").write_text(f"""
            ListenAddress {self.host}
            HostKey {folder}/host
            AuthorizedKeysFile {folder}/user.pub
            AuthenticationMethods publickey
            StrictModes no
            PidFile none
            Subsystem sftp internal-sftp
            """)
        command = [program("sshd"), "-De", "-f", folder / "sshd_config"]
        lenient = [*command, "-oPerSourcePenalties=no"]  # Since 9.8, failed logins block a client.
        is_recent = subprocess.run([*lenient, "-t"], capture_output=True).returncode == 0
        return self.box.peer(lenient if is_recent else command, self.port)


files.check_server(
    OpenSsh, [*files.COMMON, files.trusts_host_keys_only_when_told, files.loses_no_file_when_killed]
)
if __name__ == "__main__":
    sys.exit(main(__doc__, megabytes=40, kills=10))
