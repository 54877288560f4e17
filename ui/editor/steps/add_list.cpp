// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/add_list.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QWidgetAction>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int maxFoundRecipes = 10;

bool hasAllWordsOf(const QString &query, const QString &text)
{
    return std::ranges::all_of(query.split(u' ', Qt::SkipEmptyParts), [&text](const QString &word) {
        return text.contains(word, Qt::CaseInsensitive);
    });
}

} // namespace

AddList::AddList(QWidget *parent) : QMenu(parent), m_search(new QLineEdit)
{
    setObjectName(u"stepsAddMenu"_s);
    setAccessibleName(tr("Add"));
    setToolTipsVisible(true);
    m_search->setObjectName(u"stepsAddSearch"_s);
    m_search->setPlaceholderText(tr("Type to search steps and recipes"));
    m_search->setAccessibleName(tr("Search steps and recipes"));
    m_search->setMinimumWidth(scaled(280, this));

    auto *holder = new QWidget;
    auto *layout = new QHBoxLayout(holder);
    layout->setContentsMargins(QMargins(1, 1, 1, 1) * scaled(6, this));
    layout->addWidget(m_search);
    auto *field = new QWidgetAction(this);
    field->setDefaultWidget(holder);
    addAction(field);

    connect(m_search, &QLineEdit::textChanged, this, &AddList::fill);
    connect(this, &QMenu::aboutToShow, m_search, &QLineEdit::clear);
}

void AddList::setList(const StepList &list, Rows rows)
{
    if (actions().size() > 1 && m_list == list && m_rows == rows)
        return;
    m_list = list;
    m_rows = rows;
    fill();
}

void AddList::fill()
{
    // An entry may be the sender of the signal that has led here.
    for (QAction *action : actions().mid(1)) {
        removeAction(action);
        action->setObjectName({});
        (action->menu() ? static_cast<QObject *>(action->menu()) : action)->deleteLater();
    }

    const QString query = m_search->text().simplified();
    addSteps(query);
    if (query.isEmpty())
        addAllRecipes();
    else
        addFoundRecipes(query);

    if (actions().size() == 1)
        addAction(tr("Nothing found"))->setEnabled(false);
    else if (isVisible())
        setActiveAction(actions().at(1));
}

void AddList::addSteps(const QString &query)
{
    const auto addRow = [&](NewRow row, const QString &iconName, const QString &text) {
        if (m_rows == Rows::Offered && hasAllWordsOf(query, text))
            addAction(ui::icon(iconName), text, this, [this, row] { Q_EMIT rowChosen(row); });
    };
    addRow(NewRow::Set, stepKindIcon(StepKind::MessageBuilder), tr("Set a field"));
    addRow(NewRow::Remove, u"trash"_s, tr("Remove a field or segment"));
    addRow(NewRow::Loop, stepKindIcon(StepKind::Iterator), tr("Loop over segments or items"));

    // A table has rows for what most of OIE's steps do.
    QMenu *others = nullptr;
    if (m_rows == Rows::Offered && query.isEmpty())
        others = new QMenu(tr("Other step types"), this);
    for (const StepKind kind : stepKinds(m_list.part, m_list.connector)) {
        if (!hasAllWordsOf(query, stepKindName(kind)))
            continue;
        QMenu *menu = others && kind != StepKind::JavaScript ? others : this;
        menu->addAction(ui::icon(stepKindIcon(kind)), stepKindName(kind), this,
                        [this, kind] { Q_EMIT stepChosen(kind); })
            ->setObjectName(u"steps.add.%1"_s.arg(int(kind)));
    }
    if (others)
        addMenu(others);
}

void AddList::addAllRecipes()
{
    addSeparator();
    const std::vector<const ScriptSnippet *> recipes = recipesFor(m_list);
    const bool areFew = std::ssize(recipes) <= maxFoundRecipes;
    for (const ScriptSnippet *recipe : recipes) {
        if (areFew || isCommonRecipe(*recipe))
            addRecipe(*this, *recipe);
    }
    if (areFew)
        return;

    QMenu *all = addMenu(tr("All recipes"));
    QMenu *group = nullptr;
    for (const ScriptSnippet *recipe : recipes) {
        if (!group || group->title() != recipe->group) {
            group = all->addMenu(recipe->group);
            group->setToolTipsVisible(true);
        }
        addRecipe(*group, *recipe);
    }
}

void AddList::addFoundRecipes(const QString &query)
{
    if (!m_index)
        m_index.emplace(CodeContext::None, std::vector<CodeTemplateLibrary>());
    const std::vector<const ScriptSnippet *> recipes = recipesFor(m_list);
    int count = 0;
    for (const size_t found : m_index->search(query)) {
        const auto recipe = std::ranges::find(recipes, m_index->entries()[found].title,
                                              &ScriptSnippet::title);
        if (recipe != recipes.end() && ++count <= maxFoundRecipes)
            addRecipe(*this, **recipe);
    }
}

void AddList::addRecipe(QMenu &menu, const ScriptSnippet &recipe)
{
    QAction *action = menu.addAction(ui::icon(stepKindIcon(StepKind::JavaScript)), recipe.title,
                                     this, [this, &recipe] { Q_EMIT recipeChosen(recipe); });
    action->setToolTip(u"<p>%1</p>"_s.arg(recipe.text.toHtmlEscaped()));
}

// The menu keeps the focus for its arrow keys, so it passes the text on.
void AddList::keyPressEvent(QKeyEvent *event)
{
    const bool isText = !event->text().isEmpty() && event->text().front().isPrint();
    if (isText)
        m_search->insert(event->text());
    else if (event->key() == Qt::Key_Backspace)
        m_search->backspace();
    else
        QMenu::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_add_list.cpp"
