import { describe, expect, test } from 'vitest';
import { lazy } from '../../../base/lazy.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';
import { faultProblems } from './testing/fault-problems.ts';

await loadCatalog('zh-CN');

const [en, zh] = [translatorFor('en'), translatorFor('zh-CN')];

/** A line, and by the name of a step the texts that its picture must have. */
type Row = readonly [line: string, steps: Readonly<Record<string, readonly string[]>>];

const STANDARD: readonly Row[] = [
  [
    'loss etcd-1 etcd-2 30',
    {
      resent: ['lost', 'resend', 'Recent messages on this link:'],
      majority: ['gets it later', '2 of 3, needs 2', 'committed'],
    },
  ],
  ['heal', { quorum: ['3 of 3, needs 2'] }],
  [
    'crash etcd-2',
    { crash: ['was leader', 'crashed'], timeout: ['no leader', 'would wait'], quorum: ['new leader'] },
  ],
  ['heal', { rejoined: ['up to date'] }],
  ['cut etcd-2 *', { quorum: ['2 of 3, needs 2'] }],
  ['heal', {}],
  [
    'loss kube-scheduler kube-apiserver 50',
    { resent: ['50% lost', 'resend'], 'slow-renewal': ['usual', 'renew'] },
  ],
  [
    'restart kube-controller-manager',
    { 'partly.end': ['This works again, but another fault is still active.'] },
  ],
  ['heal', {}],
  [
    'crash kube-controller-manager',
    { crash: ['ReplicaSet', 'crashed'], 'control.end': ['not created', 'Replacement Pod'] },
  ],
];

const HIGHLY_AVAILABLE: readonly Row[] = [
  [
    'pause kube-controller-manager/cp-2',
    { expiry: ['paused', 'was leader', 'not renewed', 'no Pods'], 'lease-won': ['has Pods'] },
  ],
  ['heal', { resume: ['thinks it leads'], 'lease-lost': ['steps down'] }],
  ['stop kube-scheduler/cp-2', { release: ['nobody', 'Pending'], 'lease-won': ['new leader'] }],
  ['crash kube-apiserver/cp-1', { balanced: ['Load balancer', 'crashed'] }],
  [
    'delay etcd-3 etcd-2 800',
    {
      latency: ['response', 'response +800 ms'],
      'slower.end': ['forward', 'limit'],
      majority: ['2 of 3 up'],
    },
  ],
];

const ISOLATED: readonly Row[] = [
  ['slow kube-scheduler/cp-1', {}],
  ['heal', { standby: ['standby'] }],
  ['isolate kube-scheduler/cp-2', { isolate: ['thinks it leads'], 'lease-won': ['was leader'] }],
];

describe.each([
  ['standard', STANDARD],
  ['ha+standbys', HIGHLY_AVAILABLE],
  ['ha+standbys', ISOLATED],
])('in %s', (preset, rows) => {
  const cluster = lazy(() => openStoryHarness(42, preset));
  test.each(rows)('%s', (line, expected) => {
    const { trace } = cluster();
    const action = perform(cluster(), line);
    const steps = actionStory(trace, action, en);
    for (const [name, texts] of Object.entries(expected)) {
      const step = steps.find(({ what }) => what.code === `replay.fault.${name}.what`);
      const drawn = isDrawnStep(step) ? textsOf(drawingFrameOf(step.draw, AREAS.wide, true)) : [];
      expect
        .soft(
          texts.filter((text) => !drawn.includes(text)),
          name,
        )
        .toEqual([]);
    }
    expect([
      ...storyProblems(steps, en),
      ...faultProblems(trace, action, en),
      ...storyProblems(actionStory(trace, action, zh), zh),
    ]).toEqual([]);
  });
});
