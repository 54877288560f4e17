// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/job_panel.h"

#include "engine/api/message_deletion.h"
#include "engine/api/message_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/people_row.h"
#include "ui/messages/reprocess/earlier_jobs.h"
#include "ui/messages/side_panel.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFileInfo>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QToolButton>

namespace millrace::ui {

namespace {

// Button IDs of the radio groups.
enum Resolution { Resolved, Reopened };
enum ResolutionSubject { OfFailures, OfWarnings };
enum ExportScope { WholeMessages, SingleContent, OieMessages }; // Export.

QString asFileName(QString name)
{
    for (QChar &c : name) {
        if (u"/\\:*?\"<>|"_s.contains(c))
            c = QLatin1Char('_');
    }
    return name;
}

// Returns a path in the home folder that does not exist yet.
QString unusedExportPath(const QString &channelName, const QString &suffix)
{
    const QString base = QDir::home().filePath(asFileName(channelName));
    QString path = base + suffix;
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = base + u'-' + QString::number(number) + suffix;
    return path;
}

QString counted(int messages)
{
    return messages == 1 ? JobPanel::tr("1 message")
                         : JobPanel::tr("%1 messages").arg(grouped(messages));
}

QWidget *inRow(QWidget *first, QWidget *second)
{
    auto *row = new QWidget;
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, row));
    layout->addWidget(first, 1);
    layout->addWidget(second);
    return row;
}

QString helpHeadingOf(JobPanel::Job job)
{
    switch (job) {
    case JobPanel::Job::TakeOut:
    case JobPanel::Job::Resolve: return u"Closing a failure"_s;
    case JobPanel::Job::Delete: return u"Deleting"_s;
    case JobPanel::Job::Export:
    case JobPanel::Job::Import: return u"Exporting and importing"_s;
    }
    return {};
}

} // namespace

JobPanel::JobPanel(MessageService &messageService, QWidget *parent)
    : QFrame(parent), m_messageService(messageService)
{
    setObjectName(u"jobPanel"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    hide();
}

void JobPanel::clear()
{
    m_counting.reset();
    delete m_body;
    m_body = nullptr;
    m_which = nullptr;
    m_severalPeople = nullptr;
    m_how = m_subject = nullptr;
    m_clearCounters = m_entireMessages = m_includeCredentials = m_deidentifies = nullptr;
    m_content = m_archive = nullptr;
    m_fileName = m_path = m_password = m_note = nullptr;
    m_meaning = m_undelivered = nullptr;
    m_start = nullptr;
}

void JobPanel::createBody(const QString &title)
{
    clear();
    setAccessibleName(title);
    m_body = new QWidget(this);
    layout()->addWidget(m_body);
}

void JobPanel::openEarlierJobs(const JobScope &scope)
{
    setProperty("helpKeyword", u"Jobs"_s);
    createBody(tr("Earlier jobs"));
    auto *jobs = new EarlierJobs(m_messageService, scope);
    auto *close = new LinkButton(tr("Close"));
    close->setObjectName(u"jobCancel"_s);
    connect(close, &QAbstractButton::clicked, this, &JobPanel::dismiss);
    jobs->header()->addButton(close);
    connect(jobs, &EarlierJobs::filterRequested, this, &JobPanel::filterRequested);
    connect(jobs, &EarlierJobs::resumeRequested, this, [this](const ReprocessJob &job) {
        dismiss();
        Q_EMIT resumeRequested(job);
    });

    auto *content = new QWidget;
    auto *top = new QVBoxLayout(content);
    top->setContentsMargins(0, 0, 0, 0);
    top->addWidget(jobs);
    top->addStretch(1);
    auto *column = new QVBoxLayout(m_body);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(createPanelScrollArea(content));
    show();
    Q_EMIT opened();
    close->setFocus(Qt::OtherFocusReason);
}

void JobPanel::setSameCause(const MessageQuery &query)
{
    constexpr auto sameCause = JobScope::Extent::SameCause;
    const bool isOffered = !isHidden() && m_which && m_which->offers(sameCause);
    if (!isOffered || !m_scope.replaceSameCause(query))
        return;

    m_which->setLabel(sameCause, m_scope.label(sameCause));
    describe();
    checkPeople();
}

void JobPanel::open(Job job, const JobScope &scope, const ChannelId &channel)
{
    m_job = job;
    m_scope = scope;
    const JobChannel state = scope.channel(channel);
    m_channel = state.config;
    m_isRunning = state.isRunning;
    m_files.clear();
    setProperty("helpKeyword", helpHeadingOf(job));
    static constexpr const char *titles[] = {
        QT_TR_NOOP("Take out of queue"), QT_TR_NOOP("Delete messages"),
        QT_TR_NOOP("Export messages"), QT_TR_NOOP("Import messages"),
        QT_TR_NOOP("Mark as resolved")};
    const QString title = tr(titles[int(job)]);
    createBody(title);
    m_rows = new QGridLayout;
    m_rows->setHorizontalSpacing(scaled(20, this));
    m_rows->setVerticalSpacing(scaled(8, this));
    m_rows->setColumnStretch(1, 1);
    QVBoxLayout *choices = createPanelLayout(this);
    choices->addLayout(m_rows);
    choices->addStretch();
    m_meaning = new ColorLabel(Token::Text);
    m_meaning->setObjectName(u"jobMeaning"_s);
    m_meaning->setWordWrap(true);
    m_meaning->setTextFormat(Qt::PlainText);
    if (job != Job::Import)
        addScope();
    switch (job) {
    case Job::TakeOut: addQueueWarning(); break;
    case Job::Delete: addDelete(); break;
    case Job::Export: addExport(); break;
    case Job::Import: addImport(); break;
    case Job::Resolve: addResolve(); break;
    }

    layOutSidePanel(m_body, title, choices, createFooter());
    describe();
    checkPeople();
    show();
    Q_EMIT opened();

    // The start button gets the focus only if the job is not destructive.
    if (m_path)
        m_path->setFocus(Qt::OtherFocusReason);
    else if (m_note)
        m_note->setFocus(Qt::OtherFocusReason);
    else if (job == Job::Delete || !m_start->isEnabled())
        m_which->setFocus(Qt::OtherFocusReason);
    else
        m_start->setFocus(Qt::OtherFocusReason);
}

void JobPanel::addRow(const QString &label, QWidget *widget)
{
    const int row = m_rows->rowCount();
    if (label.isEmpty()) // An empty label would keep the row's height when the widget is hidden.
        return m_rows->addWidget(widget, row, 0, 1, 2);

    m_rows->addWidget(widget, row, 1);
    auto *name = new QLabel(label);
    name->setForegroundRole(QPalette::PlaceholderText);
    name->setBuddy(widget);
    const bool hasSeveralLines = qobject_cast<QVBoxLayout *>(widget->layout()) != nullptr;
    m_rows->addWidget(name, row, 0, hasSeveralLines ? Qt::AlignTop : Qt::Alignment());
}

QButtonGroup *JobPanel::addChoices(const QString &label, const QString &objectName,
                                   const QStringList &choices)
{
    auto *row = new QWidget;
    auto *layout = new QVBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    auto *group = new QButtonGroup(row);
    for (const QString &choice : choices) {
        auto *button = new QRadioButton(choice);
        button->setObjectName(objectName + QString::number(group->buttons().size()));
        button->setAccessibleName(tr("%1: %2").arg(label, choice));
        group->addButton(button, int(group->buttons().size()));
        layout->addWidget(button);
    }
    group->button(0)->setChecked(true);
    connect(group, &QButtonGroup::idToggled, this, &JobPanel::describe);
    addRow(label, row);
    return group;
}

void JobPanel::addScope()
{
    using Extent = JobScope::Extent;
    std::vector<Extent> extents{Extent::Selected};
    if (!m_scope.hasSeveralChannels || m_job != Job::Delete)
        extents.push_back(Extent::Matching);
    if (m_job == Job::Resolve)
        extents.push_back(Extent::SameCause);

    m_which = new ScopeBox(m_scope, extents);
    m_which->setObjectName(u"jobScope"_s);
    m_which->setAccessibleName(tr("Messages"));
    connect(m_which, &QComboBox::currentIndexChanged, this, &JobPanel::describe);
    addRow(tr("Messages"), m_which);
    m_rows->setAlignment(m_which, Qt::AlignLeft);
}

void JobPanel::addQueueWarning()
{
    m_undelivered = new ColorLabel(Token::Warning);
    m_undelivered->setObjectName(u"jobOvertaking"_s);
    m_undelivered->setWordWrap(true);
    m_undelivered->setTextFormat(Qt::PlainText);
}

void JobPanel::addResolve()
{
    if (m_scope.mayHaveWarnings) {
        m_subject = addChoices(tr("Applies to"), u"appliesTo"_s, {tr("Failures"), tr("Warnings")});
        const bool prefersWarnings = !m_scope.mayHaveFailures
            || (m_scope.isSelectionOnlyWarned && !m_scope.isSelectionAutomatic)
            || std::ranges::any_of(m_scope.matching, &MessageQuery::asksForWarnings);
        m_subject->button(prefersWarnings ? OfWarnings : OfFailures)->setChecked(true);
    }

    m_how = addChoices(tr("Mark as"), u"how"_s, {tr("Resolved"), tr("Unresolved")});
    m_note = new QLineEdit;
    m_note->setObjectName(u"jobNote"_s);
    m_note->setAccessibleName(tr("Note"));
    m_note->setPlaceholderText(tr("How it was resolved, such as “Sent by fax”"));
    hideWhileMasked(m_note, [] { return true; });
    connect(m_note, &QLineEdit::textChanged, this,
            [this] { m_meaning->setText(describeResolve()); });
    connect(m_note, &QLineEdit::returnPressed, this, &JobPanel::start);
    addRow(tr("Note"), m_note);
}

void JobPanel::addDelete()
{
    m_clearCounters = new QCheckBox(tr("Also clear current statistics"));
    m_clearCounters->setObjectName(u"clearCounters"_s);
    m_clearCounters->setAccessibleName(m_clearCounters->text());
    addRow({}, m_clearCounters);
    m_entireMessages = new QCheckBox(
        tr("Delete entire messages, even if only a destination matches"));
    m_entireMessages->setObjectName(u"entireMessages"_s);
    m_entireMessages->setAccessibleName(m_entireMessages->text());
    connect(m_entireMessages, &QCheckBox::toggled, this, &JobPanel::describe);
    addRow({}, m_entireMessages);
    m_undelivered = new ColorLabel(Token::Text2);
    m_undelivered->setObjectName(u"jobUndelivered"_s);
    m_undelivered->setWordWrap(true);
    m_undelivered->setTextFormat(Qt::PlainText);
}

void JobPanel::addPath(const QString &label)
{
    m_path = new QLineEdit;
    m_path->setObjectName(u"jobPath"_s);
    m_path->setAccessibleName(label);
    auto *browse = new QPushButton(tr("Browse…"));
    browse->setObjectName(u"jobBrowse"_s);
    connect(browse, &QPushButton::clicked, this,
            [this] { Q_EMIT browseRequested(m_job, exportsToFolder()); });
    connect(m_path, &QLineEdit::textChanged, this, &JobPanel::describe);
    connect(m_path, &QLineEdit::returnPressed, this, [this] {
        if (replacesFile())
            m_start->setFocus(Qt::OtherFocusReason);
        else
            start();
    });
    addRow(label, inRow(m_path, browse));
}

void JobPanel::addExport()
{
    m_deidentifies = new QCheckBox(tr("De-identify"));
    m_deidentifies->setObjectName(u"jobDeidentify"_s);
    m_deidentifies->setAccessibleName(m_deidentifies->text());
    addRow(tr("Patient data"), m_deidentifies);

    m_how = addChoices(tr("Format"), u"how"_s,
                       {tr("Complete messages (can be imported)"),
                        tr("One content type, one file per message"),
                        tr("Complete messages for OIE")});
    m_content = new QComboBox;
    m_content->setObjectName(u"jobContent"_s);
    m_content->setAccessibleName(tr("Content"));
    m_content->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    std::vector<MetaDataId> connectors{sourceMetaDataId};
    for (const ConnectorConfig &destination : m_channel.destinations)
        connectors.push_back(destination.metaDataId);
    for (const MetaDataId connector : connectors) {
        std::vector<ContentType> types = stagesOf(connector);
        types.insert(types.end(),
                     {ContentType::SourceMap, ContentType::ChannelMap, ContentType::ConnectorMap,
                      ContentType::ResponseMap});
        for (const ContentType type : types)
            m_content->addItem(stageTitle(m_channel, {connector, type}),
                               QVariant::fromValue(QPair<int, int>(connector, int(type))));
    }

    m_fileName = new QLineEdit(u"${messageId}.txt"_s);
    m_fileName->setObjectName(u"jobFileName"_s);
    m_fileName->setAccessibleName(tr("File name pattern"));
    m_fileName->setToolTip(
        tr("May contain ${messageId}, ${connector}, ${channelId} and ${channelName}"));
    connect(m_fileName, &QLineEdit::textChanged, this, &JobPanel::describe);
    connect(m_content, &QComboBox::currentIndexChanged, this, &JobPanel::describe);
    addRow(tr("Content"), m_content);
    addRow(tr("File pattern"), m_fileName);
    const int patternRow = m_rows->rowCount() - 1;

    m_archive = new QComboBox;
    m_archive->setObjectName(u"jobArchive"_s);
    m_archive->setAccessibleName(tr("Archive"));

    // In the order of ExportRequest::Archive. The data is the suffix of the file name.
    m_archive->addItem(tr("None"), u".messages"_s);
    for (const QString &format : {u"zip"_s, u"tar.gz"_s, u"tar.bz2"_s})
        m_archive->addItem(format, QString(u'.' + format));
    QWidget *packing = inRow(m_archive, createPassword(tr("Password (optional, zip only)")));
    auto *packingLayout = static_cast<QBoxLayout *>(packing->layout());
    packingLayout->setStretch(0, 0);
    packingLayout->setStretch(1, 1);
    addRow(tr("Archive"), packing);
    addPath(tr("To"));
    m_includeCredentials = new QCheckBox(tr("Include credentials from HTTP headers"));
    m_includeCredentials->setObjectName(u"includeCredentials"_s);
    m_includeCredentials->setAccessibleName(m_includeCredentials->text());
    addRow({}, m_includeCredentials);
    auto *privacy = new QLabel;
    privacy->setObjectName(u"jobPrivacy"_s);
    privacy->setWordWrap(true);
    addRow({}, privacy);

    const auto showChoices = [this, patternRow, privacy] {
        // Until the rows are in the panel, showing a widget would open it as a window.
        const auto show = [](QWidget *widget, bool isShown) {
            if (!isShown || widget->parentWidget())
                widget->setVisible(isShown);
        };
        const auto showRow = [this, show](int row, bool isShown) {
            for (const int column : {0, 1})
                show(m_rows->itemAtPosition(row, column)->widget(), isShown);
        };
        const bool deidentifies = m_deidentifies->isChecked();
        showRow(patternRow - 2, !deidentifies); // The format.
        showRow(patternRow - 1, exportsOneContent());
        showRow(patternRow, exportsOneContent());
        show(m_includeCredentials, !deidentifies);
        privacy->setText(
            deidentifies
                ? tr("Only the Raw content of HL7 v2 messages is written. Names, numbers and dates "
                     "are replaced. Free text, documents and Z segments are emptied. Codes, "
                     "results "
                     "and facilities stay, so read the files before you pass them on.")
                : tr("Patient data is not masked in the files, even with Mask on. For a ticket, "
                     "use "
                     "Copy as report."));
        suggestExportPath();
    };
    showChoices();
    connect(m_archive, &QComboBox::currentIndexChanged, this, &JobPanel::suggestExportPath);
    connect(m_deidentifies, &QCheckBox::toggled, this, showChoices);
    connect(m_how, &QButtonGroup::idToggled, this, showChoices);
}

// Files, archives and folders need different default names.
void JobPanel::suggestExportPath()
{
    const QString suffix = exportsToFolder() ? QString() : m_archive->currentData().toString();
    if (engineHost(*this).isEmpty())
        m_path->setText(
            unusedExportPath(m_scope.hasSeveralChannels ? u"search"_s : m_channel.name, suffix));
    describe();
}

QLineEdit *JobPanel::createPassword(const QString &placeholder)
{
    m_password = new QLineEdit;
    m_password->setObjectName(u"jobPassword"_s);
    m_password->setAccessibleName(tr("Password"));
    m_password->setPlaceholderText(placeholder);
    m_password->setEchoMode(QLineEdit::Password);
    connect(m_password, &QLineEdit::textChanged, this, &JobPanel::describe);
    return m_password;
}

void JobPanel::addImport()
{
    addPath(tr("From"));
    m_path->setPlaceholderText(tr("Exported message files, an archive or a folder"));
    addRow(tr("Password"), createPassword(tr("For an encrypted zip file")));
}

QLayout *JobPanel::createFooter()
{
    m_start = new QPushButton;
    m_start->setObjectName(u"jobStart"_s);
    m_start->setProperty("primary", true);
    m_start->setAutoDefault(true);
    auto *cancel = new QPushButton(tr("Cancel"));
    cancel->setObjectName(u"jobCancel"_s);
    connect(m_start, &QPushButton::clicked, this, &JobPanel::start);
    connect(cancel, &QAbstractButton::clicked, this, &JobPanel::dismiss);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_start);
    buttons->addWidget(cancel);
    buttons->addStretch();

    QVBoxLayout *footer = createPanelLayout(this);
    if (m_which) {
        m_severalPeople = new SeveralPeopleLabel(m_messageService);
        footer->addWidget(m_severalPeople);
        connect(m_which, &QComboBox::currentIndexChanged, this, &JobPanel::checkPeople);
    }
    footer->addWidget(m_meaning);
    if (m_undelivered)
        footer->addWidget(m_undelivered);
    footer->addLayout(buttons);
    return footer;
}

bool JobPanel::worksOnSelection() const
{
    return m_which && extent() == JobScope::Extent::Selected;
}

QString JobPanel::messagesText() const
{
    if (worksOnSelection())
        return m_scope.selectedCount() == 1
            ? tr("message %1").arg(m_scope.selected.begin()->second.front())
            : counted(m_scope.selectedCount());
    if (extent() == JobScope::Extent::SameCause)
        return m_scope.isCauseOfWarning() ? tr("all with this warning")
                                          : tr("all that failed this way");
    if (m_scope.filter.isEmpty())
        return tr("all messages");
    return m_scope.isCounted ? counted(m_scope.found) : tr("all messages that match");
}

JobScope::Extent JobPanel::extent() const
{
    return m_which->extent();
}

void JobPanel::checkPeople()
{
    if (m_severalPeople)
        m_severalPeople->check(m_scope, m_scope.seenSelections(extent()));
}

void JobPanel::describe()
{
    if (!m_start) // The form is still being built.
        return;
    m_start->setEnabled(true);
    switch (m_job) {
    case Job::TakeOut: m_meaning->setText(describeTakeOut()); break;
    case Job::Resolve: m_meaning->setText(describeResolve()); break;
    case Job::Delete: m_meaning->setText(describeDelete()); break;
    case Job::Export: m_meaning->setText(describeExport()); break;
    case Job::Import: m_meaning->setText(describeImport()); break;
    }
}

std::vector<TakeOutRequest> JobPanel::takeOutRequests() const
{
    std::vector<TakeOutRequest> requests;
    for (const MessageSelection &messages : m_scope.seenSelections(extent())) {
        TakeOutRequest request{messages};
        // In the list of one queue, a selected message stays in its other queues.
        const auto listed = std::ranges::find(m_scope.matching, messages.query.channelId,
                                              &MessageQuery::channelId);
        if (listed != m_scope.matching.end() && !listed->connectors.empty())
            request.destinations = listed->connectors;
        requests.push_back(request);
    }
    return requests;
}

// Says what would leave which queue. Nothing can be taken out until all channels have answered.
void JobPanel::countQueued()
{
    m_counting = std::make_unique<QObject>();
    m_undelivered->hide();
    std::vector<TakeOutRequest> requests = takeOutRequests();
    const auto remaining = std::make_shared<size_t>(requests.size());
    const auto lines = std::make_shared<QStringList>();
    const auto add = [this, remaining, lines](const ChannelId &channel,
                                              const Result<std::vector<TakenOut>> &queues) {
        // A channel that was never deployed has no messages.
        if (!queues && queues.error().code != ErrorCode::NotFound)
            return m_meaning->setText(queues.error().message);
        for (const TakenOut &queue : queues ? *queues : std::vector<TakenOut>()) {
            *lines += tr("Takes %1 out of the queue of “%2”. Later messages that will then be sent "
                         "first: %3.")
                          .arg(counted(int(queue.messages)),
                               m_scope.destinationName(channel, queue.metaDataId),
                               grouped(queue.overtaking));
        }
        if (--*remaining > 0)
            return;

        m_undelivered->setText(lines->isEmpty() ? tr("None of them is in a destination's queue.")
                                                : lines->join(u'\n'));
        m_undelivered->show();
        m_start->setEnabled(!lines->isEmpty());
    };

    for (TakeOutRequest &request : requests) {
        request.action = TakeOutRequest::Action::OnlyCount;
        whenReady(m_counting.get(), m_messageService.takeOutOfQueue(request),
                  [add, channel = request.messages.query.channelId](
                      const Result<std::vector<TakenOut>> &queues) { add(channel, queues); });
    }
}

QString JobPanel::describeTakeOut()
{
    m_start->setText(tr("Take out of queue"));
    m_start->setEnabled(false);
    countQueued();
    return tr(
        "A message that is taken out becomes a failure, which you can reprocess or resolve later. "
        "To correct it without changing the order, use Reprocess instead.");
}

bool JobPanel::resolvesWarnings() const
{
    if (extent() == JobScope::Extent::SameCause)
        return m_scope.isCauseOfWarning();
    return m_subject && m_subject->checkedId() == OfWarnings;
}

std::vector<ResolveRequest> JobPanel::resolveRequests() const
{
    using enum ResolveRequest::Action;
    using Subject = ResolveRequest::Subject;
    std::vector<ResolveRequest> requests;
    for (MessageSelection &messages : m_scope.seenSelections(extent())) {
        // In the list of one warning, a selected message keeps its other warnings.
        const auto listed = std::ranges::find(m_scope.matching, messages.query.channelId,
                                              &MessageQuery::channelId);
        if (messages.ids && resolvesWarnings() && listed != m_scope.matching.end()) {
            messages.query.warningCauses = listed->warningCauses;
            messages.query.contents = listed->contents;
            messages.query.connectors = listed->connectors;
        } else if (messages.ids) { // The list does not show the failures of other destinations.
            messages.query.connectors = m_scope.searchedDestinations(messages.query.channelId);
        }

        requests.push_back({.messages = std::move(messages),
                            .action = m_how->checkedId() == Resolved ? Resolve : Reopen,
                            .note = m_note->text(),
                            .subject = resolvesWarnings() ? Subject::Warnings : Subject::Failures});
    }
    return requests;
}

QString JobPanel::describeResolve()
{
    if (m_subject) { // A cause is either that of a failure or that of a warning.
        const QSignalBlocker quiet(m_subject);
        QAbstractButton *chosen = m_subject->button(resolvesWarnings() ? OfWarnings : OfFailures);
        chosen->setChecked(true);
        chosen->parentWidget()->setEnabled(extent() != JobScope::Extent::SameCause);
    }

    const bool resolves = m_how->checkedId() == Resolved;
    m_note->setEnabled(resolves);
    m_start->setText((resolves ? tr("Resolve %1") : tr("Reopen %1")).arg(messagesText()));
    m_start->setEnabled(!resolves || !m_note->text().trimmed().isEmpty());
    if (resolvesWarnings()) {
        return resolves ? tr("These warnings are no longer counted. Failures and waiting messages "
                             "stay as they are.")
                        : tr("Warnings that a user has resolved are counted again.");
    }

    QString meaning = resolves
        ? tr("Nothing is sent. These failures are no longer counted, and Reprocess can then only "
             "send copies of them. Their statuses and statistics stay as they are.")
        : tr("Failures that a user has resolved count as failed again.");
    if (resolves && m_scope.mayHaveQueued)
        meaning += u' '
            + tr("Waiting messages stay in their queues. To stop their attempts, use Take out of "
                 "queue.");
    if (extent() != JobScope::Extent::SameCause || m_scope.sameCauseElsewhere.empty())
        return meaning;
    QStringList others;
    for (const MessageQuery &query : m_scope.sameCauseElsewhere)
        others += m_scope.channel(query.channelId).config.name;
    return meaning + u'\n' + tr("This includes the same failure in %1.").arg(others.join(u", "_s));
}

bool JobPanel::deletesAll() const
{
    return !worksOnSelection() && m_scope.filter.isEmpty();
}

DeleteRequest JobPanel::deleteRequest() const
{
    DeleteRequest request{selection()};
    if (m_entireMessages->isChecked())
        request.connectors = std::vector{sourceMetaDataId};
    return request;
}

QString JobPanel::describeDelete()
{
    m_start->setText(tr("Delete %1").arg(messagesText()));
    m_clearCounters->setVisible(deletesAll());
    m_entireMessages->setVisible(deletionExtent({selection()}) != DeletionExtent::Messages);
    countUndelivered();
    if (deletesAll())
        return m_isRunning
            ? tr("All stored messages of the channel are permanently deleted. The channel is "
                 "stopped and restarted.")
            : tr("All stored messages of the channel are permanently deleted.");

    QString text;
    switch (deletionExtent(deleteRequest())) {
    case DeletionExtent::Messages:
        text = tr("The messages are permanently deleted for all destinations, with their content, "
                  "attachments and metadata.");
        break;
    case DeletionExtent::Destinations:
        text = tr("The messages are permanently deleted for the destinations that match. Other "
                  "connectors keep their copies.");
        break;
    case DeletionExtent::Matches:
        text = tr("The messages are permanently deleted for the destinations that match, or "
                  "entirely if their source matches.");
        break;
    }

    return text + u' '
        + (m_isRunning
               ? tr("Statistics are kept, and so are messages that the source has not finished.")
               : tr("Statistics are kept."));
}

void JobPanel::countUndelivered()
{
    const DeleteRequest request = deleteRequest();
    const auto showCounts = [this](const Result<ConnectorCounts> &counts) {
        if (counts && counts->empty())
            return m_undelivered->setText(tr("None of them is waiting for delivery."));
        m_undelivered->setColorToken(Token::Error);
        if (!counts)
            return m_undelivered->setText(
                tr("Undelivered messages could not be counted: %1").arg(counts.error().message));
        QStringList parts;
        for (const auto &[id, count] : *counts) {
            const ConnectorConfig *connector = m_channel.connector(id);
            parts << tr("%1 for %2")
                         .arg(
                             grouped(count),
                             connectorLabel(id, connector ? connector->name : QString()).trimmed());
        }
        m_undelivered->setText(
            tr("This deletes undelivered messages: %1.").arg(parts.join(u", "_s)));
    };

    m_undelivered->setColorToken(Token::Text2);
    m_undelivered->setText(tr("Counting undelivered messages…"));
    m_counting = std::make_unique<QObject>();
    countUndeliveredDeletions(m_messageService, request,
                              m_isRunning && !deletesAll() ? UnprocessedMessages::Kept
                                                           : UnprocessedMessages::Deleted,
                              m_counting.get(), showCounts);
}

ExportRequest::Archive JobPanel::archive() const
{
    return ExportRequest::Archive(m_archive->currentIndex());
}

bool JobPanel::exportsOneContent() const
{
    return m_how->checkedId() == SingleContent && !m_deidentifies->isChecked();
}

bool JobPanel::exportsToFolder() const
{
    return m_job == Job::Export && (exportsOneContent() || m_deidentifies->isChecked())
        && archive() == ExportRequest::Archive::None;
}

bool JobPanel::replacesFile() const
{
    return m_job == Job::Export && !exportsToFolder() && engineHost(*this).isEmpty()
        && QFileInfo(m_path->text().trimmed()).isFile();
}

QString JobPanel::describeExport()
{
    m_start->setText(replacesFile() ? tr("Replace file") : tr("Export %1").arg(messagesText()));
    m_meaning->setColorToken(replacesFile() ? Token::Error : Token::Text);
    const QString path = m_path->text().trimmed();
    const QString host = engineHost(*this);
    const QFileInfo target(host.isEmpty() ? path : QString());
    const bool isFolder = exportsToFolder();
    const bool lacksPattern = exportsOneContent() && m_fileName->text().trimmed().isEmpty();
    m_start->setEnabled(!path.isEmpty() && !lacksPattern
                        && !(isFolder ? target.isFile() : target.isDir()));
    const bool isZip = archive() == ExportRequest::Archive::Zip;
    m_password->setEnabled(isZip);
    if (!isZip)
        m_password->clear();

    // In another channel, a destination's number belongs to another destination.
    const auto isElsewhere = [this](const MessageSelection &each) {
        return each.query.channelId != m_channel.id;
    };

    if (exportsOneContent()
        && m_content->currentData().value<QPair<int, int>>().first != sourceMetaDataId
        && std::ranges::any_of(selections(), isElsewhere)) {
        m_start->setEnabled(false);
        return tr("This destination belongs to “%1”. Select only messages of that channel.")
            .arg(m_channel.name);
    }

    if (path.isEmpty())
        return isFolder ? tr("Choose a folder to export to.") : tr("Choose a file to export to.");
    if (!host.isEmpty() && QDir::isRelativePath(path)) {
        m_start->setEnabled(false);
        return tr("Give an absolute path on %1.").arg(host);
    }
    if (!host.isEmpty())
        return tr("Writes to this path on %1. No existing file is replaced.").arg(host);
    if (isFolder && target.isFile())
        return tr("%1 is a file: a folder is needed.").arg(path);
    if (isFolder && m_deidentifies->isChecked())
        return tr("Writes one numbered file per message. No existing file is replaced.");
    if (isFolder)
        return tr("Writes the stored bytes, one file per message, in ID order. "
                  "No existing file is replaced.");
    if (target.isDir())
        return tr("%1 is a folder: a file is needed.").arg(path);
    if (target.isFile())
        return tr("The file already exists and will be replaced.");
    if (archive() == ExportRequest::Archive::None)
        return tr("Writes complete messages, including attachments, to one file in ID order.");

    return m_password->text().isEmpty()
        ? tr("Writes one file per message into the archive, which is not encrypted.")
        : tr("Writes one file per message into the archive and encrypts it with AES-256. File "
             "names stay readable.");
}

QString JobPanel::describeImport()
{
    m_start->setText(tr("Import"));
    const QString path = m_path->text().trimmed();
    m_start->setEnabled(!path.isEmpty());
    return tr("Each message is imported once, with a new ID beside its original one, and nothing "
              "is sent. Unfinished messages are imported as errors.");
}

void JobPanel::setPath(const QString &path)
{
    if (m_path)
        m_path->setText(path);
}

void JobPanel::setFiles(const QStringList &files)
{
    m_files = files;
    setPath(files.join(QLatin1String("; ")));
}

// Closes the panel immediately, so that pressing Enter twice cannot start two jobs.
void JobPanel::start()
{
    if (!m_start->isEnabled())
        return;

    const QString path = m_path ? m_path->text().trimmed() : QString();
    const QString password = m_password ? m_password->text() : QString();
    switch (m_job) {
    case Job::TakeOut:
        dismiss();
        Q_EMIT takeOutRequested(takeOutRequests());
        return;
    case Job::Resolve: {
        const std::vector<ResolveRequest> requests = resolveRequests();
        dismiss();
        Q_EMIT resolveRequested(requests);
        return;
    }
    case Job::Delete: {
        const bool isAll = deletesAll();
        const DeleteRequest request = deleteRequest();
        const bool clears = m_clearCounters->isChecked();
        dismiss();
        if (isAll)
            Q_EMIT deleteAllRequested(
                {m_channel.id, DeleteAllRequest::WhenRunning::StopAndRestart, clears});
        else
            Q_EMIT deleteRequested(request);
        return;
    }
    case Job::Export: {
        ExportRequest request{selections(), path};
        request.archive = archive();
        if (replacesFile() && m_start->text() == tr("Replace file")) // It may have appeared since.
            request.existing = ExistingFile::Replace;
        if (m_how->checkedId() == OieMessages)
            request.format = ExportRequest::Format::Oie;
        request.password = password;
        if (m_deidentifies->isChecked())
            request.patientData = ExportRequest::PatientData::Deidentified;
        else if (m_includeCredentials->isChecked())
            request.credentials = ExportRequest::Credentials::Included;
        if (exportsOneContent()) {
            const auto [connector, type] = m_content->currentData().value<QPair<int, int>>();
            request.content = ExportRequest::SingleContent{ContentType(type), connector,
                                                           m_fileName->text().trimmed()};
        }
        dismiss();
        Q_EMIT exportRequested(request);
        return;
    }
    case Job::Import: {
        const QStringList files = path == m_files.join(QLatin1String("; ")) ? m_files
                                                                            : QStringList(path);
        dismiss();
        Q_EMIT importRequested(files, password);
        return;
    }
    }
}

void JobPanel::dismiss()
{
    if (isHidden())
        return;
    m_counting.reset();
    hide();
    Q_EMIT dismissed();
}

void JobPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        dismiss();
    else
        QFrame::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_job_panel.cpp"
