// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes the settings of connectors and data types. The UI generates forms from these
/// descriptions, and the engine uses them to validate values and find templates.

#include "engine/model/workspace/workspace_names.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace millrace {

struct PropertyTree;

/// The type of a setting, which determines its editor and its XML form. The list kinds (NameValues
/// and later) have an empty default value, except for ChoiceSet.
enum class PropertyKind {
    Text, ///< A single line.
    MultiLine, ///< Several lines, such as a template.
    Script, ///< JavaScript.
    Flag, ///< "true" or "false".
    Number, ///< An integer.
    Choice, ///< One of PropertySpec::choices.
    Password,
    Port,
    HostName,
    Folder,
    File, ///< The path of a local file.
    Duration, ///< In milliseconds.
    Encoding, ///< A charset name or DEFAULT_ENCODING.
    Channel, ///< A channel ID or "none".
    /// Selects which of several elements exists. The values of `choices` are their names. The key
    /// is the path of their parent plus a name that files do not contain. See propertyValue().
    ElementChoice,
    Hidden, ///< Has no field and may hold anything. A new connector gets the default.
    NameValues, ///< `<entry>` elements with a `<string>` name and a `<list>` of values.
    TextList, ///< `<string>` elements.
    NumberList, ///< `<int>` elements.
    WeekDays, ///< Excluded days: eight `<boolean>`s, one unused, then Sunday to Saturday.
    CronJobs, ///< Elements with a `<description>` and an `<expression>`.
    StringMap, ///< `<entry>` elements with two `<string>`s.
    Records, ///< PropertySpec::itemName elements with a child for each of PropertySpec::columns.
    /// PropertySpec::itemName elements that each hold one of `choices`. The default value lists
    /// them with commas.
    ChoiceSet,
};

/// Returns whether a setting of this kind consists of child elements.
constexpr bool isListKind(PropertyKind kind)
{
    return kind >= PropertyKind::NameValues;
}

/// The language of a MultiLine setting, for highlighting.
enum class PropertySyntax { Plain, Sql, Xml };

/// Whether a value is fixed while the connector runs, or is rendered as a Velocity template for
/// each message or poll. See resolvesAtStart() for variables in Literal settings.
enum class PropertyUse { Literal, Template };

/// What a rendered template is used as. This determines which message data it accepts; see
/// docs/reference/templates.md.
enum class TemplateTarget {
    Undeclared, ///< Follows from the kind; see targetOf().
    Content, ///< Any bytes. The connector must frame or encode them safely.
    Line, ///< One line, such as a header value.
    Number,
    UserName, ///< Resolved together with the password.
    Password, ///< Resolved when sending, and never stored.
    Headers, ///< A table of header names and values.
    Parameters, ///< A value, or a table of names and values, that the connector encodes.
    Sql, ///< A statement whose references become bound parameters; see SqlTemplate.
    MailAddresses, ///< Separated by commas.
    Folder,
    RemoteFolder, ///< A server and a path on it; see PropertySpec::protocolKey.
    FileName, ///< A path below a folder.
    Url,
    Host,
    Port,
    Channel,
};

/// A form may collapse Rare settings, provided that it still shows their values.
enum class PropertyRank { Usual, Rare };

/// The section of a form in which a property appears.
enum class PropertyGroup {
    Automatic, ///< Derived from the property's parent element and kind.
    Content, ///< With the message template and its encoding.
    Authentication,
    Tls,
    Response, ///< What a listener sends back.
};

#define MILLRACE_DECLARE_TR_NOOP(context)                                                          \
    static QString tr(const char *text)                                                            \
    {                                                                                              \
        return QString::fromUtf8(text);                                                            \
    }

/// `SpecText::tr("...")` marks a label or help text for lupdate and returns it untranslated. The
/// engine's errors quote labels in English; the UI translates them for display.
struct SpecText
{
    MILLRACE_DECLARE_TR_NOOP(PropertySpec)
};

/// One of the values that a property offers.
struct PropertyChoice
{
    QByteArray value; ///< As written in the channel file.
    QString label;
};

/// A column of a table setting.
struct PropertyColumn
{
    QByteArray key; ///< An element name.
    QString label;
    PropertyKind kind = PropertyKind::Text; ///< Text, Password or Choice.
    std::vector<PropertyChoice> choices = {}; ///< The first one is the default.
};

/// Describes one setting. Immutable once built, and then safe to use from any thread.
struct PropertySpec
{
    QByteArray key; ///< The path below `<properties>`, separated by slashes.
    PropertyKind kind = PropertyKind::Text;
    QByteArray defaultValue; ///< The same default as in OIE.
    QString label; ///< Without a trailing colon.
    QString help; ///< One or two sentences.
    PropertyUse use = PropertyUse::Literal;
    std::vector<PropertyChoice> choices = {};
    Qt::CaseSensitivity choiceCase = Qt::CaseSensitive; ///< How a value is matched to `choices`.
    /// If set, the setting is shown only while this other setting has one of `shownWhenValues`.
    QByteArray shownWhenKey = {};
    std::vector<QByteArray> shownWhenValues = {};
    /// Returns an error message for an invalid value, or nothing for a valid one. May be null.
    std::function<std::optional<QString>(const QByteArray &)> validate = {};
    /// Returns whether a connector with these properties needs a value here. Validation then warns
    /// if the setting is in use and empty. Null if it is optional, or `validate` rejects that.
    std::function<bool(const PropertyTree &)> requiredWhen = {};
    PropertyRank rank = PropertyRank::Usual;
    PropertyGroup group = PropertyGroup::Automatic;
    TemplateTarget target = TemplateTarget::Undeclared; ///< Used only for templates.
    PropertySyntax syntax = PropertySyntax::Plain;
    /// If set, the setting is a Script while this flag is on; see effectiveSpecs().
    QByteArray scriptWhenKey = {};
    QByteArray itemName = {}; ///< The name of the child elements of Records and ChoiceSet.
    /// For Records, the children of each item. A StringMap may have two, whose keys are unused. A
    /// TextList may name itself and sibling lists, which are then edited as one table. A Flag that
    /// appends to a file names itself and the flag that refuses one, and both become one choice.
    std::vector<PropertyColumn> columns = {};
    /// For a Folder, the setting that selects how it is reached. Unless that has its default value,
    /// the target is RemoteFolder.
    QByteArray protocolKey = {};
    /// Set for a destination's password that encrypts the output, instead of being sent to a peer.
    bool protectsOutput = false;
    /// Set for a part of a destination's address that `target` does not show to be one.
    bool namesReceiver = false;
    /// What a Text, or each row of a TextList, names. Forms offer the names that exist.
    WorkspaceItem namedItem = WorkspaceItem::None;
};

/// Returns the target that `spec` declares, or else the one that its kind implies, if any.
inline TemplateTarget targetOf(const PropertySpec &spec)
{
    if (spec.target != TemplateTarget::Undeclared)
        return spec.target;
    switch (spec.kind) {
    case PropertyKind::Number:
    case PropertyKind::Duration: return TemplateTarget::Number;
    case PropertyKind::Password: return TemplateTarget::Password;
    case PropertyKind::File:
    case PropertyKind::Folder: return TemplateTarget::Folder;
    case PropertyKind::HostName: return TemplateTarget::Host;
    case PropertyKind::Port: return TemplateTarget::Port;
    case PropertyKind::Channel: return TemplateTarget::Channel;
    default: return TemplateTarget::Undeclared;
    }
}

} // namespace millrace
