// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/source_map_editor.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credential_mask.h"
#include "engine/model/values/multi_map.h"
#include "ui/common/core/value_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QRegularExpression>
#include <QTableWidget>
#include <QToolButton>

namespace millrace::ui {

namespace {

// The value cell of a loaded entry remembers where it came from and how it was shown.
constexpr int loadedKeyRole = Qt::UserRole + 1;
constexpr int loadedTextRole = Qt::UserRole + 2;

// Scripts call getHeader() on the headers, which a string does not have.
Value editedVariable(const QString &text, const Value &loaded)
{
    static const QRegularExpression entry(uR"(([^\s=,{]+)=\[([^\]]*)\])"_s);
    const MultiMap *map = MultiMap::in(loaded);
    if (!map || !text.trimmed().startsWith(u'{'))
        return text;

    MultiMap::Pairs pairs;
    for (const QRegularExpressionMatch &found : entry.globalMatch(text))
        pairs.emplace_back(found.captured(1).toUtf8(), found.captured(2).toUtf8());
    const bool isUnderstood = !pairs.empty() || text.simplified().remove(u' ') == u"{}";
    return isUnderstood ? MultiMap::fromPairs(map->kind(), pairs) : Value(text);
}

} // namespace

SourceMapEditor::SourceMapEditor(QWidget *parent)
    : QWidget(parent), m_map(new QTableWidget(0, 2, this))
{
    m_map->setObjectName(u"sendSourceMap"_s);
    m_map->setAccessibleName(tr("Source map"));
    m_map->setHorizontalHeaderLabels({tr("Variable"), tr("Value")});
    m_map->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_map->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_map->verticalHeader()->hide();
    m_map->setWordWrap(false);
    connect(m_map, &QTableWidget::itemChanged, this, &SourceMapEditor::sourceMapChanged);

    auto *mapHeader = new QHBoxLayout;
    mapHeader->setSpacing(0);
    mapHeader->addWidget(new QLabel(tr("Source map")), 1);
    const auto addButton = [&](const QString &name, const QString &iconName, const QString &text) {
        auto *button = new QToolButton;
        button->setObjectName(name);
        button->setIcon(icon(iconName));
        button->setToolTip(text);
        button->setAccessibleName(text);
        mapHeader->addWidget(button);
        return button;
    };
    connect(addButton(u"sendAddVariable"_s, u"plus"_s, tr("Add a variable")), &QToolButton::clicked,
            this, [this] {
                m_map->setCurrentCell(addRow({}, {}), 0);
                m_map->editItem(m_map->currentItem());
            });
    connect(addButton(u"sendRemoveVariable"_s, u"minus"_s, tr("Remove the variable")),
            &QToolButton::clicked, this, [this] {
                m_map->removeRow(m_map->currentRow());
                Q_EMIT sourceMapChanged();
            });
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addLayout(mapHeader);
    layout->addWidget(m_map);
}

int SourceMapEditor::addRow(const QString &name, const QString &value)
{
    const QSignalBlocker blocker(m_map); // The row is incomplete meanwhile.
    const int row = m_map->rowCount();
    m_map->insertRow(row);
    m_map->setItem(row, 0, new QTableWidgetItem(name));
    m_map->setItem(row, 1, new QTableWidgetItem(value));
    return row;
}

void SourceMapEditor::setSourceMap(const ValueMap &map)
{
    m_loaded = map;
    ConnectorMessage shown;
    shown.sourceMap = map;
    maskCredentials(shown);
    m_map->setRowCount(0);
    for (auto entry = shown.sourceMap.cbegin(); entry != shown.sourceMap.cend(); ++entry) {
        const QString text = valueText(entry.value());
        QTableWidgetItem *value = m_map->item(addRow(entry.key(), text), 1);
        value->setData(loadedKeyRole, entry.key());
        value->setData(loadedTextRole, text);
    }
    Q_EMIT sourceMapChanged();
}

ValueMap SourceMapEditor::sourceMap() const
{
    ValueMap map;
    for (int row = 0; row < m_map->rowCount(); ++row) {
        const QString name = m_map->item(row, 0)->text();
        const QTableWidgetItem *value = m_map->item(row, 1);
        const bool isAsLoaded = value->data(loadedTextRole) == value->text();
        const Value loaded = m_loaded.value(value->data(loadedKeyRole).toString());
        if (!name.isEmpty())
            map.insert(name, isAsLoaded ? loaded : editedVariable(value->text(), loaded));
    }
    return map;
}

} // namespace millrace::ui

#include "moc_source_map_editor.cpp"
