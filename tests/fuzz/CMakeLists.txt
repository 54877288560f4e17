# SPDX-License-Identifier: GPL-3.0-or-later
# libFuzzer programs. See fuzz_main.h.
add_library(fuzz_main OBJECT fuzz_main.cpp)
target_link_libraries(fuzz_main PUBLIC millrace_base)

# Adds fuzz_<name>. The remaining arguments are the libraries that it tests.
function(add_fuzzer name)
    add_executable(fuzz_${name} fuzz_${name}.cpp)
    target_link_libraries(fuzz_${name} PRIVATE fuzz_main ${ARGN} -fsanitize=fuzzer)
endfunction()

foreach(name delimited dicom hl7 json ncpdp x12)
    add_fuzzer(${name} millrace_datatype)
endforeach()
add_fuzzer(xml millrace_datatype PkgConfig::libxml2)
add_fuzzer(as4 millrace_as4 millrace_net)
add_fuzzer(channel millrace_channel_xml)
add_fuzzer(date millrace_text)
add_fuzzer(http millrace_net)
add_fuzzer(listener millrace_broker_server)
add_fuzzer(regex millrace_text)
add_fuzzer(selector millrace_broker)
add_fuzzer(rewriter millrace_script)
# Tracing every comparison of tokens would use up the time limit on linear work.
target_compile_options(millrace_script PRIVATE -fno-sanitize-coverage=trace-cmp)
add_fuzzer(template millrace_template)

# Linking the modules of these sources would build most of the engine.
add_fuzzer(association)
target_sources(fuzz_association PRIVATE
    "${PROJECT_SOURCE_DIR}/engine/connectors/dicom/associate_pdu.cpp")
add_fuzzer(mllp millrace_model)
target_sources(fuzz_mllp PRIVATE "${PROJECT_SOURCE_DIR}/engine/connectors/tcp/frame_codec.cpp")
add_fuzzer(oie millrace_channel_xml)
target_sources(fuzz_oie PRIVATE "${PROJECT_SOURCE_DIR}/engine/oie_server/versions.cpp")
add_fuzzer(project millrace_channel_xml millrace_datatype)
target_sources(fuzz_project PRIVATE
    "${PROJECT_SOURCE_DIR}/engine/authoring/mapping/inputs.cpp"
    "${PROJECT_SOURCE_DIR}/engine/authoring/mapping/lookup_files.cpp"
    "${PROJECT_SOURCE_DIR}/engine/authoring/content/outline.cpp"
    "${PROJECT_SOURCE_DIR}/engine/testing/test_files.cpp")
