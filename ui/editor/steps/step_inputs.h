// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "ui/editor/steps/step_fields.h"

#include <QPlainTextEdit>
#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QListWidget;
class QTableWidget;

namespace millrace::ui {

/// The editor of one StepField. It copies a value between a step's XML tree and a widget.
///
/// Inputs accept any value and cannot fail; StepForm handles validation, the document and undo. UI
/// thread only.
class StepInput : public QWidget
{
    Q_OBJECT

public:
    const StepField &field() const { return m_field; }
    /// Shows the value in `step`. An unchanged value leaves the widget and its caret alone.
    virtual void read(const PropertyTree &step, const ChannelConfig &channel) = 0;
    /// Stores the displayed value in `step`.
    virtual void write(PropertyTree &step) const = 0;
    /// Shows or removes the error border.
    void setInvalid(bool isInvalid);
    /// Returns whether the user is in the middle of an entry.
    virtual bool isTyping() const;
    /// Returns whether the user is on the way to a part that is still blank, which is no error yet.
    virtual bool awaitsEntry() const { return false; }
    /// Returns why the entry is incomplete or refused, if only the input can tell.
    virtual std::optional<StepProblem> problem() const { return std::nullopt; }

Q_SIGNALS:
    /// The user changed the value. Emitted for each keystroke.
    void edited();
    /// The input gained the focus.
    void entered();
    /// The input lost the focus, or an entry was completed.
    void left();

protected:
    StepInput(StepField field, QWidget *parent);
    /// Makes `editor` the focus widget and names it after the field, for tests and screen readers.
    void adopt(QWidget *editor);
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    StepField m_field;
    QWidget *m_editor = nullptr;
};

/// Creates the input for `field`, owned by `parent`.
StepInput *makeStepInput(const StepField &field, QWidget *parent);

/// Edits one line of text or a file name.
class LineInput : public StepInput
{
    Q_OBJECT

public:
    LineInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;

private:
    void chooseFile();

    QLineEdit *m_line;
};

/// A text box that grows with its text, between a minimum and a maximum number of lines.
class ExpressionEdit : public QPlainTextEdit
{
    Q_OBJECT

public:
    /// Text longer than `maxLines` scrolls. `minLines` must not exceed `maxLines`.
    ExpressionEdit(int minLines, int maxLines, QWidget *parent);

protected:
    bool event(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    void fitHeight();

    const int m_minLines;
    const int m_maxLines;
};

/// Edits a JavaScript expression.
class ExpressionInput : public StepInput
{
    Q_OBJECT

public:
    ExpressionInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;
    /// Inserts `expression` at the caret.
    void insertExpression(const QString &expression);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    ExpressionEdit *m_text;
    bool m_isReading = false;
};

/// Selects one of the field's choices. An unknown value is kept and shown until the user picks
/// another.
class ChoiceInput : public StepInput
{
    Q_OBJECT

public:
    ChoiceInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;

private:
    QComboBox *m_box;
};

/// Edits a Boolean with a check box.
class FlagInput : public StepInput
{
    Q_OBJECT

public:
    FlagInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;

private:
    QCheckBox *m_box;
};

/// Selects destinations of the channel from a checklist.
class DestinationsInput : public StepInput
{
    Q_OBJECT

public:
    DestinationsInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;

private:
    QListWidget *m_list;
    bool m_isReading = false;
};

/// Edits a table of values or pairs. A blank last row accepts a new entry, and other blank rows are
/// removed.
class RowsInput : public StepInput
{
    Q_OBJECT

public:
    RowsInput(StepField field, QWidget *parent);
    void read(const PropertyTree &step, const ChannelConfig &channel) override;
    void write(PropertyTree &step) const override;
    bool isTyping() const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    using Rows = std::vector<std::vector<QByteArray>>;
    Rows rows() const; ///< As they are stored. Omits blank rows.
    Rows comparedValues() const;
    void setRows(const Rows &rows);
    void tidy();
    void editNextCell();
    void fitHeight();

    QTableWidget *m_table;
    QString m_testedField; ///< Of the rule whose values these are.
    int m_typedRows = 1; ///< The number of rows that the last entry has become.
    bool m_isReading = false;
};

} // namespace millrace::ui
