// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the parsing and rendering of templates.
#include "engine/script/template/template_tools.h"
#include "engine/script/template/velocity_template.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

namespace {

class Variables final : public TemplateContext
{
public:
    std::optional<TemplateValue> find(const QByteArray &name) override
    {
        if (name == "s")
            return TemplateValue(QByteArray("<a b='1'>text, more text</a>"));
        if (name == "n")
            return TemplateValue(qint32(42));
        return findTemplateTool(name);
    }
};

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    const Result<VelocityTemplate> parsed = VelocityTemplate::parse(input);
    if (!parsed)
        return;
    parsed->references();
    // A template can loop, so here the time limit is what is being tested.
    const BudgetLimits limits{.memoryBytes = 4 << 20,
                              .processorTime = std::chrono::milliseconds(100)};
    Variables variables;
    (void)withinBudget(limits, input.size(), {}, [&] { (void)parsed->render(variables); });
}
