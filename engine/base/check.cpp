// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/check.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <cstdlib>

namespace millrace {

void failCheck(const char *condition, const char *file, int line) noexcept
{
    Log::error("engine", u"An internal check failed. Millrace stops to protect its data"_s,
               {{"condition", QString::fromUtf8(condition)},
                {"location", u"%1:%2"_s.arg(QString::fromUtf8(file)).arg(line)}});
    std::abort();
}

} // namespace millrace
