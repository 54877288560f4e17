// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_file.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_deflate.h"
#include "engine/datatype/dicom/dicom_scan.h"

#include <qendian.h>

#include <algorithm>
#include <mutex>

#include <dcmtk/config/osconfig.h>
#include <dcmtk/dcmdata/dcdatset.h>
#include <dcmtk/dcmdata/dcdeftag.h>
#include <dcmtk/dcmdata/dcdict.h>
#include <dcmtk/dcmdata/dcistrmb.h>
#include <dcmtk/dcmdata/dcostrmb.h>
#include <dcmtk/dcmdata/dcpixel.h>
#include <dcmtk/dcmdata/dcpixseq.h>
#include <dcmtk/dcmdata/dcpxitem.h>
#include <dcmtk/dcmdata/dcsequen.h>
#include <dcmtk/dcmdata/dcwcache.h>
#include <dcmtk/oflog/oflog.h>

namespace millrace {

namespace {

constexpr quint32 undefinedLength = 0xffffffff;
// All encapsulated syntaxes are encoded alike, so this one also represents those unknown to DCMTK.
constexpr E_TransferSyntax anyEncapsulated = EXS_JPEGProcess14SV1;

Result<void> prepareDcmtk()
{
    static std::once_flag once;
    // DCMTK logs to stderr by default.
    std::call_once(once, [] { OFLog::configure(OFLogger::OFF_LOG_LEVEL); });
    if (!dcmDataDict.isDictionaryLoaded())
        return Error{ErrorCode::Invalid, u"DCMTK's dictionary (dicom.dic) is not installed"_s};
    return {};
}

Error failure(const char *what, const OFCondition &condition)
{
    return Error{ErrorCode::Invalid, QLatin1String(what) + QString::fromLatin1(condition.text())};
}

// DCMTK has internal VRs for tags that allow more than one standard VR.
DicomVr vrOf(DcmEVR evr)
{
    switch (evr) {
    case EVR_ox:
    case EVR_px:
    case EVR_lt:
    case EVR_PixelData:
    case EVR_OverlayData: return DicomVr::OW;
    case EVR_xs: return DicomVr::US;
    case EVR_up: return DicomVr::UL;
    default: return dicomVrNamed(DcmVR(evr).getValidVRName()).value_or(DicomVr::UN);
    }
}

E_TransferSyntax dcmtkSyntax(const DicomSyntax &syntax)
{
    if (syntax.isEncapsulated)
        return anyEncapsulated;
    switch (syntax.encoding) {
    case DicomEncoding::ImplicitLittle: return EXS_LittleEndianImplicit;
    case DicomEncoding::ExplicitBig: return EXS_BigEndianExplicit;
    case DicomEncoding::ExplicitLittle: break;
    }
    return EXS_LittleEndianExplicit;
}

Result<std::unique_ptr<DcmDataset>> parsed(QByteArrayView bytes, E_TransferSyntax syntax)
{
    auto set = std::make_unique<DcmDataset>();
    if (bytes.isEmpty())
        return set;
    DcmInputBufferStream stream;
    stream.setBuffer(bytes.data(), bytes.size());
    stream.setEos();
    set->transferInit();
    const OFCondition status = set->read(stream, syntax, EGL_noChange);
    set->transferEnd();
    if (status.bad())
        return failure("The DICOM file can't be read: ", status);
    return set;
}

// Converts DCMTK objects to DicomElement trees.
class TreeReader
{
public:
    TreeReader(E_TransferSyntax syntax, std::vector<qint64> itemOffsets)
        : m_syntax(syntax), m_offsets(std::move(itemOffsets))
    {}

    bool elements(DcmItem &from, std::vector<DicomElement> &into)
    {
        into.reserve(from.card());
        for (DcmObject *object = from.nextInContainer(nullptr); object;
             object = from.nextInContainer(object)) {
            into.emplace_back();
            if (!element(*static_cast<DcmElement *>(object), into.back()))
                return false;
        }
        return true;
    }
    const OFCondition &status() const { return m_status; }

private:
    bool element(DcmElement &from, DicomElement &into)
    {
        const DcmTag &tag = from.getTag();
        into.tag = quint32(tag.getGroup()) << 16 | tag.getElement();
        const quint32 length = from.getLengthField();
        into.length = length == undefinedLength ? -1 : qint64(length);
        if (from.ident() == EVR_SQ)
            return sequence(static_cast<DcmSequenceOfItems &>(from), into);

        into.vr = vrOf(tag.getEVR());
        if (length == undefinedLength) {
            auto *const pixels = dynamic_cast<DcmPixelData *>(&from);
            m_status = pixels ? EC_Normal : EC_CorruptedData;
            return pixels && fragments(*pixels, into);
        }

        into.value.resize(qsizetype(length));
        if (length > 0)
            m_status = from.getPartialValue(into.value.data(), 0, length, nullptr,
                                            EBO_LittleEndian);
        if (into.vr == DicomVr::UN)
            findKind(into);
        else if (traitsOf(into.vr).padding == ' ')
            restorePadding(into.value);
        return m_status.good();
    }

    bool sequence(DcmSequenceOfItems &from, DicomElement &into)
    {
        into.vr = DicomVr::SQ;
        into.items.reserve(from.card());
        for (DcmObject *object = from.nextInContainer(nullptr); object;
             object = from.nextInContainer(object)) {
            into.items.push_back(item(*object));
            if (!elements(*static_cast<DcmItem *>(object), into.items.back().elements))
                return false;
        }
        return true;
    }

    bool fragments(DcmPixelData &from, DicomElement &into)
    {
        into.isFragmented = true;
        DcmPixelSequence *sequence = nullptr;
        m_status = from.getEncapsulatedRepresentation(m_syntax, nullptr, sequence);
        if (m_status.bad())
            return false;
        for (DcmObject *object = sequence->nextInContainer(nullptr); object;
             object = sequence->nextInContainer(object)) {
            into.items.push_back(item(*object));
            QByteArray &bytes = into.items.back().fragment;
            bytes.resize(qsizetype(object->getLengthField()));
            if (!bytes.isEmpty())
                m_status = static_cast<DcmPixelItem *>(object)->getPartialValue(
                    bytes.data(), 0, Uint32(bytes.size()), nullptr, EBO_LittleEndian);
            if (m_status.bad())
                return false;
        }
        return true;
    }

    DicomItem item(DcmObject &from)
    {
        DicomItem item;
        const quint32 length = from.getLengthField();
        item.length = length == undefinedLength ? -1 : qint64(length);
        if (m_nextOffset < m_offsets.size())
            item.offset = m_offsets[m_nextOffset++];
        return item;
    }

    // DCMTK replaces the padding with zeros in text that it has inspected, such as a private
    // creator.
    static void restorePadding(QByteArray &text)
    {
        for (qsizetype i = text.size() - 1; i >= 0 && text[i] == '\0'; --i)
            text[i] = ' ';
    }

    // Recovers the VR of a UN element, whose writer did not know the tag or had too long a value.
    // Such values are always little-endian.
    static void findKind(DicomElement &element)
    {
        const std::optional<DicomVr> known = dicomDictionaryVr(element.tag);
        if (known && *known != DicomVr::SQ && element.value.size() % traitsOf(*known).unit == 0)
            element.vr = *known;
    }

    const E_TransferSyntax m_syntax;
    const std::vector<qint64> m_offsets;
    size_t m_nextOffset = 0;
    OFCondition m_status = EC_Normal;
};

// Explicit VR little endian.
class Encoder
{
public:
    QByteArray bytes;

    void elements(const std::vector<DicomElement> &all)
    {
        for (const DicomElement &element : all)
            this->element(element);
    }

    // Returns false if a value is too long for a DICOM length field.
    bool fits() const { return m_fits; }

private:
    void element(const DicomElement &element)
    {
        const DicomVrTraits &traits = traitsOf(element.vr);
        const qsizetype size = element.value.size() + element.value.size() % 2;
        m_fits &= size < qint64(undefinedLength);
        tag(element.tag);
        if (element.hasItems()) {
            bytes.append(traits.letters, 2).append(2, '\0');
            number32(undefinedLength);
            for (const DicomItem &item : element.items)
                element.isFragmented ? fragment(item) : dataItem(item);
            tag(DicomTag::sequenceEnd);
            number32(0);
            return;
        }

        // PS3.5 6.2.2: a value that is too long for its VR is written as UN.
        if (traits.isLong || size > 0xfffe) {
            bytes.append(traits.isLong ? traits.letters : "UN", 2).append(2, '\0');
            number32(quint32(size));
        } else {
            bytes.append(traits.letters, 2);
            number16(quint16(size));
        }

        bytes += element.value;
        if (element.value.size() % 2)
            bytes += traits.padding;
    }

    void dataItem(const DicomItem &item)
    {
        tag(DicomTag::item);
        number32(undefinedLength);
        elements(item.elements);
        tag(DicomTag::itemEnd);
        number32(0);
    }

    void fragment(const DicomItem &item)
    {
        const qsizetype size = item.fragment.size() + item.fragment.size() % 2;
        m_fits &= size < qint64(undefinedLength);
        tag(DicomTag::item);
        number32(quint32(size));
        bytes += item.fragment;
        if (item.fragment.size() % 2)
            bytes += '\0';
    }

    void tag(quint32 tag)
    {
        number16(dicomGroup(tag));
        number16(quint16(tag));
    }
    void number16(quint16 number)
    {
        const quint16 little = qToLittleEndian(number);
        bytes.append(reinterpret_cast<const char *>(&little), sizeof little);
    }
    void number32(quint32 number)
    {
        const quint32 little = qToLittleEndian(number);
        bytes.append(reinterpret_cast<const char *>(&little), sizeof little);
    }

    bool m_fits = true;
};

bool anyFragments(const std::vector<DicomElement> &elements)
{
    return std::any_of(elements.begin(), elements.end(), [](const DicomElement &element) {
        return element.isFragmented
            || std::any_of(element.items.begin(), element.items.end(),
                           [](const DicomItem &item) { return anyFragments(item.elements); });
    });
}

Result<QByteArray> written(DcmDataset &set, E_TransferSyntax syntax)
{
    QByteArray out, buffer(1 << 16, Qt::Uninitialized);
    if (const Uint32 size = set.getLength(syntax, EET_UndefinedLength); size != undefinedLength)
        out.reserve(size + buffer.size()); // Growing would copy the pixels several times.
    DcmOutputBufferStream stream(buffer.data(), buffer.size());
    DcmWriteCache cache;
    OFCondition status;
    set.transferInit();
    for (;;) {
        status = set.write(stream, syntax, EET_UndefinedLength, &cache, EGL_recalcGL);
        void *bytes = nullptr;
        offile_off_t size = 0;
        stream.flushBuffer(bytes, size);
        out.append(static_cast<const char *>(bytes), qsizetype(size));
        if (status != EC_StreamNotifyClient || size == 0)
            break;
    }
    set.transferEnd();
    if (status.bad())
        return failure("The DICOM file can't be written: ", status);
    return out;
}

bool isSequence(quint32 tag, const QByteArray &privateCreator)
{
    return DcmTag(dicomGroup(tag), quint16(tag),
                  privateCreator.isEmpty() ? nullptr : privateCreator.constData())
               .getEVR()
        == EVR_SQ;
}

} // namespace

Result<DicomFile> readDicom(QByteArrayView file)
{
    RETURN_IF_ERROR(prepareDcmtk());
    if (file.isEmpty())
        return Error{ErrorCode::Invalid, u"The DICOM file is empty"_s};
    ASSIGN_OR_RETURN(DicomStart start, readDicomStart(file));
    QByteArrayView data = file.sliced(start.dataStart);
    QByteArray inflated;
    if (start.syntax.isDeflated) {
        ASSIGN_OR_RETURN(auto whole, inflateDicom(data));
        inflated = std::move(whole);
        data = inflated;
    }
    ASSIGN_OR_RETURN(auto offsets, checkDicomData(data, start.syntax, start.dataStart, isSequence));
    const E_TransferSyntax syntax = dcmtkSyntax(start.syntax);
    ASSIGN_OR_RETURN(const auto set, parsed(data, syntax));
    DicomFile read{std::move(start.meta), {}};
    TreeReader reader(syntax, std::move(offsets));
    if (!reader.elements(*set, read.data))
        return failure("The DICOM file can't be read: ", reader.status());
    return read;
}

QByteArray writeDicomMeta(const std::vector<DicomElement> &meta)
{
    std::vector<DicomElement> others;
    std::copy_if(meta.begin(), meta.end(), std::back_inserter(others),
                 [](const DicomElement &e) { return e.tag != DicomTag::metaGroupLength; });
    Encoder body;
    body.elements(others);
    const quint32 size = qToLittleEndian(quint32(body.bytes.size()));
    Encoder length;
    length.elements({{DicomTag::metaGroupLength,
                      DicomVr::UL,
                      4,
                      QByteArray(reinterpret_cast<const char *>(&size), sizeof size),
                      {},
                      false}});
    return QByteArray(128, '\0') + "DICM" + length.bytes + body.bytes;
}

Result<QByteArray> writeDicom(const DicomFile &file)
{
    RETURN_IF_ERROR(prepareDcmtk());
    const DicomSyntax syntax = dicomSyntaxOf(file.meta);
    if (!syntax.isEncapsulated && anyFragments(file.data)) {
        return Error{ErrorCode::Invalid,
                     u"The DICOM file can't be written: its pixel data is in "
                     "fragments, which its transfer syntax %1 doesn't have"_s.arg(
                         dicomTagText(DicomTag::transferSyntax))};
    }

    Encoder encoder;
    encoder.elements(file.data);
    if (!encoder.fits())
        return Error{ErrorCode::Invalid,
                     u"The DICOM file can't be written: a value is longer than 4 GB"_s};

    // Check the data like external input, since it may have come from untrusted XML.
    DicomSyntax plain{.encoding = DicomEncoding::ExplicitLittle};
    plain.isEncapsulated = syntax.isEncapsulated;
    RETURN_IF_ERROR(checkDicomData(encoder.bytes, plain, 0, isSequence));
    const auto set = parsed(encoder.bytes,
                            syntax.isEncapsulated ? anyEncapsulated : EXS_LittleEndianExplicit);
    if (!set)
        return set.error();

    auto data = written(**set, dcmtkSyntax(syntax));
    if (!data || file.meta.empty())
        return data;
    return writeDicomMeta(file.meta) + (syntax.isDeflated ? deflateDicom(*data) : *data);
}

Result<std::vector<DicomElement>> readDicomCommand(QByteArrayView bytes)
{
    RETURN_IF_ERROR(prepareDcmtk());
    RETURN_IF_ERROR(checkDicomCommand(bytes));
    ASSIGN_OR_RETURN(const auto set, parsed(bytes, EXS_LittleEndianImplicit));
    std::vector<DicomElement> command;
    TreeReader reader(EXS_LittleEndianImplicit, {});
    if (!reader.elements(*set, command))
        return failure("The DICOM command can't be read: ", reader.status());
    return command;
}

Result<QByteArray> writeDicomCommand(const std::vector<DicomElement> &command)
{
    RETURN_IF_ERROR(prepareDcmtk());
    Encoder encoder;
    encoder.elements(command);
    ASSIGN_OR_RETURN(const auto set, parsed(encoder.bytes, EXS_LittleEndianExplicit));
    return written(*set, EXS_LittleEndianImplicit);
}

QString dicomKeyword(quint32 tag)
{
    if (!prepareDcmtk())
        return {};
    const auto name = QString::fromLatin1(DcmTag(dicomGroup(tag), quint16(tag)).getTagName());
    return name == QLatin1String(DcmTag_ERROR_TagName) ? QString() : name;
}

std::optional<DicomVr> dicomDictionaryVr(quint32 tag)
{
    if (!prepareDcmtk())
        return std::nullopt;
    if (isPrivateCreator(tag))
        return DicomVr::LO;
    const DcmEVR evr = DcmTag(dicomGroup(tag), quint16(tag)).getEVR();
    if (evr == EVR_UNKNOWN || evr == EVR_UN || evr == EVR_na)
        return std::nullopt;
    return vrOf(evr);
}

} // namespace millrace
