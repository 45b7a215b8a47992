---
# The alerts for what Ceph's own rules do not cover. They are the same on hosts and in Kubernetes.
# Each has a section in docs/alerts.md. Several exporters may report one series: the best answer counts.
# An exporter's list of mons may be old, so each is judged alone, and one that sees a majority is enough.
# While a mgr reports the monmap, at least half of its mons must also be known to be silent. That a mgr
# reports is no proof of a quorum: it may repeat old metrics.
- alert: CephMonMajorityDown
  expr: >-
    max by (cluster) (avg by (cluster, instance) (ceph_orchestrator_mon_answers)) <= 0.5
    unless on (cluster) (
      count by (cluster) (
        ceph_mon_metadata unless on (cluster, ceph_daemon, public_addr)
        max by (cluster, ceph_daemon, public_addr) (ceph_orchestrator_mon_answers) == 0
      ) > count by (cluster) (ceph_mon_metadata) / 2
    )
  for: 1m
  labels: {severity: critical}
  annotations: {summary: "No majority of the mons answers, so Ceph has no quorum"}

- alert: CephObjectStoreDown
  expr: max by (cluster, service) (ceph_orchestrator_daemon_serves{type="rgw"}) == 0
  for: 1m
  labels: {severity: critical}
  annotations: {summary: "No RGW of {{ $labels.service }} answers"}

- alert: CephNfsDown
  expr: max by (cluster, service) (ceph_orchestrator_daemon_serves{type="nfs"}) == 0
  for: 1m
  labels: {severity: critical}
  annotations: {summary: "No NFS server of {{ $labels.service }} answers"}

- alert: CephMetadataServersDown
  expr: max by (cluster, service) (ceph_orchestrator_daemon_serves{type="mds"}) == 0
  for: 1m
  labels: {severity: critical}
  annotations: {summary: "No MDS of {{ $labels.service }} answers"}

- alert: CephDaemonNotServing
  expr: >-
    max by (cluster, service, daemon) (ceph_orchestrator_daemon_serves) == 0
    and on (cluster, service) ceph_orchestrator_daemon_serves == 1
  for: 5m
  labels: {severity: warning}
  annotations: {summary: "{{ $labels.daemon }} does not answer"}

- alert: CephVirtualAddressDown
  expr: max by (cluster, service, address) (ceph_orchestrator_address_serves) == 0
  for: 1m
  labels: {severity: critical}
  annotations: {summary: "{{ $labels.service }} does not answer at {{ $labels.address }}"}

- alert: CephUnitInactive
  expr: >-
    max by (cluster, instance, name) (node_systemd_unit_state{cluster!="", state="active",
    name=~"(ceph-orchestrator-(haproxy|keepalived)[.]|ceph.*(mirror|nfs)[@.]).+[.]service"}) == 0
  for: 5m
  labels: {severity: warning}
  annotations: {summary: "{{ $labels.name }} does not run on {{ $labels.instance }}"}

# A host that was off during a run returns with old dates, so only the newest file counts. The wait
# lets a Prometheus that has just started scrape all hosts.
- alert: CephCertificateExpires
  expr: >-
    min by (cluster, secret) (
      ceph_orchestrator_certificate_expiry_timestamp_seconds unless on (cluster, instance) (
        node_textfile_mtime_seconds{file=~"(.*/)?certificates[.]prom"} < on (cluster) group_left ()
        max by (cluster) (node_textfile_mtime_seconds{file=~"(.*/)?certificates[.]prom"})
      )
    ) - time() < 14 * 86400
  for: 1m
  labels: {severity: warning}
  annotations: {summary: "The certificate of {{ $labels.secret }} ends within 14 days"}

- alert: CephBackupFailing
  expr: max by (cluster) (ceph_orchestrator_backup_succeeded) == 0
  for: 15m
  labels: {severity: warning}
  annotations: {summary: The automatic backup fails}

# A new process reports the time 0 until its first good pass, so the history counts. An operation
# explains the missing pass only as long as it advances.
- alert: CephOrchestratorNoGoodPass
  expr: >-
    (
      time() - max by (cluster) (max_over_time(ceph_orchestrator_last_good_pass_timestamp_seconds[1d]))
      > 900 + max by (cluster) (ceph_orchestrator_pass_interval_seconds)
    )
    unless on (cluster) (
      max by (cluster, kind, subject, progress) (ceph_orchestrator_operation_open)
      unless max by (cluster, kind, subject, progress) (ceph_orchestrator_operation_open offset 1h)
    )
    unless on (cluster) (
      ceph_orchestrator_operation_open and on (cluster) ceph_pg_backfilling > 0
    )
  for: 30m
  labels: {severity: warning}
  annotations: {summary: The orchestrator has stopped or cannot make the cluster match its manifest}

- alert: CephOperatorAbsent
  expr: >-
    max by (cluster) (up{job="rook-ceph-probe"})
    unless on (cluster) ceph_orchestrator_pass_interval_seconds
  for: 5m
  labels: {severity: warning}
  annotations: {summary: No operator reports on this cluster}

# Any progress changes the label, and so begins the wait again. A drain advances while PGs backfill.
- alert: CephOperationStalled
  expr: >-
    max by (cluster, kind, subject, progress) (ceph_orchestrator_operation_open)
    unless on (cluster) ceph_pg_backfilling > 0
  for: 3h
  labels: {severity: warning}
  # On hosts, a command such as `upgrade resume` changes an operation without a new report.
  annotations:
    summary: "No progress for 3 hours: {{ $labels.kind }} {{ $labels.subject }}. Last reported: {{ $labels.progress }}"

# In Kubernetes a Deployment without pods has no target, so the operator says that there should be one.
- alert: CephMonitoringDown
  expr: >-
    max by (cluster, job, instance) (up{job=~"ceph-prometheus|ceph-alertmanager|(rook-)?ceph-probe"}) == 0
    or (max by (cluster) (ceph_orchestrator_pass_interval_seconds{job="rook-ceph-operator"})
    unless on (cluster) up{job="rook-ceph-probe"})
  for: 1m
  labels: {severity: critical}
  annotations:
    summary: '{{ or $labels.job "rook-ceph-probe" }} does not answer{{ with $labels.instance }} on {{ . }}{{ end }}'

# While PGs are inactive, the mgr's collector can hang. The mgr then repeats its last metrics, such as HEALTH_OK.
# After a gap in the scrapes, the window has one sample and so no change: only the earlier value tells.
- alert: CephMetricsFrozen
  expr: >-
    max by (cluster, instance) (
      changes(ceph_prometheus_collect_duration_seconds_count{method="get_health"}[2m]) == 0
      and ceph_prometheus_collect_duration_seconds_count == ceph_prometheus_collect_duration_seconds_count offset 2m
    )
  labels: {severity: critical}
  annotations: {summary: "The mgr at {{ $labels.instance }} repeats old metrics, and so Ceph's alerts cannot fire"}

- alert: CephHostNotWatched
  expr: max by (cluster, instance) (up{job="node", cluster!=""}) == 0
  for: 5m
  labels: {severity: warning}
  annotations: {summary: "node-exporter does not answer on {{ $labels.instance }}"}

# All windows are shorter than `for`, or a short fault would fire when it is long over.
# Alertmanager counts a failed notification only once in its group interval, by default five minutes.
# The user's interval may be longer, so the requests count too: it retries them within 90 seconds.
- alert: CephAlertingFails
  expr: >-
    max by (cluster, job, instance) (
      prometheus_config_last_reload_successful{job="ceph-prometheus"} == 0
      or increase(prometheus_rule_evaluation_failures_total{job="ceph-prometheus"}[3m]) > 0
      or increase(alertmanager_notifications_failed_total{job="ceph-alertmanager"}[7m]) > 0
      or increase(alertmanager_notification_requests_failed_total{job="ceph-alertmanager"}[3m]) > 0
    )
  for: 15m
  labels: {severity: warning}
  annotations: {summary: "{{ $labels.job }} on {{ $labels.instance }} has kept failing to load or handle alerts"}
