import { beforeAll, expect, test } from 'vitest';
import { frameProblems, textsOf } from '../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { mapFrameOf } from '../pictures/map/map-frame.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { memoryJournal } from '../storage/journal.ts';
import { inventoryAt } from './model/inventory.ts';
import { type Direction, mapPoseOf } from './pose/pose.ts';
import { podStoryline } from './storylines/control.ts';

const LAPTOP = { width: 1280, height: 490 };
const PHONE = { width: 390, height: 520 };

beforeAll(() => loadCatalog('zh-CN'));

test.each([
  ['nodes-1+single-cp', ['leader', 'node-1']],
  ['nodes-10+etcd-5+standbys', ['6 more nodes', 'WAL']],
  ['nodes-100', ['96 more nodes']],
  ['standard+runtimes+dns', ['via dockershim', 'CoreDNS']],
  ['kubeadm', ['cp-1', 'CoreDNS']],
])(
  "the map of a user's %s cluster fits a laptop and a phone",
  async (preset, expected) => {
    const page = await TimedSession.open(memoryJournal(), preset);
    await page.type('kubectl create deployment a-name-that-is-too-long --image=nginx:1.27 --replicas=4');
    await page.wait(8, 500);
    const {
      state,
      trace,
      playhead: { us },
    } = page.session;
    const [world, steps] = [{ ...state, trace }, podStoryline(trace, us, us)];
    const directions: readonly Direction[] = [
      { kind: 'overview' },
      { kind: 'path', layer: 'control', steps, stop: steps.length },
      ...inventoryAt(world, us).cards.map(({ id }) => ({ kind: 'pointed', id }) as const),
    ];
    const problems = (['en', 'zh-CN'] as const).map(translatorFor).flatMap((t) =>
      directions.flatMap((direction) => {
        const pose = mapPoseOf(world, us, direction, t);
        return [LAPTOP, PHONE].flatMap((area) => frameProblems(mapFrameOf(pose, area, t), area));
      }),
    );
    const t = translatorFor('en');
    expect([...new Set(problems)]).toEqual([]);
    expect(steps.map(({ id }) => id)).toEqual(['submit', 'store', 'create', 'bind', 'assign', 'start']);
    const overview = mapPoseOf(world, us, { kind: 'overview' }, t);
    expect(overview.stations.front?.title).toMatch(/^a-name/);
    expect(textsOf(mapFrameOf(overview, LAPTOP, t))).toEqual(expect.arrayContaining(expected));
  },
  120_000,
);

test('users have a line only once a Service lets them in, and CoreDNS always has its watch', async () => {
  const page = await TimedSession.open(memoryJournal(), 'standard+dns');
  const linesNow = () => {
    const [{ state, trace, playhead }, t] = [page.session, translatorFor('en')];
    const { wires } = mapFrameOf(
      mapPoseOf({ ...state, trace }, playhead.us, { kind: 'overview' }, t),
      LAPTOP,
      t,
    );
    return wires.map(({ id }) => id).filter((id) => ['line entry', 'line dnsWatch'].includes(id));
  };
  await page.wait(1, 500);
  expect(linesNow()).toEqual(['line dnsWatch']);
  await page.type('kubectl create service nodeport web --tcp=80');
  await page.wait(1, 500);
  expect(linesNow()).toEqual(['line dnsWatch', 'line entry']);
}, 60_000);
