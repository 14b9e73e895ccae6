chokepoint_test(room_test LINKS chokepoint::bloat LABELS unit)
