// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/search_terms.h"

#include "engine/base/literals.h"
#include "engine/search/field_search.h"
#include "engine/store/search/shown_text.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <openssl/evp.h>

#include <algorithm>
#include <array>

namespace millrace {

namespace {

// A piece is a run of this many bytes of text. Shorter ones would not tell patient IDs apart.
constexpr int pieceBytes = 6;
constexpr quint64 pieceMask = (quint64(1) << 8 * pieceBytes) - 1;
// Names can be shorter than that, so each run of this many letters is a piece too.
constexpr int wordPieceBytes = 4;
constexpr quint64 wordPieceMask = (quint64(1) << 8 * wordPieceBytes) - 1;
// The numbers above pieceMask are not text.
constexpr quint64 incompleteMarker = pieceMask + 1;
constexpr quint64 escapesMarker = pieceMask + 2;
constexpr quint64 wholeValueBit = quint64(1) << 63;

// Embedded documents would make the index larger than the content.
constexpr qsizetype maxPiecesPerGroup = 100'000;
constexpr qsizetype maxPiecesPerQuery = 32;

// No piece spans a delimiter, so a value has the same pieces in ER7, XML and JSON.
bool isPartOfPiece(uchar c)
{
    return c >= 0x80 || (c >= 'a' && c <= 'z') || (c >= '-' && c <= '9') || c == '_' || c == ' ';
}

template<typename Visit>
void forEachPiece(const QByteArray &folded, const Visit &visit)
{
    quint64 piece = 0;
    qsizetype length = 0;
    qsizetype letters = 0;
    for (const char c : folded) {
        piece = (piece << 8 | uchar(c)) & pieceMask;
        length = isPartOfPiece(uchar(c)) ? length + 1 : 0;
        if (length >= pieceBytes && !visit(piece))
            return;
        letters = uchar(c) >= 0x80 || (c >= 'a' && c <= 'z') ? letters + 1 : 0;
        if (letters >= wordPieceBytes && !visit(piece & wordPieceMask))
            return;
    }
}

// PostgreSQL's lower() also turns the dotted capital I into an i.
QByteArray caseFolded(QString text)
{
    return text.replace(u'\u0130', u'i').toCaseFolded().toUtf8();
}

QByteArray caseFolded(const QByteArray &utf8)
{
    const bool isAscii = std::ranges::all_of(utf8, [](char c) { return uchar(c) < 0x80; });
    return isAscii ? utf8.toLower() : caseFolded(QString::fromUtf8(utf8));
}

// A search by field compares decoded values, which an escape can hide from the index. Escaped
// control characters are common, and harmless since they end a piece.
bool hasEscapedText(const QByteArray &folded)
{
    const auto has = [&folded](QByteArrayView escape, std::initializer_list<const char *> except) {
        for (qsizetype at = 0; (at = folded.indexOf(escape, at)) >= 0;) {
            at += escape.size();
            const QByteArrayView rest = QByteArrayView(folded).sliced(at);
            if (std::ranges::none_of(except, [rest](const char *s) { return rest.startsWith(s); }))
                return true;
        }
        return false;
    };
    return has("&#", {"xd;", "xa;", "x9;", "13;", "10;", "9;"}) || has("\\u", {"000", "001"})
        || has("![cdata[", {}) // It may divide a value.
        || has("&amp;#", {}); // Sent content is escaped once more.
}

// The text of an XML element is joined from the parts between its children.
bool isStoredInOnePart(const QString &field)
{
    const Result<FieldSelector> selector = FieldSelector::parse(field);
    return selector && (selector->syntax() != FieldSelector::Syntax::Xml || field.contains(u"/@"));
}

std::optional<quint64> wholeValuePiece(const Value &value)
{
    const QString *text = value.get<QString>();
    const double *number = value.get<double>();
    if (!text && !number)
        return std::nullopt;
    const QByteArray hash = QCryptographicHash::hash(
        text ? caseFolded(*text) : QByteArray::number(*number + 0.0, 'g', 17), // -0 becomes 0.
        QCryptographicHash::Sha256);
    return qFromLittleEndian<quint64>(hash.constData()) | wholeValueBit;
}

// AES serves as the keyed hash, because an HMAC of each piece would cost more than all the rest.
Result<std::vector<SearchTerm>> hashPieces(const QSet<quint64> &pieces,
                                           const SecretKey &workspaceKey)
{
    constexpr int blockBytes = 16;
    std::vector<std::array<uchar, blockBytes>> blocks;
    blocks.reserve(size_t(pieces.size()));
    for (const quint64 piece : pieces)
        qToLittleEndian(piece, blocks.emplace_back().data());
    const QByteArray key = QByteArray::fromHex(workspaceKey.derive("search index").toText());
    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> cipher(
        EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
    auto *const bytes = reinterpret_cast<uchar *>(blocks.data());
    int size = int(blocks.size()) * blockBytes;
    if (!cipher
        || !EVP_EncryptInit_ex(cipher.get(), EVP_aes_256_ecb(), nullptr,
                               reinterpret_cast<const uchar *>(key.constData()), nullptr)
        || (size > 0 && !EVP_EncryptUpdate(cipher.get(), bytes, &size, bytes, size)))
        return Error{ErrorCode::Io, u"OpenSSL can't hash the terms of the search index"_s};

    std::vector<SearchTerm> terms;
    terms.reserve(blocks.size());
    for (const auto &block : blocks)
        terms.push_back(SearchTerm(qFromLittleEndian<quint32>(block.data()) >> 1));
    std::ranges::sort(terms);
    terms.erase(std::unique(terms.begin(), terms.end()), terms.end());
    return terms;
}

} // namespace

void MessageTerms::addContent(const QByteArray &content)
{
    if (hasBinaryResponse(content))
        return setIncomplete();

    const QByteArray folded = caseFolded(content);
    if (!m_isIncomplete && hasEscapedText(folded))
        m_pieces.insert(escapesMarker);
    addPieces(folded);
}

void MessageTerms::addMetaData(const Value &value)
{
    if (const std::optional<quint64> whole = wholeValuePiece(value); whole && !m_isIncomplete)
        m_pieces.insert(*whole);
    if (const QString *text = value.get<QString>())
        addPieces(caseFolded(*text));
}

void MessageTerms::addPieces(const QByteArray &folded)
{
    forEachPiece(folded, [this](quint64 piece) {
        m_pieces.insert(m_isIncomplete ? incompleteMarker : piece);
        if (m_pieces.size() > maxPiecesPerGroup)
            setIncomplete();
        return !m_isIncomplete;
    });
}

void MessageTerms::setIncomplete()
{
    m_isIncomplete = true;
    m_pieces = {incompleteMarker};
}

Result<std::vector<SearchTerm>> MessageTerms::hashed(const SecretKey &workspaceKey) const
{
    return hashPieces(m_pieces, workspaceKey);
}

Result<QueryTerms> QueryTerms::of(const MessageQuery &query,
                                  const std::vector<MetaDataColumn> &columns,
                                  const SecretKey &workspaceKey)
{
    QSet<quint64> required;
    QSet<quint64> sufficient{incompleteMarker};
    // A wildcard ends a piece like any other punctuation.
    const auto requireText = [&required](const QString &text) {
        forEachPiece(caseFolded(text), [&required](quint64 piece) {
            required.insert(piece);
            return required.size() < maxPiecesPerQuery;
        });
    };

    for (const ContentCondition &condition : query.contents) {
        if (condition.wanted != Wanted::Present || condition.kind != ContentCondition::Kind::Text)
            continue;
        if (condition.field.isEmpty()) {
            // The path of a file that was written is stored as its folder and its name.
            requireText(QString(condition.text).replace(u'/', u'*'));
        } else if (isStoredInOnePart(condition.field)) {
            // A space may be stored as a line break in XML, and a slash with a backslash in JSON.
            requireText(QString(condition.text).replace(u' ', u'*').replace(u'/', u'*'));
            sufficient.insert(escapesMarker);
        }
    }

    for (const ColumnCondition &condition : query.columns) {
        const auto column = std::ranges::find(columns, condition.column.toUpper(),
                                              &MetaDataColumn::name);
        const bool isText = condition.value.get<QString>();
        const std::optional<quint64> whole = wholeValuePiece(condition.value);
        if (condition.wanted != Wanted::Present || !whole || column == columns.end()
            || column->type != (isText ? MetaDataColumnType::String : MetaDataColumnType::Number))
            continue;
        if (condition.comparison == ColumnCondition::Comparison::Equal)
            required.insert(*whole);
        else if (condition.comparison == ColumnCondition::Comparison::Wildcards && isText)
            requireText(condition.value.toText());
    }

    const auto all = hashPieces(required, workspaceKey);
    const auto any = all ? hashPieces(sufficient, workspaceKey) : all;
    return any ? Result<QueryTerms>({*all, *any}) : any.error();
}

} // namespace millrace
