---
argument_specs:
  main:
    short_description: Remove old crash reports in Kubernetes
    description:
      - Writes the CronJob C(rook-ceph-crashcollector-pruner) in Kubernetes, like Rook. Once a day it removes crash
        reports that are older than the CephCluster's C(crashCollector.daysToRetain). On bare hosts this role does
        nothing, because the mgr's module C(crash) removes old reports.
    options:
      ceph_admin_host:
        description: The inventory host that connects to the API server. By default it is that of the first mon.
        type: str
      pruner_state:
        description: Whether the CronJob exists.
        type: str
        choices: [present, absent]
        default: present
      pruner_record:
        description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
          changes.
        type: str
        default: ""
