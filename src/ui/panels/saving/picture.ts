import {
  FORMATS,
  pixelRatio,
  SEQUENCE_FORMATS,
  tooLong,
  tooManyPixels,
  type FlowDetail,
  type Format,
  type LaidOut,
} from '../../../features/diagram/index.js';
import { currentTheme } from '../theme.js';

/** Maximum side length that browsers can paint. */
const MAX_SIDE = 8192;

/** The architecture, or the sequence of a flow. */
type Shown = LaidOut | FlowDetail;

/** The reason why there is no picture; null when there is one. */
export function refusalOf(shown: Shown): string | null {
  if ('rows' in shown) return tooLong(shown);
  return shown.notice?.kind === 'declined' ? shown.notice.text : null;
}

/** The diagram as a file, in the colours of the panel. */
export function textPicture(shown: Shown, format: Format): string {
  if ('rows' in shown) return SEQUENCE_FORMATS[format === 'mmd' ? 'mmd' : 'svg'](shown, currentTheme());
  return FORMATS[format].write(shown, currentTheme());
}

/** The diagram as a PNG, in base64. */
export async function pngPicture(shown: Shown): Promise<string> {
  return (await rasterise(shown)).toDataURL('image/png').replace(/^data:image\/png;base64,/, '');
}

/** Copies the diagram to the clipboard as a PNG. */
export async function copyPicture(shown: Shown): Promise<void> {
  const canvas = await rasterise(shown);
  const png = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve, 'image/png');
  });
  if (!png) throw new Error('this browser cannot create pictures');
  await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
}

async function rasterise(shown: Shown): Promise<HTMLCanvasElement> {
  const address = URL.createObjectURL(new Blob([textPicture(shown, 'svg')], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const refusal = tooManyPixels(image);
    if (refusal !== null) throw new Error(refusal);
    const scale = Math.min(pixelRatio(image), MAX_SIDE / Math.max(image.width, image.height));
    const canvas = document.createElement('canvas');
    canvas.width = Math.round(image.naturalWidth * scale);
    canvas.height = Math.round(image.naturalHeight * scale);
    const context = canvas.getContext('2d');
    if (!context) throw new Error('this browser cannot create pictures');
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return canvas;
  } finally {
    URL.revokeObjectURL(address);
  }
}
