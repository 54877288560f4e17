# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of transformer: their data types, their messages, and the paths into those."""

import random
from typing import NamedTuple

from grammar import Grammar, lines
from idioms import BUILDER, COMMON, E4X


class Case(NamedTuple):
    format: str  # a key of FORMATS
    step: str
    message: str


class Format(NamedTuple):
    inbound: str
    outbound: str
    rules: dict
    template: str = ""
    strips_namespaces: bool = False


def hl7_paths(names, root="msg"):
    """Turns PID.3:1.2 into msg['PID']['PID.3'][1]['PID.3.2']."""

    def path(name):
        result, levels = root, []
        for level in name.split("."):
            number, _, index = level.partition(":")
            levels.append(number)
            result += f"['{'.'.join(levels)}']" + (f"[{index}]" if index else "")
        return result

    return [path(name) for name in names.split()]


HL7_VALUES = """PID.5.1 PID.5.1 PID.5.2 PID.5.5 PID.8.1 PID.8.1 PID.3.1 PID.3:0.1 PID.3:1.1
    PID.3:0.4.2 PID.5.1.1 PID.2.1 PID.18.1 PID.11.3 PV1.2.1 PV1.3.2 PV1.19.1 PV1.10.1 MSH.9.2
    MSH.4.1 OBX.5.1 OBX:0.5.1 OBX:1.5.1 OBX:0.3.2 NTE.3.1 ZPI.1.1 PID.8 PID.5"""
HL7_NODES = """PID OBX OBX NTE PV1 ZPI PID.3 PID.3 PID.5 PID.8 PID.13 OBX.5 OBX:0.5 PID.5.1 PID.3.1
    PID.3:0.4 PID.3:0.4.1"""

HL7 = {
    **COMMON,
    **E4X,
    "message": ["MSH|^~\\&|A|B|C|D|20260102||ORU^R01|1|P|2.5\r«pid»«pv1»«obx»«nte»"],
    "pid": ["PID|1||«ids»||«person»||19700101|«datum»\r"],
    "ids": ["1", "1^^^H&2&ISO^MR", "1^^^H^MR~2^^^C&3^PI", "1^^^H~2~3", "~2", ""],
    "person": ["a^b", "«datum»^«datum»", "«datum»^b^^", "a&c^b~d^e", "«datum»"],
    "pv1": ["", "PV1|1|I|W^«datum»\r", "PV1|1|«datum»|||\r", "PV1\r"],
    "obx": ["", "«result_segment»", "«result_segment»«obx»"]
    + ["«result_segment»" * 2] * 4
    + ["«result_segment»" * 3] * 3,
    "result_segment": ["OBX|1|TX|T^t||«datum»\r", "OBX|2|NM|N||«datum»~«datum»|mg\r"],
    "nte": ["", "NTE|1||«datum»\r"],
    "datum": ["a", "a", "", "F", "007", "1.50", "12-34", " a b ", '""', "<5", "é"]
    + ["a\\T\\b", "a\\.br\\b", "a&b"],
    "field": hl7_paths(HL7_VALUES),
    "target": hl7_paths(HL7_VALUES),
    "node": hl7_paths(HL7_NODES),
    "descendants": ["msg..OBX"],
    "parent": hl7_paths("PID:0 PID PID OBX:0 PV1 PID.5 PID.3:0 PID.5:0.1 PID.8"),
    "name": ["'PID.5'", "'OBX'", "'PID.5.1'", "'ZPI'"],
    "markup": lines(r"""
new XML('<ZPI><ZPI.1><ZPI.1.1>z</ZPI.1.1></ZPI.1></ZPI>')
createSegment('ZPI')
new XML('<NTE></NTE>')
new XML('<ZPI>1|a</ZPI>')
<NTE><NTE.1>1</NTE.1><NTE.3><NTE.3.1>{«value»}</NTE.3.1></NTE.3></NTE>
<PID.3><PID.3.1>9</PID.3.1><PID.3.5>MR</PID.3.5></PID.3>
<PID.5.3>{«value»}</PID.5.3>
new XMLList('<NTE><NTE.1>1</NTE.1></NTE><NTE><NTE.1>2</NTE.1></NTE>')
"""),
    "builder": COMMON["builder"] + [BUILDER + "«node»\t«content»\t"],
    "edit": E4X["edit"] + lines(r"""
createSegment('ZPI', msg); msg['ZPI']['ZPI.2']['ZPI.2.1'] = «value»;
createSegment('OBX', msg, «index»);
$c('found', String(msg.OBX.(child('OBX.2')['OBX.2.1'] == 'TX')«query»));
var s = createSegmentAfter('NTE', «parent»); s['NTE.3']['NTE.3.1'] = «value»;
var s = createSegment('ZPI'); s['ZPI.1'] = «value»; s['ZPI.3']['ZPI.3.2'] = «value»;
    msg.appendChild(s);
var n = 0; for each (var x in msg.OBX) { x['OBX.1']['OBX.1.1'] = ++n; }
for (var i = 0; i < msg.OBX.length(); i++) { if («condition») delete msg.OBX[i]; }
var n = 0; for each (var x in msg.OBX) { delete msg.OBX[0]; n++; } $c('n', n);
$c('er7', SerializerFactory.getSerializer('HL7V2').fromXML(msg));
"""),
}

HL7_TO_HL7 = {
    **HL7,
    "target": hl7_paths(HL7_VALUES, "tmp"),
    "builder": COMMON["builder"] + [BUILDER + "«copy»\t«node»\t"],
    "copy": hl7_paths("PID OBX PID.3 PID.5 PID.3:1 PID.5.1", "tmp"),
    "edit": lines(r"""
«target» = «value»;
«target» = «field»;
«copy» = «content»;
tmp.PID = msg.PID; «target» = «value»;
tmp['PID']['PID.3'] = msg['PID']['PID.3'];
tmp.OBX = new XMLList(msg..OBX);
tmp.appendChild(«content»);
for each (var x in msg.OBX) { tmp.appendChild(x); x['OBX.5']['OBX.5.1'] = «value»; }
for (var i = 0; i < msg.OBX.length(); i++) { tmp.OBX[i] = msg.OBX[i]; }
delete «copy»;
"""),
}

HL7_TO_JSON = {
    **HL7,
    "target": ["tmp.id", "tmp['name']['family']", "tmp.items[0]", "tmp.items[2]", "tmp.added"],
    "builder": COMMON["builder"],
    "edit": lines(r"""
«target» = «member»;
«target» = «field».toString();
tmp.items.push(«member»);
for each (var x in msg.OBX) { tmp.items.push({v: x['OBX.5']['OBX.5.1'].toString()}); }
delete «target»;
"""),
}

XML_VALUES = """msg.id.@root msg.id['@root'] msg.@v msg.@missing msg.name.given msg.name.given[0]
    msg.name.given[1] msg.name.family msg['name']['family'] msg.item[0] msg.item[1].@code
    msg.item.@code msg.note msg.note.b msg.missing msg.missing.inner msg.missing.@code""".split()

XML = {
    **COMMON,
    **E4X,
    "message": ["<doc«namespaces»>«body»</doc>", '<?xml version="1.0"?>\n<doc v="1">«body»</doc>'],
    "namespaces": ["", ' v="«datum»"'],
    "body": ['<id root="«datum»"/>«space»«person»«space»«items»«note»'],
    "space": ["", "", "\n  "],
    "person": [
        "<name><given>«datum»</given><family>«datum»</family></name>",
        "<name><given>«datum»</given><given>b</given><family/></name>",
        "<name/>",
    ],
    "items": ["", "«item»", "«item»«items»"] + ["«item»«item»«item»", "«item»«space»«item»"] * 3,
    "item": ['<item code="a">«datum»</item>', '<item code="«datum»" n="2"/>', "<item>1</item>"],
    "note": lines("""
<note>«datum»</note>
<note>«datum»<br/>«datum»</note>
<note>take <b>«datum»</b> daily</note>
<note><b>no</b> <i>«datum»</i></note>
<note><![CDATA[a < b]]></note>
<note>«datum»<!-- c --></note>
"""),
    "datum": ["a", "a", "", "007", "1.50", "12-34", " a b ", "a &amp; b", "&lt; 2", "é", "a&#10;b"],
    "field": XML_VALUES + ["msg.note.text()"],
    "target": XML_VALUES,
    "node": """msg.name msg.item msg.item msg.name.given msg.note msg.id msg.name.*
        msg.note.* msg.missing msg.item.@code msg.id.@*""".split(),
    "descendants": ["msg..given", "msg..*"],
    "parent": "msg.name[0] msg.name msg.note msg.item[0] msg.id msg.name.given[0]".split(),
    "name": ["'given'", "'item'", "'b'", "'other'"],
    "query": E4X["query"]
    + [".attributes().length()", ".attribute('code')", "[0].namespace()", "[0].nodeKind()"],
    "markup": lines(r"""
new XML('<item>z</item>')
new XML('<item code="z"/>')
<item code={«value»}>{«value»}</item>
new XML('<p>a <b>b</b> c</p>')
new XML('<given>' + «value» + '</given>')
new XML('<e:x xmlns:e="urn:e" e:k="1"/>')
new XMLList('<item>1</item><item>2</item>')
"""),
    "builder": HL7["builder"],
    "edit": E4X["edit"] + lines(r"""
$c('found', String(msg.item.(attribute('code') == 'a')«query»));
$c('found', String(msg.item.(@code == 'a')«query»));
for each (var x in «parent».attributes()) { $c('at' + x.name(), x.toString()); }
«parent».@code = «value»;
$c('json', XmlUtil.toJson(«parent».toXMLString()));
"""),
}

QUALIFIED = "msg.ns::name.ns::family msg.*::note msg.ns::id.@root msg.ns::added msg.e::x.@e::k"

XML_WITH_NAMESPACES = {
    **XML,
    "message": ['<doc xmlns="urn:d" xmlns:e="urn:e">«body»«extension»</doc>'],
    "extension": ["", '<x xmlns="urn:e"><y>a</y></x>'] * 4 + ['<e:x e:k="«datum»">«datum»</e:x>'],
}

XML_WITH_QUALIFIED_NAMES = {
    **XML_WITH_NAMESPACES,
    "step": ["var ns = new Namespace('urn:d'), e = new Namespace('e', 'urn:e');\n«lines»"],
    "extension": ["", *['<e:x e:k="«datum»">«datum»</e:x>'] * 4, '<x xmlns="urn:e"><y>a</y></x>'],
    "lines": ["«statement»", "«statement»", "«lines»\n«lines»"],
    "field": QUALIFIED.split() * 2 + XML_VALUES[:8],
    "target": QUALIFIED.split() * 2 + XML_VALUES[:8],
    "node": "msg.ns::name msg.ns::item msg.*::note msg.e::x msg.item".split(),
    "descendants": ["msg..ns::given", "msg..*::item"],
    "parent": "msg.ns::name[0] msg.ns::note msg.*::id msg.e::x msg.name".split(),
    "edit": XML["edit"] + lines(r"""
«parent».setNamespace(e);
«parent».addNamespace(new Namespace('n', 'urn:n'));
msg.removeNamespace(e);
$c('declared', msg.namespaceDeclarations().join());
"""),
}

JSON_VALUES = """msg.id msg.id msg['value'] msg.value msg.name.family msg.name.given[0]
    msg.name.given[1] msg.items[0] msg.missing""".split()

JSON = {
    **COMMON,
    "message": ['{"id":«string»,"value":«datum»,"name":«person»,"items":[«items»]}'],
    "person": ['{"family":«string»,"given":["a",«string»]}', '{"given":[]}'],
    "items": ["", "«datum»", "«datum», «datum»", '{"2":«datum»,"1":«datum»},«datum»'],
    "string": r'"a" "" "007" "12-34" "a\"b" "\u00e9" "a\nb" "a\/b" "<&>" "\ud83d\ude00"'.split(),
    "datum": ["«numeral»", "«numeral»", "«string»", "null", "true", "[]", "{}"],
    "field": JSON_VALUES,
    "target": JSON_VALUES,
    "edit": lines(r"""
«target» = «member»;
«target» = «number»;
«target» += «value»;
delete «target»;
msg.items.push(«member»);
msg.items.splice(0, 1, «member»);
msg.items.sort();
msg.items = msg.items.filter(function (x) { return x; }).map(function (x) { return {v: x}; });
var n = 0; for each (var x in msg.items) { msg.items.shift(); n++; } $c('n', n);
for (var k in msg) { if (!msg[k]) delete msg[k]; }
$c('keys', Object.keys(«field» || {}).join());
msg.copy = JSON.parse(JSON.stringify(msg.name));
msg = {wrapped: msg.items, more: «member»};
$c('pretty', JsonUtil.prettyPrint(JSON.stringify(msg)));
$c('xml', JsonUtil.toXml(JSON.stringify({root: msg})));
"""),
}

FORMATS = {
    "hl7": Format("HL7V2", "HL7V2", HL7),
    "hl7 to hl7": Format("HL7V2", "HL7V2", HL7_TO_HL7, "MSH|^~\\&|||||||ADT^A08\rPID|1||||^|||\r"),
    "hl7 to json": Format("HL7V2", "JSON", HL7_TO_JSON, '{"id":"","name":{},"items":[]}'),
    "xml": Format("XML", "XML", XML),
    "xml, namespaces stripped": Format("XML", "XML", XML_WITH_NAMESPACES, strips_namespaces=True),
    "xml, default namespace": Format("XML", "XML", XML_WITH_NAMESPACES),
    "xml, qualified names": Format("XML", "XML", XML_WITH_QUALIFIED_NAMES),
    "json": Format("JSON", "JSON", JSON),
}
GRAMMARS = {
    name: Grammar(each.rules | {"case": ["«step»«message»"]}) for name, each in FORMATS.items()
}
MIXTURE = [*FORMATS, *["hl7"] * 7, "hl7 to hl7", "xml", "xml", "json"]


def derive(seed):
    """Returns the name of a format and the derivation of a case."""
    source = random.Random(seed)
    name = MIXTURE[int(source.random() * len(MIXTURE))]
    return name, GRAMMARS[name].derive("case", source)


def case_of(name, tree):
    return Case(name, *(child.text() for child in tree.children))
