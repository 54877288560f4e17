// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/attachment_handler.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/spi/template_text.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"
#include "engine/datatype/dicom/dicom_streaming.h"
#include "engine/text/base64.h"
#include "engine/text/java/java_regex.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

using Extracted = AttachmentHandler::Extracted;

QByteArray textOf(const RawMessage &raw)
{
    return raw.form == ContentForm::Binary ? encodeBase64(raw.content) : raw.content;
}

TemplateText typeTemplate(const QString &configured)
{
    return TemplateText(configured.trimmed().isEmpty() ? QByteArray("text/plain")
                                                       : configured.toUtf8());
}

// Returns whether a part of `text` from `start` to `end` belongs to an attachment token. Stored as
// an attachment, a token would reach the receiver as text, because contents are not searched again.
bool overlapsToken(QStringView text, qsizetype start, qsizetype end)
{
    constexpr qsizetype reach = 256; // Longer than any token that the engine writes.
    const QLatin1String opening(attachmentTokenStart.data(), attachmentTokenStart.size());
    const qsizetype from = std::max<qsizetype>(0, start - reach);
    const QStringView around = text.mid(from, end - from + reach);
    for (qsizetype at = 0; (at = around.indexOf(opening, at)) >= 0 && from + at < end; ++at) {
        const auto token = findAttachmentToken(around.mid(at, reach).toLatin1());
        if (token && token->start == 0 && from + at + token->size > start)
            return true;
    }
    return false;
}

// A pattern such as ([^|]*) runs on to the next separator if its field is the last of an HL7
// segment, and would hide the next segment from steps. Returns the part from `start` to `end`
// without that segment's name.
QStringView withinSegment(QStringView text, qsizetype start, qsizetype end)
{
    constexpr qsizetype nameLength = 3;
    const QStringView found = text.sliced(start, end - start);
    const bool isHl7 = text.startsWith(u"MSH|") || text.startsWith(u"FHS|")
        || text.startsWith(u"BHS|");
    if (!isHl7 || found.size() <= nameLength || !text.sliced(end).startsWith(u'|'))
        return found;

    static const QRegularExpression nextName(uR"(\A[\r\n][A-Z][A-Z\d]{2}\z)"_s);
    if (!found.last(nameLength + 1).contains(nextName) || found.contains(u'|'))
        return found;

    QStringView value = found.chopped(nameLength);
    while (value.endsWith(u'\r') || value.endsWith(u'\n'))
        value.chop(1);
    return value;
}

class NoHandler final : public AttachmentHandler
{
public:
    Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &,
                              ScriptContext &) const override
    {
        return Extracted{raw.form == ContentForm::Binary ? mimeBase64(raw.content) : raw.content,
                         {}};
    }
};

class EntireMessageHandler final : public AttachmentHandler
{
public:
    explicit EntireMessageHandler(const AttachmentHandlerConfig &config)
        : m_type(typeTemplate(config.properties.value(u"identity.mimetype"_s)))
    {}

    Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &source,
                              ScriptContext &context) const override
    {
        if (raw.content.isEmpty())
            return Extracted{};
        if (raw.form != ContentForm::Binary && findAttachmentToken(raw.content))
            return Extracted{raw.content, {}}; // See overlapsToken().

        ASSIGN_OR_RETURN(const QByteArray type, m_type.render({&source, context.maps}));
        Attachment whole{Attachment::newId(), QString::fromUtf8(type), textOf(raw)};
        QByteArray token = localAttachmentToken(whole.id);
        return Extracted{std::move(token), {std::move(whole)}};
    }

private:
    const TemplateText m_type;
};

// Literal search and replacement strings, applied in order.
using Replacements = std::vector<std::pair<QByteArray, QByteArray>>;

QByteArray replaced(QByteArray content, const Replacements &replacements)
{
    for (const auto &[before, after] : replacements)
        content.replace(before, after);
    return content;
}

// Decodes Java string escapes such as \r, \\, \u00e9 and \101. Any other backslash is dropped.
QString unescapedJava(const QString &text)
{
    QString result;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] != QLatin1Char('\\') || i + 1 == text.size()) {
            if (text[i] != QLatin1Char('\\'))
                result += text[i];
            continue;
        }
        const char16_t c = text[++i].unicode();
        constexpr QLatin1String letters("nrtbf"), meanings("\n\r\t\b\f");
        if (const qsizetype letter = letters.indexOf(QChar(c)); letter >= 0) {
            result += meanings[letter];
        } else if (c == u'u') {
            while (i + 1 < text.size() && text[i + 1] == QLatin1Char('u'))
                ++i;
            bool isHex = false;
            const ushort code = text.mid(i + 1, 4).toUShort(&isHex, 16);
            if (isHex && i + 4 < text.size()) {
                result += QChar(code);
                i += 4;
            } else {
                result += QLatin1Char('u');
            }
        } else if (c >= u'0' && c <= u'7') {
            const int maxCount = c <= u'3' ? 3 : 2; // up to \377
            int code = 0, digits = 0;
            for (; digits < maxCount && i + digits < text.size()
                 && text[i + digits] >= QLatin1Char('0') && text[i + digits] <= QLatin1Char('7');
                 ++digits)
                code = code * 8 + text[i + digits].digitValue();
            result += QChar(code);
            i += digits - 1;
        } else {
            result += QChar(c);
        }
    }
    return result;
}

// Returns the sorted suffixes of the properties `name`, `name0`, `name1` and so on.
QStringList numberedSuffixes(const QMap<QString, QString> &properties, const QString &name)
{
    QStringList suffixes;
    for (auto it = properties.begin(); it != properties.end(); ++it) {
        bool isNumber = false;
        const QString suffix = it.key().startsWith(name) ? it.key().mid(name.size()) : u"-"_s;
        suffix.toUInt(&isNumber);
        if (suffix.isEmpty() || isNumber)
            suffixes << suffix;
    }
    // The empty suffix parses as 0 and sorts first because it is shorter.
    std::sort(suffixes.begin(), suffixes.end(), [](const QString &a, const QString &b) {
        return std::pair(a.toUInt(), a.size()) < std::pair(b.toUInt(), b.size());
    });
    return suffixes;
}

Replacements replacementsFrom(const QMap<QString, QString> &properties, const QString &prefix)
{
    const QString key = prefix + u"replaceKey"_s, value = prefix + u"replaceValue"_s;
    Replacements replacements;
    for (const QString &suffix : numberedSuffixes(properties, key)) {
        const QByteArray before = unescapedJava(properties.value(key + suffix)).toUtf8();
        if (!before.isEmpty())
            replacements.emplace_back(before,
                                      unescapedJava(properties.value(value + suffix)).toUtf8());
    }
    return replacements;
}

// Content prepared for matching. Invalid UTF-8 is read one byte per character, so that unmatched
// bytes are preserved.
class MatchedText
{
public:
    explicit MatchedText(const QByteArray &content)
        : m_isUtf8(content.isValidUtf8()),
          m_text(m_isUtf8 ? QString::fromUtf8(content) : QString::fromLatin1(content))
    {}

    QString &text() { return m_text; }
    QByteArray bytes(QStringView part) const { return m_isUtf8 ? part.toUtf8() : part.toLatin1(); }

private:
    bool m_isUtf8;
    QString m_text;
};

class RegexHandler final : public AttachmentHandler
{
public:
    static Result<std::unique_ptr<AttachmentHandler>, CompileError> create(
        const AttachmentHandlerConfig &config)
    {
        auto handler = std::make_unique<RegexHandler>();
        const QString pattern = u"regex.pattern"_s, type = u"regex.mimetype"_s;
        for (const QString &suffix : numberedSuffixes(config.properties, pattern)) {
            const QString text = config.properties.value(pattern + suffix);
            if (text.isEmpty())
                continue;
            const Result<JavaRegex> regex = JavaRegex::compile(text);
            if (!regex)
                return CompileError(Error{
                    ErrorCode::Invalid, u"%1: %2"_s.arg(pattern + suffix, regex.error().message)});
            handler->m_rules.push_back(
                {pattern + suffix, *regex, typeTemplate(config.properties.value(type + suffix))});
        }
        if (handler->m_rules.empty())
            return CompileError(Error{ErrorCode::Invalid, u"it has no regular expression"_s});
        handler->m_inbound = replacementsFrom(config.properties, u"regex."_s);
        handler->m_outbound = replacementsFrom(config.properties, u"outbound.regex."_s);
        return std::unique_ptr<AttachmentHandler>(std::move(handler));
    }

    Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &source,
                              ScriptContext &context) const override
    {
        if (raw.form == ContentForm::Binary)
            return Error{ErrorCode::Invalid,
                         u"Attachment handler Regex: a binary message cannot be searched"_s};
        MatchedText content(raw.content);
        Extracted extracted;
        for (const Rule &rule : m_rules) {
            ASSIGN_OR_RETURN(const QByteArray type, rule.type.render({&source, context.maps}));
            RETURN_IF_ERROR(apply(rule, QString::fromUtf8(type), content, extracted.attachments));
        }
        extracted.content = extracted.attachments.empty() ? raw.content
                                                          : content.bytes(content.text());
        return extracted;
    }

    QByteArray outbound(QByteArray content) const override
    {
        return replaced(std::move(content), m_outbound);
    }

private:
    struct Rule
    {
        QString name;
        JavaRegex pattern;
        TemplateText type;
    };

    // Extracts the last group of each match, or the whole match if the pattern has no group.
    Result<void> apply(const Rule &rule, const QString &type, MatchedText &content,
                       std::vector<Attachment> &attachments) const
    {
        const QString &text = content.text();
        const int group = rule.pattern.groupCount();
        QString rest;
        qsizetype done = 0;
        Result<JavaRegexMatch> result = rule.pattern.match(text);
        for (; result && result->hasMatch(); result = rule.pattern.next(text, *result)) {
            const JavaRegexMatch &match = *result;
            if (match.capturedStart(group) < done)
                continue;
            const QStringView found = withinSegment(text, match.capturedStart(group),
                                                    match.capturedEnd(group));
            if (found.trimmed().isEmpty())
                continue;
            if (overlapsToken(text, match.capturedStart(group), match.capturedEnd(group)))
                continue;

            constexpr qint64 bytesPerAttachment = 1024; // Its ID, its token and its row.
            Budget::charge(bytesPerAttachment + found.size());
            attachments.push_back(
                {Attachment::newId(), type, replaced(content.bytes(found), m_inbound)});
            rest += QStringView(text).mid(done, match.capturedStart(group) - done);
            rest += QString::fromLatin1(localAttachmentToken(attachments.back().id));
            done = match.capturedStart(group) + found.size();
        }

        // Otherwise the unscanned attachments would be stored as part of the message.
        if (!result)
            return Error{
                ErrorCode::Exhausted,
                u"Attachment handler Regex: matching %1 takes too long on this message"_s.arg(
                    rule.name)};

        if (done > 0) {
            rest += QStringView(text).mid(done);
            content.text() = std::move(rest);
        }
        return {};
    }

    std::vector<Rule> m_rules;
    Replacements m_inbound;
    Replacements m_outbound;
};

class JavaScriptHandler final : public AttachmentHandler
{
public:
    JavaScriptHandler(ScriptId script, ScriptPool &scripts) : m_script(script), m_scripts(scripts)
    {}

    Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &,
                              ScriptContext &context) const override
    {
        Extracted extracted;
        context.extracted = &extracted.attachments;
        auto outcome = m_scripts.runAttachmentHandler(m_script, context, textOf(raw), raw.form);
        if (const std::optional<ScriptFailure> &failure = outcome.failure) {
            using enum ScriptFailure::Kind;
            if (failure->kind == Threw || failure->kind == SyntaxError)
                return Error{ErrorCode::Script, failure->text(u"Attachment handler"_s)};
            return Error{ErrorCode::Exhausted, failure->message}; // It exceeded a limit.
        }
        extracted.content = std::move(*outcome.value);
        for (const Attachment &attachment : extracted.attachments) {
            if (findAttachmentToken(attachment.content)) // See overlapsToken().
                extracted.content.replace(localAttachmentToken(attachment.id), attachment.content);
        }
        return extracted;
    }

private:
    const ScriptId m_script;
    ScriptPool &m_scripts;
};

// Leaves no token; ${DICOMMESSAGE} restores the pixel data when sending.
class DicomHandler final : public AttachmentHandler
{
public:
    Result<Extracted> extract(const RawMessage &raw, const ConnectorMessage &,
                              ScriptContext &) const override
    {
        if (raw.attachments.size() == 1 && raw.attachments.front().streamed
            && raw.content == localAttachmentToken(raw.attachments.front().id))
            return extractStreamed(raw);
        if (raw.reprocessing && findAttachmentToken(raw.content)) // It could not be split before.
            return Extracted{raw.content, {}};

        const auto file = raw.form == ContentForm::Binary ? Result<QByteArray>(raw.content)
                                                          : dicomFromBase64(raw.content);
        if (!file)
            return failed(file.error());

        auto parts = takePixelData(*file);
        if (!parts)
            return failed(parts.error());

        Extracted extracted{encodeBase64(parts->header), {}};
        // When reprocessing, the pixel data is already out, and the source map is the original's.
        if (parts->pieces.empty() && !raw.reprocessing && lacksPixelData(*file))
            extracted.sourceValues.insert(arrivedWithoutPixelsKey, true);
        if (parts->isFragmented && !parts->pieces.empty())
            extracted.sourceValues.insert(pixelFragmentsKey, qint32(parts->pieces.size()));
        const QString id = Attachment::newId();
        const qsizetype width = QString::number(parts->pieces.size()).size();

        // Pad the numbers so that the IDs sort in order.
        for (size_t i = 0; i < parts->pieces.size(); ++i) {
            const QString number = QString::number(i).rightJustified(width, QLatin1Char('0'));
            extracted.attachments.push_back({parts->isFragmented ? u"F%1-%2"_s.arg(number, id) : id,
                                             u"DICOM"_s, std::move(parts->pieces[i])});
        }
        return extracted;
    }

private:
    // A file that cannot be split, such as a large document, can still be forwarded as a whole.
    static Result<Extracted> extractStreamed(const RawMessage &raw)
    {
        const Attachment &file = raw.attachments.front();
        const Result<StreamedDicomParts> parts = takeStreamedPixelData(*file.streamed);
        if (!parts && file.type == streamedDicomFileType)
            return Extracted{raw.content, {}};
        if (!parts)
            return failed(parts.error());
        return Extracted{
            .content = encodeBase64(parts->header),
            .attachments = {{Attachment::newId(), streamedPixelDataType, {}, parts->pixels}},
            .replacesStreamed = true};
    }

    static Error failed(const Error &error)
    {
        return Error{error.code, u"Attachment handler DICOM: "_s + error.message};
    }
};

Result<std::unique_ptr<AttachmentHandler>, CompileError> makeHandler(
    const AttachmentHandlerConfig &config, ScriptPool &scripts)
{
    using Made = std::unique_ptr<AttachmentHandler>;
    if (config.type == QLatin1String("None"))
        return Made(std::make_unique<NoHandler>());
    if (config.type == QLatin1String("Entire Message"))
        return Made(std::make_unique<EntireMessageHandler>(config));
    if (config.type == QLatin1String("Regex"))
        return RegexHandler::create(config);

    if (config.type == QLatin1String("JavaScript")) {
        ASSIGN_OR_RETURN(const auto script,
                         scripts.compileScript(u"script"_s,
                                               config.properties.value(u"javascript.script"_s),
                                               CodeContext::Attachment));
        return script.valid() ? Made(std::make_unique<JavaScriptHandler>(script, scripts))
                              : Made(std::make_unique<NoHandler>());
    }

    if (config.type == QLatin1String("DICOM"))
        return Made(std::make_unique<DicomHandler>());
    return CompileError(Error{ErrorCode::Unsupported,
                              u"its class %1 is not supported"_s.arg(
                                  config.className.isEmpty() ? u"(none)"_s : config.className)});
}

} // namespace

Result<std::unique_ptr<AttachmentHandler>, CompileError> AttachmentHandler::create(
    const AttachmentHandlerConfig &config, ScriptPool &scripts)
{
    auto made = makeHandler(config, scripts);
    if (!made)
        return CompileError(made.error(), u"Attachment handler \"%1\""_s.arg(config.type),
                            made.error().location);
    return made;
}

} // namespace millrace
