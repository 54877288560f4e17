// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_scan.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"

#include <qendian.h>

#include <algorithm>
#include <map>

namespace millrace {

namespace {

constexpr qint64 undefinedElementLength = 0xffffffff;
// An element of 8 bytes needs about 500 bytes for parsing and XML, so this allows about 250 MB.
// Real files with thousands of frames stay below half of the limit.
constexpr qint64 maxElements = 500000;
constexpr qint64 chargePerElement = 128;
// DCMTK searches a list for each private or misplaced element, and cannot be interrupted.
constexpr qint64 maxSearchSteps = 5'000'000;
constexpr qsizetype preambleSize = 128;

// The header of an element or item.
struct Head
{
    quint32 tag = 0;
    std::optional<DicomVr> vr; // Unset in implicit VR.
    qint64 length = 0;
    qsizetype start = 0;
    qsizetype valueStart = 0;

    bool isUndefined() const { return length == undefinedElementLength; }
};

// Normalizes a private creator as DCMTK does: cuts it at the first NUL and trims trailing spaces.
QByteArray creatorName(QByteArrayView value)
{
    if (const qsizetype zero = value.indexOf('\0'); zero >= 0)
        value.truncate(zero);
    while (value.endsWith(' '))
        value.chop(1);
    return value.toByteArray();
}

class Scanner
{
public:
    Scanner(QByteArrayView bytes, qint64 base, const DicomSequenceTest &isSequence)
        : m_bytes(bytes), m_base(base), m_isSequence(isSequence)
    {}

    enum class End { Fixed, Delimiter };
    // Scans elements up to `end` or an item delimiter, whichever comes first.
    bool elements(qsizetype end, End how, DicomEncoding encoding, int depth);
    bool head(qsizetype end, DicomEncoding encoding, Head &head);

    // Advances to the first element whose tag is at least `tag`, or to the end.
    bool skipTo(quint32 tag, DicomEncoding encoding);

    void allowFragments() { m_mayBeFragmented = true; }
    void goTo(qsizetype at) { m_at = at; }
    qsizetype at() const { return m_at; }
    const std::vector<qint64> &items() const { return m_items; }
    bool isOrdered() const { return m_isOrdered; }
    Error error() const { return Error{ErrorCode::Invalid, m_problem}; }

private:
    bool fail(quint32 tag, qsizetype at, const QString &problem)
    {
        m_problem = u"The DICOM file is broken: %1 at byte %2 %3"_s
                        .arg(tag ? dicomTagText(tag) : u"the element"_s)
                        .arg(m_base + at)
                        .arg(problem);
        return false;
    }
    bool value(const Head &head, qsizetype end, DicomEncoding encoding, int depth,
               const std::map<quint32, QByteArray> &creators);
    bool sequence(const Head &of, qsizetype end, DicomEncoding encoding, int depth);
    bool fragments(const Head &of, qsizetype end, DicomEncoding encoding);
    bool checkOrder(std::vector<quint32> &tags);
    bool count(const Head &head)
    {
        Budget::charge(chargePerElement);
        return ++m_count <= maxElements
            || fail(head.tag, head.start, u"exceeds the limit of %1 elements"_s.arg(maxElements));
    }

    const QByteArrayView m_bytes;
    const qint64 m_base;
    const DicomSequenceTest &m_isSequence;
    bool m_mayBeFragmented = false;
    qsizetype m_at = 0;
    qint64 m_count = 0;
    qint64 m_searchSteps = 0;
    std::vector<qint64> m_items;
    bool m_isOrdered = true;
    QString m_problem;
};

// Advances m_at past the header.
bool Scanner::head(qsizetype end, DicomEncoding encoding, Head &head)
{
    head = {};
    head.start = m_at;
    if (end - m_at < 8)
        return fail(0, m_at, u"has a truncated header"_s);

    const char *bytes = m_bytes.data() + m_at;
    const auto number16 = [encoding](const char *from) {
        return encoding == DicomEncoding::ExplicitBig ? qFromBigEndian<quint16>(from)
                                                      : qFromLittleEndian<quint16>(from);
    };

    const auto number32 = [encoding](const char *from) {
        return encoding == DicomEncoding::ExplicitBig ? qFromBigEndian<quint32>(from)
                                                      : qFromLittleEndian<quint32>(from);
    };

    head.tag = quint32(number16(bytes)) << 16 | number16(bytes + 2);
    head.valueStart = m_at + 8;
    if (encoding == DicomEncoding::ImplicitLittle || dicomGroup(head.tag) == 0xfffe) {
        head.length = number32(bytes + 4);
    } else {
        head.vr = dicomVrNamed(QByteArrayView(bytes + 4, 2));
        if (!head.vr)
            return fail(head.tag, m_at, u"has an unknown value representation"_s);
        if (!traitsOf(*head.vr).isLong) {
            head.length = number16(bytes + 6);
        } else {
            if (end - m_at < 12)
                return fail(head.tag, m_at, u"has a truncated header"_s);
            head.length = number32(bytes + 8);
            head.valueStart += 4;
        }
    }

    if (!head.isUndefined() && head.length > end - head.valueStart) {
        return fail(
            head.tag, m_at,
            u"declares %1 bytes, but only %2 remain"_s.arg(head.length).arg(end - head.valueStart));
    }

    m_at = head.valueStart;
    return count(head);
}

bool Scanner::elements(qsizetype end, End how, DicomEncoding encoding, int depth)
{
    quint32 highestTag = 0;
    std::vector<quint32> tags;
    std::map<quint32, QByteArray> creators; // by group and block
    while (how == End::Delimiter || m_at < end) {
        Head element;
        if (!head(end, encoding, element))
            return false;
        if (dicomGroup(element.tag) == 0xfffe) {
            if (how == End::Delimiter && element.tag == DicomTag::itemEnd && element.length == 0)
                return checkOrder(tags);
            return fail(element.tag, element.start, u"is an unexpected delimiter"_s);
        }
        if (dicomGroup(element.tag) <= 2) // Commands and misplaced meta information.
            return fail(element.tag, element.start, u"is not allowed in a data set"_s);
        if (isPrivateCreator(element.tag) && !element.isUndefined())
            creators[element.tag >> 16 << 8 | (element.tag & 0xff)] = creatorName(
                m_bytes.sliced(m_at, qsizetype(element.length)));
        if (element.tag < highestTag)
            m_searchSteps += qint64(tags.size());
        if (dicomGroup(element.tag) % 2 == 1)
            m_searchSteps += qint64(creators.size());
        if (m_searchSteps > maxSearchSteps)
            return fail(element.tag, element.start,
                        u"follows too many private creators or elements that are out of order"_s);
        highestTag = std::max(highestTag, element.tag);
        tags.push_back(element.tag);
        if (!value(element, end, encoding, depth, creators))
            return false;
    }
    return checkOrder(tags);
}

bool Scanner::skipTo(quint32 tag, DicomEncoding encoding)
{
    for (const qsizetype end = m_bytes.size(); m_at < end;) {
        Head element;
        const bool isComplete = head(end, encoding, element);
        if (element.tag >= tag) {
            m_at = element.start;
            return true;
        }
        if (!isComplete || !value(element, end, encoding, 0, {}))
            return false;
    }
    return true;
}

bool Scanner::value(const Head &head, qsizetype end, DicomEncoding encoding, int depth,
                    const std::map<quint32, QByteArray> &creators)
{
    if (head.tag == DicomTag::pixelData && head.isUndefined()) {
        if (m_mayBeFragmented && (head.vr == DicomVr::OB || head.vr == DicomVr::OW))
            return fragments(head, end, encoding);
        return fail(head.tag, head.start,
                    u"comes in fragments, which its transfer syntax doesn't have"_s);
    }
    if (head.vr == DicomVr::SQ)
        return sequence(head, end, encoding, depth + 1);
    if (head.vr == DicomVr::UN
        && head.isUndefined()) // PS3.5 6.2.2: a sequence whose VR was not known
        return sequence(head, end, DicomEncoding::ImplicitLittle, depth + 1);

    if (!head.vr) {
        const bool isPrivate = head.tag & 0x10000;
        const auto creator = isPrivate ? creators.find(head.tag >> 16 << 8 | (head.tag >> 8 & 0xff))
                                       : creators.end();
        if (head.isUndefined()
            || m_isSequence(head.tag, creator == creators.end() ? QByteArray() : creator->second))
            return sequence(head, end, encoding, depth + 1);
    }

    if (head.isUndefined())
        return fail(head.tag, head.start, u"has no length"_s);
    m_at = head.valueStart + qsizetype(head.length);
    return true;
}

bool Scanner::sequence(const Head &of, qsizetype end, DicomEncoding encoding, int depth)
{
    if (isNestedTooDeeply(depth, maxDicomSequenceDepth))
        return fail(
            of.tag, of.start,
            u"is nested too deep: more than %1 levels are not read"_s.arg(maxDicomSequenceDepth));

    const qsizetype ownEnd = of.isUndefined() ? end : of.valueStart + qsizetype(of.length);
    while (of.isUndefined() || m_at < ownEnd) {
        Head item;
        if (!head(ownEnd, encoding, item))
            return false;
        if (of.isUndefined() && item.tag == DicomTag::sequenceEnd && item.length == 0)
            return true;
        if (item.tag != DicomTag::item)
            return fail(item.tag, item.start,
                        u"was found instead of an item of %1"_s.arg(dicomTagText(of.tag)));
        m_items.push_back(m_base + item.start);
        const bool isFixed = !item.isUndefined();
        if (!elements(isFixed ? m_at + qsizetype(item.length) : ownEnd,
                      isFixed ? End::Fixed : End::Delimiter, encoding, depth))
            return false;
    }
    return true;
}

bool Scanner::fragments(const Head &of, qsizetype end, DicomEncoding encoding)
{
    for (;;) {
        Head item;
        if (!head(end, encoding, item))
            return false;
        if (item.tag == DicomTag::sequenceEnd && item.length == 0)
            return true;
        if (item.tag != DicomTag::item || item.isUndefined())
            return fail(item.tag, item.start,
                        u"was found instead of a fragment of %1"_s.arg(dicomTagText(of.tag)));
        m_items.push_back(m_base + item.start);
        m_at += qsizetype(item.length);
    }
}

// DCMTK sorts elements and drops duplicates.
bool Scanner::checkOrder(std::vector<quint32> &tags)
{
    if (std::adjacent_find(tags.begin(), tags.end(), std::greater_equal<>()) == tags.end())
        return true;
    m_isOrdered = false;
    std::sort(tags.begin(), tags.end());
    const auto twice = std::adjacent_find(tags.begin(), tags.end());
    return twice == tags.end() || fail(*twice, m_at, u"occurs twice (this data set ends here)"_s);
}

// Files from before PS3.10 begin with their first element.
DicomEncoding guessedEncoding(QByteArrayView data)
{
    if (data.size() < 8 || !dicomVrNamed(data.sliced(4, 2)))
        return DicomEncoding::ImplicitLittle;
    return data[0] == 0 && data[1] != 0 ? DicomEncoding::ExplicitBig
                                        : DicomEncoding::ExplicitLittle;
}

} // namespace

Result<DicomStart> readDicomStart(QByteArrayView file)
{
    DicomStart start;
    if (file.size() >= preambleSize + 4 && file.sliced(preambleSize, 4) == QByteArrayView("DICM"))
        start.dataStart = preambleSize + 4;
    const auto isMeta = [&] {
        return file.size() - start.dataStart >= 2 && file[start.dataStart] == 2
            && file[start.dataStart + 1] == 0;
    };

    const DicomSequenceTest never = [](quint32, const QByteArray &) { return false; };
    Scanner scanner(file, 0, never);
    while (isMeta()) {
        Head head;
        scanner.goTo(start.dataStart);
        if (!scanner.head(file.size(), DicomEncoding::ExplicitLittle, head))
            return scanner.error();
        if (head.isUndefined() || head.vr == DicomVr::SQ) {
            return Error{
                ErrorCode::Invalid,
                u"The DICOM file is broken: %1 at byte %2 is not allowed in meta information"_s
                    .arg(dicomTagText(head.tag))
                    .arg(head.start)};
        }
        start.meta.push_back({head.tag,
                              *head.vr,
                              head.length,
                              file.sliced(head.valueStart, qsizetype(head.length)).toByteArray(),
                              {},
                              false});
        start.dataStart = head.valueStart + qsizetype(head.length);
    }

    start.syntax = dicomSyntaxOf(start.meta);
    if (start.meta.empty())
        start.syntax.encoding = guessedEncoding(file.sliced(start.dataStart));
    return start;
}

Result<std::vector<qint64>> checkDicomData(QByteArrayView data, const DicomSyntax &syntax,
                                           qint64 base, const DicomSequenceTest &isSequence)
{
    Scanner scanner(data, base, isSequence);
    if (syntax.isEncapsulated)
        scanner.allowFragments();
    if (!scanner.elements(data.size(), Scanner::End::Fixed, syntax.encoding, 0))
        return scanner.error();
    return scanner.isOrdered() ? scanner.items() : std::vector<qint64>();
}

Result<qsizetype> findDicomTagOffset(QByteArrayView file, quint32 tag)
{
    ASSIGN_OR_RETURN(const DicomStart start, readDicomStart(file));
    if (start.syntax.isDeflated)
        return Error{ErrorCode::Invalid, u"A deflated DICOM file cannot be streamed"_s};
    const DicomSequenceTest never = [](quint32, const QByteArray &) { return false; };
    Scanner scanner(file, 0, never);
    scanner.allowFragments(); // An icon can have them.
    scanner.goTo(start.dataStart);
    if (!scanner.skipTo(tag, start.syntax.encoding))
        return scanner.error();
    return scanner.at();
}

Result<void> checkDicomCommand(QByteArrayView command)
{
    const DicomSequenceTest never = [](quint32, const QByteArray &) { return false; };
    Scanner scanner(command, 0, never);
    for (qsizetype at = 0; at < command.size();) {
        Head head;
        scanner.goTo(at);
        if (!scanner.head(command.size(), DicomEncoding::ImplicitLittle, head))
            return scanner.error();
        if (dicomGroup(head.tag) != 0 || head.isUndefined())
            return Error{ErrorCode::Invalid,
                         u"%1 is not allowed in a command"_s.arg(dicomTagText(head.tag))};
        at = head.valueStart + qsizetype(head.length);
    }
    return {};
}

} // namespace millrace
