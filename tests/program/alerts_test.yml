# Unit tests of the alert rules, for `promtool test rules`. Each has a series that must fire and one that must not.
rule_files: [../../packaging/alerts.yml]
tests:
  - name: a dead service, also under another job name, but no other dead target
    interval: 1m
    input_series:
      - {series: 'up{job="gpus", instance="dead"}', values: 1 1 0x60}
      - {series: 'daymark_check_problems{job="gpus", instance="dead", check="service"}', values: 0 0 stale}
      - {series: 'up{job="servers", instance="authority"}', values: 1 1 0x60}
      - {series: 'daymark_log_entries{job="servers", instance="authority"}', values: 3 3 stale}
      - {series: 'up{job="daymark", instance="never-seen"}', values: 0x62}
      - {series: 'up{job="daymark", instance="alive"}', values: 1x62}
      - {series: 'up{job="web", instance="other"}', values: 0x62}
    alert_rule_test:
      - {eval_time: 1m, alertname: DaymarkServiceDown}
      - eval_time: 1h
        alertname: DaymarkServiceDown
        exp_alerts:
          - exp_labels: {job: gpus, instance: dead}
            exp_annotations: {summary: "Daymark does not respond at dead. On that machine, run: daymark doctor"}
          - exp_labels: {job: servers, instance: authority}
            exp_annotations: {summary: "Daymark does not respond at authority. On that machine, run: daymark doctor"}
          - exp_labels: {job: daymark, instance: never-seen}
            exp_annotations: {summary: "Daymark does not respond at never-seen. On that machine, run: daymark doctor"}
  - name: problems that last
    interval: 1m
    input_series:
      - {series: 'daymark_check_problems{instance="a", check="disk"}', values: 1x10}
      - {series: 'daymark_check_problems{instance="a", check="beacons"}', values: 0x7 2 2 2}
      - {series: 'daymark_check_problems{instance="a", check="keys"}', values: 0x10}
      - {series: 'daymark_problem{instance="b", code="log_behind"}', values: 1x10}
      - {series: 'daymark_problem{instance="b", code="batch_waiting"}', values: 0x10}
    alert_rule_test:
      - eval_time: 10m
        alertname: DaymarkCheckFails
        exp_alerts:
          - exp_labels: {instance: a, check: disk}
            exp_annotations: {summary: "The disk check fails at a. For the fix, run on that machine: daymark doctor"}
      - eval_time: 10m
        alertname: DaymarkAuthorityProblem
        exp_alerts:
          - exp_labels: {instance: b, code: log_behind}
            exp_annotations: {summary: "The authority at b reports log_behind. For the fix, run: daymark doctor"}
  - name: a denial and an amendment
    interval: 1m
    input_series:
      - {series: 'daymark_licence_denied{chip="a"}', values: 1 1}
      - {series: 'daymark_licence_denied{chip="b"}', values: 0 0}
      - {series: 'daymark_amendment_in_seconds{chip="b"}', values: 900 840}
    alert_rule_test:
      - eval_time: 1m
        alertname: DaymarkLicenceDenied
        exp_alerts:
          - exp_labels: {chip: a}
            exp_annotations: {summary: "GPU a was denied its next licence. For the reason and the deadline for an appeal, run: daymark gpu why a"}
      - eval_time: 1m
        alertname: DaymarkAmendmentAnnounced
        exp_alerts:
          - exp_labels: {chip: b}
            exp_annotations: {summary: "The charter of GPU b is being amended. To see who signed, run: daymark gpu why b"}
      - {eval_time: 1m, alertname: DaymarkOrderAnnounced}
  - name: a GPU that is not metered, but not a short fault or a released driver
    interval: 1m
    input_series:
      - {series: 'daymark_gpu_metering_problem{instance="a", name="gpu0", reason="hanging"}', values: 1x10}
      - {series: 'daymark_gpu_metering_problem{instance="a", name="gpu1", reason="lost"}', values: _x8 1 1 1}
      - {series: 'daymark_gpu_metering_problem{instance="b", name="gpu0", reason="released"}', values: 1x10}
    alert_rule_test:
      - eval_time: 10m
        alertname: DaymarkGpuNotMetered
        exp_alerts:
          - exp_labels: {instance: a, name: gpu0, reason: hanging}
            exp_annotations: {summary: "GPU gpu0 at a is not being metered (hanging). For the fix, run on that machine: daymark doctor"}
