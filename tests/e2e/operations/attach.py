#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attacks the protocol of a running engine; see docs/internals/formats.md.

    attach.py --millrace BIN [--fuzz-seconds N] [--kills N] [--seed N]

The fuzzer mutates valid requests for all methods that keep to the workspace. It sends 2000, or
goes on for the given time.
"""

import argparse
import contextlib
import itertools
import json
import os
import pathlib
import random
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import TESTS, Millrace, Mllp, Window, accepted, adt, load_channel, reserve_port, until
from session import PROTOCOL


class Client:
    def __init__(self, engine, version=PROTOCOL):
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.settimeout(120)
        self.socket.connect(str(socket_of(engine)))
        self.lines, self.updates, self.id = self.socket.makefile("rb"), [], 0
        if version:
            self.opened = self.call("session.open", version)

    def exchange(self, line):
        self.socket.sendall(line + b"\n")
        while "method" in (message := json.loads(self.lines.readline())):
            self.updates.append(message)
        return message

    def call(self, method, *params):
        self.id += 1
        response = self.exchange(request(method, params, self.id))
        assert response["id"] == self.id and ("result" in response) != (
            "error" in response
        ), response
        return response

    def close(self):
        self.lines.close()
        self.socket.close()


def request(method, params, id=1):
    return json.dumps({"jsonrpc": "2.0", "id": id, "method": method, "params": params}).encode()


def socket_of(engine):
    return next(p for p in (engine.data.parent / "run").iterdir() if p.is_socket())


def check_malformed_requests(engine):
    client = Client(engine, version=None)
    assert client.call("monitor.queues")["error"]["code"] == -32600
    assert (
        f"version {PROTOCOL} of the protocol"
        in client.call("session.open", PROTOCOL + 1)["error"]["message"]
    )
    assert "error" in client.call("monitor.queues")
    client.call("session.open", PROTOCOL)
    for line, code in [
        (b"{", -32700),
        (b"", -32700),
        (b"\xff\x00", -32700),
        (b"[" * 100000, -32700),
        (b"[]", -32600),
        (b'{"command": "status"}', -32600),
        (b'{"jsonrpc": "2.0", "id": {}, "method": "x"}', -32600),
        (request("monitor.queues", 7), -32600),
        (request("nothing", []), -32601),
        (request("monitor.queues", [1]), -32602),
        (request("monitor.queues", {}), -32602),
        (request("deployment.apply", ["Explode", "x", []]), -32602),
        (request("command", []), -32601),
        (request("channels.saveChannel", [{"id": "x"}]), 1),
    ]:
        response = client.exchange(line)
        assert response["error"]["code"] == code and response["error"]["message"], (
            line[:80],
            response,
        )
    assert client.call("monitor.queues")["result"] == []


def check_relay(engine):
    relay = subprocess.Popen(
        [engine.binary, "relay", "--data-dir", engine.data],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    )
    with relay:
        relay.stdin.write(request("session.open", [PROTOCOL], "first") + b"\n")
        relay.stdin.flush()
        assert json.loads(relay.stdout.readline()) == {
            "jsonrpc": "2.0",
            "id": "first",
            "result": None,
        }
    assert relay.returncode == 0
    assert (
        subprocess.run(
            [engine.binary, "relay", "--data-dir", engine.data / "none"], capture_output=True
        ).returncode
        == 5
    )


def command_output(binary, data, *arguments, code=0, env=None):
    result = subprocess.run(
        [binary, *arguments, "--data-dir", data],
        capture_output=True,
        text=True,
        timeout=120,
        env=env,
    )
    assert result.returncode == code, (arguments, result.returncode, result.stderr)
    return result.stdout


def check_commands_without_engine(binary, data, path, name):
    command_output(binary, data, "prune", code=1)  # There is no workspace yet.
    data.mkdir(mode=0o700, exist_ok=True)
    Millrace(binary, data, [path]).stop()
    command_output(binary, data, "pruner-settings", "--block-size", "77")
    assert json.loads(command_output(binary, data, "pruner-settings"))["blockSize"] == 77
    command_output(binary, data, "prune")
    command_output(binary, data, "clear-statistics", "--channel", name)
    assert json.loads(
        command_output(binary, data, "delete-messages", "--channel", name, "--since", "1")
    ) == {"done": 0}
    for arguments in ["status"], ["deploy", "--channel", name], ["prune", "--halt"]:
        command_output(binary, data, *arguments, code=5)


def check_commands_through_ssh(binary, folder, name):
    """This ssh runs its last argument in `folder`. Only there does the relative path name the workspace."""
    (folder / "ssh").write_text(
        f'#!/bin/sh\nfor last; do :; done\ncd "{folder}" && exec sh -c "$last"\n'
    )
    (folder / "ssh").chmod(0o700)
    env = os.environ | {"PATH": f"{folder}:{os.environ['PATH']}"}
    ssh = ["--ssh", "host", "--remote-program", f"'{os.path.abspath(binary)}'"]
    assert name in command_output(binary, "data", "status", *ssh, env=env)
    command_output(binary, "data", "settings", "--set", "smtpHost=remote", *ssh, env=env)
    assert (
        json.loads(command_output(binary, "data", "settings", *ssh, env=env))["smtpHost"]
        == "remote"
    )
    assert name in command_output(binary, "~/data", "status", *ssh, env=env | {"HOME": str(folder)})
    command_output(binary, "data", "backup", "relative", *ssh, env=env, code=2)
    command_output(binary, "none", "settings", *ssh, env=env, code=5)


def check_concurrent_commands(binary, folder):
    data = folder / "data"
    for trial in range(5):
        values = {"smtpHost": f"host{trial}", "smtpFrom": f"from{trial}@example.org"}
        names = {f"first{trial}", f"second{trial}"}
        commands = [["settings", "--set", f"{key}={value}"] for key, value in values.items()]
        commands += [
            ["add-resource", "--name", name, "--directory", folder / "run"] for name in names
        ]
        running = [subprocess.Popen([binary, *each, "--data-dir", data]) for each in commands]
        assert [each.wait(120) for each in running] == [0] * 4
        assert values.items() <= json.loads(command_output(binary, data, "settings")).items()
        assert names <= {
            json.loads(line)["name"]
            for line in command_output(binary, data, "resources").splitlines()
        }
    command_output(binary, data, "settings", "--set", "smtpHost=", "--set", "smtpFrom=")


def check_other_user(engine):
    """The engine itself must refuse, even if the permissions of the files do not."""
    if os.getuid() != 0:
        return print("Not checked, since only root can become another user: check_other_user")
    path = socket_of(engine)
    assert path.stat().st_mode & 0o077 == 0
    modes = {p: p.stat().st_mode for p in (path, path.parent, path.parent.parent)}
    for p in modes:
        p.chmod(0o777)
    if (child := os.fork()) == 0:
        os.setuid(65534)
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(path))
            try:
                connection.sendall(request("session.open", [PROTOCOL]) + b"\n")
                os._exit(3 if connection.recv(1) else 42)
            except ConnectionError:
                os._exit(42)
    assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 42
    for p, mode in modes.items():
        p.chmod(mode)


def check_killed_clients(engine, name, port):
    """Clients that vanish at any point disturb neither the channel nor what they had started."""
    sender, before = Mllp(port), engine.statistics(name)["received"]
    channel = channel_of(engine)["id"]
    for number in range(30):
        client = Client(engine)
        line = (
            request("session.subscribe", [])
            + b"\n"
            + request("messages.findMessages", [{"channelId": channel}])
            + b"\n"
        )
        client.socket.sendall(line[: number * 7])
        client.close()
        assert accepted(sender.send(adt(b"%d" % number)), b"%d" % number)
    assert engine.statistics(name)["received"] == before + 30


def check_killed_engine_and_window(binary, folder, rounds):
    """Kills the engine and an attached window in turn, under load. The window must attach again."""
    (data := folder / "killed").mkdir(0o700)
    port, acknowledged, is_done = reserve_port(), [], threading.Event()
    path, name = load_channel("development", folder, port)

    def send():
        while not is_done.wait(0.02):
            with contextlib.suppress(OSError), contextlib.closing(Mllp(port)) as sender:
                while not is_done.wait(0.005) and accepted(
                    sender.send(adt(control := b"%d" % len(acknowledged))), control
                ):
                    acknowledged.append(control)

    def flow():
        window.wait_for(engine)
        goal = len(acknowledged) + 20
        until(lambda: len(acknowledged) >= goal, "acknowledgments")

    engine, window = Millrace(binary, data, [path]), Window(binary, data, folder / "window")
    (sending := threading.Thread(target=send)).start()
    try:
        for _ in range(rounds):
            flow()
            engine.process.kill()
            engine.stop()
            engine = Millrace(binary, data, [])
            flow()
            window.kill()
            window.start()
        flow()
    finally:
        is_done.set()
        sending.join()
        window.kill()
        engine.stop()
    stored = [
        re.search(r"ADT_A01\|(\d+)\|", json.dumps(message))[1].encode()
        for message in engine.messages(name)
    ]
    # A message that was stored but not acknowledged is sent again.
    assert [control for control, _ in itertools.groupby(stored)] == acknowledged and len(
        stored
    ) <= len(acknowledged) + rounds
    print(
        f"{rounds} kills of each side: {len(acknowledged)} acknowledged, {len(stored)} stored, all in order"
    )


def channel_of(engine):
    client = Client(engine)
    client.call("session.subscribe")
    return client.updates[0]["params"][0]["channels"][0]


# These reach files or the network, wait for long by design, or would end the session or the channel.
NOT_FUZZED = re.compile(
    r"storage\.(backUp|restore|exportKey)|folder\.|testPeer\.|export(Messages|Events|SourceMessage)|importMessages"
    r"|createFolder|createFile|sendTestEmail|checkDestinations|runConnectorAction|goOnline|broker\.setSettings|saveConnection"
    r"|saveChannel$|setPrunerSettings|removeChannel|saveResources|as4\.save$|publisher\.publish"
    r"|servers\.(readCertificate|addServer)"
)
ODD = [
    None,
    True,
    0,
    -1,
    1,
    2,
    7,
    2**31 - 1,
    -(2**31),
    2**63 - 1,
    -(2**63),
    0.5,
    "",
    "x",
    "\0",
    "../x",
    "(",
    "%1",
    "a" * 5000,
    [],
    {},
    [[]],
    [{}],
    [0],
    [-1],
    [""],
    {"base64": "/w=="},
    {"utf16": "ANg="},
    {"list": [None]},
    {"headers": {"integer": 1}},
]


def fuzz(engine, name, port, seconds, seed):
    """Learns the parameters of each method from its errors and from results, and mutates them."""
    rng, client, channel = random.Random(seed), Client(engine), channel_of(engine)
    source = (TESTS.parent / "engine/services/rpc" / "service_methods.cpp").read_text()
    methods = [f"channels.{m}" for m in re.findall(r'channels\.add\("(\w+)"', source)]
    for service, header in re.findall(r"ADD_SERVICE\((\w+), MILLRACE_(\w+)_METHODS", source):
        listed = (TESTS.parent / f"engine/api/{header.lower()}.h").read_text()
        methods += [f"{service}.{m}" for m in re.findall(r"^    X\((\w+),", listed, re.M)]
    methods = [method for method in methods if not NOT_FUZZED.search(method)]
    members = re.findall(
        r"^STRUCT\([\w:]+,([^)]*)\)",
        (TESTS.parent / "engine/services/rpc" / "types.cpp").read_text(),
        re.M,
    )
    members = [[m.strip() for m in each.split(",")] for each in members]
    assert len(methods) > 80 and len(members) > 100
    pool = [
        *ODD,
        channel["id"],
        name,
        [channel["id"]],
        channel,
        {"channelId": channel["id"]},
        {"content": adt(b"f").decode()},
        {"messages": {"query": {"channelId": channel["id"]}}},
        {"setup": {"channel": channel}, "inputs": [{"content": "x"}]},
    ]
    corpus = {method: [[]] for method in methods}

    def mutate(value, depth=0):
        if isinstance(value, dict) and rng.random() < 0.85:
            fitting = [each for each in members if set(value) <= set(each)] or members
            key = rng.choice(list(value) if value and rng.random() < 0.5 else rng.choice(fitting))
            return {**value, key: mutate(value.get(key), depth + 1)}
        if isinstance(value, list) and value and (depth == 0 or rng.random() < 0.8):
            at = rng.randrange(len(value))
            return [*value[:at], mutate(value[at], depth + 1), *value[at + 1 :]]
        return value if depth == 0 else rng.choice(pool)

    def repair(params, message):
        """Changes the value that an error names into one of the expected type."""
        path, _, problem = message.rpartition(": ")
        count = re.match(r"expected an array of (\d+)", problem)
        value = (
            [None] * int(count[1])
            if count
            else (
                rng.choice(problem[16:].split(", "))
                if problem.startswith("expected one of")
                else (
                    {}
                    if "object" in problem
                    else (
                        []
                        if "array" in problem
                        else (
                            rng.choice([channel["id"], "", "x"])
                            if "string" in problem
                            else (
                                rng.choice([0, 1, -1, 2**31 - 1]) if "integer" in problem else False
                            )
                        )
                    )
                )
            )
        )
        root = json.loads(json.dumps([params]))
        parent, key = root, 0
        for index, member in re.findall(r"\[(\d+)\]|\.(\w+)", path):
            if not isinstance(parent[key], (list, dict)) or (member and member not in parent[key]):
                return params
            parent, key = parent[key], member or int(index)
        parent[key] = value
        return root[0]

    deadline, sent, run = time.monotonic() + seconds, 0, 0
    while time.monotonic() < deadline if seconds else sent < 2000:
        method = rng.choice(methods)
        params = mutate(rng.choice(corpus[method]))
        for _ in range(6):
            sent += 1
            try:
                error = client.call(method, *params).get("error", {})
            except Exception as failure:
                raise AssertionError(
                    f"seed {seed}: {method} {json.dumps(params)[:2000]}"
                ) from failure
            if error.get("code") != -32602:
                run += 1
                corpus[method] = [*corpus[method][-20:], params]
                break
            if "unknown member" in error["message"]:
                break
            params = repair(params, error["message"])
        if rng.random() < 0.1:  # Damage below the level of values.
            line = bytearray(request("monitor.queues", params))
            line[rng.randrange(len(line))] = rng.choice(b'{}[]",:\\\x00\xff0')
            client.socket.sendall(
                bytes(line) + b"\n" + request("state.refresh", [], "after") + b"\n"
            )
            while json.loads(client.lines.readline()).get("id") != "after":
                pass
            client.close()
            client = Client(engine)
    print(f"fuzz: {sent} requests to {len(methods)} methods, of which {run} were valid and ran")
    assert run > sent / 10


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--millrace", required=True)
    parser.add_argument("--fuzz-seconds", type=int, default=0)
    parser.add_argument("--kills", type=int, default=1)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:  # A socket's path must be short.
        folder, port = pathlib.Path(folder), reserve_port()
        for each in "run", "data":
            (folder / each).mkdir(0o700)
        os.environ["XDG_RUNTIME_DIR"] = str(folder / "run")
        path, name = load_channel("development", folder, port)
        check_commands_without_engine(options.millrace, folder / "stopped", path, name)
        engine = Millrace(options.millrace, folder / "data", [path])
        try:
            check_malformed_requests(engine)
            check_relay(engine)
            check_commands_through_ssh(options.millrace, folder, name)
            check_concurrent_commands(options.millrace, folder)
            check_other_user(engine)
            check_killed_clients(engine, name, port)
            fuzz(engine, name, port, options.fuzz_seconds, options.seed)
        except AssertionError:
            print((folder / "data" / "serve.log").read_text(errors="replace")[-1500:])
            raise
        finally:
            engine.stop()
        assert engine.process.returncode == 0, engine.process.returncode
        check_killed_engine_and_window(options.millrace, folder, options.kills)


if __name__ == "__main__":
    main()
