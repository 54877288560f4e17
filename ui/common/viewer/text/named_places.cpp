// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/named_places.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "ui/common/viewer/changes/value_origins.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

using ScriptPath = authoring::mapping::Path;

// Returns the field at `path`, or else its segment, or -1. Numbers below 1 count as not given.
int segmentPlace(const NamedFields &message, FieldPath path)
{
    const authoring::ContentStructure &content = message.structure();
    const bool isWholeField = path.component < 1;
    for (int *number : {&path.occurrence, &path.repetition, &path.component, &path.subcomponent})
        *number = std::max(1, *number);
    if (const NamedFields::Field *field = message.find(path))
        return message.partAt({path, isWholeField && field->range.hasComponents ? 1 : 0});
    if (const NamedFields::Field *field = message.find({path.segment, path.occurrence, path.field}))
        return message.partAt({field->range.path, field->range.hasComponents ? 1 : 0});

    for (int part = 1; part < int(content.parts.size()); part = content.part(part).next) {
        const FieldPath &first = content.fieldOf(part).range.path;
        if (first.segment == path.segment && first.occurrence == path.occurrence)
            return part;
    }
    return -1;
}

// FHIR calls "valueQuantity" just "value".
bool isChoiceOf(const QString &name, const QString &choice)
{
    return !choice.isEmpty() && name.size() > choice.size() && name.startsWith(choice)
        && name[choice.size()].isUpper();
}

// Returns the child of `parent` that a step of a path names, or -1.
int childPlace(const authoring::ContentStructure &content, int parent, const QString &name,
               int index)
{
    int choice = -1;
    for (int at = parent + 1; at < content.part(parent).next; at = content.part(at).next) {
        const authoring::ContentPart &child = content.part(at);
        const bool isRow = child.role == authoring::ContentPart::Role::Segment
            && child.name.isEmpty();
        const QString own = isRow ? u"row"_s : child.name.section(u':', -1);
        if (own == name && (!child.isItem() || index-- <= 0))
            return at;
        if (choice < 0 && isChoiceOf(own, name))
            choice = at;
    }
    return choice;
}

// Follows `path` as far as the message has it. Returns -1 if it has not even the first step.
int treePlace(const NamedFields &message, const ScriptPath &path)
{
    const authoring::ContentStructure &content = message.structure();
    const int root = message.kind() == TextKind::Xml ? 1 : 0;
    int part = root;
    for (const auto &[name, index] : path) {
        int child = childPlace(content, part, QString(name).remove(u'@'), index);
        if (child < 0 && part == root && content.part(root).name.section(u':', -1) == name)
            continue;
        // The path may name the type of a resource, or leave out its element.
        if (child < 0 && !name.isEmpty() && name[0].isUpper()
            && (part == root || content.part(part).name == u"resource"))
            continue;
        if (child < 0 && root == 1 && content.part(part).name == u"resource")
            child = childPlace(content, part + 1, name, index);
        if (child < 0)
            break;

        if (index < 0 && content.part(child).isItem())
            break;

        part = child;
        const bool isArray = message.kind() == TextKind::Json && content.part(part).number == u'[';
        if (isArray && !name.isEmpty() && index >= 0)
            part = std::max(part, childPlace(content, part, {}, index));
    }

    if (part == root)
        return -1;
    return content.part(part).next == part + 2 ? part + 1 : part;
}

// Reads FHIRPath, JSONPath, a JSON Pointer, simple XPath and the member accesses of a script.
ScriptPath readPlacePath(QString text)
{
    static const QRegularExpression noise(uR"(/\*.*?\*/|\.\w+\([^()]*\)|\[x\])"_s);
    static const QRegularExpression step(
        uR"(\[\s*['"]([^'"]*)['"]\s*\]|\[(\w+)\]|(?:\w+:+)?([\w@-]+))"_s);
    const int firstIndex = text.startsWith(u'/') ? 1 : 0;

    // After a condition such as where(), only the list is known, and not the item.
    static const QRegularExpression condition(uR"(\.(?!ofType|first|as)\w+\(|\[[?@*])"_s);
    const qsizetype unknown = text.indexOf(condition);
    text = text.left(unknown);

    ScriptPath path;
    for (const QRegularExpressionMatch &match : step.globalMatch(text.remove(noise))) {
        bool isIndex = false;
        int index = match.captured(3).toInt(&isIndex);
        if (match.hasCaptured(2)) {
            isIndex = true;
            index = match.captured(2).toInt() - firstIndex;
        }
        if (!isIndex || path.empty())
            path.push_back({isIndex ? QString() : match.captured(match.lastCapturedIndex()), 0});
        if (isIndex)
            path.back().index = index;
    }
    if (unknown >= 0 && !path.empty())
        path.back().index = -1;
    return path;
}

std::optional<RefusedPlace> placeOfErr(const NamedFields &response, const NamedFields &message)
{
    std::optional<RefusedPlace> warning;
    for (const NamedFields::Field &field : response.all()) {
        // The location was ERR-1 before version 2.5, and is ERR-2 since.
        const FieldPath &at = field.range.path;
        if (at.segment != u"ERR" || at.field > 2 || at.component > 1 || field.value.isEmpty())
            continue;

        const auto value = [&](int number, int component = 1, int subcomponent = 1) {
            return response.value({at.segment, at.occurrence, number,
                                   number == at.field ? at.repetition : 1, component,
                                   subcomponent});
        };
        const auto number = [&](int component) {
            return at.field == 2 || component <= 3 ? value(at.field, component).toInt() : 0;
        };
        const int part = segmentPlace(
            message, {field.value, number(2), number(3), number(4), number(5), number(6)});
        const int location = response.partAt({at, 1});
        const bool isAmbiguous = number(2) < 1 && segmentPlace(message, {field.value, 2}) > 0;
        if (part < 0 || location < 0 || isAmbiguous)
            continue;

        QStringList reasons{value(8), response.value({u"MSA"_s, 1, 3}), value(7), value(3, 2),
                            value(1, 4, 2)};
        reasons.removeAll(QString());
        const RefusedPlace place{part, field.range.start, response.structure().part(location).end,
                                 reasons.value(0)};
        if (value(4) != u"W" && value(4) != u"I")
            return place;
        warning = warning.value_or(place);
    }
    return warning;
}

// AK2 names the transaction set, IK3 the segment by its position there, and IK4 the element.
std::optional<RefusedPlace> placeOfX12(const NamedFields &response, const NamedFields &message)
{
    const authoring::ContentStructure &reply = response.structure();
    const authoring::ContentStructure &content = message.structure();
    const auto element = [](const NamedFields &fields, int segment, int number, int component = 1) {
        const FieldPath &path = fields.structure().fieldOf(segment).range.path;
        return fields.value({path.segment, path.occurrence, number, 1, component});
    };
    QString set;
    for (int at = 1; at < int(reply.parts.size()); at = reply.part(at).next) {
        const authoring::ContentPart &note = reply.part(at);
        if (note.name == u"AK2")
            set = element(response, at, 2);
        if (note.name != u"IK3" && note.name != u"AK3")
            continue;

        const int wanted = element(response, at, 2).toInt();
        int position = 0;
        for (int part = 1; part < int(content.parts.size()); part = content.part(part).next) {
            const bool isInSet = position > 0
                || (content.part(part).name == u"ST" && element(message, part, 2) == set);
            if (!isInSet || ++position != wanted)
                continue;

            const bool hasElement = note.next < int(reply.parts.size())
                && reply.part(note.next).name.endsWith(u"K4");
            FieldPath path = content.fieldOf(part).range.path;
            if (!hasElement || path.segment != element(response, at, 1))
                return RefusedPlace{part, note.start, note.end};
            path.field = element(response, note.next, 1).toInt();
            path.component = element(response, note.next, 1, 2).toInt();
            return RefusedPlace{segmentPlace(message, path), note.start, reply.part(note.next).end};
        }
    }
    return std::nullopt;
}

std::optional<RefusedPlace> placeOfPath(const NamedFields &response, const NamedFields &message)
{
    static const QRegularExpression key(
        uR"(^(.*?/)??(?:source/)?@?(?:expression|location|pointer|field|property|(?:x|json|instance|data)?path))"
        uR"((?:\[\d+\])?(?:/@value)?$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QHash<QString, const NamedFields::Field *> fields;
    for (const NamedFields::Field &field : response.all())
        fields.insert(slashedPath(field.name()), &field);

    std::optional<RefusedPlace> warning;
    for (const NamedFields::Field &field : response.all()) {
        const QRegularExpressionMatch match = key.match(slashedPath(field.name()));
        const int part = match.hasMatch()
            ? treePlace(message, readPlacePath(plainValue(response, field)))
            : -1;
        if (part < 0)
            continue;

        const auto sibling = [&](const QStringList &names) {
            for (const QString &name : names) {
                for (const QString &suffix : {QString(), u"/@value"_s}) {
                    if (const auto *found = fields.value(match.captured(1) + name + suffix))
                        return plainValue(response, *found);
                }
            }
            return QString();
        };
        const RefusedPlace place{
            part, field.range.start, field.range.end,
            sibling({u"diagnostics"_s, u"details/text"_s, u"message"_s, u"detail"_s})};
        if (const QString severity = sibling({u"severity"_s});
            severity != u"warning" && severity != u"information")
            return place;
        warning = warning.value_or(place);
    }
    return warning;
}

// Finds "PID-3", "OBX[2].6.1", "row 3, column 2", "Patient.name[0]" or "/order/id" in a sentence.
int placeInWords(const QString &text, const NamedFields &message)
{
    static const QRegularExpression field(
        uR"(\b([A-Z][A-Z\d]{1,2})(?:[\[(](\d+)[\])])?[-.](\d+)(?:[-.](\d+))?)"_s);
    static const QRegularExpression row(uR"((?i)\b(?:row|line) (\d+)(?:,? column (\d+))?)"_s);
    static const QRegularExpression path(
        uR"((?<![\w/:.])(?:[A-Z]\w+\.|\$\.|/)[\w@][\w\[\]./:@]*)"_s);
    if (message.kind() == TextKind::Json || message.kind() == TextKind::Xml)
        return treePlace(message, readPlacePath(path.match(text).captured()));

    if (const QRegularExpressionMatch match = field.match(text); match.hasMatch()) {
        const bool isAmbiguous = match.captured(2).isEmpty()
            && segmentPlace(message, {match.captured(1), 2}) > 0;
        return isAmbiguous
            ? -1
            : segmentPlace(message,
                           {match.captured(1), match.captured(2).toInt(), match.captured(3).toInt(),
                            1, match.captured(4).toInt()});
    }
    const QRegularExpressionMatch match = row.match(text);
    if (!match.hasMatch())
        return -1;
    return treePlace(
        message, {{u"row"_s, match.captured(1).toInt() - 1}, {u"column"_s + match.captured(2)}});
}

} // namespace

std::optional<RefusedPlace> refusedPlace(const NamedFields &response, const NamedFields &message)
{
    // A longer response is a result, and searching it would take too long.
    constexpr size_t maxResponseFields = 5000;
    if (message.all().empty() || response.all().size() > maxResponseFields)
        return std::nullopt;

    for (const auto find : {placeOfErr, placeOfX12, placeOfPath}) {
        if (std::optional<RefusedPlace> place = find(response, message))
            return place;
    }
    for (const NamedFields::Field &field : response.all()) {
        const QString text = plainValue(response, field);
        if (const int part = text.contains(u' ') ? placeInWords(text, message) : -1; part > 0)
            return RefusedPlace{part, field.range.start, field.range.end, text};
    }
    return std::nullopt;
}

int testedPlace(const QString &script, const NamedFields &message)
{
    static const QRegularExpression access(
        uR"((?://|\blogger\.)[^\n]*|/\*[\s\S]*?\*/|\bmsg((?:\[[^\[\]]+\]|\.[\w@:*]++(?!\())+))"_s);
    for (const QRegularExpressionMatch &match : access.globalMatch(script)) {
        const ScriptPath path = readPlacePath(match.captured(1));
        if (path.empty() || message.all().empty())
            continue;

        const auto number = [&path](int level) {
            return path.back().name.section(u'.', level, level).toInt();
        };
        const int repetition = path.size() > 1 ? path[1].index + 1 : 1;
        const int part = message.all().front().range.path.field > 0
            ? segmentPlace(
                  message,
                  {path[0].name, path[0].index + 1, number(1), repetition, number(2), number(3)})
            : treePlace(message, path);
        if (part > 0)
            return part;
    }
    return -1;
}

} // namespace millrace::ui
