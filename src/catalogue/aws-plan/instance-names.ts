import { nearest } from '../../base/index.js';
import { sizesOfFamily } from '../providers/aws/instance-sizes.js';
import { coresOfInstance } from '../providers/aws/instance-types.js';
import { PRICES } from '../aws-resources/prices.js';

/** The result of looking up the text of an `instance`. Only a text that cannot be a type of any cloud is `impossible`. */
export type InstanceName =
  | { readonly is: 'listed' | 'unlisted' }
  | { readonly is: 'foreign'; readonly cloud: string }
  | { readonly is: 'impossible'; readonly nearest: string | null };

/** The forms of the machine types of other clouds. */
const OTHER_CLOUDS: readonly (readonly [cloud: string, form: RegExp])[] = [
  [
    'Google Cloud',
    /^(?:db-|custom-|[a-z]\d[a-z]?-(?:standard|high[a-z]+|[a-z]+mem|[a-z]+gpu|custom)-|(?:e2|f1|g1)-(?:micro|small|medium)$)/,
  ],
  ['Azure', /^(?:(?:standard|basic|gp|bc|mo)_\w+|[a-z]+\d+[a-z]*_v\d)$/i],
  ['Oracle Cloud', /^(?:VM|BM)\.[A-Z]/],
  ['Alibaba Cloud', /^ecs\.[a-z]+\d/],
  ['DigitalOcean', /-\d+vcpu-\d+gb/],
];

/** The prefix of a service, the name, and the suffix of a service. */
const PARTS = /^((?:db|cache|kafka|mq)\.)?(.*?)(\.(?:elastic)?search)?$/s;
const SIZE = /^(?:nano|micro|small|medium|large|\d*xlarge|metal(?:-\d+xl)?)$/;
const USUAL_SIZES = ['medium', 'large', 'xlarge', '2xlarge', '4xlarge', '8xlarge', '12xlarge', '16xlarge'];

/** The families with a price in any service. */
const PRICED: ReadonlySet<string> = new Set(
  [...PRICES.keys()].flatMap((sku) => /\.([a-z]+\d[\w-]*)\.(?:nano|micro|small|medium|\d*x?large)\b/.exec(sku)?.[1] ?? []),
);

export function lookUpInstance(type: string): InstanceName {
  const cloud = OTHER_CLOUDS.find(([, form]) => form.test(type))?.[0];
  if (cloud !== undefined) return { is: 'foreign', cloud };
  const [, prefix = '', name = '', suffix = ''] = PARTS.exec(type) ?? [];
  const impossible = (family: string, size: string | undefined): InstanceName => ({
    is: 'impossible',
    nearest: size === undefined ? null : `${prefix}${family}.${size}${suffix}`,
  });
  // Aurora has the class `db.serverless`.
  if (/^[a-z]*$/i.test(name) && name !== 'serverless') return impossible('', undefined);
  const [family, size] = familyAndSize(name.trim().toLowerCase()) ?? [];
  // MongoDB Atlas has the tier `M5`.
  if (family === undefined || size === undefined || (size === '' && name !== family)) return { is: 'unlisted' };
  const sizes = sizesOfFamily(family);
  if (!SIZE.test(size)) return impossible(family, nearest(size, sizes ?? USUAL_SIZES) ?? nearestSize(family, 'large'));
  if (sizes && !sizes.includes(size) && !size.startsWith('metal')) return impossible(family, nearestSize(family, size));
  return name === `${family}.${size}` ? { is: 'listed' } : impossible(family, size);
}

/** Splits a name that begins with a family of the price list. A wrong or missing separator counts only before a real size. */
function familyAndSize(name: string): readonly [string, string] | null {
  const [, family = name, size = ''] = /^([\w-]+)\.([\w-]+)$/.exec(name) ?? [];
  if (PRICED.has(family)) return [family, size];
  for (const each of PRICED) {
    const rest = name.slice(each.length).replace(/^[ _-]/, '');
    if (name.startsWith(each) && SIZE.test(rest)) return [each, rest];
  }
  return null;
}

/** The smallest size of a family with the vCPUs of another size, or its largest. */
function nearestSize(family: string, size: string): string | undefined {
  const sizes = sizesOfFamily(family) ?? USUAL_SIZES.slice(1);
  const cores = (each: string): number => coresOfInstance(`${family}.${each}`) ?? 0;
  return sizes.find((each) => cores(each) >= cores(size)) ?? sizes.at(-1);
}
