// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Plain values that represent a DICOM file as a tree of elements. dicom_file.h converts them to
/// and from bytes, and dicom_xml.h to and from XML. The functions here cannot fail and are
/// thread-safe.

#include "engine/base/result.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace millrace {

/// The value representations (VRs) of PS3.5 section 6.2.
enum class DicomVr : quint8 {
    AE,
    AS,
    AT,
    CS,
    DA,
    DS,
    DT,
    FD,
    FL,
    IS,
    LO,
    LT,
    OB,
    OD,
    OF,
    OL,
    OV,
    OW,
    PN,
    SH,
    SL,
    SQ,
    SS,
    ST,
    SV,
    TM,
    UC,
    UI,
    UL,
    UN,
    UR,
    US,
    UT,
    UV
};

/// Describes how values of a VR are encoded.
struct DicomVrTraits
{
    enum class Kind {
        Plain, ///< ASCII text.
        Text, ///< In the data set's character set. Surrounding spaces are insignificant.
        FreeText, ///< Like Text, but leading spaces are significant.
        Tags,
        Unsigned,
        Signed,
        Float,
        Bytes,
        Unknown,
        Sequence,
    };

    char letters[3];
    Kind kind;
    int unit; ///< The size of one number in bytes.
    bool isLong; ///< Whether the length field has 32 bits in explicit VR encodings.
    char padding; ///< The byte that pads a value to an even length.

    bool isText() const
    {
        return kind == Kind::Plain || kind == Kind::Text || kind == Kind::FreeText;
    }
};

const DicomVrTraits &traitsOf(DicomVr vr);
/// Returns the VR with the given two-letter name, or nullopt if there is none.
std::optional<DicomVr> dicomVrNamed(QByteArrayView letters);

struct DicomItem;

/// A data element, which has either a value or items.
struct DicomElement
{
    quint32 tag = 0; ///< The group and element number, such as 0x00100010.
    DicomVr vr = DicomVr::UN;
    qint64 length = -1; ///< As given in the file. -1 means undefined length.
    QByteArray value; ///< Numbers are little-endian.
    std::vector<DicomItem> items;
    bool isFragmented = false; ///< Whether the items are fragments of encapsulated pixel data.

    bool hasItems() const { return vr == DicomVr::SQ || isFragmented; }
};

/// An item of a sequence (`elements`) or of encapsulated pixel data (`fragment`).
struct DicomItem
{
    qint64 length = -1; ///< As given in the file. -1 means undefined length.
    qint64 offset = -1; ///< The byte offset in the file, or -1 if unknown.
    std::vector<DicomElement> elements;
    QByteArray fragment;
};

/// The file meta information and the data set.
struct DicomFile
{
    std::vector<DicomElement> meta; ///< Group 0002. Empty for a bare data set.
    std::vector<DicomElement> data;
};

namespace DicomTag {
inline constexpr quint32 metaGroupLength = 0x00020000;
inline constexpr quint32 transferSyntax = 0x00020010;
inline constexpr quint32 characterSet = 0x00080005;
inline constexpr quint32 numberOfFrames = 0x00280008;
inline constexpr quint32 bitsAllocated = 0x00280100;
inline constexpr quint32 pixelData = 0x7fe00010;
inline constexpr quint32 item = 0xfffee000;
inline constexpr quint32 itemEnd = 0xfffee00d;
inline constexpr quint32 sequenceEnd = 0xfffee0dd;
} // namespace DicomTag

/// The maximum nesting of sequences that is accepted in files and in XML.
inline constexpr int maxDicomSequenceDepth = 64;

constexpr quint16 dicomGroup(quint32 tag)
{
    return quint16(tag >> 16);
}
constexpr bool isPrivateCreator(quint32 tag)
{
    return (tag & 0x10000) && (tag & 0xffff) >= 0x10 && (tag & 0xffff) <= 0xff;
}

/// Formats a tag as in "00100010".
QByteArray dicomTagDigits(quint32 tag);
/// Formats a tag as in "(0010,0010)".
QString dicomTagText(quint32 tag);
/// Returns the element with `tag`, or null. Does not search nested items.
const DicomElement *findDicomElement(const std::vector<DicomElement> &elements, quint32 tag);

/// The VR encoding and byte order of a data set (PS3.5 annex A).
enum class DicomEncoding { ImplicitLittle, ExplicitLittle, ExplicitBig };

/// The properties of a transfer syntax that affect parsing.
struct DicomSyntax
{
    DicomEncoding encoding = DicomEncoding::ImplicitLittle;
    bool isEncapsulated = false; ///< Whether pixel data is compressed and split into fragments.
    bool isDeflated = false;
};

/// Returns the transfer syntax named in `meta`, or implicit VR little endian if `meta` is empty.
DicomSyntax dicomSyntaxOf(const std::vector<DicomElement> &meta);

} // namespace millrace
