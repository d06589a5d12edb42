import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { CommandOption, McpSurface } from './surface.mjs';

/** The interfaces of a release. The first release has none of the optional ones. */
export interface Surface {
  readonly verbs: Record<string, Record<string, CommandOption>>;
  readonly exitCodes?: Record<string, number[]>;
  readonly fields: Record<string, Record<string, string>>;
  readonly rules: string[];
  readonly kinds: { name: string; properties: Record<string, string>; metrics: string[] }[];
  readonly commands: string[];
  readonly settings: Record<string, { type: string | string[]; default: unknown; enum?: string[] }>;
  readonly mcp?: McpSurface;
  readonly library?: Record<string, Record<string, string>>;
  readonly action?: Record<string, string | null>;
}

/** The results of a release for its stored designs. */
export interface RecordedResults {
  /** The exit code and the verdicts of each command. */
  readonly results: Record<string, Record<string, string>>;
  /** The baseline of each design, by its file name. */
  readonly baselines: Record<string, { findings: { code: string; message: string }[] }>;
  /** The JSON types of `solve`, over all designs. */
  readonly solvedFields: Record<string, string>;
}

export function recordedResults(release: string): RecordedResults {
  return JSON.parse(readFileSync(path.join(import.meta.dirname, release, 'results.json'), 'utf8')) as RecordedResults;
}

/** One folder for each release, written by `record.mjs` with the program of that release. */
export const RELEASES = readdirSync(import.meta.dirname)
  .filter((name) => /^\d+\.\d+/.test(name))
  .map((release) => {
    const recorded = path.join(import.meta.dirname, release);
    return { release, recorded, surface: JSON.parse(readFileSync(path.join(recorded, 'surface.json'), 'utf8')) as Surface };
  });
