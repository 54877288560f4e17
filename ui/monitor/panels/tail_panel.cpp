// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/tail_panel.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/dock_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/monitor/panels/bad_frame_dialog.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QScrollBar>
#include <QShortcut>
#include <QSortFilterProxyModel>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int pollMillis = 250;

QString levelWord(LogLevel level)
{
    switch (level) {
    case LogLevel::Debug: return TailPanel::tr("Debug");
    case LogLevel::Info: return TailPanel::tr("Info");
    case LogLevel::Warning: return TailPanel::tr("Warn");
    case LogLevel::Error: return TailPanel::tr("Error");
    }
    return {};
}

} // namespace

TailModel::TailModel(const QStringList &columns, int messageColumn, QObject *parent)
    : QAbstractTableModel(parent), m_columns(columns), m_messageColumn(messageColumn)
{}

void TailModel::append(const std::vector<TailRow> &rows)
{
    if (rows.empty())
        return;
    const int over = int(m_rows.size() + rows.size()) - limit;
    if (over > 0 && !m_rows.empty()) {
        const int gone = std::min(over, int(m_rows.size()));
        beginRemoveRows({}, 0, gone - 1);
        m_rows.erase(m_rows.begin(), m_rows.begin() + gone);
        endRemoveRows();
    }
    const int first = int(m_rows.size());
    beginInsertRows({}, first, first + int(rows.size()) - 1);
    m_rows.insert(m_rows.end(), rows.begin(), rows.end());
    endInsertRows();
}

void TailModel::clear()
{
    beginResetModel();
    m_rows.clear();
    endResetModel();
}

void TailModel::setMasked(bool isMasked)
{
    if (std::exchange(m_isMasked, isMasked) != isMasked && !m_rows.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

qint64 TailModel::count(LogLevel level) const
{
    return std::count_if(m_rows.begin(), m_rows.end(),
                         [&](const TailRow &row) { return row.level == level; });
}

int TailModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int TailModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_columns.size());
}

QVariant TailModel::data(const QModelIndex &index, int role) const
{
    const TailRow &row = m_rows[size_t(index.row())];
    const int column = index.column();
    const QString text = m_isMasked && column == row.cells.size() ? row.maskedText
                                                                  : row.cells.value(column - 1);
    const bool isLevel = column > 0 && column == 1 && row.cells.value(0) == levelWord(row.level);
    switch (role) {
    case Qt::DisplayRole: return column == 0 ? clockTime(row.time) : text;
    case Qt::ToolTipRole: return column == 0 ? dateAndTime(row.time) : text;
    case Qt::TextAlignmentRole:
        return int(column == m_messageColumn ? Qt::AlignRight | Qt::AlignVCenter
                                             : Qt::AlignLeft | Qt::AlignVCenter);
    case TextColorTokenRole:
        if (column == 0 || (column == 3 && column != m_messageColumn))
            return int(Token::Text2);
        if (column == m_messageColumn)
            return int(Token::Accent);
        if (isLevel || column == 1)
            return int(row.level == LogLevel::Error         ? Token::Error
                           : row.level == LogLevel::Warning ? Token::Warning
                                                            : Token::Text);
        return int(Token::Text);
    case IconRole:
        if (isLevel && row.level == LogLevel::Error)
            return u"error"_s;
        return isLevel && row.level == LogLevel::Warning ? u"warning"_s : QString();
    case LinkRole:
        return column == m_messageColumn && (row.message > 0 || row.badFrame.size > 0)
            && !row.channel.isEmpty();
    case LevelRole: return int(row.level);
    case ChannelIdRole: return row.channel;
    case MessageIdRole: return row.message;
    default: return {};
    }
}

QVariant TailModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::DisplayRole)
        return m_columns.value(section);
    if (role == Qt::TextAlignmentRole)
        return int(section == m_messageColumn ? Qt::AlignRight | Qt::AlignVCenter
                                              : Qt::AlignLeft | Qt::AlignVCenter);
    return {};
}

class TailProxy : public QSortFilterProxyModel
{
public:
    using QSortFilterProxyModel::QSortFilterProxyModel;

    void setText(const QString &text)
    {
        m_words = text.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
        invalidateFilter();
    }

    void setLevel(LogLevel level, bool shown)
    {
        m_levels[size_t(level)] = shown;
        invalidateFilter();
    }

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override
    {
        const QModelIndex first = sourceModel()->index(row, 0, parent);
        if (!m_levels[size_t(first.data(TailModel::LevelRole).toInt())])
            return false;
        QString text;
        for (int column = 0; column < sourceModel()->columnCount(); ++column)
            text += first.siblingAtColumn(column).data().toString() + QLatin1Char(' ');
        return std::all_of(m_words.begin(), m_words.end(), [&](const QString &word) {
            return text.contains(word, Qt::CaseInsensitive);
        });
    }

private:
    QStringList m_words;
    std::array<bool, 4> m_levels{true, true, true, true};
};

TailPanel::TailPanel(const QString &settingsName, const QStringList &columns, int messageColumn,
                     const QList<double> &widths, QWidget *parent)
    : QWidget(parent), m_settingsKey(settingsName + u"/header1"_s),
      m_model(new TailModel(columns, messageColumn, this)), m_proxy(new TailProxy(this)),
      m_header(new QHBoxLayout), m_filter(new FilterEdit(u"filter"_s, tr("Filter rows"), this)),
      m_view(new QTableView(this)), m_noMatch(makeDockNotice(this)),
      m_empty(new EmptyState(u"scroll"_s, {}, {}, this)), m_follow(new QToolButton(this))
{
    m_proxy->setSourceModel(m_model);
    m_filter->setObjectName(settingsName + u"Filter"_s);
    m_filter->setMinimumWidth(scaled(280, this));
    m_filter->setMaximumWidth(scaled(420, this));
    m_follow->setObjectName(settingsName + u"Follow"_s);
    m_follow->setText(tr("Follow"));
    m_follow->setIcon(icon(u"follow"_s));
    m_follow->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_follow->setCheckable(true);
    m_follow->setChecked(true);
    m_follow->setFocusPolicy(Qt::TabFocus);
    m_follow->setToolTip(tr("Keep the newest line in view"));
    auto *clear = new QToolButton(this);
    clear->setObjectName(settingsName + u"Clear"_s);
    clear->setText(tr("Clear"));
    clear->setIcon(icon(u"trash"_s));
    clear->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    clear->setFocusPolicy(Qt::TabFocus);
    clear->setToolTip(tr("Clear this panel; the log file is not changed"));

    m_header->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this),
                                 scaled(4, this));
    m_header->setSpacing(scaled(8, this));
    m_header->addWidget(m_filter, 1);
    m_header->addStretch();
    m_header->addWidget(m_follow);
    m_header->addWidget(clear);

    m_view->setObjectName(settingsName + u"Table"_s);
    setUpDockTable(m_view, m_proxy, widths, m_settingsKey);
    m_view->setAlternatingRowColors(true);
    if (messageColumn >= 0) {
        auto *link = new CountDelegate(m_view);
        m_view->setItemDelegateForColumn(messageColumn, link);
        const auto open = [this, messageColumn](const QModelIndex &index) {
            if (index.siblingAtColumn(messageColumn).data(LinkRole).toBool())
                openLink(m_model->row(m_proxy->mapToSource(index).row()));
        };
        connect(link, &CountDelegate::activated, this, open);
        connect(new QShortcut(Qt::Key_Return, m_view, nullptr, nullptr, Qt::WidgetShortcut),
                &QShortcut::activated, this, [this, open] { open(m_view->currentIndex()); });
    }

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_header);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_noMatch, 1);
    layout->addWidget(m_empty, 1);

    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setText(text);
        showEmptyState();
        followEnd();
    });
    connect(clear, &QToolButton::clicked, this, [this] {
        m_model->clear();
        rowsAdded();
        showEmptyState();
    });
    connect(m_follow, &QToolButton::toggled, this, &TailPanel::followEnd);
    connect(m_view->verticalScrollBar(), &QScrollBar::rangeChanged, this, &TailPanel::followEnd);
    // Only user scrolling toggles following. New rows change the range, not the value.
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] {
        const QScrollBar *bar = m_view->verticalScrollBar();
        m_follow->setChecked(bar->sliderPosition() >= bar->maximum());
    });
    auto *copy = new QShortcut(QKeySequence::Copy, m_view, nullptr, nullptr, Qt::WidgetShortcut);
    connect(copy, &QShortcut::activated, this, [this] {
        QStringList lines;
        for (const QModelIndex &index : m_view->selectionModel()->selectedRows()) {
            QStringList cells;
            for (int column = 0; column < m_proxy->columnCount(); ++column)
                cells << index.siblingAtColumn(column).data().toString();
            lines << cells.join(QLatin1Char('\t'));
        }
        QGuiApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
    });
    connect(&m_timer, &QTimer::timeout, this, &TailPanel::poll);
}

TailPanel::~TailPanel()
{
    saveDockTable(m_view, m_settingsKey);
}

void TailPanel::openLink(const TailRow &row)
{
    Q_EMIT messageRequested(row.channel, row.message);
}

void TailPanel::start()
{
    poll();
    showEmptyState();
    m_timer.start(pollMillis);
}

void TailPanel::setEmptyText(const QString &title, const QString &text)
{
    m_empty->setText(title, text);
}

void TailPanel::poll()
{
    if (!std::exchange(m_isRequesting, true))
        requestRows();
}

void TailPanel::addRows(const std::vector<TailRow> &rows)
{
    m_isRequesting = false;
    if (rows.empty())
        return;
    m_model->append(rows);
    rowsAdded();
    showEmptyState();
    followEnd();
}

void TailPanel::showEmptyState()
{
    const int count = m_model->rowCount();
    m_empty->setEmpty(count == 0);
    m_noMatch->setText(allHiddenText(count));
    m_noMatch->setVisible(count > 0 && m_proxy->rowCount() == 0);
    m_view->setVisible(m_proxy->rowCount() > 0);
}

void TailPanel::followEnd()
{
    if (m_follow->isChecked())
        m_view->scrollToBottom();
}

LogPanel::LogPanel(MonitorService &monitorService, const ChannelList &channels, QWidget *parent)
    : TailPanel(
          u"log"_s,
          {tr("Time"), tr("Level"), tr("Channel"), tr("Connector"), tr("Message"), tr("Text")}, 4,
          {104, 76, 240, 140, 76}, parent),
      m_monitorService(monitorService), m_channels(channels),
      m_levels(new SegmentedSwitch(SegmentedSwitch::Mode::Independent, this))
{
    view()->setAccessibleName(tr("Log"));
    setEmptyText(tr("Nothing has been logged yet"),
                 tr("What the engine and your scripts log appears here."));
    m_levels->setObjectName(u"logLevels"_s);
    const LogLevel levels[] = {LogLevel::Error, LogLevel::Warning, LogLevel::Info, LogLevel::Debug};
    m_levels->addSegment(tr("Error"), u"error"_s, tr("Failures that need attention"));
    m_levels->addSegment(tr("Warn"), u"warning"_s, tr("Problems after which the engine continued"));
    m_levels->addSegment(tr("Info"), u"info"_s, tr("Start and stop events"));
    m_levels->addSegment(tr("Debug"), {}, tr("Per-message details, logged only while this is on"));
    for (int at : {0, 1, 2})
        m_levels->setOn(at, true);
    proxy()->setLevel(LogLevel::Debug, false);
    connect(m_levels, &SegmentedSwitch::toggled, this, [this, levels](int index, bool on) {
        proxy()->setLevel(levels[index], on);
        if (levels[index] == LogLevel::Debug)
            m_monitorService.setLogLevel(on ? LogLevel::Debug : LogLevel::Info);
    });
    header()->insertWidget(1, m_levels);
    start();
}

void LogPanel::requestRows()
{
    const auto onResult = [this](const Result<std::vector<LogEntry>> &result) {
        result ? addEntries(*result) : addRows({});
    };
    whenReady(this, m_monitorService.logEntries(m_last), onResult, [this] { addRows({}); });
}

void LogPanel::addEntries(const std::vector<LogEntry> &entries)
{
    std::vector<TailRow> rows;
    for (const LogEntry &entry : entries) {
        m_last = entry.number;
        // A log entry may identify its channel by ID or by name. The link needs the ID.
        const QString channel = entry.field(u"channel");
        const QString name = m_channels.name(channel);
        TailRow row{entry.time,
                    entry.level,
                    {},
                    name.isEmpty() ? m_channels.idOf(channel) : channel,
                    entry.field(u"message").toLongLong()};
        QString text = entry.text;
        // An entry can be about any patient, so there are no known values to search for.
        row.maskedText = entry.logger == u"script"_s ? masked(text) : text;
        for (const LogField &field : entry.fields) {
            const QString key = QString::fromLatin1(field.key);
            // These have their own columns, and the reason includes the category.
            if (key == u"channel"_s || key == u"message"_s || key == u"connector"_s
                || key == u"category"_s)
                continue;
            text += u"  %1=%2"_s.arg(key, field.value);
            row.maskedText += u"  %1=%2"_s.arg(
                key, field.isConfidential ? maskedError(field.value) : field.value);
        }
        row.cells = {levelWord(entry.level), name.isEmpty() ? channel : name,
                     entry.field(u"connector"), row.message > 0 ? grouped(row.message) : QString(),
                     text};
        rows.push_back(std::move(row));
    }
    addRows(rows);
}

void LogPanel::rowsAdded()
{
    const qint64 errors = model()->count(LogLevel::Error);
    const qint64 warnings = model()->count(LogLevel::Warning);
    m_levels->setText(0, errors > 0 ? tr("Error %1").arg(grouped(errors)) : tr("Error"));
    m_levels->setText(1, warnings > 0 ? tr("Warn %1").arg(grouped(warnings)) : tr("Warn"));
    m_levels->setIconColorToken(0, errors > 0 ? Token::Error : Token::Text);
    m_levels->setIconColorToken(1, warnings > 0 ? Token::Warning : Token::Text);
    Q_EMIT countsChanged(errors, warnings);
}

ConnectionsPanel::ConnectionsPanel(MonitorService &monitorService, QWidget *parent)
    : TailPanel(u"connections"_s,
                {tr("Time"), tr("State"), tr("Channel"), tr("Connector"), tr("Bytes"), tr("Info")},
                4, {104, 148, 240, 148, 76}, parent),
      m_monitorService(monitorService)
{
    view()->setAccessibleName(tr("Connections"));
    setEmptyText(
        tr("No connections yet"),
        tr("Each time a connector connects, receives, sends or disconnects, it is listed here."));
    start();
}

void ConnectionsPanel::requestRows()
{
    const auto onResult = [this](const Result<std::vector<ConnectionEvent>> &result) {
        result ? addEvents(*result) : addRows({});
    };
    whenReady(this, m_monitorService.connectionEvents(m_last), onResult, [this] { addRows({}); });
}

void ConnectionsPanel::openLink(const TailRow &row)
{
    m_monitorService.recordEvent(u"View bad frame"_s, {{u"channelId"_s, row.channel}});
    auto *dialog = model()->isMasked()
        ? new BadFrameDialog(row.maskedText, maskedFrame(row.badFrame), this)
        : new BadFrameDialog(row.cells.last(), row.badFrame, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void ConnectionsPanel::addEvents(const std::vector<ConnectionEvent> &events)
{
    std::vector<TailRow> rows;
    for (const ConnectionEvent &event : events) {
        m_last = event.number;
        const LogLevel level = event.state == ConnectionState::Failure ? LogLevel::Error
                                                                       : LogLevel::Info;
        // Errors, file names and URLs may name a patient; peer addresses do not.
        const bool isConfidential = level == LogLevel::Error || event.text.contains(u'/');
        rows.push_back(
            {event.time,
             level,
             {connectionStateLabel(event.state), event.channelName,
              event.metaDataId == sourceMetaDataId ? tr("Source") : event.connectorName,
              event.badFrame.size > 0 ? grouped(event.badFrame.size) : QString(), event.text},
             event.channelId,
             0,
             isConfidential ? masked(event.text) : event.text,
             event.badFrame});
    }
    addRows(rows);
}

} // namespace millrace::ui

#include "moc_tail_panel.cpp"
