// The common part of the stores with an HTTP API.
import { below } from '../random.js';
import type { Settings } from '../settings.js';

/** Returns a function that posts a text to a path, and returns the answer. */
export function posterOf(settings: Settings): (path: string, body: string) => Promise<string> {
  const urls = settings.urls();
  const user = settings.get('USER');
  const login = Buffer.from(`${user}:${settings.get('PASSWORD') ?? ''}`).toString('base64');
  const headers = { 'content-type': 'application/json', ...(user && { authorization: `Basic ${login}` }) };
  return async (path, body) => {
    const response = await fetch(urls[below(urls.length)] + path, { method: 'POST', headers, body });
    const text = await response.text();
    if (!response.ok) throw new Error(`${response.status} ${text.slice(0, 200)}`);
    return text;
  };
}
