// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/test_main.h"
#include "ui/common/forms/template_variables.h"

#include <QTest>

namespace tst_template_variables {

using namespace millrace;
using namespace millrace::ui;

class TemplateVariablesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersTheFormThatFits_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("dataType");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("first");
        const auto row = [](const char *text, const char *type, const char *name,
                            const char *first) {
            QTest::addRow("%s %s %s", text, type, name) << text << type << name << first;
        };
        row("<a>${", "HL7V2", "message.encodedData", "${XmlUtil.encode($message.encodedData)}");
        row("<a>${", "XML", "message.encodedData", "${message.encodedData}");
        row("<a>${", "HL7V2", "message.transformedData", "${message.transformedData}");
        row("<html><p>${", "HL7V2", "mrn", "${XmlUtil.encode($mrn)}");
        row("<a>${", "HL7V2", "UUID", "${UUID}");
        row("{\"a\": \"${", "XML", "message.encodedData",
            "${JsonUtil.escape($message.encodedData)}");
        row("{\"a\": ${", "JSON", "message.encodedData", "${message.encodedData}");
        row("${", "HL7V2", "message.encodedData", "${message.encodedData}");
        row("MSH|${", "HL7V2", "mrn", "${mrn}");
        row("${", "HL7V2", "api.url", "${maps.get('api.url')}");
        row("<a>${", "HL7V2", "api.url", "${XmlUtil.encode($maps.get('api.url'))}");
    }
    void offersTheFormThatFits()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, dataType);
        QFETCH(const QString, name);
        const VariableSources sources{{}, {"mrn"}, {u"api.url"_s}, dataType, dataType};
        PropertySpec spec;
        spec.target = TemplateTarget::Content;
        const auto offered = withEscapedForms(templateVariables(sources),
                                              formatOfTemplate(spec, text));
        QTEST(std::ranges::find(offered, name, &TemplateVariable::name)->text, "first");
    }
};

MILLRACE_GUI_TEST(TemplateVariablesTest)

} // namespace tst_template_variables

#include "tst_template_variables.moc"
