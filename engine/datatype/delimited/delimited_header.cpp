// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/delimited/delimited_header.h"

#include "engine/base/literals.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

const char headerScriptKey[] = "batchProperties/batchScript";
constexpr auto columnOrderKey = "batchColumnOrder"_L1;
const char headerRemark[] = "// Millrace expects this header row: ";

QString titleKey(const QString &title)
{
    QString key = title.toCaseFolded();
    key.removeIf([](QChar c) { return c.isSpace() || QStringView(u"\"'_\ufeff").contains(c); });
    return key;
}

} // namespace

QStringList recordedHeader(const PropertyTree &properties)
{
    const QByteArray line = properties.value(headerScriptKey).split('\n').front();
    if (!line.startsWith(headerRemark))
        return {};
    return QJsonDocument::fromJson(line.mid(qstrlen(headerRemark))).toVariant().toStringList();
}

QStringList expectedHeader(const PropertyTree &properties)
{
    if (properties.number("batchProperties/batchSkipRecords", 0) <= 0)
        return {};

    QStringList titles = recordedHeader(properties);
    const PropertyTree *names = properties.find("serializationProperties/columnNames");
    if (titles.isEmpty() && names) {
        for (const PropertyTree &name : names->children)
            titles += QString::fromUtf8(name.text);
    }
    return titles;
}

void recordHeader(PropertyTree &properties, const QStringList &titles)
{
    QByteArrayList lines = properties.value(headerScriptKey).split('\n');
    if (lines.front().isEmpty() || lines.front().startsWith(headerRemark))
        lines.removeFirst();
    lines.prepend(
        headerRemark
        + QJsonDocument(QJsonArray::fromStringList(titles)).toJson(QJsonDocument::Compact));
    properties.set(headerScriptKey, lines.join('\n'));
}

QString columnNameFor(QString title)
{
    static const QRegularExpression forbidden(uR"([^A-Za-z0-9_.-]|^(?=[^A-Za-z_]))"_s);
    return title.replace(forbidden, u"_"_s);
}

HeaderComparison::HeaderComparison(const QStringList &titles, const QStringList &row)
{
    static const QRegularExpression number(uR"(\A(?=\D*\d)\P{L}*\z)"_s);
    QStringList keys;
    QStringList names;
    for (const QString &cell : row) {
        keys << titleKey(cell);
        names << columnNameFor(cell.trimmed()).toLower();
        hasNumber = hasNumber || (cell.contains(number) && !titles.contains(cell.trimmed()));
    }

    QStringList known(row.size());
    for (qsizetype at = 0; at < titles.size(); ++at) {
        const QString name = titles[at].toLower();
        if (name.isEmpty() || name == u"column%1"_s.arg(at + 1))
            continue;

        // Of a title in another alphabet, a Column name has only underscores.
        const QString key = titleKey(name).isEmpty() ? name : titleKey(name);
        if (!keys.contains(key) && !names.contains(name)) {
            missing << titles[at];
            continue;
        }
        ++found;
        if (keys.value(at) == key || names.value(at) == name) {
            known[at] = titles[at];
            continue;
        }

        // A title that occurs twice has not moved merely because the other one is there.
        const qsizetype other = std::max(keys.indexOf(key), names.indexOf(name));
        if (titles.value(other) == titles[at] && keys.count(key) < titles.count(titles[at])) {
            missing << titles[at];
            continue;
        }
        moved << titles[at];
        known[other] = titles[at];
    }

    if (!moved.isEmpty() && !isData())
        order = known;
}

std::optional<Diagnostic> HeaderComparison::warning() const
{
    if (isData())
        return diagnostic("changed-header/absent"_code);

    QStringList differences;
    if (!moved.isEmpty())
        differences << u"moved: "_s + moved.join(u", "_s);
    if (!missing.isEmpty())
        differences << u"missing: "_s + missing.join(u", "_s);
    if (differences.isEmpty())
        return {};
    return diagnostic("changed-header"_code, {differences.join(u"; "_s)});
}

// The patient in "1001,Last,Ann" matches a title only by chance.
bool HeaderComparison::isData() const
{
    return found < missing.size() && (found == 0 || hasNumber);
}

void recordColumnOrder(ValueMap &sourceMap, const QStringList &order)
{
    if (order.isEmpty()) // A file can have several headers.
        sourceMap.remove(columnOrderKey);
    else
        sourceMap.insert(columnOrderKey, Value(ValueList(order.begin(), order.end())));
}

std::optional<Diagnostic> movedColumnWarning(const ValueMap &sourceMap, const QStringList &titles)
{
    const Value recorded = titles.isEmpty() ? Value() : sourceMap.value(columnOrderKey);
    if (!recorded.list())
        return std::nullopt;

    QStringList order;
    for (const Value &title : *recorded.list())
        order += title.toText();
    const QStringList moved = HeaderComparison(titles, order).moved;
    if (moved.isEmpty())
        return std::nullopt;
    return diagnostic("moved-column"_code, {moved.join(u", "_s)});
}

} // namespace millrace
