import { ensure, text } from '../data.js';
import { isComposed, isUnknown } from './references.js';
import { valuesOf, type Resource, type Resources } from './resources.js';

/** How requests pass through resources: types, keys that name where requests come from, keys that name where they go. */
const LINKS: readonly (readonly [string, string, string])[] = [
  ['route53_record route53_record_set_group', '', 'alias aliastarget records resourcerecords'],
  ['cloudfront_distribution', 'webaclid', 'origin origins'],
  ['cloudfront_vpc_origin', '', 'vpcoriginendpointconfig'],
  ['wafv2_web_acl_association', 'webaclarn', 'resourcearn'],
  ['lb', '', 'targetid'],
  ['elb', '', 'instances'],
  ['elb_attachment', 'elb', 'instance'],
  ['lb_listener', 'loadbalancerarn', 'defaultaction defaultactions'],
  ['lb_listener_rule', 'listenerarn', 'action actions'],
  ['lb_target_group', '', 'targets'],
  ['lb_target_group_attachment', 'targetgrouparn', 'targetid'],
  ['ecs_service', 'targetgrouparn elbname loadbalancername registryarn', ''],
  ['autoscaling_group', 'targetgrouparns loadbalancers loadbalancernames trafficsource trafficsources trafficsourceattachments', ''],
  ['autoscaling_traffic_source_attachment', 'trafficsource', 'autoscalinggroupname'],
  ['autoscaling_attachment', 'lbtargetgrouparn albtargetgrouparn elb', 'autoscalinggroupname'],
  ['volume_attachment', 'instanceid', 'volumeid'],
  ['eip', '', 'instance instanceid'],
  ['api_gateway_rest_api apigatewayv2_api', '', 'body definitionbody target routes integrations authorizers'],
  ['api_gateway_method api_gateway_integration apigatewayv2_integration', 'restapiid apiid', 'uri integrationuri requestparameters'],
  ['api_gateway_authorizer apigatewayv2_authorizer', 'restapiid apiid', 'providerarns authorizeruri jwtconfiguration'],
  ['api_gateway_stage api_gateway_deployment apigatewayv2_stage', '', 'restapiid apiid'],
  ['api_gateway_base_path_mapping apigatewayv2_api_mapping', 'domainname', 'restapiid apiid'],
  ['lambda_alias lambda_version lambda_function_url lambda_url', '', 'functionname targetfunctionarn'],
  ['lambda_event_source_mapping', 'eventsourcearn', 'functionname'],
  ['pipes_pipe', 'source', 'target'],
  ['sns_topic', '', 'subscription'],
  ['sns_topic_subscription', 'topicarn', 'endpoint'],
  ['s3_bucket', '', 'notificationconfiguration'],
  ['s3_bucket_notification', 'bucket', 'lambdafunctionarn queuearn topicarn'],
  ['s3_bucket_website_configuration', '', 'bucket'],
  ['scheduler_schedule', '', 'target'],
  ['cloudwatch_event_rule', 'eventbusname', 'targets'],
  ['cloudwatch_event_target', 'rule', 'arn taskdefinitionarn'],
  ['secretsmanager_secret', '', 'secretstring secretstringtemplate'],
  ['secretsmanager_secret_version', 'secretid', 'secretstring'],
  ['secretsmanager_secret_target_attachment', 'secretid', 'targetid'],
  ['ssm_parameter', '', 'value insecurevalue'],
  ['db_proxy_target', 'dbproxyname', 'dbinstanceidentifier dbclusteridentifier dbinstanceidentifiers dbclusteridentifiers'],
  ['rds_cluster_instance docdb_cluster_instance neptune_cluster_instance db_instance', '', 'clusteridentifier dbclusteridentifier'],
  ['cognito_user_pool_client cognito_user_pool_domain', '', 'userpoolid'],
  ['efs_access_point efs_mount_target', '', 'filesystemid'],
  ['msk_topic', '', 'clusterarn'],
];

/** The distributions that have the name of a DNS record as an origin. */
export function distributionsBefore(record: Resource, resources: Resources): Resource[] {
  const name = text(record.values, 'name').replace(/\.$/, '');
  if (name === '' || (isUnknown(name) && !isComposed(name))) return [];
  const isOrigin = (origin: unknown): boolean => text(origin, 'domainname') === name;
  return resources.ofType('cloudfront_distribution').filter((each) => valuesOf(each, 'origin origins').some(isOrigin));
}

/** The next resources of a request at each resource. */
export function linksOf(resources: Resources): Map<Resource, Resource[]> {
  const links = new Map<Resource, Resource[]>();
  for (const [types, from, to] of LINKS) {
    for (const resource of resources.ofType(types)) {
      const deadLetters = resources.targets(resource, 'deadletterconfig');
      for (const source of resources.targets(resource, from)) ensure(links, source, () => []).push(resource);
      const targets = resources.targets(resource, to).filter((each) => !deadLetters.includes(each));
      // A request to a listener passes through its load balancer.
      ensure(links, resource, () => []).push(
        ...targets.flatMap((each) => (each.type === 'lb_listener' ? resources.targets(each, 'loadbalancerarn') : each)),
      );
    }
  }
  for (const record of resources.ofType('route53_record'))
    for (const distribution of distributionsBefore(record, resources)) links.get(distribution)?.push(record);
  // A scheduled task that shares the definition of a service is the same program.
  for (const service of resources.ofType('ecs_service')) {
    for (const task of resources.targets(service, 'taskdefinition')) ensure(links, task, () => []).push(service);
  }
  return links;
}
