// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/rule_fields.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "ui/document/step_text.h"
#include "ui/steps/row_text.h"

#include <QRegularExpression>

namespace millrace::ui {

std::optional<FieldDrag> hl7RuleField(const QString &notation)
{
    // A script knows no groups, and a name in lower case is a variable.
    Result<mapping::Path> path = readField(notation, {{mapping::Format::Kind::Hl7}});
    if (!path || notation.contains(u'/') || notation != notation.toUpper())
        return {};
    const QString segment = path->front().name;
    if (!segment.startsWith(u'Z') && Hl7Names().segment(segment).isEmpty())
        return {};

    // Only the delimiters have their text directly in the field.
    const QString name = path->back().name;
    if (path->size() == 2 && name != u"MSH.1" && name != u"MSH.2")
        path->push_back({name + u".1"_s});

    // Without an index, a sender that repeats something would make the rule compare XML.
    FieldDrag field;
    field.path = u"msg"_s;
    field.isFirstSubcomponent = path->size() == 3 || (path->size() == 4 && name.endsWith(u".1"));
    for (size_t at = 0; at < path->size(); ++at) {
        field.path += u"['%1']"_s.arg(path->at(at).name);
        if (at < 2)
            field.path += u"[%1]"_s.arg(std::max(path->at(at).index, 0));
    }
    return field;
}

QString hl7RuleNotation(const QString &expression)
{
    static const QRegularExpression field(uR"(^[A-Z][A-Z0-9]{2}(\[\w+\])?-\d+(\[\w+\])?[\d.]*$)"_s);
    QString label = fieldLabel(expression);
    return label.contains(field) && label != expression.trimmed() ? label.remove(u"[1]"_s)
                                                                  : QString();
}

bool comparesComponentWithField(const PropertyTree &step)
{
    static const QRegularExpression severalParts(uR"(^\s*(['"])[^'"]*[~^][^'"]*\1\s*$)"_s);
    const PropertyTree *values = step.child("values");
    return values && hl7RuleNotation(step.string("field")).contains(u'.')
        && std::ranges::any_of(values->children, [](const PropertyTree &value) {
               return QString::fromUtf8(value.text).contains(severalParts);
           });
}

} // namespace millrace::ui
