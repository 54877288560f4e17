// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/values/shared_variables.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace millrace {

namespace {

void collectDocumentTexts(const PropertyTree &tree, std::set<QByteArray> &texts)
{
    texts.insert(tree.text);
    for (const PropertyTree &child : tree.children)
        collectDocumentTexts(child, texts);
}

} // namespace

bool maySupplyVariable(const PropertyTree &document, const QByteArray &name)
{
    constexpr std::array reads{"${", "$!{", "$('", "$(\"", "$cfg('", "$cfg(\""};
    const QByteArray &text = document.text;
    const auto isInName = [&text](qsizetype at) {
        return at >= 0 && at < text.size()
            && (QChar::isLetterOrNumber(char32_t(uchar(text[at]))) || text[at] == '_');
    };
    for (qsizetype at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
        if (isInName(at - 1) || isInName(at + name.size())) // "localhost" does not set `host`.
            continue;
        const QByteArrayView before = QByteArrayView(text).first(at);
        if (std::ranges::none_of(reads, [&](const char *read) { return before.endsWith(read); }))
            return true;
    }
    return std::ranges::any_of(document.children, [&](const PropertyTree &child) {
        return maySupplyVariable(child, name);
    });
}

void addVariablesRead(const QByteArray &text, std::set<QByteArray> &names)
{
    if (!text.contains('$'))
        return;

    // A hyphen may or may not belong to a name in a template.
    static const QRegularExpression read(
        uR"(\$(?:cfg)?\s*\(\s*['"`]([^'"`]+)|\$!?\{?((\w+)[\w-]*))"_s);
    for (const QRegularExpressionMatch &match : read.globalMatch(QString::fromUtf8(text))) {
        for (const int group : {1, 2, 3}) {
            if (match.capturedLength(group) > 0)
                names.insert(match.captured(group).toUtf8());
        }
    }
}

void addVariablesRead(const PropertyTree &document, std::set<QByteArray> &names)
{
    addVariablesRead(document.text, names);
    for (const PropertyTree &child : document.children)
        addVariablesRead(child, names);
}

std::set<QByteArray> changedSupplies(const PropertyTree &before, const PropertyTree &after,
                                     const std::set<QByteArray> &names)
{
    // Only a name in an edited text can be affected, and there are few of those.
    std::set<QByteArray> former;
    std::set<QByteArray> present;
    collectDocumentTexts(before, former);
    collectDocumentTexts(after, present);
    QByteArrayList edited;
    std::ranges::set_symmetric_difference(former, present, std::back_inserter(edited));
    const QByteArray editedText = edited.join('\n');

    std::set<QByteArray> changed;
    for (const QByteArray &name : names) {
        if (editedText.contains(name)
            && maySupplyVariable(before, name) != maySupplyVariable(after, name))
            changed.insert(name);
    }
    return changed;
}

} // namespace millrace
