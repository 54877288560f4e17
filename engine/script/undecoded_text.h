// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/live_object.h"

namespace millrace {

/// Among the RunRecord::outsideMarks, says that a script has had kept bytes, or an UndecodedText.
inline constexpr char keptBytesMark[] = "kept-bytes";

/// A string in a global map that has lost kept bytes, which a Value cannot hold. It acts as that
/// string, but tells a later message that its U+FFFD is not what a sender wrote. Immutable.
class UndecodedText final : public LiveObject
{
public:
    explicit UndecodedText(Value text) : m_text(std::move(text)) {}

    const Value &data() const override { return m_text; }
    Value currentData() const override { return m_text; }

    /// Returns whether `value` holds such a text.
    static bool isIn(const Value &value)
    {
        return dynamic_cast<const UndecodedText *>(LiveObject::in(value)) != nullptr;
    }

private:
    Value m_text;
};

} // namespace millrace
