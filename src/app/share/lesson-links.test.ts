import { expect, test } from 'vitest';
import { toEngineAction, interpolateAction } from '../../lessons/format/lesson-action.ts';
import { lessonCards, openLesson } from '../../lessons/catalog.ts';
import { hasStepId } from '../../lessons/format/step-ids.ts';
import { MERGED_LESSONS } from '../../lessons/merged-lessons.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import { encodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { toMomentRecord } from '../../ui/storage/link/moment-record.ts';
import { stepsUpTo } from './step-reference.ts';
import { NUMBERED_STEPS } from './testing/numbered-steps.ts';

/** What people ask of a cluster, again and again. */
const LINES =
  `get pods, get nodes, describe pod web, logs web, get events, scale deployment shop --replicas=5, delete pod web, get services,
  run web --image=nginx:1.27, get deployments, expose deployment shop --port=80, create deployment shop --image=nginx:1.27 --replicas=3,
  rollout status deployment shop, set image deployment/shop nginx=nginx:1.28, get pods -o wide, describe node node-1, cordon node-2`.split(
    /,\s+/,
  );
const ACTS = 50;
const ADDRESS_MAX = 2_000;
/** This lesson's link also carries a whole controller and its CRD. */
const FEWER_ACTS = new Map([['write-a-controller', 10]]);
/** From its exercise on, a link to a lesson of the course also carries the whole app, and may get the page's warning. */
const APP_MAX = 900;
const MARK = 'https://orrery.example.org/#';

test('every lesson with fifty more acts fits into an address of 2,000 characters, besides its app', async () => {
  const tooLong: string[] = [];
  for (const { id } of lessonCards) {
    const lesson = await openLesson(id);
    if (lesson === undefined) throw new Error(`there is no ${id}`);
    let roll = 12_345;
    let atUs = 12_000_000;
    const done = (action: JournalEntry['action']): JournalEntry => {
      roll = (roll * 48_271) % 2_147_483_647;
      atUs += 1_000_000 + (roll % 15_000_000);
      return { atUs, action };
    };
    const names = { pod: 'shop-6c9c7d5bd9-x7k2p', new: 'shop-6c9c7d5bd9-b4m8q' };
    const own = [...lesson.setup, ...lesson.steps].flatMap(({ acts: [first] }) =>
      first === undefined ? [] : [done(toEngineAction(interpolateAction(first, names), []))],
    );
    const more = Array.from({ length: FEWER_ACTS.get(id) ?? ACTS }, (_, i) =>
      done({ kind: 'kubectl', session: 't1', line: `kubectl ${LINES[(i * 7) % LINES.length]}` }),
    );
    const record = toMomentRecord(
      { version: 1, seed: 1, preset: lesson.world, journal: [...own, ...more] },
      {
        atUs,
        playedToUs: atUs + 1_234_567,
        branch: lesson.texts['zh-CN'].title,
        marks: [],
        made: { release: '0.1.0', run: '0123abcd' },
        depth: 1,
        locale: 'zh-CN',
        lesson: id,
        inside: null,
      },
    );
    const { length } = `${MARK}${await encodeMomentHash(record)}`;
    if (length > ADDRESS_MAX + (lesson.steps.at(-1)?.app ? APP_MAX : 0)) tooLong.push(`${id}: ${length}`);
  }
  expect(tooLong).toEqual([]);
});

test.each(Object.entries(NUMBERED_STEPS).filter(([id]) => !MERGED_LESSONS.has(id)))(
  'the numbers of the steps of %s lead where they led',
  async (id, steps) => {
    const lesson = await openLesson(id);
    if (lesson === undefined) throw new Error(`there is no ${id}`);
    const found = steps.split(' ').map((text, i) => {
      const step = lesson.steps[stepsUpTo(lesson, i + 1) - 1];
      return step && hasStepId(step, text) ? text : step?.text;
    });
    expect(found.join(' ')).toBe(steps);
  },
);
