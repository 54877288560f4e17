// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the user's choice of sample and replies into a PreviewRequest. The functions are for the
/// UI thread.

#include "engine/model/testing/channel_test.h"
#include "engine/model/testing/preview.h"

namespace millrace::ui {

/// The message on which the user wants a channel to run.
struct PreviewSample
{
    enum class Kind { Template, Content, Stored };
    Kind kind = Kind::Template;
    /// For Template, whose inbound template. That of a destination applies only while that
    /// destination is edited. Likewise for a case, whose input it is.
    MetaDataId connector = sourceMetaDataId;
    QString name = {}; ///< For Content.
    QByteArray content = {}; ///< For Content.
    Message message = {}; ///< For Stored. Its source must have Raw content.
    QString file = {}; ///< For Content that was read from a file, its path.
    std::optional<ChannelTest> test = {}; ///< For Content that is the input of a saved test.
    /// For Content that is a case of a step, the sample that it was made from.
    std::shared_ptr<const PreviewSample> original = {};
    ValueMap sourceMap = {}; ///< For a case.
    /// For a case that is one message of a batch, and for a Template of which Process Batch has
    /// left no message.
    bool isUnsplit = false;

    /// Returns whether it is a stored message whose Raw content still refers to attachments.
    bool lacksAttachments() const;
    /// Returns whether both stand for the same test, file, message, text or template.
    bool isSameAs(const PreviewSample &other) const;
};

/// Reads a sample from a file. Fails if it is not a regular file that can be read.
Result<PreviewSample> readSampleFile(const QString &path);

/// The reply that the user wants a destination to get.
struct ReplyChoice
{
    /// Automatic is the first that exists of Stored, Sample and Template, or else Ack. For
    /// a destination with a script it is Ack, because any other reply would replace the script.
    /// So it is for a failed one without a response transformer, whose refusal would outlast a fix.
    enum class Kind { Automatic, Ack, Nack, Timeout, Sample, Template, Stored, Text };
    Kind kind = Kind::Automatic;
    QByteArray text = {}; ///< For Text, and after resolvedReply() also for the three before it.
};

/// A sample as the channel receives it.
struct PreviewInput
{
    QString name; ///< For display.
    RawMessage message;
    /// Whether it is the template of the edited destination, which the source must pass on as is.
    bool skipsSource = false;
};

/// Returns the input for a channel whose connector `edited` is being edited. A missing template is
/// replaced by that of the source, that of `edited`, or a synthetic message, in that order.
/// Returns nothing if none of them fits.
std::optional<PreviewInput> previewInput(const ChannelConfig &channel, const PreviewSample &sample,
                                         MetaDataId edited);

/// Returns `choice` with its text. A kind that is not available is replaced by the automatic one.
/// `sampleReply` is the one that the workspace has for the destination.
ReplyChoice resolvedReply(const ReplyChoice &choice, const ConnectorConfig &destination,
                          const PreviewSample &sample, const QByteArray &sampleReply = {});

/// Returns what the simulated peer does for a resolvedReply().
SimulatedReply simulatedReply(const ReplyChoice &reply);

/// Gives `setup` the clock and the global maps with which `test` runs.
void useSurroundings(PreviewSetup &setup, const ChannelTest &test);

/// Returns the request that runs `input`. The destination `edited` runs even if it is disabled.
PreviewRequest previewRequest(PreviewSetup setup, const PreviewInput &input, MetaDataId edited);

/// Returns `content` with line feeds only, for a text editor.
QString editableText(const QByteArray &content);
/// Reverses editableText(), using the line ending of `original` or else that of the data type.
QByteArray editedContent(const QString &text, const QByteArray &original, const QString &dataType);
/// Returns the message in a text from the clipboard.
QByteArray pastedContent(const QString &text);
/// Splits HL7 v2 before each MSH. Any other content stays whole, and so does a batch with a header.
QByteArrayList messagesIn(const QByteArray &content);

} // namespace millrace::ui
