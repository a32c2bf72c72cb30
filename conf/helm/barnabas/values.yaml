# The manual is docs/operate/kubernetes.md.

# Number of nodes. Pod NAME-N is node N. An upgrade that lowers it first moves all replicas off the nodes that go away.
replicas: 3
# How long such an upgrade may wait for the moves. Helm's own --timeout has to be as long.
decommissionTimeoutSeconds: 3600
# Number of nodes, from node 0 on, that vote in the metadata quorum of a new cluster. Empty: as at the installation,
# which takes 3, or 1 for fewer than three replicas. Set it if your tool renders the chart without asking the cluster.
voters: null
# Empty: made of the namespace and the name. A volume of another cluster is refused.
clusterId: ""
# The DNS domain of Kubernetes.
clusterDomain: cluster.local
# The name of all objects. Empty: RELEASE-barnabas.
fullnameOverride: ""

image:
  repository: barnabas
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

security:
  # TLS, logins and ACLs. Without them everybody who reaches a node may do everything.
  enabled: true
  # A Secret with tls.crt and tls.key of a certificate authority that serves this cluster alone. Empty: one is made.
  existingAuthority: ""
  # A Secret with the passwords of two users in the keys admin and metrics. Empty: they are made.
  existingPasswords: ""
  # More names for the certificates of all nodes, such as that of an Ingress for the console.
  extraHosts: []

# Settings of all nodes, as in conf/node.properties.
settings: {}
#   log.retention.hours: 72
# A Secret whose key node.properties has more settings, such as delegation.token.secret.key.
existingSettings: ""

persistence:
  size: 20Gi
  # Empty: the default class.
  storageClass: ""

# No limit of processor time: throttling delays heartbeats and elections. Kubernetes requests the memory of the limit.
resources:
  requests:
    cpu: 500m
  limits:
    memory: 3Gi
# Such as 2g or 768m. Empty: a third of the memory (of the limit, else of the request), at most 8 GB. The rest is for
# buffers outside the heap and for the page cache.
heap: ""
javaOptions: ""

# Clients outside Kubernetes. Each node gets a Service; {node} in host and annotations stands for the node's number.
external:
  # None, NodePort or LoadBalancer.
  type: None
  # Where clients reach a node, such as kafka-{node}.example.com. Empty, for NodePort: the address of the pod's host.
  host: ""
  # In place of host: a name or address for each node, from node 0 on.
  hosts: []
  # For NodePort: the port of node 0. Each further node has the next one.
  firstNodePort: 30092
  # For LoadBalancer.
  port: 9094
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  # Local keeps the clients' addresses for ACLs and quotas; a NodePort then answers on the pod's host only.
  externalTrafficPolicy: Cluster
  annotations: {}

monitoring:
  # For the Prometheus Operator. The labels are those by which your Prometheus selects.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
  alerts:
    enabled: false
    labels: {}
  # A ConfigMap for Grafana's sidecar.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

# required: no two nodes share a host, so there must be as many hosts as replicas. preferred: they may.
spreadOverHosts: required
# In place of the rule of spreadOverHosts, if it has a podAntiAffinity.
affinity: {}
# Empty: over zones as far as possible.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""

# Time between a node's readiness and the restart of the next. Name servers and Java clients each remember its old
# address for up to 30 s.
minReadySeconds: 60
terminationGracePeriodSeconds: 120

serviceAccount:
  create: true
  # Empty: the name of all objects, or without create the namespace's default account.
  name: ""
  # Such as the role that may use a bucket.
  annotations: {}

# As in a container, such as for the credentials of a bucket.
env: []
envFrom: []
extraVolumes: []
extraVolumeMounts: []
podLabels: {}
podAnnotations: {}

# On OpenShift set runAsUser, runAsGroup and fsGroup to null: it assigns ids of the namespace's range, and refuses others.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
