// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/java/java_plan.h"

#include "engine/base/jvm/java_installation.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/java/resource_files.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/model/scripts/script_text.h"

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

QStringList driverFilesOf(const ScriptAccess &access)
{
    if (access.driverFolder().isEmpty())
        return {};
    LibraryResource folder;
    folder.directory = access.driverFolder();
    const Result<ResourceLibraries> libraries = listLibraries(folder);
    return libraries ? libraries->files : QStringList();
}

class JavaPlanner
{
public:
    JavaPlanner(JavaMode mode, const ScriptAccess &access, Execution execution)
        : m_mode(mode), m_access(access),
          m_isSimulated(execution == Execution::Preview || access.gate().isIsolated()),
          m_driverFiles(driverFilesOf(access))
    {}

    void addResource(const LibraryResource &resource)
    {
        if (!m_resourceIds.insert(resource.id).second)
            return;

        const QString where = u"Resource \"%1\""_s.arg(resource.name);
        const Result<ResourceLibraries> libraries = listLibraries(resource);
        if (!libraries) {
            const DiagnosticCode code = PathMap::isForeign(resource.directory)
                ? "unreadable-resource/windows-path"_code
                : "unreadable-resource"_code;
            if (m_mode != JavaMode::BuiltIn)
                m_report.add(diagnostic(code, {libraries.error().message}), resourcesLocation(),
                             where);
            return;
        }

        if (!libraries->exists && resource.id != defaultResourceId) {
            m_report
                .add(diagnostic("missing-resource/folder"_code, {resource.directory}),
                     resourcesLocation(), where)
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

        m_drivers = {m_classPath.files + m_driverFiles, m_classPath.order};

        // The JVM would cost a simulation its isolation, so a JAR file that no code needs is left
        // out.
        const auto mayNeedLibraries = [](const JavaNeed &need) {
            if (need.kind == JavaNeed::Kind::Fault)
                return need.name.endsWith(u".TransformerFactory");
            return need.kind != JavaNeed::Kind::LibraryClass && need.kind != JavaNeed::Kind::Driver;
        };
        if (m_isSimulated && m_mode == JavaMode::Automatic
            && std::ranges::none_of(all, mayNeedLibraries))
            m_classPath = {};

        std::vector<JavaNeed> needs = ofKind({JavaNeed::Kind::Class, JavaNeed::Kind::Driver});
        const std::vector<JavaNeed> libraryClasses = ofKind({JavaNeed::Kind::LibraryClass});
        const QString obstacle = whyNoJvm();

        // Code that only might need the JVM selects it if that causes no warning and replaces no
        // built-in library with a missing one.
        if (m_mode == JavaMode::Automatic && obstacle.isEmpty()
            && std::ranges::all_of(libraryClasses, isInstalled)) {
            std::ranges::copy_if(ofKind({JavaNeed::Kind::Uncertain}), std::back_inserter(needs),
                                 isInstalled);
        }

        JavaPlan plan{chooseReason(needs)};
        JavaChoice &choice = plan.choice;
        const bool isRequired = m_mode == JavaMode::Jvm || hasLibraries();
        const bool isWanted = isRequired
            || std::ranges::any_of(needs, std::bind_front(&JavaPlanner::selectsJvm, this));
        choice.usesJvm = m_mode != JavaMode::BuiltIn && isWanted && obstacle.isEmpty();
        if (choice.usesJvm)
            plan.jvm = ClassPath{m_classPath.files + m_driverFiles, m_classPath.order};
        else if (isRequired)
            reportUnmetRequirement(obstacle);
        if (m_mode != JavaMode::BuiltIn && !m_access.isRestricted() && findJvm())
            plan.drivers = m_drivers;
        for (size_t i = 0, count = 0; i < needs.size() && count < maxWarnings; ++i) {
            const JavaNeed &need = needs[i];
            const std::optional<Diagnostic> unmet = problemOf(need, obstacle);
            const bool needsJar = m_mode != JavaMode::BuiltIn && !isInstalled(need)
                && !need.name.startsWith(u"com.mirth.") && !need.name.startsWith(u"java.");
            if (!unmet || (needsJar && m_lacksResource))
                continue;
            ++count;
            ChannelProblem &warning = m_report.add(*unmet, need.location, need.where);
            // The classes of one JAR file mostly start alike, as with com.example.lab.
            if (needsJar)
                warning.cause = need.name.section(u'.', 0, 2) + u' '
                    + QLatin1String(unmet->variant);
        }

        for (const JavaNeed &fault : ofKind({JavaNeed::Kind::Fault})) {
            // A library can replace the JDK's XSLT processor.
            if (!hasLibraries() || !fault.name.endsWith(u".TransformerFactory"))
                m_report.add(fault.problem, fault.location, fault.where);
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

    bool mayBeInLibraries(const JavaNeed &need) const
    {
        if (need.kind == JavaNeed::Kind::Driver) // Without a class, the URL selects any driver.
            return need.classes.isEmpty() ? !m_drivers.files.isEmpty()
                                          : mayContainClass(m_drivers.files, need.classes);
        if (need.isJdbcMethod())
            return hasLibraries() || isInDriverFolder(need);
        return isInDriverFolder(need)
            || (hasLibraries()
                && mayContainClass(m_classPath.files + installedJars(), need.classes));
    }

    bool isInDriverFolder(const JavaNeed &need) const
    {
        return mayContainClass(m_driverFiles, need.classes);
    }

    // Says how to get a class that neither the JDK nor a library has.
    static DiagnosticCode remedyFor(const JavaNeed &need)
    {
        const JavaLibrary *library = libraryFor(need);
        if (need.kind == JavaNeed::Kind::Driver)
            return library ? "missing-java-class/driver-package"_code
                           : "missing-java-class/driver-jar"_code;
        if (need.isJdbcMethod() && (!library || need.classes.size() > 1))
            return "missing-java-class/driver"_code;
        if (library)
            return "missing-java-class/package"_code;
        if (need.name.startsWith(u"org.dcm4che2."))
            return "missing-java-class/dcm4che"_code;
        if (need.name.startsWith(u"com.mirth."))
            return "missing-java-class/internal"_code;
        return "missing-java-class/jar"_code;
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

    bool selectsJvm(const JavaNeed &need) const
    {
        return need.kind != JavaNeed::Kind::Driver && (isInstalled(need) || isInDriverFolder(need));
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

    JavaChoice chooseReason(std::vector<JavaNeed> needs) const
    {
        using Reason = JavaChoice::Reason;
        if (m_mode != JavaMode::Automatic)
            return {.reason = Reason::Setting,
                    .subject = m_mode == JavaMode::Jvm ? u"JVM"_s : QString()};
        if (hasLibraries())
            return {.reason = Reason::Libraries, .subject = m_firstResource};
        std::erase_if(needs,
                      [](const JavaNeed &need) { return need.kind == JavaNeed::Kind::Driver; });
        if (needs.empty())
            return {};
        const auto found = std::ranges::find_if(needs,
                                                std::bind_front(&JavaPlanner::selectsJvm, this));
        const JavaNeed &need = found == needs.end() ? needs.front() : *found;
        const bool namesMember = !need.member.isEmpty() && need.member != "new"_L1;
        return {.reason = Reason::Class,
                .subject = namesMember ? u"%1 (%2)"_s.arg(need.name, need.member) : need.name};
    }

    void reportUnmetRequirement(const QString &obstacle)
    {
        const QString resource = u"Resource \"%1\""_s.arg(m_firstResource);
        if (m_mode == JavaMode::BuiltIn) {
            m_report.add(diagnostic("java-set-to-built-in/resource"_code), resourcesLocation(),
                         resource);
        } else if (m_mode == JavaMode::Jvm) {
            m_report.add(diagnostic("jvm-unavailable/setting"_code, {obstacle}),
                         javaSettingLocation(), {});
        } else {
            m_report.add(diagnostic("jvm-unavailable/resource"_code, {obstacle}),
                         resourcesLocation(), resource);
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
            m_report.add(
                diagnostic("missing-java-class/on-jvm"_code, {need.name, library->debianPackage}),
                need.location, need.where);
        }
    }

    // Returns nothing if the need is met.
    std::optional<Diagnostic> problemOf(const JavaNeed &need, const QString &obstacle) const
    {
        if (m_mode == JavaMode::BuiltIn)
            return diagnostic("java-set-to-built-in"_code, {subjectOf(need)});

        if (!m_access.isSandboxed() && !isInstalled(need) && !mayBeInLibraries(need)) {
            QStringList arguments{subjectOf(need),
                                  obstacle.isEmpty() ? QString() : u"%1. "_s.arg(obstacle)};
            if (const JavaLibrary *library = libraryFor(need))
                arguments << library->debianPackage;
            else if (need.kind == JavaNeed::Kind::Driver)
                arguments << (m_access.driverFolder().isEmpty() ? driverFolderName
                                                                : m_access.driverFolder());
            return diagnostic(remedyFor(need), arguments);
        }

        if (obstacle.isEmpty())
            return std::nullopt;
        return diagnostic("jvm-needed"_code, {subjectOf(need), obstacle});
    }

    const JavaMode m_mode;
    const ScriptAccess &m_access;
    const bool m_isSimulated;
    const QStringList m_driverFiles;
    std::set<QString> m_resourceIds;
    ClassPath m_classPath;
    ClassPath m_drivers; // All libraries, including those that no script needs.
    QString m_firstResource; // The first that has libraries.
    bool m_lacksResource = false;
    ProblemReport m_report;
};

} // namespace

JavaPlan planJava(const ChannelConfig &config, const ChannelServices &services)
{
    JavaPlanner planner(config.javaMode, services.scriptLimits.access, services.execution);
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
    std::vector<JavaNeed> needs = findJavaNeeds(config, services);
    std::erase_if(needs, [databases = services.scriptServices.databases](const JavaNeed &need) {
        return !need.odbcUrl.isEmpty() && databases && databases->hasOdbcDriver(need.odbcUrl);
    });
    JavaPlan plan = planner.plan(needs);
    std::ranges::copy(missing, std::back_inserter(plan.problems));

    // A preview asks for its own permission.
    const EndpointGate &gate = services.scriptLimits.access.gate();
    const bool needsConsent = plan.jvm && gate.isIsolated()
        && services.execution != Execution::Preview;
    if (needsConsent
        && !gate.directory().hasConsent(config.id, findDirectJavaUses(config, services)))
        plan.problems.push_back({diagnostic("needs-consent"_code), javaSettingLocation(), {}});
    return plan;
}

JavaPlan planGlobalJava(const std::vector<JavaNeed> &needs,
                        const std::vector<LibraryResource> &resources, const ScriptAccess &access,
                        Execution execution)
{
    JavaPlanner planner(JavaMode::Automatic, access, execution);
    planner.addGlobalResources(resources);

    // Whether ODBC can be used is not known here, so only connecting reports such a driver.
    std::vector<JavaNeed> certain = needs;
    std::erase_if(certain, [](const JavaNeed &need) { return !need.odbcUrl.isEmpty(); });
    return planner.plan(certain);
}

std::vector<ChannelProblem> checkResourceIds(const ChannelConfig &config,
                                             const std::vector<LibraryResource> &resources)
{
    ProblemReport report;
    for (const QString &id : config.resourceIds) {
        const QString name = resourceName(config, id);
        if (id != defaultResourceId && !findResource(resources, id, name)) {
            report
                .add(diagnostic("missing-resource"_code), resourcesLocation(),
                     u"Resource \"%1\""_s.arg(name))
                .cause = u"resource "_s + name;
        }
    }
    return report.take();
}

} // namespace millrace
