# The commands of these pages work, and print what the pages show.
function(page_test page)
  chokepoint_script_test(Docs.ShowWhatTheirCommandsPrint.${page} page_test.py ${bin} ${page} ${ARGN})
endfunction()

foreach(name IN ITEMS
    concepts/objectives concepts/unknown designs/bad-days designs/caches designs/compare-designs designs/concentration
    designs/outages designs/recipes designs/run designs/search designs/stories designs/studio designs/sweeps
    designs/trust designs/write-faults designs/year game-days/export reference/flaws reference/glossary reference/json
    repositories/cloud repositories/import repositories/import-diagrams repositories/import-manifests
    repositories/import-traces repositories/import-units repositories/pull-requests repositories/review
    start/troubleshooting)
  page_test(docs/${name}.md SHARES_RUNS)
endforeach()
foreach(name IN ITEMS
    concepts/failures designs/fix-design designs/report start/first-design)
  page_test(docs/${name}.md SHARES_RUNS LABELS long)
endforeach()
page_test(README.md SHARES_RUNS LABELS long)
page_test(agents/README.md LABELS root PROCESSORS 1)
page_test(docs/game-days/certificates.md LABELS root PROCESSORS 1)
page_test(docs/start/first-game-day.md LABELS long root PROCESSORS 1 RESOURCE_LOCK other-row)

# Each of these pages uses the records of those before it.
chokepoint_script_test(Docs.ShowWhatGameDaysPrint page_test.py ${bin}
  docs/game-days/faults.md docs/game-days/play.md docs/game-days/verdicts.md docs/game-days/calibration.md docs/game-days/hosts.md
  LABELS long PROCESSORS 4 COST 300)

chokepoint_script_test(Docs.ListTheKeysAndFlawsOfTheSchema schema_pages_test.py ${program} SHARES_RUNS)
chokepoint_script_test(Remedies.TheTableIsTheOneThatTheScriptPrints remedies_test.py ${PROJECT_SOURCE_DIR} ${program}
  LABELS long)
