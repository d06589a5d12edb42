import type { ComponentView } from '../../../contracts/behaviour.js';
import { cloudKind, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { accountsOf } from './aws-accounts.js';

export const identityProviderOnAws = cloudKind<'identity_provider'>({
  kind: 'identity_provider',
  opensNoConnections: 'An identity provider',
  plan: planUsers,
  describe: (built) =>
    built?.as === 'managed' && built.plan.is === 'users'
      ? `Cognito user pool: tokens of ${built.plan.tokenMinutes} min${built.plan.mfa ? ', with MFA' : ''}`
      : null,
});

/** Minimum and maximum lifetime of Cognito's access tokens, in minutes (docs.aws.amazon.com/cognito/latest/developerguide/amazon-cognito-user-pools-using-tokens-with-identity-providers.html). */
const TOKEN = { least: 5, most: 1440 };

function planUsers(view: ComponentView<'identity_provider'>, context: PlanContext): PlannedResource {
  const { component } = view;
  const wanted = Math.round(view.token_lifetime / 60);
  const tokenMinutes = Math.min(TOKEN.most, Math.max(TOKEN.least, wanted));
  if (tokenMinutes !== wanted)
    context.note(
      component,
      `Cognito supports token lifetimes of ${TOKEN.least} min to a day: ${tokenMinutes} min instead of ${wanted} min.`,
    );
  const signed = context.isPrivate(view.id);
  if (signed)
    context.note(
      component,
      'It is private, and its Cognito endpoint is public, so sign-in needs IAM credentials: callers use `AdminInitiateAuth`. Only administrators create users and reset passwords.',
      'action',
    );
  return {
    as: 'managed',
    plan: {
      is: 'users',
      origin: context.originOf(component),
      port: null,
      mfa: view.mfa,
      tokenMinutes,
      signed,
      ...accountsOf(view, context),
    },
  };
}
