/** The inside views' sentences in clusters with faults and unusual Pods. */
import { expect, test } from 'vitest';
import type { Decision, ViewState } from '../../protocol/view-state.ts';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { explainNoOtherNode, uncheckedCountOf } from './scheduler/why-not-model.ts';
import { waitingTextOf } from './waiting-text.ts';

const { trace, roster, act, runTo } = openStoryHarness(42, 'ha+standbys');

function run(line: string): void {
  act(actionFromLine(line, roster));
  runTo(trace.frontierUs + 1_000_000);
}

function decisionOf(name: string, spec: object): Decision {
  run(`kubectl run ${name} --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`);
  return schedulingCyclesOf(trace, `pods/default/${name}`).at(-1)?.decision as Decision;
}

test('nodes that PreFilter rules out still exist', () => {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['node-1'] }];
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
  };
  const pinned = decisionOf('agent', { affinity: { nodeAffinity } });
  expect(explainNoOtherNode(pinned).code).toBe('xray.why.onlyChecked');
  const unbound = decisionOf('db', {
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  });
  expect(explainNoOtherNode(unbound).code).toBe('xray.why.noneChecked');
});

test('a rejected node has not passed the later filters', () => {
  run('kubectl taint node node-1 team=ml:NoSchedule');
  const { nodes } = decisionOf('web', {});
  const rows = nodes.filter(({ name }) => name === 'node-1' || name === 'node-2');
  const counts = rows.map((node) => [node.name, uncheckedCountOf(node, ['NodeResourcesFit'])]);
  expect(Object.fromEntries(counts)).toEqual({ 'node-1': 1, 'node-2': 0 });
});

test('a standby waits for the Lease, and a paused part for nothing', () => {
  const codeOf = (id: string) => waitingTextOf(trace.viewStateAt(id, trace.frontierUs) as ViewState)?.code;
  const schedulers = roster.filter(({ kind }) => kind === 'kube-scheduler');
  expect(schedulers.filter(({ id }) => codeOf(id) === 'waiting.lease')).toHaveLength(2);
  run('pause kubelet/node-2');
  expect(codeOf('kubelet/node-2')).toBe('xray.paused');
});
