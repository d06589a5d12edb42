// Finds code that searches for fixes beside src/features/suggest/search.ts. It goes by names.
import type { ProjectSource } from './project-sources.js';

const SEARCH = 'src/features/suggest/';

/** The steps of a search, each with the files and folders that declare or take it. */
const STEPS: Readonly<Record<string, readonly string[]>> = {
  'repairsFor(': ['src/features/repairs/catalogue.ts', `${SEARCH}levers.ts`],
  'regressionsInSteps(': ['src/analysis/verdict/regressions.ts', `${SEARCH}verification.ts`],
  'sizingFor(': [SEARCH],
};

/** Returns the forbidden steps as `file: text`. Code that asks for levers must pass them to the search, and takes no step of the sizer. */
export function rivalSearches({ file, text }: ProjectSource): string[] {
  const steps = Object.entries(STEPS).flatMap(([name, owners]) =>
    text.includes(name) && !owners.some((each) => file.startsWith(each)) ? name : [],
  );
  const levers = text.includes('searchFixes(') ? [] : (text.match(/(?<!function )\blevers(?:Of|Against)\(/g) ?? []);
  const sizes = file.startsWith(SEARCH) ? (text.match(/\b(?:stepsFor|machinesFor|moreProcessors)\(/g) ?? []) : [];
  return [...steps, ...levers, ...sizes].map((found) => `${file}: ${found}`);
}
