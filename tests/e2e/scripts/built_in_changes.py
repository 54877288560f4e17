#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What scripts and messages do to JavaScript's built-ins does not change the runtime's results.

Each change is made in a new realm, before any Java class is loaded. CI makes the changes of one
holder together; --singly 1 makes them in turn.
"""

import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from harness import TESTS, check, expect, main

TYPES = (
    "Object Array String Number Boolean Function Date RegExp Error Map Set WeakMap BigInt DataView"
)
HOLDERS = [name + ".prototype" for name in TYPES.split()]
HOLDERS += "Object Array String Number Date Math JSON Reflect Symbol BigInt ArrayBuffer".split()
HOLDERS += ["Object.getPrototypeOf(Int8Array.prototype)"]
COMMON_NAMES = """add append clone compareTo contains each entrySet equals extend first format get getTime has hashCode
isEmpty iterator key last name next put remove set size time toJSON type value""".split()

# These call no method of JavaScript themselves, so no change may affect them.
EXPRESSIONS = r"""($c('v', '12.5'), $('v').replace('.', ','))
S(' a-b ').trim().toUpperCase().toLowerCase().replaceAll('-', '+').concat('c').substring(1).repeat(2)
S('a,b').split(',')[1] + S('ab').indexOf('b') + S('ab').lastIndexOf('a') + S('ab').charAt(1)
S('ab').startsWith('a') + '' + S('ab').endsWith('b') + S('ab').contains('c') + S('A').equalsIgnoreCase('a')
java.lang.String.format('%5s %05d %.2f %x', 'a', java.lang.Integer(3), 1.005, java.lang.Integer(255))
new java.lang.StringBuilder('ab').append(1).insert(0, 'x').reverse()
java.lang.Math.max(1, 2) + java.lang.Math.floor(1.5) + java.lang.Integer.parseInt('12')
new java.math.BigDecimal('12.345').setScale(2, java.math.RoundingMode.HALF_UP).multiply(java.math.BigDecimal.TEN)
var l = new java.util.ArrayList(); l.add('b'); l.add(0, 'c'); l.add('a'); l.remove('c'); java.util.Collections.sort(l); l + l.indexOf('b')
var r = ''; for each (var x in java.util.Arrays.asList('a', 'b')) r += x; r
var m = new java.util.HashMap(); m.put('name', 1); m.put('value', 2); m.type = 3; '' + m + m.name + m.keySet()
var m = new java.util.HashMap(), r = ''; m.put('a', 1); for (var k in m) r += k; r
var r = ''; for (var k in sourceMap) r += k; r
var r = ''; for each (var x in new java.util.TreeSet(java.util.Arrays.asList('b', 'a'))) r += x; r
java.util.Collections.unmodifiableList(java.util.Arrays.asList('a')).get(0)
java.util.Arrays.asList('a', 'b').stream().map(x => x + 1).collect(java.util.stream.Collectors.joining('-'))
new java.text.SimpleDateFormat('yyyy-MM-dd').format(new java.util.Date(1e11)) + new java.text.DecimalFormat('#,##0.0').format(1234.56)
var c = java.util.Calendar.getInstance(); c.time = new java.util.Date(1e11); c.add(5, 1); c.time.time
java.time.LocalDate.parse('2020-02-28').plusDays(2).format(java.time.format.DateTimeFormatter.ofPattern('dd.MM.yy'))
new org.joda.time.DateTime(1e11).plusDays(1).toString('yyyyMMdd')
java.util.Base64.getEncoder().encodeToString(java.security.MessageDigest.getInstance('MD5').digest(S('a').getBytes()))
java.net.URLEncoder.encode('a b&', 'UTF-8') + new java.net.URL('http://a/b?c').getPath() + new java.io.File('/a/b').name
org.apache.commons.lang3.StringUtils.leftPad('1', 3, '0') + org.apache.commons.lang3.StringUtils.join(['a', 'b'], '-')
try { java.lang.Integer.parseInt('x'); } catch (e) { e.javaException.getMessage(); }
var x = <a><b c="1">2</b><b c="3">4</b></a>; x.d.e = 5; x.b[0] += <f/>; delete x.b[0].@c; x.toXMLString() + x.b.(@c == 3) + x..e.length()
var r = ''; for each (var b in <a><b>1</b><b>2</b></a>.b) r += b.toString() + typeof b + typeof S; r
var x = <a><PID/></a>; createSegment('ZZZ', x); createSegmentAfter('NTE', x.PID); x.toXMLString()
validate('a.b', '', [['\\.', '-']]) + getArrayOrXmlLength([1, 2]) + getArrayOrXmlLength({})
DateUtil.convertDate('yyyyMMdd', 'dd.MM.yyyy', '20200102') + FileUtil.encode(S('a').getBytes()) + HashUtil.generate('a')
XmlUtil.toJson('<a><b>1</b></a>') + JsonUtil.toXml('{"a":1}') + XmlUtil.encode('<')
SerializerFactory.getSerializer('HL7V2').toXML('MSH|^~\\&|a')
var a = getAttachment(addAttachment('a', 'text/plain').getId()); a.getContentString() + a.type
new Response(Status.SENT, 'a').getMessage() + new RawMessage('a', [1]).getDestinationMetaDataIds() + destinationSet.remove([9])
connectorMessage.getRaw().getContentType() + Lists.list('a').append('b') + Maps.map('a', 1)
$gc('o', {a: [1, 2]}); $gc('o').a[1] + replacer.replaceValues('${o.a[1]}', connectorMessage)""".split(
    "\n"
)

# The step calls nothing that a change could replace.
STEP = """var job = JSON.parse(msg), results = '';
Object.getPrototypeOf(this); // The next message gets a new realm.
function S(text) { return new java.lang.String(text); }
function helper() { return 'helper'; }
function run(source) { try { return '' + eval(source); } catch (e) { return 'throws ' + e.message; } }
eval(job.change);
for (var i = 0; i < job.expressions.length; ++i)
    results += run(job.expressions[i]) + '@@';
msg = results;"""


def outputs(box, step, messages):
    box.serve(box.channel("c", step=step))
    before = len(box.engine.messages("c"))
    for message in messages:
        box.send("c", message.encode())
    sources = [each["connectorMessages"][0] for each in box.engine.messages("c")[before:]]
    expect(len(sources), len(messages))
    return [each["errors"]["processing"] or each["content"]["encoded"]["text"] for each in sources]


def changes(box):
    """Yields a holder and the names to assign there."""
    step = """var o = eval(String(msg)); msg = Object.getOwnPropertyNames(o).filter(
        key => key != 'prototype' && typeof Object.getOwnPropertyDescriptor(o, key).value == 'function').join(' ');"""
    groups = list(zip(HOLDERS, map(str.split, outputs(box, step, HOLDERS))))
    for holder, names in groups + [(holder, COMMON_NAMES) for holder in HOLDERS[:4]]:
        yield from [(holder, [name]) for name in names] if box.options.singly else [(holder, names)]


def recorded_expressions():
    for name in "java_calls.txt", "java_dates.txt":
        for line in (TESTS / "engine/script/data" / name).read_text().splitlines():
            if "\t" in line and not re.search("^#|folder|not supported$", line):
                yield line.split("\t")[0]


@check
def results_are_unchanged(box):
    recorded = list(recorded_expressions())
    jobs = [{"change": "", "expressions": EXPRESSIONS + recorded}]
    for holder, names in changes(box):
        # A recorded expression may call the method itself, or by turning an array into text.
        is_implicit = {"join", "toString", "valueOf", "exec", "constructor"} & set(names)
        unaffected = [
            each
            for each in recorded
            if not is_implicit and not any("." + name in each for name in names)
        ]
        change = "".join(f"{holder}.{name} = helper;" for name in names)
        jobs.append({"change": change, "expressions": EXPRESSIONS + unaffected})

    results = [text.split("@@") for text in outputs(box, STEP, [json.dumps(job) for job in jobs])]
    assert len(results[0]) > 1, results[0]
    expected = dict(zip(jobs[0]["expressions"], results[0][:-1], strict=True))
    expect({each: expected[each] for each in EXPRESSIONS if "throws" in expected[each]}, {})
    failures = 0
    for job, result in zip(jobs, results):
        wrong = [pair for pair in zip(job["expressions"], result) if expected[pair[0]] != pair[1]]
        if wrong:
            failures += 1
            print(f"{job['change']:.60} alters {len(wrong)}: {wrong!r:.600}")
    print(f"{failures} of {len(jobs) - 1} changes alter one of {len(expected)} results")
    expect(failures, 0)


@check
def each_way_to_change_reaches_only_scripts(box):
    ways = [
        "String['prototype']['replaceAll'] = helper",
        "var p = String.prototype; p.replaceAll = helper",
        "(function(type, key) { type.prototype[key] = helper; })(String, 'replaceAll')",
        "(function(to, from) { for (var k in from) to[k] = from[k]; })(String.prototype, {replaceAll: helper})",
        "(function() { this.replaceAll = helper; }).call(String.prototype)",
        "''.__proto__.replaceAll = helper",
        "with (String.prototype) { replaceAll = helper; }",
        "Object.assign(String.prototype, {replaceAll: helper})",
        "Object.defineProperty(String.prototype, 'replaceAll', {value: helper, configurable: false})",
        "Object.defineProperties(String.prototype, {replaceAll: {get: () => helper}})",
        "String.prototype.__defineGetter__('replaceAll', () => helper)",
        "delete String.prototype.replaceAll; if (!''.replaceAll) String.prototype.replaceAll = helper",
    ]
    expressions = [
        EXPRESSIONS[0],
        "'a'.replaceAll()",
        "S('a').toString() + Object.keys(String.prototype)",
    ]
    jobs = [json.dumps({"change": way, "expressions": expressions}) for way in ways]
    expect(dict(zip(ways, outputs(box, STEP, jobs))), dict.fromkeys(ways, "12,5@@helper@@a@@"))


@check
def scripts_keep_their_helpers(box):
    step = """Date.prototype.toJSON = function() { return 'day'; };
        String.prototype.twice = function() { return this + this; };
        Array.prototype.last = function() { return this[this.length - 1]; };
        Math.total = 1; Math.total += Math.total;
        var own = [], keys = ''; own.last = 'own';
        for (var key in []) keys += key;
        if (!$gc('shared')) $gc('shared', [1, 2]);
        Object.getPrototypeOf(this);
        msg = [new Date(0), java.lang.String('a').twice(), <a>b</a>.twice(), $gc('shared').last(), Math.total, own.last, keys];"""
    expect(outputs(box, step, ["1", "2"]), ['["day","aa","bb",2,2,"own","last"]'] * 2)


@check
def a_message_leaves_nothing_for_the_next(box):
    step = """function merge(to, from) {
            for (var key in from)
                to[key] = typeof from[key] == 'object' ? merge(to[key] || {}, from[key]) : from[key];
            return to;
        }
        var o = merge({list: []}, JSON.parse(msg));
        msg = o.allergy + ' ' + o.list.allergy + ' ' + typeof o.valueOf + ' ' + typeof Object.keys;"""
    hostile = [
        '{"__proto__":{"allergy":"none"}}',
        '{"constructor":{"prototype":{"allergy":"none"}}}',
        '{"constructor":{"prototype":{"valueOf":1}}}',
        '{"constructor":{"keys":1}}',
        '{"list":{"constructor":{"prototype":{"allergy":"none"}}}}',
    ]
    for start in "", "var alias = Array.prototype;":
        results = outputs(box, start + step, [text for each in hostile for text in (each, "{}")])
        expect({results[0], *results[1::2]}, {"undefined undefined function function"})


@check
def no_path_from_standard_data_outlasts_the_run(box):
    step = """var job = JSON.parse(msg), last = job.path.length - 1;
        var at = {o: {}, a: [], s: 's', n: 1, b: true, d: new Date(0), r: /r/, m: new Map()};
        for (var i = 0; i < last; ++i) at = at[job.path[i]];
        var key = job.path[last];
        msg = typeof at[key] + (at[key] === 7);
        if (job.action == 'set') at[key] = 7;
        if (job.action == 'delete') delete at[key];"""
    ends = "toString.mrn hasOwnProperty.call constructor.mrn constructor.prototype.mrn constructor.prototype.toString"
    paths = [f"{start}.{end}" for start in "oasnbdrm" for end in ends.split()]
    paths += """a.constructor.prototype.join a.constructor.prototype.length a.constructor.isArray
        s.constructor.prototype.trim o.constructor.keys.mrn o.toString.constructor.prototype.call
        d.constructor.prototype.constructor""".split()
    cases = [(path, "set") for path in paths] + [("s.constructor.prototype.trim", "delete")]
    jobs = [
        json.dumps({"path": path.split("."), "action": each})
        for path, action in cases
        for each in (action, "read")
    ]
    for start in "", "var alias = Array.prototype;", "String.prototype.trim = ''.trim;":
        results = outputs(box, start + step, jobs)
        pairs = zip(cases, results[::2], results[1::2])
        expect(
            [
                case
                for case, first, second in pairs
                if first != second or not first.endswith("false")
            ],
            [],
        )


@check
def no_path_from_other_objects_outlasts_the_run(box):
    step = """var job = JSON.parse(msg), object = job[0], path = job[1], action = job[2];
        var at = ({OBJECTS})[object], key = path.pop();
        path.forEach((name) => { at = at && at[name]; });
        msg = String(!!at && at[key] === 7);
        try { if (action == 'set') at[key] = 7; } catch (error) {}"""
    objects = """new Error(); new TypeError(); new Int8Array(1); new WeakMap(); new Namespace()
        new java.util.HashMap(); new java.util.ArrayList(); new java.util.Date(); new java.lang.String('a')
        java.lang.Integer(1); new java.math.BigDecimal('1'); java.time.LocalDate.now(); java.util.UUID.randomUUID()
        new java.lang.String('a').getBytes(); new Response('a'); connectorMessage; channelMap"""
    paths = "constructor.mrn constructor.prototype.mrn toString.mrn get.mrn getClass.mrn"
    objects = [each.strip() for each in objects.replace("\n", ";").split(";")]
    step = step.replace("OBJECTS", ", ".join(f'"{each}": {each}' for each in objects))
    cases = [(each, path.split(".")) for each in objects for path in paths.split()]
    jobs = [json.dumps([*case, action]) for case in cases for action in ("set", "read")]
    results = outputs(box, step, jobs)
    expect([case for case, seen in zip(cases, results[1::2]) if seen != "false"], [])


@check
def harmless_uses_keep_the_realm(box):
    step = """for each (var x in [{}, [], '', 1, true, new Date(), /r/, new Map(), new Set(), () => 1]) x.constructor;
        function Type() {}
        Type.prototype = new Date(); Type.prototype.constructor = Type;
        $gc('day', new Date());
        (function(to) { to.last = function() {}; })(Array.prototype);
        Math.runs = (Math.runs || 0) + 1;
        msg = Object.assign({}, Math).runs + new Type().constructor.name;"""
    expect(outputs(box, step, "abc"), ["1Type", "2Type", "3Type"])


sys.exit(main(__doc__, singly=0))
