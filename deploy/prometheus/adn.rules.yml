# Alert rules for adn nodes; see docs/monitoring/monitoring.md. After a change, run: promtool test rules adn.rules.test.yml
# Each alert links to the runbook that its node serves. If that node may not respond, it links to any running node, or else to
# the Debian package's copy. The external label adn_url overrides both.
groups:
  - name: adn-nodes
    rules:
      # An ordinary restart is over before this fires.
      - alert: AdnNodeDown
        expr: up{job="adn"} == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not respond."
          next_step: "Run 'systemctl status adn' on that machine, and read the last lines of the log."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}{{ with query `process_start_time_seconds{job="adn"}` }}http://{{ . | first | label "instance" }}/console/{{ else }}file:///usr/share/doc/adn/{{ end }}{{ end }}docs/runbooks/README.md#the-node-is-down'

      # A node that waits for space still responds, so AdnNodeDown does not fire. It may wait for more than 32 MiB, and reports no start time.
      - alert: AdnDiskFull
        expr: adn_disk_free_bytes < 32 * 1024 * 1024 or (adn_disk_free_bytes unless process_start_time_seconds)
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has stopped, because its disk is full."
          next_step: "Free space on that volume or enlarge it. Never delete files in signing/ or journal/."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}{{ with query `process_start_time_seconds{job="adn"}` }}http://{{ . | first | label "instance" }}/console/{{ else }}file:///usr/share/doc/adn/{{ end }}{{ end }}docs/runbooks/resources.md#the-disk-is-full'

      - alert: AdnNodeRestarting
        expr: changes(process_start_time_seconds{job="adn"}[10m]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in ten minutes."
          next_step: "Find the exit code in the log, and look it up in docs/reference/exit-codes.md."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}{{ with query `process_start_time_seconds{job="adn"}` }}http://{{ . | first | label "instance" }}/console/{{ else }}file:///usr/share/doc/adn/{{ end }}{{ end }}docs/runbooks/README.md#the-node-is-down'

      - alert: AdnNoNodes
        expr: absent(up{job="adn"})
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "Prometheus scrapes no adn node, so no other alert can fire."
          next_step: "List the nodes in targets.yml, under the job 'adn'."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}file:///usr/share/doc/adn/{{ end }}docs/monitoring/monitoring.md'

      # The node's own validator misses most heights now, or has missed a tenth of them for ten minutes.
      # Ten more misses are allowed, so that one short pause does not fire the second part.
      - alert: AdnMissedSignatures
        expr: |
          (
            rate(adn_signatures_missed_total[30s]) > rate(adn_signatures_made_total[30s])
            or 9 * increase(adn_signatures_missed_total[10m]) > increase(adn_signatures_made_total[10m]) + 90
          )
          and on (job, instance, validator) adn_validator_info
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} misses votes on {{ $labels.chain }}."
          next_step: "Check this machine's load, disk latency, clock and peers."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md"

      # The machines of a cluster count as one. A move to another host is over before this fires.
      - alert: AdnValidatorRunsTwice
        expr: |
          ceil(sum by (job, validator) (
            adn_validator_info / on (job, instance) group_left () clamp_min(adn_cluster_machines, 1)
          )) > 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.validator }} runs on several machines that are not one cluster, so it can sign twice."
          next_step: "Stop all of them but one now."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}file:///usr/share/doc/adn/{{ end }}docs/runbooks/keys.md#a-key-has-signed-twice'

      # One alert for each validator, however many nodes see its absence.
      - alert: AdnValidatorAbsent
        expr: |
          sum by (job, chain, validator) (rate(adn_signatures_missed_total[30s]))
            > sum by (job, chain, validator) (rate(adn_signatures_made_total[30s]))
        for: 15s
        labels:
          severity: info
        annotations:
          summary: >-
            Validator {{ with printf "adn_validator_name_info{validator='%s'}" $labels.validator | query }}{{ . | first | label "display" }}{{ else }}{{ $labels.validator }}{{ end }}
            does not vote on {{ $labels.chain }}.
          next_step: "Contact its operator. The chain stalls when a third of the validators are absent."
          runbook_url: '{{ with $externalLabels.adn_url }}{{ . }}{{ else }}{{ with query `process_start_time_seconds{job="adn"}` }}http://{{ . | first | label "instance" }}/console/{{ else }}file:///usr/share/doc/adn/{{ end }}{{ end }}docs/runbooks/stalled-chain.md#one-more-failure-would-stall-it'

  # One alert for each condition in docs/reference/conditions.md. The label `severity` comes from the metric.
  # 'adn status' on the node gives the details, such as the chain, the volume or the proposal.
  - name: adn-conditions
    rules:
      - alert: AdnEtcdAway
        expr: adn_condition{code="etcd-away"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s signer gets no answer from etcd."
          next_step: "Run 'adn cluster status'. If another machine is ready, check this host's path to etcd. Otherwise start the etcd members that are down."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#etcd-is-away"

      - alert: AdnEtcdRolledBack
        expr: adn_condition{code="etcd-rolled-back"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s etcd is empty or has gone back in time, so the validator is suspended."
          next_step: "Stop all signers, and run 'adn signer recover' at each."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#etcd-has-gone-back-in-time"

      - alert: AdnEtcdForged
        expr: adn_condition{code="etcd-forged"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s etcd holds a value that none of its signers wrote."
          next_step: "Stop all signers, lock the intruder out, and then run 'adn signer recover'."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#a-value-is-forged"

      - alert: AdnKeyStolen
        expr: adn_condition{code="key-stolen"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s validator is rotating, or has rotated, to a key that the node does not hold."
          next_step: "If you did not rotate, the key is stolen: ask the governors to replace it now. If you did, restore the new key."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/keys.md#the-key-is-stolen"

      - alert: AdnNewQuorumMissing
        expr: adn_condition{code="new-quorum-missing"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} sees no quorum of the scheduled committee."
          next_step: "Start or connect the validators that are not seen. The chains stall until enough of them run."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md#a-change-of-validators-or-parameters-is-proposed"

      - alert: AdnNodeStuck
        expr: adn_condition{code="node-stuck"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a disk or an actor that does not respond."
          next_step: "Check the disk that it names. If it names an actor, run 'adn debug dump' and restart the node."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#a-disk-or-an-actor-hangs"

      - alert: AdnSignerAway
        expr: adn_condition{code="signer-away"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has no connection to its signer."
          next_step: "Check that 'adn signer serve' runs, and that it can reach adn.signer.port."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md#the-signer-is-away"

      - alert: AdnSignerRefuses
        expr: adn_condition{code="signer-refuses"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a remote signer that refuses to sign its votes."
          next_step: "Act on the signer's reason. 'adn signer log' on its host shows what it has refused."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md#the-signer-refuses"

      - alert: AdnLeftBehind
        expr: adn_condition{code="left-behind"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is still on chains that an upgrade has replaced."
          next_step: "To move to the new chains, run 'adn upgrade follow'. To stay, set adn.genesis.follow to chain."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#the-node-was-left-behind"

      - alert: AdnOtherNetwork
        expr: adn_condition{code="other-network"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} reaches only peers of another network."
          next_step: "Check that adn.p2p.peers, adn.network and the pin file belong to the same network."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#no-peers-or-the-wrong-ones"

      - alert: AdnOtherGovernors
        expr: adn_condition{code="other-governors"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is offered a genesis from governors that it does not trust."
          next_step: "Get the network's pin file from a source that you trust, compare it with yours, and restart the node."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#no-peers-or-the-wrong-ones"

      - alert: AdnSwapBlocked
        expr: adn_condition{code="swap-blocked"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} cannot continue its upgrade."
          next_step: "Remove the obstacle, then run 'adn upgrade retry'."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#it-is-blocked"

      - alert: AdnUpgradeStalled
        expr: adn_condition{code="upgrade-stalled"} == 1
        for: 15s
        annotations:
          summary: "An approved upgrade makes no progress on {{ $labels.instance }}."
          next_step: "Start or connect the nodes that have what is missing, and run 'adn upgrade status'."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#it-is-stalled"

      - alert: AdnNotSigning
        expr: adn_condition{code="not-signing"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is in the committee but does not sign."
          next_step: "Run 'adn signer status', and check this machine's load, clock and peers."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md"

      - alert: AdnNoRecentVote
        expr: adn_condition{code="no-recent-vote"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is in the committee but has not voted for 10 blocks."
          next_step: "Run 'adn signer status', and check this machine's load, clock and peers."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md"

      - alert: AdnChainBarred
        expr: adn_condition{code="chain-barred"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} runs a chain on which its validator never signs again."
          next_step: "No block ends this. 'adn signer status' shows the chains on which the validator may sign."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md#signing-is-disabled"

      - alert: AdnBlocksPruned
        expr: adn_condition{code="blocks-pruned"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} needs blocks that its peers have pruned."
          next_step: "Add a node that keeps all blocks to adn.p2p.peers, or restart from a snapshot as the runbook says."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/node-behind.md#too-far-behind"

      - alert: AdnChainStalled
        expr: adn_condition{code="chain-stalled"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} receives no more blocks."
          next_step: "Check this node's other conditions and its peers. If validators are missing, contact their operators. 'adn status' names them."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/stalled-chain.md"

      # The node may stop for this very reason, so the alert outlasts it by an hour.
      - alert: AdnEvidenceFound
        expr: last_over_time(adn_condition{code="evidence-found"}[1h]) == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has found proof that a validator signed conflicting messages."
          next_step: "Read GET /v1/evidence. If the key is yours, stop every copy of the validator now."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/keys.md#a-key-has-signed-twice"

      # The node may stop for this very reason, so the alert outlasts it by an hour.
      - alert: AdnDiskLow
        expr: last_over_time(adn_condition{code="disk-low"}[1h]) == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is running out of disk space."
          next_step: "Free space on the volume that 'adn status' names, or enlarge it. Never delete files in signing/ or journal/."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#the-disk-is-full"

      - alert: AdnHeapLow
        expr: adn_condition{code="heap-low"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is running out of heap."
          next_step: "Restart the node with a larger -Xmx in ADN_JAVA_OPTS."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#memory-file-descriptors-or-processor-time-run-out"

      - alert: AdnFileDescriptorsLow
        expr: adn_condition{code="file-descriptors-low"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is running out of file descriptors."
          next_step: "Raise the limit (LimitNOFILE in the unit, or 'ulimit -n'), and restart the node."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#memory-file-descriptors-or-processor-time-run-out"

      - alert: AdnClockWrong
        expr: adn_condition{code="clock-wrong"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a wrong clock."
          next_step: "Synchronize this machine's clock; 'timedatectl' shows its state."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#the-clock-is-wrong"

      - alert: AdnBlockFromFuture
        expr: adn_condition{code="block-from-future"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a block that is dated in the future."
          next_step: "Check this machine's clock. If it is right, the validators' clocks are or were fast: tell their operators."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#blocks-from-the-future"

      - alert: AdnSnapshotFailed
        expr: adn_condition{code="snapshot-failed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} could not write its last snapshot."
          next_step: "Remove the reason that the condition gives. The node tries again at the next interval, and after a restart."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#a-snapshot-has-failed"

      - alert: AdnTaskFailed
        expr: adn_condition{code="task-failed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} fails at work in the background, such as pruning."
          next_step: "Remove the reason that the condition gives. The log names the file, and the runbook says when the node tries again."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#a-task-fails"

      - alert: AdnExpiryNear
        expr: adn_condition{code="expiry-near"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a token or a certificate that expires within a week, or has expired."
          next_step: "Replace a token and revoke it. Renew a certificate, and restart the node or signer that uses it."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#a-token-or-a-certificate-expires"

      - alert: AdnLimitNear
        expr: adn_condition{code="limit-near"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} nears a limit that arrives with age."
          next_step: "Look up the condition's subject in the runbook, and act before the limit is reached."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/resources.md#a-limit-is-near"

      - alert: AdnShareExhausted
        expr: adn_condition{code="share-exhausted"} == 1
        for: 15s
        annotations:
          summary: "A validator has exhausted its share of {{ $labels.instance }}."
          next_step: "Tell that validator's operator: its node floods this one, or its link is too slow."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-validator-exhausts-its-share"

      - alert: AdnSentryDown
        expr: adn_condition{code="sentry-down"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has lost a sentry."
          next_step: "Start the sentry, and check that its adn.p2p.guarded-peers has this node's key."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-validator-or-a-sentry-is-not-reached"

      - alert: AdnLinkSlow
        expr: adn_condition{code="link-slow"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has a slow link to a validator or a sentry."
          next_step: "Check the load of both machines and the path between them. List the peer as NODE_KEY@host:port if you know a better path."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-link-is-slow"

      - alert: AdnTooFewPeers
        expr: adn_condition{code="too-few-peers"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has too few peers."
          next_step: "Check adn.p2p.peers, and that firewalls allow the peer port."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#no-peers-or-the-wrong-ones"

      - alert: AdnNoCommitteePeers
        expr: adn_condition{code="no-committee-peers"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is connected to too few validators."
          next_step: "Check that the other validators are running, and that firewalls allow the peer port."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-validator-or-a-sentry-is-not-reached"

      - alert: AdnMarginLost
        expr: adn_condition{code="margin-lost"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} sees a committee that tolerates no further fault."
          next_step: "Contact the operators of the validators that do not sign. Until they are back, restart no other validator."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/stalled-chain.md#one-more-failure-would-stall-it"

      - alert: AdnGenesisMissing
        expr: adn_condition{code="genesis-missing"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} cannot get a genesis."
          next_step: "Check the generation in the pin file, and that the pinned governors have started their nodes."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/node-behind.md#the-genesis-is-missing"

      - alert: AdnJoinIncomplete
        expr: adn_condition{code="join-incomplete"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} cannot finish joining."
          next_step: "Wait if a large download is under way. Otherwise add a peer that has it, and check the pin file."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/node-behind.md#a-new-node-cannot-join"

      - alert: AdnHistoriesDiffer
        expr: adn_condition{code="histories-differ"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has been shown two validly signed histories."
          next_step: "Run 'adn genesis pin' against a node that you trust, and restart with that pin file."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/nodes-disagree.md#a-node-is-shown-two-histories"

      - alert: AdnAttestationsMissing
        expr: adn_condition{code="attestations-missing"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has too few genesis attestations, so no new node can join."
          next_step: "Ask the governors that are named to start their nodes. A node attests the genesis by itself."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/node-behind.md#a-new-node-cannot-join"

      - alert: AdnHistoryContested
        expr: adn_condition{code="history-contested"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has been shown a rival of the upgrade that it followed."
          next_step: "Run 'adn genesis pin' against another node that you trust, and restart with that pin file."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/nodes-disagree.md#a-node-is-shown-two-histories"

      - alert: AdnInheritanceAwaited
        expr: adn_condition{code="inheritance-awaited"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} waits for the accounts of a new chain."
          next_step: "Wait while the node fetches or copies the accounts. If that does not end, check its peers and the old chains in 'adn status'."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#a-new-chain-waits-for-its-accounts"

      - alert: AdnNodeBehind
        expr: adn_condition{code="node-behind"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is behind the chain."
          next_step: "Wait while the height in 'adn status' rises. If it does not, check this node's peers and clock."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/node-behind.md"

      - alert: AdnRedundancyLost
        expr: adn_condition{code="redundancy-lost"} == 1
        for: 15s
        annotations:
          summary: "The validator of {{ $labels.instance }} has only one machine that is known to be ready."
          next_step: "Run 'adn cluster status' on each machine, and start or repair those that are not ready. Restart a ready machine only while another is ready."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#a-machine-is-not-ready"

      - alert: AdnMachineLost
        expr: adn_condition{code="machine-lost"} == 1
        for: 15s
        annotations:
          summary: "A machine of the validator of {{ $labels.instance }} is not ready."
          next_step: "Run 'adn cluster status', and start or repair that machine."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#a-machine-is-not-ready"

      - alert: AdnEtcdSlow
        expr: adn_condition{code="etcd-slow"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s signer waits too long for etcd."
          next_step: "Check the disks of the etcd members, and the delay between their hosts."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#etcd-is-slow"

      - alert: AdnEtcdNearQuota
        expr: adn_condition{code="etcd-near-quota"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s etcd has used half of its quota."
          next_step: "Compact and defragment etcd before it refuses writes."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#etcd-is-near-its-quota"

      - alert: AdnEtcdMemberLost
        expr: adn_condition{code="etcd-member-lost"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s etcd has lost a member."
          next_step: "Start or replace the member that 'adn signer status' names. Until then, stop no other member."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#a-member-is-lost"

      - alert: AdnSignerLost
        expr: adn_condition{code="signer-lost"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has lost one of its remote signers."
          next_step: "Start or repair that signer. Until then, restart no other signer."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/cluster.md#a-remote-signer-is-lost"

      - alert: AdnPreflightFailed
        expr: adn_condition{code="preflight-failed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} could not carry out an open proposal."
          next_step: "Remove the obstacle before you vote Yes; 'adn upgrade preflight' repeats the checks."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#it-is-blocked"

      - alert: AdnGenesisDiffers
        expr: adn_condition{code="genesis-differs"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} sees a Yes voter that computed a different genesis."
          next_step: "Run 'adn proposal show ID --votes', and compare versions with the validators that differ. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md"

      - alert: AdnApprovalNeeded
        expr: adn_condition{code="approval-needed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has asked its signer for something that needs approval."
          next_step: "If you made the request, approve it on the signer's host. If not, the node may be in other hands."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/not-signing.md#an-approval-is-needed"

      - alert: AdnValidatorRemoved
        expr: adn_condition{code="validator-removed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} holds a key that has left the committee."
          next_step: "Keep the node running until Delta has followed in 'adn validator list'. Then stop it, or run it without the key."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md#your-validator-was-removed"

      - alert: AdnRulesUnknown
        expr: adn_condition{code="rules-unknown"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} lacks a proposed version of the rules, and will exit if that version starts."
          next_step: "Install a release of adn that has the version, and restart the node."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/new-binary.md#if-your-node-lacks-the-version"

      - alert: AdnChangeConcernsValidator
        expr: adn_condition{code="change-concerns-validator"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }}'s validator is the subject of a validator change."
          next_step: "Read it with 'adn proposal show ID'. If it is a request to leave that you did not send, the key is stolen. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/keys.md#the-key-is-stolen"

      - alert: AdnChangeVoteNeeded
        expr: adn_condition{code="change-vote-needed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has not voted on an open validator change."
          next_step: "Read it with 'adn proposal show ID', then vote with 'adn proposal vote'. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md#a-change-of-validators-or-parameters-is-proposed"

      - alert: AdnVoteNeeded
        expr: adn_condition{code="vote-needed"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has not voted on an open proposal."
          next_step: "Read it with 'adn proposal show ID', then vote with 'adn proposal vote'. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md"

      - alert: AdnUpgradeScheduled
        expr: adn_condition{code="upgrade-scheduled"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} expects an upgrade."
          next_step: "Keep this node running until the upgrade is complete."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md"

      - alert: AdnStayingBehind
        expr: adn_condition{code="staying-behind"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} is configured to stay on chains that an upgrade has replaced."
          next_step: "Nothing, if that is intended. To move to the new chains, run 'adn upgrade follow'."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/blocked-upgrade.md#the-node-was-left-behind"

      - alert: AdnLinksMissing
        expr: adn_condition{code="links-missing"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} reaches some validators only indirectly, or not at all."
          next_step: "Ask those operators whether their nodes run, and advertise an address that you can dial."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-validator-or-a-sentry-is-not-reached"

      - alert: AdnSlotsFull
        expr: adn_condition{code="slots-full"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} has no connection slot for further untrusted peers."
          next_step: "If the peers are yours or your users', raise adn.p2p.max-peers. If many come from one subnet, block it in the firewall."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/peers.md#a-node-is-full"

      - alert: AdnChangePending
        expr: adn_condition{code="change-pending"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} sees an open or scheduled validator change."
          next_step: "Follow it with 'adn proposal show ID'. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md#a-change-of-validators-or-parameters-is-proposed"

      - alert: AdnProposalOpen
        expr: adn_condition{code="proposal-open"} == 1
        for: 15s
        annotations:
          summary: "{{ $labels.instance }} sees an open proposal."
          next_step: "Follow it with 'adn proposal show ID --votes'. 'adn status' shows the ID."
          runbook_url: "{{ with $externalLabels.adn_url }}{{ . }}{{ else }}http://{{ $labels.instance }}/console/{{ end }}docs/runbooks/open-proposal.md"
