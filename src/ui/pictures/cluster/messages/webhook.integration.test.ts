import { expect, test } from 'vitest';
import type { NoteEvent } from '../../../../protocol/trace.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import {
  calledPodAt,
  patchOf,
  shortPatchLine,
  verdictOf,
  webhookCallsAt,
} from '../../../trace/api-requests/webhook-calls.ts';
import { actionStory } from '../../../replay/action-story.ts';
import { isStageStep } from '../../../story/stage-step.ts';
import { FlightPlan } from '../../../cluster-model/messages/flights.ts';
import { topologyOf } from '../../../cluster-model/components/topology.ts';

const SOURCE = `export const timeoutSeconds = 8;
export function mutate({ object }) { object.spec.containers.push({ name: 'cache', image: 'redis:7.4' }); }
export const validate = ({ name }) => name !== 'bad';`;

test('a webhook call is narrated, outlined and flown as what it was', () => {
  const { tell, read, trace, roster, act } = openStoryHarness();
  const type = (line: string) =>
    tell({ kind: 'kubectl', session: 't1', line, files: { 'hook.js': SOURCE } }, 1);
  type('orrery load hook.js');
  const startUs = trace.frontierUs;
  const steps = type('kubectl run web --image=nginx:1.27');
  const own = steps.filter(({ form }) => form?.name === 'admission');
  expect(own.map((step) => read(step).split('.')[0])).toEqual([
    'kube-apiserver calls the mutating webhook hook',
    'The webhook responds with a JSON patch',
    'kube-apiserver calls the validating webhook hook',
    'The webhook allows the request',
  ]);
  const outlined = actionStory(trace, trace.eventById(steps[0]?.root ?? 0) as NoteEvent, translatorFor('en'));
  expect(
    outlined.flatMap(
      (step) => (isStageStep(step) ? step.pose().closeUp?.decision?.plays : step.form?.name) ?? [],
    ),
  ).toEqual([...own.map(() => 'admission'), 'filter', 'score', 'choose', 'pod']);

  const [call] = webhookCallsAt(trace, trace.frontierUs, 2);
  expect(call && patchOf(call).map(shortPatchLine)).toEqual(['+ containers: cache']);
  expect(webhookCallsAt(trace, call?.sentAtUs ?? 0, 2).map(verdictOf)).toEqual(['waiting']);
  expect(calledPodAt(trace, call?.sentAtUs ?? 0)).toMatch(/^pods\/orrery-extensions\/hook-/);
  expect(calledPodAt(trace, trace.frontierUs + 5_000_000)).toBe('');
  const flights = new FlightPlan(trace, topologyOf(roster, []).cardOf).at(startUs + 400_000);
  expect(flights.slice(0, 6).map(({ cargo }) => cargo.kind)).toEqual([
    'arrival',
    'review',
    'reply',
    'review',
    'reply',
    'record',
  ]);

  const captionsOf = (line: string) =>
    type(line)
      .map((step) => read(step))
      .join('\n');
  expect(captionsOf('kubectl run bad --image=nginx')).toMatch(
    /denies the request.*\n.*denied by.*\[refused\]$/,
  );
  act({ kind: 'fault', fault: { kind: 'pause', part: call?.server ?? '' } });
  expect(captionsOf('kubectl run slow --image=nginx')).toMatch(
    /reviews the Pod\.\n.*within 8 s.*Fail.*\n.*\[refused\]$/,
  );
});
