// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/outline.h"

#include "engine/base/literals.h"

#include <QHashFunctions>

namespace millrace {

size_t qHash(const FieldPath &path, size_t seed)
{
    return qHashMulti(seed, path.segment, path.occurrence, path.field, path.repetition,
                      path.component, path.subcomponent);
}

QString FieldRange::name() const
{
    const auto index = [](int number) { return number > 1 ? u"[%1]"_s.arg(number) : QString(); };
    QString text = path.segment + index(path.occurrence) + u'-' + QString::number(path.field)
        + index(path.repetition);
    if (hasComponents || hasSubcomponents)
        text += u'.' + QString::number(path.component);
    if (hasSubcomponents)
        text += u'.' + QString::number(path.subcomponent);
    return text;
}

} // namespace millrace
