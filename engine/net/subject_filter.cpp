// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/subject_filter.h"

#include "engine/base/literals.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

// Java ignores the case of attribute types, and has some other names for them than OpenSSL.
int subjectAttributeNid(const QString &type)
{
    static const QHash<QString, int> aliases{{u"S"_s, NID_stateOrProvinceName},
                                             {u"STREET"_s, NID_streetAddress},
                                             {u"SERIALNUMBER"_s, NID_serialNumber},
                                             {u"EMAIL"_s, NID_pkcs9_emailAddress},
                                             {u"EMAILADDRESS"_s, NID_pkcs9_emailAddress}};
    const int nid = aliases.value(type.toUpper(), OBJ_txt2nid(qPrintable(type.toUpper())));
    return nid != NID_undef ? nid : OBJ_txt2nid(qPrintable(type));
}

// A backslash precedes a special character, or the two hexadecimal digits of a byte.
QString unescapedSubjectValue(const QString &value)
{
    const QByteArray text = value.toUtf8();
    QByteArray bytes;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] != '\\') {
            bytes += text[i];
        } else if (i + 2 < text.size() && std::isxdigit(uchar(text[i + 1]))) {
            bytes += QByteArray::fromHex(text.sliced(i + 1, 2));
            i += 2;
        } else {
            bytes += text.mid(++i, 1);
        }
    }
    return QString::fromUtf8(bytes);
}

} // namespace

Result<SubjectFilter> SubjectFilter::create(SubjectMatch match, const QString &name)
{
    static const QRegularExpression attribute(
        uR"re(\G\s*([\w.]+)\s*=\s*(?|"((?:[^"\\]|\\.)*)"|((?:[^,;+\\]|\\.)*?))\s*(?:[,;+]|\z))re"_s);
    SubjectFilter filter;
    filter.m_match = match;
    for (qsizetype at = 0; match != SubjectMatch::Any && (at == 0 || at < name.size());) {
        const QRegularExpressionMatch found = attribute.match(name, at);
        const int nid = found.hasMatch() ? subjectAttributeNid(found.captured(1)) : NID_undef;
        if (nid == NID_undef) {
            return Error{ErrorCode::Invalid,
                         u"the subject filter must be a name such as CN=lab,O=Clinic"_s};
        }
        filter.m_attributes.emplace_back(nid, unescapedSubjectValue(found.captured(2)));
        at = found.capturedEnd();
    }
    return filter;
}

bool SubjectFilter::accepts(const X509_NAME *subject) const
{
    if (m_match == SubjectMatch::Any)
        return true;
    std::vector<Attribute> actual;
    for (int i = X509_NAME_entry_count(subject); i-- > 0;) { // As text, the last one comes first.
        const X509_NAME_ENTRY *entry = X509_NAME_get_entry(subject, i);
        unsigned char *utf8 = nullptr;
        const int size = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(entry));
        actual.emplace_back(OBJ_obj2nid(X509_NAME_ENTRY_get_object(entry)),
                            QString::fromUtf8(reinterpret_cast<char *>(utf8), std::max(size, 0)));
        OPENSSL_free(utf8);
    }
    if (m_match == SubjectMatch::Exact)
        return actual == m_attributes;
    return std::ranges::all_of(m_attributes, [&actual](const Attribute &wanted) {
        return std::ranges::any_of(actual, [&wanted](const Attribute &each) {
            return each.first == wanted.first
                && each.second.compare(wanted.second, Qt::CaseInsensitive) == 0;
        });
    });
}

} // namespace millrace
