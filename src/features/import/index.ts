import { counted, oneLine, shortList } from '../../base/index.js';
import { readCloudFormation } from './aws/cloudformation.js';
import { awsSystem } from './aws/system.js';
import { readCompose } from './containers/compose.js';
import { readKubernetes } from './containers/kubernetes.js';
import { unique } from './data.js';
import { borrowedCalls } from './deployments/borrowed-calls.js';
import { caveatOf, type Caveat } from './deployments/caveat.js';
import type { Choice } from './deployments/choose.js';
import { doubtRedundancy } from './deployments/development.js';
import { chooseSources } from './deployments/drawings.js';
import { addLaptopStores } from './deployments/outside-stores.js';
import { withParameters } from './deployments/parameters.js';
import { openValues, setAbsences, type OpenValue } from './design/assumptions.js';
import { settleCalls } from './design/calls.js';
import { environmentOf } from './design/environments.js';
import { setConsumerScaling } from './design/consumers.js';
import { flowsOf } from './design/flows.js';
import { setLoad, setPartitions } from './design/load.js';
import { mergeSystems } from './design/merge.js';
import { settleOwnMachines } from './own-machines.js';
import { isCall, withDrawnWrites, withoutPicture, withWords } from './design/picture.js';
import { printDesign } from './design/print.js';
import { nameServerSizes } from './design/server-words.js';
import { checkFlows, checkProperties, checkText } from './design/ranges.js';
import type { Reading } from './drawings/drawing.js';
import { DRAWING_FORMATS, readDrawing } from './drawings/index.js';
import { EvidenceSearch } from './evidence/index.js';
import { noContents, notingDisk } from './input/contents.js';
import { listingOnce, type Disk } from './input/disk.js';
import { findSources, type Format, type Source } from './input/sources.js';
import { checkLimit } from './limits.js';
import { foremost, type Question } from './questions.js';
import { withCleanNames, withoutSecrets } from './secrets/index.js';
import { readServerless } from './serverless/system.js';
import { readStructurizr } from './structurizr.js';
import { ImportError, leaveOut, newNotes, type Notes, type System } from './system.js';
import { TRACED_HEADING, tracedOf, type Traced } from './telemetry/observations.js';
import { readServiceGraph } from './telemetry/service-graph.js';
import { readTraces } from './telemetry/traces.js';
import { withoutForeignStores } from './telemetry/untraced-stores.js';
import { readTerraform } from './terraform/defaults.js';
import { readTerraformJson } from './terraform/plan.js';
import { terraformSystem } from './terraform/system.js';
import { readTerragrunt } from './terragrunt/modules.js';
import { unreadLines } from './unread/settings.js';
import { GivenVariables, HIDDEN, noteVariables, type Values } from './variables/given.js';
import { doubtOpenVariables, openVariables } from './variables/open.js';
import { PRODUCTION } from './deployments/stages.js';
import { Repository } from './evidence/repository.js';

export interface Imported extends Caveat {
  readonly text: string;
  /** The components of the sources, without the users that the import adds. */
  readonly components: readonly {
    readonly name: string;
    readonly kind: string;
    /** The description of the component in its source, such as an image or the address of a resource. */
    readonly origin: string;
  }[];
  readonly calls: readonly { readonly from: string; readonly to: string; readonly async: boolean }[];
  /** The arrows of drawings that are no calls. Absent without any. */
  readonly relations?: readonly { readonly from: string; readonly to: string }[];
  /** The names of the users that the import adds as the source of the load. */
  readonly addedUsers: readonly string[];
  /** The measured values of the traced flows. */
  readonly traced: Traced;
  /** The path that identifies the imported deployment of each folder. */
  readonly deployments: readonly string[];
  /** The arguments that import each of the others, and the environment of the design that it became. */
  readonly otherDeployments: readonly {
    readonly paths: readonly string[];
    /** The environment that the deployment became. Null when it became none. */
    readonly environment: string | null;
  }[];
  /** True when Helm and Kustomize were allowed to run. */
  readonly render: boolean;
  /** The given variables that the sources read, without secrets. */
  readonly variables: Readonly<Record<string, string>>;
  /** The files that were read. */
  readonly read: readonly string[];
  /** The notes at the start of `leftOut`: descriptions of the system that were seen and not read. */
  readonly notRead: readonly string[];
  /** The notes about parts of the sources that the design lacks. */
  readonly leftOut: readonly string[];
  /** The settings about zones, scaling, sizes and timeouts that were not imported, after their components and places. */
  readonly unread: readonly string[];
  /** The assumed values that matter most. */
  readonly assumptions: readonly OpenValue[];
  /** The texts of `openQuestions`. */
  readonly questions: readonly string[];
  /** All open questions, the most important first. The design has at most five. */
  readonly openQuestions: readonly Question[];
  /** The files in folders that could not be read. They are also in `leftOut`. */
  readonly unreadable: Notes['unreadable'];
}

export interface ImportOptions {
  readonly title?: string | undefined;
  /** True when the title of a drawing does not replace `title`. */
  readonly keepsTitle?: boolean;
  readonly reading?: Reading;
  /** The `deployments` of an earlier import, which are chosen again. */
  readonly deployments?: readonly string[] | undefined;
  readonly variables?: Values;
}

/** The sources describe no component. */
export class NothingFound extends ImportError {
  constructor(
    message: string,
    readonly unreadable: Notes['unreadable'],
  ) {
    super(message);
  }
}

/** Reads files and folders, and writes the design that they describe. Throws an `ImportError` when they describe none. Fills `contents`. */
export function importSystem(paths: readonly string[], disk: Disk, contents = noContents(), options: ImportOptions = {}): Imported {
  const isPath = (word: string): boolean => {
    const path = word.replace(/(?::\d+)?[`:;,.?]*$/, '');
    return paths.includes(path) || disk.kind(path) !== null;
  };
  const shown = (message: string): string => oneLine(withoutSecrets(message, isPath));
  const notes = newNotes(contents);
  const unreadable = (): Notes['unreadable'] => notes.unreadable.map(({ path, message }) => ({ path, message: shown(message) }));
  const given = new GivenVariables(options.variables);
  try {
    const { ranked, ...design } = designOf(paths, { ...listingOnce(disk), variables: given }, notes, options, shown);
    // The sources have declared a value secret after it was read, so it can be in the result.
    if (given.secrets.size > 0) {
      const variables = new Map([...given.values].map(([name, value]) => [name, given.secrets.has(name) ? HIDDEN : value]));
      return importSystem(paths, disk, contents, { ...options, variables });
    }
    const openQuestions = ranked.map(({ text, files, ...rest }) => ({
      ...rest,
      text: shown(text),
      files: files.filter(isPath).map((file) => shown(file) + (disk.kind(file) === 'folder' ? '/' : '')),
    }));
    return {
      ...design,
      render: disk.render !== undefined,
      unread: design.unread.map(shown),
      read: [...notes.read].map(shown),
      notRead: [...notes.notRead].map(shown),
      leftOut: [...notes.notRead, ...notes.leftOut].map(shown),
      questions: openQuestions.map(({ text }) => text),
      openQuestions,
      unreadable: unreadable(),
    };
  } catch (error) {
    // The named limits cover the evaluation. Other input can still exceed the stack, such as a list of a million addresses.
    if (error instanceof RangeError)
      throw new ImportError(
        `${shortList(paths)}: a list or a text exceeds the limit of the JavaScript engine; import a part of the sources`,
      );
    if (error instanceof NothingFound) throw new NothingFound(shown(error.message), unreadable());
    throw error instanceof ImportError ? new ImportError(shown(error.message)) : error;
  }
}

/** The systems of some sources. The formats that are closest to production come first, and take precedence. */
function readSources(sources: readonly Source[], disk: Disk, notes: Notes, reading: Reading = 'inferred'): System[] {
  const byFormat = Map.groupBy(sources, ({ format }) => format);
  const read = (format: Format, reader: (found: readonly Source[]) => System | System[]): System[] => {
    const found = byFormat.get(format);
    return found ? [reader(found)].flat().map(withCleanNames) : [];
  };
  const variables = byFormat.get('Terraform variables')?.map(({ path }) => path) ?? [];
  for (const [format, found] of byFormat) notes.read.add(`${format}: ${shortList(unique(found.map(({ path }) => path)), 4)}`);
  if (variables.length > 0 && !byFormat.has('Terraform'))
    leaveOut(notes, `${shortList(variables, 3)} has only variables`, 'name the folder of the .tf files too');
  return [
    ...read('Terraform JSON', (found) => found.map((each) => terraformSystem(readTerraformJson(each, notes), notes))),
    ...read('Terraform', (found) => readTerraform(found, variables, disk, notes)),
    ...read('Terragrunt', (found) => terraformSystem(readTerragrunt(found, disk, notes), notes)),
    ...read('Serverless Framework', (found) => readServerless(found, disk, notes)),
    ...read('CloudFormation', (found) => {
      // A file of resources that a service includes looks like a template.
      const own = found.filter(({ path }) => !notes.included.has(path)).map((each) => withParameters(each, disk.variables, notes));
      return own.length === 0 ? [] : awsSystem(readCloudFormation(own, disk, notes), notes);
    }),
    ...read('Kubernetes', (found) => readKubernetes(found, disk, notes)),
    ...read('Docker Compose', (found) => readCompose(found, disk, notes)),
    ...read('Structurizr', (found) => found.map((each) => readStructurizr(each, notes, reading))),
    ...DRAWING_FORMATS.flatMap((format) =>
      read(format, (found) => found.flatMap((each) => readDrawing(format, each, disk, notes, reading))),
    ),
    ...read('Traces', (found) => readTraces(found, notes)),
    ...read('Service graph', (found) => readServiceGraph(found, notes)),
  ];
}

/** The design. The notes and errors of this function can still contain secrets. */
function designOf(
  paths: readonly string[],
  files: Disk & { readonly variables: GivenVariables },
  notes: Notes,
  { title, keepsTitle = false, reading = 'literal', deployments = [] }: ImportOptions,
  shown: (message: string) => string,
): Pick<
  Imported,
  | keyof Caveat
  | 'text'
  | 'traced'
  | 'unread'
  | 'assumptions'
  | 'components'
  | 'calls'
  | 'relations'
  | 'addedUsers'
  | 'deployments'
  | 'otherDeployments'
  | 'variables'
> & { readonly ranked: Question[] } {
  const found = findSources(paths, files, notes);
  const disk = { ...notingDisk(files, notes.contents.referenced), roots: paths };
  const given = files.variables;
  const diskWith = (values: Values): Disk => ({ ...disk, variables: new GivenVariables(values, given.secrets) });
  const choice = chooseSources(found, paths, deployments, readSources, diskWith(given.values), notes);
  const systems = readSources(choice.sources, { ...disk, variables: given }, notes, reading);
  const variables = noteVariables(given, choice.stage, notes);
  const search = new EvidenceSearch(paths, files, found);
  // A sketch leaves all values open, so it gets no question about them.
  const isDrawn = systems.every(({ drawing }) => drawing);
  const { system: merged, picture } = withoutPicture(mergeSystems(systems, isDrawn ? newNotes() : notes), systems);
  const isSketch = picture?.isSketch === true;
  const system = search.complete(merged, choice.stage, notes);
  const boxes = picture?.shapes.filter(({ kind }) => kind === 'box') ?? [];
  if (system.components.length + boxes.length === 0) throw nothingFound(paths, notes);
  checkLimit('components', system.components.length + boxes.length);
  const systemOf = ({ sources, stage }: Pick<Choice, 'sources' | 'stage'>, from: Disk, own = newNotes()): System => {
    const others = readSources(sources, from, own, reading);
    return search.complete(withoutPicture(mergeSystems(others, own), others).system, stage, own);
  };
  const isForProduction = (choice.stage ?? given.stage ?? PRODUCTION) === PRODUCTION;
  const open = isForProduction ? openVariables(given, new Repository(paths, files), files, notes) : [];
  const stageDefault = doubtOpenVariables(
    system,
    open,
    (values) => systemOf(choice, { ...files, roots: paths, variables: new GivenVariables(new Map([...given.values, ...values])) }),
    notes,
  );
  if (!isSketch && !choice.sources.some(({ format }) => format === 'Docker Compose'))
    system.calls.push(...borrowedCalls(system, choice.others));
  if (!isSketch) addLaptopStores(system, choice, notes);
  const calls = isSketch ? system.calls : withDrawnWrites(withoutForeignStores(settleCalls(system, notes), system.routes ?? []), picture);
  setConsumerScaling(system.components, calls);
  setAbsences(system.components);
  settleOwnMachines(system.components);
  const { development, caveat: written } = caveatOf(choice, [...system.components, ...boxes], paths, files, notes);
  const caveat = shown([stageDefault, written].filter(Boolean).join('. ')) || null;
  if (development) doubtRedundancy(system.components);
  const variants = choice.variants.flatMap((variant) => {
    const own = newNotes();
    const other = systemOf(variant, disk, own);
    addLaptopStores(other, choice, own);
    setConsumerScaling(other.components, settleCalls(other, own));
    setAbsences(other.components);
    settleOwnMachines(other.components);
    checkProperties(other.components);
    return environmentOf(variant.stage, variant.paths, system.components, other.components) ?? [];
  });
  const components = [...system.components];
  const flows = isSketch ? [] : flowsOf(components, calls, system.routes ?? [], notes);
  const period = systems.find((each) => each.observed === true && each.components.length > 0)?.period;
  if (!isSketch) {
    setLoad(components, flows, period, notes);
    setPartitions(calls);
  }
  checkProperties(components);
  checkFlows(flows);
  const environments = nameServerSizes(components, variants);
  const drawn = picture && withWords(components, flows, picture);
  const heading = {
    title: keepsTitle ? title : (picture?.title ?? title),
    stage: choice.stage,
    environments,
    caveat,
    drawn,
  };
  const { text, nameOf } = printDesign(components, flows, heading);
  const relations = drawn?.lines.filter((line) => !isCall(line)).map(({ from, to }) => ({ from: nameOf(from), to: nameOf(to) })) ?? [];
  checkText(text);
  return {
    text,
    traced: tracedOf(new Map(flows.flatMap((flow) => (flow.route ? [[nameOf(flow), flow.route]] : []))), period, nameOf),
    variables,
    ranked: notes.questions.ranked({ components: system.components, calls }),
    development,
    caveat,
    assumptions: openValues(text, components, flows, nameOf),
    components: [...system.components, ...boxes].map((each) => ({ name: nameOf(each), kind: each.kind, origin: each.origin })),
    calls: calls.map(({ from, to, async = false }) => ({ from: nameOf(from), to: nameOf(to), async })),
    ...(relations.length > 0 && { relations }),
    addedUsers: components.filter((each) => each.kind === 'users' && !system.components.includes(each)).map(nameOf),
    unread: unreadLines(notes, components, nameOf),
    deployments: choice.chosen,
    otherDeployments: choice.others.map(({ paths: own, stage }) => ({
      paths: own,
      environment: environments.find((each) => each.name === stage && own.every((path) => each.paths.includes(path)))?.name ?? null,
    })),
  };
}

function nothingFound(paths: readonly string[], { remedies: [first], notRead, unreadable }: Notes): NothingFound {
  if (notRead.size > 0) return new NothingFound([...notRead].slice(0, 3).join('. '), unreadable);
  const formats =
    'name files of Docker Compose, Kubernetes, Terraform, CloudFormation or Structurizr, drawings, traces, or service-graph metrics';
  return new NothingFound(first?.hasLine ? first.text : `no components in ${shortList(paths)}: ${first?.text ?? formats}`, unreadable);
}

/** Paths as the words of a command. */
export function commandWords(paths: readonly string[]): string {
  return paths.map((path) => (/^[\p{L}\d_./:@+,=\\-]+$/u.test(path) ? path : `"${oneLine(path).replace(/["$`]/g, '\\$&')}"`)).join(' ');
}

/** The summary of an import, as lines. The first line has the numbers. `design` is the file that has the unedited text. */
export function summaryOf(imported: Imported, design?: string): string[] {
  const { components, calls, read, notRead, otherDeployments, leftOut, assumptions, openQuestions } = imported;
  const users =
    imported.addedUsers.length > 0 ? `, plus the assumed users ${shortList(imported.addedUsers.map((name) => `"${name}"`))}` : '';
  const relations = imported.relations ? `, with ${counted(imported.relations.length, 'relation')}` : '';
  const most = 15;
  const asked = foremost(openQuestions);
  const more = (count: number): string[] => (count > 0 ? [`and ${count} more; \`spandrel import --format json\` lists all`] : []);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...[...lines.slice(0, most), ...more(lines.length - most)].map((line) => `  ${line}`)];
  return [
    `${counted(components.length, 'component')} and ${counted(calls.length, 'call')}${relations}${users}${imported.caveat === null ? '' : `. ${imported.caveat}`}`,
    ...section(TRACED_HEADING, imported.traced.headlines),
    ...section('Not read', notRead),
    ...section('Open questions', [
      ...asked.map(({ text, files }) => (files.length > 0 ? `${text} See ${files.join(', ')}` : text)),
      ...more(openQuestions.length - asked.length),
    ]),
    ...section('Read', read),
    ...section(
      'Other deployments',
      otherDeployments.map(
        ({ paths, environment }) =>
          `spandrel import ${imported.render ? '--render ' : ''}${commandWords(paths)}${environment === null ? '' : `  # the environment ${environment} of this design`}`,
      ),
    ),
    ...section('Left out', leftOut.slice(notRead.length)),
    ...section('Settings that are not imported', imported.unread),
    ...section(
      'Fill in first',
      design === undefined ? [] : assumptions.map(({ line, text }) => `${design === '-' ? 'line ' : `${design}:`}${line}  ${text}`),
    ),
  ];
}
