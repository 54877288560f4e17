// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/changes/message_changes.h"

#include "engine/base/literals.h"
#include "ui/common/viewer/changes/change_history.h"
#include "ui/common/viewer/changes/value_origins.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/stage_content.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

struct MessageChangesTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageChanges)
};

constexpr size_t maxFoldedChanges = 5000; // Each has to be put into words first.
constexpr qsizetype maxComparedBytes = 16 << 20;
constexpr qsizetype maxReplayedBytes = 256 << 10; // A preview does not trace larger messages.

using authoring::PartChange;

// The name of a segment is whatever its line begins with, so it can be patient data too.
QString maskedName(const QString &name, const NamedFields &fields, int part,
                   const PatientMask *mask)
{
    const NamedFields::Field &field = fields.structure().fieldOf(part);
    const FieldPath &path = field.range.path;
    if (name.isEmpty())
        return MessageChangesTr::tr("Content");
    if (!mask || !fields.description(field).isEmpty())
        return name;
    if (path.field > 0 && (path.segment.size() != 3 || !path.segment.startsWith(u'Z')))
        return masked(path.segment) + name.mid(path.segment.size());
    return mask->withoutKnown(name);
}

// Shows a value of a version only if its pane does.
class ShownVersion
{
public:
    ShownVersion(const ChangeHistory::Version &version, const PatientMask *mask)
        : fields(version.fields), content(fields.structure()), m_bytes(version.bytes),
          m_hidden(mask ? mask->hidden(m_bytes) : m_bytes)
    {}

    bool isMasked(int part) const
    {
        const auto bytesOf = [&](QByteArrayView all) {
            return all.first(content.part(part).end).sliced(content.part(part).start);
        };
        return part >= 0 && bytesOf(m_bytes) != bytesOf(m_hidden);
    }

    QString textOf(int part) const
    {
        const QString text = content.textOf(part, m_bytes);
        return isMasked(part) ? masked(text) : text;
    }

    // Returns what tells the segment of `part` from the others, such as the name of its test.
    QString subjectOf(int part) const
    {
        const FieldPath &path = content.fieldOf(part).range.path;
        const int field = fields.codedField(path.segment);
        const bool isOnlyOne = !fields.find({path.segment, 2, 1});
        if (field == 0 || (isOnlyOne && content.part(part).isValue()))
            return {};
        return textOf(fields.partAt({{path.segment, path.occurrence, field, 1, 2}}));
    }

    const NamedFields &fields;
    const authoring::ContentStructure &content;

private:
    const QByteArray m_bytes;
    const QByteArray m_hidden;
};

// Puts changes into words.
class ChangeWording
{
public:
    ChangeWording(const ChangeHistory &history, const PatientMask *mask)
        : m_history(history), m_mask(mask), m_raw(history.raw(), mask), m_last(history.last(), mask)
    {}

    // Gives none if a visible copy would give away a masked source.
    std::optional<std::vector<int>> sourcesOf(int part) const
    {
        std::optional<std::vector<int>> sources = m_history.sourcesOf(part);
        if (sources && !m_last.isMasked(part)
            && std::ranges::any_of(*sources, [this](int each) { return m_raw.isMasked(each); }))
            sources.reset();
        return sources;
    }

    ChangedField describe(const PartChange &change)
    {
        ChangedField field{nameOf(change), m_raw.textOf(change.before), m_last.textOf(change.after),
                           m_history.authorsOf(change), change.kind};
        if (change.before >= 0)
            field.inRaw = m_raw.fields.addressOf(change.before);
        if (change.after >= 0)
            field.inResult = m_last.fields.addressOf(change.after);

        // The panes show what is too long for a cell.
        const auto isOneValue = [](const ShownVersion &version, int part) {
            return version.content.part(part).next == part + 2;
        };
        switch (change.kind) {
        case PartChange::Kind::Changed:
            if (field.before.isEmpty())
                field.origin = originOf(change.after);
            break;
        case PartChange::Kind::Added:
            field.after = isOneValue(m_last, change.after)
                ? MessageChangesTr::tr("Added: %1").arg(field.after)
                : MessageChangesTr::tr("Added");
            break;
        case PartChange::Kind::Removed:
            if (!isOneValue(m_raw, change.before))
                field.before.clear();
            field.after = MessageChangesTr::tr("Removed");
            break;
        case PartChange::Kind::Moved:
            field.before.clear();
            field.after = MessageChangesTr::tr("Moved");
            break;
        case PartChange::Kind::Renumbered:
            field.before.clear();
            field.after = MessageChangesTr::tr("%1 renumbered").arg(change.setIds.size());
        }
        return field;
    }

    // Like describe(), but makes one row of the same change to three or more repetitions of a
    // field.
    std::vector<ChangedField> describeFolded(const std::vector<PartChange> &changes)
    {
        std::vector<ChangedField> rows;
        std::map<QStringList, std::vector<size_t>> alike;
        for (const PartChange &change : changes) {
            const ChangedField &row = rows.emplace_back(describe(change));
            if (change.kind == PartChange::Kind::Changed && row.inResult) {
                alike[{withoutIndexes(m_last.content.nameOf(change.after)),
                       m_raw.content.valueOf(change.before), m_last.content.valueOf(change.after),
                       row.before, row.after, row.origin, row.authorsText()}]
                    .push_back(rows.size() - 1);
            }
        }

        for (const auto &[key, group] : alike) {
            if (group.size() < 3)
                continue;
            ChangedField &first = rows[group.front()];
            first.name = u"%1 × %2"_s.arg(group.size())
                             .arg(withoutIndexes(fieldNameOf(changes[group.front()])));
            if (const QStringList which = namesOfSome(changes, group); !which.isEmpty())
                first.name += u", "_s + which.join(u", "_s);
            for (size_t at = 1; at < group.size(); ++at)
                first.repeats.push_back(*std::exchange(rows[group[at]], {}).inResult);
        }
        std::erase_if(rows, [](const ChangedField &row) { return row.name.isEmpty(); });
        return rows;
    }

private:
    // Says which repetitions `group` has, unless it has one in each segment of that name.
    QStringList namesOfSome(const std::vector<PartChange> &changes,
                            const std::vector<size_t> &group) const
    {
        QStringList names;
        FieldPath path;
        bool isInEach = true;
        for (const size_t at : group) {
            const int part = changes[at].after;
            const QString subject = m_last.subjectOf(part);
            names += subject.isEmpty() ? shownPartName(m_last.fields, part, m_mask) : subject;
            path = m_last.content.fieldOf(part).range.path;
            isInEach = isInEach && path.occurrence == names.size();
        }
        const bool hasMore = m_last.fields.find({path.segment, path.occurrence + 1, 1});
        return isInEach && !hasMore ? QStringList() : names;
    }

    static QString withoutIndexes(QString name)
    {
        static const QRegularExpression index(uR"(\[\d+\])"_s);
        return name.remove(index);
    }

    QString nameOf(const PartChange &change) const
    {
        const QString subject = change.after < 0 ? m_raw.subjectOf(change.before)
                                                 : m_last.subjectOf(change.after);
        if (subject.isEmpty() || !change.setIds.empty())
            return fieldNameOf(change);
        return fieldNameOf(change) + u", "_s + subject;
    }

    QString fieldNameOf(const PartChange &change) const
    {
        const ShownVersion &owner = change.after < 0 ? m_raw : m_last;
        const int part = change.after < 0 ? change.before : change.after;
        QString name = maskedName(authoring::nameOfChange(change, m_raw.content, m_last.content),
                                  owner.fields, part, m_mask);

        NamedFields::Field field = owner.content.fieldOf(part);
        field.range.hasComponents = name.contains(u'.');
        if (owner.content.part(part).role == authoring::ContentPart::Role::Segment)
            field.range.path.field = 0;
        const bool isHl7Segment = owner.fields.kind() == TextKind::Hl7
            && owner.content.part(part).role == authoring::ContentPart::Role::Segment;
        if (const QString description = m_last.fields.description(field);
            !description.isEmpty() && !isHl7Segment)
            name += u' ' + description;
        return name;
    }

    QString originOf(int part)
    {
        if (const std::optional<std::vector<int>> sources = sourcesOf(part)) {
            return sources->empty() ? MessageChangesTr::tr("Constant")
                                    : MessageChangesTr::tr("From %1").arg(
                                          shownPartNames(m_raw.fields, *sources, m_mask));
        }
        if (const QStringList inputs = m_history.inputsOf(part, m_mask);
            !inputs.isEmpty() && !m_mask)
            return MessageChangesTr::tr("From %1, as changed earlier").arg(inputs.join(u", "_s));
        if (m_history.alignment())
            return {};

        if (!m_equal)
            m_equal.emplace(m_raw.fields);
        std::vector<int> equal = m_equal->find(m_last.fields, part);
        // A visible value would give away a masked one that equals it.
        std::erase_if(equal,
                      [&](int each) { return m_raw.isMasked(each) != m_last.isMasked(part); });
        return equal.empty() ? QString()
                             : MessageChangesTr::tr("Same value as %1")
                                   .arg(shownPartNames(m_raw.fields, equal, m_mask));
    }

    const ChangeHistory &m_history;
    const PatientMask *m_mask;
    const ShownVersion m_raw;
    const ShownVersion m_last;
    std::optional<EqualValues> m_equal;
};

} // namespace

QString shownPartName(const NamedFields &fields, int part, const PatientMask *mask)
{
    return maskedName(fields.structure().nameOf(part), fields, part, mask);
}

QString shownPartNames(const NamedFields &fields, const std::vector<int> &parts,
                       const PatientMask *mask)
{
    constexpr size_t maxNames = 3;
    QStringList names;
    for (size_t at = 0; at < std::min(parts.size(), maxNames); ++at)
        names += shownPartName(fields, parts[at], mask);
    if (parts.size() > maxNames)
        names += u"…"_s;
    return names.join(u", "_s);
}

QString ChangedField::authorsText() const
{
    QString text;
    for (const ChangeAuthor &author : authors) {
        text = text.isEmpty()      ? author.label
            : author.isAlternative ? MessageChangesTr::tr("%1 or %2").arg(text, author.label)
                                   : QString(text + u"; "_s + author.label);
    }
    return text;
}

MessageChanges messageChanges(const Message &message, const ChannelConfig &channel,
                              MetaDataId destination, const PatientMask *mask,
                              const MessageReplay *replay)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    const ConnectorMessage *target = destination == sourceMetaDataId
        ? nullptr
        : findConnector(message, destination);
    if (!source || !source->raw || !source->encoded)
        return {};
    if (std::max({source->raw->data.size(), source->encoded->data.size(),
                  target && target->encoded ? target->encoded->data.size() : 0})
        > maxComparedBytes)
        return {MessageChanges::State::TooLarge};

    const ChangeHistory history(*source, target, channel, replay);
    MessageChanges changes{MessageChanges::State::Compared,
                           history.endsWithSent() ? ContentType::Sent : ContentType::Encoded};
    if (const std::optional<ChangedField> type = history.dataTypeChange())
        changes.fields.push_back(*type);
    changes.lastConnector = history.lastConnector();

    ChangeWording wording(history, mask);
    std::vector<PartChange> found;
    if (const authoring::ContentAlignment *alignment = history.alignment()) {
        found = alignment->changes();
        changes.isApproximate = alignment->isApproximate();
    }
    const authoring::ContentStructure &result = history.last().fields.structure();
    for (int part = 1; part < int(result.parts.size()); ++part) {
        if (!result.part(part).isValue() || result.fieldOf(part).value.isEmpty())
            continue;
        if (!history.alignment())
            found.push_back({PartChange::Kind::Changed, -1, part});
        if (const auto sources = replay ? wording.sourcesOf(part) : std::nullopt) {
            std::vector<FieldPath> &paths = changes.mapped[result.fieldOf(part).range.path];
            for (const int each : *sources)
                paths.push_back(history.raw().fields.structure().fieldOf(each).range.path);
        }
    }
    changes.count = changes.fields.size() + found.size();
    changes.wantsReplay = !found.empty() && source->raw->data.size() <= maxReplayedBytes;

    if (history.alignment() && changes.count <= maxFoldedChanges) {
        std::ranges::move(wording.describeFolded(found), std::back_inserter(changes.fields));
        changes.count = changes.fields.size();
        changes.fields.resize(std::min(changes.count, MessageChanges::maxFields));
        return changes;
    }
    for (const PartChange &change : found) {
        if (changes.fields.size() == MessageChanges::maxFields)
            break;
        changes.fields.push_back(wording.describe(change));
    }
    return changes;
}

std::optional<PreviewRequest> replayRequest(const Message &message, const ChannelConfig &channel,
                                            const ChannelSnapshot &snapshot)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    if (!source || !source->raw || message.importId || snapshot.needsReview
        || channel.lastModified > source->receivedDate)
        return std::nullopt;
    // A revision can have been saved before the message arrived, and deployed after it.
    if (source->revision > 0 ? source->revision != channel.revision
                             : snapshot.isChangedSinceDeployed())
        return std::nullopt;
    RawMessage input;
    input.content = source->raw->data;
    input.sourceMap = source->sourceMap;
    // This says which destinations were to get the message, and the replay needs them all.
    input.sourceMap.remove(MapKey::destinationSet);
    return PreviewRequest{{channel}, {input}, PreviewRequest::Detail::Values};
}

} // namespace millrace::ui
