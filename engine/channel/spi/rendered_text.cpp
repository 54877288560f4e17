// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/rendered_text.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QByteArrayList>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <climits>

namespace millrace {

namespace {

using DataSpans = std::vector<RenderedText::Span>;

// Servers commonly reject URLs and headers long before this.
constexpr qsizetype maxSettingBytes = 64 << 10;

Error dataError(const char *what)
{
    return {ErrorCode::Invalid, u"message data "_s + QLatin1String(what)};
}

bool containsAnyOf(QByteArrayView text, QByteArrayView characters)
{
    return std::find_first_of(text.begin(), text.end(), characters.begin(), characters.end())
        != text.end();
}

// Returns the part of `span` that lies between two offsets of `text`.
QByteArray clipped(const QByteArray &text, RenderedText::Span span, qsizetype begin, qsizetype end)
{
    begin = std::max(begin, span.begin);
    return text.mid(begin, std::max<qsizetype>(0, std::min(end, span.end) - begin));
}

// Joins adjacent values, and omits a leading one, which may supply a whole folder, URL or host.
DataSpans confinedSpans(const RenderedText &rendered)
{
    const bool leads = rendered.text.first(rendered.data.front().begin).trimmed().isEmpty();
    DataSpans spans;
    for (size_t i = leads ? 1 : 0; i < rendered.data.size(); ++i) {
        if (!spans.empty() && spans.back().end == rendered.data[i].begin)
            spans.back().end = rendered.data[i].end;
        else
            spans.push_back(rendered.data[i]);
    }
    return spans;
}

// Returns the path segments that data is part of or delimits.
QByteArrayList touchedSegments(QByteArray path, const DataSpans &spans)
{
    QByteArrayList touched;
    auto span = spans.begin();
    qsizetype begin = 0;
    for (const QByteArray &segment : path.replace('\\', '/').split('/')) {
        while (span != spans.end() && span->end < begin)
            ++span;
        if (span != spans.end() && span->begin <= begin + segment.size())
            touched.append(segment);
        begin += segment.size() + 1;
    }
    return touched;
}

// Connectors trim most settings, including Unicode spaces, and some servers trim names.
QString trimmedSegment(const QByteArray &segment)
{
    return QString::fromUtf8(segment).trimmed();
}

Result<void> checkPathData(const QByteArray &path, const DataSpans &spans)
{
    if (path.size() >= PATH_MAX / 2) // A folder and a file name must fit together.
        return dataError("makes the path too long");
    for (const QByteArray &segment : touchedSegments(path, spans)) {
        if (trimmedSegment(segment) == ".."_L1)
            return dataError("would leave the folder with \"..\"");
    }
    for (const QByteArray &name : path.split('/')) {
        if (name.size() > NAME_MAX)
            return dataError("makes a name too long");
    }
    return {};
}

Result<void> checkFolderData(const QByteArray &path, const DataSpans &spans)
{
    for (const RenderedText::Span &span : spans) {
        const QString value = QString::fromUtf8(clipped(path, span, 0, path.size()));
        // Without the space, it would be another folder.
        if (!value.isEmpty() && value.back().isSpace()
            && trimmedSegment(path.sliced(span.end)).isEmpty())
            return dataError("ends the directory with a space");
    }
    return checkPathData(path, spans);
}

Result<void> checkFileNameData(const QByteArray &path, const DataSpans &spans)
{
    const QString name = trimmedSegment(path.mid(path.lastIndexOf('/') + 1));
    if (name == "."_L1 || (name.isEmpty() && path.contains('/')))
        return dataError("names a folder instead of a file");
    return checkPathData(path, spans);
}

// Checks the host and optional port between two offsets. Data may be the whole host, the whole
// port or part of a label, but may not append to a domain, an address or a port.
Result<void> checkHostData(const QByteArray &text, const DataSpans &spans, qsizetype begin,
                           qsizetype end)
{
    for (const RenderedText::Span &span : spans) {
        const QByteArray part = clipped(text, span, begin, end);
        const bool endsName = span.end >= end || text[span.end] == ':';
        if (part.isEmpty() || span.begin <= begin || !endsName)
            continue;
        const QByteArray before = text.sliced(begin, span.begin - begin);
        const bool extendsName = containsAnyOf(before, ".:")
            && !containsAnyOf(before.last(1), ".:");
        // IDNA maps several other characters to a dot.
        const bool isAscii = std::all_of(part.begin(), part.end(),
                                         [](uchar c) { return c < 0x80; });
        if (extendsName || containsAnyOf(part, ".:") || !isAscii)
            return dataError("would change the host or port");
    }
    return {};
}

// Checks "server[:port]/folder".
Result<void> checkRemoteFolderData(const QByteArray &text, const DataSpans &spans)
{
    const QByteArray server = QByteArray(text).replace('\\', '/').split('/').value(0);
    for (const RenderedText::Span &span : spans) {
        const bool cutsServer = span.begin <= server.size() && span.end > server.size()
            && span.end < text.size() && text[span.end] != '/';
        if (cutsServer || containsAnyOf(clipped(text, span, 0, server.size()), " \t?#@%"))
            return dataError("would change the host or port");
    }
    if (!spans.empty() && spans.front().begin < server.size()
        && !QUrl(u"//"_s + trimmedSegment(server)).isValid())
        return dataError("does not give a valid host and port");
    const Result<void> checked = checkHostData(text, spans, 0, server.size());
    return checked ? checkFolderData(text, spans) : checked;
}

Result<void> checkUrlSpan(const QByteArray &url, const UrlLayout &layout, RenderedText::Span span)
{
    const QByteArray after = url.mid(span.end, 1).trimmed();
    const bool cutsAuthority = span.begin <= layout.path && span.end > layout.path
        && !after.isEmpty() && !containsAnyOf(after, "/?");
    const bool addsUser = layout.host > layout.authority && span.begin < layout.host
        && span.end >= layout.host;
    if (cutsAuthority || addsUser || clipped(url, span, layout.host, layout.path).contains('%'))
        return dataError("would change the host or port");

    const QByteArray value = clipped(url, span, 0, url.size());
    const bool addsQuery = span.begin <= layout.query && span.end > layout.query;
    // Directly after "?" or "&", a variable is meant to supply whole parameters.
    const bool addsParameter = span.begin > layout.query && value.contains('&')
        && url[span.begin - 1] != '?' && url[span.begin - 1] != '&';
    if (addsQuery || addsParameter || value.contains('#')) {
        return dataError("contains \"?\", \"&\" or \"#\"; percent-encode it or use Query "
                         "parameters. If it is meant to supply the query, add #*allowQuery*# to "
                         "the end of the URL");
    }
    return {};
}

// Each driver has its own delimiters, so data may contain none of them.
Result<void> checkJdbcUrlData(const QByteArray &url, const DataSpans &spans)
{
    const bool isFile = url.trimmed().startsWith("jdbc:sqlite:");
    for (const RenderedText::Span &span : spans) {
        const QByteArray value = clipped(url, span, 0, url.size());
        if (containsAnyOf(value, "?&;") || (!isFile && containsAnyOf(value, "=@/\\#%,(){}")))
            return dataError("would change the server or the connection properties");
    }
    const UrlLayout layout(url);
    if (!isFile)
        return checkHostData(url, spans, layout.host, layout.path);
    return checkPathData(url.first(layout.query).replace(':', '/'), spans);
}

Result<void> checkUrlData(const QByteArray &url, const DataSpans &spans)
{
    if (isJdbcUrl(url))
        return checkJdbcUrlData(url, spans);
    const UrlLayout layout(url);
    for (const RenderedText::Span &span : spans)
        RETURN_IF_ERROR(checkUrlSpan(url, layout, span));
    // Servers may decode a path and drop ";parameters" before they resolve dot segments.
    for (const QByteArray &segment : touchedSegments(url.first(layout.query), spans)) {
        QByteArray decoded = segment.trimmed().toLower();
        decoded.replace("%2e", ".").replace("%2f", "/").replace("%5c", "/").replace(';', '/');
        if (decoded.split('/').contains(QByteArray("..")))
            return dataError("would leave the path with \"..\"");
    }
    if (containsAnyOf(url.trimmed(), " \t"))
        return dataError("contains a space; percent-encode it or use Query parameters");
    const QByteArray server = url.sliced(layout.host, layout.path - layout.host).trimmed();
    const QUrl parsed(u"//"_s + QString::fromUtf8(server));
    if (!parsed.isValid() || parsed.host().isEmpty())
        return dataError("does not give a valid host and port");
    return checkHostData(url, spans, layout.host, layout.host + server.size());
}

// Data may supply whole addresses, but may not split one that the template has begun or ends.
Result<void> checkMailAddressData(const QByteArray &text, const DataSpans &spans)
{
    for (const RenderedText::Span &span : spans) {
        const QByteArray before = text.first(span.begin).trimmed();
        const QByteArray after = text.sliced(span.end).trimmed();
        const bool isWhole = (before.isEmpty() || before.endsWith(','))
            && (after.isEmpty() || after.startsWith(','));
        if (!isWhole && containsAnyOf(clipped(text, span, 0, text.size()), ",<>\""))
            return dataError("would add or replace an address");
    }
    return {};
}

} // namespace

QByteArrayList RenderedText::missingValues() const
{
    QByteArrayList missing = unresolved;
    missing.removeIf(
        [](const QByteArray &written) { return !written.contains('{') && !written.contains('('); });
    return missing;
}

QByteArray nameOfBareReference(const QByteArray &written)
{
    static const QRegularExpression bare(uR"(^\$!?([A-Za-z_][\w-]*))"_s);
    return bare.match(QString::fromLatin1(written)).captured(1).toLatin1();
}

QByteArrayList RenderedText::unsetVariables(const QByteArrayList &variables) const
{
    QByteArrayList unset;
    for (const QByteArray &written : unresolved) {
        const QByteArray name = nameOfBareReference(written);
        const bool isVariable = name.isEmpty() || variables.contains(name)
            || existingNames.contains(name);
        // A condition may only have compared it. "${...}" stands for one that #evaluate has found.
        if (isVariable && (written == "${...}" || text.toLower().contains(written.toLower())))
            unset += written;
    }
    return unset;
}

void RenderedText::changeValues(const std::function<QByteArray(Span)> &change)
{
    QByteArray changed;
    std::vector<Span> moved;
    qsizetype copied = 0;
    for (const Span &span : data) {
        changed.append(QByteArrayView(text).sliced(copied, span.begin - copied));
        const qsizetype begin = changed.size();
        changed += change(span);
        moved.push_back({begin, changed.size()});
        copied = span.end;
    }

    text = changed.append(QByteArrayView(text).sliced(copied));
    data = std::move(moved);
    serial = {};
}

Result<void> RenderedText::check(TemplateTarget target) const
{
    using Target = TemplateTarget;
    if (data.empty() || target == Target::Undeclared || target == Target::Content
        || target == Target::Parameters)
        return {};
    if (text.contains('\0'))
        return dataError("contains a NUL character");
    if (text.size() > maxSettingBytes)
        return dataError("is too long");
    if (target == Target::Folder)
        return checkFolderData(text, confinedSpans(*this));
    if (target == Target::FileName)
        return checkFileNameData(text, data);

    // Tokens that come from a response or a Base64 encoder often end with a line break.
    const QByteArray value = text.trimmed();
    if (std::any_of(value.begin(), value.end(),
                    [](uchar c) { return (c < ' ' && c != '\t') || c == 0x7f; }))
        return dataError("contains a line break or another control character");
    bool isValid = true;
    switch (target) {
    case Target::Url: return checkUrlData(text, confinedSpans(*this));
    case Target::RemoteFolder: return checkRemoteFolderData(text, confinedSpans(*this));
    case Target::Host: {
        if (containsAnyOf(value, " \t/\\?#@"))
            return dataError("does not give a valid host");
        const qsizetype begin = text.indexOf(value);
        return checkHostData(text, confinedSpans(*this), begin, begin + value.size());
    }
    case Target::MailAddresses: return checkMailAddressData(text, data);
    case Target::Port: (void)value.toUShort(&isValid); break;
    case Target::Number: (void)value.toUInt(&isValid); break;
    default: break;
    }
    if (!isValid && !value.isEmpty())
        return dataError("does not give a valid number");
    return {};
}

bool RenderedText::matches(const QByteArray &other) const
{
    if (data.empty())
        return other == text;
    qsizetype position = data.front().begin;
    if (!other.startsWith(text.first(position)))
        return false;
    for (size_t i = 1; i < data.size(); ++i) {
        const QByteArray fixed = text.sliced(data[i - 1].end, data[i].begin - data[i - 1].end);
        position = other.indexOf(fixed, position);
        if (position < 0)
            return false;
        position += fixed.size();
    }
    return other.sliced(position).endsWith(text.sliced(data.back().end));
}

} // namespace millrace
