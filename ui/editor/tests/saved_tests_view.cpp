// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/saved_tests_view.h"

#include "engine/base/when_ready.h"
#include "engine/model/testing/test_equality.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/editor/review/effects/edit_review.h"
#include "ui/editor/review/effects/result_comparison.h"
#include "ui/editor/tests/test_dialog.h"

#include <QAction>
#include <QBoxLayout>
#include <QHeaderView>
#include <QInputDialog>
#include <QSplitter>
#include <QTreeWidget>

#include <set>

namespace millrace::ui {

namespace {

enum TestItemRole { TestChannelRole = Qt::UserRole, TestFolderRole };

// A changed field is in each later stage too, but counts once.
int failureCount(const TestOutcome &outcome)
{
    std::set<std::tuple<QString, std::optional<QString>, std::optional<QString>>> changes;
    for (const TestDifference &one : outcome.differences) {
        if (!one.isIgnored)
            changes.emplace(one.field.isEmpty() ? one.part : one.field, one.expected, one.actual);
    }
    return int(changes.size());
}

} // namespace

SavedTestsView::SavedTestsView(TestService &service, const ChannelList &channels,
                               SetupLookup lookup, const ChannelId &channel)
    : m_service(service), m_channels(channels), m_lookup(std::move(lookup)), m_channel(channel),
      m_list(makeResultTable(u"testList"_s, tr("Tests"), {tr("Test"), tr("Result")})),
      m_result(new ResultComparison), m_verdict(new MessageBar), m_bar(new MessageBar(this)),
      m_summary(new ElidedLabel)
{
    m_bar->setObjectName(u"testsBar"_s);
    m_summary->setObjectName(u"testSummary"_s);
    m_summary->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_list->setRootIsDecorated(channel.isEmpty());
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    showActionsInContextMenu(m_list);
    followMenuClicks(m_list);
    m_verdict->setObjectName(u"testBar"_s);
    m_verdict->setDismissable(false);
    m_verdict->setRole(MessageBar::Role::Content);
    auto *details = new QWidget;
    auto *rows = new QVBoxLayout(details);
    rows->setContentsMargins({});
    rows->setSpacing(0);
    rows->addWidget(m_verdict);
    rows->addWidget(m_result, 1);
    rows->addStretch();

    auto *columns = new QSplitter;
    columns->setChildrenCollapsible(false);
    columns->addWidget(m_list);
    columns->addWidget(details);
    columns->setStretchFactor(1, 1);
    columns->setSizes({scaled(400, this), scaled(600, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(columns, 1);
    setFocusProxy(m_list);
    addCommands();
    m_empty = makeEmptyState();
    m_empty->setReplaced({columns});
    layout->addWidget(m_empty, 1);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &SavedTestsView::showCurrent);
    connect(m_list, &QTreeWidget::itemActivated, m_edit, &QAction::trigger);
    connect(m_result, &ResultComparison::currentDifferenceChanged, this,
            &SavedTestsView::updateCommands);
    updateCommands();
}

SavedTestsView::~SavedTestsView()
{
    m_test.cancel();
    m_list->disconnect(this);
}

void SavedTestsView::addCommands()
{
    CompactRow *tools = makeToolRow(this);
    m_tools = tools;
    const auto addWithoutButton = [this](const QString &id, const QString &text) {
        auto *action = new QAction(text, this);
        action->setObjectName(id);
        addAction(action);
        return action;
    };
    m_runAll = addToolCommand(tools, u"tests.runAll"_s, tr("Run all"), u"start"_s);
    m_runAll->setShortcut(Qt::Key_F5);
    m_run = addWithoutButton(u"tests.run"_s, tr("Run this test"));
    m_run->setShortcut(Qt::CTRL | Qt::Key_Return);
    m_stop = addToolCommand(tools, u"tests.stop"_s, tr("Stop"), u"stop"_s);
    m_new = addToolCommand(tools, u"tests.new"_s, tr("New test…"), u"plus"_s);
    m_edit = addToolCommand(tools, u"tests.edit"_s, tr("Edit…"), u"settings"_s);
    m_rename = addWithoutButton(u"tests.rename"_s, tr("Rename test…"));
    m_delete = addToolCommand(tools, u"tests.delete"_s, tr("Delete"), u"trash"_s);
    m_accept = addWithoutButton(u"tests.accept"_s, tr("Accept the new result"));
    m_ignore = addWithoutButton(u"tests.ignore"_s, tr("Ignore this field"));
    tools->layout()->addWidget(m_summary);
    m_list->addActions({m_run, m_edit, m_rename, m_accept, m_delete});

    connect(m_runAll, &QAction::triggered, this, [this] { m_runGuard([this] { runAll(); }); });
    connect(m_run, &QAction::triggered, this, [this] {
        m_runGuard([this] {
            if (currentEntry()) // The files may have removed it.
                runCurrent();
        });
    });
    connect(m_stop, &QAction::triggered, this, &SavedTestsView::stop);
    connect(m_new, &QAction::triggered, this, [this] {
        const ChannelId channel = currentKey().first;
        const auto [test, message, isCopyOfStored] = m_shownSample ? m_shownSample(channel)
                                                                   : TestOrigin();
        TestDialog *dialog = edit(channel, test);
        if (message > 0)
            dialog->loadMessage(message);
        else if (isCopyOfStored)
            dialog->startDeidentified();
    });
    connect(m_edit, &QAction::triggered, this,
            [this] { edit(currentKey().first, currentEntry()->test); });
    connect(m_rename, &QAction::triggered, this, &SavedTestsView::rename);
    connect(m_delete, &QAction::triggered, this, &SavedTestsView::confirmRemoval);
    connect(m_accept, &QAction::triggered, this, [this] {
        change([this](ChannelTest &test) { test.expected = currentEntry()->outcome->actual; });
    });
    connect(m_ignore, &QAction::triggered, this, &SavedTestsView::ignoreCurrentField);
}

void SavedTestsView::setPatientText(PatientText shown)
{
    if (std::exchange(m_shown, shown) != shown)
        showCurrent();
}

void SavedTestsView::reload(const QString &folder)
{
    if (!folder.isEmpty())
        m_wanted = {m_channel, folder};
    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (m_channel.isEmpty() || channel.id == m_channel)
            ids.push_back(channel.id);
    }

    struct Loading
    {
        size_t missing = 0;
        Entries entries = {};
    };

    const auto loading = std::make_shared<Loading>(Loading{ids.size()});
    m_loading.discard();
    if (m_bar->text() == std::exchange(m_loadError, {}))
        m_bar->dismiss();
    if (ids.empty())
        showLoaded({});
    for (const ChannelId &id : ids) {
        whenReady(
            this, m_service.tests(id),
            m_loading.current().guard(
                [this, id, loading](const Result<std::vector<ChannelTest>> &tests) {
                    if (!tests) {
                        m_bar->show(MessageBar::Kind::Error,
                                    tr("The tests of %1 cannot be read.").arg(m_channels.name(id)),
                                    tests.error().message);
                        m_loadError = m_bar->text();
                    }
                    for (const ChannelTest &test : tests ? *tests : std::vector<ChannelTest>())
                        loading->entries[{id, test.folder}] = {test};
                    if (--loading->missing == 0)
                        showLoaded(std::move(loading->entries));
                }));
    }
}

void SavedTestsView::showLoaded(Entries loaded)
{
    const Key wanted = std::exchange(m_wanted, {});
    const Key selected = wanted.second.isEmpty() ? currentKey() : wanted;
    {
        const QSignalBlocker blocker(m_list);
        m_list->clear();
        for (const ChannelSnapshot &channel : m_channels.all()) {
            QTreeWidgetItem *parent = m_channel.isEmpty() ? nullptr : m_list->invisibleRootItem();
            for (auto at = loaded.lower_bound({channel.id, {}});
                 at != loaded.end() && at->first.first == channel.id; ++at) {
                auto &[key, entry] = *at;
                if (!parent) {
                    parent = new QTreeWidgetItem(m_list, QStringList(channel.name));
                    parent->setData(0, TestChannelRole, channel.id);
                    parent->setData(0, BoldRole, true);
                    parent->setExpanded(true);
                }
                entry.item = new QTreeWidgetItem(parent, QStringList(entry.test.name));
                entry.item->setData(0, TestChannelRole, key.first);
                entry.item->setData(0, TestFolderRole, key.second);
                // An outcome must not be accepted for a test that has changed since, nor for a
                // channel that may have been imported since.
                const auto old = m_entries.find(key);
                if (old != m_entries.end() && !channel.needsReview
                    && checksTheSame(old->second.test, entry.test))
                    entry.outcome = std::move(old->second.outcome);
                showEntry(entry);
                if (!m_list->currentItem() || key == selected)
                    m_list->setCurrentItem(entry.item);
            }
        }
        std::erase_if(loaded, [](const auto &each) { return !each.second.item; });
        m_entries = std::move(loaded);
    }

    for (const auto &[channel, setup] : m_tested)
        dropOutdatedOutcomes(channel, m_lookup(channel));
    showCurrent();

    // An imported channel runs only when the user asks for it.
    if (const ChannelSnapshot *own = m_channels.find(m_channel); own && !own->needsReview)
        runAll();
    else if (!wanted.second.isEmpty())
        runCurrent();
}

void SavedTestsView::dropOutdatedOutcomes(const ChannelId &channel, const PreviewSetup &setup)
{
    if (hasSameCode(m_tested[channel], setup))
        return;
    m_tested[channel] = setup;
    for (auto &[key, entry] : m_entries) {
        if (key.first != channel || !entry.outcome)
            continue;
        entry.outcome.reset();
        showEntry(entry);
        if (key == currentKey())
            showCurrent();
    }
}

void SavedTestsView::showEntry(const Entry &entry)
{
    const std::optional<TestOutcome> &outcome = entry.outcome;
    const bool passed = outcome && outcome->passed();
    const Token ink = !outcome ? Token::Text2 : passed ? Token::Good : Token::Error;
    entry.item->setData(0, IconRole, !outcome ? u"flask"_s : passed ? u"check"_s : u"error"_s);
    entry.item->setData(0, IconColorTokenRole, int(ink));
    entry.item->setData(1, TextColorTokenRole, int(ink));
    entry.item->setText(1, !outcome ? tr("Not run") : passed ? tr("Passed") : tr("Failed"));
}

SavedTestsView::Key SavedTestsView::currentKey() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item
        ? Key(item->data(0, TestChannelRole).toString(), item->data(0, TestFolderRole).toString())
        : Key(m_channel, {});
}

const SavedTestsView::Entry *SavedTestsView::currentEntry() const
{
    const auto found = m_entries.find(currentKey());
    return found == m_entries.end() ? nullptr : &found->second;
}

void SavedTestsView::showCurrent()
{
    const Entry *entry = currentEntry();
    m_verdict->dismiss();
    m_result->setVisible(entry && entry->test.damage.isEmpty());
    if (entry) {
        const ReviewedMessage reviewed = reviewedTest(entry->test, entry->outcome);
        m_result->setMessage(reviewed, m_lookup(currentKey().first), reviewed.effects.front());
        showVerdict(*entry);
    }
    m_empty->setEmpty(m_entries.empty() && m_loadError.isEmpty());
    updateCommands();
}

void SavedTestsView::showVerdict(const Entry &entry)
{
    if (!entry.outcome)
        return;

    const TestOutcome &outcome = *entry.outcome;
    // A recording is made in the dialog, where the user sees what will be saved.
    std::vector<MessageBar::Link> links = permissionLinks(
        this, outcome.obstacle, {m_allowed}, [this](RunPermission permission) {
            if (permission.recorded)
                edit(currentKey().first, currentEntry()->test)->record(permission);
            else
                run({currentKey()}, permission.allowed);
        });
    if (!outcome.obstacle.text.isEmpty()) {
        m_verdict->show(MessageBar::Kind::Error, tr("The test could not run."),
                        obstacleText(outcome.obstacle, m_shown), std::move(links));
    } else if (outcome.passed()) {
        constexpr size_t maxDifferences = 3; // The preview lists all of them.
        const std::vector<OieDifference> &differences = outcome.oieDifferences;
        QStringList details;
        for (size_t at = 0; at < std::min(maxDifferences, differences.size()); ++at)
            details += differences[at].sentence(m_lookup(currentKey().first).channel);
        for (const ScriptPosition &script : outcome.scriptsNotRun)
            details += scriptNotRunText(script, m_lookup(currentKey().first).channel) + u'.';
        if (!entry.test.ignored.isEmpty())
            details += tr("Ignored: %1").arg(entry.test.ignored.join(u", "_s));
        m_verdict->show(differences.empty() ? MessageBar::Kind::Good : MessageBar::Kind::Warning,
                        tr("Passed."), details.join(u' '));
    } else {
        for (QAction *action : {m_ignore, m_accept})
            links.push_back({action->text(), [action] { action->trigger(); }});
        m_verdict->show(MessageBar::Kind::Warning, tr("The test expects a different result."),
                        tr("%n difference(s).", nullptr, failureCount(outcome)), std::move(links));
    }
}

EmptyState *SavedTestsView::makeEmptyState()
{
    auto *empty = new EmptyState(
        u"flask"_s, tr("No tests yet"),
        tr("A test keeps a message and the results that the channel should produce. Select a "
           "message in the Message Browser, and choose Save as test."),
        this);
    empty->setButton(tr("Show messages"), [this] { Q_EMIT messagesRequested(m_channel); });
    empty->hideDisabledButtonsOf(m_tools);
    return empty;
}

void SavedTestsView::updateCommands()
{
    const Entry *entry = currentEntry();
    const bool isIntact = entry && entry->test.damage.isEmpty();
    const bool differs = isIntact && entry->outcome && failureCount(*entry->outcome) > 0;
    m_runAll->setEnabled(!m_entries.empty());
    m_run->setEnabled(m_list->currentItem() != nullptr);
    m_stop->setEnabled(!m_queue.empty());
    m_new->setEnabled(!currentKey().first.isEmpty());
    m_edit->setEnabled(isIntact);
    m_rename->setEnabled(isIntact);
    m_delete->setEnabled(entry != nullptr);
    m_accept->setEnabled(differs);
    m_ignore->setEnabled(differs && m_result->currentDifference());

    int passed = 0;
    int failed = 0;
    for (const auto &[key, each] : m_entries) {
        if (each.outcome)
            ++(each.outcome->passed() ? passed : failed);
    }
    m_summary->setText(!m_queue.empty() ? tr("Running, %1 left…").arg(m_queue.size())
                           : passed + failed > 0
                           ? tr("%1 passed, %2 failed").arg(passed).arg(failed)
                           : QString());
}

void SavedTestsView::runAll()
{
    std::deque<Key> keys;
    for (const auto &[key, entry] : m_entries)
        keys.push_back(key);
    run(std::move(keys));
}

// The row of a channel stands for its tests.
void SavedTestsView::runCurrent()
{
    const Key current = currentKey();
    std::deque<Key> keys;
    for (const auto &[key, entry] : m_entries) {
        if (key == current || (current.second.isEmpty() && key.first == current.first))
            keys.push_back(key);
    }
    run(std::move(keys));
}

void SavedTestsView::run(std::deque<Key> keys, SideEffects allowed)
{
    stop();
    m_queue = std::move(keys);
    m_allowed = allowed;
    runNext();
}

void SavedTestsView::stop()
{
    m_running.discard();
    m_test.cancel();
    m_queue.clear();
    updateCommands();
}

void SavedTestsView::runNext()
{
    std::erase_if(m_queue, [this](const Key &key) { return !m_entries.contains(key); });
    updateCommands();
    if (m_queue.empty())
        return;

    const ChannelId channel = m_queue.front().first;
    SampleRequest request{m_lookup(channel)};
    request.setup.allowed = m_allowed;
    dropOutdatedOutcomes(channel, request.setup);

    qsizetype bytes = 0;
    for (const Key &key : m_queue) {
        if (key.first != channel || bytes >= SampleRequest::advisedBytes)
            break;
        request.samples.push_back({SampleInput::Kind::Test, m_entries[key].test});
        bytes += m_entries[key].test.input.size();
    }

    const auto take = [this, request](const Result<std::vector<SampleOutcome>> &outcomes) {
        for (size_t at = 0; at < request.samples.size(); ++at) {
            const Key key = m_queue.front();
            m_queue.pop_front();
            const auto found = m_entries.find(key);
            if (found == m_entries.end()
                || !checksTheSame(found->second.test, *request.samples[at].test)
                || !hasSameCode(m_tested[key.first], request.setup))
                continue;

            found->second.outcome = outcomes ? *outcomes->at(at).test
                                             : TestOutcome{{outcomes.error().message}};
            showEntry(found->second);
            if (key == currentKey())
                showCurrent();
        }
        runNext();
    };
    m_test = m_service.runSamples(request);
    whenReady(this, m_test, m_running.current().guard(take));
}

TestDialog *SavedTestsView::edit(const ChannelId &channel, const ChannelTest &test)
{
    auto *dialog = new TestDialog(m_service, m_lookup(channel), {test}, m_shown, this);
    connect(dialog, &TestDialog::saved, this,
            [this, channel](const QString &folder) { reloadAndRun({channel, folder}); });
    m_list->setFocus(); // The focus returns there when the dialog closes.
    dialog->open();
    return dialog;
}

void SavedTestsView::change(const std::function<void(ChannelTest &)> &modify)
{
    const Entry *entry = currentEntry();
    if (!entry)
        return;
    ChannelTest test = entry->test;
    modify(test);
    const ChannelId channel = currentKey().first;
    whenReady(this, m_service.saveTest(channel, test, entry->test),
              [this, channel](const Result<QString> &folder) {
                  if (folder)
                      reloadAndRun({channel, *folder});
                  else
                      m_bar->show(MessageBar::Kind::Error, tr("The test was not saved."),
                                  folder.error().message);
              });
}

// A changed field usually shows up again in each destination.
void SavedTestsView::ignoreCurrentField()
{
    const TestDifference &current = *m_result->currentDifference();
    change([this, &current](ChannelTest &test) {
        for (const TestDifference &other : currentEntry()->outcome->differences) {
            const bool isSame = other.field == current.field
                && (!current.field.isEmpty() || other.part == current.part);
            if (isSame && !other.isIgnored)
                test.ignored += other.path();
        }
    });
}

void SavedTestsView::reloadAndRun(const Key &key)
{
    m_bar->dismiss();
    m_wanted = key;
    reload();
}

void SavedTestsView::rename()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Rename test"));
    dialog->setLabelText(tr("Name"));
    dialog->setOkButtonText(tr("Rename"));
    dialog->setTextValue(currentEntry()->test.name);
    connect(dialog, &QInputDialog::textValueSelected, this,
            [this, key = currentKey()](const QString &name) {
                if (key == currentKey())
                    change([&name](ChannelTest &test) { test.name = name.trimmed(); });
            });
    dialog->open();
}

void SavedTestsView::confirmRemoval()
{
    const auto remove = [this, key = currentKey(), test = currentEntry()->test] {
        m_bar->dismiss();
        whenReady(this, m_service.removeTest(key.first, key.second, test),
                  [this](const Result<void> &removed) {
                      if (removed)
                          reload();
                      else
                          m_bar->show(MessageBar::Kind::Error, tr("The test was not deleted."),
                                      removed.error().message);
                  });
    };
    m_bar->ask(tr("Delete the test %1?").arg(currentEntry()->test.name), {},
               {{tr("Delete"), remove}});
}

} // namespace millrace::ui

#include "moc_saved_tests_view.cpp"
