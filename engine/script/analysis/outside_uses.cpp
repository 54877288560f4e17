// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/outside_uses.h"

#include "engine/base/literals.h"
#include "engine/script/analysis/script_tokens.h"

#include <QHash>
#include <QSet>

#include <algorithm>

namespace millrace {

namespace {

// A name that lets a script act outside its channel.
struct OutsideName
{
    enum class Form { Class, Function, Method };

    ChannelAccess::Kind kind = ChannelAccess::Kind::Connects;
    Form form = Form::Class;
};

QHash<QByteArray, OutsideName> outsideNames()
{
    using enum ChannelAccess::Kind;
    using enum OutsideName::Form;
    QHash<QByteArray, OutsideName> names;
    const auto add = [&names](OutsideName meaning, const QByteArray &words) {
        for (const QByteArray &word : words.split(' '))
            names.insert(word, meaning);
    };

    add({RunsPrograms, Class}, "ProcessBuilder");
    add({RunsPrograms, Method}, "exec");
    add({HiddenCode, Class}, "URLClassLoader ScriptEngineManager");
    add({HiddenCode, Function}, "eval Function");
    add({HiddenCode, Method}, "forName loadClass loadLibrary");
    add({DeletesFiles, Method},
        "delete deleteFile deleteQuietly deleteDirectory deleteIfExists deleteOnExit forceDelete "
        "cleanDirectory");
    add({UsesFiles, Class},
        "FileUtil FileUtils Files Paths File FileReader FileWriter FileInputStream "
        "FileOutputStream RandomAccessFile PrintWriter ZipFile");
    add({UsesDatabase, Class}, "DatabaseConnectionFactory DatabaseConnection DriverManager");
    add({Connects, Class},
        "URL Socket ServerSocket DatagramSocket SocketChannel SSLSocketFactory SMTPConnection "
        "SMTPConnectionFactory HttpClient HttpClients HttpClientBuilder DefaultHttpClient "
        "OkHttpClient JSch FTPClient InitialContext InitialDirContext");
    add({Connects, Method}, "openConnection openStream");
    add({UsesChannels, Method},
        "routeMessage routeMessageByChannelId startChannel stopChannel pauseChannel resumeChannel "
        "haltChannel deployChannel undeployChannel");
    return names;
}

class OutsideUseFinder
{
public:
    explicit OutsideUseFinder(const QByteArray &script) : m_script(script), m_tokens(m_script)
    {
        for (size_t i = 1; i < m_tokens.size(); ++i) {
            m_hasRuntime |= nameAt(i) == "getRuntime";
            if (m_tokens[i].keyword != 0 || m_tokens.is(i - 1, "function"))
                m_declared << nameAt(i);
        }
    }

    std::vector<OutsideUse> find()
    {
        static const QHash<QByteArray, OutsideName> names = outsideNames();
        for (size_t i = 1; i < m_tokens.size(); ++i) {
            const QByteArray name = nameAt(i);
            if (onlyConverts(i))
                continue;
            if (const auto known = names.find(name); known != names.end() && counts(i, known->form))
                add(known->kind,
                    known->kind == ChannelAccess::Kind::RunsPrograms ? callAt(i) : name, i);
            else if (computesClass(i))
                add(ChannelAccess::Kind::HiddenCode, name + "[…]", i);
        }
        return m_uses;
    }

private:
    // As in file['delete']().
    bool isKey(size_t i) const
    {
        return m_tokens[i].isQuoted() && m_tokens.is(i - 1, "[") && !m_tokens[i - 1].isPrimary
            && m_tokens.is(i + 1, "]");
    }
    bool isMember(size_t i) const { return m_tokens.isMember(i) || isKey(i); }
    size_t after(size_t i) const { return i + (isKey(i) ? 2 : 1); }

    QByteArray nameAt(size_t i) const
    {
        if (isKey(i))
            return m_tokens[i].content().toByteArray();
        return m_tokens[i].isName() ? m_tokens[i].text.toByteArray() : QByteArray();
    }

    // Returns the first name of a chain such as java.io['File'].
    size_t rootOf(size_t i) const
    {
        constexpr int maxParts = 12;
        for (int part = 0; part < maxParts && isMember(i); ++part)
            i -= m_tokens.is(i - 2, "]") ? 3 : 2;
        return i;
    }

    // These methods of FileUtil work on values in memory.
    bool onlyConverts(size_t i) const
    {
        static const QByteArrayList methods{"encode", "decode", "rtfToPlainText"};
        const size_t member = after(i) + 1;
        return nameAt(i) == "FileUtil" && member < m_tokens.size() && isMember(member)
            && methods.contains(nameAt(member));
    }

    bool computesClass(size_t i) const
    {
        const bool isPackage = m_tokens[i].isOneOf("Packages java javax lang io nio net");
        return isPackage && m_tokens[rootOf(i)].isOneOf("Packages java javax")
            && m_tokens.is(i + 1, "[") && !isKey(i + 2);
    }

    bool counts(size_t i, OutsideName::Form form) const
    {
        const QByteArray name = nameAt(i);
        const bool isCalled = m_tokens.is(after(i), "(");
        const bool isGlobal = !isMember(i) && !m_tokens.startsProperty(i)
            && !m_declared.contains(name);
        switch (form) {
        case OutsideName::Form::Class:
            return isGlobal
                || (isMember(i)
                    && (isCalled || m_tokens[rootOf(i)].isOneOf("Packages java javax org com")));
        case OutsideName::Form::Function: return isGlobal && (isCalled || name == "eval");
        case OutsideName::Form::Method: break;
        }

        if (!isMember(i) || !isCalled)
            return false;
        // Regular expressions and maps have methods of these names too.
        if (name == "exec")
            return m_hasRuntime && m_tokens[i - 2].kind != e4x::TokenKind::String;
        if (name == "delete")
            return m_tokens.is(after(i) + 1, ")") || m_tokens[i - 2].isOneOf("Files FileUtils");
        return true;
    }

    QByteArray callAt(size_t i) const
    {
        constexpr qsizetype maxLength = 240;
        const ScriptToken &open = m_tokens[after(i)];
        if (!open.is("(") || open.partner == 0)
            return nameAt(i);
        const qsizetype length = std::min(m_tokens[open.partner].end - open.start, maxLength);
        return nameAt(i) + m_script.mid(open.start, length).simplified();
    }

    void add(ChannelAccess::Kind kind, const QByteArray &name, size_t i)
    {
        if (m_listed.contains(name))
            return;
        m_listed << name;

        const qsizetype from = std::exchange(m_countedTo, m_tokens[i].start);
        m_line += int(m_script.mid(from, m_countedTo - from).count('\n'));
        m_uses.push_back({kind, QString::fromUtf8(name), m_line});
    }

    const QByteArray m_script;
    const ScriptTokens m_tokens;
    bool m_hasRuntime = false;
    QSet<QByteArray> m_declared;
    QSet<QByteArray> m_listed;
    qsizetype m_countedTo = 0;
    int m_line = 1;
    std::vector<OutsideUse> m_uses;
};

} // namespace

std::vector<OutsideUse> findOutsideUses(const QByteArray &script)
{
    return OutsideUseFinder(script).find();
}

} // namespace millrace
