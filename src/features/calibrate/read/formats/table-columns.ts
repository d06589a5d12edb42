import { SECONDS } from '../figures.js';

export const TIMES = ['mean', 'deviation', 'p50', 'p90', 'p95', 'p99'] as const;

/** The headings of each meaning, in lower case and without their unit. */
const MEANINGS = [
  ['users', /^(?:(?:concurrent|virtual|active|number of|no of) )?(?:users|vus?|threads|clients|connections|concurrency|user count)$/],
  ['rate', /^(?:(?:offered|target|arrival|request)(?: rate| load| rps)?|rate|load|arrivals)$/],
  ['throughput', /^(?:(?:achieved|actual|measured) )?(?:throughput|rps|qps|tps)$|^(?:achieved|actual)(?: rate)?$/],
  ['requests', /^(?:(?:total )?(?:requests|reqs?|samples)|count|request count|transactions|ops)$/],
  ['successes', /^(?:requests )?(?:ok|successful|successes|succeeded)(?: requests)?$/],
  ['errors', /^(?:errors?|err|failures?|failed|fails)(?: rate| ratio| share| count)?$|^(?:failed requests|requests failed)$/],
  ['duration', /^(?:(?:test|step|run) (?:duration|length)|span|length)$/],
  ['route', /^(?:flow|route|endpoint|path|label|url)$/],
  ['utilisation', /(?:^| )(?:utili[sz]ation|util)$/],
  ['hitRatio', /(?:^| )hit (?:ratio|rate)$/],
] as const;

export type Meaning = (typeof MEANINGS)[number][0] | (typeof TIMES)[number];

export interface Column {
  /** Undefined for a setting. */
  readonly meaning: Meaning | undefined;
  /** The words of the heading without its unit. */
  readonly words: string;
  /** `%`, `B`, a unit of time, or one after a slash. Empty without a unit. */
  readonly unit: string;
}

const LATENCY = /\b(?:latency|lat|response times?|resp time|response|rt|time|duration)\b/g;

function timeMeaning(words: string): Meaning | undefined {
  const rest = words.replace(LATENCY, '').trim();
  if (/^(?:mean|avg|average)$/.test(rest) || (rest === '' && /lat|resp|rt/.test(words))) return 'mean';
  if (/^(?:sd|std|std ?dev|stdev|(?:standard |std )?deviation)$/.test(rest)) return 'deviation';
  if (/^(?:median|med)$/.test(rest)) return 'p50';
  const rank = /^(?:p ?)?(50|90|95|99)(?:th)?(?: ?%(?:ile)?)?(?: (?:percentile|pct|line))?$/.exec(rest)?.[1];
  return TIMES.find((each) => each === `p${rank ?? ''}`);
}

/** A unit in the spelling of `Column`. Undefined for any other text. */
export function unitOf(written: string): string | undefined {
  const text = written.toLowerCase().trim();
  if (/^(?:%|percent|pct)$/.test(text)) return '%';
  if (/^(?:b|bytes?)$/.test(text)) return 'B';
  if (/^[rqt]ps$/.test(text)) return '/s';
  if (text === 'rpm') return '/min';
  const per = /^(?:(?:r|reqs?|requests|ops|1) ?)?(?:\/|per) ?(\S+)$/.exec(text)?.[1];
  const size = SECONDS.get(per ?? text);
  const name = ['ns', 'us', 'ms', 's', 'min', 'h'].find((each) => SECONDS.get(each) === size);
  return name === undefined || per === undefined ? name : `/${name}`;
}

export function columnOf(heading: string): Column {
  const all = heading
    .slice(0, 100)
    .normalize('NFKC')
    .replace(/([a-z]{2})([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[/%]/g, ' $&')
    .split(/[\s_()[\],:#*-]+|\.(?!\d)/)
    .filter((word) => word !== '');
  let [words, unit] = [all.join(' '), ''];
  // `95%` is a percentile, and `min` alone is a minimum.
  for (let length = Math.min(3, all.length - 1); length > 0 && unit === '' && !timeMeaning(words); length--) {
    unit = unitOf(all.slice(-length).join(' ')) ?? '';
    if (unit !== '') words = all.slice(0, -length).join(' ').replace(/ in$/, '');
  }
  if (words.startsWith('% ')) [words, unit] = [words.slice(2), '%'];
  if (words === 'rpm') return { meaning: 'throughput', words, unit: '/min' };
  const meaning = timeMeaning(words) ?? MEANINGS.find(([, pattern]) => pattern.test(words))?.[0];
  if (meaning === 'requests' && unit.startsWith('/')) return { meaning: 'throughput', words, unit };
  if (words === 'duration' || words === 'seconds') return { meaning: 'duration', words, unit: words === 'seconds' ? 's' : unit };
  return { meaning: meaning === 'rate' && unit === '%' ? undefined : meaning, words, unit };
}
