// SPDX-License-Identifier: GPL-3.0-or-later
// Each line of structures.txt has a kind, a name and a definition, separated by spaces:
//
//     V 2.5                        Starts a version, which lists only what changed in it.
//     T HD IS ST ID                A data type and its components.
//     S NTE SI ID FT CE            A segment and its fields. The type * varies.
//     M ACK MSH G?+( MSA ERR? )    A message structure. ? is optional, + repeats, | is a choice.
//     E ADT_A04 ADT_A01            An event that uses the structure of another.
//     T TS -                       Removes a definition.
#include "engine/datatype/hl7v2_strict/structures.h"

#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2_strict/structures_text.h"

#include <algorithm>
#include <memory>
#include <mutex>

namespace millrace {

namespace {

// Maps a kind and a name, such as "S PID", to its definition.
std::map<QByteArrayView, QByteArrayView> definitionLines(QByteArrayView version)
{
    std::map<QByteArrayView, QByteArrayView> definitions;
    SegmentReader lines(QByteArrayView(hl7StructuresText), "\n");
    bool reached = false;
    for (QByteArrayView line; lines.next(line);) {
        if (line.startsWith('V')) {
            if (reached)
                break;
            reached = line.sliced(2) == version;
        } else if (!line.startsWith('#')) {
            const QByteArrayView key = line.first(2 + findAnyOf(line.sliced(2), " "));
            if (line.endsWith(" -"))
                definitions.erase(key);
            else
                definitions[key] = line.sliced(key.size());
        }
    }
    return definitions;
}

// OIE takes most short group names for segment names, and scripts depend on the result.
QByteArray groupElementName(QByteArrayView message, QByteArrayView group)
{
    if (group.size() > 4 || group == "DIET")
        return message.toByteArray().append('.').append(group);
    return group.toByteArray().left(3);
}

void readStructureChildren(SegmentReader &words, QByteArrayView message, Hl7Structure &group)
{
    for (QByteArrayView word; words.next(word) && word != ")";) {
        const QByteArrayView name = word.first(findAnyOf(word, "?+|("));
        Hl7Structure child{
            name.toByteArray(), !word.contains('?'), word.contains('+'), word.contains('|'), {}};
        if (word.endsWith('(')) {
            child.name = groupElementName(message, name);
            readStructureChildren(words, message, child);
        }
        group.children.push_back(std::move(child));
    }
}

template<typename T>
const T *definitionNamed(const std::map<QByteArrayView, T> &definitions, QByteArrayView name)
{
    const auto found = definitions.find(name);
    return found == definitions.end() ? nullptr : &found->second;
}

} // namespace

bool Hl7Structure::canStartWith(QByteArrayView segment) const
{
    if (!isGroup())
        return name == segment;
    bool afterChoice = false;
    for (const Hl7Structure &child : children) {
        if (child.canStartWith(segment))
            return true;
        if (!child.isChoice && (afterChoice || child.isRequired))
            break;
        afterChoice = child.isChoice;
    }
    return false;
}

bool Hl7Structure::contains(QByteArrayView segment) const
{
    if (!isGroup())
        return name == segment;
    return std::ranges::any_of(children,
                               [&](const Hl7Structure &child) { return child.contains(segment); });
}

const Hl7Definitions *Hl7Definitions::of(QByteArrayView version)
{
    struct Slot
    {
        QByteArrayView version;
        std::once_flag once = {};
        std::unique_ptr<const Hl7Definitions> definitions = {};
    };
    static Slot versions[] = {{"2.1"},   {"2.2"}, {"2.3"}, {"2.3.1"}, {"2.4"},  {"2.5"},
                              {"2.5.1"}, {"2.6"}, {"2.7"}, {"2.8"},   {"2.8.1"}};
    for (Slot &slot : versions) {
        if (slot.version != version)
            continue;
        std::call_once(slot.once,
                       [&] { slot.definitions = std::make_unique<Hl7Definitions>(version); });
        return slot.definitions.get();
    }
    return nullptr;
}

Hl7Definitions::Hl7Definitions(QByteArrayView version) : m_version(version.toByteArray())
{
    const auto named = [](ByName<Hl7Type> &types, QByteArrayView name) {
        types[name].name = name.toByteArray();
        return &types[name];
    };
    for (const auto &[key, definition] : definitionLines(version)) {
        const QByteArrayView name = key.sliced(2);
        SegmentReader words(definition, " ");
        if (key.startsWith('E')) {
            words.next(m_events[name]);
        } else if (key.startsWith('M')) {
            m_structures[name].name = name.toByteArray();
            readStructureChildren(words, name, m_structures[name]);
        } else {
            Hl7Type *whole = named(key.startsWith('T') ? m_types : m_segments, name);
            for (QByteArrayView part; words.next(part);)
                whole->parts.push_back(part == "*" ? nullptr : named(m_types, part));
        }
    }
}

const Hl7Type *Hl7Definitions::type(QByteArrayView name) const
{
    return definitionNamed(m_types, name);
}

const Hl7Type *Hl7Definitions::segment(QByteArrayView name) const
{
    return definitionNamed(m_segments, name);
}

const Hl7Structure *Hl7Definitions::structure(QByteArrayView name) const
{
    return definitionNamed(m_structures, name);
}

const Hl7Structure *Hl7Definitions::structureOfEvent(QByteArrayView event) const
{
    const QByteArrayView *shared = definitionNamed(m_events, event);
    return structure(shared ? *shared : event);
}

QList<QByteArray> Hl7Definitions::messageNames() const
{
    QList<QByteArray> names;
    for (const auto &[name, structure] : m_structures)
        names << name.toByteArray();
    for (const auto &[name, structure] : m_events)
        names << name.toByteArray();
    return names;
}

} // namespace millrace
