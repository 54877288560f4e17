// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/api/message_service.h"
#include "engine/api/storage_service.h"
#include "engine/base/coalesced_task.h"
#include "ui/common/core/edit_merge.h"
#include "ui/common/core/page.h"

#include <QUndoStack>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSpinBox;
class QVBoxLayout;

namespace millrace {
class FolderService;
}

namespace millrace::ui {

class ChannelList;
class ConflictNotice;
class ErrorLine;
class LinkButton;
class MessageBar;
class MetaDataColumnsTable;
class WarningLevelsList;

/// The page "settings", for workspace settings, the Data Pruner and backups. An ItemPlace
/// has the name of a Field or Section.
///
/// Edits can be undone and take effect when saved. Errors appear in the page's message bar or below
/// the schedule field, and the edits are kept. UI thread only.
class SettingsPage : public Page
{
    Q_OBJECT

public:
    /// The services must outlive this object.
    SettingsPage(MessageService &messageService, ConfigurationService &configurationService,
                 StorageService &storageService, QWidget *parent = nullptr);
    ~SettingsPage() override;

    /// Makes an export of the workspace read the linked folder first. `folder` must outlive the
    /// page.
    void setFolder(FolderService &folder) { m_folder = &folder; }
    /// Lets the list of warning levels name its channels. `channels` must outlive the page.
    void setChannels(const ChannelList &channels);
    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    bool isModified() const override;
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    void save() override;
    void discard() override;
    QUndoStack *undoStack() const override { return m_undo; }

    /// An entry of the page's contents.
    struct Section
    {
        QString name;
        QString title;
    };
    /// Returns the sections from top to bottom.
    static std::vector<Section> sections();

    /// A setting or button on the page.
    struct Field
    {
        QString name;
        QString label;
        QString section;
    };
    /// Returns all fields, for searching.
    std::vector<Field> fields() const;

    /// The values of the form.
    struct State
    {
        WorkspaceSettings workspace;
        PrunerSettings pruner;

        bool operator==(const State &) const = default;
    };

private:
    void makeEnvironmentSection(QVBoxLayout *page);
    void makeWorkspaceSection(QVBoxLayout *page);
    void makeNewChannelSection(QVBoxLayout *page);
    void makeScriptSection(QVBoxLayout *page);
    void makeEmailSection(QVBoxLayout *page);
    void makePrunerSection(QVBoxLayout *page);
    void makeBackupSection(QVBoxLayout *page, StorageService &storageService);
    QFormLayout *addForm(QVBoxLayout *layout);
    QCheckBox *addCheck(QVBoxLayout *layout, const QString &name, const QString &text,
                        const QString &help = {});
    QSpinBox *addSpin(QFormLayout *form, const QString &name, const QString &label, int minValue,
                      int maxValue, const QString &suffix);
    QLineEdit *addLine(QFormLayout *form, const QString &name, const QString &label);
    QVBoxLayout *addSection(QVBoxLayout *page, const QString &help);
    void showMatches();
    void noteTopSection();

    State formState() const;
    void showState(const State &state);
    void edited();
    void reload(const std::function<void()> &then = {});
    void follow(OnConflict choice);
    void rebase(const State &stored, const State &edited);
    void saveConfirmed();
    void saved(const Result<void> &outcome, bool isPruner);
    void showScheduleProblem(const QString &problem);
    void sendTestEmail();
    void runPruner();
    void showReports(const Result<std::vector<PruneReport>> &reports);
    void chooseBackup();
    void chooseBackupFile();
    void refresh();

    MessageService &m_messageService;
    ConfigurationService &m_configurationService;
    FolderService *m_folder = nullptr;
    QUndoStack *m_undo;
    State m_state; ///< The values currently shown.
    State m_base; ///< The stored version that the edits are based on.
    bool m_showing = false;
    State m_saving;
    int m_savesLeft = 0;
    std::optional<PrunerSettings> m_storedPruner; ///< As last read or saved.
    std::optional<Error> m_saveConflict; ///< Of the running save.
    CoalescedTask m_saveTask;

    QLineEdit *m_search = nullptr;
    QLabel *m_noMatch = nullptr;
    QWidgetList m_sections; ///< In the order of sections().
    QString m_currentSection;
    bool m_isJumping = false; ///< The page scrolls because of goTo().
    QScrollArea *m_scroll = nullptr;
    QComboBox *m_color = nullptr;
    QCheckBox *m_deployAtStart = nullptr;
    QCheckBox *m_clearGlobalMap = nullptr;
    QCheckBox *m_portability = nullptr;
    WarningLevelsList *m_warningLevels = nullptr;
    MetaDataColumnsTable *m_columns = nullptr;
    QCheckBox *m_files = nullptr;
    QCheckBox *m_network = nullptr;
    QCheckBox *m_programs = nullptr;
    QSpinBox *m_seconds = nullptr;
    QSpinBox *m_megabytes = nullptr;
    QSpinBox *m_messageSeconds = nullptr;
    QSpinBox *m_messageMegabytes = nullptr;
    QSpinBox *m_messageSizeMegabytes = nullptr;
    QSpinBox *m_inFlightMegabytes = nullptr;
    std::vector<std::pair<QLineEdit *, WorkspaceSetting::Text>> m_lines;
    QComboBox *m_smtpSecure = nullptr;
    QCheckBox *m_smtpAuth = nullptr;
    QCheckBox *m_smtpOAuth = nullptr;
    QPushButton *m_testEmail = nullptr;
    QCheckBox *m_prunes = nullptr;
    QLineEdit *m_schedule = nullptr;
    ErrorLine *m_scheduleProblem = nullptr;
    QSpinBox *m_blockSize = nullptr;
    QSpinBox *m_eventDays = nullptr;
    QCheckBox *m_archives = nullptr;
    QLineEdit *m_archiveFolder = nullptr;
    QPushButton *m_pruneNow = nullptr;
    LinkButton *m_stopPruning = nullptr;
    QLabel *m_report = nullptr;
    MessageBar *m_bar;
    ConflictNotice *m_conflict = nullptr;
};

} // namespace millrace::ui
