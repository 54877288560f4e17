// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/code/reference_list.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "ui/code/channel_names.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/filter_edit.h"
#include "ui/widgets/small_rows.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMimeData>
#include <QTreeWidget>

#include <algorithm>
#include <map>

namespace millrace::ui {

namespace {

constexpr int insertedCodeRole = Qt::UserRole;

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
    : QWidget(parent), m_filter(new FilterEdit(u"search"_s, tr("Search the reference"), this)),
      m_tree(new ReferenceTree(this)), m_detail(new QLabel(this))
{
    m_filter->setObjectName(u"referenceFilter"_s);
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_tree->setObjectName(u"referenceTree"_s);
    m_tree->setAccessibleName(tr("Script reference"));
    m_tree->setHeaderLabels({tr("Name"), tr("Description")});
    m_tree->setHeaderHidden(width == Width::Narrow);
    m_tree->setColumnHidden(1, width == Width::Narrow);
    if (width == Width::Wide)
        m_tree->header()->resizeSection(0, scaled(460, this));
    m_tree->setItemDelegate(new SmallRowDelegate(m_tree));
    m_tree->setUniformRowHeights(true);
    m_tree->setIndentation(scaled(14, this));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setDragDropMode(QAbstractItemView::DragOnly);
    m_detail->setObjectName(u"referenceDetail"_s);
    m_detail->setTextFormat(Qt::PlainText);
    m_detail->setWordWrap(true);
    m_detail->setMargin(scaled(8, this));
    m_detail->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_detail->setForegroundRole(QPalette::PlaceholderText);
    auto *line = new QHBoxLayout;
    line->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    line->addWidget(m_filter);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(line);
    layout->addWidget(m_tree, 1);
    layout->addWidget(m_detail);
    setFocusProxy(m_filter);

    connect(m_filter, &QLineEdit::textChanged, this, &ReferenceList::filter);
    connect(m_tree, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem *item) {
        if (item && item->parent())
            m_detail->setText(item->text(0) + u'\n' + item->text(1));
    });
    connect(m_tree, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem *item) {
        if (item->parent())
            Q_EMIT chosen(item->data(0, insertedCodeRole).toString());
    });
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

void ReferenceList::fill()
{
    m_isFilled = true;
    m_tree->clear();
    std::map<QString, QTreeWidgetItem *> groups;
    const QFont codeFont = editorFont();
    const auto add = [&](const QString &title, const QString &name, const QString &text,
                         const QString &code) {
        QTreeWidgetItem *&group = groups[title];
        if (!group) {
            group = new QTreeWidgetItem(m_tree, QStringList{title});
            group->setFont(0, semibold(font()));
            group->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        }
        auto *item = new QTreeWidgetItem(group, QStringList{name, text});
        item->setFont(0, codeFont);
        item->setData(0, insertedCodeRole, code);
    };

    const auto isInScope = [this](const auto &contexts) {
        return m_context == CodeContext::None || std::ranges::count(contexts, m_context) > 0;
    };

    for (const CodeTemplateLibrary &library : m_libraries) {
        const QString title = tr("Code templates: %1").arg(library.name);
        for (const CodeTemplate &codeTemplate : library.templates) {
            if (!isInScope(codeTemplate.contexts))
                continue;
            const QString code = QString::fromUtf8(codeTemplate.code);
            if (codeTemplate.type == CodeTemplateType::DragAndDropCode) {
                add(title, codeTemplate.name, code.left(200).simplified(), code);
                continue;
            }
            for (const auto &[name, signature, text] :
                 functionsOf({codeTemplate}, CodeContext::None))
                add(title, name + signature, text, name + signature);
        }
    }

    for (const ScriptName &name : authoring::scriptNames()) {
        if (isInScope(name.contexts))
            add(name.group, name.name + name.signature, name.text, name.name + name.signature);
    }

    for (const ScriptMember &member : authoring::scriptMembers())
        add(tr("Members of %1").arg(member.type), member.name + member.signature, member.text,
            u'.' + member.name + member.signature);
    filter();
}

void ReferenceList::filter()
{
    const QStringList words = m_filter->text().split(u' ', Qt::SkipEmptyParts);
    bool hasMatch = false;
    for (int row = 0; row < m_tree->topLevelItemCount(); ++row) {
        QTreeWidgetItem *group = m_tree->topLevelItem(row);
        bool isShown = false;
        for (int at = 0; at < group->childCount(); ++at) {
            QTreeWidgetItem *item = group->child(at);
            const QString text = group->text(0) + u' ' + item->text(0) + u' ' + item->text(1);
            const bool matches = std::ranges::all_of(words, [&text](const QString &word) {
                return text.contains(word, Qt::CaseInsensitive);
            });
            item->setHidden(!matches);
            isShown |= matches;
        }
        group->setHidden(!isShown);
        group->setExpanded(!words.isEmpty() || row == 0 || !m_tree->isColumnHidden(1));
        hasMatch |= isShown;
    }

    m_detail->setText(!hasMatch ? tr("No entry matches.")
                          : m_tree->isColumnHidden(1)
                          ? tr("Double-click or drag an entry to insert it.")
                          : tr("Double-click an entry to copy it."));
}

} // namespace millrace::ui

#include "moc_reference_list.cpp"
