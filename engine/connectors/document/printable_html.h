// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>
#include <QMarginsF>
#include <QSizeF>

#include <functional>

namespace millrace {

/// The longest side of a page that PDF allows, in points.
inline constexpr qreal maxPagePoints = 14400;

/// Self-contained HTML in the dialect of QTextDocument, and the page to print it on.
struct PrintableHtml
{
    QByteArray html;
    QSizeF page; ///< In points.
    QMarginsF margins; ///< In points.
};

/// Returns the content of an image or style sheet, given its `src` or `href`.
using LinkLoader = std::function<Result<QByteArray>(const QByteArray &link)>;

/// Converts an XHTML document or fragment. A CSS page rule overrides `page`, which is in points.
///
/// Qt's HTML parser drops what it does not understand, such as the text after "a < b". So this
/// fails with Invalid for malformed XML, and for markup that would lose text or reveal hidden text.
/// It also fails with the errors of `load`. Can be called from any thread.
Result<PrintableHtml> printableHtml(const QByteArray &xhtml, QSizeF page, const LinkLoader &load);

} // namespace millrace
