// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <optional>
#include <vector>

namespace millrace::ui {

/// A position in the documentation.
struct HelpLink
{
    QString file; ///< Relative to the documentation's folder, such as "connectors/tcp.md".
    QString anchor = {}; ///< See headingAnchor(). Empty for the top.

    bool operator==(const HelpLink &) const = default;
};

/// One Markdown file.
struct HelpTopic
{
    QString file;
    QString title;
    QString markdown;
};

/// A heading and the text up to the next one.
struct HelpSection
{
    HelpLink link;
    QString heading;
    QString markdown; ///< On one line.

    bool isRecipe() const { return link.file == u"recipes.md"; }
};

/// Returns `markdown` without links, code marks and table borders.
QString withoutMarkup(QString markdown);

/// Returns the name by which links refer to a heading, as on GitHub: "the-java-setting".
QString headingAnchor(const QString &heading);

/// The Markdown files of the documentation, with link resolution. Lookups return null or
/// nothing if there is no match. Reentrant.
class HelpLibrary
{
public:
    /// Reads the files in `folder` and below, by default those compiled in from docs/.
    explicit HelpLibrary(const QString &folder = {});

    /// Returns the topics: README.md, those that it links to in that order, and all others.
    const std::vector<HelpTopic> &topics() const { return m_topics; }
    const HelpTopic *topic(const QString &file) const;
    /// Returns the target of the link `reference` in `file`, if that is in the library.
    std::optional<HelpLink> resolve(const QString &file, const QString &reference) const;
    /// Returns the path of the image that `reference` in `file` names.
    QString imagePath(const QString &file, const QString &reference) const;
    const std::vector<HelpSection> &sections() const { return m_sections; }
    /// Returns the section whose heading is `keyword` or else has all of its words. Ignores
    /// recipes.
    std::optional<HelpLink> findHeading(const QString &keyword) const;

private:
    void addSections(HelpTopic &topic);

    QString m_folder;
    std::vector<HelpTopic> m_topics;
    std::vector<HelpSection> m_sections;
};

} // namespace millrace::ui
