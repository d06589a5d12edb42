import { CfnOutput, Duration, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as cognito from 'aws-cdk-lib/aws-cognito';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface UserPoolProps {
  readonly mfa: boolean;
  readonly tokenValidity: Duration;
  /** True if sign-in and password resets need IAM credentials. */
  readonly signed?: boolean;
  /** Lets anyone create an account. */
  readonly signUp?: boolean;
  /** Treats an email address as one user in any letter case. Cognito cannot change this in an existing pool. */
  readonly ignoreCase?: boolean;
  /** Email address in a domain that Amazon SES has verified. Without it, Cognito sends at most 50 messages a day. */
  readonly sender?: string;
  /** Creates a domain with sign-in pages, for load balancers. */
  readonly signInPages?: boolean;
  readonly deletionProtection: boolean;
}

/** A Cognito user pool with an app client. */
export class UserPool extends Managed {
  readonly issuer: string;
  readonly clientId: string;
  readonly pool: cognito.UserPool;
  readonly domain?: cognito.UserPoolDomain;

  constructor(scope: Construct, id: string, props: UserPoolProps) {
    super(scope, id);
    const pool = new cognito.UserPool(this, 'Users', {
      featurePlan: cognito.FeaturePlan.ESSENTIALS,
      mfa: props.mfa ? cognito.Mfa.REQUIRED : cognito.Mfa.OPTIONAL,
      mfaSecondFactor: { otp: true, sms: false },
      signInAliases: { email: true },
      autoVerify: { email: true },
      ...(props.signUp && { selfSignUpEnabled: true }),
      ...(props.ignoreCase && { signInCaseSensitive: false }),
      ...(props.sender && {
        email: cognito.UserPoolEmail.withSES({
          fromEmail: props.sender,
          sesVerifiedDomain: props.sender.split('@')[1],
          sesRegion: Stack.of(this).region,
        }),
      }),
      accountRecovery: props.signed ? cognito.AccountRecovery.NONE : cognito.AccountRecovery.EMAIL_ONLY,
      passwordPolicy: {
        minLength: 12,
        requireDigits: true,
        requireLowercase: true,
        requireSymbols: true,
        requireUppercase: true,
      },
      deletionProtection: props.deletionProtection,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const client = pool.addClient('Applications', {
      authFlows: props.signed ? { adminUserPassword: true } : { userSrp: true },
      preventUserExistenceErrors: true,
      enableTokenRevocation: true,
      accessTokenValidity: props.tokenValidity,
      idTokenValidity: props.tokenValidity,
      refreshTokenValidity: Duration.days(30),
      disableOAuth: true,
    });
    this.pool = pool;
    this.arns.push(pool.userPoolArn);
    if (props.signInPages) {
      // The ID of the client makes the domain unique among all accounts.
      this.domain = pool.addDomain('Domain', { cognitoDomain: { domainPrefix: 'sign-in-' + client.userPoolClientId } });
    }
    this.issuer = pool.userPoolProviderUrl;
    this.clientId = client.userPoolClientId;
    this.links.CLIENT_ID = client.userPoolClientId;
    this.links.USER_POOL_ID = pool.userPoolId;
    new CfnOutput(this, 'UserPoolId', { value: pool.userPoolId, description: 'ID of the user pool.' });
    new CfnOutput(this, 'ClientId', { value: client.userPoolClientId, description: 'ID of the app client.' });
    Validations.of(pool).acknowledge({ id: 'AwsSolutions-COG8', reason: 'The design has no threat protection.' });
    if (!props.mfa) {
      Validations.of(pool).acknowledge({
        id: 'AwsSolutions-COG2',
        reason: 'MFA is optional in the design.',
      });
    }
  }
}
