// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/maps_page.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credential_mask.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/value_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/filter_edit.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QSplitter>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr qsizetype maxShownCharacters = 1 << 20; // characters of a value

} // namespace

MapsPage::MapsPage(QWidget *parent)
    : QWidget(parent), m_filter(new FilterEdit(u"search"_s, tr("Name or value"))),
      m_tree(createNameValueTree(3, tr("Maps"), this)), m_valueBox(new QWidget), m_cut(new QLabel),
      m_value(new ContentText), m_showCredentials(new QCheckBox(tr("Show credentials")))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_filter->setObjectName(u"messageMapsFilter"_s);
    m_filter->setAccessibleName(tr("Filter the maps by name or value"));
    m_tree->setObjectName(u"maps"_s);
    m_tree->setHeaderLabels({tr("Name"), tr("Type"), tr("Value")});
    m_tree->setHeaderHidden(true);
    m_tree->setMinimumHeight(scaled(24, this));
    m_value->setMinimumHeight(scaled(24, this));
    m_tree->header()->resizeSection(1, scaled(62, this));
    m_tree->header()->setStretchLastSection(true);
    m_tree->header()->setMinimumSectionSize(scaled(24, this));
    m_tree->header()->resizeSection(2, scaled(60, this));
    m_value->setObjectName(u"mapValue"_s);
    m_value->setAccessibleName(tr("Selected value"));
    m_cut->setText(tr("The value is truncated. Use Copy value to get all of it."));
    m_cut->setObjectName(u"mapValueCut"_s);
    m_cut->setWordWrap(true);
    m_cut->setMargin(scaled(8, this));
    m_cut->setForegroundRole(QPalette::PlaceholderText);
    auto *valueLayout = new QVBoxLayout(m_valueBox);
    valueLayout->setContentsMargins(0, 0, 0, 0);
    valueLayout->setSpacing(0);
    valueLayout->addWidget(m_cut);
    valueLayout->addWidget(m_value, 1);
    m_valueBox->hide();

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, scaled(4, this), 0, 0);
    layout->setSpacing(scaled(2, this));
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(8, this), 0, scaled(8, this), 0);
    row->addWidget(m_filter);
    layout->addLayout(row);
    m_showCredentials->setObjectName(u"showCredentials"_s);
    m_showCredentials->hide();
    row->addWidget(m_showCredentials);
    connect(m_showCredentials, &QCheckBox::clicked, this, &MapsPage::fill);
    auto *splitter = new QSplitter(Qt::Vertical);
    splitter->addWidget(m_tree);
    splitter->addWidget(m_valueBox);
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    splitter->setChildrenCollapsible(false);
    layout->addWidget(splitter, 1);
    connect(m_filter, &QLineEdit::textChanged, this, &MapsPage::filter);
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &MapsPage::showValue);
}

void MapsPage::setConnector(const ConnectorMessage *connector,
                            std::shared_ptr<const PatientMask> mask)
{
    if (!connector || !m_connector || connector->messageId != m_connector->messageId
        || connector->channelId != m_connector->channelId)
        m_showCredentials->setChecked(false);
    m_connector = connector ? std::optional(*connector) : std::nullopt;
    m_mask = std::move(mask);
    fill();
}

void MapsPage::fill()
{
    m_tree->clear();
    m_valueBox->hide();
    std::optional<ConnectorMessage> connector = m_connector;
    m_showCredentials->setVisible(
        connector && (m_showCredentials->isChecked() || maskCredentials(*connector)));
    if (!connector)
        return;

    std::vector<std::pair<QString, const ValueMap *>> maps{
        {tr("Channel map"), &connector->channelMap},
        {tr("Connector map"), &connector->connectorMap},
        {tr("Response map"), &connector->responseMap},
        {tr("Source map"), &connector->sourceMap},
        {tr("Columns"), &connector->metaData},
    };

    if (m_globalMaps) {
        maps.emplace_back(tr("Global channel map"), &m_globalMaps->first);
        maps.emplace_back(tr("Global map"), &m_globalMaps->second);
    }

    const Tokens &tokens = Tokens::of(palette());
    for (const auto &[name, map] : maps) {
        auto *group = new QTreeWidgetItem(m_tree,
                                          {name, {}, map->isEmpty() ? tr("empty") : QString()});
        group->setFont(0, semibold(font()));
        group->setForeground(2, tokens[Token::Text2]);
        group->setFirstColumnSpanned(!map->isEmpty());
        for (auto entry = map->cbegin(); entry != map->cend(); ++entry) {
            const QString key = m_mask ? m_mask->withoutKnown(entry.key()) : entry.key();
            auto *item = new QTreeWidgetItem(group, {key, valueTypeLabel(entry.value())});
            item->setToolTip(0, key);
            item->setForeground(1, tokens[Token::Text2]);
            // A value may be a mere part of a patient's field, or come from elsewhere.
            const QString text = valueText(entry.value());
            setFullValue(item, 2, m_mask && !entry.value().get<bool>() ? masked(text) : text);
        }
        group->setExpanded(true);
    }
    filter(m_filter->text());
    fitNames();
}

void MapsPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitNames();
}

void MapsPage::fitNames()
{
    m_tree->resizeColumnToContents(0);
    m_tree->setColumnWidth(0, std::min(m_tree->columnWidth(0), width() * 2 / 5));
}

void MapsPage::filter(const QString &text)
{
    for (int g = 0; g < m_tree->topLevelItemCount(); ++g) {
        QTreeWidgetItem *group = m_tree->topLevelItem(g);
        int shown = 0;
        for (int i = 0; i < group->childCount(); ++i) {
            QTreeWidgetItem *item = group->child(i);
            const bool matches = text.isEmpty() || item->text(0).contains(text, Qt::CaseInsensitive)
                || fullValue(item, 2).contains(text, Qt::CaseInsensitive);
            item->setHidden(!matches);
            shown += matches ? 1 : 0;
        }
        group->setHidden(!text.isEmpty() && shown == 0);
    }
}

// Shows the selected value below the list if it does not fit in its row.
void MapsPage::showValue()
{
    const QTreeWidgetItem *item = m_tree->currentItem();
    const QString value = item && item->parent() ? fullValue(item, 2) : QString();
    const QByteArray utf8 = value.left(maxShownCharacters).toUtf8();
    const TextKind kind = authoring::textKindOf(utf8, {});
    const bool isLong = kind != TextKind::Plain || value.size() > 40
        || value.contains(QLatin1Char('\n'));
    m_cut->setVisible(value.size() > maxShownCharacters);
    m_valueBox->setVisible(isLong);
    m_value->setEmpty();
    runInlineOrAsync(
        this, utf8.size(),
        [utf8, kind] { return PreparedText::of(displayText(utf8, kind, Indent::On), kind); },
        m_latest.start().guard([this](const PreparedText &text) { m_value->setContent(text); }));
}

} // namespace millrace::ui

#include "moc_maps_page.cpp"
