// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/connectors/write_claims.h"

#include <QHash>

#include <list>

namespace millrace {

/// Returns the path, without a suffix, of a connector's files in the recovery folder, or an empty
/// string if there is no such folder.
QString recoveryStem(const ConnectorContext &context);

/// Keeps a destination that writes whole files from silently replacing that of another message.
///
/// A SerialName is counted up until it is free. For example, if `${COUNT}` begins at 1 after a
/// restart while the files 1 to 40 are still there, the next messages get 41, 42 and so on. Any
/// other name stays, and gets a warning if its replacing a file looks like an accident.
///
/// Thread-safe.
class OutputNames
{
public:
    /// The directory of one message, which may be on a server. The functions take a file name.
    struct Folder
    {
        /// Returns a local directory, without `isOwn`. `pathOf` maps a name to its native path.
        static Folder local(const QString &path,
                            const std::function<Result<QByteArray>(const QByteArray &)> &pathOf);

        QByteArray identity; ///< The same for all destinations that write there.
        std::function<Result<bool>(const QByteArray &)> has;
        /// Returns whether an earlier attempt at this message has written the file.
        std::function<Result<bool>(const QByteArray &)> isOwn = {};
    };

    /// Keep this until the file is written.
    struct Choice
    {
        QByteArray name;
        /// Whether the name is free or the message's own. The caller must then record its write, so
        /// that Folder::isOwn recognizes it.
        bool isExclusive = false;
        std::shared_ptr<FilesInUse::Use> use = {};
    };

    /// What the caller does if the chosen file exists.
    enum class IfExists { Replace, Fail };

    /// `context` must outlive this object.
    explicit OutputNames(const ConnectorContext &context);

    /// Chooses the name for the setting `outputPattern` of `message`. Fails like the functions of
    /// `folder`, or like OutgoingMessage::warn, or with Busy if a file that it must not replace is
    /// being written.
    Result<Choice> choose(const OutgoingMessage &message, const Folder &folder, IfExists ifExists);
    /// Chooses `name` if it is free, and otherwise adds a number to it. Fails like Folder::has.
    static Result<Choice> chooseUnused(const ConnectorContext &context, const Folder &folder,
                                       const QByteArray &name);

private:
    /// The files that the messages of one batch have written.
    struct BatchFiles
    {
        qint64 id = 0;
        Timestamp firstReceived = 0;
        QHash<size_t, qint64> writers = {}; ///< Positions in the batch, by the hash of the path.
        bool isSettled = false; ///< Whether it needs no further warning.
    };

    static Choice reserve(const ConnectorContext &context, const Folder &folder,
                          const QByteArray &name);
    Result<std::optional<Choice>> chooseFree(const OutgoingMessage &outgoing, const Folder &folder,
                                             const SerialName &serial);
    static Result<std::optional<Choice>> findFree(const ConnectorContext &context,
                                                  const Folder &folder, const SerialName &serial,
                                                  qint64 &number);
    qint64 firstCandidate(qint64 rendered);
    void noteMove(qint64 rendered, qint64 chosen);
    Result<void> warnIfTimeRepeats(const OutgoingMessage &message, const Folder &folder,
                                   const Choice &choice);
    Result<void> warnIfBatchRepeats(const OutgoingMessage &message, const Folder &folder,
                                    const Choice &choice);
    BatchFiles &batchOf(const ConnectorMessage &message); ///< Requires m_mutex.

    const ConnectorContext &m_context;
    const QByteArray m_pattern; ///< The template of the whole path.
    const bool m_followsTime;
    /// Has the number that a message was moved to as an offset, and who has used a name last.
    WriteClaims m_records;

    std::mutex m_mutex; ///< Guards the members below.
    /// The numbers that the latest moves have passed over or used.
    qint64 m_firstPassed = 0;
    qint64 m_lastPassed = -1;
    std::list<BatchFiles> m_batches; ///< The most recently used comes first.
};

} // namespace millrace
