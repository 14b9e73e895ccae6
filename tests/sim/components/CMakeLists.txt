chokepoint_tests(tests LINKS chokepoint::sim chokepoint::traffic LABELS sim
  FILES destruction_test election_test election_delay_test funds_test leases_test lending_test lies_test members_test needs_test
        queue_test rebuild_test)
