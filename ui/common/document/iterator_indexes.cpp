// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/iterator_indexes.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace millrace::ui {

namespace {

QString indexOf(const PropertyTree &iterator)
{
    return u"[%1]"_s.arg(iterator.trimmed("properties/indexVariable"));
}

// Returns a pattern that matches the longest prefix of the Iterator.
QString prefixPattern(const PropertyTree &iterator)
{
    QStringList prefixes{iterator.trimmed("properties/target")};
    if (const PropertyTree *list = iterator.find("properties/prefixSubstitutions")) {
        for (const PropertyTree &prefix : list->children)
            prefixes << QString::fromUtf8(prefix.text).trimmed();
    }
    prefixes.removeAll(QString());
    std::ranges::sort(prefixes, std::greater(), &QString::size);
    for (QString &prefix : prefixes)
        prefix = QRegularExpression::escape(prefix);
    return prefixes.isEmpty() ? u"(?!)"_s
                              : uR"((?<![\w$.])((?>%1))(?![\w$]))"_s.arg(prefixes.join(u'|'));
}

void changeExpressions(PropertyTree &step, const std::function<QString(const QString &)> &change)
{
    const auto apply = [&change](PropertyTree &element) {
        element.text = change(QString::fromUtf8(element.text)).toUtf8();
    };
    for (const char *path :
         {"mapping", "messageSegment", "defaultValue", "field", "sourceXml", "properties/target"}) {
        if (PropertyTree *element = step.find(path))
            apply(*element);
    }
    for (const char *path : {"values", "properties/prefixSubstitutions"}) {
        if (PropertyTree *list = step.find(path))
            std::ranges::for_each(list->children, apply);
    }
    if (PropertyTree *inner = step.find("properties/children")) {
        for (PropertyTree &child : inner->children)
            changeExpressions(child, change);
    }
}

} // namespace

QString withIteratorIndex(const QString &expression, const PropertyTree &iterator)
{
    const QString index = indexOf(iterator);
    if (index == u"[]")
        return expression;
    // An index that is a variable already is the user's choice.
    const QRegularExpression prefix(prefixPattern(iterator) + uR"((?!\[[A-Za-z_$])(\[\d+\])?)"_s);
    // XMLList() guards against a missing repetition, and an Iterator visits only existing ones.
    const QRegularExpression guard(
        uR"(\bXMLList\(([^()]*%1)\))"_s.arg(QRegularExpression::escape(index)));
    return QString(expression).replace(prefix, uR"(\1)"_s + index).replace(guard, uR"(\1)"_s);
}

void adaptToIterators(PropertyTree &step, const std::vector<PropertyTree> &before,
                      const std::vector<PropertyTree> &after)
{
    const auto [left, entered] = std::ranges::mismatch(
        before, after, {}, [](const PropertyTree &one) { return one.value("sequenceNumber"); },
        [](const PropertyTree &one) { return one.value("sequenceNumber"); });
    for (auto iterator = before.end(); iterator != left;) {
        --iterator;
        const QRegularExpression indexed(prefixPattern(*iterator)
                                         + QRegularExpression::escape(indexOf(*iterator)));
        changeExpressions(step, [&](QString text) { return text.replace(indexed, uR"(\1[0])"_s); });
    }
    for (auto iterator = entered; iterator != after.end(); ++iterator)
        changeExpressions(step,
                          [&](const QString &text) { return withIteratorIndex(text, *iterator); });
}

} // namespace millrace::ui
