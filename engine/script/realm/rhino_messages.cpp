// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/rhino_messages.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <vector>

namespace millrace {

namespace {

struct Wording
{
    const char *pattern; // Matches the whole message.
    const char *replacement;
};

constexpr Wording languageWordings[] = {
    {"invalid array length", "Inappropriate array length."},
    {"invalid repeat count", "Invalid count value"},
    {"Date value is NaN", "Date is invalid."},
    {"expecting (?:hex digit|surrogate pair|%)|malformed UTF-8", "Malformed URI sequence."},
    {"empty array", "Reduce of empty array with no initial value"},
    {"invalid 'in' operand", "Can't use 'in' on a non-object."},
    {"invalid 'instanceof' right operand", "Can't use 'instanceof' on a non-object."},
    {"circular reference", "Cyclic {0} value not allowed."},
    {"invalid regular expression flags", "invalid flag after regular expression"},
    {R"((\w+)\(\) works on one item, .*)", R"(\1 is not a function, it is xml.)"},
    {"Only a list with one item can be converted to XML",
     "Cannot convert list of >1 element to XML"},
    {"An empty XMLList without a target can't be assigned to",
     "Assignment to empty XMLList without targets not supported"},
    {"\".*\" is not an XML name",
     "INVALID_CHARACTER_ERR: An invalid or illegal XML character is specified."},
};

constexpr Wording xmlWordings[] = {
    {R"(<(\S+)> is (?:not closed|closed by .*))",
     R"(The element type "\1" must be terminated by the matching end-tag "</\1>".)"},
    {"\\S+ without a start tag",
     R"(The element type "parent" must be terminated by the matching end-tag "</parent>".)"},
    {"& is not followed by a reference",
     "The entity name must immediately follow the '&' in the entity reference."},
    {"the entity &(.+); is not known", R"(The entity "\1" was referenced, but not declared.)"},
    {"a name is expected",
     "The content of elements must consist of well-formed character data or markup."},
    {"a DOCTYPE is not allowed", "A DOCTYPE is not allowed in content."},
    {"an XML declaration must be at the start",
     R"(The processing instruction target matching "[xX][mM][lL]" is not allowed.)"},
    {"(?:comment|CDATA|processing instruction) is not closed",
     "XML document structures must start and end within the same entity."},
};

} // namespace

QString rhinoMessage(const QString &message)
{
    static const auto wordings = [] {
        std::vector<std::pair<QRegularExpression, QString>> all;
        const auto add = [&](const QString &prefix, const Wording &wording) {
            all.emplace_back(
                QRegularExpression(u"\\A%1(?:%2)\\z"_s.arg(prefix, QLatin1String(wording.pattern))),
                QLatin1String(wording.replacement));
        };
        for (const Wording &wording : languageWordings)
            add({}, wording);
        for (const Wording &wording : xmlWordings)
            add(u"XML: line \\d+, column \\d+: "_s, wording);
        return all;
    }();
    for (const auto &[pattern, replacement] : wordings) {
        if (message.contains(pattern))
            return QString(message).replace(pattern, replacement);
    }
    return message;
}

} // namespace millrace
