// Import rules: a folder or a file may only import from layers below it, and never from its own layer.
const layers = [
  ['src/base'],
  ['src/model'],
  ['src/network'],
  ['src/solver', 'src/simulator'],
  ['src/clouds/tables'],
  ['src/clouds/aws/infrastructure', 'src/clouds/azure', 'src/clouds/google'],
  ['src/clouds/infrastructure'],
  ['src/modelling'],
  ['src/clouds/aws/resources'],
  ['src/kinds'],
  ['src/clouds/aws/planner'],
  ['src/clouds/stated-prices', 'src/clouds/rules', 'src/clouds/known-names'],
  ['src/clouds/provider'],
  ['src/analysis'],
  ['src/checks', 'src/report', 'src/diagram', 'src/export', 'src/import'],
  ['language'],
  ['src/review', 'src/optimize'],
  ['src/calibrate', 'src/markdown'],
  // Code shared by the hosts: file access on Node, worker threads, and the clients of the panels.
  ['src/files', 'src/workers', 'src/client'],
  ['src/workbench'],
  ['src/page'],
  ['src/server', 'src/extension', 'src/webview', 'src/cli', 'src/site', 'src/library', 'src/markdown-it'],
];
const PROTOCOL = '^src/server/[a-z-]*protocol\\.ts$';
const at = (folders) => `^(${folders.join('|')})(/|\\.ts$)`;

const upward = layers.slice(0, -1).map((layer, level) => ({
  name: `layer-${level + 1}-imports-upwards`,
  severity: 'error',
  comment: 'A layer may only import from lower layers.',
  from: { path: at(layer) },
  to: {
    path: at(layers.slice(level + 1).flat()),
    ...(layer.some((folder) => /client|workbench|page/.test(folder)) && { pathNot: PROTOCOL }),
  },
}));
const sideways = layers
  .filter((layer) => layer.length > 1)
  .flatMap((layer) =>
    layer.map((folder) => ({
      name: `${folder.replace('src/', '')}-imports-a-sibling`,
      severity: 'error',
      comment: 'Folders of one layer must not import each other. Shared code belongs in a lower layer.',
      from: { path: at([folder]) },
      // All hosts may import the protocol, which contains only types and message names.
      to: {
        path: at(layer.filter((other) => other !== folder)),
        pathNot: PROTOCOL,
      },
    })),
  );

module.exports = {
  forbidden: [
    ...upward,
    ...sideways,
    { name: 'no-cycles', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'kind-imports-another-family',
      severity: 'error',
      comment: 'Code that kinds of several families share belongs in src/modelling or src/clouds/aws/resources.',
      from: { path: '^src/kinds/([^/]+)/', pathNot: '^src/kinds/generated/' },
      to: {
        path: '^src/kinds/',
        pathNot: ['^src/kinds/$1/', '^src/kinds/(define-kind|define-engine|engine-registry|engine-limits)\\.ts$'],
      },
    },
    {
      name: 'kind-imports-a-sibling',
      severity: 'error',
      comment: 'Code that kinds of one family share belongs in the folder of the family. A kind may import the kind that it extends.',
      from: { path: '^src/kinds/([^/]+/[^/]+)/' },
      to: { path: '^src/kinds/[^/]+/[^/]+/', pathNot: ['^src/kinds/$1/', '^src/kinds/compute/app_server/'] },
    },
    {
      name: 'neutral-code-imports-a-cloud',
      severity: 'error',
      comment:
        'Use src/clouds/provider.ts, or src/clouds/infrastructure.ts below the kinds. `cloud-names.ts` checks the names in these folders.',
      from: { path: '^src/(modelling|analysis|checks)/' },
      to: { path: '^src/clouds/[^/]+/' },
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
      from: { path: '^(src|language)/', pathNot: '^src/extension/' },
      to: { path: '^vscode$' },
    },
    {
      name: 'core-runs-in-a-browser',
      severity: 'error',
      comment: 'Only the hosts and src/files may use modules of Node.',
      from: {
        path: `${at(
          layers
            .slice(
              0,
              layers.findIndex((layer) => layer.includes('src/files')),
            )
            .flat(),
        )}`,
      },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'worker-pool-runs-in-a-browser',
      severity: 'error',
      comment: 'The worker pool must not depend on Node threads.',
      from: { path: '^src/workers/', pathNot: '^src/workers/node-' },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'clients-run-in-a-browser',
      severity: 'error',
      from: { path: '^src/(client|workbench|page)/' },
      to: { dependencyTypes: ['core'] },
    },
    { name: 'not-to-tests', severity: 'error', from: { path: '^(src|language)/' }, to: { path: '^test/' } },
    // The first two packages contain only types: `@types/vscode` and `@types/sarif`. The others belong to the exported CDK projects.
    {
      name: 'resolvable',
      severity: 'error',
      from: { path: '^(src|language)/' },
      to: { couldNotResolve: true, pathNot: '^(vscode|sarif|constructs|aws-cdk-lib)(/|$)' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist|out)/' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      extensions: ['.ts', '.tsx', '.js', '.mjs'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
