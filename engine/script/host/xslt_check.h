// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Which XSLT processor can run a stylesheet, as far as that shows without a source document.
struct StylesheetVerdict
{
    enum class Kind {
        Runs, ///< libxslt does.
        /// It breaks a rule of XSLT 1.0 that only libxslt enforces, or calls one of the JDK's
        /// extension functions.
        NeedsJdk,
        MayNeedJdk, ///< libxslt cannot compile it, for a reason that the JDK may or may not share.
        Faulty, ///< Neither processor does.
    };

    Kind kind = Kind::Runs;
    QString reason = {}; ///< A clause such as "xsl:output is misplaced at line 3".
};

/// Examines a UTF-8 stylesheet without running it, and without reading the files that it includes.
/// Thread-safe.
StylesheetVerdict examineStylesheet(const QByteArray &stylesheet);

} // namespace millrace
