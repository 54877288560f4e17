// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/changes/changes_page.h"

#include "engine/api/history_service.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QRegularExpression>
#include <QTimer>
#include <QVBoxLayout>

#include <array>

namespace millrace::ui {

namespace {

constexpr int twoLineChangeHeight = 40; // In pixels at the base font.
constexpr int changeWrapsRole = Qt::UserRole + 1; // Whether the row needs two lines.

// Long paths begin alike, and differ at their ends.
class PathEndDelegate : public SmallRowDelegate
{
public:
    using SmallRowDelegate::SmallRowDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QSize size = SmallRowDelegate::sizeHint(option, index);
        if (index.data(changeWrapsRole).toBool())
            size.setHeight(scaled(twoLineChangeHeight, option.font));
        return size;
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        SmallRowDelegate::initStyleOption(option, index);
        if (option->text.section(u' ', 0, 0).contains(u'/'))
            option->textElideMode = Qt::ElideLeft;
    }
};

// A step matters more than its line, so "Step 1, line 2" becomes "Step 1" before it is cut.
QString withoutLineOfStep(const QString &authors)
{
    static const QRegularExpression line(uR"(, \D+ \d+)"_s);
    return QString(authors).remove(line);
}

class AuthorDelegate : public SmallRowDelegate
{
public:
    using SmallRowDelegate::SmallRowDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        SmallRowDelegate::initStyleOption(option, index);
        const bool wraps = index.siblingAtColumn(ChangesPage::Field).data(changeWrapsRole).toBool();
        const int width = option->fontMetrics.horizontalAdvance(option->text)
            + scaled(12, option->font);
        if (!wraps && option->rect.isValid() && width > option->rect.width())
            option->text = withoutLineOfStep(option->text);
    }
};

} // namespace

ChangesPage::ChangesPage(QWidget *parent)
    : QWidget(parent), m_table(createNameValueTree(By + 1, tr("Changed fields"), this, Sent)),
      m_notice(new QLabel), m_pause(new QTimer(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_table->setObjectName(u"changedFields"_s);
    m_table->setItemDelegateForColumn(Field, new PathEndDelegate(m_table));
    m_table->setItemDelegateForColumn(By, new AuthorDelegate(m_table));
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(false);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->header()->setFixedHeight(scaled(24, this));
    m_table->installEventFilter(this);
    m_table->viewport()->installEventFilter(this);
    m_notice->setObjectName(u"changesNotice"_s);
    m_notice->setWordWrap(true);
    m_notice->setContentsMargins(scaled(12, this), scaled(6, this), scaled(12, this),
                                 scaled(6, this));
    m_notice->setForegroundRole(QPalette::PlaceholderText);
    m_notice->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_notice);

    m_pause->setSingleShot(true);
    m_pause->setInterval(150);
    connect(m_pause, &QTimer::timeout, this, [this] {
        if (isVisible())
            startReplay();
    });
    connect(m_table, &QTreeWidget::itemSelectionChanged, this, [this] {
        if (const QList<QTreeWidgetItem *> rows = m_table->selectedItems(); !rows.isEmpty())
            Q_EMIT fieldChosen(m_changes.fields[size_t(m_table->indexOfTopLevelItem(rows[0]))]);
    });
    connect(m_table, &QTreeWidget::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == By)
            openAuthor(index);
    });
    fill();
}

void ChangesPage::setMessage(const Message *message, const ChannelConfig &channel,
                             MetaDataId destination, std::shared_ptr<const PatientMask> mask)
{
    // Reprocessing can overwrite a message, which gives its source a new date.
    const auto identity = [](const Message &stored, const ChannelConfig &config) {
        const ConnectorMessage *source = findConnector(stored, sourceMetaDataId);
        return std::tuple(config.id, config.revision, stored.messageId,
                          source ? source->receivedDate : 0);
    };

    if (!message || !m_subject
        || identity(*message, channel) != identity(m_subject->message, m_subject->channel))
        m_replayed.reset();
    m_running.cancel();
    m_hasStartedReplay = false;
    m_pause->stop();
    m_subject = message
        ? std::make_shared<const Subject>(Subject{*message, channel, destination, std::move(mask)})
        : nullptr;
    m_latest.discard();
    m_table->clear();
    m_changes = {};
    fill();
    if (!m_subject)
        return;

    m_notice->setText(tr("Reading…"));
    compare();
}

void ChangesPage::compare()
{
    qsizetype bytes = contentSize(m_subject->message);
    for (size_t at = 0; m_replayed && at < m_replayed->result.elements.size(); ++at)
        bytes += m_replayed->result.elements[at].after.size();
    runInlineOrAsync(
        this, bytes,
        [subject = m_subject, replayed = m_replayed] {
            return messageChanges(subject->message, subject->channel, subject->destination,
                                  subject->mask.get(), replayed.get());
        },
        m_latest.start().guard([this](const MessageChanges &changes) {
            m_changes = changes;
            fill();
            m_pause->start();
        }));
}

void ChangesPage::showEvent(QShowEvent *)
{
    m_pause->start();
}

void ChangesPage::startReplay()
{
    if (!m_replay || !m_changes.wantsReplay || m_replayed
        || std::exchange(m_hasStartedReplay, true))
        return;

    const ConnectorMessage *source = findConnector(m_subject->message, sourceMetaDataId);
    if (source->revision == 0 || source->revision == m_subject->channel.revision)
        replay(m_subject->channel);
    else if (m_history && !m_subject->message.importId)
        replayRevision(source->revision, source->receivedDate);
}

// A revision that has processed a message here was deployed here, so its code is trusted.
void ChangesPage::replayRevision(qint64 revision, Timestamp received)
{
    const HistorySubject subject{HistorySubject::Kind::Channel, m_subject->channel.id};
    const auto run = [this, ticket = m_latest.current()](const Result<PropertyTree> &document) {
        if (ticket.isStale() || !document)
            return;
        if (const Result<ChannelConfig> channel = authoring::readChannel(*document))
            replay(*channel);
    };
    // One that was saved after the message only has the same number.
    const auto hasRun = [=](const Revision &each) {
        return each.number == revision && each.time <= received;
    };
    whenReady(this, m_history->revisions(subject),
              [=, this](const Result<std::vector<Revision>> &all) {
                  if (all && std::ranges::any_of(*all, hasRun))
                      whenReady(this, m_history->document(subject, revision), run);
              });
}

void ChangesPage::replay(const ChannelConfig &channel)
{
    const auto started = m_replay(m_subject->message, channel);
    if (!started)
        return;

    std::exchange(m_running, *started).cancel();
    whenReady(this, m_running,
              [this, channel, ticket = m_latest.current()](const Result<PreviewResult> &result) {
                  if (ticket.isStale() || !result)
                      return;
                  m_replayed = std::make_shared<const MessageReplay>(
                      MessageReplay{channel, *result});
                  compare();
              });
}

void ChangesPage::markRow(int row)
{
    const QSignalBlocker blocker(this);
    m_table->setCurrentItem(m_table->topLevelItem(row));
    if (row < 0)
        m_table->clearSelection();
}

void ChangesPage::chooseNext(int step)
{
    const int count = m_table->topLevelItemCount();
    if (count == 0)
        return;

    int row = step > 0 ? 0 : count - 1;
    if (const QList<QTreeWidgetItem *> chosen = m_table->selectedItems(); !chosen.isEmpty())
        row = (m_table->indexOfTopLevelItem(chosen[0]) + step + count) % count;
    markRow(row);
    Q_EMIT fieldChosen(m_changes.fields[size_t(row)]);
}

// Existing rows are reused, so that the selection stays when the replay names the steps.
void ChangesPage::fill()
{
    m_table->setHeaderLabels(
        {tr("Field"), tr("Received"), contentLabel(m_changes.lastStage), tr("By")});
    const Tokens &tokens = Tokens::of(palette());
    if (size_t(m_table->topLevelItemCount()) > m_changes.fields.size())
        m_table->clear();

    int row = 0;
    for (const ChangedField &field : m_changes.fields) {
        QTreeWidgetItem *item = m_table->topLevelItem(row++);
        if (!item)
            item = new QTreeWidgetItem(m_table);
        setFullValue(item, Field, field.name);
        setFullValue(item, By, field.authorsText());
        item->setForeground(By, tokens[Token::Accent]);
        const bool isValue = field.kind == authoring::PartChange::Kind::Changed;
        for (const auto &[column, value] :
             {std::pair(Received, field.before), {Sent, field.after}}) {
            setFullValue(item, column, value);
            item->setText(column, withVisibleSymbols(value.left(300)).simplified());
            item->setFont(column, editorFont());
            item->setForeground(column, tokens[value.isEmpty() ? Token::Text2 : Token::Text]);
            if (value.isEmpty() && isValue)
                item->setText(column, u"–"_s);
        }
        if (!isValue)
            item->setFont(Sent, m_table->font());
        if (!field.origin.isEmpty()) {
            setFullValue(item, Received, field.origin);
            item->setFont(Received, m_table->font());
        }
    }
    QString notice;
    if (m_changes.state == MessageChanges::State::TooLarge)
        notice = tr("The message is too large to compare.");
    else if (m_changes.state == MessageChanges::State::NothingToCompare && m_subject)
        notice = tr("Comparing needs the Raw and Encoded content of the source.");
    else if (m_changes.count > m_changes.fields.size())
        notice = tr("The first %1 are shown.").arg(grouped(row));
    else if (m_changes.count == 0 && m_subject)
        notice = tr("No field has changed between %1 and %2.")
                     .arg(contentLabel(ContentType::Raw), contentLabel(m_changes.lastStage));
    if (m_changes.isApproximate)
        notice = tr("The messages differ too much for an exact comparison, so more changes may be "
                    "listed than were made.")
            + u' ' + notice;
    m_notice->setText(notice);
    m_notice->setVisible(row == 0 || !notice.isEmpty());
    m_table->setVisible(row > 0);
    fitColumns();
    Q_EMIT compared();
}

// Each column gets the width of its title, and By that of its steps. Those that want more share the
// rest.
void ChangesPage::fitColumns()
{
    constexpr int shares[] = {44, 22, 22, 12}; // In percent, by column.
    QHeaderView *header = m_table->header();
    const auto widthOf = [&](const QString &text) {
        return header->fontMetrics().horizontalAdvance(text) + scaled(18, this);
    };
    int stepsWidth = 0;
    for (const ChangedField &field : m_changes.fields)
        stepsWidth = std::max(stepsWidth, widthOf(withoutLineOfStep(field.authorsText())));
    stepsWidth = std::min(stepsWidth, m_table->viewport()->width() / 3);
    const auto leastWidth = [&](int column) {
        return std::max(widthOf(m_table->headerItem()->text(column)),
                        column == By ? stepsWidth : 0);
    };

    m_table->setWordWrap(false); // The widths are measured for one line.
    int rest = m_table->viewport()->width();
    std::vector<std::pair<int, int>> wishes;
    for (const int column : {Field, Received, Sent, By}) {
        int needed = static_cast<QAbstractItemView *>(m_table)->sizeHintForColumn(column);
        if (column == By) { // Its delegate may have measured the shorter text.
            for (const ChangedField &field : m_changes.fields)
                needed = std::max(needed, widthOf(field.authorsText()));
        }
        wishes.emplace_back(std::max(0, needed - leastWidth(column)), column);
        rest -= leastWidth(column);
    }
    std::ranges::sort(wishes, {},
                      [&](const auto &wish) { return 100 * wish.first / shares[wish.second]; });
    int restShares = 100;
    for (const auto &[wanted, column] : wishes) {
        const int extra = std::min(wanted, rest * shares[column] / restShares);
        header->resizeSection(column, leastWidth(column) + extra);
        rest -= extra;
        restShares -= shares[column];
    }

    wrapCutRows();
}

// Rows get a second line only while all of them stay in view.
void ChangesPage::wrapCutRows()
{
    const auto isCut = [this](const QTreeWidgetItem *item) {
        return std::ranges::any_of(std::array{Field, Received, Sent, By}, [&](int column) {
            const QFontMetrics metrics(item->font(column).resolve(m_table->font()));
            return metrics.horizontalAdvance(item->text(column)) + scaled(12, this)
                > m_table->columnWidth(column);
        });
    };

    const int count = m_table->topLevelItemCount();
    const int extra = scaled(twoLineChangeHeight / 2, this);
    int spare = m_table->viewport()->height() - count * scaled(twoLineChangeHeight * 3 / 5, this);
    for (int row = 0; row < count; ++row) {
        QTreeWidgetItem *item = m_table->topLevelItem(row);
        const bool wraps = spare >= extra && isCut(item);
        item->setData(Field, changeWrapsRole, wraps);
        if (wraps) {
            spare -= extra;
            m_table->setWordWrap(true);
        }
    }
    m_table->doItemsLayout();
}

void ChangesPage::openAuthor(const QModelIndex &index)
{
    if (!index.isValid())
        return;
    const std::vector<ChangeAuthor> authors = m_changes.fields[size_t(index.row())].authors;
    if (authors.size() == 1) {
        if (!authors.front().target.isNull())
            Q_EMIT editorRequested(authors.front().target);
        return;
    }
    QMenu *menu = newContextMenu(this);
    for (const ChangeAuthor &author : authors) {
        menu->addAction(author.label, this,
                        [this, target = author.target] { Q_EMIT editorRequested(target); })
            ->setEnabled(!author.target.isNull());
    }
    menu->popup(m_table->viewport()->mapToGlobal(
        m_table->visualRect(index.siblingAtColumn(By)).bottomLeft()));
}

bool ChangesPage::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            openAuthor(m_table->currentIndex());
            return true;
        }
    } else if (watched == m_table && event->type() == QEvent::PaletteChange) {
        fill();
    } else if (watched != m_table && event->type() == QEvent::Resize) {
        fitColumns();
    }
    return false;
}

} // namespace millrace::ui

#include "moc_changes_page.cpp"
