// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/review/effects/review_view.h"

#include "engine/base/when_ready.h"
#include "ui/common/diff/diff_view.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/review/effects/effect_text.h"
#include "ui/editor/review/effects/result_comparison.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeWidget>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr int reviewRowRole = Qt::UserRole;
constexpr int reviewChannelRole = Qt::UserRole + 1;
constexpr size_t firstListedMessages = 5;

QString maskedIfOn(const QString &text)
{
    return isMaskOn() ? masked(text) : text;
}

// Shared code is listed once, however many channels use it.
std::vector<authoring::SettingDifference> editsOfAll(const std::vector<EditReview> &reviews)
{
    std::vector<authoring::SettingDifference> all;
    for (const EditReview &review : reviews) {
        if (!review.baseline)
            continue;
        const ChannelConfig &channel = review.edited.channel;
        const QString prefix = reviews.size() > 1 ? QString(channel.name + u" › "_s) : QString();
        for (const auto &[title, lines] :
             authoring::compareDocuments(review.baseline->channel.document, channel.document))
            all.push_back({prefix + title, lines});

        for (const authoring::SettingDifference &edit : review.sharedEdits()) {
            const auto isSame = [&edit](const authoring::SettingDifference &other) {
                return other.title == edit.title && other.lines == edit.lines;
            };
            if (std::ranges::none_of(all, isSame))
                all.push_back(edit);
        }
    }
    return all;
}

// Returns text such as "+2 −1".
QString sizeOfEdit(const authoring::SettingDifference &edit)
{
    QStringList parts;
    for (const auto &[sign, shown] : {std::pair(u'+', u'+'), std::pair(u'-', u'−')}) {
        const auto hasSign = [sign = sign](const QString &line) { return line.startsWith(sign); };
        if (const auto count = std::ranges::count_if(edit.lines, hasSign))
            parts << QChar(shown) + grouped(count);
    }
    return parts.join(u' ');
}

QString labelOfMessage(const ReviewedMessage &message)
{
    QStringList parts{message.id > 0 ? QString::number(message.id) : QString(),
                      maskedIfOn(message.name), maskedIfOn(message.type)};
    parts.removeAll(QString());
    return parts.isEmpty() ? ReviewView::tr("Sample") : parts.join(u"   "_s);
}

// Identifies a row across rebuilds. Several channels can have groups with the same title.
QString keyOfRow(const QTreeWidgetItem *item)
{
    if (!item)
        return {};
    return keyOfRow(item->parent()) + u'\n' + item->data(0, reviewChannelRole).toString()
        + item->text(0);
}

} // namespace

ReviewView::ReviewView(QWidget *parent)
    : QWidget(parent), m_list(new QTreeWidget), m_details(new QStackedWidget),
      m_comparison(new ResultComparison), m_diff(new DiffView), m_text(new QLabel)
{
    setObjectName(u"reviewView"_s);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_list->setObjectName(u"reviewList"_s);
    m_list->setAccessibleName(tr("Edits and messages"));
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new TextDelegate(m_list));
    m_list->setItemDelegateForColumn(1, new CountDelegate(m_list));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    showActionsInContextMenu(m_list);
    followMenuClicks(m_list);
    setFocusProxy(m_list);
    auto *side = new QWidget;
    m_side = new QVBoxLayout(side);
    m_side->setContentsMargins({});
    m_side->setSpacing(0);
    m_side->addWidget(m_list, 1);

    m_diff->setFrameShape(QFrame::NoFrame);
    m_text->setObjectName(u"reviewText"_s);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setMargin(scaled(16, this));
    for (QWidget *detail : std::initializer_list<QWidget *>{m_text, m_comparison, m_diff})
        m_details->addWidget(detail);

    auto *columns = new QSplitter;
    columns->setChildrenCollapsible(false);
    columns->addWidget(side);
    columns->addWidget(m_details);
    columns->setSizes({scaled(3600, this), scaled(6400, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(columns);

    connect(m_list, &QTreeWidget::currentItemChanged, this, [this] {
        m_isChosenByUser = true;
        showCurrent();
    });
    connect(m_list, &QTreeWidget::itemActivated, this, &ReviewView::activate);
    connect(m_list, &QTreeWidget::itemClicked, this, [this](QTreeWidgetItem *item) {
        if (rowOf(item).listsMore)
            activate(item);
    });
    onMaskChanged(this, [this] { rebuild(); });
}

ReviewView::~ReviewView()
{
    m_list->disconnect(this);
}

void ReviewView::addBelowList(QWidget *widget)
{
    m_side->addWidget(widget);
}

void ReviewView::setReviews(std::vector<EditReview> reviews)
{
    const auto hasSameVersions = [](const EditReview &a, const EditReview &b) {
        return hasSameCode(a.edited, b.edited) && a.baseline.has_value() == b.baseline.has_value()
            && (!a.baseline || hasSameCode(*a.baseline, *b.baseline));
    };
    const auto hasBaseline = [](const EditReview &review) { return review.baseline.has_value(); };
    const bool hasOtherEdits = !std::ranges::equal(reviews, m_reviews, hasSameVersions)
        && (std::ranges::any_of(reviews, hasBaseline)
            || std::ranges::any_of(m_reviews, hasBaseline));

    m_reviews = std::move(reviews);
    if (hasOtherEdits)
        findEdits();
    rebuild();
}

void ReviewView::findEdits()
{
    m_edits.clear();
    m_isChosenByUser = false;
    whenReady(this, QtConcurrent::run(editsOfAll, m_reviews),
              m_editsRequest.start().guard(
                  [this](const std::vector<authoring::SettingDifference> &edits) {
                      m_edits = edits;
                      rebuild();
                  }));
}

void ReviewView::rebuild()
{
    const QString selected = m_isChosenByUser ? keyOfRow(m_list->currentItem()) : QString();
    const int position = m_list->verticalScrollBar()->value();
    QSet<QString> expanded;
    for (QTreeWidgetItemIterator item(m_list); *item; ++item) {
        if (m_isChosenByUser && (*item)->isExpanded())
            expanded += keyOfRow(*item);
    }

    {
        const QSignalBlocker blocker(m_list);
        m_list->clear();
        m_rows.clear();
        addEdits();
        for (int review = 0; review < std::ssize(m_reviews); ++review) {
            addGroups(review);
            addUnchecked(review);
        }

        QTreeWidgetItem *worst = nullptr;
        for (QTreeWidgetItemIterator item(m_list, QTreeWidgetItemIterator::Selectable); *item;
             ++item) {
            (*item)->setExpanded(expanded.contains(keyOfRow(*item)));
            if (keyOfRow(*item) == selected)
                m_list->setCurrentItem(*item);
            if (!worst && rowOf(*item).edit < 0)
                worst = *item;
        }
        if (!m_list->currentItem() && worst) {
            worst->setExpanded(true);
            m_list->setCurrentItem(worst->childCount() > 0 ? worst->child(0) : worst);
        } else {
            m_list->verticalScrollBar()->setValue(position);
        }
    }
    showCurrent();
}

QTreeWidgetItem *ReviewView::addRow(QTreeWidgetItem *parent, const QString &text, const Row &row)
{
    auto *item = new QTreeWidgetItem(parent ? parent : m_list->invisibleRootItem(),
                                     QStringList(text.section(u'\n', 0, 0)));
    item->setToolTip(0, text);
    item->setData(0, reviewRowRole, int(m_rows.size()));
    if (row.review >= 0)
        item->setData(0, reviewChannelRole, m_reviews[size_t(row.review)].edited.channel.id);
    m_rows.push_back(row);
    return item;
}

const ReviewView::Row &ReviewView::rowOf(const QTreeWidgetItem *item) const
{
    return m_rows.at(size_t(item->data(0, reviewRowRole).toInt()));
}

void ReviewView::addHeading(const QString &text)
{
    QTreeWidgetItem *heading = addRow(nullptr, text, {});
    heading->setFlags(Qt::ItemIsEnabled);
    heading->setData(0, BoldRole, true);
    heading->setFirstColumnSpanned(true);
}

void ReviewView::addEdits()
{
    // A long list would push the messages out of view.
    constexpr size_t maxUnfolded = 6;
    if (m_edits.empty())
        return;
    addHeading(tr("Edits"));
    QTreeWidgetItem *parent = nullptr;
    if (m_edits.size() > maxUnfolded) {
        parent = addRow(nullptr, tr("Settings and scripts"), {.edit = 0});
        parent->setText(1, grouped(qint64(m_edits.size())));
    }

    for (int edit = 0; edit < std::ssize(m_edits); ++edit) {
        QTreeWidgetItem *item = addRow(parent, m_edits[size_t(edit)].title, {.edit = edit});
        item->setText(1, sizeOfEdit(m_edits[size_t(edit)]));
        item->setData(1, TextColorTokenRole, int(Token::Text2));
    }
}

void ReviewView::addGroups(int index)
{
    const EditReview &review = m_reviews[size_t(index)];
    addHeading(m_reviews.size() > 1 ? review.edited.channel.name : tr("Messages"));
    const qsizetype withoutGroup = (review.problem.isEmpty() ? 0 : 1)
        + (review.changesSourceType() ? 1 : 0);
    for (const QString &objection : objectionsTo(review).first(withoutGroup)) {
        addRow(nullptr, objection, {.review = index, .text = objection})
            ->setData(0, TextColorTokenRole, int(Token::Error));
    }

    for (int at = 0; at < std::ssize(review.effect.groups); ++at) {
        const EffectGroup &group = review.effect.groups[size_t(at)];
        QTreeWidgetItem *item = addRow(nullptr, effectText(group.effect, review), {index, at});
        item->setData(0, TextColorTokenRole, int(effectColor(group.effect.kind)));
        item->setText(1, grouped(group.count));
        addMessages(item, firstListedMessages);
    }
}

// Lists up to `count` further messages of a group.
void ReviewView::addMessages(QTreeWidgetItem *item, size_t count)
{
    const Row own = rowOf(item);
    const EditEffect &effect = m_reviews[size_t(own.review)].effect;
    const EffectGroup &group = effect.groups[size_t(own.group)];
    const int listed = item->childCount();
    int found = 0;
    for (int at = 0; at < std::ssize(effect.messages); ++at) {
        const ReviewedMessage &message = effect.messages[size_t(at)];
        if (!message.has(group.effect) || ++found <= listed || size_t(found - listed) > count)
            continue;
        addRow(item, labelOfMessage(message), {own.review, own.group, at, -1, message.id});
    }

    const qint64 rest = group.count - item->childCount();
    if (rest == 0)
        return;
    const bool canList = found > item->childCount();
    const QString text = canList ? tr("%1 more").arg(grouped(rest))
                                 : tr("%1 older ones are not listed.").arg(grouped(rest));
    addRow(item, text, {.review = own.review, .text = text, .listsMore = canList})
        ->setData(0, TextColorTokenRole, int(canList ? Token::Accent : Token::Text2));
}

void ReviewView::addUnchecked(int index)
{
    const EditReview &review = m_reviews[size_t(index)];
    const auto add = [this, index](const QString &text, const QString &details = {}) {
        QTreeWidgetItem *item = addRow(nullptr, text,
                                       {.review = index, .text = text + u"\n\n"_s + details});
        item->setData(0, TextColorTokenRole, int(Token::Text2));
        return item;
    };

    qint64 unexplained = review.effect.total - review.effect.compared();
    for (const UncheckedMessages &unchecked : review.unchecked)
        unexplained -= unchecked.count;

    for (const UncheckedMessages &unchecked : review.unchecked) {
        // In spite of a blocked call or a missing reply, a message can also be in a group above.
        using enum UncheckedMessages::Reason;
        const bool mayHaveEffect = unchecked.reason == Blocked || unchecked.reason == NoReply;
        const QString title = mayHaveEffect && unexplained < 0 ? tr("Partly checked: %1")
                                                               : tr("Not checked: %1");
        QTreeWidgetItem *item = add(title.arg(uncheckedReasonText(unchecked)),
                                    maskedIfOn(unchecked.detail));
        item->setText(1, grouped(unchecked.count));
        for (const MessageId id : unchecked.examples)
            addRow(item, QString::number(id),
                   {.review = index, .id = id, .text = rowOf(item).text});
    }

    if (unexplained > 0) {
        const QString reason = review.obstacle.isEmpty()
            ? tr("the run does not show what would happen")
            : maskedIfOn(review.obstacle);
        add(tr("Not checked: %1").arg(reason))->setText(1, grouped(unexplained));
    }

    QStringList notes = review.notes;
    for (const QString &key : review.missingKeys)
        notes += tr("%1 has no value here, but may have one on the server.").arg(maskedIfOn(key));
    if (!notes.isEmpty())
        add(tr("Notes on this check"), notes.join(u"\n\n"_s))->setText(1, grouped(notes.size()));
}

ReviewView::Selection ReviewView::selection() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    if (!item || rowOf(item).review < 0)
        return {};

    const bool isGroup = rowOf(item).group >= 0 && item->childCount() > 0;
    const Row &row = rowOf(isGroup ? item->child(0) : item);
    const EditReview &review = m_reviews[size_t(row.review)];
    if (row.message < 0)
        return {.review = &review, .id = row.id};
    return {&review, &review.effect.groups[size_t(row.group)],
            &review.effect.messages[size_t(row.message)], row.id};
}

void ReviewView::showCurrent()
{
    const QTreeWidgetItem *item = m_list->currentItem();
    const Row row = item ? rowOf(item) : Row();
    if (const Selection chosen = selection(); chosen.message) {
        m_comparison->setMessage(*chosen.message, chosen.review->edited, chosen.group->effect);
        m_details->setCurrentWidget(m_comparison);
    } else if (row.edit >= 0) {
        const authoring::SettingDifference &edit = m_edits[size_t(row.edit)];
        m_diff->clear();
        m_diff->addLines(tr("%1: before (-) and after (+)").arg(edit.title), edit.lines);
        m_details->setCurrentWidget(m_diff);
    } else {
        m_text->setText(row.text);
        m_details->setCurrentWidget(m_text);
    }
    Q_EMIT selectionChanged();
}

void ReviewView::activate(QTreeWidgetItem *item)
{
    if (!rowOf(item).listsMore) {
        if (item->childCount() == 0)
            Q_EMIT activated();
        return;
    }

    // The view still uses the item while it emits its signal.
    QMetaObject::invokeMethod(
        this,
        [this, more = QPersistentModelIndex(m_list->currentIndex())] {
            if (!more.isValid() || !more.parent().isValid())
                return;
            QTreeWidgetItem *group = m_list->topLevelItem(more.parent().row());
            const int first = more.row();
            delete group->takeChild(first);
            addMessages(group, 200);
            m_list->setCurrentItem(group->child(first));
        },
        Qt::QueuedConnection);
}

} // namespace millrace::ui

#include "moc_review_view.cpp"
