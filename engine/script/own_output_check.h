// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QString>

namespace millrace {

/// What one call of a script is about to send by itself, rather than through a connector.
struct OwnOutput
{
    enum class Kind { File, Statement, Request, Mail, Document };
    /// A Part is appended to a file or written to a stream, which would be left incomplete without
    /// it.
    enum class Extent { Whole, Part };

    Kind kind;
    QString name = {}; ///< The path of a file, or the name of a table.
    QByteArrayList texts = {};
    QByteArray bytes = {}; ///< Needed only if OwnOutputCheck::looksAtBytes().
    Extent extent = Extent::Whole;
};

/// Looks for words such as `undefined` in what one run of a script sends by itself. Used on the
/// script's thread.
class OwnOutputCheck
{
public:
    virtual ~OwnOutputCheck() = default;

    /// Notes that the script has turned `text` into bytes. Other bytes come from outside, so their
    /// words are not the script's.
    virtual void noteEncoded(const QByteArray &text) = 0;
    /// Returns whether noteEncoded() has seen such a word.
    virtual bool looksAtBytes() const = 0;
    /// Reports the words in `output`, and returns whether the call may be made.
    [[nodiscard]] virtual bool admit(const OwnOutput &output) = 0;
};

} // namespace millrace
