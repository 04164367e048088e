/** The API servers behind their load balancer, with a line from each client to the replica that it uses. */
import { appOf } from '../../../../kube/relations/app.ts';
import { isKubectl } from '../../../trace/program-calls.ts';
import { type Cited, stateOf } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { latestCommand, subcommandOf } from '../../../trace/latest-command.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { bold, code, icon, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import type { IconName } from '../../../shapes/icons.ts';
import type { FormReading } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { connect } from '../../parts/connect.ts';
import { moreLine, keepTop } from '../../parts/fold.ts';
import { outcomeMark, statusBox } from '../../parts/marks.ts';
import { etcdPanel, panel, partOptions, standsFor, titleRow } from '../../parts/panels.ts';
import { foldPods, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { subjectPodsOf, subjectsBox } from '../../parts/subjects.ts';
import { declaration } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const CLIENTS_MAX = 6;
const PODS_MAX = 3;

interface Client extends Cited {
  readonly part: string;
  readonly name: string;
  readonly symbol: IconName;
  readonly server: string | undefined;
  /** It had another one when the step began. */
  readonly hasMoved: boolean;
  /** The replica that it has lost in this step. */
  readonly lost: string | undefined;
}

function clientsOf({ trace, topology, us, sinceUs }: FormReading, balancer: string): readonly Client[] {
  const serverAt = (part: string, at: number) =>
    viewStateDetailOf(trace.viewStateAt(balancer, at), 'load-balancer')?.servers.find(({ clients }) =>
      clients.includes(part),
    )?.id;
  // A standby may have no connection at the moment.
  const first = (id: string) => {
    const parts = topology.components.find((one) => one.id === id)?.parts ?? [];
    return parts.find((part) => serverAt(part, us) !== undefined) ?? parts[0] ?? id;
  };
  const all: readonly (readonly [string, string, IconName])[] = [
    ['kubectl', 'kubectl', 'client'],
    [first('kube-scheduler'), 'scheduler', 'scheduler'],
    [first('kube-controller-manager'), 'controllers', 'controllers'],
    ...topology.machines.map(({ kubelet, name }) => [kubelet, name, 'kubelet'] as const),
  ];
  return all.map(([part, name, symbol]) => {
    const [server, before] = [serverAt(part, us), serverAt(part, sinceUs)];
    const lost = before !== undefined && partFaultOn(trace, us, before) !== null ? before : undefined;
    return {
      part,
      evidence: stateOf(balancer),
      name,
      symbol,
      server,
      lost,
      hasMoved: server !== undefined && server !== before,
    };
  });
}

/** A node has the step's Pods, with the new ones outlined, and kubectl the step's command. */
function clientBox(
  reading: FormReading,
  { part, name, symbol, server, hasMoved }: Client,
  { scale, isNarrow }: Sketch,
): Box {
  const { trace, us, sinceUs, t } = reading;
  const here = subjectPodsOf(reading)
    .filter(({ spec }) => !isNarrow && spec.nodeName === name)
    .map((pod) => ({
      ...formPodOf(pod, reading),
      name: appOf(pod).name,
      phase: pod.status?.phase,
      isSubject: trace.objectAt(podKeyOf(pod), sinceUs) === undefined,
    }));
  const [pods, folded] = foldPods(here, PODS_MAX);
  const small = { ...scale, subject: Math.min(scale.subject, 20), label: 13 };
  const command = latestCommand(trace, us);
  const kubectl =
    command && command.prompt.atUs >= sinceUs ? command.programs.findLast(isKubectl) : undefined;
  const verb = kubectl && subcommandOf(kubectl);
  const note = verb
    ? code(verb, scale.label, REQUEST_COLOUR)
    : server === undefined && word(t('form.balancer.idle'), scale.label);
  return panel(
    {
      ...partOptions(part),
      gap: 6,
      padding: [5, isNarrow ? 4 : scale.gap],
      width: isNarrow ? 0 : scale.subject * 7.4,
      height: symbol === 'kubelet' && !isNarrow ? scale.subject * 3.6 : 0,
    },
    scale,
    row(
      { gap: scale.gap },
      icon(symbol, scale.label, hasMoved ? REQUEST_COLOUR : 'var(--t2)'),
      !isNarrow && bold(name, scale.label, hasMoved ? REQUEST_COLOUR : undefined),
      !isNarrow && part === 'kubectl' && note,
    ),
    pods.length > 0 &&
      row(
        { gap: scale.gap },
        ...pods.map((pod) => podBlock(pod, small, pod.phase, { padding: [2, 8], height: 0 })),
        morePods(folded, small, t),
      ),
  );
}

function drawConnections(sketch: Sketch, clients: readonly Client[], isDown: boolean): void {
  const { subject } = sketch.scale;
  const box = sketch.rectOf('balancer');
  const pitch = subject * 0.62;
  for (const [i, { part, server, hasMoved, lost, evidence }] of clients.entries()) {
    const from = sketch.rectOf(partId(part));
    const offset = i - (clients.length - 1) / 2;
    const [y, bendX] = [centreOf(box).y + offset * pitch, rightOf(from) + pitch];
    const way = [
      point(rightOf(from), centreOf(from).y),
      point(bendX, centreOf(from).y),
      point(box.x - pitch, y),
      point(box.x, y),
    ];
    if (lost !== undefined && !isDown) {
      const end = sketch.rectOf(partId(lost));
      const at = point(end.x - subject * 0.8, centreOf(end).y);
      sketch.wire(`lost:${part}`, [point(rightOf(box), y), at], {
        colour: TONES.bad,
        width: 2.5,
        isDotted: true,
      });
      if (clients.findIndex((one) => one.lost === lost) === i)
        sketch.label(`lost:${lost}`, outcomeMark(false, subject * 1.3), at);
    }
    if (isDown || server === undefined) {
      if (isDown) sketch.wire(`idle:${part}`, way, { colour: TONES.bad, width: 2.5, isDotted: true });
      continue;
    }
    const to = sketch.rectOf(partId(server));
    const peers = clients.filter((one) => one.server === server);
    const endY =
      centreOf(to).y + (peers.findIndex((one) => one.part === part) - (peers.length - 1) / 2) * pitch;
    const rest = [point(rightOf(box) + pitch, y), point(to.x - subject * 1.2, endY), point(to.x, endY)];
    sketch.wire(`to:${server}:${part}`, [...way, ...rest], {
      colour: hasMoved ? REQUEST_COLOUR : QUIET,
      width: hasMoved ? 4.5 : 2.5,
      evidence,
      ...(hasMoved && { span: [0.35, 0.85] }),
    });
  }
  if (isDown) sketch.label('refused', outcomeMark(false, subject * 1.7), point(box.x, centreOf(box).y));
}

export const balancerForm = defineForm(declaration, (reading) => {
  const { trace, topology, us, t, key } = reading;
  const { balancer } = topology;
  const servers = topology.components.find(({ id }) => id === key)?.parts ?? [];
  if (balancer === undefined) return undefined;
  const all = clientsOf(reading, balancer);
  const clients = keepTop(all, CLIENTS_MAX, ({ symbol, lost }) =>
    symbol === 'kubelet' ? Number(Boolean(lost)) : 2,
  );
  const noteOf = (part: string) => {
    const fault = partFaultOn(trace, us, part);
    return fault === null
      ? undefined
      : ({ text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' } as const);
  };

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const server = (part: string) =>
      panel(
        { ...partOptions(part), isBroken: noteOf(part) !== undefined, grow: 1, justify: 'centre' },
        scale,
        bold('kube-apiserver', isNarrow ? scale.label : scale.subject),
        row(
          { gap: scale.gap },
          code(part.split('/')[1] ?? '', scale.subject, 'var(--t2)'),
          !isNarrow && SPACER,
          !isNarrow && word(t('form.balancer.stateless'), scale.label, 'var(--t2)'),
        ),
        statusBox(noteOf(part) ?? { text: t('form.balancer.serving'), tone: 'good' }, scale),
      );
    const down = noteOf(balancer);
    const label = isNarrow
      ? icon('balancer', scale.subject, 'var(--t1)')
      : titleRow('balancer', t('form.balancer'), scale);
    const store = etcdPanel(
      scale,
      { justify: 'centre' },
      subjectsBox(
        { ...reading, subjects: reading.subjects.filter((one) => !one.startsWith('pods/')) },
        { ...scale, padding: 8, gap: 4 },
      ),
    );
    const main = row(
      { align: 'stretch', grow: 1 },
      column(
        { gap: scale.padding, justify: 'centre' },
        ...clients.map((one) => clientBox(reading, one, sketch)),
        moreLine(
          all.filter((one) => !clients.includes(one)),
          scale,
          t,
        ),
      ),
      row({ grow: 2, width: scale.subject * 3 }),
      column(
        { justify: 'centre' },
        panel(
          {
            id: 'balancer',
            height: scale.subject * 9.5,
            isBroken: down !== undefined,
            target: standsFor(balancer),
          },
          scale,
          label,
          SPACER,
          !isNarrow &&
            (down ? statusBox(down, scale) : word(t('form.balancer.address'), scale.label, 'var(--t2)')),
        ),
      ),
      row({ grow: 3, width: scale.subject * 4 }),
      column({ id: 'apiserver', gap: scale.padding }, ...servers.map(server)),
      !isNarrow && row({ width: scale.subject * 1.2 }),
      !isNarrow && store,
    );
    sketch.fill(column({ gap: scale.padding }, main, isNarrow && store));
    drawConnections(sketch, clients, down !== undefined);
    if (!isNarrow && clients.some(({ hasMoved }) => hasMoved)) {
      const box = sketch.rectOf('balancer');
      sketch.place(
        'new',
        row(
          { gap: scale.gap, cue: 0.35 },
          row({ width: scale.subject * 1.5, height: 4.5, paint: surface(REQUEST_COLOUR) }),
          bold(t('form.balancer.new'), scale.label, REQUEST_COLOUR),
        ),
        point(centreOf(box).x, bottomOf(box) + scale.subject),
      );
    }
    for (const part of isNarrow ? [] : servers)
      connect(sketch, partId(part), 'etcd', {
        id: `store:${part}`,
        evidence: undefined,
        isDotted: Boolean(noteOf(part)),
      });
  };
});
