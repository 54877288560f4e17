// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/code_libraries.h"

#include "engine/base/literals.h"

#include <QUndoCommand>
#include <QUuid>

#include <algorithm>

namespace millrace::ui {

namespace {

QString newId()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces);
}

// "Base", or "Base 2" where that is taken, and so on.
template<typename T>
QString freeName(const std::vector<T> &items, const QString &base)
{
    const auto isTaken = [&](const QString &name) {
        return std::any_of(items.begin(), items.end(), [&](const T &item) {
            return item.name.compare(name, Qt::CaseInsensitive) == 0;
        });
    };
    QString name = base;
    for (int number = 2; isTaken(name); ++number)
        name = u"%1 %2"_s.arg(base).arg(number);
    return name;
}

template<typename T>
T *findById(std::vector<T> &items, const QString &id)
{
    const auto found = std::find_if(items.begin(), items.end(),
                                    [&](const T &item) { return item.id == id; });
    return found == items.end() ? nullptr : &*found;
}

// Returns the first template or library of `after` that differs, or an empty string if it only
// lacks the last libraries.
QString firstChangedId(const CodeLibraries::Libraries &before,
                       const CodeLibraries::Libraries &after)
{
    const auto [old, library] = std::ranges::mismatch(before, after);
    if (library == after.end())
        return {};
    if (old == before.end() || old->id != library->id)
        return library->id;
    const auto changed = std::ranges::mismatch(old->templates, library->templates).in2;
    return changed == library->templates.end() ? library->id : changed->id;
}

// These ignore what saving and a recovery copy change: the revision and the original element.
bool isSameTemplate(const CodeTemplate &first, const CodeTemplate &second)
{
    return first.id == second.id && first.name == second.name && first.code == second.code
        && first.contexts == second.contexts && first.type == second.type;
}

bool isSameLibrary(const CodeTemplateLibrary &first, const CodeTemplateLibrary &second)
{
    return first.name == second.name && first.description == second.description
        && first.includeNewChannels == second.includeNewChannels
        && first.enabledChannels == second.enabledChannels
        && first.disabledChannels == second.disabledChannels
        && std::ranges::equal(first.templates, second.templates, isSameTemplate);
}

CodeTemplateLibrary mergeLibraryParts(EditMerge &merge, const CodeTemplateLibrary &base,
                                      const CodeTemplateLibrary &ours,
                                      const CodeTemplateLibrary &theirs)
{
    CodeTemplateLibrary merged = theirs;
    const auto take = [&](auto member) {
        merged.*member = merge.value(ours.name, base.*member, ours.*member, theirs.*member);
    };
    take(&CodeTemplateLibrary::name);
    take(&CodeTemplateLibrary::description);
    take(&CodeTemplateLibrary::includeNewChannels);

    std::set<ChannelId> channels;
    for (const CodeTemplateLibrary *side : {&base, &ours}) {
        channels.insert(side->enabledChannels.begin(), side->enabledChannels.end());
        channels.insert(side->disabledChannels.begin(), side->disabledChannels.end());
    }
    for (const auto list :
         {&CodeTemplateLibrary::enabledChannels, &CodeTemplateLibrary::disabledChannels}) {
        for (const ChannelId &id : channels) {
            if (merge.value(ours.name, (base.*list).contains(id), (ours.*list).contains(id),
                            (theirs.*list).contains(id)))
                (merged.*list).insert(id);
            else
                (merged.*list).erase(id);
        }
    }

    merged.templates = merge.list<CodeTemplate>(
        {&CodeTemplate::id, &CodeTemplate::name, isSameTemplate}, base.templates, ours.templates,
        theirs.templates);
    return merged;
}

constexpr char newFunction[] = "/**\n * What it does, in a sentence.\n */\nfunction "
                               "newFunction(value) {\n    return value;\n}\n";

} // namespace

CodeTemplateLibrary *findLibrary(CodeLibraries::Libraries &libraries, const QString &id)
{
    return findById(libraries, id);
}

CodeTemplate *findTemplate(CodeLibraries::Libraries &libraries, const QString &id)
{
    for (CodeTemplateLibrary &library : libraries) {
        if (CodeTemplate *found = findById(library.templates, id))
            return found;
    }
    return nullptr;
}

class CodeLibraries::EditCommand : public QUndoCommand
{
public:
    EditCommand(CodeLibraries &owner, const QString &text, Libraries after, QString mergeKey)
        : QUndoCommand(text), m_owner(owner), m_before(owner.m_libraries),
          m_after(std::move(after)), m_mergeKey(std::move(mergeKey)), m_round(owner.m_round)
    {}

    void redo() override
    {
        m_owner.apply(m_after);
        if (std::exchange(m_wasApplied, true))
            Q_EMIT m_owner.replayed(firstChangedId(m_before, m_after));
    }
    void undo() override
    {
        m_owner.endMerging();
        m_owner.apply(m_before);
        Q_EMIT m_owner.replayed(firstChangedId(m_after, m_before));
    }
    int id() const override { return m_mergeKey.isEmpty() ? -1 : 1; }
    bool mergeWith(const QUndoCommand *next) override
    {
        const auto *other = static_cast<const EditCommand *>(next);
        if (other->m_mergeKey != m_mergeKey || other->m_round != m_round)
            return false;
        m_after = other->m_after;
        setObsolete(m_before == m_after); // The edits cancel out.
        return true;
    }

private:
    CodeLibraries &m_owner;
    const Libraries m_before;
    Libraries m_after;
    const QString m_mergeKey;
    const int m_round;
    bool m_wasApplied = false;
};

CodeLibraries::CodeLibraries(ConfigurationService &configurationService, QObject *parent)
    : QObject(parent), m_configurationService(configurationService),
      m_libraries(configurationService.codeTemplateLibraries()), m_base(m_libraries)
{
    // Undo can take back the edit that was in conflict.
    connect(this, &CodeLibraries::replayed, this, [this] { followStored(); }, Qt::QueuedConnection);
    connect(&m_saving, &QFutureWatcherBase::finished, this, &CodeLibraries::saveFinished);
}

const CodeTemplateLibrary *CodeLibraries::library(const QString &id) const
{
    return findLibrary(const_cast<Libraries &>(m_libraries), id);
}

const CodeTemplate *CodeLibraries::codeTemplate(const QString &id) const
{
    return findTemplate(const_cast<Libraries &>(m_libraries), id);
}

const CodeTemplateLibrary *CodeLibraries::libraryOf(const QString &templateId) const
{
    for (const CodeTemplateLibrary &library : m_libraries) {
        if (std::any_of(library.templates.begin(), library.templates.end(),
                        [&](const CodeTemplate &one) { return one.id == templateId; }))
            return &library;
    }
    return nullptr;
}

void CodeLibraries::followStored(OnConflict choice)
{
    if (isSaving())
        return;
    const Libraries stored = m_configurationService.codeTemplateLibraries();
    if (isSameVersion(stored, m_base))
        return setConflicts({});

    EditMerge merge;
    const Libraries merged = merge.list<CodeTemplateLibrary>(
        {&CodeTemplateLibrary::id, &CodeTemplateLibrary::name, isSameLibrary,
         std::bind_front(mergeLibraryParts, std::ref(merge))},
        m_base, m_libraries, stored);
    if (merge.succeeds(choice))
        rebase(stored, merged);
    else
        setConflicts(merge.conflicts());
}

// The edits become one undo step, because earlier steps would take back the other change too.
void CodeLibraries::rebase(const Libraries &stored, const Libraries &edited)
{
    setConflicts({});
    m_undoStack.clear();
    m_base = stored;
    m_libraries = stored;
    if (edited == stored)
        apply(stored);
    else
        m_undoStack.push(new EditCommand(*this, tr("Change code templates"), edited, {}));
}

void CodeLibraries::setConflicts(const QStringList &names)
{
    if (std::exchange(m_conflicts, names) != names)
        Q_EMIT conflictsChanged();
}

void CodeLibraries::updateModified()
{
    const bool isModified = !isSameVersion(m_libraries, m_base);
    if (std::exchange(m_isModified, isModified) != isModified)
        Q_EMIT modifiedChanged();
}

QString CodeLibraries::outdatedLibraryId() const
{
    const Libraries now = m_configurationService.codeTemplateLibraries();
    const auto [loaded, stored] = std::ranges::mismatch(m_base, now, isSameLibrary);
    return loaded != m_base.end() ? loaded->id : stored != now.end() ? stored->id : QString();
}

void CodeLibraries::edit(const QString &text, const Change &change, const QString &mergeKey)
{
    Libraries edited = m_libraries;
    change(edited);
    if (edited != m_libraries)
        m_undoStack.push(new EditCommand(*this, text, std::move(edited), mergeKey));
}

void CodeLibraries::apply(const Libraries &libraries)
{
    m_libraries = libraries;
    Q_EMIT changed();
    updateModified();
}

QString CodeLibraries::addLibrary()
{
    CodeTemplateLibrary library;
    library.id = newId();
    library.name = freeName(m_libraries, tr("New library"));
    library.includeNewChannels = true;
    edit(tr("Add a library"), [&](Libraries &libraries) { libraries.push_back(library); });
    return library.id;
}

QString CodeLibraries::addTemplate(const QString &libraryId)
{
    const CodeTemplateLibrary *owner = library(libraryId);
    if (!owner)
        return {};
    CodeTemplate added;
    added.id = newId();
    added.name = freeName(owner->templates, tr("New template"));
    added.code = newFunction;
    added.contexts = allCodeContexts();
    edit(tr("Add a code template"), [&](Libraries &libraries) {
        findLibrary(libraries, libraryId)->templates.push_back(added);
    });
    return added.id;
}

QString CodeLibraries::duplicateTemplate(const QString &id)
{
    const CodeTemplate *original = codeTemplate(id);
    if (!original)
        return {};
    const QString libraryId = libraryOf(id)->id;
    CodeTemplate copy = *original;
    copy.id = newId();
    copy.name = freeName(libraryOf(id)->templates, tr("%1 copy").arg(original->name));
    copy.revision = 1;
    copy.document = {};
    edit(tr("Duplicate a code template"), [&](Libraries &libraries) {
        std::vector<CodeTemplate> &templates = findLibrary(libraries, libraryId)->templates;
        const auto at = std::find_if(templates.begin(), templates.end(),
                                     [&](const CodeTemplate &one) { return one.id == id; });
        templates.insert(std::next(at), copy);
    });
    return copy.id;
}

QString CodeLibraries::importTemplates(const QString &libraryId,
                                       std::vector<CodeTemplate> templates, Known known)
{
    QString first;
    edit(tr("Import code templates"), [&](Libraries &libraries) {
        CodeTemplateLibrary *const owner = findLibrary(libraries, libraryId);
        for (CodeTemplate &taken : templates) {
            CodeTemplate *const same = findTemplate(libraries, taken.id);
            if (same && known == Known::Copy) {
                taken.id = newId();
                taken.revision = 1;
                taken.name = tr("%1 copy").arg(taken.name);
                taken.document = {}; // It holds the original's ID, revision and dates.
            }
            if (first.isEmpty())
                first = taken.id;
            if (same && known == Known::Replace) {
                const QString id = same->id;
                std::vector<CodeTemplate> others; // Includes templates added by this import.
                for (const CodeTemplateLibrary &library : libraries) {
                    if (std::any_of(library.templates.begin(), library.templates.end(),
                                    [&id](const CodeTemplate &one) { return one.id == id; }))
                        others = library.templates;
                }
                std::erase_if(others, [&id](const CodeTemplate &one) { return one.id == id; });
                taken.name = freeName(others, taken.name);
                *same = taken;
            } else if (owner) {
                taken.name = freeName(owner->templates, taken.name);
                owner->templates.push_back(taken);
            }
        }
    });
    return first;
}

void CodeLibraries::remove(const QString &id)
{
    const bool isLibrary = library(id);
    edit(isLibrary ? tr("Delete a library") : tr("Delete a code template"),
         [&](Libraries &libraries) {
             std::erase_if(libraries, [&](const CodeTemplateLibrary &one) { return one.id == id; });
             for (CodeTemplateLibrary &one : libraries)
                 std::erase_if(one.templates, [&](const CodeTemplate &codeTemplate) {
                     return codeTemplate.id == id;
                 });
         });
}

void CodeLibraries::save()
{
    if (isSaving())
        return;
    endMerging();
    followStored();
    if (!m_conflicts.isEmpty()) {
        Q_EMIT saveFailed({ErrorCode::Conflict, tr("The code templates were changed elsewhere.")});
        return;
    }
    m_sent = m_libraries;
    m_saving.setFuture(m_configurationService.saveCodeTemplateLibraries(m_libraries, m_base));
}

void CodeLibraries::saveFinished()
{
    const Result<void> outcome = m_saving.result();
    const Libraries sent = *std::exchange(m_sent, std::nullopt);
    const bool isOutdated = !outcome && outcome.error().code == ErrorCode::Conflict
        && !isSameVersion(m_configurationService.codeTemplateLibraries(), m_base);
    if (isOutdated)
        return save();

    if (outcome) {
        m_base = sent;
        updateModified(); // Edits made during the save remain unsaved.
        Q_EMIT saved();
    } else {
        Q_EMIT saveFailed(outcome.error());
    }
    followStored();
}

void CodeLibraries::reload()
{
    const Libraries stored = m_configurationService.codeTemplateLibraries();
    rebase(stored, stored);
}

void CodeLibraries::recover(const Libraries &base, const Libraries &edited)
{
    rebase(base, edited);
    followStored();
}

} // namespace millrace::ui

#include "moc_code_libraries.cpp"
