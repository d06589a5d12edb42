/**
 * Virtual CPUs of an instance type such as `m7g.large`, `t4g.small` or `db.r6g.4xlarge`. Null for an unknown size
 * (docs.aws.amazon.com/ec2/latest/instancetypes/instance-type-names.html).
 */
export function coresOfInstance(type: string): number | null {
  const [, family, size = '', times] = /(?:^|\.)([a-z]+)\d[\w-]*\.(nano|micro|small|medium|large|(\d{0,3})xlarge)$/.exec(type) ?? [];
  if (family === undefined) return null;
  if (size.endsWith('xlarge')) return 4 * Number(times === '' ? 1 : times);
  // Burstable instances have two from the smallest size on.
  return size === 'large' || family === 't' ? 2 : 1;
}

const INSTANCE_SIZES = ['large', 'xlarge', '2xlarge', '4xlarge', '8xlarge', '16xlarge'];

/** The sizes in the family of an instance type. Null for burstable families, whose credits are not modelled. */
export function familyOfInstance(type: string): readonly string[] | null {
  const family = /^(?:[a-z]+\.)?[cmr]\d[a-z]*\./.exec(type)?.[0];
  if (family === undefined) return null;
  // The sizes of C5 continue with 9xlarge.
  return INSTANCE_SIZES.slice(0, /(?:^|\.)c5[dn]?\./.test(family) ? 4 : undefined).map((size) => family + size);
}
