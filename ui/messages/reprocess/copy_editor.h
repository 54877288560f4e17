// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "ui/common/widgets/line_ends.h"

#include <QWidget>

class QCheckBox;
class QPlainTextEdit;

namespace millrace::ui {

class SourceMapEditor;

/// Edits the raw content and the source map for a copy of a stored message. Unedited content stays
/// the same byte for byte, and edited text keeps its line endings. Content that is not UTF-8 text
/// cannot be edited. No operation can fail. UI thread only.
class CopyEditor : public QWidget
{
    Q_OBJECT

public:
    /// `source` is the source's part of the message `original`, and must have raw content.
    CopyEditor(MessageId original, const ConnectorMessage &source, QWidget *parent = nullptr);

    /// Marks the first field of `original` that a destination has refused, and moves the caret
    /// there.
    void markRefusedField(const Message &original, const ChannelConfig &channel);

    /// Returns the copy for MessageService::send(), without its destinations.
    RawMessage message() const;
    /// Returns the text as a new input of the source, which has no link to the original.
    RawMessage newBatch() const;

Q_SIGNALS:
    void textChanged();

private:
    QByteArray content() const;

    const MessageId m_original;
    const QByteArray m_stored;
    LineEnds m_lineEnds;
    QPlainTextEdit *m_text;
    QCheckBox *m_carriageReturns;
    SourceMapEditor *m_sourceMap;
};

} // namespace millrace::ui
