#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how long the file connectors take to write and read a file over SFTP with latency.

The server is AsyncSSH, behind a relay on loopback that delays each direction by half of --latency.
"""

import asyncio
import pathlib
import sys
import threading
import time

sys.path += [
    str(pathlib.Path(__file__).resolve().parents[1] / name) for name in ("support", "interop")
]

from harness import Sandbox, expect, option_parser, until
from sftp import AsyncSsh


def start_relay(target, delay):
    """Returns a port that leads to the port `target`, with `delay` seconds in each direction."""
    loop = asyncio.new_event_loop()

    async def forward(reader, writer):
        waiting = asyncio.Queue()

        async def deliver():
            while (item := await waiting.get())[1]:
                await asyncio.sleep(item[0] - loop.time())
                writer.write(item[1])
            writer.close()

        delivering, data = loop.create_task(deliver()), True
        while data:
            data = await reader.read(1 << 20)
            waiting.put_nowait((loop.time() + delay, data))
        await delivering

    async def connect(reader, writer):
        remote_reader, remote_writer = await asyncio.open_connection("127.0.0.1", target)
        directions = forward(reader, remote_writer), forward(remote_reader, writer)
        await asyncio.gather(*directions, return_exceptions=True)

    server = loop.run_until_complete(asyncio.start_server(connect, "127.0.0.1", 0))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return server.sockets[0].getsockname()[1]


def measure(box):
    server, content = AsyncSsh(box), b"a=" + b"x" * (box.options.megabytes << 20)
    server.start()
    server.host = f"127.0.0.1:{start_relay(server.port, box.options.latency / 2000)}"
    (server.root / "out").mkdir()
    box.serve(server.writer(queueEnabled=False))
    for connection in "new", "open":
        start = time.monotonic()
        box.send("writer", content)
        print(f"write, {connection} connection: {time.monotonic() - start:.2f} s")
        expect(server.get("out/a"), content)

    server.put("in/a", [content])
    box.output("import", server.reader())
    box.output("deploy", "--channel", "reader")
    start = time.monotonic()
    for connection in "new", "open":
        until(lambda: not (server.root / "in/a").exists(), "the file to be deleted")
        print(f"list, read and delete, {connection} connection: {time.monotonic() - start:.2f} s")
        server.put("next", [content])
        (server.root / "next").rename(server.root / "in/a")
        start = time.monotonic()


if __name__ == "__main__":
    with Sandbox(option_parser(__doc__, megabytes=3, latency=80).parse_args()) as sandbox:
        measure(sandbox)
