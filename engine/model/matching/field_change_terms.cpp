// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/field_change_terms.h"

#include "engine/model/matching/field_search.h"
#include "engine/model/matching/message_filter.h"

namespace millrace {

namespace {

bool isLoss(const FieldChange &change)
{
    return change.kind == FieldChange::Kind::Missing
        || change.kind == FieldChange::Kind::LessFrequent;
}

} // namespace

bool isShownByBaseline(const FieldChange &change)
{
    return isLoss(change) && !change.value.isEmpty();
}

QString fieldChangeTerms(const FieldChange &change)
{
    QStringList terms;
    if (!change.type.isEmpty() && !change.typePath.isEmpty())
        terms += fieldTerm(change.typePath, change.type);
    if (FieldSelector::parse(change.field)) {
        terms += change.value.isEmpty()
            ? change.field + QLatin1String(isLoss(change) ? " is empty" : " is not empty")
            : fieldTerm(change.field, change.value);
    }
    return terms.join(u' ');
}

} // namespace millrace
