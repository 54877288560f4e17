// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/migration/property_list.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/settings/setting_schema.h"

#include <QRegularExpression>

namespace millrace::migration {

namespace {

QByteArray withCurrentVariables(QByteArray content)
{
    for (const QByteArray &start : QByteArrayList{"${", "$!{"}) {
        content.replace(start + "MESSAGEATTACH}", start + "message.encodedData}");
        content.replace(start + "ORIGINALNAME}", start + "originalFilename}");
    }
    return content;
}

QByteArray currentFlag(const QByteArray &content)
{
    const QByteArray word = content.trimmed().toLower();
    return word.isEmpty() || word == "0" || word == "1" ? flagText(word == "1") : word;
}

} // namespace

PropertyList::PropertyList(PropertyTree &holder)
{
    std::erase_if(holder.children, [this](const PropertyTree &child) {
        if (child.name == "property")
            m_values[child.attribute("name")] = child.text;
        return child.name == "property";
    });
    holder.text.clear();
}

QByteArray PropertyList::value(const QByteArray &name, const QByteArray &fallback)
{
    m_read.insert(name);
    const auto found = m_values.find(name);
    return found == m_values.end() ? fallback : found->second;
}

bool PropertyList::flag(const QByteArray &name, const char *fallback)
{
    return currentFlag(value(name, fallback)) == "true";
}

void PropertyList::copy(PropertyTree &target, std::initializer_list<Mapping> mappings)
{
    for (const Mapping &mapping : mappings) {
        const QByteArray path = mapping.path;
        const QByteArray fallback = mapping.fallback;
        const QByteArray content = value(mapping.oldName ? QByteArray(mapping.oldName)
                                                         : path.mid(path.lastIndexOf('/') + 1),
                                         fallback);
        const bool isFlag = fallback == "true" || fallback == "false";
        target.set(path, isFlag ? currentFlag(content) : withCurrentVariables(content));
    }
}

void PropertyList::copyCollection(PropertyTree &target, const char *path, const char *oldName)
{
    PropertyTree &collection = ensureElement(target, path);
    const QByteArray xml = withCurrentVariables(value(oldName)).trimmed();
    const Result<PropertyTree> parsed = readXml(xml);
    if (!parsed) {
        collection.text = xml;
        return;
    }
    if (parsed->name != "list")
        setAttribute(collection, "class", "linked-hash-map");
    for (const PropertyTree &item : parsed->children) {
        const QByteArray content = item.text.isEmpty() ? item.attribute("value") : item.text;
        collection.children.push_back(
            item.name == "property" ? mapEntry(item.attribute("name"), content) : item);
    }
}

void PropertyList::ignore(const QByteArrayList &names)
{
    m_read.insert(names.begin(), names.end());
}

void PropertyList::finish(PropertyTree &target, const QString &owner, QStringList &notes) const
{
    static const QRegularExpression nonLetters(u"[^A-Za-z]"_s);
    QStringList dropped;
    for (const auto &[name, content] : m_values) {
        if (m_read.contains(name) || currentFlag(content) == "false")
            continue;
        PropertyTree probe;
        probe.children.push_back(
            element(QString::fromUtf8(name).replace(nonLetters, u"_"_s).toLatin1(), content));
        const std::vector<SettingProblem> problems = SettingSchema().check(probe);
        if (!problems.empty() && problems.front().isError())
            target.children.push_back(probe.children.front());
        else
            dropped << QString::fromUtf8(name);
    }
    if (!dropped.isEmpty())
        notes << u"these settings of %1 no longer exist: %2."_s.arg(owner, dropped.join(u", "_s));
}

} // namespace millrace::migration
