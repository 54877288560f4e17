// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the parts of DECISIONS.md and ARCHITECTURE.md that go out of date as the project grows.

#include "tests/rules/include_rules.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

namespace tst_root_documents {

QString readDocument(const QString &name)
{
    QFile file(millrace::test::sourcePath() + u'/' + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

// Each decision needs a number of its own, by which others cite it.
QStringList decisionProblems(const QString &text)
{
    static const QRegularExpression numbered(R"(^### (\d+)\. .)");
    QStringList problems;
    QStringList numbers;
    for (const QString &line : text.split('\n')) {
        if (!line.startsWith("### "))
            continue;
        const QString number = numbered.match(line).captured(1);
        if (number.isEmpty())
            problems << line.mid(4) + " has no number";
        else if (numbers.contains(number))
            problems << number + " names two decisions";
        numbers << number;
    }
    return problems;
}

// Returns the folders whose own name is not in a code span or a code block of `text`.
QStringList unnamedModules(const QString &text, const QStringList &folders)
{
    static const QRegularExpression code("```.*?```|`.*?`",
                                         QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression separator("[^\\w]+");
    QStringList names;
    for (const QRegularExpressionMatch &match : code.globalMatch(text))
        names += match.captured().split(separator);
    QStringList unnamed;
    for (const QString &folder : folders) {
        const QStringList parts = folder.split('/', Qt::SkipEmptyParts);
        if (!names.contains(parts.last()))
            unnamed << folder;
    }
    return unnamed;
}

class RootDocumentsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void decisionsHaveUniqueNumbers()
    {
        const QString text = readDocument("DECISIONS.md");
        QVERIFY(text.contains("\n### 1. "));
        const QStringList problems = decisionProblems(text);
        QVERIFY2(problems.isEmpty(), qPrintable('\n' + problems.join('\n')));
    }

    void reportsDecisionProblems()
    {
        const auto check = [](const QString &more) {
            return decisionProblems("## A\n### 1. One\n" + more).join("; ");
        };
        QCOMPARE(check("### 2. Two"), "");
        QCOMPARE(check("## B\n### 1. Two"), "1 names two decisions");
        QCOMPARE(check("### Two"), "Two has no number");
    }

    void architectureNamesEveryModule()
    {
        const QStringList folders = millrace::rules::moduleFolders();
        QVERIFY(folders.contains("engine/store/"));
        // The engine and the UI have modules of the same name, so each is sought in its section.
        const QString text = readDocument("ARCHITECTURE.md");
        QStringList unnamed;
        for (const QString &folder : folders) {
            const QString heading = folder.startsWith("engine/") ? "\n## Engine\n"
                : folder.startsWith("ui/")                       ? "\n## UI\n"
                                                                 : "\n## Other folders\n";
            unnamed += unnamedModules(text.section(heading, 1).section("\n## ", 0, 0), {folder});
        }
        QVERIFY2(unnamed.isEmpty(), qPrintable('\n' + unnamed.join('\n')));
    }

    void reportsUnnamedModules()
    {
        QCOMPARE(unnamedModules(
                     "```\napp/ shell\n```\nThe `store` has text in `channel_xml`.",
                     {"app/", "ui/shell/", "engine/store/", "engine/text/", "engine/channel/"}),
                 QStringList({"engine/text/", "engine/channel/"}));
    }
};

MILLRACE_TEST(RootDocumentsTest)

} // namespace tst_root_documents

#include "tst_root_documents.moc"
