// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/hl7_names.h"
