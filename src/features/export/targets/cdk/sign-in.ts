import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { BalancerPlan, Plan } from '../../../../catalogue/aws-resources/plan.js';
import { signInDomains } from '../../../../catalogue/aws-plan/sign-in.js';
import { constant, create, object, path, sum, type Statement } from './code.js';
import { camel, pascal } from '../../output/javascript.js';

/** Statements for the authentication of a load balancer. */
export function signInStatements({ project }: Plan, balancer: BalancerPlan): Statement[] {
  const { origin, signIn } = balancer;
  if (!signIn) return [];
  const name = `${camel(origin.key)}SignIn`;
  if (signIn.users === null)
    return [constant(name, create('OidcSignIn', sum(`${project}-`, path('config.environment'), `/${kebab(origin.key)}/oidc`)))];
  const props = object([
    ['users', path(`props.data.managed.${camel(signIn.users)}`)],
    ['domainNames', signInDomains(balancer).map((key) => path(`config.domains.${camel(key)}`))],
  ]);
  return [constant(name, create('CognitoSignIn', path('this'), `${pascal(origin.key)}SignIn`, props))];
}

/** The lines of the README on the secrets with the settings of OIDC providers. */
export function oidcSteps({ project, regions }: Plan): string[] {
  const fields = '`issuer`, `authorization_endpoint`, `token_endpoint`, `user_info_endpoint`, `client_id` and `client_secret`';
  return regions.flatMap(({ code, balancers }) =>
    balancers
      .filter(({ signIn }) => signIn?.users === null)
      .map(
        ({ origin }) =>
          `- Create the secret \`${project}-ENVIRONMENT/${kebab(origin.key)}/oidc\` in ${code} first. It is JSON with ${fields} of your OIDC provider.`,
      ),
  );
}
