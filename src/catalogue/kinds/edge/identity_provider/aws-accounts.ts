// The settings of a user pool for its accounts. Terraform and the CDK have different defaults, so the plan states each one.
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { UsersPlan } from '../../../aws-resources/managed-services.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { isSet } from '../../../contracts/stated-values.js';
import { explaining } from '../../../plan-parts/note.js';

type Provider = ComponentView<'identity_provider'>;

/** The daily quota of Cognito's own sender, for a whole account (docs.aws.amazon.com/cognito/latest/developerguide/quotas.html). */
const MESSAGES_PER_DAY = 50;

export function accountsOf(view: Provider, context: PlanContext): Pick<UsersPlan, 'signUp' | 'ignoresCase' | 'sender'> {
  const signUp = signUpOf(view, context);
  // A write can also be a change of the user's own attributes, so it gets no rights of an administrator.
  if (signUp === 'closed' && context.callsTo(view.id).some(({ operations }) => operations.includes('write')))
    context.note(
      view.component,
      'A flow writes to it, but cannot create a user. That needs `sign_up: open`, or `cognito-idp:AdminCreateUser` in the role of a program.',
      'action',
    );
  return { signUp, ignoresCase: ignoresCase(view, context), sender: senderOf(view, context) };
}

function signUpOf({ id, component, sign_up: signUp }: Provider, context: PlanContext): UsersPlan['signUp'] {
  if (context.isPrivate(id)) {
    if (signUp === 'open')
      context.note(component, explaining(['sign_up'], '`sign_up: open` is not exported, because the provider is private.'), 'action');
    return 'closed';
  }
  if (isSet(component, 'sign_up')) return signUp;
  context.note(component, 'Only administrators create users. With `sign_up: open`, anyone can register.');
  return 'closed';
}

function ignoresCase({ component, case_sensitive: isSensitive }: Provider, context: PlanContext): boolean {
  if (!context.hadStore(component, 'users')) return !isSensitive;
  const wasSensitive = context.previous(component, 'users').ignoresCase !== true;
  if (wasSensitive !== isSensitive)
    context.note(
      component,
      `It keeps \`case_sensitive: ${wasSensitive ? 'on' : 'off'}\` for email addresses, because Cognito cannot change that. Write this value, or move the users to a new component.`,
      'kept',
    );
  return !wasSensitive;
}

function senderOf({ component, sender, sign_up: signUp }: Provider, context: PlanContext): UsersPlan['sender'] {
  const domain = /^[\w.+-]+@([a-z\d-]+(?:\.[a-z\d-]+)+)$/i.exec(sender ?? '')?.[1];
  if (sender !== undefined && domain !== undefined) {
    const { code } = context.placeOf(component);
    context.note(component, `Verify the domain ${domain} in Amazon SES in ${code}, and leave the sandbox of SES.`, 'step');
    return { address: sender, domain };
  }
  const quota = `Cognito sends at most ${MESSAGES_PER_DAY} invitations and codes a day`;
  if (sender === undefined)
    context.note(component, `${quota}. Write a \`sender\` to use Amazon SES.`, signUp === 'open' ? 'action' : undefined);
  else context.note(component, `\`sender\` is not an address such as "accounts@example.com", so ${quota}.`, 'action');
  return null;
}
