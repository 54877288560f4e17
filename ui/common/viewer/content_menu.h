// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the context menu of a content pane: copy and filter actions. UI thread only.

#include "engine/base/result.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/stage_content.h"

#include <functional>
#include <memory>
#include <optional>

class QMenu;
class QThreadPool;

namespace millrace::ui {

class PatientMask;

/// The engine's conversions between a message and its serialized form, which scripts see.
struct Conversions
{
    using Convert = std::function<Result<QByteArray>(const DataTypeConfig &, const QByteArray &)>;
    Convert serialized;
    Convert deserialized;
    /// Converts large content.
    QThreadPool *pool = nullptr;
};

/// The content that the "Copy content as" menu works on.
struct CopiedContent
{
    QByteArray bytes;
    bool isText = true;
    TextKind kind = TextKind::Plain;
    std::shared_ptr<const PatientMask> mask; ///< Applied to every copy. May be null.
    /// Needed to copy the content as XML, or XML as a message. Without it, neither is offered.
    std::optional<DataTypeConfig> dataType = {};
    bool isSerialized = false; ///< Whether `bytes` is already the serialized form.
    Conversions conversions = {};
    /// Called on the UI thread if a conversion fails. Required when `conversions` is set.
    std::function<void(const QString &lead, const QString &reason)> failed = {};
};

/// Adds the "Copy content as" submenu. Each format is computed when it is chosen, in the background
/// for large content. Nothing is copied if `context` is destroyed first.
void addCopyAsMenu(QMenu &menu, QObject *context, const CopiedContent &content);
/// Adds actions that copy the selection, and the value and path of the field at the caret.
/// `stagePrefix` precedes the path.
void addCopyActions(QMenu &menu, ContentText *text, const QString &stagePrefix);
/// Adds actions that filter for or exclude the selected text or, without a selection, the field at
/// the caret. They call `chosen` with the filter terms. Adds nothing if there is no such text.
void addFilterTerms(QMenu &menu, const ContentText &text, StageKey stage,
                    const std::function<void(const QString &)> &chosen);

} // namespace millrace::ui
