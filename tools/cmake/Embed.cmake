# embed(TARGET INPUT FUNCTION): the target gets a function std::string_view chokepoint::FUNCTION()
# that returns the bytes of the input.
set(embed_script ${CMAKE_CURRENT_LIST_DIR}/write_embedded.cmake)
function(embed target input function)
  set(output ${CMAKE_CURRENT_BINARY_DIR}/embedded/${function}.cpp)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} -DINPUT=${input} -DOUTPUT=${output} -DFUNCTION=${function}
            -P ${embed_script}
    DEPENDS ${input} ${embed_script}
    COMMENT "Embedding ${input}"
    VERBATIM)
  # Each unit costs a second, so a target has one for all its files.
  set(unit ${CMAKE_CURRENT_BINARY_DIR}/embedded/${target}.cpp)
  get_target_property(has_unit ${target} EMBEDDED)
  if(NOT has_unit)
    file(GENERATE OUTPUT ${unit} CONTENT "$<JOIN:$<TARGET_PROPERTY:${target},EMBEDDED>,\n>\n")
    set_source_files_properties(${unit} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    target_sources(${target} PRIVATE ${unit})
  endif()
  set_property(TARGET ${target} APPEND PROPERTY EMBEDDED "#include \"${function}.cpp\"")
  set_property(SOURCE ${unit} APPEND PROPERTY OBJECT_DEPENDS ${output})
endfunction()
