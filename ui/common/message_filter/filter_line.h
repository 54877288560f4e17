// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/matching/message_filter.h"
#include "ui/common/message_filter/filter_completion.h"

#include <QLineEdit>
#include <QPointer>

class QHBoxLayout;

namespace millrace::ui {

class ChipStrip;
class SearchCompleter;

/// The Message Browser's search field. It shows the conditions as chips, and QLineEdit::text() is
/// only what the user is typing after them. Enter turns that into chips. If it is invalid, it stays
/// and is underlined, and problemChanged() says why. It follows Mask. UI thread only.
class FilterLine : public QLineEdit
{
    Q_OBJECT

public:
    explicit FilterLine(QWidget *parent = nullptr);

    /// Sets the channel whose connectors and metadata columns the search may name.
    void setChannel(const ChannelConfig &channel);
    /// Asks the engine to complete a condition among the matches of `search`.
    using Completion =
        std::function<QFuture<Result<SearchCompletions>>(const QString &search, CompletionRequest)>;
    /// Sets where completions come from; see CompletionSource.
    void setSources(Completion complete, std::function<QStringList(const QString &)> columnValues,
                    ValueMask mask);

    const SearchChips &chips() const { return m_chips; }
    const CompletionSource &completionSource() const { return m_source; }
    /// Returns the text of one of `chips`, or of all, as Mask allows.
    QString shownChip(const SearchChips &chips, int index) const;
    QString shownChips(const SearchChips &chips) const;
    /// Returns the whole search: the chips, and what has been typed after them.
    QString search() const;
    /// Returns the search as it was last entered or set, without later typing. It may be invalid.
    const QString &enteredSearch() const { return m_entered; }
    /// Parses search(). Relative times such as "2h" are resolved at each call.
    MessageFilter filter() const;
    /// Replaces the whole search, without run(). An invalid `line` is shown as text.
    void setSearch(const QString &line);
    /// Does the same, and emits run().
    void runSearch(const QString &line);
    /// Like runSearch() with `line` in place of the chips, followed by what has been typed.
    void runWithChips(const QString &line);
    /// Does what Enter does.
    void commit();
    /// Merges `terms` into the search, as withFilterTerms() does, and emits run().
    void addTerms(const QString &terms);
    /// Selects the chips and the text, so that typing replaces them. The chosen connector stays,
    /// like the chosen channel.
    void selectSearch();

    /// Puts `widget` inside the right end of the field, and takes ownership of it.
    void addStatusWidget(QWidget *widget);
    /// Call this after a status widget has changed its size or visibility.
    void arrange();

Q_SIGNALS:
    /// The user wants the results of enteredSearch().
    void run();
    /// search() may have changed.
    void searchChanged();
    /// The reason for refusing the search changed. `problem` is empty if there is none.
    void problemChanged(const QString &problem);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    enum class Selection { None, All };

    void connectChips();
    void setChips(const QString &line);
    void replaceChip(int index, const QString &terms);
    void editChip(int index);
    void showChipMenu(int index, const QPoint &position);
    void showChips();
    void setSelection(Selection selection);
    bool takeSelectionKey(QKeyEvent *event);
    void removeSelectedChips();
    void takeBackLastChip();
    void copySearch() const;
    void takeChoice(const CompletionPoint &point, const FilterChoice &choice);
    void followEdit();
    void listPastedValues();
    MessageFilter typedFilter() const;
    void read();
    void highlight();

    CompletionSource m_source;
    Completion m_complete;
    SearchChips m_chips;
    ChipStrip *m_row;
    SearchCompleter *m_completer = nullptr;
    QPointer<QWidget> m_editor;
    QHBoxLayout *m_status;
    QAction *m_clear;
    Selection m_selection = Selection::None;
    int m_rowHeight; ///< Of the field with one row of chips.
    QString m_entered;
    std::vector<FilterWord> m_words; ///< Of the typed text.
    QString m_problem;
    bool m_wasRefused = false; ///< An unfinished condition is no problem until Enter is pressed.
    bool m_isTakenBack = false; ///< The text was a chip, which must not be merged into another.
};

} // namespace millrace::ui
