/** From an image to a process: the runtime's tools, the sandbox's namespaces, and the node's one kernel. */
import { keyOf } from '../../../../kube/json/value.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { latestHop, together } from '../../parts/sources.ts';
import { inferred, observed, observedAll, stateOf, type Evidence } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { CRI } from '../../../shapes/nodes/open-node.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import type { Form } from '../../form.ts';
import { connect, ONLY_TURN } from '../../parts/connect.ts';
import { keep, moreBox } from '../../parts/fold.ts';
import { flow, gapBox } from '../../parts/layout.ts';
import { EMPTY, statusBox } from '../../parts/marks.ts';
import { nodePanel, partOptions } from '../../parts/panels.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import {
  containerBlock,
  type ContainerView,
  imageBox,
  podFrame,
  podStatusBox,
  TOOL,
} from '../../parts/containers.ts';
import {
  activeContainersOf,
  containerRowOf,
  containersOf,
  containerStateOf,
  focusedOn,
  imageIn,
  lastCallOf,
  podOnNode,
  type PodOnNode,
  programOf,
  runtimeAt,
} from '../../parts/pod-on-node.ts';
import { securityForm } from './security.ts';

const CONTAINERS_MAX = 2;

interface Scene {
  readonly own: PodOnNode;
  /** The chain of callers. runc is left out once it has done its work. */
  readonly tools: readonly string[];
  readonly sandbox: 'none' | 'ready' | 'lost';
  readonly ip: string;
  readonly formerIp: string;
  readonly hasBundle: boolean;
  readonly processes: readonly (ContainerView & { readonly id: string })[];
  /** What the step has done. */
  readonly change: 'sandbox' | 'create' | 'start' | undefined;
  /** The bundle comes from the kubelet's CreateContainer call. */
  readonly bundle: Evidence;
}

const isRunning = (own: PodOnNode | undefined): boolean =>
  own?.containers.some(({ state }) => state === 'Running') === true;

const isSupervisor = (part = ''): boolean => /^(?:shim|conmon)\//.test(part);

function changeOf(own: PodOnNode, before: PodOnNode | undefined): Scene['change'] {
  if (isRunning(own)) return isRunning(before) ? undefined : 'start';
  if (own.containers.some(({ state }) => /Created|Starting/.test(state))) return 'create';
  return own.sandboxes.length > (before?.sandboxes.length ?? 0) ? 'sandbox' : undefined;
}

function processesOf(reading: Reading, own: PodOnNode, sandbox: Scene['sandbox']): Scene['processes'] {
  const { trace, us, t } = reading;
  const { pod, node, colour, runtime } = own;
  const runc = viewStateDetailOf(trace.viewStateAt(`runc/${node}`, us), 'oci-tool');
  const evidence = together(own.onNode, runc ? stateOf(`runc/${node}`) : undefined);
  const pidOf = (container: string) => {
    const pid = runc?.pids[`${keyOf(pod)}/${container}`];
    return pid ? `PID ${pid}` : undefined;
  };
  const apps = keep(
    activeContainersOf(own),
    CONTAINERS_MAX,
    (one) => one === own.main,
    ({ name }) => containerStateOf(own, reading, name).state === 'failing',
  ).map(({ name, image = name }) => {
    const { state, note } = containerStateOf(own, reading, name);
    const shown = { ready: pidOf(name) ?? note, starting: '?' }[state as string] ?? note;
    // Several containers may run the same program.
    const title = containersOf(pod).length > 1 ? name : programOf(image);
    return { id: `container:${name}`, name: elide(title, 12), colour, state, note: shown, evidence };
  });
  // CRI-O pins the namespaces without a process.
  if (sandbox === 'none' || runtime.startsWith('cri-o')) return apps;
  const pause =
    sandbox === 'ready'
      ? ({ state: 'ready', note: pidOf('POD') ?? t('form.pod.running') } as const)
      : ({ state: 'failing', note: t('form.pod.finished') } as const);
  return [
    ...apps,
    {
      id: 'pause',
      name: 'pause',
      evidence,
      colour: 'var(--t2)',
      isSubject: reading.has('with:pause'),
      ...pause,
    },
  ];
}

function sceneOf(reading: Reading, own: PodOnNode): Scene {
  const before = podOnNode({ ...reading, us: reading.sinceUs });
  const ready = own.sandboxes.find(({ state }) => state === 'Ready');
  const sandbox = ready ? 'ready' : own.sandboxes.some(({ state }) => state === 'NotReady') ? 'lost' : 'none';
  const formerIp = before?.sandboxes.find(({ ip }) => ip !== '')?.ip ?? '';
  const [change, hasBundle] = [changeOf(own, before), own.containers.length > 0];
  const helpers = ['shim', 'conmon', ...(hasBundle && !change ? [] : ['runc'])]
    .map((kind) => `${kind}/${own.node}`)
    .filter((part) => reading.trace.viewStateAt(part, reading.us));
  return {
    own,
    sandbox,
    formerIp,
    ip: ready?.ip ?? formerIp,
    tools: [...(sandbox === 'lost' ? [`kubelet/${own.node}`] : []), own.runtime, ...helpers],
    hasBundle,
    bundle: observedAll([lastCallOf(reading, own, 'CreateContainer')]) ?? own.onNode,
    processes: processesOf(reading, own, sandbox),
    change,
  };
}

function toolsBox(reading: Reading, scene: Scene, sketch: Sketch): Box {
  const { own, tools, hasBundle, change } = scene;
  const [{ t, trace, us }, { scale, isNarrow }] = [reading, sketch];
  // The bundle matters only until the first start.
  const isSettled = hasBundle && (!change || containerStateOf(own, reading).restarts > 0);
  const isOpen = hasBundle && !isSettled;
  const tool = (part: string) => {
    const hasExited = part.startsWith('runc/') && hasBundle && change !== 'create';
    return centred(
      {
        ...partOptions(part),
        grow: 1,
        height: scale.subject * 3,
        padding: [0, scale.gap],
        width: scale.subject * 4,
        paint: hasExited ? EMPTY : TOOL,
      },
      bold(
        (part === own.runtime ? trace.viewStateAt(part, us)?.title : part.split('/')[0]) ?? '',
        scale.subject,
      ),
      hasExited && word(t('form.pod.finished'), scale.label, 'var(--t2)'),
      isSupervisor(part) && change === 'start' && word(t('form.processes.stays'), scale.label, 'var(--t2)'),
    );
  };
  const file = (name: string, note: string) =>
    column(
      { padding: [isNarrow ? 0 : 3, 0] },
      code(name, (scale.label + scale.subject) / 2),
      !isNarrow && word(note, scale.label, 'var(--t2)'),
    );
  const bundle = column(
    {
      id: 'bundle',
      evidence: hasBundle ? scene.bundle : undefined,
      grow: 1,
      justify: 'centre',
      align: hasBundle ? 'start' : 'centre',
      gap: scale.gap / 2,
      width: scale.label * (isNarrow ? 8 : 17),
      padding: [scale.gap, scale.padding],
      paint: hasBundle ? sheetSurface('var(--t2)', 0.06) : EMPTY,
      cue: 0.55,
    },
    bold('OCI bundle', scale.subject, isOpen ? INK : QUIET),
    isOpen && file('rootfs/', t('form.processes.rootfs')),
    isOpen && file('config.json', t('form.processes.config')),
  );
  const isPulled = imageIn(runtimeAt(reading, own.runtime), own.main.image) !== undefined;
  return column(
    { gap: scale.subject * 2.2 },
    row(
      { grow: 1, gap: scale.subject * 2, align: isSettled ? 'centre' : 'stretch' },
      centred({}, imageBox(own.main.image ?? '', isPulled ? own.colour : undefined, scale)),
      bundle,
    ),
    row({ gap: scale.subject * 1.3 }, ...tools.map(tool)),
  );
}

/** A running process inside the two boundaries that make it a container. */
function isolatedBox({ t }: Reading, process: Scene['processes'][number], { scale, isNarrow }: Sketch): Box {
  const boundary = (name: string, note: string, colour: string, inside: Box) =>
    column(
      {
        grow: 1,
        gap: 3,
        padding: isNarrow ? 3 : 6,
        paint: surface(tint(colour, 0.08), { stroke: colour, strokeWidth: 2.5, radius: 12 }),
      },
      centred({}, bold(name, scale.label), !isNarrow && word(note, scale.label, 'var(--t2)')),
      inside,
    );
  const block = containerBlock(process, scale, { grow: 1, padding: 2 });
  const isolated = boundary(t('form.processes.own'), t('form.processes.isolated'), process.colour, block);
  return { ...boundary('cgroup', t('form.processes.resources'), CRI, isolated), id: process.id };
}

function sandboxBox(reading: Reading, scene: Scene, sketch: Sketch): Box {
  const { t } = reading;
  const [{ own, sandbox, ip, formerIp, processes }, { scale, isNarrow }] = [scene, sketch];
  const isLost = sandbox === 'lost';
  const restarts = containerRowOf(own)?.restarts ?? 0;
  const address = { ...plain('', ip), ...(formerIp !== ip && formerIp !== '' && { was: formerIp }) };
  const namespaces = centred(
    {
      id: 'namespaces',
      evidence: own.onNode,
      padding: scale.gap,
      gap: 2,
      paint: surface(GROUND, { stroke: isLost ? TONES.bad : own.colour, strokeWidth: 2, isDashed: isLost }),
    },
    isLost
      ? statusBox({ text: t('form.processes.lost'), tone: 'bad' }, scale)
      : bold(t('form.processes.shared'), scale.label, 'var(--t2)'),
    valueBox(isLost ? { ...address, tone: 'bad' } : address, own.colour, scale),
  );
  return podFrame(
    own,
    sketch,
    {
      width: isNarrow ? 0 : scale.subject * 14,
      status:
        restarts > 0 &&
        podStatusBox({ text: t('form.restarts', { count: restarts }), tone: 'warning' }, own, scale),
    },
    moreBox('containers', activeContainersOf(own).length - CONTAINERS_MAX, scale, t),
    sandbox !== 'none' && namespaces,
    sandbox !== 'none' && row({ height: scale.subject * 0.9 }),
    row(
      { grow: 1, gap: scale.padding, align: 'stretch' },
      ...processes.map((one) =>
        reading.has('with:isolation') && one.state === 'ready'
          ? isolatedBox(reading, one, sketch)
          : containerBlock(one, scale, { id: one.id, grow: 1, width: scale.subject * 6, cue: 0.7 }),
      ),
    ),
  );
}

function kernelBox({ t }: Reading, { scale, isNarrow }: Sketch): Box {
  return row(
    {
      id: 'kernel',
      gap: scale.gap * 2,
      padding: [scale.gap * 1.5, scale.padding],
      paint: surface(tint(CRI, 0.16), { stroke: CRI, strokeWidth: 2, radius: 16 }),
    },
    icon('kernel', scale.subject * 1.2, INK),
    bold(t('form.processes.kernel'), scale.subject),
    !isNarrow && word(t('form.processes.features'), scale.label, 'var(--t2)'),
  );
}

/** A running process is joined to the sandbox's namespaces above it, and to the kernel below it. */
function drawLinks(sketch: Sketch, { processes, sandbox }: Scene, hasKernel: boolean): void {
  for (const { id, colour, evidence } of processes.filter(({ state }) => state === 'ready')) {
    const block = sketch.rectOf(id);
    const link = (name: string, fromY: number, toY: number) =>
      sketch.wire(`${name}:${id}`, [point(centreOf(block).x, fromY), point(centreOf(block).x, toY)], {
        colour: tint(colour, 0.6),
        width: sketch.scale.subject * 0.4,
        span: [0.75, 0.9],
        evidence,
        isHeadless: true,
      });
    if (sandbox === 'ready') link('namespaces', block.y, bottomOf(sketch.rectOf('namespaces')));
    if (hasKernel) link('kernel', bottomOf(block), sketch.rectOf('kernel').y);
  }
}

/** The kubelet's calls that begin each change. */
const CRI_CALLS = {
  sandbox: ['RunPodSandbox'],
  create: ['CreateContainer'],
  start: ['StartContainer'],
  stop: ['StopContainer', 'StopPodSandbox'],
} as const;

/** Each tool's latest call to the next one. */
function drawChain(reading: Reading, { own, tools, sandbox }: Scene, sketch: Sketch): void {
  for (const [i, callee] of tools.slice(1).entries()) {
    const caller = tools[i] ?? '';
    const call = latestHop(
      reading,
      ({ from, to, subject, role }) =>
        subject === own.key && from === caller && to === callee && role !== 'answer',
    );
    const coming = sandbox === 'none' ? inferred('next-step', [own.onNode]) : undefined;
    connect(sketch, partId(caller), partId(callee), { colour: CRI, evidence: observedAll([call]) ?? coming });
  }
}

/** The call that has the last tool carry out a change, once it has arrived. */
function changeEvidenceOf(reading: Reading, { own, tools, change }: Scene): Evidence {
  const first = lastCallOf(reading, own, ...CRI_CALLS[change ?? 'stop']);
  const call =
    first &&
    latestHop(
      reading,
      ({ id, to, subject, role }) =>
        id >= first.id && subject === own.key && to === tools.at(-1) && role !== 'answer',
    );
  return observedAll([call]) ?? inferred('next-step', [own.onNode, observedAll([first])]);
}

/** The pull for the newest container. The kubelet asks for none if the node has the image. */
function pullOf(reading: Reading, own: PodOnNode): HopEvent | undefined {
  const createdUs = lastCallOf(reading, own, 'CreateContainer')?.atUs ?? reading.us;
  const before = lastCallOf({ ...reading, us: createdUs - 1 }, own, 'CreateContainer', 'PullImage');
  return before?.verb === 'PullImage' ? before : undefined;
}

function drawCreation(reading: Reading, scene: Scene, at: number, sketch: Sketch): void {
  const ids = scene.tools.map(partId);
  const pull = pullOf(reading, scene.own);
  const count = pull ? 2 : 1;
  if (pull)
    connect(sketch, ids[0] ?? '', 'image', {
      colour: CRI,
      evidence: observed(pull),
      verb: reading.t('form.pull.pull'),
      turn: { index: 0, count },
    });
  connect(sketch, 'bundle', ids.at(-1) ?? '', {
    colour: CRI,
    evidence: changeEvidenceOf(reading, scene),
    verb: 'create',
    turn: { index: count - 1, count },
    at,
  });
}

function drawCalls(reading: Reading, scene: Scene, sketch: Sketch): void {
  const { t } = reading;
  const { own, tools, hasBundle, change, sandbox } = scene;
  const last = tools.at(-1) ?? '';
  const at = sketch.isNarrow ? 0.03 : 0.5;
  drawChain(reading, scene, sketch);
  if (hasBundle) connect(sketch, 'image', 'bundle', { evidence: scene.bundle });
  if (change === 'create') drawCreation(reading, scene, at, sketch);
  else if (change !== undefined || sandbox === 'lost') {
    const verb =
      tools.length > 1 && change === 'start' ? 'runc start' : t(`form.processes.${change ?? 'stop'}`);
    const evidence = changeEvidenceOf(reading, scene);
    connect(sketch, partId(last), podId(own.key), { colour: CRI, evidence, verb, turn: ONLY_TURN, at });
  } else if (isRunning(own) && isSupervisor(last))
    connect(sketch, partId(last), podId(own.key), {
      colour: CRI,
      evidence: stateOf(last),
      verb: t('form.processes.stays'),
      at,
    });
}

const sandboxForm: Form<Reading> = (reading) => {
  const found = podOnNode(reading);
  if (!found?.runtime) return undefined;
  // An init container that has yet to finish holds back the others.
  const own = focusedOn(
    found,
    (one) => activeContainersOf(found).includes(one) && one.restartPolicy !== 'Always',
  );
  const [scene, hasKernel] = [sceneOf(reading, own), !reading.has('hide:kernel')];
  return (sketch) => {
    const { scale } = sketch;
    sketch.fill(
      nodePanel(
        own.node,
        scale,
        {},
        flow(
          sketch,
          { grow: 1 },
          toolsBox(reading, scene, sketch),
          gapBox(sketch, 5.8),
          sandboxBox(reading, scene, sketch),
        ),
        hasKernel && row({ height: scale.gap }),
        hasKernel && kernelBox(reading, sketch),
      ),
    );
    drawLinks(sketch, scene, hasKernel);
    drawCalls(reading, scene, sketch);
  };
};

export const processesForm = defineForm(
  declaration,
  (reading) => securityForm(reading) ?? sandboxForm(reading),
);
