/** A Pod's containers in the order in which they start, with the network and the volumes that they share. */
import type { Container, ContainerStatus, Pod } from '../../../../kube/types/pod.ts';
import { type Box, type BoxOptions, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { pickPod, podHistories, sampleAt } from '../../../trace/kubelet/pod-history.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import type { ContainerRow } from '../../../../protocol/view-state.ts';
import type { PodState } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { blockLook, openPodShape } from '../../../shapes/things/pod.ts';
import { nameOf } from '../../../story/poses/names.ts';
import type { Form } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { statusBox } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { drawExpectedRun, drawLifetimes } from './lifetimes.ts';
import { restartsForm } from './restarts.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const CONTAINERS_MAX = 4;
const VOLUMES_MAX = 2;
const PATH_LETTERS_MAX = 22;
const LETTER_IN_EM = 0.62;

interface Member {
  readonly spec: Container;
  readonly kind: 'init' | 'sidecar' | 'app';
  readonly state: PodState;
  readonly note: string;
  readonly restarts: number;
  /** Its place in the order of starting, or of stopping once the Pod is being deleted. */
  readonly turn: number | undefined;
}

const isTokenVolume = (name: string): boolean => name.startsWith('kube-api-access');

function stateOf(
  now: ContainerRow | undefined,
  status: ContainerStatus | undefined,
  t: Translate,
): Pick<Member, 'state' | 'note'> {
  const { state, exit, stopping, backoffInUs } = now ?? {};
  if (state === 'Running' && stopping && stopping.phase !== 'turn')
    return { state: 'terminating', note: t('form.pod.stopping') };
  if (state === 'Running') return { state: 'ready', note: t('form.pod.running') };
  if (exit?.code === 0) return { state: 'finished', note: t('form.pod.finished') };
  if (exit)
    return {
      state: 'failing',
      note: backoffInUs ? 'CrashLoopBackOff' : t('stage.time.exit', { code: exit.code }),
    };
  const reason = status?.state?.waiting?.reason ?? '';
  return /Err|BackOff/.test(reason)
    ? { state: 'failing', note: reason }
    : { state: 'starting', note: t('form.pod.waiting') };
}

function memberBox(
  { spec, kind, state, note, restarts, turn }: Member,
  i: number,
  colour: string,
  { scale, isNarrow }: Sketch,
  t: Translate,
  isStopping: boolean,
): Box {
  const { paint, ink } = blockLook({ state, isOutdated: false }, colour);
  const role = t(`form.pod.${kind}`);
  const path = spec.volumeMounts?.find(({ name }) => !isTokenVolume(name))?.mountPath ?? '';
  const pathWidth =
    (Math.min(path.length, PATH_LETTERS_MAX) + 1) * scale.label * LETTER_IN_EM +
    scale.subject +
    scale.gap * 2;
  return column(
    { grow: 1, gap: scale.gap, width: scale.subject > 16 ? pathWidth : 0 },
    row(
      { height: scale.label + 11 },
      turn === undefined
        ? bold(role, scale.label)
        : trailLabel(
            turn,
            isStopping && !isNarrow ? t('form.pod.stops', { role }) : role,
            isStopping ? TONES.warning : INK,
            scale,
          ),
    ),
    centred(
      {
        id: `container:${spec.name}`,
        grow: 1,
        gap: 2,
        padding: scale.gap,
        height: scale.subject * 3.4,
        paint: { ...paint, radius: 10 },
        cue: 0.3 + 0.15 * (turn ?? i),
      },
      code(elide(spec.name, 14), scale.subject, ink),
      (scale.subject > 16 ? row : column)(
        { gap: scale.subject > 16 ? scale.gap : 0, align: 'centre' },
        bold(note, scale.label, ink),
        restarts > 0 && bold(`(${t('form.restarts', { count: restarts })})`, scale.label, ink),
      ),
    ),
  );
}

/** For what the containers share, when the step is about that. */
const emphasisOf = (reading: Reading): BoxOptions =>
  reading.has('with:localhost')
    ? {
        paint: surface(tint('var(--barrier)', 0.14), {
          stroke: 'var(--barrier)',
          strokeWidth: 2.5,
          radius: 9,
        }),
      }
    : {};

const isBeingDeleted = ({ metadata }: Pod, isGone: boolean): boolean =>
  metadata.deletionTimestamp !== undefined && !isGone;

const containersForm: Form<Reading> = (reading) => {
  const { key, trace, us, t, cluster } = reading;
  const pod = lastVersionOf(trace, key, us) as Pod | undefined;
  const node = pod?.spec.nodeName;
  if (pod === undefined || node === undefined) return undefined;
  const history = pickPod(podHistories(trace, `kubelet/${node}`, us), [key], us);
  const samples = (history ?? []).filter(({ atUs }) => atUs <= us);
  const [isBare, isGone] = [reading.has('hide:states'), samples.at(-1)?.presence === 'gone'];
  const isStopping = isBeingDeleted(pod, isGone);
  const own = history && sampleAt(history, us).row;
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const members = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
    .slice(0, CONTAINERS_MAX)
    .map((spec, i, all): Member => {
      const found = own?.containers.find(({ name }) => name === spec.name);
      const kind = pod.spec.containers.includes(spec)
        ? 'app'
        : spec.restartPolicy === 'Always'
          ? 'sidecar'
          : 'init';
      const state = isBare
        ? { state: 'starting' as const, note: '?' }
        : stateOf(
            found,
            statuses.find(({ name }) => name === spec.name),
            t,
          );
      const stopTurn = { app: 0, sidecar: all.length - pod.spec.containers.length - i, init: undefined }[
        kind
      ];
      const turn = isBare ? undefined : isStopping ? stopTurn : i;
      return { spec, kind, turn, restarts: isBare ? 0 : (found?.restarts ?? 0), ...state };
    });
  const volumes = (pod.spec.volumes ?? []).filter(({ name }) => !isTokenVolume(name)).slice(0, VOLUMES_MAX);
  const colour = cluster.colourOf(pod);
  const emphasis = emphasisOf(reading);
  const [ready = '0', total] = own?.ready.split('/') ?? [];

  const header = ({ scale, isNarrow }: Sketch): Box =>
    row(
      { gap: scale.gap },
      word('Pod', scale.label, 'var(--t2)'),
      code(nameOf(pod), scale.subject, inkOf(colour)),
      (own?.ip ?? '') !== '' &&
        !isNarrow &&
        row(
          { id: 'network', gap: scale.gap, padding: [2, scale.padding], ...emphasis },
          icon('proxy', scale.label, 'var(--t2)'),
          word(t('form.pod.network'), scale.label, 'var(--t2)'),
          code(own?.ip ?? '', scale.label),
        ),
      SPACER,
      own &&
        !isBare &&
        statusBox(
          {
            text: isGone
              ? t('form.log.deleted')
              : `${own.status} · ${t('form.pod.ready', { ready: own.ready })}`,
            tone: ready === total ? 'good' : 'warning',
          },
          scale,
        ),
    );

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const shared = (id: string, ...content: readonly Box[]) =>
      row(
        {
          id,
          gap: scale.gap,
          padding: [scale.gap, scale.padding],
          paint: surface(GROUND, { stroke: LINE, strokeWidth: 1.5, radius: 9 }),
          ...emphasis,
        },
        ...content,
      );
    const arrow = (from: Member | undefined, to: Member) => {
      const isCalled =
        !isNarrow && reading.has('with:localhost') && from?.kind === 'sidecar' && to.kind === 'app';
      return centred(
        { padding: [0, isNarrow ? 0 : scale.gap] },
        row({ height: scale.subject * 1.5 }),
        isCalled && code('localhost', scale.label, REQUEST_COLOUR),
        isCalled
          ? icon('plain', scale.subject * 1.8, REQUEST_COLOUR)
          : icon('plain', scale.subject, isBare || isStopping ? 'none' : QUIET),
      );
    };
    sketch.fill(
      panel(
        nodeShape(node),
        scale,
        nodeTitle(node, scale.subject),
        column(
          {
            ...openPodShape(key, colour),
            grow: 1,
            gap: scale.gap,
            padding: isNarrow ? 4 : scale.padding,
          },
          header(sketch),
          row(
            { grow: 1, align: 'stretch' },
            ...members.flatMap((member, i) => [
              i > 0 && arrow(members[i - 1], member),
              memberBox(member, i, colour, sketch, t, isStopping),
            ]),
          ),
          volumes.length > 0 && row({ height: scale.label * 0.9 }),
          ...volumes.map((volume) =>
            shared(
              `volume:${volume.name}`,
              icon('volume', scale.subject, 'var(--t2)'),
              word(Object.keys(volume).find((field) => field !== 'name') ?? '', scale.label, 'var(--t2)'),
              code(elide(volume.name, 16), scale.subject),
            ),
          ),
          row({ id: 'lifetimes', height: scale.label * (1.3 + 1.9 * members.length) }),
        ),
      ),
    );
    drawLifetimes(
      sketch,
      isBare ? [] : samples,
      members.map(({ spec }) => spec.name),
      colour,
      us,
      t,
    );
    if (reading.has('with:duration'))
      drawExpectedRun(
        sketch,
        members.map(({ spec }) => spec),
        colour,
        t,
      );
    for (const [i, { name }] of volumes.slice(0, 1).entries())
      for (const { spec } of members) {
        const mount = spec.volumeMounts?.find((one) => one.name === name);
        const [from, to] = [sketch.rectOf(`container:${spec.name}`), sketch.rectOf(`volume:${name}`)];
        if (mount === undefined) continue;
        const x = from.x + scale.subject;
        sketch.wire(`mount:${i}:${spec.name}`, [point(x, bottomOf(from)), point(x, to.y)], {
          colour: tint(colour, 0.6),
          width: scale.subject * 0.4,
        });
        const letters = Math.floor((rightOf(from) - x - scale.gap * 2) / (scale.label * LETTER_IN_EM));
        sketch.place(
          `path:${i}:${spec.name}`,
          code(elide(mount.mountPath, letters), scale.label, inkOf(colour)),
          point(
            x + scale.gap * 1.5,
            centreOf({ ...from, y: bottomOf(from), height: to.y - bottomOf(from) }).y,
          ),
          [0, 0.5],
        );
      }
  };
};

export const podForm = defineForm(declaration, (reading) => restartsForm(reading) ?? containersForm(reading));
