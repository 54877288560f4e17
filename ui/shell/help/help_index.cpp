// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help/help_index.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

// The score of a recipe is multiplied by this. It then precedes the reference on its subject, but
// not a section that matches much more of the query.
constexpr double recipeBoost = 1.5;
// The search runs on the UI thread for each key, so a pasted paragraph must not make it slow.
constexpr qsizetype maxSearchWords = 12;
constexpr qsizetype maxPhraseLength = 100;

double boostOf(const HelpSection &section)
{
    if (section.isRecipe())
        return recipeBoost;

    // These lists of special cases use the words of every subject, but explain none.
    const QString &file = section.link.file;
    const bool listsSpecialCases = file == u"compatibility.md" || file == u"reference/warnings.md";
    return listsSpecialCases ? 0.7 : 1.0;
}

} // namespace

QStringList helpSearchWords(const QString &query)
{
    static const QRegularExpression separator(uR"([\s\x00?!,;"()/]+)"_s);
    static const QStringList stopWords =
        u"a an and are as at be by can do does for from how i in into is it its me my of on or "
        "should that the there this to what when where which why with"_s.split(u' ');

    const QStringList all = query.split(separator, Qt::SkipEmptyParts);
    QStringList words = all;
    words.removeIf([](const QString &word) { return stopWords.contains(word.toLower()); });
    return (words.isEmpty() ? all : words).mid(0, maxSearchWords);
}

Result<void> HelpIndex::build()
{
    m_sections.clear();
    std::vector<FullTextIndex::Entry> entries;
    for (const HelpSection &section : m_library.sections()) {
        const QString &file = section.link.file;
        const QString text = withoutMarkup(section.markdown);
        const bool isTableOfContents = file == u"README.md" && section.link.anchor != u"terms";
        if (text.isEmpty() || isTableOfContents || file.startsWith(u"internals/"))
            continue;
        entries.push_back({section.heading, m_library.topic(file)->title, text, boostOf(section)});
        m_sections.push_back({section.link, section.heading, {}});
    }
    ASSIGN_OR_RETURN(m_index, FullTextIndex::create(entries));
    return {};
}

Result<std::vector<HelpHit>> HelpIndex::search(const QString &query)
{
    const QStringList words = helpSearchWords(query);
    std::vector<HelpHit> hits;
    if (words.isEmpty())
        return hits;
    if (!m_index)
        RETURN_IF_ERROR(build());

    ASSIGN_OR_RETURN(const auto found, m_index->search(words, query.left(maxPhraseLength)));
    for (const auto &[entry, excerpt] : found) {
        hits.push_back(m_sections[entry]);
        hits.back().excerpt = excerpt;
    }
    return hits;
}

} // namespace millrace::ui
