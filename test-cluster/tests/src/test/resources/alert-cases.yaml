# For "promtool test rules". The job has the name that the Helm chart gives it.
rule_files: [../../../../../examples/prometheus-alerts.yaml]
tests:
  # One follower's pod is deleted after ten minutes, and the other pods after twenty.
  - interval: 1m
    input_series:
      - {series: 'up{job="paddock", instance="leader"}', values: 1+0x20 stale}
      - {series: 'up{job="paddock", instance="follower"}', values: 1+0x10 stale}
      - {series: 'quorum_size{job="paddock", instance="leader"}', values: 3+0x20 stale}
      - {series: 'quorum_size{job="paddock", instance="follower"}', values: 3+0x10 stale}
      - {series: 'synced_followers{job="paddock", instance="leader"}', values: 2+0x10 1+0x9 stale}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{alertname="PaddockFollowerMissing"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples: [{labels: '{alertname="PaddockAbsent"}', value: 1}]
