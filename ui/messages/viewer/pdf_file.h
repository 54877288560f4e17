// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>
#include <QImage>

#include <memory>

namespace millrace::ui {

/// Renders the pages of an untrusted PDF with Poppler. Damaged files give errors, and oversized
/// pages are scaled down.
///
/// Thread-safe: calls on one file block each other.
class PdfFile
{
public:
    /// Returns whether `content` starts like a PDF, either plain or Base64-encoded.
    static bool isPdf(const QByteArray &content);
    /// Opens a plain or Base64-encoded PDF, blocking while its index is read. Fails with Invalid if
    /// it is damaged or needs a password.
    static Result<std::shared_ptr<PdfFile>> open(const QByteArray &content);
    ~PdfFile();

    int pageCount() const { return m_pageCount; }

    /// A rendered page.
    struct Page
    {
        QImage picture;
        QString text; ///< For screen readers; may be truncated.
    };
    /// Renders page `number`, counted from 1, at `width` pixels. Fails with Invalid if the page is
    /// missing or damaged.
    Result<Page> page(int number, int width) const;

private:
    PdfFile();

    class Private;
    std::unique_ptr<Private> d;
    int m_pageCount = 0;
};

} // namespace millrace::ui
