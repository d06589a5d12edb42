// The tests that a change can affect without importing it: those of built programs, and the suites of the corpus.

const RECORDS = 'test/recorded';

/** `tests` names folders of tests, and `suites` suites of the corpus. */
export const AREAS = [
  {
    subject: 'A default, a formula or the simulator',
    folders: ['src/catalogue/kinds', 'src/catalogue/providers', 'src/analysis/compile', 'src/analysis/measure', 'src/queueing'],
    suites: ['steady', 'scenarios', 'faults', 'remedies'],
  },
  {
    subject: 'A verdict, a cause or a question',
    folders: ['src/catalogue/contracts', 'src/analysis/judge', 'src/analysis/probe'],
    suites: ['steady', 'scenarios', 'questions', 'omit', 'omit-sound', 'bystander'],
  },
  { subject: 'A design rule or its fix', folders: ['src/catalogue/kinds', 'src/features/checks'], suites: ['fixes', 'sizing'] },
  { subject: 'The search for fixes', folders: ['src/features/fixes'], suites: ['promises', 'first-fix', 'weaken'] },
  { subject: 'The report', folders: ['src/features/risks'], suites: ['reports', 'first-fix', 'weaken'] },
  {
    subject: 'An export',
    folders: ['src/catalogue/aws-plan', 'src/catalogue/aws-resources', 'src/catalogue/plan', 'src/features/export', `${RECORDS}/exports`],
    suites: ['exports'],
    tests: ['test/export-tools'],
  },
  {
    subject: 'A panel or a page',
    folders: ['src/ui', 'src/features/diagram', 'src/hosts/playground', 'media', RECORDS],
    tests: ['test/browser', 'test/vscode'],
  },
  {
    subject: 'The editor',
    folders: ['src/hosts/vscode', 'src/hosts/language-server', 'src/protocol', 'language/services', 'syntaxes'],
    tests: ['test/vscode', 'test/browser/playground'],
  },
];

export const isInside = (file, folder) => file.startsWith(`${folder}/`);

/** The suites and the folders of tests for some changed files. */
export function areasOf(changed) {
  const isChanged = (folder) => changed.some((file) => isInside(file, folder) && !file.endsWith('.md'));
  const areas = AREAS.filter(({ folders }) => folders.some(isChanged));
  const all = (key) => [...new Set(areas.flatMap((area) => area[key] ?? []))];
  return { suites: all('suites'), tests: all('tests') };
}
