/** A container's runs or image pulls, and the kubelet's back-off between them. */
import { keyOf } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ContainerRow, KubeletDetail } from '../../../protocol/view-state.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { viewStateDetailOf } from '../components/view-state-detail.ts';
import {
  type History,
  type Reading,
  SECOND_IN_US,
  type Span,
  type Tick,
  versionsOf,
  waitSpan,
} from './strip.ts';

/** Long enough for the back-off to reach its limit of five minutes. */
const LOOK_BACK_IN_US = 900 * SECOND_IN_US;

interface Sample {
  readonly atUs: number;
  readonly row: ContainerRow;
  readonly pull: KubeletDetail['pullBackoffs'][number] | undefined;
}

/** The container that is waiting, or else the one with the most restarts. */
function containerOf({ spec, status }: Pod): { readonly name: string; readonly image?: string } | undefined {
  const [worst] = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    .filter(
      ({ restartCount = 0, state }) => restartCount > 0 || /Err|BackOff/.test(state?.waiting?.reason ?? ''),
    )
    .sort((a, b) => (b.restartCount ?? 0) - (a.restartCount ?? 0));
  return (
    [...(spec.initContainers ?? []), ...spec.containers].find(({ name }) => name === worst?.name) ??
    spec.containers[0]
  );
}

/** The API only has whole seconds, and skips states. */
function samplesOf({ trace, us }: Reading, pod: Pod, fromUs: number): readonly Sample[] {
  const { name, image } = containerOf(pod) ?? {};
  const samples: Sample[] = [];
  for (const { atUs, viewState } of trace.viewStatesFrom(`kubelet/${pod.spec.nodeName}`, fromUs)) {
    if (atUs > us) break;
    const detail = viewStateDetailOf(viewState, 'kubelet');
    const own = detail?.pods.find(({ key, uid }) => key === keyOf(pod) && uid === pod.metadata.uid);
    const row = own?.containers.find((one) => one.name === name);
    const pull = detail?.pullBackoffs.find(({ key }) => key === `${pod.metadata.uid}_${image}`);
    if (row) samples.push({ atUs, row, pull });
  }
  return samples;
}

/** The stretches in which a test holds. A restart begins a new one. */
function stretchesOf(
  samples: readonly Sample[],
  us: number,
  holds: (row: ContainerRow) => boolean,
  texts: readonly string[],
): readonly Span[] {
  const continues = (i: number) => {
    const [before, now] = [samples[i - 1]?.row, samples[i]?.row];
    return (
      before !== undefined &&
      now !== undefined &&
      holds(before) &&
      holds(now) &&
      before.restarts === now.restarts
    );
  };
  return samples.flatMap(({ atUs, row }, i): readonly Span[] => {
    if (!holds(row) || continues(i)) return [];
    const end = samples.find((_, j) => j > i && !continues(j));
    return [
      { kind: 'run', fromUs: atUs, toUs: Math.max(atUs, end?.row.exit?.atUs ?? end?.atUs ?? us), texts },
    ];
  });
}

export function podHistory(reading: Reading, key: string): History | undefined {
  const { trace, us, t } = reading;
  const versions = versionsOf<Pod>(reading, key);
  const pod = versions.at(-1)?.object;
  const bound = versions.find(
    ({ object }) => object.metadata.uid === pod?.metadata.uid && object.spec.nodeName,
  );
  if (pod === undefined || bound === undefined) return undefined;
  const startUs = Math.max(bound.atUs, us - LOOK_BACK_IN_US);
  const samples = samplesOf(reading, pod, startUs);
  const runs = stretchesOf(samples, us, ({ state }) => state === 'Running', [containerOf(pod)?.name ?? '']);
  const exits = new Map(
    samples.flatMap(({ row: { exit } }) => (exit ? [[exit.atUs, exit.code] as const] : [])),
  );
  const pulls = new Map(
    samples.flatMap(({ pull }) => (pull ? [[pull.untilUs - pull.delayInUs, pull.delayInUs] as const] : [])),
  );
  const crashes = new Map(
    samples.flatMap(({ row: { backoffUntilUs, backoffInUs } }) =>
      backoffInUs ? [[backoffUntilUs - backoffInUs, backoffInUs] as const] : [],
    ),
  );
  const isPulling = runs.length === 0 && exits.size === 0;
  const isShown = ([atUs]: readonly [number, number]) => atUs >= startUs;
  return {
    startUs,
    zeroUs: bound.atUs,
    colour: appColoursOf(trace)(appOf(pod)),
    lanes: [
      {
        name: t(isPulling ? 'stage.time.pull' : 'stage.time.container'),
        spans: isPulling ? stretchesOf(samples, us, (row) => row.isPulling === true, ['PullImage']) : runs,
        ticks: [
          ...[...pulls]
            .filter(isShown)
            .map(([atUs]): Tick => ({ kind: 'failure', atUs, text: 'ErrImagePull' })),
          ...[...exits].filter(isShown).map(
            ([atUs, code]): Tick => ({
              kind: code === 0 ? 'success' : 'failure',
              atUs,
              text: t('stage.time.exit', { code }),
            }),
          ),
        ],
      },
      {
        name: t('stage.time.backoffLane'),
        spans: [...pulls, ...crashes]
          .filter(isShown)
          .map(([fromUs, lengthInUs]) => waitSpan(t, 'backoff', fromUs, lengthInUs)),
        ticks: [],
      },
    ],
  };
}
