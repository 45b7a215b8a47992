"""Starts a reconcile pass when something in the cluster changes: informer → queue → worker.

The queue holds only names of clusters, no events. Each pass reads the present state itself.
"""
