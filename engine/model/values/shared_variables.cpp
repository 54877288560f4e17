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

bool isVariableNameByte(char byte)
{
    return QChar::isLetterOrNumber(char32_t(uchar(byte))) || byte == '_';
}

QByteArrayView leadingVariableWord(QByteArrayView text)
{
    return text.first(std::ranges::find_if_not(text, isVariableNameByte) - text.begin());
}

// Returns whether a name that follows `before` is being read.
bool startsVariableRead(QByteArrayView before)
{
    constexpr std::array reads{"${", "$!{", "$('", "$(\"", "$cfg('", "$cfg(\""};
    return std::ranges::any_of(reads, [&](const char *read) { return before.endsWith(read); });
}

} // namespace

bool maySupplyVariable(const PropertyTree &document, const QByteArray &name)
{
    const QByteArray &text = document.text;
    const auto isInName = [&text](qsizetype at) {
        return at >= 0 && at < text.size() && isVariableNameByte(text[at]);
    };
    for (qsizetype at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
        if (isInName(at - 1) || isInName(at + name.size())) // "localhost" does not set `host`.
            continue;
        if (!startsVariableRead(QByteArrayView(text).first(at)))
            return true;
    }
    return std::ranges::any_of(document.children, [&](const PropertyTree &child) {
        return maySupplyVariable(child, name);
    });
}

SuppliedWords::SuppliedWords(const PropertyTree &document)
{
    std::set<QByteArray> texts;
    collectDocumentTexts(document, texts);
    std::set<size_t> hashes;
    for (const QByteArrayView text : texts) {
        for (qsizetype at = 0; at < text.size(); ++at) {
            const QByteArrayView word = leadingVariableWord(text.sliced(at));
            if (!word.isEmpty() && !startsVariableRead(text.first(at)))
                hashes.insert(qHash(word));
            at += word.size();
        }
    }
    m_hashes.assign(hashes.begin(), hashes.end());
}

// A name such as "lab.host" can only stand where its first word does.
bool SuppliedWords::rulesOut(QByteArrayView name) const
{
    const QByteArrayView word = leadingVariableWord(name);
    return !word.isEmpty() && !std::ranges::binary_search(m_hashes, qHash(word));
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
