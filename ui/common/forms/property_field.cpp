// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/property_field.h"

#include "engine/authoring/broker_address.h"
#include "engine/base/literals.h"
#include "engine/model/settings/authentication_keys.h"
#include "ui/common/forms/file_fields.h"
#include "ui/common/forms/list_fields.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/forms/script_field.h"
#include "ui/common/forms/text_fields.h"
#include "ui/common/forms/value_fields.h"
#include "ui/common/forms/variable_completer.h"
#include "ui/common/widgets/undo_keys.h"

#include <QComboBox>
#include <QFocusEvent>

#include <QLayout>
#include <QPlainTextEdit>
#include <algorithm>

namespace millrace::ui {

PropertyField::PropertyField(PropertySpec spec, QWidget *parent)
    : QWidget(parent), m_spec(std::move(spec))
{}

void PropertyField::adopt(QWidget *editor, const QString &part, const QString &accessibleName)
{
    const QString name = u"field."_s + QString::fromUtf8(m_spec.key);
    editor->setObjectName(part.isEmpty() ? name : name + QLatin1Char('.') + part);
    editor->setAccessibleName(accessibleName.isEmpty() ? specText(m_spec.label) : accessibleName);
    editor->installEventFilter(this);
    m_parts.push_back(editor);
    offerVariables(editor);
    if (!m_editor) {
        m_editor = editor;
        setFocusProxy(editor);
    }
}

void PropertyField::offerVariables(QWidget *editor)
{
    if (m_spec.use == PropertyUse::Template)
        completeVariablesIn(editor, [this] { return variables(); });
}

std::vector<TemplateVariable> PropertyField::variables() const
{
    const auto *editor = qobject_cast<const QPlainTextEdit *>(m_editor);
    if (!editor)
        return m_variables;
    return withEscapedForms(m_variables, formatOfTemplate(m_spec, editor->toPlainText()));
}

bool PropertyField::isChanged(const PropertyTree &properties) const
{
    return differsFromDefault(m_spec, properties);
}

void PropertyField::setProblem(const QString &sentence)
{
    for (QWidget *part : m_parts) {
        if (part->property("invalid").toBool() == !sentence.isEmpty()
            && part->accessibleDescription() == sentence)
            continue;
        part->setProperty("invalid", !sentence.isEmpty());
        part->setAccessibleDescription(sentence);
        part->update();
    }
}

void PropertyField::fillHeight()
{
    m_editor->setMinimumHeight(0);
    m_editor->setMaximumHeight(QWIDGETSIZE_MAX);
    m_editor->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    layout()->setAlignment(m_editor, {});
}

bool PropertyField::insertVariable(const QString &)
{
    return false;
}

bool PropertyField::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn) {
        Q_EMIT entered();
    } else if (event->type() == QEvent::FocusOut) {
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason != Qt::PopupFocusReason && reason != Qt::ActiveWindowFocusReason
            && reason != Qt::MenuBarFocusReason)
            Q_EMIT left();
    }
    // Scrolling the form with the wheel must not change a combo box under the pointer.
    if (event->type() == QEvent::Wheel && qobject_cast<QComboBox *>(watched)) {
        event->ignore();
        return true;
    }
    return forwardUndoShortcut(event) || QWidget::eventFilter(watched, event);
}

PropertyField *makePropertyField(const PropertySpec &spec,
                                 const std::vector<PropertySpec> &siblings,
                                 const ChannelList &channels, QWidget *parent)
{
    if (spec.key.endsWith("queueEnabled")) {
        const QByteArray prefix = spec.key.chopped(int(qstrlen("queueEnabled")));
        const auto sendFirst = std::find_if(
            siblings.begin(), siblings.end(),
            [&](const PropertySpec &other) { return other.key == prefix + "sendFirst"; });
        if (sendFirst != siblings.end())
            return new QueueField(spec, *sendFirst, parent);
    }

    if (spec.kind == PropertyKind::Flag && spec.columns.size() == 2) {
        const QByteArray errorKey = spec.key.chopped(spec.columns[0].key.size())
            + spec.columns[1].key;
        return new ExistingFileField(spec, errorKey, parent);
    }
    if (spec.target == TemplateTarget::RemoteFolder && !spec.protocolKey.isEmpty())
        return new RemoteFolderField(spec, parent);

    if (const auto keys = authenticationKeys(spec, siblings))
        return new AuthenticationField(spec, keys->oAuth, keys->proxy, parent);

    switch (spec.kind) {
    case PropertyKind::Flag:
        if (!spec.choices.empty()) // Both values have a name of their own.
            return new ChoiceField(spec, parent);
        return new FlagField(spec, parent);
    case PropertyKind::Hidden: break;
    case PropertyKind::ChoiceSet: return new ChoiceSetField(spec, parent);
    case PropertyKind::ElementChoice:
    case PropertyKind::Choice: return new ChoiceField(spec, parent);
    case PropertyKind::Channel: return new ChannelField(spec, channels, parent);
    case PropertyKind::Encoding: return new EncodingField(spec, parent);
    case PropertyKind::WeekDays: return new WeekDaysField(spec, parent);
    case PropertyKind::MultiLine: return new MultiLineField(spec, parent);
    case PropertyKind::Script: return new ScriptField(spec, parent);
    case PropertyKind::NameValues:
    case PropertyKind::StringMap:
    case PropertyKind::Records:
    case PropertyKind::TextList:
    case PropertyKind::NumberList:
    case PropertyKind::CronJobs: return new RowsField(spec, parent);
    case PropertyKind::Text:
        if (spec.namedItem != WorkspaceItem::None
            || spec.key.endsWith(authoring::destinationNameKey))
            return new ItemNameField(spec, parent);
        if (!spec.choices.empty() && !spec.choices.back().value.isEmpty())
            return new EditableChoiceField(spec, parent);
        [[fallthrough]];
    case PropertyKind::Number:
    case PropertyKind::Password:
    case PropertyKind::Port:
    case PropertyKind::HostName:
    case PropertyKind::Folder:
    case PropertyKind::File:
    case PropertyKind::Duration: return new LineField(spec, parent);
    }
    return nullptr;
}

} // namespace millrace::ui

#include "moc_property_field.cpp"
