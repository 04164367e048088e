import { describe, expect, it } from 'vitest';
import type { ActiveFault, Fault } from '../../../protocol/fault.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { areas } from '../../kit/testing/areas.ts';
import { sampleRoster } from '../../session/testing/sample-view-states.ts';
import { sampleUpdates } from '../../session/testing/sample-trace.ts';
import type { Selection } from '../../session/state.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { describeFaultImpactRow } from './fault-impact-card.tsx';
import { faultTargets, recommendedFaults, searchFaults, faultSearchText } from './fault-search.ts';
import type { FaultContext } from './fault-option.ts';
import { faultGroups, defaultFaultOption } from './fault-targets.ts';
import { describeFault } from '../../narration/fault-labels.ts';

await loadCatalog('zh-CN');

const [started, story] = sampleUpdates();

function scene(us: number, faults: readonly Fault[] = []): FaultContext {
  const trace = new TraceWindow();
  const active = faults.map((fault, i): ActiveFault => ({ id: i + 1, fault, sinceUs: 0, lost: 0 }));
  trace.apply({ ...story, faults: [{ atUs: 0, faults: active }] });
  return { trace, us, roster: sampleRoster, links: started.links, nameOf: (part) => part };
}

const offered = (target: Selection, where: FaultContext) =>
  faultGroups(target, where).flatMap((group) => group.options.map((option) => option.kind));
const MACHINE = ['power-off', 'disk-full', 'clock-skew', 'clock-skew'];
const part = (id: string): Selection => ({ kind: 'part', id });

describe('the menu of what can go wrong', () => {
  const LINKS = (id: string) => started.links.filter(({ a, b }) => a === id || b === id).map(() => 'cut');
  const PART = ['crash', 'stop', 'restart', 'pause', 'slow', 'isolate'];

  it.each(sampleRoster.map(({ id, kind }) => [id, kind] as const))(
    'offers for %s everything that applies, and its links',
    (id, kind) => {
      // kubectl is a program that a person starts: it is slow or cut off, but not stopped.
      const own = kind === 'kubectl' ? ['slow', 'isolate'] : PART;
      const { machine = '' } = sampleRoster.find((entry) => entry.id === id) ?? {};
      const whole = machine === '' ? [] : MACHINE;
      const all = [...own, ...LINKS(id), ...whole];
      const without = (...gone: readonly string[]) => all.filter((option) => !gone.includes(option));
      const matrix: readonly (readonly [readonly Fault[], readonly string[]])[] = [
        [[], all],
        [[{ kind: 'crash', part: id }], ['heal', 'isolate', ...LINKS(id), ...whole]],
        [[{ kind: 'stop', part: id }], ['heal', 'isolate', ...LINKS(id), ...whole]],
        [
          machine === '' ? [] : [{ kind: 'power-off', machine }],
          machine === '' ? all : [...LINKS(id), 'heal'],
        ],
        [
          [{ kind: 'disk-full', machine: machine || 'elsewhere' }],
          // It ends a member of etcd.
          (kind === 'etcd' ? without(...PART.slice(0, -1)) : all).map((one) =>
            one === 'disk-full' ? 'heal' : one,
          ),
        ],
        [
          [{ kind: 'clock-skew', machine: machine || 'elsewhere', offsetInSeconds: 5 }],
          machine === '' ? all : [...without('clock-skew'), 'heal'],
        ],
        [[{ kind: 'pause', part: id }], ['heal', ...without('pause')]],
        [[{ kind: 'slow', part: id, factor: 8 }], ['heal', ...without('slow')]],
        [[{ kind: 'isolate', part: id }], ['heal', ...without('isolate')]],
        [
          [
            { kind: 'slow', part: id, factor: 8 },
            { kind: 'isolate', part: id },
          ],
          ['heal', 'heal', ...without('slow', 'isolate')],
        ],
      ];
      for (const [faults, options] of matrix)
        expect(offered(part(id), scene(0, faults)), faults.map((f) => f.kind).join()).toEqual(options);
    },
  );

  it('stops no kernel and no people: one goes with its machine, the others come on their own', () => {
    const known = scene(0);
    const machine = 'node-1';
    const roster = [
      ...known.roster,
      { id: 'kernel/node-1', kind: 'node-kernel', title: 'kernel', machine },
      { id: 'clients', kind: 'clients', title: 'Clients', machine: '' },
    ] as const;
    const packets = ['isolate', 'cut', 'cut', 'delay', 'loss', 'open'];
    expect(offered(part('kernel/node-1'), { ...known, roster })).toEqual([...packets, ...MACHINE]);
    expect(offered(part('clients'), { ...known, roster })).toEqual(packets);
  });

  it('breaks dockershim only with its kubelet', () => {
    const known = scene(0);
    const shim = {
      id: 'dockershim/node-1',
      kind: 'dockershim',
      title: 'dockershim',
      machine: 'node-1',
    } as const;
    const links = [...known.links, { a: 'kubelet/node-1', b: shim.id, wire: 'cri' } as const];
    const { found, total } = searchFaults(
      { ...known, roster: [...known.roster, shim], links },
      '',
      () => '',
      1000,
    );
    expect(found).toHaveLength(total);
    expect(JSON.stringify(found.map(({ option }) => option.action))).not.toContain(shim.id);
    expect(
      defaultFaultOption(faultGroups(part(shim.id), { ...known, roster: [...known.roster, shim] }))?.action,
    ).toEqual({
      kind: 'fault',
      fault: { kind: 'crash', part: 'kubelet/node-1' },
    });
  });

  it('promises no eviction from the control plane’s own node, and gives external clients no Pods', () => {
    const known = scene(0);
    const roster = [
      ...known.roster,
      { id: 'kube-apiserver/cp-9', kind: 'kube-apiserver', title: 'kube-apiserver', machine: 'cp-9' },
      { id: 'kubelet/cp-9', kind: 'kubelet', title: 'kubelet', machine: 'cp-9' },
      { id: 'clients', kind: 'clients', title: 'Clients', machine: '' },
    ] as const;
    const hintOf = (target: Selection) => faultGroups(target, { ...known, roster })[0]?.options[0]?.hint.code;
    expect([
      hintOf({ kind: 'object', id: 'nodes/node-1' }),
      hintOf({ kind: 'object', id: 'nodes/cp-9' }),
      hintOf(part('clients')),
    ]).toEqual(['fault.hint.power-off.node', 'fault.hint.power-off', 'fault.hint.isolate']);
  });

  it('says what a stopped kube-proxy leaves behind, and whose program is gone', () => {
    const known = scene(0);
    const proxy = {
      id: 'kube-proxy/node-1',
      kind: 'kube-proxy',
      title: 'kube-proxy',
      machine: 'node-1',
    } as const;
    const hintOf = (id: string, kind: string) =>
      faultGroups(part(id), { ...known, roster: [...known.roster, proxy] })[0]?.options.find(
        (option) => option.kind === kind,
      )?.hint.code;
    expect(hintOf(proxy.id, 'stop')).toBe('fault.hint.stop.kube-proxy');
    expect(hintOf('process/node-1/default/web/nginx', 'crash')).toBe('fault.hint.crash.process');
    expect(hintOf('etcd-1', 'crash')).toBe('fault.hint.crash');
  });

  it.each(started.links.map(({ a, b, wire }) => [a, b, wire] as const))(
    'offers for the link %s ↔ %s everything that applies',
    (a, b) => {
      const oneWay = ['cut', 'delay', 'loss'];
      const whole = ['cut', 'delay', 'delay', 'loss', ...oneWay, ...oneWay];
      const matrix: readonly (readonly [readonly Fault[], readonly string[]])[] = [
        [[], whole],
        [[{ kind: 'cut', a: b, b: a }], ['heal']],
        [[{ kind: 'isolate', part: b }], ['heal']],
        [
          [{ kind: 'delay', a, b, delayInUs: 200_000 }],
          ['heal', 'cut', 'loss', 'cut', 'loss', 'cut', 'loss'],
        ],
        [
          [{ kind: 'loss', a: b, b: a, share: 0.3 }],
          ['heal', 'cut', 'delay', 'delay', 'cut', 'delay', 'cut', 'delay'],
        ],
        [[{ kind: 'cut', from: b, to: a }], ['heal']],
        [[{ kind: 'crash', part: a }], whole],
      ];
      for (const [faults, options] of matrix)
        expect(offered({ kind: 'edge', id: `${a}~${b}` }, scene(0, faults))).toEqual(options);
    },
  );

  it('offers to heal what is broken, and not to break it again', () => {
    expect(offered(part('etcd-2'), scene(0, [{ kind: 'crash', part: 'etcd-2' }])).slice(0, 2)).toEqual([
      'heal',
      'isolate',
    ]);
    expect(
      offered({ kind: 'edge', id: 'etcd-1~etcd-2' }, scene(0, [{ kind: 'cut', a: 'etcd-2', b: 'etcd-1' }])),
    ).toEqual(['heal']);
  });

  it('breaks a message only while it is on its way, and doubles only what no connection puts in order', () => {
    const { trace } = scene(0);
    const post = trace.hops.find((hop) => hop.verb === 'POST')!;
    const append = trace.hops.find((hop) => hop.wire === 'raft')!;
    const at = (id: number, us: number) => offered({ kind: 'hop', id: String(id) }, scene(us));
    expect(at(post.id, post.atUs + 1)).toEqual([
      'drop-message',
      'delay-message',
      'cut',
      'delay',
      'delay',
      'loss',
    ]);
    expect(at(append.id, append.atUs + 1).slice(0, 3)).toEqual([
      'drop-message',
      'delay-message',
      'duplicate-message',
    ]);
    expect(at(post.id, post.dueAtUs)).toEqual(['cut', 'delay', 'delay', 'loss']);
  });

  it('offers for a Pod only its deletion and a link to the menu of its node', () => {
    const where = scene(39_000_000);
    const pod: Selection = { kind: 'pod', id: 'pods/default/web' };
    expect(offered(pod, where)).toEqual(['kubectl', 'open']);
    const node = faultGroups(pod, where)[0]?.options[1]?.opens ?? pod;
    expect(offered(node, where)).toEqual(expect.arrayContaining([...MACHINE, 'crash']));
  });

  it.each(['en', 'zh-CN'] as const)('says every line in %s', (locale) => {
    const t = translatorFor(locale);
    const targets: readonly Selection[] = [
      part('etcd-1'),
      { kind: 'edge', id: 'etcd-1~etcd-2' },
      { kind: 'hop', id: '2' },
      { kind: 'object', id: 'nodes/node-1' },
      { kind: 'object', id: 'services/shop/front' },
    ];
    for (const group of targets.flatMap((target) => faultGroups(target, scene(12_000_600)))) {
      for (const text of [group.title, ...group.options.flatMap((option) => [option.label, option.hint])]) {
        expect(t.has(text.code), text.code).toBe(true);
        expect(t.say(text)).not.toMatch(/\{\w+/);
      }
    }
  });
});

describe('a whole machine', () => {
  const firstOf = (target: Selection, where: FaultContext) => faultGroups(target, where)[0]?.options[0];

  it.each(['node-1', 'node-2'])('%s can be switched off, and on again', (machine) => {
    const node: Selection = { kind: 'object', id: `nodes/${machine}` };
    expect(firstOf(node, scene(0))?.action).toEqual({ kind: 'fault', fault: { kind: 'power-off', machine } });
    const off = scene(0, [{ kind: 'power-off', machine }]);
    expect(firstOf(node, off)?.action).toEqual({ kind: 'heal', fault: 1 });
    expect(offered(node, off)).toEqual(['heal']);
  });

  it('is what a card of the Story stands for, as the etcd card stands for every member', () => {
    const story = { ...scene(0), isStory: true };
    expect(offered(part('kubelet/node-1'), story)[0]).toBe('power-off');
    const members = faultGroups(part('etcd-2'), story).map((group) => group.id);
    expect(members).toEqual(['etcd-2', 'etcd-1', 'etcd-3']);
    expect(offered(part('etcd-2'), story).filter((kind) => kind === 'disk-full')).toHaveLength(3);
  });
});

describe('the one button of what is selected', () => {
  const likely = (target: Selection, where = scene(0)) =>
    defaultFaultOption(faultGroups(target, where))?.kind;

  it('does what most would do', () => {
    expect(likely({ kind: 'object', id: 'nodes/node-2' })).toBe('power-off');
    expect(likely(part('kube-scheduler/cp-1'))).toBe('crash');
    expect(likely(part('kubectl'))).toBe('isolate');
    expect(likely({ kind: 'edge', id: 'etcd-1~etcd-2' })).toBe('cut');
    expect(likely({ kind: 'pod', id: 'pods/default/web' }, scene(39_000_000))).toBe('kubectl');
  });

  it('heals what is broken', () => {
    expect(likely(part('etcd-1'), scene(0, [{ kind: 'crash', part: 'etcd-1' }]))).toBe('heal');
  });
});

describe('the menu of everything', () => {
  const t = translatorFor('en');
  const search = (text: string, where = scene(0)) =>
    searchFaults(where, text, (option) => t.say(option.label), 5);

  it('has nodes, parts and wires, each once', () => {
    const names = faultTargets(scene(0)).map((target) => `${target.kind} ${target.name}`);
    expect(new Set(names).size).toBe(names.length);
    expect(names[0]).toBe('node node-1');
    expect(names).toContain('cut etcd-1 ↔ etcd-2');
  });

  it('begins with what teaches most, and leaves out what is broken already', () => {
    const first = recommendedFaults(scene(39_000_000)).map((option) => t.say(option.label));
    expect(first[0]).toMatch(/^Power off node-\d$/);
    expect(first).toContain('Crash kube-scheduler/cp-1');
    expect(first).toContain('Isolate etcd-1');
    const later = recommendedFaults(scene(0, [{ kind: 'crash', part: 'kube-scheduler/cp-1' }]));
    expect(later.map((option) => t.say(option.label))).not.toContain('Crash kube-scheduler/cp-1');
  });

  it.each([
    ['en', 'disk full node-2', [{ kind: 'disk-full', machine: 'node-2' }]],
    ['en', 'no space etcd-3', [{ kind: 'disk-full', machine: 'cp-3' }]],
    ['zh-CN', '磁盘满 node-2', [{ kind: 'disk-full', machine: 'node-2' }]],
    ['en', 'clock ahead cp-1', [{ kind: 'clock-skew', machine: 'cp-1', offsetInSeconds: 300 }]],
    ['zh-CN', '时钟偏差 慢 cp-1', [{ kind: 'clock-skew', machine: 'cp-1', offsetInSeconds: -300 }]],
  ] as const)('finds in %s "%s"', (locale, text, faults) => {
    const { found } = searchFaults(
      scene(0),
      text,
      (option) => faultSearchText(option, translatorFor(locale)),
      5,
    );
    expect(found.map(({ option }) => option.action)).toEqual(
      faults.map((fault) => ({ kind: 'fault', fault })),
    );
  });

  it('finds by any words of target and fault, and counts what it does not show', () => {
    expect(search('power node-2').found.map(({ option }) => option.kind)).toEqual(['power-off']);
    // In both directions, and in each of them.
    expect(search('cut apiserver scheduler').total).toBe(3);
    expect(search('etcd cut').found).toHaveLength(5);
    expect(search('etcd cut').total).toBeGreaterThan(5);
    expect(search('no such thing')).toEqual({ found: [], total: 0 });
    expect(search('  ').total).toBeGreaterThan(50);
  });
});

describe('what faults do', () => {
  const t = translatorFor('en');
  const say = (
    code: string,
    effect: 'works' | 'stopped' | 'will-happen',
    params: Record<string, string | number>,
  ) => t.say(describeFaultImpactRow({ code, effect, params }, (id) => id, t));

  it('is said of the nodes and Pods that it concerns', () => {
    expect(say('blast.write', 'works', { inMs: 46 })).toBe('New objects are stored (after 46 ms)');
    expect(say('blast.schedule', 'stopped', {})).toBe('New Pods are not scheduled');
    expect(say('blast.start-on', 'stopped', { nodes: 'node-2', n: 1 })).toBe('Pods on node-2 do not start');
    expect(say('blast.start-on', 'stopped', { nodes: 'node-1 node-2', n: 2 })).toBe(
      'Pods on node-1 and node-2 do not start',
    );
    expect(say('blast.pods', 'works', { pods: 'a b c d', n: 12 })).toBe('a, b, c, d and 8 more keep running');
    expect(say('blast.pods', 'works', { pods: 'web', n: 1 })).toBe('web keeps running');
    expect(say('blast.leader', 'will-happen', { part: 'etcd-3', inMs: 1_500 })).toBe(
      'in 1.5 s: etcd-3 becomes leader',
    );
  });

  it.each(['en', 'zh-CN'] as const)('has no empty place in any row in %s', (locale) => {
    const own = translatorFor(locale);
    const params = {
      inMs: 5,
      nodes: 'node-1 node-2',
      pods: 'a',
      n: 7,
      part: 'etcd-1',
      text: 'x',
      machine: 'cp-1',
      by: 5,
      isAhead: 1,
      a: 'a',
      b: 'b',
      share: 30,
    };
    const rows = Object.keys(areas['faults']?.en ?? {}).filter((code) => code.startsWith('blast.'));
    for (const code of rows.filter((known) => known !== 'blast.some')) {
      const row = code.endsWith('.stopped')
        ? { code: code.replace('.stopped', ''), effect: 'stopped' as const, params }
        : { code, effect: 'works' as const, params };
      expect(own.say(describeFaultImpactRow(row, (id) => id, own))).not.toMatch(/\{\w+/);
    }
  });

  it('is named in the tray', () => {
    const t = translatorFor('en');
    expect(t.say(describeFault({ kind: 'delay', a: 'a', b: 'b', delayInUs: 200_000 }, (id) => id))).toBe(
      'a ↔ b delayed by 200 ms',
    );
    expect(t.say(describeFault({ kind: 'loss', a: 'a', b: 'b', share: 0.3 }, (id) => id))).toBe(
      'a ↔ b: 30% packet loss',
    );
  });
});

describe('packets between nodes', () => {
  const known = scene(0);
  const kernel = (machine: string) =>
    ({ id: `kernel/${machine}`, kind: 'node-kernel', title: 'kernel', machine }) as const;
  const withNetwork = (nodes: number, faults: readonly Fault[] = []): FaultContext => ({
    ...scene(0, faults),
    roster: [
      ...known.roster,
      ...Array.from({ length: nodes }, (_, i) => kernel(`node-${i + 1}`)),
      { id: 'clients', kind: 'clients', title: 'Clients', machine: '' },
    ],
  });
  const t = translatorFor('en');
  const search = (text: string, where: FaultContext) =>
    searchFaults(where, text, (option) => t.say(option.label), 50).found.map(({ option }) =>
      t.say(option.label),
    );
  const node: Selection = { kind: 'object', id: 'nodes/node-2' };
  const network = (where: FaultContext) =>
    faultGroups(node, where).find((group) => group.id === 'network kernel/node-2')?.options ?? [];

  it('can be lost at a node, as they leave or as they come, and between it and any other', () => {
    expect(network(withNetwork(3)).map((option) => t.say(option.label))).toEqual([
      'Drop all packets to and from node-2',
      'Drop packets from node-2',
      'Drop packets to node-2',
      'Delay packets to and from node-2 by 200 ms',
      'Drop 30% of packets to and from node-2',
      'node-2 ↔ node-1 …',
      'node-2 ↔ node-3 …',
      'node-2 ↔ clients …',
    ]);
    const between = faultGroups({ kind: 'edge', id: 'kernel/node-2~kernel/node-1' }, withNetwork(3));
    expect(between[1]?.options[0]?.action).toEqual({
      kind: 'fault',
      fault: { kind: 'cut', from: 'kernel/node-2', to: 'kernel/node-1' },
    });
  });

  it('have a line for each other node only where these are few', () => {
    expect(network(withNetwork(40)).some(({ kind }) => kind === 'open')).toBe(false);
  });

  it('are found by the names of the two, however many nodes there are', () => {
    for (const where of [withNetwork(3), withNetwork(2000)]) {
      const found = search('cut only node-1 node-3', where);
      expect(found).toEqual(['Cut only node-1 → node-3', 'Cut only node-3 → node-1']);
    }
  });

  it('are healed where they were lost', () => {
    const [heal] = network(withNetwork(3, [{ kind: 'cut', from: 'kernel/node-2', to: '*' }]));
    expect([heal?.action, t.say(heal?.hint ?? { code: '' })]).toEqual([
      { kind: 'heal', fault: 1 },
      'node-2 → * cut',
    ]);
  });
});
