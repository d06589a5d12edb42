import type { Architecture, CallStep } from '../../../model/index.js';
import { readQuota, type StatedQuota } from './form.js';
import { isWrite } from '../data-calls.js';
import { selector } from '../selector.js';
import { viewsOf } from '../view.js';

/** The quotas of a design that have a form. */
export const statedQuotasOf = selector((architecture): readonly StatedQuota[] =>
  viewsOf(architecture, 'quota').flatMap((view) => {
    const quota = readQuota(view, architecture);
    return 'form' in quota ? quota : [];
  }),
);

const byLimited = selector((architecture) => Map.groupBy(statedQuotasOf(architecture), ({ of }) => of));

/** The quotas that name a component in `of`. */
export function quotasOn(id: string, architecture: Architecture): readonly StatedQuota[] {
  return byLimited(architecture).get(id) ?? [];
}

export function statedQuotaAt(id: string | null, architecture: Architecture): StatedQuota | undefined {
  return statedQuotasOf(architecture).find(({ component }) => component.id === id);
}

/** Its name in a sentence, and in the list of resources. */
export function quotaName({ component, of }: StatedQuota): string {
  return `the quota ${component.id} of ${of}`;
}

export function usesQuota({ counts }: StatedQuota, call: CallStep, architecture: Architecture): boolean {
  return counts === 'all' || isWrite(call, architecture) === (counts === 'writes');
}
