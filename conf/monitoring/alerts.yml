# Prometheus alerts for Barnabas. They expect a scrape job named "barnabas" that reads /metrics on each node's http.listener.
groups:
  - name: barnabas
    rules:
      - alert: NodeIsDown
        expr: up{job="barnabas"} == 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is unreachable"
          description: "Start the node again. Its partitions stay available as long as a majority of their replicas is running. See docs/operate/recover/nodes.md#a-node-is-down."
      - alert: PartitionsWithoutLeader
        expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions are offline"
          description: "The partitions have no leader that can commit records. 'barnabas status' lists them and shows what to do. See docs/operate/recover/partition-offline.md."
      - alert: PartitionStateIsUnknown
        expr: sum(barnabas_health_partitions{state="unknown"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The state of {{ $value }} partitions is unknown"
          description: "The nodes that hold the partitions do not respond to the other nodes. 'barnabas status' lists them."
      - alert: NoMetadataLeader
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1 or absent(kafka_controller_kafkacontroller_activecontrollercount)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The metadata quorum has no leader
          description: "Topics and groups cannot be changed until a majority of the voters is running. See docs/operate/recover/README.md."
      - alert: PartitionsLackCopies
        expr: sum(barnabas_health_partitions{state="under_replicated"}) > 0 or sum(kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions are under-replicated"
          description: "A node is down, or replicas have stopped or are lagging. 'barnabas status' shows the cause."
      - alert: WritesAreRefused
        expr: sum(kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions have fewer in-sync replicas than min.insync.replicas"
          description: "Producers with acks=all cannot write to these partitions. 'barnabas status' shows the cause."
      - alert: LogDirectoryIsGone
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has an offline log directory"
          description: "'barnabas node log-dirs' shows the directory and the cause. See docs/operate/recover/disks.md#one-of-several-disks-has-failed."
      - alert: DiskIsNearlyFull
        expr: barnabas_log_directory_usable_bytes / barnabas_log_directory_size_bytes < 0.1 or barnabas_log_directory_space_stage > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} is nearly full"
          description: "Produce requests are rejected when only the disk reserve is left. 'barnabas status' lists the largest topics. Shorten their retention, or add disks."
      - alert: DiskIsFull
        expr: sum(barnabas_health_findings{kind="disk_full"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} log directories have run out of space"
          description: "Partitions reject produce requests unless enough of their other replicas have space, and resume automatically when space is freed. 'barnabas status' lists the largest topics. See docs/operate/recover/disks.md#a-disk-is-full."
      - alert: DiskReserveIsUsed
        expr: barnabas_log_directory_space_stage > 2
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has used half of its reserve"
          description: "Followers on this disk wait for free space. If another program uses the rest, the node stops when it cannot write its metadata. See docs/operate/recover/disks.md#a-disk-is-full."
      - alert: CertificateEnds
        expr: barnabas_certificate_end_timestamp_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.certificate }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "New connections fail after the certificate expires. 'barnabas quorum renew-certificate' renews it without a restart. See docs/operate/certificates.md#renew-the-node-certificates."
      - alert: ReplicaIsDamaged
        expr: barnabas_failed_replicas > 0 unless barnabas_failed_replicas == barnabas_out_of_space_replicas
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has replicas whose files are damaged or missing"
          description: "'barnabas status' lists the replicas and shows how to repair each. See docs/operate/recover/disks.md#a-replica-is-damaged."
      - alert: ReplicasDiffer
        expr: sum(barnabas_health_findings{kind="replicas_differ"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The replicas of a partition give consumers different records"
          description: "'barnabas status' shows the partitions, and the command that shows the differences."
      - alert: RestoreIsNotFinished
        expr: sum(barnabas_health_findings{kind="restore_unfinished"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: A restore has not finished
          description: "The restored topics are missing records and reject produce requests. If 'barnabas restore' is no longer running, run it again."
      - alert: DeliveryIsOverdue
        expr: sum(barnabas_health_findings{kind="delivery_overdue"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Scheduled records are overdue"
          description: "The records are kept, and are delivered when the problem is fixed. 'barnabas status' shows the topic and the cause."
      - alert: ScheduledRecordsAreRefused
        expr: sum(barnabas_health_findings{kind="delivery_refused"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A topic rejects scheduled records"
          description: "The records are kept and retried. 'barnabas status' shows the topic, and 'barnabas delayed list' shows the reason."
      - alert: LimitIsNear
        expr: sum(barnabas_health_findings{kind="near_limit"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Topics, groups or other entries are near their limit"
          description: "At the limit, new entries are rejected. 'barnabas status' names the limit and says how to make room."
      - alert: DeadLettersAreNotWritten
        expr: sum(barnabas_health_findings{kind="dead_letters_unwritten"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Dead letters cannot be written"
          description: "They are retried, and their source topic grows without retention. 'barnabas status' shows the group and the reason."
      - alert: OrderedQueueIsBlocked
        expr: sum(barnabas_health_findings{kind="queue_blocked"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A queue gets no further records"
          description: "Too many records wait behind a stuck or hot key, released records take all locks, all workers of a partition hang, or the log cannot be read. 'barnabas status' shows the group and the cause."
      - alert: TransactionHangs
        expr: sum(barnabas_health_findings{kind="transaction_hanging"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A transaction that no coordinator knows blocks read_committed consumers"
          description: "It never ends by itself. 'barnabas status' shows the partition and the command that aborts it."
      - alert: BackgroundTaskFails
        expr: sum(barnabas_health_findings{kind="task_failing"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A background task of a node keeps failing, or is stuck"
          description: "'barnabas status' shows the node, the task and its last error."
      - alert: NodeHadInternalError
        expr: sum(barnabas_health_findings{kind="internal_error"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A node has had an internal error, which indicates a bug"
          description: "'barnabas status' shows the node. Its log has the stack trace."
      - alert: FilesAreSetAside
        expr: sum(barnabas_health_findings{kind="set_aside"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: A node keeps files that may hold the last copy of records
          description: "They use disk space until you restore or delete them. See docs/operate/recover/set-aside-files.md."
      - alert: NetworkHasFault
        expr: sum(barnabas_health_findings{kind="network_fault"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Running nodes cannot reach each other
          description: "'barnabas status' and barnabas_peer_reachable name the nodes and the port. See docs/operate/recover/network-fault.md."
      - alert: LargePacketsAreLost
        expr: barnabas_peer_large_packets_lost > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Large packets from {{ $labels.instance }} do not reach node {{ $labels.peer }}"
          description: "Check the MTU between the two machines. See docs/operate/recover/network-fault.md."
      - alert: RoundTripIsLong
        expr: barnabas_peer_round_trip_seconds > 0.2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A round trip from {{ $labels.instance }} to node {{ $labels.peer }} takes {{ $value }} s"
          description: "The timeouts between nodes adapt to at most 0.2 s. See docs/operate/recover/network-fault.md."
      - alert: ClockIsWrong
        expr: sum(barnabas_health_findings{kind="clock_wrong"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The clocks of the nodes differ
          description: "'barnabas status' names the node. Check the time synchronization of its machine."
      - alert: FailoversRepeat
        expr: changes(barnabas_partition_failovers_total{cause!="process_ended"}[30m]) > 3
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps replacing leaders on nodes that are running"
          description: "Its log has a line with the cause of each failover. See docs/operate/recover/network-fault.md."
      - alert: DiskIsSlow
        expr: sum(barnabas_health_findings{kind="disk_slow"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: A slow disk can stall producers
          description: "'barnabas status' shows the node and the directory."
      - alert: RivalHistory
        expr: sum(barnabas_health_findings{kind="rival_history"}) > 0
        labels: { severity: critical }
        annotations:
          summary: A recovery of the metadata quorum has split the cluster in two
          description: "Both sides may accept records. 'barnabas status' shows the nodes of the other side."
      - alert: ShutOutNodeCameBack
        expr: sum(barnabas_health_findings{kind="shut_out_node"}) > 0
        labels: { severity: warning }
        annotations:
          summary: A node came back with data from before a recovery of the metadata quorum
          description: "The node was rejected, but it may have served clients as a second cluster. 'barnabas status' shows which node it is."
      - alert: SettingsAreUnconfirmed
        expr: sum(barnabas_health_findings{kind="settings_unconfirmed"}) > 0
        labels: { severity: warning }
        annotations:
          summary: Retention and compaction are suspended after a recovery, so disk usage grows
          description: "Check the settings, then run 'barnabas quorum confirm-settings'. See docs/operate/recover/majority-lost.md."
      - alert: NodeSettingsDiffer
        expr: sum(barnabas_health_findings{kind="settings_differ"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: A node has other retention or durability settings than the cluster, or has not reported them
          description: "'barnabas status' names the node and the setting. See docs/operate/change-settings.md."
      - alert: TwoClustersClaimTheRemoteStorage
        expr: sum(barnabas_health_findings{kind=~"storage_overtaken|storage_objection"}) > 0
        labels: { severity: warning }
        annotations:
          summary: Another copy of this cluster claims its directory in the remote storage
          description: "'barnabas status' shows which copy owns it. See docs/operate/clones.md."
      - alert: SinglePointOfFailure
        expr: sum by (kind) (barnabas_health_findings{kind=~"few_voters|few_replicas|internal_topic_unreplicated|recovered_unreplicated"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The cluster would not survive the failure of one node: {{ $labels.kind }}"
          description: "'barnabas status' shows the commands that add voters or replicas."
      # The range bridges a failover of the metadata leader, when no node reports obstacles for a moment.
      - alert: BalancerIsBlocked
        expr: max by (goal) (max_over_time(barnabas_balance_obstacles{kind="blocked",goal=~"heal|decommission|replication_factor|disk_full"}[5m])) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The balancer cannot reach its goal {{ $labels.goal }}"
          description: "The balancer needs another node, more disk space, or the recovery of a partition. 'barnabas balance' shows which."
      - alert: BalancerMakesNoProgress
        expr: sum(barnabas_balance_run_moves{state="left"}) > 0 and sum(changes(barnabas_balance_run_bytes{state="done"}[30m])) + sum(changes(barnabas_balance_run_moves{state="done"}[30m])) == 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} moves are left, and the balancer has made no progress for half an hour"
          description: "'barnabas balance' shows the moves and what they are waiting for."
      - alert: GroupFallsBehind
        expr: sum by (consumergroup) (kafka_consumergroup_lag_sum) > 10000 and sum by (consumergroup) (delta(kafka_consumergroup_lag_sum[10m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Group {{ $labels.consumergroup }} is {{ $value }} records behind, and its lag has grown in the last ten minutes"
          description: "'barnabas group lag {{ $labels.consumergroup }}' shows the cause. See docs/operate/recover/clients.md#a-consumer-group-lags."
      # A group that has had no members for an hour is taken for abandoned.
      - alert: GroupIsLate
        expr: max by (consumergroup, topic) (barnabas_group_lag_seconds) > 900 and on (consumergroup) max by (consumergroup) (max_over_time(kafka_consumergroup_members[1h])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Records in {{ $labels.topic }} have waited {{ $value | humanizeDuration }} for group {{ $labels.consumergroup }}"
          description: "'barnabas group lag {{ $labels.consumergroup }}' shows the cause. See docs/operate/recover/clients.md#a-consumer-group-lags."
      - alert: ClientIsRejected
        expr: sum by (user) (rate(barnabas_user_errors_total[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Batches or requests of {{ $labels.user }} keep being rejected"
          description: "'barnabas client list' shows the client and the reason. See docs/operate/find-a-client.md."
      - alert: SpaceIsNearlyFull
        expr: max by (space, total) (barnabas_space_used) / max by (space, total) (barnabas_space_limit) >= 0.9
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Space {{ $labels.space }} uses {{ $value | humanizePercentage }} of its {{ $labels.total }}"
          description: "At the limit, its clients are rejected. 'barnabas space list' shows the use. See docs/operate/share-a-cluster.md."
      - alert: ProduceIsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(barnabas_request_duration_seconds_bucket{request="Produce"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 of produce requests on {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: "Check the fsync and replication latencies. If both are low, the node is short of CPU. See docs/operate/recover/clients.md#the-cluster-is-slow."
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
          description: "The followers of the partitions that this node leads have slow disks or a slow network."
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
          description: "The writes are still durable, but each needs its own fsync. A journal fills up when checkpoints are slow. If a journal has failed, the node's log shows why."
      - alert: RemoteStorageIsInTrouble
        expr: sum by (cause) (barnabas_storage_troubled_partitions{cause!~"paused|abandoned_segments"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} tiered partitions are blocked: {{ $labels.cause }}"
          description: "Records are not uploaded, or consumers of old records have to wait. 'barnabas status' shows the cause. See docs/operate/recover/disks.md#the-remote-storage-is-unavailable."
      - alert: RemoteStorageBlocksProducers
        expr: sum(barnabas_storage_refusing_partitions) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} tiered partitions reject produce requests"
          description: "Too much data is waiting to be uploaded. 'barnabas status' shows the cause. See docs/operate/recover/disks.md#the-remote-storage-is-unavailable."
      - alert: MetadataBackupFails
        expr: max(barnabas_storage_backup_failing) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The metadata backup is failing"
          description: "A restore would bring back outdated topics, users and group offsets. 'barnabas status' shows the cause."
      - alert: TableIsBehind
        expr: max by (topic) (barnabas_table_lag_seconds) > 900
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The table of topic {{ $labels.topic }} has not caught up for more than 15 minutes"
          description: "Queries miss recent records. Producers and consumers are not affected. 'barnabas table describe {{ $labels.topic }}' shows the cause."
      # The condition covers a lag that is unknown, for which barnabas_link_lag_seconds has no series.
      - alert: LinkIsBehind
        expr: max by (link) (barnabas_link_condition{condition=~"behind|troubled"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Link {{ $labels.link }} has problems, or is behind by more than link.lag.max.ms"
          description: "A failover now would lose more records than usual. 'barnabas link status {{ $labels.link }}' shows the lag and its cause."
      - alert: LinkIsStopped
        expr: max by (link) (barnabas_link_condition{condition="stopped"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Link {{ $labels.link }} is paused, or its reversal has not finished"
          description: "Nothing is being mirrored, and retention on the source can delete records that this cluster does not have yet. See 'barnabas link status {{ $labels.link }}'."
