// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/events_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/filter_time.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/column_width.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/monitor/panels/event_model.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QSplitter>
#include <QTableView>
#include <QTextBrowser>
#include <QTimer>

namespace millrace::ui {

namespace {

// Returns a default span if the field is empty, and std::nullopt if its text cannot be parsed.
std::optional<FilterTimeSpan> readTimeField(QLineEdit *field)
{
    const QString text = field->text().trimmed();
    const std::optional<FilterTimeSpan> span = text.isEmpty()
        ? FilterTimeSpan()
        : readTimeSpan(text, QDateTime::currentDateTime());
    field->setProperty("invalid", !span);
    field->update();
    return span;
}

} // namespace

EventsPage::EventsPage(MonitorService &monitor, const ChannelList &channels, QWidget *parent)
    : Page(parent), m_monitor(monitor), m_channels(channels),
      m_model(new EventModel(monitor, channels, this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    QWidget *filterRow = makeFilterRow();
    m_splitter = new QSplitter(Qt::Vertical, this);
    makeTable();
    m_attributes = new QTextBrowser(m_splitter);
    m_attributes->setObjectName(u"eventAttributes"_s);
    m_attributes->setAccessibleName(tr("Attributes of the selected event"));
    onMaskChanged(this, [this] {
        m_table->viewport()->update();
        showAttributes();
    });

    m_attributes->setOpenLinks(false);
    connect(m_attributes, &QTextBrowser::anchorClicked, this, [this](const QUrl &link) {
        Q_EMIT navigationRequested(NavigationTarget::fromString(link.path(QUrl::FullyEncoded)));
    });

    m_attributes->setFrameShape(QFrame::NoFrame);
    m_attributes->document()->setDocumentMargin(scaled(10, this));
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setStretchFactor(0, 1);
    m_splitter->setSizes({scaled(440, this), scaled(170, this)});
    m_empty = new QLabel(this);
    m_empty->setObjectName(u"eventsEmpty"_s);
    m_empty->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_empty->setTextFormat(Qt::PlainText);
    m_empty->setWordWrap(true);
    m_empty->setMargin(scaled(12, this));
    m_empty->hide();
    m_bar = new MessageBar(this);
    m_bar->setObjectName(u"eventsBar"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(filterRow);
    layout->addWidget(m_splitter, 1);
    layout->addWidget(m_empty, 1);
    connect(m_model, &EventModel::loaded, this, &EventsPage::showResult);
}

QWidget *EventsPage::makeFilterRow()
{
    CompactRow *row = makeToolRow(this);
    row->layout()->setAlignment({});
    m_text = new FilterEdit(u"search"_s, tr("Name or attribute"), row);
    m_text->setObjectName(u"eventText"_s);
    m_text->setMinimumWidth(scaled(160, row));
    m_level = new QComboBox(row);
    m_level->setObjectName(u"eventLevel"_s);
    m_level->setAccessibleName(tr("Level"));
    m_level->addItems({tr("All levels"), tr("Warnings and errors"), tr("Errors")});
    m_outcome = new QComboBox(row);
    m_outcome->setObjectName(u"eventOutcome"_s);
    m_outcome->setAccessibleName(tr("Outcome"));
    m_outcome->addItems({tr("Any outcome"), tr("Success"), tr("Failure")});
    const auto makeTimeField = [row](const QString &name, const QString &label) {
        auto *field = new QLineEdit(row);
        field->setObjectName(name);
        field->setAccessibleName(label);
        field->setPlaceholderText(label);
        field->setToolTip(timeSpanExamples());
        field->setMaximumWidth(scaled(130, row));
        return field;
    };
    m_from = makeTimeField(u"eventFrom"_s, tr("From, such as 2h"));
    m_to = makeTimeField(u"eventTo"_s, tr("Until"));
    auto *layout = static_cast<QBoxLayout *>(row->layout());
    layout->addWidget(m_text, 1);
    for (QWidget *field : std::initializer_list<QWidget *>{m_level, m_outcome, m_from, m_to})
        layout->addWidget(field);
    m_ownViews = addToolCommand(row, u"events.ownViews"_s, tr("My activity"), u"watch"_s);
    m_ownViews->setToolTip(tr("Also list the messages that you have viewed and your searches. An "
                              "export always includes them."));
    m_ownViews->setCheckable(true);
    connect(m_ownViews, &QAction::toggled, this, &EventsPage::search);
    QAction *refresh = addToolCommand(row, u"events.refresh"_s, tr("Refresh"), u"refresh"_s);
    refresh->setShortcut(Qt::Key_F5);
    refresh->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_export = addToolCommand(row, u"events.export"_s, tr("Export…"), u"export"_s);

    auto *typingPause = new QTimer(this);
    typingPause->setSingleShot(true);
    typingPause->setInterval(300);
    connect(typingPause, &QTimer::timeout, this, &EventsPage::search);
    for (const QLineEdit *field : {m_text, m_from, m_to})
        connect(field, &QLineEdit::textChanged, typingPause, qOverload<>(&QTimer::start));
    for (const QComboBox *box : {m_level, m_outcome})
        connect(box, &QComboBox::currentIndexChanged, this, &EventsPage::search);
    connect(refresh, &QAction::triggered, this, &EventsPage::search);
    connect(m_export, &QAction::triggered, this, [this] {
        const PathQuestion question{.title = tr("Export the matching events"),
                                    .warning = tr("An existing file is replaced.")};
        const QString fileName = askForEnginePath(this, question, [this](const QString &caption) {
            return QFileDialog::getSaveFileName(this, caption, u"events.csv"_s,
                                                tr("CSV files (*.csv)"));
        });
        if (!fileName.isEmpty())
            exportFile(fileName);
    });
    return row;
}

void EventsPage::makeTable()
{
    // A QTreeView would fetch the next page at each layout, and so load the whole log.
    m_table = new QTableView(m_splitter);
    m_table->setObjectName(u"eventTable"_s);
    m_table->setAccessibleName(tr("Events"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new TextDelegate(m_table));
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setShowGrid(false);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->verticalHeader()->setMinimumSectionSize(scaled(26, this));
    m_table->verticalHeader()->setDefaultSectionSize(scaled(26, this));
    m_table->verticalHeader()->hide();
    QHeaderView *header = m_table->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setStretchLastSection(true);
    header->setHighlightSections(false);
    const QList<int> widths{146, 112, 220, 76, 90};
    for (int column = 0; column < widths.size(); ++column)
        m_table->setColumnWidth(column, titledColumnWidth(widths[column], header, column));
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &EventsPage::showAttributes);
}

NavigationTarget EventsPage::location() const
{
    return {PageId::Events};
}

void EventsPage::goTo(const NavigationTarget &)
{
    search();
}

QString EventsPage::title() const
{
    return tr("Events");
}

QString EventsPage::iconName() const
{
    return u"clock"_s;
}

QString EventsPage::statusText() const
{
    const QString count = grouped(m_model->rowCount());
    return m_model->hasOlderEvents() ? tr("Events: the latest %1; scroll down for more").arg(count)
                                     : tr("Events: %1").arg(count);
}

QString EventsPage::helpKeyword() const
{
    return u"Events"_s;
}

void EventsPage::search()
{
    const std::optional<FilterTimeSpan> from = readTimeField(m_from);
    const std::optional<FilterTimeSpan> to = readTimeField(m_to);
    if (!from || !to) {
        m_export->setEnabled(false);
        m_bar->show(MessageBar::Kind::Error,
                    tr("“%1” is not a time.").arg((from ? m_to : m_from)->text()),
                    timeSpanExamples());
        return;
    }

    m_bar->dismiss();
    EventQuery query;
    query.text = m_text->text().trimmed();
    query.level = EventLevel(m_level->currentIndex());
    if (m_outcome->currentIndex() > 0)
        query.outcome = EventOutcome(m_outcome->currentIndex() - 1);
    query.since = from->start;
    if (to->end != 0)
        query.until = to->end;
    m_model->setQuery(query,
                      m_ownViews->isChecked() ? EventModel::OwnViews::Shown
                                              : EventModel::OwnViews::Hidden);
}

void EventsPage::showResult(const QString &error)
{
    if (!error.isEmpty())
        m_bar->show(MessageBar::Kind::Error, tr("The events cannot be read."), error);
    const bool isEmpty = m_model->rowCount() == 0;
    m_empty->setText(error.isEmpty() ? tr("No events match the filter.") : QString());
    m_empty->setVisible(isEmpty);
    m_splitter->setVisible(!isEmpty);
    m_export->setEnabled(!isEmpty);
    if (!m_table->currentIndex().isValid())
        m_table->setCurrentIndex(m_model->index(0, 0));
    Q_EMIT statusTextChanged();
}

void EventsPage::showAttributes()
{
    if (!m_table->currentIndex().isValid())
        return m_attributes->clear();
    const ServerEvent &event = m_model->eventAt(m_table->currentIndex().row());
    QString html = u"<b>%1</b>&nbsp; %2<table cellspacing='2'>"_s.arg(event.name.toHtmlEscaped(),
                                                                      dateAndTime(event.time));
    const auto addRow = [&html](const QString &label, const QString &value) {
        html +=
            u"<tr><td style='padding-right: 16px; white-space: nowrap'>%1</td><td style='white-space: pre-wrap'>%2</td></tr>"_s
                .arg(label.toHtmlEscaped(), value);
    };
    for (const QString &name : event.attributes.keys()) {
        const bool repeatsChannel = (name == u"channel" || name == u"channelName")
            && event.attributes[name] == m_channels.name(event.attributes.value(u"channelId"_s));
        if (!repeatsChannel)
            addRow(EventModel::attributeLabel(name), attributeHtml(event, name));
    }
    addRow(tr("Event ID"), QString::number(event.id));
    addRow(tr("Server ID"), event.serverId.toHtmlEscaped());
    m_attributes->setHtml(html + u"</table>"_s);
}

// Channels and messages are links, as long as the channel exists.
QString EventsPage::attributeHtml(const ServerEvent &event, const QString &name) const
{
    const auto link = [](const QString &text, const NavigationTarget &target) {
        return u"<a href='%1'>%2</a>"_s.arg(target.toString(), text.toHtmlEscaped());
    };

    const QString value = EventModel::shownAttribute(event, name);
    const ChannelId channel = event.attributes.value(u"channelId"_s);
    const bool isChannels = name == u"channelId" || name == u"channels";
    const bool isMessages = (name == u"messageId" || name == u"messageIds")
        && m_channels.find(channel);
    if (!isChannels && !isMessages)
        return value.toHtmlEscaped();

    QStringList items = value.split(u',');
    for (QString &item : items) {
        item = item.trimmed();
        // A range such as "7-12" leads to its first message.
        const MessageId message = isMessages ? item.section(u'-', 0, 0).toLongLong() : 0;
        if (message > 0)
            item = link(item, {PageId::Messages, channel, MessagesPlace{.message = message}});
        else if (isChannels && m_channels.find(item))
            item = link(m_channels.name(item), {PageId::Channel, item});
        else
            item = item.toHtmlEscaped();
    }
    return items.join(u", "_s);
}

void EventsPage::exportFile(const QString &fileName)
{
    // The file dialog has already warned that an existing file is replaced.
    const QFuture<Result<qint64>> job = m_monitor.exportEvents(m_model->query(), fileName,
                                                               ExistingFile::Replace);
    m_bar->announce(MessageBar::Kind::Info, tr("Exporting…"), {},
                    {{tr("Cancel"), [job] { QFuture<Result<qint64>>(job).cancel(); }}});
    const auto showOutcome = [this, fileName](const Result<qint64> &count) {
        if (count)
            m_bar->show(MessageBar::Kind::Good, tr("Exported to %1.").arg(fileName),
                        tr("Events: %1").arg(grouped(*count)));
        else
            m_bar->show(MessageBar::Kind::Error, tr("Nothing was exported."),
                        count.error().message);
    };
    whenReady(this, job, showOutcome, [this] { m_bar->dismiss(); });
}

} // namespace millrace::ui

#include "moc_events_page.cpp"
