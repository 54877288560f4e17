// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/condition_code.h"

#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/script_patterns.h"
#include "engine/base/literals.h"
#include "engine/model/matching/ordered_values.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// OIE's editor joins the lines of a Field, so none of these scripts may have a line comment.

// If nothing is selected, "any" does not hold. %1 are the statements that compare one value.
const char testingScript[] = R"(    function holds(values, test) {
        function passes(text) {
            return /not/.test(test.name) !== (test.values || ['']).some(function (value) { return meets(text, value, test); });
        }
        return test.quantifier === 'any' ? values.some(passes) : (values.length > 0 ? values : ['']).every(passes);
    }
    function meets(text, value, test) {
        var wanted = String(value), isNumber = text.charAt(0) === '\ufdd4';
        text = text.slice(isNumber ? 1 : 0);
%1    }
    function wholeOf(text) {
        return text.replace(/\ufdd1/g, '^').replace(/\ufdd2/g, '&');
    }
)";

const char matchingScript[] = R"(        if (/match/.test(test.name))
            return leadingParts(text).some(function (part) { return new RegExp(wanted, test.anyCase ? 'im' : 'm').test(part); });
)";

const char orderingScript[] = R"(        if (/[<>]/.test(test.name))
            return leadingParts(text).some(function (part) { return isInOrder(part, test.name, wanted); });
)";

const char foldingScript[] = R"(        if (test.anyCase) {
            text = folded(text);
            wanted = folded(wanted);
        }
)";

const char containingScript[] = R"(        if (/contain/.test(test.name))
            return wholeOf(text).indexOf(wanted) >= 0;
)";

const char startingScript[] = R"(        if (/start/.test(test.name))
            return wholeOf(text).lastIndexOf(wanted, 0) === 0;
)";

const char endingScript[] = R"(        if (/end/.test(test.name))
            return leadingParts(text).some(function (part) { return part.substring(part.length - wanted.length) === wanted; });
)";

const char exactScript[] = R"(        if (/exactly/.test(test.name))
            return leadingParts(text).indexOf(wanted) >= 0;
)";

const char equalityScript[] = R"(        if (isNumber && /^-?\d+\.\d+$/.test(wanted))
            return text === wanted.replace(/\.?0+$/, '');
        var whole = wholeOf(text);
        return whole === wanted || (typeof value === 'number' && whole !== '' && Number(whole) === value)
            || (wanted !== '' && whole.lastIndexOf(wanted, 0) === 0 && /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
)";

const char leadingPartsScript[] = R"(    function leadingParts(text) {
        for (var whole = wholeOf(text), parts = [whole], mark = /[\ufdd1\ufdd2]/g, found; (found = mark.exec(text)); )
            parts.push(whole.slice(0, found.index));
        return parts;
    }
)";

// Unicode's simple case folding: no letter becomes two, and the dotless i stays apart.
const char foldedScript[] = R"(    function folded(text) {
        if (!/[\u0080-\uffff]/.test(text))
            return text.toLowerCase();
        return text.replace(/[A-Z]+|[\ud800-\udbff][\udc00-\udfff]|[\u0080-\u0130\u0132-\uffff]/g, function (letter) {
            var upper = letter.toUpperCase(), lower = (upper.length === letter.length ? upper : letter).toLowerCase();
            return lower.length === letter.length ? lower : letter;
        });
    }
)";

// This is patternOfComparison(). Numbers are compared by their digits, which a double can lose.
const char inOrderScript[] = R"(    function isInOrder(text, name, bound) {
        var sign = /</.test(name) ? -1 : 1, takesEqual = /=/.test(name), order;
        var digits = /^\d{4}-\d\d(-\d\d)?$/.test(bound) ? bound.replace(/-/g, '') : bound;
        var isYear = /^(19|20)\d\d(0[1-9]|1[0-2])?$/.test(digits);
        if (isDate(digits) || (isYear && (digits !== bound || /^(19|20)\d\d-?(0[1-9]|1[0-2])/.test(text)))) {
            order = orderOfDate(text, digits);
        } else if (/^[-+]?(\d+\.?\d*|\.\d+)$/.test(bound)) {
            var number = /^[\t-\r\x20]*([<>]?)(=?)\^?[\t-\r\x20]*([-+]?(\d+(\.\d*)?|\.\d+))[\t-\r\x20]*$/.exec(text);
            if (!number || (number[1] && name.indexOf(number[1]) < 0))
                return false;
            order = orderOfNumber(partsOfNumber(number[3]), partsOfNumber(bound));
            takesEqual = takesEqual || (number[1] !== '' && number[2] === '');
        } else {
            throw 'A condition compares a field with "' + bound + '", which is neither a number nor a date.';
        }
        return order * sign > 0 || (order === 0 && takesEqual);
    }
    function isDate(digits) {
        var day = /^(?!0000)(\d{4})(\d\d)(\d\d)(\d\d){0,3}$/.exec(digits);
        return day !== null && new Date(Date.UTC(2000 + day[1] % 400, day[2] - 1, Number(day[3]))).getUTCMonth() === day[2] - 1;
    }
    function orderOfDate(text, digits) {
        if (!/^(\d\d){2,7}([.+-]|$)/.test(text))
            return NaN;
        for (var n = 0, at = 0, marks = {4: '-', 6: '-', 8: 'T', 10: ':', 12: ':'}; n < digits.length; n++, at++) {
            at += text.charAt(at).toUpperCase() === marks[n] ? 1 : 0;
            if (text.charAt(at) !== digits.charAt(n))
                return /\d/.test(text.charAt(at)) ? text.charAt(at) - digits.charAt(n) : NaN;
        }
        return 0;
    }
    function partsOfNumber(text) {
        var parts = text.replace(/^[-+]?0*/, '').split('.'), digits = parts[0] + (parts[1] || '').replace(/0+$/, '');
        return {sign: digits === '' ? 0 : text.charAt(0) === '-' ? -1 : 1, size: parts[0].length, digits: digits};
    }
    function orderOfNumber(one, other) {
        return one.sign - other.sign || one.sign * (one.size - other.size || (one.digits > other.digits) - (one.digits < other.digits));
    }
)";

// %1 is the content of `item`, and %2 is empty or the selectingScript.
const char valuesScript[] = R"(    function valuesOf(node, path, where) {
%2        return find(node, path).map(function (item) { return item === undefined ? '' : textOf(%1); });
    }
)";

const char selectingScript[] = R"(        if (where && where.length > 0)
            return selectedValues(node, path, where);
)";

// A missing field has one empty repetition, but a missing segment or item is never selected.
const char selectedValuesScript[] = R"(    function selectedValues(node, path, where) {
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
    "    function find(node, path) { return MappingTable.inbound.findAll(node, path); }\n";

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

// Returns `holds()` and what it calls for `tests`, or for any test if there are none.
QString testingFunctions(const std::vector<TestCode> &tests)
{
    using enum ConditionTest;
    const auto uses = [&tests](auto isWanted) {
        return tests.empty() || std::ranges::any_of(tests, isWanted);
    };
    const auto has = [&uses](ConditionTest wanted) {
        return uses([wanted](const TestCode &each) { return positiveOf(each.test()) == wanted; });
    };
    const auto partIf = [](bool isNeeded, const char *script) {
        return isNeeded ? QString::fromLatin1(script) : QString();
    };
    const bool orders = uses([](const TestCode &each) { return isOrdering(each.test()); });
    const bool folds = uses([](const TestCode &each) {
        return each.letterCase == LetterCase::Ignored && positiveOf(each.test()) != Matches;
    });

    // A pattern comes before the folding, which would turn \D into \d.
    const QString comparisons = partIf(has(Matches), matchingScript)
        + partIf(orders, orderingScript) + partIf(folds, foldingScript)
        + partIf(has(Contains), containingScript) + partIf(has(StartsWith), startingScript)
        + partIf(has(EndsWith), endingScript) + partIf(has(Exactly), exactScript)
        + partIf(has(OneOf), equalityScript);
    return QString::fromLatin1(testingScript).arg(comparisons)
        + partIf(comparisons.contains(u"leadingParts"), leadingPartsScript)
        + partIf(folds, foldedScript) + partIf(orders, inOrderScript);
}

QString operandCode(const QString &expression, ConditionTest test)
{
    const std::optional<QString> text = constantIn(expression);
    if (!text)
        return u"(%1)"_s.arg(expression.trimmed());
    if (positiveOf(test) != ConditionTest::Matches)
        return literal(*text);
    const Result<QString> pattern = scriptPatternOf(*text);
    return literal(pattern ? *pattern : *text);
}

QString testMembers(const TestCode &test)
{
    QStringList operands;
    for (const QString &expression : test.operands)
        operands << operandCode(expression, test.test());
    QString members = u"quantifier: '%1', name: '%2'"_s.arg(
        test.quantifier == Quantifier::Every ? u"every"_s : u"any"_s, test.name);
    if (!operands.isEmpty())
        members += u", values: [%1]"_s.arg(operands.join(u", "_s));
    if (test.letterCase == LetterCase::Ignored && dependsOnLetterCase(test.test()))
        members += u", anyCase: true"_s;
    return members;
}

} // namespace

ConditionTest TestCode::test() const
{
    const QString words = name.endsWith(u" empty") ? name.section(u' ', 0, -2) : name;
    for (int number = 0; number <= int(ConditionTest::NotAtLeast); ++number) {
        if (conditionTestText(ConditionTest(number)) == words)
            return ConditionTest(number);
    }
    return ConditionTest::OneOf;
}

QString conditionFunctions(const Format &format, CodeHost host, const std::vector<TestCode> &tests)
{
    // The functions of a table find the place of a JSON value, and not the value itself.
    const bool isInTable = host == CodeHost::Table;
    const bool findsPlaces = isInTable && format.kind == Format::Kind::Json;
    const bool selects = tests.size() != 1;
    return testingFunctions(tests)
        + QString::fromLatin1(valuesScript)
              .arg(findsPlaces ? u"item.owner[item.key]"_s : u"item"_s,
                   QLatin1String(selects ? selectingScript : ""))
        + QLatin1String(selects ? selectedValuesScript : "")
        + (isInTable ? QString::fromLatin1(findInTableScript) : findFunctions(format))
        + textFunctions(format);
}

TestCode constantTest(Quantifier quantifier, ConditionTest test, const QStringList &values,
                      LetterCase letterCase)
{
    TestCode code{
        .quantifier = quantifier, .name = conditionTestText(test), .letterCase = letterCase};
    for (const QString &value : values)
        code.operands << literal(value);
    return code;
}

Result<void> checkTest(const TestCode &test)
{
    if (isOrdering(test.test()) && test.operands.size() != 1)
        return Error{ErrorCode::Invalid, u"< and > compare with one number or date."_s};

    for (const QString &operand : test.operands) {
        const std::optional<QString> text = constantIn(operand);
        if (text && positiveOf(test.test()) == ConditionTest::Matches)
            RETURN_IF_ERROR(scriptPatternOf(*text));
        if (text && isOrdering(test.test())
            && !patternOfComparison(positiveOf(test.test()), *text)) {
            return Error{ErrorCode::Invalid,
                         u"%1 is neither a number such as 6.5 nor a date such as 20260302 or "
                         "202603020930."_s.arg(quotedConstant(*text))};
        }
    }
    return {};
}

QString testCode(const TestCode &test)
{
    return u"{%1}"_s.arg(testMembers(test));
}

QString selectionsCode(const Path &field, const std::vector<TestCode> &selections)
{
    QStringList objects;
    for (const TestCode &test : selections) {
        objects << u"{up: %1, key: [%2], %3}"_s.arg(QString::number(scriptKeyCount(field, test.up)),
                                                    pathKeys(test.key), testMembers(test));
    }
    return objects.isEmpty() ? QString() : u", [%1]"_s.arg(objects.join(u", "_s));
}

qsizetype scriptKeyCount(const Path &field, size_t up)
{
    qsizetype count = 0;
    for (auto part = field.end() - qsizetype(std::min(up, field.size())); part != field.end();
         ++part)
        count += (part->name.isEmpty() ? 0 : 1) + (part->index >= 0 ? 1 : 0);
    return count;
}

std::optional<QString> constantIn(const QString &expression)
{
    TextCursor cursor(expression.trimmed());
    const std::optional<QString> text = cursor.string();
    return cursor.rest().isEmpty() ? text : std::nullopt;
}

} // namespace millrace::authoring::mapping
