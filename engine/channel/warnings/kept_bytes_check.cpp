// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/kept_bytes_check.h"

#include "engine/base/literals.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/datatype/output_syntax.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/message/kept_bytes_damage.h"
#include "engine/model/message/run_record.h"
#include "engine/script/undecoded_text.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/kept_bytes.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// The entries of a source map that have U+FFFD for bytes that are not UTF-8.
const QStringList undecodableNames = {u"originalFilename"_s, u"fileDirectory"_s, u"headers"_s};

// Searching for one byte is much faster.
bool hasReplacementCharacter(const QByteArray &text)
{
    return text.contains('\xef') && text.contains("\ufffd");
}

// Also finds it escaped for JSON, XML or a URL.
bool mayHaveReplacementCharacter(const QByteArray &text)
{
    const QByteArray lower = text.toLower();
    return hasReplacementCharacter(text) || lower.contains("\\ufffd") || lower.contains("&#xfffd;")
        || lower.contains("&#65533;") || lower.contains("%ef%bf%bd");
}

// JSON.stringify() writes a kept byte as the second half of a pair, without the first.
bool hasKeptByteInJson(const QByteArray &text)
{
    static const QRegularExpression escape(uR"((?<!\\ud[89ab]..)\\udc[[:xdigit:]]{2})"_s);
    return text.contains("\\udc") && QString::fromLatin1(text).contains(escape);
}

bool treeMentions(const PropertyTree &tree, const QByteArray &name)
{
    return tree.text.contains(name)
        || std::ranges::any_of(tree.children, std::bind_back(treeMentions, name));
}

bool treeHasReplacementCharacter(const PropertyTree &tree)
{
    return mayHaveReplacementCharacter(tree.text)
        || std::ranges::any_of(tree.children, treeHasReplacementCharacter);
}

// In UTF-16 and UTF-32 not even the delimiters have been decoded, so no field is what it seems.
bool startsAsUndecodedWideText(const QByteArray &text)
{
    if (text.isEmpty() || uchar(text[0]) < 0x80)
        return false;
    constexpr qsizetype fourEscapes = 12;
    const QByteArray head = text.left(fourEscapes);
    return hasKeptBytes(head) && withRestoredBytes(head).left(4).contains('\0');
}

// Judges the texts of one send. The message's inputs are loaded only if a text is suspect.
class KeptBytesCheck
{
public:
    KeptBytesCheck(const CompiledChannel &compiled, const ProcessingContext &processing,
                   const Destination &destination, const ConnectorMessage &message)
        : m_compiled(compiled), m_processing(processing), m_destination(destination),
          m_message(message),
          m_hasKeptInput(
              hasKeptBytes(processing.received.value_or(message.raw.value_or(Content()).data))),
          m_hasLostBytes(runOf(message).outsideMarks.contains(keptBytesMark))
    {}

    std::optional<Diagnostic> damageIn(const PropertyTree &setting, const QByteArray &key)
    {
        const KeptBytes form = keptBytesIn(setting.text);
        if (form != KeptBytes::None && !mayPass(setting.text, form, key))
            return keptBytesDamage(setting.text, u"The channel has converted"_s);
        const bool isReplaced = m_hasKeptInput || m_hasLostBytes
            ? mayHaveReplacementCharacter(setting.text) || hasKeptByteInJson(setting.text)
            : hasReplacementCharacter(setting.text);
        if (isReplaced) {
            if (std::optional<Diagnostic> damage = damageOfReplacement(key))
                return damage;
        }
        for (const PropertyTree &child : setting.children) {
            if (std::optional<Diagnostic> damage = damageIn(child, key))
                return damage;
        }
        return std::nullopt;
    }

private:
    const QByteArrayList &inputs()
    {
        if (!m_inputs) {
            m_inputs = sourcesAtDestination(m_compiled, m_processing, m_message).received;
            if (m_processing.received) // It has the tokens of attachments, like the output.
                *m_inputs += *m_processing.received;
        }
        return *m_inputs;
    }

    bool mayPass(const QByteArray &text, KeptBytes form, const QByteArray &key)
    {
        const OutgoingProperties &properties = m_destination.properties();
        const bool isContent = std::ranges::count(properties.contentKeys(), key) > 0;
        const bool isPlainPayload = form == KeptBytes::Plain && key == properties.payloadKey()
            && !properties.hasXmlPayload();
        const bool connectorTakesThem = m_destination.passesKeptBytes() ? isContent
                                                                        : isPlainPayload;
        return connectorTakesThem && (startsAsHl7(text) || isRelayed(text));
    }

    static bool startsAsHl7(const QByteArray &text)
    {
        const QByteArrayView start = QByteArrayView(text).sliced(byteOrderMarkSize(text)).trimmed();
        return start.startsWith("MSH") || start.startsWith("FHS") || start.startsWith("BHS");
    }

    bool isRelayed(const QByteArray &text)
    {
        const auto isCarried = [&text](const QByteArray &input) {
            const bool isWrappedInJson = beginsLikeJson(text) && !beginsLikeJson(input);
            return hasKeptBytes(input) && text.contains(input) && !isWrappedInJson;
        };
        if (m_message.encoded && isCarried(m_message.encoded->data)) {
            const bool isTransformed = m_compiled.sourceFilterTransformer->isActive()
                || m_destination.filterTransformer().isActive();
            if (!isTransformed || startsAsHl7(m_message.encoded->data))
                return true;
        }
        return std::ranges::any_of(inputs(), isCarried);
    }

    // A U+FFFD that the sender or the channel's author wrote is data.
    std::optional<Diagnostic> damageOfReplacement(const QByteArray &key)
    {
        const PropertyTree *configured = m_destination.config().properties.find(key);
        if (configured != nullptr && treeHasReplacementCharacter(*configured))
            return std::nullopt;

        // The inputs include the values of the source map.
        const auto writers = std::ranges::count_if(inputs(), mayHaveReplacementCharacter);
        const auto names = std::ranges::count_if(undecodableNames, [this](const QString &name) {
            return m_message.sourceMap.value(name).toText().contains(QChar::ReplacementCharacter);
        });
        if (names > 0 && writers == names)
            return diagnostic("invalid-bytes/name"_code);
        const bool hasUndecodedInput = std::ranges::any_of(
            inputs(), [](const QByteArray &input) { return hasKeptBytes(input); });
        const bool hasCause = hasUndecodedInput || m_hasLostBytes
            || (configured != nullptr && namesUndecodedText(*configured));
        if (hasCause && writers == 0)
            return diagnostic("invalid-bytes/replaced"_code);
        return std::nullopt;
    }

    // Returns whether a template may insert what an earlier message has left in a global map.
    bool namesUndecodedText(const PropertyTree &setting) const
    {
        const ScriptMaps maps = sharedMaps(m_compiled);
        for (const SharedMap *map : {maps.globalChannel, maps.global}) {
            const ValueMap entries = map ? map->entries() : ValueMap();
            for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
                if (UndecodedText::isIn(*entry) && treeMentions(setting, entry.key().toUtf8()))
                    return true;
            }
        }
        return false;
    }

    const CompiledChannel &m_compiled;
    const ProcessingContext &m_processing;
    const Destination &m_destination;
    const ConnectorMessage &m_message;
    const bool m_hasKeptInput; ///< As far as that is known without reading the store.
    const bool m_hasLostBytes; ///< In a script, which may have got them from an earlier message.
    std::optional<QByteArrayList> m_inputs;
};

} // namespace

Diagnostics checkKeptBytes(const CompiledChannel &compiled, const ProcessingContext &processing,
                           const Destination &destination, const ConnectorMessage &message,
                           const PropertyTree &properties)
{
    KeptBytesCheck check(compiled, processing, destination, message);
    for (const QByteArray &key : destination.properties().outputKeys()) {
        const PropertyTree *setting = properties.find(key);
        if (setting == nullptr)
            continue;
        if (const std::optional<Diagnostic> damage = check.damageIn(*setting, key))
            return {*damage};
    }
    return {};
}

Diagnostics checkReattachedBytes(const CompiledChannel &compiled,
                                 const ProcessingContext &processing,
                                 const Destination &destination, const ConnectorMessage &message,
                                 const PropertyTree &properties)
{
    const Diagnostics found = checkKeptBytes(compiled, processing, destination, message,
                                             properties);
    const bool wereReceived = !found.isEmpty()
        && hasKeptBytes(sourcesAtDestination(compiled, processing, message).received.first());
    return wereReceived ? found : Diagnostics();
}

void reportKeptBytes(ConnectorMessage &message, const DataType &type, const QByteArray &content,
                     FilterTransformer::Verdict verdict)
{
    const bool hasFailed = verdict == FilterTransformer::Verdict::Failed;
    const bool isParsedWhole = type.serializationKind() == SerializationKind::Json
        || startsAsUndecodedWideText(content);
    if ((!hasFailed && !isParsedWhole) || !hasKeptBytes(content))
        return;

    if (hasFailed) {
        const Diagnostic cause = keptBytesDamage(content, u"The message has"_s);
        message.processingError += u'\n' + cause.text() + u' '
            + QString::fromUtf8(cause.type().remedy);
    } else {
        message.addWarning(scriptWarning(keptBytesDamage(content, u"A script has read"_s)));
    }
}

} // namespace millrace
