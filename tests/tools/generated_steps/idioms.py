# SPDX-License-Identifier: GPL-3.0-or-later
"""The grammar of steps for any data type: strings, numbers, maps, JSON and responses.

Each format adds «field», which reads a value of the message, «target», which can be assigned, and
«edit», a statement. Every step must compile in OIE, end, and not depend on the time or on others.
"""

from grammar import lines

# Starts a line that is a Message Builder. Tabs separate its segment, mapping and default value,
# and optionally a regular expression and its replacement.
BUILDER = "Message Builder\t"

COMMON = {
    "step": ["«line»"] * 3 + ["«line»\n«step»", "«line»\n«line»"],
    "line": ["«statement»"] * 7 + ["«builder»"],
    "builder": [
        BUILDER + "«target»\t«value»\t",
        BUILDER + "«target»\t«field»\t«literal»",
        BUILDER + "«target»\t«text»\t«literal»\t«pattern»\t«literal»",
    ],
    "statement": ["$c('a', «result»);"] * 4
    + ["«edit»"] * 18
    + ["«target» = «value»;"] * 3
    + ["«response»"]
    + lines(
        r"""
«map».put('b', «result»);
if («condition») { «edit» }
if («condition») { $c('c', 'yes'); } else { $c('c', 'no'); }
function f(t) { return t«method»; } $c('d', String(f(«value»)));
function g(t) { return t ? t«method» : ''; } «target» = g(«value»);
function w(v) { return {v: v}; } $c('e', JSON.stringify(w(«member»)));
var o = {}; o.x = «member»; o.y = [«member»]; $c('f', JSON.stringify(o«indent»));
switch («value») { case 'a': $c('g', 'a'); break; case '': $c('g', '0'); break;
    default: $c('g', '?'); }
var table = {a: 'A', F: 'female', '': 'none'}; $c('h', table[«value»] || 'other');
try { «edit» } catch (e) { $c('i', e.name); }
var parts = «value».split(«separator»); $c('j', parts.length + ':' + parts[0]«method»);
var list = new java.util.ArrayList(); list.add(«value»); $c('k', '' + list.get(0)«method»);
"""
    ),
    "map": ["channelMap", "connectorMap", "responseMap"],
    "result": ["«text»"] * 4 + ["«value»", "«value»", "«number»", "«condition»", "typeof «value»"],
    "value": ["«text»"] * 4 + ["«field»"] * 3 + ["«java»"] * 2,
    "text": ["«literal»"] * 3
    + ["«field».toString()"] * 6
    + ["String(«value»«method»)", "String(«field».toString()«method»)"] * 2
    + lines(
        r"""
String(«value»)
(«value» + '-' + «value»)
('' + «number»)
[«value», «value»].join('^')
JSON.stringify(«member»)
String(«value» || 'none')
"""
    ),
    "java": lines(r"""
new java.lang.String(«text»)
($c('v', «value»), $('v'))
(channelMap.put('v', «text»), channelMap.get('v'))
($gc('v', «text»), $gc('v'))
connectorMessage.getConnectorName().substring(0, 1)
XmlUtil.encode(«text»)
XmlUtil.decode(«text»)
JsonUtil.escape(«text»)
FileUtil.encode(new java.lang.String(«text»).getBytes('UTF-8'))
new java.lang.String(FileUtil.decode(«base64»), 'UTF-8')
DateUtil.convertDate('yyyyMMdd', 'yyyy-MM-dd', «date»)
org.apache.commons.lang3.StringUtils.leftPad(«text», 6, '0')
validate(«value», 'default', [[«pattern», «literal»]])
"""),
    "base64": ["'YQ=='", "'YQ'", "'w6Q=\\r\\n'", "''", "'YWJj' + 'ZA=='", "'YQ==' + 'Yg=='"],
    "date": ["'19700101'", "'20240229123000'", "'20231301'", "«field».toString()"],
    "literal": ["'x'"] * 3
    + r"""'' 'a' 'A^B' 'a&b' '<b>' '1|2' 'a~b' '\\T\\' 'é' '007' '1.50' '"q"' '$1'""".split()
    + ["' a b '", "'a\\nb'"],
    "pattern": ["'a'", "'-'", "'\\\\s+'", "'^0+'", "/a/g", "/[^0-9]/g", "'.'"],
    "separator": ["'-'", "'^'", "'.'", "' '", "''", "'&'", "'|'", "/\\s+/", "'\\\\^'"],
    "method": lines(r"""
.toString()
.trim()
.toUpperCase()
.toLowerCase()
.substring(0, 1)
.substring(1, 8)
.substr(1, 2)
.slice(-2)
.charAt(0)
.indexOf('a')
.lastIndexOf('-')
.length
.length()
.replace(«pattern», «literal»)
.replace(«pattern», '')
.replaceAll('-', '')
.split(«separator»)[0]
.split(«separator»).length
.split(«separator»).join('/')
.match(/\d+/)
.startsWith('a')
.includes('a')
.contains('a')
.equals('a')
.equalsIgnoreCase('A')
.concat('z')
.padStart(5, '0')
"""),
    "number": lines(r"""
1
parseInt(«value», 10)
parseInt(«value»)
parseFloat(«value»)
Number(«value»)
(«value» * 2.54)
(«number» + 0.1)
(«number» / 3)
Math.round(«number»)
(«number»).toFixed(2)
«text».length
«numeral»
«numeral»
JSON.parse('«numeral»')
java.lang.Integer.parseInt('12')
($c('n', «number»), $('n'))
"""),
    "numeral": "1 0 -1 1.0 1.50 1e3 1e21 0.0000001 2147483648 12345678901234567890".split(),
    "condition": lines(r"""
true
«value» == «literal»
«value» != ''
«value» === «literal»
«value» == «value»
«field» == undefined
«field» != null
!«value»
«number» > 1
isNaN(«value»)
/^\d+$/.test(«value»)
['a', ''].indexOf(«value») >= 0
"""),
    "member": ["«text»"] * 2
    + ["«value»", "«number»"] * 2
    + ["null", "undefined", "[«member», «member»]", "({k: «member», 2: true})", "new Date(0)"],
    "indent": ["", "", ", null, 2"],
    "response": lines(r"""
var r = «reply»; $c('r', String(r«getter»));
responseMap.put('r', «reply»);
var r = «reply»; r.setMessage(«value»); $r('r', r); $c('r', '' + $r('r')«getter»);
var r = «reply»; r.setStatus(«status»); $c('r', r.getStatus() == «status»);
$c('r', «reply».getStatus() == 'SENT');
$c('r', String(«reply».getMessage()«method»));
"""),
    "reply": lines(r"""
new Response(«value»)
new Response()
new Response(«status», «value»)
new Response(«status», «text», 'why', 'error')
ResponseFactory.getSentResponse(«value»)
ResponseFactory.getErrorResponse(«value»)
ResponseFactory.getFilteredResponse(«text»)
"""),
    "status": ["Status.SENT", "Status.ERROR", "Status.QUEUED", "Status.FILTERED"] * 2 + ["SENT"],
    "getter": [".getMessage()", ".getStatus()", ".getError()", ".getStatusMessage()", ".message"],
}

# For XML of any kind. The format adds «node», a path to elements, «descendants», one that
# cannot be assigned, «parent», one that usually has a single element, «markup», which is new XML,
# and «name», the quoted name of an element.
E4X = {
    "text": COMMON["text"] + ["String(«list»«query»)"] * 5,
    "list": ["«node»"] * 6 + ["«descendants»"],
    "query": [""] + lines(r"""
.length()
.toXMLString()
.text()
.children()
.children().length()
.elements().length()
.descendants().length()
.*[0]
[0]
[1]
[0].name()
[0].localName()
[0].childIndex()
[0].parent().name()
.hasSimpleContent()
.hasComplexContent()
.hasOwnProperty(«name»)
.child(«name»)
.copy()
"""),
    "content": [
        "«markup»",
        "«markup»",
        "«node»",
        "«parent».copy()",
        "new XML(«parent»)",
        "«value»",
    ],
    "edit": lines(r"""
«target» = «value»;
«target» = «number»;
«target» += «value»;
«target» = «nothing»;
«node» = «content»;
«node»[«index»] = «content»;
«node» += «markup»;
delete «node»;
delete «node»[«index»];
delete «target»;
msg.appendChild(«content»);
«parent».appendChild(«content»);
«parent».prependChild(«content»);
«parent».setChildren(«content»);
«parent».replace(«name», «content»);
«parent».setName(«name»);
var p = «parent»; p.parent().insertChildAfter(p, «content»);
var p = «parent»; p.parent().insertChildBefore(p, «content»);
var p = «parent»; delete p.parent().children()[p.childIndex()];
var c = «parent».copy(); c.*[0] = «value»; msg.appendChild(c);
var kept = «node»; «edit» $c('kept', kept.toString());
var all = new XMLList(); all += «node»; all += «markup»; $c('all', String(all«query»));
msg = new XML(msg.toString().replace(/>a</g, '>b<'));
var n = 0; for each (var x in «list») { if (++n > 8) break; «change» } $c('n', n);
var n = 0; for each (var x in «node».children()) { if (++n > 8) break; «change» } $c('n', n);
for (var i = 0; i < msg.children().length() && i < 8; i++) { var x = msg.children()[i];
    if (i > 0) { «change» } }
var l = «list»; for (var i = 0; i < l.length() && i < 8; i++) { delete l[i]; }
var l = «list»; for (var i = l.length() - 1; i >= 0; i--) { l[i] = «content»; }
var l = «list»; for (var k in l) { $c('k' + k, typeof k + l[k]«query»); }
"""),
    "change": lines(r"""
$c('x' + x.childIndex(), x.toString());
delete x.parent().children()[x.childIndex()];
x.parent().insertChildAfter(x, «markup»);
x.parent().appendChild(x.copy());
x.setChildren(«value»);
x.*[0] = «value»;
delete x.*[0];
"""),
    "index": ["0", "0", "1", "2", "5"],
    "nothing": ["''", "null", "undefined", "new XMLList()", "$('missing')"],
}
