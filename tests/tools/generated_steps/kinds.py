# SPDX-License-Identifier: GPL-3.0-or-later
"""A small case of each kind of difference that was found, with the verdict that it must get.

kinds.jsonl has OIE's results. After a change here, record them with --kinds and a server.
docs/compatibility.md names the kinds that are SILENT.
"""

from formats import Case
from verdicts import Verdict

EQUAL, NOTED, SILENT = Verdict.EQUAL, Verdict.NOTED, Verdict.SILENT

HL7 = (
    "MSH|^~\\&|A|B|C|D|20260102||ORU^R01|1|P|2.5\rPID|1||1~2||a^b||19700101|F\r"
    "PV1|1|I\rOBX|1|TX|T||a\rOBX|2|TX|T||b\r"
)
XML = (
    '<doc><id root="a" e=""/><item code="a &amp; b">1</item><item '
    'code="c">2</item><note>take <b>2</b> daily</note></doc>'
)
NAMESPACES = '<doc xmlns="urn:d" xmlns:e="urn:e"><id/><e:x e:k="a">1</e:x></doc>'


def hl7(step):
    return Case("hl7", step, HL7)


def xml(step):
    return Case("xml", step, XML)


def json(step):
    return Case("json", step, '{"id":"\\ud83d\\ude00"}')


KINDS = [
    (
        NOTED,
        "space between inline elements",
        Case("xml", "$c('a', 1);", "<note><b>no</b> <i>table</i></note>"),
    ),
    (
        EQUAL,
        "space between inline elements, deleted",
        Case("xml", "delete msg.note;", "<doc><note><b>no</b> <i>table</i></note></doc>"),
    ),
    (
        NOTED,
        "fields assigned out of order",
        hl7("msg.PV1['PV1.19']['PV1.19.1'] = 'v'; msg.PV1['PV1.10']['PV1.10.1'] = 's';"),
    ),
    (EQUAL, "component as a field", hl7("msg.PID['PID.8'] = msg.PID['PID.5']['PID.5.1'];")),
    (NOTED, "component as a repetition", hl7("msg.PID['PID.3'][1] = msg.PID['PID.5']['PID.5.1'];")),
    (
        NOTED,
        "field between segments",
        hl7("msg.insertChildBefore(msg.PID[0], msg.PID['PID.5'].copy());"),
    ),
    (NOTED, "field in a field", hl7("msg.PID['PID.5'].appendChild(msg.OBX[0]['OBX.5']);")),
    (EQUAL, "segment as a field", hl7("msg.PID['PID.8'] = createSegment('ZPI');")),
    (EQUAL, "text in a segment", hl7("msg.appendChild(new XML('<ZPI>1|a</ZPI>'));")),
    (NOTED, "text after a field", hl7("msg.PV1.appendChild('a');")),
    (NOTED, "field separator as a value", hl7("msg.PID['PID.8']['PID.8.1'] = '|';")),
    (
        NOTED,
        "XML method in a predicate",
        xml("$c('a', msg.item.(attribute('code') == 'c').length());"),
    ),
    (EQUAL, "missing name in a predicate", xml("$c('a', msg.item.(missing == 'c').length());")),
    (EQUAL, "attribute in a predicate", xml("$c('a', msg.*.(@code == 'c').length());")),
    (NOTED, "replace() of XML with text", xml("msg.id.replace('b', 'x');")),
    (EQUAL, "replace() of XML with XML", xml("msg.id.replace('b', new XML('<item>z</item>'));")),
    (NOTED, "text assigned to a text node", xml("msg.item[0].*[0] = 'x';")),
    (NOTED, "text assigned to no child", xml("msg.id.*[0] = 'x';")),
    (NOTED, "text assigned to a descendant", xml("msg..b[0] = 'x';")),
    (NOTED, "text assigned to an attribute by index", xml("msg.id.@root[0] = 'x';")),
    (NOTED, "text assigned to a missing attribute by index", xml("msg.id.@other[0] = 'x';")),
    (NOTED, "index below a missing element", xml("msg.missing.inner[0] = 'x';")),
    (EQUAL, "attribute assigned by name", xml("msg.note = msg.id.@root;")),
    (NOTED, "attribute assigned by index", xml("msg.item[0] = msg.id.@root;")),
    (NOTED, "attribute as a child", xml("msg.note.appendChild(msg.id.@root);")),
    (
        EQUAL,
        "text of an attribute",
        xml(
            "$c('a', msg.id.@root.text() + ':' + msg.id.@root.children().length() + "
            "msg.id.@e.children().length());"
        ),
    ),
    (NOTED, "parent of an attribute", xml("$c('a', msg.id.@root[0].parent() === null);")),
    (NOTED, "markup of an attribute", xml("$c('a', msg.id.@root.toXMLString());")),
    (NOTED, "attribute in a literal", xml("$c('a', <ab>{msg.id.@root}</ab>.toXMLString());")),
    (EQUAL, "list of attributes as text", xml("$c('a', msg.item.@code.toString());")),
    (NOTED, "XML added to an attribute", xml("msg.id.@root += new XML('<b>1</b>');")),
    (
        NOTED,
        "text() with CDATA",
        Case("xml", "$c('a', msg.text().toString());", "<doc><![CDATA[a < b]]></doc>"),
    ),
    (
        NOTED,
        "for each over a list that shrinks",
        hl7("var l = msg.OBX, n = 0; for each (var x in l) { delete l[0]; n++; } " "$c('n', n);"),
    ),
    (
        EQUAL,
        "for each that deletes through another list",
        hl7("var n = 0; for each (var x in msg.OBX) { delete msg.OBX[0]; n++; } " "$c('n', n);"),
    ),
    (NOTED, "several roots", xml("$c('a', new XML('<a>1</a><b>2</b>').toString());")),
    (NOTED, "space before the root", xml("$c('a', new XML(' \\n<a>1</a>').toString());")),
    (
        NOTED,
        "space before the declaration",
        xml("$c('a', new XML(' <?xml version=\"1.0\"?><a>1</a>').toString());"),
    ),
    (
        NOTED,
        "byte order mark before the root",
        xml("$c('a', new XML('\\ufeff<a>1</a>').toString());"),
    ),
    (
        NOTED,
        "element in a namespace without a prefix",
        xml("var n = new Namespace('urn:n'); msg.n::added = 'x';"),
    ),
    (
        EQUAL,
        "declaration before an attribute",
        Case(
            "xml, qualified names", "msg.removeNamespace(new Namespace('e', 'urn:e'));", NAMESPACES
        ),
    ),
    (
        NOTED,
        "Strip namespaces with a prefix in use",
        Case("xml, namespaces stripped", "$c('a', 1);", NAMESPACES),
    ),
    (
        NOTED,
        "createSegmentAfter() with a field",
        hl7("createSegmentAfter('NTE', msg.PID['PID.8'])['NTE.1']['NTE.1.1'] = '1';"),
    ),
    (
        NOTED,
        "XML in JSON",
        hl7(
            "function w(v) { return {sex: v}; } $c('a', "
            "JSON.stringify(w(msg.PID['PID.8']['PID.8.1'])));"
        ),
    ),
    (
        NOTED,
        "XML in a JSON message",
        Case("hl7 to json", "tmp.id = msg.PID['PID.8']['PID.8.1'];", HL7),
    ),
    (
        NOTED,
        "Java date in JSON",
        json("$c('a', JSON.stringify({d: new java.util.Date(0)}).length > 2);"),
    ),
    (
        NOTED,
        "half of a surrogate pair in JSON",
        json("$c('a', JSON.stringify(msg.id.substring(0, 1)));"),
    ),
    (
        NOTED,
        "replaceAll() of a JavaScript string",
        hl7("function d(t) { return t.replaceAll('-', ''); } $c('a', d('1-2'.split(' " "')[0]));"),
    ),
    (
        EQUAL,
        "replaceAll() with a polyfill",
        hl7(
            "var p = String.prototype, had = !!p.replaceAll; if (!had) p.replaceAll ="
            " function (a, b) { return this.split(a).join(b); }; $c('a', "
            "'1-2'.replaceAll('-', '')); if (!had) delete p.replaceAll;"
        ),
    ),
    (NOTED, "for of over XML", hl7("var n = 0; for (var x of msg.OBX) n++; $c('n', n);")),
    (NOTED, "replace() of a Java string", hl7("$c('v', 'a1'); $c('a', $('v').replace(/a/g, ''));")),
    (
        NOTED,
        "replaceAll() of a Java string",
        hl7("$c('v', 'a1'); $c('a', $('v').replaceAll(/a/g, ''));"),
    ),
    (
        NOTED,
        "split() of a Java string",
        hl7("$c('v', 'a b'); $c('a', $('v').split(/\\s+/).length);"),
    ),
    (
        EQUAL,
        "undefined in a Java collection",
        json(
            "var l = new java.util.ArrayList(), m = new java.util.HashMap(), s = new "
            "java.util.HashSet(); l.add(msg.no); m.put('k', msg.no); s.add(msg.no); "
            "$c('a', '' + l + m + s + l.get(0).length() + l.contains(msg.no) + "
            "s.contains(msg.no) + s.contains('undefined') + new "
            "java.util.ArrayList([undefined]));"
        ),
    ),
    (
        SILENT,
        "sort() of many equal items",
        json(
            "var a = []; for (var i = 0; i < 30; i++) a.push({k: i % 2, i: i}); "
            "$c('a', a.sort(function (x, y) { return x.k - y.k; }).map(function (x) {"
            " return x.i; }).join());"
        ),
    ),
    (NOTED, "XmlUtil.decode() of one character", json("$c('a', XmlUtil.decode('x'));")),
    (NOTED, "XmlUtil.decode() of a text", json("$c('a', XmlUtil.decode('a &amp; b'));")),
    (
        EQUAL,
        "XmlUtil.decode() of an entity",
        json(
            "$c('a', XmlUtil.decode('&amp;') + XmlUtil.decode('&#65;') + "
            "XmlUtil.decode('plain'));"
        ),
    ),
    (NOTED, "XmlUtil.encode() of an emoji", json("$c('a', XmlUtil.encode(msg.id));")),
    (
        NOTED,
        "XmlUtil.toJson() of mixed content",
        xml("$c('a', XmlUtil.toJson(msg.note.toXMLString()));"),
    ),
    (
        NOTED,
        "JsonUtil.prettyPrint() of a long number",
        json("$c('a', JsonUtil.prettyPrint('[0.12345678901234567890123]'));"),
    ),
    (
        NOTED,
        "joined Base64",
        json("$c('a', new java.lang.String(FileUtil.decode('YQ==Yg=='), 'UTF-8'));"),
    ),
    (
        NOTED,
        "NCPDP number without a whole part",
        json("$c('a', NCPDPUtil.formatNCPDPNumber('5E', 2));"),
    ),
    (
        NOTED,
        "status of a Response without one",
        json("$c('a', new Response().getStatus() == 'SENT');"),
    ),
    (NOTED, "Response without a status in a map", json("responseMap.put('r', new Response('x'));")),
    (
        EQUAL,
        "Response with a later status",
        json("var r = new Response('x'); r.setStatus(Status.ERROR); " "responseMap.put('r', r);"),
    ),
    (
        SILENT,
        "a Java method as text",
        Case(
            "hl7",
            "var list = new java.util.ArrayList(); list.add('<b>'); $c('k', '' + "
            "list.get(0).length);",
            "MSH|^~\\&|A|B|C|D|20260102||ORU^R01|1|P|2.5\r"
            'PID|1||1^^^H~2~3||<5||19700101|""\rOBX|1|TX|T^t||\r'
            "OBX|2|NM|N||a\\.br\\b~<5|mg\r",
        ),
    ),
    (
        SILENT,
        "the value of an assignment that fails",
        Case(
            "xml, namespaces stripped",
            "var parts = String(String(('' + 1).replace(/a/g, ''))).split('-'); "
            "$c('j', parts.length + ':' + parts[0].equals('a'));\nmsg.item[1].@code = "
            "(channelMap.put('v', msg.@v.toString()), channelMap.get('v'));",
            '<doc xmlns="urn:d" xmlns:e="urn:e"><id root=""/><name/>\n  '
            "<note><b>no</b> <i>é</i></note></doc>",
        ),
    ),
    (
        SILENT,
        "JsonUtil.toXml() of a key that is no XML name",
        Case(
            "json",
            "$c('xml', JsonUtil.toXml(JSON.stringify({root: msg})));\nvar list = new "
            "java.util.ArrayList(); list.add(JSON.stringify(['x', "
            "msg.id.toString()])); $c('k', '' + list.get(0).replace(/a/g, ''));\n"
            "function f(t) { return t.length(); } $c('d', "
            "String(f(String(msg.items[0]))));",
            '{"id":"<&>","value":[],"name":{"family":"007","given":["a","\\u00e9"]},"i'
            'tems":[{"2":null,"1":null},1.0]}',
        ),
    ),
]
