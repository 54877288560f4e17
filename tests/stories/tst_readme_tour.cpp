// SPDX-License-Identifier: GPL-3.0-or-later
// A user edits the first example, reviews the edit, deploys it, and looks at a new message.
// packaging/screenshots.sh makes README's animation from the screens of this story.
#include "tests/stories/preview_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/messages/messages_page.h"

#include <QTreeView>

namespace tst_readme_tour {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class TestReadmeTour : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void editsReviewsAndSeesTheStages()
    {
        Workspace workspace;
        PreviewUser user(workspace.engine());
        int frames = 0;
        const auto keepFrame = [&](const char *part) {
            keepScreen(*user.window(), u"tour-%1-%2"_s.arg(10 + frames++).arg(QLatin1String(part)));
        };

        QVERIFY(user.click("example0"));
        QTRY_COMPARE_WITH_TIMEOUT(user.cell("dashboardTree", u"ADT example"_s, u"Sent"_s), u"12"_s,
                                  pollTimeoutMs);
        QVERIFY(user.clickLink(u"Open the editor"_s));
        QVERIFY(user.openSection({u"Source"_s, u"Transformer"_s}));
        VERIFY_CONTAINS(user.content(), u"|5550105"_s);
        QVERIFY(user.click(user.area()->viewport()));
        user.press(Qt::Key_End, Qt::ControlModifier);
        keepFrame("edit");

        for (const char *keys : {"\n// The lab", " needs no", " phone", " number.", "\n"}) {
            user.type(QLatin1String(keys));
            keepFrame("typing");
        }
        user.type(u"msg['PID']['PID.13'] = '';"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!user.content().contains(u"5550105"), pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(user.find<QAbstractButton>("reviewCount"), pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(user.find<QAbstractButton>("reviewCount")
                                     ->text()
                                     .contains(u"would become empty in 5 of 5"),
                                 pollTimeoutMs);
        keepFrame("preview");

        QVERIFY(user.click("reviewCount"));
        VERIFY_CONTAINS(user.rows("comparedFields"), u"PID-13"_s);
        keepFrame("review");

        // The example's saved tests still expect the number, so Review asks first.
        QVERIFY(user.click("saveAndDeploy") && user.click("reviewDeployAnyway"));
        QVERIFY(user.see("statusSuccess") && user.closeNotice());
        RawMessage admission;
        admission.content = sampleMessages().front().content;
        QVERIFY(await(workspace.engine().messages().send(exampleChannelId(), admission)));
        QTRY_COMPARE_WITH_TIMEOUT(
            QDir(workspace.engine().dataDir() + u"/out/lab"_s).entryList(QDir::Files).size(), 6,
            pollTimeoutMs);
        user.window()->navigateTo(targetForMessage(exampleChannelId(), 6));
        QVERIFY(user.see("filterLine"));
        keepFrame("stages");

        const QDir lab(workspace.engine().dataDir() + u"/out/lab"_s, u"*-6.hl7"_s);
        QFile atLab(lab.entryInfoList().value(0).filePath());
        QVERIFY(atLab.open(QIODevice::ReadOnly));
        const QByteArray received = atLab.readAll();
        QVERIFY(admission.content.contains("5550101"));
        QVERIFY2(received.contains("PID|") && !received.contains("5550101"), received);
    }
};

MILLRACE_GUI_TEST(TestReadmeTour)

} // namespace tst_readme_tour

#include "tst_readme_tour.moc"
