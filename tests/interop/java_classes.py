# SPDX-License-Identifier: GPL-3.0-or-later
# packages: openjdk-17-jre-headless maven
"""Compares the built-in Java classes with the real ones under Rhino, on generated calls.

The public constructors, methods and overloads of each class are found by reflection and called with
seeded values from the java_tables_*.py files. Each call has one of these outcomes:

  equal        the same result, receiver and arguments afterwards, or the same class of exception
  unsupported  Millrace lacks the method or says that it does not support the call
  error        Millrace throws something else
  different    Millrace returns a value that Java does not

A class passes if it has only the first two.
"""

import argparse
import collections
import contextlib
import importlib
import json
import os
import pathlib
import random
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from harness import Sandbox, Tally, maven_classpath, program

HERE = pathlib.Path(__file__).resolve().parent
# The versions that OIE 4.5.2 ships.
ARTIFACTS = [
    "org.mozilla:rhino:1.7.13",
    "org.apache.commons:commons-lang3:3.13.0",
    "commons-codec:commons-codec:1.16.0",
    "commons-io:commons-io:2.13.0",
    "joda-time:joda-time:2.9.9",
    "com.google.guava:guava:28.2-jre",
]
OUTCOMES = "equal", "unsupported", "error", "different"
OBJECT_METHODS = {"wait", "notify", "notifyAll", "getClass"}
BATCH = 4000

# Prints [name, is static, parameter types, has variable arguments] for the members of each class.
REFLECTION = """
print(JSON.stringify(%s.map(function (name) {
    var type = java.lang.Class.forName(name), Modifier = java.lang.reflect.Modifier;
    var row = function (member, name, isStatic) {
        return [name, isStatic, member.getParameterTypes().map(function (t) { return '' + t.getTypeName(); }), member.isVarArgs()];
    };
    return type.getConstructors().map(function (c) { return row(c, 'new', true); }).concat(type.getMethods()
        .filter(function (m) { return !m.isBridge() || !type.getDeclaredMethods().some(function (o) { return !o.isBridge() && o.getName().equals(m.getName()); }); })
        .map(function (m) { return row(m, '' + m.getName(), Modifier.isStatic(m.getModifiers())); }));
})));
"""


def rhino(box, script):
    """Runs a script with OIE's language version and returns what it prints, parsed as JSON."""
    file = box.folder / "rhino.js"
    file.write_text(script, encoding="utf-8")
    return json.loads(
        subprocess.run(
            [
                program("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-Dfile.encoding=UTF-8",
                "-Duser.language=en",
                "-Duser.country=US",
                *(
                    f"--add-exports=java.base/sun.{name}=ALL-UNNAMED"
                    for name in ("util.calendar", "nio.cs")
                ),
                "-cp",
                maven_classpath(ARTIFACTS),
                "org.mozilla.javascript.tools.shell.Main",
                "-version",
                "200",
                "-opt",
                "-1",
                str(file),
            ],
            stdout=subprocess.PIPE,
            check=True,
        ).stdout
    )


def arguments(table, name, member, chance):
    """Returns expressions for the arguments of one call, or None if the table lacks a type."""
    method, _, types, has_variable_arguments = member
    values = (
        table.VALUES | table.OVERRIDES.get(name, {}) | table.OVERRIDES.get(f"{name}.{method}", {})
    )
    if has_variable_arguments and chance.random() < 0.7:
        types = types[:-1] + [types[-1][:-2]] * chance.randrange(4)
    # A key such as "int#1" applies only to the parameter at that index.
    choices = [values.get(f"{type}#{index}", values.get(type)) for index, type in enumerate(types)]
    return tuple(map(chance.choice, choices)) if all(choices) else None


def generate(table, name, members, options):
    """Returns the calls of a class as (receiver, method, arguments), and the members without any."""
    calls, skipped = {}, []
    for member in sorted(members):
        method, is_static, types, _ = member
        signature = f"{name}.{method}({','.join(types)})"
        if method in OBJECT_METHODS or not re.search(options.only, signature):
            continue
        receivers = ["Packages." + name] if is_static else table.CLASSES[name]
        chance = random.Random(f"{options.seed} {signature}")
        if receivers and not any(re.match(pattern, signature) for pattern in table.EXCLUDED):
            made = [
                (chance.choice(receivers), method, arguments(table, name, member, chance))
                for _ in range(options.calls)
            ]
            calls.update((call, None) for call in made if call[2] is not None)
            if any(call[2] is not None for call in made):
                continue
        skipped.append(signature)
    return list(calls), skipped


def evaluate(box, calls):
    """Returns the outcome texts of Rhino and of Millrace."""
    index = {}
    rows = [
        [method, *(index.setdefault(e, len(index)) for e in (receiver, *args))]
        for receiver, method, args in calls
    ]
    makers = ",\n".join(f"function () {{ return {expression}; }}" for expression in index)
    script = (HERE / "data/java_calls.js").read_text() + f"var makers = [{makers}];\n"
    theirs = rhino(
        box,
        script
        + f"print(runCalls(makers, JSON.parse(readFile({json.dumps(str(write_rows(box, rows)))}))));",
    )
    result = box.folder / "result.json"
    # After an unsupported call, only another script can write a file.
    step = script + "$gc('result', runCalls(makers, JSON.parse(connectorMessage.getRawData())));"
    write = f"var text = $gc('result'); globalChannelMap.remove('result'); if (text) FileUtil.write({json.dumps(str(result))}, false, text);"
    os.environ["JAVA_HOME"] = "/nonexistent"  # Or Automatic would compare the JVM with itself.
    box.serve(box.channel("calls", step=step, settings={"postprocessingScript": write}))
    ours = []
    for at in range(0, len(rows), BATCH):
        result.unlink(missing_ok=True)
        with contextlib.suppress(RuntimeError):  # Unsupported calls make the message an ERROR.
            box.send("calls", json.dumps(rows[at : at + BATCH]).encode())
        assert (
            result.exists()
        ), f"the script failed: {json.dumps(box.engine.messages('calls')[-1])[-1500:]}"
        ours += json.loads(result.read_text())
    return theirs, ours


def write_rows(box, rows):
    file = box.folder / "calls.json"
    file.write_text(json.dumps(rows))
    return file


def outcome(theirs, ours):
    """Classifies a call. A text that starts with ! is an error, and with !! a Java exception."""
    if theirs == ours or (theirs.startswith("!!") and theirs.split(":")[0] == ours.split(":")[0]):
        return "equal"
    if ours == "missing" or (ours.startswith("!") and re.search(r"is not (supported|known)", ours)):
        return "unsupported"
    if not ours.startswith("!"):
        return "different"
    # Rhino itself refused the arguments.
    return "equal" if theirs.startswith("!") and not theirs.startswith("!!") else "error"


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--millrace", required=True, type=os.path.abspath)
    parser.add_argument("--tables", default="*", help="use only java_tables_TABLES.py")
    parser.add_argument(
        "--only", default="", help="a regular expression to find in 'package.Class.method(types)'"
    )
    parser.add_argument(
        "--calls",
        type=int,
        default=40,
        help="calls for each overload, before duplicates are removed",
    )
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--show", type=int, default=2, help="failed calls to print for each method")
    parser.add_argument(
        "--report",
        type=pathlib.Path,
        help="write every call and skipped overload to this file as JSON lines",
    )
    options, tally = parser.parse_args(), Tally()
    os.environ.update(TZ="UTC", LC_ALL="C.UTF-8")
    tables = {
        name: table
        for file in sorted(HERE.glob(f"java_tables_{options.tables}.py"))
        for table in [importlib.import_module(file.stem)]
        for name in table.CLASSES
    }
    calls, owners, report = [], [], []
    with Sandbox(options) as box:
        for (name, table), members in zip(
            tables.items(), rhino(box, REFLECTION % json.dumps(list(tables)))
        ):
            made, skipped = generate(table, name, members, options)
            calls += made
            owners += [name] * len(made)
            report += [{"skipped": signature} for signature in skipped]
        print(
            f"{len(calls)} calls; {len(report)} overloads are excluded or have no values",
            flush=True,
        )
        results = zip(owners, calls, *evaluate(box, calls), strict=True)
    counts, shown = collections.defaultdict(collections.Counter), collections.Counter()
    for name, (receiver, method, args), theirs, ours in results:
        text = (
            f"new {receiver}" if method == "new" else f"{receiver}.{method}"
        ) + f"({', '.join(args)})"
        kind = outcome(theirs, ours)
        counts[name][kind] += 1
        report.append(
            {
                "class": name,
                "method": method,
                "call": text,
                "outcome": kind,
                "java": theirs,
                "millrace": ours,
            }
        )
        if kind in OUTCOMES[2:]:
            shown[name, method] += 1
            if shown[name, method] <= options.show:
                print(f"{kind}: {text}\n    Java     {theirs!a:.200}\n    Millrace {ours!a:.200}")
    for name, count in counts.items():
        ok = not count["error"] and not count["different"]
        print(
            "ok  " if ok else "FAIL", name, ", ".join(f"{count[kind]} {kind}" for kind in OUTCOMES)
        )
        tally.add(ok)
    total = sum(counts.values(), collections.Counter())
    print(f"{len(calls)} calls:", ", ".join(f"{total[kind]} {kind}" for kind in OUTCOMES))
    if options.report:
        options.report.write_text("".join(json.dumps(row) + "\n" for row in report))
    return tally.close()


if __name__ == "__main__":
    sys.exit(main())
