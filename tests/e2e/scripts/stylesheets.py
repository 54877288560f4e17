#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs stylesheets in an XSLT step without the JVM. Each must give OIE's result.

data/stylesheets.json has the results of OIE 4.5.2 on Java 17, with null for an error. Never edit
it. If OIE_URL and OIE_PASSWORD name a server on this machine, it is recorded again first.
"""

import json
import pathlib
import re
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from harness import SOURCE, check, expect, main
from oie_admin import OieAdmin
from oie_sandbox import PASSWORD, REAL_URL

RECORDED = pathlib.Path(__file__).parents[1] / "data/stylesheets.json"
NAME = "stylesheets"
MESSAGE = (
    "<a><m>&lt;b>x&lt;/b></m><id>4001234567</id><t>é€α😀</t>"
    "<n>Zorn</n><n>baker</n><n>Ávila</n><l>\n <i>1</i>\n <i/>\n</l></a>"
)
STEP = """<com.mirth.connect.plugins.xsltstep.XsltStep version="4.5.2">
    <sequenceNumber>0</sequenceNumber><enabled>true</enabled><sourceXml>JSON.parse(msg)[0]</sourceXml>
    <resultVariable>result</resultVariable><template>JSON.parse(msg)[1]</template>
    <useCustomFactory>false</useCustomFactory><customFactory/>
</com.mirth.connect.plugins.xsltstep.XsltStep>"""
XSL = "xmlns:xsl='http://www.w3.org/1999/XSL/Transform'"
EXTENSION = "xmlns:e='urn:e' extension-element-prefixes='e'"


def module(declarations, version="1.0"):
    return f"<xsl:stylesheet version='{version}' {XSL}>{declarations}</xsl:stylesheet>"


def sheet(body, output="", before="", version="1.0"):
    output = output and f"<xsl:output {output}/>"
    return module(f"{before}{output}<xsl:template match='/a'>{body}</xsl:template>", version)


def value(select):
    return f'<xsl:value-of select="{select}"/>'


def values(*selects):
    return sheet(";".join(map(value, selects)), "method='text'")


def numbers(*attributes):
    return sheet(";".join(f"<xsl:number {each}/>" for each in attributes), "method='text'")


def include(name, instruction="include"):
    return f"<xsl:{instruction} href='FOLDER/{name}'/>"


UNESCAPED = "<xsl:value-of select='m' disable-output-escaping='yes'/>"
TREE = "<o><p>x</p><q/></o>"
LETTERS = f"<o t='{{t}}'>{value('t')}</o>"
PAGE = "<html><head><title>t</title></head><body><p>a<br/>b</p></body></html>"
GROUP = "<xsl:for-each-group select='n' group-by='.'>%s</xsl:for-each-group>"
FALLBACK = "<xsl:fallback>f</xsl:fallback>"
SORTED = f"<xsl:for-each select='n'><xsl:sort %s/>{value('.')};</xsl:for-each>"
FILES = {
    "number": sheet(f"<o n='{{id + 1}}'>{value('number(id)')}</o>"),
    "nested": module("<xsl:include href='number'/>"),
    "sort": sheet(SORTED % ""),
    "output": module("<xsl:output indent='yes' encoding='US-ASCII' standalone='yes'/>"),
    "bare": module("<xsl:output omit-xml-declaration='yes' doctype-system='o.dtd'/>"),
    "cdata": module("<xsl:output cdata-section-elements='p'/>"),
    "text": module("<xsl:output method='text'/>"),
    "group": sheet(f"a{GROUP % 'x'}b", version="2.0"),
    "format": module(
        "<xsl:decimal-format name='de' decimal-separator=',' grouping-separator='.'/>"
    ),
    "table": "<t v='{1}'/>",
}
CASES = {
    "unescaped value": sheet(f"<o>{UNESCAPED}</o>"),
    "unescaped among text": sheet(f"<o>&lt;{UNESCAPED}&amp;</o>"),
    "unescaped text": sheet(
        "<xsl:text disable-output-escaping='yes'>&lt;!DOCTYPE o></xsl:text><o/>"
    ),
    "unescaped and indented": sheet(f"<o><p>{UNESCAPED}</p>{UNESCAPED}<q/></o>", "indent='yes'"),
    "unescaped attribute": sheet(f"<o><xsl:attribute name='a'>{UNESCAPED}</xsl:attribute></o>"),
    "unescaped variable": sheet(
        f"<xsl:variable name='v'>{UNESCAPED}</xsl:variable><o><xsl:copy-of select='$v'/></o>"
    ),
    "unescaped in CDATA": sheet(f"<o>{UNESCAPED}</o>", "cdata-section-elements='o'"),
    "unescaped in ASCII": sheet(
        "<o><xsl:value-of select='t' disable-output-escaping='yes'/></o>", "encoding='US-ASCII'"
    ),
    "unescaped HTML": sheet(f"<p>{UNESCAPED}</p>", "method='html' indent='no'"),
    "system ID": sheet(TREE, "doctype-system='o.dtd'"),
    "public ID alone": sheet(TREE, "doctype-public='-//O'"),
    "both IDs": sheet(TREE, "doctype-public='-//O' doctype-system='o.dtd' indent='yes'"),
    "doctype after a comment": sheet(
        "<xsl:comment>c</xsl:comment><x:o xmlns:x='urn:x'/>", "doctype-system='o.dtd'"
    ),
    "XHTML": sheet(TREE, "doctype-public='-//W3C//DTD XHTML 1.0 Strict//EN' doctype-system='x'"),
    "version 1.1": sheet(TREE, "version='1.1'"),
    "version 2.0": sheet(TREE, "version='2.0'"),
    "standalone": sheet(TREE, "standalone='yes'"),
    "not standalone": sheet(TREE, "standalone='no' indent='yes'"),
    "no declaration": sheet(TREE, "omit-xml-declaration='yes' standalone='yes'"),
    "indented": sheet(TREE, "indent='yes'"),
    "indented mixed content": sheet(
        "<o>a <b>c</b> d<xsl:comment>e</xsl:comment></o>", "indent='yes'"
    ),
    "indented roots": sheet("<xsl:comment>c</xsl:comment><o/><p/>", "indent='yes'"),
    "preserved space": sheet(
        "<o><p xml:space='preserve'> <b>c</b> <b><i/></b></p></o>", "indent='yes'"
    ),
    "indent amount": sheet(
        TREE, "indent='yes' xmlns:x='http://xml.apache.org/xslt' x:indent-amount='2'"
    ),
    "indent amount of Xalan": sheet(TREE, "indent='yes' xalan:indent-amount='2'").replace(
        XSL, f"{XSL} xmlns:xalan='http://xml.apache.org/xalan' exclude-result-prefixes='xalan'"
    ),
    "indent amount at the root": sheet(TREE, "indent='yes' xalan:indent-amount='2'").replace(
        XSL, f"{XSL} xmlns:xalan='http://xml.apache.org/xslt' exclude-result-prefixes='xalan'"
    ),
    "indented copy": sheet("<xsl:copy-of select='l'/>", "indent='yes'"),
    "indented CDATA": sheet(
        "<o><p>x</p><p>y<q/>z</p></o>", "indent='yes' cdata-section-elements='p'"
    ),
    "indented text alone": sheet("a", "indent='yes'"),
    "indented instruction": sheet(
        "<xsl:processing-instruction name='p'>x</xsl:processing-instruction><o><xsl:processing-instruction name='q'/><p/></o>",
        "indent='yes'",
    ),
    "default encoding": sheet(LETTERS),
    "letters in CDATA": sheet(LETTERS, "cdata-section-elements='o'"),
    "space between roots": sheet("<o/><xsl:text>&#10;</xsl:text><p/>"),
    "UTF-8": sheet(LETTERS, "encoding='utf-8'"),
    "UTF-16": sheet(LETTERS, "encoding='UTF-16'"),
    "Latin-1": sheet(LETTERS, "encoding='ISO-8859-1'"),
    "unknown encoding": sheet(TREE, "encoding='nonsense'"),
    "control characters": sheet("<o a='&#9;&#10;&#13;&gt;&#133;'>a&#9;&#13;&#10;&#133;</o>"),
    "CDATA": sheet("<o><p>a]]&gt;b</p><q>&lt;</q></o>", "cdata-section-elements='p q'"),
    "media type": sheet(TREE, "media-type='text/x'"),
    "two outputs": sheet(TREE, "indent='yes'", "<xsl:output omit-xml-declaration='yes'/>"),
    "empty result": sheet(""),
    "text": sheet(f"<o>{value('m')}&#13;{value('t')}</o>", "method='text'"),
    "text in UTF-16": sheet(value("t"), "method='text' encoding='UTF-16'"),
    "unknown method": sheet(TREE, "method='xhtml'"),
    "method with a prefix": sheet(TREE, "xmlns:e='urn:e' method='e:m'"),
    "HTML": sheet(PAGE, "method='html' indent='no'"),
    "HTML with a doctype": sheet(
        PAGE, "method='html' indent='no' doctype-system='about:legacy-compat'"
    ),
    "HTML with a version": sheet(
        PAGE, "method='html' indent='no' version='4.0' media-type='text/x'"
    ),
    "HTML by its root": sheet(PAGE),
    "included number": module(include("number")),
    "imported number": sheet("<xsl:apply-imports/>", before=include("number", "import")),
    "nested include": module(include("nested", "import")),
    "included sort": module(include("sort")),
    "included output": sheet(LETTERS, before=include("output")),
    "imported output": sheet(LETTERS, before=include("output", "import")),
    "overridden output": sheet(TREE, "indent='no'", include("output", "import")),
    "imported doctype": sheet(TREE, before=include("bare", "import")),
    "imported CDATA": sheet(TREE, before=include("cdata", "import")),
    "imported method": sheet(TREE, before=include("text", "import")),
    "imported format": sheet(
        value("format-number(0.125, '0,00', 'de')"), before=include("format", "import")
    ),
    "included unknown instruction": module(include("group")),
    "missing include": sheet(TREE, before=include("missing")),
    "missing import": sheet(TREE, before=include("missing", "import")),
    "document": values("document('FOLDER/table')/t/@v"),
    "own document": sheet(value("document('')/*/@version")),
    "missing document": values("document('FOLDER/missing')/t/@v"),
    "large numbers": values("sum(id)", "id * id", "round(id div 1)", "-id", "id mod 97"),
    "small numbers": values("1 div 10000000", "0 div 0", "round(-0.2)", "1.50"),
    "formatted numbers": values("format-number(id, '#,###')", "format-number(-0.5, '#.00;(#.00)')"),
    "unknown format": values("format-number(1, '0', 'none')"),
    "number in a name": sheet(
        "<xsl:element name='e{id + 1}'><xsl:attribute name='a{id + 1}'/></xsl:element>"
    ),
    "number as a key": sheet(
        value("count(key('k', id + 0))"), before="<xsl:key name='k' match='id' use='.'/>"
    ),
    "numbering": numbers("value='4' format='i'", "value='28' format='A'", "value='7' format='001'"),
    "grouped numbering": numbers("value='1234567' grouping-separator=',' grouping-size='3'"),
    "unknown instruction": sheet(f"a{GROUP % 'x'}b"),
    "instruction of 2.0": sheet(f"a{GROUP % 'x'}b", version="2.0"),
    "empty instruction of 2.0": sheet("a<xsl:sequence select='id'/>b", version="2.0"),
    "instruction in a variable": sheet(
        value("$v"), before=f"<xsl:variable name='v'>{GROUP % 'x'}</xsl:variable>", version="2.0"
    ),
    "instruction not reached": sheet(f"a<xsl:if test='z'>{GROUP % 'x'}</xsl:if>", version="2.0"),
    "fallback": sheet(f"a{GROUP % FALLBACK}b", version="2.0"),
    "fallback in 1.0": sheet(f"a{GROUP % FALLBACK}b"),
    "declaration of 2.0": sheet(TREE, before="<xsl:character-map name='c'/>", version="2.0"),
    "attribute of 2.0": sheet("<xsl:value-of select='n' separator=','/>", version="2.0"),
    "select of 2.0": sheet("<o><xsl:attribute name='a' select='id'/></o>", version="2.0"),
    "function of 2.0": sheet(value("upper-case(n)"), version="2.0"),
    "misplaced instruction": sheet("a<xsl:when test='id'>x</xsl:when>b", version="2.0"),
    "unknown extension": sheet("<o><e:x/></o>").replace(XSL, f"{XSL} {EXTENSION}"),
    "extension with a fallback": sheet(f"<o><e:x>{FALLBACK}</e:x></o>").replace(
        XSL, f"{XSL} {EXTENSION}"
    ),
    "second document": sheet("a<xsl:document href='FOLDER/out'>x</xsl:document>", version="1.1"),
    "message": sheet("a<xsl:message>m</xsl:message>b"),
    "terminating message": sheet("a<xsl:message terminate='yes'>m</xsl:message>b"),
    "simplified stylesheet": f"<o xsl:version='2.0' {XSL}>{GROUP % 'x'}</o>",
}
# Here OIE departs from XSLT 1.0, and Millrace does not.
STANDARD = {"unknown format": None, "own document": '<?xml version="1.0" encoding="UTF-8"?>1.0'}
# libxslt indents HTML in its own way, as docs/reference/scripting.md says.
INDENTED_HTML = {"HTML by its root"}


def prepare(box):
    """Returns the channel's file, and a message for each case."""
    for name, text in FILES.items():
        (box.folder / name).write_text(text)
    file = box.channel(NAME, step="msg = JSON.stringify(String($('result')));")
    channel = ET.parse(file)
    steps = channel.find(SOURCE + "transformer/elements")
    steps.find("*/sequenceNumber").text = "1"
    steps.insert(0, ET.fromstring(STEP))
    channel.write(file)
    sheets = [each.replace("FOLDER", box.folder.as_uri()) for each in CASES.values()]
    return file, [json.dumps([MESSAGE, each]) for each in sheets]


def record(file, messages):
    oie = OieAdmin(REAL_URL, "admin", PASSWORD)
    oie.save(file.read_bytes())
    oie.deploy(NAME)
    for message in messages:
        oie.send(NAME, message, [1])
    stored = oie.tree(f"/channels/{NAME}/messages?includeContent=true&offset=0&limit=1000")
    oie.remove(NAME)
    results = [json.loads(each.findtext(".//encoded/content", "null")) for each in reversed(stored)]
    RECORDED.write_text(json.dumps(dict(zip(CASES, results, strict=True)), indent=0) + "\n")


@check
def each_gives_the_result_of_oie_or_an_error(box):
    file, messages = prepare(box)
    if REAL_URL:
        record(file, messages)
    recorded, wrong = json.loads(RECORDED.read_text()), []
    box.serve(file)
    box.send_all(NAME, messages)
    for name, message in zip(CASES, box.engine.messages(NAME), strict=True):
        source = message["connectorMessages"][0]
        encoded = source["content"]["encoded"]
        result = encoded and json.loads(encoded["text"])
        expected = STANDARD.get(name, recorded[name])
        if name in INDENTED_HTML:
            result, expected = (re.sub(r"\n *", "", each) for each in (result, expected))
        if result != expected:
            wrong.append(name)
            print(f"{name}\n  OIE:  {recorded[name]!r}\n  here: {result!r}")
    expect(wrong, [])


@check
def further_cases_give_the_result_of_the_jdk(box):
    """These results are from the transformer of JDK 17, without OIE."""
    declaration = '<?xml version="1.0" encoding="%s"?>'
    meta = '<meta http-equiv="Content-Type" content="x"'
    added = '<META http-equiv="Content-Type" content="text/html; charset=WINDOWS-1252">'
    html = "method='HTML' indent='no' encoding='Cp1252'"
    cases = {
        sheet("<o/>", "method='XML'"): declaration % "UTF-8" + "<o/>",
        sheet(TREE, "method='Text'"): "x",
        sheet(
            f"<html><head>{meta}/></head></html>", html
        ): f"<html><head>{added}{meta}></head></html>",
        sheet(f"<p>{meta}/></p>", html): f"<p>{meta}></p>",
        values("document(l/i[2])"): None,
    }
    names = """UTF8=UTF-8 Cp1252=WINDOWS-1252 windows-1252=windows-1252 ISO8859_1=ISO-8859-1 8859_1=ISO-8859-1
        ISO8859_15=ISO-8859-15 iso-8859-1=ISO-8859-1 latin1=latin1 SJIS=SHIFT_JIS EUC_JP=EUC-JP KOI8_R=KOI8-R Big5=BIG5"""
    for given, declared in (each.split("=") for each in names.split()):
        cases[sheet("<o/>", f"encoding='{given}'")] = declaration % declared + "<o/>"

    box.serve(prepare(box)[0])
    box.send_all(NAME, [json.dumps([MESSAGE, each]) for each in cases])
    encoded = [
        each["connectorMessages"][0]["content"]["encoded"] for each in box.engine.messages(NAME)
    ]
    expect([each and json.loads(each["text"]) for each in encoded], list(cases.values()))


sys.exit(main(__doc__))
