// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the portability warnings with what OIE did.
#include "engine/base/literals.h"
#include "engine/script/portability/script_portability.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_portability {

using namespace millrace;
using namespace millrace::portability;

// Returns "line: text" for each finding.
QStringList warningsIn(const QByteArray &script, Environment &environment,
                       ScriptRole role = ScriptRole::Other)
{
    const ScriptFindings found = portability::checkScript(script, environment, role);
    QStringList warnings;
    for (const Finding &finding : found.findings) {
        if (finding.missingName.isEmpty() || !found.provided.contains(finding.missingName))
            warnings << u"%1: %2"_s.arg(finding.line).arg(finding.diagnostic.text());
    }
    return warnings;
}

QStringList warningsIn(const QByteArray &script, ScriptRole role = ScriptRole::Other)
{
    Environment environment;
    return warningsIn(script, environment, role);
}

class tst_Portability : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void warnsWhereOieDiffers_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<bool>("isPortable");
        QFile file(test::sourcePath("tests/engine/script/data/portability.txt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (const QByteArray &line : file.readAll().trimmed().split('\n')) {
            if (line.startsWith('#'))
                continue;
            QByteArray script = line.mid(line.indexOf('\t') + 1);
            QTest::newRow(line) << script.replace("⏎", "\n") << line.startsWith("same");
        }
    }

    void warnsWhereOieDiffers()
    {
        QFETCH(QByteArray, script);
        QFETCH(bool, isPortable);
        const QStringList warnings = warningsIn(script);
        // Where there is no warning, TestPreview::notesWhereOieDiffers() requires a note.
        QVERIFY2(warnings.isEmpty() || !isPortable, qPrintable(warnings.join(u'\n')));
        Environment environment;
        const ScriptFindings found = portability::checkScript(script, environment);
        QCOMPARE(std::ranges::any_of(found.findings, &Finding::isRejected),
                 QByteArray(QTest::currentDataTag()).startsWith("rejected"));
        if (isPortable) // The script was read to its end.
            QCOMPARE(warningsIn(script + "\n;a?.b").size(), 1);
    }

    void givesLineAndAdviceOnce()
    {
        QCOMPARE(
            warningsIn("var a = <a>\n{1}</a>;\nObject.values(a);\na?.b;\na?.c;"),
            (QStringList{u"3: OIE has no Object.values. Use Object.keys() with map()."_s,
                         u"4: OIE does not support optional chaining (?.). Write a && a.b."_s}));
    }

    void acceptsPolyfills_data()
    {
        QTest::addColumn<QByteArray>("polyfill");
        QTest::addColumn<QByteArray>("use");
        const auto row = [](const char *polyfill, const char *use) {
            QTest::newRow(polyfill) << QByteArray(polyfill) << QByteArray(use);
        };
        row("Object.values = f;", "Object.values(a)");
        row("Object.defineProperty(Object, 'entries', d);", "Object.entries(a)");
        row("function Promise() {}", "new Promise(f)");
        row("if (typeof globalThis != 'object') return;", "globalThis.a");
        row("importPackage(java.net);", "new Proxy(a, b)");
        row("Number.EPSILON = 1e-16;", "a < Number.EPSILON");
    }

    void acceptsPolyfills()
    {
        QFETCH(QByteArray, polyfill);
        QFETCH(QByteArray, use);
        QCOMPARE(warningsIn(use).size(), 1);
        QCOMPARE(warningsIn(polyfill + use), QStringList());
    }

    void stepsShareTheirNames()
    {
        Environment steps;
        QCOMPARE(warningsIn("if (a) { const b = 1; let c } var s = a + ''", steps), QStringList());
        QCOMPARE(warningsIn("if (a) { const c = 1 }", steps), QStringList());
        QCOMPARE(warningsIn("if (a) { const b = 2 }", steps).size(), 1);
        QCOMPARE(warningsIn("if (a) { const s = 1 }", steps).size(), 1);
    }

    void preprocessorMustReturn_data()
    {
        QTest::addColumn<bool>("warns");
        for (const char *script :
             {"", "// return message;", "return;", "message = message.trim();",
              "if (a) return message;", "if (a) return 1; else if (b) return 2;",
              "if (a) return\nreturn message", "function f() { return message }",
              "try { f() } catch (e) {}"})
            QTest::addRow("warns: %s", script) << true;
        for (const char *script :
             {"return message;", "return null", "if (a) return 1; else return 2;",
              "function f() { return; } return message; function g() {}",
              "try { return f() } catch (e) { throw e }", "if (a) { return 1 } throw 'no'",
              "return ("})
            QTest::addRow("accepts: %s", script) << false;
    }

    void preprocessorMustReturn()
    {
        const QByteArray tag = QTest::currentDataTag();
        const QByteArray script = tag.mid(tag.indexOf(' ') + 1);
        QTEST(!warningsIn(script, ScriptRole::Preprocessor).isEmpty(), "warns");
        QCOMPARE(warningsIn(script), QStringList());
    }

    // The editor checks scripts while they are being typed.
    void survivesIncompleteScripts()
    {
        const QByteArray script =
            "for each (let {a, b: [c]} in x.@y..z.(@a == `${1}`)) { const d = <a b={1}>{c}</a>;"
            " r.push(async (e,) => new java.util.HashMap().a?.[/x/g]); do let f; while (0) }";
        QVERIFY(!warningsIn(script).isEmpty());
        for (qsizetype i = 0; i < script.size(); ++i) {
            warningsIn(script.left(i), ScriptRole::Preprocessor);
            warningsIn(QByteArray(script).remove(i, 1), ScriptRole::Preprocessor);
        }
        QCOMPARE(warningsIn(QByteArray(100000, '(')), QStringList());
    }
};

MILLRACE_TEST(tst_Portability)

} // namespace tst_portability

#include "tst_portability.moc"
