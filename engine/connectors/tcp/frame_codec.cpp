// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/frame_codec.h"

#include <algorithm>

#include <cctype>
#include <cstring>
#include <string_view>
#include <utility>

namespace millrace {

namespace {

// Delimiters are a few rare bytes, and frames can be 50 MB. Searching for the first byte is many
// times faster than QByteArray::indexOf() or memmem().
qsizetype find(QByteArrayView in, const QByteArray &needle, qsizetype from)
{
    const size_t found = std::string_view(in.data(), size_t(in.size()))
                             .find(needle.constData(), size_t(from), size_t(needle.size()));
    return found == std::string_view::npos ? -1 : qsizetype(found);
}

// Returns the length of the longest tail of `bytes` that could grow into `delimiter`.
qsizetype partialMatch(QByteArrayView bytes, const QByteArray &delimiter)
{
    qsizetype length = std::clamp<qsizetype>(delimiter.size() - 1, 0, bytes.size());
    while (length > 0 && !delimiter.startsWith(bytes.last(length)))
        --length;
    return length;
}

// White space and the bytes of a byte order mark.
bool isHeaderPadding(char byte)
{
    return std::string_view(" \t\r\n\f\xef\xbb\xbf").find(byte) != std::string_view::npos;
}

bool isOnlyPadding(QByteArrayView bytes)
{
    return std::ranges::all_of(bytes, isHeaderPadding);
}

qsizetype leadingPaddingSize(QByteArrayView bytes)
{
    return std::ranges::find_if_not(bytes, isHeaderPadding) - bytes.begin();
}

constexpr qsizetype headerNameSize = 3;
constexpr size_t delimiterCount = 4; // The field separator and three encoding characters.

// How much of an HL7 v2 header is present.
enum class HeaderMatch {
    None,
    Prefix, // The bytes end before the name is complete.
    Name, // The name, but not its delimiters.
    Full
};

// Prose can have punctuation after a name, so other separators than '|' need more evidence.
bool startsWithDelimiters(std::string_view text)
{
    const std::string_view head = text.substr(0, delimiterCount);
    const auto isDelimiter = [head](char c) {
        return std::ispunct(uchar(c)) && std::ranges::count(head, c) == 1;
    };
    return head.starts_with('|')
        || (head.size() == delimiterCount && std::ranges::all_of(head, isDelimiter));
}

// Looks for a header at the start of `bytes`, after any byte order mark and white space.
HeaderMatch matchHeader(QByteArrayView bytes)
{
    std::string_view text(bytes.data(), size_t(bytes.size()));
    text.remove_prefix(size_t(leadingPaddingSize(bytes)));
    if (text.size() > 1 && text[1] != 'S' && text[1] != 'H') // Rules out most content cheaply.
        return HeaderMatch::None;
    for (const char *each : {"MSH", "BHS", "FHS"}) {
        const std::string_view name(each);
        if (text.starts_with(name))
            return startsWithDelimiters(text.substr(name.size())) ? HeaderMatch::Full
                                                                  : HeaderMatch::Name;
        if (name.starts_with(text))
            return HeaderMatch::Prefix;
    }
    return HeaderMatch::None;
}

// Returns the offset of the first start bytes that are followed by at least `least`, or -1.
qsizetype findInnerFrame(const FrameFormat &format, QByteArrayView content, qsizetype from,
                         HeaderMatch least)
{
    if (format.start.isEmpty() || format.end.isEmpty())
        return -1;
    const bool isStartPadding = isOnlyPadding(format.start);
    for (; (from = find(content, format.start, from)) >= 0; ++from) {
        // All start bytes in one run of padding lead to the same header. Only the last count,
        // since trying each would take quadratic time.
        if (isStartPadding) {
            const QByteArrayView rest = content.sliced(from);
            from += rest.first(leadingPaddingSize(rest)).lastIndexOf(format.start);
        }
        if (matchHeader(content.sliced(from + format.start.size())) >= least)
            return from;
    }
    return -1;
}

} // namespace

bool FrameFormat::canCarry(const QByteArray &content) const
{
    if (end.isEmpty())
        return true;
    // Other receivers may accept any field separator.
    if (findInnerFrame(*this, content, 0, HeaderMatch::Name) >= 0)
        return false;
    // The last bytes of the content can also combine with the first of the real end bytes.
    const QByteArray tail = content.right(end.size() - 1) + end;
    return find(content, end, 0) < 0 && find(tail, end, 0) == tail.size() - end.size();
}

FrameReader::FrameReader(FrameFormat format, qint64 maxContentBytes)
    : m_format(std::move(format)), m_maxContentBytes(maxContentBytes)
{}

// Returns the offset of the first frame that begins before `end` (-1 for the whole buffer), or -1.
qsizetype FrameReader::findRestart(qsizetype from, qsizetype end) const
{
    const QByteArrayView content(m_buffer.constData(), end < 0 ? m_buffer.size() : end);
    return findInnerFrame(m_format, content, from, HeaderMatch::Full);
}

// Returns how much of the buffer is content, whatever arrives next.
qsizetype FrameReader::settledSize() const
{
    const qsizetype size = m_buffer.size();
    if (m_format.end.isEmpty())
        return size;
    const qsizetype settled = size
        - std::max(partialMatch(m_buffer, m_format.end), partialMatch(m_buffer, m_format.start));

    // An incomplete header lies in the last few bytes, and only padding leads back to its frame.
    const qsizetype header = size - headerNameSize - qsizetype(delimiterCount);
    qsizetype padding = header;
    while (padding > m_scanned && isHeaderPadding(m_buffer[padding - 1]))
        --padding;
    const qsizetype undecided = findInnerFrame(m_format, m_buffer,
                                               std::max(m_scanned, padding - m_format.start.size()),
                                               HeaderMatch::Prefix);
    return undecided < 0 ? settled : std::min(settled, undecided);
}

bool FrameReader::awaitsHeaderAt(qsizetype offset) const
{
    const QByteArrayView rest = QByteArrayView(m_buffer).sliced(offset);
    return !m_format.start.isEmpty() && rest.startsWith(m_format.start)
        && isOnlyPadding(rest.sliced(m_format.start.size()));
}

void FrameReader::feed(QByteArrayView bytes)
{
    if (m_tooLong)
        return;
    const qsizetype earliestEnd = std::max<qsizetype>(0, m_buffer.size() - m_format.end.size());
    m_buffer.append(bytes);
    m_awaitsHeader = m_awaitsHeader && isOnlyPadding(bytes) && m_buffer.size() <= m_maxContentBytes
        && find(m_buffer, m_format.end, earliestEnd) < 0;
}

// Drops everything through the next start bytes, but keeps a tail that may be their prefix.
void FrameReader::beginFrame()
{
    const qsizetype start = m_format.start.isEmpty() ? 0 : find(m_buffer, m_format.start, 0);
    const qsizetype tail = std::min(m_buffer.size(), m_format.start.size() - 1);
    const qsizetype ignored = start >= 0 ? start : m_buffer.size() - tail;
    m_ignoredBytes += ignored;
    if (ignored > 0)
        m_ignored.append(QByteArrayView(m_buffer).first(ignored));
    m_inFrame = start >= 0;
    m_removed = m_inFrame ? ByteExcerpt{m_format.start, {}, m_format.start.size()} : ByteExcerpt();
    m_scanned = 0;
    m_buffer.remove(0, ignored + (m_inFrame ? m_format.start.size() : 0));
}

std::optional<QByteArray> FrameReader::takeFrame()
{
    if (!m_inFrame)
        beginFrame();
    if (!m_inFrame || m_tooLong || m_awaitsHeader)
        return std::nullopt;

    qsizetype end = m_format.end.isEmpty() ? -1 : find(m_buffer, m_format.end, m_scanned);
    for (qsizetype at = findRestart(m_scanned, end); at >= 0; at = findRestart(0, end)) {
        const qsizetype dropped = at + m_format.start.size();
        m_abandoned.append(m_format.start);
        m_abandoned.append(QByteArrayView(m_buffer).first(at));
        m_buffer.remove(0, dropped);
        m_scanned = 0;
        if (end >= 0)
            end -= dropped;
        ++m_abandonedCount;
        // Only pendingBytes() counts as memory in use.
        if (dropped > 2 * m_buffer.size())
            m_buffer.squeeze();
    }

    if ((end < 0 ? m_buffer.size() - m_format.end.size() : end) > m_maxContentBytes) {
        m_tooLong = true;
        m_removed.append(m_buffer);
        m_buffer = QByteArray();
        return std::nullopt;
    }
    if (end < 0) {
        m_scanned = settledSize();
        m_awaitsHeader = awaitsHeaderAt(m_scanned);
        return std::nullopt;
    }

    m_inFrame = false;
    m_removed = {};
    const qsizetype next = end + m_format.end.size();

    // Many small frames arrived at once. Removing the front of a QByteArray is cheap.
    if (end < m_buffer.size() - next) {
        QByteArray content = m_buffer.first(end);
        m_buffer.remove(0, next);
        return content;
    }

    QByteArray content = std::exchange(m_buffer, m_buffer.sliced(next));
    content.truncate(end);
    return content;
}

bool FrameReader::findFrame()
{
    if (!m_inFrame)
        beginFrame();
    return isInFrame();
}

FrameReader::Part FrameReader::takePart()
{
    if (m_awaitsHeader)
        return {};

    const qsizetype end = m_format.end.isEmpty() ? -1 : find(m_buffer, m_format.end, 0);
    if (const qsizetype restart = findRestart(0, end); restart >= 0) {
        Part abandoned{.content = m_buffer.first(restart), .isAbandoned = true};
        m_removed.append(abandoned.content);
        m_buffer.remove(0, restart);
        m_inFrame = false;
        return abandoned;
    }

    Part part{m_buffer.first(end >= 0 ? end : settledSize()), end >= 0};
    m_buffer.remove(0, part.content.size() + (end >= 0 ? m_format.end.size() : 0));
    m_scanned = 0;
    m_inFrame = end < 0;
    m_awaitsHeader = m_inFrame && awaitsHeaderAt(0);

    // No message can be this long, so there is no need to wait for what follows.
    part.isAbandoned = m_awaitsHeader
        && m_buffer.size() - m_format.start.size() > m_maxContentBytes;
    if (m_inFrame)
        m_removed.append(part.content);
    else
        m_removed = {};
    return part;
}

std::optional<QByteArray> FrameReader::takeUnterminated()
{
    if (!m_format.end.isEmpty() || m_tooLong || !isInFrame())
        return std::nullopt;
    m_inFrame = false;
    m_removed = {};
    return std::exchange(m_buffer, QByteArray());
}

ByteExcerpt FrameReader::takeIgnored()
{
    const bool isBlank = m_ignored.head.trimmed().isEmpty() && m_ignored.tail.trimmed().isEmpty();
    return isBlank ? ByteExcerpt() : std::exchange(m_ignored, {});
}

ByteExcerpt FrameReader::unfinishedFrame() const
{
    ByteExcerpt frame = m_removed;
    if (m_inFrame)
        frame.append(m_buffer);
    return frame;
}

} // namespace millrace
