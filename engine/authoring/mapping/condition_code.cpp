// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/condition_code.h"

#include "engine/authoring/mapping/row_writer.h"
#include "engine/base/literals.h"

namespace millrace::authoring::mapping {

namespace {

// OIE's editor joins the lines of a Field, so none of these scripts may have a line comment.

// A missing field has one empty repetition, but a missing segment or item is never selected. If
// nothing is selected, "any" does not hold. %1 is the content of `item`.
const char testingScript[] = R"(    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, '').replace(/\ufdd1/g, '^').replace(/\ufdd2/g, '&');
            return /not/.test(test.name) !== (test.values || ['']).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at >= 0;
                if (text.charAt(0) === '\ufdd4' && /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, '');
                return whole === wanted || (typeof value === 'number' && whole !== '' && Number(whole) === value)
                    || (at === 0 && wanted !== '' && /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === 'any' ? values.some(passes) : (values.length > 0 ? values : ['']).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? '' : textOf(%1); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === 'number' ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
)";

// For HL7 and X12. %1 is the text of a node without parts.
const char textOfPartsScript[] = R"(    function textOf(node) {
        if (node.hasSimpleContent())
            return %1;
        var depth = String(node.localName()).split('.').length, children = node.elements();
        for (var n = 0, parts = []; n < children.length(); n++)
            parts[depth === 1 ? n : String(children[n].localName()).split('.').pop() - 1] = textOf(children[n]);
        return parts.join(depth === 3 ? '\ufdd2' : '\ufdd1').replace(/[\ufdd1\ufdd2]+$/, '');
    }
)";

const char unescapingScript[] = R"(    function unescaped(text) {
        var header = unescaped.marks ? undefined : msg.child(0)[0];
        if (header !== undefined)
            unescaped.marks = /^(MSH|FHS|BHS)$/.test(header.localName()) ? String(header.child(0)) + String(header.child(1)) : '|^~\\&';
        var marks = unescaped.marks, escape = marks.charAt(3) || '\\';
        return text.indexOf(escape) < 0 ? text : text.split(escape).map(function (piece, n, pieces) {
            var known = ['F', 'S', 'R', 'E', 'T'].indexOf(piece);
            if (n % 2 === 0 || n === pieces.length - 1)
                return n % 2 === 0 ? piece : escape + piece;
            if (known >= 0 || piece === '.br')
                return known >= 0 ? marks.charAt(known) : '\n';
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return escape + piece + escape;
            return piece.slice(1).replace(/../g, function (hex) { return String.fromCharCode(parseInt(hex, 16)); });
        }).join('');
    }
)";

// In FHIR and CDA, the parts of an element often have their values in attributes.
const char textOfElementScript[] = R"(    function textOf(node) {
        if (node.hasSimpleContent())
            return String(node);
        for (var n = 0, parts = [], children = node.children(); n < children.length(); n++) {
            if (/^(element|text)$/.test(children[n].nodeKind()))
                parts.push(textOf(children[n]) || String(children[n].attributes()));
        }
        return parts.join(' ').replace(/\s+/g, ' ').trim();
    }
)";

// A number begins with U+FDD4, because it has lost the zero of 1.50 and must still equal that.
const char textOfJsonScript[] = R"(    function textOf(node, isPart) {
        if (node === null || node === undefined)
            return '';
        if (typeof node === 'number' && !isPart)
            return '\ufdd4' + node;
        if (!Array.isArray(node) && (typeof node !== 'object' || Object.getPrototypeOf(node) !== Object.prototype))
            return String(node);
        return Object.keys(node).map(function (key) { return textOf(node[key], true); }).join(' ').trim();
    }
)";

// %1 is the list of the children of `node` that have the name path[0].
const char findElementsScript[] = R"(    function find(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        var list = %1;
        if (typeof path[1] === 'number')
            return find(list[path[1]], path.slice(2));
        for (var n = 0, found = []; n === 0 || list[n] !== undefined; n++)
            found = found.concat(find(list[n], path.slice(1)));
        return found;
    }
)";

const char findColumnsScript[] = R"(    function named(node, name) {
        var found = [], titles = msg.child(0).children(), n;
        if (!node.parent()) {
            for (n = 1; n < msg.children().length(); n++)
                found.push(msg.child(n)[0]);
            return found;
        }
        for (n = 0; n < titles.length(); n++) {
            if (keyOf(titles[n]) === keyOf(name))
                return node.child(n);
        }
        if (/^column\d+$/.test(name))
            return node.child(name.slice(6) - 1);
        throw 'The header row has no column "' + name + '".';
    }
    function keyOf(title) {
        return String(title).replace(/[\s"'\ufeff]/g, '').toLowerCase();
    }
)";

const char findInJsonScript[] = R"(    function find(node, path) {
        if (typeof path[0] === 'number')
            return find([].concat(node)[path[0]], path.slice(1));
        if (Array.isArray(node)) {
            for (var n = 0, found = []; n === 0 || n < node.length; n++)
                found = found.concat(find(node[n], path));
            return found;
        }
        if (path.length === 0)
            return [node];
        var hasKey = node && typeof node === 'object' && Object.prototype.hasOwnProperty.call(node, path[0]);
        return hasKey ? find(node[path[0]], path.slice(1)) : [undefined];
    }
)";

const char findInTableScript[] =
    "    function find(node, path) { return Mapping.inbound.findAll(node, path); }\n";

// Ends an operand that is not a constant. It can contain anything else.
const QString operandEnd = u" /* end */)"_s;

QString textFunctions(const Format &format)
{
    const QString parts = QString::fromLatin1(textOfPartsScript);
    if (format.kind == Format::Kind::Hl7)
        return parts.arg(u"unescaped(String(node))"_s) + QLatin1String(unescapingScript);
    if (format.records == RecordLayout::Segments)
        return parts.arg(u"String(node)"_s);
    return QLatin1String(format.kind == Format::Kind::Json ? textOfJsonScript
                                                           : textOfElementScript);
}

QString findFunctions(const Format &format)
{
    const QString elements = QString::fromLatin1(findElementsScript);
    if (format.kind == Format::Kind::Json)
        return QString::fromLatin1(findInJsonScript);
    if (format.kind == Format::Kind::Hl7) {
        // A text without parts is its own first part.
        return elements.arg(
            uR"(/\.\d+\.1$/.test(path[0]) && node.hasSimpleContent() ? [node] : node[path[0]])"_s);
    }
    if (format.kind == Format::Kind::Xml) {
        return elements.arg(u"path[0].charAt(0) === '@' ? node.@*::[path[0].split(/[@:]/).pop()] : "
                            "node.*::[path[0]]"_s);
    }
    if (!format.hasHeader)
        return elements.arg(u"node[path[0]]"_s);
    return elements.arg(u"named(node, path[0])"_s) + QLatin1String(findColumnsScript);
}

// Returns the number of keys that the last `up` parts of `field` have in a script.
qsizetype keyCount(const Path &field, size_t up)
{
    qsizetype count = 0;
    for (auto part = field.end() - qsizetype(std::min(up, field.size())); part != field.end();
         ++part)
        count += (part->name.isEmpty() ? 0 : 1) + (part->index >= 0 ? 1 : 0);
    return count;
}

QString testMembers(const TestCode &test)
{
    QStringList operands;
    for (const QString &expression : test.operands) {
        const std::optional<QString> text = constantIn(expression);
        operands << (text ? literal(*text) : QString(u'(' + expression.trimmed() + operandEnd));
    }
    const QString members = u"quantifier: '%1', name: '%2'"_s.arg(
        test.quantifier == Quantifier::Every ? u"every"_s : u"any"_s, test.name);
    return operands.isEmpty() ? members
                              : u"%1, values: [%2]"_s.arg(members, operands.join(u", "_s));
}

void readTestMembers(TextCursor &text, TestCode &test)
{
    text.skip(u"quantifier: ");
    test.quantifier = text.string() == u"every" ? Quantifier::Every : Quantifier::Any;
    text.skip(u", name: ");
    test.name = text.string().value_or(QString());
    for (bool hasMore = text.skip(u", values: ["); hasMore; hasMore = text.skip(u", ")) {
        if (const std::optional<QString> constant = text.string()) {
            test.operands << literal(*constant);
        } else if (text.skip(u"(")) {
            test.operands << text.rest().section(operandEnd, 0, 0);
            text.skip(QString(test.operands.last() + operandEnd));
        }
    }
    text.skip(u"]");
    text.skip(u"}");
}

} // namespace

QString conditionFunctions(const Format &format, CodeHost host)
{
    // The functions of a table find the place of a JSON value, and not the value itself.
    const bool isInTable = host == CodeHost::Table;
    const bool findsPlaces = isInTable && format.kind == Format::Kind::Json;
    return QString::fromLatin1(testingScript)
               .arg(findsPlaces ? u"item.owner[item.key]"_s : u"item"_s)
        + (isInTable ? QString::fromLatin1(findInTableScript) : findFunctions(format))
        + textFunctions(format);
}

TestCode constantTest(Quantifier quantifier, ConditionTest test, const QStringList &values)
{
    TestCode code{quantifier, conditionTestText(test)};
    for (const QString &value : values)
        code.operands << literal(value);
    return code;
}

Qualifier qualifierOf(const TestCode &test)
{
    Qualifier qualifier{.up = test.up, .key = test.key, .quantifier = test.quantifier};
    using enum ConditionTest;
    for (const ConditionTest known : {OneOf, NoneOf, Contains, ContainsNone}) {
        if (conditionTestText(known) == test.name)
            qualifier.test = known;
    }
    for (const QString &operand : test.operands)
        qualifier.values << constantIn(operand).value_or(QString());
    return qualifier;
}

QString testCode(const TestCode &test)
{
    return u"{%1}"_s.arg(testMembers(test));
}

QString selectionsCode(const Path &field, const std::vector<TestCode> &selections)
{
    QStringList objects;
    for (const TestCode &test : selections) {
        objects << u"{up: %1, key: [%2], %3}"_s.arg(QString::number(keyCount(field, test.up)),
                                                    pathKeys(test.key), testMembers(test));
    }
    return objects.isEmpty() ? QString() : u", [%1]"_s.arg(objects.join(u", "_s));
}

TestCode readTestCode(TextCursor &text)
{
    TestCode test;
    text.skip(u"{");
    readTestMembers(text, test);
    return test;
}

std::vector<TestCode> readSelectionsCode(TextCursor &text, const Path &field)
{
    std::vector<TestCode> selections;
    for (bool hasMore = text.skip(u", [{up: "); hasMore; hasMore = text.skip(u", {up: ")) {
        TestCode &test = selections.emplace_back();
        const int keys = text.word().toInt();
        while (test.up < field.size() && keyCount(field, test.up) < keys)
            ++test.up;
        text.skip(u", key: [");
        test.key = readPathKeys(text);
        text.skip(u", ");
        readTestMembers(text, test);
    }
    text.skip(u"]");
    return selections;
}

Path readPathKeys(TextCursor &text)
{
    Path path;
    do {
        if (const std::optional<QString> name = text.string()) {
            path.push_back({*name});
        } else if (const QString number = text.word(); !number.isEmpty()) {
            if (path.empty() || path.back().index >= 0)
                path.emplace_back();
            path.back().index = number.toInt();
        }
    } while (text.skip(u", "));
    text.skip(u"]");
    return path;
}

std::optional<QString> constantIn(const QString &expression)
{
    TextCursor cursor(expression.trimmed());
    const std::optional<QString> text = cursor.string();
    return cursor.rest().isEmpty() ? text : std::nullopt;
}

} // namespace millrace::authoring::mapping
