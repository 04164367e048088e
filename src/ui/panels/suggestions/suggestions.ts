/** Chooses three suggestions for what to try after a run. */
import type { Action } from '../../../protocol/action.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import { allocatableMilliCpu, isTainted, type ObjectSummary, summarizeObject } from './object-summary.ts';

/** Something to do next, with one click. */
export interface Suggestion {
  readonly id: string;
  /** It only reads, and is run for its output. */
  readonly isRead?: true;
  readonly title: TranslatableText;
  readonly hint: TranslatableText;
  /** Real acts, done at once in this order. */
  readonly acts: readonly Action[];
  /** Done when a Pod whose key begins so is Running. */
  readonly then?: { readonly pod: string; readonly action: Action };
  /** All of it again on another branch, with a pause before each Pod ends, and both beside each other. */
  readonly isAgain?: true;
}

/** The cluster at the end of a run. */
export interface SuggestionContext {
  readonly ending: StoryStep['ending'];
  readonly subject: string;
  /** What was typed. */
  readonly line: string;
  readonly pods: readonly ObjectNow[];
  readonly deployments: readonly ObjectNow[];
  readonly nodes: readonly ObjectNow[];
  readonly faults: readonly ActiveFault[];
  /** People asked for a Pod that was gone, and a pause would have saved them. */
  readonly canPause: boolean;
}

/** The scene with its objects read. */
interface Stage extends Omit<SuggestionContext, 'pods' | 'deployments'> {
  readonly pods: readonly ObjectSummary[];
  readonly deployments: readonly ObjectSummary[];
  /** What the run was about, if it is still there. */
  readonly about: ObjectSummary | undefined;
}

const TRIES = 3;
/** An image that the simulated registry surely has. */
const KNOWN_IMAGE = 'nginx:1.27';

/** Three things that fit what was just done: first what helps, then what goes on from here, then what is always possible. */
export function suggestionsFor(scene: SuggestionContext): readonly Suggestion[] {
  const pods = scene.pods.map(summarizeObject);
  const deployments = scene.deployments.map(summarizeObject);
  const about = [...pods, ...deployments].find(({ key, isLeaving }) => key === scene.subject && !isLeaving);
  const stage: Stage = { ...scene, pods, deployments, about };
  const troubled = scene.ending !== 'done' || (about !== undefined && about.trouble !== '');
  const found = [
    ...(scene.canPause ? [{ ...offer('pause', {}, []), isAgain: true as const }] : []),
    ...(scene.faults.length > 0 ? [heal(scene.faults.length)] : []),
    ...(troubled ? remedies(stage) : []),
    ...followUps(stage),
    ...fromHere(stage),
  ];
  return found.filter((entry, i) => found.findIndex(({ id }) => id === entry.id) === i).slice(0, TRIES);
}

const kubectl = (line: string, files?: Readonly<Record<string, string>>): Action => ({
  kind: 'kubectl',
  session: 't1',
  line: `kubectl ${line}`,
  ...(files === undefined ? {} : { files }),
});

const within = (thing: ObjectSummary): string =>
  thing.namespace === 'default' ? '' : ` -n ${thing.namespace}`;

function offer(
  id: string,
  params: Readonly<Record<string, string | number>>,
  acts: readonly Action[],
  then?: Suggestion['then'],
): Suggestion {
  return {
    id,
    ...(['why', 'logs', 'list'].includes(id) && { isRead: true }),
    title: { code: `story.try.${id}`, params },
    hint: { code: `story.try.${id}.hint`, params },
    acts,
    ...(then === undefined ? {} : { then }),
  };
}

const heal = (n: number): Suggestion => offer('heal', { n }, [{ kind: 'heal-all' }]);

/** What gets a Pod going that waits, or an act through that was refused. */
function remedies(stage: Stage): readonly Suggestion[] {
  const { about, pods } = stage;
  const waits =
    about !== undefined && about.trouble !== ''
      ? about
      : pods.find(
          (pod) => pod.trouble !== '' && pod.deployment !== '' && pod.deployment === about?.deployment,
        );
  if (waits !== undefined) return remediesFor(waits, stage);
  // A gate, a probe or a volume holds it up: its status names no trouble, its Events do.
  const isHeldUp =
    stage.ending === 'waits' && stage.faults.length === 0 && about?.key.startsWith('pods/') === true;
  if (isHeldUp) return remediesFor(about, stage);
  return stage.ending === 'refused' ? afterRefusal(stage) : [];
}

function remediesFor(pod: ObjectSummary, stage: Stage): readonly Suggestion[] {
  const { name } = pod;
  const away = offer('away', { name: ownerName(pod) }, [kubectl(deletionOf(pod))]);
  const why = offer('why', { name }, [kubectl(`describe pod ${name}${within(pod)}`)]);
  if (/Image|Pull/.test(pod.trouble)) return [rightImage(pod), why, away];
  if (pod.trouble === 'Unschedulable') return [...freeNode(pod, stage), ...smaller(pod, stage), away, why];
  const printer = pod.containers > 1 ? `${name} -c ${pod.troubled?.spec.name ?? ''}` : name;
  if (/CrashLoop|Error/.test(pod.trouble))
    return [offer('logs', { name: printer }, [kubectl(`logs ${printer}${within(pod)}`)]), why, away];
  return [why, away];
}

const ownerName = (pod: ObjectSummary): string => (pod.deployment === '' ? pod.name : pod.deployment);

/** A Pod that something keeps alive goes only with its keeper. */
const deletionOf = (pod: ObjectSummary): string =>
  pod.deployment === ''
    ? `delete pod ${pod.name}${within(pod)}`
    : `delete deployment ${pod.deployment}${within(pod)}`;

/** An init container has to end, which a web server never does. */
const ENDING_IMAGE = 'busybox:1.36';

/** The image is one of the few things of a Pod that may be changed. */
function rightImage(pod: ObjectSummary): Suggestion {
  const image = pod.troubled?.role === 'init' ? ENDING_IMAGE : KNOWN_IMAGE;
  const owner = `${pod.deployment === '' ? 'pod' : 'deployment'}/${ownerName(pod)}`;
  return offer('image', { name: ownerName(pod), image }, [
    kubectl(`set image ${owner} ${pod.troubled?.spec.name ?? ''}=${image}${within(pod)}`),
  ]);
}

/** Another Pod's leaving helps only if the node is large enough then. The one that asks for least of those that do. */
function freeNode(pod: ObjectSummary, { pods, nodes }: Stage): readonly Suggestion[] {
  // The nodes without a taint must lack nothing but CPU.
  const others = pod.shortages.filter((one) => one !== 'taint' && one !== 'cordoned');
  if (others.length !== 1 || others[0] !== 'cpu') return [];
  const untainted = nodes.filter(({ object }) => !isTainted(object));
  const enough = untainted.flatMap((node) => {
    const here = pods.filter((other) => other.node === summarizeObject(node).name && !other.isLeaving);
    const free = allocatableMilliCpu(node.object) - here.reduce((sum, other) => sum + other.milliCpu, 0);
    return here.filter(
      (other) => !other.hasOwner && other.milliCpu > 0 && free + other.milliCpu >= pod.milliCpu,
    );
  });
  const least = enough.toSorted((a, b) => a.milliCpu - b.milliCpu)[0];
  if (least === undefined) return [];
  const params = { name: least.name, node: least.node, waiting: pod.name };
  return [offer('free', params, [kubectl(deletionOf(least))])];
}

/** What a Pod asks for can't be changed: a second one asks for nothing. */
function smaller(pod: ObjectSummary, stage: Stage): readonly Suggestion[] {
  if (!pod.shortages.some((one) => one === 'cpu' || one === 'memory')) return [];
  const name = freeName(`${pod.name}-small`, stage);
  const run = kubectl(`run ${name} --image=${pod.image || KNOWN_IMAGE}${within(pod)}`);
  return [offer('smaller', { name, waiting: pod.name }, [run])];
}

function afterRefusal(stage: Stage): readonly Suggestion[] {
  const look = offer('list', {}, [kubectl('get pods')]);
  const made = /^\s*(?:kubectl\s+)?(run|create\s+deployment)\s+([a-z0-9.-]+)(.*)$/.exec(stage.line);
  const [, verb = '', name = '', rest = ''] = made ?? [];
  const isTaken = (verb === 'run' ? stage.pods : stage.deployments).some((thing) => thing.name === name);
  if (!isTaken) return [look];
  const other = freeName(name, stage);
  return [offer('name', { name: other, taken: name }, [kubectl(`${verb} ${other}${rest}`)]), look];
}

/** `web`, or `web-2` if that is taken … */
function freeName(wanted: string, { pods, deployments }: Stage): string {
  const taken = new Set([...pods, ...deployments].map(({ name }) => name));
  if (!taken.has(wanted)) return wanted;
  let n = 2;
  while (taken.has(`${wanted}-${n}`)) n += 1;
  return `${wanted}-${n}`;
}

/** What goes on from a Pod or a Deployment that is there. */
function followUps(stage: Stage): readonly Suggestion[] {
  const { about, deployments } = stage;
  if (about === undefined || about.trouble !== '') return [];
  const keeper = deployments.find(
    ({ name, namespace, isLeaving }) =>
      !isLeaving && namespace === about.namespace && name === (about.deployment || about.name),
  );
  return keeper === undefined ? followUpsForPod(about) : followUpsForDeployment(keeper, about, stage);
}

/** A Pod alone is neither scaled nor replaced: that takes a Deployment, which is made here. */
function followUpsForPod(pod: ObjectSummary): readonly Suggestion[] {
  const { name } = pod;
  const create = `create deployment ${name} --image=${pod.image || KNOWN_IMAGE}${within(pod)}`;
  return [
    offer('scaleNew', { name }, [kubectl(`${create} --replicas=3`)]),
    offer('replaceNew', { name }, [kubectl(create)], {
      pod: `pods/${pod.namespace}/${name}-`,
      action: kubectl(`delete pod -l app=${name}${within(pod)}`),
    }),
  ];
}

const scheduledPodsOf = (deployment: ObjectSummary, pods: Stage['pods']): readonly ObjectSummary[] =>
  pods.filter(
    (pod) =>
      pod.deployment === deployment.name &&
      pod.namespace === deployment.namespace &&
      !pod.isLeaving &&
      pod.node !== '',
  );

function followUpsForDeployment(
  keeper: ObjectSummary,
  about: ObjectSummary,
  { pods }: Stage,
): readonly Suggestion[] {
  const { name, replicas } = keeper;
  const own = scheduledPodsOf(keeper, pods);
  const one = own.find(({ key }) => key === about.key) ?? own[0];
  const wanted = replicas < 3 ? 3 : 1;
  return [
    offer(wanted === 3 ? 'scaleUp' : 'scaleDown', { name }, [
      kubectl(`scale deployment ${name} --replicas=${wanted}${within(keeper)}`),
    ]),
    ...(one === undefined
      ? []
      : [offer('replace', { name, pod: one.name }, [kubectl(`delete pod ${one.name}${within(one)}`)])]),
  ];
}

/** What can be done with any cluster. */
function fromHere(stage: Stage): readonly Suggestion[] {
  const { about, pods, nodes } = stage;
  const holder = about?.key.startsWith('deployments') ? scheduledPodsOf(about, pods)[0]?.node : about?.node;
  const node = holder || nodes.map((entry) => summarizeObject(entry).name)[0];
  const first = freeName('web', stage);
  const shop = freeName('shop', stage);
  const off = node === undefined ? [] : switchOff(node, holder ? about : undefined, stage);
  const start = [
    offer('run', { name: first }, [kubectl(`run ${first} --image=${KNOWN_IMAGE}`)]),
    offer('three', { name: shop }, [
      kubectl(`create deployment ${shop} --image=${KNOWN_IMAGE} --replicas=3`),
    ]),
  ];
  return about === undefined ? [...start, ...off] : [...off, ...start];
}

/** The machine has no power: all that runs on it is gone at once. `about` runs on it. */
function switchOff(node: string, about: ObjectSummary | undefined, { faults }: Stage): readonly Suggestion[] {
  if (faults.some(({ fault }) => fault.kind === 'power-off' && fault.machine === node)) return [];
  const id = about === undefined ? 'off' : 'offOf';
  const act: Action = { kind: 'fault', fault: { kind: 'power-off', machine: node } };
  return [offer(id, { node, name: about?.name ?? '' }, [act])];
}
