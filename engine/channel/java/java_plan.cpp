// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/java/java_plan.h"

#include "engine/channel/compiled_channel.h"
#include "engine/channel/java/resource_files.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/jvm/java_installation.h"
#include "engine/model/script_text.h"

namespace millrace {

namespace {

ProblemLocation javaSettingLocation()
{
    return {{}, ProblemPart::Summary, u"java"_s};
}

ProblemLocation resourcesLocation()
{
    return {{}, ProblemPart::Summary, u"resources"_s};
}

class JavaPlanner
{
public:
    JavaPlanner(JavaMode mode, const ScriptAccess &access) : m_mode(mode), m_access(access) {}

    void addResource(const LibraryResource &resource)
    {
        if (!m_resourceIds.insert(resource.id).second)
            return;

        const QString where = u"Resource \"%1\""_s.arg(resource.name);
        const Result<ResourceLibraries> libraries = listLibraries(resource);
        if (!libraries) {
            if (m_mode != JavaMode::BuiltIn)
                m_report.error(ProblemKind::Java, resourcesLocation(), where,
                               libraries.error().message + u'.');
            return;
        }

        if (!libraries->exists && resource.id != defaultResourceId) {
            m_report
                .warning(ProblemKind::Java, resourcesLocation(), where,
                         u"the folder %1 does not exist."_s.arg(resource.directory))
                .cause = where;
        }

        if (libraries->files.isEmpty())
            return;
        if (m_classPath.files.isEmpty())
            m_firstResource = resource.name;
        m_classPath.files << libraries->files;
        m_classPath.files.removeDuplicates();
        if (resource.loadsParentFirst) // As in OIE, one such resource decides for all.
            m_classPath.order = ClassPath::Order::ParentFirst;
    }

    void addGlobalResources(const std::vector<LibraryResource> &resources)
    {
        for (const LibraryResource &resource : resources) {
            if (resource.isIncludedWithGlobalScripts)
                addResource(resource);
        }
    }

    // The warning about that resource then stands for the classes that it may have.
    void noteMissingResource() { m_lacksResource = true; }

    JavaPlan plan(const std::vector<JavaNeed> &all)
    {
        constexpr size_t maxWarnings = 20;
        const auto ofKind = [&all](std::initializer_list<JavaNeed::Kind> kinds) {
            std::vector<JavaNeed> found;
            std::ranges::copy_if(all, std::back_inserter(found), [&](const JavaNeed &need) {
                return std::ranges::count(kinds, need.kind) > 0;
            });
            return found;
        };

        std::vector<JavaNeed> needs = ofKind({JavaNeed::Kind::Class, JavaNeed::Kind::Driver});
        const std::vector<JavaNeed> libraryClasses = ofKind({JavaNeed::Kind::LibraryClass});
        const QString obstacle = whyNoJvm();

        // Code that only might need the JVM selects it if that causes no warning and replaces no
        // built-in library with a missing one.
        if (m_mode == JavaMode::Automatic && obstacle.isEmpty()
            && std::ranges::all_of(libraryClasses, isInstalled)) {
            std::ranges::copy_if(ofKind({JavaNeed::Kind::Doubt}), std::back_inserter(needs),
                                 isInstalled);
        }

        JavaPlan plan{chooseReason(needs)};
        JavaChoice &choice = plan.choice;
        const bool isRequired = m_mode == JavaMode::Jvm || hasLibraries();
        const bool isWanted = isRequired || std::ranges::any_of(needs, selectsJvm);
        choice.usesJvm = m_mode != JavaMode::BuiltIn && isWanted && obstacle.isEmpty();
        if (choice.usesJvm)
            plan.jvm = m_classPath;
        else if (isRequired)
            reportUnmetRequirement(obstacle);
        for (size_t i = 0, count = 0; i < needs.size() && count < maxWarnings; ++i) {
            const JavaNeed &need = needs[i];
            const QString advice = adviceFor(need, obstacle);
            const bool needsJar = m_mode != JavaMode::BuiltIn && !isInstalled(need)
                && !need.name.startsWith(u"com.mirth.") && !need.name.startsWith(u"java.");
            if (advice.isEmpty() || (needsJar && m_lacksResource))
                continue;
            ++count;
            ChannelProblem &warning = m_report.warning(
                ProblemKind::Java, need.location, need.where,
                u"%1 is not built in%2."_s.arg(subjectOf(need), advice));
            // The classes of one JAR file mostly start alike, as with com.example.lab.
            if (needsJar)
                warning.cause = need.name.section(u'.', 0, 2) + advice;
        }

        for (const JavaNeed &fault : ofKind({JavaNeed::Kind::Fault})) {
            // A library can replace the JDK's XSLT processor.
            if (!hasLibraries() || !fault.name.endsWith(u".TransformerFactory"))
                m_report.warning(ProblemKind::Java, fault.location, fault.where, fault.explanation);
        }

        if (choice.usesJvm)
            reportMissingLibraries(libraryClasses);
        plan.problems = m_report.take();
        return plan;
    }

private:
    bool hasLibraries() const { return !m_classPath.files.isEmpty(); }

    static QString subjectOf(const JavaNeed &need)
    {
        if (!need.explanation.isEmpty())
            return need.explanation;
        const QString kind = need.kind == JavaNeed::Kind::Driver ? u"JDBC driver"_s
                                                                 : u"Java class"_s;
        const QString part = need.member.isEmpty() ? QString()
            : need.member == "new"_L1              ? u"the constructor of "_s
                                                   : u"the member %1 of "_s.arg(need.member);
        return u"%1%2the %3 %4"_s.arg(need.isOverload ? u"this call of "_s : QString(), part, kind,
                                      need.name);
    }

    // A driver can have other classes than those that the scripts name.
    bool mayBeInResources(const JavaNeed &need) const
    {
        return hasLibraries()
            && (need.kind == JavaNeed::Kind::Driver || need.isJdbcMethod()
                || mayContainClass(m_classPath.files + installedJars(), need.classes));
    }

    // Says how to get a class that neither the JDK nor a library has.
    static QString remedyFor(const JavaNeed &need)
    {
        const JavaLibrary *library = libraryFor(need);
        if (need.isJdbcMethod() && (!library || need.classes.size() > 1))
            return u"Add the JDBC driver to one of the channel's resources"_s;
        if (library)
            return u"Install the package %1, or add the library to a resource"_s.arg(
                library->debianPackage);
        if (need.name.startsWith(u"org.dcm4che2."))
            return u"Add the JAR files of dcm4che-core 2 and slf4j-api to one of the channel's resources"_s;
        if (need.name.startsWith(u"com.mirth."))
            return u"It is internal to OIE, so replace it, for example with the user API"_s;
        return u"Add its JAR file to one of the channel's resources"_s;
    }

    static bool isInstalled(const JavaNeed &need)
    {
        return std::ranges::any_of(need.classes, [](const QString &name) {
            const JavaLibrary *library = libraryOf(name);
            return library ? library->isInstalled() : isJdkClass(name);
        });
    }

    static const JavaLibrary *libraryFor(const JavaNeed &need)
    {
        const auto found = std::ranges::find_if(need.classes, libraryOf);
        return found == need.classes.end() ? nullptr : libraryOf(*found);
    }

    // A driver may register itself under any URL, so only the JVM can tell whether it has one.
    static bool selectsJvm(const JavaNeed &need)
    {
        return isInstalled(need) || (need.kind == JavaNeed::Kind::Driver && !libraryFor(need));
    }

    // Returns an empty string if the JVM can be used.
    QString whyNoJvm() const
    {
        if (m_access.isSandboxed()) {
            return u"Script permissions are restricted in Settings, and the JVM cannot enforce "
                   "them"_s;
        }
        const Result<QString> jvm = findJvm();
        return jvm ? QString() : jvm.error().message;
    }

    JavaChoice chooseReason(const std::vector<JavaNeed> &needs) const
    {
        using Reason = JavaChoice::Reason;
        if (m_mode != JavaMode::Automatic)
            return {.reason = Reason::Setting,
                    .subject = m_mode == JavaMode::Jvm ? u"JVM"_s : QString()};
        if (hasLibraries())
            return {.reason = Reason::Libraries, .subject = m_firstResource};
        if (needs.empty())
            return {};
        const auto found = std::ranges::find_if(needs, selectsJvm);
        const JavaNeed &need = found == needs.end() ? needs.front() : *found;
        const bool namesMember = !need.member.isEmpty() && need.member != "new"_L1;
        return {.reason = need.kind == JavaNeed::Kind::Driver ? Reason::Driver : Reason::Class,
                .subject = namesMember ? u"%1 (%2)"_s.arg(need.name, need.member) : need.name};
    }

    void reportUnmetRequirement(const QString &obstacle)
    {
        const QString resource = u"Resource \"%1\""_s.arg(m_firstResource);
        if (m_mode == JavaMode::BuiltIn) {
            m_report.warning(ProblemKind::Java, resourcesLocation(), resource,
                             u"its libraries are not loaded, because the Java setting is "
                             "Built-in."_s);
        } else if (m_mode == JavaMode::Jvm) {
            m_report.error(
                ProblemKind::Java, javaSettingLocation(), {},
                u"The Java setting is JVM, but the JVM cannot be used. %1."_s.arg(obstacle));
        } else {
            m_report.error(ProblemKind::Java, resourcesLocation(), resource,
                           u"its libraries need the JVM. %1."_s.arg(obstacle));
        }
    }

    void reportMissingLibraries(const std::vector<JavaNeed> &libraryClasses)
    {
        std::set<const JavaLibrary *> reported;
        for (const JavaNeed &need : libraryClasses) {
            const JavaLibrary *library = libraryFor(need);
            // The built-in Joda-Time also works on the JVM.
            if (library->isInstalled() || need.name.startsWith(u"org.joda.")
                || !reported.insert(library).second)
                continue;
            m_report.warning(
                ProblemKind::Java, need.location, need.where,
                u"the channel uses the JVM, which needs a library for the Java class %1. Install the package %2, unless a resource has it."_s
                    .arg(need.name, library->debianPackage));
        }
    }

    // Continues the sentence "… is not built in". Returns an empty string if the need is met.
    QString adviceFor(const JavaNeed &need, const QString &obstacle) const
    {
        if (m_mode == JavaMode::BuiltIn)
            return u", and the Java setting is Built-in. Choose Automatic or JVM"_s;
        QStringList sentences{obstacle};
        if (!m_access.isSandboxed() && !isInstalled(need) && !mayBeInResources(need))
            sentences << remedyFor(need);
        sentences.removeAll(QString());
        return sentences.isEmpty() ? QString()
                                   : u" and needs the JVM. "_s + sentences.join(u". "_s);
    }

    const JavaMode m_mode;
    const ScriptAccess &m_access;
    std::set<QString> m_resourceIds;
    ClassPath m_classPath;
    QString m_firstResource; // The first that has libraries.
    bool m_lacksResource = false;
    ProblemReport m_report;
};

} // namespace

JavaPlan planJava(const ChannelConfig &config, const ChannelServices &services)
{
    JavaPlanner planner(config.javaMode, services.scriptLimits.access);
    for (const QString &id : config.resourceIds) {
        if (const auto *resource = findResource(services.resources, id, resourceName(config, id)))
            planner.addResource(*resource);
    }
    // These two scripts run with the channel's classes.
    if (!isEmptyScript(services.globalScripts.preprocessing)
        || !isEmptyScript(services.globalScripts.postprocessing))
        planner.addGlobalResources(services.resources);
    const std::vector<ChannelProblem> missing = checkResourceIds(config, services.resources);
    if (!missing.empty())
        planner.noteMissingResource();
    JavaPlan plan = planner.plan(findJavaNeeds(config, services));
    std::ranges::copy(missing, std::back_inserter(plan.problems));
    return plan;
}

JavaPlan planGlobalJava(const std::vector<JavaNeed> &needs,
                        const std::vector<LibraryResource> &resources, const ScriptAccess &access)
{
    JavaPlanner planner(JavaMode::Automatic, access);
    planner.addGlobalResources(resources);
    return planner.plan(needs);
}

std::vector<ChannelProblem> checkResourceIds(const ChannelConfig &config,
                                             const std::vector<LibraryResource> &resources)
{
    ProblemReport report;
    for (const QString &id : config.resourceIds) {
        const QString name = resourceName(config, id);
        if (id != defaultResourceId && !findResource(resources, id, name)) {
            report
                .warning(ProblemKind::Java, resourcesLocation(), u"Resource \"%1\""_s.arg(name),
                         u"this workspace has no such resource, so its libraries are not loaded. "
                         "Add one with this name, or remove it from the channel."_s)
                .cause = u"resource "_s + name;
        }
    }
    return report.take();
}

} // namespace millrace
