// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/output_names.h"

#include "engine/base/literals.h"
#include "engine/connectors/name_pattern.h"

#include <QFile>

#include <filesystem>

#include <unistd.h>

namespace millrace {

namespace {

Result<bool> isNameTaken(const OutputNames::Folder &folder, const OutputNames::Choice &choice)
{
    if (choice.use->isShared())
        return true;
    return folder.has(choice.name);
}

qint64 positionInBatch(const ConnectorMessage &message)
{
    return message.sourceMap.value(MapKey::batchSequenceId).toText().toLongLong();
}

QString nameRecordsStem(const ConnectorContext &context)
{
    const QString stem = recoveryStem(context);
    return stem.isEmpty() ? stem : QString(stem + u".names"_s);
}

} // namespace

QString recoveryStem(const ConnectorContext &context)
{
    const QString &folder = context.limits().recoveryFolder;
    if (folder.isEmpty())
        return {};
    return u"%1/%2.%3"_s.arg(folder,
                             QString::fromLatin1(context.channelId().toUtf8().toPercentEncoding()),
                             QString::number(context.config().metaDataId));
}

OutputNames::Folder OutputNames::Folder::local(
    const QString &path, const std::function<Result<QByteArray>(const QByteArray &)> &pathOf)
{
    namespace fs = std::filesystem;
    const QByteArray native = QFile::encodeName(path);
    std::error_code error; // The write reports a directory that cannot be used.
    const fs::path resolved = fs::weakly_canonical(fs::absolute(native.constData(), error), error)
        / "";
    return {error ? native : QByteArray(resolved.c_str()),
            [pathOf](const QByteArray &name) -> Result<bool> {
                ASSIGN_OR_RETURN(const QByteArray file, pathOf(name));
                return ::access(file.constData(), F_OK) == 0;
            }};
}

OutputNames::OutputNames(const ConnectorContext &context)
    : m_context(context), m_pattern(context.config().properties.value("host") + '/'
                                    + context.config().properties.value("outputPattern")),
      m_followsTime(followsTimeOfDay(m_pattern)), m_records(nameRecordsStem(context))
{}

Result<OutputNames::Choice> OutputNames::choose(const OutgoingMessage &message,
                                                const Folder &folder, IfExists ifExists)
{
    const PropertyTree *setting = message.properties->find("outputPattern");
    if (const auto serial = setting ? SerialName::from(*setting) : std::nullopt) {
        ASSIGN_OR_RETURN(const auto unused, chooseFree(message, folder, *serial));
        if (unused)
            return *unused;
    }

    const Choice choice = reserve(m_context, folder, message.value("outputPattern"));
    if (ifExists == IfExists::Fail && choice.use->isShared())
        return Error{ErrorCode::Busy, u"the file is in use for another message"_s};
    if (ifExists == IfExists::Fail || !m_pattern.contains('$'))
        return choice;

    // The time in the name of an input file is the sender's, who may send that file again.
    const QByteArray inputName =
        message.message->sourceMap.value(u"originalFilename"_s).toText().toUtf8();
    const Timestamp received = message.message->receivedDate;
    const bool isFromTime = m_followsTime
        || (showsTime(choice.name, received) && !showsTime(inputName, received));
    // Messages that are not stored all have the same ID.
    const bool hasStuckId = !message.isStored && m_pattern.toLower().contains("messageid");
    RETURN_IF_ERROR(isFromTime || hasStuckId ? warnIfTimeRepeats(message, folder, choice)
                                             : warnIfBatchRepeats(message, folder, choice));
    return choice;
}

Result<OutputNames::Choice> OutputNames::chooseUnused(const ConnectorContext &context,
                                                      const Folder &folder, const QByteArray &name)
{
    Choice wanted = reserve(context, folder, name);
    ASSIGN_OR_RETURN(const bool isTaken, isNameTaken(folder, wanted));
    wanted.isExclusive = !isTaken;
    if (!isTaken)
        return wanted;

    const SerialName serial = SerialName::secondOf(name);
    qint64 number = serial.number();
    ASSIGN_OR_RETURN(const auto found, findFree(context, folder, serial, number));
    return found.value_or(wanted);
}

OutputNames::Choice OutputNames::reserve(const ConnectorContext &context, const Folder &folder,
                                         const QByteArray &name)
{
    const QByteArray path = folder.identity + name;
    return {.name = name,
            .use = std::make_shared<FilesInUse::Use>(*context.limits().filesInUse, path)};
}

Result<std::optional<OutputNames::Choice>> OutputNames::chooseFree(const OutgoingMessage &outgoing,
                                                                   const Folder &folder,
                                                                   const SerialName &serial)
{
    const ConnectorMessage &message = *outgoing.message;

    // A retry returns to the file that it has begun, instead of leaving a second one.
    const QByteArray moveKey = QByteArray::number(message.messageId) + ' '
        + serial.with(serial.number());
    {
        const auto earlier = m_records.findById(moveKey, message.messageId);
        const bool wasMoved = earlier && (outgoing.isStored || m_records.find(moveKey, message));
        Choice own = reserve(m_context, folder,
                             serial.with(wasMoved ? earlier->offset : serial.number()));
        ASSIGN_OR_RETURN(own.isExclusive, folder.isOwn(own.name));
        // A file that another writer has only just begun looks like the start of any message.
        if (own.isExclusive && own.use->isShared())
            return Error{ErrorCode::Busy, u"the file is in use for another message"_s};
        if (own.isExclusive)
            return std::optional(own);
    }

    const std::optional<WriteClaims::Claim> move = m_records.find(moveKey, message);
    qint64 number = move ? move->offset : firstCandidate(serial.number());
    ASSIGN_OR_RETURN(const auto found, findFree(m_context, folder, serial, number));
    if (found && number != serial.number()) {
        m_records.add(moveKey, message, number, Blob());
        noteMove(serial.number(), number);
    }
    return found;
}

// Raises `number` until its name is free. Each look may be a request to a server, so the steps
// double until one succeeds, and are then halved to leave no gap. Returns nothing for a server that
// claims to have every file.
Result<std::optional<OutputNames::Choice>> OutputNames::findFree(const ConnectorContext &context,
                                                                 const Folder &folder,
                                                                 const SerialName &serial,
                                                                 qint64 &number)
{
    constexpr qint64 longestStep = 1 << 26;
    std::optional<Choice> found;
    qint64 lastTaken = number - 1;
    const auto look = [&](qint64 candidate) -> Result<void> {
        Choice choice = reserve(context, folder, serial.with(candidate));
        ASSIGN_OR_RETURN(const bool isTaken, isNameTaken(folder, choice));
        if (isTaken) {
            lastTaken = candidate;
            return {};
        }
        choice.isExclusive = true;
        found = std::move(choice);
        number = candidate;
        return {};
    };

    for (qint64 step = 1; !found && step <= longestStep; step *= 2)
        RETURN_IF_ERROR(look(lastTaken + step));
    while (found && number - lastTaken > 1)
        RETURN_IF_ERROR(look(lastTaken + (number - lastTaken) / 2));
    return found;
}

// Once a message has been moved ahead, the next ones follow it even if their own names have become
// free. A receiver that sorts by name would otherwise read them first.
qint64 OutputNames::firstCandidate(qint64 rendered)
{
    const std::lock_guard lock(m_mutex);
    const bool wasPassed = rendered >= m_firstPassed && rendered <= m_lastPassed;
    return wasPassed ? m_lastPassed + 1 : rendered;
}

void OutputNames::noteMove(qint64 rendered, qint64 chosen)
{
    const std::lock_guard lock(m_mutex);
    const bool overlaps = rendered <= m_lastPassed && chosen >= m_firstPassed;
    m_firstPassed = overlaps ? std::min(m_firstPassed, rendered) : rendered;
    m_lastPassed = overlaps ? std::max(m_lastPassed, chosen) : chosen;
}

Result<void> OutputNames::warnIfTimeRepeats(const OutgoingMessage &message, const Folder &folder,
                                            const Choice &choice)
{
    ConnectorMessage owner; // Without the date, which changes if a repair runs the scripts again.
    owner.messageId = message.message->messageId;
    const QByteArray path = folder.identity + choice.name;
    // Messages that are not stored all have the same ID.
    if (message.isStored && m_records.find(path, owner))
        return {};

    ASSIGN_OR_RETURN(const bool isTaken, isNameTaken(folder, choice));
    if (isTaken)
        RETURN_IF_ERROR(
            message.warn(diagnostic("replaced-file/time"_code, {QString::fromUtf8(choice.name)})));
    m_records.add(path, owner, 0, Blob());
    return {};
}

Result<void> OutputNames::warnIfBatchRepeats(const OutgoingMessage &message, const Folder &folder,
                                             const Choice &choice)
{
    constexpr qsizetype maxFilesPerBatch = 100'000;
    const qint64 position = positionInBatch(*message.message);
    if (position == 0)
        return {};

    const size_t path = qHash(QByteArray(folder.identity + choice.name));
    std::unique_lock lock(m_mutex);
    BatchFiles &batch = batchOf(*message.message);
    if (batch.isSettled)
        return {};
    if (batch.writers.value(path, position) == position) {
        if (batch.writers.size() >= maxFilesPerBatch)
            batch.writers.clear();
        batch.writers.insert(path, position);
        return {};
    }
    const bool hasOneFile = batch.writers.size() == 1;
    lock.unlock();

    // A script may change a global variable for a later message, so the batch stays unsettled.
    if (hasOneFile && isFixedInGlobalFolder(m_context.config().properties, m_context.sharedMaps()))
        return {};

    if (!isFixedName(m_pattern, m_context.sharedMaps())) {
        ASSIGN_OR_RETURN(const bool isTaken, isNameTaken(folder, choice));
        if (!isTaken)
            return {};
        // If warnings are errors, the batch stays unsettled, so that each such message is refused.
        RETURN_IF_ERROR(
            message.warn(diagnostic("replaced-file/batch"_code, {QString::fromUtf8(choice.name)})));
    }

    lock.lock();
    const bool wasOtherThreadFirst = std::exchange(batchOf(*message.message).isSettled, true);
    if (wasOtherThreadFirst)
        message.message->warnings.removeIf(
            [](const Diagnostic &each) { return each.is("replaced-file"_code); });
    return {};
}

OutputNames::BatchFiles &OutputNames::batchOf(const ConnectorMessage &message)
{
    constexpr size_t maxBatches = 16;
    const qint64 id = message.sourceMap.value(MapKey::batchId).toText().toLongLong();
    if (const auto known = std::ranges::find(m_batches, id, &BatchFiles::id);
        known != m_batches.end())
        m_batches.splice(m_batches.begin(), m_batches, known);
    else
        m_batches.push_front({id});
    if (m_batches.size() > maxBatches)
        m_batches.pop_back();

    // A batch has the ID of its first message, and IDs are used again.
    BatchFiles &batch = m_batches.front();
    if (positionInBatch(message) == 1) {
        if (batch.firstReceived != 0 && batch.firstReceived != message.receivedDate)
            batch = {id};
        batch.firstReceived = message.receivedDate;
    }
    return batch;
}

} // namespace millrace
