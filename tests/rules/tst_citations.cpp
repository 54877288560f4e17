// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that comments and documents cite only files that are in the repository.

#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

namespace tst_citations {

// Returns the citations in `text`, the content of the file `path`, that lead nowhere.
QStringList brokenCitations(const QString &path, const QString &text)
{
    static const QRegularExpression citation(
        "(?<![\\w/.:*}>-])(?:(?<!\")[\\w./]*\\w\\.md|(?:app|engine|packaging|tests|ui)/[\\w/]+"
        "\\.(?:h|cpp|js|py|sh|cmake)|\\.\\./shared|seed 00\\d|decision O\\d+)\\b");
    const QDir top(millrace::test::sourcePath());
    // The links in the table of warnings end up on a page of the documentation.
    const QDir folder = path.startsWith("engine/model/diagnostics/")
        ? QDir(top.filePath("docs/reference"))
        : QFileInfo(top, path).dir();
    QStringList broken;
    for (const QRegularExpressionMatch &match : citation.globalMatch(text)) {
        const QString cited = match.captured();
        const bool exists = QFileInfo(top, cited).isFile() || QFileInfo(folder, cited).isFile()
            || top.exists(cited + ".in") || cited.endsWith("/java_classes.h"); // Generated.
        if (!exists || cited.contains("../shared"))
            broken << path + ": " + cited;
    }
    return broken;
}

class CitationsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reportsMissingFiles();
    void repositoryIsSelfContained();
};

void CitationsTest::reportsMissingFiles()
{
    QCOMPARE(brokenCitations("docs/a",
                             "See ../README.md, reference/templates.md and engine/base/result.h."),
             QStringList());
    QCOMPARE(brokenCitations("a", "See spec/gui.md (seed 001) and ui/missing.h."),
             QStringList({"a: spec/gui.md", "a: seed 001", "a: ui/missing.h"}));
}

void CitationsTest::repositoryIsSelfContained()
{
    const QDir top(millrace::test::sourcePath());
    const QStringList kinds = {"*.h", "*.cpp", "*.js", "*.py", "*.sh", "*.md", "*.cmake", "*.txt"};
    QStringList paths = top.entryList(kinds, QDir::Files);
    for (const char *folder :
         {"app", "docs", "engine", "packaging", "tests", "translations", "ui"}) {
        QDirIterator files(top.filePath(folder), kinds, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext())
            paths << top.relativeFilePath(files.next());
    }
    QVERIFY(paths.contains("engine/base/result.h"));

    QStringList broken;
    for (const QString &path : paths) {
        // Golden cases are recordings, and the rule tests invent paths.
        if (path.startsWith("tests/cases/") || path.startsWith("tests/rules/tst_"))
            continue;
        QFile file(top.filePath(path));
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(path));
        broken << brokenCitations(path, QString::fromUtf8(file.readAll()));
    }
    for (const QString &citation : broken)
        qWarning("%s", qPrintable(citation));
    QCOMPARE(broken.size(), 0);
}

MILLRACE_TEST(CitationsTest)

} // namespace tst_citations

#include "tst_citations.moc"
