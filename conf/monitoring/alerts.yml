# Alerts for Prometheus, for nodes that it scrapes as job "barnabas". Each serves its metrics at http.listener, path /metrics.
groups:
  - name: barnabas
    rules:
      - alert: NodeIsDown
        expr: up{job="barnabas"} == 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Start it again. Its partitions go on elsewhere as long as a majority of their copies runs.
      - alert: PartitionsWithoutLeader
        expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions are offline"
          description: They have no leader that can commit. 'barnabas status' names them and says what to do.
      - alert: PartitionStateIsUnknown
        expr: sum(barnabas_health_partitions{state="unknown"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The state of {{ $value }} partitions is unknown"
          description: Nodes that hold them do not answer the other nodes. 'barnabas status' names them.
      - alert: NoMetadataLeader
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1 or absent(kafka_controller_kafkacontroller_activecontrollercount)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The metadata quorum has no leader
          description: Topics and groups cannot change. A majority of the voters has to run.
      - alert: PartitionsLackCopies
        expr: sum(barnabas_health_partitions{state="under_replicated"}) > 0 or sum(kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions are under-replicated"
          description: A node is down, or replicas have stopped or cannot keep up. 'barnabas status' says which.
      - alert: WritesAreRefused
        expr: sum(kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions have fewer copies than min.insync.replicas"
          description: Producers with acks=all wait.
      - alert: LogDirectoryIsGone
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot use a log directory"
          description: "'barnabas node log-dirs' says which and why."
      - alert: DiskIsNearlyFull
        expr: barnabas_log_directory_usable_bytes / barnabas_log_directory_size_bytes < 0.1 or barnabas_log_directory_space_stage > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} is nearly full"
          description: Producers are refused when only its reserve is left. 'barnabas status' names the largest topics. Keep records for a shorter time, or add disks.
      - alert: DiskIsFull
        expr: sum(barnabas_health_findings{kind="disk_full"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} log directories have run out of space"
          description: Partitions refuse producers unless enough of their other replicas have room, and resume by themselves. 'barnabas status' names the largest topics.
      - alert: DiskReserveIsUsed
        expr: barnabas_log_directory_space_stage > 2
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has used half of its reserve"
          description: Followers there wait for room. If another program takes the rest, the node ends when it cannot write its metadata.
      - alert: CertificateEnds
        expr: barnabas_certificate_end_timestamp_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.certificate }} on {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          description: Then new connections are refused. 'barnabas quorum renew-certificate' makes another, without a restart.
      - alert: ReplicaIsDamaged
        expr: barnabas_failed_replicas > 0 unless barnabas_failed_replicas == barnabas_out_of_space_replicas
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has replicas whose files are damaged or missing"
          description: "'barnabas status' names them and says how to repair each."
      - alert: RestoreIsNotFinished
        expr: sum(barnabas_health_findings{kind="restore_unfinished"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: A restore has not finished
          description: Its topics lack records and refuse producers. If 'barnabas restore' does not run any more, repeat it.
      - alert: DeliveryIsOverdue
        expr: sum(barnabas_health_findings{kind="delivery_overdue"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Scheduled records are due and not delivered
          description: They are kept, and delivered when the cause is gone. 'barnabas status' names the topic and the cause.
      - alert: ScheduledRecordsAreRefused
        expr: sum(barnabas_health_findings{kind="delivery_refused"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A topic refuses scheduled records
          description: They are kept and tried again. 'barnabas status' names the topic, and 'barnabas delayed list' the reason.
      - alert: ShutOutNodeCameBack
        expr: sum(barnabas_health_findings{kind="shut_out_node"}) > 0
        labels: { severity: warning }
        annotations:
          summary: A node came back with data from before a recovery of the metadata quorum
          description: It was refused, but it may have served clients as a second cluster. 'barnabas status' names it.
      - alert: SinglePointOfFailure
        expr: sum by (kind) (barnabas_health_findings{kind=~"few_voters|internal_topic_unreplicated|recovered_unreplicated"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The cluster would not survive the failure of one node: {{ $labels.kind }}"
          description: "'barnabas status' names the commands that add voters or replicas."
      # The range bridges a failover of the metadata leader, when no node reports obstacles for a moment.
      - alert: BalancerIsBlocked
        expr: max by (goal) (max_over_time(barnabas_balance_obstacles{kind="blocked",goal=~"heal|decommission|replication_factor|disk_full"}[5m])) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The balancer cannot reach its goal {{ $labels.goal }}"
          description: It needs another node, more room, or the recovery of a partition. 'barnabas balance' says which.
      - alert: BalancerMakesNoProgress
        expr: sum(barnabas_balance_run_moves{state="left"}) > 0 and sum(changes(barnabas_balance_run_bytes{state="done"}[30m])) + sum(changes(barnabas_balance_run_moves{state="done"}[30m])) == 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} moves are left, and the balancer has made no progress for half an hour"
          description: "'barnabas balance' shows the moves and what they wait for."
      - alert: GroupFallsBehind
        expr: sum by (consumergroup) (kafka_consumergroup_lag_sum) > 10000 and sum by (consumergroup) (delta(kafka_consumergroup_lag_sum[10m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Group {{ $labels.consumergroup }} is {{ $value }} records behind, and its lag has grown in the last ten minutes"
          description: "'barnabas group lag {{ $labels.consumergroup }}' says why."
      - alert: ProduceIsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(barnabas_request_duration_seconds_bucket{request="Produce"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 of produce requests on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: Compare the latencies of fsync and replication. If both are low, the node is short of CPU.
      - alert: CommitsAreSlow
        expr: histogram_quantile(0.99, sum by (instance, request, le) (rate(barnabas_request_duration_seconds_bucket{request=~"OffsetCommit|TxnOffsetCommit|EndTxn"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 of {{ $labels.request }} requests on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: Offsets and transactions are committed by the metadata quorum. Check the disks and the network of its voters.
      - alert: ReplicationIsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(barnabas_replication_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 from append to commit on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: The followers of its partitions have slow disks or a slow network.
      - alert: FsyncIsSlow
        expr: histogram_quantile(0.99, sum by (instance, file, le) (rate(barnabas_fsync_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 of {{ $labels.file }} syncs on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: A disk of the node is overloaded or failing.
      - alert: JournalIsBypassed
        expr: rate(barnabas_journal_bypassed_writes_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Writes on {{ $labels.instance }} bypass a {{ $labels.cause }} journal"
          description: They are still durable, but each needs its own fsync. A journal fills up when checkpoints are slow; the node's log says why one has failed.
      - alert: RemoteStorageIsInTrouble
        expr: sum by (cause) (barnabas_storage_troubled_partitions{cause!~"paused|abandoned_segments"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} tiered partitions wait: {{ $labels.cause }}"
          description: Records stay on the disks, or consumers of old ones wait. 'barnabas status' says why.
      - alert: RemoteStorageBlocksProducers
        expr: sum(barnabas_storage_refusing_partitions) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} tiered partitions refuse producers"
          description: Too much waits for its upload. 'barnabas status' says why.
      - alert: MetadataBackupFails
        expr: max(barnabas_storage_backup_failing) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The metadata backup fails
          description: A restore would have old topics, users and positions. 'barnabas status' says why.
      # The condition covers a lag that is unknown, for which barnabas_link_lag_seconds has no series.
      - alert: LinkIsBehind
        expr: max by (link) (barnabas_link_condition{condition=~"behind|troubled"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Link {{ $labels.link }} has problems, or is behind by more than link.lag.max.ms"
          description: "A failover now would lose more than usual. 'barnabas link status {{ $labels.link }}' says how much, and why."
      - alert: LinkIsStopped
        expr: max by (link) (barnabas_link_condition{condition="stopped"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Link {{ $labels.link }} is paused, or its reversal has not finished"
          description: "Nothing is mirrored, and the source's retention may delete what is missing here. See 'barnabas link status {{ $labels.link }}'."
