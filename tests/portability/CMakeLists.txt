# The quick part; ./dev portability does the rest on new systems.
chokepoint_tests_need(${all_installed})
if(TARGET chokepoint-launcher)
  chokepoint_script_test(Installation.MovesAndCarriesItsNotices install_test.py ${PROJECT_BINARY_DIR} LABELS long apt-package)
endif()

# Sanitizers link libraries of their own, and their builds are never packaged.
if(CMAKE_GENERATOR STREQUAL Ninja AND NOT CHOKEPOINT_SANITIZE)
  get_property(programs GLOBAL PROPERTY CHOKEPOINT_INSTALLED_PROGRAMS)
  chokepoint_script_test(Licences.AllowEverybodyToPassOnThePrograms licences_test.py ${PROJECT_BINARY_DIR} ${programs}
    LABELS long apt-package)
endif()
