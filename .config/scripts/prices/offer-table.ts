// Makes the table of machine types and database versions from the schemas of cfn-lint.
import * as v from 'valibot';
import { plainType } from '../../../src/catalogue/providers/aws/instance-types.js';
import { compareVersions, versionLine, type OfferTable } from '../../../src/catalogue/providers/aws/offer-format.js';
import { RDS_PRODUCTS, type RdsEngineName } from '../../../src/catalogue/providers/aws/rds-engines.js';

const Values = v.object({ const: v.optional(v.string()), pattern: v.optional(v.string()), enum: v.optional(v.array(v.string()), []) });
const Part = v.fallback(v.object({ properties: v.record(v.string(), Values) }), { properties: {} });
const Rules = v.object({ allOf: v.array(v.record(v.string(), Part)) });

/** Returns the parsed JSON of a schema, by its path without the ending. */
type Read = (name: string) => unknown;
type TypesByRegion = ReadonlyMap<string, readonly string[]>;

const ENGINES = Object.keys(RDS_PRODUCTS) as RdsEngineName[];
const SERVICES = {
  ElastiCache: 'aws_elasticache_cachecluster/cachenodetype_enum',
  OpenSearch: 'aws_opensearchservice_domain/clusterconfig_instancetype_enum',
  DocumentDB: 'aws_docdb_dbinstance/dbinstanceclass_enum',
  Neptune: 'aws_neptune_dbinstance/dbinstanceclass_enum',
  'Amazon MQ': 'aws_amazonmq_broker/instancetype_enum',
};

const distinct = (all: readonly string[]): string[] => [...new Set(all)].sort(compareVersions);
const familyOf = (type: string): string => type.replace(/\..*/, '');

/** The EC2 types behind names, without serverless, bare metal and custom processors. */
function typesOf(names: readonly string[]): string[] {
  return names
    .map((name) => plainType(name).replace(/xl$/, 'xlarge'))
    .filter((type) => /^\w+\.(?:micro|small|medium|\d*x?large)$/.test(type));
}

function rulesFor(engine: string, schema: unknown): v.InferOutput<typeof Rules>['allOf'] {
  return v.parse(Rules, schema).allOf.filter((rule) => rule.if?.properties.Engine?.const === engine);
}

function byRegion(schema: unknown, namesIn: (part: unknown) => string[]): TypesByRegion {
  const parts = Object.entries(v.parse(v.record(v.string(), v.unknown()), schema)).filter(([name]) => /-\d$/.test(name));
  return new Map(parts.map(([region, part]) => [region, typesOf(namesIn(part))]));
}

function familiesOf(listed: TypesByRegion, regions: readonly string[]): Record<string, string> {
  const maskOf = (type: string): string =>
    regions.reduce((sum, region, index) => (listed.get(region)?.includes(type) ? sum + 2 ** index : sum), 0).toString(36);
  const sizeOf = (type: string): string => type.replace(/.*\./, '').replace('xlarge', 'x');
  const rowOf = (types: readonly string[]): string =>
    [...Map.groupBy(types, maskOf)].map(([mask, same]) => `${same.map(sizeOf).join()}=${mask}`).join(' ');
  return Object.fromEntries(
    [...Map.groupBy(distinct([...listed.values()].flat()), familyOf)].map(([family, types]) => [family, rowOf(types)]),
  );
}

function linesOf(engine: RdsEngineName, offered: readonly string[], read: Read): OfferTable['engines'][RdsEngineName] {
  const rules = (name: string): ReturnType<typeof rulesFor> => rulesFor(engine, read(`aws_rds_dbinstance/${name}`));
  const withdrawn = rules('engine_version_deprecated').flatMap((rule) => rule.if?.properties.EngineVersion?.enum ?? []);
  const versions = rules('engine_version')
    .flatMap((rule) => rule.then?.properties.EngineVersion?.enum ?? [])
    .filter((version) => !withdrawn.includes(version) && !version.includes('limitless') && version !== versionLine({ engine, version }));
  const classes = rules('db_instance_class');
  const lines = [...Map.groupBy(distinct(versions), (version) => versionLine({ engine, version }))].map(([line, own]) => {
    const names = classes
      .filter((rule) => own.some((version) => new RegExp(rule.if?.properties.EngineVersion?.pattern ?? '^$').test(version)))
      .flatMap((rule) => rule.then?.properties.DBInstanceClass?.enum ?? []);
    // The schema merges the classes of all engines that have the same version number. In 5.7, only Aurora has Graviton classes.
    const isOwn = (family: string): boolean => offered.includes(family) && !(engine === 'mysql' && line === '5.7' && /\dg/.test(family));
    const families = distinct(typesOf(names).map(familyOf)).filter(isOwn);
    return [line, { versions: own.join(' '), families: families.join(' ') }] as const;
  });
  // The schemas mark no version of SQL Server as withdrawn. Those versions have no classes.
  const oldest = lines.findIndex(([, { families }]) => families !== '');
  if (oldest < 0) throw new Error(`The schemas have no version of ${engine} with an instance class`);
  return Object.fromEntries(lines.slice(oldest));
}

/** Throws for a missing or damaged schema. */
export function offerTable(read: Read, date: string, releases: string): OfferTable {
  const classes = read('aws_rds_dbinstance/dbinstanceclass_enum');
  const classesOf = (engine: string): TypesByRegion =>
    byRegion(classes, (part) => rulesFor(engine, part).flatMap((rule) => rule.then?.properties.DBInstanceClass?.enum ?? []));
  const lists = [
    ...ENGINES.map((engine) => [engine, classesOf(engine)] as const),
    ...Object.entries(SERVICES).map(([service, file]) => [service, byRegion(read(file), (part) => v.parse(Values, part).enum)] as const),
  ];
  for (const [service, listed] of lists) if (!listed.get('us-east-1')?.length) throw new Error(`The schemas have no types of ${service}`);
  const regions = distinct(lists.flatMap(([, listed]) => [...listed.keys()]));
  if (!Number.isSafeInteger(2 ** regions.length)) throw new Error('A mask has no room for so many regions');
  const types = Object.fromEntries(lists.map(([service, listed]) => [service, familiesOf(listed, regions)]));
  return {
    source: `github.com/aws-cloudformation/cfn-lint (MIT-0), ${releases}`,
    date: v.parse(v.pipe(v.string(), v.isoDate()), date),
    regions: regions.join(' '),
    types,
    engines: Object.fromEntries(
      ENGINES.map((engine) => [engine, linesOf(engine, Object.keys(types[engine] ?? {}), read)]),
    ) as OfferTable['engines'],
  };
}
