// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/compare_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/before_after_panes.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/viewer/text/named_fields.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <QSplitter>
#include <QtConcurrent/QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr size_t maxListedDifferences = 500;
constexpr int stageIndexRole = Qt::UserRole + 1;
constexpr int comparedFieldsRole = Qt::UserRole + 2; // The names of the fields of a row.

// Returns the name of the fields of a row, and of what their segments are about, such as the tests.
QString describeFields(const QStringList &names, const ChangedRanges &changed,
                       const ContentText &text)
{
    QStringList parts;
    for (const QString &name : names) {
        const FieldRange field = changed.byName.value(name);
        const FieldPath &path = field.path;
        if (path.field == 0)
            continue;
        if (parts.isEmpty())
            parts += text.elementAt(field).name;
        const int coded = NamedFields().codedField(path.segment);
        if (const FieldRange *subject = coded > 0
                ? text.fields().find({path.segment, path.occurrence, coded, 1, 2})
                : nullptr)
            parts += text.content().text.mid(subject->start, subject->end - subject->start);
    }
    parts.removeAll(QString());
    parts.removeDuplicates();
    return parts.join(u", "_s);
}

QString comparisonText(const StageComparison &stage)
{
    if (stage.hasContent[0] != stage.hasContent[1])
        return stage.hasContent[0] ? ComparePage::tr("only left") : ComparePage::tr("only right");
    const auto count = qint64(stage.differences.size());
    return count == 0 ? ComparePage::tr("same")
        : count == 1  ? ComparePage::tr("1 difference")
                      : ComparePage::tr("%1 differences").arg(grouped(count));
}

// Returns a row with the connector's name and its status in each message.
QStringList connectorRow(const Message &first, const Message &second, MetaDataId id)
{
    QString name;
    QStringList statuses;
    for (const Message *message : {&first, &second}) {
        const ConnectorMessage *connector = findConnector(*message, id);
        statuses += connector ? messageStatusLabel(connector->status) : u"–"_s;
        if (connector && name.isEmpty())
            name = connector->connectorName;
    }
    statuses.removeDuplicates();
    return {connectorLabel(id, name), statuses.join(u" / "_s)};
}

} // namespace

NavigationTarget targetForComparison(const MessageAddress &first, const MessageAddress &second)
{
    return {PageId::Compare, {}, ComparePlace{first, second}};
}

ComparePage::ComparePage(ChannelService &channelService, MessageService &messageService,
                         const ChannelList &channels, QWidget *parent)
    : Page(parent), m_channelService(channelService), m_messageService(messageService),
      m_channels(channels)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(buildBar());
    layout->addWidget(buildBody(), 1);
    setFocusProxy(m_stageList);
    connect(&channels, &ChannelList::listChanged, this, &ComparePage::fillChannels);
    onMaskChanged(this, [this] { load(); });
}

QWidget *ComparePage::buildBar()
{
    auto *bar = new QWidget;
    auto *layout = new QHBoxLayout(bar);
    layout->setContentsMargins(scaled(12, this), scaled(3, this), scaled(8, this), scaled(3, this));
    layout->setSpacing(scaled(8, this));
    const auto chosen = [this] {
        load();
        Q_EMIT moved();
    };

    for (Side &side : m_sides) {
        const bool isFirst = &side == &m_sides.front();
        side.id = new QLineEdit;
        side.id->setObjectName(isFirst ? u"firstId"_s : u"secondId"_s);
        side.id->setAccessibleName(isFirst ? tr("ID of the left message")
                                           : tr("ID of the right message"));
        side.id->setValidator(
            new QRegularExpressionValidator(QRegularExpression(uR"(\d{1,18})"_s), side.id));
        side.id->setFixedWidth(scaled(96, this));
        side.channel = new QComboBox;
        side.channel->setObjectName(isFirst ? u"firstChannel"_s : u"secondChannel"_s);
        side.channel->setAccessibleName(isFirst ? tr("Channel of the left message")
                                                : tr("Channel of the right message"));
        side.channel->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        side.channel->setMinimumContentsLength(12);
        layout->addWidget(new QLabel(isFirst ? tr("Compare") : tr("with")));
        side.channel->setMaximumWidth(scaled(320, this));
        layout->addWidget(side.channel, 1);
        layout->addWidget(side.id);
        connect(side.channel, &QComboBox::activated, this, chosen);
        connect(side.id, &QLineEdit::editingFinished, this, chosen);
    }

    layout->addStretch();
    return bar;
}

QWidget *ComparePage::buildBody()
{
    m_stageList = createNameValueTree(2, tr("Stages"), this);
    m_stageList->setObjectName(u"comparedStages"_s);
    m_stageList->setHeaderLabels({tr("Stage"), tr("Result")});
    m_stageList->setSelectionMode(QAbstractItemView::SingleSelection);
    m_stageList->setRootIsDecorated(false);
    m_stageList->setItemsExpandable(false);
    m_stageList->setIndentation(scaled(12, this));
    m_stageList->header()->resizeSection(0, scaled(145, this));
    keepSelectionHighlighted(m_stageList);
    connect(m_stageList, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem *item) {
        if (!item || !item->parent() || m_stages.empty())
            return;
        m_stage = m_stages[item->data(0, stageIndexRole).toUInt()].stage;
        showStage();
    });
    m_differences = createNameValueTree(4, tr("Differences"), this);
    m_differences->setObjectName(u"differences"_s);
    m_differences->setRootIsDecorated(false);
    for (const auto &[column, width] : {std::pair(0, 140), {1, 200}, {2, 220}})
        m_differences->header()->resizeSection(column, scaled(width, this));
    connect(m_differences, &QTreeWidget::currentItemChanged, this, &ComparePage::showDifference);

    m_panes = new BeforeAfterPanes;
    connect(m_panes, &BeforeAfterPanes::compared, this, &ComparePage::nameDifferences);
    for (const size_t at : {0u, 1u}) {
        Side &side = m_sides[at];
        side.pane = m_panes->pane(at);
        side.pane->setNumber(int(at) + 1);
        connect(side.pane, &ContentPane::stageChosen, this, [this](StageKey stage) {
            m_stage = storedAs(stage);
            showStages();
        });
        connect(side.pane, &ContentPane::storageRequested, this, [this, &side] {
            Q_EMIT navigationRequested({PageId::Channel, address(side).channel, SummaryPlace()});
        });
    }
    auto *right = new QSplitter(Qt::Vertical);
    right->addWidget(m_panes);
    right->addWidget(m_differences);
    right->setSizes({30000, 20000});
    auto *body = new QSplitter(Qt::Horizontal);
    body->addWidget(m_stageList);
    body->addWidget(right);
    body->setStretchFactor(1, 1);
    body->setSizes({scaled(260, this), scaled(700, this)});
    for (QSplitter *splitter : {right, body})
        splitter->setChildrenCollapsible(false);
    return body;
}

MessageAddress ComparePage::address(const Side &side) const
{
    return {side.channel->currentData().toString(), side.id->text().toLongLong()};
}

void ComparePage::fillChannels()
{
    for (const Side &side : m_sides) {
        const ChannelId current = address(side).channel;
        side.channel->clear();
        QHash<ChannelId, QString> names;
        for (const ChannelSnapshot &channel : m_channels.all()) {
            side.channel->addItem(channel.name, channel.id);
            names.insert(channel.id, channel.name);
        }
        side.pane->setChannelNames(names);
        side.channel->setCurrentIndex(side.channel->findData(current));
    }
}

NavigationTarget ComparePage::location() const
{
    return targetForComparison(address(m_sides[0]), address(m_sides[1]));
}

void ComparePage::goTo(const NavigationTarget &location)
{
    fillChannels();
    if (const auto *place = location.at<ComparePlace>()) {
        for (const Side &side : m_sides) {
            const MessageAddress &message = &side == &m_sides[0] ? place->first : place->second;
            side.channel->setCurrentIndex(side.channel->findData(message.channel));
            side.id->setText(QString::number(message.id));
        }
    }
    load();
}

QString ComparePage::title() const
{
    return tr("Compare messages");
}

QString ComparePage::iconName() const
{
    return u"difference"_s;
}

void ComparePage::load()
{
    const auto ticket = m_latest.start();
    m_panes->setNotice({});
    m_stages.clear();
    m_stageList->clear();
    m_differences->clear();
    m_differences->setHeaderLabels({tr("Field"), tr("Name"),
                                    tr("Message %1").arg(address(m_sides[0]).id),
                                    tr("Message %1").arg(QString::number(address(m_sides[1]).id))});
    for (Side &side : m_sides) {
        const MessageAddress wanted = address(side);
        const Result<ChannelConfig> channel = m_channelService.channelConfig(wanted.channel);
        side.loaded.reset();
        if (!channel) {
            side.pane->setNotice(tr("Choose a channel."));
            continue;
        }
        side.pane->setChannel(*channel);
        whenReady(this, m_messageService.loadMessage(wanted.channel, wanted.id),
                  [this, &side, ticket, wanted, channel](const Result<Message> &message) {
                      if (ticket.isStale())
                          return;
                      if (!message) {
                          side.pane->setNotice(
                              tr("Message %1 could not be read: %2")
                                  .arg(QString::number(wanted.id), message.error().message));
                          return;
                      }
                      side.loaded = ComparedMessage{*channel, *message};
                      if (m_sides[0].loaded && m_sides[1].loaded)
                          compare();
                  });
    }
}

void ComparePage::compare()
{
    using Messages = std::array<ComparedMessage, 2>;
    const auto work = [loaded = Messages{*m_sides[0].loaded, *m_sides[1].loaded},
                       masks = isMaskOn()] {
        Messages messages = loaded;
        for (ComparedMessage &side : messages)
            side.mask = masks ? std::make_shared<const PatientMask>(side.message) : nullptr;
        return std::pair(messages, compareStages(messages));
    };
    whenReady(this, QtConcurrent::run(work),
              m_latest.current().guard(
                  [this](const std::pair<Messages, std::vector<StageComparison>> &result) {
                      m_sides[0].loaded = result.first[0];
                      m_sides[1].loaded = result.first[1];
                      m_stages = result.second;
                      showStages();
                  }));
}

void ComparePage::showStages()
{
    if (!m_sides[0].loaded || !m_sides[1].loaded || (isMaskOn() && !m_sides[0].loaded->mask))
        return;

    const QSignalBlocker blocker(m_stageList);
    m_stageList->clear();
    QTreeWidgetItem *group = nullptr;
    for (size_t i = 0; i < m_stages.size(); ++i) {
        const StageComparison &stage = m_stages[i];
        if (i == 0 || stage.stage.connector != m_stages[i - 1].stage.connector) {
            group = new QTreeWidgetItem(m_stageList,
                                        connectorRow(m_sides[0].loaded->message,
                                                     m_sides[1].loaded->message,
                                                     stage.stage.connector));
            group->setFont(0, semibold(font()));
            group->setFlags(Qt::ItemIsEnabled);
            group->setExpanded(true);
        }
        auto *item = new QTreeWidgetItem(group,
                                         {contentLabel(stage.stage.type), comparisonText(stage)});
        item->setData(0, stageIndexRole, int(i));
        if (stage.stage == m_stage)
            m_stageList->setCurrentItem(item);
    }
    showStage();
}

void ComparePage::showStage()
{
    for (const Side &side : m_sides) {
        side.pane->setStage(m_stage);
        StageContent content = stageContent(side.loaded->message, side.loaded->channel, m_stage);
        content.filteredBy.clear(); // The reason names the rules, but this page has no links.
        side.pane->setContent(content, side.loaded->mask);
    }

    m_differences->clear();
    const auto stage = std::ranges::find(m_stages, m_stage, &StageComparison::stage);
    const size_t count = stage == m_stages.end() ? 0 : stage->rows.size();
    for (size_t i = 0; i < std::min(count, maxListedDifferences); ++i) {
        auto *row = new QTreeWidgetItem(m_differences);
        QStringList fields;
        for (const size_t at : stage->rows[i])
            fields += stage->differences[at].field;
        const authoring::ContentDifference &first = stage->differences[stage->rows[i].front()];
        row->setData(0, comparedFieldsRole, fields);
        setFullValue(row, 0,
                     fields.size() == 1
                         ? first.field
                         : u"%1 × %2"_s.arg(fields.size()).arg(withoutPositions(first.field)));
        setFullValue(row, 2, first.before);
        setFullValue(row, 3, first.after);
        for (const int column : {0, 2, 3})
            row->setFont(column, editorFont());
    }

    if (count == 0 || count > maxListedDifferences) {
        const bool hasBoth = stage != m_stages.end() && stage->hasContent[0]
            && stage->hasContent[1];
        const QString text = count > 0 ? tr("The first %1 of %2 differences are listed.")
                                             .arg(maxListedDifferences)
                                             .arg(grouped(qint64(count)))
            : hasBoth
            ? tr("No field differs at this stage.")
            : tr("This stage cannot be compared, because one of the messages does not have it.");
        auto *row = new QTreeWidgetItem(m_differences, {text});
        row->setFlags(Qt::NoItemFlags);
        row->setFirstColumnSpanned(true);
    }
    m_panes->compare();
}

void ComparePage::nameDifferences()
{
    for (const size_t side : {0u, 1u}) {
        for (int row = 0; row < m_differences->topLevelItemCount(); ++row) {
            QTreeWidgetItem *item = m_differences->topLevelItem(row);
            const QString name = describeFields(item->data(0, comparedFieldsRole).toStringList(),
                                                m_panes->changes()[side],
                                                *m_sides[side].pane->text());
            if (!name.isEmpty())
                setFullValue(item, 1, name);
        }
    }
}

void ComparePage::showDifference()
{
    const QTreeWidgetItem *item = m_differences->currentItem();
    for (size_t side = 0; item && side < m_sides.size(); ++side) {
        QString name = item->data(0, comparedFieldsRole).toStringList().value(0);
        if (name.endsWith(u"(order)")) // Its value says what has moved.
            name =
                fullValue(item, m_differences->columnCount() - 1).section(u" at position "_s, 0, 0);
        const auto field = m_panes->changes()[side].byName.constFind(name);
        if (field != m_panes->changes()[side].byName.constEnd())
            m_sides[side].pane->text()->showRange(field->start, field->end);
    }
}

} // namespace millrace::ui

#include "moc_compare_page.cpp"
