// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/base64_fold.h"

#include "engine/base/literals.h"
#include "ui/widgets/text.h"

#include <QHash>

#include <array>
#include <map>

namespace millrace::ui {

namespace {

constexpr qsizetype shortestRun = 64 << 10;
constexpr qsizetype shortestDocument = 100;
constexpr qsizetype searchedForDocuments = 1 << 20;

constexpr std::array<bool, 256> base64Letters = [] {
    std::array<bool, 256> letters{};
    for (const char *c = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="; *c;
         ++c)
        letters[size_t(uchar(*c))] = true;
    return letters;
}();

QString placeholderFor(const QByteArray &run)
{
    const auto checksum = quint16(qHash(run, size_t(1)));
    return u"\u2039base64, %1, %2\u203a"_s.arg(
        byteSize(run.size()), QString::number(checksum, 16).rightJustified(4, QLatin1Char('0')));
}

bool isBase64At(const QByteArray &content, qsizetype at)
{
    return at >= 0 && at < content.size() && base64Letters[size_t(uchar(content[at]))];
}

qsizetype endOfRun(const QByteArray &content, qsizetype at)
{
    while (isBase64At(content, at))
        ++at;
    return at;
}

// Returns the end of each run to fold, by its start.
std::map<qsizetype, qsizetype> runsToFold(const QByteArray &content)
{
    std::map<qsizetype, qsizetype> runs;
    // Probe every 64 KiB: any run that is long enough must cover a probe.
    for (qsizetype at = 0; at + shortestRun <= content.size();) {
        qsizetype start = at + shortestRun - 1;
        while (start >= at && isBase64At(content, start))
            --start;
        if (start >= at) { // The run is interrupted.
            at = start + 1;
            continue;
        }
        const qsizetype end = endOfRun(content, at + shortestRun);
        runs[std::exchange(at, end)] = end;
    }

    const QByteArrayView head = QByteArrayView(content).first(
        std::min(content.size(), searchedForDocuments));
    for (const QByteArrayView signature : {QByteArrayView("JVBERi0"), {"iVBORw0KGgo"}, {"/9j/"}}) {
        for (qsizetype at = head.indexOf(signature); at >= 0;) {
            const qsizetype end = endOfRun(content, at);
            if (!isBase64At(content, at - 1) && end - at >= shortestDocument)
                runs[at] = end;
            at = end < head.size() ? head.indexOf(signature, end) : -1;
        }
    }
    return runs;
}

} // namespace

FoldedContent foldBase64(const QByteArray &content)
{
    FoldedContent folded;
    qsizetype copied = 0;
    for (const auto &[start, end] : runsToFold(content)) {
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
