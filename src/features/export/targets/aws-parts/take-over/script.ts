// The takeover as commands of the AWS CLI. It finds resources by their tags, so it needs neither a state nor a stack.
import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../../programs/application/contract.js';
import { shellCommand } from '../../../output/shell.js';
import type { ExportFile } from '../../../output/files.js';
import { CACHE, CLUSTER, COMMON, DATABASE, FILES, FUNCTION, RECORDS, REDIRECT, RUN, SERVICE } from './shell-parts.js';
import { takeOverSteps, type TakeOverStep } from '../../../programs/take-over-steps.js';

export const TAKE_OVER_SCRIPT = 'take-over.sh';

/** The script for all regions with steps. `tool` is the value of the tag `ManagedBy`. */
export function takeOverFiles(plan: Plan, tool: 'terraform' | 'cdk'): ExportFile[] {
  const standbys = plan.regions
    .map((region) => ({ key: region.key, code: region.code, calls: takeOverSteps(region).map(callOf) }))
    .filter(({ calls }) => calls.length > 0);
  if (standbys.length === 0) return [];
  const parts = new Set(standbys.flatMap(({ calls }) => calls.flatMap(({ needs }) => needs)));
  const branches = standbys.map(({ key, code, calls }) =>
    [
      `  ${shellCommand([key])})`,
      shellCommand(['use_region', code]),
      ...calls.map(({ words }) => shellCommand(['step', ...words])),
      ';;',
    ].join('\n    '),
  );
  const text = `#!/bin/sh
# Lets a standby region take over. Only the last step, for DNS, calls a service outside that region.
# A second run makes only the changes that are still missing.
set -euf
project=${shellCommand([plan.projectTag])}
tool=${tool}

usage() {
  trap - EXIT
  cat >&2 <<'END'
Usage: sh ${TAKE_OVER_SCRIPT} STANDBY ENVIRONMENT [OPTION]...
  STANDBY            the region that takes over: ${standbys.map(({ key, code }) => `${key} (in ${code})`).join(', ')}
  ENVIRONMENT        the setting "environment" of the deployment, such as prod
  --check            find the resources, and change nothing
  --skip=COMPONENT   leave out a component; can be repeated
  --small            start one task for each service, as the setting "small" does
  --timeout=SECONDS  wait this long for the stores, and again for the services; the default is 1800
  --efs-local-only   end a replication of EFS on this side only, which leaves its other side unrecoverable
END
  exit 2
}

${[COMMON, ...parts].join('\n\n')}

outcome='Nothing was changed.'
trap '[ $? -eq 0 ] || echo "$outcome --skip=COMPONENT leaves out a component." >&2' EXIT

case $standby in
${branches.join('\n')}
  *) usage ;;
esac

${RUN}
`;
  return [{ path: TAKE_OVER_SCRIPT, text }];
}

/** The arguments of the shell function `step`, and the parts of the script that it runs. */
function callOf(step: TakeOverStep): { readonly words: readonly string[]; readonly needs: readonly string[] } {
  const tag = step.origin.tags.find(({ key }) => key === 'Component')?.value ?? step.origin.component;
  switch (step.is) {
    case 'database':
      return { words: ['database', tag, String(step.resources)], needs: [DATABASE] };
    case 'documents':
      return { words: ['cluster', tag, 'docdb'], needs: [CLUSTER] };
    case 'graph':
      return { words: ['cluster', tag, 'neptune'], needs: [CLUSTER] };
    case 'cache':
      return { words: ['cache', tag], needs: [CACHE] };
    case 'files':
      return { words: ['files', tag], needs: [FILES] };
    case 'records':
      return { words: ['records', tag, step.on, step.failedCode], needs: [RECORDS] };
    case 'service':
    case 'function': {
      const { size, redirected } = step;
      const pairs = redirected.map(({ variablePrefix: name }) => `${variableName(name, 'hosts')}=${variableName(name, 'reader_hosts')}`);
      if (step.is === 'function') return { words: ['function', tag, ...pairs], needs: [REDIRECT, FUNCTION] };
      const numbers = [size?.count, size?.scaling?.min, size?.scaling?.max].map((each) => String(each ?? 0));
      return { words: ['service', tag, ...numbers, ...pairs, ...step.secrets], needs: [REDIRECT, SERVICE] };
    }
  }
}
