// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/channel_test.h"

#include <memory>

namespace millrace {

/// Replaces the values that identify a patient in the input, maps, replies and calls of a test, and
/// moves all dates back by the same number of days. docs/reference/testing.md says what it cannot
/// find.
///
/// Equal words get equal replacements of the same form. These depend on `seed`, which must be
/// random and is not kept. Fails with Invalid unless the input is HL7 v2 in ER7 or XML.
/// Thread-safe.
Result<Deidentified> deidentify(const TestDraft &draft, quint64 seed);

/// De-identifies messages that leave without anybody checking them. It replaces what deidentify()
/// replaces, and also empties free text, the texts of codes, embedded documents and Z segments. A
/// word gets the same replacement in all messages, so those of one patient still belong together.
/// Not thread-safe.
class MessageDeidentifier
{
public:
    /// `seed` must be random.
    explicit MessageDeidentifier(quint64 seed);
    ~MessageDeidentifier();

    /// Fails with Invalid unless `message` is HL7 v2 in ER7 or XML, and valid UTF-8. It also
    /// fails for a message with a damaged segment or a line that is no segment, because nobody can
    /// tell which of its values are personal.
    Result<QByteArray> deidentify(QByteArray message);

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace millrace
