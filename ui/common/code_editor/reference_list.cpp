// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/reference_list.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/small_rows.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QShortcut>
#include <QTreeWidget>

#include <map>

namespace millrace::ui {

namespace {

constexpr int insertedCodeRole = Qt::UserRole;
constexpr int entryIndexRole = Qt::UserRole + 1;

class ReferenceTree : public QTreeWidget
{
public:
    using QTreeWidget::QTreeWidget;

protected:
    QStringList mimeTypes() const override { return {u"text/plain"_s}; }
    QMimeData *mimeData(const QList<QTreeWidgetItem *> &items) const override
    {
        auto *data = new QMimeData;
        data->setText(items.front()->data(0, insertedCodeRole).toString());
        return data;
    }
};

} // namespace

ReferenceList::ReferenceList(Width width, QWidget *parent)
    : QWidget(parent), m_filter(new FilterEdit(u"search"_s, tr("Search for a task or name"), this)),
      m_tree(new ReferenceTree(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_filter->setObjectName(u"referenceFilter"_s);
    m_filter->setAccessibleName(tr("Search the reference"));
    m_tree->setObjectName(u"referenceTree"_s);
    m_tree->setAccessibleName(tr("Script reference"));
    m_tree->setHeaderLabels({tr("Name"), tr("Description")});
    m_tree->setHeaderHidden(width == Width::Narrow);
    m_tree->setColumnHidden(1, width == Width::Narrow);
    if (width == Width::Wide)
        m_tree->header()->resizeSection(0, scaled(460, this));
    m_tree->setItemDelegate(new SmallRowDelegate(m_tree));
    m_tree->setUniformRowHeights(true);
    m_tree->setIndentation(scaled(12, this));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_tree->setDragDropMode(QAbstractItemView::DragOnly);
    keepSelectionHighlighted(m_tree);

    auto *line = new QHBoxLayout;
    line->setContentsMargins(scaled(4, this), scaled(4, this), scaled(4, this), scaled(2, this));
    line->addWidget(m_filter);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(line);
    layout->addWidget(m_tree, 1);
    layout->addWidget(makeDetails(width), 1);
    setFocusProxy(m_filter);

    connect(m_filter, &QLineEdit::textChanged, this, &ReferenceList::showEntries);
    connect(m_filter, &QLineEdit::returnPressed, this, &ReferenceList::chooseCurrent);
    auto *down = new QShortcut(Qt::Key_Down, m_filter, nullptr, nullptr, Qt::WidgetShortcut);
    connect(down, &QShortcut::activated, m_tree, qOverload<>(&QWidget::setFocus));
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &ReferenceList::showDetails);
    connect(m_tree, &QTreeWidget::itemActivated, this, &ReferenceList::chooseCurrent);
    connect(m_choose, &LinkButton::clicked, this, &ReferenceList::chooseCurrent);
}

// Its size does not depend on the entry, so that the list stays in place during a double click.
QWidget *ReferenceList::makeDetails(Width width)
{
    auto *details = new QWidget(this);
    details->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto *header = new PaneHeader({}, details);
    header->layout()->setContentsMargins(0, 0, scaled(4, this), 0);
    m_title = header->addText();
    m_choose = new LinkButton(width == Width::Narrow ? tr("Insert") : tr("Copy"), header);
    m_choose->setObjectName(u"referenceChoose"_s);
    m_choose->setFocusPolicy(Qt::TabFocus);
    header->addButton(m_choose);

    m_detail = new QLabel(details);
    m_detail->setObjectName(u"referenceDetail"_s);
    m_detail->setTextFormat(Qt::PlainText);
    m_detail->setWordWrap(true);
    m_detail->setMargin(scaled(8, this));
    m_detail->setFont(secondaryFont(font()));
    m_code = new QPlainTextEdit(details);
    m_code->setObjectName(u"referenceCode"_s);
    m_code->setAccessibleName(tr("Code"));
    m_code->setReadOnly(true);
    m_code->setFont(editorFont());
    m_code->setFrameShape(QFrame::NoFrame);
    m_code->document()->setDocumentMargin(scaled(8, this));
    m_code->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    auto *layout = new QVBoxLayout(details);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(m_detail);
    layout->addWidget(m_code, 1);
    return details;
}

void ReferenceList::setScope(CodeContext context, std::vector<CodeTemplateLibrary> libraries)
{
    if (context == m_context && libraries == m_libraries)
        return;
    m_context = context;
    m_libraries = std::move(libraries);
    m_isFilled = false;
    if (isVisible())
        fill();
}

void ReferenceList::showEvent(QShowEvent *event)
{
    if (!m_isFilled)
        fill();
    QWidget::showEvent(event);
}

const ReferenceEntry *ReferenceList::currentEntry() const
{
    const QVariant entry = m_tree->currentIndex().siblingAtColumn(0).data(entryIndexRole);
    return entry.isValid() ? &m_index.entries()[entry.toULongLong()] : nullptr;
}

// The receiver gets a copy, because it may change the scope.
void ReferenceList::chooseCurrent()
{
    if (const ReferenceEntry *entry = currentEntry())
        Q_EMIT chosen(ReferenceEntry(*entry));
}

void ReferenceList::fill()
{
    m_isFilled = true;
    m_tree->clear();
    m_index = ReferenceIndex(m_context, m_libraries);
    showEntries();
}

void ReferenceList::addRow(QTreeWidgetItem *parent, size_t entry)
{
    const ReferenceEntry &shown = m_index.entries()[entry];
    auto *item = new QTreeWidgetItem(parent, QStringList{shown.title, shown.text});
    if (shown.kind == ReferenceEntry::Kind::Name)
        item->setFont(0, editorFont());
    item->setToolTip(0, shown.title);
    item->setData(0, insertedCodeRole, shown.code);
    item->setData(0, entryIndexRole, qulonglong(entry));
}

void ReferenceList::showEntries()
{
    m_tree->clear();
    if (!m_filter->text().trimmed().isEmpty()) {
        for (const size_t entry : m_index.search(m_filter->text()))
            addRow(m_tree->invisibleRootItem(), entry);
        m_tree->setCurrentItem(m_tree->topLevelItem(0));
        showDetails();
        return;
    }

    std::map<QString, QTreeWidgetItem *> groups;
    for (size_t entry = 0; entry < m_index.entries().size(); ++entry) {
        const QString &title = m_index.entries()[entry].group;
        QTreeWidgetItem *&group = groups[title];
        if (!group) {
            group = new QTreeWidgetItem(m_tree, QStringList{title});
            group->setFont(0, semibold(font()));
            group->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
            group->setExpanded(entry == 0 || !m_tree->isColumnHidden(1));
        }
        addRow(group, entry);
    }
    if (const QTreeWidgetItem *first = m_tree->topLevelItem(0); first && !m_tree->isColumnHidden(1))
        m_tree->setCurrentItem(first->child(0)); // The wide list has its details beside it.
    showDetails();
}

void ReferenceList::showDetails()
{
    const ReferenceEntry *entry = currentEntry();
    m_title->setText(entry ? entry->group : QString());
    m_choose->setVisible(entry);
    m_code->setPlainText(entry ? entry->code.trimmed() : QString());
    if (entry && !entry->otherPlace.isEmpty())
        m_detail->setText(tr("Written for another kind of script: %1.").arg(entry->otherPlace)
                          + u' ' + entry->text);
    else if (entry)
        m_detail->setText(entry->text);
    else if (m_tree->topLevelItemCount() == 0)
        m_detail->setText(tr("No entry matches."));
    else if (m_tree->isColumnHidden(1))
        m_detail->setText(tr("Double-click or drag an entry to insert it."));
    else
        m_detail->setText(tr("Double-click an entry to copy it."));
}

} // namespace millrace::ui

#include "moc_reference_list.cpp"
