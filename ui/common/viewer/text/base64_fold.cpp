// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/base64_fold.h"

#include "engine/base/literals.h"
#include "engine/model/matching/base64_runs.h"
#include "ui/common/widgets/text.h"

#include <QHash>

namespace millrace::ui {

namespace {

QString placeholderFor(const QByteArray &run)
{
    const auto checksum = quint16(qHash(run, size_t(1)));
    return u"\u2039base64, %1, %2\u203a"_s.arg(
        byteSize(run.size()), QString::number(checksum, 16).rightJustified(4, QLatin1Char('0')));
}

bool isWorthFolding(QByteArrayView run)
{
    constexpr qsizetype shortestRun = 64 << 10;
    return run.size() >= shortestRun || run.startsWith("JVBERi0") || run.startsWith("iVBORw0KGgo")
        || run.startsWith("/9j/");
}

} // namespace

FoldedContent foldBase64(const QByteArray &content)
{
    FoldedContent folded;
    constexpr qsizetype shortestDocument = 100;
    qsizetype copied = 0;
    for (const auto &[start, end, isPlain] : base64Runs(content, shortestDocument)) {
        if (!isPlain || !isWorthFolding(QByteArrayView(content).sliced(start, end - start)))
            continue;
        const QByteArray run = content.mid(start, end - start);
        folded.runs.push_back({placeholderFor(run), run});
        folded.bytes += QByteArrayView(content).sliced(copied, start - copied).toByteArray()
            + folded.runs.back().placeholder.toUtf8();
        copied = end;
    }
    if (folded.runs.empty())
        return {content, {}};
    folded.bytes += QByteArrayView(content).sliced(copied).toByteArray();
    return folded;
}

QByteArray decodedRun(const FoldedRun &run)
{
    const auto decoded = QByteArray::fromBase64Encoding(run.hidden,
                                                        QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? *decoded : QByteArray();
}

} // namespace millrace::ui
