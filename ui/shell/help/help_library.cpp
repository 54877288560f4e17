// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help/help_library.h"

#include "engine/base/literals.h"
#include "ui/common/theme/icons.h"

#include <QDirIterator>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

bool containsAll(const QString &text, const QStringList &words)
{
    return std::ranges::all_of(
        words, [&text](const QString &word) { return text.contains(word, Qt::CaseInsensitive); });
}

} // namespace

QString withoutMarkup(QString markdown)
{
    static const QRegularExpression link(uR"(!?\[([^\]]+)\]\([^) ]+\))"_s);
    static const QRegularExpression marks(uR"(```\w*|`+|\*\*|(\|-+)+\||\| | \|)"_s);
    static const QRegularExpression tableRule(uR"(^\|[-:| ]+\|$)"_s,
                                              QRegularExpression::MultilineOption);
    static const QRegularExpression emphasis(uR"((?<![\w*`])\*(\w[^*`\n]*)\*(?![\w*]))"_s);
    return markdown.replace(link, uR"(\1)"_s)
        .remove(tableRule)
        .replace(emphasis, uR"(\1)"_s)
        .replace(u" | "_s, u" · "_s)
        .remove(marks)
        .simplified();
}

QString headingAnchor(const QString &heading)
{
    QString anchor = heading.trimmed().toLower().replace(u' ', u'-');
    anchor.removeIf([](QChar c) { return !c.isLetterOrNumber() && c != u'-' && c != u'_'; });
    return anchor;
}

HelpLibrary::HelpLibrary(const QString &folder) : m_folder(folder.isEmpty() ? u":/docs"_s : folder)
{
    useResources();
    const QDir root(m_folder);
    QDirIterator files(root.path(), {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        if (QFile file(files.next()); file.open(QIODevice::ReadOnly))
            m_topics.push_back(
                {root.relativeFilePath(file.fileName()), {}, QString::fromUtf8(file.readAll())});
    }
    const HelpTopic *readme = topic(u"README.md"_s);
    const QString contents = u"(README.md)"_s + (readme ? readme->markdown : QString());
    // An unlisted file gets the position -1, which sorts last without its sign.
    std::ranges::sort(m_topics, {}, [&contents](const HelpTopic &each) {
        return std::pair(size_t(contents.indexOf(u'(' + each.file + u')')), each.file);
    });
    for (HelpTopic &each : m_topics)
        addSections(each);
}

void HelpLibrary::addSections(HelpTopic &topic)
{
    bool isInCode = false;
    for (const QStringView line : QStringView(topic.markdown).split(u'\n')) {
        if (line.startsWith(u"```"))
            isInCode = !isInCode;
        if (!isInCode && line.startsWith(u'#')) {
            const QString heading = withoutMarkup(line.mid(line.indexOf(u' ') + 1).toString());
            const bool isTitle = topic.title.isEmpty();
            if (isTitle)
                topic.title = heading;
            m_sections.push_back(
                {{topic.file, isTitle ? QString() : headingAnchor(heading)}, heading, {}});
        } else if (!topic.title.isEmpty()) {
            m_sections.back().markdown.append(line).append(u' ');
        }
    }
    if (topic.title.isEmpty()) {
        topic.title = topic.file;
        m_sections.push_back({{topic.file}, topic.title, topic.markdown});
    }
}

const HelpTopic *HelpLibrary::topic(const QString &file) const
{
    const auto found = std::ranges::find(m_topics, file, &HelpTopic::file);
    return found == m_topics.end() ? nullptr : &*found;
}

std::optional<HelpLink> HelpLibrary::resolve(const QString &file, const QString &reference) const
{
    const QString path = reference.section(u'#', 0, 0);
    const QString target = path.isEmpty()
        ? file
        : QDir::cleanPath(file.left(file.lastIndexOf(u'/') + 1) + path);
    if (!topic(target))
        return std::nullopt;
    return HelpLink{target, reference.section(u'#', 1)};
}

QString HelpLibrary::imagePath(const QString &file, const QString &reference) const
{
    return QDir::cleanPath(u"%1/%2/../%3"_s.arg(m_folder, file, reference));
}

std::optional<HelpLink> HelpLibrary::findHeading(const QString &keyword) const
{
    const QStringList words = keyword.split(u' ', Qt::SkipEmptyParts);
    std::optional<HelpLink> partial;
    for (const HelpSection &section : m_sections) {
        if (section.isRecipe())
            continue;
        if (section.heading.compare(keyword, Qt::CaseInsensitive) == 0)
            return section.link;
        if (!partial && !words.isEmpty() && containsAll(section.heading, words))
            partial = section.link;
    }
    return partial;
}

} // namespace millrace::ui
