// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a data type needs nothing but what CONTRIBUTING.md asks for. The linker adds it to
// builtInDataTypes().
#include "engine/authoring/content/content_structure.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/outline_builder.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/model/matching/message_filter.h"
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/test_main.h"

namespace tst_new_data_type {

using namespace millrace;
using test::need;
namespace mapping = authoring::mapping;

// Has lines such as "patient;name=Lee;ward=ICU", which scripts see as
// <toy><patient><name>Lee</name><ward>ICU</ward></patient></toy>.
class ToyDataType final : public DataType
{
public:
    static DataTypeInfo info()
    {
        DataTypeInfo info;
        info.name = u"TOY"_s;
        info.label = u"Toy"_s;
        info.format = {TextKind::Records, SerializationKind::Xml, RecordLayout::Fields};
        info.propertiesClass = "example.ToyDataTypeProperties";
        info.create = [](const PropertyTree &) -> Result<std::unique_ptr<DataType>> {
            return std::unique_ptr<DataType>(std::make_unique<ToyDataType>());
        };
        info.outboundDelimiters = [](const PropertyTree &) { return QStringList{u";"_s, u"\n"_s}; };
        return info;
    }

    QString name() const override { return u"TOY"_s; }

    Outline outline(const QByteArray &content, ContentDirection, size_t maxNodes) const override
    {
        OutlineBuilder builder(content, maxNodes);
        for (const QLatin1String line :
             QLatin1String(content).tokenize(u'\n', Qt::SkipEmptyParts)) {
            const qsizetype start = line.data() - content.data();
            for (const QLatin1String part : line.tokenize(u';')) {
                const QByteArrayView text(part.data(), part.size());
                if (const qsizetype at = text.indexOf('='); at >= 0)
                    builder.addLeaf(text.first(at), text.sliced(at + 1));
                else
                    builder.open(text, start);
            }
            builder.close(start + line.size());
        }
        return builder.take();
    }

    Result<QByteArray> serialize(const QByteArray &content) const override
    {
        const auto nodes = outline(content, ContentDirection::Inbound, SIZE_MAX).nodes;
        const std::function<QString(int)> childrenOf = [&](int parent) {
            QString xml;
            for (int at = 1; at < std::ssize(nodes); ++at) {
                if (const OutlineNode &node = nodes[size_t(at)]; node.parent == parent)
                    xml += u"<%1>%2%3</%1>"_s.arg(node.name, node.value, childrenOf(at));
            }
            return xml;
        };
        return u"<toy>%1</toy>"_s.arg(childrenOf(0)).toUtf8();
    }

    Result<QByteArray> deserialize(const QByteArray &serialized) const override
    {
        constexpr int documentElement = 1;
        QString text;
        for (const OutlineNode &node : xmlOutline(serialized, SIZE_MAX).nodes) {
            if (node.parent == documentElement)
                text += u'\n' + node.name;
            else if (node.parent > documentElement)
                text += u";%1=%2"_s.arg(node.name, node.value);
        }
        return text.mid(1).toUtf8();
    }
};

bool isToyRegistered = false; // Other tests of this program do not get it.

class TestNewDataType : public QObject
{
    Q_OBJECT

    const QByteArray m_lee = "patient;name=Lee;ward=ICU\nkin;name=Ng";

    static ChannelConfig toyChannel(const test::LabWorkspace &lab)
    {
        PropertyTree document = lab.channel("").document;
        for (const char *path :
             {"sourceConnector/transformer", "destinationConnectors/connector/transformer"}) {
            PropertyTree &transformer = *document.find(path);
            transformer.find("elements")->children.clear();
            for (const QByteArray side : {"inbound", "outbound"}) {
                transformer.set(QByteArray(side + "DataType"), "TOY");
                transformer.find(QByteArray(side + "Properties"))->children.clear();
            }
        }
        document.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                     "None");
        return need(authoring::readChannel(document));
    }

private Q_SLOTS:
    void initTestCase()
    {
        isToyRegistered = true;
        QVERIFY(DataTypeRegistry::shared().find(u"TOY"_s));
    }

    void hasATree()
    {
        TextFormat format(authoring::textKindOf(m_lee, u"TOY"_s));
        format.dataType.name = u"TOY"_s;
        QStringList fields;
        for (const authoring::ContentField &field : authoring::contentFields(m_lee, format))
            fields += field.name() + u'=' + field.value;
        QCOMPARE(fields.join(u' '), u"//patient/name=Lee //patient/ward=ICU //kin/name=Ng"_s);
    }

    void hasAFieldSearch()
    {
        test::LabWorkspace lab;
        const ChannelConfig channel = toyChannel(lab);
        lab.deploy(channel);
        const MessageId lee = lab.send(m_lee);
        const MessageId ng = lab.send("patient;name=Ng\nkin;name=Lee");

        const auto found = [&](const QString &line) {
            const MessageQuery query = parseMessageFilter(line, channel).query(channel.id);
            std::vector<MessageId> ids;
            for (const auto &each :
                 need(lab.engine().messages().findMessages(query).result()).messages)
                ids.push_back(each.messageId);
            return ids;
        };
        QCOMPARE(found(u"//patient/name=Lee"_s), std::vector{lee});
        QCOMPARE(found(u"//patient/name!=Lee"_s), std::vector{ng});
        QCOMPARE(found(u"//kin/name=Lee"_s), std::vector{ng});
    }

    void hasAMappingTable()
    {
        test::LabWorkspace lab;
        PropertyTree document = toyChannel(lab).document;
        PropertyTree &transformer = *document.find("sourceConnector/transformer");
        mapping::Table table = mapping::readTable(transformer);
        const mapping::Path name{{u"patient"_s}, {u"name"_s}};
        QCOMPARE(mapping::fieldText(name, table.inbound, mapping::FirstItem::Implied,
                                    mapping::PathRoot::Shown),
                 u"//patient/name"_s);
        QCOMPARE(table.delimiters, std::optional(QStringList{u";"_s, u"\n"_s}));

        table.rows.push_back(
            {mapping::Assignment{.target = {{u"kin"_s}, {u"name"_s}},
                                 .sources = {{mapping::Source::Kind::Field, name}},
                                 .conversions = {{mapping::Conversion::Kind::UpperCase}}}});
        need(mapping::writeTable(transformer, table));
        lab.deploy(need(authoring::readChannel(document)));
        const MessageId id = lab.send(m_lee);
        const Message message = need(lab.engine().messages().loadMessage(lab.id, id).result());
        QCOMPARE(message.connectorMessages.at(0).encoded.value().data,
                 "patient;name=Lee;ward=ICU\nkin;name=LEE");
    }
};

MILLRACE_TEST(TestNewDataType)

std::vector<DataTypeInfo> realDataTypes() __asm__("__real__ZN8millrace16builtInDataTypesEv");
std::vector<DataTypeInfo> dataTypesWithToy() __asm__("__wrap__ZN8millrace16builtInDataTypesEv");

std::vector<DataTypeInfo> dataTypesWithToy()
{
    std::vector<DataTypeInfo> types = realDataTypes();
    if (isToyRegistered)
        types.push_back(ToyDataType::info());
    return types;
}

} // namespace tst_new_data_type

#include "tst_new_data_type.moc"
