import type { Format } from '../../features/diagram/index.js';

/** The content of a picture's file. PNG data is base64, with or without the prefix `data:image/png;base64,`; other formats are text. */
export function pictureContent(format: Format | 'png', data: string): string | Uint8Array<ArrayBuffer> {
  if (format !== 'png') return data;
  const binary = atob(data.replace(/^data:image\/png;base64,/, ''));
  return new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
}
