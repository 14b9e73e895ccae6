"""Plays experiments on real servers, on 127.0.0.1 only."""
