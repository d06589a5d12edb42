// Import rules: a folder or a file may only import from layers below it, and never from its own layer.
const within = (group, ...rows) => rows.map((row) => row.map((folder) => `src/${group}/${folder}`));
const layers = [
  ['src/base'],
  ['src/model'],
  ...within('queueing', ['network'], ['solver', 'simulator']),
  ...within(
    'catalogue',
    ['providers'],
    ['contracts'],
    ['plan-parts', 'export-support'],
    ['aws-resources'],
    ['kinds'],
    ['plan'],
    ['aws-plan'],
    ['pricing'],
  ),
  ...within('analysis', ['compile'], ['measure'], ['judge'], ['probe']),
  ...within(
    'features',
    ['fixes/candidates'],
    ['fixes/record'],
    ['checks', 'report', 'diagram', 'export', 'import'],
    ['risks/(weaknesses|causes|table)'],
    ['risks/scorecard'],
  ),
  ['language'],
  ...within(
    'features',
    ['edits'],
    ['fixes/gate'],
    ['review', 'optimize', 'sweep', 'shards'],
    ['fixes/search', 'what-if', 'obstacles'],
    ['calibrate', 'options', 'rehearsal'],
  ),
  ['src/api'],
  ['src/protocol'],
  ...within('platform', ['store'], ['files', 'workers', 'rehearsal']),
  ...within('ui', ['controllers', 'markdown'], ['panels', 'workbench'], ['shared-page']),
  ...within('hosts', ['cli', 'language-server', 'vscode', 'playground', 'library', 'markdown-it', 'local-run'], ['mcp']),
];
// The parts of the export, in the same way. src/features/export/README.md describes them.
const exportParts = within(
  'features/export',
  ['output'],
  ['folder'],
  ['edits'],
  ['programs'],
  ['protections'],
  ['readme'],
  ['targets/exporter\\.ts'],
  ['targets/aws-parts', 'targets/monitoring'],
  ['targets/terraform', 'targets/cdk', 'targets/compose', 'targets/kubernetes', 'targets/k6'],
  ['targets/aws\\.ts'],
  ['migration'],
  ['judgement'],
  ['(index|load-exporter)\\.ts'],
);
const at = (folders) => `^(${folders.join('|')})(/|$)`;

const forbidUpward = (name, rows) =>
  rows.slice(0, -1).map((row, level) => ({
    name: `${name}-${level + 1}-imports-upwards`,
    severity: 'error',
    comment: 'A layer may only import from lower layers.',
    from: { path: at(row) },
    to: { path: at(rows.slice(level + 1).flat()) },
  }));
const forbidSideways = (rows) =>
  rows
    .filter((row) => row.length > 1)
    .flatMap((row) =>
      row.map((folder) => ({
        name: `${folder.replace('src/', '')}-imports-a-sibling`,
        severity: 'error',
        comment: 'Folders of one layer must not import each other. Shared code belongs in a lower layer.',
        from: { path: at([folder]) },
        to: { path: at(row.filter((other) => other !== folder)) },
      })),
    );

// The modules that run a use case. A host may import only their types.
const behindTheApi = [
  '^src/queueing/',
  '^src/features/(calibrate|import|fixes/search)/index\\.ts$',
  '^src/features/(edits/design-text|export/(draft|folder|index)|import/update/update|optimize/optimize|review/(compare|review)|sweep/sweep)\\.ts$',
];

// The program that exports contain. It runs on Node, with libraries of its own.
const standIn = '^src/features/export/programs/stand-in/program/';

module.exports = {
  forbidden: [
    ...forbidUpward('layer', layers),
    ...forbidUpward('export-part', exportParts),
    ...forbidSideways([...layers, ...exportParts]),
    {
      name: 'export-file-without-a-part',
      severity: 'error',
      from: {},
      to: { path: '^src/features/export/', pathNot: at(exportParts.flat()) },
    },
    { name: 'folder-without-a-layer', severity: 'error', from: {}, to: { path: '^src/', pathNot: at(layers.flat()) } },
    {
      name: 'analysis-is-imported-by-its-indexes',
      severity: 'error',
      comment: 'Export the name from the index.ts of its stage. Only `import()` names a file, so that it loads no more than that.',
      from: { pathNot: '^src/analysis/' },
      to: { path: '^src/analysis/', pathNot: '^src/analysis/[^/]+/index\\.ts$', dynamic: false },
    },
    {
      name: 'stage-imports-an-index',
      severity: 'error',
      comment: 'Inside the analysis, import the file itself. The index of a stage lists only what other code needs.',
      from: { path: '^src/analysis/' },
      to: { path: '^src/analysis/[^/]+/index\\.ts$' },
    },
    {
      name: 'findings-are-joined-once',
      severity: 'error',
      comment: 'Add the reason to join to src/features/checks/joining/index.ts.',
      from: { pathNot: '^src/features/checks/joining/' },
      to: { path: '^src/features/checks/joining/', pathNot: '/index\\.ts$' },
    },
    {
      name: 'host-goes-around-the-api',
      severity: 'error',
      comment: 'Call src/api. `no-restricted-imports` in .oxlintrc.json names the steps that a host must not take from an index.',
      from: { path: '^src/(hosts|ui/markdown|platform/files)/' },
      to: { path: behindTheApi, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'history-imports-a-rule',
      severity: 'error',
      comment:
        'A run and its proofs must be able to contradict the rules. Facts about calls that both need belong in src/analysis/compile/call-sites.',
      from: {
        path: '^src/analysis/(compile/(records/|call-sites/|mechanisms/|compile\\.ts$)|measure/anomalies/)',
        pathNot: '/observed-causes\\.ts$',
      },
      to: { path: '^src/analysis/compile/(hazards|protections)/' },
    },
    {
      name: 'kind-imports-another-family',
      severity: 'error',
      comment: 'Code that kinds of several families share belongs in src/catalogue/contracts or src/catalogue/aws-resources.',
      from: { path: '^src/catalogue/kinds/([^/]+)/', pathNot: '^src/catalogue/kinds/generated/' },
      to: {
        path: '^src/catalogue/kinds/',
        pathNot: [
          '^src/catalogue/kinds/$1/',
          '^src/catalogue/kinds/(define-kind|define-engine|engine-registry|engine-limits|connection-limit)\\.ts$',
        ],
      },
    },
    {
      name: 'kind-imports-a-sibling',
      severity: 'error',
      comment: 'Code that kinds of one family share belongs in the folder of the family. A kind may import the kind that it extends.',
      from: { path: '^src/catalogue/kinds/([^/]+/[^/]+)/' },
      to: {
        path: '^src/catalogue/kinds/[^/]+/[^/]+/',
        pathNot: ['^src/catalogue/kinds/$1/', '^src/catalogue/kinds/compute/(app_server|worker)/'],
      },
    },
    {
      name: 'neutral-code-imports-a-cloud',
      severity: 'error',
      comment:
        'Use src/catalogue/pricing/provider.ts, or src/catalogue/providers/infrastructure.ts below the kinds. `npm run lint` checks the names in these folders.',
      from: { path: '^src/(catalogue/contracts|analysis|features/checks)/' },
      to: { path: '^src/catalogue/(providers/[^/]+|aws-[^/]+)/' },
    },
    {
      name: 'neutral-export-imports-aws',
      severity: 'error',
      comment: 'Code that all targets need belongs in src/catalogue/plan, or in src/catalogue/plan-parts below the kinds.',
      from: {
        path: [
          '^src/(catalogue/plan|features/export/(output|programs/telemetry|targets/(compose|kubernetes|monitoring)))/',
          '^src/features/export/(programs/(application/(aliases|containers|contract)|host-names|proxy-targets|software)|edits/(decisions|data-loss)|folder/manifest|readme/readme-parts)\\.ts$',
        ],
      },
      to: { path: ['^src/.*/aws[-./]', '^src/features/export/(targets/(terraform|cdk)/|(readme/(cost|readme)|edits/assessment)\\.ts$)'] },
    },
    {
      name: 'language-imports-only-the-model',
      severity: 'error',
      comment: 'The host passes kinds, checks and results to the language.',
      from: { path: '^language/' },
      to: { path: '^src/', pathNot: '^src/(base|model)/' },
    },
    {
      name: 'only-language-imports-langium',
      severity: 'error',
      from: { path: '^src/' },
      to: { path: 'node_modules/(langium|chevrotain)' },
    },
    {
      name: 'only-extension-imports-vscode',
      severity: 'error',
      from: { path: '^(src|language)/', pathNot: '^src/hosts/vscode/' },
      to: { path: '^vscode$' },
    },
    {
      name: 'core-runs-in-a-browser',
      severity: 'error',
      comment: 'Only the hosts and src/platform/files may use modules of Node.',
      from: { path: '^(src|language)/', pathNot: ['^src/(platform|hosts)/', standIn] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'stand-in-is-only-exported',
      severity: 'error',
      comment: 'Only the load of a rehearsal shares its timeouts and retries, and the timer of the taps the cores of a store.',
      from: { pathNot: [standIn, '^src/hosts/local-run/load/', '^src/hosts/local-run/taps/timer\\.ts$'] },
      to: { path: standIn, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'worker-pool-runs-in-a-browser',
      severity: 'error',
      comment: 'The worker pool must not depend on Node threads.',
      from: { path: '^src/platform/workers/', pathNot: '^src/platform/workers/node-' },
      to: { dependencyTypes: ['core'] },
    },
    { name: 'not-to-tests', severity: 'error', from: { path: '^(src|language)/' }, to: { path: '^test/' } },
    // The first two packages contain only types: `@types/vscode` and `@types/sarif`. The others belong to the exported CDK projects.
    {
      name: 'resolvable',
      severity: 'error',
      from: { path: '^(src|language)/', pathNot: `${standIn}clients/` },
      to: { couldNotResolve: true, pathNot: '^(vscode|sarif|constructs|aws-cdk-lib)(/|$)' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist|out)/' },
    tsPreCompilationDeps: true,
    skipAnalysisNotInRules: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      extensions: ['.ts', '.tsx', '.js', '.mjs'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
