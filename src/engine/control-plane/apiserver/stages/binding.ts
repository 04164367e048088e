import { badRequest, conflict, notFound, plainError, type Status } from '../../../../kube/api/status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { bindPod as withNode } from '../../../../kube/schema/strategy/pod.ts';
import type { Binding, Pod } from '../../../../kube/types/pod.ts';
import { isObject, type KubeObject, type ObjectMeta } from '../../../../kube/json/value.ts';
import { cannotHandleText, decodeReport } from '../../../../kube/schema/validation/decode.ts';
import { decodingCause, withCause } from '../refusal-cause.ts';
import type { Call, StageWorld } from '../types.ts';
import { topologyLabelsOf } from './admission/topology-labels.ts';
import { isTypedClient } from './decode-body.ts';

/** Why a Pod takes no node, in the words of assignPod; undefined when it does. */
function assignmentRefusal(pod: Pod, uid: string | undefined): Status | undefined {
  const name = pod.metadata.name ?? '';
  const refuse = (why: string): Status => conflict({ group: '', plural: 'pods/binding' }, name, why);
  if (uid && uid !== pod.metadata.uid)
    return withCause(
      refuse(
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${pod.metadata.uid ?? ''}`,
      ),
      { kind: 'replaced' },
    );
  if (pod.metadata.deletionTimestamp)
    return refuse(`pod ${name} is being deleted, cannot be assigned to a host`);
  if (pod.spec.nodeName) return refuse(`pod ${name} is already assigned to node "${pod.spec.nodeName}"`);
  return pod.spec.schedulingGates?.length
    ? refuse(`pod ${name} has non-empty .spec.schedulingGates`)
    : undefined;
}

interface Target {
  readonly kind?: string;
  readonly name?: string;
}

function bindingOf(body: unknown): { readonly metadata: ObjectMeta; readonly target: Target } {
  const binding = (body ?? {}) as Partial<Binding>;
  return { metadata: binding.metadata ?? {}, target: binding.target ?? {} };
}

/** What is wrong with the Binding itself. The real server answers its validation errors with a bare 500 too. */
function bindingRefusal(name: string, metadata: ObjectMeta, target: Target): Status | undefined {
  if (metadata.name && metadata.name !== name)
    return badRequest('name in URL does not match name in Binding object');
  if (target.kind && target.kind !== 'Node')
    return plainError(
      `target.kind: Unsupported value: "${target.kind}": supported values: "Node", "<empty>"`,
    );
  return target.name ? undefined : plainError('target.name: Required value');
}

/** The Binding's labels and annotations are copied to the Pod, so they must decode like the Pod's own. */
function decodeRefusal(call: Call): Status | undefined {
  const { body } = call.request;
  if (isTypedClient(call) || !isObject(body)) return undefined;
  const report = decodeReport(body, 'v1', 'Binding');
  if (report.error === undefined) return undefined;
  return withCause(badRequest(cannotHandleText('v1', 'Binding', report.error)), decodingCause(report));
}

/** The Pod with its node. Models registry/core/pod/storage BindingREST.setPodNodeAndMetadata. */
export function bindPod(call: Call, world: StageWorld): KubeObject | Status {
  const { name } = call.info;
  const undecodable = decodeRefusal(call);
  if (undecodable !== undefined) return undecodable;
  const { metadata, target } = bindingOf(call.request.body);
  const malformed = bindingRefusal(name, metadata, target);
  if (malformed !== undefined) return malformed;
  const pod = call.current?.object as Pod | undefined;
  if (pod === undefined) return notFound({ group: '', plural: 'pods' }, name);
  const refusal = assignmentRefusal(pod, metadata.uid);
  if (refusal !== undefined) return refusal;
  const place = target.kind === 'Node' ? topologyLabelsOf(target.name ?? '', world) : undefined;
  const labels = place === undefined ? metadata.labels : { ...metadata.labels, ...place };
  const now = timeText(world.nowUs, world.epochSeconds);
  return withNode(pod, target.name ?? '', now, metadata.annotations, labels);
}
