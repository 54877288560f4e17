// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/deployment_service.h"
#include "engine/api/history_service.h"
#include "engine/api/message_service.h"
#include "engine/api/preview_service.h"
#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/base/secret_key.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "engine/model/scripts/source_location.h"
#include "ui/messages/pending_selection.h"

#include <QSet>
#include <QThreadPool>
#include <QWidget>

class QSplitter;
class QStackedWidget;
class QTabBar;
class QTimer;

namespace millrace::ui {

class ChipRemovals;
class EmptyState;
class ErrorGroupsView;
class FacetPanel;
class FieldColumns;
class FieldsView;
class FilterLine;
struct JobScope;
class ListArea;
class MessageActions;
class MessageBar;
class MessageListModel;
class MessageLoader;
class MessagePanes;
class MessageReports;
class MessageTableView;
class PeopleRow;
class SearchBar;
class SearchChips;
class SearchStatus;

/// The Message Browser: a filter, a live table of messages, and the stages of the selected message
/// side by side. The table can give way to the errors by cause, or the page to field statistics.
///
/// This class decides what is searched, and PendingSelection what is selected. ListArea,
/// SearchStatus, MessageReports and MessageLoader show the results, and updateState() derives the
/// rest. A failed query or a deleted channel is reported in a message bar; a message that cannot be
/// loaded is reported in the panes. Its QWidget::actions() are the commands of its page. The
/// services must outlive the browser. UI thread only.
class MessageBrowser : public QWidget
{
    Q_OBJECT

public:
    /// What the browser shows of the matches.
    enum class View { List, Errors, Fields };

    /// If `channel` is empty, the browser searches those given to setChannels().
    MessageBrowser(ChannelService &channelService, DeploymentService &deploymentService,
                   MessageService &messageService, const ChannelId &channel,
                   QWidget *parent = nullptr);
    ~MessageBrowser() override;

    /// Returns the browser's channel or, if it searches several, that of the selected message.
    const ChannelId &channelId() const { return m_channelId; }
    bool hasSeveralChannels() const { return m_hasSeveralChannels; }
    /// Sets the channels to search, and runs the filter. Requires hasSeveralChannels().
    void setChannels(const std::vector<ChannelId> &ids);
    /// Like setChannels(), but a hidden browser waits for catchUp().
    void followChannels(const std::vector<ChannelId> &ids);
    /// Reads the changes of channels that were put off while hidden. Showing it does that too.
    void catchUp();
    /// Puts `widget` in front of the filter, and takes ownership of it.
    void addScopeWidget(QWidget *widget);
    /// Lets the table of changes name steps, by replaying messages. `service` must outlive this.
    void setPreviewService(PreviewService &service, HistoryService &history);
    /// Sets the key that encrypts the saved searches. There are none without it.
    void setSearchKey(const SecretKey &key);
    /// Starts writing all matches to a CSV file; see ListExport.
    void exportList(const QString &path);
    View view() const;
    void setView(View view);
    /// Shows a message and selects its row. If the row is not loaded and no filter is set, the
    /// table is filtered by that ID.
    void showMessage(MessageId id);
    /// Filters by `statuses`, at `connector` if given. Passing neither clears the filter.
    void setFilter(const std::vector<MessageStatus> &statuses, std::optional<MetaDataId> connector);
    /// Sets the filter text and runs it.
    void setFilterText(const QString &line);
    QString filterText() const;
    const SearchChips &chips() const;
    /// Returns the names of the destinations that the shown search is about, if it names any.
    QStringList searchedDestinations() const;
    /// Opens Reprocess for all matches, once the filter has found some.
    void reprocessMatches();

    MessageTableView *table() const { return m_table; }
    MessagePanes *panes() const { return m_panes; }
    /// Returns the ID of the message in the panes, or 0 if there is none.
    MessageId shownMessage() const;
    /// Describes the field at the caret. Empty while the panes are not to be seen.
    QString statusText() const;

    MessageActions *messageActions() const { return m_actions; }

Q_SIGNALS:
    /// A filter has been run, so searchedDestinations() may have changed.
    void searchStarted();
    /// shownMessage() changed.
    void shownChanged();
    /// statusText() may have changed.
    void statusTextChanged();
    /// The user wants to compare two messages.
    void comparisonRequested(const QString &firstChannel, millrace::MessageId first,
                             const QString &secondChannel, millrace::MessageId second);
    /// The user wants to search all channels for `filter`.
    void widerSearchRequested(const QString &filter);
    /// The user wants to open the script line that an error refers to.
    void scriptRequested(const QString &channelId, millrace::MetaDataId connector,
                         const millrace::SourceLocation &location);
    /// The user wants to open the channel's message storage settings.
    void storageRequested(const QString &channelId);
    /// The user wants the menu of a warning, at the global `position`.
    void warningMenuRequested(const QString &channelId, const millrace::Diagnostic &warning,
                              const QPoint &position);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void addViewCommands();
    void updateSplit();
    void compare();
    void connectSearchBar();
    void addSearchAids();
    Result<std::vector<MessageQuery>> queriesOf(const QString &line) const;
    void connectActions();
    void connectState();
    void followChanges();
    void highlightMatches();
    int rowsInView() const;
    void updateState();
    void showEmpty();
    void updateActions();
    JobScope jobScope();
    void addOutcomesTo(JobScope &scope) const;
    QWidget *buildFormArea();
    void closeForm();
    /// Puts a comparison with the previewed content in the place of the message panes.
    void showPreview(const std::vector<ReprocessPlan> &plans);
    void closePreview();
    void restoreFiveStages();
    void leaveSearch(const QString &next);
    void connectTable();
    QWidget *withPeopleRow(QWidget *body);
    void buildReports();
    void showView();
    void loadReport();
    void showCurrentGroup();
    void listGroup(const QString &moreTerms);
    std::optional<MessageQuery> sameCauseQuery() const;
    void enterChannel(const ChannelId &id);
    void noteChanged(const ChannelId &id);
    QModelIndex rowOf(MessageId id) const;
    void loadChannel();
    void runFilter();
    void listMatches();
    void refresh();
    void jobEnded();
    void dropShown();
    void rowsArrived();
    void selectPendingRow();
    void revealRow(const QModelIndex &row);
    void searchById(MessageId id);
    void loadMessage(MessageId id);
    void restoreLayout();
    void restoreColumns();
    void connectFieldColumns();
    QList<QAction *> createSharingCommands();
    void copyReport(MetaDataId connector);
    void showUnmatched();
    void saveLayout() const;
    QString settingsKey(const char *name) const;

    ChannelService &m_channelService;
    MessageService &m_messageService;
    const bool m_hasSeveralChannels;
    std::vector<ChannelId> m_searchedIds;
    std::vector<ChannelConfig> m_searched; ///< Those of m_searchedIds that exist.
    QHash<ChannelId, QString> m_channelNames;
    std::vector<MessageQuery> m_queries; ///< Of the filter that the table shows.
    QSet<ChannelId> m_changed; ///< Since the last refresh.
    ChannelId m_channelId;
    ChannelConfig m_channel;
    PendingSelection m_pendingSelection;
    bool m_owesFiveStages = false; ///< Whether a form has switched the panes to Raw and Sent.
    int m_tableHeight = 0; ///< The most that the user wants it to take, or 0.
    std::optional<std::vector<ChannelId>> m_waitingIds; ///< From followChannels().
    bool m_channelsWait = false; ///< Whether channels have changed while hidden.
    bool m_refreshWaits = false;
    bool m_mayHaveOutdatedRows = false;
    QString m_formLine; ///< The filter with which the Reprocess form was opened.
    QString m_ranLine; ///< The filter that the table shows.
    bool m_isRefused = false; ///< Whether that is invalid, so that the table is empty.

    QAction *m_compare = nullptr;
    SearchBar *m_searchBar;
    FilterLine *m_filterLine;
    MessageActions *m_actions;
    MessageBar *m_failedBar = nullptr;
    ListArea *m_list = nullptr;
    MessageListModel *m_model = nullptr;
    MessageTableView *m_table = nullptr;
    MessagePanes *m_panes = nullptr;
    QSplitter *m_splitter = nullptr;
    QStackedWidget *m_body = nullptr; ///< Holds m_splitter and m_fields.
    QStackedWidget *m_viewer = nullptr; ///< The message panes, and at times a PreviewComparison.
    QTabBar *m_views = nullptr;
    ErrorGroupsView *m_errorGroups = nullptr;
    FieldsView *m_fields = nullptr;
    bool m_reprocessesMatches = false; ///< reprocessMatches() is waiting for the first rows.
    MessageLoader *m_loader = nullptr;
    SearchStatus *m_status = nullptr;
    FacetPanel *m_facets = nullptr;
    ChipRemovals *m_removals = nullptr;
    PeopleRow *m_people = nullptr;
    FieldColumns *m_fieldColumns = nullptr;
    MessageBar *m_unmatchedBar = nullptr;
    MessageBar *m_sharingBar = nullptr; ///< Says that a report has been copied.
    QList<QAction *> m_reportActions;
    MessageReports *m_reports = nullptr;
    QTimer *m_refreshPause; ///< Limits refreshes to four per second.
    /// Declared last so that it is destroyed first, which waits for running conversions.
    QThreadPool m_conversions;
    EmptyState *m_empty = nullptr;
    QWidget *m_reprocessButton = nullptr;
};

} // namespace millrace::ui
