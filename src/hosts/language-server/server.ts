import type { CancellationToken, Connection } from 'vscode-languageserver';
import { firstOf } from '../../features/checks/first-findings.js';
import { hostLanguage, type LanguageHost } from '../../../language/services/host.js';
import { createLanguageServices } from '../../../language/services/module.js';
import { watchedFiles } from '../../../language/services/outside-files.js';
import { diagnosticOf } from '../../../language/validation/validator.js';
import type { ExportPool } from './simulation/export-job.js';
import { wholeGraph, flowDetail } from '../../api/draw/graph.js';
import { objectivesOf, withSharedPictures } from '../../features/diagram/index.js';
import { LIBRARY } from '../../catalogue/contracts/generated/library.js';
import { metricList } from '../../features/report/index.js';
import { capacityHoverOf } from './capacity/hover.js';
import { addCapacity } from './capacity/request.js';
import { CapacityTables } from './capacity/tables.js';
import { addComparisons } from './review/comparisons.js';
import { OBJECTIVES, type ObjectivesResult } from '../../protocol/confirmation.js';
import { connectConfirmation } from './confirmation/connect.js';
import type { Confirmation, Verdicts } from './confirmation/index.js';
import { addDesignFiles } from './files/design-files.js';
import { addLibrary } from './files/library-texts.js';
import { designHash } from './designs/design-snapshot.js';
import { createDesignStore, currentDesign, type DesignStore } from './designs/design-store.js';
import type { AnalysisCache } from './designs/analysis-cache.js';
import { detailsOf, paletteOf, writtenFlows } from './designs/details.js';
import { CHOOSE_ENVIRONMENT, ENVIRONMENTS, type ChooseEnvironmentParams, type EnvironmentsResult } from '../../protocol/environments.js';
import { createInsight } from './designs/insight.js';
import { createSeveritySettings, isConfiguration, type SeveritySettings } from './designs/severity-settings.js';
import { objectivesResult } from './designs/objectives.js';
import { addOptimize, type OptimizeSources } from './optimize/optimize-requests.js';
import { addRisks } from './optimize/risk-requests.js';
import { addList } from './list/requests.js';
import { addObstacles } from './obstacles/requests.js';
import { addOptions } from './options/options-requests.js';
import * as protocol from '../../protocol/designs.js';
import { addSimulation } from './simulation/simulation-request.js';
import { addReport } from './simulation/report-request.js';
import { addFixRequests, connectSuggestions } from './optimize/suggestions.js';
import { addWhatIf } from './what-if/requests.js';
import { totalOf } from '../../features/what-if/summary.js';
import { isDeepEqual, contentHash } from '../../base/index.js';
import { declarationAt, declaredId, isSketch, type Architecture, type Expectation, type Span } from '../../model/index.js';
import { systemOf } from './designs/parts.js';
import type { ServerHost } from './server-host.js';
import { signalOf } from './signal.js';

/** Serves the language server protocol and the requests of `protocol.ts` on a connection, until the client ends it. */
export function startServer(
  connection: Connection,
  {
    files,
    readableRoot,
    simulations,
    confirmations,
    reports,
    exports: exportPool,
    comparisons,
    searches,
    riskFixes,
    suggestions,
    trials,
    obstacles,
    whatIfs,
    capacities,
    options,
    rulePage,
    analysisCache,
  }: ServerHost,
): { readonly client: () => protocol.ClientOptions } {
  const log = (message: string): void => {
    connection.console.error(message);
  };
  const analyses = analysisCache(log);
  analyses.prepare();
  const severitySettings = createSeveritySettings({
    read: (uri) => language.readText(uri),
    settings: (file) => language.settings(file, 'arch.checks.severity'),
    publish: (uri, findings) => void connection.sendDiagnostics({ uri, diagnostics: findings.map(diagnosticOf) }),
  });
  const client = (): protocol.ClientOptions => Object(language.clientOptions()) as protocol.ClientOptions;
  const services = createLanguageServices(
    {
      library: LIBRARY,
      insight: {
        ...createInsight(analyses, () => confirmation, client),
        capacity: (architecture, subject) => capacityHoverOf(architecture, subject, capacityTables, confirmation),
        severityPolicy: severitySettings.policyFor,
        expectationFixes: (...request) => advice.expectationFixes(...request),
        deferredFix: (...request) => advice.deferredFix(...request),
        pricedFixes: (...request) => advice.pricedFixes(...request),
      },
    },
    {
      connection,
      files: watchedFiles(
        files(() => language.readableFolders()),
        (folder, pattern) => {
          language.watch(folder, pattern);
        },
      ),
    },
  );
  const language: LanguageHost = hostLanguage(services, readableRoot);
  const designs = createDesignStore(language, (uri, version) => {
    const params: protocol.ChangedParams = { uri, version };
    void connection.sendNotification(protocol.CHANGED, params);
  });
  const confirmation: Confirmation = connectConfirmation(connection, { language, designs, analyses, client, createPool: confirmations });
  const capacityTables: CapacityTables = new CapacityTables({ language, designs, analyses, createPool: capacities, log });
  const advice: ReturnType<typeof connectSuggestions> = connectSuggestions(connection, language, confirmation, suggestions);
  language.onDeleted((uri) => void connection.sendNotification(protocol.REMOVED, { uri }));
  language.onEdited(() => {
    analyses.prepare();
  });
  // The findings about a design are published when it has been solved, after those about its text.
  language.onBuilt(({ uri, shown }) => {
    if (shown?.architecture.file !== uri || analyses.get(shown.architecture)) return;
    void analyses.replace(shown.architecture).then((analysis) => {
      if (analysis && designs.shown(uri)?.architecture === shown.architecture) return language.publish(uri);
      return undefined;
    });
  });
  analyses.onEarlyFindings((architecture) => {
    const design = designs.get(architecture.file);
    if (design?.architecture === architecture && !design.stale) void language.publish(architecture.file);
  });
  addDesignRequests(connection, language, designs, analyses, confirmation, severitySettings);
  addLibrary(connection, language, rulePage);
  addEnvironments(connection, language);
  addDesignFiles(connection, language, designs, severitySettings);
  language.onEnvironmentChange((changed) => {
    if (changed !== 'settings' && !changed.files.some(isConfiguration)) return;
    severitySettings.reload();
    void language.revalidateAll();
  });
  addSimulation(connection, language, designs, analyses, simulations, confirmation);
  addExport(connection, language, designs, exportPool, severitySettings);
  const sources: OptimizeSources = {
    design: async (uri, token) => {
      await language.waitUntilAnalysed(uri, token);
      const current = currentDesign(uri, language, designs);
      return current.ok ? { ...current, text: designs.get(uri)?.text ?? '' } : current;
    },
    solved: async (architecture) => (await analyses.compute(architecture))?.results ?? null,
    severities: severitySettings.severitiesFor,
    folders: () => language.readableFolders(),
    signalOf,
  };
  addOptimize(connection, searches, sources);
  addReport(connection, { language, sources, analyses, severities: severitySettings, reports });
  addRisks(connection, riskFixes, sources, (uri) => language.texts(uri));
  addFixRequests(connection, language, (uri) => currentDesign(uri, language, designs), advice);
  addList(connection, { language, sources, analyses, verdicts: confirmation, severities: severitySettings, advice, suggestions, trials });
  addObstacles(connection, { language, sources, verdicts: confirmation, settings: severitySettings, pool: obstacles });
  addCapacity(connection, sources, capacityTables);
  const stopComparisons = addComparisons(connection, language, designs, comparisons);
  const stopWhatIfs = addWhatIf(connection, { language, designs, analyses, verdicts: confirmation, createPool: whatIfs });
  const stopOptions = addOptions(connection, language, severitySettings, options);
  connection.onShutdown(() => {
    stopOptions();
    stopWhatIfs();
    stopComparisons();
    confirmation.dispose();
    searches.dispose();
    riskFixes.dispose();
    suggestions.dispose();
    trials.dispose();
    obstacles.dispose();
    capacityTables.dispose();
    simulations.dispose();
    reports.dispose();
    exportPool.dispose();
    analyses.dispose();
  });
  language.listen();
  return { client };
}

function addDesignRequests(
  connection: Connection,
  language: LanguageHost,
  designs: DesignStore,
  analyses: AnalysisCache,
  verdicts: Verdicts,
  severitySettings: SeveritySettings,
): void {
  connection.onRequest(
    protocol.DIAGRAM,
    async ({ uri, view, file = uri }: protocol.DiagramParams, token: CancellationToken): Promise<protocol.DiagramResult> => {
      await language.waitUntilAnalysed(uri, token);
      const design = designs.shown(uri);
      const errors = designs.errors(uri).map(({ message, source }) => ({ message, place: placeOf(source) }));
      if (!design) return { graph: null, stale: false, partial: false, errors, objectives: [], cost: null, hash: '', views: [] };
      const { stale, partial } = design;
      const solved = await analyses.compute(design.architecture);
      const ranged = solved && { ...solved, results: verdicts.ranged(design.architecture) ?? solved.results };
      const analysis = ranged ? verdicts.apply(design.architecture, ranged) : { results: null, findings: [] };
      const { apply } = await severitySettings.policyFor(language.designOf(uri));
      // The findings of a partial design would follow from its errors.
      const findings = partial ? [] : apply(analysis.findings, design.architecture);
      const graph = withSharedPictures(wholeGraph({ ...analysis, architecture: design.architecture, findings }, { view }));
      const objectives = objectivesOf(design.architecture, analysis.results);
      const cost =
        analysis.results && !partial && !isSketch(design.architecture) ? totalOf(design.architecture, analysis.results).text : null;
      const views = design.architecture.views.map(titled);
      const system = systemOf(design.architecture, file);
      const first = firstOf(findings, design.architecture);
      return {
        graph,
        stale,
        partial,
        errors,
        objectives,
        cost,
        ...(first.length > 0 && { firstFindings: first }),
        hash: contentHash(graph),
        views,
        ...(system !== null && { system }),
      };
    },
  );

  connection.onRequest(protocol.FLOW, async ({ uri, flow }: protocol.FlowParams, token: CancellationToken) => {
    await language.waitUntilAnalysed(uri, token);
    const architecture = designs.shown(uri)?.architecture;
    const solved = architecture?.flows.some(({ name }) => name === flow) ? await analyses.compute(architecture) : null;
    return architecture && solved
      ? flowDetail({ architecture, results: verdicts.overruled(architecture, verdicts.apply(architecture, solved).results) }, flow)
      : null;
  });

  connection.onRequest(protocol.SOURCE, async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<string | null> => {
    await language.waitUntilBuilt(uri, token);
    const design = designs.shown(uri);
    return design && !design.partial ? design.text : null;
  });

  connection.onRequest(protocol.DESIGN, async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<string> => {
    await language.waitUntilBuilt(uri, token);
    return language.designOf(uri);
  });

  connection.onRequest(protocol.DESIGN_HASH, async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<string | null> => {
    await language.waitUntilBuilt(uri, token);
    const design = designs.get(uri);
    return design && designHash(design.architecture);
  });

  connection.onRequest(
    protocol.COMPONENT_AT,
    async ({ uri, line, character }: protocol.ComponentAtParams, token: CancellationToken): Promise<protocol.ComponentAtResult> => {
      await language.waitUntilBuilt(uri, token);
      const component = language.componentAt(uri, { line, character });
      return component === null ? null : { component };
    },
  );

  connection.onRequest(
    protocol.LOCATE,
    async ({ uri, component }: protocol.LocateParams, token: CancellationToken): Promise<protocol.LocateResult> => {
      await language.waitUntilBuilt(uri, token);
      const design = designs.shown(uri);
      const place = design && declarationAt(design.architecture, component)?.nameSource;
      if (!place) return null;
      if (!design.stale) return placeOf(place);
      // The position in the earlier text may have changed.
      const range = language.nameRange(place.file, declaredId(component));
      return range && { uri: place.file, range };
    },
  );

  connection.onRequest<protocol.EditResult, unknown>(
    protocol.EDIT,
    async ({ uri, change }: protocol.EditParams, token: CancellationToken): Promise<protocol.EditResult> => {
      await language.waitUntilBuilt(uri, token);
      const current = currentDesign(uri, language, designs);
      return current.ok ? language.edit(change, current.architecture) : current;
    },
  );

  connection.onRequest(
    protocol.DETAILS,
    async ({ uri, component }: protocol.DetailsParams, token: CancellationToken): Promise<protocol.Details | null> => {
      await language.waitUntilAnalysed(uri, token);
      const design = designs.shown(uri);
      if (!design) return null;
      return detailsOf(
        design.architecture,
        verdicts.overruled(design.architecture, (await analyses.compute(design.architecture))?.results),
        component,
      );
    },
  );

  connection.onRequest(
    protocol.METRICS,
    async ({ uri, subject }: protocol.MetricsParams, token: CancellationToken): Promise<protocol.MetricsResult> => {
      await language.waitUntilAnalysed(uri, token);
      const design = designs.shown(uri);
      return design
        ? metricList(verdicts.overruled(design.architecture, (await analyses.compute(design.architecture))?.results), subject)
        : [];
    },
  );

  connection.onRequest(
    protocol.PALETTE,
    async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<protocol.PaletteResult> => {
      await language.waitUntilBuilt(uri, token);
      const design = designs.shown(uri);
      return design ? { kinds: paletteOf(design.architecture), flows: writtenFlows(design.architecture) } : { kinds: [], flows: [] };
    },
  );

  connection.onRequest(
    protocol.OUTLINE,
    async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<protocol.OutlineResult> => {
      await language.waitUntilBuilt(uri, token);
      const architecture = designs.get(uri)?.architecture;
      const expected = (scenario: string | null, expectations: readonly Expectation[]): protocol.OutlineResult['expectations'] =>
        expectations.map(({ text, source }) => ({ text, scenario, place: placeOf(source) }));
      return {
        name: architecture?.name ?? '',
        scenarios: architecture?.scenarios.map((each) => ({ ...titled(each), place: placeOf(each.nameSource) })) ?? [],
        flows: architecture?.flows.map(titled) ?? [],
        views: architecture?.views.map(titled) ?? [],
        // An expectation is a test of the main file only.
        expectations:
          architecture?.file === uri
            ? [
                ...expected(null, architecture.expectations),
                ...architecture.scenarios.flatMap(({ name, expectations }) => expected(name, expectations)),
              ]
            : [],
        // Only errors in the text count. An overloaded design is an error that a simulation helps to understand.
        errors: currentDesign(uri, language, designs).ok ? 0 : language.errorCount(language.designOf(uri)),
      };
    },
  );

  connection.onRequest(OBJECTIVES, async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<ObjectivesResult> => {
    await language.waitUntilAnalysed(uri, token);
    const design = designs.get(uri);
    if (!design || design.stale) return { errors: designs.errors(uri).length, hash: null, objectives: [], scenarios: [], isPending: false };
    await Promise.all([analyses.compute(design.architecture), verdicts.ready(design.architecture)]);
    return objectivesResult(design.architecture, verdicts);
  });
}

function addExport(
  connection: Connection,
  language: LanguageHost,
  designs: DesignStore,
  pool: ExportPool,
  settings: SeveritySettings,
): void {
  // The editor asks for the same draft and the same judgement before and after its questions.
  const answers = new Map<unknown, { architecture: Architecture; params: protocol.ExportParams; result: protocol.ExportResult }>();
  connection.onRequest<protocol.ExportResult, unknown>(
    protocol.EXPORT,
    async ({ run = '', ...asked }: protocol.ExportParams, token: CancellationToken): Promise<protocol.ExportResult> => {
      await language.waitUntilBuilt(asked.uri, token);
      const { terraform, cdk, findings } = await settings.configurationFor(language.designOf(asked.uri));
      const error = findings.find(({ severity }) => severity === 'error');
      if (error && (asked.target === 'terraform' || asked.target === 'cdk'))
        return { ok: false, error: `.archrc.json has an error: ${error.message}` };
      const params = { ...asked, decisions: { ...asked.decisions, terraform, cdk } };
      const current = currentDesign(params.uri, language, designs);
      if (!current.ok) return current;
      const { architecture } = current;
      const last = answers.get(params.isDraft);
      if (last?.architecture === architecture && isDeepEqual(last.params, params)) return last.result;
      const report = (progress: object): void => void connection.sendNotification(protocol.PROGRESS, { run, ...progress });
      const outcome = await pool.run({ ...params, previous: params.previous ?? null, architecture }, report, signalOf(token));
      if (outcome.type !== 'done')
        return { ok: false, error: outcome.type === 'failed' ? `The export failed: ${outcome.error}` : 'The export was cancelled.' };
      answers.set(params.isDraft, { architecture, params, result: outcome.result });
      return outcome.result;
    },
  );
}

function addEnvironments(connection: Connection, language: LanguageHost): void {
  connection.onRequest(ENVIRONMENTS, async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<EnvironmentsResult> => {
    await language.waitUntilBuilt(uri, token);
    const { environments, shown } = language.environments(uri);
    return { environments: environments.map(titled), shown };
  });
  connection.onRequest(CHOOSE_ENVIRONMENT, ({ environment }: ChooseEnvironmentParams) => language.chooseEnvironment(environment));
}

function titled({ name, title }: protocol.Titled): protocol.Titled {
  return { name, title };
}

function placeOf({ file, start, end }: Span): protocol.Place {
  return { uri: file, range: { start, end } };
}
