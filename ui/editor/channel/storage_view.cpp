// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/storage_view.h"

#include "engine/authoring/connector_forms.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/channel/storage_meter.h"
#include "ui/editor/channel/storage_slider.h"

#include <QAccessible>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double storageRowHeight = 22;
constexpr double minModeWidth = 68;
constexpr double minLabelWidth = 140;
constexpr double costWidth = 76;
constexpr double afterWidth = 84;

const QByteArray removalKeys[] = {"properties/removeContentOnCompletion",
                                  "properties/removeAttachmentsOnCompletion",
                                  "properties/removeOnlyFilteredOnCompletion"};

int modeIndex(StorageMode mode)
{
    return int(std::find(allStorageModes.begin(), allStorageModes.end(), mode)
               - allStorageModes.begin());
}

// Paints check marks and dashes, highlights the selected mode's column and marks conflicts.
class StorageDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const auto *model = static_cast<const StorageTableModel *>(index.model());
        const Tokens &tokens = Tokens::of(option.palette);
        const QRect &cell = option.rect;
        const int column = index.column();
        const bool isChosen = column == StorageTableModel::firstMode + modeIndex(model->mode());
        const bool isConflict = index.data(StorageTableModel::ConflictRole).toBool();
        const bool isHeading = index.data(StorageTableModel::HeadingRole).toBool();
        const bool isMode = column >= StorageTableModel::firstMode
            && column < StorageTableModel::costColumn;
        painter->save();
        painter->fillRect(cell,
                          tokens[isConflict && isMode ? Token::ErrorFill
                                     : isChosen       ? Token::Selection
                                                      : Token::Base]);
        painter->fillRect(QRect(cell.left(), cell.bottom(), cell.width(), 1), tokens[Token::Faint]);
        if (isChosen) {
            painter->fillRect(QRect(cell.left(), cell.top(), 1, cell.height()),
                              tokens[Token::Accent]);
            painter->fillRect(QRect(cell.right(), cell.top(), 1, cell.height()),
                              tokens[Token::Accent]);
        }

        const QString text = index.data().toString();
        const int padding = scaled(8, option.font);
        if (!isMode) {
            painter->setFont(isHeading || (isConflict && column == 0) ? semibold(option.font)
                                                                      : option.font);
            painter->setPen(tokens[isConflict ? Token::Error
                                       : column == 0 || column == StorageTableModel::costColumn
                                       ? Token::Text
                                       : Token::Text2]);
            const auto alignment = column == StorageTableModel::costColumn ? Qt::AlignRight
                                                                           : Qt::AlignLeft;
            const QRect rect = cell.adjusted(padding, 0, -padding, 0);
            painter->drawText(
                rect, int(alignment) | Qt::AlignVCenter,
                painter->fontMetrics().elidedText(text, Qt::ElideRight, rect.width()));
        } else {
            const int side = scaled(16, option.font);
            QRect mark(0, 0, side, side);
            mark.moveCenter(cell.center());
            const QVariant kept = index.data(StorageTableModel::KeptRole);
            if (isConflict) {
                paintIcon(painter, mark, u"error"_s, tokens[Token::Error]);
            } else if (kept.isValid() && kept.toBool()) {
                paintIcon(painter, mark, u"check"_s, tokens[isChosen ? Token::Text : Token::Text2]);
            } else {
                painter->setFont(kept.isValid() ? option.font : counterFont(option.font));
                painter->setPen(tokens[isChosen ? Token::Text : Token::Text2]);
                painter->drawText(cell, Qt::AlignCenter, text);
            }
        }
        painter->restore();
    }
};

// Names the stops of the slider. While the table is open, it continues the highlight of the
// selected mode's column.
class StorageHeader : public QHeaderView
{
public:
    explicit StorageHeader(const StorageTableModel &model, QWidget *parent)
        : QHeaderView(Qt::Horizontal, parent), m_model(model)
    {
        setSectionsClickable(true);
        setHighlightSections(false);
    }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QHeaderView::paintEvent(event);
        // The style fills the area behind the last section like an ordinary header.
        QPainter(viewport())
            .fillRect(rect().adjusted(length(), 0, 0, 0), Tokens::of(palette())[Token::Base]);
    }

    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        const Tokens &tokens = Tokens::of(palette());
        const bool isChosen = section == StorageTableModel::firstMode + modeIndex(m_model.mode());
        const bool isMode = section >= StorageTableModel::firstMode
            && section < StorageTableModel::costColumn;
        const bool hasRows = !isSectionHidden(0);
        painter->save();
        painter->fillRect(rect, tokens[hasRows && isChosen ? Token::Selection : Token::Base]);
        if (hasRows)
            painter->fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1),
                              tokens[Token::Line]);
        if (hasRows && isChosen) {
            painter->fillRect(QRect(rect.left(), rect.top(), 1, rect.height()),
                              tokens[Token::Accent]);
            painter->fillRect(QRect(rect.right(), rect.top(), 1, rect.height()),
                              tokens[Token::Accent]);
        }

        painter->setFont(isChosen ? semibold(font()) : font());
        painter->setPen(tokens[isChosen || section == 0 ? Token::Text : Token::Text2]);
        const auto alignment = isMode                  ? Qt::AlignHCenter
            : section == StorageTableModel::costColumn ? Qt::AlignRight
                                                       : Qt::AlignLeft;
        const int padding = isMode ? 0 : scaled(8, this);
        painter->drawText(rect.adjusted(padding, 0, -padding, 0), int(alignment) | Qt::AlignVCenter,
                          model()->headerData(section, Qt::Horizontal).toString());
        painter->restore();
    }

private:
    const StorageTableModel &m_model;
};

int modeWidth(StorageMode mode, const QWidget *view)
{
    const QFontMetrics metrics(semibold(view->font()));
    return std::max(scaled(minModeWidth, view),
                    metrics.horizontalAdvance(StorageTableModel::modeTitle(mode))
                        + scaled(12, view));
}

int modesWidth(const QWidget *view)
{
    int width = 0;
    for (const StorageMode mode : allStorageModes)
        width += modeWidth(mode, view);
    return width;
}

int rowLabelWidth(const StorageTableModel &model, const QWidget *view)
{
    int width = 0;
    for (int row = 0; row < model.rowCount(); ++row) {
        width = std::max(
            width, view->fontMetrics().horizontalAdvance(model.index(row, 0).data().toString()));
    }
    return width + scaled(18, view);
}

QLabel *quietLabel(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

} // namespace

StorageView::StorageView(ChannelDocument &document, MessageService &messageService, QWidget *parent)
    : QWidget(parent), m_document(document), m_model(new StorageTableModel(this)),
      m_meter(new StorageMeter(messageService, document.id(), this)),
      m_measured(new ElidedLabel(this)), m_more(quietLabel(tr("keeps more"), this)),
      m_less(quietLabel(tr("writes less"), this)),
      m_slider(new StorageSlider(int(allStorageModes.size()), this)), m_table(new QTableView(this)),
      m_fold(new QToolButton(this)), m_sentence(new QLabel(this)), m_bar(new MessageBar(this)),
      m_total(new QLabel(this))
{
    auto *title = new QLabel(tr("Message storage"), this);
    title->setFont(semibold(font()));
    auto *heading = new QHBoxLayout;
    heading->setSpacing(scaled(16, this));
    heading->addWidget(title);
    heading->addWidget(m_measured, 1);
    heading->addWidget(m_fold);
    m_fold->setObjectName(u"storageDetails"_s);
    m_fold->setText(tr("Details"));
    m_fold->setAccessibleName(tr("What each storage mode keeps"));
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_fold->setFocusPolicy(Qt::TabFocus);
    m_fold->setCheckable(true);
    m_sentence->setObjectName(u"storageSentence"_s);
    m_sentence->setWordWrap(true);
    m_measured->setForegroundRole(QPalette::PlaceholderText);
    makeTable();
    for (QLabel *label : {m_more, m_less}) {
        label->setParent(m_slider); // They fill its margins.
        label->setAttribute(Qt::WA_NoMousePropagation);
    }
    m_slider->setObjectName(u"storageSlider"_s);
    m_slider->setAccessibleName(tr("Message storage"));
    m_bar->setObjectName(u"storageBar"_s);
    m_bar->setDismissable(false);
    m_bar->setRole(MessageBar::Role::Content);
    m_total->setObjectName(u"storageCost"_s);
    auto *layout = new QVBoxLayout(this);
    const int edge = scaled(16, this);
    layout->setContentsMargins(edge, scaled(8, this), edge, scaled(8, this));
    layout->setSpacing(scaled(4, this));
    layout->addLayout(heading);
    layout->addWidget(m_slider);
    layout->addWidget(m_table);
    layout->addSpacing(scaled(4, this));
    layout->addWidget(m_sentence);
    layout->addSpacing(scaled(4, this));
    layout->addWidget(m_bar);
    layout->addSpacing(scaled(4, this));
    layout->addLayout(makeCompletionRow());
    layout->addSpacing(scaled(4, this));
    layout->addLayout(makeEncryptionRow());

    connect(m_slider, &QSlider::valueChanged, this, [this](int stop) {
        if (!m_isFollowing)
            setMode(allStorageModes[size_t(stop)]);
    });
    connect(m_slider, &QSlider::sliderReleased, &document, &ChannelDocument::endMerging);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int section) {
        const int stop = section - StorageTableModel::firstMode;
        if (stop >= 0 && stop < int(allStorageModes.size()))
            m_slider->setValue(stop);
    });
    connect(m_fold, &QToolButton::toggled, this, &StorageView::applyFolding);
    connect(m_fold, &QToolButton::toggled, this, &StorageView::foldingChosen);
    connect(m_meter, &StorageMeter::measured, this, &StorageView::showCost);
    connect(m_meter, &StorageMeter::measured, this, &StorageView::layOutColumns);
    connect(&document, &ChannelDocument::changed, this, &StorageView::syncWithDocument);
    syncWithDocument();
    applyFolding();
}

bool StorageView::isFolded() const
{
    return !m_fold->isChecked();
}

// The headers of the modes stay, because they label the stops of the slider.
void StorageView::applyFolding()
{
    const bool isOpen = m_fold->isChecked();
    m_fold->setIcon(icon(isOpen ? u"chevron-down"_s : u"chevron-right"_s));
    m_table->setMinimumWidth((isOpen ? scaled(minLabelWidth, this) : 0) + modesWidth(this));
    m_table->setFixedHeight((isOpen ? scaled(storageRowHeight, this) * storageRowCount : 0)
                            + m_table->horizontalHeader()->sizeHint().height()
                            + 2 * m_table->frameWidth());
    layOutColumns();
}

void StorageView::makeTable()
{
    m_table->setObjectName(u"storageTable"_s);
    m_table->setAccessibleName(tr("What each storage mode keeps"));
    m_table->setHorizontalHeader(new StorageHeader(*m_model, m_table));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new StorageDelegate(m_table));
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setShowGrid(false);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    m_table->setFocusPolicy(Qt::NoFocus); // The slider handles the keyboard.
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setMinimumSectionSize(scaled(16, this));
    m_table->verticalHeader()->setDefaultSectionSize(scaled(storageRowHeight, this));
    m_table->horizontalHeader()->setMinimumSectionSize(scaled(48, this));
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
}

QLayout *StorageView::makeCompletionRow()
{
    auto *title = new QLabel(tr("Remove on completion"), this);
    title->setFont(semibold(font()));
    auto *lower = new QHBoxLayout;
    lower->setSpacing(scaled(16, this));
    const QString texts[] = {tr("Content"), tr("Attachments"), tr("Only filtered messages")};
    const QString names[] = {u"removeContent"_s, u"removeAttachments"_s, u"removeOnlyFiltered"_s};
    for (int at = 0; at < 3; ++at) {
        m_removals[at] = new QCheckBox(texts[at], this);
        m_removals[at]->setObjectName(names[at]);
        m_removals[at]->setAccessibleName(tr("Remove on completion: %1").arg(texts[at]));
        connect(m_removals[at], &QCheckBox::clicked, this, [this, at](bool on) {
            const auto done = m_document.edit(
                tr("Change what is removed on completion"), [at, on](PropertyTree &document) {
                    document.set(removalKeys[at], on ? "true" : "false");
                });
            MILLRACE_CHECK(done.ok());
        });
        lower->addWidget(m_removals[at]);
    }

    lower->addStretch();
    auto *rows = new QVBoxLayout;
    rows->setSpacing(scaled(4, this));
    rows->addWidget(m_total);
    rows->addSpacing(scaled(8, this));
    rows->addWidget(title);
    rows->addLayout(lower);
    return rows;
}

QLayout *StorageView::makeEncryptionRow()
{
    auto *title = new QLabel(tr("Encrypt"), this);
    title->setFont(semibold(font()));
    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(16, this));
    const auto addOption = [this, row](const QByteArray &name, const QString &text) {
        const QByteArray path = "properties/" + name;
        auto *box = new QCheckBox(text, this);
        box->setObjectName(QString::fromLatin1(name));
        box->setAccessibleName(tr("Encrypt: %1").arg(text));
        box->setToolTip(tr("Applies to messages stored after the next deployment."));
        connect(box, &QCheckBox::clicked, this, [this, path](bool on) {
            const auto done = m_document.edit(
                tr("Change what is encrypted"),
                [path, on](PropertyTree &document) { document.set(path, on ? "true" : "false"); });
            MILLRACE_CHECK(done.ok());
        });
        const auto follow = [this, box, path] {
            box->setChecked(m_document.tree().flag(path, false));
        };
        connect(&m_document, &ChannelDocument::changed, box, follow);
        follow();
        row->addWidget(box);
    };

    addOption("encryptData", tr("Message content"));
    addOption("encryptAttachments", tr("Attachments"));
    addOption("encryptCustomMetaData", tr("Custom metadata"));
    row->addStretch();
    auto *rows = new QVBoxLayout;
    rows->setSpacing(scaled(4, this));
    rows->addWidget(title);
    rows->addLayout(row);
    return rows;
}

void StorageView::setMode(StorageMode mode)
{
    // Unlike a queue, streaming cannot be turned off for the user, because the messages would
    // change.
    if (authoring::cannotStreamIn(m_document.channel(), mode)) {
        syncWithDocument();
        m_bar->show(
            MessageBar::Kind::Warning, tr("The storage mode was not changed."),
            tr("The source streams its files as attachments, which this mode does not store."));
        return;
    }

    const auto done = m_document.edit(
        tr("Change message storage to %1").arg(StorageTableModel::modeTitle(mode)),
        [mode](PropertyTree &document) {
            document.set("properties/messageStorageMode", storageModeName(mode).toUtf8());
        },
        u"storageMode"_s);
    MILLRACE_CHECK(done.ok());
}

void StorageView::syncWithDocument()
{
    const ChannelConfig &channel = m_document.channel();
    m_model->setChannel(channel);
    m_isFollowing = true;
    m_slider->setValue(modeIndex(channel.storageMode));
    m_isFollowing = false;
    const bool flags[] = {channel.removeContentOnCompletion, channel.removeAttachmentsOnCompletion,
                          channel.removeOnlyFilteredOnCompletion};
    for (int at = 0; at < 3; ++at)
        m_removals[at]->setChecked(flags[at]);
    const bool storesContent = channel.storageMode != StorageMode::Metadata
        && channel.storageMode != StorageMode::Disabled;
    m_removals[0]->setEnabled(storesContent);
    m_removals[1]->setEnabled(storesContent);
    m_removals[2]->setEnabled(storesContent && channel.removeContentOnCompletion);
    m_sentence->setText(StorageTableModel::sentence(channel));
    m_slider->setAccessibleDescription(
        u"%1. %2"_s.arg(StorageTableModel::modeTitle(channel.storageMode), m_sentence->text()));
    QAccessibleEvent change(m_slider, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&change);
    showConflicts();
    showCost();
}

void StorageView::showConflicts()
{
    const ChannelConfig &channel = m_document.channel();
    if (StorageTableModel::conflictCount(channel) == 0) {
        m_bar->dismiss();
        return;
    }

    const QString mode = StorageTableModel::modeTitle(channel.storageMode);
    QStringList who;
    ConnectorPlace place;
    QString linkText;
    const bool isSource = m_model->index(int(StorageRow::SourceQueue), 0)
                              .data(StorageTableModel::ConflictRole)
                              .toBool();
    if (isSource) {
        who += tr("The source queue is on.");
        place = {sourceMetaDataId, "sourceConnectorProperties/respondAfterProcessing"};
        linkText = tr("Go to the source queue");
    }

    for (const ConnectorConfig &destination : channel.destinations) {
        const DestinationSettings settings = DestinationSettings::from(destination.properties);
        if (!destination.enabled || !settings.queueEnabled
            || StorageTableModel::keeps(StorageRow::DestinationQueue, channel.storageMode))
            continue;
        const QString name = connectorLabel(destination.metaDataId, destination.name);
        who += settings.sendFirst ? tr("%1 queues on failure.").arg(name)
                                  : tr("%1 always queues.").arg(name);
        if (!place.connector) {
            place = {destination.metaDataId, "destinationConnectorProperties/queueEnabled"};
            linkText = tr("Go to the queue of D%1").arg(destination.metaDataId);
        }
    }

    // Find the sufficient mode that stores the least. The modes are ordered from most to least.
    StorageMode enough = allStorageModes.front();
    for (const StorageMode other : allStorageModes) {
        const bool fits = (!isSource || StorageTableModel::keeps(StorageRow::SourceQueue, other))
            && (!m_model->index(int(StorageRow::DestinationQueue), 0)
                     .data(StorageTableModel::ConflictRole)
                     .toBool()
                || StorageTableModel::keeps(StorageRow::DestinationQueue, other));
        if (fits)
            enough = other;
    }

    m_bar->show(MessageBar::Kind::Error,
                isSource && who.size() == 1
                    ? tr("%1 does not support a source queue.").arg(mode)
                    : tr("%1 does not support a destination queue.").arg(mode),
                who.join(QLatin1Char(' ')),
                {{linkText, [this, place] { Q_EMIT settingRequested(place); }},
                 {tr("Use %1").arg(StorageTableModel::modeTitle(enough)),
                  [this, enough] { m_slider->setValue(modeIndex(enough)); }}});
}

void StorageView::showCost()
{
    const StorageCost &cost = m_meter->cost();
    m_model->setCost(cost);
    m_measured->setText(cost.measuredMessages == 0
                            ? QString()
                            : tr("Messages measured: %1").arg(cost.measuredMessages));
    m_total->setVisible(cost.measuredMessages > 0);

    const double total = m_model->totalBytes();
    const double left = m_model->bytesAfter();
    const bool hasRate = cost.messagesPerDay > 0;
    const auto size = [&](double bytes) {
        return (m_model->keepsUnmeasuredContent() ? u"≥ %1"_s : u"%1"_s)
            .arg(byteSize(qint64(bytes * (hasRate ? cost.messagesPerDay : 1))));
    };

    if (total <= 0)
        m_total->setText(tr("Nothing is written"));
    else if (left == total)
        m_total->setText((hasRate ? tr("%1 per day") : tr("%1 per message")).arg(size(total)));
    else
        m_total->setText(
            (hasRate ? tr("%1 per day written, %2 kept") : tr("%1 per message written, %2 kept"))
                .arg(size(total), size(left)));
}

int StorageView::preferredWidth() const
{
    return std::max(minimumSizeHint().width(),
                    rowLabelWidth(*m_model, this) + scaled(2 * 16 + 2, this) + modesWidth(this));
}

void StorageView::focusSlider()
{
    m_slider->setFocus(Qt::OtherFocusReason);
}

void StorageView::measure()
{
    m_meter->measure();
}

void StorageView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    measure();
    layOutColumns();
}

void StorageView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    layOutColumns();
}

void StorageView::layOutColumns()
{
    // When space is short, hide the cost columns but never the modes.
    const bool isOpen = m_fold->isChecked();
    const int modes = modesWidth(this);
    const int available = this->width() - 2 * scaled(16, this) - 2 * m_table->frameWidth();
    // In a wide window, the marks stay near their labels.
    const int needed = modes + rowLabelWidth(*m_model, this) + scaled(costWidth + afterWidth, this);
    const int width = std::min(available, needed);
    const int rest = width - modes - rowLabelWidth(*m_model, this);
    const bool hasCost = isOpen && m_meter->cost().measuredMessages > 0
        && rest >= scaled(costWidth, this);
    const bool hasAfter = isOpen && rest >= scaled((hasCost ? costWidth : 0) + afterWidth, this);
    m_table->setColumnHidden(0, !isOpen);
    m_table->setColumnHidden(StorageTableModel::costColumn, !hasCost);
    m_table->setColumnHidden(StorageTableModel::afterColumn, !hasAfter);
    const int count = int(allStorageModes.size());
    for (int at = 0; at < count; ++at) {
        const int spare = isOpen ? 0 : (std::max(0, width - modes) + at) / count;
        m_table->setColumnWidth(StorageTableModel::firstMode + at,
                                modeWidth(allStorageModes[size_t(at)], this) + spare);
    }

    m_table->setColumnWidth(StorageTableModel::costColumn, scaled(costWidth, this));
    m_table->setColumnWidth(StorageTableModel::afterColumn, scaled(afterWidth, this));
    m_table->setColumnWidth(0,
                            width - modes - (hasCost ? scaled(costWidth, this) : 0)
                                - (hasAfter ? scaled(afterWidth, this) : 0));
    std::vector<int> stops;
    const QHeaderView *header = m_table->horizontalHeader();
    for (int at = 0; at < int(allStorageModes.size()); ++at) {
        const int column = StorageTableModel::firstMode + at;
        stops.push_back(m_table->frameWidth() + header->sectionViewportPosition(column)
                        + header->sectionSize(column) / 2);
    }

    m_slider->setStopPositions(stops);
    m_more->adjustSize();
    m_less->adjustSize();
    const int y = (m_slider->height() - m_more->height()) / 2;
    m_more->move(stops.front() - scaled(24, this) - m_more->width(), y);
    m_less->move(stops.back() + scaled(24, this), y);
    const bool fitsMore = m_more->x() >= 0;
    m_more->setVisible(fitsMore);
    m_less->setVisible(fitsMore && m_less->geometry().right() < m_slider->width());
}

} // namespace millrace::ui

#include "moc_storage_view.cpp"
