// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Puts the effect of an edit into words, so that the header, the list of samples, Review and the
/// question before a deployment agree. Mask applies. No function can fail. UI thread only.

#include "ui/common/theme/tokens.h"
#include "ui/editor/review/effects/edit_review.h"

namespace millrace::ui {

/// Returns a label such as "D1 Lab · Encoded" for a key of TestResults.
QString partLabel(const QString &part, const ChannelConfig &channel);
/// Returns the name of a field or of a kind of message. Outside HL7, it may be data and is masked.
QString shownFieldName(const QString &name);
/// Returns a label such as "OBX[2]-6 Units" for `field` of `part`, or the partLabel() if it is
/// empty.
QString fieldLabelIn(const QString &part, const QString &field, const ChannelConfig &channel);

/// Returns a title such as "Would now fail at D1 Lab" or "D1 Lab: OBX-6 Units would change".
QString effectText(const MessageEffect &effect, const EditReview &review);
/// Returns whether a field becomes empty or invalid.
bool harmsValue(MessageEffect::Kind kind);
/// Returns the color that says how serious an effect is.
Token effectColor(MessageEffect::Kind kind);
/// Returns text such as "too large".
QString uncheckedReasonText(const UncheckedMessages &unchecked);

/// What a review compares with the stored messages or the deployed version.
enum class ReviewOf { Edit, DeployedEdit, UneditedChannel };
/// Returns text such as "12 of 200 messages would now fail, 151 would change" or "PID-7 would
/// change in 48 of 64". Settings are named without a count.
QString reviewCountText(const EditReview &review, ReviewOf subject = ReviewOf::Edit);
/// Returns one value before and after, such as "PID-7: 19440211 → 19441502", if the worst effect is
/// on the values that a destination gets. Returns an empty string otherwise, and while Mask is on.
QString reviewExampleText(const EditReview &review);
Token reviewCountColor(const EditReview &review);
/// Returns a sentence for each reason why a deployment stops, the worst first.
QStringList objectionsTo(const EditReview &review);

} // namespace millrace::ui
