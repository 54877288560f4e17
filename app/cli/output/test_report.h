// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes test results for people and for build servers. The functions are thread-safe and
/// cannot fail.

#include "engine/model/testing/channel_test.h"

namespace millrace::commands {

/// The outcomes of one channel's tests, with their names.
struct ChannelOutcomes
{
    QString channel;
    std::vector<std::pair<QString, TestOutcome>> tests = {};
};

/// Escapes control characters, which XML does not allow and a terminal would act on.
QString printable(const QString &text);
/// Returns a value of a TestDifference on one line, in quotes and shortened, or "nothing".
QString quotedValue(const std::optional<QString> &value);
/// Returns one line for each reason why a test failed.
QStringList failureLines(const TestOutcome &outcome);
/// Returns a report in the XML format of JUnit, with one test suite per channel.
QByteArray junitReport(const std::vector<ChannelOutcomes> &channels);

} // namespace millrace::commands
