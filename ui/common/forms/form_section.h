// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The layout widgets of a PropertyForm. They do no validation of their own and cannot fail. UI
/// thread only.

#include "ui/common/forms/form_groups.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/forms/property_text.h"

#include <QAbstractButton>

class QGridLayout;
class QLabel;
class QVBoxLayout;

namespace millrace::ui {

class ErrorLine;
class ColorLabel;

/// Returns the label of a row, for `buddy`.
ColorLabel *makeFormLabel(const QString &text, QWidget *buddy, QWidget *parent);
/// Returns the heading of a section, with room above it.
QLabel *makeFormHeading(const QString &text, QWidget *parent);
/// Scrolls the enclosing scroll area, if there is one, to `widget` once events are processed.
void scrollIntoView(QWidget *widget);

/// A label, a field and the field's error message. Code takes the whole width, with its label as a
/// heading above it. Takes ownership of the field.
class FormRow : public QWidget
{
    Q_OBJECT

public:
    FormRow(PropertyField *field, QWidget *parent);

    PropertyField *field() const { return m_field; }
    const PropertySpec &spec() const { return m_field->spec(); }
    /// Returns the label's preferred width in pixels, or 0 if there is no label.
    int labelHint() const;
    /// Returns the least width of everything but the label.
    int fieldHint() const;
    void setLabelWidth(int width);
    /// Takes no more width than the label and the editor can use. Call it after setLabelWidth().
    void endAtEditor();
    void hideLabel();
    /// Places `widget` under the field and takes ownership of it.
    void addBelow(QWidget *widget);
    /// Hands over the line for errors and warnings, to be shown elsewhere. It must live as long as
    /// the row is used.
    QWidget *takeErrorLine();
    /// Places `link` beside an editor or its heading, where it takes no height, and takes
    /// ownership.
    void addLink(QWidget *link);
    /// Makes an editor of code take the height that the form has left.
    void fillHeight();
    /// Shows an error under the field. An empty string clears it.
    void setProblem(const QString &sentence);
    /// Shows a warning under the field while it has no error. An empty string clears it.
    void setWarning(const QString &sentence);
    bool hasProblem() const { return !m_sentence.isEmpty(); }
    bool hasWarning() const { return !m_warning.isEmpty(); }
    /// Returns whether the property applies, given the properties it depends on.
    bool isWanted() const { return m_isWanted; }
    void setWanted(bool isWanted) { m_isWanted = isWanted; }

private:
    void showMessage();

    PropertyField *m_field;
    ColorLabel *m_label;
    QGridLayout *m_grid;
    ErrorLine *m_error;
    QString m_sentence;
    QString m_warning;
    bool m_isWanted = true;
};

/// The line that expands rarely used settings and summarizes their values.
class MoreLine : public QAbstractButton
{
    Q_OBJECT

public:
    MoreLine(const QString &title, QWidget *parent);
    void setLabelWidth(int width);
    void setSummary(const FoldedValues &summary);
    /// Returns the width of the arrow and the title.
    int labelHint() const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    int m_labelWidth = 0;
    FoldedValues m_summary;
};

/// A heading and its rows, with the rarely used ones collapsed under a MoreLine. A folded
/// group has no heading, and all its rows are under that line.
class FormSection : public QWidget
{
    Q_OBJECT

public:
    FormSection(const FormGroup &group, QWidget *parent);

    FormColumn column() const { return m_column; }
    bool isFolded() const { return m_isFolded; }
    /// Returns whether `row` is under the MoreLine.
    bool isRare(const FormRow &row) const
    {
        return m_isFolded || row.spec().rank == PropertyRank::Rare;
    }
    /// Returns the width that the labels and the MoreLine want.
    int labelHint() const;
    const std::vector<FormRow *> &rows() const { return m_rows; }
    /// Adds `row` and takes ownership of it.
    void addRow(FormRow *row);
    void setLabelWidth(int width);
    /// Expands the rarely used rows.
    void unfold();
    /// Updates the visibility of the rows and the summary in the MoreLine.
    void refresh(const PropertyTree &properties);

private:
    void showRows();

    FormColumn m_column;
    bool m_isFolded;
    QVBoxLayout *m_layout;
    QLabel *m_heading;
    MoreLine *m_more;
    std::vector<FormRow *> m_rows; ///< Rare rows come last.
};

} // namespace millrace::ui
