/** A Pod's containers in the order in which they start, with the network and the volumes that they share. */
import type { Container, Volume } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { deliveryTo, cardOfPart } from '../../../trace/hop-search.ts';
import { latestHop } from '../../parts/sources.ts';
import { inferred, observedAll, type Cited, type Evidence } from '../../../../protocol/evidence.ts';
import { podStatusBox } from '../../parts/containers.ts';
import { type Box, type BoxOptions, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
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
import { blockLook, openPodShape } from '../../../shapes/things/pod.ts';
import type { Form } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { keep, moreBox } from '../../parts/fold.ts';
import { nodePanel } from '../../parts/panels.ts';
import {
  containerRowOf,
  containersOf,
  exitNoteOf,
  isTokenVolume,
  podOnNode,
  type PodOnNode,
  volumeKindOf,
} from '../../parts/pod-on-node.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { drawExpectedRun, drawLifetimes, runStateOf } from './lifetimes.ts';
import { restartsForm } from './restarts.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const CONTAINERS_MAX = 4;
const VOLUMES_MAX = 2;
const PATH_LETTERS_MAX = 22;
const LETTER_IN_EM = 0.62;

interface Member extends Cited {
  readonly spec: Container;
  readonly kind: 'init' | 'sidecar' | 'app';
  readonly state: PodState;
  readonly note: string;
  readonly restarts: number;
  /** Its place in the order of starting, or of stopping once the Pod is being deleted. */
  readonly turn: number | undefined;
}

function stateOf(row: ContainerRow | undefined, t: Translate): Pick<Member, 'state' | 'note'> {
  const { state = '', exit, backoffInUs } = row ?? {};
  const running = runStateOf(row);
  if (running)
    return { state: running, note: t(running === 'ready' ? 'form.pod.running' : 'form.pod.stopping') };
  if (exit?.code === 0 && !backoffInUs) return { state: 'finished', note: t('form.pod.finished') };
  if (exit) return { state: 'failing', note: backoffInUs ? 'CrashLoopBackOff' : exitNoteOf(exit, t) };
  return /Err|BackOff|Invalid/.test(state)
    ? { state: 'failing', note: state }
    : { state: 'starting', note: t('form.pod.waiting') };
}

function membersOf(reading: Reading, own: PodOnNode, isStopping: boolean): readonly Member[] {
  const { containers, initContainers = [] } = own.pod.spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  return containersOf(own.pod).map((spec, i): Member => {
    const kind = containers.includes(spec) ? 'app' : sidecars.includes(spec) ? 'sidecar' : 'init';
    if (reading.has('hide:states'))
      return {
        spec,
        kind,
        evidence: own.evidence,
        state: 'starting',
        note: '?',
        restarts: 0,
        turn: undefined,
      };
    const found = containerRowOf(own, spec.name);
    const stopTurn = { app: 0, sidecar: sidecars.length - sidecars.indexOf(spec), init: undefined }[kind];
    return {
      spec,
      kind,
      evidence: own.onNode,
      turn: isStopping ? stopTurn : i,
      restarts: found?.restarts ?? 0,
      ...stateOf(found, reading.t),
    };
  });
}

function memberBox(
  { spec, kind, state, note, restarts, turn, evidence }: Member,
  i: number,
  colour: string,
  { scale, isNarrow }: Sketch,
  t: Translate,
  isStopping: boolean,
): Box {
  const { paint, ink } = blockLook({ state, isOutdated: false }, colour);
  const role = t(`form.pod.${kind}`);
  const path = spec.volumeMounts?.find((mount) => !isTokenVolume(mount))?.mountPath ?? '';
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
            evidence,
          ),
    ),
    centred(
      {
        id: `container:${spec.name}`,
        evidence,
        grow: 1,
        gap: 2,
        padding: scale.gap,
        height: scale.subject * 3.4,
        paint: { ...paint, radius: 10 },
        cue: 0.3 + 0.15 * Math.min(turn ?? i, CONTAINERS_MAX - 1),
      },
      code(elide(spec.name, Math.floor(scale.lettersMax * 0.6)), scale.subject, ink),
      (scale.subject > 16 ? row : column)(
        { gap: scale.subject > 16 ? scale.gap : 0, align: 'centre' },
        bold(elide(note, scale.lettersMax), scale.label, ink),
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

/** Wires from the containers to a volume, each with its mount path. */
function drawMounts(sketch: Sketch, members: readonly Member[], volume: string, colour: string): void {
  const { scale } = sketch;
  for (const { spec, evidence } of members) {
    const mount = spec.volumeMounts?.find(({ name }) => name === volume);
    if (mount === undefined) continue;
    const from = sketch.rectOf(`container:${spec.name}`);
    const [x, top, { y }] = [from.x + scale.subject, bottomOf(from), sketch.rectOf(`volume:${volume}`)];
    sketch.wire(`mount:0:${spec.name}`, [point(x, top), point(x, y)], {
      colour: tint(colour, 0.6),
      width: scale.subject * 0.4,
      evidence,
      isHeadless: true,
    });
    const letters = Math.floor((rightOf(from) - x - scale.gap * 2) / (scale.label * LETTER_IN_EM));
    sketch.place(
      `path:0:${spec.name}`,
      code(elide(mount.mountPath, Math.max(3, letters)), scale.label, inkOf(colour)),
      point(x + scale.gap * 1.5, (top + y) / 2),
      [0, 0.5],
    );
  }
}

function headerBox(reading: Reading, own: PodOnNode, isGone: boolean, { scale, isNarrow }: Sketch): Box {
  const { t } = reading;
  const { ip = '', status = '', ready = '' } = own.row ?? {};
  const [readyCount, count] = ready.split('/');
  const text = isGone
    ? t('form.log.deleted')
    : `${elide(status, scale.lettersMax)} · ${t('form.pod.ready', { ready })}`;
  return row(
    { gap: scale.gap },
    word('Pod', scale.label, 'var(--t2)'),
    code(elide(own.name, isNarrow ? 12 : scale.lettersMax), scale.subject, inkOf(own.colour)),
    ip !== '' &&
      !isNarrow &&
      row(
        {
          id: 'network',
          evidence: own.onNode,
          gap: scale.gap,
          padding: [2, scale.padding],
          ...emphasisOf(reading),
        },
        icon('proxy', scale.label, 'var(--t2)'),
        word(t('form.pod.network'), scale.label, 'var(--t2)'),
        code(ip, scale.label),
      ),
    SPACER,
    own.row &&
      !reading.has('hide:states') &&
      podStatusBox({ text, tone: readyCount === count ? 'good' : 'warning' }, own, scale),
  );
}

/** A container's latest request to its own Pod. Without one, the arrow only shows that it could send one. */
function localCallOf(reading: Reading, { key, node, evidence }: PodOnNode, { spec }: Member): Evidence {
  const sender = `${key.replace('pods', `process/${node}`)}/${spec.name}`;
  const isLocal = (hop: HopEvent) => cardOfPart(deliveryTo(reading.trace, hop, reading.us)?.to ?? '') === key;
  const request = latestHop(
    reading,
    (hop) => hop.from.split(/[~/]/, 5).join('/') === sender && hop.verb === 'GET' && isLocal(hop),
  );
  return observedAll([request]) ?? inferred('illustration', [evidence]);
}

const containersForm: Form<Reading> = (reading) => {
  const [{ us, t }, own] = [reading, podOnNode(reading)];
  if (!own?.node) return undefined;
  const { pod, node, samples, colour } = own;
  const [isBare, isGone] = [reading.has('hide:states'), samples.at(-1)?.presence === 'gone'];
  const isStopping = pod.metadata.deletionTimestamp !== undefined && !isGone;
  const all = membersOf(reading, own, isStopping);
  const usersOf = ({ name }: Volume) =>
    containersOf(pod).flatMap((one) =>
      one.volumeMounts?.some((mount) => mount.name === name) ? one.name : [],
    );
  // Only the first volume has room for wires, so it is the one that most containers share.
  const volumes = (pod.spec.volumes ?? [])
    .filter((volume) => !isTokenVolume(volume))
    .toSorted((a, b) => usersOf(b).length - usersOf(a).length);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const members = keep(
      all,
      isNarrow ? CONTAINERS_MAX - 1 : CONTAINERS_MAX,
      ({ state }) => state === 'failing',
      ({ spec }) => spec === own.main,
      ({ state }) => state !== 'finished',
    );
    const volumeBox = (volume: Volume, i: number) =>
      row(
        {
          id: `volume:${volume.name}`,
          gap: scale.gap,
          padding: [scale.gap, scale.padding],
          paint: surface(GROUND, { stroke: LINE, strokeWidth: 1.5, radius: 9 }),
          ...emphasisOf(reading),
        },
        icon('volume', scale.subject, 'var(--t2)'),
        word(volumeKindOf(volume), scale.label, 'var(--t2)'),
        code(elide(volume.name, 16), scale.subject),
        SPACER,
        i > 0 &&
          code(
            elide(usersOf(volume).join(', '), scale.lettersMax * (isNarrow ? 0.5 : 2)),
            scale.label,
            inkOf(colour),
          ),
      );
    const arrow = (from: Member | undefined, to: Member) => {
      const isCalled =
        !isNarrow && reading.has('with:localhost') && from?.kind === 'sidecar' && to.kind === 'app';
      return centred(
        {
          padding: [0, isNarrow ? 0 : scale.gap],
          ...(isCalled && { evidence: localCallOf(reading, own, from) }),
        },
        row({ height: scale.subject * 1.5 }),
        isCalled && code('localhost', scale.label, REQUEST_COLOUR),
        isCalled
          ? icon('plain', scale.subject * 1.8, REQUEST_COLOUR)
          : icon('plain', scale.subject, isBare || isStopping ? 'none' : QUIET),
      );
    };
    const more = row(
      { gap: scale.gap },
      moreBox('containers', all.length - members.length, scale, t),
      moreBox('volumes', volumes.length - VOLUMES_MAX, scale, t),
    );
    sketch.fill(
      nodePanel(
        node,
        scale,
        {},
        column(
          { ...openPodShape(own, colour), grow: 1, gap: scale.gap, padding: isNarrow ? 4 : scale.padding },
          headerBox(reading, own, isGone, sketch),
          more.height > 0 && more,
          row(
            { grow: 1, align: 'stretch' },
            ...members.flatMap((member, i) => [
              i > 0 && arrow(members[i - 1], member),
              memberBox(member, i, colour, sketch, t, isStopping),
            ]),
          ),
          volumes.length > 0 && row({ height: scale.label * 0.9 }),
          ...volumes.slice(0, VOLUMES_MAX).map(volumeBox),
          row({ id: 'lifetimes', evidence: own.onNode, height: scale.label * (1.3 + 1.9 * members.length) }),
        ),
      ),
    );
    const specs = members.map(({ spec }) => spec);
    drawLifetimes(sketch, isBare ? [] : samples, specs, colour, us, t);
    if (reading.has('with:duration')) drawExpectedRun(sketch, specs, colour, t);
    if (volumes[0]) drawMounts(sketch, members, volumes[0].name, colour);
  };
};

export const podForm = defineForm(declaration, (reading) => restartsForm(reading) ?? containersForm(reading));
