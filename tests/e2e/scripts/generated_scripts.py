#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls built-in functions with huge, sparse and cyclic arguments, in generated scripts.

Each script must end or be abandoned, the next message must work, and the engine must exit normally.
"""

import collections
import json
import os
import pathlib
import random
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "support"))

from driver import PATIENCE
from harness import check, expect, main

PRELUDE = """
function sparse(n) { var a = [1]; a[n] = 2; return a; }
function cyclic(o) { o[0] = o.next = o; return o; }
function nested(n) { var a = []; while (n--) a = [a]; return a; }
function doubled(n) { var a = []; while (n--) a = [a, a]; return a; }
function jstring(s) { return new java.lang.String(s); }
"""
ARRAYS = [
    "sparse(4e9)",
    "sparse(2147483646)",
    "new Array(4294967295)",
    "[sparse(4e9)]",
    "({length: 9e15})",
    "new Array(2e6).fill(1)",
    "cyclic([])",
    "cyclic({})",
    "nested(1e5)",
    "doubled(60)",
]
TEXTS = ["' '.repeat(1e6)", "'a'.repeat(3e6)", "'a'.repeat(1e6) + 'b'", "'('.repeat(1e5)"]
KINDS = {
    "A": ARRAYS,
    "S": TEXTS,
    "N": ["0", "-1", "1e5", "2147483647", "4e9", "9e15", "Infinity"],
    "F": ["x => x", "x => false", "(a, b) => [a, b]"],
    "P": [r"'\\s+[xy]'", "'(a+)+$'", "'(a|aa)*c'", "'a*a*a*c'", "'(.*)\\\\1c'"],
    "V": ARRAYS + TEXTS,
}
# Each @ and letter stands for a value of that kind.
CALLS = [
    *(f"[].{name}.call(@A, @V)" for name in "join indexOf lastIndexOf includes concat".split()),
    *(f"[].{name}.call(@A, @V)" for name in "unshift fill push".split()),
    *(f"[].{name}.call(@A, @F)" for name in "forEach map filter every some sort find".split()),
    *(f"[].{name}.call(@A, @F)" for name in "reduce reduceRight flatMap".split()),
    *(f"[].{name}.call(@A, @N, @N)" for name in "slice splice copyWithin flat".split()),
    *(f"[].{name}.call(@A)" for name in "reverse shift toSorted toLocaleString".split()),
    *(f"(@S).{name}(@S, @S)" for name in "indexOf lastIndexOf split replaceAll".split()),
    *(f"(@S).{name}(@N, @V)" for name in "repeat padStart".split()),
    *(f"(@S).{name}(new RegExp(@P, 'g'), @S)" for name in "match replace split".split()),
    *(f"jstring(@S).{name}(@P, '')" for name in "replaceAll replaceFirst".split()),
    *(f"jstring(@S).{name}(@P)" for name in "matches split".split()),
    *(f"{name}(@V)" for name in "JSON.stringify JSON.parse Array.from Object.keys String".split()),
    *(f"{name}(@V)" for name in "uneval encodeURIComponent BigInt Date.parse".split()),
    *(f"new {name}(@V)" for name in "Set Uint8Array RegExp XML java.util.ArrayList".split()),
    "Math.max.apply(null, @A)",
    "String.raw({raw: @A})",
    "(@S).localeCompare(@V)",
    "jstring(@S).indexOf(@S)",
    "java.util.Arrays.asList(@A).toString()",
    "java.lang.String.format('%s', @V)",
    "java.lang.String.join(',', @A)",
    "new java.math.BigInteger('7').pow(@N)",
    "org.apache.commons.lang3.StringUtils.leftPad(@S, @N)",
    "XmlUtil.encode(@V)",
    "JsonUtil.prettyPrint(@V)",
    "DateUtil.getDate(@S, @S)",
    "var x = <a/>; x.b = @V",
    "channelMap.put('k', @V)",
    "globalChannelMap.put('k', @V)",
    "channelMap.get(@V)",
    "msg = @V",
    "throw @V",
]


def generate(seed):
    choose = random.Random(seed).choice
    start, *parts = choose(CALLS).split("@")
    return start + "".join(choose(KINDS[part[0]]) + part[1:] for part in parts)


@check
def each_script_ends(box):
    seeds = range(box.options.first, box.options.first + box.options.scripts)
    cases = "".join(f"if (msg == '{seed}') {{ {generate(seed)}; }} else\n" for seed in seeds)
    box.run("settings", "--set", "scriptSeconds=1")
    box.serve(box.channel("a", step=PRELUDE + cases + "{}"))
    outcomes, longest = collections.Counter(), 0
    for seed in seeds:
        began = time.monotonic()
        print(seed, generate(seed), end=": ", flush=True)
        box.spawn("send", "--channel", "a", *box.files([str(seed)])).wait(PATIENCE)
        seconds = time.monotonic() - began
        longest = max(longest, seconds)
        box.send("a", b"next")
        hostile, following = map(json.dumps, box.engine.messages("a"))
        assert '"SENT"' in following, following
        box.run("delete-messages", "--channel", "a", "--all", "--restart")
        signs = {
            "abandoned": "was abandoned",
            "time limit": "scriptSeconds",
            "memory limit": "Megabytes",
            "script error": '"ERROR"',
            "finished": '"SENT"',
        }
        outcome = next(name for name, sign in signs.items() if sign in hostile)
        outcomes[outcome] += 1
        print(f"{outcome}, {seconds:.1f} s")
        if outcome == "abandoned":  # It would keep a processor busy.
            box.engine.process.terminate()
            expect(box.engine.process.wait(PATIENCE), 0)
            box.serve()
    print(f"{dict(outcomes)}; the longest took {longest:.1f} s")


if __name__ == "__main__":
    os.environ["JAVA_HOME"] = "/nonexistent"  # Keeps Automatic from choosing the JVM.
    sys.exit(main(__doc__, first=0, scripts=200))
