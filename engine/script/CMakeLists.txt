# SPDX-License-Identifier: GPL-3.0-or-later
# The separate folders use many of the same file-local names as the rest.
millrace_add_module(millrace_script SEPARATE_FOLDERS analysis e4x host java mistakes
    DEPENDS
        millrace_base
        millrace_text
        millrace_xml
        millrace_model
        millrace_net
        QuickJs::QuickJs
    PRIVATE_DEPENDS
        millrace_jvm
        PkgConfig::libxslt
        PkgConfig::libcrypto
        PkgConfig::zlib
    SOURCES
        analysis/api_results.cpp
        analysis/element_check.cpp
        analysis/java_uses.cpp
        analysis/name_uses.cpp
        analysis/outside_uses.cpp
        analysis/script_check.cpp
        analysis/script_tokens.cpp
        built_in_classes.cpp
        e4x/e4x_operators.cpp
        e4x/e4x_runtime.cpp
        e4x/e4x_state.cpp
        e4x/edit_list.cpp
        e4x/function_text.cpp
        e4x/lexer.cpp
        e4x/parser.cpp
        e4x/qname_object.cpp
        e4x/rewriter.cpp
        e4x/scopes.cpp
        e4x/shared_xml.cpp
        e4x/source_map.cpp
        e4x/syntax_tree.cpp
        e4x/xml_constructors.cpp
        e4x/xml_list.cpp
        e4x/xml_list_cache.cpp
        e4x/xml_methods.cpp
        e4x/xml_methods_changing.cpp
        e4x/xml_methods_namespaces.cpp
        e4x/xml_methods_reading.cpp
        e4x/xml_node.cpp
        e4x/xml_object.cpp
        e4x/xml_parser.cpp
        e4x/xml_sequence.cpp
        e4x/xml_writer.cpp
        host/access.cpp
        host/attachment_natives.cpp
        host/checked_calls.cpp
        host/codec_natives.cpp
        host/database_natives.cpp
        host/json_natives.cpp
        host/mail_natives.cpp
        host/natives.cpp
        host/object_natives.cpp
        host/raw_messages.cpp
        host/reader_object.cpp
        host/replace_natives.cpp
        host/result_rows.cpp
        host/rtf_text.cpp
        host/script_endpoints.cpp
        host/service_natives.cpp
        host/unsupported_calls.cpp
        host/xml_natives.cpp
        host/xml_output.cpp
        host/xslt.cpp
        host/xslt_check.cpp
        host/xslt_values.cpp
        java/calendar_natives.cpp
        java/charset_natives.cpp
        java/crypto_natives.cpp
        java/date_natives.cpp
        java/decimal_natives.cpp
        java/file_natives.cpp
        java/http_natives.cpp
        java/preview_files.cpp
        java/process_natives.cpp
        java/regex_natives.cpp
        java/system_natives.cpp
        java/time_natives.cpp
        java/xml_natives.cpp
        java/zip_natives.cpp
        java/zone_natives.cpp
        js/bytecode_compiler.cpp
        js/java_box.cpp
        js/long_text.cpp
        js/native_function.cpp
        member_path.cpp
        mistakes/call_checks.cpp
        mistakes/checked_script.cpp
        mistakes/condition_checks.cpp
        mistakes/corrections.cpp
        mistakes/find_mistakes.cpp
        mistakes/literal_checks.cpp
        mistakes/message_checks.cpp
        mistakes/statement_checks.cpp
        mistakes/variables.cpp
        near_miss.cpp
        portability/library_check.cpp
        portability/scope_check.cpp
        portability/script_portability.cpp
        portability/syntax_check.cpp
        quickjs_pool.cpp
        quickjs_time_zone.cpp
        realm/changed_files.cpp
        realm/effects.cpp
        realm/host.cpp
        realm/jvm_bridge.cpp
        realm/kept_text.cpp
        realm/long_arrays.cpp
        realm/map_object.cpp
        realm/map_read_cache.cpp
        realm/map_values.cpp
        realm/message_object.cpp
        realm/method_call.cpp
        realm/object_exchange.cpp
        realm/outside_text.cpp
        realm/realm_lock.cpp
        realm/realm_visit.cpp
        realm/response_object.cpp
        realm/rhino_messages.cpp
        realm/run_control.cpp
        realm/run_resources.cpp
        realm/runtime_code.cpp
        realm/script_failure.cpp
        realm/script_program.cpp
        realm/script_realm.cpp
        realm/unshared_data.cpp
        realm/values.cpp
        realm_setup.cpp
        script_access.cpp
        script_compiler.cpp
        script_heap.cpp
        script_members.cpp
        script_reference.cpp
        script_thread.cpp
        shared_map.cpp
        step_generator.cpp
        text_reader.cpp
        trace/call_credentials.cpp
        trace/call_session.cpp
        trace/configuration_references.cpp
        trace/debugging.cpp
        trace/global_copies.cpp
        trace/script_trace.cpp
        trace/site_table.cpp
        trace/skipped_updates.cpp
        trace/tracing.cpp
)

millrace_embed_java(millrace_script scriptJavaClasses
    jvm/JavaReference.java
    jvm/PackageIndex.java
    jvm/ScriptBridge.java
    jvm/ScriptJdbc.java
    jvm/ScriptReference.java
    jvm/ScriptValue.java
    jvm/Transfer.java)

# The JavaScript runtime is embedded as text. runtime.js loads the other parts by these names.
set(runtime_parts
    runtime=host/runtime.js
    javaCalls=host/java_calls.js
    javaValues=host/java_values.js
    variableMaps=host/variable_maps.js
    rhino=host/rhino.js
    rhinoBuiltIns=host/rhino_built_ins.js
    realmReuse=host/realm_reuse.js
    builtInChanges=host/built_in_changes.js
    apiClasses=host/api_classes.js
    messageApi=host/message_api.js
    scriptApi=host/script_api.js
    attachments=host/attachments.js
    utilities=host/utilities.js
    services=host/services.js
    channelUtil=host/channel_util.js
    mail=host/mail.js
    lookup=host/lookup.js
    dicom=host/dicom.js
    rowSet=host/row_set.js
    xmlJson=host/xml_json.js)
# The Java classes, loaded by the packages that a script touches.
set(java_parts
    rhinoText=host/rhino_text.js
    sharing=realm/sharing.js
    jvm=jvm/jvm.js
    jdbc=jvm/jdbc.js
    copying=trace/copying.js
    probes=trace/probes.js
    differences=trace/differences.js
    apiDifferences=trace/api_differences.js
    valueView=trace/value_view.js
    tableChecks=host/table_checks.js
    javaClasses=java/classes.js
    oiePackages=host/oie_packages.js
    javaLang=java/lang.js
    javaFormat=java/format.js
    javaMath=java/math.js
    javaUtil=java/util.js
    javaCalendar=java/calendar.js
    javaObjects=java/objects.js
    javaRandom=java/random.js
    javaBase64=java/base64.js
    javaConcurrent=java/concurrent.js
    javaStream=java/stream.js
    javaText=java/text.js
    javaNumberFormat=java/number_format.js
    javaTime=java/time.js
    javaTimeAmounts=java/time_amounts.js
    javaTimeFormat=java/time_format.js
    javaJoda=java/joda.js
    javaIo=java/io.js
    javaNio=java/nio.js
    javaZip=java/zip.js
    javaSecurity=java/security.js
    javaNet=java/net.js
    javaHttp=java/http.js
    javaXml=java/xml.js
    javaDom=java/dom.js
    javaCommons=java/commons.js
    javaCommonsLang=java/commons_lang.js
    javaSql=java/sql.js)

set(embedded "${PROJECT_BINARY_DIR}/generated/engine/script/realm/runtime_js.h")
list(TRANSFORM runtime_parts REPLACE "^.*=" "" OUTPUT_VARIABLE runtime_files)
list(TRANSFORM java_parts REPLACE "^.*=" "" OUTPUT_VARIABLE java_files)
add_custom_command(OUTPUT "${embedded}"
    COMMAND "${CMAKE_COMMAND}" "-Dstartup_parts=${runtime_parts}" "-Dlazy_parts=${java_parts}"
        "-Doutput=${embedded}" -P embed_scripts.cmake
    DEPENDS embed_scripts.cmake realm/runtime_js.h.in ${runtime_files} ${java_files}
    WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
    COMMENT "Embedding the JavaScript runtime"
    VERBATIM)
target_sources(millrace_script PRIVATE "${embedded}")
target_include_directories(millrace_script PRIVATE "${PROJECT_BINARY_DIR}/generated")
# See quickjs_time_zone.cpp. QuickJS is linked after this library, so its call alone would come too late.
target_link_options(millrace_script INTERFACE
    LINKER:--wrap=localtime_r LINKER:--undefined=__wrap_localtime_r)
set_source_files_properties(quickjs_time_zone.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# A change to a script then recompiles only this file.
set_source_files_properties(realm/runtime_code.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
