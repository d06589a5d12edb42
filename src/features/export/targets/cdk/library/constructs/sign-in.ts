import { SecretValue } from 'aws-cdk-lib';
import * as cognito from 'aws-cdk-lib/aws-cognito';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import { AuthenticateCognitoAction } from 'aws-cdk-lib/aws-elasticloadbalancingv2-actions';
import { Construct } from 'constructs';

export interface CognitoSignInProps {
  readonly users: { readonly pool: cognito.IUserPool; readonly domain?: cognito.IUserPoolDomain };
  /** Domain names of the load balancer. Users return to them after they sign in. */
  readonly domainNames: string[];
}

/** Authentication of a load balancer with a Cognito user pool. */
export class CognitoSignIn extends Construct {
  private readonly client: cognito.UserPoolClient;
  private readonly users: CognitoSignInProps['users'];

  constructor(scope: Construct, id: string, props: CognitoSignInProps) {
    super(scope, id);
    this.users = props.users;
    this.client = new cognito.UserPoolClient(this, 'Client', {
      userPool: props.users.pool,
      generateSecret: true,
      preventUserExistenceErrors: true,
      oAuth: {
        flows: { authorizationCodeGrant: true },
        scopes: [cognito.OAuthScope.OPENID],
        callbackUrls: props.domainNames.map((name) => 'https://' + name + '/oauth2/idpresponse'),
      },
    });
  }

  /** Authenticates a request before an action. The network stack has the rule for calls to the provider. */
  before(next: elbv2.ListenerAction): elbv2.ListenerAction {
    const { pool, domain } = this.users;
    if (!domain) throw new Error('The user pool of ' + this.node.path + ' needs sign-in pages');
    return new AuthenticateCognitoAction({
      userPool: pool,
      userPoolClient: this.client,
      userPoolDomain: domain,
      allowHttpsOutbound: false,
      next,
    });
  }
}

/** Authentication of a load balancer with an OIDC provider. Its settings are the JSON fields of an existing secret in Secrets Manager. */
export class OidcSignIn {
  constructor(private readonly secretName: string) {}

  /** Authenticates a request before an action. The network stack has the rule for calls to the provider. */
  before(next: elbv2.ListenerAction): elbv2.ListenerAction {
    const field = (jsonField: string): SecretValue => SecretValue.secretsManager(this.secretName, { jsonField });
    return elbv2.ListenerAction.authenticateOidc({
      issuer: field('issuer').unsafeUnwrap(),
      authorizationEndpoint: field('authorization_endpoint').unsafeUnwrap(),
      tokenEndpoint: field('token_endpoint').unsafeUnwrap(),
      userInfoEndpoint: field('user_info_endpoint').unsafeUnwrap(),
      clientId: field('client_id').unsafeUnwrap(),
      clientSecret: field('client_secret'),
      allowHttpsOutbound: false,
      next,
    });
  }
}
