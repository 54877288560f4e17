// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/matching/message_filter.h"
#include "ui/common/message_filter/filter_completion.h"
#include "ui/common/widgets/filter_edit.h"

class QCompleter;
class QStandardItemModel;

namespace millrace::ui {

/// The Message Browser's filter input, with highlighting and completion (Ctrl+Space or Down).
/// message_filter.h describes the syntax.
///
/// Invalid terms are underlined while the user types and reported by problemChanged(); an invalid
/// filter is not run. UI thread only.
class FilterLine : public FilterEdit
{
    Q_OBJECT

public:
    explicit FilterLine(QWidget *parent = nullptr);

    /// Sets the channel whose connectors and metadata columns the filter may name.
    void setChannel(const ChannelConfig &channel);
    /// Sets the source of completions for metadata column values.
    void setColumnValues(ColumnValues valuesOf) { m_valuesOf = std::move(valuesOf); }
    /// Parses the text. Relative times such as "2h" are resolved at each call.
    MessageFilter filter() const { return parseMessageFilter(text(), m_channel); }
    /// Merges `terms` into the text, as withFilterTerms() does, and runs the filter.
    void addTerms(const QString &terms);

Q_SIGNALS:
    /// The user pressed Enter on a valid filter or cleared the text.
    void run();
    /// The first error in the filter changed. `problem` is empty if the filter is valid.
    void problemChanged(const QString &problem);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void listPastedValues();
    void read();
    void highlight();
    /// Wanted is an explicit request, which also completes an empty prefix.
    enum class Ask { Typed, Wanted };
    void complete(Ask ask);
    void insertCompletion(const QString &completion);

    ChannelConfig m_channel;
    ColumnValues m_valuesOf;
    std::vector<FilterWord> m_words;
    QString m_problem;
    QCompleter *m_completer;
    QStandardItemModel *m_choices;
    int m_completionStart = 0;
};

} // namespace millrace::ui
