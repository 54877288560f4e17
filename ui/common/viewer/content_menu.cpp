// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_menu.h"

#include "engine/authoring/content/indentation.h"
#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/text/named_fields.h"

#include <QApplication>
#include <QClipboard>
#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMenu>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

struct ContentMenuTr
{
    Q_DECLARE_TR_FUNCTIONS(ContentMenu)
};

// Returns a quoted and escaped literal, for pasting into scripts.
QString jsonString(const QByteArray &utf8)
{
    const QByteArray array =
        QJsonDocument(QJsonArray{QString::fromUtf8(utf8)}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array).sliced(1).chopped(1);
}

void copyText(const QString &text)
{
    QApplication::clipboard()->setText(text);
}

// Returns whether the data type converts its messages to XML for scripts.
bool hasXmlForm(const DataTypeConfig &dataType)
{
    const DataFormat format = authoring::dataFormat(dataType.name);
    return format.serialization == SerializationKind::Xml
        && (format.syntax == TextKind::Hl7 || format.syntax == TextKind::Records);
}

// Adds the action that copies a message as XML, or XML as a message.
void addOtherForm(QMenu &copies, QObject *context, const CopiedContent &content)
{
    if (!content.isText || !content.dataType || !hasXmlForm(*content.dataType)
        || (content.kind == TextKind::Xml) != content.isSerialized)
        return;

    const Conversions::Convert &convert = content.isSerialized ? content.conversions.deserialized
                                                               : content.conversions.serialized;
    if (!convert)
        return;

    const QString name = content.isSerialized ? dataTypeLabel(content.dataType->name) : u"XML"_s;
    QAction *copy = copies.addAction(name);
    copy->setObjectName(u"copyOtherForm"_s);
    QObject::connect(copy, &QAction::triggered, context, [context, content, convert, name] {
        const auto work = [content, convert] {
            const auto hidden = [mask = content.mask](const QByteArray &bytes) {
                return mask ? mask->hidden(bytes) : bytes;
            };
            Result<QByteArray> made = convert(*content.dataType, hidden(content.bytes));
            if (made)
                return Result<QByteArray>(hidden(*made)); // Conversion may unescape a value.
            return Result<QByteArray>(Error{
                made.error().code,
                content.mask ? content.mask->hidden(made.error().message) : made.error().message});
        };
        const auto show = [content, name](const Result<QByteArray> &made) {
            if (made)
                copyText(QString::fromUtf8(*made));
            else
                content.failed(ContentMenuTr::tr("The content cannot be copied as %1.").arg(name),
                               made.error().message);
        };
        if (content.bytes.size() <= maxInlineBytes)
            show(work());
        else
            whenReady(context, QtConcurrent::run(content.conversions.pool, work), show);
    });
}

struct ClickedField
{
    QString path;
    QString pathByCode;
    QString value; // As a search compares it.
    QString written;
};

// Reads the text as it is shown, so that nothing that is masked gets into the menu.
std::optional<ClickedField> clickedField(const ContentText &text)
{
    const DisplayText &shown = text.content();
    const NamedFields fields(shown, text.format());
    const NamedFields::Field *field = fields.at(text.textCursor().position(), shown);
    if (!field || fields.kind() == TextKind::Plain || !FieldSelector::parse(field->name()))
        return std::nullopt;

    const FieldRange &range = field->range;
    QString written = shown.text.mid(range.start, range.end - range.start);
    QString value = written.isEmpty()
        ? QString()
        : fields.structure().valueOf(fields.structure().partOf(*field));
    if (fields.kind() == TextKind::Json) {
        if (value.size() > 1 && value.startsWith(u'"'))
            value = value.sliced(1).chopped(1);
        if (written.contains(value))
            written = value;
    } else if (range.path.segment == u"ISA"
               || (range.path.field == 0 && !field->name().contains(u"/@"))) {
        value = value.trimmed();
    }
    return ClickedField{fields.exactPath(*field), fields.pathByCode(*field), value, written};
}

} // namespace

void addCopyAsMenu(QMenu &menu, QObject *context, const CopiedContent &content)
{
    QMenu *copies = menu.addMenu(ContentMenuTr::tr("Copy content as"));
    copies->setObjectName(u"copyAs"_s);
    const auto add = [&](const QString &text, QString (*form)(const QByteArray &)) {
        copies->addAction(
            text, context, [context, form, bytes = content.bytes, mask = content.mask] {
                runInlineOrAsync(
                    context, bytes.size(),
                    [bytes, mask, form] { return form(mask ? mask->hidden(bytes) : bytes); },
                    copyText);
            });
    };

    if (content.isText) {
        add(ContentMenuTr::tr("Text"),
            [](const QByteArray &bytes) { return QString::fromUtf8(bytes); });
        if (content.kind == TextKind::Xml)
            add(ContentMenuTr::tr("Indented text"), [](const QByteArray &bytes) {
                return QString::fromUtf8(authoring::indentXml(bytes));
            });
        if (content.kind == TextKind::Json)
            add(ContentMenuTr::tr("Indented text"), [](const QByteArray &bytes) {
                return QString::fromUtf8(authoring::indentJson(bytes));
            });
        addOtherForm(*copies, context, content);
        add(ContentMenuTr::tr("JSON string"), jsonString);
    }

    add(ContentMenuTr::tr("Base64"),
        [](const QByteArray &bytes) { return QString::fromLatin1(bytes.toBase64()); });
    add(ContentMenuTr::tr("Hex"),
        [](const QByteArray &bytes) { return QString::fromLatin1(bytes.toHex(' ')); });
}

void addCopyActions(QMenu &menu, ContentText *text, const QString &stagePrefix)
{
    menu.addAction(ContentMenuTr::tr("Copy"), text, &QPlainTextEdit::copy)
        ->setEnabled(text->textCursor().hasSelection());
    const std::optional<ClickedField> field = clickedField(*text);
    if (!field)
        return;
    const QString value = field->value;
    const QString name = field->path;
    menu.addAction(ContentMenuTr::tr("Copy value of %1").arg(name), text,
                   [value] { copyText(value); });
    const QString path = stagePrefix + name;
    menu.addAction(ContentMenuTr::tr("Copy path %1").arg(QString(path).replace(u'&', u"&&"_s)),
                   text, [path] { copyText(path); });
}

void addFilterTerms(QMenu &menu, const ContentText &text, StageKey stage,
                    const std::function<void(const QString &)> &chosen)
{
    const std::optional<ClickedField> field = text.textCursor().hasSelection() ? std::nullopt
                                                                               : clickedField(text);

    // A text is searched as it is written, and a field by its decoded value.
    const QString written = (field ? field->written : text.selectedLine()).trimmed();
    QString value = text.kind() == TextKind::Xml ? authoring::plainXmlText(written) : written;
    if (field)
        value = field->value;
    if (value.trimmed().isEmpty())
        return;

    const QString word = contentKeyword(storedAs(stage).type);
    const QString shown = QString(value.size() > 30 ? value.first(30) + u"…"_s : value)
                              .replace(QLatin1Char('&'), QLatin1String("&&"));
    const auto add = [&](const char *name, const QString &sentence, Wanted wanted) {
        QAction *action = menu.addAction(sentence.arg(shown, contentLabel(stage.type)));
        action->setObjectName(QLatin1String(name));
        QObject::connect(action, &QAction::triggered, &menu,
                         [chosen, terms = contentTerm(word, written, wanted)] { chosen(terms); });
    };

    // Indenting changes the text of an element that also has children.
    const bool mayBeIndented = text.kind() == TextKind::Xml && value.contains(u'\n');
    if (field && !mayBeIndented) {
        // In another message, the same patient is in another row.
        static const QRegularExpression rowIndex(uR"((?<=\A//row)\[\d+\])"_s);
        const QString path = QString(field->pathByCode).remove(rowIndex);
        menu.addAction(ContentMenuTr::tr("Only messages with “%1” in %2").arg(shown, path), &menu,
                       [chosen, terms = fieldTerm(path, value)] { chosen(terms); })
            ->setObjectName(u"filterByField"_s);
    }

    // The layout of an indented member or element is not that of the stored content.
    const bool isAsStored = !field
        || (text.kind() == TextKind::Json ? written == value.trimmed() : !written.contains(u'\n'));
    if (isAsStored) {
        add("filterByValue", ContentMenuTr::tr("Only messages with “%1” in %2"), Wanted::Present);
        add("excludeValue", ContentMenuTr::tr("Exclude messages with “%1” in %2"), Wanted::Absent);
    }
    menu.addSeparator();
}

} // namespace millrace::ui
