// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/revisions/files_page.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/editor/revisions/changes_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

QString issueName(const FolderIssue &issue)
{
    switch (issue.itemKind) {
    case FolderItemKind::Channel: break;
    case FolderItemKind::GlobalScripts: return FilesPage::tr("Global scripts");
    case FolderItemKind::CodeTemplates: return FilesPage::tr("Code templates");
    case FolderItemKind::Alerts: return FilesPage::tr("Alerts");
    case FolderItemKind::Groups: return FilesPage::tr("Groups");
    case FolderItemKind::Tags: return FilesPage::tr("Tags");
    case FolderItemKind::DocumentTypes: return FilesPage::tr("Document types");
    case FolderItemKind::LookupTables: return FilesPage::tr("Lookup tables");
    case FolderItemKind::As4: return FilesPage::tr("AS4 policies and profiles");
    }
    return issue.name.isEmpty() ? issue.path : issue.name;
}

// Returns a label and an explanation.
std::pair<QString, QString> issueTexts(const FolderIssue &issue)
{
    switch (issue.kind) {
    case FolderIssue::Kind::Conflict:
        return {FilesPage::tr("Conflict"),
                !issue.workspace ? FilesPage::tr("This is no longer in the workspace, but still in "
                                                 "the files.")
                    : !issue.files
                    ? FilesPage::tr("This was changed in the workspace and deleted in the files.")
                    : FilesPage::tr("This was changed both in the workspace and in the files.")};
    case FolderIssue::Kind::NeedsReview:
        return {FilesPage::tr("Needs review"),
                issue.error.isEmpty()
                    ? FilesPage::tr("The change in the files can affect other channels.")
                    : issue.error};
    case FolderIssue::Kind::Deleted:
        return {FilesPage::tr("Deleted"), FilesPage::tr("This was deleted in the files.")};
    case FolderIssue::Kind::SetAside:
        return {FilesPage::tr("Files missing"),
                FilesPage::tr("This channel is disabled and keeps its messages. When its files "
                              "return, deploy it to deliver what is queued.")};
    case FolderIssue::Kind::HasSecrets:
        return {FilesPage::tr("Contains passwords"),
                FilesPage::tr(
                    "The files would contain new passwords as plain text. Move them to "
                    "the configuration map, or use the workspace's version to write them anyway.")};
    case FolderIssue::Kind::Error: break;
    }
    return {FilesPage::tr("Error"), issue.error};
}

bool isDeletedChannel(const FolderIssue &issue)
{
    return issue.itemKind == FolderItemKind::Channel && !issue.files && issue.error.isEmpty();
}

QString secretsWarning(const QStringList &places)
{
    constexpr qsizetype maxListed = 10;
    QStringList lines = places.mid(0, maxListed);
    if (places.size() > maxListed)
        lines << u"…"_s;
    lines.prepend(FilesPage::tr("These lines may contain a password, token or key. Move it to the "
                                "configuration map before you commit."));
    return lines.join(u'\n');
}

QLabel *makeParagraph(const QString &name, QWidget *parent)
{
    auto *label = new QLabel(parent);
    label->setObjectName(name);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setMargin(scaled(12, parent));
    label->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return label;
}

} // namespace

FilesPage::FilesPage(FolderService &service, QWidget *parent)
    : Page(parent), m_service(service), m_bar(new MessageBar(this))
{
    setObjectName(u"filesPage"_s);
    CompactRow *tools = makeToolRow(this);
    QAction *choose = addToolCommand(tools, u"files.link"_s, tr("Link a folder…"), u"folder"_s);
    m_synchronize = addToolCommand(tools, u"files.synchronize"_s, tr("Synchronize now"),
                                   u"refresh"_s);
    m_trust = addToolCommand(tools, u"files.trust"_s, tr("Trust this folder…"), u"check"_s);
    m_unlink = addToolCommand(tools, u"files.unlink"_s, tr("Unlink"), u"close"_s);
    m_summary = makeParagraph(u"filesSummary"_s, this);

    m_issues = new QSplitter(this);
    m_table = new QTreeWidget(m_issues);
    m_table->setObjectName(u"fileIssues"_s);
    m_table->setAccessibleName(tr("Items that differ"));
    m_table->setHeaderLabels({tr("Item"), tr("State")});
    m_table->header()->resizeSection(0, scaled(180, this));
    m_table->setRootIsDecorated(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setItemDelegate(new TextDelegate(m_table));
    keepSelectionHighlighted(m_table);
    m_issues->addWidget(makeDetails());
    m_issues->setStretchFactor(1, 1);
    m_issues->setChildrenCollapsible(false);
    m_issues->setSizes({scaled(320, this), scaled(800, this)});

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(tools);
    column->addWidget(m_summary);
    column->addWidget(m_issues, 1);
    m_empty = new EmptyState(
        u"folder"_s, tr("No folder is linked"),
        QStringList{
            tr("Keep channels, code and tests as plain files for git, in an empty folder or a "
               "clone."),
            tr("Changes on either side reach the other, and nothing is deployed."),
            {},
            tr("The files hold templates and test messages, but no stored messages."),
            tr("They leave out the configuration map and passwords, except that files in "
               "mirthSync's format can have passwords as plain text.")}
            .join(u'\n'),
        this);
    m_empty->setButton(choose);
    m_empty->setReplaced({tools, m_summary});
    column->addWidget(m_empty, 1);
    column->addStretch();

    // A shortcut, because the view of the differences would take the key for itself.
    new QShortcut(
        QKeySequence::Cancel, this, m_bar, [this] { m_bar->cancel(); },
        Qt::WidgetWithChildrenShortcut);
    connect(choose, &QAction::triggered, this, [this] {
        const QString folder = askForEngineFolder(this, {tr("Link a folder"), m_status.folder});
        if (!folder.isEmpty())
            link(folder);
    });
    connect(m_synchronize, &QAction::triggered, this,
            [this] { await(m_service.synchronize(), tr("The files were not synchronized.")); });
    connect(m_trust, &QAction::triggered, this, &FilesPage::changeTrust);
    connect(m_unlink, &QAction::triggered, this,
            [this] { await(m_service.unlink(), tr("The folder is still linked.")); });
    connect(m_table, &QTreeWidget::currentItemChanged, this, &FilesPage::showIssue);
    connect(&service, &FolderService::statusChanged, this, &FilesPage::reload);
    reload();
}

QWidget *FilesPage::makeDetails()
{
    auto *pane = new QWidget(this);
    m_explanation = makeParagraph(u"fileExplanation"_s, pane);
    m_changes = new ChangesView(pane);
    m_take = new QPushButton(tr("Use the files (+)"), pane);
    m_take->setObjectName(u"takeFiles"_s);
    m_keep = new QPushButton(tr("Use the workspace (−)"), pane);
    m_keep->setObjectName(u"keepWorkspace"_s);
    m_setAside = new QPushButton(tr("Undeploy and keep"), pane);
    m_setAside->setObjectName(u"setAside"_s);
    m_setAside->setToolTip(tr("Keep the channel and its messages until its files return"));
    connect(m_setAside, &QPushButton::clicked, this, [this] {
        const FolderIssue issue = *selectedIssue();
        await(m_service.setAside(issue.item), tr("%1 still differs.").arg(issueName(issue)));
    });

    connect(m_take, &QPushButton::clicked, this, &FilesPage::takeFiles);
    connect(m_keep, &QPushButton::clicked, this,
            [this] { resolve(*selectedIssue(), FolderSide::Workspace); });
    auto *buttons = new QHBoxLayout;
    buttons->setContentsMargins(scaled(12, this), scaled(8, this), scaled(12, this),
                                scaled(8, this));
    buttons->setSpacing(scaled(8, this));
    buttons->addWidget(m_setAside);
    buttons->addWidget(m_keep);
    buttons->addWidget(m_take);
    buttons->addStretch();
    auto *column = new QVBoxLayout(pane);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_explanation);
    column->addWidget(m_changes, 1);
    column->addLayout(buttons);
    return pane;
}

void FilesPage::link(const QString &folder)
{
    await(m_service.link(folder), tr("The folder was not linked."));
}

void FilesPage::await(const QFuture<Result<void>> &future, const QString &failure)
{
    m_askedAbout.reset();
    m_bar->dismiss();
    m_summary->setText(tr("Synchronizing…"));
    m_take->setEnabled(false);
    m_keep->setEnabled(false);
    m_setAside->setEnabled(false);
    whenReady(this, future, [this, failure](const Result<void> &outcome) {
        if (!outcome)
            m_bar->show(MessageBar::Kind::Error, failure, outcome.error().message);
        reload();
    });
}

void FilesPage::reload()
{
    const QString selected = selectedIssue() ? selectedIssue()->item : QString();
    m_status = m_service.status();
    const auto isAskedAbout = [this](const FolderIssue &issue) {
        return issue.item == m_askedAbout->item && isDeletedChannel(issue);
    };
    if (m_askedAbout && std::ranges::none_of(m_status.issues, isAskedAbout)) {
        m_askedAbout.reset();
        m_bar->dismiss();
    }
    const bool isLinked = !m_status.folder.isEmpty();
    m_synchronize->setEnabled(isLinked);
    m_unlink->setEnabled(isLinked);
    m_trust->setEnabled(isLinked);
    m_trust->setText(m_status.trust == FolderTrust::Trusted ? tr("Stop trusting")
                                                            : tr("Trust this folder…"));
    const QString folder = QDir::toNativeSeparators(m_status.folder);
    if (!m_status.error.isEmpty()) {
        m_summary->setText(tr("Nothing is synchronized with %1.").arg(folder) + u'\n'
                           + m_status.error);
    } else {
        m_summary->setText(m_status.issues.empty()
                               ? tr("The workspace and the files in %1 are the same.").arg(folder)
                               : tr("These items differ from the files in %1.").arg(folder));
    }
    if (!m_status.possibleSecrets.isEmpty())
        m_summary->setText(m_summary->text() + u"\n\n"_s
                           + secretsWarning(m_status.possibleSecrets));
    if (!m_status.omissions.isEmpty())
        m_summary->setText(m_summary->text() + u"\n\n"_s + m_status.omissions.join(u'\n'));

    m_empty->setEmpty(!isLinked && m_status.error.isEmpty());
    m_issues->setVisible(!m_status.issues.empty());
    {
        const QSignalBlocker blocker(m_table);
        m_table->clear();
        for (const FolderIssue &issue : m_status.issues) {
            auto *row = new QTreeWidgetItem(m_table,
                                            QStringList{issueName(issue), issueTexts(issue).first});
            row->setToolTip(0, issue.path);
            row->setData(
                1, TextColorTokenRole,
                int(issue.kind == FolderIssue::Kind::Error ? Token::Error : Token::Warning));
            if (issue.item == selected || !m_table->currentItem())
                m_table->setCurrentItem(row);
        }
    }
    showIssue();
}

const FolderIssue *FilesPage::selectedIssue() const
{
    const auto row = size_t(m_table->indexOfTopLevelItem(m_table->currentItem()));
    return row < m_status.issues.size() ? &m_status.issues[row] : nullptr;
}

void FilesPage::showIssue()
{
    const FolderIssue *issue = selectedIssue();
    m_take->setEnabled(issue && issue->canTakeFiles);
    m_keep->setEnabled(issue && issue->canKeepWorkspace);
    m_setAside->setVisible(issue && isDeletedChannel(*issue)
                           && issue->kind != FolderIssue::Kind::SetAside);
    m_setAside->setEnabled(true);
    if (!issue)
        return;
    m_explanation->setText(issueTexts(*issue).second);
    if (issue->kind == FolderIssue::Kind::Error && !issue->files)
        return m_changes->showNote(tr("The workspace is unchanged. Correct the file to continue."));
    std::vector<authoring::SettingDifference> tests;
    if (!issue->changedTests.isEmpty()) {
        tests.push_back({tr("Test files that differ"), {}});
        for (const QString &path : issue->changedTests)
            tests.back().lines << u"  "_s + path;
    }
    m_changes->compare(issue->workspace ? *issue->workspace : PropertyTree(),
                       issue->files ? *issue->files : PropertyTree(), tests);
}

void FilesPage::changeTrust()
{
    const auto set = [this](FolderTrust trust) {
        await(m_service.setTrust(trust), tr("Whether the folder is trusted was not changed."));
    };
    if (m_status.trust == FolderTrust::Trusted)
        return set(FolderTrust::Untrusted);
    m_askedAbout.reset();
    m_bar->ask(tr("Trust everyone who can change this folder?"),
               tr("Channels and code in its files then count as your own edits: previews and tests "
                  "run them without asking. Running channels still change only when you deploy."),
               {{tr("Trust the folder"), [set] { set(FolderTrust::Trusted); }}});
}

void FilesPage::takeFiles()
{
    const FolderIssue issue = *selectedIssue();
    if (!isDeletedChannel(issue))
        return resolve(issue, FolderSide::Files);
    m_askedAbout = issue;
    m_bar->ask(tr("Delete the channel %1?").arg(issueName(issue)),
               tr("It is undeployed, and its stored messages are deleted too."),
               {{tr("Delete"), [this, issue] { deleteChannel(issue); }}});
}

void FilesPage::deleteChannel(const FolderIssue &issue)
{
    m_bar->dismiss();
    const auto discard = [this, issue] {
        resolve(issue, FolderSide::Files, UndeliveredMessages::Discard);
    };
    whenReady(this, m_service.resolve(issue.item, issue.version, FolderSide::Files),
              [this, discard, name = issueName(issue)](const Result<void> &deleted) {
                  if (!deleted && deleted.error().code == ErrorCode::Conflict) {
                      m_bar->ask(tr("Discard the undelivered messages of %1?").arg(name),
                                 deleted.error().message,
                                 {{tr("Discard them and delete"), discard}});
                  } else if (!deleted) {
                      m_bar->show(MessageBar::Kind::Error, tr("%1 still differs.").arg(name),
                                  deleted.error().message);
                  }
                  reload();
              });
}

void FilesPage::resolve(const FolderIssue &issue, FolderSide side, UndeliveredMessages undelivered)
{
    await(m_service.resolve(issue.item, issue.version, side, undelivered),
          tr("%1 still differs.").arg(issueName(issue)));
}

} // namespace millrace::ui

#include "moc_files_page.cpp"
