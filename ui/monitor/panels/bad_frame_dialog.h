// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"
#include "ui/common/widgets/tab_order.h"

namespace millrace::ui {

/// Shows the received bytes that a connection failure is about. It cannot fail. UI thread only.
class BadFrameDialog : public Dialog
{
    Q_OBJECT

public:
    BadFrameDialog(const QString &reason, const ByteExcerpt &bytes, QWidget *parent);
};

/// Returns `bytes` with everything but ASCII control characters and punctuation replaced by
/// asterisks, which leaves only the framing.
ByteExcerpt maskedFrame(ByteExcerpt bytes);

} // namespace millrace::ui
