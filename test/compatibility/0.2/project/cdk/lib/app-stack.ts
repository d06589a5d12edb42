import { CfnOutput, Duration, Stack, type StackProps } from 'aws-cdk-lib';
import * as acm from 'aws-cdk-lib/aws-certificatemanager';
import * as cloudwatch from 'aws-cdk-lib/aws-cloudwatch';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import type { Construct } from 'constructs';
import type { Config } from './config';
import { Alarm, Alarms, AlertTopic, allowAlarms } from './constructs/alarms';
import { Firewall } from './constructs/firewall';
import { LogBucket } from './constructs/log-bucket';
import { Service } from './constructs/service';
import { OidcSignIn } from './constructs/sign-in';
import type { DataStack } from './data-stack';
import type { NetworkStack } from './network-stack';
import { tag, TAGS } from './tags';

export interface AppStackProps extends StackProps {
  readonly config: Config;
  readonly network: NetworkStack;
  readonly data: DataStack;
}

/** Services and load balancers in main (region), site.arch:3. */
export class AppStack extends Stack {
  constructor(scope: Construct, id: string, props: AppStackProps) {
    super(scope, id, props);
    const { config } = props;
    const { groups, network } = props.network;

    const cluster = new ecs.Cluster(this, 'Cluster', {
      vpc: network.vpc,
      containerInsightsV2: ecs.ContainerInsights.ENABLED,
    });
    tag(cluster, TAGS.main_2);
    new CfnOutput(this, 'ClusterName', {
      value: cluster.clusterName,
      description: 'The ECS cluster that the services run in.',
    });
    const common = {
      cluster,
      availabilityZones: ['us-east-1a', 'us-east-1b', 'us-east-1c'],
      cpuArchitecture: config.cpuArchitecture,
      dataKey: network.dataKey,
      logsKey: network.logsKey,
      logRetention: config.logRetention,
    };

    // Access logs of the load balancers.
    const accessLogs = new LogBucket(this, 'AccessLogs', config.logRetention);

    // entry (load_balancer), site.arch:7
    const entryAlb = new elbv2.ApplicationLoadBalancer(this, 'Entry', {
      vpc: network.vpc,
      internetFacing: true,
      vpcSubnets: { subnetGroupName: 'public' },
      securityGroup: groups.entry,
      deletionProtection: config.deletionProtection,
      dropInvalidHeaderFields: true,
      desyncMitigationMode: elbv2.DesyncMitigationMode.DEFENSIVE,
      idleTimeout: Duration.seconds(60),
    });
    tag(entryAlb, TAGS.entry);
    entryAlb.logAccessLogs(accessLogs, 'entry');

    // api (app_server), site.arch:16
    const apiService = new Service(this, 'Api', {
      ...common,
      name: 'api',
      image: config.images.api,
      port: 8080,
      cpu: 8192,
      memory: 16384,
      desiredCount: config.small ? 1 : 6,
      securityGroups: [groups.api],
      stopTimeout: Duration.seconds(30),
      grace: Duration.seconds(60),
      discoverable: false,
      discovers: false,
      environment: {
        PAGES_ADDRESS: props.data.caches.pages.address + ':6379',
        STORE_HOSTS: props.data.databases.store.hosts.join(','),
        STORE_PORT: '5432',
        STORE_DATABASE: 'store_db',
      },
      secrets: {
        PAGES_AUTH_TOKEN: props.data.caches.pages.token,
        ...props.data.databases.store.secretsAs('STORE'),
      },
      logins: { user: 'api', databases: [props.data.databases.store] },
    });
    tag(apiService, TAGS.api);

    // entry (load_balancer), site.arch:7
    const entrySignIn = new OidcSignIn('cached-' + config.environment + '/entry/oidc');
    const entryCertificate = acm.Certificate.fromCertificateArn(this, 'EntryCertificate', config.certificates.entry);
    const entryApiTargets = new elbv2.ApplicationTargetGroup(this, 'EntryApiTargets', {
      vpc: network.vpc,
      targetType: elbv2.TargetType.IP,
      port: 8080,
      protocol: elbv2.ApplicationProtocol.HTTP,
      deregistrationDelay: Duration.seconds(30),
      loadBalancingAlgorithmType: elbv2.TargetGroupLoadBalancingAlgorithmType.ROUND_ROBIN,
      healthCheck: {
        protocol: elbv2.Protocol.HTTP,
        path: '/',
        healthyHttpCodes: '200-399',
        interval: Duration.seconds(10),
        timeout: Duration.seconds(5),
        healthyThresholdCount: 2,
        unhealthyThresholdCount: 3,
      },
    });
    tag(entryApiTargets, TAGS.entry);
    entryApiTargets.addTarget(apiService.service);
    entryAlb.addListener('Encrypted', {
      port: 443,
      protocol: elbv2.ApplicationProtocol.HTTPS,
      certificates: [entryCertificate],
      sslPolicy: elbv2.SslPolicy.TLS13_RES,
      open: false,
      defaultAction: entrySignIn.before(elbv2.ListenerAction.forward([entryApiTargets])),
    });
    entryAlb.addRedirect({ open: false });
    const entryFirewall = new Firewall(this, 'EntryFirewall', {
      resourceArn: entryAlb.loadBalancerArn,
      rate: { limit: 3000, window: 60, per: 'client' },
      rateOnly: true,
      countOnly: false,
      logsKey: network.logsKey,
      logRetention: config.logRetention,
    });
    tag(entryFirewall, TAGS.entry);
    new CfnOutput(this, 'EntryAddress', {
      value: entryAlb.loadBalancerDnsName,
      description: 'DNS name of entry.',
    });

    // Topics for alarms. Subscribe the people on call.
    allowAlarms(network.dataKey);
    const ticketAlerts = new AlertTopic(this, 'TicketAlerts', { key: network.dataKey, email: config.alertEmail });
    new CfnOutput(this, 'TicketAlertsTopic', { value: ticketAlerts.topicArn });

    // entry (load_balancer), site.arch:7
    const readP99Alarm = new Alarm(this, 'ReadP99Alarm', {
      topic: ticketAlerts,
      description: 'expected: p99(read) < 100ms',
      namespace: 'AWS/ApplicationELB',
      dimensions: { LoadBalancer: entryAlb.loadBalancerFullName },
      metric: { name: 'TargetResponseTime', statistic: 'p99' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_OR_EQUAL_TO_THRESHOLD,
      threshold: 0.1,
      period: Duration.seconds(60),
      periods: 5,
    });
    tag(readP99Alarm, TAGS.entry);

    // api (app_server), site.arch:16
    const apiUtilisationAlarm = new Alarm(this, 'ApiUtilisationAlarm', {
      topic: ticketAlerts,
      description: 'expected: utilisation(api) < 70%',
      namespace: 'AWS/ECS',
      dimensions: { ClusterName: cluster.clusterName, ServiceName: apiService.service.serviceName },
      metric: { name: 'CPUUtilization', statistic: 'Average' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_OR_EQUAL_TO_THRESHOLD,
      threshold: 70,
      period: Duration.seconds(60),
      periods: 5,
    });
    tag(apiUtilisationAlarm, TAGS.api);

    // entry (load_balancer), site.arch:7
    const entryApiUnhealthyAlarm = new Alarm(this, 'EntryApiUnhealthyAlarm', {
      topic: ticketAlerts,
      description: 'entry has targets that fail their health checks',
      namespace: 'AWS/ApplicationELB',
      dimensions: { LoadBalancer: entryAlb.loadBalancerFullName, TargetGroup: entryApiTargets.targetGroupFullName },
      metric: { name: 'UnHealthyHostCount', statistic: 'Maximum' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 0,
      period: Duration.seconds(60),
      periods: 5,
    });
    tag(entryApiUnhealthyAlarm, TAGS.entry);

    // entry (load_balancer), site.arch:7
    const entryRefusalsAlarm = new Alarm(this, 'EntryRefusalsAlarm', {
      topic: ticketAlerts,
      description: 'entry returns 5xx errors without a response from its targets',
      namespace: 'AWS/ApplicationELB',
      dimensions: { LoadBalancer: entryAlb.loadBalancerFullName },
      metric: { name: 'HTTPCode_ELB_5XX_Count', statistic: 'Sum' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 10,
      period: Duration.seconds(60),
      periods: 5,
    });
    tag(entryRefusalsAlarm, TAGS.entry);

    // entry (load_balancer), site.arch:7
    const entryFailuresAlarm = new Alarm(this, 'EntryFailuresAlarm', {
      topic: ticketAlerts,
      description: 'entry gets 5xx errors from its targets for more than 5% of requests',
      namespace: 'AWS/ApplicationELB',
      dimensions: { LoadBalancer: entryAlb.loadBalancerFullName },
      share: { part: ['HTTPCode_Target_5XX_Count'], of: ['RequestCount'] },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 0.05,
      period: Duration.seconds(60),
      periods: 5,
    });
    tag(entryFailuresAlarm, TAGS.entry);

    // api (app_server), site.arch:16
    const apiMemoryAlarm = new Alarm(this, 'ApiMemoryAlarm', {
      topic: ticketAlerts,
      description: 'api uses more than 90% of its memory',
      namespace: 'AWS/ECS',
      dimensions: { ClusterName: cluster.clusterName, ServiceName: apiService.service.serviceName },
      metric: { name: 'MemoryUtilization', statistic: 'Average' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 90,
      period: Duration.seconds(60),
      periods: 15,
    });
    tag(apiMemoryAlarm, TAGS.api);

    // pages (cache), site.arch:20
    const pagesCpuAlarm = new Alarms(this, 'PagesCpuAlarm', {
      topic: ticketAlerts,
      description: 'pages uses more than 90% of its CPU',
      namespace: 'AWS/ElastiCache',
      dimensions: {
        '001': { CacheClusterId: props.data.caches.pages.groupId + '-001' },
        '002': { CacheClusterId: props.data.caches.pages.groupId + '-002' },
      },
      metric: { name: 'EngineCPUUtilization', statistic: 'Average' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 90,
      period: Duration.seconds(60),
      periods: 15,
    });
    tag(pagesCpuAlarm, TAGS.pages);

    // store (sql_database), site.arch:22
    const storeCpuAlarm = new Alarm(this, 'StoreCpuAlarm', {
      topic: ticketAlerts,
      description: 'store uses more than 90% of its CPU',
      namespace: 'AWS/RDS',
      dimensions: { DBInstanceIdentifier: props.data.databases.store.identifiers[0]! },
      metric: { name: 'CPUUtilization', statistic: 'Average' },
      comparison: cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
      threshold: 90,
      period: Duration.seconds(60),
      periods: 15,
    });
    tag(storeCpuAlarm, TAGS.store);

    // store (sql_database), site.arch:22
    const storeStorageAlarm = new Alarm(this, 'StoreStorageAlarm', {
      topic: ticketAlerts,
      description: 'store has less than 10% of its storage left',
      namespace: 'AWS/RDS',
      dimensions: { DBInstanceIdentifier: props.data.databases.store.identifiers[0]! },
      metric: { name: 'FreeStorageSpace', statistic: 'Minimum' },
      comparison: cloudwatch.ComparisonOperator.LESS_THAN_THRESHOLD,
      threshold: 10737400000,
      period: Duration.seconds(60),
      periods: 15,
    });
    tag(storeStorageAlarm, TAGS.store);

    // store (sql_database), site.arch:22
    const storeMemoryAlarm = new Alarm(this, 'StoreMemoryAlarm', {
      topic: ticketAlerts,
      description: 'store has less than 5% of its memory left',
      namespace: 'AWS/RDS',
      dimensions: { DBInstanceIdentifier: props.data.databases.store.identifiers[0]! },
      metric: { name: 'FreeableMemory', statistic: 'Minimum' },
      comparison: cloudwatch.ComparisonOperator.LESS_THAN_THRESHOLD,
      threshold: config.small ? 214749000 : 429497000,
      period: Duration.seconds(60),
      periods: 15,
    });
    tag(storeMemoryAlarm, TAGS.store);
  }
}
