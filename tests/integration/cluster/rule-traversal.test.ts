import { describe, expect, test } from 'vitest';
import type { RuleTraversal } from '../../../src/protocol/view-state.ts';
import type { Action } from '../../../src/protocol/action.ts';
import type { HopEvent } from '../../../src/protocol/trace.ts';
import { describeEvent } from '../../../src/engine/inspect/event-detail.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';

const SECOND = 1_000_000;

/** Three web servers behind a Service, and people who send them requests by a port of node-1. */
function underTraffic(preset: string) {
  const { timeline } = bootedCluster(preset, 5, 5 * SECOND);
  const act = (action: Action, seconds: number) => {
    timeline.act(timeline.frontierUs, action);
    timeline.run(timeline.frontierUs + seconds * SECOND);
  };
  const kubectl = (line: string, seconds: number) => act({ kind: 'kubectl', session: 't1', line }, seconds);
  kubectl('kubectl create deployment web --image=nginx --replicas=3', 25);
  kubectl('kubectl expose deployment web --port=80 --type=NodePort', 4);
  const { trace } = timeline.simulator;
  const service = trace
    .events()
    .findLast((event) => event.kind === 'object' && event.key === 'services/default/web');
  const { spec } = trace.payloadOf(service?.id ?? 0) as {
    readonly spec: { readonly ports: readonly { readonly nodePort: number }[] };
  };
  const url = `http://192.0.2.10:${spec.ports[0]?.nodePort}/`;
  act({ kind: 'traffic', traffic: { url, perSecond: 20, keptConnections: 0, headers: [] } }, 2);
  const hops = trace.events().filter((event): event is HopEvent => event.kind === 'hop');
  const passageOf = ({ id }: HopEvent) =>
    (describeEvent(timeline.simulator, id) as { readonly passage?: RuleTraversal } | null)?.passage;
  const asked = hops.filter(({ wire, role }) => wire === 'packet' && role === 'request');
  const passages = asked.flatMap((hop) => passageOf(hop) ?? []);
  return { kubectl, hops, asked, passageOf, passages, port: spec.ports[0]?.nodePort };
}

describe.each([
  ['standard', 'KUBE-SVC-'],
  ['nftables', 'service-'],
  ['ipvs', 'TCP 192.0.2.10:'],
])('why a request went there, in the world %s', (preset, chooser) => {
  test('is told with the rules that were asked, and the addresses before and after', () => {
    const { passages, port } = underTraffic(preset);
    expect(passages.length).toBeGreaterThan(10);
    for (const { kernel, to, newTo, chains, readCount, ruleCount, isRewritten } of passages) {
      expect(kernel).toBe('kernel/node-1');
      expect(to).toBe(`192.0.2.10:${port}`);
      expect(newTo).toMatch(/^10\.244\.[123]\.\d+:80$/);
      expect(isRewritten).toBe(false);
      expect(readCount).toBeLessThan(ruleCount);
      const choice = chains.find(({ name }) => name.startsWith(chooser));
      expect(choice?.rules.some(({ outcome }) => outcome === 'matched')).toBe(true);
    }
    expect(new Set(passages.map(({ newTo }) => newTo)).size).toBeGreaterThan(1);
  });
});

test('each draw stands at its rule, and those behind the one that matched were not read', () => {
  const { passages } = underTraffic('standard');
  for (const { chains } of passages) {
    const rules = chains.find(({ name }) => name.startsWith('KUBE-SVC-'))?.rules ?? [];
    const hit = rules.findIndex(({ outcome }) => outcome === 'matched');
    expect(rules.slice(hit + 1).every(({ outcome }) => outcome === 'not-read')).toBe(true);
    for (const { text, outcome, drawn } of rules) {
      const [, probability] = /--probability (\S+)/.exec(text) ?? [];
      if (probability === undefined || outcome === 'not-read') expect(drawn).toBeUndefined();
      else expect((drawn ?? 1) < Number(probability)).toBe(outcome === 'matched');
    }
  }
});

test('counters stand as they were for that connection, and go when the rules were written anew', () => {
  const { passages, kubectl, asked, passageOf } = underTraffic('standard');
  const countIn = ({ chains }: RuleTraversal) =>
    chains.find(({ name }) => name === 'KUBE-SERVICES')?.rules.find(({ outcome }) => outcome === 'matched')
      ?.count;
  const counts = passages.map(countIn);
  expect(counts.every((count, i) => i === 0 || (count ?? 0) > (counts[i - 1] ?? 0))).toBe(true);
  kubectl('kubectl scale deployment web --replicas=1', 10);
  const after = passageOf(asked.find((hop) => passageOf(hop) !== undefined) as HopEvent);
  expect(after).toMatchObject({ isRewritten: true, newTo: passages[0]?.newTo });
  expect(after?.chains.flatMap(({ rules }) => rules).every(({ count }) => count === null)).toBe(true);
});

test('bodies are told as they are on the wire, and rules as kube-proxy writes them', () => {
  const { timeline } = bootedCluster('standard', 5, 5 * SECOND);
  const written = timeline.simulator.trace
    .events()
    .find((event) => event.kind === 'hop' && event.verb === 'iptables-restore');
  const detail = describeEvent(timeline.simulator, written?.id ?? 0);
  expect(detail?.sent).toMatch(/^\*filter\n:KUBE-SERVICES/);
  expect(detail?.rows).toContainEqual({ name: 'call', value: 'iptables-restore' });
});
