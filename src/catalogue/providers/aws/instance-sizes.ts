/**
 * Families of instance types with all their sizes; `2x` is `2xlarge`. These families got no new size between the releases 1.0 and 1.14 of
 * github.com/aws/karpenter-provider-aws, whose lists come from the API of EC2. AWS still adds sizes to newer families, so they are not here.
 */
const FAMILIES: readonly (readonly [families: string, sizes: string])[] = [
  ['c4', 'large x 2x 4x 8x'],
  ['c5 c5d', 'large x 2x 4x 9x 12x 18x 24x'],
  ['c5a c5ad m5 m5a m5ad m5d m5dn m5n r5 r5a r5ad r5b r5d r5dn r5n', 'large x 2x 4x 8x 12x 16x 24x'],
  ['c5n', 'large x 2x 4x 9x 18x'],
  ['c6a m6a r6a', 'large x 2x 4x 8x 12x 16x 24x 32x 48x'],
  ['c6g c6gd c6gn c7g c7gd c7gn m6g m6gd m7g m7gd r6g r6gd r7g r7gd', 'medium large x 2x 4x 8x 12x 16x'],
  ['c6i c6id c6in i4i m6i m6id m6idn m6in r6i r6id r6idn r6in', 'large x 2x 4x 8x 12x 16x 24x 32x'],
  ['c7a m7a r7a', 'medium large x 2x 4x 8x 12x 16x 24x 32x 48x'],
  ['g4ad g5g', 'x 2x 4x 8x 16x'],
  ['g4dn', 'x 2x 4x 8x 12x 16x'],
  ['g5 g6', 'x 2x 4x 8x 12x 16x 24x 48x'],
  ['i3 i4g r4', 'large x 2x 4x 8x 16x'],
  ['i3en', 'large x 2x 3x 6x 12x 24x'],
  ['inf1', 'x 2x 6x 24x'],
  ['inf2', 'x 8x 24x 48x'],
  ['m4', 'large x 2x 4x 10x 16x'],
  ['m5zn', 'large x 2x 3x 6x 12x'],
  ['m7i r7i', 'large x 2x 4x 8x 12x 16x 24x 48x'],
  ['p3', '2x 8x 16x'],
  ['p3dn p4d', '24x'],
  ['r7iz', 'large x 2x 4x 8x 12x 16x 32x'],
  ['t2 t3 t3a t4g', 'nano micro small medium large x 2x'],
  ['trn1', '2x 32x'],
  ['trn1n', '32x'],
];

const SIZES: ReadonlyMap<string, readonly string[]> = new Map(
  FAMILIES.flatMap(([families, sizes]) => {
    const names = sizes.split(' ').map((size) => size.replace(/x$/, 'xlarge'));
    return families.split(' ').map((family) => [family, names] as const);
  }),
);

/** All sizes of a family such as `m7g` from the smallest, without bare metal. Undefined when they are not known. */
export function sizesOfFamily(family: string): readonly string[] | undefined {
  return SIZES.get(family);
}

/** The types of all these families. */
export function awsMachineTypes(): readonly string[] {
  return [...SIZES].flatMap(([family, sizes]) => sizes.map((size) => `${family}.${size}`));
}
