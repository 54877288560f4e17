// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/request_encoding.h"

#include "engine/base/literals.h"
#include "engine/model/settings/encoding_setting.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr QByteArrayView latin1UnlessDeclared = "ISO-8859-1_UNLESS_DECLARED";

} // namespace

void RequestEncoding::describe(ConnectorType &type)
{
    const QByteArray key = requestEncodingKey;
    const auto afterBodyChoice = std::next(
        std::ranges::find(type.properties, QByteArray("includeMetadata"), &PropertySpec::key));
    type.properties.insert(
        afterBodyChoice,
        {.key = key,
         .kind = PropertyKind::Encoding,
         .defaultValue = latin1UnlessDeclared.toByteArray(),
         .label = SpecText::tr("Request encoding"),
         .help = SpecText::tr("The character set of requests. A fixed one overrides what they "
                              "declare. OIE reads undeclared text as ISO-8859-1."),
         .choices = {{latin1UnlessDeclared.toByteArray(),
                      SpecText::tr("ISO-8859-1, unless Content-Type says otherwise")}},
         .group = PropertyGroup::Content});
    type.optionalElements.push_back({key.left(key.lastIndexOf('/')), key, {}});
}

Result<RequestEncoding> RequestEncoding::from(const PropertyTree &properties)
{
    RequestEncoding encoding;
    const QByteArray name = properties.value(requestEncodingKey).trimmed();
    if (name.isEmpty() || name == latin1UnlessDeclared)
        return encoding;
    const Result<TextEncoding> chosen = TextEncoding::named(QString::fromUtf8(name));
    if (!chosen) {
        return Error{ErrorCode::Invalid,
                     u"%1: unknown character set \"%2\""_s.arg(
                         QString::fromLatin1(requestEncodingKey), QString::fromUtf8(name))};
    }
    encoding.m_chosen = *chosen;
    return encoding;
}

TextEncoding RequestEncoding::ofBody(const HttpContentType &type, QByteArrayView body) const
{
    if (m_chosen && m_chosen->isFixed())
        return *m_chosen;
    if (m_chosen || !type.charsetName().isEmpty())
        return TextEncoding::asDeclared().withContentType(type.charsetName());

    // The senders of an imported listener may rely on it: UTF-8 outranks a wrong XML declaration.
    if (type.mimeType.endsWith("json") || type.mimeType.endsWith("xml"))
        return body.isValidUtf8() ? TextEncoding() : TextEncoding::asDeclared();
    static const Charset latin1 = Charset::named(u"ISO-8859-1"_s).value();
    return latin1;
}

// Browsers and curl send the fields of a form in UTF-8 without saying so (RFC 7578, 5.1).
TextEncoding RequestEncoding::ofFormField(const HttpContentType &type) const
{
    return m_chosen ? ofBody(type, {}) : TextEncoding().withContentType(type.charsetName());
}

} // namespace millrace
