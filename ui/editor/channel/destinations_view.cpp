// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/destinations_view.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/editor/channel/destination_clipboard.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/editor/channel/sent_preview.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>
#include <QSplitter>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr int alwaysShownRows = 6;
constexpr double minFormHeight = 300; // Keeps the preview in place for most connectors.

bool isAmong(const std::vector<MetaDataId> &ids, MetaDataId id)
{
    return std::ranges::find(ids, id) != ids.end();
}

// Both "Lab" and "Lab 1" give "Lab 2". A longer number, such as a port, is part of the name.
QString nameOfCopy(const QString &original, const QStringList &taken)
{
    static const QRegularExpression counted(uR"(^(.+) ([1-9]\d?)$)"_s);
    const QRegularExpressionMatch match = counted.match(original);
    const QString base = match.hasMatch() ? match.captured(1) : original;
    for (int number = std::max(1, match.captured(2).toInt()) + 1;; ++number) {
        if (const QString name = base + u' ' + QString::number(number); !taken.contains(name))
            return name;
    }
}

template<bool isEnabled>
bool isAnyInState(const ChannelConfig &channel, const std::vector<MetaDataId> &ids)
{
    return std::ranges::any_of(channel.destinations, [&ids](const ConnectorConfig &each) {
        return each.enabled == isEnabled && isAmong(ids, each.metaDataId);
    });
}

// A letter selects the next entry that begins with it. QMenu only knows mnemonics.
class SelectByTypingMenu : public QMenu
{
public:
    using QMenu::QMenu;

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        const QList<QAction *> entries = actions();
        const qsizetype current = entries.indexOf(activeAction());
        for (qsizetype step = 1; !event->text().isEmpty() && step <= entries.size(); ++step) {
            QAction *entry = entries[(current + step) % entries.size()];
            if (entry->text().startsWith(event->text(), Qt::CaseInsensitive))
                return setActiveAction(entry);
        }
        QMenu::keyPressEvent(event);
    }
};

} // namespace

DestinationsView::DestinationsView(ChannelDocument &document, const ChannelList &channels,
                                   QWidget *parent)
    : QWidget(parent), m_document(document), m_types(authoring::connectorTypes()),
      m_model(new DestinationTableModel(document, channels, this)),
      m_table(new DestinationTable(*m_model)),
      m_pane(new ConnectorPane(document, m_types, channels)), m_channels(channels),
      m_rows(new QSplitter(Qt::Vertical, this)),
      m_empty(new EmptyState(u"send"_s, tr("No destinations yet"),
                             tr("This channel receives and stores messages, but does not send them "
                                "anywhere."),
                             this)),
      m_addMenu(new SelectByTypingMenu(tr("Add destination"), this))
{
    makeCommands();
    fillAddMenu();
    m_empty->setButton(tr("Add a destination"), [this] { chooseNewDestination(); });
    m_empty->findChild<QPushButton *>()->setObjectName(u"addDestination"_s);
    connect(m_table->addButton(), &QAbstractButton::clicked, this,
            &DestinationsView::chooseNewDestination);

    m_rows->setChildrenCollapsible(false);
    m_rows->addWidget(m_table);
    m_rows->addWidget(m_pane);
    m_rows->setStretchFactor(1, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_rows, 1);
    layout->addWidget(m_empty, 1);
    m_table->setMinimumHeight(m_table->heightForRows(1));
    setFocusProxy(m_table);

    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DestinationsView::update);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &DestinationsView::update);
    // Ctrl+click can clear the selection. This is queued because rows may still be changing.
    connect(
        m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
        [this] { select(current()); }, Qt::QueuedConnection);
    connect(m_table, &DestinationTable::moveRequested, this, &DestinationsView::moveBefore);
    connect(m_table, &DestinationTable::linkActivated, this, [this](const QModelIndex &index) {
        if (const UndeliveredBadge badge = m_model->badgeAt(index); !badge.count.isEmpty()) {
            Q_EMIT navigationRequested(badge.messages);
            return;
        }
        const StepPart part = index.column() == DestinationTableModel::Filter
            ? StepPart::Filter
            : StepPart::Transformer;
        Q_EMIT stepsRequested(m_model->idAt(index.row()), part);
    });
    connect(m_model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &, int first) { select(m_model->idAt(first)); });
    connect(&document, &ChannelDocument::changed, this, [this] {
        if (!m_table->selectionModel()->hasSelection())
            select(current()); // The selected rows were deleted.
        update();
    });
    for (const auto signal : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(m_model, signal, this, &DestinationsView::shareHeight);
    connect(m_pane, &ConnectorPane::rebuilt, this, &DestinationsView::shareHeight,
            Qt::QueuedConnection);
    select(m_model->idAt(0));
    update();
    connect(m_rows, &QSplitter::splitterMoved, this, [this] { m_isSplitByUser = true; });
}

void DestinationsView::chooseNewDestination()
{
    const QWidget *link = m_empty->isHidden() ? static_cast<QWidget *>(m_table->addButton())
                                              : m_empty->findChild<QPushButton *>();
    const int x = m_empty->isHidden() ? link->width() - m_addMenu->sizeHint().width() : 0;
    m_addMenu->popup(link->mapToGlobal(QPoint(x, link->height())));
}

void DestinationsView::follow(const UndeliveredFeed &undelivered)
{
    const auto show = [this, &undelivered] { m_model->setAttention(undelivered.attention()); };
    connect(&undelivered, &UndeliveredFeed::changed, this, show);
    show();
}

void DestinationsView::enablePreview(Previews &previews)
{
    m_sent = new SentPreview(previews, m_document.id(), m_channels, m_rows);
    m_rows->addWidget(m_sent);
    m_sent->setDestination(m_pane->connector());
    connect(m_sent, &SentPreview::foldingChanged, this, [this] {
        m_isSplitByUser = false;
        shareHeight();
    });
    shareHeight();
}

// The table shows its rows, but more than six only while they take less than a quarter of the page.
// The preview gets what the form can spare, up to two fifths of the rest. A script can spare
// nothing.
void DestinationsView::shareHeight()
{
    int rows = std::max(1, m_model->rowCount());
    m_table->setMaximumHeight(m_table->heightForRows(rows));
    if (m_isSplitByUser)
        return;
    while (rows > alwaysShownRows && m_table->heightForRows(rows) > height() / 4)
        --rows;
    const int table = m_table->heightForRows(rows);
    const int rest = height() - table - (m_rows->count() - 1) * m_rows->handleWidth();
    if (!m_sent)
        return m_rows->setSizes({table, std::max(1, rest)});
    const int form = std::max(scaled(minFormHeight, this), m_pane->form()->heightForWidth(width()));
    const bool hasScript = m_pane->findChild<ScriptEditor *>();
    const int spare = hasScript ? 0 : std::min(rest - form, rest * 2 / 5);
    const int sent = std::min(std::max(spare, m_sent->minimumHeight()), m_sent->maximumHeight());
    m_rows->setSizes({table, std::max(1, rest - sent), sent});
}

void DestinationsView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    shareHeight();
}

std::vector<DestinationCommand> destinationCommands()
{
    using Ids = std::vector<MetaDataId>;
    const auto isAny = [](const ChannelConfig &, const Ids &ids) { return !ids.empty(); };
    const auto isAlways = [](const ChannelConfig &, const Ids &) { return true; };
    const auto isOne = [](const ChannelConfig &, const Ids &ids) { return ids.size() == 1; };
    const auto isNotFirst = [](const ChannelConfig &channel, const Ids &ids) {
        return !ids.empty() && ids.front() != channel.destinations.front().metaDataId;
    };

    const auto isNotLast = [](const ChannelConfig &channel, const Ids &ids) {
        return !ids.empty() && ids.back() != channel.destinations.back().metaDataId;
    };

    const auto key = [](const char *keys) { return QKeySequence(QLatin1String(keys)); };
    return {{u"duplicateDestination"_s, DestinationsView::tr("Duplicate"),
             DestinationsView::tr("Duplicate destination"), u"copy"_s, key("Ctrl+D"), isAny},
            {u"renameDestination"_s, DestinationsView::tr("Rename"),
             DestinationsView::tr("Rename destination"), QString(), key("F2"), isOne},
            {u"enableDestination"_s, DestinationsView::tr("Enable"),
             DestinationsView::tr("Enable destination"), QString(), QKeySequence(),
             isAnyInState<false>},
            {u"disableDestination"_s, DestinationsView::tr("Disable"),
             DestinationsView::tr("Disable destination"), QString(), QKeySequence(),
             isAnyInState<true>},
            {u"deleteDestination"_s, DestinationsView::tr("Delete"),
             DestinationsView::tr("Delete destination"), u"trash"_s, key("Del"), isAny},
            {u"moveDestinationUp"_s, DestinationsView::tr("Move up"),
             DestinationsView::tr("Move destination up"), u"chevron-up"_s, key("Alt+Up"),
             isNotFirst},
            {u"moveDestinationDown"_s, DestinationsView::tr("Move down"),
             DestinationsView::tr("Move destination down"), u"chevron-down"_s, key("Alt+Down"),
             isNotLast},
            {u"chainDestination"_s, DestinationsView::tr("Wait for previous, or run in parallel"),
             DestinationsView::tr("Wait for previous destination, or run in parallel"), QString(),
             QKeySequence(), isNotFirst},
            {u"cutDestination"_s, DestinationsView::tr("Cut"),
             DestinationsView::tr("Cut destination"), QString(), key("Ctrl+X"), isAny},
            {u"copyDestination"_s, DestinationsView::tr("Copy"),
             DestinationsView::tr("Copy destination"), QString(), key("Ctrl+C"), isAny},
            {u"pasteDestination"_s, DestinationsView::tr("Paste"),
             DestinationsView::tr("Paste destination"), QString(), key("Ctrl+V"), isAlways}};
}

void DestinationsView::makeCommands()
{
    void (DestinationsView::*const runs[])() = {
        &DestinationsView::duplicate, &DestinationsView::rename,        &DestinationsView::enable,
        &DestinationsView::disable,   &DestinationsView::remove,        &DestinationsView::moveUp,
        &DestinationsView::moveDown,  &DestinationsView::toggleWaiting, &DestinationsView::cut,
        &DestinationsView::copy,      &DestinationsView::paste};
    for (const DestinationCommand &command : destinationCommands()) {
        auto *action = new QAction(command.text, this);
        if (!command.iconName.isEmpty())
            action->setIcon(icon(command.iconName));
        action->setObjectName(command.name);
        action->setShortcut(command.key);
        // Delete and Alt+Down have other meanings in the form.
        action->setShortcutContext(Qt::WidgetShortcut);
        action->setShortcutVisibleInContextMenu(true);
        connect(action, &QAction::triggered, this, runs[m_commands.size()]);
        m_table->addAction(action);
        m_commands += action;
    }

    showActionsInContextMenu(m_table);
    followMenuClicks(m_table);
}

void DestinationsView::fillAddMenu()
{
    m_addMenu->setObjectName(u"addDestinationMenu"_s);
    for (const ConnectorTypeInfo &type : m_types) {
        if (type.mode == ConnectorMode::Destination)
            m_addMenu->addAction(icon(type.iconName), type.transportName, this,
                                 [this, &type] { add(type); });
    }
}

// An edit fails if it adds a destination to a file that has used up the metadata IDs.
bool DestinationsView::edit(const QString &text, const std::function<void(PropertyTree &)> &change)
{
    const Result<void> done = m_document.edit(text, change);
    if (!done)
        Q_EMIT editFailed(done.error().message);
    return done.ok();
}

void DestinationsView::add(const ConnectorTypeInfo &type)
{
    MetaDataId id = -1;
    const bool isAdded = edit(tr("Add destination"), [&](PropertyTree &document) {
        id = addDestination(document, {}, type);
        const QString name = freeDestinationName(m_document.channel(), tr("Destination"), id);
        if (PropertyTree *element = connectorElement(document, id))
            element->set("name", name.toUtf8());
    });
    if (!isAdded)
        return;

    select(id);
    m_pane->form()->startFilling();
}

void DestinationsView::duplicate()
{
    QStringList taken;
    for (const ConnectorConfig &destination : m_document.channel().destinations)
        taken << destination.name;
    std::vector<MetaDataId> copies;
    const bool isAdded = edit(tr("Duplicate destination"), [&](PropertyTree &document) {
        for (const MetaDataId id : selected()) {
            taken << nameOfCopy(m_document.channel().connector(id)->name, taken);
            copies.push_back(cloneDestination(document, id, taken.last()));
        }
    });
    if (isAdded && !copies.empty())
        selectAll(copies, copies.front());
}

void DestinationsView::cut()
{
    copy();
    remove();
}

void DestinationsView::copy()
{
    m_document.flush();
    QGuiApplication::clipboard()->setMimeData(
        destinationsMimeData(m_document.tree(), selected()).release());
}

void DestinationsView::paste()
{
    m_document.flush();
    const Result<PastedDestinations> pasted = withPastedDestinations(
        m_document.channel(), QGuiApplication::clipboard()->mimeData());
    if (!pasted) {
        Q_EMIT editFailed(pasted.error().message);
        return;
    }
    if (!edit(tr("Paste destination"),
              [&](PropertyTree &document) { document = pasted->channel.document; }))
        return;

    selectAll(pasted->ids, pasted->ids.front());
    m_table->setFocus();
    if (!pasted->notes.isEmpty())
        Q_EMIT pastedWithNotes(pasted->notes);
}

void DestinationsView::toggleWaiting()
{
    const bool waits = !m_document.channel().connector(current())->waitForPrevious;
    edit(waits ? DestinationTableModel::tr("Wait for previous destination")
               : DestinationTableModel::tr("Start a new chain"),
         [&](PropertyTree &document) {
             for (const MetaDataId id : selected())
                 connectorElement(document, id)->set("waitForPrevious", waits ? "true" : "false");
         });
}

void DestinationsView::remove()
{
    edit(tr("Delete destination"), [ids = selected()](PropertyTree &document) {
        for (const MetaDataId id : ids)
            removeDestination(document, id);
    });
}

void DestinationsView::enable()
{
    m_model->setEnabled(selected(), true);
}

void DestinationsView::disable()
{
    m_model->setEnabled(selected(), false);
}

void DestinationsView::rename()
{
    const std::vector<MetaDataId> ids = selected();
    if (!ids.empty())
        m_table->edit(m_model->index(m_model->rowOf(ids.front()), DestinationTableModel::Name));
}

// Each selected row changes places with its neighbor, starting with the one that goes first.
void DestinationsView::move(int step)
{
    const std::vector<MetaDataId> ids = selected();
    std::vector<MetaDataId> order = allIds();
    if (step > 0)
        std::ranges::reverse(order);
    for (size_t row = 1; row < order.size(); ++row) {
        if (isAmong(ids, order[row]) && !isAmong(ids, order[row - 1]))
            std::swap(order[row], order[row - 1]);
    }
    if (step > 0)
        std::ranges::reverse(order);
    reorder(order);
}

void DestinationsView::moveBefore(int row)
{
    const auto isMoved = [ids = selected()](MetaDataId id) { return isAmong(ids, id); };
    std::vector<MetaDataId> order = allIds();
    std::stable_partition(order.begin(), order.begin() + row, std::not_fn(isMoved));
    std::stable_partition(order.begin() + row, order.end(), isMoved);
    reorder(order);
}

void DestinationsView::reorder(const std::vector<MetaDataId> &order)
{
    if (order == allIds())
        return;
    const std::vector<MetaDataId> ids = selected();
    const MetaDataId before = current();
    edit(tr("Move destination"), [&order](PropertyTree &document) {
        for (size_t row = 0; row < order.size(); ++row)
            moveDestination(document, order[row], int(row));
    });
    selectAll(ids, before);
}

std::vector<MetaDataId> DestinationsView::allIds() const
{
    std::vector<MetaDataId> ids;
    for (const ConnectorConfig &destination : m_document.channel().destinations)
        ids.push_back(destination.metaDataId);
    return ids;
}

std::vector<MetaDataId> DestinationsView::selected() const
{
    std::vector<MetaDataId> ids = allIds();
    const QItemSelectionModel *selection = m_table->selectionModel();
    std::erase_if(ids, [&](MetaDataId id) {
        return selection->hasSelection() ? !selection->isRowSelected(m_model->rowOf(id))
                                         : id != focused();
    });
    return ids;
}

void DestinationsView::selectAll(const std::vector<MetaDataId> &ids, MetaDataId current)
{
    QItemSelection rows;
    for (const MetaDataId id : ids) {
        const QModelIndex index = m_model->index(m_model->rowOf(id), 0);
        rows.select(index, index);
    }
    QItemSelectionModel *selection = m_table->selectionModel();
    if (current != focused()) {
        selection->setCurrentIndex(
            m_model->index(m_model->rowOf(current), DestinationTableModel::Name),
            QItemSelectionModel::NoUpdate);
    }
    selection->select(rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

MetaDataId DestinationsView::focused() const
{
    return m_model->idAt(m_table->currentIndex().row());
}

// Ctrl+click and Ctrl+Down can leave the focus on a row that is not selected.
MetaDataId DestinationsView::current() const
{
    const std::vector<MetaDataId> ids = selected();
    return ids.empty() || isAmong(ids, focused()) ? focused() : ids.front();
}

void DestinationsView::select(MetaDataId id)
{
    const int row = m_model->rowOf(id);
    if (row >= 0 && (id != current() || !m_table->selectionModel()->isRowSelected(row)))
        selectAll({id}, id);
}

// Rows may still be changing; the document's signal follows when they are done.
void DestinationsView::update()
{
    const std::vector<MetaDataId> ids = selected();
    const std::vector<DestinationCommand> commands = destinationCommands();
    for (size_t at = 0; at < commands.size(); ++at)
        m_commands[qsizetype(at)]->setEnabled(commands[at].isPossible(m_document.channel(), ids));
    m_pane->setConnector(m_document.channel().connector(current()) ? current() : -1);
    if (m_sent)
        m_sent->setDestination(m_pane->connector());
    const bool isEmpty = m_document.channel().destinations.empty();
    m_empty->setEmpty(isEmpty);
    if (m_rows->isHidden() != isEmpty) {
        m_rows->setVisible(!isEmpty);
        layout()->activate();
        shareHeight();
    }
    if (std::exchange(m_announced, current()) != current())
        Q_EMIT currentChanged(m_announced);
}

void DestinationsView::setProblems(const std::map<MetaDataId, int> &problems)
{
    m_model->setProblems(problems);
}

void DestinationsView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), Tokens::of(palette())[Token::Base]);
}

} // namespace millrace::ui

#include "moc_destinations_view.cpp"
