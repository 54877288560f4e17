// SPDX-License-Identifier: GPL-3.0-or-later
// Searches the script reference. tests/e2e/commands/snippets.py runs the snippets.
#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/reference_index.h"
#include "ui/common/code_editor/script_snippets.h"

#include <QFile>
#include <QTest>

namespace tst_reference_index {

using namespace millrace;
using namespace millrace::ui;

class tst_ReferenceIndex : public QObject
{
    Q_OBJECT

    const ReferenceIndex m_index{CodeContext::SourceFilterTransformer, {}};

    QStringList firstTitles(const QString &query, qsizetype count) const
    {
        QStringList titles;
        for (const size_t entry : m_index.search(query))
            titles << m_index.entries()[entry].title;
        return titles.mid(0, count);
    }

private Q_SLOTS:
    void everySnippetIsCompleteAndFoundByItsTitle()
    {
        QCOMPARE_GE(scriptSnippets().size(), size_t(100));
        for (const ScriptSnippet &snippet : scriptSnippets()) {
            QVERIFY2(!snippet.text.isEmpty() && !snippet.keywords.isEmpty()
                         && !snippet.code.isEmpty() && !authoring::checkScript(snippet.code),
                     qPrintable(snippet.title));
            const auto fits = [&snippet](CodeContext each) { return snippet.isWrittenFor(each); };
            QVERIFY2(std::ranges::any_of(allCodeContexts(), fits), qPrintable(snippet.place));
            QVERIFY2(firstTitles(snippet.title, 2).contains(snippet.title),
                     qPrintable(snippet.title));
        }
    }

    void takesTheNamedScriptOfARecipe()
    {
        const auto codeOf = [](const QString &title) {
            return std::ranges::find(scriptSnippets(), title, &ScriptSnippet::title)->code;
        };
        QVERIFY(codeOf(u"Convert JSON to HL7"_s).startsWith(u"function plain(value) {\n"));
        QVERIFY(codeOf(u"Convert CSV to HL7"_s).startsWith(u"var row = msg['row'];\n"));
        QVERIFY(codeOf(u"Convert CSV to HL7"_s).endsWith(u"['PID.5.1'] = name;"));
    }

    void findsTasks_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<QString>("title");
        QFile file(
            millrace::test::sourcePath("tests/ui/common/code_editor/data/reference_searches.txt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n')) {
            if (const QStringList sides = line.split(u" => "_s); sides.size() == 2)
                QTest::newRow(qPrintable(sides[0])) << sides[0] << sides[1];
        }
    }
    void findsTasks()
    {
        QFETCH(QString, query);
        QFETCH(QString, title);
        const auto isWanted = [&title](const QString &found) { return found.startsWith(title); };
        QVERIFY2(std::ranges::any_of(firstTitles(query, 2), isWanted),
                 qPrintable(firstTitles(query, 5).join(u" | "_s)));
    }

    void findsNothingForNonsense()
    {
        for (const QString &query : {u"xyzzy"_s, u"(["_s, u" "_s})
            QCOMPARE(firstTitles(query, 1), QStringList());
    }

    void describesAFunctionAsItsTemplate()
    {
        const auto texts = [](const QByteArray &code) {
            QStringList all;
            for (const ScriptFunction &each :
                 functionsOf({{u"Dates"_s, code, {}}}, CodeContext::None))
                all << each.text;
            return all.join(u'|');
        };
        QCOMPARE(texts("/**\n\tFormats a date.\n*/\n/* Changed in May */\nfunction a() {}\n"
                       "/** Parses one. */ function b() {}\nfunction c() {}"),
                 u"Formats a date.|Parses one.|Dates"_s);
        QCOMPARE(texts("/**\n * Author: Kim\n * Pads a number.\n */\nfunction a() {}"),
                 u"Pads a number."_s);
        QCOMPARE(texts("/* Author: Kim */\nfunction a() {}"), u"Dates"_s);
    }
};

MILLRACE_TEST(tst_ReferenceIndex)

} // namespace tst_reference_index

#include "tst_reference_index.moc"
