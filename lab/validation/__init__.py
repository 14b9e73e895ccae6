"""Compares the predictions of the simulator with real servers. See README.md."""
