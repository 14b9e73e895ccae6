chokepoint_tests(tests LINKS chokepoint::sim chokepoint::traffic LABELS sim TIMEOUT 180 FILES cases_test drawn_test recipes_test)
chokepoint_test(child_limits_test LINKS chokepoint::sim LABELS unit)
chokepoint_test(fields_test LINKS chokepoint::sim LABELS sim long TIMEOUT 180)
chokepoint_long(EXTENDED Cases.EachGetsTheRightAnswerWithAnotherSeed Cases.NeedlessUpdatesChangeNothing
  DrawnScenarios.RunToTheirEndAndGiveTheSameAgain)

# One folder for each folder of sim/; each lists its own tests.
file(GLOB folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
foreach(folder IN LISTS folders)
  get_filename_component(name ${folder} DIRECTORY)
  add_subdirectory(${name})
endforeach()
