// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads Qt Linguist .ts files.

#include "tests/support/paths.h"

#include <QFile>
#include <QProcess>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>
#include <QXmlStreamReader>

#include <vector>

namespace millrace::ui::test {

struct Translation
{
    QString context;
    QString source;
    QStringList texts; ///< One for each plural form.
    bool isPlural = false;
    bool isFinished = true;
};

inline std::vector<Translation> readTranslations(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no file of translations");
    QXmlStreamReader xml(&file);
    std::vector<Translation> all;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == QLatin1String("name")) {
            context = xml.readElementText();
        } else if (xml.name() == QLatin1String("message")) {
            all.push_back(
                {context,
                 {},
                 {},
                 xml.attributes().value(QLatin1String("numerus")) == QLatin1String("yes")});
        } else if (xml.name() == QLatin1String("source")) {
            all.back().source = xml.readElementText();
        } else if (xml.name() == QLatin1String("translation")) {
            all.back().isFinished = !xml.attributes().hasAttribute(QLatin1String("type"));
            if (!all.back().isPlural)
                all.back().texts += xml.readElementText();
        } else if (xml.name() == QLatin1String("numerusform")) {
            all.back().texts += xml.readElementText();
        }
    }
    return all;
}

/// Returns the German file as packaging/translations.sh would update it, with each text that is
/// marked in the sources now. Those that nobody has translated yet are unfinished.
inline const std::vector<Translation> &updatedGerman()
{
    static const std::vector<Translation> all = [] {
        const QTemporaryDir folder;
        if (QProcess::execute(millrace::test::sourcePath("packaging/translations.sh"),
                              {QStringLiteral("--copy"), folder.path()})
            != 0)
            qFatal("packaging/translations.sh has failed");
        return readTranslations(folder.filePath(QStringLiteral("millrace_de.ts")));
    }();
    return all;
}

} // namespace millrace::ui::test
