// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/plain_steps.h"

#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// These segments occur once, and a line can say where a missing one goes.
const char plainField[] = R"((MSH|EVN|PID|PV1)-([1-9]\d*)(\[1\])?(?:\.([1-9]\d*))?)";

Path plainPath(const QRegularExpressionMatch &match, int group)
{
    Path path{{match.captured(group)}};
    path.push_back({path.back().name + u'.' + match.captured(group + 1),
                    match.hasCaptured(group + 2) ? 0 : PathPart::single});
    if (match.hasCaptured(group + 3))
        path.push_back({path.back().name + u'.' + match.captured(group + 3)});
    return path;
}

QString fieldAccessor(const Path &path)
{
    return u"msg['%1']['%2']"_s.arg(path[0].name, path[1].name);
}

QString createSegmentScript(const QString &name)
{
    if (name == u"MSH")
        return {};
    const QString before = name == u"EVN" ? u"msg['MSH']"_s
        : name == u"PID"                  ? u"msg['EVN'][0] || msg['SCH'][0] || msg['MSH']"_s
                                          : u"msg['NK1'][Math.max(msg['NK1'].length() - 1, 0)]\n"
                                            "        || msg['PD1'][0] || msg['PID'][0] || msg['MSH']"_s;
    return u"if (msg['%1'].length() == 0)\n    createSegmentAfter('%1', %2);\n"_s.arg(name, before);
}

QString clearScript(const Path &target)
{
    const QString accessor = target.size() == 2
        ? fieldAccessor(target)
        : u"XMLList(%1[0])['%2']"_s.arg(fieldAccessor(target), target[2].name);
    return u"if (%1.length() > 0)\n    %1 = '';"_s.arg(accessor);
}

QString constantScript(const Path &target, const QString &text)
{
    const QString field = fieldAccessor(target);
    if (target.size() == 2) {
        return u"%1 = new XML('<%2><%2.1>%3</%2.1></%2>');"_s.arg(field, target[1].name, text);
    }
    return u"var mappedField = %1[0] || %1;\nmappedField['%2'] = '%3';"_s.arg(field, target[2].name,
                                                                              text);
}

// Returns the statements that give the target what is in `mappedValue`.
QString pasteScript(const Path &source, const Path &target)
{
    const QString renamed = uR"(.replace(/(<\/?)%1\b/g, '$1%2'))"_s.arg(
        QString(source.back().name).replace(u'.', uR"(\.)"_s), target.back().name);
    if (target.size() == 2)
        return u"%1 = new XMLList(mappedValue%2);"_s.arg(fieldAccessor(target), renamed);
    return u"for (var mappedIndex = 0; mappedIndex < %1.length(); mappedIndex++) {\n"
           "    mappedValue = %1[mappedIndex]['%2'].toXMLString() || '<%2/>';\n"
           "    if (%3[mappedIndex] === undefined)\n"
           "        %3[mappedIndex] = new XML('<%4/>');\n"
           "    %3[mappedIndex]['%5'] = new XML(mappedValue%6);\n"
           "}"_s.arg(fieldAccessor(source), source[2].name, fieldAccessor(target), target[1].name,
                     target[2].name, renamed);
}

QString copyScript(const Path &source, const Path &target)
{
    const QString part = source.size() == 3 ? u"['%1']"_s.arg(source[2].name) : QString();
    QString paste = (source[0] == target[0] ? QString() : createSegmentScript(target[0].name))
        + pasteScript(source, target);
    return u"var mappedValue = %1%2.toXMLString();\n"
           "if (/>[^<\\n]/.test(mappedValue)) { // It has text.\n    %3\n} else %4"_s.arg(
               fieldAccessor(source), part, paste.replace(u'\n', u"\n    "_s), clearScript(target));
}

} // namespace

std::optional<QString> plainScript(const Assignment &assignment, const Scope &scope)
{
    if (!scope.table.isInPlace || scope.table.inbound.kind != Format::Kind::Hl7
        || !scope.levels.empty())
        return std::nullopt;

    // What the first line cannot say is not plain.
    QString script = u"// %1\n"_s.arg(rowText(assignment, scope.table));
    if (guessPlainAssignment(script) != assignment)
        return std::nullopt;

    const Path &target = assignment.target;
    const Source &source = assignment.sources.front();
    const bool isCopy = source.kind == Source::Kind::Field;
    if ((target[1].index == 0 && (isCopy || target.size() == 2))
        || (isCopy && (source.field.size() != target.size() || source.field[1].index == 0))
        || (assignment.copy == Assignment::Copy::Whole && (!isCopy || target.size() == 3)))
        return std::nullopt;

    for (const Path *path : {&target, &source.field}) {
        if (!path->empty() && (path->at(1).name == u"MSH.1" || path->at(1).name == u"MSH.2"))
            return std::nullopt;
    }

    for (const QString &name : {u"EVN"_s, u"PID"_s, u"PV1"_s}) {
        if (target[0].name == name || (isCopy && source.field[0].name == name)) {
            script += u"if (msg['%1'].length() > 1)\n    throw 'The step expects one %1 segment, "
                      "but the message has several.';\n"_s.arg(name);
        }
    }

    if (isCopy)
        return script + copyScript(source.field, target);
    return script
        + (source.text.isEmpty() ? clearScript(target)
                                 : QString(createSegmentScript(target[0].name)
                                           + constantScript(target, source.text)));
}

std::optional<Assignment> guessPlainAssignment(const QString &script)
{
    // Other characters may be delimiters, or need an escape sequence in a script or in XML.
    static const QRegularExpression title(
        uR"re(\A// %1 ← (?:"((?! )[\p{L}\p{N} _.,:/()+-]*(?<! ))"|%1)(, whole)?\n)re"_s.arg(
            QLatin1String(plainField)));
    const QRegularExpressionMatch match = title.match(script);
    if (!match.hasMatch())
        return std::nullopt;
    Source source = match.hasCaptured(6) ? Source{Source::Kind::Field, plainPath(match, 6)}
                                         : Source{Source::Kind::Constant, {}, match.captured(5)};
    // A plain step copies all repetitions.
    if (!source.field.empty() && !keepsRepetitionsApart(plainPath(match, 1), Format::Kind::Hl7))
        return std::nullopt;
    return Assignment{.target = plainPath(match, 1),
                      .sources = {source},
                      .copy = match.hasCaptured(10) ? Assignment::Copy::Whole
                                                    : Assignment::Copy::Text};
}

bool staysInOrder(const Assignment &assignment, const std::vector<Row> &earlier)
{
    const auto position = [](const Path &path) {
        const QStringList numbers = path.back().name.split(u'.');
        return std::pair(numbers.value(1).toInt(), numbers.value(2).toInt());
    };

    const QString &segment = assignment.target.front().name;
    const auto [field, component] = position(assignment.target);
    const auto isClearing = [](const Assignment &one) {
        return one.sources == std::vector<Source>(1);
    };

    constexpr int lastRequiredInHeader = 10;
    const bool isAlwaysThere = segment == u"MSH" && field <= lastRequiredInHeader;
    return isClearing(assignment) || std::ranges::all_of(earlier, [&](const Row &row) {
               const auto *other = std::get_if<Assignment>(&row.content);
               if (!staysInOrder(assignment, row.rows))
                   return false;
               if (!other || other->target.empty() || isClearing(*other)
                   || !other->target.back().name.startsWith(segment))
                   return true;
               const auto [otherField, otherComponent] = position(other->target);
               if (otherField == field)
                   return otherComponent <= component || component == 0;
               return otherField < field || isAlwaysThere;
           });
}

} // namespace millrace::authoring::mapping
