// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/search_page.h"

#include "engine/base/when_ready.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/editor/replace/search_results.h"

#include <QApplication>
#include <QGridLayout>
#include <QPushButton>
#include <QShortcut>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr size_t maxHits = 2000;

// The segments of the options switch.
enum SearchSegment { CaseSegment, WordSegment, RegexSegment, CodeSegment };

// Returns a pattern for both PID-7 and PID.7 if `term` is such a field, or else an empty string.
QString patternOfField(const QString &term, SearchOptions options)
{
    static const QRegularExpression field(uR"(^([A-Za-z]\w\w)[-.](\d+(?:\.\d+)*)$)"_s);
    const QRegularExpressionMatch match = field.match(term);
    if (!match.hasMatch() || options.testFlag(SearchOption::Regex))
        return {};
    return match.captured(1) + u"[-.]"_s + QRegularExpression::escape(match.captured(2));
}

} // namespace

ScriptEditor *focusedScriptEditor()
{
    for (QWidget *widget = QApplication::focusWidget(); widget; widget = widget->parentWidget()) {
        if (auto *editor = qobject_cast<ScriptEditor *>(widget))
            return editor;
    }
    return nullptr;
}

SearchPage::SearchPage(ChannelService &channelService, ConfigurationService &configurationService,
                       ChannelDocuments &documents,
                       const std::shared_ptr<SharedCodeEditors> &editors, QWidget *parent)
    : Page(parent), m_text(channelService, documents, editors, this),
      m_edits(documents, editors, this), m_bar(new MessageBar(this))
{
    setObjectName(u"searchPage"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(makeFields());
    m_results = new SearchResults(this);
    column->addWidget(m_results, 1);
    m_empty = new EmptyState(u"search"_s, tr("Search the workspace"),
                             tr("Find and replace text in the scripts, steps and settings of all "
                                "channels. Unsaved edits are included, passwords are not."),
                             this);
    m_empty->setReplaced({m_results});
    column->addWidget(m_empty, 1);
    setFocusProxy(m_term);

    m_searchTimer.setSingleShot(true);
    m_searchTimer.setInterval(150);
    connect(&m_searchTimer, &QTimer::timeout, &m_text, &WorkspaceText::refresh);
    connect(&m_text, &WorkspaceText::refreshed, this, &SearchPage::search);
    connect(&channelService, &ChannelService::channelListChanged, this,
            &SearchPage::scheduleSearch);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &SearchPage::scheduleSearch);
    connect(m_results, &QTreeView::activated, this, &SearchPage::open);
    connect(&m_edits, &WorkspaceEdits::applied, this, &SearchPage::showOutcome);
    connect(&m_edits, &WorkspaceEdits::modifiedChanged, this, [this] {
        if (!isModified() && m_bar->kind() != MessageBar::Kind::Warning)
            m_bar->dismiss();
        Q_EMIT titleChanged();
    });
    connect(&m_edits, &WorkspaceEdits::saveFailed, this,
            [this](const QString &name, const QString &reason) {
                m_bar->show(MessageBar::Kind::Error, tr("%1 was not saved.").arg(name), reason);
            });
    showHits({});
}

QLayout *SearchPage::makeFields()
{
    m_term = new FilterEdit(u"search"_s, tr("Search scripts, steps and settings"), this);
    m_term->setObjectName(u"searchTerm"_s);
    m_options = new SegmentedSwitch(SegmentedSwitch::Mode::Independent, this);
    m_options->setObjectName(u"searchOptions"_s);
    const std::pair<QString, QString> segments[] = {
        {u"Aa"_s, tr("Match case")},
        {u"W"_s, tr("Whole words")},
        {u".*"_s, tr("Regular expression")},
        {u"{ }"_s, tr("Only code, without comments and strings")}};
    for (const auto &[text, label] : segments)
        m_options->segment(m_options->addSegment(text, {}, label))->setAccessibleName(label);
    m_showReplace = new QPushButton(tr("Replace…"), this);
    m_showReplace->setObjectName(u"searchShowReplace"_s);
    m_showReplace->setCheckable(true);
    m_count = new ElidedLabel(this);
    m_count->setObjectName(u"searchCount"_s);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_replacement = new QLineEdit(this);
    m_replacement->setObjectName(u"searchReplacement"_s);
    m_replacement->setPlaceholderText(tr("Replace with"));
    m_replacement->setAccessibleName(tr("Replace with"));
    m_replace = new QPushButton(tr("Replace checked matches"), this);
    m_replace->setObjectName(u"searchReplace"_s);
    m_replacement->hide();
    m_replace->hide();

    auto *grid = new QGridLayout;
    grid->setContentsMargins(scaled(8, this), scaled(6, this), scaled(8, this), scaled(6, this));
    grid->setSpacing(scaled(8, this));
    grid->addWidget(m_term, 0, 0);
    grid->addWidget(m_options, 0, 1);
    grid->addWidget(m_showReplace, 0, 2);
    grid->addWidget(m_count, 0, 3);
    grid->addWidget(m_replacement, 1, 0);
    grid->addWidget(m_replace, 1, 1, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(3, 1);

    connect(m_term, &QLineEdit::textChanged, this, &SearchPage::scheduleSearch);
    connect(m_term, &QLineEdit::textEdited, this, &SearchPage::restoreOptions);
    connect(m_term, &QLineEdit::returnPressed, this, [this] {
        m_results->setCurrentIndex(
            m_results->model()->index(0, 0, m_results->model()->index(0, 0)));
        m_results->setFocus(Qt::OtherFocusReason);
    });
    auto *down = new QShortcut(Qt::Key_Down, m_term, nullptr, nullptr, Qt::WidgetShortcut);
    connect(down, &QShortcut::activated, m_term, &QLineEdit::returnPressed);
    connect(m_options, &SegmentedSwitch::toggled, this, [this] {
        m_ownOptions.clear(); // The user has made these options their own.
        scheduleSearch();
    });
    connect(m_showReplace, &QPushButton::toggled, this, [this](bool isOn) {
        m_replacement->setVisible(isOn);
        m_replace->setVisible(isOn);
        if (isOn)
            m_replacement->setFocus(Qt::OtherFocusReason);
        updatePreview();
        if (!patternOfField(m_term->text(), options()).isEmpty())
            scheduleSearch();
    });
    connect(m_replacement, &QLineEdit::textChanged, this, &SearchPage::updatePreview);
    connect(m_replace, &QPushButton::clicked, this, [this] {
        const std::vector<SearchHit> hits = m_results->checkedHits();
        m_replace->setEnabled(hits.empty());
        if (!hits.empty())
            m_edits.replace(hits, m_replacement->text(), options());
    });
    return grid;
}

void SearchPage::findUsages(const UsedName &name)
{
    restoreOptions();
    QList<bool> own;
    for (const int segment : {CaseSegment, WordSegment, RegexSegment, CodeSegment}) {
        own << m_options->isOn(segment);
        m_options->setOn(segment,
                         segment == CodeSegment ? !name.isQuoted : segment != RegexSegment);
    }
    m_ownOptions = own;
    m_term->setText(name.text);
    m_term->selectAll();
    scheduleSearch();
}

void SearchPage::startReplacing()
{
    m_showReplace->setChecked(true);
    m_replacement->setText(m_term->text());
    m_replacement->selectAll();
    m_replacement->setFocus(Qt::OtherFocusReason);
}

void SearchPage::restoreOptions()
{
    const QList<bool> own = std::exchange(m_ownOptions, {});
    for (int segment = 0; segment < own.size(); ++segment)
        m_options->setOn(segment, own[segment]);
}

void SearchPage::goTo(const NavigationTarget &)
{
    m_term->selectAll();
    m_term->setFocus(Qt::OtherFocusReason);
    scheduleSearch();
}

void SearchPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    scheduleSearch(); // The editors may have changed meanwhile.
}

SearchOptions SearchPage::options() const
{
    SearchOptions chosen;
    chosen.setFlag(SearchOption::CaseSensitive, m_options->isOn(CaseSegment));
    chosen.setFlag(SearchOption::WholeWord, m_options->isOn(WordSegment));
    chosen.setFlag(SearchOption::Regex, m_options->isOn(RegexSegment));
    return chosen;
}

void SearchPage::scheduleSearch()
{
    if (!isVisible())
        return;
    m_latest.discard();
    m_replace->setEnabled(false); // The listed matches may be those of another search.
    m_searchTimer.start();
}

void SearchPage::search()
{
    if (m_searchTimer.isActive())
        return;
    // A replacement has one spelling, which would break the scripts or rows that have the other.
    const QString field = m_showReplace->isChecked() ? QString()
                                                     : patternOfField(m_term->text(), options());
    const Result<QRegularExpression> expression = field.isEmpty()
        ? searchExpression(m_term->text(), options())
        : searchExpression(field, options() | SearchOption::Regex);
    if (!expression || m_term->text().isEmpty())
        return showHits({}, expression ? QString() : expression.error().message);
    const SearchScope scope = m_options->isOn(CodeSegment) ? SearchScope::Code
                                                           : SearchScope::Everything;
    whenReady(
        this, QtConcurrent::run(searchWorkspace, m_text.owners(), *expression, scope, maxHits + 1),
        m_latest.start().guard([this](const std::vector<SearchHit> &hits) { showHits(hits); }));
}

void SearchPage::showHits(std::vector<SearchHit> hits, const QString &error)
{
    if (!error.isEmpty())
        m_count->setText(tr("Invalid regular expression: %1").arg(error));
    else if (m_term->text().isEmpty())
        m_count->clear();
    else if (hits.size() > maxHits)
        m_count->setText(tr("Only the first %1 matches are listed.").arg(maxHits));
    else
        m_count->setText(hits.empty() ? tr("No matches") : tr("Matches: %1").arg(hits.size()));
    hits.resize(std::min(hits.size(), maxHits));
    m_replace->setEnabled(!hits.empty());
    m_empty->setEmpty(m_term->text().isEmpty());
    m_results->setHits(std::move(hits));
    updatePreview();
}

void SearchPage::updatePreview()
{
    m_results->setReplacement(m_showReplace->isChecked() ? std::optional(SearchResults::Replacement{
                                                               m_replacement->text(), options()})
                                                         : std::nullopt);
}

void SearchPage::open(const QModelIndex &index)
{
    if (!m_results->hitAt(index))
        return;
    const SearchHit hit = *m_results->hitAt(index);
    Q_EMIT navigationRequested(hit.target());
    // Not every target can name a line and column.
    if (ScriptEditor *editor = focusedScriptEditor(); editor && editor->text() == hit.field->text)
        editor->goTo(hit.position.line, hit.position.column);
}

void SearchPage::showOutcome(int changedFields, const QStringList &skipped)
{
    QUndoStack *stack = m_edits.undoStack();
    std::vector<MessageBar::Link> links;
    if (!stack->canRedo())
        links.push_back({tr("Undo"), [stack] { stack->undo(); }});
    const QString lead = tr("Scripts and settings changed: %1.").arg(changedFields);
    if (!skipped.isEmpty()) {
        m_bar->show(
            MessageBar::Kind::Warning, lead,
            tr("Skipped, because they have changed or would lose a password: %1")
                .arg(skipped.mid(0, 5).join(u", "_s) + (skipped.size() > 5 ? u", …"_s : QString())),
            links);
    } else if (links.empty()) {
        m_bar->dismiss();
    } else {
        m_bar->show(MessageBar::Kind::Good, lead, tr("Use File > Save all to keep the changes."),
                    links);
    }
    scheduleSearch();
}

} // namespace millrace::ui

#include "moc_search_page.cpp"
