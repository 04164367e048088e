import type { FileProblem } from '../../base/schema/file-problem.ts';
import { PICTURE_TAGS, type PictureShape } from './lesson.ts';

const SHAPE = /^<(\w+)((?:\s+[a-z][\w-]*="[^"]*")*)\s*\/>$/;

const camelCase = (name: string): string =>
  name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** Numbers take less space in the bundle than strings. */
const compact = (value: string): string | number => (/^-?\d+(\.\d+)?$/.test(value) ? Number(value) : value);

/** Reads `picture.svg` into shapes. The page draws them inline, so that they can use the theme's colors. */
export function readPicture(
  file: string,
  svg: string,
): { readonly shapes: readonly PictureShape[]; readonly problems: readonly FileProblem[] } {
  const shapes: PictureShape[] = [];
  const problems: FileProblem[] = [];
  for (const { 0: element, index } of svg.matchAll(/<!--[^]*?-->|<[^>]*>?/g)) {
    if (/^<(\/?svg\b|\?xml|!--)/.test(element)) continue;
    const [, name, attributes = ''] = SHAPE.exec(element) ?? [];
    const tag = PICTURE_TAGS.find((known) => known === name);
    if (tag === undefined) {
      const line = svg.slice(0, index).split('\n').length;
      const text = `${element} is not supported; use self-closing ${PICTURE_TAGS.join(', ')} elements`;
      problems.push({ file, line, text });
      continue;
    }
    const pairs = [...attributes.matchAll(/([\w-]+)="([^"]*)"/g)];
    shapes.push([
      tag,
      Object.fromEntries(pairs.map(([, key = '', value = '']) => [camelCase(key), compact(value)])),
    ]);
  }
  return { shapes, problems };
}
