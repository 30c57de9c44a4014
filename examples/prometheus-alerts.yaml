# Alert rules for Prometheus. Every server needs paddock.metrics=true in its zoo.cfg, see docs/reference/metrics.md. Add this
# to prometheus.yml:
#
#   rule_files: [prometheus-alerts.yaml]
#   scrape_configs:
#     - job_name: paddock
#       static_configs:
#         - targets: ["zk1.example.org:7000", "zk2.example.org:7000", "zk3.example.org:7000"]
#
# With certificates, take the job from the prometheus.yml that "paddock init" has written.
# The job may have any name. The rules also work with the Helm chart's annotations and with its PodMonitor. They tell
# ensembles apart by the labels that PaddockAbsent lists, so give each its own job, or a label "ensemble".
groups:
  - name: paddock
    rules:
      # "up" of Paddock's servers: those that a label identifies, and those that have ever reported raft_term.
      - record: paddock:up
        expr: >-
          up{job=~"paddock.*"} or up{app_kubernetes_io_name="paddock"}
          or (up and on (job, instance, namespace, pod) (raft_term or last_over_time(paddock:up[1d])))

      # A target that has never answered counts too, if all that answer in its group are servers of Paddock.
      - alert: PaddockServerDown
        expr: >-
          paddock:up == 0
          or (up == 0
          and on (job, namespace, service, app, app_kubernetes_io_name, app_kubernetes_io_instance, cluster, ensemble) paddock:up
          unless on (job, namespace, service, app, app_kubernetes_io_name, app_kubernetes_io_instance, cluster, ensemble)
          (up == 1 unless on (job, instance, namespace, pod) paddock:up))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: Start the server. If it does not start, it prints the reason and the remedy.
          docs: docs/recover/troubleshooting.md

      # A deleted pod is no target, so it has no "up" at all. While other ensembles exist, a removed one is reported for 6 hours.
      - alert: PaddockAbsent
        expr: >-
          group by (job, namespace, service, app, app_kubernetes_io_name, app_kubernetes_io_instance, cluster, ensemble)
          (last_over_time(paddock:up[6h]))
          unless on (job, namespace, service, app, app_kubernetes_io_name, app_kubernetes_io_instance, cluster, ensemble) paddock:up
          or on () absent(paddock:up)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Prometheus finds no server of Paddock{{ with $labels.job }} in the job {{ . }}{{ end }}
            {{- with $labels.namespace }}, namespace {{ . }}{{ end }}
            {{- with $labels.app_kubernetes_io_instance }}, release {{ . }}{{ end }}
          action: Check whether the servers or their pods exist, and whether Prometheus reads their metrics port.
          docs: docs/recover/troubleshooting.md

      # Everything that the shell's "health" reports, with its severity: critical, warning or notice. Each server judges the
      # whole ensemble, so the servers' reports of one problem are one alert. An upgrade that can still be undone is only a notice.
      - alert: PaddockProblem
        expr: >-
          max by (job, namespace, service, app, app_kubernetes_io_name, app_kubernetes_io_instance, cluster, ensemble,
          severity, kind, server) (label_replace(health_problems, "severity", "notice", "kind", "upgrade")) > 0
        for: 2m
        annotations:
          summary: "Paddock reports {{ $labels.kind }}{{ with $labels.server }} on server {{ . }}{{ end }}"
          action: The shell's "health -p" and the console explain the problem, and name its remedy.
          docs: docs/recover/troubleshooting.md#health

      # "health" does not judge these two. ZooKeeper has metrics of the same names, which "and paddock:up" excludes.
      - alert: PaddockStatesDiffer
        expr: increase(digest_mismatches_count[1h]) > 0 and on (job, instance) paddock:up
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found servers with different data"
          action: The log names the servers that differ from the majority, and how to replace their data.
          docs: docs/recover/servers.md#a-server-is-fenced

      - alert: PaddockRequestsWait
        expr: outstanding_requests > 5000 and on (job, instance) paddock:up
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests wait on {{ $labels.instance }}"
          action: Check the leader's disk (fsynctime) and load. Find out which clients write most with the command "cons".
          docs: docs/recover/troubleshooting.md#load
