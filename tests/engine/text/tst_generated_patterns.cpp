// SPDX-License-Identifier: GPL-3.0-or-later
// Compares JavaRegex with the installed JDK on the patterns of data/GeneratedPatterns.java. The
// environment variables MILLRACE_PATTERNS and MILLRACE_SEED choose how many, and which.
#include "engine/base/literals.h"
#include "engine/text/java/java_regex.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

namespace tst_generated_patterns {

using namespace millrace;

QString groupsOf(const JavaRegex &regex, const JavaRegexMatch &match)
{
    QString result;
    for (int group = 0; group <= regex.groupCount(); ++group)
        result += u"(%1,%2)"_s.arg(match.capturedStart(group)).arg(match.capturedEnd(group));
    return result + u' ';
}

// Has the format of the generator's results.
QString resultOf(const JavaRegex &regex, const QString &text)
{
    QString result;
    Result<JavaRegexMatch> match = regex.match(text);
    for (; match && match->hasMatch(); match = regex.next(text, *match))
        result += groupsOf(regex, *match);
    if (match)
        match = regex.match(text, JavaRegex::Anchor::Both);
    if (!match)
        return match.error().message;
    return match->hasMatch() ? result + u"whole "_s + groupsOf(regex, *match) : result;
}

// Returns an empty string if `regex` agrees with the generator's line.
QString difference(const Result<JavaRegex> &regex, const QJsonArray &line)
{
    if (line.size() == 1)
        return regex ? u"accepted, although it is invalid"_s : QString();
    if (!regex)
        return u"refused: "_s + regex.error().message;
    for (qsizetype i = 1; i < line.size(); i += 2) {
        const QString text = line[i].toString(), expected = line[i + 1].toString();
        if (const QString actual = resultOf(*regex, text); actual != expected)
            return u"on %1 gives %2 instead of %3"_s.arg(QDebug::toString(text), actual, expected);
    }
    return {};
}

class TestGeneratedPatterns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void agreeWithTheJdk()
    {
        const QString count = qEnvironmentVariable("MILLRACE_PATTERNS", u"500"_s);
        QProcess java;
        java.start(u"java"_s,
                   {u"-XX:TieredStopAtLevel=1"_s,
                    test::sourcePath("tests/engine/text/data/GeneratedPatterns.java"),
                    qEnvironmentVariable("MILLRACE_SEED", u"1"_s), count});
        QVERIFY(java.waitForFinished(-1));
        QVERIFY2(java.exitCode() == 0, java.readAllStandardError().constData());

        int valid = 0, unsupported = 0, different = 0;
        while (java.canReadLine()) {
            const QJsonArray line = QJsonDocument::fromJson(java.readLine()).array();
            const QString pattern = line.first().toString();
            const Result<JavaRegex> regex = JavaRegex::compile(pattern);
            valid += line.size() > 1;
            if (!regex && regex.error().code == ErrorCode::NotFound) {
                unsupported += line.size() > 1;
            } else if (const QString text = difference(regex, line); !text.isEmpty()) {
                ++different;
                qWarning() << pattern << qPrintable(text);
            }
        }
        qInfo("%d valid patterns, %d unsupported, %d different", valid, unsupported, different);
        QCOMPARE(valid, count.toInt());
        QCOMPARE(different, 0);
        QVERIFY(unsupported <= valid / 50);
    }
};

MILLRACE_TEST(TestGeneratedPatterns)

} // namespace tst_generated_patterns

#include "tst_generated_patterns.moc"
