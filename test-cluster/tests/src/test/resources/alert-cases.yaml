# For "promtool test rules".
rule_files: [../../../../../examples/prometheus-alerts.yaml]
tests:
  # One follower's pod is deleted after ten minutes, and the other pods after twenty.
  - interval: 1m
    input_series:
      - {series: 'up{job="paddock", instance="leader"}', values: 1+0x20 stale}
      - {series: 'up{job="paddock", instance="follower"}', values: 1+0x10 stale}
      - {series: 'health_problems{job="paddock", instance="leader"}', values: 0+0x20 stale}
      - {series: 'health_problems{job="paddock", instance="leader", severity="warning", kind="down", server="2"}', values: _x11 1+0x9 stale}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{alertname="PaddockProblem"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples: [{labels: '{alertname="PaddockAbsent"}', value: 1}]
  # Both servers report a certificate of server 1 and the missing backups. One sees a clock ahead for a minute.
  - interval: 1m
    input_series:
      - {series: 'health_problems{job="paddock", instance="one", severity="critical", kind="certificate", server="1"}', values: 1+0x10}
      - {series: 'health_problems{job="paddock", instance="two", severity="critical", kind="certificate", server="1"}', values: 1+0x10}
      - {series: 'health_problems{job="paddock", instance="one", severity="notice", kind="backup-missing"}', values: 1+0x10}
      - {series: 'health_problems{job="paddock", instance="two", severity="notice", kind="backup-missing"}', values: 1+0x10}
      - {series: 'health_problems{job="paddock", instance="two", severity="warning", kind="clock", server="2"}', values: _x9 1 1}
    promql_expr_test:
      - expr: count by (severity, kind) (ALERTS{alertname="PaddockProblem", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{severity="critical", kind="certificate"}', value: 1}
          - {labels: '{severity="notice", kind="backup-missing"}', value: 1}
  # The chart's annotations, as Prometheus' community chart relabels them. Another program's pod is down all the time.
  # After ten minutes, release a gets a pod that never answers. After twenty, release b is removed.
  - interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="paddock", app_kubernetes_io_instance="a", instance="a0"}', values: 1+0x420}
      - {series: 'raft_term{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="paddock", app_kubernetes_io_instance="a", instance="a0"}', values: 2+0x420}
      - {series: 'up{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="paddock", app_kubernetes_io_instance="a", instance="a1"}', values: _x11 0+0x4 stale}
      - {series: 'up{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="paddock", app_kubernetes_io_instance="b", instance="b0"}', values: 1+0x20 stale}
      - {series: 'raft_term{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="paddock", app_kubernetes_io_instance="b", instance="b0"}', values: 2+0x20 stale}
      - {series: 'up{job="kubernetes-pods", namespace="prod", app_kubernetes_io_name="kafka", app_kubernetes_io_instance="a", instance="kafka0"}', values: 0+0x420}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="PaddockServerDown", instance="a1"}', value: 1}
      - expr: count by (alertname, app_kubernetes_io_instance) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="PaddockAbsent", app_kubernetes_io_instance="b"}', value: 1}
      - expr: ALERTS
        eval_time: 7h
        exp_samples: []
  # The chart's PodMonitor, with two releases in one namespace. Server 2 lags in one, then the other is removed.
  - interval: 1m
    input_series:
      - {series: 'up{job="paddock", namespace="prod", app_kubernetes_io_instance="a", instance="a0"}', values: 1+0x30}
      - {series: 'health_problems{job="paddock", namespace="prod", app_kubernetes_io_instance="a", instance="a0", severity="warning", kind="behind", server="2"}', values: _x6 1+0x24}
      - {series: 'up{job="paddock", namespace="prod", app_kubernetes_io_instance="b", instance="b0"}', values: 1+0x20 stale}
      - {series: 'health_problems{job="paddock", namespace="prod", app_kubernetes_io_instance="b", instance="b0"}', values: 0+0x20 stale}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname, app_kubernetes_io_instance, server) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="PaddockProblem", app_kubernetes_io_instance="a", server="2"}', value: 1}
          - {labels: '{alertname="PaddockAbsent", app_kubernetes_io_instance="b"}', value: 1}
  # Static jobs of any name. One server never answers, and one stops after ten minutes. A job that includes other
  # programs and a ZooKeeper in trouble cause no alerts.
  - interval: 1m
    input_series:
      - {series: 'up{job="zk", instance="runs"}', values: 1+0x20}
      - {series: 'raft_term{job="zk", instance="runs"}', values: 2+0x20}
      - {series: 'up{job="zk", instance="never"}', values: 0+0x20}
      - {series: 'up{job="all", instance="stops"}', values: 1+0x10 0+0x9}
      - {series: 'raft_term{job="all", instance="stops"}', values: 2+0x10 stale}
      - {series: 'up{job="all", instance="exporter"}', values: 1+0x20}
      - {series: 'up{job="all", instance="database"}', values: 0+0x20}
      - {series: 'up{job="old", instance="zookeeper"}', values: 1+0x20}
      - {series: 'outstanding_requests{job="old", instance="zookeeper"}', values: 9000+0x20}
      - {series: 'quorum_size{job="old", instance="zookeeper"}', values: 3+0x20}
      - {series: 'synced_followers{job="old", instance="zookeeper"}', values: 1+0x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="PaddockServerDown", instance="never"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="PaddockServerDown", instance="never"}', value: 1}
          - {labels: '{alertname="PaddockServerDown", instance="stops"}', value: 1}
  # A server of such a job stays down for longer than the rules look back.
  - interval: 1m
    input_series:
      - {series: 'up{job="zk", instance="stops"}', values: 1+0x10 0+0x1560}
      - {series: 'raft_term{job="zk", instance="stops"}', values: 2+0x10 stale}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - {labels: '{alertname="PaddockServerDown", instance="stops"}', value: 1}
  # Prometheus has never reached a server.
  - interval: 1m
    input_series:
      - {series: 'up{job="zk", instance="never"}', values: 0+0x5}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="PaddockAbsent"}', value: 1}
