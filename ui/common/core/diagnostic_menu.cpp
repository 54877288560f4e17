// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/diagnostic_menu.h"

#include "engine/base/check.h"
#include "engine/base/when_ready.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/errors/warning_levels.h"
#include "ui/common/document/channel_documents.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QToolTip>

namespace millrace::ui {

namespace {

struct DiagnosticMenuTr
{
    Q_DECLARE_TR_FUNCTIONS(DiagnosticMenu)
};

void saveLevelsSetting(ConfigurationService &configuration, const WorkspaceSettings &original,
                       const QString &levels)
{
    WorkspaceSettings settings = original;
    settings.warningLevels = levels;
    if (settings == original)
        return;

    const auto report = [](const Result<void> &saved) {
        if (saved)
            return;
        auto *box = new QMessageBox(QMessageBox::Warning, u"Millrace"_s,
                                    DiagnosticMenuTr::tr("The level could not be saved."),
                                    QMessageBox::Ok, QApplication::activeWindow());
        box->setInformativeText(saved.error().message);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    };
    whenReady(qApp, configuration.saveWorkspaceSettings(settings, original), report);
}

void chooseWorkspaceLevel(ConfigurationService &configuration, const QByteArray &code,
                          DiagnosticLevel level, QWidget *window)
{
    const WorkspaceSettings original = configuration.workspaceSettings();
    WorkspaceSettings settings = original;
    QString &levels = settings.warningLevels;

    // Going back to the default level leaves no entry behind.
    levels = withLevel(levels, {}, code, std::nullopt);
    if (settings.levelsFor({}).levelOf(diagnosticNamed(code)) != level)
        levels = withLevel(levels, {}, code, level);
    whenFailLevelsConfirmed(original, levels, window, [&configuration, original, levels] {
        saveLevelsSetting(configuration, original, levels);
    });
}

} // namespace

QString diagnosticLevelLabel(DiagnosticLevel level)
{
    switch (level) {
    case DiagnosticLevel::Off: return DiagnosticMenuTr::tr("Off");
    case DiagnosticLevel::Warn: return DiagnosticMenuTr::tr("Warn");
    case DiagnosticLevel::Fail: return DiagnosticMenuTr::tr("Fail");
    }
    Q_UNREACHABLE();
}

void whenFailLevelsConfirmed(const WorkspaceSettings &before, const QString &setting,
                             QWidget *parent, const std::function<void()> &proceed)
{
    const QStringList codes = codesChangingFail(before, setting);
    if (codes.isEmpty())
        return proceed();

    auto *box = new QMessageBox(
        QMessageBox::Warning, u"Millrace"_s,
        DiagnosticMenuTr::tr("Change the level of %1 to or from Fail?").arg(codes.join(u", "_s)),
        QMessageBox::Cancel, parent);
    box->setObjectName(u"failLevelQuestion"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(
        DiagnosticMenuTr::tr("With Fail, a message that has the warning is not sent. The change "
                             "applies to the running channels at once, without a deployment."));
    QPushButton *confirm = box->addButton(DiagnosticMenuTr::tr("Change level"),
                                          QMessageBox::AcceptRole);
    confirm->setObjectName(u"confirmFailLevel"_s);
    box->setDefaultButton(QMessageBox::Cancel);
    QObject::connect(confirm, &QPushButton::clicked, box, proceed);
    box->setModal(true);
    box->show();
}

bool chooseChannelLevel(ChannelDocument &document, ConfigurationService &configuration,
                        const QByteArray &code, std::optional<DiagnosticLevel> level)
{
    const WorkspaceSettings settings = configuration.workspaceSettings();
    const QString saved = savedLevels(document.tree());
    const LevelPlaces places = withChannelLevel(settings, document.id(), saved, code, level);
    saveLevelsSetting(configuration, settings, places.setting);
    if (places.saved == saved)
        return false;

    const Result<void> done = document.edit(
        DiagnosticMenuTr::tr("Change warning level"),
        [&places](PropertyTree &channel) { setSavedLevels(channel, places.saved); });
    MILLRACE_CHECK(done.ok());
    return true;
}

void addDiagnosticActions(QMenu *menu, const Diagnostic &diagnostic, const ChannelId &channel,
                          ConfigurationService &configuration, ChannelDocuments &documents,
                          const std::function<void(const NavigationTarget &)> &navigate)
{
    const QString page = diagnostic.type().helpPage();
    QAction *about = menu->addAction(
        DiagnosticMenuTr::tr("About %1").arg(QString::fromUtf8(diagnostic.code)));
    about->setObjectName(u"aboutCode"_s);
    QObject::connect(about, &QAction::triggered, menu, [page, navigate] {
        navigate({PageId::Help, {}, HelpPlace{page.section(u'#', 0, 0), page.section(u'#', 1)}});
    });

    const std::vector<DiagnosticLevel> levels = allowedLevels(diagnostic.type());
    if (levels.size() < 2)
        return;
    const std::shared_ptr<ChannelDocument> opened = channel.isEmpty() ? nullptr
                                                                      : documents.open(channel);
    if (!opened && !channel.isEmpty())
        return;

    const auto choose = [&configuration, &documents, menu, channel, navigate,
                         code = diagnostic.code](DiagnosticLevel level) {
        if (channel.isEmpty())
            return chooseWorkspaceLevel(configuration, code, level, menu->parentWidget());
        // The editor keeps the document open, and shows that there is something to save.
        const std::shared_ptr<ChannelDocument> document = documents.open(channel);
        if (document && chooseChannelLevel(*document, configuration, code, level))
            navigate({PageId::Channel, channel, SummaryPlace{u"warningLevels"_s}});
    };

    menu->addSeparator();
    const QString text = channel.isEmpty() ? DiagnosticMenuTr::tr("%1 in this workspace")
                                           : DiagnosticMenuTr::tr("%1 in this channel");
    const QString saved = opened ? savedLevels(opened->tree()) : QString();
    const DiagnosticLevel current =
        effectiveLevels(configuration.workspaceSettings(), channel, saved).levelOf(diagnostic);
    auto *group = new QActionGroup(menu);
    for (const DiagnosticLevel level : levels) {
        QAction *action = group->addAction(menu->addAction(text.arg(diagnosticLevelLabel(level))));
        action->setObjectName(u"level.%1"_s.arg(diagnosticLevelName(level)));
        action->setCheckable(true);
        action->setChecked(level == current);
        QObject::connect(
            action, &QAction::triggered, menu, [choose, level, action, code = diagnostic.code] {
                choose(level);
                // Fail opens a question or the editor, but nothing else would show that this has
                // worked.
                if (level != DiagnosticLevel::Fail)
                    QToolTip::showText(QCursor::pos(),
                                       u"%1: %2"_s.arg(QString::fromUtf8(code), action->text()));
            });
    }
}

} // namespace millrace::ui
