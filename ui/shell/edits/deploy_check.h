// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "ui/common/core/navigation_target.h"

#include <functional>
#include <vector>

namespace millrace::ui {

class MessageBar;
class PageArea;
class Previews;

/// Calls `deploy`, unless the saved version of a deployed channel among `ids` does harm; see
/// EditReview::stopsDeployment(). Then it opens Review in `pages`, which asks first. `bar` shows
/// the progress. The saved versions run, so the user must have reviewed those that were imported.
///
/// Nothing is called after `previews` is destroyed, which `pages` and `bar` must outlive. UI thread
/// only.
void whenSamplesPass(Previews &previews, PageArea *pages, MessageBar *bar,
                     const std::vector<ChannelId> &ids, const std::function<void()> &deploy);

/// What the version that was just deployed would do to the messages that were checked.
struct DeployedEffect
{
    QString text = {}; ///< Such as "3 of 3 messages would change.", or empty if there are none.
    NavigationTarget review = {}; ///< Null if there is nothing to show.
    NavigationTarget reprocess = {}; ///< Null unless a stored failure would now pass.
    bool isUnchecked = false; ///< Whether none of the messages was checked, or some only partly.
};
/// Returns the effect of the deployment of `ids`, which has just ended. UI thread only.
DeployedEffect effectOfDeployment(Previews &previews, const std::vector<ChannelId> &ids);

} // namespace millrace::ui
