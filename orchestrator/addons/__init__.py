"""Plans add-ons: the programs that hosts run next to Ceph, such as haproxy and Prometheus.

Add-ons are not used in Kubernetes, which has its own solutions for these jobs.
"""
