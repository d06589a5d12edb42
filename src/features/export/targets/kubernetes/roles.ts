import { metadata, type KubernetesObject, type Named } from './objects.js';

const RBAC = 'rbac.authorization.k8s.io';

/** A ServiceAccount with permissions on core resources of its namespace. */
export function accountWithRole(named: Named, resources: readonly string[], verbs: readonly string[]): KubernetesObject[] {
  const { name } = named;
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata(named) },
    { apiVersion: `${RBAC}/v1`, kind: 'Role', metadata: metadata(named), rules: [{ apiGroups: [''], resources, verbs }] },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'RoleBinding',
      metadata: metadata(named),
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name }],
    },
  ];
}
