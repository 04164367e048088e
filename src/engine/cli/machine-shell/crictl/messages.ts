/** What `-o json` shows: messages of the CRI as protojson writes them. */
import type { CriImage, CriSandbox, CriContainer } from '../../../wires/cri.ts';
import type { ProgramContext } from '../program.ts';
import { instantText } from '../format.ts';

/** A container with its Pod sandbox and the ID of its image. */
export interface Listed {
  readonly container: CriContainer;
  readonly sandbox: CriSandbox | undefined;
  readonly image: string;
}

export const jsonText = (value: unknown): string => JSON.stringify(value, null, 2);

/** Nanoseconds as protojson writes a 64-bit number. */
const nanos = (atUs: number, { epochSecondsAt }: ProgramContext): string =>
  atUs <= 0 ? '0' : `${epochSecondsAt(atUs) * 1_000_000 + atUs}000`;

const labelsOf = ({ container, sandbox }: Listed) => ({
  'io.kubernetes.container.name': container.name,
  'io.kubernetes.pod.name': sandbox?.name ?? '',
  'io.kubernetes.pod.namespace': sandbox?.namespace ?? '',
  'io.kubernetes.pod.uid': container.podUid,
});

export function containerMessage(listed: Listed, run: ProgramContext) {
  const { container, image } = listed;
  return {
    id: container.id,
    podSandboxId: container.sandbox,
    metadata: { name: container.name, attempt: container.attempt },
    image: { image, userSpecifiedImage: container.image },
    imageRef: image,
    state: `CONTAINER_${container.state}`,
    createdAt: nanos(container.createdAtUs, run),
    labels: labelsOf(listed),
  };
}

/** `crictl inspect`: times are written out. */
export function statusMessage(listed: Listed, run: ProgramContext) {
  const { container } = listed;
  const at = (us: number) => instantText(us, run.epochSecondsAt(us));
  return {
    status: {
      metadata: { attempt: container.attempt, name: container.name },
      state: `CONTAINER_${container.state}`,
      id: container.id,
      createdAt: at(container.createdAtUs),
      startedAt: at(container.startedAtUs),
      finishedAt: at(container.finishedAtUs),
      exitCode: container.exitCode,
      image: { image: container.image },
      imageId: listed.image,
      imageRef: container.imageId,
      reason: container.reason,
      message: container.message ?? '',
      labels: labelsOf(listed),
      logPath: `/var/log/pods/${listed.sandbox?.namespace}_${listed.sandbox?.name}_${container.podUid}/${container.name}/${container.attempt}.log`,
    },
  };
}

export function sandboxMessage(
  { id, name, namespace, podUid, state, createdAtUs, ip }: CriSandbox,
  run: ProgramContext,
) {
  return {
    id,
    metadata: { name, uid: podUid, namespace, attempt: 0 },
    state: `SANDBOX_${state}`,
    createdAt: nanos(createdAtUs, run),
    ...(ip === '' ? {} : { network: { ip } }),
  };
}

export const imageMessage = ({ id, name, repoDigest, sizeInBytes }: CriImage) => ({
  id,
  repoTags: [name],
  repoDigests: repoDigest === undefined ? [] : [repoDigest],
  size: String(sizeInBytes),
});
