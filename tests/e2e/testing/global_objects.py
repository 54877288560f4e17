#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks previews of channels that use objects in the global map against what a receiver gets."""

import json
import pathlib
import shutil
import sys
import threading
import typing
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import check, expect, main
from scripted_peers import Http, Peer, http_sender, reply

CONNECT = (
    "DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite::memory:')"
)


class Way(typing.NamedTuple):
    """A way to keep something under the key K. `t` stands for $g(K)."""

    create: str  # An expression that the loader's deploy script puts.
    fill: str  # What another channel does to it later.
    read: str  # The step of the channel that is previewed. It also changes the object, if it can.
    received: str
    is_copied: bool = True
    template: str = "${message.encodedData}"


WAYS = {
    "hash_map": Way(
        "new java.util.HashMap()",
        "t.put('I', 'inpatient'); for (var i = 0; i < 40; ++i) t.put('k' + i, i); t.remove('k3');",
        "msg = t.get('I') + t.get('k7') + t.size() + t.keySet().toArray().slice(0, 4); t.clear();",
        None,
    ),
    "plain_object": Way(
        "{}",
        "t.I = 'inpatient'; t.wards = [{id: 4}];",
        "msg = t.I + t.wards[0].id + t.wards.length; t.wards.push(1); delete t.I;",
        "inpatient41",
    ),
    "properties": Way(
        "new java.util.Properties()",
        "t.setProperty('I', 'inpatient');",
        "msg = t.getProperty('I', 'U') + t.getProperty('X', 'U'); t.setProperty('X', 'x');",
        "inpatientU",
    ),
    "nested_maps": Way(
        "new java.util.concurrent.ConcurrentHashMap()",
        "var m = new java.util.TreeMap(); t.put('a', m); m.put('z', {up: t}); m.put('b', new Date(5));",
        "var m = t.get('a'); msg = m.firstKey() + m.get('b').getTime() + (m.get('z').up === t);"
        "m.get('b').setTime(9); m.remove('z');",
        "b5true",
    ),
    "list_and_set": Way(
        "[new java.util.ArrayList(), new java.util.HashSet(), new java.lang.String('a,b').split(',')]",
        "t[0].add('I'); t[0].add(new java.math.BigDecimal('1.10')); t[1].add('I');",
        "msg = '' + t[0] + t[1].contains('I') + t[2][1]; t[0].clear(); t[1].clear();",
        "[I, 1.10]trueb",
    ),
    "read_only_map": Way(
        "java.util.Collections.unmodifiableMap(new java.util.HashMap({I: 'inpatient'}))",
        "",
        "msg = t.get('I'); try { t.put('a', 'b'); } catch (e) { msg += '!'; }",
        "inpatient!",
    ),
    "xml": Way(
        "<codes/>",
        "t.appendChild(<code id='I'>inpatient</code>);",
        "msg = t.code.(@id == 'I').toString(); delete t.code;",
        "inpatient",
    ),
    "counter": Way(
        "new java.util.concurrent.atomic.AtomicLong()",
        "t.addAndGet(41);",
        "msg = '' + t.incrementAndGet();",
        "42",
    ),
    "synchronized": Way(
        "(globalMap.putSync(K, new java.util.HashMap()), 1)",
        "globalMap.getSync(K).put('I', 'inpatient');",
        "msg = globalMap.getSync(K).remove('I');",
        "inpatient",
    ),
    "in_a_template": Way(
        "new java.util.HashMap()",
        "t.put('I', 'inpatient');",
        "",
        "inpatient",
        template="${in_a_template.get('I')}",
    ),
    "counter_in_a_template": Way(
        "new java.util.concurrent.atomic.AtomicLong()",
        "t.addAndGet(41);",
        "",
        "42",
        is_copied=False,
        template="${counter_in_a_template.incrementAndGet()}",
    ),
    "function": Way(
        "(function() { var n = 0; return function() { return 'call ' + ++n; }; })()",
        "",
        "msg = t ? t() : 'U';",
        "call 1",
        is_copied=False,
    ),
    "object_with_methods": Way(
        "{n: 0, get next() { return ++this.n; }, find: function(c) { return this[c]; }}",
        "t.I = 'inpatient'; t.n = 0;",
        "msg = t.find('I') + t.next;",
        "inpatient1",
        is_copied=False,
    ),
    "connection": Way(
        CONNECT,
        "",
        "var r = t.executeCachedQuery('select 7'); r.next(); msg = r.getString(1);",
        "7",
        is_copied=False,
    ),
}


def named(create, read, received, fill=""):
    return Way(create, fill, read, received, is_copied=False)


def on_jvm(create, fill, read, received, is_copied=True):
    create = f"(java.lang.management.ManagementFactory.getRuntimeMXBean(), {create})"
    return Way(create, fill, read, received, is_copied)


WAYS |= {
    "own_constructor": named("new (function Ward() {})()", "msg = t.constructor.name;", "Ward"),
    "sealed": named("Object.seal({a: 1})", "t.b = 2; msg = '' + ('b' in t);", "false"),
    "member_of_a_map": named("new Map()", "msg = '' + t.ward;", "4", fill="t.ward = 4;"),
    "fixed_list": named(
        "java.util.Arrays.asList('a')", "try { t.add('b'); } catch (e) { msg = '!'; }", "!"
    ),
    "view_and_its_map": named(
        "(function(m) { return [m, java.util.Collections.unmodifiableMap(m)]; })"
        "(new java.util.HashMap())",
        "t[0].put('I', 'i'); msg = '' + t[1].get('I');",
        "i",
    ),
    "other_values": Way(
        "[new Map([[1, [2]]]), new Set([3]), /a/g, new Int8Array([4]), new java.util.Date(5), "
        "new java.lang.StringBuilder('6'), java.time.LocalDate.of(2007, 1, 1), "
        "new java.util.LinkedList(), new java.util.TreeSet(), new java.lang.String('8').getBytes(),"
        "new java.sql.Timestamp(9), new Response('r'), java.time.DayOfWeek.MONDAY]",
        "",
        "msg = [t[0].get(1), t[1].size, t[2], t[3][0], t[4].getTime(), t[5], t[6], t[7], t[8], "
        "t[9][0], t[10].getTime(), t[11].getMessage(), t[12]].join();",
        "2,1,/a/g,4,5,6,2007-01-01,[],[],56,9,r,MONDAY",
    ),
}

PUT_ABC = "t.put('a', 'inpatient'); t.put('b', '2'); t.put('q', '3'); t.put('zz', '4');"
KEYS = "t.get('a'); msg = '' + t.keySet();"
JVM_WAYS = {
    "properties": on_jvm(
        "new java.util.Properties()", PUT_ABC, "msg = t.getProperty('a', 'U') + t.keySet();", None
    ),
    "defaults": on_jvm(
        "(function(d) { d.setProperty('I', 'inp'); return new java.util.Properties(d); })"
        "(new java.util.Properties())",
        "",
        "msg = t.getProperty('I', 'U');",
        "inp",
        is_copied=False,
    ),
    "insertion_order": on_jvm("new java.util.LinkedHashMap()", PUT_ABC, KEYS, "[a, b, q, zz]"),
    "access_order": on_jvm(
        "new java.util.LinkedHashMap(16, 0.75, true)", PUT_ABC, KEYS, "[b, q, zz, a]", False
    ),
    "comparator": on_jvm(
        "new java.util.TreeMap(java.util.Collections.reverseOrder())",
        PUT_ABC,
        KEYS,
        "[zz, q, b, a]",
        is_copied=False,
    ),
    "many_buckets": on_jvm("new java.util.HashMap(1024)", PUT_ABC, KEYS, "[a, b, q, zz]"),
    "few_buckets": on_jvm("new java.util.HashMap()", PUT_ABC, KEYS, "[zz, a, q, b]"),
    "concurrent": on_jvm(
        "new java.util.concurrent.ConcurrentHashMap(500)", PUT_ABC, KEYS, "[a, b, q, zz]"
    ),
    "set": on_jvm(
        "new java.util.HashSet(1024)", "t.add('q'); t.add('b');", "msg = '' + t;", "[b, q]"
    ),
    "list": on_jvm(
        "new java.util.ArrayList()",
        "t.add('a'); t.add(new java.math.BigDecimal('1.10'));",
        "msg = '' + t;",
        "[a, 1.10]",
    ),
}


def with_key(key, script):
    return f"var K = '{key}'; " + (f"var t = $g(K); {script}" if script else "")


def serve(box, ways, peer):
    """Deploys a channel that reads each of `ways`, after another has filled them."""
    create = "".join(f"var K = '{key}'; $g(K, {way.create});\n" for key, way in ways.items())
    fill = "\n".join(with_key(key, way.fill) for key, way in ways.items())
    box.serve(
        box.channel("loader", settings={"deployScript": create}),
        box.channel("filler", step=fill),
        *[reader(box, key, way, peer) for key, way in ways.items()],
    )
    box.send("filler", b"x")
    expect(box.engine.statistics("filler")["error"], 0)


def reader(box, key, way, peer, more=""):
    sender = http_sender(peer, content=way.template)
    return box.channel(key, destination=sender, step=with_key(key, way.read) + more)


def preview(box, key):
    """Returns what would be sent, or None, and the notes."""
    done = box.run("preview", "--channel", key, *box.files(["x"]))
    rows = json.loads(done.stdout)["connectorMessages"]
    sent = rows[-1]["content"]["sent"]
    return sent and ET.XML(sent["text"]).findtext("content"), done.stderr.decode()


def compare_with_receiver(box, ways):
    peer = Peer(box, Http, reply(200))
    serve(box, ways, peer)
    wrong = []
    for key, way in ways.items():
        previewed, notes = preview(box, key)
        assert not peer.received
        box.send(key, b"x")
        received = peer.received.pop().decode()
        # The reader changes the object, so this also shows that its preview has not.
        expect(received, way.received or received)
        assert "inpatient" in received or way.received, received

        is_named = f"partly checked: $g('{key}')" in notes
        is_right = previewed == received and not is_named if way.is_copied else is_named
        print(f"{key}: {previewed!r}, received {received!r}, {'named' if is_named else 'no note'}")
        if not is_right:
            wrong.append(key)
    expect(wrong, [])


@check
def a_preview_equals_what_the_receiver_gets_or_names_the_key(box):
    compare_with_receiver(box, WAYS)


@check
def a_preview_of_an_object_of_the_jvm_is_exact_or_names_the_key(box):
    if not shutil.which("java"):
        print("skipped: Java is not installed")
        return
    compare_with_receiver(box, JVM_WAYS)


@check
def copying_runs_no_code_of_the_user(box):
    spy = "new Proxy({}, new Proxy({}, {get: function(h, trap) { ran(); return Reflect[trap]; }}))"

    def having(base, key, part="value"):
        return f"Object.defineProperty({base}, {key}, {{{part}: ran, configurable: true}})"

    objects = [
        spy,
        f"Object.create({spy})",
        f"Object.setPrototypeOf(new Date(), {spy})",
        f"java.util.Collections.unmodifiableMap(new java.util.HashMap({{a: {spy}}}))",
        having("{}", "'a'", "get"),
        having("{}", "'toJSON'"),
        having("{}", "Symbol.toStringTag", "get"),
        having("new Map()", "Symbol.iterator"),
        having("new Set()", "Symbol.iterator"),
        having("new Date()", "'getTime'"),
        having("/a/", "'source'", "get"),
        having("new String('a')", "'valueOf'"),
        having("new Int8Array(1)", "'length'", "get"),
        having("new java.lang.StringBuilder()", "'toString'"),
        having("new java.util.ArrayList()", "'size'", "get"),
        "Object.setPrototypeOf(new Date(), Object.create(Date.prototype, {getTime: {value: ran}}))",
    ]
    # A map keeps a date, a pattern or a string by value, unless it is within an object.
    objects = [spy] + [f"[{each}]" for each in objects]
    overridden = (
        "Map.prototype[Symbol.iterator] Set.prototype[Symbol.iterator] Array.prototype.flat "
        "Array.prototype[Symbol.iterator] Date.prototype.getTime Date.prototype.toJSON "
        "Date.prototype.toString Date.prototype.toISOString String.prototype.valueOf "
        "Array.prototype.toJSON Array.prototype.toString Object.prototype.toJSON "
        "Object.prototype.toString Object.prototype.valueOf"
    )
    plain = ["new Map([[1, 2]])", "new Set([1])", "[new Date()]", "[new String('a')]", "{a: [1]}"]
    start = "var n = 0; function ran() { ++n; return 1; } $g('calls', function() { return n; });"

    peer = Peer(box, Http, reply(200))
    wrong = []
    for values, end in (objects, ""), (plain, " = ".join(overridden.split()) + " = ran;"):
        puts = "".join(f"$g('k{at}', {value});" for at, value in enumerate(values))
        # Each key is read by a template alone, and by a script.
        readers = [
            reader(box, f"k{at}{kind}", Way("", "", step, "", template=f"${{k{at}}}"), peer)
            for at in range(len(values))
            for kind, step in (("t", ""), ("s", f"$g('k{at}');"))
        ]
        box.serve(
            box.channel("loader", step=start + puts + end + "msg = 'x';"),
            reader(box, "calls", Way("", "", "msg = '' + t();", ""), peer),
        )
        box.send("loader", b"x")

        def calls():
            box.send("calls", b"x")
            return int(peer.received.pop())

        for at, channel in enumerate(readers):
            before = calls()
            notes = box.run("preview", "--channel-file", channel, *box.files(["x"])).stderr.decode()
            if calls() != before or (values is objects and "partly checked" not in notes):
                wrong.append((values[at // 2], channel.stem, notes))
    expect(wrong, [])


@check
def what_a_run_creates_on_demand_needs_no_note(box):
    function = "function() { return 'made'; }"
    holds = "if (!globalMap.containsKey(K)) "
    ways = {
        "function": Way(function, "", f"if (!t) $g(K, {function}); msg = $g(K)();", "made"),
        "connection": Way(CONNECT, "", f"{holds} $g(K, {CONNECT}); msg = 'made';", "made"),
    }
    # A new object lacks what the real one has gathered.
    calendar = "java.util.Calendar.getInstance()"
    stateful = Way(calendar, "", f"if (!t) $g(K, {calendar}); msg = 'made';", "made")
    serve(box, ways | {"calendar": stateful}, Peer(box, Http, reply(200)))
    for key in ways:
        expect(preview(box, key), ("made", ""))
    assert "partly checked: $g('calendar')" in preview(box, "calendar")[1]


@check
def the_size_of_a_copy_is_limited(box):
    def table(size):
        fill = f"for (var i = 0; i < {size}; ++i) t.push(i);"
        return Way("[]", fill, "msg = t ? '' + t.length : 'none';", str(size))

    serve(box, {"large": table(20_000), "too_large": table(300_000)}, Peer(box, Http, reply(200)))
    expect(preview(box, "large"), ("20000", ""))
    assert "partly checked: $g('too_large')" in preview(box, "too_large")[1]


@check
def a_check_with_an_object_that_is_not_copied_is_partial(box):
    peer, way = Peer(box, Http, reply(200)), WAYS["function"]
    plain = Way("1", "", "msg = 'same';", "same")
    serve(box, {"function": way, "plain": plain}, peer)
    for name in "function", "function", "plain":
        box.send(name, b"x")

    def history(channel, code):
        return box.output("check-history", "--channel-file", channel, code=code)

    for edit in "", "var unused;":
        said = history(reader(box, "function", way, peer, edit), 0)
        assert "PARTLY CHECKED: 2 partly checked" in said and "$g('function')" in said, said
    said = history(reader(box, "function", way, peer, "msg += '!';"), 1)
    assert "DIFFERENT: 2 would change" in said and "$g('function')" in said, said
    said = history(reader(box, "function", way._replace(read=""), peer, "throw 'no';"), 1)
    assert "DIFFERENT: 2 would now fail" in said, said

    # The failure is the preview's own.
    said = history(reader(box, "plain", plain, peer, "msg = $g('function')();"), 0)
    assert "PARTLY CHECKED: 1 partly checked" in said and "$g('function')" in said, said


@check
def a_check_takes_large_messages_beside_deployed_channels(box):
    def channel(name):
        return box.channel("lab", step=f"msg = msg.replace('Doe', '{name}');")

    box.serve(channel("A"))
    header = b"MSH|^~\\&|A|B|C|D|||ORU^R01|1|P|2.5\rPID|1||1||Doe\r"
    box.send("lab", header + b"OBX||TX|||A line of a long report||||||F\r" * 40_000)
    box.send("lab", header + b"OBX||ED|||" + b"A" * 2_000_000)
    said = box.output("check-history", "--channel-file", channel("B"), code=1)
    assert "2 checked, 2 would change" in said, said


@check
def previews_leave_a_busy_channel_and_its_objects_alone(box):
    count = "var t = $g('seen'); t.put(String(msg), {in: t}); msg = '' + t.size();"
    peer, total = Peer(box, Http, reply(200)), 300
    box.serve(
        box.channel("loader", settings={"deployScript": "$g('seen', new java.util.HashMap());"}),
        box.channel(
            "busy", destination=http_sender(peer, content="${message.encodedData}"), step=count
        ),
    )
    sender = threading.Thread(target=box.send_all, args=["busy", map(str, range(total))])
    sender.start()
    while True:
        previewed, notes = preview(box, "busy")
        assert previewed.isdigit() and not notes, (previewed, notes)
        if not sender.is_alive():
            break
    expect([int(each) for each in peer.received], list(range(1, total + 1)))


sys.exit(main(__doc__))
