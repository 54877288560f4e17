// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/document_changes.h"

#include "engine/authoring/document_fields.h"
#include "engine/authoring/line_diff.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/combined_edits.h"
#include "engine/model/config/property_spec.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <set>

namespace millrace::authoring {

namespace {

QString changeNote(const QString &text)
{
    return u"  (%1)"_s.arg(QCoreApplication::translate("PropertySpec", text.toUtf8().constData()));
}

bool isChangedLine(const QString &line)
{
    return !line.startsWith(u' ');
}

QStringList numberedExcerpt(const QStringList &diff)
{
    constexpr qsizetype context = 3;
    const auto width = int(QString::number(diff.size()).size());
    QStringList lines;
    int oldNumber = 0;
    int newNumber = 0;
    qsizetype lastShown = -1;
    for (qsizetype i = 0; i < diff.size(); ++i) {
        const QString &line = diff[i];
        oldNumber += line.startsWith(u'+') ? 0 : 1;
        newNumber += line.startsWith(u'-') ? 0 : 1;
        if (std::none_of(diff.begin() + std::max<qsizetype>(0, i - context),
                         diff.begin() + std::min(diff.size(), i + context + 1), isChangedLine))
            continue;
        if (lastShown >= 0 && lastShown < i - 1)
            lines << u"  …"_s;
        lastShown = i;
        const int number = line.startsWith(u'-') ? oldNumber : newNumber;
        lines << line.left(2) + QString::number(number).rightJustified(width) + u"  "_s
                + line.mid(2);
    }
    return lines;
}

// Either field may be null.
void addDifference(const DocumentField *before, const DocumentField *after,
                   std::vector<SettingDifference> &changes)
{
    const DocumentField &field = after ? *after : *before;
    const QString oldText = before ? before->text : QString();
    const QString newText = after ? after->text : QString();
    if (before && after ? oldText == newText && before->secret == after->secret
                        : field.text == field.defaultText || field.text.isEmpty())
        return;
    QStringList lines = diffLines(oldText, newText);
    if (oldText == newText)
        lines << changeNote(SpecText::tr("The hidden value differs."));
    else if (std::ranges::none_of(lines, isChangedLine))
        lines = {changeNote(SpecText::tr("Only the line endings differ."))};
    else if (field.kind == DocumentField::Kind::Script || lines.size() > 2)
        lines = numberedExcerpt(lines);
    changes.push_back({field.title, lines});
}

// The steps and rules of one version of a document.
class VersionSteps
{
public:
    explicit VersionSteps(const std::vector<DocumentField> &fields)
    {
        for (const DocumentField &field : fields) {
            for (const DocumentStep &step : field.steps) {
                if (m_keys.insert(step.key).second)
                    m_lists[step.orderKey] << step;
            }
        }
    }

    bool has(const QString &key) const { return m_keys.contains(key); }

    // Returns the step at the position that `other` has in another version, or an empty one.
    DocumentStep inPlaceOf(const DocumentStep &other) const
    {
        return m_lists.value(other.orderKey).value(other.number - 1);
    }

    // Returns the outermost step around a field of another version that this one lacks, or null.
    const DocumentStep *missingAround(const DocumentField &field) const
    {
        const auto found = std::ranges::find_if(
            field.steps, [this](const DocumentStep &step) { return !m_keys.contains(step.key); });
        return found == field.steps.end() ? nullptr : &*found;
    }

    // Returns whether `field` lists steps, and those that `other` has too are in the same order.
    bool isUnchangedOrder(const DocumentField &field, const VersionSteps &other) const
    {
        return m_lists.contains(field.key)
            && sharedWith(other, field.key) == other.sharedWith(*this, field.key);
    }

private:
    QStringList sharedWith(const VersionSteps &other, const QString &orderKey) const
    {
        QStringList keys;
        for (const DocumentStep &step : m_lists.value(orderKey)) {
            if (other.has(step.key))
                keys << step.key;
        }
        return keys;
    }

    std::set<QString> m_keys;
    QHash<QString, QList<DocumentStep>> m_lists;
};

// A step is identified by its name. This gives a renamed one the key that it has in `later`, if it
// has kept its type and position.
std::vector<DocumentField> withRenamedSteps(std::vector<DocumentField> fields,
                                            const VersionSteps &later)
{
    VersionSteps earlier(fields);
    for (const DocumentField &field : fields) {
        const DocumentStep *step = later.missingAround(field);
        const DocumentStep successor = step ? later.inPlaceOf(*step) : DocumentStep();
        if (!step || successor.className != step->className || earlier.has(successor.key))
            continue;

        const auto rename = [&successor, old = step->key](QString &key) {
            if (key.startsWith(old) && (key.size() == old.size() || key[old.size()] == u'/'))
                key.replace(0, old.size(), successor.key);
        };
        for (DocumentField &each : fields) {
            rename(each.key);
            for (DocumentStep &around : each.steps) {
                rename(around.key);
                rename(around.orderKey);
            }
        }
        earlier = VersionSteps(fields);
    }
    return fields;
}

// Returns the lines for one field of a step that was added or removed as a whole.
QStringList linesInStep(const DocumentField &field, const DocumentStep &step, const QString &sign)
{
    const bool isImplied = field.key == step.key + u"/name#0"_s
        || (field.key.endsWith(u"/enabled#0") && field.text == u"true");
    if (field.text.isEmpty() || isImplied)
        return {};

    const QString label = sign + field.title.mid(step.title.size()).section(u" › "_s, 1) + u':';
    const QStringList added = diffLines({}, field.text);
    if (added.size() == 1)
        return {label + added.first().mid(1)};

    QStringList lines{label};
    for (const QString &line : numberedExcerpt(added))
        lines << sign + line.mid(2);
    return lines;
}

} // namespace

std::vector<SettingDifference> compareDocuments(const PropertyTree &before,
                                                const PropertyTree &after)
{
    const std::vector<DocumentField> newFields = documentFields(mapping::withRowTexts(after));
    const VersionSteps newSteps(newFields);
    const std::vector<DocumentField> oldFields = withRenamedSteps(
        documentFields(mapping::withRowTexts(before)), newSteps);
    std::map<QString, const DocumentField *> unmatched;
    for (const DocumentField &field : oldFields)
        unmatched[field.key] = &field;

    const VersionSteps oldSteps(oldFields);
    std::vector<SettingDifference> changes;
    QString lastStep;
    const auto add = [&](const DocumentField *was, const DocumentField *is) {
        const DocumentField &field = is ? *is : *was;
        const VersionSteps &other = is ? oldSteps : newSteps;
        if ((is ? newSteps : oldSteps).isUnchangedOrder(field, other))
            return;
        const DocumentStep *step = other.missingAround(field);
        if (!step)
            return addDifference(was, is, changes);

        if (std::exchange(lastStep, step->key) != step->key) {
            const QString note = is ? SpecText::tr("Added at position %1.")
                                    : SpecText::tr("Removed from position %1.");
            changes.push_back({step->title, {changeNote(note).arg(step->number)}});
        }
        changes.back().lines += linesInStep(field, *step, is ? u"+ "_s : u"- "_s);
    };

    for (const DocumentField &field : newFields)
        add(std::exchange(unmatched[field.key], nullptr), &field);
    for (const DocumentField &field : oldFields) {
        if (unmatched[field.key])
            add(&field, nullptr);
    }
    return changes;
}

std::optional<PropertyTree> combineWithStored(const PropertyTree &base, const PropertyTree &edited,
                                              const PropertyTree &stored)
{
    const auto likeStored = [&stored](PropertyTree document) {
        if (const PropertyTree *revision = stored.child("revision")) {
            std::erase_if(document.children,
                          [](const PropertyTree &child) { return child.name == "revision"; });
            const auto at = std::min(revision - stored.children.data(),
                                     std::ssize(document.children));
            document.children.insert(document.children.begin() + at, *revision);
        }
        return document;
    };
    return combineEdits(likeStored(base), likeStored(edited), stored);
}

} // namespace millrace::authoring
