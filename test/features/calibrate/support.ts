import { calibrate, type Calibrated, type CalibrationSettings } from '../../../src/features/calibrate/index.js';
import type { Measurements, Period, Series } from '../../../src/features/calibrate/measurements.js';
import { withDesignText } from '../../../src/features/edits/design-text.js';
import { Drawing } from '../../accuracy/engines/drawing.js';
import { START } from './read/support.js';

export const SHOP = `users clients { rate: 50/s }
app_server api { concurrency: 4  time: 40ms }
flow browse {
  share: 80%
  route: "GET /products/:id"
  clients -> api
}
flow order {
  share: 20%
  route: "POST /orders"
  clients -> api
}
`;

interface Options extends CalibrationSettings {
  readonly environment?: string;
  readonly imports?: Readonly<Record<string, string>>;
}

export async function calibrated(text: string, sources: Measurements | Measurements[], options: Options = {}): Promise<Calibrated> {
  const { environment, imports = {}, ...settings } = options;
  const result = await withDesignText(
    { uri: 'file:///design.arch', text, variant: environment === undefined ? {} : { environment } },
    { read: (uri) => imports[uri.slice('file:///'.length)], list: () => [] },
    (design) => calibrate(design, [sources].flat(), settings),
    (errors) => ({ error: errors.map(({ message }) => message).join('\n') }),
  );
  if ('error' in result) throw new Error(result.error);
  return result;
}

/** Ten minutes at a rate, with the noise of Poisson arrivals. */
export function period(rate: number, more: Period = {}): Period {
  return { start: START, duration: 600, requests: 600 * rate, rate: { value: rate, noise: 1.96 * Math.sqrt(rate / 600) }, ...more };
}

export function route(name: string, rate: number, more: Period = {}): Series {
  return { subject: { type: 'route', name }, periods: [period(rate, more)] };
}

export function production(...series: Series[]): Measurements {
  return { source: 'access.log', format: 'nginx log', load: 'production', series, notes: [] };
}

interface Traffic {
  readonly rate?: number;
  readonly time?: number;
  readonly orders?: number;
  readonly requests?: number;
  /** The share of the requests that fail at once, without service. */
  readonly failures?: number;
}

/** The log of nginx for `SHOP`: a simulated queue with four servers, Poisson arrivals and exponential times. */
export function shopLog(seed: number, { rate = 50, time = 0.04, orders = 0.2, requests = 3000, failures = 0 }: Traffic = {}): string {
  const draw = new Drawing(seed * 7919 + 1);
  const exponential = (mean: number): number => -mean * Math.log(1 - draw.between(0, 1));
  const free = [0, 0, 0, 0];
  let now = 0;
  const lines = Array.from({ length: requests }, () => {
    now += exponential(1 / rate);
    const server = free.indexOf(Math.min(...free));
    const fails = failures > 0 && draw.chance(failures);
    const end = fails ? now + 0.001 : (free[server] = Math.max(now, free[server]!) + exponential(time));
    const request = draw.chance(orders) ? 'POST /orders?token=s3cr3t' : `GET /products/${draw.whole(1, 9999)}?user=ada`;
    const clock = new Date((START + end) * 1000).toISOString().slice(11, 19);
    return {
      end,
      text: `203.0.113.7 - - [02/Mar/2026:${clock} +0000] "${request} HTTP/1.1" ${fails ? 503 : 200} 12 "-" "-" rt=${(end - now).toFixed(3)}\n`,
    };
  });
  return lines
    .sort((a, b) => a.end - b.end)
    .map(({ text }) => text)
    .join('');
}
