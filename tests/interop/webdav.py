#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
# packages: apache2-bin openssl
"""Tests the file connectors against Apache's mod_dav, over HTTPS."""

import base64
import hashlib
import os
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import file_servers as files
import whole_files as whole
from certificates import Authority, tls_plugin
from harness import main


class Apache(files.FileServer):
    scheme, denial, can_append = "WEBDAV", "denied the login", False

    def __init__(self, box):
        super().__init__(box)
        authority = Authority(box.folder)
        authority.install(box.options.millrace, box.data)
        self.certificate = authority.issue("server").pem
        self.settings |= files.plugin(tls_plugin(trusted=["ca"]))

    def start(self):
        folder = self.box.folder
        (folder / "locks").mkdir(exist_ok=True)
        (folder / "users").write_bytes(
            b"me:{SHA}" + base64.b64encode(hashlib.sha1(files.PASSWORD.encode()).digest())
        )
        modules = "\n".join(
            f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so"
            for name in (
                "mpm_event",
                "dav",
                "dav_fs",
                "ssl",
                "auth_basic",
                "authn_core",
                "authn_file",
                "authz_core",
                "authz_user",
            )
        )
        (folder / "apache.conf").write_text(f"""{modules}
            ServerName localhost
            Listen {self.host}
            User nobody
            Group nogroup
            PidFile apache.pid
            DefaultRuntimeDir .
            ErrorLog apache.log
            DocumentRoot {self.root}
            DavLockDB locks/dav
            SSLEngine on
            SSLCertificateFile {self.certificate}
            <Location />
                Dav on
                AuthType Basic
                AuthName files
                AuthUserFile users
                Require valid-user
            </Location>
            """)
        return self.box.peer(["apache2", "-X", "-d", folder, "-f", "apache.conf"], self.port)


files.check_server(
    Apache,
    [
        *files.COMMON,
        *whole.NAMES,
        whole.a_daily_poll_takes_a_finished_file,
        files.an_outage_is_no_reading_error,
        files.reads_names_that_are_not_utf8,
    ],
)
if __name__ == "__main__":
    if os.getuid() == 0:
        os.umask(0)  # Apache then runs as another user, who must be able to write.
    sys.exit(main(__doc__, megabytes=17))
