// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/application.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/shell/main_window.h"

#include <QApplication>

namespace tst_application {

using namespace millrace;
using namespace millrace::test;

class TestApplication : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersTheEditsThatAnAttachedWindowHasLeft()
    {
        TestWorkspace workspace;
        ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        {
            ui::ChannelDocuments documents(workspace->channels(),
                                           workspace.path(u"data/windows/2"_s),
                                           workspace->services().recoveryKey);
            const auto document = documents.open(u"a"_s);
            QVERIFY(
                document->edit({}, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
            documents.writeRecoveryCopies();
        }
        workspace.close();

        Application application;
        QVERIFY(application.openWorkspace(workspace.path(u"data"_s)));
        QVERIFY(std::ranges::any_of(QApplication::topLevelWidgets(), [](QWidget *widget) {
            auto *window = qobject_cast<ui::MainWindow *>(widget);
            return window && window->documents().recoveries().size() == 1;
        }));
    }
};

MILLRACE_GUI_TEST(TestApplication)

} // namespace tst_application

#include "tst_application.moc"
