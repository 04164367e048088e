/** Reads the Federation layer's picture at one stop of its path. */
import { valuesOf } from '../../protocol/cited-text.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { ObjectSummary } from '../pictures/federation/object-summaries.ts';
import { assignmentOf, karmadaMessagesOf, memberMessagesOf } from './federation-messages.ts';
import { type Evidence, observed } from '../../protocol/evidence.ts';
import type { Translate } from '../kit/i18n.ts';
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { overviewAt } from '../pictures/federation/overview.ts';
import { federationFrameOf } from '../pictures/map/federation-frame.ts';
import {
  FEDERATION_STAGES,
  type FederationPose,
  type FederationStage,
} from '../pictures/map/federation-pose.ts';
import type { FederationSource } from './federation-source.ts';
import type { Step } from './storylines/step.ts';

interface Weights {
  readonly dynamicWeight?: string;
  readonly staticWeightList?: readonly {
    readonly targetCluster: { readonly clusterNames?: readonly string[] };
    readonly weight: number;
  }[];
}

interface Policy {
  readonly spec?: {
    readonly placement?: { readonly replicaScheduling?: { readonly weightPreference?: Weights } };
  };
}

/** The policy's weights in the order of the members, if it has any that name them. */
function weightsOf(policy: Policy | undefined, members: readonly string[], t: Translate): string | undefined {
  const { dynamicWeight, staticWeightList = [] } =
    policy?.spec?.placement?.replicaScheduling?.weightPreference ?? {};
  if (dynamicWeight !== undefined) return t('map.federation.capacity');
  const weights = members.map(
    (name) =>
      staticWeightList.find(({ targetCluster }) => targetCluster.clusterNames?.includes(name))?.weight ?? 0,
  );
  return weights.some(Boolean) ? t('map.federation.weights', { weights: weights.join(':') }) : undefined;
}

/** The template is not stored yet at the first stop. */
function templateOf(template: ObjectSummary | undefined, command: HopEvent) {
  const { kind = '', replicas = 0, evidence = observed(command) } = template ?? {};
  return { kind, replicas, evidence };
}

/** After the last step, the whole path is shown. `member` is the cluster on the map. Undefined without a path. */
export function federationPoseOf(
  source: FederationSource,
  steps: readonly Step[],
  index: number,
  member: string,
  t: Translate,
): FederationPose | undefined {
  const { trace, us, federation } = source;
  const command = steps[0]?.hop;
  if (command === undefined) return undefined;
  const { inputs, placements, members } = overviewAt(
    trace,
    Math.min(us, steps[index]?.heldUs ?? us),
    federation,
    [],
  );
  const reached = FEDERATION_STAGES.filter((stage) =>
    steps.slice(0, index + 1).some(({ id }) => id === stage),
  );
  const name = String(valuesOf(steps[0]?.variables ?? {})['name']);
  const template = inputs.find((one) => one.isTemplate && one.name === name);
  const policy = inputs.find(({ placement }) => placement !== undefined);
  const placement = placements.find((one) => one.name === name);
  // The stages overlap in time, and a stop shows only its own.
  const from = (
    stage: FederationStage,
    replicas: number | null | undefined,
    evidence: Evidence | undefined,
  ) =>
    reached.includes(stage) && typeof replicas === 'number' && evidence ? { replicas, evidence } : undefined;
  return {
    reached,
    isExample: member === '',
    latest: index < steps.length ? reached.at(-1) : undefined,
    template: { name, ...templateOf(template, command) },
    messages: karmadaMessagesOf(trace, steps),
    colour: template?.colour ?? 'var(--t2)',
    policy: policy?.placement && {
      kind: policy.kind,
      evidence: policy.evidence,
      rule:
        weightsOf(
          trace.objectAt(policy.key, us)?.object as Policy | undefined,
          members.map((one) => one.name),
          t,
        ) ?? t.say({ code: `canvas.clusters.policy.${policy.placement}` }),
    },
    members: members.map(({ name: own, objects, nodes }, i) => {
      const share = placement?.shares[own];
      const copy = objects.find((one) => one.name === name);
      const placed = nodes.map((node) => ({
        name: node.name,
        pods: node.pods
          .filter(({ app }) => app === name && reached.includes('run'))
          .map(({ key, evidence, status }) => ({ key, evidence, isReady: status === 'ready' })),
      }));
      const keys = placed.flatMap(({ pods }) => pods.map(({ key }) => key));
      return {
        name: own,
        isOwn: member === '' ? i === 0 : own === member,
        assigned: from('divide', share?.replicas, placement?.evidence),
        inWork: from('work', share?.work === 'there' ? share.replicas : undefined, share?.workEvidence),
        deployed: from('propagate', copy?.replicas, copy?.evidence),
        messages: memberMessagesOf(source, command, own, keys),
        nodes: placed.map((node) => ({ ...node, watch: assignmentOf(source, own, node.name, keys) })),
      };
    }),
  };
}

export function federationLayoutOf(
  source: FederationSource,
  steps: readonly Step[],
  index: number,
  member: string,
  t: Translate,
): Layout | undefined {
  const pose = federationPoseOf(source, steps, index, member, t);
  return pose && cachedLayout((canvas) => federationFrameOf(pose, canvas, t));
}
