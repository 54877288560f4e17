// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace millrace {

/// The number by which a stored value names contentDictionary().
inline constexpr int contentDictionaryVersion = 1;

/// Returns the text against which small content is compressed: the default settings of the common
/// senders, the engine's own JSON, and a few words of HL7 and FHIR. It has no data of a workspace.
///
/// Stored rows refer to its bytes, so it must never change. A better one needs a new version and a
/// new schema version, and this one must stay for reading.
QByteArrayView contentDictionary();

} // namespace millrace
