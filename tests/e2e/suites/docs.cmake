# The commands of these pages work, and print what the pages show.
function(page_test page)
  chokepoint_script_test(Docs.ShowWhatTheirCommandsPrint.${page} page_test.py ${bin} ${page} ${ARGN})
endfunction()

foreach(name IN ITEMS crypto export faults flaws gate glossary commands import repository-review json run servers simulator sweeps troubleshooting year)
  page_test(docs/reference/${name}.md SHARES_RUNS)
endforeach()
foreach(name IN ITEMS guides/repositories guides/students reference/compare reference/report reference/search)
  page_test(docs/${name}.md SHARES_RUNS LABELS long)
endforeach()
page_test(docs/guides/architects.md SHARES_RUNS LABELS extended)  # it reviews the largest design several times
page_test(README.md SHARES_RUNS LABELS long)
page_test(agents/README.md LABELS root PROCESSORS 1)
chokepoint_script_test(Docs.ShowHowGameDaysAreSetUp page_test.py ${bin}
  docs/reference/injection.md docs/reference/game-days.md docs/reference/hosts.md LABELS long root PROCESSORS 1)

# The two reference pages use the records of the guide.
chokepoint_script_test(Docs.ShowWhatGameDaysPrint page_test.py ${bin}
  docs/guides/sre-teams.md docs/reference/game-day-verdicts.md docs/reference/learning.md
  LABELS long root PROCESSORS 2 COST 300)

chokepoint_script_test(Docs.ShowAWorkingClientOfTheApi api_client_test.py ${bin} LABELS long PROCESSORS 1)
chokepoint_script_test(Docs.ListTheKeysAndFlawsOfTheSchema schema_pages_test.py)
chokepoint_script_test(Remedies.TheTableIsTheOneThatTheScriptPrints remedies_test.py ${PROJECT_SOURCE_DIR} ${program}
  LABELS long)
