# Run with: promtool test rules adn.rules.test.yml
rule_files: [adn.rules.yml]
evaluation_interval: 5s

tests:
  - name: each condition fires its own alert within 15 s, and the alert ends with it
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1x30}
      - {series: 'adn_condition{code="etcd-away", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="etcd-rolled-back", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="etcd-forged", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="key-stolen", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="new-quorum-missing", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="node-stuck", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="signer-away", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="signer-refuses", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="left-behind", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="other-network", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="other-governors", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="swap-blocked", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="upgrade-stalled", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="not-signing", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="no-recent-vote", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="chain-barred", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="blocks-pruned", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="chain-stalled", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="evidence-found", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="disk-low", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="heap-low", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="file-descriptors-low", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="clock-wrong", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="block-from-future", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="approval-needed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="snapshot-failed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="task-failed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="expiry-near", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="limit-near", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="share-exhausted", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="sentry-down", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="link-slow", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="too-few-peers", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="no-committee-peers", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="margin-lost", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="join-incomplete", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="histories-differ", severity="critical"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="attestations-missing", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="history-contested", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="genesis-missing", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="inheritance-awaited", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="node-behind", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="machine-lost", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="redundancy-lost", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="etcd-slow", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="etcd-near-quota", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="etcd-member-lost", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="signer-lost", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="preflight-failed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="genesis-differs", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="validator-removed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="rules-unknown", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="change-concerns-validator", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="change-vote-needed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="vote-needed", severity="warning"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="upgrade-scheduled", severity="info"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="staying-behind", severity="info"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="links-missing", severity="info"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="slots-full", severity="info"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="change-pending", severity="info"}', values: 0x11 1x5 0x5}
      - {series: 'adn_condition{code="proposal-open", severity="info"}', values: 0x11 1x5 0x5}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 55s, exp_samples: []}
      - expr: count by (alertname, code) (ALERTS{alertstate="firing"})
        eval_time: 75s
        exp_samples:
          - {labels: '{alertname="AdnEtcdAway", code="etcd-away"}', value: 1}
          - {labels: '{alertname="AdnEtcdRolledBack", code="etcd-rolled-back"}', value: 1}
          - {labels: '{alertname="AdnEtcdForged", code="etcd-forged"}', value: 1}
          - {labels: '{alertname="AdnKeyStolen", code="key-stolen"}', value: 1}
          - {labels: '{alertname="AdnNewQuorumMissing", code="new-quorum-missing"}', value: 1}
          - {labels: '{alertname="AdnNodeStuck", code="node-stuck"}', value: 1}
          - {labels: '{alertname="AdnSignerAway", code="signer-away"}', value: 1}
          - {labels: '{alertname="AdnSignerRefuses", code="signer-refuses"}', value: 1}
          - {labels: '{alertname="AdnLeftBehind", code="left-behind"}', value: 1}
          - {labels: '{alertname="AdnOtherNetwork", code="other-network"}', value: 1}
          - {labels: '{alertname="AdnOtherGovernors", code="other-governors"}', value: 1}
          - {labels: '{alertname="AdnSwapBlocked", code="swap-blocked"}', value: 1}
          - {labels: '{alertname="AdnUpgradeStalled", code="upgrade-stalled"}', value: 1}
          - {labels: '{alertname="AdnNotSigning", code="not-signing"}', value: 1}
          - {labels: '{alertname="AdnNoRecentVote", code="no-recent-vote"}', value: 1}
          - {labels: '{alertname="AdnChainBarred", code="chain-barred"}', value: 1}
          - {labels: '{alertname="AdnBlocksPruned", code="blocks-pruned"}', value: 1}
          - {labels: '{alertname="AdnChainStalled", code="chain-stalled"}', value: 1}
          - {labels: '{alertname="AdnEvidenceFound", code="evidence-found"}', value: 1}
          - {labels: '{alertname="AdnDiskLow", code="disk-low"}', value: 1}
          - {labels: '{alertname="AdnHeapLow", code="heap-low"}', value: 1}
          - {labels: '{alertname="AdnFileDescriptorsLow", code="file-descriptors-low"}', value: 1}
          - {labels: '{alertname="AdnClockWrong", code="clock-wrong"}', value: 1}
          - {labels: '{alertname="AdnBlockFromFuture", code="block-from-future"}', value: 1}
          - {labels: '{alertname="AdnApprovalNeeded", code="approval-needed"}', value: 1}
          - {labels: '{alertname="AdnSnapshotFailed", code="snapshot-failed"}', value: 1}
          - {labels: '{alertname="AdnTaskFailed", code="task-failed"}', value: 1}
          - {labels: '{alertname="AdnExpiryNear", code="expiry-near"}', value: 1}
          - {labels: '{alertname="AdnLimitNear", code="limit-near"}', value: 1}
          - {labels: '{alertname="AdnShareExhausted", code="share-exhausted"}', value: 1}
          - {labels: '{alertname="AdnSentryDown", code="sentry-down"}', value: 1}
          - {labels: '{alertname="AdnLinkSlow", code="link-slow"}', value: 1}
          - {labels: '{alertname="AdnTooFewPeers", code="too-few-peers"}', value: 1}
          - {labels: '{alertname="AdnNoCommitteePeers", code="no-committee-peers"}', value: 1}
          - {labels: '{alertname="AdnMarginLost", code="margin-lost"}', value: 1}
          - {labels: '{alertname="AdnJoinIncomplete", code="join-incomplete"}', value: 1}
          - {labels: '{alertname="AdnHistoriesDiffer", code="histories-differ"}', value: 1}
          - {labels: '{alertname="AdnAttestationsMissing", code="attestations-missing"}', value: 1}
          - {labels: '{alertname="AdnHistoryContested", code="history-contested"}', value: 1}
          - {labels: '{alertname="AdnGenesisMissing", code="genesis-missing"}', value: 1}
          - {labels: '{alertname="AdnInheritanceAwaited", code="inheritance-awaited"}', value: 1}
          - {labels: '{alertname="AdnNodeBehind", code="node-behind"}', value: 1}
          - {labels: '{alertname="AdnMachineLost", code="machine-lost"}', value: 1}
          - {labels: '{alertname="AdnRedundancyLost", code="redundancy-lost"}', value: 1}
          - {labels: '{alertname="AdnEtcdSlow", code="etcd-slow"}', value: 1}
          - {labels: '{alertname="AdnEtcdNearQuota", code="etcd-near-quota"}', value: 1}
          - {labels: '{alertname="AdnEtcdMemberLost", code="etcd-member-lost"}', value: 1}
          - {labels: '{alertname="AdnSignerLost", code="signer-lost"}', value: 1}
          - {labels: '{alertname="AdnPreflightFailed", code="preflight-failed"}', value: 1}
          - {labels: '{alertname="AdnGenesisDiffers", code="genesis-differs"}', value: 1}
          - {labels: '{alertname="AdnValidatorRemoved", code="validator-removed"}', value: 1}
          - {labels: '{alertname="AdnRulesUnknown", code="rules-unknown"}', value: 1}
          - {labels: '{alertname="AdnChangeConcernsValidator", code="change-concerns-validator"}', value: 1}
          - {labels: '{alertname="AdnChangeVoteNeeded", code="change-vote-needed"}', value: 1}
          - {labels: '{alertname="AdnVoteNeeded", code="vote-needed"}', value: 1}
          - {labels: '{alertname="AdnUpgradeScheduled", code="upgrade-scheduled"}', value: 1}
          - {labels: '{alertname="AdnStayingBehind", code="staying-behind"}', value: 1}
          - {labels: '{alertname="AdnLinksMissing", code="links-missing"}', value: 1}
          - {labels: '{alertname="AdnSlotsFull", code="slots-full"}', value: 1}
          - {labels: '{alertname="AdnChangePending", code="change-pending"}', value: 1}
          - {labels: '{alertname="AdnProposalOpen", code="proposal-open"}', value: 1}
      - {expr: ALERTS, eval_time: 90s, exp_samples: []}

  - name: a restart fires nothing, and a node that stays down fires within 30 s
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1 0x4 1x5 0x20}
      - {series: 'adn_condition{job="adn", instance="a", code="node-behind", severity="warning"}', values: _x6 1 1 0x3 stale}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[2m])', eval_time: 85s, exp_samples: []}
    alert_rule_test:
      - alertname: AdnNodeDown
        eval_time: 90s
        exp_alerts:
          - exp_labels: {job: adn, instance: a, severity: critical}
            exp_annotations:
              summary: a does not respond.
              next_step: Run 'systemctl status adn' on that machine, and read the last lines of the log.
              runbook_url: file:///usr/share/doc/adn/docs/runbooks/README.md#the-node-is-down

  - name: a full disk still fires after it has stopped the node
    interval: 5s
    input_series:
      - {series: 'adn_condition{instance="a", code="disk-low", severity="warning"}', values: 0 1 stale}
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="AdnDiskLow", alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{severity="warning"}', value: 1}]

  - name: a node that waits for space is critical until it has some
    interval: 5s
    input_series:
      - {series: 'adn_disk_free_bytes{instance="a"}', values: 2e9 0 5e7 33554432}
      - {series: 'process_start_time_seconds{instance="a"}', values: 1 stale _ 15}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 10s
        exp_samples: [{labels: '{alertname="AdnDiskFull", severity="critical"}', value: 1}]
      - {expr: 'ALERTS{alertname="AdnDiskFull"}', eval_time: 15s, exp_samples: []}

  - name: a node that restarts again and again fires, even if it is never down for long
    interval: 1m
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1x5}
      - {series: 'process_start_time_seconds{job="adn", instance="a"}', values: 0+60x5}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 2m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="AdnNodeRestarting"}', value: 1}]

  - name: an alert links to the runbook on its node, or on another if that is down
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a:4180"}', values: 0x20}
      - {series: 'process_start_time_seconds{job="adn", instance="b:4180"}', values: 1x20}
      - {series: 'adn_condition{job="adn", instance="c:4180", code="etcd-away", severity="critical"}', values: 1x20}
    alert_rule_test:
      - alertname: AdnNodeDown
        eval_time: 60s
        exp_alerts:
          - exp_labels: {job: adn, instance: "a:4180", severity: critical}
            exp_annotations:
              summary: a:4180 does not respond.
              next_step: Run 'systemctl status adn' on that machine, and read the last lines of the log.
              runbook_url: http://b:4180/console/docs/runbooks/README.md#the-node-is-down
      - alertname: AdnEtcdAway
        eval_time: 60s
        exp_alerts:
          - exp_labels: {job: adn, instance: "c:4180", code: etcd-away, severity: critical}
            exp_annotations:
              summary: c:4180's signer gets no answer from etcd.
              next_step: "Run 'adn cluster status'. If another machine is ready, check this host's path to etcd. Otherwise start the etcd members that are down."
              runbook_url: http://c:4180/console/docs/runbooks/cluster.md#etcd-is-away

  - name: without any node, an alert says so and links to the configured address
    external_labels: {adn_url: "https://node.example/console/"}
    alert_rule_test:
      - alertname: AdnNoNodes
        eval_time: 30s
        exp_alerts:
          - exp_labels: {job: adn, severity: warning}
            exp_annotations:
              summary: Prometheus scrapes no adn node, so no other alert can fire.
              next_step: List the nodes in targets.yml, under the job 'adn'.
              runbook_url: https://node.example/console/docs/monitoring/monitoring.md

  - name: validators that stop voting after a minute fire within 40 s, and only our own is a warning
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1x30}
      - {series: 'adn_validator_info{job="adn", instance="a", validator="own"}', values: 1x30}
      - {series: 'adn_signatures_made_total{job="adn", instance="a", chain="alpha", validator="own"}', values: 0+5x12 60x17}
      - {series: 'adn_signatures_missed_total{job="adn", instance="a", chain="alpha", validator="own"}', values: 0x12 5+5x17}
      - {series: 'adn_signatures_made_total{job="adn", instance="a", chain="alpha", validator="other"}', values: 0+5x12 60x17}
      - {series: 'adn_signatures_missed_total{job="adn", instance="a", chain="alpha", validator="other"}', values: 0x12 5+5x17}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 60s, exp_samples: []}
      - expr: count by (alertname, validator) (ALERTS{alertstate="firing"})
        eval_time: 100s
        exp_samples:
          - {labels: '{alertname="AdnMissedSignatures", validator="own"}', value: 1}
          - {labels: '{alertname="AdnValidatorAbsent", validator="own"}', value: 1}
          - {labels: '{alertname="AdnValidatorAbsent", validator="other"}', value: 1}

  - name: one validator on two machines fires, unless they are a cluster
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1x10}
      - {series: 'adn_validator_info{job="adn", instance="a", validator="copied"}', values: 1x10}
      - {series: 'adn_validator_info{job="adn", instance="b", validator="copied"}', values: 1x10}
      - {series: 'adn_validator_info{job="adn", instance="c", validator="clustered"}', values: 1x10}
      - {series: 'adn_validator_info{job="adn", instance="d", validator="clustered"}', values: 1x10}
      - {series: 'adn_cluster_machines{job="adn", instance="a"}', values: 0x10}
      - {series: 'adn_cluster_machines{job="adn", instance="b"}', values: 0x10}
      - {series: 'adn_cluster_machines{job="adn", instance="c"}', values: 2x10}
      - {series: 'adn_cluster_machines{job="adn", instance="d"}', values: 2x10}
    promql_expr_test:
      - expr: count by (alertname, validator) (ALERTS{alertstate="firing"})
        eval_time: 35s
        exp_samples: [{labels: '{alertname="AdnValidatorRunsTwice", validator="copied"}', value: 1}]

  - name: missing every fifth height fires, and one pause of ten heights does not
    interval: 5s
    input_series:
      - {series: 'up{job="adn", instance="a"}', values: 1x120}
      - {series: 'adn_validator_info{job="adn", instance="a", validator="own"}', values: 1x120}
      - {series: 'adn_signatures_made_total{job="adn", instance="a", chain="alpha", validator="own"}', values: 0+4x120}
      - {series: 'adn_signatures_missed_total{job="adn", instance="a", chain="alpha", validator="own"}', values: 0+1x120}
      - {series: 'adn_signatures_made_total{job="adn", instance="a", chain="delta", validator="own"}', values: 0+5x12 60 60 65+5x105}
      - {series: 'adn_signatures_missed_total{job="adn", instance="a", chain="delta", validator="own"}', values: 0x12 5 10x106}
    promql_expr_test:
      - expr: count by (alertname, chain) (count_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples: [{labels: '{alertname="AdnMissedSignatures", chain="alpha"}', value: 1}]
