// SPDX-License-Identifier: GPL-3.0-or-later
// Runs scripts that were written from users' questions, with the Java that Automatic chooses. The
// results are those of Rhino 1.7.14 with OIE's XML settings, unless a row's note says otherwise.
#include "engine/channel/compiled_channel.h"
#include "engine/channel/java/java_plan.h"
#include "tests/engine/script/script_fixture.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

namespace tst_everyday_scripts {

using namespace millrace;

QByteArray dataFile(const char *name)
{
    QFile file(test::sourcePath("tests/engine/runtime/data/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

class TestEverydayScripts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matchRhino_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("expected");
        for (const QByteArray &line : dataFile("everyday_scripts.jsonl").trimmed().split('\n')) {
            const QJsonObject row = QJsonDocument::fromJson(line).object();
            QTest::newRow(qPrintable(row[u"name"].toString()))
                << row[u"script"].toString() << row[u"result"].toString();
        }
    }
    void matchRhino()
    {
        QFETCH(QString, script);
        QFETCH(QString, expected);
        QVERIFY(!script.isEmpty());
        // Rhino writes the word for a null that is assigned to a field.
        expected.replace(u"<DG1.3.2>null</DG1.3.2>"_s, u"<DG1.3.2/>"_s);
        const JavaPlan plan = planGlobalJava(findJavaNeeds({}, script, CodeContext::None, {}), {},
                                             {}, Execution::Deployed);
        ScriptFixture f;
        f.pool = ScriptPool::create({}, {}, {}, plan.jvm);
        f.message.raw->data = dataFile("everyday_message.xml");
        QCOMPARE(f.returned("var msg = new XML(connectorMessage.getRawData()); " + script.toUtf8()),
                 expected);
    }
};

MILLRACE_TEST(TestEverydayScripts)

} // namespace tst_everyday_scripts

#include "tst_everyday_scripts.moc"
