"""Forecasts what a plan or a failure does to the data, and throttles the backfill."""
