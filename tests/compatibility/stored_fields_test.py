"""Binary files of earlier releases keep their meaning: no field of a stored message changes its number or type."""

import unittest

import stored_fields
from fixture import HERE

LISTING = (HERE / "released/stored-fields.txt").read_text()


class StoredFields(unittest.TestCase):
    def test_each_field_remains_or_its_number_is_reserved(self):
        schema = stored_fields.schema()
        self.assertLessEqual(set(stored_fields.STORED), set(schema))
        self.assertEqual(list(stored_fields.broken(LISTING, schema)), [])
        # This number identifies the plans of 0.1 in a database.
        self.assertNotIn(2, [field.number for field in schema["Deployment"].field])

    def test_a_new_number_is_noticed(self):
        schema = stored_fields.schema()
        next(field for field in schema["GameDayNote"].field if field.name == "wall").number = 777
        self.assertEqual(list(stored_fields.broken(LISTING, schema)), ["GameDayNote: 6=wall/double"])


if __name__ == "__main__":
    unittest.main()
