// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Code templates (JavaScript shared between scripts) and their libraries. The types are plain
/// values and the functions are reentrant. Only checkLibraries() reports errors.

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

#include <QStringList>

#include <optional>
#include <set>
#include <vector>

namespace millrace {

/// The kind of script, which determines the available code templates and variables.
enum class CodeContext {
    None, ///< No code templates apply.
    GlobalDeploy,
    GlobalUndeploy,
    GlobalPreprocessor,
    GlobalPostprocessor,
    Deploy,
    Undeploy,
    Preprocessor,
    Postprocessor,
    Attachment,
    Batch,
    SourceReceiver,
    SourceFilterTransformer,
    DestinationFilterTransformer,
    DestinationDispatcher,
    ResponseTransformer
};

/// Returns the name used in channel files, such as "SOURCE_FILTER_TRANSFORMER", or an empty name
/// for None.
QByteArray codeContextName(CodeContext context);
/// The inverse of codeContextName(). Returns nothing for an unknown name.
std::optional<CodeContext> codeContextFromName(QByteArrayView name);
/// Returns all contexts except None.
const std::set<CodeContext> &allCodeContexts();

/// Function and CompiledCode templates run before the scripts of their contexts. DragAndDropCode is
/// a snippet for the editor and never runs.
enum class CodeTemplateType { Function, DragAndDropCode, CompiledCode };

/// A piece of JavaScript (UTF-8) and the contexts in which it is available.
struct CodeTemplate
{
    QString name;
    QByteArray code;
    std::set<CodeContext> contexts;
    QString id = {};
    CodeTemplateType type = CodeTemplateType::Function;
    int revision = 1;
    PropertyTree document = {}; ///< The original element; preserves unknown settings.

    /// Returns whether the file gave only the template's ID.
    bool isReference() const { return name.isEmpty() && code.isEmpty(); }
    bool operator==(const CodeTemplate &) const = default;
};

/// A group of code templates that is enabled for a set of channels.
struct CodeTemplateLibrary
{
    QString id;
    QString name;
    QString description;
    int revision = 1;
    bool includeNewChannels = false; ///< Enables all channels not in `disabledChannels`.
    std::set<ChannelId> enabledChannels;
    std::set<ChannelId> disabledChannels;
    std::vector<CodeTemplate> templates;
    PropertyTree document = {}; ///< The original element; preserves unknown settings.

    bool isEnabledFor(const ChannelId &channel) const;
    void setEnabledFor(const ChannelId &channel, bool on);
    bool operator==(const CodeTemplateLibrary &) const = default;
};

/// The ID of the library that collects the templates that are imported without one.
inline constexpr char looseTemplatesLibraryId[] = "imported-code-templates";

/// Returns the executable templates of the libraries enabled for `channel`, each renamed to
/// "library / template".
std::vector<CodeTemplate> codeTemplatesOf(const ChannelId &channel,
                                          const std::vector<CodeTemplateLibrary> &libraries);
/// Returns the executable templates of all libraries, for the global deploy and undeploy scripts.
std::vector<CodeTemplate> codeTemplatesOf(const std::vector<CodeTemplateLibrary> &libraries);

/// Merges the imported libraries `others` into `libraries`. A library with the same ID is replaced
/// but keeps its channels and the templates that the import lacks. A template that is referenced
/// without code is left unchanged.
void mergeLibraries(std::vector<CodeTemplateLibrary> &libraries,
                    const std::vector<CodeTemplateLibrary> &others);
/// Merges libraries that were bundled with a channel, resolving all conflicts: older revisions are
/// ignored, duplicate names get a number, and a template that belongs to another library gets a new
/// ID. Returns warnings for the user.
QStringList mergeBundledLibraries(std::vector<CodeTemplateLibrary> &libraries,
                                  const std::vector<CodeTemplateLibrary> &others);

/// Like mergeBundledLibraries(), but can also turn on `includeNewChannels` of an existing library.
QStringList mergeReviewedLibrary(std::vector<CodeTemplateLibrary> &libraries,
                                 const CodeTemplateLibrary &other);

/// Fails with Invalid if an ID, a library name, or a template name within a library is empty or not
/// unique.
Result<void> checkLibraries(const std::vector<CodeTemplateLibrary> &libraries);

} // namespace millrace
