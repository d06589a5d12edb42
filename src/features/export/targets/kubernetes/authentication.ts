// The authentication of an entry point. The Gateway API has none, so it is a SecurityPolicy of Envoy Gateway (gateway.envoyproxy.io/docs/tasks/security).
import { isKind, type Component } from '../../../../model/index.js';
import type { ExportFile } from '../../output/files.js';
import { yaml } from '../../output/text.js';
import { metadata, type KubernetesObject, type Named } from './objects.js';

/** The field of the policy. */
export type Authentication = 'jwt' | 'oidc' | 'apiKeyAuth';

type Protected = Named & { readonly authentication: Authentication | null };

const POLICY = { apiVersion: 'gateway.envoyproxy.io/v1alpha1', kind: 'SecurityPolicy' };

/** No provider has this name, so the policy rejects all requests until the user replaces it. */
const ISSUER = 'https://login.invalid';

/** As on AWS, an API gateway checks tokens, and a load balancer sends users to the sign-in pages. */
export function authenticationOf(component: Component): Authentication | null {
  const { authentication } = component.properties;
  if (authentication === 'oidc') return isKind(component, 'api_gateway') ? 'jwt' : 'oidc';
  return authentication === 'api_key' ? 'apiKeyAuth' : null;
}

const secretOf = ({ name }: Named): string => `${name}-credentials`;

function settingsOf(entry: Protected): object {
  const secret = { name: secretOf(entry) };
  if (entry.authentication === 'apiKeyAuth') return { apiKeyAuth: { credentialRefs: [secret], extractFrom: [{ headers: ['x-api-key'] }] } };
  if (entry.authentication === 'oidc') return { oidc: { provider: { issuer: ISSUER }, clientID: 'replace-me', clientSecret: secret } };
  return {
    jwt: { providers: [{ name: 'tokens', issuer: ISSUER, audiences: ['replace-me'], remoteJWKS: { uri: `${ISSUER}/jwks.json` } }] },
  };
}

export function securityPolicies(entry: Protected): KubernetesObject[] {
  const targetRefs = [{ group: 'gateway.networking.k8s.io', kind: 'Gateway', name: entry.name }];
  return entry.authentication === null ? [] : [{ ...POLICY, metadata: metadata(entry), spec: { targetRefs, ...settingsOf(entry) } }];
}

/** Another implementation would ignore the policy and accept all requests, so Kustomize fails when such a Gateway gets another class. */
export function classGuards(entries: readonly Protected[], envoyClass: string): object[] {
  const patch = `- { op: test, path: /spec/gatewayClassName, value: ${envoyClass} } # Only a class of Envoy Gateway checks logins.`;
  return entries.flatMap(({ name, authentication }) => (authentication === null ? [] : { target: { kind: 'Gateway', name }, patch }));
}

/** The patch with the provider of the user. The export writes only its example, so Kustomize fails until the user has created it. */
export function providerPatches(entry: Protected): ExportFile[] {
  if (entry.authentication !== 'jwt' && entry.authentication !== 'oidc') return [];
  return [{ path: `${entry.name}.oidc.yml`, text: yaml({ ...POLICY, metadata: { name: entry.name }, spec: settingsOf(entry) }) }];
}

/** The required inputs, as sentences. */
export function authenticationSteps(entry: Protected): string {
  const secret = `Create the Secret \`${secretOf(entry)}\` with`;
  return [
    'Its `authentication` needs Envoy Gateway, so Kustomize fails for another GatewayClass than the one in its `test` patch.',
    ...providerPatches(entry).map(({ path }) => `Copy ${path}.example to ${path}, and set your provider there.`),
    ...(entry.authentication === 'oidc' ? [`${secret} the key \`client-secret\`.`] : []),
    ...(entry.authentication === 'apiKeyAuth' ? [`${secret} one key for each client, which sends its value as \`x-api-key\`.`] : []),
  ].join(' ');
}
