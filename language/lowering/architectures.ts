import { DocumentState, type LangiumDocuments, type LangiumParser } from 'langium';
import type { Architecture, Environment, Finding, Variant } from '../../src/model/index.js';
import type { Kinds } from '../references/kinds.js';
import type { ArchScopeProvider } from '../references/scope-provider.js';
import type { SymbolProvider } from '../references/symbol-provider.js';
import type { Evaluation } from '../types/evaluate.js';
import type { ConstantValues } from '../types/evaluation-context.js';
import type { Types } from '../types/types.js';
import type { ErrorPlaces } from '../validation/damage.js';
import { checkBodies, checkNameConflicts, checkKinds } from '../validation/declarations.js';
import { checkEnvironments } from '../validation/environments.js';
import { checkEscapes } from '../validation/escapes.js';
import { findingsOfFailedImports } from '../validation/failed-imports.js';
import { checkImports } from '../validation/imports.js';
import { findingsOfCompleteStatements } from '../validation/complete-statements.js';
import { checkNames } from '../validation/names.js';
import { Report } from '../validation/report.js';
import { checkSyntax } from '../validation/syntax.js';
import { checkUnusedConstants } from '../validation/unused-constants.js';
import type { ArchDocument } from '../workspace/imports.js';
import type { ResultCache } from '../workspace/result-cache.js';
import type { Catalogues } from './catalogue.js';
import { Constants } from './constants.js';
import { lower } from './lower.js';
import { StatementCache } from './incremental.js';
import { errorsElsewhere, type EnvironmentErrors } from './other-environments.js';
import { assignedConstants, environmentsOf } from './overrides.js';
import { withConstantsOfScenarios } from './scenario-constants.js';
import { SetConstants } from './set-constants.js';
import { applySuppressions } from './suppressions.js';
import { validPartOf } from './valid-part.js';
import { checkEndpoints } from '../validation/endpoints.js';
import { LinkedCache } from '../workspace/links.js';

/** The result of loading a file: its architecture, or the errors that prevent one. */
export interface LoadResult {
  /** Null when the file or one of its imports has an error. */
  readonly architecture: Architecture | null;
  /** The findings of the file and of its imports. Each names its file. */
  readonly findings: readonly Finding[];
}

/** The usable rest of a file with errors. Only an editor reads it. */
export interface Remains {
  /** Null for a file without errors, and for one without a valid part. */
  readonly validPart: Architecture | null;
  /** True when the file or one of its imports has a syntax error. */
  readonly hasSyntaxErrors: boolean;
  /** The values of the constants, also in a file with errors. Absent when no statement could be read. */
  readonly constants?: ConstantValues;
}

interface Loaded extends Remains {
  readonly result: LoadResult;
}

interface Services {
  readonly cache: ResultCache;
  readonly documents: LangiumDocuments;
  readonly symbolProvider: SymbolProvider;
  readonly kinds: Kinds;
  readonly types: Types;
  readonly scopes: ArchScopeProvider;
  readonly evaluation: Evaluation;
  readonly catalogues: Catalogues;
  readonly parser: () => LangiumParser;
}

/** Checks and lowers linked files. Both happen in one pass, because a file has an architecture only when it has no errors. */
export class Architectures {
  /** The environment that an editor shows, for all files that have it. Files must be built again after a change. */
  chosenEnvironment: string | null = null;
  private readonly statementCache = new StatementCache();
  private readonly environments = new LinkedCache<readonly Environment[]>();
  private readonly fileChecks = new LinkedCache<{ hasPassed: boolean }>();
  private readonly lastShown = new WeakMap<ArchDocument, { readonly environment: string | undefined; readonly loaded: Loaded }>();

  constructor(private readonly services: Services) {}

  /** The result is cached until the workspace changes. */
  of(document: ArchDocument, variant?: Variant): LoadResult {
    return (variant ? this.loaded(document, variant) : this.shown(document)).result;
  }

  remainsOf(document: ArchDocument): Remains {
    return this.shown(document);
  }

  /** The environments of a file and of its imports, also while they have errors. */
  environmentsOf(document: ArchDocument): readonly Environment[] {
    const { symbolProvider } = this.services;
    return this.environments.get(document, () => environmentsOf([...symbolProvider.of(document).documents.slice(1), document]));
  }

  shownVariant(document: ArchDocument): Variant {
    const environment = this.chosenEnvironment;
    return environment !== null && this.environmentsOf(document).some(({ name }) => name === environment) ? { environment } : {};
  }

  /** The errors that only other environments than the shown one have. Null until `checkNextEnvironment` has checked them all. */
  errorsInOtherEnvironments(document: ArchDocument): readonly Finding[] | null {
    const { unchecked, checked } = this.otherEnvironments(document);
    if (unchecked.length > 0) return null;
    return checked.length === 0 ? [] : errorsElsewhere(this.of(document).findings, checked);
  }

  /** Checks one more environment that is not shown. The base design counts as one. False when all are checked. */
  checkNextEnvironment(document: ArchDocument): boolean {
    const { unchecked, checked } = this.otherEnvironments(document);
    const variant = unchecked.shift();
    if (!variant) return false;
    const errors = this.load(document, variant).result.findings.filter(({ severity }) => severity === 'error');
    checked.push({ environment: variant.environment, errors });
    return true;
  }

  private otherEnvironments(document: ArchDocument): { readonly unchecked: Variant[]; readonly checked: EnvironmentErrors[] } {
    const shown = this.shownVariant(document).environment;
    return this.services.cache.get(`other environments than ${shown ?? ''}`, document, () => {
      const all: Variant[] = [{}, ...this.environmentsOf(document).map(({ name }) => ({ environment: name }))];
      return { unchecked: all.filter(({ environment }) => environment !== shown), checked: [] };
    });
  }

  /** A validated file keeps its result during edits of files that it does not import, so it is neither lowered nor solved again. */
  private shown(document: ArchDocument): Loaded {
    const variant = this.shownVariant(document);
    const last = this.lastShown.get(document);
    if (last && last.environment === variant.environment && document.state === DocumentState.Validated) return last.loaded;
    const loaded = this.loaded(document, variant);
    this.lastShown.set(document, { environment: variant.environment, loaded });
    return loaded;
  }

  private loaded(document: ArchDocument, variant: Variant): Loaded {
    return this.services.cache.get(`architecture ${JSON.stringify(variant)}`, document, () => this.load(document, variant));
  }

  private load(document: ArchDocument, variant: Variant): Loaded {
    const { symbolProvider, kinds, types, scopes, evaluation, catalogues, documents: all } = this.services;
    const symbols = symbolProvider.of(document);
    // Imports come first. A file of the library is checked alone.
    const documents = symbols.documents.length > 0 ? [...symbols.documents.slice(1), document] : [document];
    const [syntax, imports, report] = [new Report(), new Report(), new Report()];
    const broken = new Map<ArchDocument, ErrorPlaces>();
    for (const each of documents) {
      const places = checkSyntax(each, { symbols, kinds, types }, syntax);
      if (places) broken.set(each, places);
    }
    for (const each of documents) checkImports(each, all, imports);
    const ofFailedImports = findingsOfFailedImports(syntax.findings, imports.findings, documents);
    report.addAll(ofFailedImports ?? [...syntax.findings, ...imports.findings]);
    const hasSyntaxErrors = broken.size > 0;
    if (broken.has(document) && document.parseResult.value.elements.length === 0)
      return { result: { architecture: null, findings: report.findings }, validPart: null, hasSyntaxErrors };
    // A broken statement can hide the declaration of a name. So until the syntax is correct, only those other findings are reported that
    // are certain.
    const otherFindings = hasSyntaxErrors || ofFailedImports ? new Report() : report;
    checkNameConflicts(documents, otherFindings);
    for (const each of documents) {
      checkKinds(each, symbols, kinds, types, otherFindings);
      // When all names are known, these checks do not depend on the importing file.
      const checks = this.fileChecks.get(each, () => ({ hasPassed: false }));
      if (checks.hasPassed) continue;
      const before = otherFindings.count;
      checkNames(each, { symbols, kinds, types, scopes }, otherFindings);
      checkBodies(each, scopes, kinds, otherFindings);
      checks.hasPassed = otherFindings.count === before && !otherFindings.isFull && !each.references.some(({ error }) => error);
    }
    checkEndpoints(documents, scopes, otherFindings);
    checkEnvironments(document, documents, variant, otherFindings);
    const set = new SetConstants(variant.set ?? [], document, symbols, this.services.parser, otherFindings);
    const assigned = assignedConstants({ documents, variant, symbolProvider, report: otherFindings });
    const constants = new Constants(documents, [...assigned, ...set.overrides], evaluation, otherFindings);
    set.reportErrors();
    const { statementCache } = this;
    const shared = { document, documents, variant, symbols, symbolProvider, kinds, types, scopes, evaluation };
    const context = { ...shared, constants, report: otherFindings, statementCache };
    const architecture = withConstantsOfScenarios(lower(context, catalogues), context, (overrides, own) => {
      // A scenario changes the values that the environment and `set` have given.
      const changed = new Constants(documents, [...assigned, ...set.overrides, ...overrides], evaluation, own);
      return { changed: lower({ ...context, constants: changed, report: own }, catalogues), constants: changed };
    });
    if (hasSyntaxErrors && !ofFailedImports) report.addAll(findingsOfCompleteStatements(otherFindings.findings, broken, documents));
    // A path with backslashes has an error with a better fix.
    if (!report.hasErrors) for (const each of documents) checkEscapes(each, report);
    // A statement with an error may be the one that uses a constant.
    if (!report.hasErrors) checkUnusedConstants(document, documents, report);
    if (!report.hasErrors) return { result: applySuppressions(report.findings, architecture), validPart: null, hasSyntaxErrors, constants };
    // A full report can lack the error that makes the design unusable.
    const validPart = otherFindings.isFull ? null : validPartOf(architecture, otherFindings.findings);
    return { result: { architecture: null, findings: report.findings }, validPart, hasSyntaxErrors, constants };
  }
}
