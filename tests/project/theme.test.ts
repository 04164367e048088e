import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ciede2000, contrast, distance, COLOUR_VISIONS } from './colour-distance.ts';

const css = readFileSync(new URL('../../src/ui/kit/theme.css', import.meta.url), 'utf8');

type Colours = ReadonlyMap<string, string>;

const MEDIA = /^@media \(([^)]*)\) \{(.*?)^\}/gms;
const insideOf = (wish: string) => [...css.matchAll(MEDIA)].find(([, name]) => name === wish)?.[2] ?? '';
const valuesIn = (text: string) =>
  [...text.matchAll(/--([\w-]+): ([^;]+);/g)].map(([, name = '', value = '']) => [name, value] as const);

/** Colours of a theme as the browser would take them: the longer selector wins, then what stands later. */
function coloursOf(theme: string, more: boolean): Colours {
  const selectors =
    theme === 'projector'
      ? ['[data-theme="light"]', '[data-theme="light"][data-presenting="true"]']
      : [`[data-theme="${theme}"]`];
  const text = css.replaceAll(MEDIA, '') + (more ? insideOf('prefers-contrast: more') : '');
  const rules = [...text.replaceAll(/\/\*.*?\*\//gs, '').matchAll(/([^{}]*)\{([^}]*)\}/g)];
  const blocks = selectors.flatMap((selector) =>
    rules.filter(([, list = '']) => list.split(',').some((one) => one.trim() === selector)),
  );
  return new Map(
    blocks.flatMap(([, , inner = '']) => valuesIn(inner)).filter(([, value]) => /^#[\da-f]{6}$/.test(value)),
  );
}

/** Pairs that fall short, with what they reach. */
function tooWeak(colours: Colours, tops: readonly string[], grounds: readonly string[], least: number) {
  return tops.flatMap((top) =>
    grounds.flatMap((ground) => {
      const reached = contrast(colours.get(top) ?? '', colours.get(ground) ?? '');
      return reached >= least ? [] : [`${top} on ${ground}: ${reached.toFixed(2)}`];
    }),
  );
}

/** Pairs that somebody could take for one colour. */
function tooAlike(colours: Colours, names: readonly string[], least: number) {
  const pairs = names.flatMap((one, i) => names.slice(i + 1).map((other) => [one, other] as const));
  return COLOUR_VISIONS.flatMap((sight) =>
    pairs.flatMap(([one, other]) => {
      const reached = distance(colours.get(one) ?? '', colours.get(other) ?? '', sight);
      return reached >= least ? [] : [`${one} and ${other} with ${sight}: ${reached.toFixed(1)}`];
    }),
  );
}

const GROUNDS = ['bg', 's1', 's2', 's3'];
const named = (colours: Colours, start: string) =>
  [...colours.keys()].filter((name) => name.startsWith(start));

describe.each([
  ['dark', false, 4.5, 3],
  ['light', false, 4.5, 3],
  ['projector', false, 4.5, 3],
  ['dark', true, 7, 4.5],
  ['light', true, 7, 4.5],
  ['projector', true, 7, 4.5],
] as const)('the %s theme, with more contrast: %s', (theme, more, text, graphics) => {
  const colours = coloursOf(theme, more);
  const statuses = named(colours, 'st-');
  const wires = named(colours, 'w-');

  it(`has text of ${text}:1 and signs of ${graphics}:1`, () => {
    expect(tooWeak(colours, ['t1', 't2', 't3', 'now'], GROUNDS, text)).toEqual([]);
    expect(tooWeak(colours, ['nowink'], ['now'], text)).toEqual([]);
    expect(statuses).toHaveLength(6);
    expect(tooWeak(colours, statuses, ['bg', 's1', 's2'], text)).toEqual([]);
    expect(tooWeak(colours, statuses, ['s3'], 4.5)).toEqual([]);
    // A wire at rest is drawn in line3.
    expect(tooWeak(colours, [...wires, 'focus', 'line3'], GROUNDS, graphics)).toEqual([]);
  });

  it('has words of 4.5:1 on messages, full or hollow', () => {
    expect(wires).toHaveLength(7);
    expect(tooWeak(colours, wires, ['pill-ink', 'bg', 's1'], 4.5)).toEqual([]);
  });

  it('has eight app colours of 3:1 that stay apart with every kind of colour vision', () => {
    const apps = named(colours, 'app-');
    expect(apps).toHaveLength(8);
    expect(tooWeak(colours, apps, GROUNDS, 3)).toEqual([]);
    expect(tooAlike(colours, apps, 6)).toEqual([]);
  });

  it('has no app colour that looks like a warning', () => {
    const warning = colours.get('st-warning') ?? '';
    const alike = named(colours, 'app-').filter(
      (app) => distance(colours.get(app) ?? '', warning, 'usual sight') < 14,
    );
    expect(alike).toEqual([]);
  });

  // Shape, pattern and word come first; colour must not say that two things are the same.
  it('keeps statuses apart, and wires, whichever colours an eye lacks', () => {
    expect(tooAlike(colours, statuses, 4)).toEqual([]);
    expect(tooAlike(colours, wires, 6)).toEqual([]);
    expect(tooAlike(colours, ['st-ready', 'st-failed'], 8)).toEqual([]);
  });
});

it.each(['dark', 'light', 'projector'] as const)(
  'with more contrast the %s theme draws frames that are seen without their fill',
  (theme) => {
    expect(tooWeak(coloursOf(theme, true), ['line', 'line2', 'line3'], ['bg', 's1'], 3)).toEqual([]);
  },
);

it('a projector has no paler grey, frame or status than the light theme', () => {
  for (const more of [false, true]) {
    const [light, projector] = [coloursOf('light', more), coloursOf('projector', more)];
    const onWhite = (colours: Colours, name: string) => contrast(colours.get(name) ?? '', '#ffffff');
    const names = ['t1', 't2', 't3', ...named(light, 'line'), ...named(light, 'st-')];
    expect(names.filter((name) => onWhite(projector, name) < onWhite(light, name))).toEqual([]);
  }
});

it('with forced colours every colour of the themes is made of the system’s', () => {
  const forced = new Map(valuesIn(insideOf('forced-colors: active')));
  const own = [...coloursOf('dark', false).keys(), 'nowdim'].filter(
    (name) => !/^(color-mix\(.*)?(Canvas|Highlight|LinkText|GrayText)[^#]*$/.test(forced.get(name) ?? ''),
  );
  expect(own).toEqual([]);
});

it('colours are measured as others measure them', () => {
  expect(contrast('#767676', '#ffffff')).toBeCloseTo(4.54, 2);
  // The first pair of the test data for CIEDE2000 by Sharma, Wu and Dalal.
  expect(ciede2000([50, 2.6772, -79.7751], [50, 0, -82.7485])).toBeCloseTo(2.0425, 4);
  const [red, green] = ['#c0504d', '#77803c'];
  expect(distance(red, green, 'usual sight')).toBeGreaterThan(30);
  expect(distance(red, green, 'deuteranopia')).toBeLessThan(4);
});
