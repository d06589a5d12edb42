import { fileOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';

export const K6: Software = { name: 'k6', source: 'conda-forge', packages: ['k6=1.2.3'] };

/** Runs `load-test.js` of the lab against a port, without the usage report and the REST API. It writes `results.csv`. */
export function runK6(lab: Lab, port: number, settings: Readonly<Record<string, string | number>>): Promise<void> {
  const variables = Object.entries({ BASE_URL: `http://${HOST}:${port}`, ...settings }).flatMap((pair) => ['-e', pair.join('=')]);
  const args = ['run', '--no-usage-report', '--address=', '--quiet', '--out', 'csv=results.csv', ...variables, 'load-test.js'];
  return lab.start({ file: fileOf(K6, 'bin/k6'), args }).succeeded();
}
