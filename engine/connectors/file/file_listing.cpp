// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_listing.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/net/files/temporary_file.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <climits>
#include <set>

namespace millrace {

namespace {

QString patternOf(const QString &wildcards)
{
    QString pattern;
    for (const QChar c : wildcards) {
        if (c == QLatin1Char('*'))
            pattern += QLatin1String(".*");
        else if (c == QLatin1Char('?'))
            pattern += QLatin1Char('.');
        else
            pattern += QRegularExpression::escape(QString(c));
    }
    return pattern;
}

// Returns `name` with another extension of the same length and case, if its own marks it as
// unfinished. WinSCP uploads to ".filepart", and many other programs to ".part".
std::optional<QString> disguisedIfUnfinished(QString name)
{
    for (const char *suffix : {".filepart", ".part", temporarySuffix}) {
        if (!name.endsWith(QLatin1String(suffix), Qt::CaseInsensitive))
            continue;
        for (qsizetype at = name.lastIndexOf(u'.') + 1; at < name.size(); ++at)
            name[at] = QChar(name[at].unicode() + 1);
        return name;
    }
    return std::nullopt;
}

void sortFiles(std::vector<FoundFile> &files, FileOrder order)
{
    const auto byName = [](const FoundFile &a, const FoundFile &b) {
        const int difference = QString::fromUtf8(a.name).compare(QString::fromUtf8(b.name),
                                                                 Qt::CaseInsensitive);
        return difference != 0 ? difference < 0 : a.name < b.name;
    };
    switch (order) {
    case FileOrder::ByName: std::sort(files.begin(), files.end(), byName); break;
    case FileOrder::ByDate:
        std::sort(files.begin(), files.end(), [&byName](const FoundFile &a, const FoundFile &b) {
            return a.state.modified != b.state.modified ? a.state.modified < b.state.modified
                                                        : byName(a, b);
        });
        break;
    case FileOrder::BySize:
        std::sort(files.begin(), files.end(), [&byName](const FoundFile &a, const FoundFile &b) {
            return a.state.size != b.state.size ? a.state.size < b.state.size : byName(a, b);
        });
        break;
    }
}

} // namespace

QString fileNameText(const QByteArray &path)
{
    return QString::fromUtf8(path);
}

QByteArray withBytesOfName(QByteArray text, const QByteArray &name)
{
    return name.isValidUtf8() ? text : text.replace(fileNameText(name).toUtf8(), name);
}

Result<NameFilter> NameFilter::wildcards(const QString &text)
{
    QStringList patterns;
    for (const QString &part : text.split(QLatin1Char(',')))
        patterns.append(u"(?s)"_s + patternOf(part.trimmed()));
    return anyOf(patterns);
}

Result<NameFilter> NameFilter::expression(const QString &text)
{
    return anyOf({text});
}

Result<NameFilter> NameFilter::anyOf(const QStringList &expressions)
{
    NameFilter filter;
    for (const QString &text : expressions) {
        const Result<JavaRegex> pattern = JavaRegex::compile(text);
        if (!pattern)
            return Error{ErrorCode::Invalid,
                         u"fileFilter is not a regular expression: %1 (%2)"_s.arg(
                             text, pattern.error().message)};
        filter.m_patterns.push_back(*pattern);
    }
    return filter;
}

bool NameFilter::matches(const QByteArray &name) const
{
    const QString text = fileNameText(name);
    const std::optional<QString> disguised = disguisedIfUnfinished(text);
    return std::ranges::any_of(m_patterns, [&](const JavaRegex &pattern) {
        const auto accepts = [&pattern](const QString &candidate) {
            const Result<bool> result = pattern.matches(candidate);
            return result && *result; // If matching fails, the file is left alone.
        };
        return accepts(text) && !(disguised && accepts(*disguised));
    });
}

Result<std::vector<FoundFile>> listFiles(FileSystem &fileSystem, const QByteArray &folder,
                                         const NameFilter &filter, const ListingOptions &options)
{
    std::vector<FoundFile> all;
    std::vector<QByteArray> waiting = {folder}; // A stack.
    std::set<QByteArray> seen; // Guards against link cycles.
    if (options.recursion == Recursion::On)
        seen.insert(fileSystem.folderIdentity(folder));
    while (!waiting.empty()) {
        const QByteArray current = waiting.back();
        waiting.pop_back();
        const auto entries = fileSystem.list(current);
        if (!entries && (current == folder || fileSystem.isOutage(entries.error())))
            return entries.error();
        if (!entries) { // Deleted or inaccessible; continue with the other folders.
            Log::warning("connector.file", u"A folder was skipped"_s,
                         {Log::confidential("reason", entries.error().message)});
            continue;
        }
        std::vector<FoundFile> files;
        std::vector<QByteArray> folders;
        for (const FileEntry &entry : *entries) {
            FoundFile file{current, entry.name, entry.state, entry.variables};
            if (entry.isFolder) {
                if (options.recursion == Recursion::On && file.path().size() < PATH_MAX
                    && !options.skippedFolders.contains(entry.name)
                    && seen.insert(fileSystem.folderIdentity(file.path())).second)
                    folders.push_back(file.path());
            } else if (!(options.dotFiles == DotFiles::Ignored && entry.name.startsWith('.'))
                       && filter.matches(entry.name)
                       && (!entry.hasState || options.sizes.contains(file.state.size))) {
                files.push_back(std::move(file));
            }
        }
        sortFiles(files, options.order);
        all.insert(all.end(), std::make_move_iterator(files.begin()),
                   std::make_move_iterator(files.end()));
        std::sort(folders.begin(), folders.end(), std::greater<>());
        waiting.insert(waiting.end(), folders.begin(), folders.end());
    }
    return all;
}

} // namespace millrace
