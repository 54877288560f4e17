// SPDX-License-Identifier: GPL-3.0-or-later
// Pages depend only on service interfaces: these tests have no engine, store or threads.
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "tests/support/test_main.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/workspace/settings/configuration_page.h"

#include <QApplication>
#include <QTableView>
#include <QTest>

namespace tst_fake_services {

using namespace millrace;
using namespace millrace::ui;

namespace {

// Serves a configuration map and lets the test complete each save. Other requests are canceled.
class FakeConfigurationService final : public ConfigurationService
{
public:
    struct Save
    {
        ConfigurationMap map;
        SharedPromise<Result<void>> finish = {};
    };

    ConfigurationMap configurationMap() const override { return stored; }
    QFuture<Result<void>> saveConfigurationMap(const ConfigurationMap &map,
                                               const Original<ConfigurationMap> &) override
    {
        saves.push_back({map});
        return saves.back().finish.future();
    }

    std::vector<ChannelGroup> channelGroups() const override { return {}; }
    QFuture<Result<void>> saveChannelGroups(const std::vector<ChannelGroup> &,
                                            const Original<std::vector<ChannelGroup>> &) override
    {
        return {};
    }
    std::vector<ChannelTag> channelTags() const override { return {}; }
    QFuture<Result<void>> saveChannelTags(const std::vector<ChannelTag> &,
                                          const Original<std::vector<ChannelTag>> &) override
    {
        return {};
    }
    std::vector<CodeTemplateLibrary> codeTemplateLibraries() const override { return {}; }
    QFuture<Result<void>> saveCodeTemplateLibraries(
        const std::vector<CodeTemplateLibrary> &,
        const Original<std::vector<CodeTemplateLibrary>> &) override
    {
        return {};
    }
    QFuture<Result<QByteArray>> exportCodeTemplateLibrary(const QString &) override { return {}; }
    std::vector<LibraryResource> resources() const override { return {}; }
    QFuture<Result<void>> saveResources(const std::vector<LibraryResource> &,
                                        const Original<std::vector<LibraryResource>> &) override
    {
        return {};
    }
    QFuture<Result<ResourceLibraries>> resourceLibraries(const QString &) override { return {}; }
    std::vector<CertificateInfo> certificates() const override { return {}; }
    QFuture<Result<void>> importCertificate(const CertificateImport &) override { return {}; }
    QFuture<Result<void>> createCertificate(const QString &, const QStringList &) override
    {
        return {};
    }
    QFuture<Result<void>> removeCertificate(const QString &) override { return {}; }
    QFuture<Result<LookupTables>> lookupTables() override { return {}; }
    QFuture<Result<void>> saveLookupTables(const LookupTables &,
                                           const Original<LookupTables> &) override
    {
        return {};
    }
    std::vector<Alert> alerts() const override { return {}; }
    QFuture<Result<void>> saveAlert(const Alert &, const Original<Alert> &) override { return {}; }
    QFuture<Result<void>> setAlertEnabled(const QString &, bool) override { return {}; }
    QFuture<Result<void>> removeAlert(const QString &, const Original<Alert> &) override
    {
        return {};
    }
    QFuture<Result<QByteArray>> exportAlert(const QString &) override { return {}; }
    ChannelScripts globalScripts() const override { return {}; }
    QFuture<Result<QStringList>> saveGlobalScripts(const ChannelScripts &,
                                                   const Original<ChannelScripts> &) override
    {
        return {};
    }
    WorkspaceSettings workspaceSettings() const override { return {}; }
    QFuture<Result<void>> saveWorkspaceSettings(const WorkspaceSettings &,
                                                const Original<WorkspaceSettings> &) override
    {
        return {};
    }
    QFuture<Result<void>> sendTestEmail(const WorkspaceSettings &) override { return {}; }
    QFuture<Result<QByteArray>> exportWorkspace() override { return {}; }
    QFuture<QStringList> checkPortability(const QByteArrayList &) override { return {}; }

    ConfigurationMap stored{{u"host"_s, u"lab"_s, {}}};
    std::vector<Save> saves;
};

} // namespace

class tst_FakeServices : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pageFollowsNotifications()
    {
        const Theme theme(*qApp);
        FakeConfigurationService service;
        const ConfigurationPage page(service);
        const QAbstractItemModel *model = page.findChild<QTableView *>()->model();
        QCOMPARE(model->index(0, 1).data().toString(), u"lab"_s);

        service.stored.front().value = u"pharmacy"_s;
        Q_EMIT service.workspaceChanged();
        QCOMPARE(model->index(0, 1).data().toString(), u"pharmacy"_s);
    }

    void pageKeepsEditsUntilASaveSucceeds()
    {
        const Theme theme(*qApp);
        FakeConfigurationService service;
        ConfigurationPage page(service);
        QAbstractItemModel *model = page.findChild<QTableView *>()->model();
        QVERIFY(model->setData(model->index(0, 1), u"ward"_s));

        page.save();
        QCOMPARE(service.saves.size(), size_t(1));
        service.saves.back().finish(Error{ErrorCode::Io, u"The disk is full"_s});
        QCoreApplication::sendPostedEvents();
        QVERIFY(page.findChild<MessageBar *>()->text().contains(u"The disk is full"_s));
        QVERIFY(page.isModified());

        page.save();
        QCOMPARE(service.saves.size(), size_t(2));
        QCOMPARE(service.saves.back().map.front().value, u"ward"_s);
        service.saves.back().finish({});
        QCoreApplication::sendPostedEvents();
        QVERIFY(!page.isModified());
    }
};

MILLRACE_GUI_TEST(tst_FakeServices)

} // namespace tst_fake_services

#include "tst_fake_services.moc"
