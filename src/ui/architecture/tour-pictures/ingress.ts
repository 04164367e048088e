/** The Ingress controller's latest request: the rule that matches it, and the Pod that gets it. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { IngressRule, RoutedRequest } from '../../../protocol/addons/ingress.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { keepTop } from '../../forms/parts/fold.ts';
import { crossFlow, flow, lane } from '../../forms/parts/layout.ts';
import { envelope, statusBox } from '../../forms/parts/marks.ts';
import { FLOOR, panel, titleRow } from '../../forms/parts/panels.ts';
import { type FormPod, foldPods, formPodOf, morePods, podBlock } from '../../forms/parts/pods.ts';
import { PACKET_COLOUR } from '../../forms/parts/traffic.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, code, LINE, type Scale, surface, tint, word } from '../../shapes/basics.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import { lastSegmentOf } from '../../trace/hop-search.ts';

const RULES_MAX = 2;
const PODS_MAX = 2;

interface Route {
  readonly rule: IngressRule;
  readonly service: string;
  readonly isChosen: boolean;
  /** The one that got the request is the subject. */
  readonly pods: readonly FormPod[];
}

function routesOf(
  rules: readonly IngressRule[],
  request: RoutedRequest,
  cluster: Snapshot,
): readonly Route[] {
  const all = cluster.index.list<Pod>('pods').map(({ object }) => object);
  return keepTop(rules, RULES_MAX, ({ id }) => Number(id === request.rule)).map((rule) => {
    const isChosen = rule.id === request.rule;
    const backend = rule.backends.find(({ name }) => name === request.backend) ?? rule.backends[0];
    const pods = all
      .filter(({ status }) => backend?.addresses.includes(status?.podIP ?? ''))
      .map((pod) => ({
        ...formPodOf(pod, { cluster, subjects: [] }),
        isSubject: isChosen && pod.status?.podIP === request.address,
      }));
    return { rule, isChosen, pods, service: lastSegmentOf(backend?.service ?? '') };
  });
}

const fieldRow = (name: string, value: string, { gap, label, subject }: Scale): Box =>
  row({ gap: gap * 2 }, word(name, label, 'var(--t2)'), SPACER, code(elide(value, 16), subject));

function ruleBox(
  { rule, isChosen }: Route,
  { path }: RoutedRequest,
  { scale, isNarrow }: Sketch,
  t: Translate,
): Box {
  const colour = isChosen ? PACKET_COLOUR : LINE;
  const verdict = isChosen
    ? ({ text: t('architecture.rule.match'), tone: 'good' } as const)
    : ({ text: t('architecture.rule.noMatch'), tone: 'plain', icon: 'barrier' } as const);
  return column(
    {
      id: `rule:${rule.id}`,
      grow: 1,
      gap: scale.gap,
      justify: 'centre',
      padding: scale.padding,
      paint: surface(tint(colour, isChosen ? 0.14 : 0), { stroke: colour, strokeWidth: 2, radius: 10 }),
    },
    !isNarrow && bold(t('architecture.ingressRule'), scale.label, 'var(--t2)'),
    ...Object.entries({ host: rule.host, path: rule.path }).map(([name, value]) =>
      isNarrow ? code(elide(value, 14), scale.subject) : fieldRow(name, value, scale),
    ),
    // A rule that matches can still lose to a longer one.
    (isChosen || !path.startsWith(rule.path)) && { ...statusBox(verdict, scale), cue: 0.45 },
  );
}

function podsBox({ rule, service, pods }: Route, { scale, isNarrow }: Sketch, t: Translate): Box {
  const [shown, folded] = foldPods(pods, isNarrow ? 1 : PODS_MAX);
  // The Pod that gets the request is next to the controller.
  const blocks = shown
    .toSorted((a, b) => Number(a.isSubject) - Number(b.isSubject))
    .map((pod) =>
      podBlock(
        { ...pod, name: [pod.app, pod.name].filter(Boolean).join('-') },
        { ...scale, lettersMax: 28 },
        'Pod',
        {
          padding: [scale.gap, scale.gap],
        },
      ),
    );
  const title = word(t('architecture.podsOf', { name: elide(service, 10) }), scale.label, 'var(--t2)');
  const all = [morePods(folded, scale, t), ...blocks];
  return column(
    {
      id: `pods:${rule.id}`,
      grow: 1,
      gap: scale.gap,
      justify: 'centre',
      padding: scale.padding,
      paint: FLOOR,
    },
    !isNarrow && title,
    isNarrow
      ? column({ gap: scale.gap, align: 'start' }, ...all.toReversed())
      : row({ gap: scale.gap, justify: 'end' }, ...all),
    isNarrow && title,
  );
}

export function routingDrawing(
  rules: readonly IngressRule[],
  request: RoutedRequest,
  cluster: Snapshot,
  t: Translate,
): Drawing {
  const routes = routesOf(rules, request, cluster);
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const stack = (boxes: readonly Box[]) =>
      crossFlow(
        sketch,
        { gap: scale.padding, grow: 1, ...(!isNarrow && { height: scale.subject * 17 }) },
        ...boxes,
      );
    const controller = panel(
      { id: 'ingress' },
      scale,
      titleRow('balancer', t('form.routing.controller'), scale),
      stack(routes.map((route) => ruleBox(route, request, sketch, t))),
    );
    const pods = column(
      { padding: [isNarrow ? 0 : scale.padding * 0.8, 0] },
      row({ height: isNarrow ? 0 : scale.subject * 1.3 + scale.gap }),
      stack(routes.map((route) => podsBox(route, sketch, t))),
    );
    const clients = panel(
      { id: 'users' },
      scale,
      titleRow('users', t('architecture.name.users'), scale),
      fieldRow('Host', request.host, scale),
      fieldRow(request.method, request.path, scale),
    );
    const room = lane(scale.subject * 5.5, 46);
    const parts = [pods, room, controller, room, column({ justify: 'centre' }, clients)];
    const whole = flow(sketch, {}, ...(isNarrow ? parts.toReversed() : parts));
    sketch.fill(column({ justify: 'centre' }, whole));
    const trail = (index: number, verb: string) => ({
      verb,
      colour: PACKET_COLOUR,
      turn: { index, count: 2 },
      cargo: envelope(`packet:${index}`, PACKET_COLOUR, scale.subject),
    });
    connect(sketch, 'users', 'ingress', trail(0, t('architecture.request')));
    for (const { rule, pods: own } of routes) {
      const [from, chosen] = [`rule:${rule.id}`, own.find(({ isSubject }) => isSubject)];
      if (chosen) connect(sketch, from, podId(chosen.key), trail(1, t('architecture.proxy')));
      else connect(sketch, from, `pods:${rule.id}`, { colour: LINE, isDashed: true });
    }
  };
}
