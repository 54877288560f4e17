# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(model_tests
    DEPENDS
        millrace_model
)
