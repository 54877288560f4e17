// SPDX-License-Identifier: GPL-3.0-or-later
// The UI must learn about connectors from their descriptors, so its code may not contain the name,
// class or property keys of any registered connector type.

#include "engine/connectors/builtin_connectors.h"
#include "tests/rules/include_rules.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDirIterator>
#include <QFile>

namespace tst_connector_names {

using namespace millrace;

QStringList forbiddenTexts()
{
    // Every connector of a kind has these elements.
    const QStringList shared = {"sourceConnectorProperties", "destinationConnectorProperties",
                                "pollConnectorProperties", "listenerConnectorProperties"};
    // These also name transformer step properties, icons, widgets, pages or JavaScript keywords, or
    // occur in workspace files, or are ordinary words.
    const QStringList ambiguous = {
        "script",   "template", "contentType", "channelId", "async", "attachments", "className",
        "encoding", "port",     "smtpHost",    "smtpPort",  "tls",   "servers",     "to"};
    QStringList texts = {"connect.connectors."};
    for (const ConnectorTypeInfo &type : builtinConnectors().typeInfos()) {
        texts << type.transportName << QString(type.propertiesClass).section('.', -1);
        for (const PropertySpec &spec : type.properties) {
            const QString element = QString(spec.key).section('/', 0, 0);
            if (!shared.contains(element) && !ambiguous.contains(element))
                texts << '"' + element + '"' << QString(spec.key).prepend('/').append('"')
                      << QString(spec.key).prepend('"').append('"');
        }
    }
    texts.removeDuplicates();
    return texts;
}

QStringList mentions(const QString &source)
{
    static const QStringList forbidden = forbiddenTexts();
    const QString code = rules::withoutComments(source);
    QStringList found = forbidden;
    found.removeIf([&code](const QString &text) { return !code.contains(text); });
    return found;
}

class ConnectorNamesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void uiNamesNoConnectorType()
    {
        QStringList found;
        int count = 0;
        QDirIterator files(test::sourcePath("ui"), {"*.h", "*.cpp"}, QDir::Files,
                           QDirIterator::Subdirectories);
        for (; files.hasNext(); ++count) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const QString &text : mentions(QString::fromUtf8(file.readAll())))
                found << file.fileName() + ": " + text;
        }
        QVERIFY2(count > 30, "the sources were not found");
        QVERIFY2(found.isEmpty(), qPrintable(found.join('\n')));
    }

    void findsNamesClassesAndKeys()
    {
        QCOMPARE(mentions("tr(\"Add a TCP Sender\")").size(), 1);
        QCOMPARE(mentions("name.endsWith(\"FileDispatcherProperties\")").size(), 1);
        QCOMPARE(mentions("tree.value(\"remotePort\")").size(), 1);
        QCOMPARE(mentions("tree.value(\"properties/remotePort\")").size(), 1);
        QCOMPARE(mentions("tree.child(\"transmissionModeProperties\")").size(), 1);
        QCOMPARE(mentions("/* As the TCP Sender does. */").size(), 0);
    }
};

MILLRACE_TEST(ConnectorNamesTest)

} // namespace tst_connector_names

#include "tst_connector_names.moc"
