// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/patient_identity.h"

#include "engine/base/literals.h"
#include "engine/store/search/searchable_content.h"

namespace millrace {

namespace {

QString joinKnownParts(QStringList parts, const QString &separator)
{
    parts.removeAll(QString());
    return parts.join(separator);
}

} // namespace

QString PatientIdentity::text() const
{
    return joinKnownParts({name, identifier, hasOthers ? u"…"_s : QString()}, u" · "_s);
}

PatientIdentity patientIn(const QByteArray &content)
{
    const Outline outline = outlineIn(FieldSelector::Syntax::Hl7, content);
    const auto first = [&](const QString &path) {
        return wholeValuesOf(*FieldSelector::parse(path), content, outline).value(0);
    };

    const QString id = first(u"PID[1]-3[1].1"_s);
    return {joinKnownParts({first(u"PID[1]-5[1].1.1"_s), first(u"PID[1]-5[1].2"_s)}, u", "_s),
            id.isEmpty() ? first(u"PID[1]-2.1"_s) : id,
            !first(u"PID[2]-3"_s).isEmpty() || !first(u"PID[2]-5"_s).isEmpty()};
}

} // namespace millrace
