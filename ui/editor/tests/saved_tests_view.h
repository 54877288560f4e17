// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"
#include "engine/base/latest_request.h"
#include "ui/editor/tests/test_display.h"

#include <QWidget>

#include <deque>

class QLabel;

namespace millrace::ui {

class ChannelList;
class EmptyState;
class TestDialog;
class ResultComparison;

/// Lists, runs and changes the saved tests of one channel or of all. The tests of one channel run
/// whenever they are loaded. Loading drops the results of what has changed since. Errors appear in
/// the view. UI thread only.
class SavedTestsView : public QWidget
{
    Q_OBJECT

public:
    using RunGuard = std::function<void(const std::function<void()> &run)>;

    /// An empty `channel` means all. The view's commands are its actions().
    /// `service` and `channels` must outlive the view.
    SavedTestsView(TestService &service, const ChannelList &channels, SetupLookup lookup,
                   const ChannelId &channel);
    ~SavedTestsView() override;

    /// Loads the tests again, and then selects the one in `folder` if that is not empty.
    void reload(const QString &folder = {});
    void setPatientText(PatientText shown);
    /// Sets a function that decides whether and when a run that the user asks for begins.
    void setRunGuard(RunGuard guard) { m_runGuard = std::move(guard); }
    /// Makes New test start with the sample that `lookup` returns.
    void setShownSample(ShownSampleLookup lookup) { m_shownSample = std::move(lookup); }
    /// Returns the toolbar, which the owner must place.
    QWidget *tools() const { return m_tools; }

Q_SIGNALS:
    /// The user wants to pick a stored message of the channel.
    void messagesRequested(const QString &channelId);

private:
    using Key = std::pair<ChannelId, QString>; ///< The channel and the test's folder.
    struct Entry
    {
        ChannelTest test;
        std::optional<TestOutcome> outcome = {};
        QTreeWidgetItem *item = nullptr;
    };
    using Entries = std::map<Key, Entry>;

    void addCommands();
    void showLoaded(Entries loaded);
    void dropOutdatedOutcomes(const ChannelId &channel, const PreviewSetup &setup);
    void showEntry(const Entry &entry);
    void showCurrent();
    void showVerdict(const Entry &entry);
    EmptyState *makeEmptyState();
    void updateCommands();
    Key currentKey() const;
    const Entry *currentEntry() const;

    void run(std::deque<Key> keys, SideEffects allowed = {});
    void runAll();
    void runCurrent();
    void runNext();
    void stop();

    TestDialog *edit(const ChannelId &channel, const ChannelTest &test);
    void change(const std::function<void(ChannelTest &)> &modify);
    void ignoreCurrentField();
    void reloadAndRun(const Key &key);
    void rename();
    void confirmRemoval();

    TestService &m_service;
    const ChannelList &m_channels;
    const SetupLookup m_lookup;
    const ChannelId m_channel;
    RunGuard m_runGuard = [](const std::function<void()> &run) { run(); };
    PatientText m_shown = PatientText::Shown;
    Entries m_entries;
    std::map<ChannelId, PreviewSetup> m_tested; ///< What the outcomes in m_entries are about.
    Key m_wanted; ///< To be selected once it is loaded.
    LatestRequest m_loading; ///< Tells the answers to earlier requests from current ones.
    QString m_loadError; ///< What the bar said when the tests could not be read.
    LatestRequest m_running;
    std::deque<Key> m_queue; ///< The first one is running.
    SideEffects m_allowed; ///< For the tests in m_queue.
    QFuture<Result<std::vector<SampleOutcome>>> m_test;
    QTreeWidget *m_list;
    ResultComparison *m_result;
    MessageBar *m_verdict;
    MessageBar *m_bar;
    QLabel *m_summary;
    QWidget *m_tools = nullptr;
    QAction *m_runAll = nullptr;
    QAction *m_run = nullptr;
    QAction *m_stop = nullptr;
    ShownSampleLookup m_shownSample;
    QAction *m_new = nullptr;
    QAction *m_edit = nullptr;
    QAction *m_rename = nullptr;
    QAction *m_delete = nullptr;
    QAction *m_accept = nullptr;
    QAction *m_ignore = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
