/** The users, their load balancer and the Services at one instant. */

import { isFailedOutcome } from '../../../../protocol/request-outcome.ts';
import { asLessonStep, playsInside } from '../../../narration/story-step.ts';
import { clientsAt, trafficHealthAt } from '../../../trace/traffic/responses.ts';
import { appColoursOf } from '../../../widgets/objects/app-colour.ts';
import { balancerTargetsAt } from '../../../cluster-model/traffic/cloud-balancer.ts';
import { droppedPacketAt } from '../../../cluster-model/traffic/dropped-packets.ts';
import type { SceneService, SceneTraffic } from '../../../cluster-model/traffic/services.ts';
import { USERS } from '../../../cluster-model/components/topology.ts';
import type {
  BalancerView,
  ServiceCard,
  TrafficView,
  UsersView,
} from '../../../shapes/poses/cluster-pose.ts';
import { emphasisOf, labelOf, type Moment } from './moment.ts';

const NO_REPLICAS = { replicas: [], instances: [] } as const;

function usersOf(moment: Moment, isSending: boolean): UsersView {
  const { trace, us, t, viewing } = moment;
  const [clients, packet, health] = [
    clientsAt(trace, us),
    droppedPacketAt(trace, us),
    trafficHealthAt(trace, us),
  ];
  const isFailing = isSending && (health === 'failing' || health === 'degraded');
  const [rate, status] = isSending
    ? [t('traffic.rate', { n: clients?.perSecond ?? 0 }), t(`traffic.health.${health}`)]
    : [t('traffic.send'), ''];
  const offsets = packet?.offsetsInUs ?? [];
  const times = offsets.map((offsetInUs) =>
    t('traffic.dropped.at', { seconds: (offsetInUs / 1e6).toFixed(1) }),
  );
  const dropped = packet
    ? {
        text: `${packet.verb} ${t('traffic.dropped', { n: offsets.length })}`,
        time: times.at(-1) as string,
        shares: offsets.map((one) => one / Math.max(1, ...offsets)),
      }
    : undefined;
  const name = t('traffic.clients');
  return {
    ...NO_REPLICAS,
    name,
    dropped,
    icon: 'users',
    emphasis: emphasisOf(moment, USERS),
    note: isFailing ? { text: status, tone: 'bad' } : { text: rate, tone: 'plain' },
    responses: (clients?.recent ?? []).slice(-10).map((outcome) => !isFailedOutcome(outcome)),
    target: {
      kind: 'part',
      id: USERS,
      label: labelOf(name, rate, status, dropped?.text, ...times),
      isDiagnosed: isFailing && !viewing.canSend,
    },
  };
}

function balancerOf(moment: Moment, address: string): BalancerView {
  const { trace, us, t } = moment;
  const targets = balancerTargetsAt(trace, us).map((one) => ({
    ...one,
    text: one.isHealthy ? `${one.percent}%` : t('clusterScene.balancer.unhealthy'),
  }));
  const healthy = targets.filter(({ isHealthy }) => isHealthy).length;
  const health = t('clusterScene.balancer.healthy', { n: healthy, all: targets.length });
  return {
    ...NO_REPLICAS,
    targets,
    name: t('traffic.balancer'),
    icon: 'balancer',
    emphasis: emphasisOf(moment, USERS),
    note:
      healthy === targets.length
        ? { text: address, tone: 'plain' }
        : { text: health, tone: healthy === 0 ? 'bad' : 'warning' },
    target: {
      kind: 'image',
      id: 'cloud-load-balancer',
      label: labelOf(
        t('traffic.cloudBalancer'),
        address,
        health,
        ...targets.map(({ node, text }) => `${node} ${text}`),
      ),
    },
  };
}

function serviceOf(
  { trace, t, subjects, viewing, cluster }: Moment,
  { key, name, type, route, endpoints, app, isCalled }: SceneService,
  isFirst: boolean,
): ServiceCard {
  const ready = endpoints.filter(({ isReady }) => isReady).length;
  const keys = [key, ...(isFirst ? ['service'] : []), ...(route === '' ? [] : ['ingress'])];
  const problem = isCalled ? viewing.problem : '';
  const namespace = key.split('/')[1];
  return {
    name,
    evidence: cluster.evidenceOf(key),
    colour: appColoursOf(trace)(app),
    isSubject: keys.some((one) => subjects.has(one)),
    endpoints: endpoints.map(({ node, isReady }) => ({ node, isReady })),
    note:
      ready === 0 && type !== 'ExternalName'
        ? {
            text: t(endpoints.length === 0 ? 'traffic.noEndpoints' : 'clusterScene.noneReady'),
            tone: 'warning',
          }
        : { text: route || (namespace === 'default' ? type : `${type} · ${namespace}`), tone: 'plain' },
    target: {
      kind: 'object',
      id: key,
      keys,
      isDiagnosed: problem !== '',
      label: labelOf(
        t('clusterScene.service', { name, type: labelOf(type, route), ready, all: endpoints.length }),
        problem,
      ),
    },
  };
}

export function trafficOf(
  moment: Moment,
  { hasUsers, balancer, services }: SceneTraffic,
): TrafficView | undefined {
  const { t, viewing, subjects, latest, focus } = moment;
  // Beside a lesson's evidence or inside view, the room goes to the subjects.
  const isAside =
    focus !== undefined &&
    (playsInside(focus.step) ||
      (asLessonStep(focus.step)?.hasEvidence &&
        !moment.unfolded.records.some((key) => /^(?:ingresses|httproutes)\./.test(key)))) &&
    !focus.cards.has(USERS);
  if ((!hasUsers && services.length === 0) || isAside) return undefined;
  const rankOf = ({ key, isCalled }: SceneService) =>
    4 * Number(subjects.has(key)) + 2 * Number(isCalled) + Number(latest.includes(key));
  const isOn = viewing.expanded.includes('services');
  return {
    users: hasUsers || viewing.canSend ? usersOf(moment, hasUsers) : undefined,
    balancer: balancer === '' ? undefined : balancerOf(moment, balancer),
    services: services
      .toSorted((a, b) => rankOf(b) - rankOf(a))
      .map((service) => serviceOf(moment, service, service === services[0])),
    toggle: { isOn, label: t(isOn ? 'clusterScene.fewerServices' : 'clusterScene.allServices') },
    problem: hasUsers ? viewing.problem : '',
  };
}
