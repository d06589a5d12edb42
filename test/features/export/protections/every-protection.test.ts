/** States each protection of each kind and engine, and finds it in the files of each target, or finds the refusal. */
import { expect, test } from 'vitest';
import { draftOf } from '../../../../src/features/export/index.js';
import { describeMissing } from '../../../../src/features/export/judgement/differences/missing-protections.js';
import { design } from '../design.js';
import { EVIDENCE, ownText, type Target } from './protection-evidence.js';

const { kinds } = (await design('users u')).catalogue;

/** By name, so that a new limit or type of authentication fails here until the exports know it. private.test.ts reads the files for `public: off`. */
const PROTECTS = /^(?:public|authentication|authorization|mfa|tls|\w*encryption|validate_requests|\w+_limit|shed|immutable|versioning)$/;

const VALUES: Record<string, string[]> = {
  flag: ['on'],
  encryption: ['at_rest', 'in_transit'],
  none: [],
  rate: ['7/s'],
  'rate per client': ['7/s per client'],
  integer: ['7'],
  percent: ['70%'],
  bandwidth: ['7MiB/s'],
};

function linesOf({ name, type }: { name: string; type: string }): string[] {
  const values = name === 'public' ? ['off'] : type.split(' | ').flatMap((each) => VALUES[each.replace(/ \d.*/, '')] ?? each);
  return values.map((value) => `${name}: ${value}`);
}

const SUBJECTS = kinds
  .filter(({ abstract, lineage }) => !abstract && (lineage.includes('placed') || lineage.includes('backup')))
  .flatMap(({ name, properties }) => {
    const lines = [...properties.filter((each) => PROTECTS.test(each.name)).flatMap(linesOf), ...(name === 'waf' ? ['mode: block'] : [])];
    const variants = properties.filter((each) => each.name === (name === 'load_balancer' ? 'layer' : 'engine')).flatMap(linesOf);
    return (variants.length > 0 ? variants : ['']).map((variant) => [name, variant, lines] as const);
  });

function around(kind: string, properties: string): string {
  const text = `users u { rate: 5/s }  app_server app  ${kind} x { ${properties}`;
  if (kind === 'backup') return `${text}  of: [db] }  sql_database db  app -> db`;
  if (kind === 'load_balancer' || kind === 'api_gateway') return `${text} }  u -> x -> app`;
  return ['dns', 'waf', 'cdn'].includes(kind) ? `${text} }  load_balancer entry  u -> x -> entry -> app` : `${text} }  app -> x`;
}

test.each(SUBJECTS)('%s { %s }', async (kind, variant, lines) => {
  const isProgram = ['app_server', 'web_server', 'worker', 'stream_processor'].includes(kind);
  const wrong: string[] = [];
  for (const line of lines) {
    const architecture = await design(around(kind, `${variant}  ${line}`));
    const property = line.replace(/:.*/, '');
    for (const target of Object.keys(EVIDENCE) as Target[]) {
      const { exported, protections } = draftOf(architecture, target, null);
      const found = protections.filter((each) => each.property === property);
      const text = ownText(exported.files, target, kind === 'waf' && (target === 'terraform' || target === 'cdk') ? 'entry' : 'x');
      const isRight = (): boolean => {
        const coverage = found[0]?.coverage;
        if (coverage === undefined) return target === 'monitoring' && !exported.files.at(-1)!.text.includes('| `x` | `');
        if (coverage === 'export' || coverage === 'step')
          return line === 'public: off' || (EVIDENCE[target][line] ?? []).some((each) => each.test(text));
        if (coverage === 'program') return isProgram || property === 'client_side_encryption';
        if (coverage === 'operator')
          return target === 'monitoring' || (text === '' && !['load_balancer', 'api_gateway', 'waf'].includes(kind));
        return describeMissing(found, () => false).some(
          ({ message, isBlocking }) => isBlocking && message.startsWith('`x`: ') && message.includes(`\`${property}`),
        );
      };
      if (!isRight()) wrong.push(`${line} in ${target}: ${JSON.stringify(found[0]?.coverage)}`);
    }
  }
  expect(wrong).toEqual([]);
});
