import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { open } from '../../src/api/open.js';
import { rehearse } from '../../src/api/rehearse.js';
import { TEMPLATES } from '../../src/hosts/cli/templates.js';
import { diskWithin } from '../../src/platform/files/design-disk.js';
import { filesOf } from '../../src/platform/files/templates.js';
import { EQUIPPED } from '../features/rehearsal/setup/planned.js';
import { workspace } from '../hosts/cli/run.js';
import { sampled } from '../support/sample.js';

const REFUSED = { chat: 'virginia.zone(1) is not played', notifications: 'no process measures that metric' };

test.each(sampled('rehearsed templates', TEMPLATES, 1, ({ name }) => name))(
  'the template $name has a rehearsal that can pass or fail, or is refused with the reason',
  { timeout: 300_000 },
  async (template) => {
    const { cwd } = workspace(Object.fromEntries(filesOf(template)));
    const source = { uri: pathToFileURL(path.join(cwd, `${template.name}.arch`)).href, text: template.text };
    const { architecture } = await open(source, diskWithin([cwd], { error: 'is outside' }));
    const stop = new AbortController();
    const runner = { computer: async () => ({ ...EQUIPPED, cores: 8, freeBytes: 2 ** 34 }), run: async () => stop.abort() };
    const { withheld, simulated } = await rehearse(architecture, { scenario: architecture.scenarios[0]?.name }, runner, {
      signal: stop.signal,
    });
    const reason = REFUSED[template.name];
    expect(stop.signal.aborted).toBe(reason === undefined);
    expect(withheld.length < simulated.expectations.length).toBe(reason === undefined);
    expect(withheld.map((each) => each.reason).join()).toContain(reason ?? '');
  },
);
