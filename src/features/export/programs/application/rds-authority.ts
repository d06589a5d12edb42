// RDS and DocumentDB have a certificate authority of their own, which no image trusts.
import { listed } from '../../../../base/index.js';
import type { ContainerProgram } from '../../../../catalogue/contracts/program.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { isKind, referencesOf, type Architecture } from '../../../../model/index.js';

export const RDS_BUNDLE = 'https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem';

/** The note for a program whose `env` refers to such a database. */
export function authorityNotes({ templates = [] }: ContainerProgram, design: Architecture): string[] {
  const callees = templates
    .flatMap(([, template]) => referencesOf(template))
    .flatMap(({ component }) => componentAt(design, component) ?? []);
  const ids = new Set(
    callees.filter((each) => isKind(each, 'sql_database') || isKind(each, 'document_database')).map(({ id }) => `\`${id}\``),
  );
  if (ids.size === 0) return [];
  return [
    `A client that verifies the certificate of ${listed([...ids])} needs ${RDS_BUNDLE} in the image, and its path in \`NODE_EXTRA_CA_CERTS\` or the like. node-postgres and the drivers of MongoDB verify it by default.`,
  ];
}
