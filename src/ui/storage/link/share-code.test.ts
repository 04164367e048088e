import { expect, test } from 'vitest';
import type { JournalEntry } from '../../../protocol/action.ts';
import { decodeBase32, encodeBase32 } from './base32.ts';
import { toMomentRecord } from './moment-record.ts';
import { decodeShareCode, encodeShareCode } from './share-code.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

const VIEW = {
  playedToUs: 0,
  branch: 'main',
  marks: [],
  made: { release: '0.1.0', run: '0123abcd' },
  depth: 1,
  locale: 'en',
  lesson: null,
  inside: null,
} as const;

const recorded = (journal: readonly JournalEntry[], atUs: number, preset = 'ha', seed = 1) =>
  toMomentRecord({ version: 1, seed, preset, journal }, { ...VIEW, atUs });
const RUN: JournalEntry = {
  atUs: 14_123_457,
  action: { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' },
};
const STOP: JournalEntry = {
  atUs: 31_000_001,
  action: { kind: 'fault', fault: { kind: 'stop', part: 'etcd-1' } },
};

test('a state comes through letters, to the microsecond', () => {
  for (const [acts, atUs, world, seed] of [
    [[], 12_000_000, 'ha', 1],
    [[RUN, STOP], 45_678_901, 'standard+dns', 7],
    [[RUN, STOP], 518_400_000_001, 'standard', 1],
    [[RUN, STOP], 13_000_000, 'ha', -3],
  ] as const) {
    const { saved } = decodeShareCode(encodeShareCode(recorded(acts, atUs, world, seed)));
    expect(saved.steps.map((step) => step.kind === 'act' && [step.atUs, step.action])).toEqual(
      acts.map(({ atUs: us, action }) => [us, action]),
    );
    expect(saved.place).toMatchObject({ playheadUs: atUs, preset: world, seed });
  }
});

test('letters that were once given open for ever', () => {
  const { saved } = decodeShareCode('041J-CKY6-MVCW-TK24-53YV-FSGH-1C00-G8');
  expect(saved.steps).toEqual([{ kind: 'act', playedToUs: 14_123_457, ...RUN }]);
  expect(saved.place).toMatchObject({ playheadUs: 19_123_456, preset: 'ha', seed: 1 });
});

test('an ordinary state is short enough to type, however it is written down', () => {
  const typed = encodeShareCode(recorded([RUN], 19_123_456));
  expect(typed).toMatch(/^([0-9A-HJKMNP-TV-Z]{4}-){1,7}[0-9A-HJKMNP-TV-Z]{1,4}$/);
  const { saved } = decodeShareCode(typed);
  for (const written of [
    typed.toLowerCase(),
    typed.replaceAll('-', ' '),
    typed.replaceAll('0', 'O').replaceAll('1', 'l'),
  ])
    expect(decodeShareCode(written).saved).toEqual(saved);
});

test('a mistake is told, and nothing that is typed does harm', () => {
  const typed = encodeShareCode(recorded([RUN, STOP], 45_678_901));
  let roll = 7;
  let missed = 0;
  for (let i = 0; i < 300; i += 1) {
    roll = (roll * 48_271) % 2_147_483_647;
    const at = roll % typed.length;
    const wrong = `${typed.slice(0, at)}${'0123456789ABCDEFGHJKMNPQRSTVWXYZ'[roll % 32]}${typed.slice(at + 1)}`;
    try {
      if (JSON.stringify(decodeShareCode(wrong)) !== JSON.stringify(decodeShareCode(typed))) missed += 1;
    } catch (error) {
      expect(error).toBeInstanceOf(UnreadableLinkError);
    }
  }
  expect(missed).toBeLessThanOrEqual(1);
  for (const nothing of ['', 'A', '?', 'hello world'])
    expect(() => decodeShareCode(nothing)).toThrow(UnreadableLinkError);
});

test('letters hold every byte', () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
  for (const length of [1, 2, 3, 4, 5, 256])
    expect(decodeBase32(encodeBase32(bytes.slice(0, length)))).toEqual(bytes.slice(0, length));
});
