// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes TCP framing: the frames must not depend on how the stream is cut into packets.
#include "engine/connectors/tcp/frame_codec.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

namespace {

QByteArrayList wholeFrames(FrameReader reader, const QByteArray &stream, qsizetype packetSize)
{
    QByteArrayList frames;
    for (qsizetype at = 0; at < stream.size(); at += packetSize) {
        reader.feed(stream.mid(at, packetSize));
        while (const std::optional<QByteArray> frame = reader.takeFrame())
            frames << *frame;
    }
    return frames;
}

// Reads as a listener does that splits batches.
QByteArrayList streamedFrames(FrameReader reader, const QByteArray &stream, qsizetype packetSize)
{
    QByteArrayList frames;
    QByteArray content;
    for (qsizetype at = 0; at < stream.size(); at += packetSize) {
        reader.feed(stream.mid(at, packetSize));
        while (reader.findFrame()) {
            const FrameReader::Part part = reader.takePart();
            content += part.content;
            if (part.isLast)
                frames << content;
            else if (!part.isAbandoned)
                break;
            content.clear();
        }
    }
    return frames;
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    const FrameFormat formats[] = {{}, {"<<", ">>\r"}, {"", "\n"}};
    const FrameFormat &format = formats[input.size() % 3];
    const FrameReader reader(format, input.size());
    const qsizetype packetSize = 1 + input.size() % 7 + input.size() / 1000;
    const QByteArrayList frames = wholeFrames(reader, input, 4096);
    require(wholeFrames(reader, input, packetSize) == frames);
    require(streamedFrames(reader, input, packetSize) == frames);
    if (format.canCarry(input))
        require(wholeFrames(reader, format.frame(input), packetSize) == QByteArrayList{input});

    constexpr qsizetype limit = 20;
    for (const QByteArray &frame : wholeFrames(FrameReader(format, limit), input, packetSize))
        require(frame.size() <= limit);
}
