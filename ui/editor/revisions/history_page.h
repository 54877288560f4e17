// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/history_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/history_target.h"
#include "ui/common/core/page.h"

#include <functional>
#include <memory>

class QComboBox;
class QLabel;
class QTreeWidget;

namespace millrace::ui {

class ChangesView;
class ChannelDocuments;
class EmptyState;
class MessageBar;
class SharedCodeEditors;

/// The Revisions page: the revisions of a channel, a code template library or the global scripts,
/// and how the selected one differs from another or from the editor. Errors appear in its message
/// bar.
///
/// See targetForHistory() for its navigation targets. UI thread only.
class HistoryPage : public Page
{
    Q_OBJECT

public:
    /// Shows only `channel`, or lets the user choose if it is empty.
    /// The objects passed by reference must outlive the page.
    HistoryPage(HistoryService &history, ChannelService &channelService,
                ConfigurationService &configurationService, ChannelDocuments &documents,
                std::shared_ptr<SharedCodeEditors> editors, const ChannelId &channel,
                QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override { return tr("Revisions"); }
    QString iconName() const override { return u"undo"_s; }

protected:
    void showEvent(QShowEvent *event) override;

private:
    QWidget *makeTools();
    QWidget *makeComparison();
    void reload();
    void showSubjects(const std::vector<HistoryEntry> &entries);
    void chooseSubject(const HistorySubject &subject);
    void loadRevisions();
    void showRevisions(const std::vector<Revision> &revisions);
    void describeRevision(size_t row);
    void markDeployedRevision();
    void showComparison();
    /// Calls `then` with a revision's content or, for a negative number, an empty tree.
    void withDocument(qint64 number, const std::function<void(const PropertyTree &)> &then);
    PropertyTree editedDocument() const;
    const Revision *selectedRevision() const;
    bool isDeleted() const;
    void revert();
    void confirmClearing();

    HistoryService &m_history;
    ChannelService &m_channelService;
    ChannelDocuments &m_documents;
    const std::shared_ptr<SharedCodeEditors> m_editors;
    const ChannelId m_channel;
    std::optional<HistorySubject> m_subject;
    std::vector<HistoryEntry> m_entries;
    std::vector<Revision> m_revisions; ///< Newest first.
    qint64 m_wantedRevision = 0; ///< Selected when the revisions arrive.
    LatestRequest m_latest; ///< Identifies the latest comparison.
    LatestRequest m_descriptions; ///< Identifies the rows that describeRevision() works on.
    MessageBar *m_bar;
    QComboBox *m_subjects = nullptr;
    QComboBox *m_other = nullptr;
    QLabel *m_direction = nullptr;
    QTreeWidget *m_table = nullptr;
    ChangesView *m_changes = nullptr;
    QAction *m_revert = nullptr;
    QAction *m_showMessages = nullptr;
    QAction *m_clear = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
