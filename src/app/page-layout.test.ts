import { expect, test } from 'vitest';
import { initialState, type SessionState } from '../ui/session/state.ts';
import {
  architectureCanvas,
  CLUSTER_CANVAS,
  decisionCanvas,
  insideCanvas,
} from '../ui/session/testing/canvases.ts';
import { pageLayoutOf } from './page-layout.ts';

const layoutOf = (change: Partial<SessionState>, hasSelection = false) =>
  pageLayoutOf({ ...initialState, ...change }, { isNarrow: false, isPhone: false, hasSelection });

const PLAYGROUND = { place: { kind: 'playground' } } as const;
const LESSON = {
  place: { kind: 'lesson', id: 'first-pod', title: { en: '', 'zh-CN': '' }, step: 1 },
} as const;

const presenting = { before: { textSize: 'normal', theme: 'dark' }, sinceMs: 0 } as const;

test('a lesson has the large caption, and no panels or transport', () => {
  expect(layoutOf({ ...LESSON })).toMatchObject({
    caption: 'story',
    side: null,
    panels: null,
    hasTransport: false,
  });
});

test('outside lessons, the Architecture view has the whole canvas, with the transport', () => {
  const place = { kind: 'architecture', cluster: 'own' } as const;
  const layout = layoutOf({ canvas: architectureCanvas(), place }, true);
  expect(layout).toMatchObject({ caption: null, side: null, hasTransport: true, isDrawer: true });
  expect(layoutOf({ canvas: architectureCanvas(), ...LESSON }).caption).toBe('story');
});

test.each<Partial<SessionState>>([
  {},
  { canvas: insideCanvas('etcd-1') },
  { canvas: decisionCanvas('pods/default/web') },
  { presenting },
  { presenting, ...PLAYGROUND },
])('the drawer starts closed and can be opened: %o', (state) => {
  expect(layoutOf(state).panels).toBeNull();
  expect(layoutOf({ ...state, drawerOpen: true }).panels).toBe('open');
});

test('in Live, the Playground has the transport, panels and inspector', () => {
  expect(layoutOf({ ...PLAYGROUND, isLive: true }, true)).toMatchObject({
    caption: null,
    hasTransport: true,
    panels: 'open',
    side: 'inspector',
  });
});

test('Present has only its own player', () => {
  for (const isLive of [true, false])
    expect(layoutOf({ ...PLAYGROUND, presenting, isLive })).toMatchObject({
      caption: null,
      hasTransport: false,
    });
});

test('in the Playground, the terminal keeps its side, and folds for the views that need the whole width', () => {
  const placeOf = (change: Partial<SessionState>) => {
    const { isBeside, panels } = layoutOf({ ...PLAYGROUND, ...change });
    return `${isBeside ? 'beside' : 'below'} ${panels}`;
  };
  for (const change of [{}, { canvas: { kind: 'objects' } }] as const)
    expect(placeOf(change)).toBe('beside open');
  for (const change of [
    { canvas: architectureCanvas() },
    { canvas: insideCanvas('etcd-1') },
    { canvas: decisionCanvas('pods/default/web') },
  ] as const) {
    expect(placeOf(change)).toBe('beside collapsed');
    expect(placeOf({ ...change, drawerOpen: true })).toBe('beside open');
  }
  expect(placeOf({ ...LESSON, drawerOpen: true })).toBe('below open');
  const narrow = { isNarrow: true, isPhone: false, hasSelection: false };
  expect(pageLayoutOf({ ...initialState, ...PLAYGROUND }, narrow).isBeside).toBe(false);
});

test('the Playground shows a caption in a story', () => {
  expect(layoutOf({ ...PLAYGROUND, isLive: false }).caption).toBe('slim');
});

test('the Objects view has an inspector', () => {
  expect(layoutOf({ canvas: { kind: 'objects' } }, true).side).toBe('inspector');
});

test('the guided tour has no transport', () => {
  const touring = { ...initialState, canvas: architectureCanvas('control', 3), ...PLAYGROUND } as const;
  const hasTransport = (drawerOpen: boolean, isNarrow: boolean) =>
    pageLayoutOf({ ...touring, drawerOpen }, { isNarrow, isPhone: false, hasSelection: false }).hasTransport;
  expect([hasTransport(false, true), hasTransport(true, true), hasTransport(true, false)]).toEqual([
    false,
    false,
    false,
  ]);
});

test('one line replaces the panels when they are folded, when a card needs room, and in Present', () => {
  const presenting = { before: initialState, sinceMs: 0 };
  for (const change of [
    { isTerminalFolded: true },
    { canvas: { kind: 'composer', under: CLUSTER_CANVAS } },
    { canvas: { kind: 'pending', pod: 'pods/default/web', under: CLUSTER_CANVAS } },
    { presenting },
  ] as const)
    expect(layoutOf({ ...PLAYGROUND, ...change })).toMatchObject({ hasPrompt: true, panels: null });
  for (const change of [
    { menu: 'nodes/node-1' },
    { ...LESSON, isTerminalFolded: true, drawerOpen: true },
  ] as const)
    expect(layoutOf({ ...PLAYGROUND, ...change })).toMatchObject({ hasPrompt: false, panels: 'open' });
});

test('while a place loads, only the Playground keeps its terminal, and nothing narrates', () => {
  const loading = { placeStatus: { kind: 'loading', stage: 'cluster', done: 0 }, drawerOpen: true } as const;
  const silent = { caption: null, hasTransport: false, side: null };
  expect(layoutOf({ ...PLAYGROUND, ...loading }, true)).toMatchObject({ ...silent, panels: 'open' });
  expect(layoutOf({ ...LESSON, ...loading }, true)).toMatchObject({
    ...silent,
    panels: null,
    hasPrompt: false,
  });
});
