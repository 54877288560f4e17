// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/authoring/export_file.h"
#include "engine/authoring/import_conflicts.h"

#include <QObject>

#include <memory>

class QWidget;

namespace millrace::ui {

/// Distinguishes importable configuration from message content.
enum class FileKind { ChannelFile, Message };
/// Classifies a file by its XML root element. Anything unrecognized is a Message.
FileKind fileKind(const QByteArray &content);

/// Reads a folder for an import. It blocks, and is called on another thread.
using FolderReader = std::function<Result<authoring::FolderImport>(const QString &folder)>;

/// Imports channel files asynchronously, in order. If any of their channels has a known ID or name,
/// it emits known() once and waits for goOn() or cancel(). Other imports proceed meanwhile.
///
/// An unreadable or invalid file is listed in Outcome::problems and does not stop the others. UI
/// thread only.
class Importer : public QObject
{
    Q_OBJECT

public:
    /// The combined result of importing a set of files.
    struct Outcome
    {
        std::vector<ChannelId> channels;
        QStringList parts; ///< The names of imported groups, tags, libraries and alerts.
        QStringList warnings; ///< Each names its file.
        QStringList migration; ///< The reports for old files.
        QStringList problems; ///< Errors, such as "adt.xml: line 3, column 7: ...".
    };

    /// `window` is the parent of dialogs and must own this object, directly or indirectly.
    /// The services must outlive both.
    Importer(ChannelService &channelService, const ConfigurationService &configurationService,
             QWidget *window);

    /// Lets importFiles() take folders too. The layouts of folders are not known to the UI.
    void setFolderReader(FolderReader reader) { m_readFolder = std::move(reader); }
    void importFiles(const QStringList &fileNames);
    /// How to import channels that already exist.
    enum class Known {
        Replace,
        Copy ///< Import them with new IDs and names.
    };
    /// Resumes the import after known().
    void goOn(Known choice);
    /// Abandons the waiting import and returns the names of its files.
    QStringList cancel();

Q_SIGNALS:
    /// Emitted if these channels already exist. Nothing is imported until goOn() is called.
    void known(const std::vector<QString> &channelIds);
    /// Reports that file `number` of `count` is being imported. Not emitted for a single file.
    void progressed(int number, int count);
    void finished(const millrace::ui::Importer::Outcome &outcome);

private:
    /// The remaining files and the results so far.
    struct Import
    {
        QStringList names; ///< Of `files`, without their directories.
        std::vector<authoring::PreparedImport> files;
        Outcome outcome;
        int done = 0; ///< The number of files before the remaining ones.
    };
    static Import examined(const QStringList &fileNames, const FolderReader &readFolder);
    authoring::ChannelNames existingChannels() const;
    void confirmOrProceed(Import import);
    void next(const std::shared_ptr<Import> &import);
    std::vector<ChannelId> knownOf(const Import &import) const;

    ChannelService &m_channelService;
    const ConfigurationService &m_configurationService;
    QWidget *m_window;
    FolderReader m_readFolder;
    Import m_waiting;
};

} // namespace millrace::ui
