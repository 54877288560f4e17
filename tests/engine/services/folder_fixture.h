// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A workspace and helpers for the tests of revisions and plain files. They abort on a failure that
/// is not under test.

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/paths.h"

#include <QDir>
#include <QDirIterator>
#include <QTemporaryDir>

namespace millrace::test {

inline constexpr char stepScriptPath[] =
    "sourceConnector/transformer/elements/com.mirth.connect.plugins.javascriptstep.JavaScriptStep/"
    "script";
inline constexpr char destinationPath[] = "destinationConnectors/connector/properties/";

/// Returns the value of a result that must not have failed.
template<typename T>
T require(Result<T> result)
{
    if (!result)
        qFatal("%s", qPrintable(result.error().message));
    if constexpr (!std::is_void_v<T>)
        return std::move(*result);
}

template<typename T>
T require(QFuture<Result<T>> future)
{
    return require(future.result());
}

inline QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline void putContent(const QString &path, const QByteArray &content)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        qFatal("cannot write %s", qPrintable(path));
}

/// Returns all files below `folder` by relative path.
inline QMap<QString, QByteArray> contentsBelow(const QString &folder)
{
    QMap<QString, QByteArray> files;
    QDirIterator found(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (found.hasNext()) {
        const QString path = found.next();
        files.insert(QDir(folder).relativeFilePath(path), contentOf(path));
    }
    return files;
}

/// Returns a channel with a Channel Reader, one JavaScript step and an HTTP Sender.
inline PropertyTree sampleChannel(const QByteArray &id, const QByteArray &name)
{
    PropertyTree tree = require(
        authoring::readElement(contentOf(sourcePath("tests/cases/raw_raw/channel.xml"))));
    tree.set("id", id);
    tree.set("name", name);
    tree.set(stepScriptPath, "var a = 1;\nvar b = 2;\nvar c = 3;");
    PropertyTree *step = tree.find(QByteArray(stepScriptPath).chopped(7));
    step->set("name", "Count");
    std::vector<PropertyTree> &destinations = tree.child("destinationConnectors")->children;
    destinations.resize(1);
    destinations[0].set("name", "Lab");
    destinations[0].set("transportName", "HTTP Sender");
    *destinations[0].child("properties") = require(authoring::readElement(
        "<properties class='com.mirth.connect.connectors.http.HttpDispatcherProperties'>"
        "<host>http://127.0.0.1/in</host><useAuthentication>true</useAuthentication>"
        "<username>lab</username><password>hunter2</password></properties>"));
    return tree;
}

inline CodeTemplateLibrary sampleLibrary(const QString &id, const QByteArray &code)
{
    CodeTemplateLibrary library;
    library.id = id;
    library.name = u"Library "_s + id;
    library.templates = {{u"Greet"_s, code, allCodeContexts(), u"template-"_s + id}};
    return library;
}

/// An engine in a temporary folder, which does not poll unless told to.
class TestWorkspace
{
public:
    TestWorkspace() { reopen(); }

    void close() { m_engine.reset(); }
    void reopen(std::chrono::milliseconds pollInterval = {})
    {
        close();
        EngineOptions options;
        options.dataDir = path(u"data"_s);
        options.folderPollInterval = pollInterval;
        m_engine = require(Engine::open(options));
    }

    Engine *operator->() const { return m_engine.get(); }
    QString path(const QString &name) const { return m_dir.filePath(name); }
    ChannelConfig channel(const ChannelId &id) const
    {
        return require(m_engine->channels().channelConfig(id));
    }
    void save(const PropertyTree &document)
    {
        require(m_engine->channels().saveChannel(require(authoring::readChannel(document)),
                                                 Unconditional()));
    }
    /// Saves a channel with one element changed.
    void change(const ChannelId &id, const QByteArray &element, const QByteArray &text)
    {
        PropertyTree document = channel(id).document;
        document.set(element, text);
        save(document);
    }
    bool needsReview(const ChannelId &id) const
    {
        for (const ChannelSnapshot &snapshot : m_engine->channels().snapshots()) {
            if (snapshot.id == id)
                return snapshot.needsReview;
        }
        qFatal("no such channel");
    }

private:
    QTemporaryDir m_dir;
    std::unique_ptr<Engine> m_engine;
};

} // namespace millrace::test
