// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/config/code_template.h"

#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QUuid>

#include <algorithm>
#include <array>
#include <functional>

namespace millrace {

namespace {

constexpr std::array<std::pair<const char *, CodeContext>, 15> contextNames{{
    {"GLOBAL_DEPLOY", CodeContext::GlobalDeploy},
    {"GLOBAL_UNDEPLOY", CodeContext::GlobalUndeploy},
    {"GLOBAL_PREPROCESSOR", CodeContext::GlobalPreprocessor},
    {"GLOBAL_POSTPROCESSOR", CodeContext::GlobalPostprocessor},
    {"CHANNEL_DEPLOY", CodeContext::Deploy},
    {"CHANNEL_UNDEPLOY", CodeContext::Undeploy},
    {"CHANNEL_PREPROCESSOR", CodeContext::Preprocessor},
    {"CHANNEL_POSTPROCESSOR", CodeContext::Postprocessor},
    {"CHANNEL_ATTACHMENT", CodeContext::Attachment},
    {"CHANNEL_BATCH", CodeContext::Batch},
    {"SOURCE_RECEIVER", CodeContext::SourceReceiver},
    {"SOURCE_FILTER_TRANSFORMER", CodeContext::SourceFilterTransformer},
    {"DESTINATION_FILTER_TRANSFORMER", CodeContext::DestinationFilterTransformer},
    {"DESTINATION_DISPATCHER", CodeContext::DestinationDispatcher},
    {"DESTINATION_RESPONSE_TRANSFORMER", CodeContext::ResponseTransformer},
}};

void appendRunnable(std::vector<CodeTemplate> &result, const CodeTemplateLibrary &library)
{
    for (const CodeTemplate &codeTemplate : library.templates) {
        if (codeTemplate.type == CodeTemplateType::DragAndDropCode)
            continue;
        result.push_back({u"%1 / %2"_s.arg(library.name, codeTemplate.name), codeTemplate.code,
                          codeTemplate.contexts, codeTemplate.id, codeTemplate.type});
    }
}

void mergeTemplates(std::vector<CodeTemplate> &templates, const std::vector<CodeTemplate> &others)
{
    for (const CodeTemplate &other : others) {
        const auto known = std::find_if(
            templates.begin(), templates.end(),
            [&](const CodeTemplate &one) { return one.id == other.id; });
        if (other.isReference())
            continue;
        if (known == templates.end())
            templates.push_back(other);
        else
            *known = other;
    }
}

template<typename T>
const T *withId(const std::vector<T> &items, const QString &id)
{
    const auto found = std::find_if(items.begin(), items.end(),
                                    [&id](const T &item) { return item.id == id; });
    return found == items.end() ? nullptr : &*found;
}

// Appends a number to a name that is already taken.
template<typename T>
QString freeName(const std::vector<T> &items, const QString &id, const QString &name)
{
    const auto isTaken = [&](const QString &wanted) {
        return std::any_of(items.begin(), items.end(), [&](const T &item) {
            return item.id != id && item.name.toCaseFolded() == wanted.toCaseFolded();
        });
    };
    QString free = name;
    for (int number = 2; isTaken(free); ++number)
        free = u"%1 (%2)"_s.arg(name).arg(number);
    return free;
}

bool runsTheSame(const CodeTemplate &a, const CodeTemplate &b)
{
    return a.code == b.code && a.contexts == b.contexts && a.type == b.type;
}

// A library edited on two servers can have the same revision but different code. Both are kept: the
// imported one gets the original ID plus this mark and a hash of its content, so importing it again
// yields the same ID.
constexpr QLatin1Char versionMark('~');

QString originalId(const QString &libraryId)
{
    return libraryId.section(versionMark, 0, 0);
}

CodeTemplateLibrary versionOf(CodeTemplateLibrary library)
{
    QCryptographicHash hash(QCryptographicHash::Sha1);
    for (const CodeTemplate &codeTemplate : library.templates) {
        hash.addData(codeTemplate.id.toUtf8() + '\0' + codeTemplate.code + '\0'
                     + char('0' + int(codeTemplate.type)));
        for (const CodeContext context : codeTemplate.contexts)
            hash.addData(codeContextName(context));
    }
    library.id = originalId(library.id) + versionMark
        + QString::fromLatin1(hash.result().toHex().first(8));
    library.includeNewChannels = false;
    library.disabledChannels.clear();
    return library;
}

// Returns the name of the first template whose code differs from ours at the same revision.
std::optional<QString> nameOfOtherCode(const CodeTemplateLibrary &library,
                                       const CodeTemplateLibrary &ours)
{
    for (const CodeTemplate &codeTemplate : library.templates) {
        const CodeTemplate *const known = withId(ours.templates, codeTemplate.id);
        if (known && !codeTemplate.isReference() && codeTemplate.revision == known->revision
            && !runsTheSame(codeTemplate, *known))
            return codeTemplate.name;
    }
    return std::nullopt;
}

// A channel may use only one version of a library.
void switchOffOtherVersions(std::vector<CodeTemplateLibrary> &libraries,
                            const CodeTemplateLibrary &of)
{
    for (CodeTemplateLibrary &library : libraries) {
        if (library.id == of.id || originalId(library.id) != originalId(of.id))
            continue;
        for (const ChannelId &channel : of.enabledChannels) {
            if (library.isEnabledFor(channel))
                library.setEnabledFor(channel, false);
        }
    }
}

// Gives a new, reproducible ID to each template that belongs to another library.
CodeTemplateLibrary withOwnIds(CodeTemplateLibrary bundled,
                               const std::vector<CodeTemplateLibrary> &libraries)
{
    for (CodeTemplate &codeTemplate : bundled.templates) {
        const bool isUsedByOther = std::any_of(
            libraries.begin(), libraries.end(), [&](const CodeTemplateLibrary &library) {
                return library.id != bundled.id && withId(library.templates, codeTemplate.id);
            });
        if (isUsedByOther)
            codeTemplate.id = QUuid::createUuidV5(QUuid(),
                                                  bundled.id + QLatin1Char('/') + codeTemplate.id)
                                  .toString(QUuid::WithoutBraces);
    }
    return bundled;
}

// Returns the templates of a bundled library with conflicts against `known` resolved.
std::vector<CodeTemplate> fittingTemplates(const CodeTemplateLibrary &bundled,
                                           const CodeTemplateLibrary *known, QStringList &notes)
{
    std::vector<CodeTemplate> all = known ? known->templates : std::vector<CodeTemplate>();
    std::vector<CodeTemplate> fitting;
    for (CodeTemplate codeTemplate : bundled.templates) {
        if (codeTemplate.isReference())
            continue;
        const CodeTemplate *const before = withId(all, codeTemplate.id);
        if (before && codeTemplate.revision < before->revision) {
            if (codeTemplate.name != before->name || !runsTheSame(codeTemplate, *before)) {
                notes += u"The code template \"%1\" of the library \"%2\" was not replaced: it "
                         "has revision %3, and the file has the older revision %4"_s
                             .arg(before->name, bundled.name)
                             .arg(before->revision)
                             .arg(codeTemplate.revision);
            }
            continue;
        }
        if (codeTemplate.name.trimmed().isEmpty())
            codeTemplate.name = codeTemplate.id;
        codeTemplate.name = freeName(all, codeTemplate.id, codeTemplate.name);
        std::erase_if(all, [&](const CodeTemplate &one) { return one.id == codeTemplate.id; });
        all.push_back(codeTemplate);
        fitting.push_back(std::move(codeTemplate));
    }
    return fitting;
}

Result<void> checkTemplates(const CodeTemplateLibrary &library, std::set<QString> &ids)
{
    std::set<QString> names;
    for (const CodeTemplate &codeTemplate : library.templates) {
        if (codeTemplate.id.isEmpty() || codeTemplate.name.trimmed().isEmpty())
            return Error{ErrorCode::Invalid,
                         u"A code template of the library \"%1\" needs a name"_s.arg(library.name)};
        if (!ids.insert(codeTemplate.id).second)
            return Error{ErrorCode::Invalid,
                         u"The code template \"%1\" (id %2) occurs twice"_s.arg(codeTemplate.name,
                                                                                codeTemplate.id)};
        if (!names.insert(codeTemplate.name.toCaseFolded()).second)
            return Error{ErrorCode::Invalid,
                         u"The library \"%1\" has two code templates named \"%2\""_s.arg(
                             library.name, codeTemplate.name)};
    }
    return {};
}

} // namespace

QByteArray codeContextName(CodeContext context)
{
    const auto found = std::find_if(contextNames.begin(), contextNames.end(),
                                    [&](const auto &row) { return row.second == context; });
    return found == contextNames.end() ? QByteArray() : QByteArray(found->first);
}

std::optional<CodeContext> codeContextFromName(QByteArrayView name)
{
    const auto found = std::find_if(contextNames.begin(), contextNames.end(),
                                    [&](const auto &row) { return name == row.first; });
    return found == contextNames.end() ? std::nullopt : std::optional(found->second);
}

const std::set<CodeContext> &allCodeContexts()
{
    static const std::set<CodeContext> all = [] {
        std::set<CodeContext> contexts;
        for (const auto &row : contextNames)
            contexts.insert(row.second);
        return contexts;
    }();
    return all;
}

bool CodeTemplateLibrary::isEnabledFor(const ChannelId &channel) const
{
    return enabledChannels.contains(channel)
        || (includeNewChannels && !disabledChannels.contains(channel));
}

void CodeTemplateLibrary::setEnabledFor(const ChannelId &channel, bool on)
{
    enabledChannels.erase(channel);
    disabledChannels.erase(channel);
    (on ? enabledChannels : disabledChannels).insert(channel);
}

std::vector<CodeTemplate> codeTemplatesOf(const ChannelId &channel,
                                          const std::vector<CodeTemplateLibrary> &libraries)
{
    std::vector<CodeTemplate> result;
    for (const CodeTemplateLibrary &library : libraries) {
        if (library.isEnabledFor(channel))
            appendRunnable(result, library);
    }
    return result;
}

std::vector<CodeTemplate> codeTemplatesOf(const std::vector<CodeTemplateLibrary> &libraries)
{
    std::vector<CodeTemplate> result;
    for (const CodeTemplateLibrary &library : libraries)
        appendRunnable(result, library);
    return result;
}

void mergeLibraries(std::vector<CodeTemplateLibrary> &libraries,
                    const std::vector<CodeTemplateLibrary> &others)
{
    for (const CodeTemplateLibrary &other : others) {
        const auto known = std::find_if(
            libraries.begin(), libraries.end(),
            [&](const CodeTemplateLibrary &one) { return one.id == other.id; });
        if (known == libraries.end()) {
            libraries.push_back(other);
            std::erase_if(libraries.back().templates, std::mem_fn(&CodeTemplate::isReference));
            continue;
        }
        known->name = other.name;
        known->description = other.description;
        known->revision = std::max(known->revision, other.revision);
        mergeTemplates(known->templates, other.templates);
        for (const ChannelId &id : other.enabledChannels) {
            known->enabledChannels.insert(id);
            known->disabledChannels.erase(id);
        }
        for (const ChannelId &id : other.disabledChannels) {
            if (!known->enabledChannels.contains(id))
                known->disabledChannels.insert(id);
        }
    }
}

QStringList mergeBundledLibraries(std::vector<CodeTemplateLibrary> &libraries,
                                  const std::vector<CodeTemplateLibrary> &others)
{
    QStringList notes;
    for (const CodeTemplateLibrary &bundled : others) {
        CodeTemplateLibrary other = withOwnIds(bundled, libraries);
        const CodeTemplateLibrary *known = withId(libraries, other.id);
        const std::optional<QString> changed = known ? nameOfOtherCode(other, *known)
                                                     : std::nullopt;
        const CodeTemplateLibrary version = versionOf(bundled);
        // Ours may have changed since an earlier import.
        if (changed || withId(libraries, version.id)) {
            other = withOwnIds(version, libraries);
            known = withId(libraries, other.id);
        }
        if (known && other.revision < known->revision) {
            if (other.name != known->name || other.description != known->description) {
                notes += u"The code template library \"%1\" keeps its name and description: it "
                         "has revision %2, and the file has the older revision %3"_s
                             .arg(known->name)
                             .arg(known->revision)
                             .arg(other.revision);
            }
            other.name = known->name;
            other.description = known->description;
        }
        const QString name = freeName(libraries, other.id, other.name);
        if (changed) {
            notes += u"The code template library \"%1\" was imported separately as "
                     "\"%2\", for its channel only: its code template \"%3\" has "
                     "the same revision but different code"_s.arg(bundled.name, name, *changed);
        } else if (name != other.name) {
            notes += u"The code template library \"%1\" was renamed to \"%2\" "
                     "because its name is in use"_s.arg(other.name, name);
        }
        other.name = name;
        other.templates = fittingTemplates(other, known, notes);
        switchOffOtherVersions(libraries, other);
        mergeLibraries(libraries, {other});
    }
    return notes;
}

QStringList mergeReviewedLibrary(std::vector<CodeTemplateLibrary> &libraries,
                                 const CodeTemplateLibrary &other)
{
    for (CodeTemplateLibrary &library : libraries) {
        if (library.id == other.id && other.includeNewChannels)
            library.includeNewChannels = true;
    }
    return mergeBundledLibraries(libraries, {other});
}

Result<void> checkLibraries(const std::vector<CodeTemplateLibrary> &libraries)
{
    std::set<QString> ids;
    std::set<QString> names;
    for (const CodeTemplateLibrary &library : libraries) {
        if (library.id.isEmpty() || library.name.trimmed().isEmpty())
            return Error{ErrorCode::Invalid, u"A code template library needs a name"_s};
        if (!ids.insert(library.id).second || !names.insert(library.name.toCaseFolded()).second)
            return Error{
                ErrorCode::Invalid,
                u"There is already a code template library named \"%1\""_s.arg(library.name)};
    }
    ids.clear();
    for (const CodeTemplateLibrary &library : libraries)
        RETURN_IF_ERROR(checkTemplates(library, ids));
    return {};
}

} // namespace millrace
