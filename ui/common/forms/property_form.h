// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/errors/channel_problem.h"
#include "ui/common/forms/form_groups.h"
#include "ui/common/forms/property_text.h"

#include <QWidget>

#include <functional>
#include <map>

class QLabel;
class QVBoxLayout;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class FormRow;
class FormSection;
class FormTabs;
class PropertyField;

/// Returns the path of the setting at `location` below its connector's element, such as
/// "properties/host" or "transformer/inboundDataType". Empty if it is no such setting.
QByteArray pathInConnector(const ProblemLocation &location);

/// A form generated from property specs, used for connectors, data types and channel settings.
/// Input becomes undo steps on the ChannelDocument, and document changes update the fields. The
/// form validates nothing. It shows the engine's problems and rejected edits under their field.
///
/// UI thread only. The document and channel list must outlive it.
class PropertyForm : public QWidget
{
    Q_OBJECT

public:
    /// Finds the edited element in the document. Returns null if it no longer exists.
    using Locate = std::function<PropertyTree *(PropertyTree &document)>;

    PropertyForm(ChannelDocument &document, const ChannelList &channels, QWidget *parent = nullptr);

    /// Replaces the form's fields. `subject` identifies the edited element, so that typing in
    /// different forms is not merged into one undo step.
    void show(const std::vector<FormGroup> &groups, Locate locate, const QString &subject);
    /// Focuses the field for `key`, opening its section or tab. Returns false if it is unknown or
    /// hidden.
    bool goTo(const QByteArray &key);
    /// Focuses the first field that is not folded away. Returns false if there is none.
    bool goToFirstField();
    /// Returns the field for `key`, or null.
    PropertyField *field(const QByteArray &key) const;
    /// Places `widget` under the field for `key`, which must exist. The next show() deletes it.
    void addBelow(const QByteArray &key, QWidget *widget);
    /// Places `link` beside the editor for `key`, which must exist, like addBelow().
    void addLink(const QByteArray &key, QWidget *link);
    /// Returns the field that last had the focus, or null.
    PropertyField *currentField() const { return m_current; }
    /// Inserts `text` into the current field. Returns false if that is not a template.
    bool insertVariable(const QString &text);
    /// Returns the edited element, or null if it no longer exists.
    const PropertyTree *properties() const;
    /// Updates dependent settings in the same undo step as a field's edit. `document` has the new
    /// value, and the ChannelDocument still has the old one.
    using AfterEdit = std::function<void(PropertyTree &document, const PropertySpec &spec)>;
    void setAfterEdit(AfterEdit afterEdit) { m_afterEdit = std::move(afterEdit); }
    /// Returns whether a setting has an effect with the given values.
    using Applies = std::function<bool(const PropertyTree &properties, const PropertySpec &spec)>;
    /// Hides the fields that do not apply, unless they have an error or the focus.
    void setApplies(Applies applies) { m_applies = std::move(applies); }
    /// For settings that have just been created: focuses the first line of text, and shows a
    /// field's error only once the user has left that field, or after the next show().
    void startFilling();
    /// Returns the key of the field that a location refers to, or an empty one if it is elsewhere.
    using KeyOf = std::function<QByteArray(const ProblemLocation &)>;
    /// Shows the engine's problems at their fields, until the field is edited. show() removes the
    /// warnings. An empty field that has just appeared shows none until the user has left it.
    void setProblems(const std::vector<ChannelProblem> &problems, const KeyOf &keyOf);
    /// Shows the groups as tabs, below a line with `lead` and the group that has no title. Takes
    /// ownership of `lead`. Call it once, before show().
    void useTabs(QWidget *lead);
    /// Returns null unless useTabs() was called.
    FormTabs *tabs() const { return m_tabs; }
    /// Forces a single column at any width.
    void setSingleColumn(bool isSingle);
    /// Returns the size for a single column, so that a scroll area can make the form narrower.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void fieldEntered(const millrace::PropertySpec &spec);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    std::vector<FormRow *> makeRows(const FormGroup &group, QWidget *parent);
    FormRow *rowOf(const QByteArray &key) const;
    void commitEdit(FormRow &row); ///< Applies the user's edit to the document.
    void check(FormRow &row); ///< Updates the row's error message.
    void showWarning(FormRow &row);
    void refresh(); ///< Reloads the fields from the document.
    void updateVisibility();
    void arrange();
    void refreshTabs();
    bool fitsTwoColumns() const;
    int labelWidth(FormColumn column) const;

    ChannelDocument &m_document;
    const ChannelList &m_channels;
    Locate m_locate;
    AfterEdit m_afterEdit;
    Applies m_applies;
    QString m_subject;
    std::map<QByteArray, QString> m_found;
    std::map<QByteArray, QString> m_warnings;
    std::vector<PropertySpec> m_specs;
    std::vector<FormSection *> m_sections;
    std::vector<FormRow *> m_rows;
    std::vector<FormRow *> m_unvisited; ///< See startFilling().
    std::vector<FormRow *> m_revealed; ///< Shown by an edit of another field, and not left since.
    PropertyField *m_current = nullptr;
    FormRow *m_edited = nullptr; ///< The row whose edit is being applied.
    FormRow *m_typedIn = nullptr; ///< Its value may be incomplete until the user leaves it.
    FormRow *m_refused = nullptr; ///< The row whose edit the document rejected.
    FormTabs *m_tabs = nullptr;
    QLabel *m_moreHeading; ///< Above the folded groups.
    QVBoxLayout *m_columns[2];
    bool m_isSingle = false;
    bool m_hasTwoColumns = false;
};

} // namespace millrace::ui
