/** Exports with stand-ins need no input about a program. */
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { draftOf } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { terraformResources } from './terraform/resources.js';
import { run, TERRAFORM, writeFiles } from './terraform/run.js';

const architecture = await design(`users u { rate: 1/s }  api_gateway door {}  schedule nightly { every: 1d }
  app_server api { command: ["serve"]  secrets: ["JWT_KEY"]  liveness: { interval: 10s } }
  worker report { instance: "c7g.large" }  function resize {}  worker mailer { image: "shop/mailer:1.0" }
  message_queue mails { engine: sqs }  external_service psp {}  sql_database legacy { existing: on }
  flow buy { u -> door -> api  api -> psp  api -> legacy  api ~> resize  api ~> mails ~> mailer }
  flow night { nightly -> report -> legacy }`);

function expectStandIns(resources: unknown): void {
  const text = JSON.stringify(resources);
  for (const part of ['node probe.js', 'STAND_IN_RUN', 'shop/mailer:1.0']) expect(text).toContain(part);
  expect(text).not.toMatch(/JWT_KEY|PSP_|LEGACY_|"serve\b/);
}

if (has(TERRAFORM))
  test('Terraform runs the images that its script pushes', async () => {
    const { files } = draftOf(architecture, 'terraform', null, {
      standIns: true,
      terraform: { expose: ['tags'] },
    }).exported;
    expect(files.find((file) => file.path === 'terraform.tfvars.example')!.text).not.toContain('=');
    const resources = await terraformResources(files);
    expectStandIns(resources);
    if (process.platform === 'win32') return;

    const folder = mkdtempSync(path.join(os.tmpdir(), 'push-'));
    onTestFinished(() => {
      rmSync(folder, { recursive: true });
    });
    const mocks = [
      { path: 'aws', text: '#!/bin/sh\necho 123456789012\n' },
      { path: 'docker', text: '#!/bin/sh\necho "$@" >> calls\n' },
      { path: 'dirname', text: '#!/bin/sh\necho .\n' },
    ];
    writeFiles(folder, [...files, ...mocks]);
    for (const mock of mocks) chmodSync(path.join(folder, mock.path), 0o755);
    expect((await run('/bin/sh', ['push-stand-in.sh'], folder, { PATH: folder })).code).toBe(0);
    const pushed = readFileSync(path.join(folder, 'calls'), 'utf8').match(/(?<=^push ).*/gm);
    expect(pushed).toHaveLength(2);
    expect(new Set(JSON.stringify(resources).match(/[\w.-]+\/[\w-]+-stand-in:[\w-]+/g))).toEqual(new Set(pushed));
  });

test('the CDK synthesises with the context as it is exported', { tags: 'release' }, async () => {
  const { exported, plan } = draftOf(architecture, 'cdk', null, { standIns: true });
  const { context } = JSON.parse(exported.files.find((file) => file.path === 'cdk.json')!.text) as { context: Record<string, unknown> };
  const project = { ...writeProject('stand-ins', exported.files, plan!), context };
  if (isExhaustive) expect((await checkTypes([project])).stdout).toBe('');
  const [result] = await synthesise([project]);
  expect(result).toMatchObject({ error: null, said: '' });
  expectStandIns(result!.templates);
});
