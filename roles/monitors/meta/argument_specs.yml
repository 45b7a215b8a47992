---
argument_specs:
  main:
    short_description: Write the ServiceMonitors for a cluster's metrics in Kubernetes
    description:
      - Tells the Prometheus operator in Kubernetes where a cluster's metrics are. Like Rook, it writes the
        ServiceMonitors C(rook-ceph-mgr) and C(rook-ceph-exporter). The API server must have this kind
        (C(monitoring.coreos.com/v1)). On bare hosts this role does nothing.
    options:
      ceph_admin_host:
        description: The inventory host that connects to the API server. By default it is that of the first mon.
        type: str
      monitors_state:
        description: Whether the ServiceMonitors exist.
        type: str
        choices: [present, absent]
        default: present
      monitors_record:
        description: A hash of the desired configuration. It is stored with the objects, so that later runs can detect
          changes.
        type: str
        default: ""
