import { describe, expect, test } from 'vitest';
import type { JournalEntry } from '../../../protocol/action.ts';
import { RELEASE } from '../../../protocol/release.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { encodeMomentFile, encodeMomentHash, decodeMomentFile, decodeMomentHash } from './url-hash.ts';
import { type MomentView, toMomentRecord } from './moment-record.ts';
import { deflateText } from './compress.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

const VIEW: MomentView = {
  atUs: 14_000_000,
  playedToUs: 20_000_000,
  branch: 'main',
  marks: [],
  made: { release: RELEASE, run: '0123abcd' },
  depth: 1,
  locale: 'en',
  lesson: null,
  inside: null,
};
const RUN: JournalEntry = {
  atUs: 12_000_000,
  action: { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' },
};

const recorded = (journal: readonly JournalEntry[], view: Partial<MomentView> = {}) =>
  toMomentRecord({ version: 1, seed: 1, preset: 'standard', journal }, { ...VIEW, ...view });

const sharedActs = async (journal: readonly JournalEntry[]) =>
  (await decodeMomentHash(await encodeMomentHash(recorded(journal))))?.saved.steps.map(
    (step) => step.kind === 'act' && step.action,
  );

describe('a moment through an address', () => {
  test('keeps where cards were put, and names a place that is no number', async () => {
    const record = recorded([RUN], { moves: { 'story machine/node-1': [-48, 16] } });
    const moment = await decodeMomentHash(await encodeMomentHash(record));
    expect(moment?.saved.place.arrangement?.moves).toEqual({ 'story machine/node-1': [-48, 16] });
    expect(recorded([RUN], { moves: {} })).not.toHaveProperty('moves');
    expect(() =>
      decodeMomentFile(encodeMomentFile({ ...record, moves: [['story etcd', 'left', 0]] })),
    ).toThrow(UnreadableLinkError);
  });

  test('keeps seed, world, acts, instant, branch, bookmarks and how it was looked at', async () => {
    const record = recorded([RUN], {
      branch: '没有 web',
      marks: [{ atUs: 13_000_000, name: 'here' }],
      locale: 'zh-CN',
      lesson: 'first-pod',
      inside: 'pods/default/web',
    });
    const moment = {
      saved: {
        steps: [
          { kind: 'act', playedToUs: 12_000_000, ...RUN },
          { kind: 'rename-branch', branch: 'main', name: '没有 web' },
        ],
        place: {
          seed: 1,
          preset: 'standard',
          playheadUs: 14_000_000,
          playedTo: { main: 20_000_000 },
          bookmarks: [{ branch: 'main', atUs: 13_000_000, name: 'here' }],
        },
      },
      view: { locale: 'zh-CN', lesson: 'first-pod', inside: 'pods/default/web' },
      made: { release: RELEASE, run: '0123abcd' },
    };
    expect(await decodeMomentHash(`#${await encodeMomentHash(record)}`)).toEqual(moment);
    expect(decodeMomentFile(encodeMomentFile(record))).toEqual(moment);
  });

  test('keeps a moment that is days into a run', async () => {
    const atUs = 6 * 86_400_000_000 + 1;
    const record = recorded([{ ...RUN, atUs }], { atUs, marks: [{ atUs, name: 'late' }] });
    const moment = await decodeMomentHash(await encodeMomentHash(record));
    expect(moment?.saved).toMatchObject({
      steps: [{ atUs }],
      place: { playheadUs: atUs, bookmarks: [{ atUs }] },
    });
  });

  test('keeps a world with add-ons', async () => {
    const opened = await decodeMomentHash(`#${await doctored({ world: 'ha+dns+metrics' })}`);
    expect(opened).toMatchObject({ saved: { place: { preset: 'ha+dns+metrics' } } });
  });

  test('keeps every kind of act, and names that every object inherits are just text', async () => {
    const files = JSON.parse('{"__proto__":"a: 1","constructor":"b","":"\\ud800"}') as Record<string, string>;
    const aim = { from: 'etcd-1', to: 'etcd-2', verb: 'MsgApp', subject: '__proto__', nth: 1 };
    const actions: readonly JournalEntry['action'][] = [
      { kind: 'kubectl', session: '__proto__', line: 'kubectl apply -f __proto__', files },
      { kind: 'interrupt', session: 't2' },
      { kind: 'kubectl', session: 't1', line: 'vi a', hasEditor: true },
      { kind: 'editor', session: 't1', save: { path: '/root/a', text: 'b\n' }, closes: false },
      { kind: 'editor', session: 't1', closes: true },
      { kind: 'kubectl', session: 't1', line: 'kubectl apply -f $URL', downloadKey: 7 },
      { kind: 'download', session: 't1', url: 'https://a.io/b', result: { status: 200, text: 'c' } },
      { kind: 'download', session: 't1', url: 'https://a.io/b', result: { failure: 'declined' } },
      { kind: 'heal', fault: 3 },
      { kind: 'heal-all' },
      { kind: 'faults', begin: [{ kind: 'stop', part: 'etcd-1' }], heal: [3, 4] },
      { kind: 'fault', fault: { kind: 'slow', part: 'etcd-1', factor: 8 } },
      { kind: 'fault', fault: { kind: 'loss', a: 'etcd-1', b: 'etcd-2', share: 0.3 } },
      { kind: 'fault', fault: { kind: 'delay-message', hop: 1331, delayInUs: 1_000_000, aim } },
      { kind: 'fault', fault: { kind: 'drop-message', hop: 7 } },
    ];
    const back = await sharedActs(actions.map((action) => ({ atUs: 1, action })));
    expect(back).toEqual(actions);
    const first = back?.[0];
    expect(first && first.kind === 'kubectl' && Object.keys(first.files ?? {})).toEqual(Object.keys(files));
    expect(({} as Record<string, unknown>)['a']).toBeUndefined();
  });

  test('takes at most 2,000 characters for 50 acts', async () => {
    const kinds = ['run', 'create deployment', 'scale deployment --replicas=3', 'delete pod', 'describe pod'];
    const acts = Array.from({ length: 50 }, (_, i): JournalEntry => {
      const atUs = 12_000_000 + i * 1_234_567 + ((i * 7_919) % 100_003);
      if (i % 5 === 4)
        return { atUs, action: { kind: 'fault', fault: { kind: 'crash', part: `kubelet/node-${i % 3}` } } };
      const line = `kubectl ${kinds[i % kinds.length]} shop-${(i * 31) % 17} --image=nginx:1.${i}`;
      return { atUs, action: { kind: 'kubectl', session: 't1', line } };
    });
    const address = `https://orrery.example.org/#${await encodeMomentHash(recorded(acts))}`;
    expect(address.length).toBeLessThanOrEqual(2_000);
  });

  test('comes through what mail and chat programs do to it', async () => {
    const hash = await encodeMomentHash(recorded([RUN]));
    const whole = await decodeMomentHash(hash);
    const broken = `${hash.slice(0, 70)}%20${hash.slice(70)}`;
    for (const sent of [`#${hash}`, `${hash}.`, `${hash})`, `${hash}，`, broken])
      expect(await decodeMomentHash(sent)).toEqual(whole);
  });
});

/** A hash with any text in it, as somebody could make one by hand. */
async function doctored(change: Readonly<Record<string, unknown>>): Promise<string> {
  return encodeMomentHash({ ...recorded([RUN]), ...change });
}

describe('an address that cannot be opened says why', () => {
  const t = translatorFor('en');
  const acts = (...list: readonly unknown[]) => doctored({ acts: list });
  const good = encodeMomentHash(recorded([RUN]));
  test.each<readonly [string, () => Promise<string>, string]>([
    ['its end is gone', async () => (await good).slice(0, -20), 'The link is incomplete.'],
    ['a chat program shortened it', async () => `${(await good).slice(0, 60)}…`, 'The link is incomplete.'],
    [
      'one character is another',
      async () => (await good).replace(/(.{30})./, (_, a) => `${a}_`),
      'is corrupted',
    ],
    ['there is nothing in it', () => Promise.resolve('v1.'), 'The link is incomplete.'],
    [
      'a later release wrote it',
      async () => (await good).replace('v1', 'v2'),
      'This was created by a newer release',
    ],
    ['it is too long', () => Promise.resolve(`v1.${'A'.repeat(100_000)}`), 'the limit is'],
    [
      'it swells',
      async () => `v1.${await deflateText('0'.repeat(10_000_000))}.000000`,
      'too large when decompressed',
    ],
    ['it is no record', () => encodeMomentHash([] as never), '“moment” must be an object'],
    ['its instant is none', () => doctored({ atUs: -1 }), '“atUs” must be an integer from 0 to'],
    ['its instant is a year away', () => doctored({ atUs: 3e13 }), '“atUs” is past the limit of 7 days'],
    ['an action is a year away', () => acts([3e13, 'a']), '“acts[0][0]” is past the limit of 7 days'],
    [
      'its world has what there is not',
      () => doctored({ world: 'ha+istio' }),
      '“world” has the unknown value “ha+istio”',
    ],
    [
      'its world is too big',
      () => doctored({ world: 'nodes-5000' }),
      '“world” has the unknown value “nodes-5000”',
    ],
    [
      'its language is not spoken',
      () => doctored({ locale: 'constructor' }),
      '“locale” has the unknown value “constructor”',
    ],
    ['its depth is none', () => doctored({ depth: 1.5 }), '“depth” must be an integer from 1 to 3'],
    [
      'its replay has no time',
      () => doctored({ replay: { index: 0, expansions: [] } }),
      '“replay.atUs” is missing',
    ],
    [
      'an expansion has a bad time',
      () => doctored({ replay: { atUs: 1, index: 0, expansions: [{ returnUs: 'x' }] } }),
      '“replay.expansions[0].returnUs” must be an integer',
    ],
    ['its acts are none', () => doctored({ acts: { length: 1 } }), '“acts” must be a list'],
    ['its acts run backwards', () => acts([9, 'a'], [8, 'b']), '“acts[1][0]” must be an integer from 9'],
    [
      'an act is unknown',
      () => acts([1, { kind: 'explode' }]),
      '“acts[0][1].kind” has the unknown value “explode”',
    ],
    [
      'a fault is inherited',
      () => acts([1, { kind: 'fault', fault: { kind: 'toString' } }]),
      'has the unknown value “toString”',
    ],
    [
      'a fault has no target',
      () => acts([1, { kind: 'fault', fault: { kind: 'stop' } }]),
      'fault.part” is missing',
    ],
    [
      'a fault is endless',
      () => acts([1, { kind: 'fault', fault: { kind: 'slow', part: 'a', factor: 1e300 } }]),
      'fault.factor” must be a number',
    ],
  ])('%s', async (_name, make, sentence) => {
    const problem = await decodeMomentHash(`#${await make()}`).catch((error: unknown) => error);
    expect(problem).toBeInstanceOf(UnreadableLinkError);
    expect(t.say((problem as UnreadableLinkError).text)).toContain(sentence);
  });

  test('and shows what could be read of it', async () => {
    const torn = (await good).slice(0, -40);
    await expect(decodeMomentHash(torn)).rejects.toMatchObject({
      log: expect.stringContaining('kubectl run web') as string,
    });
    expect(() => decodeMomentFile('{"version": 9, "acts": ["x"]}')).toThrow(UnreadableLinkError);
    expect(() => decodeMomentFile('%PDF-1.7')).toThrow(UnreadableLinkError);
  });

  test('but an address that never was one is none of ours', async () => {
    for (const hash of ['', '#', '#map', '#v', '#version', '#v1'])
      expect(await decodeMomentHash(hash)).toBeNull();
  });
});

test('whatever is done to an address, it opens or says why', async () => {
  const hash = await encodeMomentHash(recorded([RUN]));
  let seed = 1;
  const roll = (below: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % below;
  };
  for (let i = 0; i < 500; i += 1) {
    const at = 3 + roll(hash.length - 3);
    const piece = String.fromCharCode(33 + roll(94)).repeat(roll(3));
    const answer = await decodeMomentHash(hash.slice(0, at) + piece + hash.slice(at + roll(4))).catch(
      (e: unknown) => e,
    );
    if (answer instanceof Error) expect(answer).toBeInstanceOf(UnreadableLinkError);
    else expect(answer).not.toBeNull();
  }
});
