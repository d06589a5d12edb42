import { CfnOutput, Fn, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as apigateway from 'aws-cdk-lib/aws-apigatewayv2';
import type * as acm from 'aws-cdk-lib/aws-certificatemanager';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import type { Construct } from 'constructs';
import { ACCESS_LOG_FORMAT, CORS_SETTINGS } from '../constants';
import { accountInFindings } from './account';
import { Managed, type ManagedRole } from './managed';

/** A target with its routes. */
export interface Route {
  readonly name: string;
  /** Route keys by the name of their resource. `$default` serves all requests that match no other route. */
  readonly routeKeys: Record<string, string>;
  /** Default: that of the gateway. */
  readonly timeoutMs?: number;
  /** Header that gets the address of the client. */
  readonly clientHeader?: string;
  readonly listenerArn?: string;
  readonly functionArn?: string;
}

export interface GatewayProps {
  readonly vpc?: ec2.IVpc;
  /** Security group of the VPC link, for routes to load balancers. */
  readonly securityGroup?: ec2.ISecurityGroup;
  /** Version of the events that its functions get. 1.0 has the fields of a REST API. Default: 2.0. */
  readonly payloadFormat?: '1.0' | '2.0';
  readonly timeoutMs: number;
  readonly throttle: { readonly rate: number; readonly burst: number };
  /** User pool or OIDC provider whose JWTs authorize callers. */
  readonly users?: { readonly issuer: string; readonly clientId: string };
  /** A JWT needs one of these scopes. */
  readonly scopes?: string[];
  /** Lambda function that authorizes each request. */
  readonly authorizerArn?: string;
  /** True if callers sign requests with IAM credentials. */
  readonly signed?: boolean;
  /** Route keys at which the API answers CORS preflights itself. */
  readonly preflights?: string[];
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** The interface of the role `gateway`. Its variable for callers is `URL`. */
export interface GatewayRole extends ManagedRole {
  /** Default domain name. */
  readonly host: string;
  readonly api: apigateway.CfnApi;
  addRoutes(routes: Route[]): void;
  addDomain(id: string, domainName: string, certificate: acm.ICertificate): apigateway.IDomainName;
}

/** An HTTP API with its VPC link, routes and access log. The L2 constructs do not accept ARNs of listeners in other stacks. */
export class Gateway extends Managed implements GatewayRole {
  /** Default domain name. */
  readonly host: string;
  private readonly mapped: { readonly apiId: string; readonly stage: string };
  private readonly props: GatewayProps;
  readonly api: apigateway.CfnApi;
  private readonly vpcLink?: apigateway.CfnVpcLink;
  private readonly authorizer?: apigateway.CfnAuthorizer;
  private callers?: iam.Policy;

  constructor(scope: Construct, id: string, props: GatewayProps) {
    super(scope, id);
    const { stackName, region, account } = Stack.of(this);
    const api = new apigateway.CfnApi(this, 'Api', { name: stackName + '-' + id, protocolType: 'HTTP' });
    this.props = props;
    this.api = api;
    this.arns.push('arn:aws:execute-api:' + region + ':' + account + ':' + api.ref + '/*');
    this.vpcLink =
      props.vpc &&
      props.securityGroup &&
      new apigateway.CfnVpcLink(this, 'Link', {
        name: stackName + '-' + id,
        securityGroupIds: [props.securityGroup.securityGroupId],
        subnetIds: this.linkSubnets(props.vpc),
      });
    this.authorizer =
      props.users &&
      new apigateway.CfnAuthorizer(this, 'Tokens', {
        apiId: api.ref,
        name: 'tokens',
        authorizerType: 'JWT',
        identitySource: ['$request.header.Authorization'],
        jwtConfiguration: { audience: [props.users.clientId], issuer: props.users.issuer },
      });
    if (props.authorizerArn !== undefined) this.authorizer = this.functionAuthorizer(props.authorizerArn);
    const requests = new logs.LogGroup(this, 'Requests', {
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const stage = new apigateway.CfnStage(this, 'Stage', {
      apiId: api.ref,
      stageName: '$default',
      autoDeploy: true,
      accessLogSettings: {
        destinationArn: requests.logGroupArn,
        format: JSON.stringify(ACCESS_LOG_FORMAT),
      },
      defaultRouteSettings: {
        detailedMetricsEnabled: true,
        throttlingRateLimit: props.throttle.rate,
        throttlingBurstLimit: props.throttle.burst,
      },
    });
    this.links.URL = api.attrApiEndpoint;
    this.host = Fn.select(2, Fn.split('/', api.attrApiEndpoint));
    this.mapped = { apiId: api.ref, stage: stage.ref };
    new CfnOutput(this, 'Url', { value: api.attrApiEndpoint, description: 'URL of the API.' });
    if (props.preflights) this.answerPreflights(props.preflights);
    if (!this.authorizer && !props.signed) {
      Validations.of(this).acknowledge({
        id: 'AwsSolutions-APIG4',
        reason: 'The design has no authentication at the gateway. The application authenticates callers if necessary.',
      });
    }
  }

  private answerPreflights(routeKeys: string[]): void {
    this.api.corsConfiguration = CORS_SETTINGS;
    for (const routeKey of routeKeys) {
      const route = new apigateway.CfnRoute(this, routeKey, { apiId: this.api.ref, routeKey, authorizationType: 'NONE' });
      Validations.of(route).acknowledge({ id: 'AwsSolutions-APIG4', reason: 'A preflight has no credentials, and reaches no target.' });
    }
  }

  /** Without identity sources, the function also decides on requests without a session, such as a login. */
  private functionAuthorizer(arn: string): apigateway.CfnAuthorizer {
    this.allowInvocation('Sessions.Permission', arn);
    const functions = 'arn:aws:apigateway:' + Stack.of(this).region + ':lambda:path/2015-03-31/functions/';
    return new apigateway.CfnAuthorizer(this, 'Sessions', {
      apiId: this.api.ref,
      name: 'sessions',
      authorizerType: 'REQUEST',
      authorizerUri: functions + arn + '/invocations',
      authorizerPayloadFormatVersion: '2.0',
      authorizerResultTtlInSeconds: 0,
      enableSimpleResponses: true,
    });
  }

  private allowInvocation(id: string, functionName: string): void {
    new lambda.CfnPermission(this, id, {
      action: 'lambda:InvokeFunction',
      functionName,
      principal: 'apigateway.amazonaws.com',
      sourceArn: this.arns[0],
    });
  }

  /** Leaves out the zones in the context `zonesWithoutVpcLinks`: a list of names, or a text with commas. */
  private linkSubnets(vpc: ec2.IVpc): string[] {
    const skipped = String(this.node.tryGetContext('zonesWithoutVpcLinks') ?? '').split(/[\s,]+/);
    const { subnets } = vpc.selectSubnets({ subnetGroupName: 'private' });
    return subnets.filter(({ availabilityZone }) => !skipped.includes(availabilityZone)).map(({ subnetId }) => subnetId);
  }

  /** Adds the routes. Their targets can be created after the callers of the API. */
  addRoutes(routes: Route[]): void {
    const { api, vpcLink, authorizer, props } = this;
    const authorizerType = props.users ? 'JWT' : 'CUSTOM';
    for (const { name, routeKeys, timeoutMs = props.timeoutMs, clientHeader, listenerArn, functionArn } of routes) {
      const integration = new apigateway.CfnIntegration(this, name, {
        apiId: api.ref,
        timeoutInMillis: timeoutMs,
        ...(clientHeader !== undefined && { requestParameters: { ['overwrite:header.' + clientHeader]: '$context.identity.sourceIp' } }),
        ...(listenerArn === undefined
          ? {
              integrationType: 'AWS_PROXY',
              integrationMethod: 'POST',
              integrationUri: functionArn,
              payloadFormatVersion: props.payloadFormat ?? '2.0',
            }
          : {
              integrationType: 'HTTP_PROXY',
              integrationMethod: 'ANY',
              integrationUri: listenerArn,
              connectionType: 'VPC_LINK',
              connectionId: vpcLink?.ref,
              payloadFormatVersion: '1.0',
            }),
      });
      for (const [id, routeKey] of Object.entries(routeKeys)) {
        new apigateway.CfnRoute(this, id + 'Route', {
          apiId: api.ref,
          routeKey,
          target: 'integrations/' + integration.ref,
          authorizationType: authorizer ? authorizerType : props.signed ? 'AWS_IAM' : 'NONE',
          ...(authorizer && { authorizerId: authorizer.ref, authorizationScopes: props.scopes }),
        });
      }
      if (functionArn !== undefined) this.allowInvocation(name + 'Permission', functionArn);
    }
  }

  /** All callers share one policy in the stack of the API, where cdk-nag has a known name for its ARN. */
  protected override attach(role: iam.Role, statement: iam.PolicyStatement): void {
    if (!this.callers) {
      const stack = Stack.of(this);
      const arn = 'arn:aws:execute-api:' + stack.region + ':' + accountInFindings(this) + ':<' + stack.getLogicalId(this.api) + '>/*';
      this.callers = new iam.Policy(this, 'Callers', { statements: [statement] });
      Validations.of(this.callers).acknowledge({
        id: 'AwsSolutions-IAM5[Resource::' + arn + ']',
        reason: 'Callers may use every method and path of this API.',
      });
    }
    this.callers.attachToRole(role);
  }

  /** Adds a custom domain name. */
  addDomain(id: string, domainName: string, certificate: acm.ICertificate): apigateway.DomainName {
    const name = new apigateway.DomainName(this, id, { domainName, certificate, securityPolicy: apigateway.SecurityPolicy.TLS_1_2 });
    new apigateway.CfnApiMapping(this, id + 'Mapping', { ...this.mapped, domainName: name.name });
    return name;
  }
}
