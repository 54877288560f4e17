// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_deflate.h"

#include "engine/base/literals.h"
#include "engine/text/deflate.h"

namespace millrace {

Result<QByteArray> inflateDicom(QByteArrayView deflated, qsizetype largest)
{
    const InflateResult result = inflateBytes(deflated, DeflateFormat::Raw, largest);
    if (result.status == InflateResult::Status::TooLarge)
        return Error{
            ErrorCode::Invalid,
            u"The deflated DICOM file is larger than %1 MB when unpacked"_s.arg(largest >> 20)};
    if (result.status != InflateResult::Status::Complete)
        return Error{
            ErrorCode::Invalid,
            u"The DICOM file is broken: the deflated data is truncated or invalid at byte %1"_s.arg(
                result.data.size())};
    return result.data;
}

QByteArray deflateDicom(const QByteArray &data)
{
    QByteArray whole = deflateBytes(data, DeflateFormat::Raw);
    if (whole.size() % 2)
        whole += '\0';
    return whole;
}

} // namespace millrace
