chokepoint_tests(tests FILES in_children_test run_shard_test summary_test LINKS
                     chokepoint::analysis chokepoint_cli_testing LABELS sim)
