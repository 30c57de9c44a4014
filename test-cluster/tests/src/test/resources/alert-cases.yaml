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
  # Certificates for a year with 29 and 31 days left, one for a day at its half, an expired one, and no TLS.
  - interval: 1m
    input_series:
      - {series: 'certificate_left_seconds{job="paddock", instance="soon"}', values: 2505600+0x10}
      - {series: 'certificate_lifetime_seconds{job="paddock", instance="soon"}', values: 31536000+0x10}
      - {series: 'certificate_left_seconds{job="paddock", instance="later"}', values: 2678400+0x10}
      - {series: 'certificate_lifetime_seconds{job="paddock", instance="later"}', values: 31536000+0x10}
      - {series: 'certificate_left_seconds{job="paddock", instance="daily"}', values: 43200+0x10}
      - {series: 'certificate_lifetime_seconds{job="paddock", instance="daily"}', values: 86400+0x10}
      - {series: 'certificate_left_seconds{job="paddock", instance="expired"}', values: -60+0x10}
      - {series: 'certificate_lifetime_seconds{job="paddock", instance="expired"}', values: 86400+0x10}
      - {series: 'certificate_left_seconds{job="paddock", instance="plain"}', values: 0+0x10}
      - {series: 'certificate_lifetime_seconds{job="paddock", instance="plain"}', values: 0+0x10}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="PaddockCertificateExpires", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{instance="soon"}', value: 1}, {labels: '{instance="expired"}', value: 1}]
