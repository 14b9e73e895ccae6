# What the gate knows about changed attributes. Fields and patterns are those of import/cloud/data/relations.yaml.
# Each `name` is a row of scenarios/model/protection_rules.h, which says when a lower level fails.

# A change of these is irrelevant, unless it reaches the model or breaks a reference.
irrelevant:
  types: "aws_cloudwatch_metric_alarm|aws_cloudwatch_composite_alarm|aws_cloudwatch_dashboard|aws_cloudwatch_log_*|aws_flow_log|\
    aws_budgets_*|AWS::CloudWatch::*|AWS::Logs::*|google_monitoring_*|google_logging_*|azurerm_monitor_*alert*|azurerm_log_*|\
    ServiceMonitor|PodMonitor|PrometheusRule|Grafana*|grafana_*|datadog_*|newrelic_*|pagerduty_*"
  # TYPE.FIELD
  fields: "*.tags|*.tags.*|*.tagsall*|*.defaulttags*|aws_autoscaling_group.tag*|*.description|*.comment|\
    *.image|*.imagepullpolicy|*.imageid|*.imageuri|*.ami|*.image.tag|*.image.digest|*.imagetag|compose.build*|compose.version|\
    google_*.labels.*|*.labels.helmshchart|*.labels.chart|*.labels.appkubernetesioversion|*.annotations.checksum*|\
    *.metadata.creationtimestamp|*.metadata.resourceversion|*.metadata.managedfields*|*.metadata.generation|*.metadata.uid|\
    *.cabundle|terraform.requiredversion"
  # These select firewall rules or backups, give an address, or act on machines.
  except: "google_compute_*.tags|*.tags.*backup*|*.tags.*snapshot*|Secret.*data.*host*|Secret.*data.*url*"
  except_actions: "*:automate:*|*autoscaling_policy*"
  # Of Kubernetes objects, except namespaces.
  object_fields: metadata.labels.*|status|status.*
  # Charts make up new ones each time they are rendered. Only a new value is irrelevant.
  credentials: Secret.*data.*password*|Secret.*data.*secret*|Secret.*data.*token*|Secret.*data.*key|Secret.*data.*crt

# TYPE.FIELD of routes, firewall rules, DNS records and permissions. The field of a whole resource is empty.
access: "*route*.*|*Route*.*|*security_group*.*|*SecurityGroup*.*|*firewall*.*|*network_acl*.*|*network_security*.*|*NetworkPolicy.*|\
  *_record*.*|*_dns_*.*|*peering*.*|*_gateway*.*|*_endpoint.*|*listener*.*|*_iam_*.*|AWS::IAM::*.*|*_permission.*|*_policy.policy*|\
  *_policy.|*role_assignment.*|*Role.*|*RoleBinding.*|Ingress.*|Gateway.*|VirtualService.*|Service.*|*.*securitygroup*|compose.ports|\
  compose.networks*"

# The stores whose data is lost with them. Terraform creates an empty one if one of these fields gets another value.
replaced_by:
  aws_db_instance: dbname|engine|username|storageencrypted|kmskeyid
  aws_rds_cluster: databasename|clusteridentifier|masterusername|storageencrypted|kmskeyid
  aws_docdb_cluster|aws_neptune_cluster: clusteridentifier|storageencrypted
  aws_dynamodb_table: name|hashkey|rangekey
  aws_s3_bucket: bucket
  aws_efs_file_system: encrypted|kmskeyid|performancemode
  google_sql_database_instance: name|region
  google_storage_bucket: name|location
  azurerm_*_flexible_server|azurerm_storage_account|azurerm_cosmosdb_account: name|location|resourcegroupname

# Where the images of a product of scenarios/products.yaml keep their data by default.
data_folders:
  cassandra: /var/lib/cassandra|/var/lib/cassandra/data|/var/lib/scylla|/bitnami*
  clickhouse: /var/lib/clickhouse|/bitnami*
  cockroach: /cockroach/cockroach-data
  couchdb: /opt/couchdb/data|/bitnami*
  elasticsearch: /usr/share/*search/data|/bitnami*
  influxdb: /var/lib/influxdb*|/bitnami*
  kafka: /var/lib/kafka*|/var/lib/redpanda*|/tmp/*-logs|/bitnami*
  meilisearch: /meili_data
  minio: /data*|/export*|/bitnami*
  mongo: /data|/data/db|/bitnami*
  mssql: /var/opt/mssql|/var/opt/mssql/data
  mysql: /var/lib/mysql|/bitnami*
  neo4j: /data|/bitnami*
  postgres: /var/lib/postgresql|/var/lib/postgresql/data*|/var/lib/postgresql/*/docker|/home/postgres/pgdata*|/bitnami*
  qdrant: /qdrant/storage
  rabbitmq: /var/lib/rabbitmq|/var/lib/rabbitmq/mnesia*|/var/lib/lavinmq|/bitnami*
  redis: /data|/bitnami*
  zookeeper: /data|/var/lib/zookeeper*|/bitnami*

# Beside numbers, true and false, a patch shows only these values.
keywords: "RollingUpdate|Recreate|OnDelete|DoNotSchedule|ScheduleAnyway|Enabled|Disabled|Suspended|ELB|EC2|REGIONAL|ZONAL|BASIC|STANDARD_HA|\
  ZoneRedundant|SameZone|LRS|ZRS|GRS|GZRS|RAGRS|RAGZRS|MIGRATE|TERMINATE|SINGLE_INSTANCE|ACTIVE_STANDBY_MULTI_AZ|always|unless-stopped|no"

# The fields that tell a thing from others of its type.
identities: "name|identifier|clusteridentifier|replicationgroupid|metadata.name|spec.*host|spec.*hosts|spec.hostnames|image|*containers.image|\
  *backend.service.name|*backend.servicename|*backendrefs.name|*routes.services.name|spec.to.name"

# Settings that protect a component, but that no simulation shows. A component has the highest level of all rows of one name.
#   field    has a number, true or false, or one of `levels`, which go from worse to better
#   present  any value below the field is the better level; without a field, the resource itself is
#   default  its value if the source omits it; without one, that level is unknown
#   enough   higher numbers are no better
#   part     the resource only configures those that it refers to
protections:
  - {name: backup retention, type: aws_db_instance, field: backupretentionperiod}
  - {name: backup retention, type: aws_rds_cluster|aws_docdb_cluster|aws_neptune_cluster, field: backupretentionperiod, default: 1}
  - {name: backup retention, type: aws_elasticache_*|aws_memorydb_cluster, field: snapshotretentionlimit, default: 0}
  - {name: backup retention, type: aws_redshift_cluster, field: automatedsnapshotretentionperiod, default: 1}
  - {name: backup retention, type: aws_fsx_*, field: automaticbackupretentiondays}
  - {name: backup retention, type: azurerm_*_server, field: backupretentiondays, default: 7}
  - {name: backup retention, type: azurerm_mssql_database, field: shorttermretentionpolicy.retentiondays, default: 7}
  - {name: backup retention, type: google_sql_database_instance, field: '*.backupretentionsettings.retainedbackups', default: 7}
  - {name: message retention, type: aws_kinesis_stream, field: retentionperiod|retentionperiodhours, default: 24}
  - {name: message retention, type: aws_sqs_queue, field: messageretentionseconds|messageretentionperiod, default: 345600}
  - {name: backup plan, type: aws_backup_selection|azurerm_backup_protected_*|google_firestore_backup_schedule, present: true, part: true}
  - {name: backup plan, type: aws_efs_backup_policy, field: backuppolicy.status, levels: [disabled, enabled], part: true}
  - {name: backup plan, type: Cluster|PostgresCluster|Percona*, field: spec.backup|spec.backups, present: true}
  - {name: point-in-time recovery, type: aws_dynamodb_table, field: pointintimerecovery*enabled, default: false}
  - {name: point-in-time recovery, type: google_firestore_database, field: pointintimerecoveryenablement, levels: ['*disabled', '*enabled']}
  - {name: versioning, type: aws_s3_bucket, field: versioning.enabled, default: false}
  - {name: versioning, type: aws_s3_bucket, field: versioningconfiguration.status, levels: [suspended, enabled]}
  - {name: versioning, type: aws_s3_bucket_versioning, field: versioningconfiguration.status, levels: [suspended|disabled, enabled], part: true}
  - {name: versioning, type: google_storage_bucket, field: versioning.enabled, default: false}
  - {name: versioning, type: azurerm_storage_account, field: blobproperties.versioningenabled, default: false}
  - {name: copy in another region, type: aws_s3_bucket, field: replicationconfiguration, present: true}
  - {name: copy in another region, type: aws_*_replication_configuration|aws_db_instance_automated_backups_replication, present: true, part: true}
  - {name: copy in another region, type: azurerm_*_server, field: georedundantbackupenabled, default: false}
  - {name: copy in another region, type: azurerm_storage_account, field: accountreplicationtype, levels: [lrs|zrs, '*grs|*gzrs']}
  - {name: copy in another region, type: aws_dynamodb_table, field: replica|replicas, present: true}
  - {name: deletion protection, type: "google_sql_database_instance|google_container_cluster|google_spanner_database|google_bigtable_instance|\
      google_bigquery_table",
     field: deletionprotection, default: true}
  - {name: dead-letter queue, type: aws_lambda_function, field: deadletterconfig, present: true}
  - {name: dead-letter queue, type: aws_sqs_queue, field: redrivepolicy, present: true}
  - {name: dead-letter queue, type: aws_sqs_queue_redrive_policy, present: true, part: true}
  - {name: dead-letter queue, type: google_pubsub_subscription, field: deadletterpolicy, present: true}
  - {name: standby in another zone, type: aws_elasticache_replication_group, field: multiazenabled, default: false}
  - {name: standby in another zone, type: aws_fsx_*, field: deploymenttype, levels: [single*, multi*], default: single}
  - {name: second instance, type: aws_dax_cluster, field: replicationfactor, enough: 2}
  - {name: second instance, type: aws_sagemaker_endpoint_configuration, field: productionvariants.initialinstancecount, enough: 2}
  - {name: second instance, type: azurerm_service_plan, field: workercount, enough: 2}
  - {name: second instance, type: azurerm_search_service, field: replicacount, default: 1, enough: 2}
  - {name: second instance, type: digitalocean_app, field: spec.service.instancecount, default: 1, enough: 2}
  - {name: automatic failover, type: MariaDB, field: '*.automaticfailover|*.autofailover', default: true}
  - {name: automatic failover, type: Kubegres, field: spec.failover.isdisabled, levels: ['true', 'false'], default: false}
  - {name: disruption budget, type: Cluster, field: spec.enablepdb, default: true}
  - {name: automatic repair, type: aws_autoscaling_group, field: healthchecktype, levels: [ec2, elb], default: ec2}
  - {name: automatic repair, type: azurerm_*_app, field: siteconfig.healthcheckpath, present: true}
  - {name: automatic repair, type: azurerm_*_scale_set, field: automaticinstancerepair.enabled, default: false}
  - {name: automatic repair, type: google_container_node_pool, field: management.autorepair, default: true}
  - {name: automatic repair, type: google_compute_*instance_group_manager, field: autohealingpolicies, present: true}
  - {name: automatic repair, type: google_compute_instance*, field: scheduling.automaticrestart, default: true}
  - {name: automatic repair, type: Deployment|StatefulSet|Rollout, field: spec.template.spec.containers.livenessprobe, present: true}
  - {name: automatic repair, type: compose, field: restart, levels: ['no', always|unless-stopped|on-failure], default: 'no'}
  - {name: live migration, type: google_compute_instance, field: scheduling.onhostmaintenance, levels: [terminate, migrate], default: migrate}
  - {name: reserved machine, type: google_compute_instance, field: scheduling.preemptible, levels: ['true', 'false'], default: false}

# Settings that are known by their name, in any resource and in the values of any chart or module. `field` begins with a dot.
#   count     it is a number; with `list`, the length of a list counts too
#   inverted  false is the better value
#   absent    it is better if the field is not there; with `present`, if it is
#   except    TYPE.FIELD to which it does not apply
#   unread    it does not apply to a component, or to a type of `modelled`: the model judges those
#   unless    a field that takes its place if the same change sets it
# A value that is removed fails unless a `default` says otherwise, or the row `keeps_default`.
modelled: "*autoscal*|*Autoscal*|ScaledObject|ConfigMap|Secret|Job|CronJob|Deployment|StatefulSet|Parameters|Mappings|compose"
settings:
  - {name: deletion protection, field: "*deletionprotection|*deletionprotectionenabled|*.deleteprotection|*terminationprotection|*.disableapitermination|\
      *deletionprotection.enabled|*.preventdestroy|*.purgeprotectionenabled", default: false, except: 'google_*.deletionprotection'}
  - {name: deletion protection, field: .deletionprotection, keeps_default: true}
  - {name: deletion protection, field: '*.deletionprotection', levels: [inactive, active]}
  - {name: deletion protection, field: '*.forcedestroy', inverted: true, default: false, except: 'aws_iam_*'}
  - {name: deletion protection, field: '*.deletionpolicy|*.reclaimpolicy|*.persistentvolumereclaimpolicy', levels: [delete, snapshot|retain*|orphan]}
  - {name: final snapshot, field: '*.skipfinalsnapshot', inverted: true, default: false}
  - {name: backup retention, field: "*backupretentionperiod|*backupretentiondays|*.snapshotretentionlimit|*.retainedbackups|*.lifecycle.deleteafter|\
      *.lifecycle.deleteafterdays|*.backup.retentionpolicy|*.backups.retentionpolicy|*retentionfull"}
  - {name: backup retention, field: .spec.template.ttl|.spec.retentionpolicy|*.schedules.*.template.ttl, keeps_default: true}
  - {name: backup, field: '*.backup.enabled|*.backups.enabled|*.backupenabled|*.enablebackup|*.enablebackups|*.backup|*.backups', unread: true}
  - {name: backup schedules, field: '*backup.schedule|*backups.schedule|*backup.schedules|*backup.tasks|*.backupschedule|*backup.jobs', present: true,
     unread: true}
  - {name: point-in-time recovery, field: '*.pitr.enabled', unread: true}
  - {name: read replica, field: '*readreplica|*readreplicaenabled|*readreplicas.enabled', unread: true}
  - {name: point-in-time recovery, field: '*pointintimerecovery*enabled|*.enablepointintimerecovery', unread: true}
  - {name: versioning, field: '*.versioning.enabled|*.versioningenabled|*.versioning|*.enableversioning', unread: true}
  - {name: replicas, count: true, unread: true, field: "*.replicas|*.replicacount|*.minreplicas|*.minreplicacount|*.numberofreplicas|\
      *.default*replicacount|*.replicationfactor|*.replicated.size|*.instances|*.instancecount|*.desiredcount|*.clustersize|*.nodecount|\
      *.minsize|*.mincapacity|*.mincount|*.minnodes|*.minnodecount|*.numcacheclusters|*.numbercacheclusters|*.numcachenodes|\
      *.desiredsize|*.desiredcapacity|*.mininstances|*.mininstancecount|*.dedicatedmastercount",
     except: '*scalingconfiguration.mincapacity|*serverless*.mincapacity|*reserv*.instancecount'}
  - {name: replicas, count: true, unread: true, keeps_default: true,
     field: '*.replsets.size|*.pxc.size|*.haproxy.size|*.proxysql.size|*.mongos.size|*.configrs.size|*.cluster.size|*.members'}
  - {name: choice of zones, field: '*.nodeselector.topologykubernetesiozone', absent: true, unread: true}
  - {name: zones, count: list, unread: true, keeps_default: true,
     field: '*.zones|*.azs|*.azcount|*.availabilityzones|*.nodelocations|*.subnetids'}
  - {name: standby, field: "*.multiaz|*.multiazenabled|*.automaticfailoverenabled|*.zoneredundant|*.highavailability|*.highavailability.enabled|\
      *.ha.enabled|*.sentinel.enabled|*.redisha.enabled|*.zoneawarenessenabled", unread: true}
  - {name: standby, field: '*.availabilitytype|*.architecture', levels: [zonal|standalone, regional|replication|replicaset], unread: true}
  - {name: NAT gateway in each zone, field: '*.singlenatgateway', inverted: true, default: false, unread: true}
  - {name: disruption budget, field: '*.poddisruptionbudget.enabled|*.pdb.enabled|*.pdb.create', unread: true}
  - {name: spread over nodes, field: '*.podantiaffinity|*.topologyspreadconstraints', present: true, unread: true}
  - {name: readiness probe, field: '*.readinessprobe.enabled|*.probes.readiness.enabled', unread: true, keeps_default: true}
  - {name: automatic repair, field: '*.livenessprobe.enabled|*.probes.liveness.enabled', unread: true, keeps_default: true}
  - {name: volume, field: '*.persistence.enabled|*.persistentvolume.enabled', unread: true, keeps_default: true}
  - {name: entries for users, field: '*.ingress.enabled', unread: true, unless: '*route*|*gateway*'}

# What fails if it is removed, and nothing of the same name is added in its folder.
#   when    FIELD=VALUE that it must have
#   hosts   the field of its host names: each is an entry, which may move to any other object
#   whole   only the removal of the declaration counts
removals:
  - {name: entries for users, type: Ingress, hosts: spec.rules.host}
  - {name: entries for users, type: HTTPRoute|GRPCRoute|TLSRoute, hosts: spec.hostnames}
  - {name: entries for users, type: IngressRoute|IngressRouteTCP|HTTPProxy|Route|Gateway, hosts: spec.host|spec.virtualhost.fqdn}
  - {name: entries for users, type: VirtualService, when: 'spec.gateways=*', hosts: spec.hosts}
  - {name: entries for users, type: Service, when: spec.type=loadbalancer}
  - {name: entries for users, type: compose, when: 'ports=*|ports.*', whole: true}
  - {name: entries for users, type: "aws_lb|aws_alb|aws_elb|aws_lb_listener|aws_alb_listener|aws_cloudfront_distribution|\
      aws_api_gateway_rest_api|aws_apigatewayv2_api|aws_lambda_function_url|aws_globalaccelerator_accelerator|\
      google_compute_*forwarding_rule|azurerm_lb|azurerm_application_gateway|azurerm_frontdoor|azurerm_cdn_frontdoor_endpoint|\
      hcloud_load_balancer|digitalocean_loadbalancer|cloudflare_load_balancer|kubernetes_ingress*"}
  - {name: clusters, type: aws_eks_cluster|google_container_cluster|azurerm_kubernetes_cluster|digitalocean_kubernetes_cluster}
  - {name: backup schedules, type: Schedule|ScheduledBackup|ReplicationSource|aws_backup_plan|aws_dlm_lifecycle_policy}
  - {name: backup schedules, type: Policy, when: spec.actions.action=backup, whole: true}

# The references of Kubernetes objects. `at` starts at `spec`; for the kind `pods`, at the spec of any object's pods.
#   to               a kind, unless the reference states one; or pods, own pods, port of pods, own port, own volume, own containers
#   name, port, key  paths below the reference
#   guards           without its targets, the object is harmless
references:
  - {kind: Service, at: selector, to: pods}
  - {kind: Service, at: ports, to: port of pods}
  - {kind: Deployment|StatefulSet|DaemonSet|Rollout, at: selector, to: own pods}
  - {kind: Deployment|StatefulSet|DaemonSet|Rollout, at: template, to: own containers}
  - {kind: PodDisruptionBudget, at: selector, to: pods, guards: true}
  - {kind: NetworkPolicy, at: podSelector|ingress.from.podSelector|egress.to.podSelector, to: pods, guards: true}
  - {kind: HorizontalPodAutoscaler|ScaledObject, at: scaleTargetRef, to: Deployment, name: name, guards: true}
  - {kind: Ingress, at: rules.http.paths.backend|defaultBackend|backend, to: Service, name: [service.name, serviceName],
     port: [service.port.number, service.port.name, servicePort]}
  - {kind: HTTPRoute|GRPCRoute|TCPRoute|TLSRoute|UDPRoute, at: rules.backendRefs, to: Service, name: name, port: port}
  - {kind: HTTPRoute|GRPCRoute|TCPRoute|TLSRoute|UDPRoute, at: parentRefs, to: Gateway, name: name}
  - {kind: IngressRoute|IngressRouteTCP|HTTPProxy, at: routes.services, to: Service, name: name, port: port}
  - {kind: VirtualService, at: http.route.destination|tcp.route.destination, to: Service, name: host, port: port.number}
  - {kind: Route, at: to, to: Service, name: name}
  - {kind: pods, at: serviceAccountName, to: ServiceAccount}
  - {kind: pods, at: priorityClassName, to: PriorityClass}
  - {kind: pods, at: volumes.persistentVolumeClaim, to: PersistentVolumeClaim, name: claimName}
  - {kind: pods, at: volumes.secret|containers.envFrom.secretRef|initContainers.envFrom.secretRef, to: Secret, name: [secretName, name]}
  - {kind: pods, at: volumes.configMap|containers.envFrom.configMapRef|initContainers.envFrom.configMapRef, to: ConfigMap, name: name}
  - {kind: pods, at: containers.env.valueFrom.secretKeyRef|initContainers.env.valueFrom.secretKeyRef, to: Secret, name: name, key: key}
  - {kind: pods, at: containers.env.valueFrom.configMapKeyRef|initContainers.env.valueFrom.configMapKeyRef, to: ConfigMap,
     name: name, key: key}
  - {kind: pods, to: own port, at: "containers.readinessProbe.httpGet.port|containers.readinessProbe.tcpSocket.port|\
      containers.livenessProbe.httpGet.port|containers.livenessProbe.tcpSocket.port|\
      containers.startupProbe.httpGet.port|containers.startupProbe.tcpSocket.port"}
  - {kind: pods, at: containers.volumeMounts|initContainers.volumeMounts, to: own volume}

# Objects from which a controller makes another one. The first of `names` that exists is its name.
makers:
  - {kind: ExternalSecret|SealedSecret|OnePasswordItem|VaultStaticSecret, makes: Secret,
     names: [spec.target.name, spec.destination.name, spec.template.metadata.name, metadata.name]}
  - {kind: Certificate, makes: Secret, names: spec.secretName}
