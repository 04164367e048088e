/** Every form that applies to an object of a random app, and what is wrong with its picture. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { StepApp } from '../../../protocol/step-app.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import type { Frame } from '../../diagram/frame.ts';
import type { Size } from '../../diagram/geometry.ts';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import type { FormName } from '../../forms/catalog.ts';
import { drawableForms, type RelatedForm } from '../../forms/related-forms.ts';
import type { Translate } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import { stillFrameOf } from '../../pictures/cluster/still-frame.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { OTHER_NAMESPACE, playRandomApp, type RandomApp } from './random-app.ts';

export interface FormCase extends RelatedForm {
  /** The form, and its view or the resource of its key. */
  readonly title: string;
  readonly run: { readonly trace: TraceWindow; readonly us: number; readonly sinceUs: number };
  readonly draw: (area: Size) => { readonly frame: Frame; readonly problems: readonly string[] };
}

/** The cases that need not draw or count all of the app's Pods, and why. */
const UNCOUNTED: readonly (readonly [title: RegExp, reason: string])[] = [
  [/^(?:conflict|finalizers|watches):/, 'It follows one object.'],
  [/^admission:/, 'It has only the objects that its webhook has reviewed.'],

  [/^(?:config|log|pod|processes|stream):pods/, 'It opens one Pod.'],
  [/^alert:/, 'It follows one scrape target.'],
  [/^pull:(?:pods|replicasets)/, 'It follows one Pod, or the Pods of one ReplicaSet.'],
  [/^memory:/, 'It draws or counts the Pods of one node.'],
  [/^storage:/, 'It draws or counts the Pods that use one claim.'],

  [/^(?:dns|resolver):/, 'It follows one lookup.'],
  [/^probes:pods/, 'It shows the probes of the Pods that a step names.'],
  [/^packet:(?:dns|send|dnat|route|drop|reply|snat)/, 'It opens only the nodes that one request passes.'],

  [/^placement:pods/, 'It follows one decision.'],
];
/** Their other objects are those of add-ons. */
const CLUSTER_KEYS =
  /^(?:nodes\/cp-1$|customresourcedefinitions.*backups|validatingwebhook|pods\/orrery-extensions|secrets\/default)/;

const podsIn = ({ items, labels }: Frame): readonly string[] =>
  [...items, ...labels]
    .flatMap(({ target }) => (target ? [target.id, ...(target.keys ?? [])] : []))
    .filter((key) => key.startsWith('pods/'));

/** A picture that is about the app, or shows one of its replicas, has to account for all of them. */
function countProblems(frame: Frame, pods: readonly string[], isAboutApp: boolean): readonly string[] {
  const drawn = podsIn(frame);
  const missing = pods.filter((key) => !drawn.includes(key)).length;
  if (missing === 0 || (missing === pods.length && !isAboutApp)) return [];
  return [`${missing} of ${pods.length} Pods are neither drawn nor counted`];
}

const strangersIn = (frame: Frame): readonly string[] =>
  podsIn(frame)
    .filter((key) => key.startsWith(`pods/${OTHER_NAMESPACE}/`))
    .map((key) => `${key} is another app's`);

function replicasOf(trace: TraceWindow, us: number, { namespace }: RandomApp, app: string): string[] {
  return trace
    .objectsAt(us, `pods/${namespace}/`)
    .filter(
      ({ object }) => (object as KubeObject).metadata.labels?.['app'] === app && isPodActive(object as Pod),
    )
    .map(({ key }) => key);
}

const APP_FILE = 'app.yaml';

/** A file with all that the user created in a namespace. */
function fileOf(trace: TraceWindow, us: number, namespace: string): StepApp {
  const objects = trace
    .objectsAt(us)
    .map(({ object }) => object as KubeObject)
    .filter((one) => one.metadata.namespace === namespace && !one.metadata.ownerReferences)
    .filter((one) => !isSystemObject(one) && !/^(?:Event|Endpoints)$/.test(one.kind))
    .map(({ apiVersion, kind, metadata: { name = '' } }, i) => ({
      object: { apiVersion, kind, name, namespace },
      lesson: i % 3 === 0 ? undefined : i,
      fields: i % 2 === 0 ? [{ path: ['metadata', 'labels'], lesson: 2 }] : [],
    }));
  return { file: APP_FILE, command: '', text: '', objects };
}

export function formCasesOf(seed: number, t: Translate, names: readonly string[] = []): readonly FormCase[] {
  const { trace, roster, app, instantsUs } = playRandomApp(seed);
  const topology = topologyOf(roster, []);
  const titleOf = ({ name, key }: RelatedForm) => `${name}:${key.split('/')[0]}`;
  const isFirst = (form: RelatedForm, i: number, all: readonly RelatedForm[]) =>
    all.findIndex((other) => titleOf(other) === titleOf(form)) === i;
  return instantsUs.flatMap((us) => {
    const [pods, stores] = [
      replicasOf(trace, us, app, app.name),
      replicasOf(trace, us, app, `${app.name}-db`),
    ];
    const keys = trace
      .objectsAt(us)
      .map(({ key }) => key)
      .filter(
        (key) => (key.includes(`/${app.namespace}/`) || CLUSTER_KEYS.test(key)) && !key.startsWith('events/'),
      );
    const run = { trace, roster, us, sinceUs: us - 5 * SECOND_IN_US };
    const caseOf = ({ name, key }: { name: FormName; key: string }): FormCase => {
      const title = titleOf({ name, key });
      const isCounted = !UNCOUNTED.some(([pattern]) => pattern.test(title));
      const isAboutApp =
        name === 'app' ||
        (/^(?:deployments|horizontalpod|poddisruption|services\/)/.test(key) && key.endsWith(`/${app.name}`));
      const shown = showForm(name, key);
      const form = shown.form && {
        ...shown.form,
        app: name === 'app' ? fileOf(trace, us, app.namespace) : undefined,
      };
      const draw: FormCase['draw'] = (area) => {
        const frame = stillFrameOf(run, { ...shown, form }, area, t);
        const problems = [
          ...frameProblems(frame, area),
          ...textsOf(frame).filter((text) => /undefined|NaN|\{\w+\}|^(?:form|app-step)\./.test(text)),
          ...(isCounted ? countProblems(frame, pods, isAboutApp) : []),
          ...(isCounted ? countProblems(frame, stores, key.startsWith('statefulsets.')) : []),
          ...(isAboutApp && name !== 'budget' ? strangersIn(frame) : []),
        ];
        return { frame, problems };
      };
      return { name, key, title, run, draw };
    };
    // Of several objects of a kind, the first stands for the others.
    return drawableForms({ trace, t, topology, us }, [...pods.slice(0, 1), 'nodes/node-1', ...keys])
      .concat({ name: 'app', key: APP_FILE })
      .filter(({ name }) => names.length === 0 || names.includes(name))
      .filter(isFirst)
      .map(caseOf);
  });
}
