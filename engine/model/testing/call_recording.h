// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recorded outside calls and their file format, which docs/reference/testing.md describes.
/// The functions are thread-safe.

#include "engine/base/literals.h"
#include "engine/model/testing/outside_call.h"

namespace millrace {

/// The name of the file with the recording, in the folder of a test and in that of all tests.
inline const QString callRecordingFile = u"calls.json"_s;

/// A call with its answer. The texts of `call` may have wildcards; see matchesPattern().
struct RecordedCall
{
    OutsideCall call;
    CallAnswer answer;
};

/// What a preview needs in place of a channel's peers.
struct CallRecording
{
    /// The entries of the configuration map that the calls were built from, with credentials
    /// masked. They stand in for those that the workspace lacks, as in a fresh clone.
    QMap<QString, QString> configuration = {};
    std::vector<RecordedCall> calls = {};

    /// Parses the text of a file, which may be blank. Fails with Invalid, and names the line or the
    /// call.
    static Result<CallRecording> read(const QByteArray &json);
    /// Returns the text of the file, which is empty if the recording is.
    QByteArray text() const;

    /// Adds the calls and entries of `older` that this recording does not replace.
    void addOlder(const CallRecording &older);
    /// Keeps only one of the recordings of a call that always had the same answer.
    void removeRepetitions();
};

} // namespace millrace
