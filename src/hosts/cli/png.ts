import { pixelRatio, tooManyPixels } from '../../features/diagram/drawing/pixel-ratio.js';
import { CommandError } from './host.js';

/** Converts a picture to PNG for the file `output`. The rasteriser is an optional package with a binary. */
export async function png(svg: string, output: string): Promise<Uint8Array> {
  const resvg = await import('@resvg/resvg-js').catch(() => null);
  if (!resvg) throw new CommandError('PNG needs the package @resvg/resvg-js, which is not installed; install it or write an .svg');
  // The rasteriser does not know the default `sans-serif` font of a system. Without a name it uses the first font that it finds.
  const family = FONTS.get(process.platform) ?? 'DejaVu Sans';
  const font = { loadSystemFonts: true, defaultFontFamily: family, sansSerifFamily: family };
  const size = new resvg.Resvg(svg, { font: { loadSystemFonts: false } });
  const refusal = tooManyPixels(size);
  if (refusal !== null) throw new CommandError(`${output} was not written: ${refusal}`);
  return new resvg.Resvg(svg, { fitTo: { mode: 'zoom', value: pixelRatio(size) }, font }).render().asPng();
}

const FONTS: ReadonlyMap<string, string> = new Map([
  ['darwin', 'Helvetica'],
  ['win32', 'Arial'],
]);
