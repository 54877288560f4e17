// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/document_changes.h"

#include "engine/authoring/document_fields.h"
#include "engine/authoring/line_diff.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/combined_edits.h"
#include "engine/model/property_spec.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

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

} // namespace

std::vector<SettingDifference> compareDocuments(const PropertyTree &before,
                                                const PropertyTree &after)
{
    const std::vector<DocumentField> oldFields = documentFields(mapping::withRowTexts(before));
    const std::vector<DocumentField> newFields = documentFields(mapping::withRowTexts(after));
    std::map<QString, const DocumentField *> unmatched;
    for (const DocumentField &field : oldFields)
        unmatched[field.key] = &field;
    std::vector<SettingDifference> changes;
    for (const DocumentField &field : newFields)
        addDifference(std::exchange(unmatched[field.key], nullptr), &field, changes);
    for (const DocumentField &field : oldFields) {
        if (unmatched[field.key])
            addDifference(&field, nullptr, changes);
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
