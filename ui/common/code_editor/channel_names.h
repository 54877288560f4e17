// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds a channel's map keys and code template functions for script completion. The search is
/// textual, so invalid scripts cause no errors. Thread-safe.

#include "ui/common/code_editor/script_completion.h"

#include <QByteArrayList>

namespace millrace {
struct ChannelConfig;
}

namespace millrace::ui {

/// The texts of a channel that may mention map keys, and the keys of its Mapper steps. Cheap to
/// collect and copy, so that the slow scan can run on a worker thread.
struct MapKeySources
{
    QByteArrayList texts;
    QByteArrayList keys;

    qsizetype bytes() const;
    bool operator==(const MapKeySources &) const = default;
};
/// Collects the input for findMapKeys().
MapKeySources collectMapKeySources(const ChannelConfig &channel);
/// Returns the sorted keys used in Mapper steps, `${key}` and calls such as
/// `channelMap.put('key')`.
QStringList findMapKeys(const MapKeySources &texts);
/// Returns the functions of the templates that apply to `context`; CodeContext::None selects all.
std::vector<ScriptFunction> functionsOf(const std::vector<CodeTemplate> &templates,
                                        CodeContext context);
/// Returns the functions declared in `code`, each described by the start of its comment.
std::vector<ScriptFunction> declaredFunctions(const QString &code);

} // namespace millrace::ui
