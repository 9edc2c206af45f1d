# Prometheus alert rules for Daymark. They use the agents' metrics (`daymark up --metrics` or
# `daymark service agent --metrics-file`) and the authority's /metrics endpoint.
groups:
  - name: daymark
    rules:
      - alert: DaymarkChipStands
        expr: daymark_chip_may_work == 0
        for: 1m
        annotations: {summary: "GPU {{ $labels.chip }} is stopped. To see why, run: daymark gpu why {{ $labels.chip }}"}
      - alert: DaymarkLicenceEnds
        expr: daymark_licence_left_seconds < 2 * 86400
        for: 1h
        annotations: {summary: "The licence of GPU {{ $labels.chip }} expires within two days and has not been renewed"}
      - alert: DaymarkOrderAnnounced
        expr: daymark_restriction_in_seconds > 0
        annotations: {summary: "An order or stricter licence terms will soon restrict GPU {{ $labels.chip }}. For the details, run: daymark gpu why {{ $labels.chip }}"}
      - alert: DaymarkAmendmentAnnounced
        expr: daymark_amendment_in_seconds > 0
        annotations: {summary: "The charter of GPU {{ $labels.chip }} is being amended. To see who signed, run: daymark gpu why {{ $labels.chip }}"}
      - alert: DaymarkLicenceDenied
        expr: daymark_licence_denied == 1
        annotations: {summary: "GPU {{ $labels.chip }} was denied its next licence. For the reason and the deadline for an appeal, run: daymark gpu why {{ $labels.chip }}"}
      - alert: DaymarkTimeAges
        expr: daymark_time_fresh == 0
        for: 10m
        annotations: {summary: "GPU {{ $labels.chip }} reaches too few beacons and is using up its grace period"}
      - alert: DaymarkLogDiffers
        expr: daymark_log_consistent == 0
        annotations: {summary: "The log is inconsistent with the attestation of GPU {{ $labels.chip }}. Keep both as evidence"}
      - alert: DaymarkAgentSilent
        expr: time() - daymark_agent_seen_timestamp_seconds > 600
        annotations: {summary: "No agent has served GPU {{ $labels.chip }} for ten minutes"}
      - alert: DaymarkAgentProblems
        expr: daymark_agent_problems > 0
        for: 1h
        annotations: {summary: "The agent of GPU {{ $labels.chip }} has been reporting problems for an hour"}
      - alert: DaymarkAcceleratorLost
        expr: daymark_accelerator_answers == 0
        for: 5m
        annotations: {summary: "{{ $labels.name }} on {{ $labels.instance }} is not responding to its driver"}
      # `daymark gpu release-driver` is planned maintenance, and ends by itself.
      - alert: DaymarkGpuNotMetered
        expr: daymark_gpu_metering_problem{reason!="released"} == 1
        for: 5m
        annotations: {summary: "GPU {{ $labels.name }} at {{ $labels.instance }} is not being metered ({{ $labels.reason }}). For the fix, run on that machine: daymark doctor"}
      - alert: DaymarkOrdersUnpublished
        expr: daymark_orders_pending > 0
        for: 10m
        annotations: {summary: "Orders have been waiting for witnesses or mirrors for ten minutes"}
      - alert: DaymarkNoLeader
        expr: max by (job) (daymark_leader) == 0
        for: 2m
        annotations: {summary: "No authority replica is the leader, so nothing is added to the log. Check the replicas' stderr"}
      # A target that is down exports nothing, so it is recognised by its job's name or by what it exported during the last week.
      - alert: DaymarkServiceDown
        expr: >-
          up{job=~"daymark.*"} == 0
          or (up == 0 and on (job, instance) last_over_time(daymark_check_problems{check="service"}[7d]))
          or (up == 0 and on (job, instance) last_over_time(daymark_log_entries[7d]))
        for: 2m
        annotations: {summary: "Daymark does not respond at {{ $labels.instance }}. On that machine, run: daymark doctor"}
      - alert: DaymarkCheckFails
        expr: daymark_check_problems > 0
        for: 5m
        annotations: {summary: "The {{ $labels.check }} check fails at {{ $labels.instance }}. For the fix, run on that machine: daymark doctor"}
      - alert: DaymarkAuthorityProblem
        expr: daymark_problem == 1
        for: 5m
        annotations: {summary: "The authority at {{ $labels.instance }} reports {{ $labels.code }}. For the fix, run: daymark doctor"}
      - alert: DaymarkExpiryDue
        expr: daymark_expiry_due_timestamp_seconds{kind!="backup"} < time() and on (job, instance) daymark_log_entries
        for: 15m
        annotations: {summary: "The authority's {{ $labels.kind }} will soon expire. For the date and the fix, run: daymark doctor"}
      - alert: DaymarkWatchEvent
        expr: daymark_watch_events > 0
        annotations: {summary: "The watcher at {{ $labels.instance }} has events of the kind {{ $labels.kind }}. Its log has the details"}
      - alert: DaymarkWatchUndelivered
        expr: daymark_watch_undelivered > 0
        for: 15m
        annotations: {summary: "The watcher at {{ $labels.instance }} cannot deliver to its {{ $labels.destination }}. On that machine, run: daymark doctor"}
