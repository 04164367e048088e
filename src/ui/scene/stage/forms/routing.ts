/** The Ingress controller's latest request: its host and path, the rule that matched, and the Pod that got it. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { endpointCountKey } from '../../../../protocol/addons/ingress.ts';
import { column, row } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { viewStateDetailOf } from '../../cluster/model/view-state-detail.ts';
import { centred, code, icon, bold, INK, LINE, surface, tint, word } from '../shapes/basics.ts';
import type { Form } from './form.ts';
import {
  addonPanel,
  addonsAt,
  envelope,
  FLOOR,
  formPodOf,
  panel,
  podBlock,
  podId,
  standsFor,
} from './parts.ts';
import { spanOf } from '../layout/timing.ts';

const COLOUR = 'var(--w-packet)';
const PODS_MAX = 4;
const RULES_MAX = 3;

export const routingForm: Form = (reading) => {
  const { trace, us, t, cluster } = reading;
  const [part] = addonsAt(reading, 'ingress');
  const detail = viewStateDetailOf(trace.viewStateAt(part ?? '', us), 'ingress');
  if (!detail?.latest) return undefined;
  const { latest, counts } = detail;
  const rules = detail.rules
    .toSorted((a, b) => Number(b.id === latest.rule) - Number(a.id === latest.rule))
    .slice(0, RULES_MAX);
  const all = cluster.index.list<Pod>('pods');
  const pods = (rules.find(({ id }) => id === latest.rule)?.backends ?? [])
    .flatMap(({ name, addresses }) =>
      addresses.flatMap((address) => {
        const found = all.find(({ object }) => address === object.status?.podIP);
        return found
          ? {
              ...found,
              isChosen: address === latest.address,
              count: counts[endpointCountKey(latest.rule, name, address)] ?? 0,
            }
          : [];
      }),
    )
    .slice(0, PODS_MAX);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const line = (name: string, value: string) =>
      row({ gap: scale.gap }, word(name, scale.label, 'var(--t2)'), code(elide(value, 18), scale.subject));
    const clients = panel(
      { id: 'users', target: standsFor(CLIENTS) },
      scale,
      row({ gap: scale.gap }, icon('users', scale.subject, INK), bold(t('form.clients'), scale.subject)),
      column(
        { gap: 2, padding: scale.gap, paint: FLOOR },
        line('Host', latest.host),
        line(latest.method, latest.path),
      ),
    );
    const controller = addonPanel(
      { id: 'ingress', symbol: 'balancer', name: t('form.routing.controller'), part },
      scale,
      t,
      ...rules.map(({ id, host, path, backends }) =>
        column(
          {
            gap: 2,
            padding: scale.gap,
            cue: 0.55,
            paint: surface(tint(COLOUR, id === latest.rule ? 0.14 : 0), {
              stroke: id === latest.rule ? COLOUR : LINE,
              strokeWidth: 2,
            }),
          },
          line('host', host),
          line('path', path),
          line('→ Service', backends.map(({ service }) => service.split('/').at(-1)).join(', ')),
        ),
      ),
    );
    const blocks = pods.map(({ object, count }) =>
      podBlock(formPodOf(object, reading), scale, isNarrow ? '' : t('form.routing.requests', { n: count }), {
        grow: 1,
      }),
    );
    const lane = centred({ grow: 1, width: scale.subject * 6, height: 56 });
    const backends = (isNarrow ? row : column)({ id: 'backends', gap: scale.padding * 1.5 }, ...blocks);
    // Users are on the right, as in the whole cluster.
    const [from, via] = ['users', controller.id ?? ''];
    sketch.fill(
      isNarrow
        ? column({}, clients, lane, controller, lane, backends)
        : row({}, backends, lane, controller, lane, clients),
    );
    const legs = [
      { start: from, end: via, verb: latest.method },
      ...pods
        .filter(({ isChosen }) => isChosen)
        .map(({ key }) => ({ start: via, end: podId(key), verb: t('form.routing.proxy') })),
    ];
    for (const { key } of pods)
      sketch.wire(`endpoint:${key}`, elbowBetween(sketch.rectOf(via), sketch.rectOf(podId(key))));
    for (const [index, { start, end, verb }] of legs.entries()) {
      const [a, b] = [sketch.rectOf(start), sketch.rectOf(end)];
      const points = elbowBetween(a, b);
      const at = isNarrow
        ? point(centreOf(a).x + 60, a.y + a.height + 16)
        : point((a.x + rightOf(b)) / 2, Math.min(centreOf(a).y, centreOf(b).y) - scale.subject * 1.2);
      sketch.trail(`leg:${index}`, points, { verb, colour: COLOUR, at, index, count: 2 });
      sketch.send(envelope(`leg:${index}:packet`, COLOUR, scale.subject), points, spanOf(index, 2));
    }
  };
};
