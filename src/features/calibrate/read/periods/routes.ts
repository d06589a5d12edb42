import { percent } from '../../../../base/index.js';
import type { SourceNote } from '../../measurements.js';
import { detached } from '../format.js';
import { cleanLabel, methodOf, requestOf } from '../names.js';
import { Track } from './bins.js';
import { PathFolding } from './path-folding.js';

export const MAX_ROUTES = 100;
export const OTHER_ROUTES = 'other routes';
/** After this many requests of routes without room, the rarest routes make room. */
const PATIENCE = 200;

/** The most frequent routes of a recording. The others are joined. */
export class Routes {
  private readonly tracks = new Map<string, Track>();
  private readonly other = new Track({ type: 'route', name: OTHER_ROUTES });
  private readonly paths = new PathFolding();
  private readonly labels = new Map<string, { method: string; name: string; isPath: boolean }>();
  /** Routes that got their room late, and can lack earlier requests. */
  private readonly late = new WeakSet<Track>();
  private refused = 0;

  all(): Track[] {
    return [...this.tracks.values(), this.other];
  }

  /** `path` has no query. */
  ofPath(method: string, path: string): Track {
    const name = path.startsWith('/') ? this.paths.fold(path, true) : undefined;
    return name === undefined ? this.other : this.trackOf(method, name);
  }

  /** The label of a request in a load test, or the name of a span. It can be a URL. */
  ofLabel(label: string, method = ''): Track {
    let known = this.labels.get(label);
    if (!known) {
      const own = detached(label.slice(0, 500));
      const request = requestOf(own);
      known = { method: request?.method ?? '', name: request?.path ?? (cleanLabel(own) || 'unnamed'), isPath: request !== undefined };
      if (this.labels.size >= 2000) this.labels.clear();
      this.labels.set(own, known);
    }
    const verb = known.method || methodOf(method);
    return known.isPath ? this.ofPath(verb, known.name) : this.trackOf(verb, known.name);
  }

  /** The routes, the most frequent first. */
  finish(notes: SourceNote[]): Track[] {
    for (const [key, track] of this.tracks) {
      const isIncomplete = this.late.has(track) && track.requests < 10 * PATIENCE;
      if (isIncomplete || this.refolded(track) !== key) this.evict(key, track);
    }
    const tracks = [...this.tracks.values()].filter(({ requests }) => requests > 0).sort((a, b) => b.requests - a.requests);
    if (this.other.requests === 0) return tracks;
    const share = this.other.requests / tracks.reduce((sum, { requests }) => sum + requests, this.other.requests);
    notes.push({
      code: 'other-routes',
      message: `${percent(share)} of the requests have no path, or a route that is not among the ${MAX_ROUTES} most frequent. They are joined as \`${OTHER_ROUTES}\`.`,
    });
    return [...tracks, this.other];
  }

  private trackOf(method: string, name: string): Track {
    const key = `${method} ${name}`;
    let track = this.tracks.get(key);
    if (track) return track;
    if (this.tracks.size >= MAX_ROUTES) {
      if (++this.refused % PATIENCE !== 0) return this.other;
      const rarest = [...this.tracks].sort(([, a], [, b]) => a.requests - b.requests).slice(0, 10);
      for (const [each, rare] of rarest) this.evict(each, rare);
    }
    track = new Track(method === '' ? { type: 'route', name } : { type: 'route', name, method });
    if (this.refused > 0) this.late.add(track);
    this.tracks.set(key, track);
    return track;
  }

  /** The key of a route with the ids that are known now. */
  private refolded({ subject }: Track): string {
    if (subject.type !== 'route') return '';
    return `${subject.method ?? ''} ${subject.name.startsWith('/') ? (this.paths.fold(subject.name, false) ?? '') : subject.name}`;
  }

  private evict(key: string, track: Track): void {
    this.tracks.delete(key);
    (this.tracks.get(this.refolded(track)) ?? this.other).merge(track);
  }
}
