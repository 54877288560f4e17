// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/jvm/java_installation.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QtEndian>

#include <algorithm>
#include <optional>

namespace millrace {

namespace {

QString jarPath(const QString &name)
{
    // The relocatable archive brings Rhino in a folder beside the program.
    static const QString bundled = QFile::symLinkTarget(u"/proc/self/exe"_s).section(u'/', 0, -2)
        + u"/jars"_s;
    const QString file = u'/' + name + u".jar"_s;
    if (QFileInfo::exists(bundled + file))
        return bundled + file;
    return QString::fromUtf8(MILLRACE_JAR_FOLDER) + file;
}

JavaLibrary library(const char *debianPackage, const char *prefixes, const char *jars)
{
    return {QString::fromLatin1(debianPackage), QString::fromLatin1(prefixes).split(u' '),
            QString::fromLatin1(jars).split(u' ')};
}

// The first matching row counts.
const std::vector<JavaLibrary> &libraries()
{
    static const std::vector<JavaLibrary> all{
        library("librhino-java", "org.mozilla.", "rhino"),
        library("libbcprov-java", "org.bouncycastle.", "bcprov bcutil bcpkix"),
        library("libcommons-beanutils-java", "org.apache.commons.beanutils.", "commons-beanutils"),
        library("libcommons-codec-java", "org.apache.commons.codec.", "commons-codec"),
        library("libcommons-collections3-java", "org.apache.commons.collections.",
                "commons-collections3"),
        library("libcommons-collections4-java", "org.apache.commons.collections4.",
                "commons-collections4"),
        library("libcommons-compress-java", "org.apache.commons.compress.", "commons-compress"),
        library("libcommons-email-java", "org.apache.commons.mail.", "commons-email"),
        library("libcommons-httpclient-java", "org.apache.commons.httpclient.",
                "commons-httpclient commons-logging"),
        library("libcommons-io-java", "org.apache.commons.io.", "commons-io"),
        library("libcommons-lang3-java", "org.apache.commons.lang3.", "commons-lang3"),
        library("libcommons-math3-java", "org.apache.commons.math3.", "commons-math3"),
        library("libcommons-net-java", "org.apache.commons.net.", "commons-net"),
        library("libcommons-text-java", "org.apache.commons.text.", "commons-text"),
        library("libguava-java", "com.google.common.", "guava"),
        library("libhikaricp-java", "com.zaxxer.hikari.", "HikariCP slf4j-api"),
        library("libhttpmime-java", "org.apache.http.entity.mime.", "httpmime"),
        library("libhttpclient-java", "org.apache.http.", "httpclient httpcore commons-logging"),
        library("libitext-java", "com.lowagie.text.", "itext"),
        library("libjackson2-databind-java", "com.fasterxml.jackson.",
                "jackson-databind jackson-core jackson-annotations"),
        library("libjdom2-java", "org.jdom2.", "jdom2"),
        library("libjoda-time-java", "org.joda.time.", "joda-time"),
        library("libjsch-java", "com.jcraft.jsch.", "jsch"),
        library("libjtds-java", "net.sourceforge.jtds.", "jtds"),
        library("libmail-java", "javax.mail. com.sun.mail.", "javax.mail javax.activation"),
        library("libactivation-java", "javax.activation.", "javax.activation"),
        library("libjaxb-api-java", "javax.xml.bind.", "jaxb-api"),
        library("libmariadb-java", "org.mariadb.jdbc.", "mariadb-java-client"),
        library("libpdfbox2-java", "org.apache.pdfbox. org.apache.fontbox.",
                "pdfbox2 fontbox2 commons-logging"),
        library("libpostgresql-jdbc-java", "org.postgresql.", "postgresql"),
        library("libxerial-sqlite-jdbc-java", "org.sqlite.", "xerial-sqlite-jdbc"),
        library("libxstream-java", "com.thoughtworks.xstream.", "xstream"),
    };
    return all;
}

bool startsWithAny(const QString &name, const QStringList &prefixes)
{
    return std::ranges::any_of(prefixes,
                               [&](const QString &prefix) { return name.startsWith(prefix); });
}

QStringList defaultJavaHomes()
{
    QStringList homes;
    const QString program = QStandardPaths::findExecutable(u"java"_s);
    if (!program.isEmpty())
        homes << QFileInfo(program).canonicalPath() + u"/.."_s;
    return homes << u"/usr/lib/jvm/default-java"_s;
}

// Returns the central directory of a ZIP file, which has the names of its entries as plain text.
std::optional<QByteArray> zipDirectory(const QString &path)
{
    constexpr qsizetype endRecordSize = 22, directorySizeOffset = 12, maxCommentSize = 0xffff;
    constexpr qint64 maxDirectorySize = 64 << 20;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const qint64 tailStart = std::max<qint64>(0, file.size() - endRecordSize - maxCommentSize);
    const QByteArray tail = file.seek(tailStart) ? file.readAll() : QByteArray();
    const qsizetype record = tail.lastIndexOf("PK\5\6");
    if (record < 0 || record + endRecordSize > tail.size())
        return std::nullopt;
    const qint64 size = qFromLittleEndian<quint32>(tail.constData() + record + directorySizeOffset);
    if (size > std::min(maxDirectorySize, tailStart + record)
        || !file.seek(tailStart + record - size))
        return std::nullopt;
    const QByteArray directory = file.read(size);
    // ZIP64 has further records in between.
    return size == 0 || directory.startsWith("PK\1\2") ? std::optional(directory) : std::nullopt;
}

} // namespace

bool JavaLibrary::isInstalled() const
{
    return QFileInfo::exists(jarPath(jars.front()));
}

Result<QString> findJvm()
{
    const QString chosen = qEnvironmentVariable("JAVA_HOME");
    for (const QString &home : chosen.isEmpty() ? defaultJavaHomes() : QStringList{chosen}) {
        const QString path = QFileInfo(home + u"/lib/server/libjvm.so"_s).canonicalFilePath();
        if (path.isEmpty())
            continue;
        if (libraries().front().isInstalled())
            return path;
        return Error{ErrorCode::NotFound, u"Install the package librhino-java"_s};
    }
    QString advice = u"Install a JRE, such as Debian's default-jre-headless"_s;
    if (!libraries().front().isInstalled())
        advice += u", and the package librhino-java"_s;
    return Error{ErrorCode::NotFound,
                 chosen.isEmpty()
                     ? u"No Java runtime (JRE) was found. "_s + advice
                     : u"JAVA_HOME (%1) has no Java runtime (JRE) of version 17 or later. %2, and "
                       "unset JAVA_HOME"_s.arg(chosen, advice)};
}

bool isJdkClass(const QString &className)
{
    static const QStringList prefixes = u"java. javax. jdk. sun. com.sun. org.w3c.dom. "
                                        "org.xml.sax. org.ietf.jgss."_s.split(u' ');
    return startsWithAny(className, prefixes) && !libraryOf(className);
}

const JavaLibrary *libraryOf(const QString &className)
{
    const auto found = std::ranges::find_if(libraries(), [&](const JavaLibrary &candidate) {
        return startsWithAny(className, candidate.packagePrefixes);
    });
    return found == libraries().end() ? nullptr : &*found;
}

QStringList installedJars()
{
    QStringList paths;
    for (const JavaLibrary &candidate : libraries()) {
        for (const QString &name : candidate.jars) {
            if (QFileInfo::exists(jarPath(name)))
                paths << jarPath(name);
        }
    }
    paths.removeDuplicates();
    return paths;
}

bool mayContainClass(const QStringList &jars, const QStringList &classes)
{
    return std::ranges::any_of(jars, [&classes](const QString &jar) {
        const std::optional<QByteArray> directory = zipDirectory(jar);
        return !directory || std::ranges::any_of(classes, [&directory](const QString &name) {
            return directory->contains(QByteArray(name.toUtf8().replace('.', '/') + ".class"));
        });
    });
}

bool mayHaveClass(const ClassPath &path, const QString &className)
{
    const JavaLibrary *library = libraryOf(className);
    return (library && library->isInstalled()) || mayContainClass(path.files, {className});
}

} // namespace millrace
