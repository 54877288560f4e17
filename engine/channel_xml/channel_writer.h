// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes channels in the format that OIE imports. Each setter updates both the field of
/// ChannelConfig and its XML document, so that the change is saved. The functions cannot fail and
/// are reentrant.

#include "engine/model/config/channel_config.h"

namespace millrace {

/// Returns the channel's document as UTF-8, including unknown elements, without an XML declaration
/// or a final line break.
QByteArray writeChannel(const ChannelConfig &channel);
/// Like writeProperties(), for exported channels and libraries. As in OIE, an empty list is
/// `<elements/>` and an empty text `<description></description>`, so that the two exports can be
/// compared.
QByteArray writeExport(const PropertyTree &document);

void setName(ChannelConfig &channel, const QString &name);
void setRevision(ChannelConfig &channel, int revision);
void setNextMetaDataId(ChannelConfig &channel, MetaDataId next);
void setEnabled(ChannelConfig &channel, bool enabled);
/// Makes `channel` depend on `dependency`. Does nothing if it already does.
void addDependency(ChannelConfig &channel, const ChannelId &dependency);

} // namespace millrace
