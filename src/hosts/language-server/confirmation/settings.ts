import * as v from 'valibot';

/** The section of the client's settings. */
export const SETTINGS_SECTION = 'arch.simulation';

/** A missing or invalid value has its default. */
const Shape = v.object({
  background: v.fallback(v.boolean(), true),
  seed: v.fallback(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(2 ** 32 - 1)), 1),
});

export type BackgroundSettings = Readonly<v.InferOutput<typeof Shape>>;

/** The settings of the background simulation, by file. */
export interface SettingsCache {
  /** Null before the client has answered. */
  get(file: string): BackgroundSettings | null;
  load(file: string): Promise<BackgroundSettings>;
  /** Asks the client again, and calls `onChange` for each file whose settings differ. */
  reload(onChange: (file: string) => void): void;
  forget(file: string): void;
}

/** `read` returns the client's value of the section for a file, of any type. */
export function createSettingsCache(read: (file: string) => Promise<unknown>): SettingsCache {
  const requests = new Map<string, Promise<BackgroundSettings>>();
  const known = new Map<string, BackgroundSettings>();
  const ask = (file: string): Promise<BackgroundSettings> => {
    const request = read(file).then((section) => {
      const settings = v.parse(Shape, { ...Object(section) });
      if (requests.get(file) === request) known.set(file, settings);
      return settings;
    });
    requests.set(file, request);
    return request;
  };
  return {
    get: (file) => known.get(file) ?? null,
    load: (file) => requests.get(file) ?? ask(file),
    reload: (onChange) => {
      for (const file of requests.keys()) {
        const before = known.get(file);
        void ask(file).then(({ background, seed }) => {
          if (background !== before?.background || seed !== before.seed) onChange(file);
        });
      }
    },
    forget: (file) => {
      requests.delete(file);
      known.delete(file);
    },
  };
}
