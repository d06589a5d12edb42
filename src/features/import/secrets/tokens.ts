/** Tokens that their issuers mark: JWT, AWS, GitHub, GitLab, Slack, Stripe, Google, Telegram. Also UUIDs and long hexadecimal numbers. */
const KNOWN = new RegExp(
  [
    /(?<![a-zA-Z\d])eyJ[\w-]{8,}(?:\.[\w-]*){0,4}/,
    /(?<![a-zA-Z\d])(?:AKIA|ASIA)[A-Z\d]{16}\b/,
    /(?<![a-zA-Z\d])(?:gh[pousr]_|github_pat_|glpat-|xox[abeprs]-|[rs]k_(?:live|test)_|AIza)[\w-]{16,}/,
    /(?<!\d)\d{6,}:[\w-]{30,}/,
    /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\dA-F]{8}(?:-[\dA-F]{4}){3}-[\dA-F]{12}/,
    /(?<![\da-f])(?=\d*[a-f])[\da-f]{32,}|(?<![\dA-F])(?=\d*[A-F])[\dA-F]{32,}/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

/** Pairs of letters that are common in words: most of those with a vowel, and some of two consonants. */
const COMMON_PAIR =
  /^(?:[aeiou][^jq]|eq|oj|tp|[^qx][aeiou]|qu|x[aeipt]|[^jqvwx]y|y[clmnprst]|[bcfgkp][lrs]|[cgpstw]h|[cfhlnprs]t|[dlmnrtw]s|[dt]r|[lnr][dkf]|[lmrs]p|[nrst]c|[nrd]g|[grw]n|[lrs][lmv]|[mrd]b|ck|s[kqw]|tw|n[lv]|d[lm]|[qt]l|([bcdfgmnprst])\1)$/;

/** Shorter texts do not show whether they are random. Paths have fewer abbreviations than the names of resources. */
const MIN_RANDOM = { path: 12, elsewhere: 20 };
/** No word in a path is longer. Tools join many words to the name of a resource. */
const MAX_WORD = 32;

const HIDDEN = '{id}';

/** A text without spaces, with `{id}` in place of each token. In a path, the whole segment is replaced. */
export function withoutTokens(word: string): string {
  return word
    .replace(/(?<=\/)[^/"'\])]*[^/"'\]),;:.?]/g, (segment) =>
      segment.search(KNOWN) >= 0 || /[^@]@|%40/.test(segment) || isRandom(segment, MIN_RANDOM.path) ? HIDDEN : segment,
    )
    .replace(KNOWN, HIDDEN)
    .replace(/[\w+-]{20,}=*/g, (part) => (isRandom(part, MIN_RANDOM.elsewhere) ? HIDDEN : part));
}

/** True when a text has at least `least` letters and digits in a row that are not words. */
function isRandom(written: string, least: number): boolean {
  // The CDK appends eight hexadecimal digits to its names.
  const runs = written.replace(/[\dA-F]{8}\b/, '').match(/[a-z\d]+/gi) ?? [];
  if (runs.some((run) => run.length >= least && (oddness([run]) > 1 / 3 || hasNoWords(run, least)))) return true;
  // Base64 has separators of its own.
  return runs.join('').length >= least && /[a-z][A-Z]/.test(written) && oddness(runs) > 0.4;
}

/** True for a long run with too many capitals for camel case, or with too few. */
function hasNoWords(run: string, least: number): boolean {
  const [capitals, small] = [run.replace(/[^A-Z]/g, '').length, run.replace(/[^a-z]/g, '').length];
  if (capitals === 0 || small === 0) return least === MIN_RANDOM.path && capitals + small > MAX_WORD;
  return run.length >= MIN_RANDOM.elsewhere && capitals > 0.4 * run.length && small > 0.2 * run.length;
}

/** The share of neighbouring characters that seldom follow each other in words. */
function oddness(runs: readonly string[]): number {
  let [odd, pairs] = [0, 0];
  for (const run of runs) {
    for (let index = 1; index < run.length; index++) {
      const pair = run.slice(index - 1, index + 1);
      pairs++;
      if (/\d/.test(pair)) odd += Number(/\D/.test(pair));
      else if (/[a-z][A-Z]/.test(pair)) odd += 0.5;
      else if (!COMMON_PAIR.test(pair.toLowerCase())) odd += 1;
    }
  }
  return odd / pairs;
}
