/** Writes SVG elements as a file that needs no other file, and no script. */
import type { Size } from '../diagram/geometry.ts';
import type { Locale } from '../kit/i18n.ts';
import { resolveColour, type Scheme } from './colours.ts';
import style from './style.json' with { type: 'json' };
import { type Attributes, isAnimation, type SvgNode, xmlText } from './svg-node.ts';

export const THEMES = ['auto', 'light', 'dark'] as const;

export interface Look {
  /** `auto` is light, with rules for a reader who prefers dark. */
  readonly theme: (typeof THEMES)[number];
  /** The SVG goes into the markup of a page that has our fonts, so it embeds none. */
  readonly isInline?: boolean;
}

export interface SvgContent {
  readonly size: Size;
  readonly locale: Locale;
  readonly title: string;
  readonly description?: string;
  readonly css?: string;
  readonly nodes: readonly SvgNode[];
}

/** Marks a file as one of our figures. */
export const SVG_START = '<svg xmlns="http://www.w3.org/2000/svg" class="kube-orrery"';

const CJK = '"PingFang SC","Microsoft YaHei","Noto Sans CJK SC","Source Han Sans SC"';
/** The metrics know single characters only, so kerning and ligatures are off. */
const TEXT_CSS =
  `.kube-orrery{font-family:"Orrery Sans","Inter Variable",Inter,${CJK},Helvetica,Arial,sans-serif;` +
  'font-kerning:none;font-variant-ligatures:none;text-rendering:geometricPrecision}' +
  `.kube-orrery .m{font-family:"Orrery Mono","JetBrains Mono Variable",Menlo,"DejaVu Sans Mono",${CJK},monospace}`;

const fontFace = (family: string, data: string): string =>
  `@font-face{font-family:"${family}";font-weight:500 650;src:url(data:font/woff2;base64,${data})}`;

/** Set on the root. An element leaves out what it inherits anyway. */
const INHERITED: Attributes = {
  fill: 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'round',
  'font-weight': '650',
  'font-size': '14',
};
const INITIAL: Attributes = { x: '0', y: '0', rx: '0', opacity: '1', transform: 'translate(0 0)' };
const COLOURED = new Set(['fill', 'stroke', 'color']);

const shortened = (name: string, value: string): string =>
  name === 'd' ? value.replaceAll(' -', '-') : value;

const attributesText = (attributes: Attributes): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${value}"`)
    .join('');

/**
 * Colours are plain attributes, which any program reads. For `auto`, a rule replaces each with its first dark
 * counterpart, and a class gives any other. An inline figure has only classes, named after their colours, so that
 * several can share a page.
 */
class Writer {
  readonly #classRules = new Set<string>();
  /** By the selector of a light colour. */
  readonly #counterparts = new Map<string, string>();
  readonly #look: Look;

  constructor(look: Look) {
    this.#look = look;
  }

  /** The classes come last, so that they win. */
  get darkCss(): string {
    const rules = [...this.#counterparts].map(([selector, rule]) => selector + rule);
    const scope = this.#look.isInline ? '' : '.kube-orrery ';
    return [...rules, ...this.#classRules].map((rule) => scope + rule).join('');
  }

  #darken(name: string, light: string, dark: string, classes: string[]): void {
    const [selector, rule] = [`[${name}="${light}"]`, `{${name}:${dark}}`];
    if (!this.#look.isInline && !this.#counterparts.has(selector)) this.#counterparts.set(selector, rule);
    if (this.#counterparts.get(selector) === rule) return;
    const className = `${name[0]}${dark.slice(1)}`;
    classes.push(className);
    this.#classRules.add(`.${className}${rule}`);
  }

  #paint(name: string, css: string, classes: string[]): Attributes {
    const scheme: Scheme = this.#look.theme === 'dark' ? 'dark' : 'light';
    const { hex, opacity } = resolveColour(css, scheme);
    if (this.#look.theme === 'auto') this.#darken(name, hex, resolveColour(css, 'dark').hex, classes);
    return { [name]: hex, ...(opacity < 1 && { [`${name}-opacity`]: opacity }) };
  }

  write(one: SvgNode | string, inherited: Attributes): string {
    if (typeof one === 'string') return one;
    const [own, classes, passed] = [{} as Record<string, string | number>, [] as string[], { ...inherited }];
    for (const [name, given] of Object.entries(one.attributes)) {
      const value = String(given);
      if (value === (inherited[name] ?? INITIAL[name])) continue;
      if (name in inherited) passed[name] = value;
      if (name === 'font-family') classes.push(...(value.includes('mono') ? ['m'] : []));
      else if (name === 'class') classes.push(value);
      else if (COLOURED.has(name) && value !== 'none') Object.assign(own, this.#paint(name, value, classes));
      else own[name] = shortened(name, value);
    }
    const attributes = attributesText({ ...own, ...(classes.length > 0 && { class: classes.join(' ') }) });
    const inner = one.children.map((child) => this.write(child, passed)).join('');
    // An animation changes its parent, which must therefore stay.
    if (one.tag === 'g' && attributes === '' && !one.children.some(isAnimation)) return inner;
    return inner === '' ? `<${one.tag}${attributes}/>` : `<${one.tag}${attributes}>${inner}</${one.tag}>`;
  }
}

export function svgDocument(content: SvgContent, { theme, isInline }: Look): string {
  const { size, locale, title, description, css = '', nodes } = content;
  const [width, height] = [Math.ceil(size.width), Math.ceil(size.height)];
  const writer = new Writer({ theme, isInline: isInline === true });
  const body = nodes.map((one) => writer.write(one, INHERITED)).join('');
  const fonts = isInline
    ? ''
    : fontFace('Orrery Sans', style.fonts.sans) + fontFace('Orrery Mono', style.fonts.mono);
  const dark = theme === 'auto' ? `@media (prefers-color-scheme:dark){${writer.darkCss}}` : '';
  const root = {
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    role: 'img',
    'xml:lang': locale,
    ...INHERITED,
  };
  return [
    `${SVG_START}${attributesText(root)}>`,
    `<title>${xmlText(title)}</title>`,
    description === undefined ? '' : `<desc>${xmlText(description)}</desc>`,
    `<style>${fonts}${TEXT_CSS}${dark}${css}</style>${body}</svg>\n`,
  ].join('');
}
