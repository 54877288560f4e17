// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/document_validator.h"

#include "engine/base/literals.h"
#include "engine/publisher/json_schema.h"
#include "engine/text/xml/xml_schema.h"

namespace millrace::publisher {

namespace {

struct TextSchema
{
    static Result<TextSchema> compile(const QByteArray &)
    {
        return Error{ErrorCode::Invalid, u"only XML and JSON documents can have one"_s};
    }
    Result<void> validate(const QByteArray &) const { return {}; }
};

template<typename Schema>
Result<DocumentValidator> validatorWith(const DocumentType &type)
{
    const Result<Schema> schema = type.schema.trimmed().isEmpty() ? Result<Schema>(Schema())
                                                                  : Schema::compile(type.schema);
    if (!schema) {
        return Error{ErrorCode::Invalid,
                     u"The schema of %1 is not valid: %2"_s.arg(type.name, schema.error().message)};
    }
    return DocumentValidator([schema = *schema, name = type.name](const QByteArray &content) {
        const Result<void> checked = content.isValidUtf8()
            ? schema.validate(content)
            : Error{ErrorCode::Invalid, u"it is not encoded in UTF-8"_s};
        if (checked)
            return checked;
        return Result<void>(
            Error{ErrorCode::Invalid,
                  u"The document is not a valid %1: %2"_s.arg(name, checked.error().message)});
    });
}

} // namespace

Result<DocumentValidator> validatorFor(const DocumentType &type)
{
    const QByteArray start = type.schema.trimmed().left(1);
    if ((type.format == Format::Json && start == "<")
        || (type.format == Format::Xml && start == "{")) {
        return Error{ErrorCode::Invalid,
                     u"The format of %1 is %2, but its schema is for %3. Change one of them"_s.arg(
                         type.name, start == "<" ? u"JSON"_s : u"XML"_s,
                         start == "<" ? u"XML"_s : u"JSON"_s)};
    }
    if (type.format == Format::Xml)
        return validatorWith<XmlSchema>(type);
    return type.format == Format::Json ? validatorWith<JsonSchema>(type)
                                       : validatorWith<TextSchema>(type);
}

} // namespace millrace::publisher
