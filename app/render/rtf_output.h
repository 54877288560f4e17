// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMarginsF>
#include <QTextDocument>

namespace millrace {

/// Converts `document` to Rich Text Format 1.9. Sizes are in points. A nested table becomes rows of
/// tab-separated text. Cannot fail. Main thread only.
QByteArray toRtf(const QTextDocument &document, QSizeF page, QMarginsF margins);

} // namespace millrace
