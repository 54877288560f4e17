// SPDX-License-Identifier: GPL-3.0-or-later
// Stores the messages of all golden cases, and checks that each filter that the Message Browser
// offers keeps or removes the message that it came from. CI takes every second message, and leaves
// out the largest channels, which have dozens of similar destinations; MILLRACE_NIGHTLY=1 does not.
#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/search_text.h"
#include "engine/services/engine.h"
#include "engine/store/sql_message_store.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/nightly.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/common/viewer/content_menu.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

namespace tst_generated_filters {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

namespace {

QByteArray contentsOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

Value columnValue(const QJsonValue &json, MetaDataColumnType type)
{
    if (json.isNull() || json.isUndefined())
        return {};
    switch (type) {
    case MetaDataColumnType::Number: return json.toDouble();
    case MetaDataColumnType::Boolean: return json.toBool();
    case MetaDataColumnType::Timestamp: return DateValue{1'800'000'000'123};
    case MetaDataColumnType::String: break;
    }
    return json.toString();
}

ConnectorMessage recordedConnector(const QJsonValue &json, const ChannelConfig &channel)
{
    const auto content = [&json](const QString &name) -> std::optional<Content> {
        const QJsonValue stage = json[u"content"_s][name];
        if (!stage[u"text"_s].isString())
            return std::nullopt;
        return Content{stage[u"text"_s].toString().toUtf8(), stage[u"dataType"_s].toString()};
    };
    ConnectorMessage row;
    row.metaDataId = json[u"metaDataId"_s].toInt();
    row.connectorName = json[u"connectorName"_s].toString();
    row.status = statusFromName(json[u"status"_s].toString()).value_or(MessageStatus::Error);
    row.raw = content(u"raw"_s);
    row.transformed = content(u"transformed"_s);
    row.encoded = content(u"encoded"_s);
    if (const QJsonValue text = json[u"content"_s][u"response"_s][u"message"_s]; text.isString())
        row.response = Response{row.status, text.toString().toUtf8(), {}, {}};
    row.processingError = json[u"errors"_s][u"processing"_s].toString();
    row.postprocessorError = json[u"errors"_s][u"postprocessor"_s].toString();
    for (const MetaDataColumn &column : channel.metaDataColumns) {
        const QString name = column.name.toUpper();
        row.metaData.insert(name, columnValue(json[u"metaData"_s][name], column.type));
    }
    return row;
}

void storeRecordings(MessageStore &store, const ChannelConfig &channel, const QDir &folder)
{
    need(store.openChannel(channel.id, channel.metaDataColumns));
    WriteBatch batch(channel.id, StorageSettings::forMode(StorageMode::Development));
    for (const QFileInfo &file : folder.entryInfoList({u"*.json"_s})) {
        const QJsonDocument recording = QJsonDocument::fromJson(contentsOfFile(file.filePath()));
        for (const QJsonValue &json : recording[u"messages"_s].toArray()) {
            Message message;
            message.messageId = need(store.nextMessageId(channel.id));
            message.receivedDate = 1'800'000'000'000 + message.messageId * 1001;
            for (const QJsonValue &connector : json[u"connectorMessages"_s].toArray()) {
                message.connectorMessages.push_back(recordedConnector(connector, channel));
                message.connectorMessages.back().messageId = message.messageId;
            }
            batch.importMessage(message, {}, message.messageId, channel.id);
        }
    }
    need(store.commit(std::move(batch), Durability::Relaxed));
}

} // namespace

class tst_GeneratedFilters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName(u"millrace-test"_s);
        QCoreApplication::setApplicationName(u"tst_generated_filters"_s);
        const QDir cases(sourcePath("tests/cases"));
        m_engine = need(Engine::open({.dataDir = m_folder.path()}));
        for (const QString &name : cases.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            QByteArray xml = contentsOfFile(cases.filePath(name + u"/channel.xml"_s));
            if (xml.isEmpty() || (xml.size() > 140000 && !isNightly()))
                continue;
            for (const QByteArray tag : {"<id>", "<name>"}) { // Some cases share these.
                const qsizetype start = xml.indexOf(tag) + tag.size();
                xml.replace(start, xml.indexOf('<', start) - start, name.toUtf8());
            }
            need(m_engine->channels().importXml(xml).result());
            m_channels.push_back(need(m_engine->channels().channelConfig(name)));
        }
        m_engine.reset();
        {
            const auto store = need(SqlMessageStore::open({m_folder.filePath(u"millrace.db"_s)}));
            for (const ChannelConfig &channel : m_channels)
                storeRecordings(*store, channel, cases.filePath(channel.id + u"/expected"_s));
        }
        m_engine = need(Engine::open({.dataDir = m_folder.path()}));
        trackEngine(*m_engine);
    }

    void keepOrRemoveTheirMessage()
    {
        const int stride = isNightly() ? 1 : 2;
        for (const ChannelConfig &channel : m_channels) {
            MessageBrowser browser(m_engine->channels(), m_engine->deployment(),
                                   m_engine->messages(), channel.id);
            QVERIFY(waitForIdle());
            const MessageListModel &model = *browser.table()->messages();
            for (int row = 0; row < model.rowCount(); row += stride) {
                checkCells(channel, *browser.table(), row);
                // The messages of a case are similar, and showing one takes time.
                if (row % (4 * stride) != 0)
                    continue;
                browser.showMessage(model.idAt(row));
                QVERIFY(waitForIdle());
                for (int pane = 1; pane <= browser.panes()->paneCount(); ++pane)
                    checkPane(channel, model.idAt(row), *browser.panes()->pane(pane));
            }
        }
        qInfo("%d filters of %zu cases", m_checked, m_channels.size());
        QVERIFY(m_checked > 5000);
        QVERIFY2(m_wrong.isEmpty(),
                 qPrintable(u"%1:\n"_s.arg(m_wrong.size()) + m_wrong.mid(0, 40).join(u'\n')));
    }

    void cleanupTestCase() { m_engine.reset(); }

private:
    void check(const ChannelConfig &channel, MessageId id, const QString &terms, Wanted wanted)
    {
        ++m_checked;
        // The connectors of a message, and the places in a field, offer many of the same filters.
        const QString key = u"%1 %2 %3 "_s.arg(channel.id).arg(id).arg(int(wanted)) + terms;
        if (m_searched.contains(key))
            return;
        m_searched.insert(key);
        const MessageFilter filter = parseMessageFilter(withFilterTerms({}, terms, channel),
                                                        channel);
        MessageQuery query = filter.query(channel.id);
        query.ids = {id};
        const Result<MessagePage> page = m_engine->messages().findMessages(query).result();
        if (!filter.isValid() || !page || page->messages.empty() != (wanted == Wanted::Absent))
            m_wrong +=
                u"%1 %2: %3 %4"_s.arg(channel.id).arg(id).arg(terms.left(80), filter.problem());
    }

    void checkCells(const ChannelConfig &channel, const MessageTableView &table, int row)
    {
        const MessageListModel &model = *table.messages();
        std::vector<MessageTableView::CellFilter> filters;
        const auto add = [&](int column, const ConnectorSummary *connector) {
            std::ranges::copy(table.filtersFor(model.index(row, column), connector),
                              std::back_inserter(filters));
        };
        for (int column = 0; column < model.columnCount(); ++column)
            add(column, nullptr);
        for (const ConnectorSummary &connector : model.summary(model.index(row, 0))->connectors) {
            add(0, &connector);
            if (!connector.cause.isEmpty())
                add(model.columnOf(MessageListModel::Column::Note), &connector);
        }
        for (const MessageTableView::CellFilter &filter : filters)
            check(channel, model.idAt(row), filter.terms, filter.row);
    }

    // Takes the field or the word at several places.
    void checkPane(const ChannelConfig &channel, MessageId id, const ContentPane &pane)
    {
        constexpr int places = 4;
        ContentText &text = *pane.text();
        for (int place = 0; place < 2 * places; ++place) {
            QTextCursor cursor(text.document());
            cursor.setPosition((text.document()->characterCount() - 1) * (place / 2 * 2 + 1)
                               / (2 * places));
            if (place % 2 == 1)
                cursor.select(QTextCursor::WordUnderCursor);
            text.setTextCursor(cursor);
            QMenu menu;
            addFilterTerms(menu, text, pane.stage(), [&](const QString &terms) {
                const StageKey stage = storedAs(pane.stage());
                check(channel, id,
                      withStagePrefix(terms, stagePrefix(channel, stage.connector, stage.type)),
                      terms.startsWith(u'-') ? Wanted::Absent : Wanted::Present);
            });
            for (QAction *action : menu.actions())
                action->trigger();
        }
    }

    QTemporaryDir m_folder;
    std::unique_ptr<Engine> m_engine;
    std::vector<ChannelConfig> m_channels;
    QSet<QString> m_searched;
    QStringList m_wrong;
    int m_checked = 0;
};

MILLRACE_GUI_TEST(tst_GeneratedFilters)

} // namespace tst_generated_filters

#include "tst_generated_filters.moc"
