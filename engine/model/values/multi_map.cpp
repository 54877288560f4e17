// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/values/multi_map.h"

#include "engine/base/literals.h"

#include <QStringList>

#include <map>

namespace millrace {

Value MultiMap::fromPairs(Kind kind, const Pairs &pairs)
{
    std::map<QByteArray, ValueList> groups;
    for (const auto &[name, value] : pairs)
        groups[kind == Kind::Headers ? name.toLower() : name].emplace_back(
            QString::fromUtf8(value));
    ValueObject object;
    object.reserve(groups.size());
    for (auto &[name, list] : groups)
        object.emplace_back(QString::fromUtf8(name), Value(std::move(list)));
    return fromEntries(kind, Value(std::move(object)));
}

Value MultiMap::fromEntries(Kind kind, const Value &entries)
{
    if (!entries.get<std::shared_ptr<const ValueObject>>())
        return entries;
    return Value(std::shared_ptr<const ScriptObject>(new MultiMap(kind, entries)));
}

const MultiMap *MultiMap::in(const Value &value)
{
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    return object ? dynamic_cast<const MultiMap *>(object->get()) : nullptr;
}

const ValueObject &MultiMap::members() const
{
    return *std::get<std::shared_ptr<const ValueObject>>(m_entries.variant());
}

ValueList MultiMap::names() const
{
    ValueList list;
    for (const auto &member : members())
        list.emplace_back(member.first);
    return list;
}

Value MultiMap::values(const QString &name) const
{
    const auto letters = m_kind == Kind::Headers ? Qt::CaseInsensitive : Qt::CaseSensitive;
    for (const auto &[key, list] : members()) {
        if (key.compare(name, letters) == 0)
            return list;
    }
    return {};
}

QString MultiMap::text() const
{
    QStringList groups;
    for (const auto &[name, group] : members()) {
        QStringList items;
        if (const ValueList *list = group.list()) {
            for (const Value &item : *list)
                items.append(item.toText());
        }
        groups.append(u"%1=[%2]"_s.arg(name, items.join(u", "_s)));
    }
    return u"{%1}"_s.arg(groups.join(u", "_s));
}

} // namespace millrace
