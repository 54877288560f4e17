// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes HTTP requests and multipart bodies: a body must not depend on how the stream is cut into
// packets.
#include "engine/net/http_parser.h"
#include "engine/net/mime.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

namespace {

// Returns nothing if the request is refused or incomplete.
std::optional<QByteArray> requestBody(const QByteArray &stream, qsizetype packetSize)
{
    HttpParser parser(HttpParser::maxHeadBytesLimit);
    HttpRequestHead head;
    bool hasHead = false;
    QByteArray body;
    QByteArrayView input = QByteArrayView(stream).first(0);
    while (!parser.isDone()) {
        const qsizetype added = std::min<qsizetype>(packetSize, stream.end() - input.end());
        if (added == 0)
            return std::nullopt;
        input = QByteArrayView(input.data(), input.size() + added);
        if (!hasHead) {
            const auto isComplete = parser.parseHead(input, head);
            if (!isComplete)
                return std::nullopt;
            hasHead = *isComplete;
        }
        while (hasHead) {
            char piece[256];
            const Result<qsizetype> length = parser.parseBody(input, piece, sizeof piece);
            if (!length)
                return std::nullopt;
            if (*length == 0)
                break;
            body.append(piece, *length);
        }
    }
    return body;
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    const auto whole = requestBody(input, input.size());
    const auto pieced = requestBody(input, 1 + input.size() % 7 + input.size() / 100);
    require(!whole || !pieced || *whole == *pieced);

    if (const Result<MimeMultipart> multipart = readMultipart(input, "b"))
        (void)writeMultipart(multipart->parts, "b");
}
