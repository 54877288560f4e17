// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lists the settings and scripts of a document under the names that the user knows, for comparing
/// and searching. A document is a channel, a code template library, the global scripts, or a list
/// of libraries, alerts, groups or tags. The functions accept any content and are thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace::authoring {

/// A step or rule of a document.
struct DocumentStep
{
    QString key; ///< Like DocumentField::key.
    QString title;
    QString orderKey; ///< The key of the field that lists it with its siblings.
    int number = 0; ///< Among those, from 1.
    QByteArray className = {};
};

/// One setting or script of a document.
struct DocumentField
{
    enum class Kind {
        Script,
        Expression, ///< A setting of a rule or step, which may be JavaScript.
        Text, ///< Another setting that the user types.
        Fixed ///< A choice, a password or a part of the structure.
    };

    Kind kind = Kind::Fixed;
    QString key; ///< The same for this field in other versions of the document.
    QString title; ///< Translated, such as "Source › Transformer › Set name › Script".
    QString text; ///< With secrets masked.
    QString defaultText; ///< What a missing element means.
    QByteArray secret; ///< The text including its secrets, if it has any. Never show it.
    ProblemLocation location; ///< In a channel or the global scripts.
    QString templateId; ///< In a library.
    std::vector<size_t> path; ///< The child indexes that lead to the element.
    std::vector<DocumentStep> steps; ///< Those that contain it, the outermost first.
};

/// Returns the fields of `document` in order, without revision numbers and modification times.
std::vector<DocumentField> documentFields(const PropertyTree &document);
/// Sets the text of a field that is not Fixed, keeping the secrets behind its masks. Fails with
/// Invalid if `text` has lost or moved one of them, or if `field` is not from this document.
Result<void> setFieldText(PropertyTree &document, const DocumentField &field, const QString &text);

/// These return what HistoryService::document() would return after a save.
PropertyTree documentOf(const CodeTemplateLibrary &library);
PropertyTree documentOf(const ChannelScripts &globalScripts);
/// Reverses documentOf(). Fails with Invalid for any other document.
Result<ChannelScripts> globalScriptsOf(const PropertyTree &document);

} // namespace millrace::authoring
