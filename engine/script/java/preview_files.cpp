// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/java/preview_files.h"

#include "engine/script/host/native_arguments.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/run_resources.h"
#include "engine/script/trace/tracing.h"

#include <QDateTime>
#include <QDir>

#include <cstring>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr qint64 maxRecordedFileBytes = 16 << 20;
constexpr qint64 maxSkippedBytes = 256 << 20; // For each message.

CallAnswer fileError(int number)
{
    return {.error = QLatin1String(::strerrorname_np(number))};
}

int errorNumberOf(const CallAnswer &answer)
{
    for (int number = 1; number <= EHWPOISON; ++number) {
        if (answer.error == QLatin1String(::strerrorname_np(number)))
            return number;
    }
    return EIO;
}

CallAnswer realContent(const QFileInfo &info)
{
    if (info.exists() && !info.isFile())
        return fileError(info.isDir() ? EISDIR : EINVAL);
    if (info.size() > maxRecordedFileBytes)
        return fileError(EFBIG);
    QFile file(info.filePath());
    if (!file.open(QIODevice::ReadOnly))
        return fileError(info.exists() ? EACCES : ENOENT);
    return {.body = file.read(maxRecordedFileBytes)};
}

CallAnswer realInfo(const QFileInfo &info)
{
    if (!info.exists())
        return {.status = u"none"_s};
    return {.status = info.isDir() ? u"folder"_s : u"file"_s,
            .count = info.size(),
            .modified = info.lastModified().toMSecsSinceEpoch()};
}

CallAnswer realNames(const QFileInfo &info)
{
    if (!info.isDir())
        return fileError(ENOTDIR);
    const QDir::Filters all = QDir::AllEntries | QDir::NoDotAndDotDot | QDir::Hidden | QDir::System;
    return {.lines = QDir(info.filePath()).entryList(all, QDir::Name)};
}

// One call of a file function. A method that returns nothing has left an exception pending.
class PreviewFileCall
{
public:
    using Kind = OutsideCall::Kind;
    using File = SkippedFiles::File;

    PreviewFileCall(JSContext *context, int argc, JSValueConst *argv)
        : m_context(context), m_host(Host::of(context)), m_arguments(context, argc, argv),
          m_skipped(traceOf(m_host)->skippedFiles())
    {}

    JSValue openFile(const QString &path)
    {
        const std::optional<QString> mode = m_arguments.text(1);
        if (!mode)
            return JS_EXCEPTION;
        if (*mode == u"read")
            return openForReading(path);
        if (!skipsWrites(m_context, SideEffect::Files))
            return JS_UNDEFINED;

        const File *known = find(path);
        if (*mode == u"new" && known && known->state != File::State::Removed)
            return JS_NewInt32(m_context, -EEXIST);

        const bool appends = *mode == u"append";
        if (!appends || !known || known->state != File::State::Written)
            m_skipped.files[path] = {.origin = appends && !known ? path : QString()};
        const std::optional<int> handle = m_host.resources().add(
            Descriptor(::open("/dev/null", O_WRONLY | O_CLOEXEC)));
        if (!handle)
            return JS_NewInt32(m_context, -EMFILE);

        m_skipped.streams[*handle] = {
            path, listSkippedWrite(m_context, {appends ? Kind::Append : Kind::Write, path})};
        return JS_NewInt32(m_context, *handle);
    }

    JSValue writeHandle()
    {
        const std::optional<double> handle = m_arguments.number(0);
        const auto stream = m_skipped.streams.find(int(handle.value_or(0)));
        if (stream == m_skipped.streams.end() || m_host.resources().descriptor(stream->first) < 0)
            return handle ? JS_UNDEFINED : JS_EXCEPTION;
        const std::optional<QByteArray> bytes = m_arguments.bytes(1);
        if (!bytes)
            return JS_EXCEPTION;
        if ((m_skipped.bytesWritten += bytes->size()) > maxSkippedBytes) {
            return throwJava(m_context, "java.io.IOException",
                             u"A preview can skip writes of only 256 MB"_s);
        }
        m_skipped.files[stream->second.path].content += *bytes;
        traceOf(m_host)->appendToCall(stream->second.listedCall, *bytes);
        return JS_TRUE;
    }

    JSValue fileInfo(const QString &path)
    {
        const File *file = find(path);
        // Scripts ask for a Windows path to tell the system. If it is not mapped, it is not found.
        if (!file && !m_host.environment().access.pathMap().toLocal(path)
            && !traceOf(m_host)->calls().has({Kind::Exists, path}))
            return JS_NULL;

        std::optional<CallAnswer> answer = CallAnswer();
        if (const QString real = file ? file->origin : path; !real.isEmpty())
            answer = ask(Kind::Exists, real, realInfo);
        if (!answer)
            return JS_EXCEPTION;
        if (file ? file->state == File::State::Removed : answer->status == u"none")
            return JS_NULL;

        const bool isFolder = answer->status == u"folder"
            || (file && file->state == File::State::Folder);
        return js::newArray(
            m_context,
            {JS_NewString(m_context, isFolder ? "folder" : "file"),
             JS_NewInt64(m_context, answer->count + (file ? file->content.size() : 0)),
             JS_NewInt64(m_context, answer->modified), JS_TRUE, JS_TRUE,
             JS_NewBool(m_context, isFolder)});
    }

    JSValue listFolder(const QString &path)
    {
        const std::optional<CallAnswer> answer = ask(Kind::List, path, realNames);
        if (!answer)
            return JS_EXCEPTION;

        const File *folder = find(path);
        bool exists = answer->error.isEmpty() || (folder && folder->state == File::State::Folder);
        std::set<QString> names(answer->lines.begin(), answer->lines.end());
        for (const auto &[other, file] : m_skipped.files) {
            if (other.section(u'/', 0, -2) != path)
                continue;
            if (file.state == File::State::Removed) {
                names.erase(other.section(u'/', -1));
            } else {
                names.insert(other.section(u'/', -1));
                exists = true;
            }
        }

        if (!exists)
            return JS_NULL;
        const JSValue list = JS_NewArray(m_context);
        uint32_t index = 0;
        for (const QString &name : names)
            JS_SetPropertyUint32(m_context, list, index++, js::newString(m_context, name));
        return list;
    }

    JSValue canonicalPath(const QString &path)
    {
        return js::newString(m_context, QDir::cleanPath(path));
    }

    JSValue makeFolder(const QString &path)
    {
        m_skipped.files[path] = {File::State::Folder};
        return skip({Kind::MakeFolder, path});
    }

    JSValue deletePath(const QString &path)
    {
        if (const File *file = find(path); file && file->state == File::State::Removed)
            return JS_NewInt32(m_context, -ENOENT);
        m_skipped.files[path] = {File::State::Removed};
        return skip({Kind::Delete, path});
    }

    JSValue setFileTime(const QString &path) { return skip({Kind::Touch, path}); }
    JSValue renamePath(const QString &path) { return transfer(Kind::Move, path); }
    JSValue copyFile(const QString &path) { return transfer(Kind::Copy, path); }

    // The names are numbered instead of random, so that a test can expect them.
    JSValue temporaryFile(const QString &folder)
    {
        const std::optional<QString> prefix = m_arguments.text(1);
        const std::optional<QString> suffix = prefix ? m_arguments.text(2) : std::nullopt;
        if (!suffix)
            return JS_EXCEPTION;
        const QString path = folder + u'/' + *prefix + QString::number(++m_skipped.temporaryFiles)
            + *suffix;
        m_skipped.files[path] = {};
        return js::newString(m_context, path);
    }

private:
    const File *find(const QString &path) const
    {
        const auto found = m_skipped.files.find(path);
        return found == m_skipped.files.end() ? nullptr : &found->second;
    }

    JSValue skip(const OutsideCall &call)
    {
        listSkippedWrite(m_context, call);
        return JS_NewInt32(m_context, 0);
    }

    JSValue transfer(Kind kind, const QString &from)
    {
        const std::optional<QString> to = m_arguments.text(1);
        if (!to)
            return JS_EXCEPTION;
        const File source = find(from) ? *find(from) : File{.origin = from};
        if (source.state == File::State::Removed)
            return JS_NewInt32(m_context, -ENOENT);
        if (kind == Kind::Move)
            m_skipped.files[from] = {File::State::Removed};
        m_skipped.files[*to] = source;
        return skip({kind, from + u" to "_s + *to});
    }

    std::optional<CallAnswer> ask(Kind kind, const QString &path,
                                  CallAnswer (*real)(const QFileInfo &))
    {
        return answerCall(
            m_context, SideEffect::Files, {kind, path}, [&]() -> std::optional<CallAnswer> {
                const std::optional<QByteArray> local = localPath(m_context, path.toUtf8());
                if (!local || !checkFileAccess(m_context, *local, FileUse::Read))
                    return std::nullopt;
                return real(QFileInfo(QFile::decodeName(*local)));
            });
    }

    // The script gets a file in memory, on which the real functions for handles work.
    JSValue openForReading(const QString &path)
    {
        const File *known = find(path);
        if (known && known->state != File::State::Written)
            return JS_NewInt32(m_context, known->state == File::State::Folder ? -EISDIR : -ENOENT);

        const File file = known ? *known : File{.origin = path};
        const std::optional<CallAnswer> answer = file.origin.isEmpty()
            ? CallAnswer()
            : ask(Kind::Read, file.origin, realContent);
        if (!answer)
            return JS_EXCEPTION;

        const bool isCreatedByAppending = known && file.origin == path
            && answer->error == u"ENOENT";
        if (!answer->error.isEmpty() && !isCreatedByAppending)
            return JS_NewInt32(m_context, -errorNumberOf(*answer));

        const QByteArray content = answer->body + file.content;
        Descriptor memory(::memfd_create("preview", MFD_CLOEXEC));
        if (!memory.isOpen()
            || ::pwrite(memory.get(), content.constData(), size_t(content.size()), 0)
                != content.size())
            return JS_NewInt32(m_context, -EIO);
        return JS_NewInt32(m_context, m_host.resources().add(std::move(memory)).value_or(-EMFILE));
    }

    JSContext *const m_context;
    Host &m_host;
    const NativeArguments m_arguments;
    SkippedFiles &m_skipped;
};

// Calls `method` with the first argument, if `applies` to files in this preview.
template<bool (*applies)(JSContext *, SideEffect),
         JSValue (PreviewFileCall::*method)(const QString &)>
JSValue onPreviewPath(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    if (!applies(context, SideEffect::Files))
        return JS_UNDEFINED;
    const std::optional<QByteArray> path = NativeArguments(context, argc, argv).cString(0);
    return path ? (PreviewFileCall(context, argc, argv).*method)(QString::fromUtf8(*path))
                : JS_EXCEPTION;
}

JSValue writeSkippedHandle(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return skipsWrites(context, SideEffect::Files)
        ? PreviewFileCall(context, argc, argv).writeHandle()
        : JS_UNDEFINED;
}

} // namespace

void addPreviewFileFunctions(JSContext *context, JSValueConst object)
{
    using Call = PreviewFileCall;
    addNatives(context, object,
               {{"openFile", onPreviewPath<interceptsCalls, &Call::openFile>, 2},
                {"fileInfo", onPreviewPath<interceptsCalls, &Call::fileInfo>, 1},
                {"listFolder", onPreviewPath<interceptsCalls, &Call::listFolder>, 1},
                {"canonicalPath", onPreviewPath<interceptsCalls, &Call::canonicalPath>, 1},
                {"writeHandle", writeSkippedHandle, 2},
                {"makeFolder", onPreviewPath<skipsWrites, &Call::makeFolder>, 1},
                {"deletePath", onPreviewPath<skipsWrites, &Call::deletePath>, 1},
                {"setFileTime", onPreviewPath<skipsWrites, &Call::setFileTime>, 2},
                {"renamePath", onPreviewPath<skipsWrites, &Call::renamePath>, 2},
                {"copyFile", onPreviewPath<skipsWrites, &Call::copyFile>, 3},
                {"temporaryFile", onPreviewPath<skipsWrites, &Call::temporaryFile>, 3}});
}

} // namespace millrace
