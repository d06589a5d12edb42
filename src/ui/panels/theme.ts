import { LIGHT, type Theme } from '../../features/diagram/index.js';

/** Colours as CSS variables (see styles/colours.css), so that a change of theme needs no redraw. */
export const PANEL: Theme = {
  font: 'inherit',
  canvas: 'var(--spandrel-canvas)',
  card: 'var(--spandrel-card)',
  border: 'var(--spandrel-border)',
  shadow: 'var(--spandrel-shadow)',
  place: 'var(--spandrel-place)',
  placeBorder: 'var(--spandrel-place-border)',
  text: 'var(--spandrel-text)',
  muted: 'var(--spandrel-muted)',
  edge: 'var(--spandrel-edge)',
  track: 'var(--spandrel-track)',
  good: 'var(--spandrel-good)',
  busy: 'var(--spandrel-busy)',
  bad: 'var(--spandrel-bad)',
  families: {
    edge: 'var(--spandrel-family-edge)',
    compute: 'var(--spandrel-family-compute)',
    data: 'var(--spandrel-family-data)',
    messaging: 'var(--spandrel-family-messaging)',
    other: 'var(--spandrel-family-other)',
  },
};

/**
 * Attributes of the diagram in the panel. Its nodes can take the focus, so it is not one image. The size is constant, because browsers
 * recalculate the layout of all contents when it changes; the contents overflow it.
 */
export const IN_PANEL = { role: 'group', width: 1, height: 1, viewBox: '0 0 1 1' };

/** The current colours as constants, for pictures outside the editor. */
export function currentTheme(): Theme {
  const probe = document.createElement('span');
  document.body.append(probe);
  const pixel = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  const style = getComputedStyle(probe);
  const resolve = (colour: string): string | null => {
    probe.style.color = '';
    probe.style.color = colour;
    if (!pixel) return null;
    pixel.fillStyle = style.color;
    pixel.fillRect(0, 0, 1, 1);
    const [r = 0, g = 0, b = 0] = pixel.getImageData(0, 0, 1, 1).data;
    return `#${[r, g, b].map((channel) => channel.toString(16).padStart(2, '0')).join('')}`;
  };
  const colour = (name: Exclude<keyof Theme, 'font' | 'families'>): string => {
    // Transparent colours are blended with the canvas, because some SVG viewers do not support transparency.
    resolve(PANEL.canvas);
    return resolve(PANEL[name]) ?? LIGHT[name];
  };
  const family = (name: keyof Theme['families']): string => resolve(PANEL.families[name]) ?? LIGHT.families[name];
  const theme: Theme = {
    font: LIGHT.font,
    canvas: colour('canvas'),
    card: colour('card'),
    border: colour('border'),
    shadow: colour('shadow'),
    place: colour('place'),
    placeBorder: colour('placeBorder'),
    text: colour('text'),
    muted: colour('muted'),
    edge: colour('edge'),
    track: colour('track'),
    good: colour('good'),
    busy: colour('busy'),
    bad: colour('bad'),
    families: {
      edge: family('edge'),
      compute: family('compute'),
      data: family('data'),
      messaging: family('messaging'),
      other: family('other'),
    },
  };
  probe.remove();
  return theme;
}
