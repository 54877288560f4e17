// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/sample_completion.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/sample_pane.h"

#include <QPromise>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr size_t maxSampleCompletions = 30;
constexpr qsizetype maxCompletedValue = 60; // Characters.

struct SampledField
{
    QString path;
    QString name;
    QString value;
};

std::vector<SampledField> sampledFields(const SamplePane &tree, const mapping::Format &format)
{
    std::vector<SampledField> fields;
    for (const mapping::Path &path : tree.fields()) {
        const FieldDrag field = tree.fieldAt(path);
        const bool showsValue = !isMaskOn() && !field.hasParts && !field.isAbsent;
        const mapping::Path all = allItemsLike(path, format.kind);
        if (all.empty())
            continue;
        fields.push_back({shownField(all, format, mapping::FirstItem::Named),
                          QString(field.fieldLabel + u' ' + field.label).trimmed(),
                          showsValue ? field.shownValue : QString()});
    }
    return fields;
}

// A field that has a value comes before the many that only the standard knows.
SearchCompletions fieldsWith(std::vector<SampledField> fields, const QString &typed)
{
    std::erase_if(fields, [&typed](const SampledField &field) {
        return !u"%1 %2 %3"_s.arg(field.path, field.name, field.value)
                    .contains(typed, Qt::CaseInsensitive);
    });
    std::ranges::stable_sort(fields, {}, [&typed](const SampledField &field) {
        const bool isTyped = field.path.startsWith(typed, Qt::CaseInsensitive);
        return isTyped ? 0 : field.value.isEmpty() ? 2 : 1;
    });

    SearchCompletions found;
    for (const SampledField &field : fields) {
        const bool isListed = std::ranges::contains(found.completions, field.path,
                                                    &SearchCompletion::condition);
        if (!isListed && found.completions.size() < maxSampleCompletions) {
            found.completions.push_back({SearchCompletion::Kind::Field, field.path, field.path,
                                         field.value.left(maxCompletedValue), field.name});
        }
    }
    return found;
}

SearchCompletions sampledValuesOf(const std::vector<SampledField> &fields,
                                  const CompletionRequest &request)
{
    SearchCompletions found;
    for (const SampledField &field : fields) {
        const bool fits = field.path.compare(request.field, Qt::CaseInsensitive) == 0
            && !field.value.isEmpty() && field.value.contains(request.typed, Qt::CaseInsensitive);
        if (fits && found.completions.size() < maxSampleCompletions
            && !std::ranges::contains(found.completions, field.value, &SearchCompletion::text))
            found.completions.push_back({.text = field.value, .field = field.path});
    }
    return found;
}

} // namespace

CompletionSource sampleCompletions(const SamplePane &tree, const mapping::Format &format)
{
    const auto complete = [&tree, format](const CompletionRequest &request) {
        const std::vector<SampledField> fields = sampledFields(tree, format);
        QPromise<Result<SearchCompletions>> answer;
        answer.start();
        answer.addResult(Result<SearchCompletions>(request.field.isEmpty()
                                                       ? fieldsWith(fields, request.typed)
                                                       : sampledValuesOf(fields, request)));
        answer.finish();
        return answer.future();
    };
    return {.complete = complete, .origin = CompletionSource::Origin::Sample};
}

} // namespace millrace::ui
