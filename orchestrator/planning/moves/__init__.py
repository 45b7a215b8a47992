"""Forecasts what a plan or a failure does to the data, and paces rebalancing (a gentle move)."""
