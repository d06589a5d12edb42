// Notices a source that has the requests of several environments.
import { shortList } from '../../../base/index.js';
import { ensure } from '../../import/data.js';
import { detached } from './format.js';
import { cleanLabel } from './names.js';

const LABEL = /(?:^|[_.])(?:namespace|env|environment|stage)(?:[_.]name)?$/;
const WORD = /^(?:prod|production|prd|preprod|staging|stage|stg|dev|development|test|qa|uat|sandbox)$/;
const MAX_VALUES = 20_000;

export class Environments {
  private readonly seen = new Set<string>();
  private readonly rivals = new Map<string, { readonly label: string; readonly values: Set<string> }>();

  /** Two values are a mix when their label names the environment of one service, or when they differ only in a word such as `staging`. */
  add(label: string, value: string, service: string): void {
    const key = `${label} ${value} ${service}`;
    if (value === '' || value === 'unknown' || this.seen.has(key) || this.seen.size >= MAX_VALUES) return;
    this.seen.add(detached(key));
    const stem = value.split(/[._@-]/).filter((word) => !WORD.test(word));
    const group = `${label} ${LABEL.test(label) ? service : stem.join('-')}`;
    ensure(this.rivals, detached(group), () => ({ label, values: new Set<string>() })).values.add(detached(value));
  }

  /** The label with several environments, and the remedy. Undefined without one. */
  mix(): string | undefined {
    const mixed = [...this.rivals.values()].filter(({ values }) => values.size > 1);
    const found = mixed.find(({ label }) => LABEL.test(label)) ?? mixed[0];
    if (!found) return undefined;
    const [label, values] = [found.label.slice(0, 80), [...found.values].map(cleanLabel).sort()];
    const other = values.findLast((value) => /stag|stg|dev|test|qa|uat|sandbox|preprod/.test(value)) ?? 'VALUE';
    return `mixes environments: \`${label}\` has the values ${shortList(values)}. Ignore all but one, such as \`${label}=${other}\`, or ignore \`${label}\` if they are one system.`;
  }
}
