/** Each of a node's manifest files, the container that the kubelet runs from it, and its mirror Pod in the API. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { isKubectl } from '../../../trace/program-calls.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { latestHop, createRequestOf, together } from '../../parts/sources.ts';
import { allOf, observed, observedAll, stateOf, stored, type Cited } from '../../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { lastSegmentOf } from '../../../trace/hop-search.ts';
import { latestCommand, subcommandOf } from '../../../trace/latest-command.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { APISERVER, KUBECTL, type Machine } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { CRI } from '../../../shapes/nodes/open-node.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordId, recordPaint, sheetSurface } from '../../../shapes/things/record.ts';
import { defineForm } from '../../declare.ts';
import { connect, ONLY_TURN } from '../../parts/connect.ts';
import { keep, moreBox } from '../../parts/fold.ts';
import { crossFlow, flow, gapBox } from '../../parts/layout.ts';
import { EMPTY, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { nodePanel, panel, partOptions, standsFor, titleRow } from '../../parts/panels.ts';
import { declaration, type Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { type StaticPodRow, staticPodsAt } from './manifests.ts';
import { containerBlock, type Message, messageBox, TOOL } from '../../parts/containers.ts';

const ROWS_MAX = 5;
const CONFIG_SOURCE = 'kubernetes.io/config.source';

/** Its evidence is the states of the kubelet and the runtime. */
interface Row extends StaticPodRow, Cited {
  /** The step is about it. */
  readonly isOpen: boolean;
  readonly before: StaticPodRow | undefined;
  readonly mirror: Pod | undefined;
  readonly isMirrorNew: boolean;
}

function rowsOf({ trace, us, sinceUs, subjects }: Reading, machine: Machine): readonly Row[] {
  const earlier = staticPodsAt(trace, sinceUs, machine);
  const all = staticPodsAt(trace, us, machine);
  const open =
    all.find(({ key }) => subjects.includes(key)) ?? all.find(({ isRunning }) => !isRunning) ?? all[0];
  return all.map((one) => {
    const [mirror, old] = [us, sinceUs].map(
      (atUs) => trace.objectAt(one.key, atUs)?.object as Pod | undefined,
    );
    return {
      ...one,
      evidence: together(stateOf(machine.kubelet), machine.runtime ? stateOf(machine.runtime) : undefined),
      mirror,
      isOpen: one === open,
      before: earlier.find(({ key }) => key === one.key),
      isMirrorNew: mirror !== undefined && mirror.metadata.uid !== old?.metadata.uid,
    };
  });
}

/** All cells of a row have the same height, so that the columns line up. */
const cellOptions = ({ isOpen }: Row, { subject, label }: Scale): BoxOptions => ({
  grow: isOpen ? 4 : 1,
  gap: 2,
  padding: [0, 8],
  height: isOpen ? subject * 5.6 : label * 1.8,
});

const nameScale = ({ isOpen }: Row, scale: Scale): Scale =>
  isOpen ? scale : { ...scale, subject: Math.max(13, scale.label - 2) };

const nameBox = (name: string, own: Row, scale: Scale, colour = INK): Box =>
  code(elide(name, own.isOpen ? 19 : 28), nameScale(own, scale).subject, colour);

const changeLookOf = ({ isEdited, isRunning }: Row): readonly [paint: typeof HIGHLIGHT, ink: string] =>
  isEdited && !isRunning ? [surface(tint(TONES.bad), { stroke: TONES.bad }), TONES.bad] : [HIGHLIGHT, INK];

function fileBox(reading: Reading, own: Row, scale: Scale): Box {
  const { file, isOpen, isEdited, newArgument, before } = own;
  const options = { ...cellOptions(own, scale), id: `file:${file}`, width: scale.subject * 12.2 };
  if (reading.has('hide:files')) return centred({ ...options, paint: EMPTY }, bold('?', scale.label, QUIET));
  const flag = own.mirror?.spec.containers[0]?.command?.find((one) =>
    reading.settings('with:flag').includes(one.replace(/=.*/, '')),
  );
  const [paint, ink] = changeLookOf(own);
  const change = newArgument ?? flag ?? (isEdited ? reading.t('form.static.edited') : '');
  return centred(
    { ...options, evidence: own.evidence, paint: sheetSurface('var(--t2)', 0.05) },
    nameBox(file, own, scale),
    isOpen && change !== '' && row({ padding: [1, 4], paint }, code(elide(change, 20), scale.label, ink)),
    isOpen &&
      !isEdited &&
      before?.newArgument !== undefined &&
      statusBox({ text: reading.t('form.static.corrected'), tone: 'good' }, scale),
  );
}

/** `former` is a note on the container that this one has replaced, if any. */
function openCellBox(block: Box, own: Row, former: string, { scale, isNarrow }: Sketch): Box {
  const isReplaced = former !== '';
  // The kubelet's arrow to the mirror Pod passes through this room.
  const room = isReplaced
    ? centred({ height: scale.label * 2, paint: EMPTY }, word(former, scale.label, 'var(--t2)'))
    : row({ width: scale.subject * 1.5, height: scale.label * 2 });
  return (isNarrow && !isReplaced ? row : column)(
    { ...cellOptions(own, scale), padding: 0, align: 'stretch' },
    ...(isReplaced && !isNarrow ? [room, block] : [block, room]),
  );
}

function containerStateOf({ isRunning, isCreated }: Row, t: Reading['t']): string {
  return t(isRunning ? 'form.pod.running' : isCreated ? 'form.pod.finished' : 'form.node.notCreated');
}

function containerBox({ t }: Reading, own: Row, sketch: Sketch): Box {
  const { scale } = sketch;
  const { key, container, containerCount, isOpen, isRunning, restarts, isEdited, before } = own;
  const note = containerStateOf(own, t);
  const isReplaced = isEdited && before?.isEdited === false && !isRunning;
  const block = containerBlock(
    {
      name: elide(containerCount > 1 ? `${container} +${containerCount - 1}` : container, isOpen ? 15 : 23),
      evidence: own.evidence,
      colour: isOpen ? REQUEST_COLOUR : QUIET,
      state: isRunning ? 'ready' : 'failing',
      note: isOpen && !isReplaced ? note : '',
    },
    nameScale(own, scale),
    {
      ...cellOptions(own, scale),
      height: scale.label * 1.8,
      id: podId(key),
      target: { kind: 'pod', id: key, label: `${container}, ${note}` },
      cue: 0.7,
    },
    isOpen &&
      statusBox(
        isReplaced
          ? { text: t('form.static.new'), tone: 'bad' }
          : { text: t('form.restarts', { count: restarts }), tone: restarts > 0 ? 'warning' : 'good' },
        scale,
      ),
  );
  return isOpen ? openCellBox(block, own, isReplaced ? t('form.static.old') : '', sketch) : block;
}

function mirrorBox({ t, trace, us }: Reading, own: Row, scale: Scale, isDown: boolean, isBare: boolean): Box {
  const { key, mirror, isOpen } = own;
  const options = { ...cellOptions(own, scale), id: recordId(key), cue: 0.7 };
  const name = (colour: string) => nameBox(lastSegmentOf(key), own, scale, colour);
  if (isDown || mirror === undefined) {
    const text = t(isDown ? 'form.static.unreachable' : 'stage.gone');
    return centred(
      { ...options, paint: EMPTY, evidence: evidenceAt(trace, key, us) },
      name(QUIET),
      isOpen && statusBox({ text, tone: 'bad' }, scale),
    );
  }
  const { ownerReferences = [], annotations = {} } = mirror.metadata;
  const details = [
    t('form.static.owner', { kind: ownerReferences[0]?.kind ?? '?' }),
    `config.source: ${annotations[CONFIG_SOURCE] ?? '?'}`,
  ];
  return centred(
    {
      ...options,
      evidence: stored(key, mirror),
      paint: recordPaint({ colour: REQUEST_COLOUR, role: isOpen ? 'subject' : 'context' }),
      target: { kind: 'record', id: key, label: `${lastSegmentOf(key)} (Pod)` },
    },
    name(INK),
    ...(isOpen && !isBare ? details.map((line) => word(line, scale.label, 'var(--t2)')) : []),
    isOpen && own.isMirrorNew && statusBox({ text: t('form.static.recreated'), tone: 'good' }, scale),
  );
}

interface Command extends Message {
  /** It works on the machine that is drawn, without kube-apiserver. */
  readonly isLocal: boolean;
  readonly verb: string;
  /** Its last request to kube-apiserver, or its last write if it has one. */
  readonly request: HopEvent | undefined;
}

/** As it would be typed on the machine. */
function titleOf(typed: string, host: string): string {
  const line = host === '' ? typed : typed.replace(/^ssh \S+ ('?)(.*)\1$/s, '$2');
  return `${host}$ ${line
    .replace(/^crictl logs \$\(.*\)$/, 'crictl logs CONTAINER_ID')
    .replace('--namespace=', '-n ')
    .replace(' --wait=false', '')}`;
}

function commandOf(reading: Reading, machine: Machine): Command | undefined {
  const command = reading.has('with:command') ? latestCommand(reading.trace, reading.us) : undefined;
  if (command === undefined) return undefined;
  const { prompt, programs, output, exit } = command;
  const kubectl = programs.findLast(isKubectl);
  // `ssh`, `sudo` and a substitution start before the program that they are for.
  const main = kubectl ?? programs.findLast(({ stdin }) => stdin === undefined);
  const host = main?.machine ?? '';
  const last = output.at(-1);
  const isOwn = ({ from, role, id }: HopEvent) => from === KUBECTL && role === 'request' && id > prompt.id;
  return {
    isLocal: kubectl === undefined && host === machine.name,
    verb: kubectl ? subcommandOf(kubectl) : (main?.command ?? ''),
    evidence: observed(prompt, last),
    request: latestHop(reading, (hop) => isOwn(hop) && hop.verb !== 'GET') ?? latestHop(reading, isOwn),
    title: titleOf(prompt.text, host),
    lines: last?.stream === 'stderr' ? last.text.split('\n').slice(-1) : [],
    // `crictl logs` passes on the container's stderr.
    isError: last?.stream === 'stderr' && exit?.text !== '0',
  };
}

const cellsBox = (scale: Scale, heading: Child, cells: readonly Box[]): Box =>
  column(
    { grow: 1, gap: scale.gap },
    heading && row({ height: scale.label * 1.4, justify: 'centre' }, heading),
    ...cells,
  );

function nodeBox(
  reading: Reading,
  machine: Machine,
  rows: readonly Row[],
  folded: readonly Row[],
  sketch: Sketch,
): Box {
  const [{ t }, { scale, isNarrow }] = [reading, sketch];
  const isBare = reading.has('hide:files');
  const heading = (text: string) => word(text, scale.label, 'var(--t2)');
  const kubelet = crossFlow(
    sketch,
    {
      ...partOptions(machine.kubelet),
      align: 'centre',
      gap: 4,
      padding: [isNarrow ? 4 : 0, scale.gap],
      paint: TOOL,
    },
    bold('kubelet', scale.subject),
    isNarrow && icon('kubelet', scale.subject, INK),
  );
  return nodePanel(
    machine.name,
    scale,
    { grow: 2, note: !isBare && moreBox('files', folded, scale, t) },
    flow(
      sketch,
      { grow: 1 },
      cellsBox(
        scale,
        heading(isBare ? '?' : elide(rows[0]?.directory ?? '', 26)),
        rows.map((own) => fileBox(reading, own, scale)),
      ),
      gapBox(sketch, 0.5, 0.6),
      kubelet,
      gapBox(sketch, 1, 1.4),
      cellsBox(
        scale,
        !isNarrow && heading(t('form.static.containers')),
        rows.map((own) => containerBox(reading, own, sketch)),
      ),
    ),
  );
}

function drawRow(reading: Reading, own: Row, kubelet: string, isDown: boolean, sketch: Sketch): void {
  const { key, file, isOpen, mirror, isMirrorNew, before, restarts, isRunning } = own;
  const isStarted = restarts !== before?.restarts || isRunning !== before.isRunning;
  if (reading.has('hide:files') || reading.has('hide:starter')) return;
  const sent = (test: (hop: HopEvent) => boolean) =>
    latestHop(reading, (hop) => hop.subject === key && hop.from === kubelet && test(hop));
  connect(sketch, `file:${file}`, podId(key), {
    // The containers that the cluster began with have no call in the trace.
    evidence: observedAll([sent(({ verb }) => verb === 'StartContainer')]) ?? own.evidence,
    colour: isOpen ? CRI : QUIET,
    turn: isStarted ? ONLY_TURN : undefined,
  });
  if (isDown || !isOpen || mirror === undefined) return;
  const write = isMirrorNew ? createRequestOf(reading, key) : sent(({ verb }) => verb === 'PATCH');
  connect(sketch, partId(kubelet), recordId(key), {
    evidence: observedAll([write]) ?? allOf(stateOf(kubelet), stored(key, mirror)),
    ...(isMirrorNew && { colour: REQUEST_COLOUR, turn: ONLY_TURN }),
    verb: sketch.isNarrow ? '' : reading.t(isMirrorNew ? 'form.static.creates' : 'form.static.reports'),
    at: 0.98,
  });
}

function drawCommand(
  { t }: Reading,
  command: Command,
  machine: Machine,
  isDown: boolean,
  sketch: Sketch,
): void {
  const evidence = command.isLocal ? command.evidence : observedAll([command.request]);
  if (evidence === undefined) return;
  const fails = isDown && !command.isLocal;
  connect(sketch, 'message', command.isLocal ? nodeId(machine.name) : 'apiserver', {
    colour: fails ? TONES.bad : REQUEST_COLOUR,
    verb: fails ? t('form.connection.refused') : command.verb,
    evidence,
    at: command.isLocal ? 0.8 : 0.3,
    turn: ONLY_TURN,
    fails,
  });
}

export const staticForm = defineForm(declaration, (reading) => {
  const { trace, us, t, topology, key } = reading;
  const machine = topology.machines.find(({ name }) => name === key.replace('nodes/', ''));
  const all = machine ? rowsOf(reading, machine) : [];
  if (machine === undefined || all.length === 0) return undefined;
  const servers = topology.components.find(({ id }) => id === APISERVER)?.parts ?? [];
  const [isDown, isBare] = [servers.every((part) => partFaultOn(trace, us, part)), reading.has('hide:files')];
  const command = commandOf(reading, machine);
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const rows = keep(
      all,
      isNarrow ? 1 : ROWS_MAX,
      ({ isOpen }) => isOpen,
      ({ isRunning }) => !isRunning,
    );
    const api = panel(
      { id: 'apiserver', target: standsFor(APISERVER), grow: 1, isBroken: isDown },
      scale,
      titleRow('apiserver', t(isDown ? 'form.static.down' : 'form.static.api'), scale),
      cellsBox(
        scale,
        !isNarrow && word(t(isBare ? 'stage.time.pods' : 'form.static.mirrors'), scale.label, 'var(--t2)'),
        rows.map((own) => mirrorBox(reading, own, scale, isDown, isBare)),
      ),
    );
    sketch.fill(
      column(
        { gap: scale.subject * (isNarrow ? 0.6 : 2.6) },
        flow(
          sketch,
          { grow: 1 },
          nodeBox(
            reading,
            machine,
            rows,
            all.filter((one) => !rows.includes(one)),
            sketch,
          ),
          gapBox(sketch, 1, 0.6),
          api,
        ),
        command && messageBox(command, sketch),
      ),
    );
    for (const own of rows) drawRow(reading, own, machine.kubelet, isDown, sketch);
    if (command !== undefined && !isNarrow) drawCommand(reading, command, machine, isDown, sketch);
  };
});
