# Alert rules for Prometheus. Every server needs metricsProvider.className in its zoo.cfg, see docs/reference/metrics.md. Add this
# to prometheus.yml:
#
#   rule_files: [prometheus-alerts.yaml]
#   scrape_configs:
#     - job_name: paddock
#       static_configs:
#         - targets: ["zk1.example.org:7000", "zk2.example.org:7000", "zk3.example.org:7000"]
groups:
  - name: paddock
    rules:
      - alert: PaddockServerDown
        expr: up{job=~"paddock.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: Start the server. If it does not start, it prints the reason and the remedy.
          docs: docs/reference/log-messages.md#the-server-does-not-start-or-waits

      # A deleted pod is no target, so it has no "up" at all. With several ensembles, repeat this rule for each.
      - alert: PaddockAbsent
        expr: absent(up{job=~"paddock.*"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus finds no server of Paddock
          action: Check whether the servers or their pods exist, and whether the name of the job begins with "paddock".
          docs: docs/operate/troubleshooting.md

      - alert: PaddockFollowerMissing
        expr: quorum_size - 1 - synced_followers > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} of the voters do not follow the leader {{ $labels.instance }}"
          action: The shell's "health" names them, and the remedy.
          docs: docs/operate/diagnose.md

      - alert: PaddockNoLeader
        expr: raft_leader_id == -1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader and serves no writes"
          action: Start the servers that are down, or restore the network between them. The log names the silent ones.
          docs: docs/reference/log-messages.md#the-server-does-not-start-or-waits

      - alert: PaddockServerLags
        expr: >-
          max by (job, server) (label_replace({__name__=~"raft_peer_[0-9]+_lag_entries"},
          "server", "$1", "__name__", "raft_peer_([0-9]+)_lag_entries")) > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Server {{ $labels.server }} is {{ $value }} log entries behind the leader"
          action: Check whether that server runs, and then its disk, its load and its network.
          docs: docs/reference/log-messages.md#disks-and-files

      - alert: PaddockSlowFsync
        expr: rate(fsynctime_sum[5m]) / rate(fsynctime_count[5m]) > 50
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "An fsync on {{ $labels.instance }} takes {{ $value | humanize }} ms on average"
          action: Writes wait for the disks of a quorum. Find out what else uses this one, or move the log to a disk of its own (dataLogDir).
          docs: docs/reference/log-messages.md#disks-and-files

      - alert: PaddockStatesDiffer
        expr: increase(digest_mismatches_count[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found servers with different data"
          action: The log names the servers that differ from the majority, and how to replace their data.
          docs: docs/reference/log-messages.md#the-ensemble

      - alert: PaddockDiskNearlyFull
        expr: data_dir_free_bytes < 2 * 1024 ^ 3
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left"
          action: Free some space or enlarge the disk, before the ensemble rejects writes that add data.
          docs: docs/operate/troubleshooting.md#recover

      - alert: PaddockClientMemoryNearlyUsed
        expr: client_memory_bytes / client_memory_bytes_max > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Clients use {{ $value | humanizePercentage }} of their memory on {{ $labels.instance }}"
          action: From 75 % on, the server refuses watches and ephemerals of clients with many. Raise PADDOCK_HEAP or paddock.clientBytesMax.
          docs: docs/reference/limits.md#memory

      - alert: PaddockBackupOld
        expr: backup_age_seconds > 2 * backup_interval_seconds
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          action: The log has the reason, after "could not save a backup".
          docs: docs/operate/backups.md#scheduled-backups

      # 30 days before the end, or in the last quarter of a short life, when an automatic renewal is overdue.
      - alert: PaddockCertificateExpires
        expr: certificate_left_seconds < clamp_max(certificate_lifetime_seconds / 4, 30 * 86400)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} has {{ $value | humanizeDuration }} left"
          action: Renew it or that of its issuer. Restart the server unless it reloads its certificates.
          docs: docs/operate/security.md

      - alert: PaddockRefusesConnections
        expr: increase(connection_rejected[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections"
          action: The log names the clients, the limit that they exceed and the remedy.
          docs: docs/reference/log-messages.md#clients-are-refused

      - alert: PaddockRequestsWait
        expr: outstanding_requests > 5000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests wait on {{ $labels.instance }}"
          action: Check the leader's disk (fsynctime) and load. Find out which clients write most with the command "cons".
          docs: docs/reference/metrics.md

      - alert: PaddockClockWrong
        expr: abs(clock_ahead_ms) > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the others by {{ $value }} ms"
          action: Synchronise the clocks, for example with chrony.
          docs: docs/reference/log-messages.md#the-ensemble

      - alert: PaddockUpgradeUnfinished
        expr: format < format_supported
        for: 3d
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} still writes the format of the previous release"
          action: When you are sure that you stay with the new release, run "bin/shell.sh upgrade finalize".
          docs: docs/operate/upgrades.md
