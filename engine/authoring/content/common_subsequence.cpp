// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/common_subsequence.h"

#include <dtl/dtl.hpp>

#include <unordered_set>

namespace millrace::authoring {

namespace {

// dtl cannot be interrupted, but it ends at once if everything is equal from some point on.
struct LimitedEquality
{
    long *mismatchesLeft = nullptr;

    bool impl(size_t a, size_t b) const { return a == b || --*mismatchesLeft < 0; }
};

// The elements that the other sequence has too. The rest would only cost time.
struct SharedElements
{
    SharedElements(const std::vector<size_t> &own, const std::vector<size_t> &other)
    {
        const std::unordered_set<size_t> known(other.begin(), other.end());
        for (size_t at = 0; at < own.size(); ++at) {
            if (known.contains(own[at])) {
                values.push_back(own[at]);
                indexes.push_back(int(at));
            }
        }
    }

    std::vector<size_t> values;
    std::vector<int> indexes;
};

} // namespace

std::optional<IndexPairs> commonSubsequence(const std::vector<size_t> &before,
                                            const std::vector<size_t> &after)
{
    const SharedElements was(before, after);
    const SharedElements is(after, before);
    long mismatchesLeft = 1'000'000;
    dtl::Diff<size_t, std::vector<size_t>, LimitedEquality> diff(was.values, is.values,
                                                                 LimitedEquality{&mismatchesLeft});
    diff.compose();
    if (mismatchesLeft < 0)
        return std::nullopt;

    IndexPairs pairs;
    size_t left = 0;
    size_t right = 0;
    for (const auto &[value, edit] : diff.getSes().getSequence()) {
        if (edit.type == dtl::SES_COMMON)
            pairs.emplace_back(was.indexes[left], is.indexes[right]);
        left += edit.type != dtl::SES_ADD;
        right += edit.type != dtl::SES_DELETE;
    }
    return pairs;
}

} // namespace millrace::authoring
