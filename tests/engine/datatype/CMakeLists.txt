# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module_tests(datatype_tests
    DEPENDS
        millrace_datatype
)

millrace_add_test_tool(datatype_vectors DEPENDS millrace_datatype SOURCES datatype_vectors.cpp)
millrace_add_test(datatype_vectors COMMAND datatype_vectors)
