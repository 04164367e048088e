/** The kubelet has the runtime create a Pod's sandbox, pull its image and start its container. */
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { partRoleOf } from '../../../narration/captions/caption-names.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Write } from '../story/writes.ts';
import { plain } from '../views/fields.ts';
import { nameOf, shortImage } from '../views/names.ts';
import type { Motion } from './motion.ts';

const CALLS = [
  ['RunPodSandbox', 'sandbox'],
  ['PullImage', 'pull'],
  ['StartContainer', 'start'],
] as const;

/** The calls for the first container, between `fromUs` and the status `report`. */
export function startupMotions(trace: TraceWindow, fromUs: number, report: Write): readonly Motion[] {
  const { key } = report;
  const pod = report.object as Pod;
  const { name: container, image = '' } = (pod.spec.initContainers?.[0] ??
    pod.spec.containers[0]) as Container;
  const hops = trace
    .eventsBetween(fromUs, report.request.atUs)
    .filter(
      (event): event is HopEvent =>
        event.kind === 'hop' &&
        event.wire === 'cri' &&
        event.subject === key &&
        event.from === report.request.from,
    )
    .filter(({ verb, label }) => verb === 'RunPodSandbox' || label.endsWith(`/${container}`));
  const isCached = hops.every(({ verb }) => verb !== 'PullImage');
  return CALLS.flatMap(([verb, name], i): readonly Motion[] => {
    const call = hops.find((hop) => hop.verb === verb);
    const answer = call && trace.answerOf(call.id);
    if (call === undefined || answer === undefined) return [];
    const [runtime, isOk] = [partRoleOf(call.to), answer.verb === 'ok'];
    const params = { pod: nameOf(pod), runtime, container, image };
    const show: Motion['show'] = (_, t) => ({
      chapter: 'run',
      what: { code: `scene.run.${name}${isOk ? '' : '.failed'}`, params },
      why: { code: isOk ? `scene.run.${name}.why` : 'scene.run.retries', params },
      subjects: [key],
      fields: new Map([[key, [plain('status', 'Pending')]]]),
      openPod: {
        key,
        inside: {
          kind: 'startup',
          runtime,
          ...(name === 'pull' && { registry: t('scene.registry') }),
          calls: CALLS.slice(0, i + 1)
            .filter(([one]) => one !== 'PullImage' || !isCached)
            .map(([text]) => ({ text, tone: isOk || text !== verb ? 'good' : 'bad' })),
          sandbox: {
            ...plain(t('scene.sandbox'), pod.status?.podIP ?? ''),
            look: name === 'sandbox' ? 'stamp' : 'text',
          },
          ...(name !== 'sandbox' && {
            image: {
              ...plain(t(isCached ? 'scene.imageCached' : 'scene.image'), shortImage(image)),
              ...(name === 'pull' && { look: 'stamp', tone: isOk ? 'plain' : 'bad' }),
            },
          }),
          ...(name === 'start' && isOk && { container: plain(t('stage.container'), container) }),
        },
      },
    });
    return [{ atUs: answer.dueAtUs, writes: [], show }];
  });
}
