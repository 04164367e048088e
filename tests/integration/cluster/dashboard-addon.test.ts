import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { type DashboardPage, readClick } from '../../../src/protocol/addons/dashboard.ts';
import type { BrowserDetail } from '../../../src/protocol/view-state.ts';
import { parseScenario } from '../../../src/engine/world/scenario-file/scenario.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

/** A cluster with the dashboard, and a person in front of its page. */
function desk(preset = 'standard+dashboard') {
  const world = terminal(preset);
  world.wait(16);
  const pageAt = (atUs: number): DashboardPage =>
    world.timeline.at(atUs, (simulator) => {
      const at = simulator.indexOf('browser');
      return (simulator.partAt(at).viewState(simulator.states[at], simulator.nowUs).detail as BrowserDetail)
        .page;
    });
  const page = () => pageAt(world.timeline.simulator.nowUs);
  const click = (line: string, seconds = 1): DashboardPage => {
    const found = readClick(line);
    if (found === undefined) throw new Error(`no click: ${line}`);
    world.act({ kind: 'dashboard', click: found });
    world.wait(seconds);
    return page();
  };
  const signIn = (account: string): DashboardPage => {
    world.act({ kind: 'kubectl', session: 't1', line: `kubectl create token ${account} -n headlamp` });
    return click(`sign-in headlamp/${account}`, 2);
  };
  return { ...world, pageAt, page, click, signIn };
}

const namesOn = ({ view }: DashboardPage) => view?.rows.map(({ on }) => on) ?? [];
const mayOn = ({ view }: DashboardPage) =>
  Object.fromEntries((view?.access ?? []).map(({ deed, isAllowed }) => [deed, isAllowed]));

test('who may only look sees what kubectl sees, and hears 403 in the words of the API server', () => {
  const { type, signIn, click, list } = desk();
  type('kubectl run web --image=nginx:1.27', 8);
  const first = signIn('viewer');
  expect(first).toMatchObject({
    user: 'system:serviceaccount:headlamp:viewer',
    isSigningIn: false,
    outcome: null,
    view: { isWatched: true, refusal: null },
  });
  expect(namesOn(first)).toContain('pods/default/web');
  const opened = click('open pods/default/web');
  expect(mayOn(opened)).toEqual({ logs: true, exec: false, edit: false, delete: false });
  const refused = click('delete pods/default/web');
  expect(refused.outcome).toEqual({
    click: 'delete pods/default/web',
    refusal: {
      code: 403,
      message:
        'pods "web" is forbidden: User "system:serviceaccount:headlamp:viewer" cannot delete resource "pods" in API group "" in the namespace "default"',
      missing: { apiGroups: [''], resources: ['pods'], verbs: ['delete'] },
      namespace: 'default',
    },
  });
  expect(list<Pod>('pods')).toHaveLength(1);
  expect(click('list nodes').view?.refusal).toMatchObject({ code: 403, missing: { verbs: ['list'] } });
  expect(click('exec pods/default/web web ls').outcome?.refusal).toMatchObject({ code: 403 });
});

test('an administrator scales, edits, deletes, reads logs and has a shell; a watch tells the page what came of it', () => {
  const { type, signIn, click, page, get, wait } = desk();
  type('kubectl create deployment web --image=nginx:1.27', 6);
  signIn('headlamp');
  expect(mayOn(click('open deployments.apps/default/web'))).toEqual({
    scale: true,
    edit: true,
    delete: true,
  });
  expect(click('scale deployments.apps/default/web 3', 8).outcome).toMatchObject({ refusal: null });
  expect(page().view?.object).toMatchObject({ status: { readyReplicas: 3 } });
  const value = JSON.stringify({ metadata: { labels: { team: 'blue' } } });
  expect(click(`edit deployments.apps/default/web ${value}`).outcome).toMatchObject({ refusal: null });
  expect(get('deployment web').metadata.labels).toMatchObject({ team: 'blue' });
  const [pod = ''] = namesOn(click('list pods/default'));
  expect(click(`logs ${pod} nginx`, 2).view?.output?.text).toContain('start worker processes');
  expect(click(`exec ${pod} nginx echo a  b; hostname`, 2).view?.output?.text).toBe(
    `$ echo a b; hostname\na b\n${pod.split('/')[2]}\n`,
  );
  expect(click(`exec ${pod} nginx false`, 2).view?.output?.text).toMatch(/\$ false\n$/);
  click(`delete ${pod}`, 3);
  expect(page().view?.object).toBeNull();
  click('list pods/default');
  wait(5);
  expect(namesOn(page())).toHaveLength(3);
  expect(namesOn(page())).not.toContain(pod);
});

test('who has one namespace is refused the list of all, and works in its own', () => {
  const { signIn, click } = desk();
  expect(signIn('guest').view?.refusal).toMatchObject({ code: 403, namespace: '' });
  expect(click('list pods/default').view).toMatchObject({ refusal: null, rowCount: 0, isWatched: true });
  expect(click('list pods/headlamp').view?.refusal).toMatchObject({ code: 403, namespace: 'headlamp' });
});

test('without its Pod only the page is gone, and it comes back by itself', () => {
  const { type, signIn, click, page, pageAt, wait, timeline, list } = desk();
  type('kubectl create deployment web --image=nginx:1.27', 6);
  signIn('viewer');
  const beforeUs = timeline.simulator.nowUs;
  type('kubectl scale deployment headlamp -n headlamp --replicas=0', 5);
  const gone = click('list deployments.apps', 3);
  expect(gone.view).toMatchObject({ isWatched: false, refusal: { code: 0 } });
  type('kubectl scale deployment web --replicas=2', 6);
  expect(list<Pod>('pods')).toHaveLength(2);
  type('kubectl scale deployment headlamp -n headlamp --replicas=1');
  wait(30);
  expect(page().view).toMatchObject({ isWatched: true, refusal: null });
  expect(namesOn(page())).toContain('deployments.apps/default/web');
  expect(pageAt(beforeUs).view).toMatchObject({ on: 'pods', isWatched: true });
});

test('a token that nobody gave out signs nobody in, and what means nothing is said', () => {
  const { click, act, wait, page } = desk();
  act({ kind: 'dashboard', click: { do: 'sign-in', on: '', value: 'a.b.c' } });
  wait(1);
  expect(page()).toMatchObject({ user: '', outcome: { click: 'sign-in', refusal: { code: 401 } } });
  expect(click('list nonsense').outcome?.refusal).toMatchObject({ code: 404 });
  expect(click('scale deployments.apps/default/web many').outcome?.refusal).toMatchObject({ code: 400 });
  expect(click('list pods').view?.refusal).toMatchObject({ code: 403 });
});

test('custom kinds are lists like all others, and of a long one the page has a leaf', () => {
  const { type, signIn, click, timeline } = desk('standard+ingress+dashboard');
  signIn('headlamp');
  expect(click('list gatewayclasses.v1.gateway.networking.k8s.io').view).toMatchObject({
    rowCount: 1,
    refusal: null,
  });
  for (let i = 0; i < 30; i += 1) type(`kubectl create configmap many-${i}`, 0.1);
  const { view } = click('list configmaps/default 2');
  expect(view).toMatchObject({ leaf: 2, leafCount: 2, rowCount: 31 });
  expect(view?.rows).toHaveLength(6);
  const asked = timeline.simulator.trace.size;
  expect(click('list configmaps/default 1').view?.rows).toHaveLength(25);
  expect(
    timeline.simulator.trace
      .events(asked)
      .filter((event) => event.kind === 'hop' && event.from === 'browser'),
  ).toEqual([]);
});

test('the scenario of a view-only dashboard: 403 for the click, and a shop that works on without the page', () => {
  const file = join(import.meta.dirname, '../../../src/engine/world/scenarios/view-only-dashboard.yaml');
  const { preset, untilUs, steps } = parseScenario(readFileSync(file, 'utf8'));
  const timeline = createTimeline(createWorld(preset, 42));
  for (const { atUs, action } of steps) {
    timeline.run(atUs);
    timeline.act(atUs, action);
  }
  timeline.run(untilUs);
  const refusals = timeline.simulator.trace
    .events(0)
    .flatMap((event) =>
      event.kind === 'hop' && event.wire === 'http' && event.verb === '403' ? [event.subject] : [],
    );
  expect(refusals).toEqual(['deployments.apps/default/shop']);
  const running = [...timeline.simulator.present()].filter(([, { id }]) => id.startsWith('process/'));
  expect(running.map(([, { id }]) => id.split('/')[2])).toEqual(['default', 'default', 'default']);
});

test('whatever is clicked, the page says what came of it, twice in the same way', () => {
  const play = () => {
    const { signIn, act, wait, page, timeline } = desk();
    signIn('headlamp');
    const random = new WordStream(Int32Array.from(streamSeed(11, 'clicks')), 0);
    for (let i = 0; i < 80; i += 1) {
      const click = { do: random.pick(DEEDS), on: random.pick(PLACES), value: random.pick(VALUES) };
      // Who is not signed in has little to click on.
      if (click.do === 'sign-in' && click.value !== '') continue;
      act({ kind: 'dashboard', click });
      wait(random.pick([0, 0, 1]));
    }
    wait(8);
    const { view, requests } = page();
    expect(view === null || !view.isLoading).toBe(true);
    expect(requests.filter(({ end }) => end === 0)).toEqual([]);
    return timeline.simulator.stateHash();
  };
  expect(play()).toBe(play());
});

const DEEDS = ['sign-in', 'list', 'open', 'scale', 'edit', 'delete', 'logs', 'exec'] as const;
const PLACES = [
  '',
  '/',
  'pods',
  'pods/default',
  'pods/headlamp/../x',
  'pods/a/b/c',
  'nodes/node-1',
  'deployments.apps/headlamp/headlamp',
  'x.v1.nobody.io/default/y',
  'configmaps/kube-system/kube-root-ca.crt',
  'secrets/<b>/%2f?watch=1',
  'constructor',
] as const;
const VALUES = ['', '-1', '2', 'x y', '{"spec":null}', '[]', '{', "a 'b", '\u0000\u202e'] as const;
