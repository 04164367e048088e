/** Puts a blockage into words. The findings continue a chain, so their links may be empty. */
import type { TextParams } from '../../../base/template.ts';
import { hostPortFieldOf } from '../../../kube/pods/host-ports.ts';
import { maxUnavailable } from '../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import type { NodeObstacles, Obstacle, ObstacleOf, SpreadCounts } from '../../../scheduling/explanation.ts';
import {
  affinityTargetElsewhere,
  isBarredFromPreempting,
  isOnlySurgeBlocked,
  taintedDomainIn,
} from '../../../scheduling/facts.ts';
import { ofKind, spreadOf } from '../../../scheduling/obstacles.ts';
import { causeAt, linkAt, unknownCauseAt } from '../../findings.ts';
import { codeList, namespaceFlag } from '../../objects.ts';
import { type PodCase, specField } from '../../pod-rule.ts';
import { type PodSource, podSourceOf } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import { text, type TextCode } from '../../texts.ts';
import type { Blockage } from './blockage.ts';
import { explainConditions, explainCordons, explainTaints } from './closed-nodes.ts';
import { settledCluster } from './cluster.ts';
import { nodeList } from './evidence.ts';
import { explainNodeSelector } from './node-selector.ts';
import { explainResources } from './resources.ts';
import { explainVolume } from './volumes.ts';

const blame = (
  source: PodSource,
  code: TextCode,
  field: string,
  value: string | number,
  more?: TextParams,
): Finding => ({
  links: [],
  rootCause: causeAt(source.key, text(code, { ...specField(source, field, value), ...more })),
});

function explainHostPort({ object: { spec }, source }: PodCase, port: number): Finding {
  const [field = ''] = (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).flatMap(({ ports = [] }, i) =>
      ports.flatMap(({ hostPort }, j) =>
        hostPort === port ? `${list}[${i}].ports[${j}].${hostPortFieldOf(spec)}` : [],
      ),
    ),
  );
  return blame(source, 'cause.host-port', field, port);
}

function explainAffinity({ object, source, snapshot }: PodCase, { first }: Blockage): Finding {
  const field = 'affinity.podAffinity';
  const elsewhere = affinityTargetElsewhere(settledCluster(snapshot), object);
  if (elsewhere !== undefined)
    return blame(source, 'cause.affinity-namespace', field, elsewhere.selector, elsewhere);
  const terms = ofKind('affinity', first);
  return blame(source, 'cause.pod-affinity', field, terms.map(({ selector }) => selector).join(), {
    topologyKey: terms[0]?.topologyKey ?? '',
  });
}

function explainAntiAffinity(
  { source, snapshot }: PodCase,
  { selector, topologyKey, isTheirs, pods: [key = ''] }: ObstacleOf<'anti-affinity'>,
  { nodes }: Blockage,
): Finding {
  const field = 'affinity.podAntiAffinity';
  const affected = nodes.filter((node) =>
    ofKind('anti-affinity', node).some((one) => one.selector === selector),
  );
  const params = { topologyKey, count: nodes.length, nodes: nodeList(affected), workload: source.title };
  const object = isTheirs ? snapshot.objects.get<Pod>(key) : undefined;
  if (object !== undefined)
    return blame(
      podSourceOf({ key, object }, snapshot),
      'cause.their-anti-affinity',
      field,
      selector,
      params,
    );
  return blame(
    source,
    affected.length < nodes.length ? 'cause.some-anti-affinity' : 'cause.pod-anti-affinity',
    field,
    selector,
    params,
  );
}

function explainSpread(
  { object, source, snapshot }: PodCase,
  { nodes }: Blockage,
  all: readonly NodeObstacles[],
): Finding {
  const labelled = nodes.find((node) => ofKind('spread', node).every((one) => one.domain !== null));
  const [obstacle] = labelled
    ? ofKind('spread', labelled)
    : nodes.flatMap((node) => ofKind('spread', node)).filter((one) => one.domain === null);
  const topologyKey = obstacle?.topologyKey ?? '';
  const i = object.spec.topologySpreadConstraints?.findIndex(
    (one) => one.topologyKey === topologyKey && one.whenUnsatisfiable === 'DoNotSchedule',
  );
  const field = `topologySpreadConstraints[${i ?? 0}]`;
  if (labelled === undefined) return blame(source, 'cause.spread-key', `${field}.topologyKey`, topologyKey);
  const spread = spreadOf(settledCluster(snapshot), object).find(
    (one) => one.topologyKey === topologyKey,
  ) as SpreadCounts;
  const counted = spread.domains.filter(({ isCounted }) => isCounted).sort((a, b) => a.count - b.count);
  const counts = codeList(counted.map(({ name, count }) => `${name}: ${count}`));
  const command = `kubectl get pods${namespaceFlag(object.metadata.namespace)} -o wide`;
  const links = [linkAt(source.key, text('spread.counts', { topologyKey, counts }), command)];
  if (counted.length < spread.minDomains)
    return {
      ...blame(source, 'cause.min-domains', `${field}.minDomains`, spread.minDomains, {
        count: counted.length,
      }),
      links,
    };
  const domain = taintedDomainIn(spread, all) ?? '';
  return {
    ...blame(
      source,
      domain === '' ? 'cause.spread-skew' : 'cause.spread-tainted',
      `${field}.maxSkew`,
      spread.maxSkew,
      { topologyKey, domain },
    ),
    links,
  };
}

function explainObstacle(pod: PodCase, blockage: Blockage, all: readonly NodeObstacles[]): Finding {
  const { object, source } = pod;
  const obstacle = blockage.first.obstacles[0] as Obstacle;
  switch (obstacle.kind) {
    case 'selector':
      return explainNodeSelector(source, object.spec, blockage.nodes);
    case 'volume':
      return explainVolume(pod, obstacle);
    case 'taint':
      return blockage.kind === 'condition'
        ? explainConditions(blockage, pod.snapshot)
        : explainTaints(source, blockage);
    case 'cordon':
      return explainCordons(blockage);
    case 'resource':
      return explainResources(pod, blockage);
    case 'host-port':
      return explainHostPort(pod, obstacle.port);
    case 'affinity':
      return explainAffinity(pod, blockage);
    case 'anti-affinity':
      return explainAntiAffinity(pod, obstacle, blockage);
    case 'spread':
      return explainSpread(pod, blockage, all);
    case 'other':
      return {
        links: [],
        rootCause: unknownCauseAt(
          source.key,
          text('cause.unschedulable', { object: source.title, reasons: obstacle.reason }),
        ),
      };
  }
}

/** Where other Pods are in the way, the root cause may be what keeps them from leaving. */
export function explainNoFit(pod: PodCase, blockage: Blockage, all: readonly NodeObstacles[]): Finding {
  const { object, source, snapshot } = pod;
  const finding = explainObstacle(pod, blockage, all);
  if (blockage.kind === 'cordon' || blockage.kind === 'condition') return finding;
  const cluster = settledCluster(snapshot);
  const { links } = finding;
  if (isOnlySurgeBlocked(cluster, object)) {
    const params = {
      object: source.title,
      field: 'spec.strategy.rollingUpdate.maxUnavailable',
      count: maxUnavailable(source.object as Deployment),
    };
    return { links, rootCause: causeAt(source.key, text('cause.surge', params)) };
  }
  if (!isBarredFromPreempting(cluster, object)) return finding;
  return {
    ...blame(source, 'cause.no-preemption', 'priorityClassName', object.spec.priorityClassName ?? ''),
    links,
  };
}
