/** An opened kernel, with the table that the step is about. */
import { servicePortFor } from '../kernel-tables.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { requestEvidence } from '../../parts/requests.ts';
import { allOf, counted, type Evidence, observed, stateOf } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { addressOf, type Connection } from '../../../trace/traffic/connection.ts';
import { clusterIpOf, dnsAnswerOf } from '../../../trace/traffic/dns-answer.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  LINE,
  noteBox,
  paragraph,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { standsFor } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { answerColourOf, translationOf } from './capsule.ts';
import { cniCallBox } from './cni.ts';
import { isFromPod, isTranslated } from './packet-step.ts';
import type { OpenNode } from './picture.ts';
import { pill, rulesBox, rulesNowOf } from './rules.ts';
import {
  isCut,
  isLookupOnOneNode,
  type KernelView,
  kernelViewOf,
  type Scene,
  station,
  WRITTEN,
} from './scene.ts';

export const POLICY_COLOUR = 'var(--w-netlink)';
const POLICIES_MAX = 2;
const SHARES_MAX = 12;
const ENTRY = surface(GROUND, { stroke: TONES.plain, strokeWidth: 1.6 });

function routesBox(scene: Scene, open: OpenNode): Box {
  const {
    scale,
    t,
    step: { part, connection },
    rows,
    at,
  } = scene;
  const ends = [connection?.node, connection?.serverNode];
  const [from, to] = part === 'reply' ? ends.toReversed() : ends;
  // With three nodes, there is room only for the routes to the others.
  const routes = rows
    .filter((one) => rows.length < 3 || one !== open)
    .map(({ node, podCidr, evidence }) => {
      const isTaken = open.node === from && node === to && at('match') > 0.8;
      const colour = isTaken ? PACKET_COLOUR : !connection && isCut(scene, open.node, node) && TONES.bad;
      const paint = colour
        ? surface(tint(colour, 0.15), { stroke: colour, strokeWidth: 2, isDashed: !isTaken })
        : surface(GROUND, { stroke: LINE });
      const [via, ink] = [
        node === open.node ? t('packet.localRoute') : t('packet.via', { node }),
        colour ? INK : TONES.plain,
      ];
      return station(scene, `route:${open.node}:${node}`, {
        ...pill(scene, paint, code(podCidr, scale.subject, ink), SPACER, bold(via, scale.label, ink)),
        evidence,
      });
    });
  return column({ gap: scale.gap }, ...routes);
}

/** The node's share of the cluster's Pod addresses. */
function rangeBox(scene: Scene, open: OpenNode): Box {
  const { subject, gap } = scene.scale;
  const { machines } = scene.reading.topology;
  const nodes =
    machines.length > SHARES_MAX ? scene.rows.map(({ node }) => node) : machines.map(({ name }) => name);
  const shares = nodes.map((one) =>
    row({
      grow: 1,
      height: subject * 0.6,
      paint: surface(one === open.node ? PACKET_COLOUR : tint(QUIET, 0.25), { radius: 4 }),
    }),
  );
  return column(
    { gap },
    code(open.podCidr, subject * 1.2),
    cniCallBox(scene, open) || row({ gap }, ...shares),
  );
}

/** While a policy is being written, the older ones stay. */
function policiesBox(scene: Scene, { node, policies }: OpenNode): Box {
  const {
    scale,
    t,
    step: { part, subjects },
    progress,
  } = scene;
  const isNamed = policies.some(({ key }) => subjects.includes(key));
  const width = scale.label * (policies.length > 1 ? 10 : 20);
  const papers = policies
    .slice(0, POLICIES_MAX)
    .map(({ key, name, direction, selector, peers, evidence }, i) => {
      const rule = t(peers.length === 0 ? `packet.deny${direction}` : `packet.allow${direction}`, {
        peers: peers.join(', '),
      });
      const text =
        part === 'policy' ? `${elide(selector, scale.lettersMax) || t('packet.allPods')}: ${rule}` : rule;
      const box = paper(
        { key, evidence, name, kind: 'NetworkPolicy', colour: POLICY_COLOUR },
        scale,
        paragraph(text, scale.label, width, INK),
      );
      const isDue = part === 'policy' && progress < WRITTEN && (!isNamed || subjects.includes(key));
      return station(scene, `policy:${node}:${i}`, { ...box, id: `copy:${node}:${i}` }, Number(!isDue));
    });
  return row(
    { gap: scale.gap },
    ...papers,
    policies.length > POLICIES_MAX && {
      ...bold(`+${policies.length - POLICIES_MAX}`, scale.label),
      evidence: counted(policies.slice(POLICIES_MAX)),
    },
  );
}

/** The response has only its code. Its records are in CoreDNS's state, and a ClusterIP is in its Service. */
function answerEvidenceOf({ reading: { trace } }: Scene, query: Connection, text: string): Evidence {
  const { first, onward, answer } = query;
  if (answer === undefined) return observed(first);
  const server = onward.at(-1)?.to ?? '';
  const service = servicePortFor(trace, text, false, first.atUs);
  return allOf(
    observed(answer),
    ...(trace.viewStateAt(server, answer.dueAtUs) ? [stateOf(server, answer.dueAtUs)] : []),
    ...(service ? [evidenceAt(trace, service.key, first.atUs)] : []),
  );
}

function queriesBox(scene: Scene): Box {
  const {
    sketch: { scale, isNarrow },
    reading,
    step: { queries },
    at,
  } = scene;
  const isRoomy = isLookupOnOneNode(scene);
  const lines = queries.map((query, i) => {
    const [answer, isLast] = [dnsAnswerOf(reading.trace, query), i === queries.length - 1];
    const whole = query.first.label.replace(/\.$/, '');
    const name = elide(whole, isNarrow ? (isLast ? 38 : 28) : isLast || isRoomy ? 56 : 38);
    const size = isRoomy || (queries.length === 1 && name.length <= 38) ? scale.subject : scale.label;
    const isBelow = isLast && (!isRoomy || queries.length === 1);
    return (isBelow ? column : row)(
      { gap: scale.gap * (isRoomy ? 2 : 1), align: 'start' },
      station(scene, `query:${i}`, { ...code(name, size), evidence: observed(query.first) }),
      station(
        scene,
        `answer:${i}`,
        {
          evidence: answerEvidenceOf(scene, query, answer),
          ...code(
            answer === clusterIpOf(reading.trace, query.first) ? `ClusterIP ${answer}` : answer,
            isBelow ? scale.subject * 1.2 : size,
            answerColourOf(answer),
          ),
        },
        isLast ? at('arrive') : 1,
      ),
    );
  });
  return column({ gap: 2 }, ...lines);
}

/** The Pod's resolv.conf names the cluster's DNS Service. A program may ask another server. */
function nameserverBox({ step: { connection, service }, scale: { label, gap }, sketch }: Scene): Box {
  const isOwn = service?.key === 'services/kube-system/kube-dns';
  return row(
    { gap },
    isOwn && word('resolv.conf:', label, TONES.plain),
    code(`nameserver ${addressOf(connection?.destination ?? '')}`, label, TONES.plain),
    isOwn && !sketch.isNarrow && word('(Service kube-dns)', label, TONES.plain),
  );
}

function natContent(scene: Scene, { node }: OpenNode): readonly [title: string, Box] {
  const [{ subject }, { part, connection }] = [scene.scale, scene.step];
  const { translation, before, after } = translationOf(part, connection as Connection);
  // The Pod's side is on the left in both directions.
  const entry =
    part === 'reply'
      ? [code(after, subject, PACKET_COLOUR), icon('swap', subject, INK), code(before, subject)]
      : [code(before, subject), icon('plain', subject, INK), code(after, subject, PACKET_COLOUR)];
  return [
    part === 'reply' ? scene.t('packet.reverses', { translation }) : translation,
    station(scene, `nat:${node}`, {
      ...pill(scene, ENTRY, ...entry),
      evidence: connection && requestEvidence(connection),
    }),
  ];
}

/** The entry lies on the lane, because every later packet of the connection passes it instead of the rules. */
function conntrackBox(scene: Scene, { node }: OpenNode, view: KernelView): Child {
  const {
    scale,
    step: { part, connection, stream, views },
    at,
    isStacked,
  } = scene;
  if (
    connection?.node !== node ||
    !isTranslated(connection) ||
    part === 'dns' ||
    part === 'snat' ||
    view === 'nat'
  )
    return false;
  const isUsed = connection.isTracked || part === 'reply';
  if (!isUsed && (connection.client === '' || stream.length > 0) && !views.includes('conntrack'))
    return false;
  const box = (isStacked ? centred : row)(
    {
      gap: isStacked ? 0 : scale.padding,
      padding: [3, scale.gap],
      justify: 'centre',
      paint: ENTRY,
      evidence: requestEvidence(connection),
      target: standsFor('packet:conntrack'),
    },
    bold('conntrack', scale.label, PACKET_COLOUR),
    row(
      { gap: scale.gap },
      code(connection.destination, scale.label),
      icon('swap', scale.label, INK),
      code(connection.newDestination, scale.label),
    ),
  );
  return station(scene, `conntrack:${node}`, box, isUsed ? 1 : at('track'));
}

/** Names the two things that the rules do to the first packet. */
function choiceBox(scene: Scene, { mode, rules }: OpenNode): Child {
  const {
    scale,
    t,
    step: { part, connection },
    at,
  } = scene;
  if (part !== 'dnat' || !connection || !isTranslated(connection)) return false;
  const count = (rules?.endpoints.length ?? 0) + (rules?.hiddenCount ?? 0);
  const choice = row(
    { gap: scale.gap },
    trailLabel(
      0,
      t(mode === 'ipvs' ? 'packet.roundRobin' : 'packet.random'),
      PACKET_COLOUR,
      scale,
      observed(connection.first),
    ),
    icon(mode === 'ipvs' ? 'controllers' : 'random', scale.subject * 1.3, INK),
    { ...bold(`1/${count}`, scale.subject), evidence: rules?.evidence },
  );
  return row(
    {},
    count > 1 && station(scene, 'choice', choice, at('match')),
    SPACER,
    station(
      scene,
      'dnat',
      trailLabel(Number(count > 1), 'DNAT', PACKET_COLOUR, scale, requestEvidence(connection)),
      at('rewrite'),
    ),
  );
}

/** Says that there are no rules, or that those of further ports are left out. */
function rulesNoteBox({ step, before, scale, t }: Scene, { node, rules }: OpenNode): Child {
  const n = step.connection ? 0 : (rules?.otherPortCount ?? 0);
  if (!rules && !before?.get(node)) return word(t('packet.noRules'), scale.label, TONES.plain);
  return n > 0 && word(t('entrance.morePorts', { n }), scale.label, TONES.plain);
}

function contentOf(scene: Scene, open: OpenNode, view: KernelView): readonly [title: string, ...Child[]] {
  const { t } = scene;
  const rules = t('packet.rules', { mode: open.mode === 'ipvs' ? 'IPVS' : open.mode || 'iptables' });
  if (open.isOff) return [t('packet.off')];
  switch (view) {
    case 'rules':
      return [rules, choiceBox(scene, open), rulesBox(scene, open, false), rulesNoteBox(scene, open)];
    case 'idle':
      return [t('packet.kernel'), !scene.isStacked && rulesBox(scene, open, true)];
    case 'hidden':
      return [rules, centred({}, bold('?', scene.scale.subject * 2, TONES.plain))];
    case 'routes':
      return [t('packet.routes'), routesBox(scene, open)];
    case 'range':
      return ['Pod CIDR', rangeBox(scene, open)];
    case 'policies':
      return ['', policiesBox(scene, open)];
    case 'queries':
      return [t('packet.queries'), nameserverBox(scene), queriesBox(scene)];
    case 'nat':
      return natContent(scene, open);
  }
}

/** A kernel opens only if the step needs it: for a Pod's request, or where it takes height below the Pods. */
function isFolded({ step, rows, isStacked }: Scene, { node }: OpenNode, view: KernelView): boolean {
  const { part, connection, nodes } = step;
  if (view === 'idle') return isStacked || isFromPod(step);
  const sender = part === 'reply' ? connection?.serverNode : (nodes[0] ?? rows[0]?.node);
  return isStacked && view === 'routes' && (node !== sender || part === 'policy');
}

/** `laneHeight` is the room that the lane from the bridge needs at its bottom. */
export function kernelBox(scene: Scene, open: OpenNode, laneHeight: number): Box | undefined {
  const { scale, t, isStacked } = scene;
  const [view, { node }] = [kernelViewOf(scene, open), open];
  const conntrack = conntrackBox(scene, open, view);
  if (!conntrack && !open.isOff && isFolded(scene, open, view)) return undefined;
  const [title, ...content] = contentOf(scene, open, view);
  const stale = noteBox({ text: t('packet.stale'), tone: 'bad' }, scale.label);
  return column(
    {
      id: `kernel:${node}`,
      grow: 1,
      gap: scale.gap / 2,
      padding: [scale.gap, scale.subject * (isStacked ? 1 : 1.5)],
      paint: surface(tint(QUIET, 0.09), { radius: 9 }),
      target: { kind: 'part', id: `kernel/${node}`, label: t('form.kernel.of', { node }) },
    },
    title !== '' &&
      row(
        {},
        view === 'idle' ? word(title, scale.label, TONES.plain) : bold(title, scale.label),
        SPACER,
        view === 'rules' &&
          Boolean(open.rules?.stale.length) &&
          station(scene, `stale:${node}`, stale, Math.sign(rulesNowOf(scene, open)?.stale.length ?? 0)),
      ),
    column({ grow: 1, gap: scale.gap, justify: 'centre' }, ...content),
    column({ height: isStacked ? 0 : laneHeight, justify: 'centre' }, conntrack),
  );
}
