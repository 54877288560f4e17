# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs commands on a pseudo-terminal of 80 columns."""

import contextlib
import fcntl
import os
import pty
import re
import struct
import subprocess
import termios

COLUMNS = 80


def open_terminal():
    """Returns the descriptors of the master and the slave."""
    master, slave = pty.openpty()
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("4H", 24, COLUMNS, 0, 0))
    return master, slave


def read_until_closed(master):
    output = b""
    with contextlib.suppress(OSError):  # EIO once the command has ended
        while chunk := os.read(master, 65536):
            output += chunk
    os.close(master)
    return output


def on_terminal(command, folder):
    """Returns the exit code of a command, and what it writes to its stdout and stderr."""
    master, slave = open_terminal()
    # A dumb terminal gets no progress line, which has an escape sequence of its own.
    with subprocess.Popen(
        command,
        cwd=folder,
        stdin=subprocess.DEVNULL,
        stdout=slave,
        stderr=slave,
        env=os.environ | {"TERM": "dumb"},
    ) as process:
        os.close(slave)
        output = read_until_closed(master)
    return process.returncode, output.decode().replace("\r\n", "\n")


def too_wide(text):
    """Returns the lines that overflow, except for single words, commands to copy and the log."""
    whole = re.compile(r" *(- )?(\S+|millrace .*)|[\d-]{10}T\S+Z .*")
    return [line for line in text.splitlines() if len(line) > COLUMNS and not whole.fullmatch(line)]
