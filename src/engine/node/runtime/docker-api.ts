/** dockerd's answers over its own API. Models api/types of moby; JSON is reduced to what a person looks for in it. */
import type { Context } from '../../sim/part.ts';
import type { CriContainer, CriImage, CriResponse, CriSandbox } from '../../wires/cri.ts';
import type { DockerResponse } from '../../wires/docker.ts';
import type { Reply } from './types.ts';

type Answer = Pick<DockerResponse, 'status' | 'body'>;

const STATUS = { CREATED: 'created', RUNNING: 'running', EXITED: 'exited' } as const;

const imageJson = ({ id, name, repoDigest, sizeInBytes }: CriImage) => ({
  Id: id,
  RepoTags: [name],
  RepoDigests: repoDigest === undefined ? [] : [repoDigest],
  Size: sizeInBytes,
});

const containerJson = ({ id, name, image, imageId, state, exitCode, pid = 0, podUid }: CriContainer) => ({
  Id: id,
  State: { Status: STATUS[state], Running: state === 'RUNNING', Pid: pid, ExitCode: exitCode },
  Image: imageId,
  Config: {
    Image: image,
    Labels: { 'io.kubernetes.container.name': name, 'io.kubernetes.pod.uid': podUid },
  },
});

const sandboxJson = ({ id, namespace, name, podUid, state }: CriSandbox) => ({
  Id: id,
  State: { Status: state === 'READY' ? 'running' : 'exited', Running: state === 'READY' },
  Config: {
    Labels: {
      'io.kubernetes.docker.type': 'podsandbox',
      'io.kubernetes.pod.name': name,
      'io.kubernetes.pod.namespace': namespace,
      'io.kubernetes.pod.uid': podUid,
    },
  },
});

const ok = (body: unknown): Answer => ({ status: 200, body });
const missing = (what: string): Answer => ({ status: 404, body: { message: `No such ${what}` } });
const DONE: Answer = { status: 204, body: null };

const statusOfError = (code: string): number =>
  code === 'NotFound' ? 404 : code === 'InvalidArgument' ? 400 : 500;

// One branch a method of the interface.
// oxlint-disable-next-line complexity
function inDockersWords(answer: CriResponse): Answer {
  switch (answer.method) {
    case 'RunPodSandbox':
    case 'done':
      return DONE;
    case 'error':
      return { status: statusOfError(answer.code), body: { message: answer.message } };
    case 'CreateContainer':
      return { status: 201, body: { Id: answer.container, Warnings: [] } };
    case 'ContainerStatus':
      return answer.container === null ? missing('container') : ok(containerJson(answer.container));
    case 'PodSandboxStatus':
      return answer.sandbox === null ? missing('container') : ok(sandboxJson(answer.sandbox));
    case 'ListContainers':
      return ok(answer.containers.map(containerJson));
    case 'ListPodSandbox':
      return ok(answer.sandboxes.map(sandboxJson));
    case 'ListImages':
      return ok(answer.images.map(imageJson));
    case 'ImageStatus':
      return answer.image === null ? missing('image') : ok(imageJson(answer.image));
    case 'PullImage':
      return ok({ status: `Digest: ${answer.image.id}` });
    case 'ExecSync':
      return ok({ ExitCode: answer.exitCode, Running: false });
    default:
      return ok(null);
  }
}

const REASONS = new Map([
  [200, '200 OK'],
  [201, '201 Created'],
  [204, '204 No Content'],
  [400, '400 Bad Request'],
  [404, '404 Not Found'],
  [500, '500 Internal Server Error'],
]);

function send(
  context: Context,
  { to, exchange, subject }: Pick<Reply, 'to' | 'exchange' | 'subject'>,
  body: DockerResponse,
  afterInUs: number,
  role: 'answer' | 'event',
): void {
  const message = (body.body as { readonly message?: string } | null)?.message ?? '';
  context.send({
    to,
    wire: 'docker',
    verb: REASONS.get(body.status) ?? String(body.status),
    label: message,
    body,
    role,
    exchange,
    subject: subject === '' ? undefined : subject,
    afterInUs: context.work(afterInUs),
  });
}

/** The answer to a CRI call that came as a request to Docker. */
export function answerHttp(
  context: Context,
  reply: Reply,
  http: number,
  result: CriResponse,
  afterInUs: number,
  role: 'answer' | 'event',
): void {
  send(context, reply, { id: http, ...inDockersWords(result), result }, afterInUs, role);
}

/** A pause container has been created and has no process yet: all that is known of it is its ID. */
export function answerCreated(
  context: Context,
  reply: Pick<Reply, 'to' | 'exchange' | 'subject'>,
  http: number,
  container: string,
): void {
  send(
    context,
    reply,
    { id: http, status: 201, body: { Id: container, Warnings: [] }, result: null },
    9_000,
    'answer',
  );
}
