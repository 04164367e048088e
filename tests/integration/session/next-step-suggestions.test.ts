import { BOOT_UNTIL_US } from '../../../src/protocol/default-world.ts';
import { expect, test } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { manifestExamples } from '../../../src/ui/widgets/manifest/examples.ts';
import { type Suggestion, suggestionsFor } from '../../../src/ui/panels/suggestions/suggestions.ts';
import type { Ending } from '../../../src/ui/narration/story-step.ts';
import { TraceWindow } from '../../../src/ui/trace/trace-window.ts';
import { cachedHost } from '../../../src/host/testing/cached-host.ts';

/** Within this time everything that is tried here has come to its end. */
const RUN_IN_US = 25_000_000;

const t = translatorFor('en');

/** A cluster in which things are done one after the other, each at the end of what came of the last. */
class Cluster {
  private readonly trace = new TraceWindow();
  private nextId = 1;
  private nowUs = BOOT_UNTIL_US;
  private line = '';
  private readonly host = cachedHost((update: Update) => {
    if (update.kind === 'trace') this.trace.apply(structuredClone(update));
    if (update.kind === 'refused' || update.kind === 'broken') throw new Error(update.message);
  });

  constructor() {
    const record = { version: 2, seed: 7, preset: 'standard', steps: [] } as const;
    this.host.handle({ kind: 'start', id: this.id(), record, untilUs: this.nowUs });
  }

  private id(): number {
    this.nextId += 1;
    return this.nextId;
  }

  do(...actions: readonly Action[]): this {
    for (const action of actions) {
      if (action.kind === 'kubectl') this.line = action.line;
      this.host.handle({ kind: 'act', id: this.id(), atUs: this.nowUs, playedToUs: this.nowUs, action });
    }
    this.nowUs += RUN_IN_US;
    while (this.trace.frontierUs < this.nowUs)
      this.host.handle({ kind: 'run', id: this.id(), untilUs: this.nowUs, eventsMax: 20_000 });
    return this;
  }

  type(line: string, files?: Readonly<Record<string, string>>): this {
    return this.do({ kind: 'kubectl', session: 't1', line, ...(files === undefined ? {} : { files }) });
  }

  /** What is offered when the story ends so with a thing, `pods/default/web`. Every offer has its words. */
  offers(ending: Ending, subject: string): readonly Suggestion[] {
    const at = (prefix: string) => this.trace.objectsAt(this.nowUs, prefix);
    const found = suggestionsFor({
      ending,
      subject,
      line: this.line,
      pods: at('pods/'),
      deployments: at('deployments.apps/'),
      nodes: at('nodes/'),
      faults: this.trace.faultsAt(this.nowUs),
      canPause: false,
    });
    expect(found).toHaveLength(3);
    for (const { title, hint } of found)
      expect([title.code, hint.code].filter((code) => !t.has(code))).toEqual([]);
    return found;
  }

  /** Does the first that is offered, or another; kubectl accepts it. */
  take(offers: readonly Suggestion[], at = 0): this {
    const { acts, then } = offers[at] as Suggestion;
    this.do(...acts);
    if (then !== undefined) this.do(then.action);
    expect(this.exitCode).toBe('0');
    return this;
  }

  /** Names of the Pods that run, without what is made by lot. */
  get running(): readonly string[] {
    return this.trace
      .objectsAt(this.nowUs, 'pods/')
      .filter(({ object }) => (object as { status?: { phase?: string } }).status?.phase === 'Running')
      .map(({ key }) => key.split('/')[2]?.replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}$/, '-*') ?? '');
  }

  nodeOf(pod: string): string {
    const held = this.trace.objectAt(`pods/default/${pod}`, this.nowUs)?.object;
    return (held as { spec?: { nodeName?: string } } | undefined)?.spec?.nodeName ?? '';
  }

  get exitCode(): string {
    return this.trace.logsOf('t1', this.nowUs).findLast(({ stream }) => stream === 'exit')?.text ?? 'none';
  }
}

const ids = (offers: readonly Suggestion[]) => offers.map(({ id }) => id);
const example = (id: string) => {
  const text = manifestExamples.find((entry) => entry.id === id)?.text ?? '';
  return ['kubectl apply -f it.yaml', { 'it.yaml': text }] as const;
};
const WEB = 'pods/default/web';
const RUN_WEB = 'kubectl run web --image=nginx:1.27';

test('after a first Pod: scale it, delete it, switch its node off; each leads on', () => {
  const cluster = new Cluster().type(RUN_WEB);
  const first = cluster.offers('done', WEB);
  expect(ids(first)).toEqual(['scaleNew', 'replaceNew', 'offOf']);
  expect(cluster.take(first).running).toEqual(['web', 'web-*', 'web-*', 'web-*']);
  const second = cluster.offers('done', 'deployments.apps/default/web');
  expect(ids(second)).toEqual(['scaleDown', 'replace', 'offOf']);
  expect(cluster.take(second, 1).running).toEqual(['web', 'web-*', 'web-*', 'web-*']);
  cluster.take(cluster.offers('done', WEB), 2);
  expect(ids(cluster.offers('done', WEB))[0]).toBe('heal');
});

test('a Pod alone comes back by a Deployment', () => {
  const cluster = new Cluster().type(RUN_WEB);
  expect(cluster.take(cluster.offers('done', WEB), 1).running).toEqual(['web', 'web-*']);
});

test('a wrong image gets a right one', () => {
  const cluster = new Cluster().type('kubectl run oops --image=ngnix:latestt');
  const offers = cluster.offers('waits', 'pods/default/oops');
  expect(ids(offers)).toEqual(['image', 'why', 'away']);
  expect(cluster.take(offers).running).toEqual(['oops']);
});

test('so does a Deployment', () => {
  const cluster = new Cluster().type('kubectl create deployment shop --image=ngnix:1 --replicas=2');
  const offers = cluster.offers('waits', 'deployments.apps/default/shop');
  expect(cluster.take(offers).running).toEqual(['shop-*', 'shop-*']);
});

const applied = (spec: string) =>
  [
    'kubectl apply -f it.yaml',
    { 'it.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {${spec}}}` },
  ] as const;
const REQUESTING_CPU =
  '{"spec":{"containers":[{"name":"busy","image":"nginx:1.27","resources":{"requests":{"cpu":"1"}}}]}}';
const NGINX = '{name: web, image: "nginx:1.27"}';

test.each([
  `containers: [${NGINX}], initContainers: [{name: prep, image: "busybox:nope"}]`,
  `containers: [${NGINX}, {name: two, image: "busybox:nope", command: [sleep, "9999"]}]`,
  'containers: [{name: web, image: "ngnix:1", env: [{name: A, value: b}]}]',
])('the right image goes to the container that lacks one, and the rest stays: %s', (spec) => {
  const cluster = new Cluster().type(...applied(spec));
  expect(cluster.take(cluster.offers('waits', WEB)).running).toEqual(['web']);
});

test('an init container that fails: its own log', () => {
  const failing = '{name: prep, image: "busybox:1.36", command: [sh, -c, "exit 1"]}';
  const cluster = new Cluster().type(...applied(`containers: [${NGINX}], initContainers: [${failing}]`));
  const offers = cluster.offers('waits', WEB);
  expect(offers[0]?.acts).toMatchObject([{ line: 'kubectl logs web -c prep' }]);
  cluster.take(offers);
});

test('a Pod that waits for a volume: ask why', () => {
  const mounting = '{name: web, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /v}]}';
  const spec = `containers: [${mounting}], volumes: [{name: v, configMap: {name: nope}}]`;
  const offers = new Cluster().type(...applied(spec)).offers('waits', WEB);
  expect(ids(offers).slice(0, 2)).toEqual(['why', 'away']);
});

test('a Pod that no node can hold: freeing one would not help, one that fits does', () => {
  const cluster = new Cluster().type(...example('too-big'));
  const offers = cluster.offers('waits', 'pods/default/giant');
  expect(ids(offers)).toEqual(['smaller', 'away', 'why']);
  expect(cluster.take(offers).running).toEqual(['giant-small']);
});

test('a Pod that waits for room gets it when another goes', () => {
  const asking = (name: string, cpu: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n  - name: c\n    image: nginx:1.27\n    resources:\n      requests:\n        cpu: "${cpu}"\n`;
  const apply = (name: string, cpu: string): Action => ({
    kind: 'kubectl',
    session: name,
    line: 'kubectl apply -f it.yaml',
    files: { 'it.yaml': asking(name, cpu) },
  });
  const cluster = new Cluster().do(apply('a', '3'), apply('b', '3'), apply('c', '3')).do(apply('d', '2'));
  const offers = cluster.offers('waits', 'pods/default/d');
  expect(offers[0]?.id).toBe('free');
  // A Pod that is deleted may take its time.
  expect(cluster.take(offers).do().nodeOf('d')).toBe(offers[0]?.title.params?.['node']);
});

test('a Pod that waits for a label gets no remedy about room, and has no node to power off', () => {
  const cluster = new Cluster()
    .type(`kubectl run busy --image=nginx:1.27 --overrides='${REQUESTING_CPU}'`)
    .type(...applied(`containers: [${NGINX}], nodeSelector: {disk: ssd}`));
  expect(ids(cluster.offers('waits', WEB))).toEqual(['away', 'why', 'off']);
});

test('a Deployment does not take the name of a Pod', () => {
  const cluster = new Cluster()
    .type('kubectl create deployment web --image=nginx:1.27')
    .type(`${RUN_WEB} -n absent`);
  expect(ids(cluster.offers('refused', ''))).not.toContain('name');
});

test('a name that is taken: another one', () => {
  const cluster = new Cluster().type(RUN_WEB).type(RUN_WEB);
  const offers = cluster.offers('refused', '');
  expect(ids(offers).slice(0, 2)).toEqual(['name', 'list']);
  expect(cluster.take(offers).running).toEqual(['web', 'web-2']);
});

test('a container that ends at once: its log', () => {
  const cluster = new Cluster().type(...example('crash'));
  expect(cluster.offers('waits', 'pods/default/crash')[0]?.id).toBe('logs');
});

test('nothing is there: something to begin with', () => {
  const cluster = new Cluster().type('kubectl get pods');
  const offers = cluster.offers('done', '');
  expect(ids(offers)).toEqual(['run', 'three', 'off']);
  expect(cluster.take(offers, 1).running).toEqual(['shop-*', 'shop-*', 'shop-*']);
});
