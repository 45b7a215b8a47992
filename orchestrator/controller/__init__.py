"""Starts a reconcile pass when something in the cluster changes.

An informer sees the change and adds the cluster to a queue. A worker then takes the
cluster from the queue. The queue holds only cluster names and no events, so each pass
reads the current state itself.
"""
