// SPDX-License-Identifier: GPL-3.0-or-later
// Code that handles messages may log only fixed text, known identifiers and classified fields.

#include "tests/rules/include_rules.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

namespace tst_privacy_rules {

using namespace millrace;

// Returns the texts that are not literals, and the keys of plain fields that are not known.
QStringList unclassified(const QString &source)
{
    static const QRegularExpression call(
        "\\bLog::(?:(?:debug|info|warning|error)\\(|write\\([^,]+,)[^,]+, (.*?)(, \\{.*?)?\\); ");
    static const QRegularExpression literal("u(\"([^\"\\\\]|\\\\.)*\" ?)+_s");
    static const QRegularExpression fixedText("^(@|\\w+ \\? @ : @)$");
    static const QRegularExpression key("\\{\"(\\w+)\",");
    static const QStringList identifiers = {
        "attempted", "category", "channel",  "column", "connector", "count",     "encoding",
        "logger",    "message",  "messages", "peer",   "queue",     "recovered", "skipped"};
    const QString code = rules::withoutComments(source).simplified().replace(literal, "@") + ' ';
    QStringList found;
    for (auto calls = call.globalMatch(code); calls.hasNext();) {
        const QRegularExpressionMatch match = calls.next();
        if (!match.captured(1).contains(fixedText))
            found << match.captured(1);
        const QString fields = match.captured(2);
        for (auto keys = key.globalMatch(fields); keys.hasNext();) {
            if (const QString name = keys.next().captured(1); !identifiers.contains(name))
                found << name;
        }
    }
    return found;
}

class PrivacyRulesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void loggedValuesAreClassified()
    {
        QStringList found;
        for (const char *name : {"channel", "connectors", "datatype", "net", "script", "text"}) {
            QDirIterator files(test::sourcePath("engine/") + name, {"*.h", "*.cpp"}, QDir::Files,
                               QDirIterator::Subdirectories);
            while (files.hasNext()) {
                QFile file(files.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                for (const QString &text : unclassified(QString::fromUtf8(file.readAll())))
                    found << files.fileName() + ": " + text;
            }
        }
        found.sort();
        const QStringList reviewed = {
            "batch.cpp: warning", // Names only a charset.
            "batch.cpp: warning", // Why input was dropped.
            "channel.cpp: text", // The undeploy script has no message.
            "channel.cpp: warning.sentenceWithCode()", // About settings.
            "database_reader.cpp: rows", // Only their number.
            "error_events.cpp: failures", // Only their number.
            "error_events.cpp: text", // The callers pass literals.
            "error_events.cpp: warning", // A warning without its confidential arguments.
            "folder_warning.h: cause", // The text of an errno value.
            "folder_warning.h: folder", // Only the part of the setting before any variable.
            "folder_warning.h: setting", // Its label.
            "global_script.cpp: problem.sentence()", // About Java classes and resources.
            "global_script.cpp: script", // Its name.
            "global_script.cpp: warning.text()", // A warning, which quotes no content.
            "incomplete_input.cpp: warning", // A trailer's name and two counts.
            "name_values.cpp: @.arg(table)", // The name of a setting, such as "headers".
            "natives.cpp: text", // What a script asks to log.
            "partial_write.cpp: offset", // A position in a file.
            "record_intake.cpp: record", // Only its topic, partition and offset.
            "recovery.cpp: interruptedBy", // One of two literals.
            "revocation.cpp: problem", // About a CRL or responder, before any message is exchanged.
            "revocation.cpp: source", // "CRL" or "OCSP".
            "revocation.cpp: subject", // Of a peer's certificate.
            "script_contexts.cpp: warning.text()", // See routingWarning().
            "script_contexts.cpp: warning.text()", // That of a script, which quotes no content.
            "script_contexts.cpp: warning.text()", // A word of placeholderWords() and a kind of
                                                   // call.
            "source_queue.cpp: text", // The callers pass literals.
            "static_resources.cpp: encoded.warning->text()", // Names only a charset.
        };
        QVERIFY2(found == reviewed, qPrintable(found.join('\n')));
    }

    void findsTextsAndFields()
    {
        QCOMPARE(unclassified("Log::error(a, u\"No: \"_s + why);").size(), 1);
        QCOMPARE(unclassified("Log::info(a, u\"No\"_s, {{\"reason\", why}});").size(), 1);
        QCOMPARE(unclassified("Log::info(a, u\"No\"_s, {Log::reason(error)});").size(), 0);
    }
};

MILLRACE_TEST(PrivacyRulesTest)

} // namespace tst_privacy_rules

#include "tst_privacy_rules.moc"
