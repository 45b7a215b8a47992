"""Finds the errors that can be seen in the files alone, for `orchestrator validate`.

This package has no cluster rules of its own. It runs the planner on imaginary hosts that meet all
requirements (`assumptions`). Of the planner's blockers and notices, it reports those that do not
depend on real hosts (`codes`).
"""
