// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/channel/spi/polling_source.h"
#include "engine/connectors/file/file_readiness.h"
#include "engine/connectors/file/remote_location.h"
#include "engine/text/charset.h"

#include <map>
#include <set>

namespace millrace {

/// The operation applied to a file after it has been read.
enum class FileAction { None, Move, Delete };

/// An action and its target. An empty template keeps the file's folder or name.
struct AfterProcessingAction
{
    FileAction action = FileAction::None;
    TemplateText folder;
    TemplateText name;
};

/// The parsed properties of a File Reader.
struct FileReaderSettings
{
    TemplateText folder;
    TemplateText filter;
    bool filterIsExpression = false;
    ListingOptions listing;
    std::chrono::milliseconds fileAge = {}; ///< Zero if it is not checked.
    AfterProcessingAction afterProcessing;
    AfterProcessingAction errorReading;
    std::optional<AfterProcessingAction> errorResponse; ///< Unset means `afterProcessing`.
    ContentForm form = ContentForm::Text;
    bool streams = false; ///< Whether a file becomes a streamed attachment.

    /// Parses `properties`. Fails with Invalid, naming the property.
    static Result<FileReaderSettings> from(const PropertyTree &properties);
};

/// The File Reader source. Polls a folder, dispatches each file, and then moves, deletes or
/// leaves it. With Process Batch, files are split while being read, and an interrupted file resumes
/// after its last accepted message.
///
/// A file is moved or deleted only after its message is stored and its output synced, so a crash
/// can duplicate a message but not lose it. A file is left for the next poll if it changed during
/// processing or the channel cannot accept it now. An unreadable file is reported and gets the
/// Error Reading Action. An outage of a server is not the file's fault, and ends the poll.
class FileReader : public PollingSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    FileReader(ConnectorContext &context, PollSchedule schedule, FileReaderSettings settings,
               TextEncoding encoding);
    ~FileReader() override { stop(); }

    /// Warns of local folders that the actions cannot change, and starts polling.
    Result<void> start() override;
    QString endpoint() const override;

protected:
    Result<void> poll(const std::stop_token &stop) override;
    bool hasStuckInput() const override { return !m_stuck.empty() || !m_unreachable.empty(); }

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);

    /// A processed file that could not be moved or deleted. Only the action is retried.
    struct Leftover
    {
        FileState state;
        const AfterProcessingAction *how = nullptr;
        ValueMap sourceMap;
    };

    /// Sets m_files and m_remote, and returns the folder to read.
    Result<QByteArray> openFolder();
    std::vector<FoundFile> awaitReady(std::vector<FoundFile> files, const std::stop_token &stop);
    bool awaitsWriter(const FoundFile &file);
    Result<void> processAll(std::vector<FoundFile> &files, const std::stop_token &stop);
    Result<size_t> nextReady(std::vector<FoundFile> &files, size_t index);
    Result<void> reportUnreachable();
    bool endsPoll(const FoundFile &file, const Error &error);
    Result<void> checkPath(const QByteArray &path) const;
    Result<void> checkAfterProcessing(const FoundFile &file, const ValueMap &sourceMap) const;
    Result<void> process(const FoundFile &file, const ValueMap &sourceMap);
    // These dispatch a file and return the action to apply, or null to leave it for the next poll.
    Result<const AfterProcessingAction *> takeWhole(const FoundFile &file,
                                                    const ValueMap &sourceMap);
    Result<const AfterProcessingAction *> takeStreamed(const FoundFile &file,
                                                       const ValueMap &sourceMap,
                                                       const QString &inputId);
    Result<const AfterProcessingAction *> dispatch(const FoundFile &file, RawMessage message);
    Result<const AfterProcessingAction *> takeBatch(const FoundFile &file,
                                                    const ValueMap &sourceMap,
                                                    const QString &inputId);
    Result<const AfterProcessingAction *> unreadable(const FoundFile &file, const Error &error);
    Result<const AfterProcessingAction *> refused(const FoundFile &file, const Error &error);
    void applyAction(const FoundFile &file, const AfterProcessingAction &how,
                     const ValueMap &sourceMap);
    Result<void> move(const FoundFile &file, const AfterProcessingAction &how,
                      const ValueMap &sourceMap);
    bool isMeantToReplace(const AfterProcessingAction &how, const FoundFile &target) const;
    Result<void> moveWithoutReplacing(const FoundFile &file, FoundFile target,
                                      const AfterProcessingAction &how);
    void reportOtherName(const FoundFile &file, const FoundFile &target);
    void forgetLeftoversBut(const std::vector<FoundFile> &files);
    void failed(const FoundFile &file, const QString &why);

    const FileReaderSettings m_settings;
    const TextEncoding m_encoding;
    FileReadiness m_readiness;
    std::vector<FoundFile> m_changed; ///< Seemed ready, but differed when they were examined.
    std::unique_ptr<FileSystem> m_files; ///< Set only during a poll.
    std::optional<RemoteLocation> m_remote; ///< Of the current poll, unless it is local.
    std::map<QByteArray, Leftover> m_leftovers; ///< By path. Polling thread only.
    std::set<QByteArray> m_missing; ///< The paths that the current poll listed but did not find.
    std::set<QByteArray> m_unreachable; ///< The missing paths that have been reported.
    std::set<QByteArray> m_stuck; ///< The paths that failed in the current poll and remain.
    /// By path, how many polls in a row a file has ended, up to the current and the previous one.
    std::map<QByteArray, int> m_outages;
    std::map<QByteArray, int> m_earlierOutages;
    QByteArray m_lastPath; ///< The last file of the current poll, which holds up no other.
    bool m_hasRecordedOtherName = false; ///< Whether reportOtherName() has added its event.
};

} // namespace millrace
