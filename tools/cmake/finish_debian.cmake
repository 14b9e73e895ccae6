# For CPACK_PRE_BUILD_SCRIPTS: runs after CPack has staged the files of the Debian packages, and before it packs them.
execute_process(
  COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_LIST_DIR}/../../packages/finish_debian.py
          ${CPACK_CHOKEPOINT_BUILD} ${CPACK_TEMPORARY_DIRECTORY}
  COMMAND_ERROR_IS_FATAL ANY)
