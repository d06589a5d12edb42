import type { PartName, SiteData } from './data.js';

type Part = Readonly<Partial<Record<string, string>>>;

/** Replaced by the build. */
declare const SITE_DATA: SiteData;
/** The script of a part stores its texts here. */
declare const spandrelParts: Partial<Record<PartName, Part>>;

export const SITE: SiteData = SITE_DATA;

const parts = new Map<PartName, Promise<Part>>();

/** Loads a part once. It is a script, because a page from `file:` cannot fetch. After a failure, the next call tries again. */
export function loadPart(name: PartName): Promise<Part> {
  let part = parts.get(name);
  if (part) return part;
  part = new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src: SITE.parts[name] });
    const finish = (): void => {
      script.remove();
      const texts = typeof spandrelParts === 'undefined' ? undefined : spandrelParts[name];
      if (texts) resolve(texts);
      else {
        parts.delete(name);
        reject(new Error(`The file ${name}.js of the site could not be loaded. Check the connection, and reload the page.`));
      }
    };
    script.addEventListener('load', finish);
    script.addEventListener('error', finish);
    document.head.append(script);
  });
  parts.set(name, part);
  return part;
}

export async function textOf(part: PartName, name: string): Promise<string> {
  const text = (await loadPart(part))[name];
  if (text === undefined) throw new Error(`The file ${part}.js of the site has no ${name}. Reload the page.`);
  return text;
}

const addresses = new Map<string, string>();

/** A blob URL with a text of a part. It stays valid, because the language server starts its threads from its own URL. */
export async function addressOf(part: PartName, name: string, type: string): Promise<string> {
  const text = await textOf(part, name);
  const key = `${part}/${name}`;
  const address = addresses.get(key) ?? URL.createObjectURL(new Blob([text], { type }));
  addresses.set(key, address);
  return address;
}
