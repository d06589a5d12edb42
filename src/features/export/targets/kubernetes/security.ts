/** The settings of a container that the Pod Security Standard `restricted` requires. */
export const RESTRICTED_CONTAINER = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };

export const UNPRIVILEGED_CONTAINER = { ...RESTRICTED_CONTAINER, readOnlyRootFilesystem: true };

/** The settings of a pod that the same standard requires. Its user owns its volumes. */
export function podSecurity(user: number): object {
  return { runAsNonRoot: true, runAsUser: user, runAsGroup: user, fsGroup: user, seccompProfile: { type: 'RuntimeDefault' } };
}
