// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the variables to offer for a channel's templates. The search is best effort and cannot
/// fail. The functions can be called from any thread.

#include "engine/model/config/channel_config.h"
#include "engine/model/config/property_spec.h"

#include <QByteArrayList>
#include <QStringList>

#include <optional>

namespace millrace::ui {

/// The syntax of a template or of a value, as far as it matters for escaping.
enum class TemplateFormat { Text, Xml, Json };

/// A variable that can be inserted into a template.
struct TemplateVariable
{
    QString name; ///< What the user types to find it, such as "message.encodedData".
    QString text; ///< For example "${message.encodedData}".
    QString what; ///< A description for the user.
    /// The format of its value. Not set if that never needs escaping, as for a number.
    std::optional<TemplateFormat> format = {};
};

/// The parts of a channel that can set map variables. Cheap to collect and copy, so that a large
/// channel can be scanned off the UI thread.
struct VariableSources
{
    QByteArrayList scripts;
    QByteArrayList variables; ///< The variables of Mapper and XSLT steps.
    QStringList configurationKeys;
    QString inboundType; ///< The data types of the connector whose templates are edited.
    QString outboundType;

    qsizetype bytes() const;
    bool operator==(const VariableSources &) const = default;
};
/// Collects the scripts and Mapper variables of `channel`, for the templates of one connector.
VariableSources variableSources(const ChannelConfig &channel, MetaDataId edited = sourceMetaDataId);

/// Returns the keys that the scripts of `channel` put into the response map, sorted.
QStringList responseKeys(const ChannelConfig &channel);

/// Returns whether the channel sets a variable called `name`, or templates have one built in.
bool isVariableInUse(const VariableSources &sources, const QString &name);

/// Returns the channel's map variables sorted by name, followed by the keys of the configuration
/// map and the built-in variables.
std::vector<TemplateVariable> templateVariables(const VariableSources &texts);

/// Returns the format of a template for `spec` that has `text` so far. One that consists of a
/// single reference is Text, because that value is the whole content.
TemplateFormat formatOfTemplate(const PropertySpec &spec, const QString &text);
/// Returns `variables` with their escaped forms for a template in `format`, such as
/// `${XmlUtil.encode($mrn)}`. The escaped form comes first, unless the value has that format.
std::vector<TemplateVariable> withEscapedForms(const std::vector<TemplateVariable> &variables,
                                               TemplateFormat format);

} // namespace millrace::ui
