// The parts of the takeover script that are the same for every design, for a POSIX shell with `set -euf`.

/** Reads the arguments, and defines the functions that all steps use. */
export const COMMON = `fail() {
  printf 'error: %s\\n' "$*" >&2
  exit 1
}

[ $# -ge 2 ] || usage
standby=$1 environment=$2
shift 2
check='' small='' local_only='' skipped=' ' timeout=1800
while [ $# -gt 0 ]; do
  case $1 in
    --check) check=1 ;;
    --small) small=1 ;;
    --efs-local-only) local_only=1 ;;
    --skip=?*) skipped="$skipped\${1#*=} " ;;
    --timeout=*) timeout=\${1#*=} ;;
    *) usage ;;
  esac
  shift
done
case $environment in '' | *[!a-z0-9]*) usage ;; esac
case $timeout in '' | 0?* | *[!0-9]*) usage ;; esac
command -v aws >/dev/null || fail 'The AWS CLI is not installed.'

# A profile that assumes a role also uses this region.
use_region() {
  region=$1
  export AWS_REGION="$1" AWS_DEFAULT_REGION="$1" AWS_STS_REGIONAL_ENDPOINTS=regional AWS_PAGER='' AWS_CLI_AUTO_PROMPT=off
}

request() {
  aws "$@" --region "$region" || fail "$component: aws $1 $2 failed in $region."
}

ask() {
  request "$@" --output text
}

say() {
  printf '%s %s: %s\\n' "$(date +%T)" "$component" "$*"
}

# tagged TYPE: prints the ARNs of the resources of the component.
tagged() {
  ask resourcegroupstaggingapi get-resources --resource-type-filters "$1" --query 'ResourceTagMappingList[].ResourceARN' \\
    --tag-filters "Key=Project,Values=$project" "Key=Environment,Values=$environment" "Key=ManagedBy,Values=$tool" "Key=Component,Values=$component"
}

# expect COUNT RESOURCE...
expect() {
  expected=$1
  shift
  [ $# -eq "$expected" ] ||
    fail "$component: found $# resources instead of $expected in $region with the tags Project=$project, Environment=$environment, ManagedBy=$tool and Component=$component\${1:+: $*}. Check the account and the environment."
  say "found $*"
}

# step TYPE COMPONENT ARGUMENT...: finds the resources, and adds their jobs to the lists.
stores='' programs='' records='' known=' '
step() {
  type=$1 component=$2
  shift 2
  known="$known$component "
  case $skipped in
    *" $component "*) say skipped ;;
    *) "find_$type" "$@" ;;
  esac
}

# job FUNCTION ARGUMENT...: prints them as one word.
job() {
  printf ' %s' "$component"
  printf ',%s' "$@"
}

# Succeeds once for each job, because AWS can report the old state for a while after a change.
started=' '
first_time() {
  case $started in *" $current "*) return 1 ;; esac
  started="$started$current "
}

# finish JOBS: repeats the jobs until none sets "waiting". A job reads the state, and makes the change that is still missing.
finish() {
  pending=$1 deadline=$(($(date +%s) + timeout)) pause=0
  while [ -n "$pending" ]; do
    sleep "$pause"
    round=$pending pending='' late=''
    for current in $round; do
      IFS=,
      set -- $current
      unset IFS
      component=$1 waiting=''
      shift
      "$@"
      say "\${waiting:-ready}"
      [ -z "$waiting" ] || pending="$pending $current" late="$late $component ($waiting)"
    done
    [ -z "$pending" ] || [ "$(date +%s)" -lt "$deadline" ] || fail "Not ready after $timeout s:$late."
    [ "$pause" -ge 10 ] || pause=$((pause + 2))
  done
}`;

/** RDS rejects a promotion during a backup, and keeps backups for one day unless the request has a period. */
export const DATABASE = `find_database() {
  arns=$(tagged rds:db)
  found=''
  for arn in $arns; do
    source=$(ask rds describe-db-instances --db-instance-identifier "\${arn##*:}" --query 'DBInstances[0].ReadReplicaSourceDBInstanceIdentifier')
    # The read replicas of the copy have its tags, and keep following it.
    for other in $arns; do
      case $source in "$other" | "\${other##*:}") continue 2 ;; esac
    done
    found="$found $arn" stores="$stores$(job promote_database "\${arn##*:}")"
  done
  expect "$1" $found
}

promote_database() {
  state=$(ask rds describe-db-instances --db-instance-identifier "$1" \\
    --query 'DBInstances[0].[DBInstanceStatus, ReadReplicaSourceDBInstanceIdentifier, BackupRetentionPeriod]')
  set -- "$1" $state
  case $2,$3 in
    available,None | backing-up,None | storage-optimization,None) ;;
    available,* | storage-optimization,*)
      waiting="promoting $1"
      if first_time; then ask rds promote-read-replica --db-instance-identifier "$1" --backup-retention-period "$4" >/dev/null; fi
      ;;
    failed,* | stopped,* | storage-full,* | inaccessible* | incompatible*) fail "$component: $1 has the status $2." ;;
    *) waiting="$1 is $2" ;;
  esac
}`;

/** DocumentDB and Neptune have the same commands. */
export const CLUSTER = `find_cluster() {
  arn=$(tagged rds:cluster)
  expect 1 $arn
  stores="$stores$(job detach_cluster "$1" $arn)"
}

detach_cluster() {
  global=$(ask "$1" describe-global-clusters --query "GlobalClusters[?GlobalClusterMembers[?DBClusterArn=='$2' && !IsWriter]].GlobalClusterIdentifier")
  state=$(ask "$1" describe-db-clusters --db-cluster-identifier "\${2##*:}" --query 'DBClusters[0].Status')
  case $state in
    available | backing-up) ;;
    *) waiting="the cluster is $state" ;;
  esac
  if [ -n "$global" ] && [ "$state" != promoting ]; then
    waiting="leaving $global"
    if first_time; then ask "$1" remove-from-global-cluster --global-cluster-identifier $global --db-cluster-identifier "$2" >/dev/null; fi
  fi
}`;

/** A secondary that leaves its global datastore keeps its data and its address. */
export const CACHE = `find_cache() {
  arn=$(tagged elasticache:replicationgroup)
  expect 1 $arn
  stores="$stores$(job detach_cache "\${arn##*:}")"
}

detach_cache() {
  state=$(ask elasticache describe-replication-groups --replication-group-id "$1" \\
    --query 'ReplicationGroups[0].[Status, GlobalReplicationGroupInfo.GlobalReplicationGroupMemberRole, GlobalReplicationGroupInfo.GlobalReplicationGroupId]')
  set -- "$1" $state
  case $2,\${3:-} in
    available,SECONDARY | available,secondary)
      waiting="leaving $4"
      if first_time; then
        ask elasticache disassociate-global-replication-group --global-replication-group-id "$4" --replication-group-id "$1" \\
          --replication-group-region "$region" >/dev/null
      fi
      ;;
    available,* | snapshotting,None) ;;
    *) waiting="$1 is $2" ;;
  esac
}`;

/** AWS advises the local mode only after the default one has failed, because it leaves the other side unrecoverable. */
/** A file system is writable only while its overwrite protection is `ENABLED`. The end of a replication enables it. */
export const FILES = `find_files() {
  arn=$(tagged elasticfilesystem:file-system)
  expect 1 $arn
  stores="$stores$(job end_replication "\${arn##*/}")"
}

end_replication() {
  state=$(ask efs describe-file-systems --file-system-id "$1" --query 'FileSystems[0].FileSystemProtection.ReplicationOverwriteProtection')
  [ "$state" != ENABLED ] || return 0
  if [ "$state" = DISABLED ]; then
    waiting='no replication writes to it, so files can be missing; making it writable'
    ask efs update-file-system-protection --file-system-id "$1" --replication-overwrite-protection ENABLED >/dev/null
    return
  fi
  waiting='ending the replication'
  first_time || return 0
  state=$(ask efs describe-replication-configurations --file-system-id "$1" --query 'Replications[0].[SourceFileSystemId, Destinations[0].Status]')
  set -- $state
  if [ -n "$local_only" ]; then
    ask efs delete-replication-configuration --source-file-system-id "$1" --deletion-mode LOCAL_CONFIGURATION_ONLY
  elif [ "$2" != DELETING ]; then
    (ask efs delete-replication-configuration --source-file-system-id "$1") ||
      fail 'If EFS cannot delete the replication on the side of its source, add --efs-local-only.'
  fi
}`;

/** The hosts are replaced in all variables, so the addresses that are derived from them follow. */
export const REDIRECT = `need_jq() {
  command -v jq >/dev/null || fail "$component: jq is not installed. The script needs it to change variables."
}

# redirected JSON FILTER PAIR...: prints the filtered JSON, or nothing if it is the same. A pair names the variables of the writers and the readers.
redirected() {
  json=$1 filter=$2
  shift 2
  printf '%s' "$json" | jq -c --arg pairs "$*" '
    def hosts($name): (.[$name] // error("it has no variable " + $name)) | split(",");
    def redirect($variables):
      reduce ($pairs | split(" ")[] | split("=") | select(length == 2) | map(. as $name | $variables | hosts($name)) | transpose[]) as $hosts
        (.; split($hosts[0]) | join($hosts[1] // error("it has more writers than readers")));
    . as $before | ('"$filter"') | select(. != $before)' || fail "$component: its variables cannot be changed."
}`;

/** A deleted service keeps its tags for a while. No number is lowered, so a second run keeps the changes of an operator. */
export const SERVICE = `# describe_service ARN QUERY
describe_service() {
  cluster=\${1#*/}
  ask ecs describe-services --cluster "\${cluster%/*}" --services "$1" --query "services[0].$2"
}

# find_service TASKS MIN MAX PAIR... SECRET...: 0 leaves a number as it is.
find_service() {
  [ $# -eq 3 ] || need_jq
  arns=$(tagged ecs:service)
  found=''
  for arn in $arns; do
    state=$(describe_service "$arn" '[status, taskDefinition]')
    case $state in ACTIVE*) found="$found $arn" definition=\${state##*[[:space:]]} ;; esac
  done
  expect 1 $found
  programs="$programs$(job start_service $found "$@")"
  needs=$(ask ecs describe-task-definition --task-definition "$definition" \\
    --query 'taskDefinition.containerDefinitions[].[image, repositoryCredentials.credentialsParameter, secrets[].valueFrom][][]')
  for need in $needs; do
    case $need in
      *.dkr.ecr."$region".* | arn:*:"$region":*) ;;
      *.dkr.ecr.* | arn:*) say "warning: new tasks need $need, which is in another region" >&2 ;;
    esac
  done
}

# redirect_secrets DEFINITION PAIR... SECRET...: a SECRET names a variable. Its value is in no argument of a process.
redirect_secrets() {
  described=$1
  shift
  for variable in "$@"; do
    case $variable in *=*) continue ;; esac
    secret=$(printf '%s' "$described" | jq -r --arg name "$variable" 'first(.taskDefinition.containerDefinitions[].secrets[]? | select(.name == $name)).valueFrom')
    [ -n "$secret" ] || fail "$component: it has no secret $variable."
    value=$(request secretsmanager get-secret-value --secret-id "$secret" --query SecretString --output json)
    value=$(redirected "[$described, $value]" '([.[0].taskDefinition.containerDefinitions[].environment[]?] | from_entries) as $all | .[1] |= redirect($all)' "$@")
    [ -n "$value" ] || continue
    printf '%s' "$value" | jq -j '.[1]' | ask secretsmanager put-secret-value --secret-id "$secret" --secret-string file:///dev/stdin >/dev/null
  done
}

start_service() {
  arn=$1 tasks=$2 min=$3 max=$4 name=\${1#*/} next=''
  shift 4
  [ -z "$small" ] || tasks=$((tasks > 0)) min=$((min > 0)) max=$((max > 0))
  state=$(describe_service "$arn" '[desiredCount, runningCount, length(deployments), taskDefinition]')
  read -r desired running deployments definition <<END
$state
END
  [ "$running" -ge "$desired" ] && [ "$deployments" -eq 1 ] || waiting="$running of $desired tasks run, in $deployments deployments"
  if [ $# -gt 0 ]; then
    json=$(request ecs describe-task-definition --task-definition "$definition" --include TAGS --output json)
    next=$(redirected "$json" '([.taskDefinition.containerDefinitions[].environment[]?] | from_entries) as $all
      | .taskDefinition.containerDefinitions[].environment[]?.value |= redirect($all)' "$@")
  fi
  if ! first_time; then
    [ -z "$next" ] || waiting='its tasks have the old addresses: look for a rollback in the events of the service'
    [ "$desired" -gt 0 ] || [ "$tasks" -eq 0 ] || [ $((max > 0 && min == 0)) -eq 1 ] || waiting='it has no tasks yet'
    return
  fi
  if [ -n "$next" ]; then
    redirect_secrets "$json" "$@"
    next=$(printf '%s' "$next" | jq -c '.taskDefinition + ({tags: [.tags[]? | select(.key | startswith("aws:") | not)]} | select(.tags != []) // {})
      | del(.taskDefinitionArn, .revision, .status, .requiresAttributes, .compatibilities, .registeredAt, .registeredBy, .deregisteredAt, .deleteRequestedAt)')
    definition=$(ask ecs register-task-definition --cli-input-json "$next" --query taskDefinition.taskDefinitionArn)
    ask ecs update-service --cluster "\${name%/*}" --service "$arn" --task-definition "$definition" >/dev/null
    waiting="deploying \${definition##*/}"
  fi
  if [ "$max" -gt 0 ]; then
    state=$(ask application-autoscaling describe-scalable-targets --service-namespace ecs --resource-ids "service/$name" \\
      --query 'ScalableTargets[].[MinCapacity, MaxCapacity]')
    set -- $state 0 0
    if [ "$1" -lt "$min" ] || [ "$2" -lt "$max" ]; then
      ask application-autoscaling register-scalable-target --service-namespace ecs --scalable-dimension ecs:service:DesiredCount \\
        --resource-id "service/$name" --min-capacity $(($1 > min ? $1 : min)) --max-capacity $(($2 > max ? $2 : max)) >/dev/null
    fi
  fi
  if [ "$desired" -lt "$tasks" ]; then
    ask ecs update-service --cluster "\${name%/*}" --service "$arn" --desired-count "$tasks" >/dev/null
    waiting="scaling to $tasks tasks"
  fi
}`;

/** Callers of a function with provisioned concurrency use its alias, whose version has its own variables. */
export const FUNCTION = `find_function() {
  need_jq
  arn=$(tagged lambda:function)
  expect 1 $arn
  programs="$programs$(job redirect_function "\${arn##*:}" "$@")"
}

redirect_function() {
  name=$1 filter='.Variables as $all | .Variables[] |= redirect($all)'
  shift
  json=$(request lambda get-function-configuration --function-name "$name" --query Environment --output json)
  next=$(redirected "$json" "$filter" "$@")
  live=$(ask lambda list-aliases --function-name "$name" --query "Aliases[?Name=='live'].Name")
  if [ -n "$next" ]; then
    # The next deployment removes this variable. CloudFormation cannot publish a version that equals the last one.
    [ -z "$live" ] || next=$(printf '%s' "$next" | jq -c '.Variables.TAKEN_OVER = "1"')
    ask lambda update-function-configuration --function-name "$name" --environment "$next" >/dev/null
  fi
  ask lambda wait function-updated --function-name "$name"
  [ -n "$live" ] || return 0
  json=$(request lambda get-function-configuration --function-name "$name" --qualifier live --query Environment --output json)
  next=$(redirected "$json" "$filter" "$@")
  [ -n "$next" ] || return 0
  version=$(ask lambda publish-version --function-name "$name" --query Version)
  ask lambda wait published-version-active --function-name "$name" --qualifier "$version"
  ask lambda update-alias --function-name "$name" --name live --function-version "$version" >/dev/null
}`;

/**
 * The API of Route 53 is in us-east-1, which can be the failed region, so the search for records waits until all other steps are done. A hosted zone
 * can be an input without tags. So a name is found by its alias of the standby, and an alias of the failed region by the code in its host.
 */
export const RECORDS = `find_records() {
  records="$records$(job delete_records "$@")"
}

# Both print the hosts of the component that an alias can have.
hosts_of_balancer() {
  arn=$(tagged elasticloadbalancing:loadbalancer) || exit
  expect 1 $arn >/dev/null
  ask elbv2 describe-load-balancers --load-balancer-arns $arn --query 'LoadBalancers[0].DNSName'
}

hosts_of_gateway() {
  own="Tags.Project=='$project' && Tags.Environment=='$environment' && Tags.ManagedBy=='$tool' && Tags.Component=='$component'"
  ask apigatewayv2 get-domain-names --query "Items[?$own].DomainNameConfigurations[].ApiGatewayDomainName"
}

# delete_records TYPE FAILED_REGION
delete_records() {
  hosts=$("hosts_of_$1")
  zones=$(ask route53 list-hosted-zones --query 'HostedZones[].Id')
  found=''
  for host in $(printf '%s' "$hosts" | tr '[:upper:]' '[:lower:]'); do
    for zone in $zones; do
      names=$(ask route53 list-resource-record-sets --hosted-zone-id "$zone" \\
        --query "ResourceRecordSets[?AliasTarget && contains(AliasTarget.DNSName, '$host')].Name")
      for name in $names; do
        found=1
        delete_aliases "$zone" "$name" "$host" "$2"
      done
    done
  done
  [ -n "$found" ] || fail "$component: no DNS record in this account points to it\${hosts:+ ($hosts)}. Delete the records that lead to $2 yourself."
}

# delete_aliases ZONE NAME STANDBY_HOST FAILED_REGION
delete_aliases() {
  outdated="Name=='$2' && AliasTarget && contains(AliasTarget.DNSName, '.$4.') && !contains(AliasTarget.DNSName, '$3')"
  batch=$(request route53 list-resource-record-sets --hosted-zone-id "$1" \\
    --query "{Changes: ResourceRecordSets[?$outdated].{Action: 'DELETE', ResourceRecordSet: @}}" --output json)
  case $check,$batch in
    1,*DELETE*) say "found the record of $2 that leads to $4" ;;
    *DELETE*)
      ask route53 change-resource-record-sets --hosted-zone-id "$1" --change-batch "$batch" >/dev/null
      say "deleted the record of $2 that led to $4"
      ;;
  esac
}`;

/** Follows the steps of the regions, which change nothing. */
export const RUN = `for name in $skipped; do
  case $known in *" $name "*) ;; *) fail "--skip: $name has no step. These have one:\${known% }." ;; esac
done
if [ -n "$check" ]; then
  outcome='Nothing was changed. The check of DNS failed, which does not prevent the other steps.'
  finish "$records"
  echo 'All resources were found. Nothing was changed.'
  exit
fi
outcome='The takeover is incomplete. Run the script again to continue it.'
finish "$stores"
finish "$programs"
outcome="$region has taken over, but DNS sends clients back to OUTDATED DATA when the failed region recovers. Run the script again until it succeeds."
finish "$records"
echo "$region has taken over. Follow \\"After the takeover\\" in README.md before the next deployment."`;
