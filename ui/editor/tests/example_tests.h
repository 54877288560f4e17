// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"

class QObject;

namespace millrace::ui {

/// Gives the admissions example its tests, unless it has some. Their expected results are what
/// `channel` does now. Asynchronous; stops if `context` is destroyed or a test cannot be saved.
/// UI thread only.
void addExampleTests(TestService &service, const ChannelConfig &channel, QObject *context);

/// Returns whether `test` is one that addExampleTests() adds.
bool isExampleTest(const ChannelTest &test);

} // namespace millrace::ui
