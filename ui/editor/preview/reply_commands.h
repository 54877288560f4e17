// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Gives a destination the reply that all samples get. UI thread only.

#include "engine/base/ids.h"

class QWidget;

namespace millrace::ui {

class PreviewSession;

/// Opens a dialog above `parent`, in which the user types the reply.
void typeSampleReply(QWidget *parent, PreviewSession &session, MetaDataId destination);

/// Uses the reply to the last stored message that `destination` has sent. If there is none, the
/// session says so.
void useLastStoredReply(PreviewSession &session, MetaDataId destination);

} // namespace millrace::ui
