// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

struct UCollator;

namespace millrace {

/// Orders text as java.text.Collator does for a language: by letters, then accents, then case, and
/// without regard to spaces and hyphens. Not thread-safe.
class Collation
{
public:
    enum class CaseOrder { LowerFirst, UpperFirst };

    /// `language` is a tag such as "sv". An unknown one gives the order of English.
    Collation(const QByteArray &language, CaseOrder caseOrder);
    ~Collation();
    Q_DISABLE_COPY_MOVE(Collation)

    /// Returns bytes that compare as the texts do. Cannot fail.
    QByteArray sortKey(const QString &text) const;

private:
    UCollator *m_collator;
};

} // namespace millrace
