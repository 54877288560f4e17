// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTextDocument>

namespace millrace {

/// A document that loads nothing but the raster images in its own data: URLs. Main thread only.
class HtmlDocument : public QTextDocument
{
public:
    explicit HtmlDocument(const QString &html);

    /// Returns whether anything else was requested. Images are not requested until they are used.
    bool hasUnusableResource() const { return m_hasUnusableResource; }

protected:
    QVariant loadResource(int type, const QUrl &name) override;

private:
    bool m_hasUnusableResource = false;
};

} // namespace millrace
