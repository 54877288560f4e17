// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/filter_completion.h"
#include "ui/common/widgets/tab_order.h"

#include <QFrame>

class QCheckBox;
class QLineEdit;

namespace millrace::ui {

class ConditionForm;
class ErrorLine;

/// The popup that edits one chip of a search: a condition in a ConditionForm, and anything else as
/// text. It refuses an invalid result and says why. It deletes itself when it closes. UI thread
/// only.
class ChipEditor : public TabOrdered<QFrame>
{
    Q_OBJECT

public:
    ChipEditor(const SearchTerm &term, const CompletionSource &source, QWidget *parent);

    void showBelow(const QWidget *anchor);

Q_SIGNALS:
    /// `terms` is to replace the chip. It is empty if the user has removed it.
    void replaced(const QString &terms);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QLayout *buildButtons();
    Result<QString> editedTerms() const;
    void finish(const Result<QString> &terms);

    const SearchTerm m_term;
    const ChannelConfig m_channel;
    ConditionForm *m_form = nullptr; ///< Null if the chip is edited in m_text.
    QLineEdit *m_text = nullptr;
    QCheckBox *m_negation = nullptr;
    ErrorLine *m_problem;
};

} // namespace millrace::ui
