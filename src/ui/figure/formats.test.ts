import { JSDOM } from 'jsdom';
import { describe, expect, test } from 'vitest';
import { observed } from '../../protocol/evidence.ts';
import type { Frame, Item } from '../diagram/frame.ts';
import { mix } from '../diagram/frame.ts';
import { point, rect } from '../diagram/geometry.ts';
import { translatorFor } from '../kit/i18n.ts';
import { clipBetween } from '../pictures/clip.ts';
import { animatedSvg } from './animated-svg.ts';
import { resolveColour } from './colours.ts';
import type { Figure } from './figure.ts';
import { altTextOf, figureFileName, imageMarkdown, mermaidMarkdown } from './markdown.ts';
import { mermaidOf } from './mermaid.ts';
import { frameSvg, stillSvg } from './still-svg.ts';
import { wrapLines } from './wrap-lines.ts';

const ODD = '</text><script>a&b</script>]]>"';

const label = (id: string, text: string, x: number): Item => ({
  id,
  parent: '',
  rect: rect(x, 10, 300, 20),
  paint: { kind: 'text', text, size: 16, colour: 'var(--t1)' },
  target: undefined,
  cue: undefined,
});

const frameOf = (...items: readonly Item[]): Frame => ({
  size: { width: 600, height: 200 },
  items,
  wires: [],
  labels: [],
});
const FIRST = frameOf(label('a', 'moves', 10), label('b', 'leaves', 10));
const SECOND: Frame = {
  ...frameOf(label('a', 'moves', 210), label('c', `${ODD}\u0000\u202e\ud800`, 10)),
  wires: [
    {
      id: 'w',
      points: [point(0, 50), point(90, 50), point(90, 150)],
      colour: 'var(--t2)',
      width: 2,
      evidence: observed(1),
    },
  ],
};

const FIGURE: Figure = {
  command: `echo ${ODD}`,
  locale: 'en',
  steps: [
    { what: 'First.', why: 'One', clip: clipBetween(undefined, () => FIRST), motionInSeconds: 1 },
    {
      what: `${ODD}.`,
      why: ODD,
      clip: clipBetween(
        () => FIRST,
        () => SECOND,
      ),
      motionInSeconds: 2,
    },
  ],
};

/** Throws unless it is well-formed XML. */
const parse = (svg: string): Document => new JSDOM(svg, { contentType: 'image/svg+xml' }).window.document;
const textsIn = (root: ParentNode): readonly (string | null)[] =>
  [...root.querySelectorAll('text')].map((one) => one.textContent);

test('colours are mixed as CSS mixes them', () => {
  expect(resolveColour(mix('#000000', mix('#ff0000', '#0000ff', 0.5), 0.5), 'light')).toEqual({
    hex: '#400040',
    opacity: 1,
  });
  expect(resolveColour(mix('transparent', 'var(--s1)', 0.2), 'light')).toEqual({
    hex: '#ffffff',
    opacity: 0.2,
  });
  expect(() => resolveColour('var(--none)', 'dark')).toThrow('--none');
});

test.each([
  ['a still', stillSvg],
  ['an animation', animatedSvg],
])("%s keeps users' text as text, and needs no other file", (_, draw) => {
  const svg = draw(FIGURE, { theme: 'auto' });
  const document = parse(svg);
  expect(textsIn(document)).toEqual(expect.arrayContaining([`echo ${ODD}`, ODD, `${ODD}.`]));
  expect(document.querySelector('title')?.textContent).toBe(`First. ${ODD}.`);
  expect(svg).not.toMatch(/<script|var\(|color-mix|url\((?!data:)|href="(?!#)/);
});

describe('a still', () => {
  test('has a number if a step was chosen', () => {
    expect(textsIn(parse(stillSvg(FIGURE, { theme: 'auto' }, 0)))).toEqual(
      expect.arrayContaining(['leaves', '1 / 2']),
    );
    expect(textsIn(parse(stillSvg(FIGURE, { theme: 'auto' })))).not.toContain('2 / 2');
  });

  test('leaves out the empty part of its canvas', () => {
    const picture = parse(stillSvg(FIGURE, { theme: 'auto' }, 0)).querySelector('svg svg');
    expect(Number(picture?.getAttribute('height'))).toBeLessThan(60);
  });

  test('has the colours of its theme, or rules for both', () => {
    const [light, dark] = (['light', 'dark'] as const).map(
      (scheme) => resolveColour('var(--t1)', scheme).hex,
    );
    const inkOf = (theme: 'auto' | 'light' | 'dark') => {
      const document = parse(frameSvg(FIRST, '', 'en', { theme }));
      const text = document.querySelector('text');
      const rule = document
        .querySelector('style')
        ?.textContent.split(`[fill="${text?.getAttribute('fill')}"]{fill:`)[1];
      return [text?.getAttribute('fill'), rule?.slice(0, 7)];
    };
    expect([inkOf('light'), inkOf('dark'), inkOf('auto')]).toEqual([
      [light, undefined],
      [dark, undefined],
      [light, dark],
    ]);
  });

  test('tells apart two colours that are equal only in the light theme', () => {
    const colours = ['var(--s1)', 'var(--nowink)'];
    const items = colours.map((fill, i) => ({
      ...(FIRST.items[0] as Frame['items'][number]),
      id: String(i),
      paint: { kind: 'rect', fill, radius: 0 } as const,
    }));
    const document = parse(frameSvg({ ...FIRST, items, wires: [], labels: [] }, '', 'en', { theme: 'auto' }));
    const rules = [
      ...(document.querySelector('style')?.textContent ?? '').matchAll(/([^{}]+)\{fill:(#\w+)\}/g),
    ];
    const fills = [...document.querySelectorAll('rect')].map(
      (rect) => rules.findLast(([, selector = '']) => rect.matches(selector))?.[2],
    );
    expect(fills).toEqual(colours.map((colour) => resolveColour(colour, 'dark').hex));
  });

  test('embeds fonts unless it is inline', () => {
    expect(
      [false, true].map((isInline) =>
        frameSvg(FIRST, '', 'en', { theme: 'auto', isInline }).includes('@font-face'),
      ),
    ).toEqual([true, false]);
  });
});

describe('an animation', () => {
  const document = parse(animatedSvg(FIGURE, { theme: 'light' }));
  const step = document.querySelector('#s1')?.parentElement as Element;
  const textNamed = (name: string) =>
    [...step.querySelectorAll('text')].find((one) => one.textContent === name) as Element;

  test('plays its steps in a loop, above a still of the last one', () => {
    expect([...document.querySelectorAll('set[id]')].map((one) => one.getAttribute('begin'))).toEqual([
      '0s;s1.end',
      's0.end',
    ]);
    expect(textsIn(document.querySelector('.still') as Element)).toEqual([
      'moves',
      ODD,
      `${ODD}.`,
      ODD,
      '2 / 2',
    ]);
  });

  test('moves and fades shapes to the held frame, which needs no animation', () => {
    const shift = textNamed('moves').parentElement?.querySelector('animateTransform');
    expect(textNamed('moves').getAttribute('x')).toBe('210');
    expect(shift?.getAttribute('values')).toMatch(/^-200 0;.*;0 0$/);
    const fade = textNamed('leaves').closest('[opacity="0"]')?.lastElementChild;
    expect(fade?.getAttribute('values')).toMatch(/^1;.*0$/);
  });

  test('has only keyframes that SMIL accepts', () => {
    const all = [...step.querySelectorAll('[values]')];
    expect(all.map((one) => one.getAttribute('attributeName'))).toContain('d');
    for (const one of all) {
      const values = one.getAttribute('values')?.split(';') ?? [];
      const times = (one.getAttribute('keyTimes') ?? '0;1').split(';').map(Number);
      expect([times.length, times[0], times.at(-1)]).toEqual([values.length, 0, 1]);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
      expect(new Set(values.map((value) => value.replaceAll(/-?[\d.]+/g, ''))).size).toBe(1);
    }
  });
});

test("Markdown keeps users' text as text", () => {
  expect(imageMarkdown('a](b) <i>\n*c*', 'my figures/(1)#.svg', 'https://example.org/a)b#run=ls')).toBe(
    String.raw`[![a\](b) \<i\> \*c\*](my%20figures/%281%29%23.svg)](https://example.org/a%29b#run=ls)`,
  );
  expect(altTextOf(FIGURE, 0)).toBe('First.');
});

test('a line breaks inside a word only if the word is too long for any line', () => {
  const wrap = (text: string) => wrapLines(text, { size: 10, isMono: true }, 183, 3);
  expect(wrap('run --image=gcr.io/containers/box')).toEqual(['run', '--image=gcr.io/containers/box']);
  expect(wrap('a'.repeat(100))).toEqual(['a'.repeat(30), 'a'.repeat(30), `${'a'.repeat(29)}…`]);
});

test('a file is named after its command', () => {
  expect(figureFileName('kubectl scale deploy/web --replicas=5', '2')).toBe('scale-deploy-web-2.svg');
  expect(['../../a', '$()'].map((command) => figureFileName(command))).toEqual(['a.svg', 'figure.svg']);
});

test("Mermaid keeps users' text as text", () => {
  const diagram = mermaidOf([
    { kind: 'request', from: 'a;b', to: 'end', text: 'wrap:<b>#1;\n%%`$$' },
    { kind: 'note', from: 'end', to: 'end', text: 'style a:b;' },
  ]);
  expect(mermaidMarkdown(diagram, undefined, translatorFor('en')).split('\n')).toEqual([
    '```mermaid',
    'sequenceDiagram',
    '  participant P1 as a#59;b',
    '  participant P2 as end',
    '  P1->>P2: wrap#58;#60;b#62;#35;1#59; #37;#37;#96;#36;#36;',
    '  Note over P2: style a#58;b#59;',
    '```',
  ]);
});
