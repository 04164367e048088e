/** Turns an SVG element into a standalone SVG file or a PNG. */
import { inlineFontCss } from './fonts.ts';

const SVG = 'http://www.w3.org/2000/svg';
/** Browsers refuse larger canvases, some without a word. */
const SIDE_MAX = 12_000;
const AREA_MAX = 60_000_000;

/** A picture as a file of its own: with its title for who cannot see it, and the fonts that it is set in. */
export async function svgFile(svg: SVGSVGElement, title: string): Promise<string> {
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const name = document.createElementNS(SVG, 'title');
  name.textContent = title;
  const style = document.createElementNS(SVG, 'style');
  style.textContent = await inlineFontCss();
  copy.prepend(name, style);
  return new XMLSerializer().serializeToString(copy);
}

/** The text of an SVG file as an image that can be painted. Rejects if the browser does not read it. */
export async function loadSvgImage(text: string): Promise<HTMLImageElement> {
  const image = new Image();
  const address = URL.createObjectURL(new Blob([text], { type: 'image/svg+xml' }));
  try {
    image.src = address;
    await image.decode();
    return image;
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** How many px a picture may have for each of its own, up to `wanted`. */
export function scaleWithin(width: number, height: number, wanted: number): number {
  return Math.min(wanted, SIDE_MAX / Math.max(width, height), Math.sqrt(AREA_MAX / (width * height)));
}

/** The picture of an SVG file in px. Rejects if the browser cannot make one so large. */
export async function svgToPng(
  text: string,
  { width, height, scale }: { readonly width: number; readonly height: number; readonly scale: number },
): Promise<Blob> {
  const canvas = document.createElement('canvas');
  const fitting = scaleWithin(width, height, scale);
  canvas.width = Math.round(width * fitting);
  canvas.height = Math.round(height * fitting);
  canvas.getContext('2d')?.drawImage(await loadSvgImage(text), 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'));
  if (blob === null) throw new Error(`No picture of ${canvas.width} × ${canvas.height} px can be made here.`);
  return blob;
}
