// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"

#include <QStringList>

#include <map>

namespace millrace {

/// The code of a workspace that a channel, or the global deploy script, runs with.
struct WorkspaceCode
{
    std::vector<CodeTemplateLibrary> libraries;
    ChannelScripts globalScripts;
};

/// A snapshot of the workspace code that is compiled into a channel: its code templates and the
/// global preprocessor and postprocessor. Used to detect that a channel needs redeployment.
///
/// An immutable value. No method can fail.
class SharedCode
{
public:
    /// If `channel`, the document of a channel, is given, changesTo() leaves out each template that
    /// has only functions which it cannot call.
    SharedCode(const std::vector<CodeTemplate> &templates, const ChannelScripts &globalScripts,
               const PropertyTree *channel = nullptr);

    /// Returns the sorted names of the parts that were added, changed or removed in `newer`, such
    /// as "Dates / toIso" or "Global preprocessor". Renaming is not a change.
    QStringList changesTo(const SharedCode &newer) const;

private:
    struct Part
    {
        QString name;
        QByteArray code;
        std::set<CodeContext> contexts;
    };
    std::set<QString> idsOfUsedParts(const QByteArray &channelText) const;

    std::map<QString, Part> m_parts; ///< By template ID or script name.
    std::optional<QByteArray> m_channelText; ///< All values of the channel's document.
};

/// Returns what identifies a template among WorkspaceRepository::unreviewedCode(). It depends only
/// on the code, because a file can claim any ID and revision.
QString codeDigest(const CodeTemplate &codeTemplate);

} // namespace millrace
