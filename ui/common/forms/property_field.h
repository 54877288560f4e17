// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"
#include "ui/common/forms/template_variables.h"

#include <QWidget>

namespace millrace::ui {

class ChannelList;

/// Base class of the editors for one property. A field copies its value from and to a PropertyTree,
/// which cannot fail. PropertyForm handles validation and undo. UI thread only.
class PropertyField : public QWidget
{
    Q_OBJECT

public:
    const PropertySpec &spec() const { return m_spec; }
    /// Returns the keys of the properties it edits, starting with spec().key.
    virtual std::vector<QByteArray> keys() const { return {m_spec.key}; }

    /// Shows the value in `properties`. An unchanged value keeps the cursor position.
    virtual void read(const PropertyTree &properties) = 0;
    /// Stores the displayed value in `properties`.
    virtual void write(PropertyTree &properties) const = 0;
    /// Returns whether the value in `properties` is not the default.
    virtual bool isChanged(const PropertyTree &properties) const;

    /// Marks the field invalid and sets its accessible description. An empty string clears the
    /// mark.
    void setProblem(const QString &sentence);
    /// Returns whether the field includes its label, as a check box does.
    virtual bool hasOwnLabel() const { return false; }
    /// Makes a script or multi-line field take all the height that it is given.
    void fillHeight();
    /// Inserts `text`, such as `${mrn}`, at the cursor. Returns false if the field does not accept
    /// variables.
    virtual bool insertVariable(const QString &text);
    /// Sets the variables that a template offers when the user types `${`.
    void setVariables(std::vector<TemplateVariable> variables)
    {
        m_variables = std::move(variables);
    }
    /// Returns those variables in the forms that suit the template as it is now.
    std::vector<TemplateVariable> variables() const;
    /// Sets the names that an editable list offers after its choices; see PropertySpec::namedItem.
    virtual void setItemNames(const QStringList & /*names*/) {}
    /// Returns the widget that receives the focus.
    QWidget *editor() const { return m_editor; }

Q_SIGNALS:
    void edited(); ///< Emitted for each change by the user.
    void entered(); ///< The field gained the focus.
    void left(); ///< The field lost the focus.
    void newItemRequested(); ///< The user wants to create a PropertySpec::namedItem.

protected:
    PropertyField(PropertySpec spec, QWidget *parent);
    /// Gives `editor` its object and accessible names and tracks its focus. Pass an empty `part`
    /// for the main editor.
    void adopt(QWidget *editor, const QString &part = {}, const QString &accessibleName = {});
    /// Completes variables in `editor`, if it is a text editor and the setting is a template.
    void offerVariables(QWidget *editor);
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    PropertySpec m_spec;
    QWidget *m_editor = nullptr;
    std::vector<QWidget *> m_parts;
    std::vector<TemplateVariable> m_variables;
};

/// Creates the field for the kind of `spec`, owned by `parent`. `siblings` are all specs of the
/// form, for fields that edit two properties. `channels` must outlive the field. Returns null
/// for a Hidden setting.
PropertyField *makePropertyField(const PropertySpec &spec,
                                 const std::vector<PropertySpec> &siblings,
                                 const ChannelList &channels, QWidget *parent);

} // namespace millrace::ui
