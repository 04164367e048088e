/** The draft is shared by the Submit card and its open form. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { PACKING_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { openOnCanvas } from '../../session/change-canvas.ts';
import { closeCard } from '../../session/close-card.ts';
import { useObject, useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { Gesture } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { nextAppColour } from '../../widgets/objects/app-colour.ts';
import { schedulersAt } from '../../widgets/scheduling/schedulers-at.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { commandGesture } from '../controls/gesture-button.tsx';
import {
  DEFAULT_DRAFT,
  PRIORITY_CLASS_KEY,
  draftPodOf,
  freeName,
  manifestOf,
  requestsOf,
  type WorkloadDraft,
} from './draft.ts';

const RESOURCES = [
  'pods',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'services',
];

/** A submitted name is not in the cluster yet when a quick second click comes. */
const RESERVED_IN_MS = 10_000;

const store = createStore<{ readonly draft: WorkloadDraft; readonly submitted: readonly string[] }>(() => ({
  draft: DEFAULT_DRAFT,
  submitted: [],
}));

export const changeDraft = (change: Partial<WorkloadDraft>): void =>
  store.setState(({ draft }) => ({ draft: { ...draft, ...change } }));

export interface Submission {
  readonly draft: WorkloadDraft;
  readonly name: string;
  readonly colour: string;
  readonly pod: Pod;
  readonly manifest: string;
  readonly gesture: Gesture;
  /** A scheduler serves the bin-packing profile. */
  readonly canPack: boolean;
  readonly onRun: () => void;
}

function servesPacking(trace: TraceWindow, us: number): boolean {
  const profiles = schedulersAt(trace, us).flatMap(
    (part) => viewStateDetailOf(trace.viewStateAt(part, us), 'kube-scheduler')?.profiles ?? [],
  );
  return profiles.some(({ schedulerName }) => schedulerName === PACKING_SCHEDULER);
}

export function useSubmission(): Submission {
  const session = useSession();
  const { draft: wanted, submitted } = useStore(store);
  const canPack = useThrottledAtPlayhead(servesPacking);
  const name = useThrottledAtPlayhead((trace, us) =>
    freeName(
      (one) =>
        submitted.includes(one) ||
        RESOURCES.some((resource) => trace.objectAt(`${resource}/default/${one}`, us)),
    ),
  );
  const colour = useThrottledAtPlayhead(nextAppColour);
  const priorityClass = useObject(PRIORITY_CLASS_KEY)?.object as KubeObject | undefined;
  return useMemo(() => {
    const draft: WorkloadDraft =
      wanted.placement === 'pack' && !canPack ? { ...wanted, placement: 'spread' } : wanted;
    const [manifest, { cpu, memory }, isByHand] = [
      manifestOf(draft, name, priorityClass),
      requestsOf(draft),
      draft.placement === 'hand',
    ];
    const gesture = commandGesture(
      `kubectl apply -f ${name}.yaml`,
      { trigger: 'submit', hint: `requests: { cpu: ${cpu}, memory: ${memory} }`, isInstant: isByHand },
      { [`${name}.yaml`]: manifest },
    );
    const onRun = () => {
      store.setState((now) => ({ submitted: [...now.submitted, name] }));
      setTimeout(
        () => store.setState((now) => ({ submitted: now.submitted.filter((one) => one !== name) })),
        RESERVED_IN_MS,
      );
      closeCard(session);
      if (isByHand && draft.kind === 'Pod')
        openOnCanvas(session, { kind: 'pending', pod: `pods/default/${name}` });
    };
    return {
      draft,
      name,
      colour,
      manifest,
      gesture,
      canPack,
      onRun,
      pod: draftPodOf(draft, name, priorityClass),
    };
  }, [session, wanted, name, colour, canPack, priorityClass]);
}
